//! No mark of a picture suggests the opposite of the state.

use super::fonts::Fonts;
use super::overviews::{FRAMES, draw};
use crate::content::lessons::COURSE;
use crate::support::scenarios::open_inline;
use quorarium_core::lesson::player::LessonPlayer;
use quorarium_core::picture::stills::still;
use std::rc::Rc;

/// The texts of the picture at the end of a scenario.
fn texts(scenario: &str) -> Vec<String> {
    let svg = still::picture(&open_inline(scenario), 846, "");
    let pieces = svg.split("</text>").filter_map(|piece| piece.rsplit_once('>'));
    pieces.map(|(_, text)| text.to_string()).collect()
}

fn has(texts: &[String], words: &str) -> bool {
    texts.iter().any(|text| text.contains(words))
}

#[test]
fn an_outline_counts_the_reachable_members_once_they_are_no_quorum() {
    let start = "cluster raft A B C; picture plain with configurations; timeout A; settle; crash C; add D; run 200ms";
    assert!(has(&texts(start), "3 of 4"));

    let lost = texts(&format!("{start}; crash B; run 200ms"));
    assert!(has(&lost, "2 of 4") && has(&lost, "short"), "{lost:?}");
}

#[test]
fn the_queue_of_an_etcd_lock_shows_its_order() {
    let shown = texts(
        "cluster etcd 3; picture plain with locks; timeout A; run 100ms; recipe c1 lock /l; \
         run until c1.lock = held; recipe c2 lock /l; run 200ms",
    );
    assert!(has(&shown, "revision 2") && has(&shown, "revision 3"), "{shown:?}");
}

#[test]
fn a_pod_that_has_not_started_says_so() {
    let shown = texts(
        "cluster etcd 3; kubernetes nodes=1; picture plain with machines; timeout A; run 500ms; \
         crash n1; kubectl apply web replicas=1; run 200ms",
    );
    assert!(has(&shown, "web on n1: pending"), "{shown:?}");
}

#[test]
fn a_node_is_removed_only_if_no_working_majority_counts_it() {
    let forced = "cluster etcd 3; picture plain; timeout A; run 100ms; crash B C; cut A-B A-C; \
        restart A force-new-cluster; run until leader = A; run 10ms";
    assert!(has(&texts(forced), "removed"));

    let split = texts(&format!("{forced}; restart B C; timeout B; run 20ms"));
    assert!(!has(&split, "removed"), "{split:?}");
}

#[test]
fn agreement_is_named_before_the_invariants_that_led_to_its_violation() {
    let shown = texts(
        "cluster paxos proposers=2 acceptors=3; picture plain; propose P1 tea; settle; \
         wipe A1 A2; crash A3; propose P2 coffee; settle",
    );
    assert!(shown.iter().any(|text| text.starts_with("Agreement")), "{shown:?}");
}

#[test]
fn a_person_whom_the_text_names_is_drawn() {
    let mut lessons = COURSE.lessons.iter();
    let (_, source) = lessons.find(|(_, it)| it.lesson.id == "why-agree").unwrap();
    let (player, session) = LessonPlayer::enter(Rc::new(source.lesson.clone()), 1).unwrap();

    let drawn = Fonts::new().texts(&draw(&player, &session, FRAMES[0]), "stage");
    let drawn = Vec::from_iter(drawn.into_iter().map(|text| text.text));
    assert!(has(&drawn, "Ann") && has(&drawn, "Ben"), "{drawn:?}");
}
