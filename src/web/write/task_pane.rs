//! The task: the menu of exercises, the title, the description and the hints.

use super::address::Place;
use super::commands::Command;
use super::desk::{Desk, Menu};
use super::draft::Record;
use crate::web::browser::location;
use crate::web::language::authored;
use crate::web::storage::LocalStorage;
use crate::web::widgets::icon::icon;
use crate::web::{icons, site};
use quorarium_core::lesson::exercise::links::{exercise_address, lesson_address};
use quorarium_core::lesson::prose::{Inline, LinkTarget, Prose, Text};
use quorarium_core::lesson::{Block, Part};
use quorarium_core::tools::exercise::catalog::EXERCISE_LESSONS;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// An exercise in the menu.
pub struct Entry {
    pub place: Place,
    pub title: String,
}

impl Desk {
    /// The lessons that the menu offers, each with its title and its exercises. A lecturer's lesson stands alone.
    fn lessons(&self) -> Vec<(&str, Vec<Entry>)> {
        if self.place.file.is_some() {
            let parts =
                self.lesson.parts.iter().enumerate().filter(|(_, it)| it.exercise().is_some());
            let entries = parts.map(|(at, part)| Entry {
                place: self.place.with_part(at),
                title: part.title.clone(),
            });
            return vec![(&self.lesson.title, entries.collect())];
        }
        let lessons = EXERCISE_LESSONS.iter().map(|lesson| {
            let entries = lesson.parts.iter().enumerate().map(|(part, title)| Entry {
                place: Place { lesson: lesson.id.to_string(), part, file: None },
                title: title.to_string(),
            });
            (lesson.title, entries.collect())
        });
        lessons.collect()
    }

    /// What comes after this exercise. In a lecturer's lesson, that may be a part without one. An embed is a single exercise.
    pub fn next(&self) -> Option<Entry> {
        let place = self.place.with_part(self.place.part + 1);
        if place.part < self.lesson.own_parts() && !location::is_embed() {
            return Some(Entry { title: self.lesson.parts[place.part].title.clone(), place });
        }
        let all = self.lessons().into_iter().flat_map(|(_, entries)| entries);
        all.skip_while(|entry| entry.place != self.place).nth(1).filter(|_| !location::is_embed())
    }

    fn description(&self) -> impl Iterator<Item = &Prose> {
        self.lesson.parts[self.place.part].blocks.iter().filter_map(|block| match block {
            Block::Prose(prose) => Some(prose),
            _ => None,
        })
    }

    /// True if the description does not fit above the editor, so that it is shown either in full or not at all.
    pub(crate) fn has_long_task(&self) -> bool {
        self.description().count() > 1
    }

    pub(crate) fn task_pane(&self) -> Html {
        let hint = |(number, hint): (usize, &Text)| {
            html! { <p class="clue"><b>{ tr!("Hint {number}:", number) }</b>{ " " }{ self.text(hint) }</p> }
        };
        let (is_long, is_expanded) = (self.has_long_task(), self.screen.is_task_expanded);
        let toggle = match (is_long, is_expanded) {
            (true, true) => tr!("Hide task"),
            (true, false) => tr!("Show task and hints"),
            (false, true) => tr!("Show less"),
            (false, false) => tr!("Show more"),
        };
        html! {
            <section class={classes!("assignment", is_expanded.then_some("expanded"))} aria-label={tr!("Task")}>
                { self.position() }
                if is_long || self.screen.hints > 0 {
                    <button type="button" class="as-link expands" aria-expanded={is_expanded.to_string()} data-do={Command::ExpandTask}>
                        { toggle }
                    </button>
                }
                <h1>{ authored(&self.lesson.lang, self.title().into()) }</h1>
                <div class="statement" hidden={is_long && !is_expanded} tabindex="0" role="group" aria-label={tr!("Description")}>
                    { for self.description().map(|it| self.prose(it)) }
                    <div aria-live="polite">{ for (1..=self.screen.hints).zip(&self.exercise.hints).map(hint) }</div>
                    <p class="offer">{ self.offer() }</p>
                </div>
            </section>
        }
    }

    /// The next hint, or the solution once there are no more.
    fn offer(&self) -> Html {
        let (command, label) = match self.screen.hints {
            shown if shown == self.exercise.hints.len() => {
                (Command::ShowSolution, tr!("Show solution"))
            }
            0 => (Command::Hint, tr!("Show a hint")),
            _ => (Command::Hint, tr!("Show another hint")),
        };
        html! { <button type="button" class="as-link" data-do={command}>{ label }</button> }
    }

