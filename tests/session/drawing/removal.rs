//! Editing one stop leaves the pictures of the others as they were.

use crate::support::scenarios::open;
use quorarium_core::scenario::presets::LECTURES;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::story::script::Script;

/// Each caption of a story, with its subject and its picture.
fn looks(text: &str) -> Vec<String> {
    let session = open(text);
    let mut viewer = open(text);
    let mut all = Vec::new();
    for stop in session.story("main") {
        for caption in stop.stop.captions() {
            let place = Bookmark { branch: stop.branch.to_string(), step: caption.step };
            viewer.perform(&place.statement()).unwrap();
            let picture = viewer.picture(Some(caption.note));
            all.push(format!(
                "{}: {:?} {:?}, {picture}",
                caption.note, caption.subject, caption.explanation
            ));
        }
    }
    all
}

fn assert_every_stop_can_be_removed_alone(text: &str) {
    let (session, before) = (open(text), looks(text));
    for stop in session.story("main") {
        let script = Script::read(text, &stop.place()).unwrap();
        let edited = script.without_stop(session.index_on_branch(&stop).unwrap()).unwrap();

        let is_own = |look: &&String| {
            stop.stop.captions().any(|caption| look.starts_with(&format!("{}: ", caption.note)))
        };
        let others = Vec::from_iter(before.iter().filter(|look| !is_own(look)).cloned());
        assert_eq!(looks(&edited), others, "without \"{}\"", stop.stop.note);
    }
}

const STORY: &str = "cluster raft 3
note One
picture plain without logs
timeout A
settle
note Two
about up
about votes
picture plain with terms without logs clients
request x=1
settle
question Three?
picture plain with timers
aside Wait.
crash C
reveal Yes.
picture history
request x=2
settle
note Four
picture full
";

#[test]
fn removing_a_stop_changes_no_other_stop() {
    assert_every_stop_can_be_removed_alone(STORY);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn removing_any_stop_of_a_lecture_changes_no_other_stop() {
    LECTURES.iter().for_each(|lecture| assert_every_stop_can_be_removed_alone(lecture.text));
}

#[test]
fn a_detour_keeps_the_picture_that_it_inherited_from_a_removed_stop() {
    let fork = open(STORY).stops()[1].step;
    assert_every_stop_can_be_removed_alone(&format!(
        "{STORY}branch \"crash\" at {fork}\ndetour\ncrash A\nnote Aside\n"
    ));
}

#[test]
fn removing_or_adding_an_answer_keeps_the_picture_of_its_question() {
    let edited = |text: &str, answer: &str| {
        let script = Script::read(text, &Bookmark::of(&open(text))).unwrap();
        script.with_answer(2, answer).unwrap()
    };
    let question = |text: &str| looks(text).remove(2);

    let unanswered = edited(STORY, "");
    assert_eq!(question(&unanswered), question(STORY));

    let picture_last = unanswered.replace("aside Wait.\n", "");
    assert_eq!(question(&edited(&picture_last, "No.")), question(STORY));
}
