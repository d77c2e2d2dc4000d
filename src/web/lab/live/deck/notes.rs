//! What the speaker notes say about a lab.

use crate::web::lab::state::LabState;
use crate::web::lab::state::reader::cues::Words;
use crate::web::present::notes::NotesUpdate;
use quorarium_core::playthrough::story::Place;
use quorarium_core::scenario::presets;
use quorarium_engine::translation::{lookup, tr};

/// The number of recent events that the notes of a lab list.
const EVENTS: usize = 8;

/// The notes on the current step. `ahead` says what the next click will do.
pub fn notes(state: &LabState, ahead: String) -> NotesUpdate {
    let (says, why, section) = state.run.shown.words();
    NotesUpdate {
        place: tr!(
            "Step {step} of {last}",
            step = state.run.step(),
            last = state.run.shown.last_step
        ),
        says: says.to_string(),
        why: format!("{why} {section}"),
        ahead,
        is_exploring: state.is_lecturers_detour(),
        ..NotesUpdate::default()
    }
}

/// Describes the step after the current one.
pub fn next_step(state: &LabState) -> String {
    let line = state.run.shown.line_of(state.run.step() + 1);
    line.map_or(tr!("The simulation advances by one step."), |line| &line.says).to_string()
}

/// The notes on a lab's story, with the recent events and the built-in scenarios.
pub(super) fn of_story(state: &LabState, place: &Place) -> NotesUpdate {
    let step = state.run.step();
    let ahead = match place.next() {
        _ if place.cues.is_empty() || state.is_lecturers_detour() => next_step(state),
        Some(next) => place.cues[next].caption.to_string(),
        None => tr!("The scenario ends.").to_string(),
    };
    let session = state.run.session();
    let lines = state.run.shown.lines.iter().filter(|line| line.trace.event.step <= step);
    let lines: Vec<String> = lines
        .filter(|line| !line.is_idle_heartbeat)
        .map(|line| format!("{}. {}", line.trace.event.step, line.trace.says))
        .collect();
    let (cue, (number, count)) = (place.passed.map(|it| &place.cues[it]), place.count());
    let presets = presets::of(session.protocol()).map(|preset| lookup(&preset.title()).to_string());
    NotesUpdate {
        title: lookup(session.heading().unwrap_or(session.protocol_title())).to_string(),
        part: cue.map(|_| tr!("Stop {number} of {count}", number, count)).unwrap_or_default(),
        caption: Words::at(place, state).headline,
        notes: cue.into_iter().flat_map(|it| &it.asides).map(|it| it.to_string()).collect(),
        events: lines[lines.len().saturating_sub(EVENTS)..].to_vec(),
        presets: presets.collect(),
        ..notes(state, ahead)
    }
}
