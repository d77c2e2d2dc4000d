//! Runs the parent page's commands in an embedded lab, and reports events back to the parent.

use super::host::EmbedHost;
use crate::language::{in_english, is_translating};
use crate::sim::history::Record;
use crate::sim::trace::TraceLine;
use crate::web::action::UiAction;
use crate::web::browser::{self, location};
use crate::web::embed::command::EmbedCommand;
use crate::web::embed::mailbox::{self, NO_FAULTS, Report};
use crate::web::embed::parent::{Event, post};
use crate::web::lab::host::Handled;
use crate::web::lab::sharing::LabTask;
use crate::web::lab::state::LabState;

/// The error for an attempt to load scenario text into a lesson.
const IN_A_LESSON: &str =
    "Can't load scenario text while the embed shows a lesson. Load a scenario by name first.";

/// The maximum number of steps that one report scans for notable events.
const TOLD_MAX: u64 = 2_000;

/// Applies an action on behalf of the parent.
fn carry_out(frame: &EmbedHost, state: &mut LabState, action: UiAction) {
    let handled = match frame.inner() {
        Some(host) => host.apply(state, action),
        None => Handled::Pass(action),
    };
    if let Handled::Pass(action) = handled {
        state.apply(action);
    }
}

/// Runs the next command in the mailbox, or returns an action for the lab if only the lab can run it.
pub fn obey(frame: &EmbedHost, state: &mut LabState) -> Handled {
    let Some(command) = mailbox::next() else { return Handled::Done };
    state.refusal.clear();
    match command {
        EmbedCommand::Step => carry_out(frame, state, UiAction::StepBy(1)),
        EmbedCommand::Back => carry_out(frame, state, UiAction::StepBy(-1)),
        EmbedCommand::Play if !state.playback.is_playing => {
            carry_out(frame, state, UiAction::TogglePlay)
        }
        EmbedCommand::Pause if state.playback.is_playing => {
            carry_out(frame, state, UiAction::TogglePlay)
        }
        EmbedCommand::Seek(step) => carry_out(frame, state, UiAction::Seek(step)),
        EmbedCommand::Act(_) if !frame.options.has_faults => state.refusal = NO_FAULTS.to_string(),
        EmbedCommand::Act(statement) => carry_out(frame, state, UiAction::Statement(statement)),
        EmbedCommand::Theme(theme) => browser::set_theme(theme.is_dark()),
        EmbedCommand::Open(text) if frame.inner().is_none() => {
            return Handled::Pass(UiAction::Text(text));
        }
        EmbedCommand::Open(_) => state.refusal = IN_A_LESSON.to_string(),
        // The embed that replaces this one sends the reply.
        EmbedCommand::Show(wanted) => {
            let (name, query) = wanted.split_once('?').unwrap_or((&wanted, ""));
            frame.is_leaving.set(true);
            location::replace(&frame.options.elsewhere(name, query));
        }
        EmbedCommand::State => {
            frame.wants_text.set(true);
            return Handled::Pass(LabTask::Text.into());
        }
        EmbedCommand::Play | EmbedCommand::Pause => {}
    }
    Handled::Done
}

/// Reports what has happened since the last call, and replies to the commands that have finished.
pub fn look(frame: &EmbedHost, state: &mut LabState) {
    if frame.is_leaving.get() || state.sharing.is_opening {
        return;
    }
    let now = (state.run.step(), state.run.shown.last_step, state.run.shown.fingerprint);
    match frame.told.replace(Some(now)) {
        None => {
            let mut problems = frame.problems.take();
            problems.extend(Some(state.sharing.notice.clone()).filter(|it| !it.is_empty()));
            state.sharing.notice = problems.join(" ");
            frame.end.set(now.1);
            report(state).post_ready();
            tell_step(state, now.0);
        }
        Some(told) if told != now => tell_step(state, told.0),
        Some(_) => {}
    }
    let notice = &state.sharing.notice;
    if frame.notice.replace(notice.clone()) != *notice && !notice.is_empty() {
        frame.wants_text.set(false);
        mailbox::problem(notice);
    }
    let text = state.sharing.text.take();
    if text.is_some() {
        frame.wants_text.set(false);
    }
    if !state.playback.is_replaying() && !frame.wants_text.get() {
        report(state).answer(&state.refusal, text.as_deref());
    }
}

fn report(state: &LabState) -> Report<'_> {
    let session = state.run.session();
    Report {
        protocol: session.protocol(),
        title: session.heading().unwrap_or(session.protocol_title()),
        step: state.run.step(),
        last: state.run.shown.last_step,
        time: session.now().0 as f64 / 1_000.0,
        branch: state.run.shown.branch(),
        fingerprint: format!("{:016x}", state.run.shown.fingerprint),
        playing: state.playback.is_playing,
    }
}

/// Reports a step, and the notable events since the last report.
fn tell_step(state: &LabState, last_told: u64) {
    let line = english_line(state, state.run.step());
    let words = line.as_ref().map(|it| (&*it.says, &*it.why, &*it.section));
    report(state).post_step(words.unwrap_or_else(|| in_english(|| state.run.shown.words())));
    let from = last_told.max(state.run.step().saturating_sub(TOLD_MAX)) + 1;
    for step in from..=state.run.step() {
        if let Some(kind) = state.run.session().record(step).as_ref().and_then(kind) {
            let line = english_line(state, step);
            let says = line.as_ref().map_or("", |line| &line.says);
            post(&Event::Event { kind, step, says });
        }
    }
}

/// The line of a step near the current one. It is in English even if the embed is not, because a program reads it.
fn english_line(state: &LabState, step: u64) -> Option<TraceLine> {
    let shown = state.run.shown.line_of(step)?;
    match is_translating() {
        true => in_english(|| state.run.session().tell(step, step).pop()),
        false => Some(shown.clone()),
    }
}

/// The type of a notable event.
fn kind(record: &Record) -> Option<&'static str> {
    Some(match record {
        _ if record.broke => "broken",
        _ if record.elected => "elected",
        _ if record.committed => "committed",
        _ if record.is_intervention() => "fault",
        _ => return None,
    })
}
