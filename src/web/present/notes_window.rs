//! The window of notes: the lecturer's text, and the clicker's buttons once more.

use super::command::Command;
use super::notes_channel::{self, NotesUpdate};
use crate::web::browser::location;
use crate::web::browser::{StyleSheet, on};
use gloo_events::EventListener;
use gloo_timers::callback::Interval;
use gloo_utils::{document, window};
use quorarium_core::language::tr;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

pub fn notes() -> Html {
    html! { <Notes /> }
}

/// News from outside.
enum Message {
    /// The presentation sent an update.
    Told(NotesUpdate),
    /// A second has passed.
    Tick,
    /// The clock begins anew.
    Reset,
}

/// The component.
struct Notes {
    told: NotesUpdate,
    since: f64,
    _style: StyleSheet,
    _listeners: [EventListener; 2],
    _clock: Interval,
}

impl Component for Notes {
    type Message = Message;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let heard = on(&window(), "message", move |event| {
            let told = notes_channel::opener().and_then(|it| notes_channel::read(event, &it));
            link.send_message_batch(told.map(Message::Told).into_iter().collect());
        });
        let link = ctx.link().clone();
        notes_channel::ask(&Command::Hello);
        Notes {
            told: NotesUpdate::default(),
            since: js_sys::Date::now(),
            _style: StyleSheet::new(super::STYLE),
            _listeners: [heard, on(&window(), "keydown", pressed)],
            _clock: Interval::new(1_000, move || link.send_message(Message::Tick)),
        }
    }

    fn update(&mut self, _: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Told(told) => self.told = told,
            Message::Tick => {}
            Message::Reset => self.since = js_sys::Date::now(),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let told = &self.told;
        if notes_channel::opener().is_none() || told.is_over {
            return html! {
                <main class="lecturer">
                    <h1>{ tr!("No presentation is running") }</h1>
                    <p>{ tr!("This window shows speaker notes. In a lab or a lesson, press P to start presenting, and then W to open the notes.") }</p>
                </main>
            };
        }
        html! {
            <main class="lecturer">
                <header>
                    <div>
                        <h1>{ &told.title }</h1>
                        <p class="mid">{ &told.part }</p>
                    </div>
                    <p class="clock">
                        <b class="mono" aria-label={tr!("Elapsed time")}>{ elapsed(self.since) }</b>
                        <button type="button" class="btn" onclick={ctx.link().callback(|_| Message::Reset)}>{ tr!("Reset") }</button>
                    </p>
                </header>
                { self.buttons() }
                { self.now() }
                { list(tr!("Notes"), &told.notes, tr!("This slide has no notes.")) }
                if !told.presets.is_empty() { { self.presets() } }
                if !told.events.is_empty() { { list(tr!("Recent steps"), &told.events, "") } }
                if location::has_folder() {
                    <p><a href="./learn/manual/teaching.html#presenter-mode" target="_blank" rel="noopener">{ tr!("Presenter mode in the manual") }</a></p>
                }
            </main>
        }
    }
}

impl Notes {
    fn buttons(&self) -> Html {
        let told = &self.told;
        let button = |name: &'static str,
                      key: &'static str,
                      command: Command,
                      is_on: Option<bool>| {
            html! {
                <button type="button" class={classes!("btn", "lg", is_on.unwrap_or_default().then_some("pri"))}
                    aria-pressed={is_on.map(|is_on| is_on.to_string())} onclick={move |_| notes_channel::ask(&command)}>
                    { name }<kbd>{ key }</kbd>
                </button>
            }
        };
        html! {
            <div class="clicker" role="group" aria-label={tr!("Clicker")}>
                { button(tr!("Previous"), "←", Command::Previous, None) }
                { button(tr!("Next"), "→", Command::Next, None) }
                { button(tr!("Freeze"), "Z", Command::Freeze, Some(told.is_frozen)) }
                { button(tr!("Black out"), "B", Command::Black, Some(told.is_black)) }
                if told.is_exploring { { button(tr!("Return"), "Backspace", Command::Return, None) } }
            </div>
        }
    }

    fn now(&self) -> Html {
        let told = &self.told;
        html! {
            <section class="present" aria-labelledby="now">
                <h2 id="now">{ &told.place }</h2>
                <p class="says">{ &told.says }</p>
                <p class="mid">{ &told.why }</p>
                if let Some((ask, choices)) = &told.question {
                    <h3>{ tr!("Question for the audience") }</h3>
                    <p class="says">{ ask }</p>
                    <ol>{ for choices.iter().map(|choice| html! { <li>{ choice }</li> }) }</ol>
                }
                <h3>{ tr!("Up next") }</h3>
                <p>{ &told.ahead }</p>
            </section>
        }
    }

    fn presets(&self) -> Html {
        let preset = |(number, title): (usize, &String)| {
            html! {
                <li>
                    <button type="button" class="btn" onclick={move |_| notes_channel::ask(&Command::Preset(number))}>
                        <kbd>{ format!("Shift+{number}") }</kbd>{ title }
                    </button>
                </li>
            }
        };
        html! {
            <section aria-labelledby="presets">
                <h2 id="presets">{ tr!("Scenarios") }</h2>
                <ul class="ways">{ for (1..=9).zip(&self.told.presets).map(preset) }</ul>
            </section>
        }
    }
}

fn list(title: &'static str, lines: &[String], otherwise: &'static str) -> Html {
    let id = title.replace(' ', "-");
    html! {
        <section aria-labelledby={id.clone()}>
            <h2 {id}>{ title }</h2>
            { for lines.iter().map(|line| html! { <p>{ line }</p> }) }
            if lines.is_empty() { <p class="dim">{ otherwise }</p> }
        </section>
    }
}

/// The keys of the clicker, which are those of the presentation.
fn pressed(event: &web_sys::Event) {
    let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
    let on_button = document().active_element().is_some_and(|it| it.tag_name() == "BUTTON");
    if key.ctrl_key() || key.meta_key() || key.alt_key() {
        return;
    }
    let digit =
        key.code().strip_prefix("Digit").and_then(|it| it.parse().ok()).filter(|_| key.shift_key());
    let command = match &*key.key() {
        "Enter" | " " if on_button => None,
        " " => Some(Command::Next),
        name => Command::of_key(name, digit).or_else(|| {
            ["1", "2", "3", "4"].iter().position(|it| *it == name).map(Command::Choose)
        }),
    };
    if let Some(command) = command {
        event.prevent_default();
        notes_channel::ask(&command);
    }
}

/// Minutes and seconds since an instant.
fn elapsed(since: f64) -> String {
    let seconds = ((js_sys::Date::now() - since) / 1_000.0).max(0.0) as u64;
    format!("{:02}:{:02}", seconds / 60, seconds % 60)
}
