//! The interpreter in the page and its workers: QuickJS's own wasm build, which is downloaded when code first has to run. The
//! other side of this interface is `bundles/quickjs/interpreter.js`.

use super::{HARNESS, MEMORY_BYTES_MAX, MILLISECONDS_MAX, Stop, Stopped, line_in};
use crate::assets::bundle;
use crate::catalog::own_node::code::TRACED;
use js_sys::Promise;
use js_sys::futures::JsFuture;
use std::cell::OnceCell;
use wasm_bindgen::prelude::*;
use web_sys::Response;

const BUNDLE: &str = "quickjs";

const NOT_IN_PACKAGE: &str = "The npm package cannot run a node's code, because it does not include the JavaScript interpreter. Use the quorarium program or the web page instead.";
const NOT_BUILT: &str = "This copy of Quorarium cannot run your code, because it was built without Node.js and so lacks the JavaScript interpreter. Install Node.js 26 or later with npm, and build the page again.";
const NOT_DOWNLOADED: &str =
    "Couldn't load the JavaScript interpreter that runs your code. Try again, or reload the page.";
const NOT_LOADED: &str = "The JavaScript interpreter that runs your code has not been loaded yet.";

#[wasm_bindgen]
extern "C" {
    type Bundle;
    #[derive(Clone)]
    type QuickJs;

    #[wasm_bindgen(method, getter)]
    fn wasm(this: &Bundle) -> String;
    #[wasm_bindgen(method)]
    fn start(
        this: &Bundle,
        wasm: Response,
        harness: &str,
        bytes: u32,
        milliseconds: u32,
    ) -> Promise;
    #[wasm_bindgen(method, catch)]
    fn reset(this: &QuickJs) -> Result<(), JsValue>;
    #[wasm_bindgen(method)]
    fn call(this: &QuickJs, text: &str, polls: u32, is_repeat: bool) -> String;
}

thread_local! {
    static LOADED: OnceCell<QuickJs> = const { OnceCell::new() };
}

fn loaded() -> Option<QuickJs> {
    LOADED.with(|loaded| loaded.get().cloned())
}

pub(super) fn absence() -> Option<&'static str> {
    if cfg!(feature = "api") {
        return Some(NOT_IN_PACKAGE);
    }
    (!bundle::is_built(BUNDLE)).then_some(NOT_BUILT)
}

pub(super) async fn load() -> Result<(), String> {
    if let Some(reason) = absence() {
        return Err(reason.into());
    }
    if loaded().is_some() {
        return Ok(());
    }
    let bundle: Bundle =
        bundle::load(BUNDLE, "quorariumQuickJs").await.ok_or(NOT_DOWNLOADED)?.unchecked_into();
    let wasm = bundle::fetch_file(&bundle.wasm()).await.ok_or(NOT_DOWNLOADED)?;
    let started = JsFuture::from(bundle.start(wasm, HARNESS, MEMORY_BYTES_MAX, MILLISECONDS_MAX));
    let started = started.await.map_err(|_| NOT_DOWNLOADED)?;
    // If two downloads overlap, the first one to finish is kept.
    let _ = LOADED.with(|loaded| loaded.set(started.unchecked_into()));
    Ok(())
}

/// All values share one wasm memory, so creating a value invalidates the previous one.
pub(super) struct Interpreter(QuickJs);

impl Interpreter {
    pub(super) fn new() -> Result<Interpreter, String> {
        let quick_js = loaded().ok_or_else(|| absence().unwrap_or(NOT_LOADED))?;
        quick_js.reset().map_err(|_| "QuickJS could not start.")?;
        Ok(Interpreter(quick_js))
    }

    pub(super) fn call(&mut self, text: &str, polls: u32) -> Result<String, Stopped> {
        // A step is traced to explain what it has already done.
        let reply = self.0.call(text, polls, text.ends_with(TRACED));
        let Some((reason, stack)) = reply.strip_prefix('?').and_then(|it| it.split_once('\n'))
        else {
            return Ok(reply);
        };
        let stop = match reason {
            "polls" => Stop::Polls,
            "clock" => Stop::Clock,
            "busy" => Stop::Busy,
            "stack" => Stop::Stack,
            "job" => Stop::Job,
            _ => Stop::Memory,
        };
        Err((stop, line_in(stack)))
    }
}
