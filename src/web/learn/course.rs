//! The full list of lessons with the glossary and the reader's progress.

use super::storage;
use crate::language::{lookup, tr};
use crate::lesson::course::{
    ABOUT, COURSE, CoursePart, Entry, Listed, Outline, TERMS, headword, lessons,
};
use crate::lesson::progress::Progress;
use crate::link::lesson_source::LessonSource;
use crate::link::route::GLOSSARY;
use crate::web::browser;
use crate::web::widgets::icon::{self, icon};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Draws the link to the reader's next lesson.
pub fn continue_link() -> Html {
    let progress = storage::load_progress();
    let (address, says) = match present(&progress) {
        Some(entry) if progress == Progress::default() => {
            let all = lessons().count();
            (address(entry, &progress), tr!("Start lesson 1 of {all}", all))
        }
        Some(entry) => {
            (address(entry, &progress), tr!("Continue: {title}", title = lookup(entry.title)))
        }
        None => ("#/learn".to_string(), tr!("All lessons").to_string()),
    };
    html! { <a class="btn lg" href={address}>{ says }</a> }
}

/// Returns the CSS class, icon and screen reader text for a lesson's progress.
pub(super) fn sign(
    entry: &Entry,
    progress: &Progress,
    present: Option<&Entry>,
) -> (&'static str, Html, &'static str) {
    match (is_done(entry, progress), present == Some(entry)) {
        (true, _) => ("done", icon(icon::TICK), tr!(", done")),
        (false, true) => ("now", Html::default(), tr!(", next")),
        (false, false) => ("", Html::default(), ""),
    }
}

pub(super) fn is_done(entry: &Entry, progress: &Progress) -> bool {
    progress.count(entry.id) >= usize::from(entry.parts)
}

/// The first lesson that the reader has not completed.
pub(super) fn present(progress: &Progress) -> Option<&'static Entry> {
    lessons().find(|entry| !is_done(entry, progress))
}

/// The URL of a lesson's first incomplete part. Part 1 gets the lesson's own URL, so that review questions come first.
pub(super) fn address(entry: &Entry, progress: &Progress) -> String {
    let parts = usize::from(entry.parts);
    match (0..parts).find(|part| !progress.has(entry.id, *part)) {
        None | Some(0) => format!("#/learn/{}", entry.id),
        Some(part) => format!("#/learn/{}/{}", entry.id, part + 1),
    }
}

