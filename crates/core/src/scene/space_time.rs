//! The space-time diagram: steps and the messages between them, without any protocol's types.

pub(crate) mod rounds;
mod wording;

pub use wording::Wording;

use super::MessageEnd;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::protocol::inspect::{Glyph, Vocabulary};
use quorarium_engine::protocol::phases::MessagePhase;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::client::Client;
use quorarium_engine::sim::event::{Cause, Event, EventKind, MessageLabel};
use quorarium_engine::sim::history::{History, Palette};
use quorarium_engine::sim::network::{Body, CLIENT_KINDS, CLIENT_NETWORK};
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, msg, tr};
use quorarium_engine::wording::{first_sentence, without_period};

/// A section of a branch: the initial state of each node, the steps, and the messages that overlap it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SpaceTime {
    /// The protocol's word for an epoch, such as `term`.
    pub epoch: &'static str,
    /// The nodes' names.
    pub names: Vec<String>,
    /// The nodes' appearance before the first step.
    pub before: Vec<Appearance>,
    /// The steps, in order and without a gap.
    pub steps: Vec<LaneEvent>,
    /// The messages that are in flight at some point in the section, in order of number. Client requests and replies that
    /// bypass the network come first.
    pub messages: Vec<MessagePath>,
    /// The colors of the branch's terms, epochs or ballots.
    pub palette: Palette,
    /// The protocol's word for a decided entry, such as `committed`.
    pub decided: &'static str,
    /// The phases that the protocol declares.
    pub phases: &'static [MessagePhase],
    /// The quorums that were reached in the section, in order.
    pub quorums: Vec<QuorumMark>,
    /// The indexes of the nodes that run a program instead of the protocol.
    pub programs: Vec<usize>,
    /// True if the cluster takes commands from clients that are not nodes.
    pub has_clients: bool,
    /// True if an author has chosen the diagram as a figure, which then says what it leaves out.
    pub is_figure: bool,
}

impl SpaceTime {
    /// A step of the section, by its number.
    pub(crate) fn event(&self, step: u64) -> Option<&LaneEvent> {
        let offset = step.checked_sub(self.steps.first()?.step)?;
        self.steps.get(usize::try_from(offset).ok()?)
    }

    /// True for a client, and for any other program beside the cluster.
    pub(crate) fn is_client(&self, end: &MessageEnd) -> bool {
        match end {
            MessageEnd::Node(node) => self.programs.contains(node),
            MessageEnd::Client(_) => true,
        }
    }

    /// The appearance of a node after a step.
    pub(crate) fn appearance_at(&self, node: usize, step: u64) -> Appearance {
        let last = self.steps.iter().rfind(|event| event.node == node && event.step <= step);
        last.map_or(self.before[node], |event| event.appearance)
    }
}

/// A step in which a count reached its threshold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuorumMark {
    /// The step in which it happened.
    pub step: u64,
    /// The node or client that counted. If no node can see the quorum, it is the node that completed it.
    pub at: MessageEnd,
    /// The deciding count.
    pub count: Count,
}

impl QuorumMark {
    /// The mark of the key moment that a world has just reached at a node.
    fn of_moment(world: &World, node: NodeId) -> Option<QuorumMark> {
        let moment = world.latest_key_moment().filter(|it| it.step == world.steps())?;
        let is_reached = |it: &Count| !it.has_no_threshold && it.known.len() >= it.needed();
        let count = moment.count.clone().filter(is_reached)?;

        let at = match count.client {
            Some(client) => MessageEnd::Client(client.to_string()),
            None => MessageEnd::Node(node.index()),
        };
        Some(QuorumMark { step: moment.step, at, count })
    }
}

/// The appearance of a node at some instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Appearance {
    /// The role's name, or `crashed` if the node is down.
    pub role: &'static str,
    /// The role's shape, or `None` if the node is down.
    pub figure: Option<Glyph>,
    /// The term, ballot or epoch.
    pub epoch: Epoch,
}

