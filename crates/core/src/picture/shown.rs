//! A scene as one picture shows it. This is what all layouts and parts draw from.

pub(crate) mod configurations;
pub mod contents;

use super::spec::PictureSpec;
use crate::scenario::picture_parts::PicturePart;
use crate::scene::consequences::Consequences;
use crate::scene::moment::MomentScene;
use crate::scene::{NodeScene, Scene};
use crate::session::Session;
use crate::session::pacing::traffic::Trip;
use contents::PlainContents;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::protocol::inspect::{MembersView, PhaseView};
use quorarium_engine::protocol::time::Micros;
use std::rc::Rc;

/// A scene, the spec beside it, and what that spec has selected from it. It dereferences to the scene, which it cannot change.
///
/// `count`, `moment` and `consequences` hide the scene's fields of the same names, so that no part draws what the spec has left out.
#[derive(Clone, Debug, PartialEq)]
pub struct ShownScene {
    pub(super) facts: Rc<Scene>,
    pub spec: PictureSpec,
    /// The tally.
    pub count: Option<Count>,
    /// The counts that the reader can put in its place, by selecting their nodes.
    pub(crate) counts: Vec<Count>,
    /// The counts of the candidates in an election that is still open.
    pub(crate) rivals: Vec<Count>,
    /// True if nothing may be counted, not even in the outline of a configuration.
    pub(crate) hides_count: bool,
    /// The configurations whose outlines repeat the tally, each with the node that uses it.
    pub(crate) recounted: Vec<(NodeId, MembersView)>,
    pub moment: Option<MomentScene>,
    pub consequences: Consequences,
    /// Whether the state machines are drawn. If this is `None`, they are drawn if there is room.
    pub values: Option<bool>,
    /// An index of the logs that must stay in view.
    pub(crate) index: Option<u64>,
    /// True if the entry at that index is the subject, which is highlighted.
    pub(crate) is_about_entry: bool,
    /// The number of the message that is the subject, which gets its card.
    pub message: Option<u64>,
    /// What the plain picture has read from the rest of the run.
    pub contents: PlainContents,
}

impl std::ops::Deref for ShownScene {
    type Target = Scene;

    fn deref(&self) -> &Scene {
        &self.facts
    }
}

impl Session {
    /// The present step as the lab's own picture shows it.
    pub fn shown_scene(&self) -> ShownScene {
        ShownScene::of(self.scene())
    }
}

impl ShownScene {
    /// A scene as the lab's own picture shows it.
    pub fn of(scene: impl Into<Rc<Scene>>) -> ShownScene {
        let facts: Rc<Scene> = scene.into();
        ShownScene {
            spec: PictureSpec::default(),
            count: facts.count.clone(),
            counts: facts.extras.counts.clone(),
            rivals: facts.extras.rivals.clone(),
            hides_count: false,
            recounted: Vec::new(),
            moment: facts.moment.clone(),
            consequences: facts.consequences.clone(),
            values: None,
            index: facts.consequences.overwritten_index(),
            is_about_entry: false,
            message: None,
            contents: PlainContents::default(),
            facts,
        }
    }

    /// True if this is a plain picture that has a part.
    pub fn shows(&self, part: PicturePart) -> bool {
        self.spec.parts.has(part)
    }

    /// True if it has that part at this stop or at another one.
    pub(crate) fn reserves(&self, part: PicturePart) -> bool {
        self.shows(part) || self.spec.reserved.parts.has(part)
    }

    /// True if the picture has no log for a crashed node, because the story says that its disk is destroyed.
    pub(crate) fn hides_log_of(&self, node: &NodeScene) -> bool {
        !node.up && self.spec.hidden_logs.contains(&node.name)
    }

    /// The messages at a simulated time, without playback.
    pub(crate) fn trips_at_rest(&self, clock: Micros) -> Vec<Trip> {
        Trip::at_rest(self, self.moment.as_ref().map_or(&[], |moment| &moment.next), clock)
    }

    /// The counts that the picture shows: one for each of several candidates, or else the scene's own count, if it has one.
    pub fn tallies(&self) -> &[Count] {
        let rivals = &self.rivals;
        let is_split =
            rivals.len() > 1 && self.count.as_ref().is_none_or(|count| rivals.contains(count));
        if is_split { rivals } else { self.count.as_slice() }
    }

    /// The node that drives the protocol's phases, or tries to. If there are several, this prefers the node that the
    /// headline's count is about, then an established leader, then the highest epoch.
    pub fn hub(&self) -> Option<usize> {
        let counts = self.count.as_ref().and_then(|count| count.hub).map(NodeId::index);
        let leads = self.nodes.iter().enumerate().filter_map(|(place, node)| {
            let view = node.view.as_ref().filter(|view| node.up && !view.phases.is_empty())?;
            Some((counts == Some(place), view.leads, view.epoch, place))
        });
        leads.max().map(|(.., place)| place)
    }

    /// The phases of the [`hub`](Self::hub), in order. The list is empty if there is no hub.
    pub fn phases(&self) -> &[PhaseView] {
        let hub = self.hub().and_then(|hub| self.nodes[hub].view.as_ref());
        hub.map_or(&[], |view| &view.phases)
    }
}
