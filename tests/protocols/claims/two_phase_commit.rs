//! The claims of two-phase commit, which are decided from the records on the disks, and over Raft from
//! the entries that the ghost has seen committed.

use super::oracle::{Oracle, Question, Verdict, number};
use super::runs::faults_of;
use super::simulator::has_sent;
use super::texts::Text;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;

pub const ORACLE: Oracle = Oracle {
    protocols: &["two-phase-commit", "two-phase-commit-raft"],
    wording: &[
        ("votes yes", "voted"),
        ("votes no", "voted"),
        ("aborts", "decided"),
        ("aborted", "decided"),
        ("has decided", "decided"),
        ("commit point", "commit_point"),
        ("is blocked", "blocked"),
        ("are blocked", "blocked"),
    ],
    decide,
};

/// Claims about Raft's indexes and votes are left to Raft's oracle.
fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    let nodes = question.nodes(0);
    let word = question.word(1);
    let all = |holds: &dyn Fn(NodeId) -> bool| Verdict::from(nodes.iter().all(holds));

    Some(match (question.verb, word.as_str()) {
        ("sent", "Vote") => {
            let voter = question.node(0)?;
            world.coordinators().iter().any(|to| has_sent(question, voter, to, "Vote")).into()
        }
        ("sent", "anything") => {
            let node = question.node(0)?;
            world.cluster().others(node).any(|to| has_sent(question, node, to, "")).into()
        }
        ("voted", "yes" | "no") => all(&|node| has_voted(question, node, &word)),
        ("prepared", "") => all(&|node| has_voted(question, node, "yes")),
        ("everyone", "") => (nodes == participants(world)).into(),
        ("blocked", "") => all(&|node| {
            question.variable(node, "status") == "prepared" && !has_decision(world, node)
        }),
        ("decided", "prepared") => all(&|node| has_voted(question, node, "yes")),
        ("decided", _) => has_decided(question, nodes, record_of(&word)),
        ("committed", "") if !nodes.is_empty() => has_decided(question, nodes, "commit"),
        ("committed", "") if question.number(0).is_none() && question.word(0) != "removed" => {
            stays_durable(question, question.event.node?.into(), record_of(&question.word(0)))
        }
        ("committed", "own_term") => has_committed_in_term(question, question.node(0)?),
        ("stored", _) if question.number(1).is_none() => {
            all(&|node| is_durable(world, node, &word))
        }
        ("commit_point", _) => all(&|node| word == "commit" && is_durable(world, node, "commit")),
        ("final", _) => stays_durable(question, nodes, record_of(&word)),
        _ => return None,
    })
}

fn participants(world: &World) -> NodeSet {
    world.cluster().founders() - world.coordinators()
}

/// The record that a form of "commit" or "abort" stands for.
fn record_of(word: &str) -> &'static str {
    if word.starts_with("commit") { "commit" } else { "abort" }
}

fn is_off(world: &World, rule: &str) -> bool {
    world.rules_off().iter().any(|it| it.id.ends_with(rule))
}

fn presumes_abort(world: &World) -> bool {
    world
        .settings()
        .iter()
        .any(|(it, value)| it.name == "presumed-abort" && value.to_string() == "on")
}

/// Under presumed abort, an abort is only in memory. It holds if no commit is ever durable.
fn has_aborted_by_presumption(question: &Question, nodes: NodeSet) -> Verdict {
    let is_down = |node| question.world.status(node).is_none();
    let has_aborted = |node| is_down(node) || question.variable(node, "decision") == "abort";
    let lacks_commit =
        |world: &World| !world.cluster().nodes().any(|node| is_durable(world, node, "commit"));

    match nodes.iter().all(has_aborted) {
        true if question.has_guarantees => Verdict::Permanent(Box::new(lacks_commit)),
        holds => holds.into(),
    }
}

/// True if a record is on a node's disk, or for a server of Raft, in a committed entry.
fn is_durable(world: &World, node: NodeId, record: &str) -> bool {
    let is_server = world.variable(node, "currentTerm").is_some();
    let disk = || world.disk_view(node).or_else(|| world.node_view(node)).map(|it| it.log);
    let mut log = if is_server { world.decided() } else { disk().unwrap_or_default() };

    // The ghost keeps one entry for each index. Without its guarantees, Raft can commit a second.
    let own = world.node_view(node).filter(|_| is_server).map(|it| it.log).unwrap_or_default();
    log.extend(own.into_iter().filter(|cell| cell.committed));
    log.iter().any(|cell| cell.label == record)
}

fn has_decision(world: &World, node: NodeId) -> bool {
    is_durable(world, node, "commit") || is_durable(world, node, "abort")
}

