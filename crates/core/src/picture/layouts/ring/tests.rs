//! Tests that each look of a ring has one meaning, and that its parts hold still.

mod faults;
mod synchronization;
mod table;

use super::*;
use crate::picture::parts::figures;
use crate::picture::parts::selection::{self, Mark};
use crate::picture::parts::target::Target;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::test_support::spec;
use crate::picture::{Form, Shape};
use crate::scene::Scene;
use crate::session::Session;
use crate::session::opening::open::open_within;
use quorarium_engine::protocol::time::Micros;
use std::rc::Rc;

const LAB: Frame = Frame { width: 1_366, height: 536 };
const EMBED: Frame = Frame { width: 688, height: 312 };
const PHONE: Frame = Frame { width: 390, height: 596 };
const FRAMES: [Frame; 5] =
    [LAB, Frame { width: 946, height: 438 }, EMBED, PHONE, Frame { width: 358, height: 270 }];

/// A leads, and every node knows that x←1 is committed.
const WRITTEN: &str = "timeout A; run 20ms; request x=1; run 60ms";

/// A and E are candidates with two votes each, and A has E's rejection.
const SPLIT: &str = "cluster raft 5; crash B; network manual; timeout A; timeout E; \
    deliver A->C RequestVote; deliver E->D RequestVote; deliver C->A; deliver D->E; \
    deliver A->E RequestVote; deliver E->A RequestVoteReply";

/// A's x←2 at index 3 has just been overwritten.
const OVERWRITTEN: &str = "cluster raft 5; WRITTEN; isolate A; request x=2 to A; timeout B; \
    run 20ms; heal; run until A.log.length = 3 and A.commitIndex = 3";

/// Opens a scenario whose lines are separated by semicolons.
fn session(lines: &str) -> Session {
    let text = lines.replace("WRITTEN", WRITTEN).replace("; ", "\n");
    let opened = open_within(&text, None).unwrap_or_else(|error| panic!("{error}\n{text}"));
    assert_eq!(opened.problems, [], "{text}");
    opened.session
}

/// Every shape of a picture, including the parts of groups, each at its position in the picture.
struct Drawn(Vec<Shape>);

impl Drawn {
    fn of(scene: &ShownScene, frame: Frame) -> Drawn {
        Drawn::with(scene, frame, None, scene.now)
    }

    fn with(scene: &ShownScene, frame: Frame, selected: Option<Target>, clock: Micros) -> Drawn {
        let scene = ShownScene {
            facts: Rc::new(Scene { messages: Vec::new(), ..Scene::clone(scene) }),
            ..scene.clone()
        };
        let look = StageParams { frame, clock, selected: None, beside: Beside::All };
        Drawn::flat(RING.picture(&scene, Seen { selected, before: None }, look))
    }

    fn flat(mut all: Vec<Shape>) -> Drawn {
        let mut next = 0;
        while let Some(Shape { at, form, .. }) = all.get(next).cloned() {
            if let Form::Group { parts } = form {
                let moved = |it: &Shape| Point::new(at.x.0 + it.at.x.0, at.y.0 + it.at.y.0);
                all.extend(parts.into_iter().map(|it| Shape { at: moved(&it), ..it }));
            }
            next += 1;
        }
        Drawn(all)
    }

    fn get(&self, key: &str) -> Option<&Shape> {
        self.0.iter().find(|shape| shape.key == key)
    }

    fn count(&self, class: &str) -> usize {
        self.0.iter().filter(|shape| shape.has_class(class)).count()
    }

    /// The texts, each followed by a bar.
    fn text(&self) -> String {
        let text = |shape: &Shape| match &shape.form {
            Form::Text { text, .. } => format!("{text}|"),
            _ => String::new(),
        };
        self.0.iter().map(text).collect()
    }

    /// The signs of the tally, column by column.
    fn signs(&self) -> Vec<&str> {
        let mut signs: Vec<_> = self.0.iter().filter(|it| it.key.starts_with("mark-")).collect();
        signs.sort_by_key(|it| (it.at.x, it.at.y));
        signs.iter().filter_map(|it| it.class.split(' ').nth(1)).collect()
    }
}

/// The picture beside the nodes, which knows about the messages in flight.
fn beside(scene: &ShownScene) -> Drawn {
    Drawn::flat(rows::shapes(scene, &layout(scene, LAB, Beside::All), Seen::default()))
}

