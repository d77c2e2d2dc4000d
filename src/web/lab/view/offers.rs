//! The actions that are available on a target. The inspector has all of them, and a bubble has a few.

pub(crate) mod bubble;
#[cfg(test)]
mod tests;

use crate::web::icons as icon;
use crate::web::lab::state::LabState;
use quorarium_core::lesson::Control;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scenario::phrase::NodeVerb;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scenario::word::Word;
use quorarium_core::scene::{MessageScene, NodeScene, Scene, TimerScene};
use quorarium_core::services::recipe::Lock;
use quorarium_core::session::resolving::moves::Move;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::sim::action::{Action, DiskAction};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{displayed, lookup, tr};

/// A button.
pub struct Act {
    pub icon: &'static str,
    pub label: String,
    pub key: Option<&'static str>,
    /// Its `data-do` text.
    pub action: String,
    /// Its kind, if every bubble has it. Any other action is in a bubble only at a goal that needs it.
    usual: Option<Control>,
    /// Its label in a bubble, if that is a simpler one.
    pub simple: Option<&'static str>,
}

impl Act {
    fn usual(self, control: Control) -> Act {
        self.usual_if(true, control)
    }

    fn usual_if(self, is_usual: bool, control: Control) -> Act {
        Act { usual: is_usual.then_some(control), ..self }
    }

    fn simply(self, label: &'static str) -> Act {
        Act { simple: Some(label), ..self }
    }
}

fn act(
    icon: &'static str,
    label: impl Into<String>,
    key: Option<&'static str>,
    statement: String,
) -> Act {
    Act {
        icon,
        label: label.into(),
        key,
        action: format!("do {statement}"),
        usual: None,
        simple: None,
    }
}

/// The common actions, and those that the inspector has under More. Returns `None` if the target is gone.
pub fn of(state: &LabState, target: Target) -> Option<(Vec<Act>, Vec<Act>)> {
    let scene = &state.run.shown.scene;
    let common = match target {
        Target::Node(place) => return Some(of_node(state, place, scene.nodes.get(place)?)),
        Target::Message(number) => {
            of_message(scene.messages.iter().find(|message| message.number == number)?)
        }
        Target::Link(from, to) => {
            of_link(scene, (from, scene.nodes.get(from)?), (to, scene.nodes.get(to)?))
        }
        Target::Client(place) => {
            let retry = format!("retry {}", scene.clients.get(place)?.name);
            Vec::from_iter(
                can_retry(state, place).then(|| act(icon::RESET, tr!("Retry"), None, retry)),
            )
        }
        _ => return None,
    };
    Some((common, Vec::new()))
}