/// A step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaneEvent {
    /// Its number.
    pub step: u64,
    /// Its time.
    pub time: Micros,
    /// Its kind.
    pub kind: EventKind,
    /// The index of the node at which it happened. For an event on a link, this is one of the link's ends.
    pub node: usize,
    /// The node's appearance after it.
    pub appearance: Appearance,
    /// True if the user triggered it.
    pub by_hand: bool,
    /// True if it committed a command for the first time on any node.
    pub committed: bool,
    /// A short label for a notable step: a client's command, a role change, a commit or a user action.
    pub label: String,
    /// The event, in a sentence.
    pub says: String,
    /// True if it is part of a heartbeat that changed nothing.
    pub is_routine: bool,
    /// For an fsync, the step that wrote the data.
    pub written_in: Option<u64>,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessagePath {
    /// Its number, or 0 for a message between a client and a node that bypasses the network.
    pub number: u64,
    /// Its name in the paper.
    pub kind: &'static str,
    /// The field or two that matter most, or empty if the message was lost before it could be recorded.
    pub summary: String,
    /// The sender.
    pub from: MessageEnd,
    /// The receiver.
    pub to: MessageEnd,
    /// The step in which it was sent.
    pub sent_in: u64,
    /// True if it is a reply.
    pub is_reply: bool,
    /// The term, ballot or epoch that its sender was in.
    pub epoch: Epoch,
    /// Its outcome.
    pub delivery: Delivery,
    /// True if its Byzantine sender has changed it.
    pub is_changed: bool,
    /// The step that created it, which is before `sent_in` if it waited for an fsync.
    pub made_in: u64,
    /// Its label, as an honest sender would have sent it.
    pub wording: Wording,
}

impl MessagePath {
    /// The step in which it arrived or was lost.
    pub(crate) fn end(&self) -> Option<u64> {
        match self.delivery {
            Delivery::Open => None,
            Delivery::Arrived(step) | Delivery::Lost(step) => Some(step),
        }
    }

    /// True if it was lost as it left, at a cut link.
    pub(crate) fn is_stopped(&self) -> bool {
        self.delivery == Delivery::Lost(self.sent_in)
    }
}

/// The outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// It is in flight.
    Open,
    /// It arrived in this step.
    Arrived(u64),
    /// It was lost in this step.
    Lost(u64),
}

/// The steps `from..=to` of the current branch.
pub fn space_time(history: &History, from: u64, to: u64) -> SpaceTime {
    let mut weaver = Weaver::default();
    history.visit(from, to, &mut |world, event| match event {
        None => weaver.begin(world),
        Some(event) => weaver.step(world, event),
    });
    if weaver.weave.names.is_empty() {
        weaver.begin(history.world());
    }
    weaver.weave.messages.splice(0..0, weaver.spoken);
    // The last nodes are clients and their resource. They need no lane if they are idle in this section.
    let SpaceTime { names, before, steps, messages, .. } = &mut weaver.weave;
    let programs = history.world().protocol().profile().programs;
    while let Some(last) = before.len().checked_sub(1)
        && programs.iter().any(|it| it.role == before[last].role)
        && steps.iter().all(|event| event.node != last)
        && messages.iter().all(|it| ![&it.from, &it.to].contains(&&MessageEnd::Node(last)))
    {
        names.pop();
        before.pop();
    }
    SpaceTime { palette: history.palette_at(to), ..weaver.weave }
}

#[derive(Default)]
struct Weaver {
    weave: SpaceTime,
    cuts: Vec<(NodeId, NodeId)>,
    /// The highest number of a message seen so far.
    known: u64,
    /// The numbers of the messages in flight.
    open: Vec<u64>,
    /// The client requests and replies that bypass the network. They are put in front of the other messages at the end.
    spoken: Vec<MessagePath>,
}

impl Weaver {
    fn begin(&mut self, world: &World) {
        let profile = world.protocol().profile();
        self.weave.epoch = profile.vocabulary.epoch;
        self.weave.decided = profile.vocabulary.decided;
        self.weave.phases = profile.phases;
        self.weave.has_clients =
            profile.workload == Workload::Requests && !world.cluster().has_programs();

        self.let_join(world);
        self.cuts = world.links().cuts().collect();
        self.open_flights(world);
    }

    /// Adds lanes for the nodes that have none yet. Those that an operator adds come last in the cluster.
    fn let_join(&mut self, world: &World) {
        for node in world.cluster().nodes().skip(self.weave.names.len()) {
            self.weave.names.push(world.cluster().name(node).to_string());
            self.weave.before.push(guise(world, node, None));
            self.weave.programs.extend(world.cluster().program(node).map(|_| node.index()));
        }
    }

