//! The dialog "Check a history": a field for the calls, and the answer, which follows every key. It needs no cluster, so it
//! also opens in the labs that have no panel.

use super::grid::call_method;
use crate::web::browser::lazy::lazy;
use crate::web::browser::{self, SizeWatch};
use crate::web::lab::live::LiveLab;
use crate::web::player::Handle;
use crate::web::storage::saved_work;
use crate::web::widgets::icon::icon;
use crate::web::widgets::measured::Measured;
use crate::web::widgets::svg::image;
use crate::web::{dom_events, icons};
use quorarium_core::assets::live::style_sheets;
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::tools::can_this_happen::history::{Answer, EXAMPLE, NamedCall, check};
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::translation::tr;
use yew::prelude::*;

const STYLE: &str = style_sheets!("input-dialog.css", "typed-history.css");

/// The name under which the text is saved. All labs share it.
const FORM: &str = "history";

lazy!(CODE: fn(&str, &Handle<LiveLab>) -> Html, typed_history in ask_after_scenarios, STYLE, view);

/// The panel's button, which opens the dialog with what was typed last.
pub fn button(lab: &Handle<LiveLab>) -> Html {
    let onclick = lab.callback(|lab, _: MouseEvent| {
        let text = lab.state.ask.history.clone().unwrap_or_else(|| saved_work().form(FORM));
        lab.state.check_history(if text.trim().is_empty() { EXAMPLE } else { &text });
    });
    html! { <button type="button" class="inline" aria-haspopup="dialog" {onclick}>{ tr!("Check a history") }</button> }
}