#[test]
fn no_crash_or_restart_changes_a_solid_cell() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let mut session = session(&format!(
            "cluster {protocol} 3; run until leader != none; run 20ms; request x=1; run 60ms; \
            crash A; crash B; crash C; restart A; run 9ms; restart B; restart C; run 400ms"
        ));
        let mut solid: Vec<String> = Vec::new();
        for step in 0..=session.last_step() {
            session.seek(step);
            let drawn = beside(&session.shown_scene());
            for key in &solid {
                assert!(drawn.get(key).unwrap().has_class("ok"), "{protocol}, step {step}: {key}");
            }
            let cells = drawn.0.iter().filter(|it| it.key.starts_with("cell-"));
            solid = cells.filter(|it| it.has_class("ok")).map(|it| it.key.clone()).collect();
        }
        assert!(solid.len() >= 3, "{protocol}");
    }
}

#[test]
fn a_commit_fills_every_copy_but_underlines_only_the_leaders() {
    let written = "cluster raft 3; set no-op off; timeout A; run 20ms; request x=1";
    let before = beside(&session(written).shown_scene());
    // The key has one such line as its sample.
    assert!(before.get("cell-0-1").unwrap().has_class("hol") && before.count("known") == 1);
    let after = beside(&session(&format!("{written}; run until A.commitIndex = 1")).shown_scene());
    assert!(["cell-0-1", "cell-1-1"].iter().all(|key| after.get(key).unwrap().has_class("ok")));
    assert_eq!(after.count("known"), 2);
}

#[test]
fn only_the_entry_that_was_committed_at_an_index_is_solid() {
    let stale = "cluster raft 5; WRITTEN; isolate A; request x=2 to A; timeout B; run 20ms";
    let drawn = beside(&session(stale).shown_scene());
    assert!(drawn.get("cell-0-3").unwrap().has_class("hol"));
    assert!(drawn.get("cell-1-3").unwrap().has_class("ok"));
}

#[test]
fn a_chosen_value_is_solid_before_any_node_learns_it() {
    let accepted = "cluster multi-paxos 3; timeout A; run 20ms; network manual; request x=1; \
        deliver A->B Accept";
    let drawn = beside(&session(accepted).shown_scene());
    assert!(drawn.get("cell-1-1").unwrap().class.starts_with("cell ok unlearned"));
    assert_eq!(drawn.signs(), ["yes", "yes"]);
    assert!(drawn.text().contains("In the whole cluster|2 of 3|"), "{}", drawn.text());
}

#[test]
fn a_protocol_without_commits_has_plain_cells() {
    let drawn = beside(&session("cluster register 3; request x=1 to A; settle").shown_scene());
    assert_eq!([drawn.count("plain"), drawn.count("ok"), drawn.count("known")], [3, 0, 0]);
}

#[test]
fn a_full_arc_is_the_longest_timeout_and_a_leader_has_none() {
    let scene = session("cluster raft 3; set election-timeout 100ms..400ms; WRITTEN").shown_scene();
    for later in [0, 40_000] {
        let clock = scene.now + Micros(later);
        let drawn = Drawn::with(&scene, LAB, None, clock);
        assert!(drawn.get("timer-0").is_none());
        let Form::Group { parts } = &drawn.get("timer-1").unwrap().form else { panic!() };
        let Form::Arc { share, .. } = parts[1].form else { panic!() };
        assert_eq!(u64::from(share), (scene.nodes[1].timers[0].due.0 - clock.0) / 400);
    }
}

#[test]
fn the_tally_counts_only_the_replies_that_have_arrived() {
    let stored = "cluster raft 5; WRITTEN; network manual; request y=2; deliver A->B; deliver A->C";
    let after = |more: &str| beside(&session(&format!("{stored}; {more}")).shown_scene());
    let drawn = after("deliver B->A");
    assert_eq!(drawn.signs(), ["yes", "yes", "awaited"]);
    assert!(drawn.text().contains("2 of 5|replicas of entry 3|"), "{}", drawn.text());
    assert_eq!(after("drop C->A").signs(), ["yes", "awaited"]);
}

#[test]
fn a_split_vote_has_a_column_and_arrows_for_each_candidate() {
    let scene = session(SPLIT).shown_scene();
    for frame in FRAMES {
        let drawn = Drawn::of(&scene, frame);
        assert!(drawn.text().contains("2 of 5|for A|2 of 5|for E|"), "{}", drawn.text());
        assert_eq!(drawn.signs(), ["yes", "yes", "no", "yes", "yes"]);
        assert_eq!(drawn.count("vote"), 2);
    }
    let decided = session(&format!("{SPLIT}; restart B; timeout A; settle; crash A")).shown_scene();
    assert_eq!(Drawn::of(&decided, LAB).count("vote"), 0);
}

