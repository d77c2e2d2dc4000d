//! The editor for a scenario, a comparison or an experiment: a text area with line numbers, errors and a Run button.

use crate::language::tr;
use crate::link::few;
use crate::scenario::diagnostic::Diagnostic;
use crate::web::dom_events;
use yew::prelude::*;

/// A text that could not be run. The editor shows it, so that nothing that was typed is lost.
#[derive(Clone, PartialEq)]
pub struct Rejected {
    pub text: String,
    /// The lines that have errors, counted from 1.
    lines: Vec<usize>,
    pub messages: Vec<String>,
}

impl Rejected {
    pub fn new(text: String, errors: &[Diagnostic]) -> Rejected {
        let lines = errors.iter().map(|error| error.line as usize).collect();
        Rejected { text, lines, messages: few(errors.iter().map(Diagnostic::sentence).collect()) }
    }
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub label: AttrValue,
    /// The text of the current run.
    pub text: AttrValue,
    pub rejected: Option<Rejected>,
}

impl Props {
    fn initial(&self) -> AttrValue {
        self.rejected.as_ref().map_or(self.text.clone(), |rejected| rejected.text.clone().into())
    }
}

/// The component. Running the text performs [`crate::web::action::UiAction::Text`].
pub struct Editor {
    draft: AttrValue,
}

impl Component for Editor {
    type Message = String;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Editor { draft: ctx.props().initial() }
    }

    /// The draft follows the text of the run, unless the reader has typed something else.
    fn changed(&mut self, ctx: &Context<Self>, previous: &Props) -> bool {
        let is_edited = self.draft.trim_end() != previous.initial().trim_end();
        if !is_edited || ctx.props().rejected != previous.rejected {
            self.draft = ctx.props().initial();
        }
        true
    }

    fn update(&mut self, _: &Context<Self>, draft: String) -> bool {
        self.draft = draft.into();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { label, rejected, .. } = ctx.props();
        let oninput = ctx.link().batch_callback(|event: InputEvent| {
            Some(dom_events::value(&dom_events::element(event.target())?))
        });
        // The text area is as tall as its text, so it scrolls together with the line numbers.
        let rows = self.draft.split('\n').count().max(8) + 1;
        let number = |line: usize| {
            let is_wrong = rejected.as_ref().is_some_and(|it| it.lines.contains(&line));
            html! { <span class={is_wrong.then_some("bad")}>{ line }</span> }
        };
        html! {
            <form class="editor" data-do="text {text}">
                <label for="text">{ label }</label>
                <div class="code mono">
                    <div class="gutter" aria-hidden="true">{ for (1..rows).map(number) }</div>
                    <textarea id="text" name="text" rows={rows.to_string()} wrap="off" spellcheck="false" autocapitalize="off" {oninput} value={self.draft.clone()} />
                </div>
                if let Some(rejected) = rejected {
                    <div class="wrong" role="alert">{ for rejected.messages.iter().map(|message| html! { <p>{ message }</p> }) }</div>
                }
                <button type="submit" class="btn pri">{ tr!("Run") }</button>
            </form>
        }
    }
}
