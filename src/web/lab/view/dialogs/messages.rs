//! The list of messages in flight. With manual delivery, there can be more of them than the picture has room to label.

use crate::web::lab::state::LabState;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scene::MessageScene;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// Lists each message with buttons to deliver it, to drop it and, if its sender is Byzantine, to change it.
pub fn messages(state: &LabState) -> Html {
    let scene = &state.run.shown.scene;
    let can_change = |number| !state.run.session().world().lies(number).is_empty();
    let row = |MessageScene { number, kind, from, to, summary, epoch, .. }: &MessageScene| {
        // Two messages may differ only in their term or epoch.
        let letter = Some(scene.vocabulary.letter).filter(|it| !it.is_empty() && epoch.number > 0);
        let badge = letter.map(|letter| format!("{letter}{} ", epoch.number));
        let (from, to) = (scene.name_of(from), scene.name_of(to));
        html! {
            <li>
                <button type="button" class="btn offer" data-do={format!("do deliver #{number}")}>
                    <span>{ tr!("Deliver {kind} {from} → {to}", kind, from, to) }</span>{ " " }
                    <span class="dim">{ badge }{ summary }</span>
                </button>
                if can_change(*number) {
                    <button type="button" class="btn quiet" data-do={format!("open {}", Target::Message(*number))}>
                        { tr!("Change") }<span class="sr">{ format!(" {kind} {from} → {to}") }</span>
                    </button>
                }
                <button type="button" class="btn quiet" data-do={format!("do drop #{number}")}>
                    { tr!("Drop") }<span class="sr">{ format!(" {kind} {from} → {to}") }</span>
                </button>
            </li>
        }
    };
    match scene.messages.is_empty() {
        true => html! { <p class="mid">{ tr!("No messages are in flight.") }</p> },
        false => html! { <ul class="offers">{ for scene.messages.iter().map(row) }</ul> },
    }
}
