//! The Settings sheet for the cluster, network, disk, timers and rules. Each option can be reset to its default.

use crate::language::{lookup, tr};
use crate::protocol::options::{OptionKind, OptionSpec, OptionValue};
use crate::protocol::rule::{Rule, Switch};
use crate::web::lab::state::LabState;
use crate::web::widgets::field::Field;
use crate::web::widgets::memo::memo;
use yew::prelude::*;

/// Draws all settings. Changing the cluster starts a new run. Any other change is a step, so stepping back undoes it.
pub fn settings(state: &LabState) -> Html {
    let session = state.run.session();
    html! {
        <>
            <h3>{ tr!("Cluster") }</h3>
            <p class="dim">{ tr!("Changing these settings starts a new run.") }</p>
            { super::cluster::size_and_seed(state) }
            <h3>{ tr!("Network, disk and timers") }</h3>
            <p class="dim">{ tr!("Changes to these settings take effect at the current step.") }</p>
            { manual("network", tr!("Deliver messages manually"), state.run.shown.scene.network_manual) }
            { manual("timers", tr!("Trigger timers manually"), state.run.shown.scene.timers_manual) }
            { for session.options().iter().map(|(choice, setting)| option(choice, setting, session.default_of(choice))) }
            { locals(state) }
            <h3>{ tr!("Rules") }</h3>
            <p class="dim">{ tr!("Turning a rule off disables it on every node. Each rule has a note that explains what can go wrong without it.") }</p>
            { for session.rules().iter().filter(|(rule, _)| rule.can_be_off()).map(|(it, on)| rule(it, *on)) }
        </>
    }
}

/// Draws the per-link and per-node overrides, and a field for adding more.
fn locals(state: &LabState) -> Html {
    let field = |label: String, action: String, value: String| {
        let field = memo(Field { action: Some(action), value, is_code: true, ..Field::default() });
        html! { <label><span>{ label }</span>{ field }</label> }
    };
    let known = state.run.session().local_options().into_iter();
    html! {
        <>
            <h3>{ tr!("Per-link and per-node settings") }</h3>
            <p class="dim">{ tr!("For example, type \"latency A-B 46ms\", \"disk B 5ms\" or \"region B east-us\".") }</p>
            <div class="locals">
                { field("set".to_string(), "do set {}".to_string(), String::new()) }
                { for known.map(|(option, value)| field(option.to_string(), format!("do set {option} {{}}"), value)) }
            </div>
        </>
    }
}

fn manual(what: &'static str, says: &'static str, is_manual: bool) -> Html {
    let next = if is_manual { "auto" } else { "manual" };
    html! {
        <label class="row">
            <input type="checkbox" checked={is_manual} data-do={format!("do {what} {next}")} />
            <span>{ says }</span>
        </label>
    }
}

fn option(choice: &'static OptionSpec, setting: &OptionValue, default: &str) -> Html {
    let name = choice.name;
    let value = setting.to_string();
    let is_default = value == default;
    let action = format!("do set {name} {{}}");
    let control = match (choice.kind, setting) {
        (OptionKind::Switch, OptionValue::Switch(on)) => html! {
            <input id={name} type="checkbox" checked={*on} data-do={action} />
        },
        (OptionKind::Word(words), _) => html! {
            <select id={name} class="field" data-do={action}>
                { for words.iter().map(|word| html! {
                    <option selected={*word == value}>{ *word }</option>
                }) }
            </select>
        },
        _ => memo(Field {
            id: Some(name),
            action: Some(action),
            value: value.clone(),
            is_code: true,
            ..Field::default()
        }),
    };
    html! {
        <div class="option">
            <label for={name}><code>{ name }</code></label>
            { control }
            <p class="mid">{ lookup(choice.description) }</p>
            if is_default {
                <span class="dim">{ tr!("default") }</span>
            } else {
                <button type="button" class="btn" data-do={format!("do set {name} {default}")}>
                    { tr!("Reset to {default}", default) }
                </button>
            }
        </div>
    }
}

fn rule(rule: &'static Rule, is_on: bool) -> Html {
    let next = if is_on { "off" } else { "on" };
    let breaks = match rule.switch {
        Switch::Safety { breaks, .. } => {
            tr!("Without this rule, {breaks} can be violated.", breaks)
        }
        Switch::Efficiency { costs } => tr!("Without this rule, {costs}.", costs = lookup(costs)),
        Switch::Liveness { .. } => {
            tr!("Without this rule, the cluster may never make progress.").to_string()
        }
        Switch::Fixed => String::new(),
    };
    html! {
        <label class={if is_on { "row" } else { "row off" }}>
            <input type="checkbox" checked={is_on} data-do={format!("do rule {next} {}", rule.id)} />
            <span>
                { lookup(rule.says) }{ " " }<span class="cite">{ lookup(rule.section) }</span>
                <span class="dim">{ format!(" {breaks}") }</span>
            </span>
        </label>
    }
}
