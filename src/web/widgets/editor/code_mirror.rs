//! Downloads a CodeMirror bundle and creates an editor from it. The other side of this interface is in `bundles/codemirror`.

use js_sys::{Object, Reflect};
use quorarium_core::assets::bundle;
use quorarium_engine::translation::tr;
use serde::Serialize;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    pub(super) type Bundle;
    pub(super) type View;

    #[wasm_bindgen(method, catch)]
    fn mount(
        this: &Bundle,
        host: &Element,
        settings: &JsValue,
        page: &Object,
    ) -> Result<View, JsValue>;
    #[wasm_bindgen(method, js_name = setText)]
    pub(super) fn set_text(this: &View, text: &str);
    #[wasm_bindgen(method, js_name = setProblems)]
    pub(super) fn set_problems(this: &View, problems: JsValue);
    #[wasm_bindgen(method, js_name = setReadOnly)]
    pub(super) fn set_read_only(this: &View, is_read_only: bool);
    /// Only the JavaScript editor has marks.
    #[wasm_bindgen(method, js_name = setMarks)]
    pub(super) fn set_marks(this: &View, text: &str, marks: JsValue);
    /// Scrolls to a line of the text that the marks refer to.
    #[wasm_bindgen(method)]
    pub(super) fn reveal(this: &View, line: u32);
    #[wasm_bindgen(method, js_name = goToLine)]
    pub(super) fn go_to_line(this: &View, line: u32);
    /// Takes the keyboard focus, with the cursor at this offset in UTF-16 units.
    #[wasm_bindgen(method)]
    pub(super) fn focus(this: &View, cursor: u32);
    #[wasm_bindgen(method)]
    fn destroy(this: &View);
}

/// Runs the bundle that defines the global `variable`, unless it has run before. Returns `None` if the page was built without it or
/// the download fails.
pub(super) async fn load(name: &str, variable: &str) -> Option<Bundle> {
    bundle::load(name, variable).await.map(JsCast::unchecked_into)
}

pub(super) fn to_js(value: &impl Serialize) -> JsValue {
    serde_wasm_bindgen::to_value(value).unwrap_or_default()
}

/// A function that the bundle calls with up to two strings.
type Answer = Closure<dyn Fn(Option<String>, Option<String>) -> JsValue>;

/// Everything that a language needs to create its editor.
pub(super) struct Setup {
    bundle: Bundle,
    settings: Object,
    page: Object,
}

impl Setup {
    /// `help_hint` is shown below the text when there is nothing to explain. `phrases` replace CodeMirror's own English phrases.
    pub fn new(bundle: Bundle, help_hint: &str, phrases: &[(&str, &str)]) -> Setup {
        let setup = Setup { bundle, settings: Object::new(), page: Object::new() };
        let phrases = [&[("Completions", tr!("Completions"))], phrases].concat();
        setup.set("phrases", to_js(&phrases));
        setup.set("insertHint", tr!("Press `Tab` to insert."));
        setup.set("helpHint", help_hint);
        setup
    }

    /// Adds one of the `Settings` in `types.js`.
    pub fn set(&self, name: &str, value: impl Into<JsValue>) {
        let _ = Reflect::set(&self.settings, &name.into(), &value.into());
    }

    /// Adds a function that the bundle can call.
    pub fn define(&mut self, name: &str, answer: Box<dyn Fn(String, String) -> JsValue>) {
        let answer = Answer::new(move |first: Option<String>, second: Option<String>| {
            answer(first.unwrap_or_default(), second.unwrap_or_default())
        });
        // The garbage collector owns the function, because CodeMirror's timer for completions can
        // still call it after the editor has been destroyed.
        let _ = Reflect::set(&self.page, &name.into(), &answer.into_js_value());
    }

    /// Adds an event that the bundle reports.
    pub fn listen(&mut self, name: &str, listener: Callback<String>) {
        let answer = move |text, _| {
            listener.emit(text);
            JsValue::UNDEFINED
        };
        self.define(name, Box::new(answer));
    }

    /// Creates an empty editor in a shadow root of `host`.
    pub fn mount(self, host: &Element) -> Option<CodeMirror> {
        let view = self.bundle.mount(host, &self.settings, &self.page).ok()?;
        Some(CodeMirror { view })
    }
}

/// An editor on the page. Dropping it destroys the editor.
pub(super) struct CodeMirror {
    pub view: View,
}

impl Drop for CodeMirror {
    fn drop(&mut self) {
        self.view.destroy();
    }
}
