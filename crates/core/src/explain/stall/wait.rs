//! The things that can be waited for: which of them are pending, and when each is over.

use super::answer::can_elect;
use super::trial::{self, Trial};
use super::{WaitSubject, churn};
use crate::scene::decided::is_same_entry;
use crate::services::dialect::Dialect;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::{CallId, Reply};
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::waiting::{Focus, Purpose, Round, Task};
use quorarium_engine::protocol::window::Window;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::{NewsSource, World};
use quorarium_engine::translation::{lookup, tr};

/// A client that gets its result within this time is not blocked.
const PROMPT: Micros = Micros::from_millis(1_000);

/// Something that has not happened yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wait {
    /// No node knows what is committed at the index of this entry.
    Entry(LogCell),
    /// No leader can reach a quorum.
    Leader,
    /// This node is still a candidate, or the cluster still lacks such a leader.
    Candidate(NodeId),
    /// The protocol's own task, as this node sees it if one is given.
    Task(Task, Option<NodeId>),
    /// This call has no result.
    Client(CallId),
    /// The leader keeps changing.
    StableLeader,
}

impl Wait {
    /// The waits that a healthy cluster would end. One that can block another comes before it.
    pub(crate) fn all(world: &World) -> Vec<Wait> {
        let clients = world.clients().iter().filter_map(|(id, _)| Wait::of_client(world, id));
        let churn = churn::goes_on(world).then_some(Wait::StableLeader);
        churn.into_iter().chain(Wait::of_cluster(world)).chain(clients).collect()
    }

    fn of_cluster(world: &World) -> impl Iterator<Item = Wait> {
        let entry = |round: &Round| match round.purpose {
            Purpose::Entry(index) => Wait::of_entry(world, round.counter, index),
            _ => None,
        };
        let entry = ranked_rounds(world, Focus::Oldest).iter().find_map(entry);
        let leader = lacks_leader(world).then_some(Wait::Leader);
        let task = world.task().map(|task| Wait::Task(task, None));

        // A stale leader's entry concerns only its client.
        let is_stale = |cell| working_leader(world).is_some_and(|it| !has_entry(world, it, cell));
        let is_open =
            matches!(&entry, Some(it @ Wait::Entry(cell)) if !it.is_over(world) && !is_stale(cell));
        [entry.filter(|_| is_open), leader, task].into_iter().flatten()
    }

    pub(crate) fn of(world: &World, subject: WaitSubject) -> Option<Wait> {
        let node = |index| world.cluster().nodes().nth(index);
        match subject {
            WaitSubject::Headline => Wait::of_headline(world),
            WaitSubject::Cluster => {
                let all = Wait::all(world);
                let lasts = |it: &&Wait| matches!(trial::run(world, &[], it), Trial::Lasts);
                all.iter().find(lasts).or(all.first()).cloned()
            }
            WaitSubject::BlockedClient => Wait::of_blocked_client(world),
            WaitSubject::Entry(place, index) => Wait::of_entry(world, node(place)?, index),
            WaitSubject::Client(client) => Wait::of_client(world, client),
            WaitSubject::Node(place) => Wait::of_node(world, node(place)?),
        }
    }

