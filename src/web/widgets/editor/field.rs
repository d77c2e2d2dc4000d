//! The field that holds the editor's text. It is a plain text area until CodeMirror has been downloaded, and stays one if that fails.

use super::Message;
use super::code_mirror::{self, CodeMirror, Setup};
use super::{GoTo, plain};
use crate::assist::SCENARIOS;
use crate::assist::values::Values;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::first_word;
use crate::web::browser::lazy::{Loading, lazy};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

type Mount = fn(&Element, Setup) -> Option<CodeMirror>;

lazy!(MOUNT: Mount, assist, "", mount);

fn mount(host: &Element, setup: Setup) -> Option<CodeMirror> {
    CodeMirror::mount(host, SCENARIOS, setup)
}

/// Downloads the bundle and the code that answers its questions, both at once.
fn download() -> Loading<Option<Mount>> {
    yew::platform::spawn_local(async { _ = (MOUNT.load)().await });
    Box::pin(async {
        code_mirror::load().await?;
        (MOUNT.load)().await.ok().map(|loaded| loaded.code)
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub label: AttrValue,
    pub text: AttrValue,
    pub problems: Vec<Diagnostic>,
    /// False while the positions of the problems refer to an earlier text.
    pub is_checked: bool,
    pub marks_notes: bool,
    pub values: Option<Callback<(), Values>>,
    pub go_to: Option<GoTo>,
    pub send: Callback<Message>,
}

#[derive(Default)]
pub(super) struct Field {
    is_loading: bool,
    /// Set between the download and the next render, which creates the editor.
    mount: Option<Mount>,
    editor: Option<CodeMirror>,
    host: NodeRef,
    area: NodeRef,
    /// The latest source of values. The editor outlives the properties that it was created with.
    values: Rc<RefCell<Option<Callback<(), Values>>>>,
    /// What the editor was last given, so that a page that plays does not update it on every frame.
    given_text: Option<AttrValue>,
    given_problems: Option<Vec<Diagnostic>>,
    visited: Option<GoTo>,
    /// The cursor of the text area, if it had the focus when it was replaced.
    cursor: Option<u32>,
}

impl Field {
    fn create_editor(&mut self, props: &Props) -> Option<CodeMirror> {
        let source = self.values.clone();
        let values = move || {
            let source = source.borrow().clone();
            source.map(|it| it.emit(())).unwrap_or_default()
        };
        let setup = Setup {
            label: &props.label,
            has_marks: props.marks_notes,
            values: Rc::new(values),
            send: props.send.clone(),
        };
        self.mount.take()?(&self.host.cast()?, setup)
    }
}

fn note_lines(text: &str) -> Vec<u32> {
    let (text, _) = crate::scenario::section::split(text);
    let notes = (1..).zip(text.lines()).filter(|(_, line)| first_word(line).0 == "note");
    notes.map(|(number, _)| number).collect()
}

impl Component for Field {
    /// The result of the download.
    type Message = Option<Mount>;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_future(download());
        Field { is_loading: true, ..Field::default() }
    }

    fn update(&mut self, _: &Context<Self>, mount: Option<Mount>) -> bool {
        (self.is_loading, self.mount) = (false, mount);
        self.cursor = plain::cursor(&self.area);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { label, text, problems, send, .. } = ctx.props();
        if self.mount.is_some() || self.editor.is_some() {
            return html! { <div key="rich" id="text" class="code rich" ref={&self.host} /> };
        }
        let on_edit = send.reform(Message::Edited);
        html! {
            <>
                <div key="plain" class="code plain mono" aria-busy={self.is_loading.then_some("true")}>
                    { plain::area(&self.area, label, text, problems, on_edit) }
                </div>
                { plain::problems(problems) }
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        let props = ctx.props();
        self.values.replace(props.values.clone());
        if self.mount.is_some() {
            (self.editor, self.visited) = (self.create_editor(props), None);
            if self.editor.is_none() {
                return ctx.link().send_message(None);
            }
        }
        let go_to = props.go_to.filter(|_| props.go_to != self.visited).map(|it| it.line);
        self.visited = props.go_to;
        let Some(editor) = &self.editor else {
            // Browsers put the cursor at the end of a text that a script has set.
            if let Some(line) = go_to.or(is_first.then_some(1)) {
                plain::go_to_line(&self.area, &props.text, line);
            }
            return;
        };
        if self.given_text.as_ref() != Some(&props.text) {
            editor.set_text(&props.text, &note_lines(&props.text));
            (self.given_text, self.given_problems) = (Some(props.text.clone()), None);
        }
        if props.is_checked && self.given_problems.as_ref() != Some(&props.problems) {
            editor.set_problems(&props.problems);
            self.given_problems = Some(props.problems.clone());
        }
        if let Some(cursor) = self.cursor.take() {
            editor.focus(cursor);
        }
        if let Some(line) = go_to {
            editor.go_to_line(line);
        }
    }
}
