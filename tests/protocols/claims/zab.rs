//! ZAB's claims, which are decided from the servers' variables, their disks and the ghost.

use super::oracle::{Oracle, Question, Verdict};
use super::runs::faults_of;
use super::simulator::has_sent;
use super::texts::Text;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocols::zab::history::Zxid;
use quorarium_engine::protocols::zab::message::ZabMessage;
use quorarium_engine::protocols::zab::node::Persistent;
use quorarium_engine::protocols::zab::vote::Vote;
use quorarium_engine::sim::network::{Body, Endpoint};
use quorarium_engine::sim::world::World;

pub const ORACLE: Oracle = Oracle {
    protocols: &["zab", "zookeeper"],
    wording: &[
        ("will have", "permanent"),
        ("delivers", "committed"),
        ("discards", "discarded"),
        ("pings", "sent"),
        ("reached a quorum", "quorum"),
        ("quorum of votes", "quorum"),
        ("has its history", "adopted"),
    ],
    decide,
};

/// An argument that is a range of zxids stands for its first and its last. An argument after
/// those that a verb needs only ties the claim to an optional sentence.
fn decide(question: &Question) -> Option<Verdict> {
    let is_true = match (question.verb, question.arguments.len()) {
        ("committed", 2) if about_histories(question)? => return Some(is_committed(question, 1)),
        ("committed" | "permanent", 1) if !zxids(question, 0).is_empty() => {
            return Some(is_committed(question, 0));
        }
        ("quorum", _) => question.nodes(0).len() >= quorum(question.world),
        ("higher", 2) => rank(question, 0)? > rank(question, 1)?,
        ("equal", 2) => rank(question, 0)? == rank(question, 1)?,
        _ => about_election(question)
            .or_else(|| about_epochs(question))
            .or_else(|| about_histories(question))
            .or_else(|| about_messages(question))?,
    };
    Some(is_true.into())
}

fn about_election(question: &Question) -> Option<bool> {
    let world = question.world;
    let votes_for = |node, position| question.variable(node, "vote") == question.word(position);

    Some(match (question.verb, question.arguments.len()) {
        ("voted", 2) => votes_for(question.node(0)?, 1),
        ("voted", 3) => {
            let mut others = question.nodes(0).iter().filter(|it| !votes_for(*it, 1));
            others.all(|voter| may_have_changed_vote(question, voter))
        }
        ("elected", 1) => role(world, question.node(0)?) == "leading",
        ("finalizing", 1) => is_finalizing(world, question.node(0)?),
        ("awaited", 1) => {
            let mut voters = world.cluster().founders().iter().filter(|it| votes_for(*it, 0));
            voters.any(|voter| is_finalizing(world, voter) || role(world, voter) != "looking")
        }
        ("beats", 5) => {
            let better = delivered_vote(question)?;
            let zxid = *zxids(question, 2).first()?;
            let rival = Vote { epoch: question.number(1)?, zxid, leader: question.node(0)? };
            let wins = match (better.epoch == rival.epoch, better.zxid == rival.zxid) {
                (false, _) => {
                    better.epoch > rival.epoch && question.word(3).ends_with("epoch decides")
                }
                (true, false) => {
                    better.zxid > rival.zxid && question.word(3).ends_with("zxid decides")
                }
                (true, true) => {
                    better.leader > rival.leader && question.word(3).ends_with("ID decides")
                }
            };
            wins && question.word(4).starts_with(world.cluster().name(better.leader))
        }
        _ => return None,
    })
}

/// No variable records a server's earlier votes. But a server starts each round with a vote for
/// itself, so if it still has that vote in the same round, it has voted for no other server.
fn may_have_changed_vote(question: &Question, voter: NodeId) -> bool {
    let world = question.world;
    let round = |node| question.variable(node, "round");
    let has_first_vote = question.variable(voter, "vote") == world.cluster().name(voter);
    let counter = question.subject.or(question.event.node);
    let is_same_round = counter.is_some_and(|node| round(node) == round(voter));

    // A server that restarts counts its rounds from 1 again, and only an action can restart it.
    !has_first_vote || !is_same_round || world.actions() > 0
}

/// The vote that this step delivered.
fn delivered_vote(question: &Question) -> Option<Vote> {
    let number = question.event.message.as_ref()?.number;
    let packet = question.before.in_flight().iter().find(|it| it.number == number)?;
    let Body::Protocol(message) = &packet.body else { return None };
    let ZabMessage::Notification(notification) = message.read::<ZabMessage>() else { return None };
    Some(notification.vote)
}