/// The page of all lessons.
#[function_component]
pub fn List() -> Html {
    let progress = use_state(storage::load_progress);
    let said = use_state(|| "");
    use_effect_with((), |()| {
        if browser::location::fragment().starts_with(GLOSSARY) {
            browser::find("#terms").inspect(|heading| heading.scroll_into_view());
        }
    });
    let take = {
        let (progress, said) = (progress.clone(), said.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let field =
                browser::find("#code").and_then(|it| it.dyn_into::<HtmlInputElement>().ok());
            let code = field.map(|field| field.value()).unwrap_or_default();
            match code.parse::<Progress>() {
                Ok(other) => {
                    storage::save_progress(&other);
                    progress.set(storage::load_progress());
                    said.set(tr!("Progress imported."));
                }
                Err(problem) => said.set(problem),
            }
        })
    };
    let present = present(&progress);
    let lesson = |(entry, (number, about)): (&Entry, (usize, &&'static str))| {
        let (class, dot, says) = sign(entry, &progress, present);
        let count = progress.count(entry.id).min(usize::from(entry.parts));
        html! {
            <li {class}>
                <span class="dot">{ dot }</span>
                <div>
                    <a class="name" href={address(entry, &progress)}>
                        { format!("{number}. {}", lookup(entry.title)) }<span class="sr">{ says }</span>
                    </a>
                    <p>{ with_code(lookup(about)) }</p>
                    <p class="dim">
                        { tr!("{minutes} minutes, {count} of {parts} parts completed", minutes = entry.minutes, count, parts = entry.parts) }
                    </p>
                </div>
            </li>
        }
    };
    let mut glossary = TERMS.to_vec();
    glossary.sort_by_key(|(name, _)| name.to_lowercase());
    let mut abouts = (1..).zip(ABOUT);
    let part = |part: &CoursePart| {
        html! {
            <section aria-label={lookup(part.title)}>
                <h2>{ lookup(part.title) }<span class="dim">{ lookup(part.says) }</span></h2>
                <ol class="lessons">{ for part.lessons.iter().zip(abouts.by_ref()).map(lesson) }</ol>
            </section>
        }
    };
    html! {
        <div class="home learnlist">
            <div>
                <h1>{ tr!("Lessons") }</h1>
                <p class="mid">
                    { tr!("Each lesson runs a live cluster next to its text. You predict what the nodes will do, and then run the cluster to find out. You can start with any lesson.") }
                    // index.html has this link only if the static pages are next to it.
                    if browser::find("link[rel=index]").is_some() {
                        { " " }<a class="web" href="./learn/">{ tr!("Read or print the lessons as plain pages") }</a>
                    }
                </p>
            </div>
            { for COURSE.iter().map(part) }
            <section aria-labelledby="terms">
                <h2 id="terms">{ tr!("Glossary") }</h2>
                <dl class="terms">
                    { for glossary.iter().map(|(name, says)| html! {
                        <><dt>{ headword(lookup(name)) }</dt><dd>{ lookup(says) }</dd></>
                    }) }
                </dl>
            </section>
            <section aria-labelledby="progress">
                <h2 id="progress">{ tr!("Your progress") }</h2>
                <p class="mid">{ tr!("Your progress is stored only in this browser. To continue in another browser, copy this code.") }</p>
                <label class="coderow">
                    <span>{ tr!("Your progress code") }</span>
                    <input class="field mono" readonly=true value={progress.to_string()} />
                </label>
                <form class="coderow" onsubmit={take}>
                    <label for="code">{ tr!("Code from another browser") }</label>
                    <input id="code" class="field mono" placeholder="1~quorums.1.2" />
                    <button type="submit" class="btn">{ tr!("Import progress") }</button>
                    <span role="status" class="mid">{ *said }</span>
                </form>
            </section>
        </div>
    }
}

/// Draws a built-in lesson's description, in which backticks enclose code.
fn with_code(text: &str) -> Html {
    let piece = |(place, piece): (usize, &str)| match place % 2 {
        0 => html! { piece },
        _ => html! { <code class="mono">{ piece }</code> },
    };
    text.split('`').enumerate().map(piece).collect()
}

/// Draws the lesson list of a third-party course.
pub fn outline(folder: &str, outline: &Outline) -> Html {
    let progress = storage::load_progress();
    let lesson = |(number, it): (usize, &Listed)| {
        let count = progress.count(&it.id).min(it.parts);
        let address =
            LessonSource::InCourse(folder.to_string(), it.id.clone()).in_course(Some(&it.id));
        html! {
            <li class={(count == it.parts).then_some("done")}>
                <span class="dot">if count == it.parts { { icon(icon::TICK) } }</span>
                <div>
                    <a class="name" href={address} lang={it.lang.clone()}>{ format!("{number}. {}", it.title) }</a>
                    <p lang={it.lang.clone()}>{ &it.about }</p>
                    <p class="dim">{ tr!("{minutes} minutes, {count} of {parts} parts completed", minutes = it.minutes, count, parts = it.parts) }</p>
                </div>
            </li>
        }
    };
    html! {
        <div class="home learnlist">
            <div><h1 lang={outline.lessons.first().map(|it| it.lang.clone())}>{ &outline.title }</h1></div>
            <section><ol class="lessons">{ for (1..).zip(&outline.lessons).map(lesson) }</ol></section>
        </div>
    }
}
