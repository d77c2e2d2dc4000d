//! A restructuring changes no picture. These tests compare a digest of everything that is drawn without a browser.

use super::lessons::COURSE;
use crate::support::generated;
use crate::support::scenarios::open;
use quorarium_core::picture::stills::still;
use quorarium_core::scenario::presets::{self, LECTURES};
use quorarium_core::site::static_pages;
use quorarium_core::story::handout::{Handout, Options};
use quorarium_engine::protocol::digest::Digest;

/// Compares a file that has one line for each name and digest.
fn check(kind: &str, digests: impl Iterator<Item = (String, u64)>) {
    let lines = digests.map(|(name, digest)| format!("{digest:016x} {name}\n"));
    generated::check(&format!("tests/data/digests/{kind}.txt"), &String::from_iter(lines));
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_static_pictures_of_every_lesson_are_unchanged() {
    let lessons = COURSE.lessons.iter().chain(&COURSE.unnumbered).map(|(_, source)| {
        let files = static_pages::lesson(source, &[]).unwrap();
        (source.lesson.id.clone(), Digest::of(&files))
    });
    check("lessons", lessons);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_slides_of_every_lecture_are_unchanged() {
    let options = Options { is_slides: true, has_notes: true, has_answers: true };
    let lectures = LECTURES.iter().map(|lecture| {
        let slides = Handout::of(open(lecture.text)).unwrap().html(options);
        (format!("{}/{}", lecture.protocol, lecture.name), Digest::of(&slides))
    });
    check("lectures", lectures);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_stills_of_every_built_in_scenario_are_unchanged() {
    let scenarios = presets::all().map(|preset| {
        let mut session = open(preset.text);
        let last = session.last_step();

        let mut stills = Vec::new();
        for step in [0, last / 2, last] {
            session.seek(step);
            stills.extend([360, 960].map(|width| still::picture(&session, width, "")));
        }
        (format!("{}/{}", preset.protocol, preset.name), Digest::of(&stills))
    });
    check("scenarios", scenarios);
}