fn about_epochs(question: &Question) -> Option<bool> {
    let world = question.world;
    let all_disks = |holds: &dyn Fn(&Persistent) -> bool| {
        !question.has_guarantees || question.nodes(0).iter().all(|it| holds(disk(world, it)))
    };

    Some(match (question.verb, question.arguments.len()) {
        ("promised", 2) => {
            let epoch = question.number(1)?;
            all_disks(&|disk| disk.accepted_epoch >= epoch)
        }
        ("adopted", 2) => {
            let epoch = question.number(1)?;
            question.has_guarantees && all_disks(&|disk| disk.current_epoch >= epoch)
        }
        ("established", 2) => {
            let epoch = question.number(1)?;
            world.status(question.node(0)?).is_some_and(|it| it.leads && it.epoch.number == epoch)
        }
        ("in_phase", 2) => {
            let node = question.node(0)?;
            role(world, node) == "leading" && question.variable(node, "phase") == question.word(1)
        }
        _ => return None,
    })
}

fn about_histories(question: &Question) -> Option<bool> {
    let world = question.world;
    let named = zxids(question, 1);

    Some(match (question.verb, question.arguments.len()) {
        ("stored", 2) if question.word(0) == "quorum" => {
            holders(world, *named.first()?) >= quorum(world)
        }
        ("stored", 2) => has(disk(world, question.node(0)?), *named.first()?),
        ("in_history", 2) => {
            let log = log(world, question.node(0)?);
            named.iter().all(|zxid| cell(&log, *zxid).is_some())
        }
        ("committed", 2) => {
            let log = log(world, question.node(0)?);
            named.iter().all(|zxid| cell(&log, *zxid).is_some_and(|it| it.committed))
        }
        ("last_zxid", 2) => question.variable(question.node(0)?, "lastZxid") == question.word(1),
        ("discarded", 2) => {
            // A headline stays after its step, and the leader may then send the same zxid again.
            let node = question.node(0)?;
            let is_later = world.key_moment().is_some_and(|it| it.step < world.steps());
            let [before, after] = [question.before, world].map(|world| log(world, node));
            let is_gone = |zxid: &Zxid| {
                let had = cell(&before, *zxid);
                had.is_some() && (!question.has_guarantees || cell(&after, *zxid).is_none())
            };
            is_later || named.iter().all(is_gone)
        }
        _ => return None,
    })
}

fn about_messages(question: &Question) -> Option<bool> {
    let world = question.world;
    let from = question.node(0)?;
    let kind = question.word(2);

    Some(match (question.verb, question.word(1).as_str()) {
        ("sent", "peers") => {
            world.cluster().founders().iter().all(|to| has_sent(question, from, to, &kind))
        }
        ("sent", _) if is_cut_off(question) => true,
        ("overtaken", _) => {
            let delivered = question.event.message.as_ref()?.number;
            let link = (Endpoint::Node(from), Endpoint::Node(question.node(1)?));
            let mut earlier = world.labels().filter(|it| it.number < delivered);
            earlier.any(|it| (it.from, it.to) == link && it.kind == kind)
        }
        _ => return None,
    })
}

/// True if a message left in this step, but its connection was then closed in the same step.
pub fn is_cut_off(question: &Question) -> bool {
    let Question { world, before, event, .. } = *question;
    let labels = world.labels().chain(event.stopped.iter().cloned());
    let kinds = world.protocol().messages();
    let known = labels.filter(|it| it.sent_in == event.step && kinds.contains(&it.kind));
    world.sent() - before.sent() > known.count() as u64
}

/// Some server has delivered the transactions. With the guarantees, a quorum keeps them on disk,
/// and every leader of a later epoch has them.
fn is_committed(question: &Question, position: usize) -> Verdict {
    let world = question.world;
    let named = zxids(question, position);
    let servers = world.cluster().founders();

    // After a violation, the ghost has only one of the histories that were delivered.
    let mut delivered = world.decided();
    if !question.has_guarantees {
        delivered.extend(servers.iter().flat_map(|it| log(world, it)).filter(|it| it.committed));
    }
    if !named.iter().all(|zxid| cell(&delivered, *zxid).is_some()) {
        return Verdict::False;
    }
    if !question.has_guarantees {
        return Verdict::True;
    }

    let holds = move |world: &World| {
        let is_kept = |zxid: &Zxid| {
            let leads_later = |node: &NodeId| {
                world.status(*node).is_some_and(|it| it.leads && it.epoch.number > zxid.epoch)
            };
            let mut leaders = servers.iter().filter(leads_later);
            holders(world, *zxid) >= quorum(world)
                && leaders.all(|leader| cell(&log(world, leader), *zxid).is_some())
        };
        named.iter().all(is_kept)
    };
    if holds(world) { Verdict::Permanent(Box::new(holds)) } else { Verdict::False }
}

