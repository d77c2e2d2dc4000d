//! What the table of ballots counts and shows, and that new ballots move nothing.

use super::BALLOTS;
use super::counted::{deciding, sign};
use super::outcome::{Outcome, outcome, shown};
use crate::picture::Frame;
use crate::picture::parts::layout::{Beside, Layout};
use crate::picture::parts::sign::Sign;
use crate::picture::shown::ShownScene;
use crate::session::opening::open::open_within;

fn scene(script: &str) -> ShownScene {
    open_within(script, None).unwrap().session.shown_scene()
}

const PREPARED: &str = "cluster paxos proposers=2 acceptors=3 learners=1\ntimers manual\nnetwork manual\n\
    propose P1 tea\ndeliver P1->* Prepare all\n";

/// What each acceptor did with a ballot, in a form that outlives the scene.
fn outcomes(scene: &ShownScene, number: &str) -> Vec<String> {
    let ballot = scene.ballots.iter().find(|it| it.number == number).unwrap();
    let words = |cell| match outcome(scene, ballot, cell).unwrap() {
        Outcome::Reports(Some(report)) => format!("{} {}", report.number, report.label),
        Outcome::Reports(None) => "nothing".to_string(),
        other => format!("{other:?}"),
    };
    ballot.cells.iter().map(words).collect()
}

fn signs(scene: &ShownScene) -> Vec<Option<Sign>> {
    super::acceptors(scene).map(|acceptor| sign(scene, acceptor)).collect()
}

#[test]
fn a_promise_is_ticked_only_if_its_proposer_has_counted_it() {
    let counted = format!("{PREPARED}deliver A1->P1\ndrop A2->P1\n");
    let waiting = scene(&counted);
    assert_eq!(signs(&waiting), [Some(Sign::Yes), None, Some(Sign::Pending)]);
    assert_eq!(outcomes(&waiting, "1.P1"), ["nothing", "Uncounted", "nothing"]);

    // The proposer forgets its promises when it retries or crashes, but the table does not.
    for action in ["timeout P1", "crash P1"] {
        let later = scene(&format!("{counted}{action}"));
        assert_eq!(outcomes(&later, "1.P1"), ["Promised", "Uncounted", "nothing"]);
    }
}

#[test]
fn an_adoption_shows_every_report_and_highlights_the_one_that_was_counted() {
    let scene = scene(
        "cluster paxos proposers=2 acceptors=5 learners=1\npropose P1 X\nrun until sent.Accept = 5\n\
        drop P1->A4 P1->A5 Accept\nrun 10ms\npropose P2 Y\nrun until cited paxos.adopt-reported",
    );
    assert_eq!(outcomes(&scene, "1.P2"), ["1.P1 X", "1.P1 X", "1.P1 X", "nothing", "nothing"]);
    assert_eq!(
        signs(&scene),
        [Sign::Pending, Sign::Pending, Sign::Yes, Sign::Yes, Sign::Yes].map(Some)
    );

    let lit: Vec<&str> = deciding(&scene).iter().map(|node| &*scene.nodes[*node].name).collect();
    assert_eq!(lit, ["A3"]);
}

#[test]
fn the_chosen_ballot_and_the_highest_are_never_hidden() {
    let retries = "timeout P2\n".repeat(9);
    let scene = scene(&format!("{PREPARED}settle\npropose P2 coffee\n{retries}"));
    assert!(scene.ballots.iter().all(|ballot| !ballot.chosen));
    let numbers: Vec<&str> = shown(&scene, 2).iter().map(|it| it.number.as_str()).collect();
    assert_eq!(numbers, ["1.P1", &scene.ballots[0].number]);
}

#[test]
fn ballots_move_nothing() {
    let retries = "timeout P1\n".repeat(12);
    let (fresh, later) = (scene("cluster paxos 3"), scene(&format!("{PREPARED}{retries}settle")));
    for (width, height) in [(1_366, 438), (688, 312), (390, 596), (358, 270)] {
        let layout = |scene| Layout {
            labels: Vec::new(),
            ..(BALLOTS.layout)(scene, Frame { width, height }, Beside::All)
        };
        assert_eq!(layout(&fresh), layout(&later));
    }
}

#[test]
fn a_promise_is_in_flight_only_after_its_fsync() {
    let first = |more: &str| {
        let slow = PREPARED.replace("propose P1 tea", "set disk 10ms\npropose P1 tea\nsync P1");
        outcomes(&scene(&format!("{slow}{more}")), "1.P1").remove(0)
    };
    assert_eq!(first(""), "Writing");
    assert_eq!(first("sync A1"), "nothing");
}
