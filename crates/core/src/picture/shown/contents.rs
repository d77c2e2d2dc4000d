//! What the plain picture shows beyond one step's scene: the author's names and groups, the clients of the whole
//! run, and what has changed since the previous caption.

use super::ShownScene;
use crate::scenario::picture_parts::PicturePart;
use crate::scene::decided::cell_at;
use crate::scene::flow::Flow;
use crate::scene::{self, ClientScene, MessageEnd, Scene, heard};
use crate::services::recipe::{self, Lock};
use crate::session::Session;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::profile::LabPicture;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::translation::tr;

/// The most steps that are searched for changes since the previous stop.
const RECENT: u64 = 2_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlainContents {
    /// The display name of each node, followed by those of the servers that are started later.
    pub(crate) names: Vec<String>,
    /// Each label, with the indexes of its nodes.
    pub(crate) groups: Vec<(String, Vec<usize>)>,
    /// The clients of the whole story, so that nothing moves when one sends its first request.
    pub(crate) clients: Vec<Caller>,
    /// The name of each proposer with the first value that the story gives it, at a stop before any proposal.
    pub(crate) wishes: Vec<(String, String)>,
    pub(crate) restarted: NodeSet,
    /// The links on which a message has changed the subject.
    pub(crate) arrows: Vec<(usize, usize)>,
    /// The words that get another name in a sentence too.
    pub(crate) words: Vec<(String, String)>,
    /// The writes that the part `pipe` draws.
    pub(crate) flow: Flow,
    /// How each node looks, for a headline that names it.
    pub node_marks: Vec<NodeMark>,
}

/// A node's display name, and the classes of its shape and its color.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeMark {
    pub name: String,
    pub class: String,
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

    pub fn is_idle(&self) -> bool {
        self.node.is_none() && self.outcome.is_empty()
    }

    fn idle(end: MessageEnd, name: String) -> Caller {
        Caller { end, name, home: 0, node: None, command: String::new(), outcome: String::new() }
    }
}

impl Session {
    /// Adds the contents that the spec asks for.
    pub(crate) fn add_plain_contents(&self, scene: &mut ShownScene) {
        // The ticks must agree with the logs, so every replica counts, and not only those that made the quorum.
        if let Some(count) = scene.count.as_mut().filter(|count| count.entry.is_some()) {
            count.known = count.counted() | count.late;
        }

        // Only a client that is drawn needs room. One that a lesson's later stop draws has its room already.
        let has_clients = scene.shows(PicturePart::Clients)
            || (scene.reserves(PicturePart::Clients) && scene.shows(PicturePart::IdleClients));
        scene.spec.reserved.include(self, has_clients);

        let mut names = Vec::from_iter(scene.nodes.iter().map(|node| node.name.clone()));
        let reserved = &scene.spec.reserved;
        names.extend(
            reserved
                .started
                .iter()
                .filter(|name| scene.nodes.iter().all(|node| node.name != **name))
                .cloned(),
        );
        let index_of = |name: &String| {
            names.iter().position(|own| own == name).filter(|_| !reserved.absent.contains(name))
        };
        let mut contents = PlainContents {
            names: names.iter().map(|name| self.display_name(name)).collect(),
            ..PlainContents::default()
        };
        for (label, nodes) in &self.naming.groups {
            let nodes = Vec::from_iter(nodes.iter().filter_map(index_of));
            if !nodes.is_empty() {
                contents.groups.push((label.clone(), nodes));
            }
        }

        if scene.shows(PicturePart::Changes) {
            self.add_changes(&mut contents, scene);
        }
        if scene.shows(PicturePart::Wishes) {
            contents.wishes = self.wishes(scene);
        }
        self.add_clients(&mut contents, scene, has_clients);
        scene.contents = contents;
    }

    /// The value that each proposer is going to propose, unless one of them has begun.
    fn wishes(&self, scene: &ShownScene) -> Vec<(String, String)> {
        let mut views = scene.nodes.iter().filter_map(|node| node.view.as_ref());
        let has_proposal = !scene.ballots.is_empty() || views.any(|view| view.proposal.is_some());
        if scene.picture != LabPicture::Ballots || has_proposal {
            return Vec::new();
        }

        let actions = self.history().branches().iter().flat_map(|branch| branch.actions());
        let wishes = actions.filter_map(|(_, action)| match action {
            Action::Propose { proposer, value, .. } => {
                Some((scene.nodes.get(proposer.index())?.name.clone(), written(&value.brief())))
            }
            _ => None,
        });
        wishes.collect()
    }

    /// Adds the clients that have room, and then those that act by themselves.
    fn add_clients(&self, contents: &mut PlainContents, scene: &ShownScene, has_clients: bool) {
        let reserved = scene.spec.reserved.clients.iter();
        let mut callers =
            Vec::from_iter(reserved.map(|(client, first)| Caller {
                home: first.index(),
                ..self.caller(*client, scene)
            }));

        for (index, node) in scene.nodes.iter().enumerate() {
            if has_clients && node.program.is_some() && !node.is_unused() {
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
            if contents.clients.iter().all(|it| it.end != caller.end) {
                contents.clients.push(Caller { name: self.display_name(&caller.name), ..caller });
            }
        }
    }

    fn caller(&self, id: ClientId, scene: &ShownScene) -> Caller {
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

    fn add_changes(&self, contents: &mut PlainContents, scene: &ShownScene) {
        let captions = self.annotations().into_iter().filter(|(_, kind, _)| kind.is_caption());
        let previous = captions.map(|(at, ..)| at.step).rfind(|step| *step < scene.step);
        let since = previous.unwrap_or(0).max(scene.step.saturating_sub(RECENT));

        let mut deliveries = Vec::new();
        for record in (since + 1..=scene.step).filter_map(|step| self.record(step)) {
            if record.kind == EventKind::Restart {
                contents.restarted.insert(NodeId(record.node));
            } else if record.kind == EventKind::Deliver
                && record.changed
                && let Some(cause) = self.record(record.cause.into())
            {
                deliveries.push((usize::from(cause.node), usize::from(record.node)));
            }
        }

        if scene.shows(PicturePart::Count) {
            let before = scene::scene(&self.history().world_at(since), false);
            contents.arrows = newly_counted(&before, scene).unwrap_or_default();
            contents.arrows.retain(|link| deliveries.contains(link));
        }
    }
}

/// The links over which the tally can have grown. An entry comes from the leader, and a vote goes to the node that counts it.
fn newly_counted(before: &Scene, now: &ShownScene) -> Option<Vec<(usize, usize)>> {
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