/// A vote rests on a record. If that may be missing, only the participant's memory or the
/// coordinator's count is left of it.
fn has_voted(question: &Question, node: NodeId, vote: &str) -> bool {
    let world = question.world;
    let (record, count) =
        if vote == "yes" { ("prepare", "yesVotes") } else { ("abort", "noVotes") };
    let is_counted = |coordinator| match world.variable(coordinator, count) {
        Some(Value::List(voters)) => voters.contains(&Value::from_text(world.cluster().name(node))),
        _ => false,
    };
    let is_remembered = || {
        (is_off(world, "persist-prepare") && question.variable(node, "status") != "working")
            || world.coordinators().iter().any(is_counted)
    };

    // Under presumed abort, a no vote rests on the lack of a prepare record.
    if vote == "no" && presumes_abort(world) {
        let has_aborted = question.variable(node, "status") == "aborted";
        return has_aborted || !is_durable(world, node, "prepare");
    }

    // A participant that has committed replies yes, even if a wipe took its prepare record.
    is_durable(world, node, record)
        || (vote == "yes" && is_durable(world, node, "commit"))
        || (!question.has_guarantees && is_remembered())
}

/// A decision counts once it is durable. With that rule off, a coordinator's memory is enough.
fn has_decided(question: &Question, nodes: NodeSet, record: &'static str) -> Verdict {
    let world = question.world;
    if record == "abort" && presumes_abort(world) {
        return has_aborted_by_presumption(question, nodes);
    }

    let skips_log = is_off(world, "persist-decision") || is_off(world, "commit-before-announcing");
    let is_in_memory = |node| ["decided", "ended"].contains(&&*question.variable(node, "phase"));
    match skips_log && nodes.iter().all(is_in_memory) {
        true => Verdict::True,
        false => stays_durable(question, nodes, record),
    }
}

/// The record stays durable at these nodes, and the opposite one never becomes durable anywhere.
fn stays_durable(question: &Question, nodes: NodeSet, record: &'static str) -> Verdict {
    let is_kept = move |world: &World| nodes.iter().all(|node| is_durable(world, node, record));
    if !question.has_guarantees {
        return is_kept(question.world).into();
    }

    let opposite = if record == "commit" { "abort" } else { "commit" };
    let holds = move |world: &World| {
        is_kept(world) && !world.cluster().nodes().any(|node| is_durable(world, node, opposite))
    };
    if holds(question.world) { Verdict::Permanent(Box::new(holds)) } else { Verdict::False }
}

fn has_committed_in_term(question: &Question, server: NodeId) -> Verdict {
    let world = question.world;
    let term = world.variable(server, "currentTerm").as_ref().and_then(number);
    let log = world.node_view(server).map(|it| it.log).unwrap_or_default();
    let Some(entry) = log.into_iter().find(|it| it.committed && Some(it.epoch.number) == term)
    else {
        return Verdict::False;
    };
    let is_decided = move |world: &World| {
        world.decided().iter().any(|it| (it.index, it.epoch) == (entry.index, entry.epoch))
    };

    // With a rule off, an entry can replace a committed one. It then lies below `commitIndex` whether
    // or not its leader has committed it.
    if !question.has_guarantees && !is_decided(world) {
        return Verdict::Unknown;
    }
    Verdict::Permanent(Box::new(is_decided))
}

const VOTED: &str = "propose C1 commit; run until C1.yesVotes = [P1 P2 P3]";

#[test]
fn a_decision_is_not_final_before_it_is_durable() {
    let facts = [("me", Value::from_text("C1")), ("to", Value::from_text("P1"))];
    let is_final = Text::of("The decision is final.", claims![is final(me, commit)], &facts);
    let is_sent = Text::of("C1 sends Commit to P1.", claims![is sent(me, to, Commit)], &facts);

    for cluster in
        ["two-phase-commit 3; set disk 10ms", "two-phase-commit-raft 3; timeout C1; settle"]
    {
        let logging = format!("cluster {cluster}; {VOTED}");
        for text in [&is_final, &is_sent] {
            assert!(faults_of(text, &logging).contains("is false"), "{cluster}");
            assert_eq!(faults_of(text, &format!("{logging}; run until sent.Commit = 3")), "");
        }
    }
}

#[test]
fn an_abort_has_no_commit_point() {
    let facts = [("me", Value::from_text("C1"))];
    let text = Text::of("This is the commit point.", claims![is commit_point(me, abort)], &facts);
    assert!(faults_of(&text, "cluster two-phase-commit 3; propose C1 abort").contains("is false"));
}
