//! The list of topics with the student's progress, and the problems that will be asked again.

use super::page::{Command, Practice};
use super::record::GOAL;
use super::visit::{Visit, missed};
use crate::web::icons;
use crate::web::widgets::icon::icon;
use quorarium_core::tools::practice::{Family, Group, families};
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// How many missed problems the list names.
const MISSED_LISTED: usize = 4;

pub fn sidebar(page: &Practice) -> Html {
    let complete = families().filter(|family| page.record.solved(family.id) >= GOAL).count();
    let group = |group: Group| {
        html! {
            <>
                <h3>{ lookup(group.title()) }</h3>
                <ul>{ for group.families().iter().map(|family| topic(page, family)) }</ul>
            </>
        }
    };
    html! {
        <nav id="topics" class="curriculum" aria-label={tr!("Topics")}>
            <div class="listed">
                <h2>{ tr!("Topics") }</h2>
                <p>{ tr!("{complete} of {all} complete. Solve {goal} problems to complete a topic.", complete, all = families().count(), goal = GOAL) }</p>
                { for Group::ALL.map(group) }
            </div>
            <div class="revision">
                { to_ask_again(page) }
                <button type="button" class="btn" data-do={Command::Review}>{ tr!("Start a mixed review") }</button>
            </div>
        </nav>
    }
}

fn topic(page: &Practice, family: &'static Family) -> Html {
    let is_current = family.id == page.visit.family.id;
    html! {
        <li>
            <a href={format!("#/practice/{}", family.id)} aria-current={is_current.then_some("true")}>
                <span>{ lookup(family.title) }</span>{ squares(page.record.solved(family.id)) }
            </a>
        </li>
    }
}

fn squares(solved: usize) -> Html {
    html! {
        <span class="squares" role="img" aria-label={tr!("{solved} of {goal} solved", solved, goal = GOAL)}>
            { for (0..GOAL).map(|square| html! { <i class={(square < solved).then_some("on")} /> }) }
        </span>
    }
}

fn to_ask_again(page: &Practice) -> Html {
    let all: Vec<Visit> = missed(&page.record).collect();
    let item = |visit: &Visit| {
        // A link to the current address would do nothing.
        let again = (visit.id() == page.visit.id()).then(|| String::from(Command::Again));
        html! {
            <li>
                <a href={visit.address()} data-do={again}>
                    <span>{ lookup(visit.family.title) }</span><small>{ format!("#{}", visit.seed) }</small>
                </a>
            </li>
        }
    };
    let summary = match all.len() {
        0 => return Html::default(),
        1 => tr!("1 missed problem to retry").to_string(),
        count => tr!("{count} missed problems to retry", count),
    };
    html! {
        <details class="missed">
            <summary>{ summary }{ icon(icons::MORE) }</summary>
            <ul>{ for all.iter().take(MISSED_LISTED).map(item) }</ul>
            if all.len() > MISSED_LISTED {
                <p>{ tr!("The mixed review asks these and {count} more.", count = all.len() - MISSED_LISTED) }</p>
            }
        </details>
    }
}

/// The button that opens the list where there is no room for it beside the problem.
pub fn menu_button(page: &Practice) -> Html {
    let count = missed(&page.record).count();
    html! {
        <button type="button" class="btn chooser" aria-controls="topics" aria-expanded={page.shows_topics.to_string()} data-do={Command::Topics}>
            { tr!("Topics") }{ squares(page.record.solved(page.visit.family.id)) }
            if count > 0 { <small>{ tr!("{count} to retry", count) }</small> }
            { icon(icons::MORE) }
        </button>
    }
}