/// The size of a quorum, as `docs/rules.md` defines it for the rule and for its mutant.
fn quorum(world: &World) -> usize {
    let size = world.cluster().founders().len();
    let is_off = world.rules_off().iter().any(|rule| rule.id == "zab.majority");
    if is_off { (size / 2).max(1) } else { size / 2 + 1 }
}

fn role(world: &World, node: NodeId) -> &'static str {
    world.status(node).map_or("", |it| it.role)
}

fn is_finalizing(world: &World, node: NodeId) -> bool {
    let mut timers = world.host(node).timers.iter().enumerate();
    timers.any(|(at, timer)| timer.is_some() && world.protocol().timer(at).name == "finalize")
}

fn disk(world: &World, node: NodeId) -> &Persistent {
    world.host(node).disk.durable.read()
}

fn has(disk: &Persistent, zxid: Zxid) -> bool {
    disk.history.iter().any(|transaction| transaction.zxid == zxid)
}

fn holders(world: &World, zxid: Zxid) -> usize {
    world.cluster().founders().iter().filter(|node| has(disk(world, *node), zxid)).count()
}

/// A running server's history, or the one on a crashed server's disk.
fn log(world: &World, node: NodeId) -> Vec<LogCell> {
    world.node_view(node).or_else(|| world.disk_view(node)).map_or(Vec::new(), |view| view.log)
}

pub fn cell(log: &[LogCell], zxid: Zxid) -> Option<&LogCell> {
    log.iter().rfind(|cell| cell.origin == Some(zxid.origin()))
}

/// The zxids that an argument names.
pub fn zxids(question: &Question, position: usize) -> Vec<Zxid> {
    let parse = |word: &str| {
        let (epoch, counter) = word.split_once('.')?;
        Some(Zxid { epoch: epoch.parse().ok()?, counter: counter.parse().ok()? })
    };
    let text = question.word(position);
    text.split(|it: char| !it.is_ascii_digit() && it != '.').filter_map(parse).collect()
}

/// An epoch, a zxid or a server, as a pair of numbers in the order that ZAB gives them.
fn rank(question: &Question, position: usize) -> Option<(u64, u64)> {
    let epoch = question.number(position).map(|epoch| (epoch, 0));
    let server = || question.node(position).map(|node| (0, node.index() as u64));
    let zxid = || zxids(question, position).first().map(|it| (it.epoch, it.counter));
    epoch.or_else(server).or_else(zxid)
}

/// B is a prospective leader, and 1.10 is on two of five servers.
const BEFORE_ACTIVATION: &str = "cluster zab A B C D E; set mode zookeeper; given A B lastZxid=10; \
    given C D E lastZxid=9; crash A; run until sent.DIFF > 0";

#[test]
fn a_prospective_leader_has_not_committed_its_history() {
    let says = "The leader has committed {missing} after that zxid.";
    let facts = [("missing", Value::from_text("1.10"))];

    let unclaimed = faults_of(&Text::of(says, &[], &facts), BEFORE_ACTIVATION);
    assert!(unclaimed.contains("without a claim `committed`"), "{unclaimed}");

    let claimed = Text::of(says, claims![is committed(missing)], &facts);
    assert!(faults_of(&claimed, BEFORE_ACTIVATION).contains("is false"));
    assert_eq!(faults_of(&claimed, &format!("{BEFORE_ACTIVATION}; run 100ms")), "");
}

#[test]
fn too_few_acks_are_not_called_a_quorum() {
    let says = "C's history reached a quorum with the ACKs of {servers}.";
    let text = Text::of(says, claims![is quorum(servers)], &[("servers", Value::from_text("C"))]);
    let scenario = "cluster zab 3; rule off zab.activate; run until leader = C";

    assert!(faults_of(&text, scenario).contains("is false"));
}
