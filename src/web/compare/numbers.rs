//! The Numbers view, a table of each command's cost in each run.

use quorarium_core::session::past::cost::Cost;
use quorarium_core::tools::compare::report::{MEASURES, spread, verdict};
use quorarium_core::tools::compare::{Comparison, Run, transaction};
use quorarium_engine::protocol::command::written;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// The whole table, with a sentence about what is counted.
pub fn numbers(comparison: &Comparison) -> Html {
    let runs = &comparison.runs;
    let commands = runs.iter().map(|run| run.costs.len()).max().unwrap_or_default();
    html! {
        <div class="numbers" tabindex="0" role="region" aria-label={tr!("Numbers")}>
            <table>
                <thead>
                    <tr>
                        <td />
                        { for runs.iter().map(|run| html! { <th scope="col">{ &run.title }</th> }) }
                    </tr>
                </thead>
                { for (0..commands).map(|place| command(runs, place)) }
                <tbody>
                    <tr class="head"><th scope="rowgroup" colspan={(runs.len() + 1).to_string()}>{ tr!("Entire run") }</th></tr>
                    { row(tr!("messages between nodes"), runs, |run| html! { { run.sent } }) }
                    { for transaction::measures(runs).iter().map(|(name, value)| row(name, runs, |run| html! { { value(run) } })) }
                    if let Some(watched) = comparison.question().filter(|_| runs.iter().any(|run| run.fate.is_some())) {
                        { row(&tr!("{watched} stored on a majority", watched), runs, |run| html! { if run.fate.is_some() { { spread(run) } } }) }
                        { row(&watched, runs, |run| html! { { verdict(run).unwrap_or_default() } }) }
                    }
                </tbody>
            </table>
            if commands > 0 {
                <p class="dim">
                    { tr!("For each command, the table counts the messages that the nodes exchanged before the client got its reply. The count includes \
                   late acknowledgments from slower nodes. Messages that a node sends after replying to the client are counted separately. Round trips are counted along the chain of messages \
                   that the command had to wait for, and two messages make one round trip. \"Shared\" means that the command was sent together with other commands, so its messages cannot be counted separately.") }
                </p>
            }
        </div>
    }
}

fn command(runs: &[Run], place: usize) -> Html {
    let cost = |run: &Run| run.costs.get(place).cloned();
    let name = runs.iter().find_map(cost).map(|cost| cost.command).unwrap_or_default();
    html! {
        <tbody>
            <tr class="head">
                <th scope="rowgroup" class="mono" colspan={(runs.len() + 1).to_string()}>{ written(&name) }</th>
            </tr>
            { for MEASURES.iter().enumerate().map(|(at, (name, value))| {
                row(name, runs, |run| cost(run).map_or_else(Html::default, |cost| html! {
                    <>
                        { value(&cost) }
                        if at == 0 && cost.is_alone { { kinds(&cost) } }
                    </>
                }))
            }) }
        </tbody>
    }
}

fn row(name: &str, runs: &[Run], cell: impl Fn(&Run) -> Html) -> Html {
    html! {
        <tr>
            <th scope="row">{ lookup(name) }</th>
            { for runs.iter().map(|run| html! { <td>{ cell(run) }</td> }) }
        </tr>
    }
}

/// The number of messages of each type: `4 Accept, 4 Accepted`.
fn kinds(cost: &Cost) -> Html {
    let last = cost.messages.len().saturating_sub(1);
    let kind = |(place, (kind, count)): (usize, &(&'static str, usize))| {
        let comma = if place < last { ", " } else { "" };
        html! { <><span>{ format!("{count} {kind}") }</span>{ comma }</> }
    };
    html! { <span class="dim">{ " " }{ for cost.messages.iter().enumerate().map(kind) }</span> }
}
