//! Lists the causal past of the current event, which is everything that its node could know.

use crate::web::widgets::memo::Memo;
use quorarium_engine::translation::tr;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct PastPanel {
    /// The name of the node where the event happened.
    pub node: String,
    /// The event's step.
    pub step: u64,
    /// The color of the node's term, ballot or epoch after the event.
    pub hue: String,
    /// The step, color and description of the most recent events in the causal past, newest first.
    pub known: Vec<(u64, String, String)>,
    /// The number of older events that are not listed.
    pub earlier: usize,
    /// The latest event on another node that is not in the causal past.
    pub unknown: Option<(u64, String)>,
}

impl Memo for PastPanel {
    fn draw(&self) -> Html {
        let node = &self.node;
        html! {
            <section class="past" aria-label={tr!("Causal past")}>
                <div class="ph">
                    <h2>{ tr!("What {node} could know", node) }</h2>
                    <span class="grow" />
                    <span class={format!("pill tb {}", self.hue)}>
                        { tr!("step {step}", step = self.step) }
                    </span>
                </div>
                <div class="chainbox" tabindex="0" role="region" aria-label={tr!("What {node} could know", node)}>
                    <p class="mid">{ self.lead() }</p>
                    <ol class="chain">
                        { for self.known.iter().map(|(step, hue, says)| html! {
                            <li class={hue.clone()}>
                                <button type="button" data-do={format!("seek {step}")}>
                                    <span class="no">{ step }</span>
                                    <span>{ says }</span>
                                </button>
                            </li>
                        }) }
                        if self.earlier > 0 {
                            <li class="more">{ tr!("and {events}", events = earlier(self.earlier)) }</li>
                        }
                    </ol>
                    if let Some((step, says)) = &self.unknown {
                        <p class="note">
                            { tr!("Step {step} is ", step) }<b>{ tr!("not") }</b>
                            { tr!(" in this list: {says} No information about that step had reached {node}.", says, node) }
                        </p>
                    }
                </div>
            </section>
        }
    }
}

impl PastPanel {
    fn lead(&self) -> String {
        if self.known.is_empty() {
            return tr!(
                "Before step {step}, {node} could not have known about any event.",
                step = self.step,
                node = self.node
            );
        }
        tr!(
            "These are the only events that you can reach by following the arrows backward from step {step}. \
             Other events happened too, but {node} cannot know about them.",
            step = self.step,
            node = self.node
        )
    }
}

fn earlier(count: usize) -> String {
    if count == 1 {
        tr!("one earlier event").to_string()
    } else {
        tr!("{count} earlier events", count)
    }
}
