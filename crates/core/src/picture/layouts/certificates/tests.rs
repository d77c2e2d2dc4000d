//! The certificates in the rows, and the tally beside them.

use crate::picture::layouts::stage;
use crate::picture::parts::layout::Beside;
use crate::picture::parts::target::Target;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::spec::PictureSpec;
use crate::picture::test_support::spec;
use crate::picture::{Form, Frame, Shape};
use crate::session::opening::open::open_scenario;

const LAPTOP: Frame = Frame { width: 1_366, height: 438 };
const PHONE: Frame = Frame { width: 390, height: 596 };

/// Every backup has sent its Prepare, and D has changed the one to B.
const LYING: &str = "cluster pbft 4; network manual; byzantine D; request x=1; deliver c1->A; \
    deliver A->* all; change D->B Prepare request=x=9";

fn picture(scenario: &str, frame: Frame, selected: Option<usize>) -> Vec<Shape> {
    let scene = open_scenario(&scenario.replace("; ", "\n")).unwrap().session.shown_scene();
    let look = StageParams { frame, clock: scene.now, selected, beside: Beside::All };
    let seen = Seen { selected: selected.map(Target::Node), before: None };
    stage::of(&scene).picture(&scene, seen, look)
}

/// The texts in a shape, with a mark for each empty place, each struck signature and each highlight.
fn read(shape: &Shape) -> Vec<&str> {
    match &shape.form {
        _ if shape.has_class("empty") => vec!["_"],
        _ if shape.has_class("strike") => vec!["/"],
        _ if shape.has_class("decisive") => vec!["*"],
        Form::Text { text, .. } if text != "+" => vec![text],
        Form::Group { parts } => parts.iter().flat_map(read).collect(),
        _ => Vec::new(),
    }
}

fn words(shapes: &[Shape], key: &str) -> String {
    read(shapes.iter().find(|it| it.key == key).unwrap()).join(" ")
}

#[test]
fn each_row_fills_its_certificates_and_the_deciding_one_is_highlighted() {
    let prepared = format!("{LYING}; deliver B->C Prepare");

    let laptop = picture(&prepared, LAPTOP, None);
    assert_eq!(words(&laptop, "heading-Prepare"), "PrePrepare + 2 Prepares");
    assert_eq!(words(&laptop, "certificates0"), "A _ _ needs 2 more _ _ _");
    assert_eq!(words(&laptop, "certificates2"), "* A C B prepared C _ _");

    assert_eq!(words(&picture(&prepared, PHONE, None), "certificates2"), "* A C B C _ _");
}

#[test]
fn a_vote_for_another_request_is_struck_out() {
    let shapes = picture(&format!("{LYING}; deliver D->B Prepare"), LAPTOP, None);
    assert_eq!(words(&shapes, "certificates1"), "* A B D / needs 1 more _ _ _");
}

#[test]
fn the_tally_follows_the_selected_replica_or_else_the_honest_one_that_is_furthest() {
    let scenario = format!("{LYING}; deliver B->D Prepare");
    let tally = |selected| words(&picture(&scenario, LAPTOP, selected), "tally");

    assert!(tally(None).starts_with("B has counted 2 of 4"), "{}", tally(None));
    assert!(tally(Some(0)).starts_with("A has counted 1 of 4"), "{}", tally(Some(0)));
    assert!(tally(Some(3)).starts_with("D has counted 3 of 4"), "{}", tally(Some(3)));
}

#[test]
fn the_subject_is_never_folded_to_make_room_for_the_certificates() {
    let text = format!("cluster pbft 4\n{}", "request x=1\nrun 50ms\n".repeat(3));
    let scene = spec("about entry 2").show(open_scenario(&text).unwrap().session.scene());

    for width in (700..1_400).step_by(20) {
        let frame = Frame { width, ..LAPTOP };
        let look = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
        let shapes = stage::of(&scene).picture(&scene, Seen::default(), look);
        assert!(has_key(&shapes, &Target::Cell(1, 2).to_string()), "{width}");
    }
}

fn has_key(shapes: &[Shape], key: &str) -> bool {
    let is_inside = |it: &Shape| matches!(&it.form, Form::Group { parts } if has_key(parts, key));
    shapes.iter().any(|it| it.key == key || is_inside(it))
}

#[test]
fn replies_that_differ_show_their_results_until_the_client_has_one() {
    let replied = "cluster pbft 4; network manual; request x=1; settle; byzantine A; \
        request get x as c1; deliver c1->A; deliver *->* PrePrepare all; deliver *->* Prepare all; \
        deliver *->* Commit all; change A->c1 reply=9; deliver A->c1; deliver B->c1";
    for frame in [LAPTOP, PHONE] {
        assert_eq!(words(&picture(replied, frame, None), "replies"), "9 1 Reply");
    }

    let accepted = picture(&format!("{replied}; deliver C->c1"), LAPTOP, None);
    assert!(!has_key(&accepted, "result0"));
}

#[test]
fn the_certificates_are_those_of_the_index_that_an_author_has_chosen() {
    let text =
        "cluster pbft 4\nnetwork manual\nrequest x=1\nsettle\nrequest x=2 as c2\ndeliver c2->A";
    let scene = PictureSpec { index: Some(1), ..spec("none") }
        .show(open_scenario(text).unwrap().session.scene());

    let look =
        StageParams { frame: LAPTOP, clock: scene.now, selected: None, beside: Beside::Logs };
    let shapes = stage::of(&scene).picture(&scene, Seen::default(), look);
    assert!(!words(&shapes, "certificates1").contains('_'));
}

#[test]
fn the_subject_of_a_slide_recolors_no_entry() {
    let lecture = crate::scenario::presets::named("pbft", "lecture").unwrap();
    let mut session = open_scenario(lecture.text).unwrap().session;

    // A has equivocated at the first stop. At the second, B committed in another view than C and D.
    for stop in [7, 12] {
        session.seek(session.stops()[stop - 1].step);
        let emphasized =
            PictureSpec { is_on_slide: true, ..spec("about entry 2 for B") }.show(session.scene());

        let [before, after] = [session.shown_scene(), emphasized].map(|scene| {
            [0, 1, 2, 3]
                .map(|node| scene.cell_class(&scene.nodes[node].latest_view().unwrap().log[1]))
        });
        assert_eq!(before, after, "stop {stop}");
    }
}
