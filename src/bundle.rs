//! Downloads the scripts that are bundled from npm packages when the page is built: the editor and the interpreter.
//!
//! A bundle is a script that defines one global variable. A page finds it through a `meta` tag, and a worker through the table
//! `bundles` that its own script defines.

use js_sys::futures::JsFuture;
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{Document, Element, Response};

#[wasm_bindgen]
extern "C" {
    // The single-file page replaces this function with one that reads its packed files.
    fn fetch(address: &str) -> Promise;
}

/// Why a bundle cannot be used.
pub(crate) enum Unavailable {
    /// The page was built without Node.js.
    NotBuilt,
    NotDownloaded,
}

fn field(object: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(object, &name.into()).ok().filter(|value| !value.is_undefined())
}

/// Runs a bundle unless it has run before, and returns the value of its global variable.
pub(crate) async fn load(name: &str, variable: &str) -> Result<JsValue, Unavailable> {
    let global = js_sys::global();
    if field(&global, variable).is_none() {
        if let Some(document) = field(&global, "document").map(Document::unchecked_from_js) {
            let meta = document.query_selector(&format!("meta[name={name}]")).ok().flatten();
            run_in_page(&document, &meta.ok_or(Unavailable::NotBuilt)?).await;
        } else {
            let import = field(&global, "bundles").and_then(|bundles| field(&bundles, name));
            run_in_worker(import.ok_or(Unavailable::NotBuilt)?.unchecked_ref()).await;
        }
    }
    field(&global, variable).ok_or(Unavailable::NotDownloaded)
}

/// Fetches a file of the page, given its address relative to the page's folder.
pub(crate) async fn fetch_file(address: &str) -> Option<Response> {
    let response: Response = JsFuture::from(fetch(address)).await.ok()?.unchecked_into();
    response.ok().then_some(response)
}

async fn run_in_page(document: &Document, meta: &Element) -> Option<()> {
    let (address, script) =
        (meta.get_attribute("content")?, document.create_element("script").ok()?);
    if meta.has_attribute("data-packed") {
        // The single-file page holds the bundle among its packed files, and its policy allows it as an inline script.
        let text = JsFuture::from(fetch_file(&address).await?.text().ok()?).await.ok()?;
        script.set_text_content(text.as_string().as_deref());
        meta.parent_node()?.append_child(&script).ok()?;
    } else {
        let finished = Promise::new(&mut |resolve, _| {
            for event in ["load", "error"] {
                let _ = script.add_event_listener_with_callback(event, &resolve);
            }
        });
        script.set_attribute("src", &address).ok()?;
        meta.parent_node()?.append_child(&script).ok()?;
        JsFuture::from(finished).await.ok()?;
    }
    script.remove();
    Some(())
}

async fn run_in_worker(import: &Function) -> Option<JsValue> {
    JsFuture::from(import.call0(&JsValue::NULL).ok()?.unchecked_into::<Promise>()).await.ok()
}
