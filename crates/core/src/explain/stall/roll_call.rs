//! The roll call, which gives each voter one fate and the step that shows it.

use super::cause::names;
use super::fate::Fate;
use super::journeys::{Evidence, Journeys, Leg};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::headline::{Count, CountKind};
use quorarium_engine::protocol::waiting::{Round, RoundPart};
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, substitute, tr};
use quorarium_engine::wording::first_sentence;

/// The fates of all voters. Nodes are given by their indexes.
#[derive(Clone, Debug, PartialEq)]
pub struct RollCall {
    /// The step that it describes. For a lost election, that is an earlier one.
    pub step: u64,
    /// The node that counts, or from which the links are seen.
    pub counter: Option<usize>,
    /// That node's tally, if it is counting.
    pub count: Option<Count>,
    pub rows: Vec<Row>,
    /// What the counting node knows about the missing nodes, which is less than the rows say.
    pub knows: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub node: usize,
    pub fate: Fate,
    /// The step that shows the fate, if one does.
    pub step: Option<u64>,
    /// The fate as a sentence, with the reason for a rejection.
    pub says: String,
    /// The fate in up to three words, for the picture.
    pub label: &'static str,
}

impl RollCall {
    /// The sender and the receiver of the link on which a row's message stopped, if it did.
    pub(crate) fn stopped_on(&self, row: &Row) -> Option<(usize, usize)> {
        let counter = self.counter.filter(|it| *it != row.node)?;
        match row.fate {
            Fate::RequestLost | Fate::AlreadyDown | Fate::CutOff => Some((counter, row.node)),
            Fate::ReplyLost | Fate::RepliesCut => Some((row.node, counter)),
            _ => None,
        }
    }

    /// The roll call of a round, and the step in which that round began.
    pub(super) fn of_round(
        history: &History,
        world: &World,
        round: &Round,
    ) -> (RollCall, Option<u64>) {
        let journeys = Journeys::replay(history, world, round);
        let mut explained = Vec::new();
        let row = |voter| {
            let evidence = fate_in_round(history, world, round, &journeys, voter);
            let mut row = row(world, Some(round), Some(round.counter), voter, evidence);

            match reason(history, evidence.fate, evidence.step) {
                Some((_, says)) if row.fate == Fate::Received => row.says = says,
                // Nodes that follow the same rule have the same reason, so it is given once.
                Some((rule, reason)) if !explained.contains(&rule) => {
                    explained.push(rule);
                    row.says = format!("{} {reason}", row.says);
                }
                _ => {}
            }
            row
        };

        // A rule can keep a node from even asking, and a tally of 0 would suggest that it has asked.
        let is_counting = round.obstacle.is_none() || !round.count.known.is_empty();
        let rows: Vec<Row> = round.voters.iter().map(row).collect();
        let roll_call = RollCall {
            step: world.steps(),
            counter: Some(round.counter.index()),
            count: is_counting.then(|| round.count.clone()),
            knows: knowledge(world, round, &rows).filter(|_| round.obstacle.is_none()),
            rows,
        };
        (roll_call, journeys.began)
    }

    /// The roll call of the voters while no node is counting. Those without a fault get the fate `otherwise`.
    pub(super) fn of_voters(
        history: &History,
        center: Option<NodeId>,
        otherwise: &dyn Fn(NodeId) -> Fate,
    ) -> RollCall {
        let world = history.world();
        let row = |node| {
            let fault = fault(history, world, center.unwrap_or(node), node);
            row(
                world,
                None,
                center,
                node,
                fault.unwrap_or_else(|| Evidence::new(otherwise(node), None)),
            )
        };
        let rows = world.membership().all_voters().iter().map(row).collect();
        RollCall {
            step: world.steps(),
            counter: center.map(NodeId::index),
            count: None,
            rows,
            knows: None,
        }
    }

