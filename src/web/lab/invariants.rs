//! The invariant status shown in the dock.

use crate::language::{lookup, tr};
use crate::session::InvariantStatus;
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

/// Shows how many invariants hold or are violated, and names each violated one with the step of its violation.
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
    let is_named = broken.len() == 1;
    html! {
        <ul class="inv" aria-label={tr!("Invariants")}>
            <li>
                <button type="button" {class} data-do="sheet invariants">
                    { icon(if broken.is_empty() { icon::TICK } else { icon::CROSS }) }<span>{ says }</span>
                </button>
            </li>
            { for broken.into_iter().map(|(line, step)| html! {
                <li>
                    <button type="button" class="i bad" title={lookup(line.says)} data-do={format!("seek {step}")}>
                        if is_named {
                            { tr!("Go to step {step}", step) }
                        } else {
                            { icon(icon::CROSS) }{ tr!("{invariant} violated at step {step}", invariant = line.name, step) }
                        }
                    </button>
                </li>
            }) }
        </ul>
    }
}
