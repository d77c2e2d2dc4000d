//! Judges the claim of each finding by the nodes. No match has a wildcard, so a new kind of claim does not compile without its check.
//!
//! An election and a commit also go to the protocol's own oracle, as [`claims`].

use super::super::texts::Text;
use super::reading::*;
use super::{Played, reasons, services};
use quorarium_core::explain::what_if::Finding;
use quorarium_core::explain::what_if::claim::{
    Baseline, Claim, OfCluster, OfNode, OfSpeed, OfValue, Repair, Write, WriteFate,
};
use quorarium_core::lesson::player::perform;
use quorarium_engine::protocol::assertion::Assertion;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::{CommandKind, Reply};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;

use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;
use quorarium_engine::wording::sentences;

pub fn faults(played: &Played) -> Vec<String> {
    let mut faults = Vec::new();
    let is_whole = |sentence: &&str| sentence.ends_with(['.', '"']) && !sentence.contains('{');
    if sentences(&played.told.details.join(" ")).count() > 2
        || !played.sentences().iter().all(is_whole)
    {
        faults.push("the answer is not a headline and at most two sentences".to_string());
    }
    faults.extend(played.told.findings.iter().flat_map(|finding| of_finding(played, finding)));
    faults
}

pub fn of_finding(played: &Played, finding: &Finding) -> Vec<String> {
    let mut faults = Vec::new();
    if !is_true(played, finding) {
        faults.push(format!("this is false: {:?}", finding.claim));
    }
    if finding.decided.is_some_and(|cited| {
        played.event(cited.step).citations.iter().all(|own| own.rule != cited.rule)
    }) {
        faults.push(format!("the deciding step does not cite its rule: {:?}", finding.claim));
    }
    let wrong = finding.reasons.iter().filter(|reason| !reasons::is_true(played, finding, reason));
    faults.extend(
        wrong.map(|reason| format!("this is no reason: {reason:?} for {:?}", finding.claim)),
    );
    faults
}

fn is_true(played: &Played, finding: &Finding) -> bool {
    let world = played.world();
    match &finding.claim {
        Claim::Cluster(claim) => of_cluster(played, claim),
        Claim::Node(node, claim) => of_node(played, *node, claim),
        Claim::Writes(writes, fate) => writes.iter().all(|write| of_write(played, write, *fate)),
        Claim::Value(claim) => of_value(played, claim),
        Claim::Call { client, reply, is_committed: is_claimed } => {
            let state = world.clients().get(*client).unwrap();
            let commits = |world: &World| {
                world
                    .decided()
                    .iter()
                    .filter(|cell| cell.label == state.operation.to_string())
                    .count()
            };
            let is_deployed = *client == ClientId::KUBECTL
                && world
                    .global("replicas")
                    .is_some_and(|replicas| replicas != Value::Map(Default::default()));
            let has_committed =
                is_deployed || commits(world) > commits(&played.world_at(state.sent_in - 1));
            state.heard.clone().filter(|heard| !matches!(heard, Reply::NotLeader(_))) == *reply
                && is_claimed.is_none_or(|is_claimed| is_claimed == has_committed)
        }
        Claim::StaleRead(client) => {
            let is_own = |what: &Consequence| matches!(what, Consequence::StaleRead(read) if read.client == *client && read.read != read.current);
            played
                .world_at(finding.step.unwrap())
                .consequences()
                .recent()
                .iter()
                .any(|noticed| is_own(&noticed.what))
        }
        // What is not called news is said to be "still" so.
        Claim::Declared(outcome) => {
            services::is_seen(world, outcome)
                && (finding.is_news() || services::was_seen(&played.before, outcome))
        }
        Claim::Service(claim) => services::is_true(played, finding, claim),
        Claim::Speed(claim) => of_speed(played, *claim),
    }
}

fn elections(played: &Played) -> Vec<NodeId> {
    let records = (played.span.from + 1..=played.session.position())
        .filter_map(|step| played.session.record(step));
    records.filter(|record| record.elected).map(|record| NodeId(record.node)).collect()
}

