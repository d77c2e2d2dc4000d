//! The playback controls. Every page, embed and presentation builds its own from these.

use super::icon::icon;
use crate::web::icons;
use crate::web::pace::Speed;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The playback speeds that a page offers.
pub struct Speeds {
    /// Each speed with its name, from the slowest to the fastest.
    pub all: Vec<(Speed, String)>,
    pub current: Speed,
    /// The name of the current speed.
    pub label: String,
}

impl Speeds {
    /// The usual speeds, from ¼× to 16×.
    pub fn usual(current: Speed) -> Speeds {
        let all = Speed::ALL.map(|speed| (speed, speed.name())).to_vec();
        Speeds { all, current, label: current.name() }
    }

    /// The speed that is this many entries faster than the current one, as far as the list goes.
    pub(crate) fn further(&self, by: i32) -> Speed {
        let index = self.all.iter().take_while(|(speed, _)| speed.0 < self.current.0).count();
        self.all[index.saturating_add_signed(by as isize).min(self.all.len() - 1)].0
    }

    fn menu(&self) -> Html {
        html! {
            <label class="btn quiet speed">
                <span aria-hidden="true">{ &self.label }</span>{ icon(icons::MORE) }
                <span class="sr">{ tr!("Speed") }</span>
                // Keys change the speed too, and Firefox then ignores `selected`.
                <select class="field" data-do="speed {}" ~value={self.current.0.to_string()}>
                    { for self.all.iter().map(|(speed, name)| html! {
                        <option value={speed.0.to_string()} selected={*speed == self.current}>{ name }</option>
                    }) }
                </select>
            </label>
        }
    }
}

/// The buttons that move by more than a step.
#[derive(Clone, Copy, PartialEq)]
pub enum Jumps {
    None,
    ToEnds,
    ToKeyMoment,
}

/// The playback controls and the speed, followed by the page's own controls. `play` is a [`play_button`].
pub fn transport(play: Html, jumps: Jumps, speeds: &Speeds, own: Html) -> Html {
    html! {
        <div class="transport">
            <div class="buttons" role="group" aria-label={tr!("Playback controls")}>
                if jumps == Jumps::ToEnds { { button("ib", tr!("Go to the start (Home)"), icons::FIRST, "seek 0") } }
                { step_button("ib b", false) }
                { play }
                { step_button("ib b", true) }
                if jumps == Jumps::ToKeyMoment { { button("ib b skip-ahead", tr!("Skip to the next key moment"), icons::SKIP, "skip") } }
                if jumps == Jumps::ToEnds { { button("ib", tr!("Go to the last step (End)"), icons::LAST, "end") } }
            </div>
            { speeds.menu() }
            { own }
        </div>
    }
}

/// Play or Pause. During a hold at a key moment, a ring shows how many thousandths of it are over.
pub fn play_button(class: &'static str, is_playing: bool, hold: Option<u64>) -> Html {
    let name = if is_playing { tr!("Pause (Space)") } else { tr!("Play (Space)") };
    html! {
        <button type="button" {class} aria-label={name} title={name} data-do="play">
            { play_icon(is_playing) }
            if let Some(share) = hold {
                <svg class="hold-ring" viewBox="0 0 100 100" aria-hidden="true">
                    <circle cx="50" cy="50" r="47" pathLength="1000" stroke-dasharray={format!("{share} 1000")} />
                </svg>
            }
        </button>
    }
}

/// Play or Pause with a visible label, for a page that has no other playback controls.
pub fn labeled_play_button(is_playing: bool) -> Html {
    html! {
        <button type="button" class="btn playback" data-do="play">
            { play_icon(is_playing) }{ if is_playing { tr!("Pause") } else { tr!("Play") } }
        </button>
    }
}

fn play_icon(is_playing: bool) -> Html {
    icon(if is_playing { icons::PAUSE } else { icons::PLAY })
}

pub fn step_button(class: &'static str, is_forward: bool) -> Html {
    match is_forward {
        true => button(class, tr!("Step forward (.)"), icons::FORWARD, "step"),
        false => button(class, tr!("Step back (,)"), icons::BACK, "back"),
    }
}

/// A button that shows only an icon.
pub fn button(class: &'static str, name: &str, data: &'static str, action: &str) -> Html {
    html! {
        <button type="button" {class} aria-label={name.to_string()} title={name.to_string()} data-do={action.to_string()}>
            { icon(data) }
        </button>
    }
}
