//! Downloads the CodeMirror bundle and connects it to a [`Language`]. The other side of this interface is in `codemirror/src`.

use super::Message;
use crate::assist::check::is_error;
use crate::assist::values::Values;
use crate::assist::{Completion, Language};
use crate::bundle;
use crate::language::tr;
use crate::scenario::diagnostic::Diagnostic;
use js_sys::{Object, Reflect};
use serde::Serialize;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

/// The global variable that the bundle defines.
const GLOBAL: &str = "quorariumCodeMirror";

#[wasm_bindgen]
extern "C" {
    type View;

    #[wasm_bindgen(catch, js_namespace = quorariumCodeMirror)]
    fn mount(host: &Element, settings: JsValue, page: &Object) -> Result<View, JsValue>;
    #[wasm_bindgen(method, js_name = setText)]
    fn set_text(this: &View, text: &str, marked: JsValue);
    #[wasm_bindgen(method, js_name = setProblems)]
    fn set_problems(this: &View, problems: JsValue);
    #[wasm_bindgen(method, js_name = goToLine)]
    fn go_to_line(this: &View, line: u32);
    #[wasm_bindgen(method)]
    fn focus(this: &View, cursor: u32);
    #[wasm_bindgen(method)]
    fn destroy(this: &View);
}

/// Runs the bundle unless it has run before. Returns `None` if the page was built without it or the download fails.
pub(super) async fn load() -> Option<()> {
    bundle::load("codemirror", GLOBAL).await.map(drop)
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Settings<'a> {
    label: &'a str,
    has_marks: bool,
    completions: &'a str,
    insert_hint: &'a str,
    help_hint: &'a str,
}

#[derive(Serialize)]
struct Span {
    from: usize,
    to: usize,
    style: &'static str,
}

#[derive(Serialize)]
struct Completions {
    from: usize,
    options: Vec<Completion>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Problem {
    line: u32,
    column: u32,
    message: String,
    is_error: bool,
}

fn to_js(value: &impl Serialize) -> JsValue {
    serde_wasm_bindgen::to_value(value).unwrap_or_default()
}

/// Converts an offset in bytes to the UTF-16 units that JavaScript counts.
fn units(line: &str, offset: usize) -> usize {
    line[..offset].encode_utf16().count()
}

/// A function that the bundle calls with up to two strings.
type Answer = Closure<dyn Fn(Option<String>, Option<String>) -> JsValue>;

/// What an editor is created with.
pub(super) struct Setup<'a> {
    pub label: &'a str,
    pub has_marks: bool,
    pub values: Rc<dyn Fn() -> Values>,
    pub send: Callback<Message>,
}

/// An editor on the page. Dropping it destroys the editor.
pub(super) struct CodeMirror {
    view: View,
    _answers: Vec<Answer>,
}

impl CodeMirror {
    /// Creates an empty editor in a shadow root of `host`. The bundle must have been loaded.
    pub fn mount(host: &Element, language: Language, setup: Setup) -> Option<CodeMirror> {
        let Setup { label, has_marks, values, send } = setup;
        let (page, mut answers) = (Object::new(), Vec::new());
        let mut define = |name: &str, answer: Box<dyn Fn(String, String) -> JsValue>| {
            let answer = Answer::new(move |first: Option<String>, second: Option<String>| {
                answer(first.unwrap_or_default(), second.unwrap_or_default())
            });
            let _ = Reflect::set(&page, &name.into(), answer.as_ref());
            answers.push(answer);
        };
        define(
            "highlight",
            Box::new(move |line, _| {
                let spans = (language.highlight)(&line).into_iter().map(|it| Span {
                    from: units(&line, it.range.start),
                    to: units(&line, it.range.end),
                    style: it.style,
                });
                to_js(&spans.collect::<Vec<_>>())
            }),
        );
        define(
            "complete",
            Box::new(move |text, before| {
                let found = (language.complete)(&text, &before, &values());
                to_js(&Completions { from: units(&before, found.from), options: found.options })
            }),
        );
        define("lastLine", Box::new(move |text, _| to_js(&((language.last_line)(&text) as u32))));
        define("help", Box::new(move |line, _| to_js(&(language.help)(&line))));
        let events =
            [("edited", Message::Edited as fn(String) -> Message), ("run", |_| Message::Run)];
        for (name, message) in events {
            let send = send.clone();
            define(
                name,
                Box::new(move |text, _| {
                    send.emit(message(text));
                    JsValue::UNDEFINED
                }),
            );
        }
        let settings = Settings {
            label,
            has_marks,
            completions: tr!("Completions"),
            insert_hint: tr!("Press `Tab` to insert."),
            help_hint: tr!(
                "Write one statement per line. Start typing, or press `Ctrl+Space`, to see suggestions."
            ),
        };
        let view = mount(host, to_js(&settings), &page).ok()?;
        Some(CodeMirror { view, _answers: answers })
    }

    /// Shows a text, with a number beside each of the `marked` lines.
    pub fn set_text(&self, text: &str, marked: &[u32]) {
        self.view.set_text(text, to_js(&marked));
    }

    pub fn set_problems(&self, problems: &[Diagnostic]) {
        let problem = |it: &Diagnostic| {
            // The message is shown below its line, so it needs no position.
            let mut message = it.clone().on_line(0).sentence();
            if let Some(first) = message.get_mut(..1) {
                first.make_ascii_uppercase();
            }
            Problem { line: it.line, column: it.column, message, is_error: is_error(it) }
        };
        self.view.set_problems(to_js(&problems.iter().map(problem).collect::<Vec<_>>()));
    }

    pub fn go_to_line(&self, line: u32) {
        self.view.go_to_line(line);
    }

    /// Takes the keyboard focus, with the cursor at this offset in UTF-16 units.
    pub fn focus(&self, cursor: u32) {
        self.view.focus(cursor);
    }
}

impl Drop for CodeMirror {
    fn drop(&mut self) {
        self.view.destroy();
    }
}
