//! The changes that a Byzantine node can make to the selected message.

use crate::web::icons;
use crate::web::widgets::icon::icon;
use quorarium_core::session::Session;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::sim::world::Offer;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// Draws a button for each change. One that the sender cannot make is disabled, with the reason below it.
pub fn menu(session: &Session, message: u64) -> Html {
    let offers = session.world().lies(message);
    let button = |Offer { label, action, refusal }: &Offer| {
        let statement = session.statement_of(action);
        html! {
            <>
                <button type="button" class="act" disabled={refusal.is_some()}
                    data-do={statement.map(|it| format!("do {it}"))}>
                    { icon(icons::MASK) }<span>{ label }</span>
                </button>
                if let Some(reason) = refusal { <p>{ format!("{}.", capitalised(reason)) }</p> }
            </>
        }
    };
    html! {
        if !offers.is_empty() {
            <div class="acts lies" role="group" aria-label={tr!("Change this message")}>
                <h3>{ tr!("Change this message") }</h3>
                { for offers.iter().map(button) }
            </div>
        }
    }
}
