//! The objects that `--json` prints and JavaScript sees: one for each step, and one with the whole state.

use super::runner;
use crate::scene::{MessageEnd, MessageScene, NodeScene, Scene};
use crate::session::Session;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::network::Endpoint;
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::translation::in_english;
use serde::Serialize;
use serde_json::{Map, Value as Json};

/// Runs a scenario and returns what `--json` prints, or the errors of the command line.
pub fn run_to_json(text: &str) -> Result<String, String> {
    let outcome = in_english(|| runner::run_scenario(text, "scenario", true));
    if outcome.code == 0 { Ok(outcome.json()) } else { Err(outcome.complaint) }
}

/// A map from names to values, in insertion order.
pub type Table = Map<String, Json>;

/// One step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Step {
    /// Its number, from 1.
    pub step: u64,
    /// Its time, in simulated microseconds.
    pub time_us: u64,
    /// Its kind: [`quorarium_engine::sim::event::EventKind::name`].
    pub event: &'static str,
    /// The sender of the message that it is about.
    pub from: Option<String>,
    /// The receiver of that message or, if there is no message, the node at which the step happened.
    pub to: Option<String>,
    /// The message's name in the paper, or the name of the timer that fired.
    pub kind: Option<&'static str>,
    /// The message's number.
    pub message: Option<u64>,
    /// The IDs of the rules that it applied.
    pub cited: Vec<&'static str>,
    /// The event and its reason, in words.
    pub text: String,
    /// The event, in words.
    pub says: String,
    /// The reason, including the numbers that were compared. It may be empty.
    pub why: String,
    /// Paper and section of the rules.
    pub section: String,
}

/// The whole state after a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct State {
    /// The step.
    pub step: u64,
    /// Simulated time, in microseconds.
    pub time_us: u64,
    /// Each node's variables, under the paper's names, with the values that conditions see.
    pub nodes: Table,
    /// The nodes in order, in words that all protocols share.
    pub cluster: Vec<Node>,
    /// The messages in flight, in order of number.
    #[serde(rename = "inFlight")]
    pub in_flight: Vec<Message>,
    /// The directions that are cut.
    pub cuts: Vec<Direction>,
    /// The clients that have sent a request, in order.
    pub clients: Vec<Client>,
    /// True if every invariant has held so far.
    pub safe: bool,
    /// The first invariant that was violated.
    pub violated: Option<&'static str>,
}

/// A node. Its role and the fields that depend on the role are known only while it is running.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Node {
    /// Its name.
    pub name: String,
    /// Its member role, if the protocol has member roles.
    pub part: Option<&'static str>,
    /// True if it is running.
    pub up: bool,
    /// True if its process is paused.
    pub paused: bool,
    /// Its role, by its name in scenarios.
    pub role: Option<&'static str>,
    /// Its term, ballot round or epoch.
    pub epoch: Option<u64>,
    /// True if it is a leader, in the sense of the scenario's `leader`.
    pub leads: bool,
    /// One line about what it is doing.
    pub doing: Option<String>,
    /// The highest index up to which the node knows its whole log to be committed.
    pub committed: u64,
    /// Its log, in order.
    pub log: Vec<Entry>,
    /// The timers that are set.
    pub timers: Vec<Timer>,
    /// True if it is Byzantine. The field is left out for an honest node.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub byzantine: bool,
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Entry {
    /// Its index, from 1.
    pub index: u64,
    /// The term, ballot round or epoch under which it was accepted.
    pub epoch: u64,
    /// The full number that `epoch` is part of, as it is displayed.
    pub number: String,
    /// The command.
    pub command: String,
    /// True if the node itself knows it to be committed.
    pub committed: bool,
}

/// A timer that is set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Timer {
    /// Its name in scenarios.
    pub name: &'static str,
    /// The time when it fires, in simulated microseconds.
    pub due_us: u64,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Message {
    /// Its number.
    pub message: u64,
    /// Its name in the paper.
    pub kind: &'static str,
    /// The sender.
    pub from: Option<String>,
    /// The receiver.
    pub to: Option<String>,
    /// The time when it was sent, in simulated microseconds.
    pub sent_us: u64,
    /// The time when it arrives.
    pub due_us: u64,
    /// Its fields, by the paper's names.
    pub fields: Table,
    /// True if its Byzantine sender has changed it. The field is left out otherwise.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub changed: bool,
}

/// One direction of a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Direction {
    /// The sending node.
    pub from: String,
    /// The receiving node.
    pub to: String,
}

