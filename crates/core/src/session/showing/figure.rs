//! What the plain picture of a scenario shows beyond one step's scene: the author's names and groups, the room that the
//! whole story needs, and what has changed since the previous stop.

use super::decided::cell_at;
use super::extras::Revealed;
use super::scene::{self, ClientScene, MessageEnd, Scene, heard};
use crate::language::{NameScope, lookup, tr};
use crate::protocol::cluster::{ClientId, NodeId, NodeSet};
use crate::protocol::command::written;
use crate::protocol::profile::{Picture, Workload};
use crate::scenario::drawing::{Part, PictureChoice, PictureKind};
use crate::scenario::statement::AnnotationKind;
use crate::services::recipe::{self, Lock};
use crate::session::Session;
use crate::sim::action::Action;
use crate::sim::event::EventKind;

/// The most steps that are searched for changes since the previous stop.
const RECENT: u64 = 2_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Figure {
    /// The display name of each node.
    pub names: Vec<String>,
    /// Each label, with the indexes of its nodes.
    pub groups: Vec<(String, Vec<usize>)>,
    /// The clients of the whole story, so that nothing moves when one sends its first request.
    pub clients: Vec<Caller>,
    /// The commands of the whole story, for which the logs keep room.
    pub commands: Vec<String>,
    /// The name of each proposer with the first value that the story gives it, at a stop before any proposal.
    pub wishes: Vec<(String, String)>,
    /// True if the author has a caption for this step.
    pub is_at_stop: bool,
    /// True if that caption is a question, whose answer a label must not give away.
    pub is_at_question: bool,
    /// Whether the story shows clients and logs at any stop while its parts change. A ring then keeps their places throughout.
    pub keeps_client_room: bool,
    pub keeps_log_room: bool,
    pub restarted: NodeSet,
    /// The links on which a message has changed the subject.
    pub arrows: Vec<(usize, usize)>,
}

/// A client, which in a service is also a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Caller {
    pub end: MessageEnd,
    pub name: String,
    /// The node that it asks first, and the one that it has asked last.
    pub home: usize,
    pub node: Option<usize>,
    /// Its last command and the outcome, which are empty before its first request.
    pub command: String,
    pub outcome: String,
}

impl Caller {
    pub fn of(client: &ClientScene) -> Caller {
        let outcome = match (&client.heard, client.command.strip_prefix("get ")) {
            (Some(value), Some(key)) => format!("{key} = {value}"),
            (Some(reply), None) => reply.clone(),
            (None, _) if client.is_rejected => tr!("rejected").to_string(),
            (None, _) => tr!("waiting").to_string(),
        };
        let idle = Caller::idle(MessageEnd::Client(client.name.clone()), client.name.clone());
        let command = written(&client.command);
        Caller { home: client.node, node: Some(client.node), command, outcome, ..idle }
    }

    fn idle(end: MessageEnd, name: String) -> Caller {
        Caller { end, name, home: 0, node: None, command: String::new(), outcome: String::new() }
    }
}

impl Session {
    /// True if the scenario says anything about its picture.
    #[doc(hidden)]
    pub fn chooses_picture(&self) -> bool {
        self.annotations().iter().any(|(_, kind, _)| kind.is_drawing())
    }

    /// Ignores what the scenario says about its picture.
    #[doc(hidden)]
    pub fn use_full_picture(&mut self) {
        self.naming.is_overridden = true;
    }

    /// The picture of the present step. If several captions share that step, `caption` is the one that is shown.
    #[doc(hidden)]
    pub fn picture(&self, caption: Option<&str>) -> PictureChoice {
        if self.naming.is_overridden {
            return PictureChoice::default();
        }

        let mut choice = self.naming.implied_picture();

        let mut is_past_caption = false;
        let mut is_history = false;
        for (at, kind, text) in self.annotations() {
            if kind.is_caption() {
                if is_past_caption || at.step > self.position() {
                    break;
                }
                is_past_caption = at.step == self.position() && caption == Some(lookup(text));
                is_history = false;
            } else if kind == AnnotationKind::Picture {
                match PictureChoice::parse(text).unwrap_or(choice) {
                    PictureChoice { kind: PictureKind::History, .. } => {
                        is_history = at.step == self.position()
                    }
                    other => choice = other,
                }
            } else if kind == AnnotationKind::Detour && at.step < self.position() {
                choice = choice.with_default_parts();
            }
        }

        if is_history && self.world().protocol().profile().workload == Workload::Requests {
            choice.kind = PictureKind::History;
        }
        choice
    }

