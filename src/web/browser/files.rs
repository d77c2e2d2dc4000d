//! Access to files on the page's server, local files, the clipboard and local storage.

use super::location;
use crate::web::browser;
use gloo_file::futures::read_as_text;
use gloo_file::{Blob, ObjectUrl};
use gloo_timers::future::TimeoutFuture;
use gloo_utils::{document, window};
use js_sys::futures::JsFuture;
use js_sys::{JSON, Promise, Uint8Array};
use quorarium_core::link::quotable;
use quorarium_core::text::{self, NotText};
use quorarium_engine::translation::tr;
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use web_sys::{File, HtmlElement, HtmlInputElement, Response, Storage, Url};

thread_local! {
    /// Why the last download of a scenario, an experiment or a protocol has failed.
    static FAILURE: Cell<Option<String>> = const { Cell::new(None) };
}

/// Records that a download has failed, so that an embed can offer to retry it. Returns the same sentence.
pub fn note_failure(problem: String) -> String {
    FAILURE.set(Some(problem.clone()));
    problem
}

/// The last failure that has been noted since the previous call.
pub fn take_failure() -> Option<String> {
    FAILURE.take()
}

/// The URL of a file, which must be on the page's own origin.
fn own_url(address: &str) -> Result<Url, String> {
    let base = document().base_uri().ok().flatten().unwrap_or_default();
    let url = Url::new_with_base(address, &base).map_err(|error| message(&error))?;
    if url.origin() != window().location().origin().unwrap_or_default() {
        return Err(tr!("it is on a different host than this page").to_string());
    }
    Ok(url)
}

/// One spelling for all addresses of a file. Below the page's folder it is relative, and so the same on another host.
pub fn place(address: &str) -> String {
    let (Ok(url), Ok(folder)) = (own_url(address), own_url("./")) else { return address.into() };
    let path = url.pathname() + &url.search();
    path.strip_prefix(&folder.pathname()).filter(|it| !it.is_empty()).unwrap_or(&path).to_string()
}

/// Fetches a file from the page's own origin.
pub async fn fetch(address: &str) -> Result<Vec<u8>, String> {
    body(scripts::fetch(&own_url(address)?.href())).await
}