#[test]
fn a_lesson_that_counts_nothing_shows_no_rivals() {
    let scene = spec("none").show(session(SPLIT).scene());
    assert!(Drawn::of(&scene, LAB).signs().is_empty());
}

#[test]
fn every_log_of_figure_7_shows_its_last_entry_beside_a_panel() {
    let text = crate::scenario::presets::named("raft", "figure-7").unwrap().text;
    let scene = open_within(text, None).unwrap().session.restarted().unwrap().shown_scene();

    for frame in [LAB, Frame { width: 946, height: 536 }] {
        let drawn = Drawn::of(&scene, frame);
        for (node, last) in [10, 9, 4, 11, 12, 7, 11].into_iter().enumerate() {
            assert!(drawn.get(&format!("cell-{node}-{last}")).is_some(), "{node} in {frame:?}");
        }
    }
}

#[test]
fn hidden_entries_are_counted_and_the_selected_entry_is_never_among_them() {
    let writes = "request x=1; run 9ms; ".repeat(18);
    let scene = session(&format!("cluster raft 3; WRITTEN; {writes}run 9ms")).shown_scene();
    for frame in FRAMES {
        for index in [1, 7, 20] {
            let drawn = Drawn::with(&scene, frame, Some(Target::Cell(1, index)), scene.now);
            assert!(drawn.get(&format!("cell-1-{index}")).unwrap().has_class("sel"), "{frame:?}");
            let text = drawn.text();
            let folds =
                text.split('|').filter_map(|it| it.strip_prefix('+')?.parse::<usize>().ok());
            let cells = drawn.0.iter().filter(|it| it.key.starts_with("cell-")).count();
            assert_eq!(folds.sum::<usize>() + cells, 3 * 20, "{frame:?}");
            assert_eq!(drawn.count("rowname"), 3);
        }
    }
}

#[test]
fn the_index_where_logs_diverge_stays_in_view() {
    let long = "2:y=1 ".repeat(12);
    let given = format!("cluster raft 3; given A log=[1:x=1 1:x=2]; given B log=[1:x=1 {long}]");
    for frame in FRAMES {
        let drawn = Drawn::of(&session(&given).shown_scene(), frame);
        assert!(drawn.get("cell-0-2").and(drawn.get("cell-1-2")).is_some(), "{frame:?}");
    }
}

#[test]
fn an_overwritten_entry_stands_above_its_own_column() {
    let scene = session(OVERWRITTEN).shown_scene();
    for frame in [LAB, EMBED, PHONE] {
        let drawn = Drawn::of(&scene, frame);
        let (struck, cell) = (drawn.get("struck0").unwrap().at, drawn.get("cell-0-3").unwrap().at);
        assert!(struck.x == cell.x && struck.y < cell.y, "{frame:?}");
        assert!(drawn.text().contains("overwritten|"), "{frame:?}");
    }
}

#[test]
fn nodes_move_neither_during_a_run_nor_for_a_side_panel() {
    let mut session = session("cluster raft 5; WRITTEN; crash A; run 400ms; request y=2; run 9ms");
    let places =
        |scene: &ShownScene, width, beside| layout(scene, Frame { width, ..LAB }, beside).places;
    let first = places(&session.shown_scene(), LAB.width, Beside::All);
    for step in (0..session.last_step()).step_by(7) {
        session.seek(step);
        let scene = session.shown_scene();
        for (width, beside) in [(1_366, Beside::Logs), (1_106, Beside::All), (946, Beside::All)] {
            assert_eq!(places(&scene, width, beside), first);
        }
    }
}

#[test]
fn nodes_and_clients_keep_apart_and_inside_the_network() {
    for size in 1..=9 {
        let requests = "run until leader != none; request x=1; request y=2 as c2 to A";
        let scene = session(&format!("cluster raft {size}; {requests}")).shown_scene();
        for frame in FRAMES {
            let layout = layout(&scene, frame, Beside::All);
            for (place, one) in layout.places.iter().enumerate() {
                let far = |other: &Point| {
                    let distance = crate::picture::parts::layout::length(
                        one.x.0 - other.x.0,
                        one.y.0 - other.y.0,
                    );
                    distance >= 2 * layout.outer() - 20
                };
                assert!(layout.places[..place].iter().all(far), "{size} nodes in {frame:?}");
            }
            assert!(
                frame.width < 390 || layout.clients.iter().all(Option::is_some),
                "{size} in {frame:?}"
            );
            for obstacle in figures::obstacles(&scene, &layout) {
                assert!(obstacle.is_in(frame), "{size} nodes in {frame:?}");
                assert!(
                    !layout.lettered.iter().any(|it| it.meets(&obstacle)),
                    "{size} in {frame:?}"
                );
            }
        }
    }
}

