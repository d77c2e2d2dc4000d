//! Each outline encloses the voters that some node uses, and has that node's count, in the plain picture and in the full one.

use super::plain::{draw, words};
use super::subjects::{alternative, count, problems, with_classes};
use crate::support::scenarios::{open, open_inline};
use crate::support::{generated, sweep};
use quorarium_core::lesson::player::perform;
use quorarium_core::picture::markup::stylesheet::Theme;
use quorarium_core::picture::stills::still;
use quorarium_core::picture::{Form, Point, Shape};
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::story::handout::images::{Images, Look};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;
use rand::{RngExt as _, SeedableRng};
use rand_chacha::ChaCha8Rng;

const LAPTOP: u32 = 846;
const PHONE: u32 = 366;

/// C has added D and E in one step, and has then been cut off from A and B, which never heard of that.
const SPLIT: &str = "cluster raft A B C D E; picture plain with configurations; set early-step-down off; timers manual; \
    network manual; rule off raft.joint-for-several; given A currentTerm=1 log=[1:config(A,B,C;D,E)]; \
    given B currentTerm=1 log=[1:config(A,B,C;D,E)]; given C currentTerm=1 log=[1:config(A,B,C;D,E)]; \
    given D currentTerm=1 log=[1:config(A,B,C;D,E)]; given E currentTerm=1 log=[1:config(A,B,C;D,E)]; timeout C; settle; \
    partition A B | C D E; reconfigure A B C D E; settle; request seat=ann; settle";

fn manual() -> String {
    let page = include_str!("../../../docs/pictures.md");
    let section = page.split("## Membership changes").nth(1).unwrap();
    section
        .split("\n\n")
        .find(|block| block.starts_with("    cluster"))
        .unwrap()
        .replace("    ", "")
}

/// True if a path of lines, rounded corners and circles encloses a point, by the even-odd rule.
fn encloses(data: &str, point: Point) -> bool {
    let (x, y) = (f64::from(point.x.0) / 10.0, f64::from(point.y.0) / 10.0);
    let is_in_part = |part: &&str| {
        let end_of = |command: &str| {
            let mut numbers = command.split(' ').rev().map(|number| number.parse::<f64>().unwrap());
            let y = numbers.next().unwrap();
            (numbers.next().unwrap(), y)
        };
        let corners = Vec::from_iter(part[1..].split(['L', 'Q', 'A']).map(end_of));

        let sides = corners.iter().zip(corners.iter().cycle().skip(1));

        // The chord of a half circle passes through the center of its node.
        let mut middles =
            sides.clone().map(|(from, to)| (from.0.midpoint(to.0), from.1.midpoint(to.1)));
        if middles.any(|middle| (x - middle.0).abs() + (y - middle.1).abs() < 1.0) {
            return true;
        }
        let is_crossed = |(from, to): &(&(f64, f64), &(f64, f64))| {
            (from.1 > y) != (to.1 > y)
                && x < from.0 + (y - from.1) * (to.0 - from.0) / (to.1 - from.1)
        };
        sides.filter(is_crossed).count() % 2 == 1
    };
    data.split_terminator('z').filter(is_in_part).count() % 2 == 1
}

/// The nodes inside each shape of this class.
fn enclosed(session: &Session, shapes: &[Shape], class: &str) -> Vec<NodeSet> {
    let inside = |outline: &Shape| {
        let Form::Path { data } = &outline.form else { panic!("{outline:?}") };
        let is_inside = |node: &NodeId| {
            let key = format!("node-{}", node.index());
            shapes.iter().any(|shape| shape.key == key && encloses(data, shape.at))
        };
        session.world().cluster().nodes().filter(is_inside).collect()
    };
    let is_sample = |shape: &&Shape| shape.key == "sample";
    with_classes(shapes, class).into_iter().filter(|shape| !is_sample(shape)).map(inside).collect()
}

fn spelled(session: &Session, width: u32, class: &str) -> Vec<String> {
    let groups = enclosed(session, &draw(session, width).0, class);
    groups.into_iter().map(|group| session.scene().spelled(group)).collect()
}

#[test]
fn the_manual_shows_the_part() {
    let look = Look { width: Some(still::COLUMN), theme: Theme::Auto, ..Look::default() };
    let mut images = Images::of_story(open(&manual()), "main", look).unwrap();
    generated::check("docs/figure-configurations.svg", &images.svg(0));
}

