//! A lab's challenges, which stand beside its scenarios. The list is compiled in, so it needs no download.

use crate::web::icons;
use crate::web::storage::progress::load_progress;
use crate::web::widgets::icon::icon;
use quorarium_core::lesson::course::{CHALLENGES, Challenge, Overview};
use quorarium_core::link::lesson_source::LessonSource;
use quorarium_core::text::language::ENGLISH;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// Puts the protocol's overview and its challenges around the list of scenarios.
pub fn with_challenges(protocol: &str, scenarios: Html) -> Html {
    html! {
        <>
            if let Some(overview) = Overview::of_protocol(protocol) {
                <p class="newcomer">
                    { tr!("New to {protocol}?", protocol = overview.protocol) }{ " " }
                    <a href={overview.address()} data-do="close">{ lookup(overview.title()) }</a>
                </p>
            }
            <div class="things-to-try">
                <section class="ladder">
                    { heading(tr!("Challenges"), tr!("You make the moves")) }
                    { ladder(protocol) }
                </section>
                <section>{ heading(tr!("Scenarios"), tr!("Watch them, and then change them")) }{ scenarios }</section>
            </div>
        </>
    }
}

fn heading(title: &'static str, about: &'static str) -> Html {
    html! { <h3>{ title }{ " " }<span class="dim">{ about }</span></h3> }
}

/// Lists the challenges in order, and points out the first unsolved one.
fn ladder(protocol: &str) -> Html {
    let progress = load_progress(&LessonSource::Ours(String::new()));
    let is_solved = |challenge: &Challenge| progress.has(challenge.lesson, challenge.part - 1);
    let challenges = CHALLENGES.iter().filter(|challenge| challenge.protocol == protocol);
    let next = challenges.clone().find(|challenge| !is_solved(challenge));

    let item = |challenge: &Challenge| {
        html! {
            <li>
                <a href={challenge.address()} class={(next == Some(challenge)).then_some("up-next")} data-do="close">
                    if is_solved(challenge) {
                        <i class="solved" role="img" aria-label={tr!("Solved")}>{ icon(icons::TICK) }</i>
                    } else {
                        <i aria-hidden="true">{ challenge.part }</i>
                    }
                    <b lang={ENGLISH}>{ challenge.title }</b>
                    if challenge.rule_off.is_some() { <span>{ tr!("One rule is off") }</span> }
                </a>
            </li>
        }
    };
    html! { <ol class="links">{ for challenges.map(item) }</ol> }
}