    /// Records the messages in flight that are not known yet.
    fn open_flights(&mut self, world: &World) {
        let known = self.known;
        let new = world.in_flight().iter().zip(world.labels());
        for (packet, label) in new.filter(|(packet, _)| packet.number > known) {
            let epoch = match &packet.body {
                Body::Protocol(message) => message.epoch(),
                _ => Epoch::default(),
            };
            self.known = self.known.max(label.number);
            self.open.push(label.number);
            let summary = super::summary(world, &packet.body);
            self.weave.messages.push(MessagePath {
                summary,
                is_changed: packet.is_changed,
                made_in: packet.made_in,
                wording: Wording::of(world, packet),
                ..flight(&label, epoch, Delivery::Open)
            });
        }
    }

    /// Records the client requests and replies of a step that bypass the network.
    fn speak(&mut self, world: &World, event: &Event) {
        let travels = world.settings().is_on(&CLIENT_NETWORK);
        let Some(node) = event.node.filter(|_| !travels) else { return };
        let spoken = |client: ClientId, is_reply: bool, summary: String, wording: Wording| {
            let mut ends = [MessageEnd::Client(client.to_string()), MessageEnd::Node(node.index())];
            if is_reply {
                ends.reverse();
            }
            let [from, to] = ends;
            let (sent_in, delivery) = (event.step, Delivery::Arrived(event.step));
            let kind = CLIENT_KINDS[usize::from(is_reply)];
            MessagePath {
                number: 0,
                kind,
                summary,
                from,
                to,
                sent_in,
                is_reply,
                epoch: Epoch::default(),
                delivery,
                is_changed: false,
                made_in: sent_in,
                wording,
            }
        };
        let asks = matches!(event.kind, EventKind::Request | EventKind::Retry);
        let asked = world.clients().iter().filter(|(_, it)| asks && it.sent_in == event.step);
        let asked = asked.map(|(id, client)| {
            let command = written(&client.operation.to_string());
            spoken(id, false, command.clone(), Wording::of_request(command))
        });
        let heard = world.clients().heard_in(event.step).into_iter().map(|(id, reply)| {
            let summary = super::heard(reply);
            spoken(id, true, summary.clone(), Wording::of_reply(reply, summary))
        });
        self.spoken.extend(asked.chain(heard));
    }

    fn step(&mut self, world: &World, event: Event) {
        self.let_join(world);
        let cuts: Vec<_> = world.links().cuts().collect();
        let changed = cuts.iter().find(|cut| !self.cuts.contains(cut));
        let changed = changed.or_else(|| self.cuts.iter().find(|cut| !cuts.contains(cut)));
        let node = event.node.or(changed.map(|(_, to)| *to)).unwrap_or(NodeId(0));
        self.cuts = cuts;
        let before = self.guise_of(node.index());
        let after = guise(world, node, before);
        self.close_flights(world, &event);
        self.note_change(world, &event);
        self.speak(world, &event);
        self.open_flights(world);
        for label in &event.stopped {
            let lost = Delivery::Lost(event.step);
            self.known = self.known.max(label.number);
            let flights = &mut self.weave.messages;
            let place = flights.partition_point(|known| known.number < label.number);
            flights.insert(place, flight(label, after.epoch, lost));
        }
        let label = label(world, &event, node, before, after);
        let (step, time, kind) = (event.step, event.time, event.kind);
        let (by_hand, committed) = (event.by_hand, event.committed);
        let written_in = match event.cause {
            Cause::Step(cause) if kind == EventKind::Sync => Some(cause),
            _ => None,
        };
        self.mark_quorums(world, &event, node);
        let says = TraceLine::new(event, world.cluster()).says;
        let node = node.index();
        let appearance = after;
        self.weave.steps.push(LaneEvent {
            step,
            time,
            kind,
            node,
            appearance,
            by_hand,
            committed,
            label,
            says,
            is_routine: world.last_notable_step() < step,
            written_in,
        });
    }

    /// Records the quorum of a step's key moment, and those that its rules report. Only the first
    /// node that reaches a quorum may have a key moment.
    fn mark_quorums(&mut self, world: &World, event: &Event, node: NodeId) {
        let phases = self.weave.phases.iter();
        let cited = phases.filter_map(|it| it.cited_quorum(&event.citations, world.cluster()));
        let mark =
            |count| QuorumMark { step: event.step, at: MessageEnd::Node(node.index()), count };

        self.weave.quorums.extend(QuorumMark::of_moment(world, node));
        self.weave.quorums.extend(cited.map(mark));
    }

