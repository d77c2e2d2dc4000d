//! Draws the console, and handles the keys at its prompt.

use crate::web::action::Commands;
use crate::web::browser::lazy::lazy;
use crate::web::lab::state::LabState;
use crate::web::lab::state::console::commands::{self, ConsoleCommand};
use crate::web::player::Remote;
use crate::web::widgets::icon::icon;
use crate::web::widgets::memo::{Memo, memo};
use crate::web::{browser, dom_events, icons};
use quorarium_core::assets::live::style_sheets;
use quorarium_core::services::console::{Line, LineKind, Rejection, Terminal};
use quorarium_core::services::contract::Service;
use quorarium_core::services::etcd::Etcd;
use quorarium_engine::translation::tr;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

const STYLE: &str = style_sheets!("console.css");

/// The id of the text field.
const PROMPT: &str = "prompt";

/// The most completions that are listed.
const CANDIDATES_MAX: usize = 24;

/// The functions that the lab calls.
#[derive(Clone, Copy)]
pub struct Code {
    pub view: fn(&LabState) -> Html,
    /// Applies the action of one of the console's controls.
    pub apply: fn(&mut LabState, &str),
    /// Handles a key or a change at the prompt. Returns false if the event is not for the console.
    pub input: fn(&mut LabState, &Event) -> bool,
    /// Called after every change to the state.
    pub update: fn(&mut LabState),
    pub after_render: fn(&mut LabState),
}

const CODE: Code = Code { view, apply, input, update: commands::update, after_render };

// The console shares much of its code with the service that has already been downloaded, so each service gets a file without that.
lazy!(AFTER_ETCD: Code, console_after_etcd, STYLE, CODE);
lazy!(AFTER_ZOOKEEPER: Code, console_after_zookeeper, STYLE, CODE);

/// The console's code, if it has arrived.
pub fn code(remote: &Remote) -> Option<Code> {
    remote.loaded(AFTER_ETCD).or_else(|| remote.loaded(AFTER_ZOOKEEPER))
}

/// Updates the console after a change to the state, and starts to download its code when it first opens.
pub fn follow(state: &mut LabState, is_open_by_default: bool, remote: &Remote) {
    if state.run.shown.scene.service.is_none() {
        return;
    }
    state.place_console(is_open_by_default, !browser::is_narrow());
    let is_etcd = state.run.session().protocol() == Etcd::PROFILE.name;
    let load = || remote.load(if is_etcd { AFTER_ETCD } else { AFTER_ZOOKEEPER });
    if let Some(code) = state.console.is_open.then(|| code(remote).or_else(load)).flatten() {
        (code.update)(state);
    }
}

fn apply(state: &mut LabState, words: &str) {
    let Some(command) = ConsoleCommand::read(words) else { return };
    if command == ConsoleCommand::Close {
        browser::focus(".stage [tabindex=\"0\"]");
    }
    commands::apply(state, command);
    // The log is laid out from the bottom up, so this scrolls to its last line.
    if let Some(log) = browser::find(".console .log") {
        log.set_scroll_top(0);
    }
}

fn input(state: &mut LabState, event: &Event) -> bool {
    let Some(field) = dom_events::element(event.target()).filter(|it| it.id() == PROMPT) else {
        return false;
    };
    let Some(key) = event.dyn_ref::<KeyboardEvent>() else {
        commands::edit(state, dom_events::value(&field));
        return true;
    };
    if key.shift_key() || key.ctrl_key() || key.meta_key() || key.alt_key() || key.is_composing() {
        return false;
    }
    match key.key().as_str() {
        "ArrowUp" => commands::recall(state, true),
        "ArrowDown" => commands::recall(state, false),
        "Tab" if commands::complete(state) => {}
        // Leaving the field makes the lab's single-key shortcuts available again.
        "Escape" => browser::focus(".console .log"),
        _ => return false,
    }
    event.prevent_default();
    true
}

fn after_render(state: &mut LabState) {
    if state.console.wants_focus
        && let Some(field) =
            browser::element(PROMPT).and_then(|it| it.dyn_into::<HtmlElement>().ok())
    {
        state.console.take_focus();
        let _ = field.focus();
        browser::scroll_to(".console");
    }
}