    fn of_headline(world: &World) -> Option<Wait> {
        // The reason for the latest election is then the same as for all the others.
        let news = world.news();
        if !news.is_harm() && churn::goes_on(world) {
            return Some(Wait::StableLeader);
        }

        // If no node can take over, the missing quorum also explains why the leader has stepped down.
        if news.key_moment().is_some_and(|it| it.rule.ends_leadership)
            && lacks_leader(world)
            && !can_elect(world)
        {
            return Some(Wait::Leader);
        }

        if !matches!(news.source, NewsSource::State) {
            return None;
        }

        let count = news.facts.count;
        if let Some(client) = count.as_ref().and_then(|it| it.client) {
            return Wait::of_client(world, client);
        }
        let rounds = world.rounds(Focus::Oldest);
        let shown = count.as_ref().and_then(|it| rounds.iter().find(|of| of.count.is_same_as(it)));
        match shown.map(|round| (round.purpose, round.counter)) {
            Some((Purpose::Entry(index), node)) => Wait::of_entry(world, node, index),
            Some((Purpose::Call(call), _)) if !world.cluster().has_programs() => {
                Wait::of_client(world, call.client)
            }
            Some((Purpose::Candidacy | Purpose::Task, node)) => Wait::of_node(world, node),
            // A service's headline is not about its entries or the queue for a lock.
            _ if world.cluster().has_programs() => {
                let is_background = |it: &Wait| {
                    matches!(it, Wait::Entry(_) | Wait::Task(Task { holder: Some(_), .. }, _))
                };
                Wait::all(world).into_iter().find(|it| !is_background(it))
            }
            // A transaction's headline with a decisive count reports the outcome, whatever work is left.
            _ if !world.coordinators().is_empty()
                && count
                    .as_ref()
                    .is_some_and(|it| it.known.len() >= it.needed() || !it.rejected.is_empty()) =>
            {
                None
            }
            _ if !has_leaders(world) && world.task().is_none() => {
                Wait::all(world).pop().filter(|_| count.is_none() && !rounds.is_empty())
            }
            _ => Wait::of_cluster(world).next(),
        }
    }

    fn of_blocked_client(world: &World) -> Option<Wait> {
        let is_of_client = |wait: &Wait| {
            matches!(wait, Wait::Client(_) | Wait::Task(Task { holder: Some(_), .. }, _))
        };

        // A reader who delivers each message by hand is not blocking anything.
        let is_blocked =
            |wait: &Wait| match trial::run(world, &[Action::NetworkManual(false)], wait) {
                Trial::Ends(end) => end.now() > world.now() + PROMPT,
                Trial::Lasts => true,
                Trial::Unknown => false,
            };
        Wait::all(world).into_iter().filter(is_of_client).find(is_blocked)
    }

    fn of_entry(world: &World, node: NodeId, index: u64) -> Option<Wait> {
        let cell = cell_at(world, node, index).filter(|_| has_leaders(world));
        let Some(cell) = cell.filter(|_| world.voters().contains(node) || world.task().is_none())
        else {
            return world.task().map(|task| Wait::Task(task, Some(node)));
        };

        let is_committed = committed_at(world, index).is_some_and(|it| is_same(world, &it, &cell));
        (!cell.committed && !is_committed).then_some(Wait::Entry(cell))
    }

    fn of_client(world: &World, client: ClientId) -> Option<Wait> {
        let state = world.clients().get(client).filter(|it| it.heard.is_none())?;
        let is_up = world.cluster().client(client).is_none_or(|it| world.status(it).is_some());
        is_up.then_some(Wait::Client(CallId { client, sequence: state.sequence }))
    }

    fn of_node(world: &World, node: NodeId) -> Option<Wait> {
        if let Some(client) = client_at(world, node) {
            return Wait::of_client(world, client);
        }

        world.status(node)?;
        let mut own = world.rounds(Focus::Oldest).into_iter().filter(|it| it.counter == node);
        let lacks_quorum = lacks_leader(world) && !can_elect(world);
        let wait = own.find_map(|round| match round.purpose {
            Purpose::Candidacy => Some(Wait::Candidate(node)),
            Purpose::NewLeader if lacks_quorum && round.obstacle.is_none() => Some(Wait::Leader),
            Purpose::Task => Some(Wait::Task(world.task()?, Some(node))),
            _ => None,
        });

        // A participant has no round before it votes, but it waits for its coordinator anyway.
        let coordinators = world.coordinators();
        let is_participant = !coordinators.is_empty() && !coordinators.contains(node);
        let task = world.task().filter(|_| lacks_quorum && is_participant);
        wait.or(task.map(|task| Wait::Task(task, Some(node))))
    }

    pub fn is_over(&self, world: &World) -> bool {
        match self {
            Wait::Entry(cell) => {
                committed_at(world, cell.index).is_some() || !is_in_some_log(world, cell)
            }
            Wait::Leader => !lacks_leader(world),
            Wait::StableLeader => churn::has_ended(world),
            Wait::Candidate(_) => !lacks_leader(world) && self.round(world).is_none(),
            Wait::Task(task, _) => world.task() != Some(*task),
            Wait::Client(call) => {
                world.clients().get(call.client).is_some_and(|it| it.heard.is_some())
            }
        }
    }