fn of_cluster(played: &Played, claim: &OfCluster) -> bool {
    let (before, world) = (&played.before, played.world());
    let is_configuration = |cell: &LogCell| cell.kind == CommandKind::Configuration;
    match *claim {
        OfCluster::Violated(invariant) => {
            world.breaches().iter().any(|breach| breach.invariant == invariant)
        }
        OfCluster::NoQuorum { down } => {
            let center = world.deciding_node().unwrap_or_default();
            let crashed =
                voters(world, center).iter().filter(|node| world.host(*node).process.is_none());
            !can_decide(world) && down.is_none_or(|down| down == crashed.count())
        }
        OfCluster::AllDown => {
            world.cluster().nodes().all(|node| world.host(node).process.is_none())
        }
        OfCluster::NoLeader => {
            let is_current = |node| {
                world.cluster().nodes().all(|peer| {
                    !can_talk(world, node, peer)
                        || world.status(peer).map(|status| status.epoch)
                            <= world.status(node).map(|status| status.epoch)
                })
            };
            !world.cluster().nodes().any(|node| {
                leads(world, node)
                    && is_up(world, node)
                    && has_quorum(world, node)
                    && is_current(node)
            })
        }
        OfCluster::Churn => {
            let mut later = world.clone();
            (0..20_000)
                .map_while(|_| later.advance(false))
                .filter(|event| event.elected)
                .nth(2)
                .is_some()
        }
        OfCluster::QuorumBack => !can_decide(before) && can_decide(world),
        OfCluster::StillQuorum { center, reached: claimed, all } => {
            claimed == reached(world, center)
                && all == voters(world, center).len()
                && has_quorum(world, center)
                && can_decide(before)
        }
        OfCluster::Members { voters, is_rolled_back } => {
            let members = world.membership();
            let committed =
                |world: &World| world.decided().into_iter().filter(is_configuration).count();
            let is_agreed = world
                .cluster()
                .nodes()
                .filter(|node| leads(world, *node))
                .all(|node| world.membership_at(node).all_voters() == voters);
            !members.is_joint()
                && members.voters == voters
                && is_agreed
                && is_rolled_back == (committed(world) == committed(before))
        }
        OfCluster::QuorumSize { needed, all } => {
            let (center, some) = (world.deciding_node().unwrap_or_default(), |count| {
                world.voters().iter().take(count).collect()
            });
            all == world.voters().len()
                && is_quorum(world, center, some(needed), false)
                && !is_quorum(world, center, some(needed - 1), false)
        }
        OfCluster::Refused(cited) => {
            let members = |step| played.world_at(step).membership().all_voters();
            played.event(cited.step).kind == EventKind::Refuse
                && members(cited.step) == members(cited.step - 1)
        }
        OfCluster::MembersPending(node) => {
            let entry = log(world, node).into_iter().rfind(is_configuration).unwrap();
            !entry.committed || world.membership_at(node).is_joint()
        }
        // The protocol's own oracle judges every headline on the way.
        OfCluster::Headline => played.told.headline == played.session.headline().1,
    }
}

fn of_node(played: &Played, node: NodeId, claim: &OfNode) -> bool {
    let (before, world) = (&played.before, played.world());
    let follows =
        |node, leader| leads(world, leader) && !leads(world, node) && can_talk(world, leader, node);
    let committed = |world: &World, node| world.last_committed(node);
    match *claim {
        OfNode::Elected { former } => {
            leads(world, node) && former == before.leader() && !elections(played).is_empty()
        }
        OfNode::StaleLeader => leads(world, node) && world.leader() != Some(node),
        OfNode::SteppedDown => {
            leads(before, node) && !leads(world, node) && !has_quorum(world, node)
        }
        OfNode::Defeated => {
            !leads(world, node)
                && world
                    .node_view(node)
                    .and_then(|view| view.proposal)
                    .is_none_or(|proposal| !proposal.is_done)
        }
        OfNode::Returned { leader, steps_down, log: repair, others } => {
            let identity = |cell: LogCell| (cell.index, cell.label, cell.number);
            let kept = Vec::from_iter(log(world, node).into_iter().map(identity));
            let is_repaired = match repair {
                Repair::None => true,
                Repair::CaughtUp => {
                    committed(world, node) >= committed(before, leader)
                        && committed(world, node) > committed(before, node)
                }
                Repair::Overwritten { .. } => played.ever(|past| {
                    let decided = Vec::from_iter(past.decided().into_iter().map(identity));
                    log(past, node)
                        .into_iter()
                        .map(identity)
                        .any(|cell| !kept.contains(&cell) && !decided.contains(&cell))
                }),
            };
            (others | node.into()).iter().all(|node| follows(node, leader))
                && (!steps_down || leads(before, node))
                && is_repaired
        }
        OfNode::LeftBehind { leader, has_timed_out } => {
            let role = |world: &World| world.status(node).map(|status| status.role);
            let is_so = if has_timed_out {
                role(world) != role(before)
            } else {
                log(world, node).last().map(|cell| cell.index)
                    < log(world, leader).last().map(|cell| cell.index)
            };
            world.links().is_cut(leader, node)
                && leads(world, leader)
                && !leads(world, node)
                && is_so
        }
        OfNode::Recovered { leader, has_reconnected } => {
            follows(node, leader)
                && log(world, node).len() >= log(world, leader).len()
                && has_reconnected == world.is_connection((node, leader))
        }
        OfNode::Restarted => is_up(world, node) && played.ever(|past| !is_up(past, node)),
        OfNode::Remembers(ref value) => {
            holders_of(before, value).contains(node) && holders_of(world, value).contains(node)
        }
        OfNode::Learns { commits, all } => all.iter().all(|node| {
            let status = |world: &World| {
                world
                    .node_view(node)
                    .or_else(|| world.disk_view(node))
                    .and_then(|view| Some(view.transaction?.participant?.status))
            };
            status(world) != status(before)
                && shown(world, node, "status") == if commits { "committed" } else { "aborted" }
        }),
        OfNode::Exits(all) => all
            .iter()
            .all(|node| before.host(node).process.is_some() && world.host(node).process.is_none()),
    }
}

