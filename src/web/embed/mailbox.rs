//! The queue of the parent's commands, and the replies to them. A page takes one command at a time, so that the effects of
//! each command are reported before the next one begins.

use super::command::{EmbedCommand, Field, read};
use super::parent::{self, Event, MessageId, post};
use crate::web::action::commands::commands;
use crate::web::browser::location;
use std::cell::RefCell;
use std::collections::VecDeque;
use wasm_bindgen::JsValue;
use yew::Callback;

commands! {
    /// The commands of an embed's own buttons and keys.
    pub enum FrameCommand: "frame" {
        FullScreen = "full",
        /// Starts again after the content could not be downloaded.
        Reload = "reload",
        RetryLanguage = "retry-language",
        /// Dismisses the notice that the translation could not be downloaded.
        AcceptEnglish = "accept-english",
        /// Passes a key that the embed has no use for to the parent.
        HandBack(key: String) = "hand-back",
    }
}

/// What a page reports to its parent.
pub struct Report<'a> {
    pub protocol: &'a str,
    pub title: &'a str,
    pub step: u64,
    pub last: u64,
    /// The simulated time, in milliseconds.
    pub time: f64,
    pub branch: &'a str,
    pub fingerprint: String,
    pub playing: bool,
}

impl Report<'_> {
    /// Sends the first message.
    pub(crate) fn post_ready(&self) {
        let Report { protocol, title, step, last, .. } = *self;
        post(&Event::Ready { protocol, title, step, last });
    }

    /// Reports the current step, with its sentence, its reason and its citation.
    pub(crate) fn post_step(&self, (says, why, cite): (&str, &str, &str)) {
        let Report { step, last, time, ref fingerprint, .. } = *self;
        post(&Event::Step { step, last, time, says, why, cite, fingerprint });
    }

    /// Replies to the commands that have finished: with `refusal` if that is not empty, and otherwise with the state.
    pub fn answer(&self, refusal: &str, scenario: Option<&str>) {
        let Report { protocol, title, step, last, time, branch, ref fingerprint, playing } = *self;
        for id in MAIL.with_borrow_mut(|mail| std::mem::take(&mut mail.waiting)) {
            match (refusal, &id) {
                ("", None) => {}
                ("", Some(id)) => post(&Event::State {
                    id,
                    protocol,
                    title,
                    step,
                    last,
                    time,
                    branch,
                    fingerprint,
                    playing,
                    scenario,
                }),
                (refusal, id) => fail(id.as_ref(), refusal),
            }
            wake_for_next();
        }
    }
}

/// A command or the reason why it is invalid, with the id for its reply.
type Letter = (Option<MessageId>, Result<EmbedCommand, String>);

#[derive(Default)]
struct Mail {
    hears: bool,
    letters: VecDeque<Letter>,
    wake: Option<Callback<()>>,
    /// Why the embed could not be opened.
    dead: String,
    /// The ids of the messages that are answered when the command is done.
    waiting: Vec<Option<MessageId>>,
}

thread_local! {
    static MAIL: RefCell<Mail> = RefCell::default();
}

/// Starts to listen to the parent, unless that has been done already.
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
    let command = read(field("v").as_ref(), field("type").as_ref(), &field);
    let id = match field("id") {
        Some(Field::Text(id)) => Some(MessageId::Text(id)),
        Some(Field::Number(id)) => Some(MessageId::Number(id)),
        _ => None,
    };
    let dead = MAIL.with_borrow(|mail| mail.dead.clone());
    if !dead.is_empty() {
        return match command {
            Ok(EmbedCommand::Show(wanted)) => {
                wait(id);
                location::replace(&format!("#/embed/{wanted}"));
            }
            _ => fail(id.as_ref(), &dead),
        };
    }
    MAIL.with_borrow_mut(|mail| mail.letters.push_back((id, command)));
    wake_for_next();
}

/// Registers the page that carries out commands. It is woken once for each command.
pub fn attend(wake: &Callback<()>) {
    listen();
    let waiting = MAIL.with_borrow_mut(|mail| {
        mail.wake = Some(wake.clone());
        mail.dead.clear();
        mail.letters.len()
    });
    for _ in 0..waiting {
        wake.emit(());
    }
}

/// Takes the next command, unless the previous one has not been answered yet. An invalid message is answered here.
pub fn next() -> Option<EmbedCommand> {
    let (id, command) = MAIL.with_borrow_mut(|mail| match mail.waiting.is_empty() {
        true => mail.letters.pop_front(),
        false => None,
    })?;
    match &command {
        Ok(_) => wait(id),
        Err(problem) => {
            fail(id.as_ref(), problem);
            wake_for_next();
        }
    }
    command.ok()
}

/// True if the parent has asked for a cue that is still in the queue.
pub fn has_cue() -> bool {
    MAIL.with_borrow(|mail| mail.letters.iter().any(|it| matches!(it.1, Ok(EmbedCommand::Cue(_)))))
}

/// Answers this message when the command is done.
fn wait(id: Option<MessageId>) {
    MAIL.with_borrow_mut(|mail| mail.waiting.push(id));
}

fn wake_for_next() {
    let wake = MAIL.with_borrow(|mail| mail.wake.clone().filter(|_| !mail.letters.is_empty()));
    if let Some(wake) = wake {
        wake.emit(());
    }
}

/// Reports that the embed could not be opened. From now on, it accepts only commands that load something else.
pub fn give_up(message: &str) {
    listen();
    MAIL.with_borrow_mut(|mail| mail.dead = message.to_string());
    problem(message);
    for (id, _) in MAIL.with_borrow_mut(|mail| std::mem::take(&mut mail.letters)) {
        fail(id.as_ref(), message);
    }
}

/// Reports a problem, which is also the reply to every command that is waiting.
pub fn problem(message: &str) {
    let waiting = MAIL.with_borrow_mut(|mail| std::mem::take(&mut mail.waiting));
    match waiting.is_empty() {
        true => fail(None, message),
        false => waiting.iter().for_each(|id| fail(id.as_ref(), message)),
    }
    wake_for_next();
}

fn fail(id: Option<&MessageId>, message: &str) {
    post(&Event::Error { id, message });
}
