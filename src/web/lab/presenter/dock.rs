//! The buttons that are seen while the pointer moves.

use super::PresenterState;
use crate::web::lab::state::LabState;
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

/// The icon of the notes window.
const NOTES: &str = "M4 4h11v11H4zM9 19h11V8";
/// The icon of a QR code.
const CODE: &str = "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h2v2h-2zM18 18h2v2h-2z";

/// The icon for freezing the picture.
const FREEZE: &str = "M12 3v18M4.500 7.500l15 9M19.500 7.500l-15 9";
/// The icon for a black screen.
const BLACK: &str = "M4 5h16v11H4zM9 20h6M4 5l16 11M4 16 20 5";
/// The icon for filling the screen.
const FULL: &str = "M4.500 9V4.500H9M15 4.500h4.500V9M19.500 15v4.500H15M9 19.500H4.500V15";

/// Transport and the lecturer's own buttons.
pub fn dock(state: &LabState, now: &PresenterState) -> Html {
    let button = |name: &'static str,
                  data: &'static str,
                  action: &'static str,
                  is_on: Option<bool>| {
        html! {
            <button type="button" class={classes!("ib", is_on.unwrap_or_default().then_some("on"))} aria-label={name}
                title={name} aria-pressed={is_on.map(|is_on| is_on.to_string())} data-do={action}>
                { icon(data) }
            </button>
        }
    };
    let (play, data) = match state.playback.is_playing {
        true => ("Pause (Space)", icon::PAUSE),
        false => ("Play (Space)", icon::PLAY),
    };
    html! {
        <div class="controls" role="group" aria-label="Presentation">
            { button("Previous (←)", icon::BACK, "present previous", None) }
            { button(play, data, "play", None) }
            { button("Next (→)", icon::FORWARD, "present next", None) }
            if state.run.bookmark.is_some() {
                { button("Return to the presentation (Backspace)", icon::RESET, "present return", None) }
            }
            <span class="rule" />
            { button(state.run.shown.scene.request_label(), icon::CLIENT, "sheet request", None) }
            { button("Open speaker notes (W)", NOTES, "present notes", None) }
            { button("Show link and QR code (Q)", CODE, "present address", Some(now.shows_address)) }
            { button("Freeze the picture (Z)", FREEZE, "present freeze", Some(now.is_frozen)) }
            { button("Black screen (B)", BLACK, "present black", Some(now.is_black)) }
            { button("Full screen (F)", FULL, "present full", None) }
            { button("Toggle dark mode", icon::THEME, "theme", None) }
            { button("Keyboard shortcuts (?)", icon::HELP, "sheet keys", None) }
            { button("Exit presenter mode (Esc)", icon::CROSS, "present", None) }
        </div>
    }
}
