//! The presenter's buttons, which are visible while the pointer moves.

use super::command::Command;
use super::presentation::Presentation;
use crate::web::icons;
use crate::web::widgets::icon::icon;
use crate::web::widgets::transport::{button, play_button};
use quorarium_engine::translation::tr;
use yew::prelude::*;

const NOTES: &str = "M4 4h11v11H4zM9 19h11V8";
const QR_CODE: &str = "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h2v2h-2zM18 18h2v2h-2z";
const FREEZE: &str = "M12 3v18M4.500 7.500l15 9M19.500 7.500l-15 9";
const BLACK: &str = "M4 5h16v11H4zM9 20h6M4 5l16 11M4 16 20 5";

/// The buttons. `is_playing` is `None` if the page has nothing to play, and `own` holds the page's own buttons.
pub(super) fn controls(presentation: &Presentation, is_playing: Option<bool>, own: Html) -> Html {
    let command = |name, data, command: Command| button("ib", name, data, &String::from(command));
    let toggle = |name: &'static str, data, command: Command, is_on: bool| {
        html! {
            <button type="button" class={classes!("ib", is_on.then_some("on"))} aria-label={name}
                title={name} aria-pressed={is_on.to_string()} data-do={command}>
                { icon(data) }
            </button>
        }
    };
    html! {
        <div class="controls" role="group" aria-label={tr!("Presentation")}>
            { command(tr!("Previous (←)"), icons::BACK, Command::Previous) }
            { is_playing.map(|is_playing| play_button("ib", is_playing, None)).unwrap_or_default() }
            { command(tr!("Next (→)"), icons::FORWARD, Command::Next) }
            <span class="rule" />
            { own }
            { command(tr!("Open speaker notes (W)"), NOTES, Command::Notes) }
            { toggle(tr!("Show link and QR code (Q)"), QR_CODE, Command::Address, presentation.shows_address) }
            { toggle(tr!("Freeze the picture (Z)"), FREEZE, Command::Freeze, presentation.is_frozen) }
            { toggle(tr!("Black screen (B)"), BLACK, Command::Black, presentation.is_black) }
            { command(tr!("Full screen (F)"), icons::FULL_SCREEN, Command::FullScreen) }
            { button("ib", tr!("Toggle dark mode"), icons::THEME, "theme") }
            { button("ib", tr!("Keyboard shortcuts (?)"), icons::HELP, "sheet keys") }
            { button("ib", tr!("Exit presenter mode (Esc)"), icons::CROSS, "present") }
        </div>
    }
}
