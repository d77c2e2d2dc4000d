//! What surrounds the parts: the reminder above a problem that is asked again, and the score and the buttons below.

use super::page::{Command, Place, Practice, minute, planner};
use super::record::{GOAL, Outcome};
use crate::web::icons;
use crate::web::widgets::icon::icon;
use quorarium_core::lesson::course::lessons;
use quorarium_core::tools::practice::problem::Problem;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// Tells the student that the problem is not new.
pub fn reminder(page: &Practice) -> Html {
    let id = page.visit.id();
    let text = match page.record.missed().any(|it| *it == id) {
        _ if page.attempt.is_revealed => return Html::default(),
        _ if !page.record.counts(&id, minute()) => tr!(
            "You have just seen the answer to this problem, so solving it now won't count. Try two other problems first."
        ),
        true => tr!("You missed this problem earlier. Try it again."),
        false => return Html::default(),
    };
    html! { <p class="reminder">{ icon(icons::RESET) }{ text }</p> }
}

pub fn footer(page: &Practice, problem: &Problem, place: Place) -> Html {
    let (is_revealed, is_page) = (page.attempt.is_revealed, place == Place::Page);
    html! {
        <>
            if place != Place::Slide {
                <div class="outcome">
                    if is_revealed { <h2 class="score" tabindex="-1">{ score(page, problem) }</h2> }
                    <p role="status">{ page.status }</p>
                    <div class="onward">
                        if is_page { <button type="button" class="btn lg" data-do={Command::CopyLink}>{ tr!("Copy link") }</button> }
                        { buttons(page) }
                    </div>
                </div>
            }
            <div class="summing">
                if is_revealed && is_page { { progress(page) } }
                if is_revealed { <p>{ &problem.takeaway }</p> }
                if is_revealed && is_page {
                    <button type="button" class="btn" data-do={Command::Ask}>{ icon(icons::FORK) }{ tr!("Ask “Can this happen?” about this cluster") }</button>
                }
                if place != Place::Slide { { lesson_link(page) } }
            </div>
        </>
    }
}

fn score(page: &Practice, problem: &Problem) -> String {
    let all = problem.parts.len();
    match all - page.attempt.mistakes(problem).len() {
        _ if page.attempt.first_blank().is_some() => tr!("These are the answers.").to_string(),
        1 if all == 1 => tr!("You got it right.").to_string(),
        0 if all == 1 => tr!("That is not the right answer.").to_string(),
        right => tr!("You got {right} of {all} right.", right, all),
    }
}

/// What the answer means for the student's progress, and where to go from here.
fn progress(page: &Practice) -> Html {
    let (family, planner) = (page.visit.family, planner(&page.record));
    let solved = page.record.solved(family.id);
    let count = || match solved >= GOAL {
        true => tr!("This topic is complete.").to_string(),
        false => {
            tr!("You have solved {solved} of {goal} problems in this topic.", solved, goal = GOAL)
        }
    };
    let is_missed = page.record.missed().any(|id| *id == page.visit.id());
    let says = match page.outcome {
        Some(Outcome::Solved) => count(),
        Some(Outcome::Recovered) => {
            format!("{} {}", tr!("This problem is off your retry list."), count())
        }
        Some(Outcome::Repeated) => tr!("You had already solved this problem.").to_string(),
        Some(Outcome::TooSoon) => {
            tr!("This attempt doesn't count, because you had just seen the answer.").to_string()
        }
        _ if is_missed => {
            tr!("This problem will come back after you have tried two others.").to_string()
        }
        _ => return Html::default(),
    };
    let next = match (planner.due(), planner.next_topic(family)) {
        _ if page.visit.is_review => None,
        (Some(due), _) => Some((due.address(), tr!("Retry a missed problem").to_string())),
        (None, Some(next)) if solved >= GOAL => Some((
            format!("#/practice/{}", next.id),
            tr!("Next topic: {title}", title = lookup(next.title)),
        )),
        _ => None,
    };
    html! {
        <p class="progress">
            { says }
            if let Some((href, label)) = next { { " " }<a {href}>{ label }</a> }
        </p>
    }
}

fn lesson_link(page: &Practice) -> Option<Html> {
    let (number, lesson) =
        (1..).zip(lessons()).find(|(_, it)| it.id == page.visit.family.lesson)?;
    let (number, title): (usize, _) = (number, lookup(lesson.title));
    Some(html! {
        <a class="lesson" href={format!("#/learn/{}", lesson.id)}>{ tr!("Review lesson {number}, “{title}”", number, title) }</a>
    })
}

/// Check, or the way to the next problem once the answers are shown.
fn buttons(page: &Practice) -> Html {
    let (command, data, label) = match page.visit.is_review {
        true => (Command::Review, icons::ONWARD, tr!("Next problem")),
        false => (Command::Another, icons::RESET, tr!("Another like this")),
    };
    match page.attempt.is_revealed {
        true => {
            html! { <button type="button" class="btn lg pri" data-do={command}>{ icon(data) }{ label }</button> }
        }
        false => {
            html! { <button type="submit" class="btn lg pri">{ icon(icons::TICK) }{ tr!("Check") }</button> }
        }
    }
}
