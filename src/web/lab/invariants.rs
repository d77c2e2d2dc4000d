//! The invariant status shown in the dock.

use crate::language::tr;
use crate::session::InvariantStatus;
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

/// Shows how many invariants hold or are violated, with a button that goes to the first violation.
pub fn invariants(lines: &[InvariantStatus]) -> Html {
    let broken: Vec<_> =
        lines.iter().filter_map(|line| Some((line, line.broken.as_ref()?.0))).collect();
    let says = match broken.len() {
        0 if lines.len() == 1 => tr!("1 invariant holds").to_string(),
        0 => tr!("{count} invariants hold", count = lines.len()),
        1 => tr!("{invariant} violated", invariant = broken[0].0.name),
        many => tr!("{many} invariants violated", many),
    };
    let class = if broken.is_empty() { "i" } else { "i bad" };
    let first = broken.iter().map(|(_, step)| *step).min();
    html! {
        <ul class="inv" aria-label={tr!("Invariants")}>
            <li>
                <button type="button" {class} data-do="sheet invariants">
                    { icon(if broken.is_empty() { icon::TICK } else { icon::CROSS }) }<span>{ says }</span>
                </button>
            </li>
            if let Some(step) = first {
                <li>
                    <button type="button" class="i bad" data-do={format!("seek {step}")}>{ tr!("Go to step {step}", step) }</button>
                </li>
            }
        </ul>
    }
}
