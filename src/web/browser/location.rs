//! The address bar, and the browser's history.

use gloo_utils::window;
use wasm_bindgen::JsValue;

/// The part of the address from its `#` on.
pub fn fragment() -> String {
    quorarium_core::link::route::repaired(&window().location().hash().unwrap_or_default())
}

/// The address of the page, up to its `#`.
pub fn page() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split('#').next().unwrap_or_default().to_string()
}

/// True if other files lie beside the page; the page in one file has none, and so no worker.
pub fn has_folder() -> bool {
    super::find("meta[name=worker]").is_some()
}

/// True if the manual and the other static pages lie beside the page. The folder for embeds has none.
pub(crate) fn has_manual() -> bool {
    has_folder() && super::find("meta[name=packed]").is_none()
}

/// True if the single-file version lies beside the page.
pub(crate) fn has_offline_copy() -> bool {
    has_folder() && super::find("meta[name=offline-copy]").is_some()
}

/// True if the page is an embed.
pub fn is_embed() -> bool {
    fragment().starts_with("#/embed/")
}

/// Opens an address of the page, from its `#` on; from an embed one that leads out of it in a window of its own.
pub fn visit(address: &str) {
    match is_embed() && !address.starts_with("#/embed/") {
        true => open_beside(address),
        false => drop(window().location().set_hash(address)),
    }
}

/// Opens an address of the page in a window of its own.
pub fn open_beside(address: &str) {
    let _ = window().open_with_url_and_target_and_features(address, "_blank", "noopener");
}

/// Goes to an address without a trace in the browser's history.
pub fn replace(address: &str) {
    // The same address would not be opened anew.
    let is_same = address == fragment();
    let address = if is_same { format!("{address}&") } else { address.to_string() };
    let _ = window().location().replace(&address);
}

/// Loads the page again at its current address.
pub fn reload() {
    let _ = window().location().reload();
}

/// Identifies the current entry of the browser's history. The id survives a reload, and is empty
/// in an embed.
pub(crate) fn visit_id() -> String {
    let Some(history) = window().history().ok().filter(|_| !is_embed()) else {
        return String::new();
    };

    history.state().ok().and_then(|state| state.as_string()).unwrap_or_else(|| {
        let id = ((js_sys::Math::random() * 1e15) as u64).to_string();
        let _ = history.replace_state(&id.as_str().into(), "");
        id
    })
}

/// Shows another address in the bar, without going there: as a new entry of the browser's history, or in place of the
/// present one. A browser may refuse too many in a short time: the next one will do.
pub fn set_address(address: &str, is_new: bool) {
    let Ok(history) = window().history() else { return };
    let _ = match is_new {
        true => history.push_state_with_url(&JsValue::NULL, "", Some(address)),
        false => {
            history.replace_state_with_url(&history.state().unwrap_or_default(), "", Some(address))
        }
    };
}

/// The first parameter of the studio's preview while that records its author's actions.
pub(crate) const RECORDED: &str = "?recorded";

/// True in such a preview.
pub(crate) fn is_recorded() -> bool {
    window().location().search().is_ok_and(|search| search.starts_with(RECORDED))
}