    /// Updates the message that a Byzantine node has changed in this step.
    fn note_change(&mut self, world: &World, event: &Event) {
        let Some(label) = event.message.as_ref().filter(|_| event.kind == EventKind::Change) else {
            return;
        };
        let packet = world.in_flight().iter().find(|it| it.number == label.number);
        let path = self.weave.messages.iter_mut().rfind(|it| it.number == label.number);
        if let Some((packet, path)) = packet.zip(path) {
            (path.summary, path.is_changed) = (super::summary(world, &packet.body), true);
        }
    }

    fn guise_of(&self, node: usize) -> Option<Appearance> {
        let last = self.weave.steps.iter().rfind(|event| event.node == node);
        last.map(|event| event.appearance).or(self.weave.before.get(node).copied())
    }

    /// Records the arrival or the loss of messages that are no longer in flight.
    fn close_flights(&mut self, world: &World, event: &Event) {
        let (in_flight, flights) = (world.in_flight(), &mut self.weave.messages);
        self.open.retain(|number| {
            if in_flight.binary_search_by_key(number, |packet| packet.number).is_ok() {
                return true;
            }
            let is_meant = event.message.as_ref().is_some_and(|it| it.number == *number);
            if let Ok(place) = flights.binary_search_by_key(number, |flight| flight.number) {
                flights[place].delivery = if is_meant && event.kind == EventKind::Deliver {
                    Delivery::Arrived(event.step)
                } else {
                    Delivery::Lost(event.step)
                };
            }
            false
        });
    }
}

fn flight(label: &MessageLabel, epoch: Epoch, delivery: Delivery) -> MessagePath {
    let MessageLabel { number, kind, from, to, is_reply, sent_in } = *label;
    let (from, to) = (super::end(from), super::end(to));
    MessagePath {
        number,
        kind,
        summary: String::new(),
        from,
        to,
        sent_in,
        is_reply,
        epoch,
        delivery,
        is_changed: false,
        made_in: sent_in,
        wording: Wording::named(kind),
    }
}

/// The appearance of a node. Its shape is looked up only when its role has changed.
fn guise(world: &World, node: NodeId, before: Option<Appearance>) -> Appearance {
    let Some(status) = world.status(node) else {
        return Appearance { role: msg!("crashed"), figure: None, epoch: Epoch::default() };
    };
    let figure = match before.filter(|before| before.role == status.role) {
        Some(before) => before.figure,
        None => world.node_view(node).map(|view| view.glyph),
    };
    Appearance { role: status.role, figure, epoch: status.epoch }
}

