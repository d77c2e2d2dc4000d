//! The messages of an embed: commands of the parent wait here until the lab takes them, and events are reported.

use super::host::{EmbedHost, NO_FAULTS};
use crate::sim::history::Record;
use crate::web::action::UiAction;
use crate::web::browser;
use crate::web::browser::location;
use crate::web::embed::command::{EmbedCommand, Field, read};
use crate::web::embed::parent::{self, Event, MessageId, post};
use crate::web::lab::host::Handled;
use crate::web::lab::state::LabState;
use std::cell::RefCell;
use std::collections::VecDeque;
use wasm_bindgen::JsValue;
use yew::Callback;

/// The host command that wakes the lab.
pub const WAKE: &str = "order";

/// The refusal of a text in a lesson.
const IN_A_LESSON: &str =
    "Can't load scenario text while the embed shows a lesson. Load a scenario by name first.";

/// The most steps that are searched at once for events to report.
const TOLD_MAX: u64 = 2_000;

/// A command, or why it is none, and the id that its reply is to carry.
type Letter = (Option<MessageId>, Result<EmbedCommand, String>);

#[derive(Default)]
struct Mail {
    hears: bool,
    letters: VecDeque<Letter>,
    wake: Option<Callback<UiAction>>,
    /// Why there is no lab to ask.
    dead: String,
    /// The ids of the messages that are answered when the command is done.
    waiting: Vec<Option<MessageId>>,
}

thread_local! {
    static MAIL: RefCell<Mail> = RefCell::default();
}

/// Begins to listen, once.
fn listen() {
    let hears = MAIL.with_borrow_mut(|mail| std::mem::replace(&mut mail.hears, true));
    if !hears {
        parent::listen(take);
    }
}

fn take(message: &JsValue) {
    let field = |name: &str| {
        let value = parent::get(message, name);
        if value.is_undefined() {
            return None;
        }
        let text = value.as_string().map(Field::Text);
        Some(text.or_else(|| value.as_f64().map(Field::Number)).unwrap_or(Field::Other))
    };
    let order = read(field("v").as_ref(), field("type").as_ref(), &field);
    let id = match field("id") {
        Some(Field::Text(id)) => Some(MessageId::Text(id)),
        Some(Field::Number(id)) => Some(MessageId::Number(id)),
        _ => None,
    };
    let dead = MAIL.with_borrow(|mail| mail.dead.clone());
    if !dead.is_empty() {
        return match order {
            Ok(EmbedCommand::Show(wanted)) => {
                wait(id);
                location::replace(&format!("#/embed/{wanted}"));
            }
            _ => fail(id.as_ref(), &dead),
        };
    }
    MAIL.with_borrow_mut(|mail| mail.letters.push_back((id, order)));
    wake_for_next();
}

/// From now on the lab can be woken: to say that it is ready, and for the commands that wait.
pub fn attend(wake: &Callback<UiAction>) {
    listen();
    let waiting = MAIL.with_borrow_mut(|mail| {
        mail.wake = Some(wake.clone());
        mail.dead.clear();
        mail.letters.len()
    });
    for _ in 0..=waiting {
        wake.emit(UiAction::HostCommand(WAKE.to_string()));
    }
}

/// Does an action for the parent.
fn carry_out(frame: &EmbedHost, state: &mut LabState, action: UiAction) {
    let handled = match frame.inner() {
        Some(host) => host.apply(state, action),
        None => Handled::Pass(action),
    };
    if let Handled::Pass(action) = handled {
        state.apply(action);
    }
}

/// Does the next command, or passes on what only the lab can do of it.
///
/// One at a time: the effects of a command are reported before the next one begins.
pub fn obey(frame: &EmbedHost, state: &mut LabState) -> Handled {
    let Some((id, order)) = next() else { return Handled::Done };
    wait(id);
    state.refusal.clear();
    match order {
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
        // The embed that replaces this one answers.
        EmbedCommand::Show(wanted) => {
            let (name, query) = wanted.split_once('?').unwrap_or((&wanted, ""));
            frame.is_leaving.set(true);
            location::replace(&frame.options.elsewhere(name, query));
        }
        EmbedCommand::State => {
            frame.wants_text.set(true);
            return Handled::Pass(UiAction::Task("text".to_string()));
        }
        EmbedCommand::Play | EmbedCommand::Pause => {}
    }
    Handled::Done
}

