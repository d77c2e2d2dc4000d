//! The sheets of a player. They are loaded when the first one is opened.

use super::component::Player;
use super::keys_sheet::keys;
use super::menus::menu;
use super::search::search;
use super::share::{Shared, share};
use crate::language::{msg, tr};
use crate::web::action::Sheet;
use crate::web::browser::lazy::lazy;
use crate::web::browser::location;
use crate::web::widgets::sheet::{STYLE, frame};
use yew::prelude::*;

lazy!(CODE: fn(&Player) -> Html, player_sheets, STYLE, sheet);

const PLAYBACK_KEYS: &[(&str, &str)] = &[
    ("Space", msg!("play or pause")),
    ("→ ← . ,", msg!("step forward or back")),
    ("Shift+→ Shift+←", msg!("go forward or back 10 steps")),
    ("PageDown PageUp", msg!("go to the next or previous stop (works with a presentation remote)")),
    ("Home End", msg!("go to the first or last step")),
    ("+ -", msg!("speed up or slow down")),
    ("V", msg!("switch to the next view")),
];

const PRESENTER_KEYS: &[(&str, &str)] = &[
    ("P", msg!("start presenter mode (Esc to exit)")),
    ("Q", msg!("while presenting: show the link as a QR code")),
    (
        "W Z B F",
        msg!(
            "while presenting: open the speaker notes, freeze the picture, black out the screen, go full screen"
        ),
    ),
];

const SHARE_KEYS: &[(&str, &str)] = &[("S", msg!("share this page"))];

const COMMON_KEYS: &[(&str, &str)] = &[
    ("/", msg!("search")),
    ("?", msg!("show these shortcuts")),
    ("Esc", msg!("close the dialog")),
];

fn sheet(player: &Player) -> Html {
    let (Some(sheet), page) = (player.sheet, &player.page) else { return Html::default() };
    let (title, body) = match sheet {
        Sheet::Share => (tr!("Share"), shared(player)),
        Sheet::Search => (tr!("Search"), search(&player.search, None)),
        Sheet::Labs | Sheet::Language | Sheet::Menu => menu(sheet, page.caption().is_some()),
        Sheet::Keys => {
            let groups = [
                (page.playhead().is_some(), PLAYBACK_KEYS),
                (page.caption().is_some(), PRESENTER_KEYS),
                (page.toolbar().is_some(), SHARE_KEYS),
                (true, COMMON_KEYS),
            ];
            let all: Vec<_> = groups
                .iter()
                .filter(|(applies, _)| *applies)
                .flat_map(|it| it.1)
                .copied()
                .collect();
            let (title, own) =
                page.sheet(sheet).unwrap_or((tr!("Keyboard shortcuts"), Html::default()));
            (title, html! { <>{ keys(&all, player.has_keys) }{ own }</> })
        }
        _ if let Some(own) = page.sheet(sheet) => own,
        _ => return Html::default(),
    };
    frame(sheet, title, body, player.outcome)
}

fn shared(player: &Player) -> Html {
    let url =
        player.address.current.clone().map(|address| address.map(|it| location::page() + &it));
    share(Shared {
        address: url.as_ref().map(|url| url.as_deref().map_err(|problem| *problem)),
        about: Html::default(),
        stem: player.stem(),
        // A picture of a page that is moving would have to be drawn again in every frame.
        stills: (!player.page.is_moving()).then(|| player.page.stills()).flatten(),
        own: Html::default(),
        has_file: player.page.script().is_some(),
    })
}
