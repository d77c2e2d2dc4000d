//! The panel that shows a target's state and the actions available on it. Most buttons run a scenario statement.

use super::variables::Variables;
use crate::web::lab::state::LabState;
use crate::web::widgets::icon::{self, icon};
use crate::web::widgets::memo::memo;
use quorarium_core::language::{displayed, lookup, tr};
use quorarium_core::protocol::cluster::NodeId;
use quorarium_core::protocol::command::written;
use quorarium_core::render::node;
use quorarium_core::render::target::Target;
use quorarium_core::scenario::number::Rate;
use quorarium_core::services::recipe::Lock;
use quorarium_core::session::scene::{ClientScene, MessageScene, NodeScene, Scene};
use quorarium_core::sim::action::{Action, DiskAction};
use quorarium_core::sim::client::Client;
use quorarium_core::sim::world::World;
use yew::prelude::*;

/// A button: its icon, its label, its key if it has one, and its action.
struct Act(&'static str, String, Option<&'static str>, String);

/// A title, the target's state, the common actions, and what is under More.
struct Menu {
    head: Html,
    facts: Html,
    acts: Vec<Act>,
    more: Option<(Vec<Act>, Html)>,
}

/// Draws the panel of the selected target.
pub fn target_panel(state: &LabState) -> Html {
    let options = &state.view_options;
    let target = options.selected_node().map(Target::Node).or(options.selected);
    let Some(menu) = target.and_then(|target| menu(state, target)) else {
        let advice = match target {
            Some(Target::Message(_)) => tr!("This message is no longer in flight."),
            _ => tr!("Click a node, a message or a link to see its state."),
        };
        return html! { <section class="target"><p class="advice">{ advice }</p></section> };
    };
    // Buttons are keyed by position, so that a button keeps the focus when its action changes.
    let buttons = |acts: Vec<Act>| {
        let acts = acts.into_iter().filter(|_| !state.is_recording()).enumerate();
        html! {
            { for acts.map(|(place, Act(data, name, key, action))| html! {
                <button type="button" class="act" key={place} data-do={action}>
                    { icon(data) }<span>{ name }</span>
                    if let Some(key) = key { <kbd>{ key }</kbd> }
                </button>
            }) }
        }
    };
    html! {
        <section class="target" aria-label={tr!("Actions")}>
            <h2 class="what">{ menu.head }</h2>
            <div class="facts" tabindex="0">{ menu.facts }</div>
            <div class="acts common">{ buttons(menu.acts) }</div>
            if let Some((acts, rest)) = menu.more {
                <details>
                    <summary class="btn">{ tr!("More") }{ icon(icon::MORE) }</summary>
                    <div class="acts">{ buttons(acts) }{ rest }</div>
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
            of_link(scene, (from, scene.nodes.get(from)?), (to, scene.nodes.get(to)?))
        }
        Target::Client(place) => of_client(scene.clients.get(place)?, can_retry(state, place)),
        Target::Cell(..) | Target::Variable(..) | Target::Step(_) | Target::Branch(_) => {
            return None;
        }
    })
}

fn act(
    data: &'static str,
    name: impl Into<String>,
    key: Option<&'static str>,
    statement: String,
) -> Act {
    Act(data, name.into(), key, format!("do {statement}"))
}

fn of_node(state: &LabState, place: usize, node: &NodeScene) -> Menu {
    let (scene, name) = (&state.run.shown.scene, &node.name);
    let (acts, more) = node_actions(state, place, node);
    let rate = Rate::of(node.clock).unwrap_or_default();
    let before = state.run.shown.before.as_ref().and_then(|scene| scene.nodes.get(place).cloned());
    let names = scene.names().into_iter().map(|own| (own.clone(), displayed(&own))).collect();
    let variables = Variables { place, node: node.clone(), before, step: state.run.step(), names };
    let rest = html! {
        <>
            if !state.is_recording() {
                <label class="rate">
                    <span>{ tr!("Clock speed") }</span><output class="mono">{ format!("{rate}×") }</output>
                    <input type="range" min="0.1" max="3" step="0.1" value={rate.to_string()}
                        data-do={format!("do set clock {name} {{}}")} />
                </label>
            }
            <button type="button" class="btn quiet" data-do={format!("only {}", Target::Node(place))}>
                { tr!("Show steps for {name}", name) }{ icon(icon::ONWARD) }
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
        acts,
        more: Some((more, rest)),
    }
}

