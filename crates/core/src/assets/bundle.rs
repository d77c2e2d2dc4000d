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

/// How to run a bundle.
enum Source {
    Page(Document, Element),
    Worker(Function),
}

fn field(object: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(object, &name.into()).ok().filter(|value| !value.is_undefined())
}

fn source(name: &str) -> Option<Source> {
    let global = js_sys::global();
    let Some(document) = field(&global, "document").map(Document::unchecked_from_js) else {
        return Some(Source::Worker(field(&field(&global, "bundles")?, name)?.unchecked_into()));
    };
    let meta = document.query_selector(&format!("meta[name={name}]")).ok()??;
    Some(Source::Page(document, meta))
}

/// False if the page was built without the bundle, as it is without Node.js.
pub(crate) fn is_built(name: &str) -> bool {
    source(name).is_some()
}

/// Runs a bundle unless it has run before, and returns the value of its global variable. Returns `None` if the page was built
/// without the bundle or the download fails.
pub async fn load(name: &str, variable: &str) -> Option<JsValue> {
    let value = || field(&js_sys::global(), variable);
    if value().is_none() {
        match source(name)? {
            Source::Page(document, meta) => run_in_page(&document, &meta).await?,
            Source::Worker(import) => run_in_worker(&import).await?,
        }
    }
    value()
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

async fn run_in_worker(import: &Function) -> Option<()> {
    JsFuture::from(import.call0(&JsValue::NULL).ok()?.unchecked_into::<Promise>())
        .await
        .ok()
        .map(drop)
}