    /// The nodes and components that are down or paused, if there are any.
    pub(super) fn of_stopped(history: &History) -> Option<RollCall> {
        let world = history.world();
        let row = |node| Some(row(world, None, None, node, fault(history, world, node, node)?));
        let rows: Vec<Row> = world.cluster().nodes().filter_map(row).collect();

        let step = world.steps();
        (!rows.is_empty()).then_some(RollCall {
            step,
            counter: None,
            count: None,
            rows,
            knows: None,
        })
    }
}

/// A voter's present obstacle, or else the furthest attempt to get its reply.
fn fate_in_round(
    history: &History,
    world: &World,
    round: &Round,
    journeys: &Journeys,
    voter: NodeId,
) -> Evidence {
    let journey = journeys.of[voter.index()];
    if round.count.known.contains(voter) {
        return Evidence::new(Fate::Counted, journey.counted_in);
    }

    // The reply may also have waited for an unrelated write, and then nothing of the round was lost.
    let is_durable = round.count.unheard.contains(voter);
    let furthest = journey.furthest.filter(|it| it.fate != Fate::CrashedBeforeFsync || !is_durable);
    let stopped_at = |fate| furthest.filter(|it| it.fate == fate);
    let fault = || {
        let fault = fault(history, world, round.counter, voter)?;
        Some(match fault.fate {
            Fate::Down if fault.step.is_some() && fault.step < journeys.began => {
                Evidence { fate: Fate::AlreadyDown, ..fault }
            }
            Fate::Down => stopped_at(Fate::CrashedBeforeFsync).unwrap_or(fault),
            _ => fault,
        })
    };
    let flying = |part, moving, held| {
        // A resend that the network is going to lose as well is no progress.
        let mut hopeful = world.in_flight().iter().filter(|it| !it.doomed || furthest.is_none());
        hopeful.find_map(|it| {
            let leg = Leg::of(round, it.from, it.to, &it.body)?;
            (leg.voter == voter && leg.part == part).then_some(Evidence {
                fate: if world.is_held(it) { held } else { moving },
                step: Some(it.sent_in),
                kind: leg.kind,
            })
        })
    };

    // A leader resends an entry that was rejected, but a rejected vote or ballot is final.
    let is_final = round.count.entry.is_none() && round.count.kind != CountKind::PreVotes;
    flying(RoundPart::Reply, Fate::ReplyInFlight, Fate::ReplyHeld)
        .or_else(|| {
            stopped_at(Fate::Rejected).filter(|_| is_final || round.count.rejected.contains(voter))
        })
        .or_else(fault)
        .or_else(|| fsync(world, round, voter))
        .or_else(|| stopped_at(Fate::ReplyLost))
        .or_else(|| flying(RoundPart::Request, Fate::RequestInFlight, Fate::RequestHeld))
        .or(furthest)
        .unwrap_or(Evidence::new(Fate::Silent, None))
}

/// The fsync that a voter's reply, or the request for it, is waiting for.
fn fsync(world: &World, round: &Round, voter: NodeId) -> Option<Evidence> {
    let unsent = |node, part, fate| {
        let mut all = Leg::unsent(world, round, node);
        let (_, step) = all.find(|(leg, _)| leg.voter == voter && leg.part == part)?;
        Some(Evidence::new(fate, Some(step)))
    };
    let own = world.host(voter).disk.syncing.as_ref().filter(|_| voter == round.counter);

    own.map(|sync| Evidence::new(Fate::AwaitsFsync, Some(sync.written_in)))
        .or_else(|| unsent(voter, RoundPart::Reply, Fate::AwaitsFsync))
        .or_else(|| unsent(round.counter, RoundPart::Request, Fate::RequestUnsent))
}