/// A node's common actions, and those under More. The common ones are what the node would do next, and its typical fault. Crash
/// joins them on a page that lacks the lab's bottom bar.
fn node_actions(state: &LabState, place: usize, node: &NodeScene) -> (Vec<Act>, Vec<Act>) {
    let (scene, name, is_member) = (&state.run.shown.scene, &node.name, node.program.is_none());
    let is_cut = scene.cuts.iter().any(|(from, to)| [*from, *to].contains(&place));
    let links = (scene.nodes.len() > 1).then(|| match is_cut {
        true => act(icon::LINK, tr!("Heal links"), Some("I"), format!("heal {name}-*")),
        false => act(icon::SCISSORS, tr!("Isolate"), Some("I"), format!("isolate {name}")),
    });
    let (mut common, mut more) = (Vec::new(), Vec::new());
    if node.up {
        more = own_actions(scene, place, node);
        common.extend((!more.is_empty()).then(|| more.remove(0)));
        let crash = act(icon::POWER, tr!("Crash"), Some("K"), format!("crash {name}"));
        if state.has_lab_bar { &mut more } else { &mut common }.insert(0, crash);
        let pause = Some(match node.paused {
            true => act(icon::PLAY, tr!("Resume"), None, format!("resume {name}")),
            false => act(icon::PAUSE, tr!("Pause"), None, format!("pause {name}")),
        });
        let (usual, other) = if is_member { (links, pause) } else { (pause, links) };
        common.extend(usual);
        more.extend(other);
        if !node.synced {
            more.push(act(icon::DISK, tr!("Finish fsync"), None, format!("sync {name}")));
        }
    } else {
        common.push(act(icon::POWER, tr!("Restart"), Some("K"), format!("restart {name}")));
        common.extend(links);
    }
    if is_member {
        more.extend(administration(scene, place, node));
        more.push(act(icon::WIPE, tr!("Wipe disk"), None, format!("wipe {name}")));
        let (world, id) = (state.run.session().world(), NodeId(place as u8));
        if world.check(&Action::Byzantine(id)).is_ok() {
            more.push(act(icon::MASK, tr!("Make Byzantine"), None, format!("byzantine {name}")));
        }
        more.extend(recovery(world, place, node));
    }
    (common, more)
}

/// What a running node can be made to do, with the most useful action first.
fn own_actions(scene: &Scene, place: usize, node: &NodeScene) -> Vec<Act> {
    let mut acts = recipe(scene, place, node);
    let first_timer = acts.len();
    for (at, timer) in node.timers.iter().enumerate() {
        let label = match timer.label {
            Some(label) => lookup(label).to_string(),
            None => tr!("Trigger {timer} timeout", timer = lookup(timer.name)),
        };
        let key = (at == 0).then_some("T");
        acts.push(act(icon::BOLT, label, key, format!("timeout {} {}", node.name, timer.name)));
    }
    if scene.accepts_requests(node) {
        let ask =
            Act(icon::CLIENT, scene.request_label().to_string(), Some("C"), format!("ask {place}"));
        acts.insert(if node.program.is_some() { first_timer } else { acts.len() }, ask);
    }
    acts
}

/// The actions for a client's recipe, and the switch for fencing.
fn recipe(scene: &Scene, place: usize, node: &NodeScene) -> Vec<Act> {
    let Some((view, column)) = scene.recipes().and_then(|view| Some((view, view.column(place)?)))
    else {
        return Vec::new();
    };
    let tell =
        |data, label, words: &str| act(data, label, None, format!("recipe {} {words}", node.name));
    let mut acts = Vec::new();
    if !node.paused {
        acts.extend(
            (column.lock == Lock::Held).then(|| tell(icon::DELIVER, tr!("Use the lock"), "use")),
        );
        acts.push(match column.program {
            Some(_) => tell(icon::CROSS, tr!("Release"), "release"),
            None => tell(icon::CLIENT, tr!("Request the lock"), &view.asks),
        });
    }
    if view.lock.is_some() {
        let (label, to) = if scene.is_fenced {
            (tr!("Turn fencing off"), "off")
        } else {
            (tr!("Turn fencing on"), "on")
        };
        acts.push(act(icon::TICK, label, None, format!("set fencing {to}")));
    }
    acts
}

/// An operator's actions on a member: change the membership, transfer leadership or take a snapshot. If there are several
/// leaders, a request is offered once for each of them.
fn administration(scene: &Scene, place: usize, node: &NodeScene) -> Vec<Act> {
    let (id, name) = (NodeId(u8::try_from(place).unwrap_or(u8::MAX)), &node.name);
    let (leaders, mut acts) = (scene.nodes_where(NodeScene::leads), Vec::new());
    for asked in leaders.iter() {
        let NodeScene { name: leader, view, .. } = &scene.nodes[asked.index()];
        let Some(members) = view.as_ref().and_then(|view| view.members.as_ref()) else { continue };
        let mut offer = |data, action: &str, request: String, to: &str| {
            acts.push(match leaders.len() {
                1 => act(data, action, None, request),
                _ => act(
                    data,
                    tr!("{action} via {leader}", action, leader),
                    None,
                    format!("{request} {to} {leader}"),
                ),
            });
        };
        let votes = members.voters().contains(id);
        let learns = members.learners.iter().any(|(learner, _)| *learner == id);
        if asked == id {
            let is_free = |name: &String| scene.nodes.iter().all(|node| node.name != *name);
            let next = ('A'..='Z').map(String::from).find(is_free).unwrap_or_default();
            offer(icon::LINK, &tr!("Add {next}", next), format!("add {next}"), "to");
        } else if votes && node.up {
            offer(icon::ONWARD, tr!("Make leader"), format!("transfer to {name}"), "from");
        } else if learns && node.up {
            offer(icon::TICK, tr!("Promote"), format!("promote {name}"), "to");
        } else if !votes && !learns {
            offer(icon::LINK, tr!("Add"), format!("add {name}"), "to");
        }
        if votes || learns {
            offer(icon::CROSS, tr!("Remove"), format!("remove {name}"), "to");
        }
    }
    if node.up && node.view.as_ref().is_some_and(|view| view.members.is_some()) {
        acts.push(act(icon::COPY, tr!("Take snapshot"), None, format!("snapshot {name}")));
    }
    acts
}

