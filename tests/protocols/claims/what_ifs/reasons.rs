//! Judges each reason by the state around the finding's deciding step. A new kind of reason does not compile without its check.

use super::reading::*;
use super::{Played, services};
use quorarium_core::explain::what_if::Finding;
use quorarium_core::explain::what_if::claim::{
    Because, Cited, Claim, OfCluster, OfElection, OfEntry, OfNode, OfService, OfValue, Repair,
    WriteFate,
};
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::CommandKind;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;

/// A wait is called a stall only if it lasts this long.
const STALL: Micros = Micros::from_millis(5_000);

/// A remedy has this many steps to work.
const REMEDY_STEPS: usize = 40_000;

pub fn is_true(played: &Played, finding: &Finding, reason: &Because) -> bool {
    let world = played.world();
    match *reason {
        Because::Rule(cited) | Because::Step(cited) => is_fitting_rule(played, finding, cited),
        Because::Breach(step) => world.breaches().iter().any(|breach| {
            breach.step == step && finding.claim == OfCluster::Violated(breach.invariant).into()
        }),
        Because::Stall { ref wait, ref remedy, .. } => {
            let mut waiting = world.clone();
            while waiting.next_due().is_some_and(|due| due <= world.now() + STALL)
                && waiting.steps() < world.steps() + 4_000
            {
                waiting.advance(false);
            }
            let is_churn = finding.claim == OfCluster::Churn.into();
            let repairs = |action: &Action| world.check(action).is_ok();
            let mut repaired = world.clone();
            let ends = remedy.iter().all(|action| repaired.perform(action, false).is_ok())
                && (0..REMEDY_STEPS).any(|_| {
                    wait.is_over(&repaired) || (repaired.advance(false).is_none() && is_churn)
                });
            (is_churn || !wait.is_over(&waiting))
                && (remedy.is_empty() || ends || (remedy.len() > 1 && repairs(&remedy[0])))
        }
        Because::Forgotten { step, leader, electors, ref label } => {
            let then = played.world_at(step - 1);
            is_election(played, step, leader, electors)
                && then.decided().iter().any(|cell| cell.label == *label)
                && (holders_of(&then, label) & electors).is_empty()
        }
        Because::Assumption { step, .. } => {
            use EventKind::{Byzantine, Corrupt, ForceNewCluster, Restore, Tell, Wipe};
            let mut kinds = (1..=step).filter_map(|step| Some(played.session.record(step)?.kind));
            !played.world_at(step).is_sound()
                || kinds.any(|kind| {
                    matches!(kind, Tell | Byzantine | Wipe | Corrupt | Restore | ForceNewCluster)
                })
        }
        Because::LargeQuorum { needed, all, is_election } => {
            let center = world.deciding_node().unwrap_or_default();
            let some = |count| voters(world, center).iter().take(count).collect();
            all == voters(world, center).len()
                && is_quorum(world, center, some(needed), is_election)
                && !is_quorum(world, center, some(needed - 1), is_election)
        }
        Because::Obstacle { rule, .. } => {
            let Claim::Writes(writes, WriteFate::Stored(_)) = &finding.claim else { return false };
            let own = world
                .leader()
                .and_then(|leader| Some((log(world, leader), world.status(leader)?.epoch)));
            let is_inherited = own.is_some_and(|(log, epoch)| {
                log.iter().any(|cell| cell.label == writes[0].label && cell.epoch < epoch)
            });
            !world.rules_off().contains(&rule)
                && (is_inherited || rule.id != "raft.commit-current-term")
        }
        Because::Unreachable { node, missing } => {
            !missing.is_empty()
                && missing == voters(world, node) - reached(world, node)
                && !has_quorum(world, node)
        }
        Because::ServerDown { client, node } => {
            world.clients().asked(client) == Some(node) && world.host(node).process.is_none()
        }
        Because::Election(reason) => of_election(played, finding, reason),
        Because::Entry(ref reason) => {
            let mut all = candidates(played, &finding.claim).into_iter().chain([Vec::new()]);
            all.any(|entries| of_entry(played, finding, reason, &entries))
        }
        Because::Clients(reason) => services::is_reason(played, finding, reason),
    }
}

