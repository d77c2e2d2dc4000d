//! What a picture emphasizes: its subject, the count that it shows, and the extras that it draws.

use crate::scenario::picture_parts::PicturePart;
use crate::scenario::subject::{CountChoice, Counted, Subject};
use crate::scene::Scene;
use crate::scene::consequences::Mark;
#[cfg(not(target_arch = "wasm32"))]
use crate::scene::subject::last_index;
use quorarium_engine::multi_raft::descriptor::RangeId;
use std::rc::Rc;

/// An author's choice of count and extras. The default shows the automatic count and no extras.
///
/// A count is one of these:
///
/// | words | what is counted |
/// |---|---|
/// | `auto` | whatever is in progress: a pending read, an election, Phase 1, or else the headline's entry |
/// | `none` | nothing, which leaves more room for the logs |
/// | `votes` | the votes in the latest election, also after it is won (Raft, ZAB) |
/// | `promises` | the promises for the highest ballot or epoch, also after Phase 1 (Paxos, Multi-Paxos, ZAB) |
/// | `accepts` | the acceptors that accepted the highest proposal (Paxos) or the last slot (Multi-Paxos) |
/// | `read` | the nodes that confirmed the leader's latest read (Raft with ReadIndex or leases) |
/// | `synced` | the nodes that have the new leader's history (ZAB) |
/// | `up` | the voters that are running |
/// | `replicas` | the nodes that have the newest entry on disk, or only those that the leader has counted if the headline is about that entry |
/// | `replicas 3` | the nodes that have the entry at index 3 on disk |
/// | `replicas x=1` | the nodes that have this command on disk, which may be none of them |
///
/// A count can end with `for NODE`, to take that node's election, proposal, read or log instead of the latest leader's:
/// `votes for B`, `promises for P1`, `replicas 3 for A`. No count is drawn while there is nothing to count.
///
/// The extras are:
///
/// | words | what is drawn |
/// |---|---|
/// | `values` | each node's state machine, such as "x = 1" |
/// | `timeouts` | the election timeout that each node picked, as a bar and in milliseconds |
/// | `index 3` | this index of the logs, even if later entries have to be folded |
/// | `about entry 3` | the subject in full, which can also be `about message A->B` or a count such as `about votes` |
/// | `range r1` | the replicas of this range, marked among all others (Multi-Raft) |
///
/// Leases, fsyncs in progress, entries that are only in memory, ZAB's sync messages and quiesced ranges are always drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Emphasis {
    count: CountChoice,
    /// What the picture is about. An entry or a count takes the place of the chosen count.
    pub subject: Option<Subject>,
    values: bool,
    timeouts: bool,
    index: Option<u64>,
    range: Option<u32>,
    /// True in a lesson or on a slide, where the logs keep their share of a narrow picture.
    pub favors_logs: bool,
    /// True on a slide, where the entries have large letters and most of the width.
    pub is_on_slide: bool,
    /// True if the picture outlines quorums, whose legend takes the place of the key.
    pub has_outlines: bool,
    /// True if the entries show only their terms, so that whole logs fit.
    pub hides_commands: bool,
    /// True if the key names only what is drawn, and a leader's pointers appear only while it is selected.
    pub is_lean: bool,
    /// True if a lab's dials lie over the end of the key's line.
    pub has_dials: bool,
    /// True while a question asks whether the clients' history is linearizable, which the tag of a violation would give away.
    pub hides_violations: bool,
    /// The letters of the badges that a lesson has not explained yet, which cards then leave out.
    pub(crate) hidden_badges: Vec<&'static str>,
}

/// The start of the extra that names the subject.
pub(crate) const ABOUT: &str = "about ";

const EXTRAS: &str = "values, timeouts, index NUMBER or range rNUMBER";

impl Emphasis {
    /// Parses a count, which may be empty, and a list of extras.
    pub fn parse(count: &str, extras: &[String]) -> Result<Emphasis, String> {
        let mut emphasis = Emphasis { count: CountChoice::parse(count)?, ..Emphasis::default() };
        for extra in extras {
            match extra.strip_prefix(ABOUT) {
                Some(subject) => emphasis.subject = Some(Subject::parse(subject)?),
                None => emphasis
                    .add(extra)
                    .ok_or_else(|| format!("cannot show \"{extra}\": use {EXTRAS}"))?,
            }
        }

        if *emphasis.tallied() != emphasis.count && emphasis.count.counted != Counted::Auto {
            return Err(format!(
                "the subject keeps the tally, so the count \"{count}\" would not be shown: remove it"
            ));
        }
        Ok(emphasis)
    }

    /// The default emphasis with a subject.
    pub(crate) fn about(subject: Option<Subject>) -> Emphasis {
        Emphasis { subject, ..Emphasis::default() }
    }

    /// The count that the tally shows.
    fn tallied(&self) -> &CountChoice {
        self.subject.as_ref().and_then(Subject::count).unwrap_or(&self.count)
    }

    fn add(&mut self, extra: &str) -> Option<()> {
        match extra.split_whitespace().collect::<Vec<_>>()[..] {
            ["values"] => self.values = true,
            ["timeouts"] => self.timeouts = true,
            ["index", index] => self.index = Some(index.parse().ok().filter(|it| *it > 0)?),
            ["range", range] => self.range = Some(RangeId::parse(range)?.0),
            _ => return None,
        }
        Some(())
    }

