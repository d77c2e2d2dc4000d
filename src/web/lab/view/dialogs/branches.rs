//! The Branches sheet, where the reader can switch, rename, delete and compare branches.

use super::compare::compare;
use crate::web::icons;
use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::LabTask;
use crate::web::player::header;
use crate::web::widgets::field::Field;
use crate::web::widgets::memo::memo;
use quorarium_core::scene::BranchSummary;
use quorarium_core::session::running::branch_name::shown_name;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// Draws the list of branches, the form for a new branch, and the comparison.
pub fn branches(state: &LabState) -> Html {
    let branches = &state.run.shown.branches;
    let step = state.run.step();
    html! {
        <>
            if let Some(name) = &state.sharing.branches.deleted {
                <p class="undo" role="status">
                    <span>{ tr!("\"{name}\" was deleted.", name) }</span>
                    <button type="button" class="btn" data-do={LabTask::UndoDelete}>{ tr!("Undo") }</button>
                </p>
            }
            if !state.refusal.is_empty() { <p class="none" role="status">{ &state.refusal }</p> }
            <ul class="lines">{ for branches.iter().enumerate().map(|(place, branch)| line(state, place, branch)) }</ul>
            <form class="one" data-do={LabTask::Branch("{name}".to_string())}>
                <label>
                    <span>{ tr!("New branch at step {step}", step) }</span>
                    { memo(Field { name: Some("name"), value: free_name(branches, step), ..Field::default() }) }
                </label>
                <button type="submit" class="btn">{ tr!("Create branch") }</button>
            </form>
            if branches.len() > 1 { { compare(state) } }
        </>
    }
}

fn line(state: &LabState, place: usize, branch: &BranchSummary) -> Html {
    let name = &branch.name;
    if state.sharing.branches.renaming == Some(place) {
        return html! {
            <li>
                <form class="one" data-do={LabTask::Rename(place, "{name}".to_string())}>
                    <label>
                        <span>{ tr!("New name") }</span>
                        { memo(Field { name: Some("name"), value: name.clone(), ..Field::default() }) }
                    </label>
                    <button type="submit" class="btn pri">{ tr!("Rename") }</button>
                </form>
            </li>
        };
    }
    let left = match &branch.parent {
        Some((parent, at)) => {
            tr!(
                "branched from \"{parent}\" at step {at}, ends at step {last}",
                parent = shown_name(parent),
                at,
                last = branch.last_step
            )
        }
        None => tr!("ends at step {last}", last = branch.last_step),
    };
    let tool = |verb: &str, data, task: LabTask| {
        header::tool(data, &format!("{verb} \"{name}\""), &String::from(task))
    };
    html! {
        <li class={if branch.is_current { "on" } else { "" }}>
            <button
                type="button"
                class="go"
                aria-current={branch.is_current.then_some("true")}
                data-do={format!("do {}", branch.switch_near(state.run.step()))}
            >
                <b>{ shown_name(name) }</b>
                <span class="dim">{ left }</span>
            </button>
            if branch.parent.is_some() {
                { tool(tr!("Rename"), icons::PEN, LabTask::StartRenaming(place.to_string())) }
                { tool(tr!("Delete"), icons::WIPE, LabTask::Delete(place)) }
            }
        </li>
    }
}

/// Returns a name such as `from step 12`, with a number appended if that name is taken.
fn free_name(branches: &[BranchSummary], step: u64) -> String {
    let usual = format!("from step {step}");
    let mut name = usual.clone();
    let mut number = 1;
    while branches.iter().any(|branch| branch.name == name) {
        number += 1;
        name = format!("{usual}, {number}");
    }
    name
}
