//! The invariants: each with its text, and with the state that broke it.

use crate::session::InvariantStatus;
use crate::web::lab::state::LabState;
use yew::prelude::*;

/// The list, in the paper's order.
pub fn invariants(state: &LabState) -> Html {
    html! {
        <>
            <p class="mid">{ "The simulator checks these invariants after every step." }</p>
            <dl class="checks">{ for state.run.shown.invariants.iter().map(line) }</dl>
        </>
    }
}

fn line(line: &InvariantStatus) -> Html {
    html! {
        <div>
            <dt>
                { line.name }
                if line.broken.is_none() { <span class="good">{ "holds" }</span> }
            </dt>
            <dd>{ line.says }{ " " }<span class="cite">{ line.section }</span></dd>
            if let Some((step, seen)) = &line.broken {
                <dd class="bad">
                    { format!("Violated: {seen}. ") }
                    <button type="button" class="btn" data-do={format!("seek {step}")}>{ format!("Go to step {step}") }</button>
                </dd>
            }
        </div>
    }
}