    /// True if the wait can also end without what it is for.
    pub(super) fn can_fail(&self, world: &World) -> bool {
        matches!(self, Wait::Entry(_))
            || (matches!(self, Wait::Client(_)) && world.cluster().has_programs())
    }

    /// False if the wait has ended with the loss of its command, or with an error.
    pub fn has_succeeded(&self, end: &World) -> bool {
        match self {
            Wait::Entry(cell) => {
                committed_at(end, cell.index).is_some_and(|it| it.label == cell.label)
            }
            Wait::Client(call) => {
                match end.clients().get(call.client).and_then(|it| it.heard.as_ref()) {
                    Some(Reply::Service(reply)) => {
                        let dialect = Dialect::of(end.protocol().profile().name);
                        dialect
                            .is_none_or(|it| !(it.errors)().iter().any(|error| **error == **reply))
                    }
                    reply => reply.is_some(),
                }
            }
            _ => self.is_over(end),
        }
    }

    /// The round that is closest to ending the wait, if some node is running one.
    pub(crate) fn round(&self, world: &World) -> Option<Round> {
        let focus = match self {
            Wait::Entry(cell) => Focus::Entry(cell.index),
            // A service gives the protocol calls of its own.
            Wait::Client(_) if world.cluster().has_programs() => return None,
            Wait::Client(call) => Focus::Call(*call),
            _ => Focus::Oldest,
        };
        let fits = |round: &Round| match (self, round.purpose) {
            (Wait::Entry(cell), Purpose::Entry(index)) => {
                has_entry(world, round.counter, cell) && index == cell.index
            }
            (Wait::Leader, Purpose::Candidacy | Purpose::NewLeader) => true,
            (Wait::Candidate(node), Purpose::Candidacy) => round.counter == *node,
            (Wait::Task(..), Purpose::Task) => true,
            (Wait::Client(_), Purpose::Entry(_) | Purpose::Call(_)) => true,
            _ => false,
        };

        let shown = (*self == Wait::Leader).then(|| world.state_headline().1.count).flatten();
        let is_asked = |round: &Round| match self {
            Wait::Task(_, node) => *node == Some(round.counter),
            _ => shown.as_ref().is_some_and(|it| it.is_same_as(&round.count)),
        };
        ranked_rounds(world, focus).into_iter().filter(fits).min_by_key(|it| !is_asked(it))
    }

    /// How the wait has ended in a later world.
    pub(crate) fn outcome(&self, end: &World) -> String {
        match self {
            Wait::Entry(cell) => outcome_of_entry(end, cell),
            Wait::Leader | Wait::Candidate(_) => {
                let leader = working_leader(end).map_or("", |it| end.cluster().name(it));
                tr!("{leader} then leads, and can reach a quorum.", leader)
            }
            Wait::StableLeader => {
                let leader = working_leader(end).map_or("", |it| end.cluster().name(it));
                tr!("{leader} then leads, and stays the leader.", leader)
            }
            Wait::Task(task, _) => lookup(task.done).to_string(),
            Wait::Client(CallId { client, .. }) => {
                match end.clients().get(*client).and_then(|it| it.heard.as_ref()) {
                    Some(Reply::Service(reply)) => {
                        tr!("{client}'s call then ends with \"{reply}\".", client, reply)
                    }
                    _ => tr!("{client} then gets its result.", client),
                }
            }
        }
    }
}

/// A command can outlive its entry, because a client or a new primary proposes it again.
fn outcome_of_entry(end: &World, cell: &LogCell) -> String {
    let decided = lookup(end.protocol().profile().vocabulary.decided);
    let mut clients = end.clients().iter();
    let retrying =
        clients.find(|(_, it)| it.retry.is_some() && it.operation.to_string() == cell.label);

    match (committed_at(end, cell.index), retrying) {
        (Some(it), _) if is_same(end, &it, cell) => tr!("The entry is then {decided}.", decided),
        (Some(it), _) if it.label == cell.label => {
            tr!("The same command is then {decided} in a new entry.", decided)
        }
        (Some(_), _) => tr!("Another entry is then {decided} in its place.", decided),
        (None, Some((client, _))) => tr!(
            "This attempt is then discarded, but {client} retries until it has a result.",
            client
        ),
        (None, None) => tr!("The entry is then discarded.").to_string(),
    }
}

