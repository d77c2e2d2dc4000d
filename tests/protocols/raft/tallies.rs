//! Tallies and reasons agree with the configuration that a node uses, which these tests read from its variables.

use crate::support::dice::Dice;
use crate::support::scenarios::{open_inline, try_open};
use crate::support::sweep;
use quorarium_core::explain::stall::{self, WhyNot};
use quorarium_core::picture::spec::PictureSpec;
use quorarium_core::scenario::parse::parse;
use quorarium_core::scenario::subject::Subject;
use quorarium_core::session::Session;
use quorarium_core::session::opening::setup;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::headline::{Count, in_words};
use quorarium_engine::protocol::waiting::Focus;
use quorarium_engine::sim::world::World;

/// The nodes that a variable lists.
fn listed(world: &World, node: NodeId, name: &str) -> NodeSet {
    let variables = world.variables(node);
    let text = variables.iter().find(|known| known.name == name).unwrap().value.to_string();
    text.split(['[', ']', ' ', ',']).filter_map(|word| world.cluster().node(word)).collect()
}

/// The groups of voters that a node uses, with the old ones first.
fn groups(world: &World, node: NodeId) -> Vec<NodeSet> {
    let both = ["oldConfig", "config"].map(|name| listed(world, node, name));
    both.into_iter().filter(|group| !group.is_empty()).collect()
}

fn majority(group: NodeSet) -> usize {
    group.len() / 2 + 1
}

fn share(groups: &[NodeSet], nodes: NodeSet) -> String {
    let of = |group: &NodeSet| format!("{} of {}", (*group & nodes).len(), group.len());
    match groups {
        [old, new] => format!("{} old and {} new", of(old), of(new)),
        _ => of(&groups[0]),
    }
}

fn running(world: &World) -> NodeSet {
    world.cluster().running(None).iter().filter(|node| world.status(*node).is_some()).collect()
}

/// The count has the size and the quorum of these groups, and counts no other node.
fn agrees(count: &Count, groups: &[NodeSet]) -> bool {
    let is_counted = |group: &NodeSet| {
        (count.counted() - *group).is_empty()
            && (count.of, count.needed()) == (group.len(), majority(*group))
    };
    groups.iter().any(is_counted) && count.share() == share(groups, count.in_all_groups())
}

fn authors_count(session: &Session, subject: &str) -> Option<Count> {
    let scene = PictureSpec::about(Some(Subject::parse(subject).unwrap())).show(session.scene());
    scene.count
}

/// The counts of the nodes, which the headline and the roll call show.
fn check_own_tallies(world: &World) {
    let rounds = world.rounds(Focus::Oldest).into_iter().map(|round| round.count);
    let decided = world.news().key_moment().filter(|moment| moment.step == world.steps()).is_some();
    let headline = if decided { world.news().facts.count } else { world.state_headline().1.count };
    for count in world.counts().into_iter().chain(rounds).chain(headline) {
        let Some(owner) = count.owner else { continue };
        assert!(agrees(&count, &groups(world, owner)), "{count:?} in step {}", world.steps());
    }
}

/// The counts that an author can choose. They use the leader's configuration, or without a leader a candidate's.
fn check_authors_tallies(session: &Session) {
    let world = session.world();
    let up = running(world);
    let nodes = world.leader().map_or(up, NodeSet::from);
    let has_quorum =
        |node| groups(world, node).iter().all(|group| (*group & up).len() >= majority(*group));

    // Without a quorum, the committed configuration may be one that no running node uses.
    let is_decided = world.leader().is_some() || (!up.is_empty() && up.iter().all(has_quorum));
    if !is_decided {
        return;
    }

    let count = authors_count(session, "up").unwrap();
    let is_right = |node| count.share() == share(&groups(world, node), up);
    assert!(nodes.iter().any(is_right), "{count:?} in step {}", world.steps());

    for count in [Some(count), authors_count(session, "replicas")].iter().flatten() {
        assert!(nodes.iter().any(|node| agrees(count, &groups(world, node))), "{count:?}");
    }
}

/// Checks the numbers in a reason, and returns true if it has any.
fn check_reason(world: &World, why: &WhyNot) -> bool {
    let Some(roll_call) = &why.roll_call else { return false };
    let Some(node) = roll_call.counter.map(|index| NodeId(index as u8)) else { return false };
    let groups = groups(world, node);
    let text = why.answer.join(" ");
    assert!(roll_call.count.iter().all(|count| agrees(count, &groups)), "{roll_call:?}");

    // A server that has not received a configuration yet has no quorum to speak of.
    if groups.is_empty() {
        assert!(!text.contains(" needs ") && !text.contains(" reach "), "{text}");
        return false;
    }

    let reached =
        running(world).iter().filter(|other| world.links().is_whole(node, *other)).collect();
    let (needed, all) = (majority(groups[0]), groups[0].len());
    let have = (groups[0] & reached).len();
    let quorum = match groups[..] {
        [_, new] => vec![
            format!("{needed} of the old voters"),
            format!("{} of the new voters", majority(new)),
        ],
        _ => vec![format!("{needed} of the voters")],
    };
    let expected = match &roll_call.count {
        _ if text.contains("can reach only") => {
            [quorum, vec![format!("only {}.", share(&groups, reached))]].concat()
        }
        _ if text.contains("reach more than") => {
            vec![format!("needs {needed} of {all} node"), format!("than {have}.")]
        }
        _ if text.contains(" can reach ") => {
            vec![format!("{have} of {all} node"), format!("needs {needed}.")]
        }
        Some(count) if text.contains(" needs ") && groups.len() == 2 => {
            [quorum, vec![count.share()]].concat()
        }
        Some(_) if text.contains(" needs ") => vec![format!("needs {}", in_words(needed))],
        _ => return false,
    };
    assert!(expected.iter().all(|part| text.contains(part)), "{expected:?} in {text}");
    true
}