    fn position(&self) -> Html {
        let exercises = |parts: &[Part]| parts.iter().filter(|it| it.exercise().is_some()).count();
        let (title, parts) = (&self.lesson.title, &self.lesson.parts);
        let place = match exercises(parts) {
            1 => title.clone(),
            all => tr!(
                "{title}: exercise {number} of {all}",
                title,
                number = exercises(&parts[..=self.place.part]),
                all
            ),
        };
        let tick = self.draft.record().has_passed.then(passed);
        if location::is_embed() {
            return html! { <p class="position">{ place }{ tick }</p> };
        }
        let is_open = self.screen.menu == Some(Menu::Exercises);
        html! {
            <div class="position">
                <button type="button" aria-expanded={is_open.to_string()} data-do={Command::ExerciseMenu}>
                    { place }{ icon(icons::MORE) }
                </button>
                { tick }
                if is_open {
                    <div class="scrim" data-do="close" />
                    <nav class="popup" aria-label={tr!("Exercises")}>
                        { for self.lessons().into_iter().map(|it| self.group(it)) }
                        if location::has_manual() {
                            <p><a href={site::manual("traces.html")} target="_blank" rel="noopener">{ tr!("Debug your own Go Raft") }</a></p>
                        }
                    </nav>
                }
            </div>
        }
    }

    fn group(&self, (title, entries): (&str, Vec<Entry>)) -> Html {
        let entry = |(number, Entry { place, title }): (u32, Entry)| {
            let is_current = place == self.place;
            html! {
                <li>
                    <a href={place.address()} aria-current={is_current.then_some("page")} data-do={is_current.then_some("close")}>
                        <span class="no">{ number }</span><span>{ title }</span>
                        { Record::load(&LocalStorage, &place).has_passed.then(passed) }
                    </a>
                </li>
            }
        };
        let built_in =
            EXERCISE_LESSONS.iter().find(|it| it.title == title && self.place.file.is_none());
        let about = built_in.map(|lesson| html! { <p>{ lesson.about }</p> });
        html! { <><h2>{ title }</h2><ol>{ for (1..).zip(entries).map(entry) }</ol>{ about }</> }
    }

    fn prose(&self, prose: &Prose) -> Html {
        match prose {
            Prose::Paragraph(text) => html! { <p>{ self.text(text) }</p> },
            Prose::Verbatim(lines) => html! { <pre class="mono">{ lines }</pre> },
            Prose::List(is_numbered, items) => {
                let item = |item: &Vec<Prose>| html! { <li>{ for item.iter().map(|it| self.prose(it)) }</li> };
                html! { <@{if *is_numbered { "ol" } else { "ul" }}>{ for items.iter().map(item) }</@> }
            }
        }
    }

    pub fn text(&self, text: &Text) -> Html {
        authored(&self.lesson.lang, self.inlines(text))
    }

    fn inlines(&self, text: &Text) -> Html {
        text.iter().map(|part| self.inline(part)).collect()
    }

    /// Links open in a new tab, so that the learner keeps their run and their test results.
    fn inline(&self, part: &Inline) -> Html {
        let link = |href: String, text| html! { <a {href} target="_blank" rel="noopener">{ self.inlines(text) }</a> };
        match part {
            Inline::Words(words) | Inline::Value(words) => html! { words },
            Inline::Strong(text) => html! { <b>{ self.inlines(text) }</b> },
            Inline::Emphasis(text) => html! { <em>{ self.inlines(text) }</em> },
            Inline::Code(text) => html! { <code class="mono">{ self.inlines(text) }</code> },
            Inline::Link(text, LinkTarget::Lesson(id)) => {
                link(lesson_address(id, &self.place.source()), text)
            }
            Inline::Link(text, LinkTarget::Write(name)) => {
                link(exercise_address(name, &self.lesson, &self.place.source()), text)
            }
            Inline::Link(text, LinkTarget::Find(name)) => {
                link(quorarium_core::tools::find_bug::address(name), text)
            }
            Inline::Link(text, LinkTarget::Web(url)) if url.starts_with("https://") => {
                link(url.clone(), text)
            }
            Inline::Link(text, _) => self.inlines(text),
        }
    }
}

fn passed() -> Html {
    html! { <span class="ticked" title={tr!("Passed")}>{ icon(icons::TICK) }<span class="sr">{ tr!("Passed") }</span></span> }
}