#[test]
fn a_joint_configuration_has_two_outlines_each_with_its_count() {
    let session = open(&manual());
    for width in [LAPTOP, PHONE] {
        assert_eq!(spelled(&session, width, "configuration"), ["A B C D E", "A B F G H"]);
    }
    assert_eq!(words(&session, LAPTOP, "members0")[..2], ["Old members", "2 of 5"]);
    assert_eq!(words(&session, LAPTOP, "members1")[..2], ["New members", "5 of 5"]);
    assert_eq!([count(&session, "configuration t0"), count(&session, "tallied yes")], [1, 5]);

    let said = alternative(&session);
    assert!(
        said.contains("(A, B, C, D and E) 2 of 5, acknowledged C_old,new, one short"),
        "{said}"
    );
}

#[test]
fn a_question_hides_the_counts_but_not_the_outlines() {
    let session = open(&format!("{}\nrun 1ms\nquestion Is it committed?", manual()));
    assert_eq!(spelled(&session, LAPTOP, "configuration"), ["A B C D E", "A B F G H"]);
    assert_eq!(words(&session, LAPTOP, "members0"), ["Old members"]);
    assert_eq!([count(&session, "configuration t0"), count(&session, "tallied")], [2, 0]);
}

#[test]
fn a_split_brain_has_two_majorities_that_do_not_overlap() {
    let before = open_inline(SPLIT);
    assert_eq!(words(&before, LAPTOP, "members0"), ["Old members", "used by A and B"]);
    assert_eq!(count(&before, "majority"), 0);

    let elected = open_inline(&format!(
        "{SPLIT}; timeout B; deliver B->A RequestVote; deliver A->B RequestVoteReply"
    ));
    assert_eq!(words(&elected, LAPTOP, "members0"), ["Old members", "2 of 3", "voted for B"]);

    let split =
        open_inline(&format!("{SPLIT}; timeout B; settle; request seat=ben as c2 to B; settle"));
    assert_eq!(spelled(&split, LAPTOP, "configuration"), ["A B C", "A B C D E"]);
    assert_eq!(spelled(&split, LAPTOP, "majority"), ["A B", "C D E"]);
    assert_eq!(words(&split, LAPTOP, "members0")[..2], ["Old members", "2 of 3"]);
    assert_eq!(words(&split, LAPTOP, "members1")[..2], ["New members", "3 of 5"]);
    assert_eq!(words(&split, LAPTOP, "standing-2"), [""; 0]);
}

#[test]
fn the_full_picture_keeps_its_logs_and_links_and_has_outlines_only_while_they_say_something() {
    let start = "cluster raft 3; timers manual; timeout A; settle; network manual";
    let during = open_inline(&format!("{start}; add D learner; settle"));
    let after = open_inline(&format!(
        "{start}; add D learner; settle; promote D; settle; heartbeat A; settle"
    ));
    assert_eq!(spelled(&during, LAPTOP, "voters")[0], "A B C");
    assert_eq!(count(&after, "voters"), 0);
    assert_eq!([count(&during, "row"), count(&after, "row")], [4, 4]);
    assert!(count(&during, "lk") >= 3);

    let joint = open(&manual().replace("picture plain with configurations people", "picture full"));
    let (shapes, _) = draw(&joint, 1_200);
    let labels = shapes.iter().filter(|shape| shape.key.starts_with("voters"));
    assert_eq!(
        Vec::from_iter(labels.map(|shape| &*shape.label.as_ref().unwrap().text)),
        ["Old members: 2 of 5 (A B C D E)", "New members: 5 of 5 (A B F G H)"]
    );
}

#[test]
fn a_protocol_without_membership_changes_cannot_have_the_part() {
    let error = open_scenario("cluster zab 3\npicture plain with configurations").err().unwrap();
    assert_eq!(error.line, 2);
    assert!(error.message.contains("needs Raft, or etcd"), "{}", error.message);
}

/// A run in which an operator changes the members at random, while nodes crash and links fail.
fn random_run(seed: u32) -> Session {
    let mut random = ChaCha8Rng::seed_from_u64(seed.into());
    let size = random.random_range(3..=5);
    let mut session = open_inline(&format!(
        "cluster raft {size}; seed {seed}; picture plain with configurations; run until leader != none"
    ));
    for _ in 0..8 {
        let mut name = || ["A", "B", "C", "D", "E", "F", "G"][random.random_range(0..7)];
        let (one, two, three) = (name(), name(), name());
        let line = match random.random_range(0..9) {
            0 => format!("add {one}"),
            1 => format!("add {one} learner"),
            2 => format!("remove {one}"),
            3 | 4 => format!("reconfigure {one} {two} {three}"),
            5 => format!("crash {one}"),
            6 => format!("isolate {one}"),
            7 => "request x=1".to_string(),
            _ => "heal".to_string(),
        };
        // The line may be impossible here, and the run goes on without it.
        let _ = perform(&mut session, &line);
        perform(&mut session, &format!("run {}ms", [3, 8, 60, 350][random.random_range(0..4)]))
            .unwrap();
    }
    session
}

