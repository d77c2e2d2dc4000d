//! The panel that shows a target's state and the actions available on it. Most buttons run a scenario statement.

use super::variables::Variables;
use crate::web::icons;
use crate::web::lab::state::LabState;
use crate::web::lab::view::offers::{self, Act, arrow};
use crate::web::widgets::icon::icon;
use crate::web::widgets::memo::memo;
use quorarium_core::picture::parts::node;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scenario::number::Rate;
use quorarium_core::scene::{ClientScene, MessageScene, NodeScene, Scene};
use quorarium_engine::protocol::command::written;
use quorarium_engine::translation::{displayed, lookup, tr};
use yew::prelude::*;

/// A title, the target's state, and the controls that follow the actions under More.
struct Menu {
    head: Html,
    facts: Html,
    more: Option<Html>,
}

/// Draws the panel of the selected target.
pub fn target_panel(state: &LabState) -> Html {
    let options = &state.view_options;
    let target = options.selected_node().map(Target::Node).or(options.selected);
    let Some((menu, (common, more))) =
        target.and_then(|target| menu(state, target).zip(offers::of(state, target)))
    else {
        let advice = match target {
            Some(Target::Message(_)) => tr!("This message is no longer in flight."),
            _ => tr!("Click a node, a message or a link to see its state."),
        };
        return html! { <section class="target"><p class="advice">{ advice }</p></section> };
    };
    // Buttons are keyed by position, so that a button keeps the focus when its action changes.
    let buttons = |acts: Vec<Act>| {
        let is_permitted = |act: &Act| state.offer.permits(act.action.trim_prefix("do "));
        let acts = acts.into_iter().filter(|act| !state.is_recording() && is_permitted(act));
        let acts = acts.enumerate();
        html! {
            { for acts.map(|(place, act)| html! {
                <button type="button" class="act" key={place} data-do={act.action}>
                    { icon(act.icon) }<span>{ act.label }</span>
                    if let Some(key) = act.key { <kbd>{ key }</kbd> }
                </button>
            }) }
        }
    };
    html! {
        <section class="target" aria-label={tr!("Actions")}>
            <h2 class="what">{ menu.head }</h2>
            <div class="facts" tabindex="0">{ menu.facts }</div>
            <div class="acts common">{ buttons(common) }</div>
            if let Some(rest) = menu.more {
                <details>
                    <summary class="btn">{ tr!("More") }{ icon(icons::MORE) }</summary>
                    <div class="acts">{ buttons(more) }{ rest }</div>
                </details>
            }
        </section>
    }
}

fn menu(state: &LabState, target: Target) -> Option<Menu> {
    let scene = &state.run.shown.scene;
    Some(match target {
        Target::Node(place) => of_node(state, place, scene.nodes.get(place)?),
        Target::Message(number) => {
            of_message(state, scene.messages.iter().find(|message| message.number == number)?)
        }
        Target::Link(from, to) => {
            let (a, b) = (&scene.nodes.get(from)?.name, &scene.nodes.get(to)?.name);
            Menu {
                head: html! { { tr!("Link {a} – {b}", a, b) } },
                facts: Html::default(),
                more: None,
            }
        }
        Target::Client(place) => of_client(scene.clients.get(place)?),
        Target::Cell(..) | Target::Variable(..) | Target::Step(_) | Target::Branch(_) => {
            return None;
        }
    })
}

fn of_node(state: &LabState, place: usize, node: &NodeScene) -> Menu {
    let (scene, name) = (&state.run.shown.scene, &node.name);
    let rate = Rate::of(node.clock).unwrap_or_default();
    let before = state.run.shown.before.as_ref().and_then(|scene| scene.nodes.get(place).cloned());
    let names = scene.names().into_iter().map(|own| (own.clone(), displayed(&own))).collect();
    let variables = Variables { place, node: node.clone(), before, step: state.run.step(), names };
    let rest = html! {
        <>
            if !state.is_recording() && state.offer.permits("set") {
                <label class="rate">
                    <span>{ tr!("Clock speed") }</span><output class="mono">{ format!("{rate}×") }</output>
                    <input type="range" min="0.1" max="3" step="0.1" value={rate.to_string()}
                        data-do={format!("do set clock {name} {{}}")} />
                </label>
            }
            <button type="button" class="btn quiet" data-do={format!("only {}", Target::Node(place))}>
                { tr!("Show steps for {name}", name) }{ icon(icons::ONWARD) }
            </button>
        </>
    };
    Menu {
        head: html! { <>{ displayed(name) }{ status(scene, node) }</> },
        facts: html! {
            <>
                if let Some((lines, present)) = scene.recipes().and_then(|view| view.column(place)?.program) {
                    <ol class="recipe" aria-label={tr!("Recipe")}>
                        { for lines.iter().enumerate().map(|(at, line)| html! {
                            <li aria-current={(at == present).then_some("step")}>{ lookup(line) }</li>
                        }) }
                    </ol>
                }
                { memo(variables) }
            </>
        },
        more: Some(rest),
    }
}

/// The badge of a node, and its role.
fn status(scene: &Scene, node: &NodeScene) -> Html {
    let view = node.view.as_ref().filter(|view| node.up && !view.badge.is_empty());
    html! {
        <>
            if let Some(view) = view {
                <span class={format!("pill tb {}", scene.hue(view.epoch))}>{ &view.badge }</span>
            }
            <span class="mid">{ node::role_name(node) }</span>
            if node.is_byzantine { <span class="mid">{ tr!("Byzantine") }</span> }
        </>
    }
}

fn of_message(state: &LabState, message: &MessageScene) -> Menu {
    let (scene, number) = (&state.run.shown.scene, message.number);
    let due = message.due.saturating_sub(scene.now);
    let arrives = if message.is_held {
        tr!("when you release it").to_string()
    } else if scene.network_manual {
        tr!("when you deliver it").to_string()
    } else {
        tr!("in {due}", due)
    };

    Menu {
        head: html! {
            <>
                <span class={format!("pill tb {}", scene.hue(message.epoch))}>{ format!("#{number}") }</span>
                { message.kind }
                <span class="dim">{ arrow(scene.name_of(&message.from), scene.name_of(&message.to)) }</span>
            </>
        },
        facts: html! {
            <>
            if !state.is_recording() { { super::lies::menu(state.run.session(), number) } }
            <dl class="flds">
                { for message.fields.iter().map(|(name, value)| html! {
                    <div><dt>{ *name }</dt><dd>{ displayed(&value.to_string()) }</dd></div>
                }) }
                <div>
                    <dt>{ tr!("arrives") }</dt>
                    <dd>{ arrives }</dd>
                </div>
            </dl>
            </>
        },
        more: None,
    }
}

fn of_client(client: &ClientScene) -> Menu {
    let matching =
        client.matching.map(|(have, all)| tr!("{have} of {all} matching replies", have, all));
    let heard =
        client.heard.as_deref().or(matching.as_deref()).unwrap_or(tr!("waiting for a reply"));
    Menu {
        head: html! { <>{ tr!("Client {name}", name = client.name) }<span class="mid">{ written(&client.command) }</span></> },
        facts: html! { <dl class="flds"><div><dt>{ tr!("reply") }</dt><dd>{ heard }</dd></div></dl> },
        more: None,
    }
}
