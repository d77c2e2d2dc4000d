//! Compares two branches side by side, showing the step where they diverge and their first difference.

use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::LabTask;
use crate::web::lab::state::sharing::branch_edits::Compared;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scenario::word::Word;
use quorarium_core::scene::BranchSummary;
use quorarium_core::session::running::branch_name::shown_name;
use quorarium_engine::sim::history::Comparison;
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The maximum number of columns in the strip. More would be too narrow to tell apart.
const PIECES: usize = 200;

/// The choice of two branches, and their comparison.
pub fn compare(state: &LabState) -> Html {
    let branches = &state.run.shown.branches;
    let compared = state.sharing.branches.compared(&state.run);
    let place = |name: &str| branches.iter().position(|branch| branch.name == name);
    let present = branches.iter().position(|branch| branch.is_current).unwrap_or_default();
    let one = compared.and_then(|it| place(&it.one)).unwrap_or_default();
    let other = compared.and_then(|it| place(&it.other)).unwrap_or(present.max(1));
    html! {
        <>
            <h3>{ tr!("Compare") }</h3>
            <form class="two" data-do={LabTask::Compare("{one} {other}".to_string())}>
                { choice("one", tr!("First branch"), branches, one) }
                { choice("other", tr!("Second branch"), branches, other) }
                <button type="submit" class="btn">{ tr!("Compare") }</button>
            </form>
            if let Some(compared) = compared { { found(compared) } }
        </>
    }
}

fn choice(
    name: &'static str,
    says: &'static str,
    branches: &[BranchSummary],
    chosen: usize,
) -> Html {
    html! {
        <label>
            <span>{ says }</span>
            <select {name} class="field">
                { for branches.iter().enumerate().map(|(place, branch)| html! {
                    <option value={place.to_string()} selected={place == chosen}>{ shown_name(&branch.name) }</option>
                }) }
            </select>
        </label>
    }
}

fn found(compared: &Compared) -> Html {
    let comparison = match &compared.found {
        Ok(comparison) => comparison,
        Err(problem) => return html! { <p class="none" role="status">{ problem }</p> },
    };
    let last = comparison.split + comparison.same.len() as u64;
    let says = match &comparison.differs {
        Some(differs) => tr!(
            "The branches split after step {split}. Their states first differ at step {step}.",
            split = comparison.split,
            step = differs.step
        ),
        None if last == comparison.split => {
            tr!(
                "The branches are identical up to step {step}, where one of them ends.",
                step = comparison.split
            )
        }
        None => tr!(
            "The branches split after step {split}, but their states match up to step {last}, where one branch ends.",
            split = comparison.split,
            last
        ),
    };
    html! {
        <>
            <p role="status">{ says }</p>
            { strip(comparison) }
            if let Some(differs) = &comparison.differs {
                <div class="pairs sides">
                    { side(&compared.one, differs.step, &differs.one) }
                    { side(&compared.other, differs.step, &differs.other) }
                </div>
            }
        </>
    }
}

/// Draws one branch's event, with a button that goes to it.
fn side(name: &str, step: u64, line: &TraceLine) -> Html {
    let way = Statement::Switch { name: Word::new(name), at: Some(step) };
    html! {
        <div>
            <b>{ shown_name(name) }</b>
            <p>{ &line.says }</p>
            <p class="dim">{ &line.why }</p>
            <button type="button" class="btn" data-do={format!("do {way}")}>
                { tr!("Go to step {step}", step) }
            </button>
        </div>
    }
}

/// Draws a column for each step or group of steps. A column is filled if the states match and hollow if they differ.
fn strip(comparison: &Comparison) -> Html {
    let same = &comparison.same;
    if same.is_empty() {
        return Html::default();
    }
    let a_piece = same.len().div_ceil(PIECES);
    let pieces: Vec<bool> =
        same.chunks(a_piece).map(|steps| steps.iter().all(|same| *same)).collect();
    let alike = same.iter().filter(|same| **same).count();
    let label = tr!(
        "The two branches are in the same state at {alike} of {all} steps.",
        alike,
        all = same.len()
    );
    // Adjacent columns of the same kind are merged.
    let mut columns = Vec::new();
    let mut from = 0;
    for run in pieces.chunk_by(|one, other| one == other) {
        let class = if run.first() == Some(&true) { "same" } else { "other" };
        columns.push(html! {
            <rect {class} x={from.to_string()} y="0" width={run.len().to_string()} height="12" />
        });
        from += run.len();
    }
    let first = comparison.differs.as_ref().map(|differs| differs.step - comparison.split - 1);
    let mark = first.and_then(|place| usize::try_from(place).ok()).map(|place| {
        let x = format!("{}.5", place / a_piece);
        html! { <path class="first" d={format!("M{x} -4V16")} /> }
    });
    html! {
        <div class="sameness">
            <svg role="img" aria-label={label.clone()} viewBox={format!("0 -4 {from} 20")} preserveAspectRatio="none">
                { for columns }
                { mark.unwrap_or_default() }
            </svg>
            <p class="dim" aria-hidden="true">{ label }</p>
        </div>
    }
}