/// A node's common actions, and those under More. The common ones are what the node would do next, and its typical fault. Crash
/// joins them on a page that lacks the lab's bottom bar.
fn of_node(state: &LabState, place: usize, node: &NodeScene) -> (Vec<Act>, Vec<Act>) {
    let (scene, name, is_member) = (&state.run.shown.scene, &node.name, node.program.is_none());
    let mut links = links(state, place, name).into_iter();
    let first_link = links.next();

    let (mut common, mut more) = (Vec::new(), Vec::new());
    if node.up {
        more = own_actions(state, place, node);
        common.extend((!more.is_empty()).then(|| more.remove(0)));
        let crash = act(icon::POWER, tr!("Crash"), Some("K"), format!("crash {name}"))
            .usual(Control::Crash);
        if state.has_lab_bar { &mut more } else { &mut common }.insert(0, crash);

        let is_client = !is_member && scene.accepts_requests(node);
        let pause = Some(match node.paused {
            true => {
                act(icon::PLAY, tr!("Resume"), None, format!("resume {name}")).usual(Control::Heal)
            }
            false => act(icon::PAUSE, tr!("Pause"), None, format!("pause {name}"))
                .usual_if(is_client, Control::Crash),
        });
        let (typical, other) = if is_member { (first_link, pause) } else { (pause, first_link) };
        common.extend(typical);
        more.extend(other);
        if !node.synced {
            more.push(act(icon::DISK, tr!("Finish fsync"), None, format!("sync {name}")));
        }
    } else {
        common.push(
            act(icon::POWER, tr!("Restart"), Some("K"), format!("restart {name}"))
                .usual(Control::Heal),
        );
        common.extend(first_link);
    }
    more.extend(links);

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

/// The actions on all of a node's links. A node at the edge of a partition can still be cut off from its own side.
fn links(state: &LabState, place: usize, name: &str) -> Vec<Act> {
    let cuts = state.run.shown.scene.cuts.iter();
    let cut = cuts.filter(|(from, to)| [*from, *to].contains(&place)).count();
    let isolate = Statement::Node(NodeVerb::Isolate, Word::new(name));
    let whole = match Move::of(&isolate, state.run.session().world()) {
        Some(Move::Cut(links)) => links.len(),
        _ => 0,
    };

    let mut acts = Vec::new();
    if cut > 0 {
        let heal = act(icon::LINK, tr!("Heal links"), Some("I"), format!("heal {name}-*"));
        acts.push(heal.usual_if(cut >= whole, Control::Heal).simply(tr!("Reconnect")));
    }
    if whole > 0 {
        let isolate =
            act(icon::SCISSORS, tr!("Isolate"), (cut == 0).then_some("I"), isolate.to_string());
        acts.push(isolate.usual(Control::Partition).simply(tr!("Cut off")));
    }
    acts
}

/// What a running node can be made to do, with the most useful action first.
fn own_actions(state: &LabState, place: usize, node: &NodeScene) -> Vec<Act> {
    let scene = &state.run.shown.scene;
    let mut acts = recipe(scene, place, node);
    let first_timer = acts.len();

    let usual = node.timers.iter().position(|timer| gives_up(state, node, timer));
    for (at, timer) in node.timers.iter().enumerate() {
        let label = match timer.label {
            Some(label) => lookup(label).to_string(),
            None => tr!("Trigger {timer} timeout", timer = lookup(timer.name)),
        };
        let key = (at == 0).then_some("T");
        let fire = act(icon::BOLT, label, key, format!("timeout {} {}", node.name, timer.name))
            .usual_if(usual == Some(at), Control::Suggested);

        // A goal's hints name each timer, because the reader may need several.
        let is_only_one = state.offer.is_in_turns && usual == Some(at);
        acts.push(match state.offer.solution {
            Some(_) if !is_only_one => fire,
            _ => fire.simply(tr!("Time out")),
        });
    }

    if scene.accepts_requests(node) {
        let ask = act(icon::CLIENT, scene.request_label(), Some("C"), String::new());
        let ask = Act { action: format!("ask {place}"), ..ask }.simply(tr!("Console"));
        let ask = ask.usual_if(scene.kubectl() == Some(place), Control::Request);
        acts.insert(if node.program.is_some() { first_timer } else { acts.len() }, ask);
    }
    acts
}

/// True for a timer with which a server gives up waiting.
fn gives_up(state: &LabState, node: &NodeScene, timer: &TimerScene) -> bool {
    let spec = state.run.session().world().protocol().profile().timer(timer.name);
    let is_wait = spec.watches_leader
        || spec.kind == TimerKind::Election
        || (spec.kind == TimerKind::Timeout && spec.label.is_none());
    is_wait && !node.leads() && node.program.is_none()
}

/// The actions for a client's recipe, and the switch for fencing.
fn recipe(scene: &Scene, place: usize, node: &NodeScene) -> Vec<Act> {
    let is_client = node.program.is_some() && scene.accepts_requests(node);
    let Some(view) = scene.recipes().filter(|_| is_client) else { return Vec::new() };
    let (column, has_lock) = (view.column(place), view.lock.is_some());

    // Any client could request a lock, but a bubble offers that only where there is one.
    let tell = |data, label, words: &str| {
        act(data, label, None, format!("recipe {} {words}", node.name))
            .usual_if(has_lock, Control::Suggested)
    };
    let mut acts = Vec::new();
    if !node.paused {
        if column.is_some_and(|column| column.lock == Lock::Held) {
            acts.push(tell(icon::DELIVER, tr!("Use the lock"), "use"));
        }
        acts.push(match column.and_then(|column| column.program) {
            Some(_) => tell(icon::CROSS, tr!("Release"), "release"),
            None => tell(icon::CLIENT, tr!("Request the lock"), &view.asks),
        });
    }

    if has_lock {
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

fn of_message(message: &MessageScene) -> Vec<Act> {
    let number = message.number;
    let mut acts = vec![
        act(icon::DELIVER, tr!("Deliver"), Some("D"), format!("deliver #{number}"))
            .usual(Control::Suggested),
        act(icon::CROSS, tr!("Drop"), Some("X"), format!("drop #{number}"))
            .usual(Control::Suggested),
        act(icon::CLOCK, tr!("Delay 20 ms"), Some("L"), format!("delay #{number} by 20ms")),
        match message.is_held {
            true => act(icon::PLAY, tr!("Release"), None, format!("release #{number}")),
            false => act(icon::PAUSE, tr!("Hold"), None, format!("hold #{number}")),
        },
    ];
    if message.can_duplicate {
        acts.push(act(icon::COPY, tr!("Duplicate"), Some("U"), format!("duplicate #{number}")));
    }
    acts
}

pub fn arrow(from: &str, to: &str) -> String {
    format!("{} → {}", displayed(from), displayed(to))
}

fn of_link(
    scene: &Scene,
    (from, a): (usize, &NodeScene),
    (to, b): (usize, &NodeScene),
) -> Vec<Act> {
    let (cuts, a, b) = (&scene.cuts, &a.name, &b.name);
    let way = |link: (usize, usize), a: &str, b: &str| {
        let text = arrow(a, b);
        match cuts.contains(&link) {
            true => act(icon::LINK, tr!("Heal {text}", text), None, format!("heal {a}->{b}")),
            false => act(icon::SCISSORS, tr!("Cut {text}", text), None, format!("cut {a}->{b}")),
        }
    };

    let both = match cuts.contains(&(from, to)) || cuts.contains(&(to, from)) {
        true => act(icon::LINK, tr!("Heal both ways"), None, format!("heal {a}-{b}"))
            .usual(Control::Heal),
        false => act(icon::SCISSORS, tr!("Cut both ways"), None, format!("cut {a}-{b}"))
            .usual(Control::Partition),
    };
    vec![both, way((from, to), a, b), way((to, from), b, a)]
}

/// False if the protocol forbids a retry of this client's last command.
fn can_retry(state: &LabState, place: usize) -> bool {
    let world = state.run.session().world();
    let Some((client, known)) = world.clients().iter().nth(place) else { return true };
    world.check(&Action::Retry { client, to: known.target }).is_ok()
}