/// The rounds, starting with the one that is furthest along in the latest term, ballot or epoch.
/// A rule that is off is no obstacle.
fn ranked_rounds(world: &World, focus: Focus) -> Vec<Round> {
    let mut rounds = world.rounds(focus);
    for round in &mut rounds {
        round.obstacle.take_if(|(rule, _)| world.rules_off().contains(rule));
    }

    rounds.sort_by_key(|round| {
        let phase = round.count.checklist.as_ref().map(|it| it.current);
        let epoch = world.status(round.counter).map(|it| it.epoch);
        let is_awake = world.host(round.counter).is_awake();
        std::cmp::Reverse((is_awake, epoch, phase, round.count.known.len()))
    });
    rounds
}

/// The client that runs on a node, in a service.
pub(crate) fn client_at(world: &World, node: NodeId) -> Option<ClientId> {
    world.clients().iter().map(|(id, _)| id).find(|id| world.cluster().client(*id) == Some(node))
}

pub(crate) fn has_leaders(world: &World) -> bool {
    world.protocol().profile().leadership.has_leader
}

pub(crate) fn lacks_leader(world: &World) -> bool {
    has_leaders(world) && working_leader(world).is_none()
}

/// The latest leader that can exchange messages with a quorum that has not moved past it. An earlier one can have such a quorum
/// only if the quorums need not intersect.
pub(crate) fn working_leader(world: &World) -> Option<NodeId> {
    let epoch = |node| world.status(node).map(|it| it.epoch);
    let works = |leader: &NodeId| {
        let followers =
            world.reachable_voters(*leader).iter().filter(|voter| epoch(*voter) <= epoch(*leader));
        world.host(*leader).is_awake()
            && world.membership_at(*leader).has_quorum(QuorumKind::Commit, followers.collect())
    };

    let latest = world.leader().filter(works);
    if latest.is_some() || world.cluster().quorums_intersect() {
        return latest;
    }
    let leaders = world
        .cluster()
        .nodes()
        .filter(|node| world.status(*node).is_some_and(|status| status.leads));
    leaders.filter(works).max_by_key(|node| epoch(*node))
}

/// The entry at an index of a node's log, which is on its disk while the node is down.
pub(super) fn cell_at(world: &World, node: NodeId, index: u64) -> Option<LogCell> {
    let window = &Window::of(vec![(index, index)]);
    let view = world.node_view_in(node, window).or_else(|| world.disk_view_in(node, window))?;
    view.log.into_iter().find(|cell| cell.index == index)
}

pub(crate) fn has_entry(world: &World, node: NodeId, cell: &LogCell) -> bool {
    cell_at(world, node, cell.index).is_some_and(|it| is_same(world, &it, cell))
}

/// A crashed node's view is built from its disk, so the running nodes are searched first.
fn is_in_some_log(world: &World, cell: &LogCell) -> bool {
    let (up, down): (Vec<_>, Vec<_>) =
        world.cluster().nodes().partition(|it| world.status(*it).is_some());
    up.into_iter().chain(down).any(|node| has_entry(world, node, cell))
}

/// The entry at an index that some node knows, or has known, to be committed.
pub(crate) fn committed_at(world: &World, index: u64) -> Option<LogCell> {
    let decided = world.decided_in(&Window::of(vec![(index, index)])).into_iter();
    let leader = world.leader().into_iter().filter(|it| world.cluster().is_honest(*it));
    let known = leader.filter_map(|node| cell_at(world, node, index));
    decided.chain(known).find(|cell| cell.index == index && cell.committed)
}

fn is_same(world: &World, one: &LogCell, other: &LogCell) -> bool {
    is_same_entry(&world.protocol().profile().vocabulary, one, other)
}
