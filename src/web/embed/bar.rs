//! The bar at the bottom of an embed: the playback controls, and a link to the full page.

use super::mailbox::FrameCommand;
use super::options::{Controls, Options, Panel};
use crate::web::icons;
use crate::web::widgets::icon::{brand, icon};
use crate::web::widgets::transport::{button, play_button, step_button};
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The icon of a link that leaves the embed.
const OUT: &str = "M14 4h6v6M20 4l-9 9M17 14v6H4V7h6";

/// What the bar shows of a run.
pub struct Progress {
    pub is_playing: bool,
    /// How much of a hold at a key moment is over, in thousandths.
    pub hold: Option<u64>,
    pub timeline: Html,
    /// The position, in short form and as screen readers say it.
    pub position: (String, String),
}

/// The bar. A page without a time axis has no `progress`, and `own` holds a story's controls. `address` opens the same content outside of the embed.
pub fn bar(options: &Options, progress: Option<Progress>, own: Html, address: String) -> Html {
    let is_full = options.controls == Controls::Full;
    html! {
        if options.controls != Controls::None {
            <footer class="bar">
                if let Some(Progress { is_playing, hold, timeline, position: (short, spoken) }) = progress {
                    if is_full { { play_button("play", is_playing, hold) } }
                    { step_button("ib", false) }
                    { step_button("ib", true) }
                    if is_full && options.has(Panel::Timeline) { { timeline } } else { <span class="grow" /> }
                    <span class="count mono" aria-label={spoken} role="img">{ short }</span>
                } else {
                    <span class="grow" />
                }
                if is_full { { own } }
                if is_full { { button("ib", tr!("Toggle full screen"), icons::FULL_SCREEN, &String::from(FrameCommand::FullScreen)) } }
                <a class="out" href={address} title={tr!("Open this in Quorarium, in a new tab")}>
                    { brand() }<span>{ tr!("Open") }</span>{ icon(OUT) }
                </a>
            </footer>
        }
    }
}
