//! What the speaker notes say about a lab or a lesson.

use super::PresenterState;
use crate::language::{lookup, tr};
use crate::lesson::player::Pending;
use crate::presets;
use crate::web::lab::host::{Lecture, LectureQuestion};
use crate::web::lab::state::LabState;
use crate::web::present::notes_channel::NotesUpdate;
use crate::web::present::slides::{Round, Slide};

/// The number of recent events that the notes of a lab list.
const EVENTS: usize = 8;

/// Builds the speaker notes for the current state.
pub(super) fn notes_update(
    state: &LabState,
    lecture: Option<&Lecture>,
    now: &PresenterState,
    is_frozen: bool,
) -> NotesUpdate {
    let (says, why, section) = state.run.shown.words();
    let step = state.run.step();
    let update = NotesUpdate {
        place: tr!("Step {step} of {last}", step, last = state.run.shown.last_step),
        says: says.to_string(),
        why: format!("{why} {section}"),
        ahead: ahead(state, lecture, now, is_frozen),
        is_exploring: state.run.bookmark.is_some(),
        ..NotesUpdate::default()
    };
    if let Some(lecture) = lecture {
        let is_asked = |block| now.slides.as_ref().is_some_and(|it| it.round(block).is_some());
        let asked = lecture.questions.iter().find(|asked| is_asked(asked.block));
        let choices =
            |asked: &LectureQuestion| asked.choices.iter().map(|(says, _)| says.clone()).collect();
        return NotesUpdate {
            title: lecture.title.clone(),
            part: lecture.place.clone(),
            notes: lecture.notes.clone(),
            question: asked.map(|asked| (asked.ask.clone(), choices(asked))),
            ..update
        };
    }
    let session = state.run.session();
    let lines = state.run.shown.lines.iter().filter(|line| line.trace.event.step <= step);
    let lines: Vec<String> = lines
        .filter(|line| !line.is_idle_heartbeat)
        .map(|line| format!("{}. {}", line.trace.event.step, line.trace.says))
        .collect();
    let stop = now.story.present(step);
    let presets = presets::of(session.protocol()).map(|preset| lookup(&preset.title()).to_string());
    NotesUpdate {
        title: lookup(session.heading().unwrap_or(session.protocol_title())).to_string(),
        notes: stop
            .into_iter()
            .flat_map(|it| [&it.note].into_iter().chain(&it.asides))
            .cloned()
            .collect(),
        events: lines[lines.len().saturating_sub(EVENTS)..].to_vec(),
        presets: presets.collect(),
        ..update
    }
}

/// Describes what the next click will do.
fn ahead(
    state: &LabState,
    lecture: Option<&Lecture>,
    now: &PresenterState,
    is_frozen: bool,
) -> String {
    let recorded = || {
        let next = state.run.step() + 1;
        let line = state.run.shown.lines.iter().find(|line| line.trace.event.step == next);
        line.map_or(tr!("The simulation advances by one step.").to_string(), |line| {
            line.trace.says.clone()
        })
    };
    let (Some(lecture), Some(trail), None) = (lecture, &now.slides, &state.run.bookmark) else {
        return match now.story.ahead(state.run.step()) {
            _ if now.story.is_empty() || state.run.bookmark.is_some() => recorded(),
            Some(stop) => stop.note.clone(),
            None => tr!("The scenario ends.").to_string(),
        };
    };
    if !trail.is_last() {
        return tr!("The next click goes to a slide that you have already shown.").to_string();
    }
    let asked = |block: usize| lecture.questions.iter().find(|asked| asked.block == block);
    match lecture.stop {
        Pending::Question(block) if let Some(round) = trail.round(block) => {
            round.next().map_or(tr!("The next click reveals the answer."), Round::says).to_string()
        }
        Pending::Question(block) => asked(block).map_or(String::new(), |asked| asked.ask.clone()),
        Pending::Moves(_) => tr!("The run continues.").to_string(),
        Pending::Goals if trail.page() != Slide::Goals => lecture.goals.join(" "),
        Pending::Goals | Pending::Nothing if is_frozen => {
            tr!("The next part starts after you unfreeze the picture.").to_string()
        }
        Pending::Goals | Pending::Nothing => tr!("Next: {title}", title = lecture.after.1),
    }
}