fn label(
    world: &World,
    event: &Event,
    node: NodeId,
    before: Option<Appearance>,
    after: Appearance,
) -> String {
    let asked = |(_, client): &(_, &Client)| client.sent_in == event.step;
    match event.kind {
        EventKind::Retry if !event.by_hand && world.requested_decision().is_some() => {
            return tr!("client retries").to_string();
        }
        EventKind::Request | EventKind::Retry => {
            let client = world.clients().iter().find(asked);
            return client.map_or_else(String::new, |(id, it)| {
                format!("{id}: {}", written(&it.operation.to_string()))
            });
        }
        EventKind::Change => return tr!("lie").to_string(),
        EventKind::Cut
        | EventKind::Byzantine
        | EventKind::Heal
        | EventKind::Crash
        | EventKind::Restart
        | EventKind::Wipe
        | EventKind::ForceNewCluster
        | EventKind::Backup
        | EventKind::Restore
        | EventKind::Corrupt
        | EventKind::Elect => {
            return without_period(first_sentence(&event.remark)).to_string();
        }
        _ => {}
    }
    if event.committed {
        let Vocabulary { place, decided, .. } = world.protocol().profile().vocabulary;
        return world.last_committed(node).map_or_else(String::new, |index| {
            format!("{} {index} {}", lookup(place), lookup(decided))
        });
    }
    let is_new = before.is_none_or(|before| before.role != after.role);
    match after.figure {
        Some(figure) if is_new && !matches!(figure, Glyph::Circle | Glyph::Box) => {
            let number = world
                .protocol()
                .profile()
                .vocabulary
                .number(after.epoch.number, world.cluster().name(node));
            format!("{}, {number}", lookup(after.role))
        }
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::parse::{parse, parse_statement};
    use crate::session::Session;

    fn session() -> Session {
        let scenario = parse("cluster raft 5\nseed 7\n").expect("a set-up");
        let mut session = Session::open(&scenario).expect("a session");
        for line in ["step 30", "cut A-B", "step 30", "crash C", "step 40"] {
            session.perform(&parse_statement(line).expect(line)).expect(line);
        }
        session
    }

    #[test]
    fn a_part_of_a_line_agrees_with_its_records() {
        let session = session();
        let records = session.records().concat();
        let space_time = session.space_time(20, 90);
        assert_eq!(space_time.steps.len(), 71);
        for event in &space_time.steps {
            let record = records[event.step as usize - 1];
            assert_eq!(
                (event.time, event.kind, event.by_hand),
                (record.time, record.kind, record.by_hand)
            );
            assert!(
                record.node == quorarium_engine::sim::history::NOBODY
                    || usize::from(record.node) == event.node
            );
            assert!(!event.says.is_empty());
        }
    }

    #[test]
    fn messages_begin_and_end_where_the_steps_say() {
        let session = session();
        let records = session.records().concat();
        let space_time = session.space_time(20, 90);
        for flight in space_time.messages.iter().filter(|flight| flight.sent_in > 0) {
            let sender = records[flight.sent_in as usize - 1];
            assert_eq!(MessageEnd::Node(usize::from(sender.node)), flight.from, "{flight:?}");
            assert!(!flight.summary.is_empty() || matches!(flight.delivery, Delivery::Lost(_)));
            if let Delivery::Arrived(step) = flight.delivery {
                let arrived = records[step as usize - 1];
                assert_eq!(
                    (MessageEnd::Node(usize::from(arrived.node)), u64::from(arrived.cause)),
                    (flight.to.clone(), flight.sent_in)
                );
            }
        }
        let lost = |flight: &&MessagePath| matches!(flight.delivery, Delivery::Lost(_));
        assert!(space_time.messages.iter().filter(lost).count() > 0, "messages over the cut link");
        let numbers: Vec<u64> = space_time.messages.iter().map(|flight| flight.number).collect();
        assert!(numbers.is_sorted_by(|one, other| one < other));
    }

    #[test]
    fn clients_speak_at_once_or_over_the_network() {
        let told = |set: &str| {
            let text = format!("cluster raft 3\nseed 7\n{set}");
            let mut session = Session::open(&parse(&text).expect("a set-up")).expect("a session");
            for line in ["run until leader != none", "request x=1 as c2", "run 100ms"] {
                session.perform(&parse_statement(line).expect(line)).expect(line);
            }
            let flights = session.space_time(1, session.last_step()).messages;
            let is_client = |end: &MessageEnd| *end == MessageEnd::Client("c2".to_string());
            let flights = flights.into_iter();
            flights.filter(|it| is_client(&it.from) || is_client(&it.to)).collect::<Vec<_>>()
        };
        for (set, at_once) in [("", true), ("set client-network on\n", false)] {
            let spoken = told(set);
            let words = spoken.iter().map(|it| (it.kind, &*it.summary, it.is_reply));
            let expected = [("Request", "x←1", false), ("Reply", "done", true)];
            assert_eq!(words.collect::<Vec<_>>(), expected);
            for flight in &spoken {
                assert_eq!(flight.delivery == Delivery::Arrived(flight.sent_in), at_once);
                assert_eq!(flight.number == 0, at_once);
            }
        }
    }

    #[test]
    fn a_server_that_joins_later_has_a_lane_too() {
        let scenario = parse("cluster raft 3\nseed 7\n").expect("a set-up");
        let mut session = Session::open(&scenario).expect("a session");
        for line in ["run until leader.commitIndex = 1", "add D", "run 100ms"] {
            session.perform(&parse_statement(line).expect(line)).expect(line);
        }
        let space_time = session.space_time(1, session.last_step());
        assert_eq!(space_time.names, ["A", "B", "C", "D"]);
        assert_eq!(space_time.before.len(), 4);
        assert!(space_time.steps.iter().any(|event| event.node == 3));
    }

    #[test]
    fn nothing_recorded_is_an_empty_part() {
        let scenario = parse("cluster raft 3\nseed 7\n").expect("a set-up");
        let space_time = Session::open(&scenario).expect("a session").space_time(1, 10);
        assert_eq!(
            (space_time.names.len(), space_time.before.len(), space_time.steps.len()),
            (3, 3, 0)
        );
    }
}
