//! The sheet for a client's request, or for a value that is proposed.

use crate::catalog::find_protocol;
use crate::language::tr;
use crate::protocol::service::Program;
use crate::render::stage::default_server;
use crate::render::target::Target;
use crate::scenario::statement::RECIPE;
use crate::web::action::fill;
use crate::web::lab::state::LabState;
use crate::web::lab::suggestions::next_proposal;
use crate::web::widgets::field::Field;
use crate::web::widgets::memo::memo;
use yew::prelude::*;

/// Draws the request form, with fields for the command, the node and the client.
pub fn request(state: &LabState) -> Html {
    let proposers = state.run.session().proposers();
    if !proposers.is_empty() {
        return proposal(state, &proposers);
    }
    let scene = &state.run.shown.scene;
    let leads = find_protocol(state.run.session().protocol()).is_some_and(|entry| entry.leads);
    let asked = state.view_options.request_to;
    if let Some(place) = scene.kubectl().filter(|place| asked.is_none_or(|it| it == *place)) {
        return kubectl(state, place);
    }
    let program =
        scene.nodes.iter().filter_map(|node| node.program).rfind(|it| !it.commands.is_empty());
    let client =
        asked.and_then(|place| scene.nodes.get(place)).filter(|node| node.program.is_some());
    let (asked, client) = client.map_or((asked, "c1"), |node| (None, &node.name));
    let usual = default_server(state.run.session().protocol());
    html! {
        <>
            <form data-do="do request {command}{to} as {client}">
                <label>
                    <span>{ tr!("Command") }</span>
                    { memo(Field { name: Some("command"), value: state.next_command(), is_code: true, ..Field::default() }) }
                </label>
                <label>
                    <span>{ tr!("Node") }</span>
                    <select name="to" class="field">
                        // Options are inserted last to first, and by default the browser selects the first one inserted.
                        if leads {
                            <option value="" selected={asked.is_none()}>{ usual }</option>
                        }
                        { for scene.nodes.iter().enumerate().filter(|(_, node)| node.program.is_none()).map(|(place, node)| html! {
                            <option
                                value={format!(" to {}", node.name)}
                                selected={asked == Some(place)}
                            >
                                { &node.name }
                            </option>
                        }) }
                    </select>
                </label>
                <label>
                    <span>{ tr!("Client") }</span>
                    <select name="client" class="field">
                        { for (1..=5).map(|number| format!("c{number}")).map(|name| html! { <option selected={name == client}>{ name.clone() }</option>
                        }) }
                    </select>
                </label>
                <button type="submit" class="btn pri">{ tr!("Send") }</button>
            </form>
            <p class="mid">
                { if program.is_some() { tr!("Click an example to send it. You can also type ") } else { tr!("A command is either ") } }<code>{ "key=value" }</code>{ tr!(", which writes a value, or ") }
                <code>{ "get key" }</code>{ tr!(", which reads one.") }
            </p>
            { for program.map(|program| examples(program, &|it| format!("do request {it} as {client}"))) }
        </>
    }
}

/// A command line for Kubernetes.
fn kubectl(state: &LabState, place: usize) -> Html {
    let value = state.asked_for.clone().unwrap_or_else(|| "apply web replicas=3".to_string());
    html! {
        <>
            <form data-do="do kubectl {command}">
                <label>
                    <span>{ "kubectl" }</span>
                    { memo(Field { name: Some("command"), value, is_code: true, ..Field::default() }) }
                </label>
                <button type="submit" class="btn pri">{ tr!("Run") }</button>
            </form>
            { for state.run.shown.scene.nodes[place].program.map(|program| examples(program, &|it| format!("do kubectl {it}"))) }
            <button type="button" class="btn quiet" data-do={format!("open {}", Target::Node(place))}>
                { tr!("Crash, isolate or pause kubectl") }
            </button>
        </>
    }
}

/// Draws a service's example commands as buttons that send them.
fn examples(program: &Program, action: &dyn Fn(&str) -> String) -> Html {
    let values = [("key", "x"), ("value", "1"), ("number", "2"), ("revision", "2")];
    let commands = program.commands.iter().map(|command| fill(command, values.into_iter()));
    let (recipes, commands): (Vec<_>, Vec<_>) = commands.partition(|it| it.starts_with(RECIPE));
    let group = |label: &'static str, commands: Vec<String>| {
        html! {
            <div class="examples" role="group" aria-label={label}>
                { for commands.into_iter().map(|command| html! {
                    <button type="button" data-do={action(&command)}>{ command.clone() }</button>
                }) }
            </div>
        }
    };
    html! {
        <>
            { group(tr!("Examples"), commands) }
            if !recipes.is_empty() {
                <p class="mid">{ tr!("A recipe is a program that keeps running on the client until you click Release.") }</p>
                { group(tr!("Recipes"), recipes) }
            }
        </>
    }
}

/// Draws the form for proposing a value, for protocols that have no clients.
fn proposal(state: &LabState, proposers: &[String]) -> Html {
    let (proposer, value) = next_proposal(state);
    let proposer = &state.run.shown.scene.nodes[proposer].name;
    html! {
        <>
            <form data-do="do propose {proposer} {value}">
                <label>
                    <span>{ tr!("Value") }</span>
                    { memo(Field {
                        name: Some("value"),
                        value,
                        is_code: true,
                        ..Field::default()
                    }) }
                </label>
                <label>
                    <span>{ tr!("Proposer") }</span>
                    <select name="proposer" class="field">
                        { for proposers.iter().map(|name| html! {
                            <option selected={name == proposer}>{ name }</option>
                        }) }
                    </select>
                </label>
                <button type="submit" class="btn pri">{ tr!("Propose") }</button>
            </form>
            <p class="mid">{ tr!("The value must be a single word. If you use the same proposer again, it starts over with a higher proposal number.") }</p>
        </>
    }
}