fn view(text: &str, lab: &Handle<LiveLab>) -> Html {
    // The lab keeps the text too, because the browser's storage may be blocked.
    let close = lab.callback(|lab, text| lab.state.close_history(text));
    html! { <Dialog text={text.to_string()} {close} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    text: String,
    close: Callback<String>,
}

struct Dialog {
    element: NodeRef,
    text: String,
    answer: Result<Answer, Diagnostic>,
    room: Measured,
    _watch: Option<SizeWatch>,
}

enum Message {
    Typed(String),
    Resized,
    Closed,
}

impl Component for Dialog {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let text = ctx.props().text.clone();
        Dialog {
            element: NodeRef::default(),
            answer: check(&text),
            text,
            room: Measured::default(),
            _watch: None,
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        // A file can be dropped on the open dialog.
        let is_new = ctx.props().text != old.text;
        if is_new {
            self.show(ctx.props().text.clone());
        }
        is_new
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Typed(text) => {
                saved_work().save_form(FORM, &text);
                self.show(text);
            }
            Message::Resized => return self.room.measure(),
            Message::Closed => ctx.props().close.emit(self.text.clone()),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let oninput = link.callback(|event: InputEvent| {
            let field = dom_events::element(event.target());
            Message::Typed(field.as_ref().map(dom_events::value).unwrap_or_default())
        });
        // The lab's shortcuts must not act on the cluster behind the dialog.
        let onkeydown = |event: KeyboardEvent| event.stop_propagation();
        let rows = (self.text.lines().count() + 1).clamp(5, 12);

        html! {
            <dialog class="input-dialog typed-history" aria-labelledby="typed-history-title" ref={self.element.clone()} {onkeydown}
                onclose={link.callback(|_| Message::Closed)}>
                <div class="ph">
                    <h2 id="typed-history-title">{ tr!("Check a history") }</h2>
                    <span class="grow" />
                    <button type="button" class="btn icon quiet" aria-label={tr!("Close (Esc)")}
                        onclick={link.callback(|_| Message::Closed)}>{ icon(icons::CROSS) }</button>
                </div>
                <div class="history-body">
                    <label for="history-text">
                        { tr!("Draw each call as a bar, with one line for each client. Wx1 writes x = 1, and Rx1 is a read that returned 1.") }
                    </label>
                    <textarea id="history-text" value={self.text.clone()} {oninput} rows={rows.to_string()} wrap="off"
                        placeholder={EXAMPLE} autocomplete="off" autocapitalize="off" spellcheck="false"
                        aria-describedby="history-verdict" aria-invalid={self.problem().map(|_| "true")} />
                    <p class="history-forms">
                        <span>{ tr!("With times:") }{ " " }<code>{ "c1: Wx1 0 5" }</code></span>
                        <span>{ tr!("Without a reply:") }{ " " }<code>{ "|--Wx1-->" }</code></span>
                        <span>{ tr!("Initial value:") }{ " " }<code>{ "initially x=0" }</code></span>
                        <span>{ tr!("Possible results:") }{ " " }<code>{ "Rx?" }</code></span>
                        <span>{ tr!("Other calls:") }{ " " }<code>{ "append(x,a)" }</code>{ ", " }<code>{ "cas(x,1,2) -> ok" }</code></span>
                    </p>
                    // This element measures the width. It has no height, so a new picture cannot resize it.
                    <div ref={self.room.node.clone()} />
                    <div id="history-verdict" role="status">{ self.verdict() }</div>
                    if let Ok(answer) = &self.answer { { evidence(answer, self.room.size.width) } }
                </div>
            </dialog>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            call_method(&self.element, "showModal");
            browser::focus("#history-text");

            let link = ctx.link().clone();
            let resized = move || link.send_message(Message::Resized);
            self._watch = self.room.node.cast().and_then(|room| SizeWatch::new(room, resized));
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        // Closing gives the focus back to the button that opened the dialog.
        call_method(&self.element, "close");
    }
}

impl Dialog {
    fn show(&mut self, text: String) {
        self.answer = check(&text);
        self.text = text;
    }

    /// What is wrong with the text. An empty field is not yet a mistake.
    fn problem(&self) -> Option<Diagnostic> {
        match &self.answer {
            Ok(answer) => answer.unmet(),
            Err(error) => (!self.text.trim().is_empty()).then(|| error.clone()),
        }
    }

    fn verdict(&self) -> Html {
        let warnings = self.answer.iter().flat_map(|answer| answer.warnings.iter().cloned());
        let problem = |problem: Diagnostic| {
            let line =
                (problem.line as usize).checked_sub(1).and_then(|at| self.text.lines().nth(at));
            html! {
                <p class="history-problem">
                    { with_code(&capitalised(&problem.sentence())) }
                    if let Some(line) = line { <samp>{ line }</samp> }
                </p>
            }
        };
        html! {
            <>
                { for warnings.map(problem) }
                if let Ok(answer) = &self.answer {
                    <p class={classes!("history-verdict", (answer.linearizable == Some(false)).then_some("no-order"))}>{ &answer.verdict }</p>
                }
                { for self.problem().map(problem) }
            </>
        }
    }
}

/// Sets what a message has between backticks as code.
fn with_code(message: &str) -> Html {
    let piece = |(at, text): (usize, &str)| html! { if at % 2 == 1 { <code>{ text }</code> } else { { text } } };
    message.split('`').enumerate().map(piece).collect()
}

/// The picture, the argument, and the calls of the order or of the conflict.
fn evidence(answer: &Answer, width: u32) -> Html {
    let drawn = answer.picture(width);
    let item = |call: &NamedCall| html! { <li>{ &call.name }{ " " }<span>{ format!("({})", call.place) }</span></li> };
    let list = if answer.order.is_empty() { "ul" } else { "ol" };
    html! {
        <>
            <div class="history-picture" role="group" aria-label={tr!("Client history")} tabindex="0">
                { image(drawn.shapes, drawn.frame, drawn.words) }
            </div>
            { for answer.explanation.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
            if let Some((heading, calls)) = answer.listed() {
                <h3>{ heading }</h3>
                <@{list}>{ for calls.into_iter().map(item) }</@>
            }
        </>
    }
}
