//! The speaker notes: what they say, and how they are drawn.

use super::command::Command;
use crate::web::browser::location;
use crate::web::site;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The content of the notes window.
#[derive(Clone, Default, PartialEq)]
pub struct NotesUpdate {
    /// The title of the lab or the lesson.
    pub title: String,
    /// The part of the lesson.
    pub part: String,
    /// The words on the slide. If they are empty, the description of the step takes their place.
    pub caption: String,
    pub picture: Html,
    /// The step that is shown.
    pub place: String,
    /// What happened in it.
    pub says: String,
    /// The reason, and where the paper gives it.
    pub why: String,
    /// What the next click does.
    pub ahead: String,
    /// The lecturer's notes.
    pub notes: Vec<String>,
    /// The question that the audience is asked, and its choices.
    pub question: Option<(String, Vec<String>)>,
    /// The last events of a lab.
    pub events: Vec<String>,
    /// The titles of the scenarios that a lab offers.
    pub presets: Vec<String>,
    pub is_frozen: bool,
    pub is_black: bool,
    /// The lecturer tries something, and can return.
    pub is_exploring: bool,
}

/// The class of the button that resets the timer.
pub(super) const RESET: &str = "reset-timer";

/// What the window shows between presentations.
pub fn idle() -> Html {
    html! {
        <main class="lecturer">
            <h1>{ tr!("No presentation is running") }</h1>
            <p>{ tr!("This window shows speaker notes. In a lab or a lesson, press P to start presenting, and then W to open the notes.") }</p>
        </main>
    }
}

impl NotesUpdate {
    /// Draws the notes. What the lecturer is talking about comes first, and the generated descriptions last.
    pub(super) fn view(&self, seconds: u64) -> Html {
        html! {
            <main class="lecturer">
                <header>
                    <div>
                        <h1>{ &self.title }</h1>
                        <p class="mid">{ &self.part }</p>
                    </div>
                    <p class="clock">
                        <b class="mono" role="timer" aria-label={tr!("Elapsed time")}>{ format!("{:02}:{:02}", seconds / 60, seconds % 60) }</b>
                        <button type="button" class={classes!("btn", RESET)}>{ tr!("Reset") }</button>
                    </p>
                </header>
                { self.slide() }
                { section(tr!("Notes"), &self.notes, tr!("This slide has no notes.")) }
                { section(tr!("Up next"), std::slice::from_ref(&self.ahead), "") }
                <section class="present">
                    <h2>{ &self.place }</h2>
                    <p class="mid">if !self.caption.is_empty() { { &self.says }{ " " } }{ &self.why }</p>
                </section>
                if !self.presets.is_empty() { { self.scenarios() } }
                if !self.events.is_empty() { { section(tr!("Recent steps"), &self.events, "") } }
                if location::has_manual() {
                    <p><a href={site::manual("teaching.html#presenter-mode")} target="_blank" rel="noopener">{ tr!("Presenter mode in the manual") }</a></p>
                }
                { self.buttons() }
            </main>
        }
    }

    fn slide(&self) -> Html {
        html! {
            <section>
                if let Some((ask, choices)) = &self.question {
                    <h2>{ tr!("Question for the audience") }</h2>
                    <p class="says">{ ask }</p>
                    <ol>{ for choices.iter().map(|choice| html! { <li>{ choice }</li> }) }</ol>
                } else {
                    <p class="says">{ if self.caption.is_empty() { &self.says } else { &self.caption } }</p>
                }
                { self.picture.clone() }
            </section>
        }
    }

    fn buttons(&self) -> Html {
        let button = |name: &'static str,
                      key: &'static str,
                      command: Command,
                      is_on: Option<bool>| {
            html! {
                <button type="button" class={classes!("btn", "lg", is_on.unwrap_or_default().then_some("pri"))}
                    aria-pressed={is_on.map(|is_on| is_on.to_string())} data-do={command}>
                    { name }<kbd>{ key }</kbd>
                </button>
            }
        };
        html! {
            <div class="clicker" role="group" aria-label={tr!("Clicker")}>
                { button(tr!("Previous"), "←", Command::Previous, None) }
                { button(tr!("Next"), "→", Command::Next, None) }
                { button(tr!("Freeze"), "Z", Command::Freeze, Some(self.is_frozen)) }
                { button(tr!("Black out"), "B", Command::Black, Some(self.is_black)) }
                if self.is_exploring { { button(tr!("Return"), "Backspace", Command::Return, None) } }
            </div>
        }
    }

    fn scenarios(&self) -> Html {
        let item = |(number, title): (usize, &String)| {
            html! {
                <li>
                    <button type="button" class="btn" data-do={Command::Preset(number)}><kbd>{ format!("Shift+{number}") }</kbd>{ title }</button>
                </li>
            }
        };
        html! {
            <section>
                <h2>{ tr!("Scenarios") }</h2>
                <ul class="ways">{ for (1..=9).zip(&self.presets).map(item) }</ul>
            </section>
        }
    }
}

fn section(title: &'static str, lines: &[String], otherwise: &'static str) -> Html {
    html! {
        <section>
            <h2>{ title }</h2>
            { for lines.iter().map(|line| html! { <p>{ line }</p> }) }
            if lines.is_empty() { <p class="dim">{ otherwise }</p> }
        </section>
    }
}
