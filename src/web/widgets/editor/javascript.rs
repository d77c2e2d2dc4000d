//! The editor for a node's JavaScript. It neither stores nor runs the code; the page that shows it does both.

use super::GoTo;
use super::annotations::{Annotated, Mark, Problem};
use super::code_mirror::{self, Setup};
use super::field::Field;
use crate::web::browser::lazy::Loading;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The editor completes and explains the members of `node` from these declarations.
const NODE_TYPES: &str = include_str!("../../../../content/exercises/node.d.ts");

/// The editor needs the styles in `static/editor.css`, and fills its parent, which should be a flex column. Give it a new `key` for
/// each file, so that undo does not bring back another file's text.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The id of the element that takes the focus.
    #[prop_or(AttrValue::Static("code"))]
    pub id: AttrValue,
    /// The editor's accessible name.
    pub label: AttrValue,
    /// Pass each text from `on_change` back at once. Any other text replaces the editor's, and the reader can undo that.
    pub text: AttrValue,
    #[prop_or_default]
    pub on_change: Callback<String>,
    /// Called when the reader presses Ctrl+Enter.
    #[prop_or_default]
    pub on_submit: Callback<()>,
    /// Problems appear if they refer to the current text. They then move with their lines until they are replaced.
    #[prop_or_default]
    pub problems: Annotated<Problem>,
    /// Marks may refer to an earlier text. They appear on those of its lines that have not changed.
    #[prop_or_default]
    pub marks: Annotated<Mark>,
    /// Moves the cursor to a line of the current text, without taking the focus.
    #[prop_or_default]
    pub go_to: Option<GoTo>,
    /// Scrolls to a line of the text that the marks refer to, without taking the focus or scrolling the page.
    #[prop_or_default]
    pub reveal: Option<GoTo>,
    #[prop_or_default]
    pub read_only: bool,
}

fn download((): ()) -> Loading<Option<Setup>> {
    Box::pin(async {
        let bundle = code_mirror::load("codemirror-js", "quorariumCodeMirrorJs").await?;
        let hint =
            tr!("While you edit, `Tab` indents. To leave the editor, press `Esc` and then `Tab`.");
        let setup = Setup::new(bundle, hint, &search_phrases());
        setup.set("nodeTypes", NODE_TYPES);
        let warning = tr!(
            "This variable is reset before every step, because the top level runs again each time. Keep state in `node.state`, or use `const` for a constant."
        );
        setup.set("topLevelWarning", warning);
        Some(setup)
    })
}

/// CodeMirror's phrases for searching, each with the page's wording. CodeMirror replaces `$` with a number.
fn search_phrases() -> [(&'static str, &'static str); 14] {
    [
        ("Find", tr!("Find")),
        ("Replace", tr!("Replace with")),
        ("next", tr!("Next")),
        ("previous", tr!("Previous")),
        ("match case", tr!("Match case")),
        ("replace", tr!("Replace")),
        ("replace all", tr!("Replace all")),
        ("close", tr!("Close")),
        ("current match", tr!("Current match")),
        ("on line", tr!("on line")),
        ("replaced match on line $", tr!("Replaced the match on line $")),
        ("replaced $ matches", tr!("Replaced $ matches")),
        ("Go to line", tr!("Go to line")),
        ("go", tr!("Go")),
    ]
}

#[function_component]
pub fn CodeEditor(props: &Props) -> Html {
    let Props { id, label, text, on_change, on_submit, problems, marks, .. } = props;
    let is_checked = problems.items.is_empty() || problems.text == *text;
    html! {
        <div class="text-editor live">
            <Field {id} {label} {text} download={Callback::from(download)} on_edit={on_change} {on_submit}
                problems={problems.items.clone()} {is_checked} marks={marks.clone()}
                go_to={props.go_to} reveal={props.reveal} read_only={props.read_only} />
        </div>
    }
}