/// The actions on a member's disk. A new cluster can be forced only once the quorum is lost.
fn recovery(world: &World, place: usize, node: &NodeScene) -> Vec<Act> {
    let (id, name) = (NodeId(u8::try_from(place).unwrap_or(u8::MAX)), &node.name);
    let last =
        node.disk_view.as_ref().and_then(|disk| disk.log.last()).map_or(0, |cell| cell.index);
    let up = world.cluster().nodes().filter(|node| world.host(*node).process.is_some());
    let has_quorum = world.membership().has_both_quorums(up.collect());
    let offers = [
        (
            DiskAction::Corrupt { node: id, from: last },
            icon::WIPE,
            tr!("Lose last entry"),
            format!("corrupt {name} from {last}"),
        ),
        (DiskAction::Backup(id), icon::DISK, tr!("Save backup"), format!("backup {name}")),
        (DiskAction::Restore, icon::RESET, tr!("Restore backup"), "restore".to_string()),
        (
            DiskAction::ForceNewCluster(id),
            icon::FLAG,
            tr!("Force new cluster"),
            format!("restart {name} force-new-cluster"),
        ),
    ];
    let applies = |action: DiskAction| {
        !(has_quorum && action == DiskAction::ForceNewCluster(id))
            && world.check(&Action::Disk(action)).is_ok()
    };
    let offers = offers.into_iter().filter(|(action, ..)| applies(*action));
    offers.map(|(_, data, label, statement)| act(data, label, None, statement)).collect()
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

    let acts = [
        act(icon::DELIVER, tr!("Deliver"), Some("D"), format!("deliver #{number}")),
        act(icon::CROSS, tr!("Drop"), Some("X"), format!("drop #{number}")),
        act(icon::CLOCK, tr!("Delay 20 ms"), Some("L"), format!("delay #{number} by 20ms")),
        match message.is_held {
            true => act(icon::PLAY, tr!("Release"), None, format!("release #{number}")),
            false => act(icon::PAUSE, tr!("Hold"), None, format!("hold #{number}")),
        },
        act(icon::COPY, tr!("Duplicate"), Some("U"), format!("duplicate #{number}")),
    ];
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
        acts: acts.into_iter().take(if message.can_duplicate { 5 } else { 4 }).collect(),
        more: None,
    }
}

fn arrow(from: &str, to: &str) -> String {
    format!("{} → {}", displayed(from), displayed(to))
}

fn of_link(scene: &Scene, (from, a): (usize, &NodeScene), (to, b): (usize, &NodeScene)) -> Menu {
    let (a, b) = (&a.name, &b.name);
    let way = |link: (usize, usize), a: &str, b: &str| {
        let text = arrow(a, b);
        match scene.cuts.contains(&link) {
            true => act(icon::LINK, tr!("Heal {text}", text), None, format!("heal {a}->{b}")),
            false => act(icon::SCISSORS, tr!("Cut {text}", text), None, format!("cut {a}->{b}")),
        }
    };
    let is_cut = scene.cuts.contains(&(from, to)) || scene.cuts.contains(&(to, from));
    Menu {
        head: html! { { tr!("Link {a} – {b}", a, b) } },
        facts: Html::default(),
        more: None,
        acts: vec![
            match is_cut {
                true => act(icon::LINK, tr!("Heal both ways"), None, format!("heal {a}-{b}")),
                false => act(icon::SCISSORS, tr!("Cut both ways"), None, format!("cut {a}-{b}")),
            },
            way((from, to), a, b),
            way((to, from), b, a),
        ],
    }
}

/// False if the protocol forbids a retry of this client's last command.
fn can_retry(state: &LabState, place: usize) -> bool {
    let world = state.run.session().world();
    let retry = |(client, known): (_, &Client)| Action::Retry { client, to: known.target };
    world.clients().iter().nth(place).is_none_or(|it| world.check(&retry(it)).is_ok())
}

fn of_client(client: &ClientScene, can_retry: bool) -> Menu {
    let matching =
        client.matching.map(|(have, all)| tr!("{have} of {all} matching replies", have, all));
    let heard =
        client.heard.as_deref().or(matching.as_deref()).unwrap_or(tr!("waiting for a reply"));
    Menu {
        head: html! { <>{ tr!("Client {name}", name = client.name) }<span class="mid">{ written(&client.command) }</span></> },
        facts: html! { <dl class="flds"><div><dt>{ tr!("reply") }</dt><dd>{ heard }</dd></div></dl> },
        acts: Vec::from_iter(
            can_retry
                .then(|| act(icon::RESET, tr!("Retry"), None, format!("retry {}", client.name))),
        ),
        more: None,
    }
}
