//! The space-time view: the legend, the choice of step spacing, the diagram, and the lanes of the whole run.

use crate::web::lab::state::view_options::Spacing;
use crate::web::widgets::buttons::segment;
use crate::web::widgets::memo::memo;
use crate::web::widgets::svg::Picture;
use quorarium_core::language::{lookup, msg, tr};
use yew::prelude::*;

/// The legend's symbols. Each has an SVG path in a 26 by 14 box, a CSS class and a label.
const SIGNS: [(&str, &str, &str); 6] = [
    ("M1 7H18M18 3.500l7 3.500-7 3.500z", "sign head", msg!("request")),
    ("M1 7h4m4 0h4m4 0h1M18 3.500l7 3.500-7 3.500z", "sign head", msg!("reply")),
    ("M8 2l10 10m0-10L8 12", "sign", msg!("lost")),
    ("M13 2l6 11H7z", "sign full", msg!("timer")),
    ("M7 1h12v12H7z", "sign full", msg!("client")),
    ("M13 0a7 7 0 1 0 .1 0zM9.500 7l2.500 2.700 4.500-5.200", "sign tick", msg!("commit")),
];

/// Draws the view below the step's description. `room` is used to measure the space for the diagram.
pub fn space_time(
    diagram: Picture,
    lanes: Option<Picture>,
    spacing: Spacing,
    room: &NodeRef,
    words: Html,
) -> Html {
    html! {
        <section class="viewbox" aria-label={tr!("Space-time")}>
            { words }
            <div class="viewbar">
                <ul class="signs" aria-label={tr!("Legend")}>
                    { for SIGNS.iter().map(|(data, class, word)| html! {
                        <li>
                            <svg class={*class} width="26" height="14" viewBox="0 0 26 14" aria-hidden="true">
                                <path d={*data} />
                            </svg>
                            { lookup(word) }
                        </li>
                    }) }
                </ul>
                <span class="grow" />
                <div class="seg" role="group" aria-label={tr!("Step spacing")}>
                    { for Spacing::ALL.iter().map(|known| choice(*known, spacing)) }
                </div>
            </div>
            <div class="weave" ref={room.clone()}>{ memo(diagram) }</div>
            <div class="run-lanes" tabindex="0">{ lanes.map(memo).unwrap_or_default() }</div>
        </section>
    }
}

fn choice(spacing: Spacing, present: Spacing) -> Html {
    let name = match spacing {
        Spacing::Time => tr!("Time"),
        Spacing::Steps => tr!("Steps"),
    };
    segment(name, spacing == present, Some(format!("spacing {}", spacing.name())))
}