/// The sentence of a rule is judged with every step. Here, the rule has to be one that can bring about the claim.
fn is_fitting_rule(played: &Played, finding: &Finding, Cited { step, rule, .. }: Cited) -> bool {
    const REPLIES: &str = "commit-quorum still-leads answer-read read-by-lease read-locally write-at-once complete return-newest time-out read-serializable \
        reconnect give-up connection-loss fail-unsent stay-expired refuse-compacted require-leader";
    const ABORTS: &str = "vote-no abort-alone abort-on-no abort-on-timeout abort-on-request recover-undecided recover-no-record \
        no-information abort-forgotten presume-abort heuristic-decision";
    const DOUBTS: &str = "stop-when-disconnected session-done resign lose";

    let event = played.event(step);
    let fitting = match &finding.claim {
        Claim::Call { .. } | Claim::StaleRead(_) => REPLIES,
        Claim::Writes(_, WriteFate::Committed { .. } | WriteFate::Probe { is_committed: true }) => {
            "commit-quorum complete write-at-once"
        }
        Claim::Node(_, OfNode::Learns { commits: false, .. })
            if ABORTS.contains(rule.id.split_once('.').unwrap().1) =>
        {
            ABORTS
        }
        Claim::Node(_, OfNode::Learns { .. }) => {
            "follow-decision heuristic-decision recover-decided tell-decision resend-decision recover-from-log"
        }
        Claim::Declared(Outcome::Transaction { commits: true }) => "unanimity heuristic-decision",
        Claim::Declared(Outcome::Transaction { commits: false }) => ABORTS,
        Claim::Declared(Outcome::Watch { .. } | Outcome::Knows { .. }) => {
            "resume-watch send-event event-before-data watch-again"
        }
        Claim::Service(OfService::WatchFired { .. }) => "send-event event-before-data",
        Claim::Node(_, OfNode::Exits(_)) => "stop-when-removed",
        Claim::Node(node, OfNode::Returned { log: Repair::CaughtUp, steps_down: false, .. }) => {
            let has_snapshot = |world: &World| {
                log(world, *node).first().is_none_or(|cell| cell.index > 1)
                    || world.protocol().profile().has_zxids()
            };
            if !has_snapshot(played.world()) {
                return false;
            }
            "send-snapshot send-snap"
        }
        Claim::Declared(Outcome::Pods(_)) => "stop-container",
        Claim::Service(OfService::LateWrite { is_accepted: true, .. }) => "take-write",
        Claim::Service(OfService::LateWrite { .. }) => "fence check-epoch stay-in-session",
        Claim::Service(OfService::StopsUsing(_) | OfService::NewSession { .. }) => DOUBTS,
        Claim::Service(OfService::Expired { .. }) => "close-through-log expire-through-log",
        Claim::Service(OfService::WatchEnded { .. }) => "refuse-compacted require-leader",
        Claim::Node(node, OfNode::Returned { .. }) => {
            return event.stepped_down == Some(*node) && rule.ends_leadership;
        }
        Claim::Cluster(OfCluster::Refused(_)) => {
            return event.kind == EventKind::Refuse
                && event.citations.iter().any(|citation| citation.rule == rule);
        }
        Claim::Node(node, OfNode::Elected { .. }) => {
            return event.node == Some(*node) && rule.id == "pbft.view-change-quorum";
        }
        Claim::Node(node, OfNode::Defeated) => {
            return event
                .message
                .is_some_and(|message| message.from.node() == Some(*node) && !message.is_reply);
        }
        Claim::Writes(writes, WriteFate::Rejected) => {
            return played
                .world()
                .clients()
                .redirects()
                .any(|(call, at)| Some(call) == writes[0].call && at == step);
        }
        _ => return false,
    };
    event.citations.iter().any(|citation| citation.rule == rule)
        && fitting.split(' ').any(|id| rule.id.ends_with(&format!(".{id}")))
}

/// True if a step makes a node the leader by counting exactly these nodes.
fn is_election(played: &Played, step: u64, leader: NodeId, electors: NodeSet) -> bool {
    let event = played.event(step);
    let is_counted = event
        .citations
        .iter()
        .filter_map(|citation| citation.counted.as_ref())
        .any(|counted| counted.nodes == electors);
    let then = played.world_at(step - 1);
    event.node == Some(leader)
        && is_counted
        && (is_quorum(&then, leader, electors, true) || !then.rules_off().is_empty())
}