/// Everything that the console shows.
#[derive(PartialEq)]
struct View {
    /// Each client's node and name, whether it is selected, and whether it has unseen output.
    tabs: Vec<(u8, String, bool, bool)>,
    tool: &'static str,
    lines: Vec<Line>,
    draft: String,
    rejection: Option<Rejection>,
    /// The label and the action of each suggestion or completion.
    chips: Vec<(String, String)>,
}

fn view(state: &LabState) -> Html {
    let Some(terminal) = commands::terminal(state) else { return Html::default() };
    let tab = |it: &Terminal| {
        let is_selected = it.node == terminal.node;
        (
            it.node.0,
            it.name().to_string(),
            is_selected,
            !is_selected && commands::has_news(state, it),
        )
    };
    let mut lines = commands::lines(state, &terminal);
    lines.extend(terminal.status().map(|it| LineKind::Remark.line(it)));
    if lines.is_empty() {
        let advice = tr!(
            "Press Tab to complete, or ↑ for earlier commands. Type help to list all commands."
        );
        lines.push(LineKind::Remark.line(advice));
    }
    let draft = state.console.draft.clone();
    let chips = if draft.is_empty() {
        let chip = |line: String| (line.clone(), ConsoleCommand::Run(line).into());
        terminal.suggestions().into_iter().map(chip).collect()
    } else {
        let candidates = terminal.complete(&draft).1.into_iter().take(CANDIDATES_MAX).enumerate();
        candidates.map(|(index, word)| (word, ConsoleCommand::Pick(index).into())).collect()
    };
    memo(View {
        tabs: Terminal::all(state.run.session().world()).iter().map(tab).collect(),
        tool: terminal.tool_name(),
        rejection: state.console.rejection.clone(),
        lines,
        draft,
        chips,
    })
}

fn line(Line { kind, text, detail }: &Line) -> Html {
    let class = ["command", "output", "event", "error", "comment"][*kind as usize];
    html! { <p {class}><span>{ text }</span><small>{ detail }</small></p> }
}

impl Memo for View {
    fn draw(&self) -> Html {
        let tab = |(node, name, is_selected, has_news): &(u8, String, bool, bool)| {
            html! {
                <button
                    type="button"
                    class={has_news.then_some("news")}
                    title={has_news.then(|| tr!("New output"))}
                    aria-pressed={is_selected.to_string()}
                    data-do={String::from(ConsoleCommand::Tab(*node))}
                >
                    { name }
                </button>
            }
        };
        let chip = |(label, action): &(String, String)| {
            html! { <button type="button" data-do={action.clone()}>{ label.trim_end() }</button> }
        };
        let is_completing = !self.draft.is_empty();
        let Rejection { message, forms } = self.rejection.clone().unwrap_or_default();
        html! {
            <section class="console" aria-label={tr!("Console")}>
                <div class="clients">
                    <div role="group" aria-label={tr!("Clients")}>{ for self.tabs.iter().map(tab) }</div>
                    <button type="button" aria-label={tr!("Close console")} title={tr!("Close console")} data-do={String::from(ConsoleCommand::Close)}>
                        { icon(icons::CROSS) }
                    </button>
                </div>
                <div class="log" role="log" tabindex="0" aria-label={tr!("Output")}>
                    <div>{ for self.lines.iter().map(line) }</div>
                </div>
                <form data-do={String::from(ConsoleCommand::Enter)}>
                    <input
                        id={PROMPT}
                        value={self.draft.clone()}
                        placeholder={format!("{} …", self.tool)}
                        aria-label={tr!("Command")}
                        aria-describedby="prompt-error"
                        aria-invalid={self.rejection.is_some().to_string()}
                        autocomplete="off"
                        autocapitalize="off"
                        autocorrect="off"
                        spellcheck="false"
                        enterkeyhint="send"
                    />
                    <button type="submit">{ tr!("Run") }</button>
                </form>
                <div id="prompt-error" role="alert">{ for (!message.is_empty()).then(|| html! { <p>{ message }</p> }) }{ for forms.iter().map(|it| html! { <code>{ it }</code> }) }</div>
                <div class={classes!("next", is_completing.then_some("words"))} role="group" aria-label={if is_completing { tr!("Completions") } else { tr!("Suggested commands") }}>
                    { for self.chips.iter().map(chip) }
                </div>
            </section>
        }
    }
}