/// A client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Client {
    /// Its name.
    pub name: String,
    /// Its last command.
    pub command: String,
    /// The number of that command.
    pub sequence: u64,
    /// Its last reply: `done`, a value, or nothing yet.
    pub heard: Option<String>,
}

/// A step of this session.
pub fn step(session: &Session, line: &TraceLine) -> Step {
    let event = &line.event;
    let names = session.facts().names();
    let end = |endpoint: Endpoint| match endpoint {
        Endpoint::Node(node) => names.get(node.index()).cloned().unwrap_or_default(),
        Endpoint::Client(client) => client.to_string(),
    };
    let message = event.message.as_ref();
    let here = event.node.map(|node| end(Endpoint::Node(node)));
    Step {
        step: event.step,
        time_us: event.time.0,
        event: event.kind.name(),
        from: message.map(|message| end(message.from)),
        to: message.map(|message| end(message.to)).or(here),
        kind: message.map(|message| message.kind).or(event.timer),
        message: message.map(|message| message.number),
        cited: event.citations.iter().map(|citation| citation.rule.id).collect(),
        text: line.text(),
        says: line.says.clone(),
        why: line.why.clone(),
        section: line.section.clone(),
    }
}

/// The state at the session's present step.
pub fn state(session: &Session) -> State {
    let scene = in_english(|| session.scene());
    let mut nodes = Map::new();
    for node in &scene.nodes {
        let variables = node.variables.iter();
        let variables = variables.map(|shown| (shown.name.to_string(), value(&shown.value)));
        nodes.insert(node.name.clone(), Json::Object(variables.collect()));
    }
    let name = |index: usize| scene.nodes.get(index).map(|node| node.name.clone());
    let cuts = scene.cuts.iter().filter_map(|(from, to)| {
        let (from, to) = (name(*from)?, name(*to)?);
        Some(Direction { from, to })
    });
    let clients = scene.clients.iter().map(|client| Client {
        name: client.name.clone(),
        command: client.command.clone(),
        sequence: client.sequence,
        heard: client.heard.clone(),
    });
    State {
        step: scene.step,
        time_us: scene.now.0,
        nodes,
        cluster: scene.nodes.iter().map(node).collect(),
        in_flight: scene.messages.iter().map(|message| in_flight(&scene, message)).collect(),
        cuts: cuts.collect(),
        clients: clients.collect(),
        safe: scene.broken.is_empty(),
        violated: scene.broken.first().copied(),
    }
}

fn node(node: &NodeScene) -> Node {
    let view = node.view.as_deref();
    let log = view.map_or(&[][..], |view| &view.log);
    let entries = log.iter().map(|cell| Entry {
        index: cell.index,
        epoch: cell.epoch.number,
        number: cell.number.clone(),
        command: cell.label.clone(),
        committed: cell.committed,
    });
    let timers = node.timers.iter();
    Node {
        name: node.name.clone(),
        part: node.part.map(|part| part.name),
        up: node.up,
        paused: node.paused,
        byzantine: node.is_byzantine,
        role: view.map(|view| view.role),
        epoch: view.map(|view| view.epoch.number),
        leads: node.leads(),
        doing: view.map(|view| view.doing.clone()),
        committed: view.map_or(0, |view| view.committed()),
        log: entries.collect(),
        timers: timers.map(|timer| Timer { name: timer.name, due_us: timer.due.0 }).collect(),
    }
}

fn in_flight(scene: &Scene, message: &MessageScene) -> Message {
    let end = |end: &MessageEnd| match end {
        MessageEnd::Node(place) => scene.nodes.get(*place).map(|node| node.name.clone()),
        MessageEnd::Client(name) => Some(name.clone()),
    };
    let fields = message.fields.iter().map(|(name, field)| (name.to_string(), value(field)));
    Message {
        message: message.number,
        kind: message.kind,
        from: end(&message.from),
        to: end(&message.to),
        sent_us: message.sent.0,
        due_us: message.due.0,
        fields: fields.collect(),
        changed: message.is_changed,
    }
}

/// Converts a condition's value to JSON. Durations and words become strings.
pub fn value(value: &Value) -> Json {
    match value {
        Value::None => Json::Null,
        Value::Bool(truth) => Json::Bool(*truth),
        Value::Number(number) => Json::from(*number),
        Value::Duration(_) | Value::Word(_) => Json::String(value.to_string()),
        Value::List(items) => items.iter().map(self::value).collect(),
        Value::Map(entries) => Json::Object(
            entries.iter().map(|(name, entry)| (name.clone(), self::value(entry))).collect(),
        ),
    }
}