/// The voters whose `matchIndex` at a leader has reached an index.
fn acknowledging(world: &World, leader: NodeId, voters: NodeSet, index: u64) -> usize {
    let variables = world.variables(leader);
    let matched = variables.iter().find(|variable| variable.name == "matchIndex").unwrap();
    let Value::Map(by_peer) = &matched.value else { panic!("{matched:?}") };
    let has_entry = |voter: &NodeId| match by_peer.get(world.cluster().name(*voter)) {
        Some(Value::Number(reached)) => reached.unsigned_abs() >= index,
        _ => *voter == leader,
    };
    voters.iter().filter(has_entry).count()
}

/// The running voters that can exchange messages with a leader.
fn reachable(world: &World, leader: NodeId, voters: NodeSet) -> usize {
    let is_cut = |node| world.links().is_cut(node, leader) || world.links().is_cut(leader, node);
    let is_running = |node| world.status(node).is_some() && !world.host(node).paused;
    voters.iter().filter(|voter| is_running(*voter) && !is_cut(*voter)).count()
}

/// The voters that have voted for a leader in its term.
fn voting(world: &World, leader: NodeId, voters: NodeSet) -> usize {
    let vote = |node: NodeId| {
        let variables = world.variables(node).into_iter();
        let own = variables.filter(|variable| ["currentTerm", "votedFor"].contains(&variable.name));
        Vec::from_iter(own.map(|variable| variable.value))
    };
    voters.iter().filter(|voter| vote(*voter) == vote(leader)).count()
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn each_outline_and_its_count_agree_with_the_configuration_of_its_leader() {
    const FRAMES: usize = 12;
    let joint_frames = sweep::each_usable(60, |seed| {
        let mut session = random_run(seed);
        let changes = Vec::from_iter(session.history().members().iter().map(|(step, _)| *step));
        let last = session.position();
        let steps = changes.iter().flat_map(|step| [*step, step + 4, step + 9]).take(FRAMES);

        let mut joint_frames = 0;
        for step in steps.filter(|step| *step <= last).chain([last]) {
            session.seek(step);
            let world = session.world();
            let width = if step % 2 == 0 { LAPTOP } else { PHONE };
            let (shapes, _) = draw(&session, width);
            let drawn = enclosed(&session, &shapes, "configuration");

            let used =
                |node| [world.membership_at(node).old_voters, world.membership_at(node).voters];
            let all = Vec::from_iter(world.cluster().nodes().flat_map(used));
            assert!(drawn.iter().all(|group| all.contains(group)), "step {step}: {drawn:?}");

            let Some(leader) = world.leader() else { continue };
            let index = world.node_view(leader).unwrap().members.unwrap().entry.unwrap();
            for voters in used(leader).into_iter().filter(|voters| !voters.is_empty()) {
                let share = |have: usize| format!("{have} of {}", voters.len());
                let acknowledged = acknowledging(world, leader, voters, index);
                // A majority for an earlier entry gives way to the lack of one for the next.
                let (reached, majority) = (reachable(world, leader, voters), voters.len() / 2 + 1);
                let has_share = |rank: usize| {
                    let words = words(&session, width, &format!("members{rank}"));
                    words.contains(&share(acknowledged))
                        || (reached < majority && words.contains(&share(reached)))
                        || (acknowledged <= 1
                            && words.contains(&share(voting(world, leader, voters))))
                };
                let share = share(acknowledged);
                let mut own = (0..drawn.len()).filter(|rank| drawn[*rank] == voters);
                assert!(own.any(has_share), "step {step}: no {share} for {voters:?} in {drawn:?}");
            }
            joint_frames += usize::from(world.membership_at(leader).is_joint());
        }
        (!changes.is_empty()).then_some(joint_frames)
    });
    assert!(joint_frames.iter().sum::<usize>() > 0);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_frame_covers_a_text_or_moves_a_node_even_with_long_names() {
    let finished = format!("{}\nrestart C\nheartbeat A\nsettle", manual());
    let long = finished.replace(
        "name c1=Ann",
        "name c1=\"Payment service 01\" A=etcd-eu-west-1a B=etcd-eu-west-1b",
    );
    let split = format!("{SPLIT}; timeout B; settle; request seat=ben as c2 to B; settle");
    let on_etcd = "cluster etcd 3; picture plain with configurations; timeout A; run 100ms; request put /a 1; run 50ms; \
        crash C; remove C; run 50ms; add D learner; run 200ms";

    let stories = [
        (open(&finished), false),
        (open(&long), true),
        (open_inline(&split), false),
        (open_inline(on_etcd), false),
    ];
    let wrong = Vec::from_iter(
        stories.into_iter().map(|(session, allows_cuts)| problems(session, allows_cuts)),
    );
    assert!(wrong.iter().all(Vec::is_empty), "{wrong:#?}");
}