/// Like [`fetch`], but asks the server even if the browser has cached the file.
pub(super) async fn fetch_latest(address: &str) -> Result<Vec<u8>, String> {
    let options = JSON::parse(r#"{"cache":"no-cache"}"#).map_err(|error| message(&error))?;
    body(scripts::fetch_with(&own_url(address)?.href(), &options)).await
}

async fn body(response: Promise) -> Result<Vec<u8>, String> {
    let answer = JsFuture::from(response).await;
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

/// Like [`fetch`], but decodes the file as text. The error is a full sentence.
pub async fn fetch_text(address: &str) -> Result<String, String> {
    let failed = |why| tr!("Couldn't load {address}: {why}.", address = quotable(address), why);
    own_url(address).map_err(failed)?;
    let bytes = fetch(address).await.map_err(failed).map_err(note_failure)?;
    decode(&bytes).await.map_err(|why| failed(explain(why)))
}

/// Decodes a file with the browser's decoder, which reads UTF-8, and UTF-16 with a byte order mark.
async fn decode(bytes: &[u8]) -> Result<String, NotText> {
    let decoded = read_as_text(&Blob::new(bytes)).await.map_err(|_| NotText::Binary { line: 1 })?;
    // The browser does not say whether it has replaced anything, and a valid file can have that character too.
    text::accept(bytes, &decoded, str::from_utf8(bytes).is_err())
}

/// Says why a file is not text, and what to do about it.
pub fn explain(why: NotText) -> String {
    match why {
        NotText::Malformed { line } | NotText::Binary { line } => {
            tr!("line {line} is not UTF-8 text. In your editor, save the file as UTF-8", line)
        }
        NotText::Zip | NotText::Document => tr!("it is not a text file").to_string(),
    }
}

/// The message of an exception.
pub fn message(error: &JsValue) -> String {
    error.dyn_ref::<js_sys::Error>().map(|error| error.message().into()).unwrap_or_default()
}

/// The file that was chosen in the sheet.
pub fn chosen() -> Option<File> {
    chosen_in(".sheet input[type=file]")
}

/// The file that was chosen in the field with this selector.
pub fn chosen_in(selector: &str) -> Option<File> {
    let field = browser::find(selector)?.dyn_into::<HtmlInputElement>().ok()?;
    let file = field.files()?.get(0);
    // The field is cleared so that the same file can be chosen again.
    field.set_value("");
    file
}

/// Reads a text file of at most `most` bytes.
pub async fn text(file: &File, most: usize) -> Result<String, Unreadable> {
    if file.size() > most as f64 {
        return Err(Unreadable::TooLong);
    }
    decode(&bytes(file).await.ok_or(Unreadable::Damaged)?).await.map_err(Unreadable::NotText)
}

/// Reading fails if the reader dropped a folder, or if the file no longer exists.
pub async fn bytes(blob: &web_sys::Blob) -> Option<Vec<u8>> {
    Some(Uint8Array::new(&JsFuture::from(blob.array_buffer()).await.ok()?).to_vec())
}

/// The reason why a file or compressed data could not be read as text.
pub enum Unreadable {
    /// The data cannot be read or decompressed.
    Damaged,
    NotText(NotText),
    /// The text exceeds the size limit.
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
    // The browser starts the download asynchronously, so the URL has to stay valid for a while.
    yew::platform::spawn_local(async move {
        TimeoutFuture::new(10_000).await;
        drop(url);
    });
}

/// Copies text to the clipboard, and resolves to false if the browser denies access. The copy starts before the future is
/// polled, because browsers allow it only while a click is being handled.
pub fn copy(text: &str) -> impl Future<Output = bool> + use<> {
    let clipboard = window().navigator().clipboard();
    // The clipboard API is available only in a secure context.
    is_fulfilled((!clipboard.is_undefined()).then(|| clipboard.write_text(text).unchecked_into()))
}

/// True if there is a promise, and it succeeds.
pub(super) async fn is_fulfilled(promise: Option<Promise>) -> bool {
    let Some(promise) = promise else { return false };
    JsFuture::from(promise).await.is_ok()
}

/// The browser's local storage, or `None` if it is unavailable or the page is an embed.
fn storage() -> Option<Storage> {
    if location::is_embed() {
        return None;
    }
    window().local_storage().ok().flatten()
}

/// Stores a setting or the progress under a name, if the browser allows it. The reader's own work belongs in `web::storage`.
pub fn store(name: &str, text: &str) {
    storage().map(|storage| storage.set_item(name, text));
}

/// The text that is stored under a name; empty if there is none.
pub fn stored(name: &str) -> String {
    storage().and_then(|storage| storage.get_item(name).ok().flatten()).unwrap_or_default()
}

/// JavaScript imports for the browser's compression and for `fetch`. `fetch` is imported by its bare name so that the
/// single-file page can substitute a version that reads from that file.
mod scripts {
    use super::*;

    #[wasm_bindgen]
    extern "C" {
        pub fn fetch(address: &str) -> Promise;
        #[wasm_bindgen(js_name = fetch)]
        pub(crate) fn fetch_with(address: &str, options: &JsValue) -> Promise;
    }

    #[wasm_bindgen(module = "/src/web/browser/files.js")]
    extern "C" {
        pub fn pack(text: &str) -> Promise;
        pub fn unpack(bytes: &[u8], most: usize) -> Promise;
    }
}

/// Compresses text with raw DEFLATE. Returns `None` if the browser does not support it.
pub async fn pack(text: &str) -> Option<Vec<u8>> {
    JsFuture::from(scripts::pack(text)).await.ok().map(|bytes| Uint8Array::new(&bytes).to_vec())
}

/// Decompresses text of at most `most` bytes.
pub async fn unpack(bytes: &[u8], most: usize) -> Result<String, Unreadable> {
    let text = JsFuture::from(scripts::unpack(bytes, most)).await;
    let text = text.map_err(|_| Unreadable::Damaged)?;
    text.as_string().ok_or(Unreadable::TooLong)
}