/// The fault that keeps a node from exchanging messages with the counting node.
fn fault(history: &History, world: &World, counter: NodeId, node: NodeId) -> Option<Evidence> {
    let last = |kinds: &[EventKind]| {
        let is_it = |step: &u64| {
            history.record(*step).is_some_and(|it| it.node == node.0 && kinds.contains(&it.kind))
        };
        (1..=world.steps()).rfind(is_it)
    };
    if world.host(node).paused {
        return Some(Evidence::new(Fate::Paused, last(&[EventKind::Pause])));
    }
    if !world.host(node).is_awake() {
        // A node can also shut itself down, long after its last crash.
        let crash = last(&[EventKind::Crash])
            .filter(|step| Some(*step) > last(&[EventKind::Restart, EventKind::Wipe]));
        return Some(Evidence::new(Fate::Down, crash));
    }

    let directions = [(Fate::CutOff, counter, node), (Fate::RepliesCut, node, counter)];
    let (fate, from, to) =
        directions.into_iter().find(|(_, from, to)| world.links().is_cut(*from, *to))?;
    let has_cut_it = |step: &u64| {
        history.record(*step).is_some_and(|it| it.kind == EventKind::Cut)
            && !history.world_at(step - 1).links().is_cut(from, to)
    };
    Some(Evidence::new(fate, (1..=world.steps()).rfind(has_cut_it)))
}

fn row(
    world: &World,
    round: Option<&Round>,
    counter: Option<NodeId>,
    node: NodeId,
    evidence: Evidence,
) -> Row {
    let Evidence { fate, step, kind } = evidence;
    let is_counter = counter == Some(node);
    let (label, template) =
        fate.words(round.map(|it| it.count.kind).unwrap_or_default(), is_counter);

    // A node does not ask itself, so it can be silent only in a round that other nodes start too.
    let can_be_silent =
        |round: &&Round| !is_counter || (round.obstacle.is_some() && round.has_early_messages);
    let silence = round.filter(can_be_silent).filter(|_| fate == Fate::Silent);
    let template = silence.map_or(template, |round| round.silence);

    let says = substitute(lookup(template), &mut |text, name| {
        text.push_str(match name {
            "node" => world.cluster().name(node),
            "counter" => world.cluster().name(counter.unwrap_or(node)),
            "kind" => kind,
            _ => round.map_or("", |it| &it.count.what),
        });
    });
    Row { node: node.index(), fate, step: step.filter(|step| *step > 0), says, label }
}

/// The reason that a step gives for not helping, with the ID of its rule.
pub(crate) fn reason(
    history: &History,
    fate: Fate,
    step: Option<u64>,
) -> Option<(&'static str, String)> {
    let is_decision = matches!(fate, Fate::Received | Fate::Rejected | Fate::NotCounted);
    let step = step.filter(|_| is_decision)?;
    let line = history.trace(step, step).pop()?;

    let sentence = line
        .sentences
        .iter()
        .filter(|it| it.rule.is_some() && !it.what.is_empty())
        .max_by_key(|it| (it.rule.is_some_and(|rule| !rule.is_aside), !it.why.is_empty()))?;
    let is_said = fate == Fate::Rejected && !sentence.why.is_empty();
    let reason = if is_said { &sentence.why } else { &sentence.what };
    Some((sentence.rule?.id, first_sentence(reason).to_string()))
}

fn knowledge(world: &World, round: &Round, rows: &[Row]) -> Option<String> {
    // Unless the count records a rejection, it is not known whether that rejection has arrived.
    let mut rejections =
        round.voters.iter().zip(rows).filter(|(_, row)| row.fate == Fate::Rejected);
    if rejections.any(|(node, _)| !round.count.rejected.contains(node)) {
        return None;
    }

    let has_replied =
        |it: &Row| matches!(it.fate, Fate::Counted | Fate::Rejected | Fate::NotCounted);
    let missing = round.voters.iter().zip(rows).filter(|(_, row)| !has_replied(row));
    let missing = missing.map(|(node, _)| node).collect::<NodeSet>() - round.counter.into();

    let node = world.cluster().name(round.counter);
    let others = names(world, missing);
    (!missing.is_empty() && world.status(round.counter).is_some())
        .then(|| tr!("{node} knows only that it is still waiting for {others}.", node, others))
}