fn of_write(played: &Played, Write { label, call }: &Write, fate: WriteFate) -> bool {
    let world = played.world();
    let client = call.and_then(|call| {
        world.clients().get(call.client).filter(|state| state.sequence == call.sequence)
    });
    let is_waiting = client.is_some_and(|client| client.heard.is_none());
    match fate {
        WriteFate::Committed { is_confirmed } => {
            is_committed(world, label) && is_confirmed != is_waiting
        }
        WriteFate::Stands => {
            is_committed(&played.before, label) && !holders_of(world, label).is_empty()
        }
        WriteFate::Stored(nodes) => {
            !is_committed(world, label) && is_within(nodes, holders_of(world, label))
        }
        WriteFate::Lost => played.repaired().all(|session| !is_committed(session.world(), label)),
        WriteFate::Overwritten { node, was_confirmed } => {
            played.ever(|past| holders_of(past, label).contains(node))
                && !holders_of(world, label).contains(node)
                && was_confirmed == played.ever(|past| is_committed(past, label))
        }
        WriteFate::Rejected => holders_of(world, label).is_empty() && !is_committed(world, label),
        WriteFate::Missing => is_waiting && !is_committed(world, label),
        WriteFate::Probe { is_committed: is_claimed } => {
            is_claimed == is_committed(world, label)
                && client.is_some_and(|client| played.span.probe <= Some(client.sent_in))
        }
    }
}

fn of_value(played: &Played, claim: &OfValue) -> bool {
    let world = played.world();
    let chosen = world.global("chosen").unwrap_or(Value::None);
    match claim {
        OfValue::Chosen { value, is_known } => {
            let knows = |node| {
                world.node_view(node).is_some_and(|view| {
                    view.log.iter().any(|cell| cell.committed)
                        || view.proposal.is_some_and(|proposal| proposal.is_done)
                })
            };
            chosen.to_string() == *value && *is_known == world.cluster().nodes().any(knows)
        }
        OfValue::NothingChosen { holders: nodes } => {
            chosen == Value::None && is_within(*nodes, holders(world, |_| true))
        }
        OfValue::Probe { proposer, value } => {
            played.event(played.span.probe.unwrap()).kind == EventKind::Propose
                && shown(world, *proposer, "own") == *value
        }
        OfValue::Copies { label, holders } => {
            *holders == holders_of(world, label) && *holders != NodeSet::default()
        }
        OfValue::Diverged(kept @ [(_, one), (_, other)]) => {
            let key = |label: &String| label.split('=').next().map(String::from);
            one != other
                && key(one) == key(other)
                && kept.iter().all(|(node, label)| holders_of(world, label).contains(*node))
        }
    }
}