fn of_election(played: &Played, finding: &Finding, reason: OfElection) -> bool {
    let (before, world) = (&played.before, played.world());
    let step = finding.deciding_step().unwrap_or_default();
    let epoch = |world: &World, node| world.status(node).map(|status| status.epoch);
    let has_timed_out = |node: NodeId, by_hand: bool| {
        let mut records =
            (played.span.from + 1..=world.steps()).filter_map(|step| played.session.record(step));
        records.any(|record| {
            record.kind == EventKind::Timer
                && record.node == node.0
                && record.changed
                && record.by_hand == by_hand
        })
    };
    match reason {
        OfElection::Votes { leader, electors, silent } => {
            let is_silent = |former| {
                leads(before, former)
                    && !(is_up(world, former) && !world.links().is_cut(former, leader))
            };
            is_election(played, step, leader, electors) && silent.is_none_or(is_silent)
        }
        OfElection::Timeout { node, deposed } => {
            has_timed_out(node, true) && played.event(step).stepped_down == Some(deposed)
        }
        OfElection::RanAhead { node, deposed } => {
            epoch(before, node) > epoch(before, deposed)
                && !can_talk(before, deposed, node)
                && played.event(step).stepped_down == Some(deposed)
        }
        OfElection::Deaf { node, leader } => {
            world.links().is_cut(leader, node)
                && has_timed_out(node, false)
                && played.ever(|past| leads(past, leader))
        }
        OfElection::Removed(node) => !world.voters().contains(node) && has_timed_out(node, false),
        OfElection::HeldBack { node, leader } => {
            played.cites(step, &["ask-first", "pre-vote"])
                && !can_talk(before, leader, node)
                && [node, leader].iter().all(|own| epoch(world, *own) == epoch(before, leader))
        }
        OfElection::LaterLeader(leader) => {
            let Claim::Node(node, _) = finding.claim else { return false };
            played.event(step).stepped_down == Some(node)
                && leads(before, leader)
                && epoch(before, leader) > epoch(before, node)
        }
        OfElection::Retried { proposer, slow } => {
            let is_awaited = |node| {
                before.in_flight().iter().any(|packet| {
                    (packet.from.node(), packet.to.node()) == (Some(proposer), Some(node))
                })
            };
            has_timed_out(proposer, false)
                && epoch(world, proposer) > epoch(before, proposer)
                && slow.iter().all(is_awaited)
        }
        OfElection::ManualTimers => world.timers_manual(),
    }
}

/// The entries that a claim can be about. A reason has to hold for all entries of one of these lists.
fn candidates(played: &Played, claim: &Claim) -> Vec<Vec<Entry>> {
    let (before, world) = (&played.before, played.world());
    let labeled = |label: &String| Entry::Labeled(label.clone());
    let each = |cells: Vec<LogCell>| {
        cells.into_iter().map(|cell| vec![Entry::At(cell.index, cell.epoch)]).collect()
    };
    match claim {
        Claim::Writes(writes, _) => {
            vec![writes.iter().map(|write| labeled(&write.label)).collect()]
        }
        Claim::Value(OfValue::Chosen { value: label, .. } | OfValue::Copies { label, .. }) => {
            vec![vec![labeled(label)]]
        }
        Claim::Cluster(OfCluster::Members { .. }) => {
            let is_open =
                |cell: &LogCell| cell.kind == CommandKind::Configuration && !cell.committed;
            let mut cells = Vec::from_iter(
                before.cluster().nodes().flat_map(|node| log(before, node)).filter(is_open),
            );
            cells.extend(
                log(world, world.deciding_node().unwrap_or_default())
                    .into_iter()
                    .rfind(|cell| cell.kind == CommandKind::Configuration),
            );
            each(cells)
        }
        Claim::Node(node, OfNode::Returned { log: Repair::Overwritten { .. }, .. }) => {
            let (kept, mut gone) = (log(world, *node), Vec::new());
            played.session.history().skim(played.span.from + 1, world.steps(), &mut |past, _| {
                let is_gone = |old: &LogCell| {
                    !gone.contains(old)
                        && kept.iter().all(|cell| {
                            (cell.index, &cell.label, cell.epoch)
                                != (old.index, &old.label, old.epoch)
                        })
                };
                gone.extend(Vec::from_iter(log(past, *node).into_iter().filter(is_gone)));
            });
            each(gone)
        }
        // kubectl's write has another name in the log.
        Claim::Call { client: ClientId::KUBECTL, is_committed: Some(true), .. } => {
            each(world.decided())
        }
        Claim::Call { client, .. } => {
            vec![vec![labeled(&world.clients().get(*client).unwrap().operation.to_string())]]
        }
        Claim::Declared(Outcome::Key { .. } | Outcome::Transaction { .. })
        | Claim::Service(OfService::Deleted(_)) => {
            each(Vec::from_iter(world.decided().into_iter().filter(|cell| !cell.is_noop())))
        }
        _ => Vec::new(),
    }
}

enum Entry {
    Labeled(String),
    At(u64, Epoch),
}

