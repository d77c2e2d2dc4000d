//! Tests of how a ZooKeeper follower's synchronization is drawn.

use super::*;
use crate::picture::layouts::stage;

/// C leads epoch 1, and has committed x←1.
const STARTED: &str = "timers manual; network manual; settle; timeout A finalize; \
    timeout B finalize; timeout C finalize; settle; request x=1; settle";

/// A has missed two transactions, and its ACKEPOCH is in flight.
const BEHIND: &str = "crash A; request y=2; request z=3; settle; restart A; \
    deliver A->* Notification all; deliver *->A Notification all; deliver A->C FOLLOWERINFO; \
    deliver C->A LEADERINFO";

/// Only C has logged y←2, and B leads epoch 2.
const DEPOSED: &str = "isolate C; request y=2 to C; crash C; heal; timeout A connection; \
    timeout B connection; settle; timeout B finalize; timeout A finalize; settle";

/// C has promised epoch 2, and its ACKEPOCH is in flight.
const REJOINED: &str = "restart C; deliver C->* Notification all; deliver *->C Notification all; \
    deliver C->B FOLLOWERINFO; deliver B->C LEADERINFO";

/// The leader keeps only its last transaction for its followers.
const FORGETFUL: &str = "set committed-log 1; set disk-log off";

fn scene(options: &str, moves: &[&str]) -> ShownScene {
    let moves = moves.join("; ");
    session(&format!("cluster zab 3; seed 1; set mode zookeeper; {options}; {STARTED}; {moves}"))
        .shown_scene()
}

fn messages(scene: &ShownScene) -> String {
    let look = StageParams { frame: LAB, clock: scene.now, selected: None, beside: Beside::All };
    let mut shapes = stage::of(scene).shapes(scene, look);
    shapes.retain(|it| it.has_class("msg") || it.has_class("docked"));
    Drawn::flat(shapes).text()
}

#[test]
fn a_snapshot_is_not_drawn_as_entries() {
    let sent = messages(&scene(FORGETFUL, &[BEHIND, "deliver A->C"]));
    assert!(sent.contains("SNAP|state up to 1.3|") && !sent.contains('←'), "{sent}");

    for (moves, state) in
        [("deliver C->A SNAP", "not loaded yet"), ("settle", "x = 1, y = 2, z = 3")]
    {
        let mut scene = scene(FORGETFUL, &[BEHIND, "deliver A->C", moves]);
        scene.values = Some(true);
        let drawn = beside(&scene);
        let text = |key| Drawn::flat(vec![drawn.get(key).unwrap().clone()]).text();
        assert!(text("log-0").contains("snapshot up to 1.3|") && !text("log-0").contains('←'));
        assert!(text("state0").contains(state), "{}", text("state0"));
    }

    let diff = beside(&scene("set disk-log off", &[BEHIND, "settle"]));
    assert!(diff.get("snapshot").is_none() && diff.get("cell-0-3").is_some());
}

#[test]
fn the_committed_log_is_marked_if_it_is_shorter_than_the_history() {
    let drawn = beside(&scene(FORGETFUL, &[BEHIND]));
    let bracket = drawn.0.iter().find(|it| it.has_class("recent-log")).unwrap();
    let Form::Path { data } = &bracket.form else { panic!("{bracket:?}") };
    let left = drawn.get("cell-2-3").unwrap().at.x;
    assert!(data.starts_with(&format!("M{} ", crate::picture::Length(left.0 + 10))), "{data}");

    assert_eq!(beside(&scene("set committed-log 3", &[BEHIND])).count("recent-log"), 0);
}

#[test]
fn a_rejoining_follower_takes_the_headline_from_an_old_commit() {
    assert_eq!(scene(FORGETFUL, &[BEHIND]).headline, "A is synchronizing with C.");
}

#[test]
fn a_promised_epoch_is_told_from_the_current_one_and_trunc_has_none() {
    let scene = scene(FORGETFUL, &[DEPOSED, REJOINED, "deliver C->B ACKEPOCH"]);
    let badges = scene.nodes.iter().map(|it| &*it.view.as_ref().unwrap().badge);
    assert_eq!(Vec::from_iter(badges), ["e2", "e2", "e1→2"]);

    let sent = messages(&scene);
    assert!(sent.contains("TRUNC|truncate after 1.1|") && !sent.contains("e1"), "{sent}");
}

#[test]
fn transactions_that_a_snapshot_removes_are_not_called_truncated() {
    let scene = scene(FORGETFUL, &[DEPOSED, "request z=3; settle", REJOINED, "settle"]);
    let text = Drawn::of(&scene, LAB).text();
    assert!(
        text.contains("discarded|") && text.contains("snapshot") && !text.contains("truncated"),
        "{text}"
    );
}

#[test]
fn different_zxids_never_share_a_column() {
    let moves = [DEPOSED, "request z=3; settle", REJOINED];
    let diverged = beside(&scene("rule off zab.drop-unknown", &moves));
    let x = |drawn: &Drawn, key| drawn.get(key).unwrap().at.x;
    assert_eq!(x(&diverged, "cell-1-1"), x(&diverged, "cell-2-1"));
    assert!(x(&diverged, "cell-2-2") < x(&diverged, "cell-1-2"));
    assert!(diverged.get("cell-1-2").unwrap().has_class("ok") && diverged.count("none") == 0);
    assert!(diverged.get("cell-2-2").unwrap().has_class("hol"));

    let appended = beside(&scene("rule off zab.drop-unknown", &[&moves.join("; "), "settle"]));
    assert_eq!(x(&appended, "cell-2-3"), x(&appended, "cell-1-2"));
}
