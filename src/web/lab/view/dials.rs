//! Draws the dials in the last line of the picture. A dial acts when it is released, and until then only its label follows the thumb.

use crate::web::action::UiAction;
use crate::web::dom_events;
use crate::web::lab::state::LabState;
use crate::web::widgets::memo::{Memo, memo};
use quorarium_engine::protocol::dials::{Dial, Reading};
use quorarium_engine::translation::lookup;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The dial that the reader is holding, and the position of its thumb.
pub type Grip = (&'static Dial, usize);

/// The listeners of all dials.
#[derive(PartialEq)]
pub struct Listeners {
    pub hold: Callback<Grip>,
    pub act: Callback<UiAction>,
}

/// Draws the dials. They get a line of their own if they are `apart`, and otherwise share that of the key.
pub fn view(state: &LabState, grip: Option<Grip>, listeners: &Rc<Listeners>, apart: bool) -> Html {
    let settings = state.run.session().world().settings();
    let control = |dial: &'static Dial| {
        let mut reading = dial.read(settings)?;
        if let Some((_, position)) = grip.filter(|(held, _)| *held == dial) {
            let (label, _) = dial.positions.get(position)?;
            (reading.position, reading.label) = (position, label.to_string());
            reading.is_default = position == reading.home;
        }
        Some(memo(Control { dial, name: lookup(dial.name), reading, listeners: listeners.clone() }))
    };

    html! {
        <div class={classes!("dials", apart.then_some("apart"))}>
            <div>{ for state.dials().iter().filter_map(control) }</div>
        </div>
    }
}

#[derive(PartialEq)]
struct Control {
    dial: &'static Dial,
    name: &'static str,
    reading: Reading,
    listeners: Rc<Listeners>,
}

impl Memo for Control {
    fn draw(&self) -> Html {
        let Control { dial, name, reading, .. } = self;
        let input = match dial.is_switch() {
            true => html! {
                <input type="checkbox" role="switch" aria-label={*name} checked={reading.position > 0}
                    data-do={format!("do set {} {{}}", dial.options[0])} />
            },
            false => self.slider(),
        };

        html! {
            <label class={classes!("dial", (!reading.is_default).then_some("turned"))}>
                <span>{ *name }</span>
                { input }
                <b aria-hidden="true"><span>{ lookup(&reading.label).to_string() }</span></b>
            </label>
        }
    }
}

impl Control {
    fn slider(&self) -> Html {
        let (dial, reading) = (self.dial, &self.reading);
        let [for_input, for_change] = [(); 2].map(|()| self.listeners.clone());
        let oninput = move |event: InputEvent| {
            thumb(&event).into_iter().for_each(|(_, at)| for_input.hold.emit((dial, at)));
        };
        let onchange = move |event: Event| {
            let Some((input, position)) = thumb(&event) else { return };
            // After a drag, the arrow keys of a keyboard or a remote must go on moving through the run.
            if !input.matches(":focus-visible").unwrap_or_default() {
                let _ = input.blur();
            }
            for line in dial.statements(position) {
                for_change.act.emit(UiAction::Statement(line));
            }
        };

        // The track is SVG, because the page's security policy forbids inline styles.
        let last = dial.positions.len() - 1;
        let [home, at] = [reading.home, reading.position].map(|at| format!("{}%", 100 * at / last));
        html! {
            <span class="groove">
                <svg aria-hidden="true">
                    <line x2="100%" />
                    <line class="travel" x1={home.clone()} x2={at} />
                    <line class="home-mark" x1={home.clone()} x2={home} y1="-6" y2="6" />
                </svg>
                <input type="range" min="0" max={last.to_string()} ~value={reading.position.to_string()} aria-label={self.name}
                    aria-valuetext={reading.label.clone()} {oninput} {onchange} />
            </span>
        }
    }
}

/// The slider of an event, and its position.
fn thumb(event: &Event) -> Option<(HtmlElement, usize)> {
    let input = dom_events::element(event.target())?;
    let position = dom_events::value(&input).parse().ok()?;
    Some((input.dyn_into().ok()?, position))
}
