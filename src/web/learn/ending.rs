//! Draws the ending of a path: what the reader has learned, and what to do with it.

use crate::web::browser;
use quorarium_core::lesson::path::guide::{Guide, Suggestion, Target};
use quorarium_core::link::lesson_source::{LessonSource, along};
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// Draws those parts of the ending that the path has. `course` is any lesson of its course.
pub(super) fn ending(course: &LessonSource, guide: &Guide, is_reached: bool) -> Html {
    let outcome = |it: &String| html! { <li>{ lookup(it) }</li> };
    let suggested = |all: &[Suggestion]| all.iter().map(|it| suggestion(course, it)).collect();
    let learned =
        if is_reached { tr!("What you can now do") } else { tr!("What you will be able to do") };
    let parts: [(_, _, Vec<Html>); 4] = [
        (learned, "outcomes", guide.outcomes.iter().map(outcome).collect()),
        (tr!("Practice problems"), "paths", suggested(&guide.practice)),
        (tr!("What this path skips"), "suggestions", suggested(&guide.skipped)),
        (tr!("Where to go next"), "suggestions", suggested(&guide.next)),
    ];
    let part = |(title, class, items): (&str, &'static str, Vec<Html>)| {
        html! { <section class="ending"><h2>{ title }</h2><ul {class}>{ for items }</ul></section> }
    };
    let parts = parts.into_iter().filter(|(.., items)| !items.is_empty());
    html! { <>{ for parts.map(part) }if is_reached { <FocusTitle /> }</> }
}

/// Moves the focus to the page's title, because the Next button that led here is gone.
#[function_component]
fn FocusTitle() -> Html {
    use_effect_with((), |()| {
        if let Some(title) = browser::find("main h1").filter(|_| browser::has_lost_focus()) {
            let _ = title.set_attribute("tabindex", "-1");
            browser::focus("main h1");
        }
    });
    Html::default()
}

fn suggestion(course: &LessonSource, Suggestion { target, title, about }: &Suggestion) -> Html {
    let href = match target {
        Target::Lesson(id) => Some(course.in_course(Some(id))),
        Target::Path(id) => Some(along(course.in_course(None), Some(id))),
        Target::Link(address)
            if address.starts_with("./") && !crate::web::browser::location::has_manual() =>
        {
            return Html::default();
        }
        // A compiled file may not have come from our compiler.
        Target::Link(address) => Target::is_allowed(address).then(|| address.clone()),
    };
    html! { <li><a {href}><b>{ lookup(title) }</b><span class="mid">{ lookup(about) }</span></a></li> }
}
