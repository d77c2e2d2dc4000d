//! The claims of etcd, Kubernetes and the lock recipes, which are decided from the nodes' variables
//! and from the ghost's store.

use super::oracle::{Oracle, Question, Verdict, number};
use super::runs::faults_of;
use super::simulator::has_sent;
use super::texts::Text;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;

pub const ORACLE: Oracle =
    Oracle { protocols: &["etcd"], wording: &[("are running.", "running")], decide };

/// The rules of the recipes are shared with ZooKeeper.
pub const RECIPES: Oracle =
    Oracle { protocols: &["etcd", "zookeeper"], wording: &[], decide: decide_recipe };

/// - `committed(etcd, revision)`: the ghost's store has reached the revision.
/// - `committed(reply, revision)`: the same for a revision that a member has just reported.
/// - `stored(member, key, revision)` and `deleted(member, key)`: what the member's store has.
/// - `reached(member, revision)` and `cached(program, revision)`: its store or its cache is that recent.
/// - `granted(member, lease)`: its store has the lease.
/// - `lost(client, server)`: their connection has broken.
/// - `told(member, node)` and `told(member, node, Kind)`: a message left that never waits for an fsync.
/// - `running(pods)`: the kubelets run exactly this many containers.
/// - `holds_lock(client)`: its key is the oldest in the queue.
fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    let is_true = match (question.verb, question.word(0).as_str(), question.arguments.len()) {
        ("committed", "etcd" | "reply", 2) => return is_committed(question),
        ("stored", _, 3) => {
            let revision = question.number(2)?;
            let key = entry(world, question.node(0)?, "keys", &question.word(1));
            let modified = key.and_then(|it| number(&field(&it, "mod")?));

            // With a rule off, a member may number its revisions differently from the ghost.
            let is_there = modified.is_some_and(|it| it == revision || !question.has_guarantees);
            is_there && committed_revision(world) >= revision
        }
        ("deleted", _, 2) => entry(world, question.node(0)?, "keys", &question.word(1)).is_none(),
        ("granted", _, 2) => entry(world, question.node(0)?, "leases", &question.word(1)).is_some(),
        ("reached", _, 2) => {
            number(&world.variable(question.node(0)?, "revision")?)? >= question.number(1)?
        }
        ("cached", _, 2) => {
            number(&world.variable(question.node(0)?, "cache")?)? == question.number(1)?
        }
        ("lost", _, 2) => has_lost_connection(question, question.node(0)?, question.node(1)?),
        ("told", ..) => has_sent(question, question.node(0)?, question.node(1)?, &question.word(2)),
        ("sent", _, 2) => {
            let from = question.node(0)?;
            let has_left = |to| has_sent(question, from, to, "") || has_other_id(world, from, to);
            question.nodes(1).iter().all(has_left)
        }
        ("running", _, 1) => containers(world) == question.number(0)?,
        ("holds_lock", _, 1) => global(world, "holder")?.to_string() == question.word(0),
        _ => return None,
    };
    Some(is_true.into())
}

/// - `sent(node)`: a message left it in this step.
/// - `believes_lock(client)`: it acts as the holder.
fn decide_recipe(question: &Question) -> Option<Verdict> {
    let node = question.node(0)?;
    let is_true = match (question.verb, question.arguments.len()) {
        ("sent", 1) => {
            let mut others = question.world.cluster().others(node);
            others.any(|server| has_sent(question, node, server, ""))
        }
        ("believes_lock", 1) => question.variable(node, "lock") == "held",
        _ => return None,
    };
    Some(is_true.into())
}

fn is_committed(question: &Question) -> Option<Verdict> {
    let revision = question.number(1)?;
    let holds = move |world: &World| committed_revision(world) >= revision;
    if question.has_guarantees && holds(question.world) {
        return Some(Verdict::Permanent(Box::new(holds)));
    }

    // Without the guarantees, the reply may be older than a recovery, or use another numbering.
    let is_reply = question.event.kind == EventKind::Deliver
        && question.event.message.as_ref().is_some_and(|it| it.kind == "Reply");
    let is_reported = !question.has_guarantees && question.word(0) == "reply" && is_reply;
    Some((holds(question.world) || is_reported).into())
}

/// A lost message or a wipe breaks a connection and opens a new one in a single step.
fn has_lost_connection(question: &Question, client: NodeId, server: NodeId) -> bool {
    let kind = question.event.kind;
    let is_broken = |world: &World| world.links().is_broken(client, server);
    kind == EventKind::Lose
        || kind.is_on_disk()
        || is_broken(question.before)
        || is_broken(question.world)
}

/// True if the server at a member's address runs under an ID that was removed. Raft sends to it, but
/// etcd cannot open a connection, so the message is lost as on a cut link.
fn has_other_id(world: &World, from: NodeId, to: NodeId) -> bool {
    let sender = world.protocol().service().zip(world.host(from).process.as_deref());
    let ids = sender.map(|(service, process)| service.member_ids(process, to)).unwrap_or_default();
    ids.last().is_some_and(|id| *id != world.cluster().member_id(to))
}

fn global(world: &World, name: &str) -> Option<Value> {
    world.service_globals().into_iter().find(|(known, _)| *known == name).map(|(_, value)| value)
}

fn committed_revision(world: &World) -> u64 {
    global(world, "committedRevision").as_ref().and_then(number).unwrap_or_default()
}

fn field(record: &Value, name: &str) -> Option<Value> {
    let Value::Map(fields) = record else { return None };
    fields.get(name).cloned()
}

/// An entry of one of a member's tables.
fn entry(world: &World, member: NodeId, table: &str, key: &str) -> Option<Value> {
    field(&world.variable(member, table)?, key)
}

fn containers(world: &World) -> u64 {
    let on_node = |node| match world.variable(node, "running") {
        Some(Value::List(pods)) => pods.len() as u64,
        _ => 0,
    };
    world.cluster().nodes().map(on_node).sum()
}

#[test]
fn an_acknowledgment_with_the_rule_off_is_not_a_commit() {
    let says = "cm1 learns that its write was committed as revision {revision}.";
    let text =
        Text::of(says, claims![is committed(etcd, revision)], &[("revision", Value::Number(8))]);
    let apply = "cluster etcd 3; kubernetes nodes=2; rule off kubernetes.answer-after-commit; \
        set latency 1ms; timeout A; run 110ms; crash B; crash C; kubectl create web replicas=2; \
        run until kubectl.heard = created";

    assert!(faults_of(&text, apply).contains("is false"));
}

#[test]
fn a_paused_client_does_not_hold_a_lock_whose_lease_has_expired() {
    let facts = [("me", Value::from_text("c1"))];
    let text = Text::of("c1 holds the lock.", claims![is holds_lock(me)], &facts);
    let lock = "cluster etcd 3; timeout A; run 20ms; recipe c1 lock /l; run 50ms";

    assert_eq!(faults_of(&text, lock), "");
    assert!(faults_of(&text, &format!("{lock}; pause c1; run 2s")).contains("is false"));
}
