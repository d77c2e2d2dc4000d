//! What an exercise does only for another site: reporting its result to the page that embeds it, and drawing its still for the embed studio.

use super::commands::Event;
use super::desk::Desk;
use crate::web::browser::lazy::lazy;
use crate::web::embed::{parent, splice};
use crate::web::lab::state::LabState;
use crate::web::widgets::still_buttons::Stills;
use quorarium_core::lesson::exercise::solution_file;
use quorarium_core::lesson::progress::Progress;
use quorarium_engine::translation::in_english;

lazy!(STILLS: fn(&LabState) -> Stills, stills in tools_after_write, "", |state| {
    in_english(|| Stills::of(state.run.session()))
});

/// Asks a learning management system for the solution of an earlier visit.
pub(super) fn restore(desk: &Desk) {
    let (events, heading) =
        (desk.events.clone(), solution_file(&desk.lesson.id, desk.place.part, ""));
    splice::request(move |state| {
        let code = state.solutions.iter().find_map(|text| text.strip_prefix(&heading));
        code.into_iter().for_each(|code| events.emit(Event::Restored(code.to_string())));
    });
}

/// Tells the parent and a learning management system that the exercise is solved, with the text of the solution file.
pub(super) fn report_pass(desk: &Desk, solution: String) {
    let (lesson, part) = (&desk.lesson.id, desk.place.part);
    parent::post(&parent::Event::Checkpoint { lesson, part: part + 1 });
    let mut progress = Progress::default();
    progress.add(lesson, part);
    splice::report(
        1.0,
        splice::State { progress: progress.to_string(), solutions: vec![solution] },
    );
}
