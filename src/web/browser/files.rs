//! Files of the page's host and of the reader, the clipboard, and what the browser keeps for the page.

use super::location;
use crate::language::tr;
use crate::link::quotable;
use crate::text::decode;
use crate::web::browser;
use gloo_file::{Blob, ObjectUrl};
use gloo_timers::future::TimeoutFuture;
use gloo_utils::{document, window};
use js_sys::futures::JsFuture;
use js_sys::{Promise, Uint8Array};
use wasm_bindgen::prelude::*;
use web_sys::{File, HtmlElement, HtmlInputElement, Response, Storage, Url};

/// The bytes of a file of the page's own host, or why they do not come.
pub async fn fetch(address: &str) -> Result<Vec<u8>, String> {
    let base = document().base_uri().ok().flatten().unwrap_or_default();
    let url = Url::new_with_base(address, &base).map_err(|error| message(&error))?;
    if url.origin() != window().location().origin().unwrap_or_default() {
        return Err(tr!("it is on a different host than this page").to_string());
    }
    let answer = JsFuture::from(scripts::fetch(&url.href())).await;
    let answer = answer.and_then(|answer| answer.dyn_into::<Response>());
    let answer = answer.map_err(|error| message(&error))?;
    if !answer.ok() {
        return Err(tr!("the server returned status {status}", status = answer.status()));
    }
    let bytes = match answer.array_buffer() {
        Ok(bytes) => JsFuture::from(bytes).await,
        Err(error) => Err(error),
    };
    bytes.map(|bytes| Uint8Array::new(&bytes).to_vec()).map_err(|error| message(&error))
}

/// The same as a text; the error is a sentence.
pub async fn fetch_text(address: &str) -> Result<String, String> {
    let text =
        |bytes: Vec<u8>| decode(&bytes).map_err(|_| tr!("it is not a text file").to_string());
    let text = fetch(address).await.and_then(text);
    text.map_err(|why| tr!("Couldn't load {address}: {why}.", address = quotable(address), why))
}

/// The message of an exception.
pub fn message(error: &JsValue) -> String {
    error.dyn_ref::<js_sys::Error>().map(|error| error.message().into()).unwrap_or_default()
}

/// The file that was chosen in the sheet.
pub fn chosen() -> Option<File> {
    let field = browser::find(".sheet input[type=file]")?.dyn_into::<HtmlInputElement>().ok()?;
    let file = field.files()?.get(0);
    // So that the same file can be chosen again.
    field.set_value("");
    file
}

/// The text of a file of at most so many bytes.
pub async fn text(file: &File, most: usize) -> Result<String, Unreadable> {
    if file.size() > most as f64 {
        return Err(Unreadable::TooLong);
    }
    // A folder can be dropped too, and a file can be gone by now.
    let bytes = JsFuture::from(file.array_buffer()).await.map_err(|_| Unreadable::Damaged)?;
    decode(&Uint8Array::new(&bytes).to_vec()).map_err(|_| Unreadable::Damaged)
}

/// Why a file or packed bytes give no text.
pub enum Unreadable {
    /// They are none.
    Damaged,
    /// The text is longer than the most.
    TooLong,
}

/// Saves a text as a file of this name.
pub fn save(name: &str, text: &str) {
    save_blob(name, Blob::new_with_options(text, Some("application/octet-stream")));
}

/// Saves a blob as a file of this name.
pub fn save_blob(name: &str, blob: Blob) {
    let link = document().create_element("a").ok().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    let Some(link) = link else { return };
    let url = ObjectUrl::from(blob);
    let _ = link.set_attribute("href", &url);
    let _ = link.set_attribute("download", name);
    link.click();
    // The browser reads it when it gets there.
    yew::platform::spawn_local(async move {
        TimeoutFuture::new(10_000).await;
        drop(url);
    });
}

/// Copies a text to the clipboard; false if the browser does not let the page. It begins at once, since a browser lets
/// the page only while it answers a click.
pub fn copy(text: &str) -> impl Future<Output = bool> + use<> {
    let clipboard = window().navigator().clipboard();
    // A page that did not come by a safe connection has none.
    let copied = (!clipboard.is_undefined()).then(|| clipboard.write_text(text));
    async move {
        match copied {
            Some(copied) => JsFuture::from(copied).await.is_ok(),
            None => false,
        }
    }
}

/// The storage of the reader's browser; none in a browser that stores nothing, and in an embed.
fn storage() -> Option<Storage> {
    if location::is_embed() {
        return None;
    }
    window().local_storage().ok().flatten()
}

/// Stores a text under a name.
pub fn store(name: &str, text: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(name, text);
    }
}

/// The text that is stored under a name; empty if there is none.
pub fn stored(name: &str) -> String {
    storage().and_then(|storage| storage.get_item(name).ok().flatten()).unwrap_or_default()
}

/// What there are no bindings for: the browser's own packing, and `fetch` by its bare name, under which a page in one
/// file has one that looks in that file.
mod scripts {
    use super::*;

    #[wasm_bindgen]
    extern "C" {
        pub fn fetch(address: &str) -> Promise;
    }

    #[wasm_bindgen(module = "/src/web/browser/files.js")]
    extern "C" {
        pub fn pack(text: &str) -> Promise;
        pub fn unpack(bytes: &[u8], most: usize) -> Promise;
    }
}

/// A text as raw deflate; none if this browser cannot pack.
pub async fn pack(text: &str) -> Option<Vec<u8>> {
    JsFuture::from(scripts::pack(text)).await.ok().map(|bytes| Uint8Array::new(&bytes).to_vec())
}

/// The text that was packed.
pub async fn unpack(bytes: &[u8], most: usize) -> Result<String, Unreadable> {
    let text = JsFuture::from(scripts::unpack(bytes, most)).await;
    let text = text.map_err(|_| Unreadable::Damaged)?;
    text.as_string().ok_or(Unreadable::TooLong)
}