    /// What the `picture` lines of the current branch say.
    fn pictures(&self) -> Vec<PictureChoice> {
        let lines = self.annotations().into_iter().filter(|it| it.1 == AnnotationKind::Picture);
        lines.flat_map(|it| PictureChoice::parse(it.2)).collect()
    }

    /// True if the author shows the clients' history at stops of its own, so that it need not stand below the cluster.
    #[doc(hidden)]
    pub fn has_history_stops(&self) -> bool {
        !self.naming.is_overridden
            && self.pictures().iter().any(|it| it.kind == PictureKind::History)
    }

    /// Makes generated sentences use the author's display names, until the result is dropped.
    #[doc(hidden)]
    pub fn use_display_names(&self) -> NameScope {
        // The full picture has room only for the short names, and the sentences must agree with it.
        if self.naming.names.is_empty() || self.picture(None).kind == PictureKind::Full {
            return NameScope::enter(None);
        }

        // A list of nodes is recognized only if all of its names are known.
        let unchanged = self.world().cluster().names().iter().map(|it| (it.clone(), it.clone()));
        NameScope::enter(Some(self.naming.names.iter().cloned().chain(unchanged).collect()))
    }

    fn display_name(&self, name: &str) -> String {
        self.naming.name_of(name).unwrap_or(name).to_string()
    }

    /// The label and the nodes of each of the author's groups.
    #[doc(hidden)]
    pub fn groups(&self) -> Vec<(String, NodeSet)> {
        let nodes = |names: &[String]| {
            names.iter().filter_map(|it| self.world().cluster().node(it)).collect()
        };
        self.naming.groups.iter().map(|(label, names)| (label.clone(), nodes(names))).collect()
    }

    /// Prepares a scene for the plain picture. If `counts` is true, the scene's count is the author's subject.
    pub(crate) fn add_figure(&self, scene: &mut Scene, choice: PictureChoice, counts: bool) {
        // The ticks must agree with the logs, so every replica counts, and not only those that made the quorum.
        if let Some(count) = scene.count.as_mut().filter(|it| it.entry.is_some()) {
            count.known = count.counted() | count.late;
        }

        let index_of = |name: &String| scene.nodes.iter().position(|it| it.name == *name);
        let mut figure = Figure {
            names: scene.nodes.iter().map(|it| self.display_name(&it.name)).collect(),
            ..Figure::default()
        };
        for (label, nodes) in &self.naming.groups {
            let nodes = Vec::from_iter(nodes.iter().filter_map(index_of));
            if !nodes.is_empty() {
                figure.groups.push((label.clone(), nodes));
            }
        }

        self.add_changes(&mut figure, scene, counts);
        self.add_requests(&mut figure, scene);
        let pictures = self.pictures();
        let is_kept = |part| pictures.len() > 1 && pictures.iter().any(|it| it.has(part));
        figure.keeps_client_room = is_kept(Part::Clients) && !figure.clients.is_empty();
        figure.keeps_log_room = is_kept(Part::Logs) && scene.has_log;
        if !choice.has(Part::Clients) {
            figure.clients.clear();
        }

        scene.extras.revealed = Revealed {
            count: counts,
            timers: choice.has(Part::Timers),
            epochs: choice.has(Part::Terms),
            logs: choice.has(Part::Logs),
            roles: choice.has(Part::Roles),
            heartbeats: choice.has(Part::Heartbeats),
            indexes: choice.has(Part::Indexes) && scene.has_log,
            has_table: choice.has(Part::Logs),
            figure: Some(Box::new(figure)),
            ..Revealed::default()
        };
    }

    /// Adds the commands and the clients of every branch, and then those that act by themselves.
    fn add_requests(&self, figure: &mut Figure, scene: &Scene) {
        let mut views = scene.nodes.iter().filter_map(|node| node.view.as_ref());
        let has_proposal = !scene.ballots.is_empty() || views.any(|view| view.proposal.is_some());
        let is_opening = figure.is_at_stop && scene.picture == Picture::Ballots && !has_proposal;
        let mut callers = Vec::new();
        for (_, action) in self.history().branches().iter().flat_map(|it| it.actions()) {
            match action {
                Action::Request { client, operation, to } => {
                    figure.commands.push(written(&operation.brief()));
                    callers.push(Caller { home: to.index(), ..self.caller(*client, scene) });
                }
                Action::Propose { proposer, value, .. } => {
                    let value = written(&value.brief());
                    if is_opening && let Some(node) = scene.nodes.get(proposer.index()) {
                        figure.wishes.push((node.name.clone(), value.clone()));
                    }
                    figure.commands.push(value);
                }
                _ => {}
            }
        }

        for (index, node) in scene.nodes.iter().enumerate() {
            if node.program.is_some() && !node.is_unused() {
                let idle = Caller::idle(MessageEnd::Node(index), node.name.clone());
                let outcome = node.view.as_ref().map(|it| it.doing.clone()).unwrap_or_default();
                callers.push(Caller { outcome, ..idle });
            }
        }

        for mut caller in callers {
            if let MessageEnd::Node(node) = caller.end
                && let Some(program) = scene.nodes.get(node)
            {
                if !program.up {
                    caller.outcome = tr!("crashed").to_string();
                } else if program.paused {
                    caller.outcome = tr!("paused").to_string();
                }
            }
            if figure.clients.iter().all(|it| it.end != caller.end) {
                figure.clients.push(Caller { name: self.display_name(&caller.name), ..caller });
            }
        }
    }

