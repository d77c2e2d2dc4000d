//! The key moments of ZAB and ZooKeeper, their tallies, and the picture of an election.

use crate::support::scenarios::open_inline;
use quorarium_core::picture::layouts::stage;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::parts::viewpoint::{Seen, StageParams};
use quorarium_core::picture::{Form, Frame, Shape};
use quorarium_core::session::Session;

const LAPTOP: Frame = Frame { width: 1_366, height: 438 };
const PHONE: Frame = Frame { width: 390, height: 596 };

/// C has crashed after a write that B missed, and B has just received A's vote.
const MISSED_WRITE: &str = "cluster zab 3; run 1s; request x=1; run 20ms; cut B-C; request x=2; \
    run 10ms; crash C; heal; run until cited zab.better-vote";

/// E accepts a write while it is isolated, and rejoins under the next leader.
const STALE_WRITE: &str = "cluster zab 5; run 400ms; request x=1; run 50ms; isolate E; \
    request x=2 as c2 to E; run 1s; request x=3 to D; run 50ms; heal; run 1s";

/// The headlines at which playback holds, each with its tally.
fn holds(scenario: &str) -> Vec<String> {
    let mut session = open_inline(scenario);
    let last = session.last_step();
    let held = |step| {
        session.seek(step);
        let scene = session.scene();
        scene.moment.as_ref().filter(|it| it.is_now && it.holds)?;
        let tally = scene.count.map(|it| format!(" {} of {}", it.known.len(), it.of));
        Some(scene.headline + &tally.unwrap_or_default())
    };
    (0..=last).filter_map(held).collect()
}

/// The texts of the current picture, each followed by a bar.
fn drawn(session: &Session, frame: Frame) -> String {
    fn texts(shape: &Shape) -> String {
        match &shape.form {
            Form::Text { text, .. } => format!("{text}|"),
            Form::Group { parts } => parts.iter().map(texts).collect(),
            _ => String::new(),
        }
    }

    let scene = session.shown_scene();
    let params = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
    stage::of(&scene).picture(&scene, Seen::default(), params).iter().map(texts).collect()
}

#[test]
fn each_decision_holds_once_at_its_quorum() {
    let expected = [
        "C votes for E, whose ID is higher. 2 of 5",
        "C counts a quorum of votes for E. 3 of 5",
        "E starts epoch 1. 3 of 5",
        "E leads: a quorum has its history. 3 of 5",
        "E commits x←1 (1.1). 3 of 5",
        "C votes for D, whose ID is higher. 2 of 5",
        "C counts a quorum of votes for D. 3 of 5",
        "E steps down.",
        "D starts epoch 2. 3 of 5",
        "D leads: a quorum has its history. 3 of 5",
        "D commits x←3 (2.1). 3 of 5",
        "E discards x←2 (1.2).",
    ];
    assert_eq!(holds(STALE_WRITE), expected);
}

#[test]
fn only_a_requested_write_holds_in_zookeeper() {
    let all = holds(
        "cluster zookeeper 3; run 1s; request recipe lock /locks/a as c1; run 100ms; \
        request recipe lock /locks/a as c2; run 100ms; crash c1; run 3s",
    );
    let after_election = all.iter().skip_while(|it| !it.contains(" leads: ")).skip(1);

    let expected = [
        "lock-0000000000 is created. 2 of 3",
        "c1 holds the lock.",
        "lock-0000000001 is created. 2 of 3",
        "c1's session expired. 2 of 3",
        "c2's watch fires.",
        "c2 holds the lock.",
    ];
    assert_eq!(Vec::from_iter(after_election), expected);
}

#[test]
fn a_headline_claims_a_quorum_exactly_when_its_tally_has_one() {
    let decided = ["wins unless", "a quorum", "starts epoch", " commits ", " is committed"];
    let variants = ["set disk 10ms", "set mode zookeeper", "rule off zab.majority"];

    for variant in variants {
        let mut session = open_inline(&STALE_WRITE.replacen("; ", &format!("; {variant}; "), 1));
        for step in 0..=session.last_step() {
            session.seek(step);
            let scene = session.scene();
            let Some(count) = &scene.count else { continue };

            let caption = scene.moment.as_ref().map_or("", |it| &it.caption);
            let words = format!("{} {caption}", scene.headline);
            let is_decided = decided.iter().any(|it| words.contains(it));
            let has_quorum = count.known.len() >= count.needed();
            assert_eq!(is_decided, has_quorum, "{variant}, step {step}: {words}");
        }
    }
}

#[test]
fn a_vote_says_why_it_wins_and_why_the_election_goes_on() {
    let session = open_inline(MISSED_WRITE);
    let scene = session.scene();
    assert_eq!(scene.headline, "B votes for A, whose log is newer.");
    assert_eq!(
        scene.moment.unwrap().caption,
        "A has transaction 1.2, which B missed. A wins unless a better vote arrives within 200 ms."
    );

    let step = session.last_step();
    let text = session.tell(step, step)[0].text();
    assert!(text.contains("(epoch 1, zxid 1.1): the epochs tie, so the higher last zxid decides."));
    assert!(text.contains("B starts its finalize timer"), "{text}");
}

#[test]
fn the_picture_compares_the_votes_where_it_has_room() {
    let session = open_inline(MISSED_WRITE);
    let columns = "last zxid|1.2|1.1|votes for|A|A|B|";
    let comparison = "1. Higher epoch|1|=|1|a tie|2. Higher last zxid|1.2|>|1.1|A wins|\
        3. Higher server ID|A|<|B|not needed|";

    let laptop = drawn(&session, LAPTOP);
    assert!(laptop.contains(columns) && laptop.contains(comparison), "{laptop}");
    let phone = drawn(&session, PHONE);
    assert!(phone.contains(columns) && !phone.contains("Higher"), "{phone}");

    let five = drawn(&open_inline("cluster zab 5; run until cited zab.better-vote"), LAPTOP);
    assert!(five.contains("|votes for|") && !five.contains("Higher"), "{five}");
    let led = drawn(&open_inline(&format!("{MISSED_WRITE}; run 1s")), LAPTOP);
    assert!(!led.contains("|votes for|") && !led.contains("Higher"), "{led}");
}

#[test]
fn a_timeout_comes_before_the_messages_that_it_loses() {
    let session = open_inline("cluster zab 3; run 400ms; isolate A; timeout A connection");
    let step = session.last_step();
    let text = session.tell(step, step)[0].text();

    let order = ["triggered early", "timed out", "votes for itself", "are lost"];
    let places = order.map(|words| text.find(words).expect(&text));
    assert!(places.is_sorted(), "{text}");
}
