//! The claims of the quorum register, which are decided from the replicas' memories and disks.

use super::oracle::{Oracle, Question, Verdict};
use super::paxos::{always, at_its_step, epoch};
use super::runs::faults_of;
use super::texts::Text;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::NodeView;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;
use quorarium_engine::state_machine::key_value::WORD_KEY;

pub const ORACLE: Oracle = Oracle {
    protocols: &["quorum-register"],
    wording: &[
        ("no later read", "permanent"),
        ("not have reached", "was_short_of_quorum"),
        ("had not reached", "was_short_of_quorum"),
        ("on a write quorum", "on_quorum"),
        ("is complete", "synced"),
        ("returns", "synced"),
    ],
    decide,
};

fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    let cluster = world.cluster();
    Some(match question.verb {
        "holds" => {
            let view = world.node_view(question.node(0)?)?;
            view.log.iter().any(|it| it.number == question.word(1)).into()
        }
        "outdated" => {
            let node = question.node(0)?;
            let own = |world: &World| timestamp(&world.node_view(node)?, &question.word(1));
            (own(question.before) < own(world)).into()
        }
        "overlap" => (question.number(0)? + question.number(1)? > cluster.size() as u64).into(),
        "write_quorum" => (question.nodes(0).len() >= write_quorum(world)).into(),
        "synced" => {
            let is_synced = world.host(question.node(0)?).disk.is_synced();
            if is_synced { Verdict::True } else { at_its_step(question, false) }
        }
        "on_quorum" | "stored" => {
            is_on_quorum(world, &question.word(0), epoch(question, 1)?).into()
        }
        "was_on_quorum" | "was_short_of_quorum" => {
            let was = is_on_quorum(question.before, &question.word(0), epoch(question, 1)?);
            at_its_step(question, was == (question.verb == "was_on_quorum"))
        }
        "permanent" => {
            let key = question.word(0);
            let epoch = epoch(question, 1)?;
            always(question, move |world| is_on_quorum(world, &key, epoch))
        }
        _ => return None,
    })
}

fn write_quorum(world: &World) -> usize {
    world.cluster().quorums().commit(world.cluster().size())
}

/// A replica's timestamp for a key.
fn timestamp(view: &NodeView, key: &str) -> Option<Epoch> {
    let is_of_key = |label: &str| label.split_once('=').map_or(WORD_KEY, |it| it.0) == key;
    view.log.iter().find(|cell| is_of_key(&cell.label)).map(|cell| cell.epoch)
}

/// True if the disks of a write quorum have this timestamp for a key, or a higher one.
fn is_on_quorum(world: &World, key: &str, epoch: Epoch) -> bool {
    let has_it = |node: &NodeId| {
        let disk = world.disk_view(*node).or_else(|| world.node_view(*node));
        disk.and_then(|disk| timestamp(&disk, key)) >= Some(epoch)
    };
    world.cluster().nodes().filter(has_it).count() >= write_quorum(world)
}

fn first_write() -> [(&'static str, Value); 2] {
    [("key", Value::from_text("x")), ("timestamp", Value::Word("1.A".to_string()))]
}

#[test]
fn a_write_on_one_replica_is_not_stored() {
    let text = Text::of("x←1 is stored.", claims![is stored(key, timestamp)], &first_write());
    let write = "cluster quorum-register 5; request x=1 to A; run until A.phase = store";

    assert!(faults_of(&text, write).contains("is false"));
    assert_eq!(faults_of(&text, &format!("{write}; settle")), "");
}

#[test]
fn the_write_back_of_a_finished_write_has_another_reason() {
    let says = "The newest value on A and B may not have reached a write quorum yet.";
    let read = "cluster quorum-register 3; request x=1 to A; settle; request get x as c2 to B; run until B.phase = store";

    let unclaimed = faults_of(&Text::of(says, &[], &[]), read);
    assert!(unclaimed.contains("without a claim"), "{unclaimed}");
    let claimed = Text::of(says, claims![is was_short_of_quorum(key, timestamp)], &first_write());
    assert!(faults_of(&claimed, read).contains("is false"));
}