/// Reports what happened since the last call, and answers the commands that are done.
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
            tell_ready(state);
            tell_step(state, now.0);
        }
        Some(told) if told != now => tell_step(state, told.0),
        Some(_) => {}
    }
    let notice = &state.sharing.notice;
    if frame.notice.replace(notice.clone()) != *notice && !notice.is_empty() {
        frame.wants_text.set(false);
        problem(notice);
    }
    let text = state.sharing.text.take();
    if text.is_some() {
        frame.wants_text.set(false);
    }
    if !state.playback.is_replaying() && !frame.wants_text.get() {
        answer(state, text.as_deref());
    }
}

/// The next command, unless one is being done; a message that is no command is answered here.
fn next() -> Option<(Option<MessageId>, EmbedCommand)> {
    let (id, order) = MAIL.with_borrow_mut(|mail| match mail.waiting.is_empty() {
        true => mail.letters.pop_front(),
        false => None,
    })?;
    match order {
        Ok(order) => Some((id, order)),
        Err(problem) => {
            fail(id.as_ref(), &problem);
            wake_for_next();
            None
        }
    }
}

/// Answers this message when the command is done.
fn wait(id: Option<MessageId>) {
    MAIL.with_borrow_mut(|mail| mail.waiting.push(id));
}

/// Answers all commands that are done, with the whole history as text if that was asked for.
fn answer(state: &LabState, scenario: Option<&str>) {
    for id in MAIL.with_borrow_mut(|mail| std::mem::take(&mut mail.waiting)) {
        match (state.refusal.as_str(), &id) {
            ("", None) => {}
            ("", Some(id)) => tell_state(id, state, scenario),
            (refusal, id) => fail(id.as_ref(), refusal),
        }
        wake_for_next();
    }
}

fn wake_for_next() {
    let wake = MAIL.with_borrow(|mail| mail.wake.clone().filter(|_| !mail.letters.is_empty()));
    if let Some(wake) = wake {
        wake.emit(UiAction::HostCommand(WAKE.to_string()));
    }
}

/// There is no lab to ask; this is why.
pub fn give_up(says: &str) {
    listen();
    MAIL.with_borrow_mut(|mail| mail.dead = says.to_string());
    problem(says);
    for (id, _) in MAIL.with_borrow_mut(|mail| std::mem::take(&mut mail.letters)) {
        fail(id.as_ref(), says);
    }
}

/// Reports a problem; every command that waits is answered with it.
fn problem(says: &str) {
    let waiting = MAIL.with_borrow_mut(|mail| std::mem::take(&mut mail.waiting));
    match waiting.is_empty() {
        true => fail(None, says),
        false => waiting.iter().for_each(|id| fail(id.as_ref(), says)),
    }
    wake_for_next();
}

fn fail(id: Option<&MessageId>, says: &str) {
    post(&Event::Error { id, message: says });
}

fn title(state: &LabState) -> &str {
    state.run.session().heading().unwrap_or(state.run.title())
}

/// The first message.
fn tell_ready(state: &LabState) {
    post(&Event::Ready {
        protocol: state.run.session().protocol(),
        title: title(state),
        step: state.run.step(),
        last: state.run.shown.last_step,
    });
}

fn tell_state(id: &MessageId, state: &LabState, scenario: Option<&str>) {
    post(&Event::State {
        id,
        protocol: state.run.session().protocol(),
        title: title(state),
        step: state.run.step(),
        last: state.run.shown.last_step,
        time: milliseconds(state),
        branch: state.run.shown.branch(),
        fingerprint: &fingerprint(state),
        playing: state.playback.is_playing,
        scenario,
    });
}

/// Reports a step, and the notable events since the last report.
fn tell_step(state: &LabState, last_told: u64) {
    let (says, why, cite) = state.run.shown.words();
    post(&Event::Step {
        step: state.run.step(),
        last: state.run.shown.last_step,
        time: milliseconds(state),
        says,
        why,
        cite,
        fingerprint: &fingerprint(state),
    });
    let from = last_told.max(state.run.step().saturating_sub(TOLD_MAX)) + 1;
    for step in from..=state.run.step() {
        if let Some(kind) = state.run.session().record(step).as_ref().and_then(kind) {
            let line = state.run.shown.lines.iter().find(|line| line.trace.event.step == step);
            let says = line.map_or("", |line| &line.trace.says);
            post(&Event::Event { kind, step, says });
        }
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

/// The instant, in simulated milliseconds.
fn milliseconds(state: &LabState) -> f64 {
    state.run.session().now().0 as f64 / 1_000.0
}

fn fingerprint(state: &LabState) -> String {
    format!("{:016x}", state.run.shown.fingerprint)
}
