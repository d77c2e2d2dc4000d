//! The claims that mean the same in every protocol, and the simulator's own sentences.

use super::oracle::{Oracle, Question, Verdict};
use super::texts::has_words;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::recovery::DURABILITY;
use quorarium_engine::sim::event::{Event, EventKind};
use quorarium_engine::sim::network::Endpoint;
use quorarium_engine::sim::world::World;

pub const ORACLE: Oracle = Oracle { protocols: &[], wording: &[], decide };

/// - `sent(from, to)` and `sent(from, to, Kind)`: in this step, a message left for each receiver.
/// - `serving(node)`: it runs, and acts as a leader.
/// - `stale(old, new)`: both act as leaders, and the old one has no later epoch.
/// - `committed(removed)`: the first entry that the latest overwrite removed was committed.
/// - `lost(data)`: committed data is gone.
fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    let is_true = match (question.verb, question.word(0).as_str()) {
        ("sent", _) => {
            let from = question.node(0)?;
            let receivers = question.nodes(1);
            let kind = question.word(2);
            !receivers.is_empty() && receivers.iter().all(|to| has_sent(question, from, to, &kind))
        }
        ("serving", _) => {
            let node = question.node(0)?;
            world.host(node).is_awake() && world.status(node).is_some_and(|it| it.leads)
        }
        ("stale", _) => {
            let [old, new] = [question.node(0)?, question.node(1)?].map(|it| world.status(it));
            old.zip(new).is_some_and(|(old, new)| old.leads && new.leads && old.epoch <= new.epoch)
        }
        ("committed", "removed") => was_removed_entry_committed(world)?,
        ("lost", "data") => world.breaches().iter().any(|it| it.invariant == DURABILITY.name),
        _ => return None,
    };
    Some(is_true.into())
}

/// True if a message of a kind, or of any kind if that is empty, left in this step. It may have arrived or been lost at once.
pub fn has_sent(question: &Question, from: NodeId, to: NodeId, kind: &str) -> bool {
    let labels = question.world.labels().chain(question.event.stopped.iter().cloned());
    let left = labels.filter(|it| it.sent_in == question.event.step);
    let mut all = left.map(|it| (it.from, it.to, it.kind)).chain(question.event.immediate.clone());
    let link = (Endpoint::Node(from), Endpoint::Node(to));
    from == to || all.any(|it| (it.0, it.1) == link && (kind.is_empty() || it.2 == kind))
}

fn was_removed_entry_committed(world: &World) -> Option<bool> {
    let Consequence::Overwritten(overwrite) = &*world.headline_consequence()?.what else {
        return None;
    };
    let entry = overwrite.entries.first()?;
    let observer = world.observer();
    let mut committed = (0..observer.committed_len()).filter_map(|at| observer.committed_at(at));
    let is_applied =
        committed.any(|(origin, command)| (*origin, command) == (entry.origin, &entry.command));

    // The observer leaves out no-ops and configurations.
    let is_decided =
        || world.decided().iter().any(|it| (it.index, it.epoch) == (entry.index, entry.epoch));
    Some(is_applied || (entry.command.is_internal() && is_decided()))
}

/// The simulator's sentences have no facts, because the event is their record. Returns what is
/// wrong if it does not bear them out.
pub fn fault_of_remark(remark: &str, before: &World, event: &Event) -> Option<&'static str> {
    use EventKind::*;
    let has_lost_message = !event.stopped.is_empty()
        || matches!(event.kind, Lose | Crash | Wipe | Retry)
        || (event.kind == Cut && !before.in_flight().is_empty());
    let sentences = Vec::from_iter(remark.split_inclusive(". ").map(str::trim));
    let is_repeat = |at: usize| sentences[..at].contains(&sentences[at]);

    if has_words(remark, "lost") && !has_lost_message && !event.kind.is_on_disk() {
        Some("a remark says \"lost\", but the step lost nothing")
    } else if ["sends", "resends"].iter().any(|it| has_words(remark, it))
        && matches!(event.kind, Timer | Lose)
    {
        Some("a remark says \"sends\", but the step sent nothing for a client or a disk")
    } else if (0..sentences.len()).any(is_repeat) {
        Some("a remark repeats a sentence")
    } else {
        None
    }
}
