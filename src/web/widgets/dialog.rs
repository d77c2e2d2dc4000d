//! Dialogs and notices that lie over a page, and how the keyboard focus enters and leaves them.

use super::buttons::close_button;
use super::icon::icon;
use crate::web::action::Sheet;
use crate::web::{browser, icons};
use quorarium_core::assets::live::style_sheets;
use quorarium_engine::translation::tr;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The styles of all sheets.
pub const STYLE: &str = style_sheets!("sheets.css", "code-sheet.css");

/// The elements that can take the focus when a sheet opens, in order of preference.
const FIRST_IN_SHEET: &[&str] = &[
    ".sheet .links [lang][aria-current]",
    ".sheet .items > :is(a,button)",
    ".sheet:not(.partition) .body :is(input,select,textarea,.code.rich,.listing)",
    ".sheet .up-next",
    ".sheet .presets a",
    ".sheet .links a",
    ".sheet .body button:enabled",
    ".sheet button",
];

/// A sheet with its title and close button. `outcome` reports the last action in it.
pub fn frame(sheet: Sheet, title: &str, body: Html, outcome: &str) -> Html {
    let is_menu = sheet.is_in_header();
    html! {
        <>
            if is_menu { <div class="backdrop" data-do="close" /> }
            <section class={format!("sheet {}{}", sheet.name(), if is_menu { " dropdown" } else { "" })} role="dialog" aria-label={title.to_string()}>
                <div class="ph">
                    <h2>{ title }</h2>
                    <span class="grow" />
                    { close_button("close") }
                </div>
                <div class="body" tabindex="0">
                    { body }
                    if !outcome.is_empty() { <p class="done" role="status">{ outcome }</p> }
                </div>
            </section>
        </>
    }
}

/// Tells the open menu where its button is, because not all supported browsers have CSS anchors.
pub fn place_menu() {
    let Some(menu) = browser::find(".sheet.dropdown") else { return };
    let button = browser::find(".top [aria-haspopup][aria-expanded=true]");
    let left = button.map_or(0, |it| it.get_bounding_client_rect().left() as i32);

    let style = menu.unchecked_ref::<HtmlElement>().style();
    let _ = style.set_property("--button-left", &format!("{left}px"));
}

/// An item of a menu. `detail` is shown at its right end.
pub fn item(data: &'static str, name: &str, detail: &str, action: &str) -> Html {
    html! {
        <button type="button" data-do={action.to_string()}>{ icon(data) }<b>{ name }</b>{ " " }<span>{ detail }</span></button>
    }
}

/// An item of a menu that leads to another page.
pub fn linked_item(data: &'static str, name: &str, href: String, action: &'static str) -> Html {
    html! { <a {href} data-do={action}>{ icon(data) }<b>{ name }</b></a> }
}

/// A message at the top of the page. `button` offers a way to deal with it.
pub fn notice(message: &str, button: Html, dismiss: String) -> Html {
    html! {
        if !message.is_empty() {
            <div class="notice" role="alert">
                <p>{ message }</p>
                { button }
                <button type="button" class="btn icon quiet" aria-label={tr!("Dismiss this notice")} data-do={dismiss}>
                    { icon(icons::CROSS) }
                </button>
            </div>
        }
    }
}

/// Moves the focus into a sheet that has opened, or back to its button when it has closed. `before` is what the previous
/// call returned. A button whose action varies, or whose menu leads to the sheet, names the sheet in `data-opens`.
pub fn follow_sheet(sheet: Option<Sheet>, before: Option<String>) -> Option<String> {
    let opener =
        sheet.map(|sheet| format!("[data-do=\"sheet {0}\"],[data-opens~={0}]", sheet.name()));
    follow_opener(opener, before, FIRST_IN_SHEET)
}

/// Does the same for anything that the element `opener` opens. The focus goes to the first of `targets` that exists.
pub fn follow_opener(
    opener: Option<String>,
    before: Option<String>,
    targets: &[&str],
) -> Option<String> {
    match (&opener, &before) {
        _ if opener == before => {}
        (Some(_), _) => match targets.iter().find(|target| browser::find(target).is_some()) {
            Some(target) => browser::focus(target),
            // Its code is still loading.
            None => return before,
        },
        (None, Some(before)) if browser::has_lost_focus() => browser::focus(before),
        _ => {}
    }
    opener
}