    fn caller(&self, id: ClientId, scene: &Scene) -> Caller {
        let name = id.to_string();
        if let Some(client) = scene.clients.iter().find(|it| it.name == name) {
            return Caller::of(client);
        }
        let Some(program) = self.world().cluster().client(id) else {
            return Caller::idle(MessageEnd::Client(name.clone()), name);
        };

        let mut caller = Caller::idle(MessageEnd::Node(program.index()), name);
        let Some(client) = self.world().clients().get(id) else { return caller };
        let column = scene.recipes().and_then(|view| view.column(program.index()));

        // A program fails over by itself, so its target says nothing once that server is down.
        let target = Some(client.target).filter(|server| scene.nodes[server.index()].up);
        caller.node = column.and_then(|column| column.server).or(target).map(NodeId::index);

        // The reply to a recipe's command only says that the program has received it.
        let is_for_recipe = recipe::Command::of(&client.operation).is_some();
        caller.command = client.operation.to_string();
        match column.filter(|column| is_for_recipe || column.lock != Lock::None) {
            Some(column) => {
                let running = column.recipe.as_ref().filter(|_| column.program.is_some());
                caller.command = running.map_or(client.operation.brief(), ToString::to_string);
                caller.outcome = column.standing();
            }
            None if is_for_recipe => {
                caller.command = client.operation.brief();
                caller.outcome = tr!("idle").to_string();
            }
            None => {
                caller.outcome =
                    client.heard.as_ref().map_or_else(|| tr!("waiting").to_string(), heard);
            }
        }
        caller
    }

    fn add_changes(&self, figure: &mut Figure, scene: &Scene, counts: bool) {
        let captions = self.annotations().into_iter().filter(|(_, kind, _)| kind.is_caption());
        figure.is_at_stop = captions.clone().any(|(at, ..)| at.step == scene.step);
        figure.is_at_question = captions
            .clone()
            .any(|(at, kind, _)| at.step == scene.step && kind == AnnotationKind::Question);
        let previous = captions.map(|(at, ..)| at.step).rfind(|step| *step < scene.step);
        let since = previous.unwrap_or(0).max(scene.step.saturating_sub(RECENT));

        let mut deliveries = Vec::new();
        for record in (since + 1..=scene.step).filter_map(|step| self.record(step)) {
            if record.kind == EventKind::Restart {
                figure.restarted.insert(NodeId(record.node));
            } else if record.kind == EventKind::Deliver
                && record.changed
                && let Some(cause) = self.record(record.cause.into())
            {
                deliveries.push((usize::from(cause.node), usize::from(record.node)));
            }
        }

        if counts {
            let before = scene::scene(&self.history().world_at(since), false);
            figure.arrows = newly_counted(&before, scene).unwrap_or_default();
            figure.arrows.retain(|link| deliveries.contains(link));
        }
    }
}

/// The links over which the tally can have grown. An entry comes from the leader, and a vote goes to the node that counts it.
fn newly_counted(before: &Scene, now: &Scene) -> Option<Vec<(usize, usize)>> {
    let count = now.count.as_ref()?;
    let hub = count.owner.map(NodeId::index).or(now.leader())?;
    let Some(index) = count.entry else {
        let earlier = before.extras.counts.iter().find(|it| it.is_same_as(count));
        let added = count.known - earlier.map_or(NodeSet::EMPTY, |it| it.known);
        return Some(added.iter().map(|node| (node.index(), hub)).collect());
    };

    let entry = |scene: &Scene, node: usize| {
        let cell = cell_at(&scene.nodes.get(node)?.latest_view()?.log, index)?;
        Some((cell.epoch, cell.label.clone()))
    };
    let holders = count.counted().iter().map(NodeId::index);
    Some(holders.filter(|it| entry(before, *it) != entry(now, *it)).map(|it| (hub, it)).collect())
}