fn action(dice: &mut Dice) -> String {
    let [old, new] = [dice.pick(&["A", "B", "C"]), dice.pick(&["D", "E"])];
    let any = dice.pick(&[old, new]);
    match dice.below(14) {
        0 | 1 => format!("add {new}"),
        2 => format!("add {new} learner"),
        3 => format!("promote {new}"),
        4 | 5 => format!("remove {any}"),
        6 | 7 => format!("reconfigure {old} D E"),
        8 => format!("crash {any}"),
        9 => "crash leader".to_string(),
        10 => format!("restart {any}"),
        11 => format!("partition {old} {new}"),
        12 => "heal".to_string(),
        _ => dice.pick(&["request x=1", "request put x 1"]).to_string(),
    }
}

/// What a random run has covered.
#[derive(Default)]
struct Covered {
    joint: bool,
    late_member: bool,
    reason: bool,
}

fn random_run(seed: u32) -> Option<Covered> {
    let mut dice = Dice::new(seed);
    let protocol = if seed.is_multiple_of(2) { "raft" } else { "etcd" };
    let mut text = format!("cluster {protocol} 3\nseed {seed}\ntimeout A\nrun 100ms\n");
    if protocol == "etcd" {
        text += "set strict-reconfig-check off\n";
    }
    let mut session =
        try_open(&format!("{text}add D learner\nrun 50ms\nadd E learner\nrun 50ms\n"))?;

    let mut covered = Covered::default();
    let perform = |session: &mut Session, line: &str| {
        let scenario = parse(&format!("cluster {protocol} 3\n{line}\n")).ok()?;
        let (_, statement) = setup::after_setup(&scenario).next()?;
        session.perform(statement).ok()
    };
    for _ in 0..8 {
        // The cluster rejects some actions, and then only time passes.
        perform(&mut session, &action(&mut dice));
        for _ in 0..dice.pick(&[2, 6, 12, 40]) {
            _ = session.step();
            check_own_tallies(session.world());
        }
        check_authors_tallies(&session);

        let world = session.world();
        if let Some(leader) = world.leader() {
            covered.joint |= groups(world, leader).len() == 2;
            covered.late_member |= protocol == "etcd" && listed(world, leader, "config").len() > 3;
        }
    }

    // Most runs end with a working cluster, which has no reason to give.
    for line in [
        action(&mut dice),
        format!("crash {}", dice.pick(&["B", "C", "D"])),
        format!("{} A", dice.pick(&["crash", "isolate"])),
    ] {
        perform(&mut session, &line);
    }
    let why = session.why_not(stall::WaitSubject::Cluster);
    covered.reason = why.is_some_and(|why| check_reason(session.world(), &why));
    Some(covered)
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_tally_and_every_reason_agrees_with_the_configuration_that_the_node_uses() {
    let runs = sweep::each_usable(300, random_run);
    let count = |has: fn(&Covered) -> bool| runs.iter().filter(|run| has(run)).count();
    let covered = [count(|run| run.joint), count(|run| run.late_member), count(|run| run.reason)];
    println!(
        "runs with a joint configuration, an added etcd voter, and a counted reason: {covered:?}"
    );
    assert!(covered.iter().all(|runs| *runs >= 20), "{covered:?}");
}

#[test]
fn a_tally_counts_the_members_that_etcd_has_added_after_its_clients() {
    for (scenario, share, enough) in [
        (
            "cluster etcd 3; timeout A; run 6s; add D; run 1s; crash C D; run 2s",
            "2 of 4",
            "A majority is 3.",
        ),
        ("cluster etcd 1; run 6s; add B; crash B; run 2s", "1 of 2", "A majority is 2."),
        (
            "cluster raft 3; timeout A; settle; add D learner; run 200ms",
            "3 of 3",
            "A majority is 2.",
        ),
    ] {
        let count = authors_count(&open_inline(scenario), "up").unwrap();
        assert_eq!((&*count.share(), &*count.enough), (share, enough), "{scenario}");
    }
}

#[test]
fn the_reason_for_no_leader_names_joint_quorums_learners_and_removed_servers() {
    let joint = "cluster raft A B C; timers manual; timeout A; settle; add D learner; settle; add E learner; settle; \
        reconfigure A D E; run until A.oldConfig != none; run until A.oldConfig = none or A.oldConfig = []; drop all; \
        crash A B C; timers auto; run 3s";
    let quorums = "needs 2 of the old voters (A, B and C) and 2 of the new voters (A, D and E) in the joint configuration";
    for (scenario, says) in [
        (joint, quorums),
        (joint, "can reach only 0 of 3 old and 2 of 3 new."),
        (&format!("{joint}; restart B; run 3s"), "can reach only 1 of 3 old and 2 of 3 new."),
        (
            "cluster raft A B; timeout A; settle; add C learner; run 100ms; crash A; run 3s",
            "needs 2 of the voters (A and B), but B can reach only 1 of 2. C is running, but is a learner and has no vote.",
        ),
        (
            "cluster raft 3; timeout A; settle; remove C; settle; crash A; run 3s",
            "C is running, but has been removed and has no vote.",
        ),
    ] {
        let reason = open_inline(scenario).reason_for_waiting().unwrap();
        assert!(reason.contains(says), "{scenario}: {reason}");
    }
}