    /// Checks that the scene's cluster has the node that the count names.
    pub fn check(&self, scene: &Scene) -> Result<(), String> {
        self.tallied().unknown_node(scene).map_or(Ok(()), Err)
    }

    /// The reason why the chosen count or index is not in a scene's picture.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn absence(&self, scene: &Scene) -> Option<String> {
        let count =
            self.count.absence(scene).map(|why| format!("the count is not in the picture: {why}"));
        let index = self.index.filter(|index| *index > last_index(scene.nodes.iter()));
        count
            .or(index
                .map(|index| format!("index {index} is not in the picture: no log is that long")))
    }

    /// The number of the range whose replicas a Multi-Raft picture marks.
    pub fn range(&self) -> Option<u32> {
        self.range
    }

    /// True if the author has chosen something to count.
    pub(crate) fn names_count(&self) -> bool {
        !matches!(self.tallied().counted, Counted::Auto | Counted::None)
    }

    /// True if the picture counts nothing.
    pub fn hides_count(&self) -> bool {
        self.tallied().counted == Counted::None
    }

    /// Sets the subject, the count and the extras of a scene. Call it on every scene that a stage gets, including the
    /// previous one.
    pub fn apply(&self, scene: &mut Scene) {
        if *self != Emphasis::about(self.subject.clone()) {
            self.set_extras(scene);
        }
        if let Some(subject) = &self.subject {
            let entry = subject.entry_in(scene).map(|it| it.index);
            scene.extras.index = entry.or(scene.extras.index);
            scene.extras.is_about_entry = entry.is_some();
            scene.extras.message = subject.message_in(scene).map(|it| it.number);
        }
        if self.tallied().counted != Counted::Auto {
            self.set_count(scene);
        } else if self.is_on_slide {
            self.remove_distractions(scene);
        }
    }

    /// Removes what would draw the eye away from the message that a slide is about.
    fn remove_distractions(&self, scene: &mut Scene) {
        let Some(message) = self.subject.as_ref().and_then(|it| it.message_in(scene)) else {
            return;
        };
        let number = message.number;

        // The count of the last election is far larger than a heartbeat's dot.
        if message.card.is_heartbeat {
            scene.count = None;
        }

        scene.moment.take_if(|moment| {
            let has_other_cause = moment.deciding.as_ref().is_some_and(|it| it.number != number);
            has_other_cause && !moment.next.contains(&number)
        });
    }

    fn set_count(&self, scene: &mut Scene) {
        let count = self.tallied().count_in(scene);
        let mut own = scene.count.take();
        // The ticks of a plain picture must agree with its logs, and not only with the quorum that committed the entry.
        own.take_if(|it| {
            scene.shows(PicturePart::Count) && it.entry.is_some() && it.known.len() >= it.needed()
        });
        scene.count = match (own, count) {
            (Some(own), Some(count)) if own.is_same_as(&count) && scene.moment.is_some() => {
                Some(own)
            }
            // A key moment would highlight the rows of a count that did not decide it.
            (own, Some(count)) => {
                scene.moment.take_if(|_| own.as_ref() != Some(&count));
                Some(count)
            }
            (_, None) => None,
        };
        if scene.count.is_none() {
            scene.extras.rivals.clear();
        }
        if let Counted::Kind(kind) = self.tallied().counted {
            scene.extras.kind = Some(kind);
        }

        recount_members(scene);
    }

    fn set_extras(&self, scene: &mut Scene) {
        let hides_epochs = self.hidden_badges.contains(&scene.vocabulary.letter);
        if self.hides_violations {
            let is_violation = |it: &Mark| matches!(it, Mark::Tag { is_violation: true, .. });
            scene.consequences.marks.retain(|it| !is_violation(it));
        }
        let extras = &mut scene.extras;
        (extras.values, extras.timeouts) = (Some(self.values), self.timeouts);
        (extras.omits.epochs, extras.is_on_slide) = (hides_epochs, self.is_on_slide);
        (extras.favors_logs, extras.has_outlines) = (self.favors_logs, self.has_outlines);
        (extras.omits.commands, extras.is_lean) = (self.hides_commands, self.is_lean);
        extras.has_dials = self.has_dials;
        (extras.index, extras.hides_count) = (self.index, self.hides_count());
    }
}

/// Makes the outlines of the counting node's configuration show the scene's count.
pub(in crate::picture) fn recount_members(scene: &mut Scene) {
    let Some(count) = &scene.count else { return };
    let subject = crate::picture::parts::count::subject(scene, count);
    let counter = count.owner.or(scene.extras.deciding_node);
    if let Some(view) = counter.and_then(|node| scene.nodes.get_mut(node.index())?.view.as_mut())
        && view.members.is_some()
        && let Some(members) = &mut Rc::make_mut(view).members
    {
        members.entry = count.entry;
        for group in &mut members.groups {
            group.counted = count.in_all_groups() & group.nodes;
            group.subject.clone_from(&subject);
        }
    }
}

#[cfg(test)]
mod tests;
