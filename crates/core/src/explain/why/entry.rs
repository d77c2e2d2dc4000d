//! The history of a log entry: the steps that created it, added it to a log, and committed it.

use super::search::Search;
use super::{Why, counted};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::inspect::{LogCell, Vocabulary};
use quorarium_engine::protocol::window::Window;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::trace::Sentence;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, tr};

impl Search<'_> {
    /// The step that created the last entry that `step` committed, if `step` committed it by counting a quorum.
    pub(crate) fn committed_entry(&mut self, step: u64) -> Option<(u64, String)> {
        let event = self.steps.event(step)?;
        counted(event).next()?;
        let node = event.node?;
        let last =
            |world: &World| world.node_view(node)?.log.into_iter().rfind(|cell| cell.committed);
        let entry = last(&self.history.world_at(step))?;
        if last(&self.history.world_at(step - 1)).as_ref() == Some(&entry) {
            return None;
        }
        let made = self.made_in(step, &entry)?;
        (made < step).then(|| (made, tr!("created entry {index}", index = entry.index)))
    }

    /// The causes of an entry: where it came from, and how its node learned that it is committed.
    pub(crate) fn of_cell(&mut self, node: NodeId, index: u64) -> Option<Why> {
        let history = self.history;
        let (world, present) = (history.world(), history.world().steps());
        let cell = cell(world, node, index)?;
        let is_it = |other: LogCell| other.number == cell.number;
        let has = |past: &World, node| self::cell(past, node, index).is_some_and(is_it);
        let put = self.put_in(present, &|past| has(past, node))?;
        let made = self.made_in(put, &cell)?;
        let name = world.cluster().name(node);
        let mut causes = vec![(put, tr!("added the entry to its log").to_string())];
        if made < put {
            causes.push((made, tr!("created the entry").to_string()));
        }
        let vocabulary = &world.protocol().profile().vocabulary;
        let decided = lookup(vocabulary.decided);
        let mut known =
            tr!("As far as {name} knows, this entry is not {decided} yet.", name, decided);
        if cell.committed {
            let is_known = |past: &World| {
                self::cell(past, node, index).is_some_and(|it| it.committed && is_it(it))
            };
            let learnt = history.last_became_true(present, &is_known)?;
            causes.push((learnt, tr!("learned that the entry is {decided}", decided)));
            known = tr!("{name} knows that this entry is {decided}.", name, decided);
        }
        // A step that is a cause in two ways is listed once.
        causes.dedup_by(|next, first| {
            let is_same = next.0 == first.0;
            if is_same {
                first.1 = tr!("{first}, and {second}", first = first.1, second = next.1);
            }
            is_same
        });
        self.grow(causes, 0);

        let says = describe(name, &cell, vocabulary);
        Some(Why::new(vec![Sentence { what: says, why: known, rule: None }], self.steps.line(put)))
    }

    /// The step in which an entry first appeared in any log.
    pub fn made_in(&self, to: u64, entry: &LogCell) -> Option<u64> {
        let has = |past: &World, node| {
            cell(past, node, entry.index).is_some_and(|other| other.number == entry.number)
        };
        self.put_in(to, &|past| past.cluster().nodes().any(|node| has(past, node)))
    }

    /// The step in which `is_so` became true. A restart only reloads the log from disk, so this looks past restarts for the
    /// step that wrote it.
    fn put_in(&self, to: u64, is_so: &dyn Fn(&World) -> bool) -> Option<u64> {
        let mut step = self.history.last_became_true(to, is_so)?;
        while self.history.record(step).is_some_and(|it| it.kind == EventKind::Restart)
            && let Some(before) = self.history.last_became_true(step - 1, is_so)
        {
            step = before;
        }
        Some(step)
    }
}

/// An entry of a running node. A search asks for it at every step, so the rest of the log is not built.
pub(super) fn cell(world: &World, node: NodeId, index: u64) -> Option<LogCell> {
    if node.index() >= world.cluster().size() {
        return None;
    }
    let window = Window::of(vec![(index, index)]);
    world.node_view_in(node, &window)?.log.into_iter().find(|cell| cell.index == index)
}

/// Says which entry a node has.
fn describe(name: &str, cell: &LogCell, vocabulary: &Vocabulary) -> String {
    let command = written(&cell.label);
    let place = lookup(vocabulary.place);
    let index = cell.index;
    if cell.number.is_empty() {
        return tr!("{name} has {command} at {place} {index}.", name, command, place, index);
    }

    // The number of an entry with an origin has a counter after its epoch.
    let number = if cell.origin.is_some() { cell.epoch.to_string() } else { cell.number.clone() };
    let epoch = lookup(vocabulary.epoch);
    tr!(
        "{name} has {command} from {epoch} {number} at {place} {index}.",
        name,
        command,
        epoch,
        number,
        place,
        index
    )
}
