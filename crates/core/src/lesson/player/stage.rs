//! What the picture and its surroundings show at the reader's place in a part.

use super::super::prose::resolve_target;
use super::super::{Block, Control, Picture};
use super::{LessonPlayer, Pending, ShownBlock};
use crate::lesson::Part;
use crate::lesson::overview::belongs_to_caption;
use crate::link::View;
use crate::picture::parts::target::Target;
use crate::scenario::picture_parts::Parts;
use crate::session::Session;
use quorarium_engine::multi_raft::descriptor::RangeId;

impl LessonPlayer {
    /// The targets in the current scene that the open question or goal is about.
    pub fn focus(&self, session: &Session) -> Vec<Target> {
        let focus = match (self.pending(), self.seen.last()) {
            (Pending::Question(_), Some(ShownBlock::Question(question))) => &question.predict.focus,
            (Pending::Goals, _) => match self.goals().find(|(_, goal)| !goal.is_reached) {
                Some((_, goal)) => &goal.task.focus,
                None => return Vec::new(),
            },
            _ => return Vec::new(),
        };
        if focus.is_empty() {
            return Vec::new();
        }
        let scene = session.scene();
        focus.iter().filter_map(|target| resolve_target(target, &scene)).collect()
    }

    /// The latest `picture` block that the reader has come to. One that follows a goal applies once that goal is reached.
    pub fn picture(&self) -> Option<&Picture> {
        let open = self.goals().find(|(_, goal)| !goal.is_reached).map(|(block, _)| block);
        self.seen[..open.unwrap_or(self.seen.len())].iter().rev().find_map(|seen| match seen {
            ShownBlock::Plain(Block::Picture(picture)) => Some(picture),
            _ => None,
        })
    }

    /// True while a question about the clients' history is open, whose answer the tag of a violation would give away.
    pub fn hides_violations(&self) -> bool {
        self.shows_history() && matches!(self.pending(), Pending::Question(_))
    }

    /// The view that the author has chosen for this place.
    pub fn view(&self) -> View {
        self.picture().map_or(View::Stage, Picture::view)
    }

    /// The range whose replicas a Multi-Raft picture marks.
    pub fn range(&self) -> Option<RangeId> {
        self.picture()?.range.map(RangeId)
    }

    /// True if the latency of the last write is broken down next to the stage.
    pub fn shows_latency(&self) -> bool {
        self.picture().is_some_and(|picture| picture.has_latency)
    }

    /// True if the clients' history is drawn below the stage.
    pub fn shows_history(&self) -> bool {
        self.picture().is_some_and(Picture::shows_history)
    }

    /// True if the reader has come to the part's diagram. Below a caption, it lasts only for that caption.
    pub fn shows_diagram(&self) -> bool {
        let lasts = |block: &&Block| !self.own_part().has_captions || belongs_to_caption(block);
        let blocks = self.blocks()[..self.seen.len()].iter().rev();
        blocks.take_while(lasts).any(|it| matches!(it, Block::Diagram(_)))
    }

    /// True if the picture outlines the quorums that elected a leader or committed an entry.
    pub fn outlines_quorums(&self) -> bool {
        self.seen.contains(&ShownBlock::Plain(Block::Quorums))
    }

    /// The author's headline for the state with this fingerprint, if the reader has come to one.
    pub fn headline(&self, fingerprint: u64) -> Option<&str> {
        let headline = self.headlines.iter().rfind(|it| it.fingerprint == fingerprint)?;
        Some(&headline.words)
    }

    /// The classes with which the style sheets hide what the part does not show at this point.
    pub fn classes(&self) -> String {
        // The plain picture leaves out its own parts.
        let Part { hides, has_plain_picture, .. } = self.own_part();
        let hidden = hides.iter().filter(|part| !(*has_plain_picture && Parts::TAUGHT.has(**part)));
        String::from_iter(hidden.map(|part| format!(" no-{}", part.introduced_as())))
    }

    /// The buttons that the author offers at this place for acting on the cluster.
    pub fn controls(&self) -> &[Control] {
        let offers = |block: &ShownBlock| {
            matches!(block, ShownBlock::Goal(_) | ShownBlock::Plain(Block::Controls(_)))
        };
        self.own_part().controls().filter(|_| self.seen.iter().any(offers)).unwrap_or_default()
    }
}
