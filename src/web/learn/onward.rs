//! Draws the card that leads a reader back into a course.

use super::course::OURS;
use super::storage;
use crate::web::icons;
use crate::web::storage::progress;
use crate::web::widgets::icon::icon;
use quorarium_core::lesson::course::listed;
use quorarium_core::lesson::path::LearningPath;
use quorarium_core::lesson::progress::onward::Onward;
use quorarium_core::link::lesson_source::LessonSource;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// Draws the start page's card for the built-in course, or nothing if there is no lesson to continue.
pub fn continue_card() -> Html {
    let (lessons, paths) = (listed(), LearningPath::built_in());
    let last = storage::load_last_part(&OURS);
    let onward =
        Onward::in_course(&lessons, &paths, &progress::load_progress(&OURS), last.as_ref());

    onward.map(|it| card(&OURS, &it, "btn")).unwrap_or_default()
}

/// Draws the card with Continue. `class` is that of its button.
pub(super) fn card(course: &LessonSource, onward: &Onward, class: &'static str) -> Html {
    let place = match onward.part {
        0 if !onward.is_resumed => tr!("Next lesson").to_string(),
        part if part >= onward.lesson.parts => tr!("Review").to_string(),
        part => tr!("Part {part} of {all}", part = part + 1, all = onward.lesson.parts),
    };
    let detail = match onward.path {
        Some(path) => tr!("{place}, on your path “{path}”", place, path = lookup(&path.title)),
        None => place,
    };

    offer([lookup(&onward.lesson.title), &detail, tr!("Continue")], onward.address(course), class)
}

/// Draws a card from its title, the line below that, and the label of its button.
pub(super) fn offer([title, detail, label]: [&str; 3], href: String, class: &'static str) -> Html {
    html! {
        <div class="continue">
            <p id="continued"><b>{ title }</b>{ " " }<span>{ detail }</span></p>
            <a {class} {href} aria-describedby="continued">{ label }{ icon(icons::ONWARD) }</a>
        </div>
    }
}