fn of_entry(played: &Played, finding: &Finding, reason: &OfEntry, entries: &[Entry]) -> bool {
    let (before, world) = (&played.before, played.world());
    let step = finding.deciding_step().unwrap_or(played.span.from + 1);
    let (earlier, then) = (played.world_at(step - 1), played.world_at(step));
    let holders = |world: &World, entry: &Entry| match entry {
        Entry::Labeled(label) => holders_of(world, label),
        Entry::At(index, epoch) => {
            holders(world, |cell| (cell.index, cell.epoch) == (*index, *epoch))
        }
    };
    let for_each = |world: &World, holds: &dyn Fn(NodeSet) -> bool| {
        !entries.is_empty() && entries.iter().all(|entry| holds(holders(world, entry)))
    };
    let counted = || {
        Vec::from_iter(
            played
                .event(step)
                .citations
                .into_iter()
                .filter_map(|citation| Some(citation.counted?.nodes)),
        )
    };
    let elects = |leader| {
        counted().into_iter().find(|electors| is_election(played, step, leader, *electors))
    };

    match *reason {
        OfEntry::Quorum(nodes) if matches!(finding.claim, Claim::Value(_)) => {
            let chosen = played.world_at(finding.step.unwrap());
            for_each(&chosen, &|holders| is_within(nodes, holders))
                && is_quorum(&chosen, NodeId(0), nodes, false)
        }
        OfEntry::FastestQuorum { nodes, slowest: Some(node), .. }
            if !nodes.contains(node)
                || played
                    .event(step)
                    .message
                    .is_none_or(|reply| reply.from.node() != Some(node)) =>
        {
            false
        }
        OfEntry::Quorum(nodes) | OfEntry::FastestQuorum { nodes, .. } => {
            let is_stored = !matches!(finding.claim, Claim::Writes(..))
                || for_each(&then, &|holders| is_within(nodes, holders));
            let leader = played.event(step).node.unwrap();
            let is_enough =
                [&earlier, &then].iter().any(|world| is_quorum(world, leader, nodes, false));
            counted().contains(&nodes) && is_stored && (is_enough || !then.rules_off().is_empty())
        }
        OfEntry::Overload => world.load().rate > world.meter().throughput().unwrap(),
        OfEntry::LeaderHad { leader, is_forced } => {
            let is_on_quorum =
                |holders| is_quorum(&earlier, leader, holders, false) || world.members().is_some();
            elects(leader).is_some()
                && for_each(&earlier, &|holders| {
                    holders.contains(leader) && (!is_forced || is_on_quorum(holders))
                })
        }
        OfEntry::Reported { node, leader } => {
            elects(leader).is_some_and(|electors| electors.contains(node))
                && for_each(&earlier, &|holders| {
                    holders.contains(node) && !holders.contains(leader)
                })
                && for_each(&then, &|holders| holders.contains(leader))
        }
        OfEntry::ElectedWithout { leader, electors, holder, is_outranked } => {
            let latest = |world: &World, node| log(world, node).iter().map(|cell| cell.epoch).max();
            let is_behind = |node| {
                electors.iter().any(|other| latest(&earlier, other) > latest(&earlier, node))
            };
            let is_so = |holders: NodeSet| match holder {
                Some(node) => {
                    (holders & electors).contains(node) && is_outranked == is_behind(node)
                }
                None => (holders & electors).is_empty(),
            };
            is_election(played, step, leader, electors)
                && for_each(&earlier, &is_so)
                && for_each(&then, &|holders| !holders.contains(leader))
        }
        OfEntry::Adopted { proposer, ref own, from } => {
            let has_accepted =
                played.ever(|past| for_each(past, &|holders| holders.contains(from)));
            played.cites(step, &["adopt-reported"])
                && shown(world, proposer, "own") == *own
                && shown(world, proposer, "value") != *own
                && has_accepted
        }
        OfEntry::Resent(leader) => {
            let Claim::Node(node, _) = finding.claim else { return false };
            leads(world, leader)
                && world.last_committed(node)
                    > log(before, node).last().map(|cell| cell.index).or(Some(0))
        }
        OfEntry::NotResent { ref label, nodes } => {
            let state = |world: &World| Vec::from_iter(nodes.iter().map(|node| log(world, node)));
            (holders_of(world, label) & nodes).is_empty()
                && played.repaired().all(|session| state(session.world()) == state(world))
        }
        OfEntry::LaterTimestamp(ref winner) => {
            let Claim::Writes(writes, WriteFate::Overwritten { node, .. }) = &finding.claim else {
                return false;
            };

            // A timestamp is a counter, and the node that has taken the write breaks a tie.
            let stamp = |past: &World, label: &str| {
                let (client, _) = past
                    .clients()
                    .iter()
                    .find(|(_, client)| client.operation.to_string() == label)
                    .unzip();
                let cell = log(past, *node).into_iter().find(|cell| cell.label == label)?;
                Some((cell.epoch, client.and_then(|client| past.clients().asked(client))))
            };
            stamp(&earlier, &writes[0].label).is_some_and(|old| stamp(&then, winner) > Some(old))
        }
        OfEntry::Final if !world.breaches().is_empty() => false,
        OfEntry::Final => match &finding.claim {
            Claim::Declared(outcome) => before.outcomes().contains(outcome),
            _ => before.global("chosen") == world.global("chosen"),
        },
        OfEntry::VotedYes => matches!(finding.claim, Claim::Declared(Outcome::Blocked(_))),
    }
}