fn of_speed(played: &Played, claim: OfSpeed) -> bool {
    let world = played.world();
    let mut undisturbed = played.session.copy();
    undisturbed.seek(played.span.from);
    let mut lines = vec!["timers auto".to_string(), "network auto".to_string()];
    if world.load().is_on() {
        lines.push(format!("run {}", world.now() - undisturbed.now()));
    } else if played.span.probe.is_none() {
        lines.push("run until waiting = [] within 10s".into());
    } else {
        lines.extend(
            ["request probe=1 as c3 to leader", "run until c3.heard = done within 10s"]
                .map(String::from),
        );
    }
    let is_measured = lines.iter().all(|line| perform(&mut undisturbed, line).is_ok())
        && can_decide(undisturbed.world());
    let meter = is_measured.then(|| undisturbed.world().meter());

    // A number is blamed on the move if and only if the run without the move has a clearly different one.
    let is_fair = |with: u64, claimed: Baseline, actual: Option<u64>| match (claimed, actual) {
        (Baseline::Other(other), _) => Some(other) == actual && other != with,
        (Baseline::Same, _) => actual.is_some_and(|actual| with.abs_diff(actual) * 10 <= with),
        (Baseline::None, _) => true,
    };
    match claim {
        OfSpeed::Throughput { writes: 0, .. } => {
            let mut later = world.clone();
            (0..200).map_while(|_| later.advance(false)).all(|event| !event.committed)
        }
        OfSpeed::Throughput { writes, without } => {
            world.meter().throughput() == Some(writes)
                && is_fair(writes, without, meter.and_then(|meter| meter.throughput()))
        }
        OfSpeed::Latency { time, without } => {
            world.meter().latency() == Some(time)
                && is_fair(
                    time.0,
                    without,
                    meter.and_then(|meter| meter.latency()).map(|time| time.0),
                )
        }
        OfSpeed::Outage(time) => {
            let records = (played.span.from + 1..=world.steps())
                .filter_map(|step| played.session.record(step));
            let commits = [played.world_at(played.span.from).now()]
                .into_iter()
                .chain(records.filter(|record| record.committed).map(|record| record.time));
            let commits = Vec::from_iter(commits);
            commits
                .array_windows()
                .any(|&[one, next]| (time..time + Micros::from_millis(1)).contains(&(next - one)))
        }
    }
}

/// The elections and the commits of an answer, for the protocol's own oracle.
pub fn claims(played: &Played) -> Vec<Text> {
    const ELECTED_IN: &[Assertion] = &[Assertion::new("is", "elected", &["node", "number"])];
    const ELECTED: &[Assertion] = &[Assertion::new("is", "elected", &["node"])];
    const COMMITTED: &[Assertion] = &[Assertion::new("is", "committed", &["place"])];
    const CHOSEN: &[Assertion] = &[Assertion::new("is", "chosen", &["place", "command"])];

    let (world, protocol) = (played.world(), played.session.protocol());
    let text = |finding: &Finding| {
        let (asserts, facts) = match &finding.claim {
            Claim::Node(node, OfNode::Elected { .. }) => {
                let (name, number) =
                    (world.cluster().name(*node), world.status(*node)?.epoch.number);
                let number = match protocol {
                    "multi-paxos" => Value::Word(format!("{number}.{name}")),
                    _ => Value::from_text(&number.to_string()),
                };
                (
                    if protocol == "zab" { ELECTED } else { ELECTED_IN },
                    vec![("node", Value::Word(name.into())), ("number", number)],
                )
            }
            Claim::Writes(writes, WriteFate::Committed { .. }) => {
                let cell =
                    world.decided().into_iter().rfind(|cell| cell.label == writes[0].label)?;
                let place = match protocol {
                    "zab" => Value::Word(cell.number.clone()),
                    _ => Value::from_text(&cell.index.to_string()),
                };
                (
                    if protocol == "multi-paxos" { CHOSEN } else { COMMITTED },
                    vec![("place", place), ("command", Value::from_text(&cell.label))],
                )
            }
            _ => return None,
        };
        let words = match (&finding.claim, protocol) {
            (Claim::Node(..), _) => "elected",
            (_, "multi-paxos") => "chosen",
            _ => "committed",
        };
        Some(Text { words: words.into(), ..Text::of("a what-if", asserts, &facts) })
    };
    let is_known =
        ["raft", "multi-paxos", "zab"].contains(&protocol) && world.breaches().is_empty();
    played.told.findings.iter().filter(|_| is_known).filter_map(text).collect()
}