#[test]
fn the_key_depends_only_on_the_protocol() {
    let key = |lines: &str| {
        let drawn = Drawn::of(&session(lines).shown_scene(), EMBED);
        drawn.0.iter().find(|it| it.class == "looks").unwrap().label.clone().unwrap().text
    };
    assert!(key("cluster raft 3").contains("committed; not committed; leader's matchIndex"));
    assert_eq!(key("cluster raft 3; WRITTEN; crash B"), key("cluster raft 3"));
    assert!(key("cluster pbft 4").contains("timeout; PrePrepare; Prepare; Commit; lie"));
}

#[test]
fn a_lean_key_names_only_what_is_drawn_and_the_pointers_wait_for_their_leader() {
    let drawn = |lines: &str, selected: Option<usize>| {
        let mut scene = session(lines).shown_scene();
        scene.spec.is_lean = true;
        let seen = Seen { selected: selected.map(Target::Node), before: None };
        let shapes = (RING.beside)(&scene, &(RING.layout)(&scene, LAB, Beside::All), seen);
        let (key, rest) = shapes.into_iter().partition(|shape| shape.class == "looks");
        (Drawn::flat(key).text(), Drawn::flat(rest).count("match-index"))
    };
    assert_eq!(drawn("cluster raft 3", None).0.trim_matches('|'), "election timer");

    let written = "cluster raft 3; timeout A; run 10ms; request x=1; run 10ms";
    for (selected, pointers) in [(None, 0), (Some(1), 0), (Some(0), 2)] {
        let (key, count) = drawn(written, selected);
        assert_eq!((key.contains("matchIndex"), count), (pointers > 0, pointers), "{key}");
        assert!(key.starts_with("committed|") && !key.contains("not committed"), "{key}");
    }
}

#[test]
fn the_key_lists_only_what_its_picture_can_show() {
    let looks =
        [("matchIndex", "match-index"), ("node knows", "known"), ("reply in flight", "awaited")];
    let mut listed = Vec::new();
    for size in [3, 9] {
        let scene = session(&format!(
            "cluster raft {size}; WRITTEN; network manual; request x=2; deliver A->B"
        ))
        .shown_scene();
        for (frame, beside) in
            FRAMES.into_iter().flat_map(|it| [(it, Beside::All), (it, Beside::Logs)])
        {
            let shapes =
                (RING.beside)(&scene, &(RING.layout)(&scene, frame, beside), Seen::default());
            let (key, rest) = shapes.into_iter().partition(|it| it.class == "looks");
            let (key, rest) = (Drawn::flat(key).text(), Drawn::flat(rest));
            for (words, class) in looks.into_iter().filter(|(words, _)| key.contains(words)) {
                assert!(rest.count(class) > 0, "{words}: {size} nodes, {frame:?}, {beside:?}");
                listed.push(words);
            }
        }
    }
    assert!(looks.iter().all(|(words, _)| listed.contains(words)));
}

#[test]
fn a_mark_is_added_to_its_target_and_changes_nothing_else() {
    let scene = session("cluster raft 3; WRITTEN").shown_scene();
    let look = StageParams { frame: LAB, clock: scene.now, selected: None, beside: Beside::All };
    let plain = RING.picture(&scene, Seen::default(), look);
    let mut marked = plain.clone();
    selection::mark(&mut marked, &[Target::Node(1)], Mark::Focus);
    selection::mark(&mut marked, &[Target::Link(0, 2), Target::Client(0)], Mark::Selected);
    let changed = plain.iter().zip(&marked).filter(|(one, other)| one != other);
    let changed: Vec<&str> = changed.map(|(shape, _)| &*shape.key).collect();
    assert_eq!(changed, ["log-1", "link-0-2", "client-0", "node-1"]);
    let marked = Drawn::flat(marked);
    assert_eq!([marked.count("corners"), marked.count("framed")], [1, 1]);
}
