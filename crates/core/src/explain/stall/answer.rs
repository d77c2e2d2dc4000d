//! The answer and the roll call for each kind of wait.

use super::cause::{names, stopped};
use super::fate::Fate;
use super::roll_call::RollCall;
use super::trial::PATIENCE;
use super::wait::{Wait, cell_at, committed_at, has_entry};
use super::{Outlook, WhyNot, churn, client};
use crate::services::outcome_words;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::{CallId, written};
use quorarium_engine::protocol::headline::{Count, CountKind, in_words};
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::membership::Membership;
use quorarium_engine::protocol::outcome::{Outcome, Trouble};
use quorarium_engine::protocol::quorum_sizes::QuorumKind::{self, Commit, Election};
use quorarium_engine::protocol::waiting::{Round, Task};
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{fill as fill_in, lookup, msg, tr};

/// Explains a wait at the present step, without its outlook.
pub(crate) fn of(history: &History, wait: &Wait) -> WhyNot {
    let world = history.world();
    let why = match (wait, wait.round(world)) {
        (Wait::Entry(cell), _) if wait.is_over(world) => plain(wait, replaced(world, cell), None),
        (Wait::StableLeader, _) => plain(wait, churn::answer(world), None),
        (Wait::Client(call), round) => of_client(history, *call, round),
        (Wait::Leader, round) if round.is_none() || !can_elect(world) => without_leader(history),
        (_, Some(round)) => of_round(history, world, wait, &round),
        (Wait::Entry(cell), None) => stranded(history, cell),
        (Wait::Task(task, _), None) => blocked(history, wait, of_task(world, task)),
        (_, None) => without_leader(history),
    };
    WhyNot { wait: wait.clone(), ..why }
}

/// Explains the last election of a node that is no longer a candidate, unless the node won it.
pub(crate) fn lost_election(history: &History, node: NodeId) -> Option<WhyNot> {
    let wait = Wait::Candidate(node);
    let is_own = |step: &u64| {
        history.record(*step).is_some_and(|it| it.node == node.0 && (it.changed || it.by_hand))
    };
    let last = (1..=history.world().steps()).rfind(is_own)?;
    let ended = history.last_became_true(last, &|past| wait.round(past).is_none())?;
    let before = history.world_at(ended.checked_sub(1)?);
    let line = history.trace(ended, ended).pop().filter(|it| !it.event.elected)?;

    let round = wait.round(&before)?;
    let name = before.cluster().name(node);
    let says = tr!(
        "{name}'s last attempt to lead ended in step {ended}: {reason}",
        name,
        ended,
        reason = line.says
    );

    // A node forgets its votes when it gives up, so the roll call is that of the step before.
    let mut why = of_round(history, &before, &wait, &round);
    why.answer = vec![says, tr!("This is how things stood just before.").to_string()];
    why.roll_call.iter_mut().for_each(|it| it.knows = None);
    Some(why)
}

/// Explains what a service's client is missing although it waits for no reply, such as the events of a watch.
pub(super) fn trouble(world: &World, client: Option<ClientId>) -> Option<WhyNot> {
    let node = client.map(|client| world.cluster().client(client));
    let (trouble, watcher) = troubles(world).find_map(|trouble| match trouble {
        Trouble::StarvedWatch { client, .. } if node.is_none_or(|node| node == Some(client)) => {
            Some((trouble, client))
        }
        _ => None,
    })?;

    let wait = Wait::Task(Task::new("", ""), Some(watcher));
    Some(plain(&wait, outcome_words::of_trouble(trouble, world.cluster()), None))
}

fn troubles(world: &World) -> impl Iterator<Item = Trouble> {
    world.outcomes().into_iter().filter_map(|outcome| match outcome {
        Outcome::Trouble(trouble) => Some(trouble),
        _ => None,
    })
}

/// A holder that is down or paused cannot release its lock, which is then the reason for the wait.
fn of_task(world: &World, task: &Task) -> String {
    let holder = task.holder.and_then(|(client, _)| world.cluster().client(client));
    let Some(holder) = holder.filter(|node| !world.host(*node).is_awake()) else {
        // A wait for a long timer looks like a stall, unless the service says what it is waiting for.
        let trouble = troubles(world).next().filter(|_| world.patience() > PATIENCE);
        let reason = trouble
            .map(|trouble| outcome_words::of_trouble(trouble, world.cluster()))
            .unwrap_or_default();
        return format!("{} {reason}", task.says()).trim_end().to_string();
    };

    let node = world.cluster().name(holder);
    match world.host(holder).paused {
        true => tr!(
            "{node} holds the lock, but is paused. The lock is released when its session expires.",
            node
        ),
        false => tr!(
            "{node} holds the lock, but has crashed. The lock is released when its session expires.",
            node
        ),
    }
}

fn plain(wait: &Wait, says: String, roll_call: Option<RollCall>) -> WhyNot {
    WhyNot {
        wait: wait.clone(),
        answer: vec![says],
        rule: None,
        began: None,
        roll_call,
        outlook: Outlook::Over,
        forecast: String::new(),
        remedies: Vec::new(),
    }
}

fn of_round(history: &History, world: &World, wait: &Wait, round: &Round) -> WhyNot {
    let (roll_call, began) = RollCall::of_round(history, world, round);
    let (rule, says) = match &round.obstacle {
        Some((rule, says)) => (Some(*rule), says.clone()),
        None if world.status(round.counter).is_none() => {
            let node = world.cluster().name(round.counter);
            (None, tr!("{node} crashed before it had counted a quorum.", node))
        }
        None => (None, shortfall(world, round)),
    };

    let mut why = WhyNot { rule, began, ..plain(wait, says, Some(roll_call)) };
    why.answer.extend(round.note.map(String::from));
    if round.obstacle.is_none() {
        why.answer.extend(without_vote(world, &world.membership_at(round.counter)));
    }
    if world.host(round.counter).paused {
        why.answer.insert(0, stopped(world, round.counter));
    }
    why
}

/// Says how far a round is from its quorum.
fn shortfall(world: &World, Round { count, counter, .. }: &Round) -> String {
    let node = world.cluster().name(*counter);
    let needed = in_words(count.needed());
    let label = &count.label;
    if label.is_empty() {
        return tr!("{node} is waiting for a reply.", node);
    }
    if count.known.len() >= count.needed() {
        return tr!("{node} has enough {label}, but has not acted on them yet.", node, label);
    }

    if count.other_group.is_some() {
        let kind = if matches!(count.kind, CountKind::Votes | CountKind::PreVotes) {
            Election
        } else {
            Commit
        };
        return tr!(
            "{node} is counting {label}. It needs {quorum}, and has {share}.",
            node,
            label,
            quorum = quorum(world, &world.membership_at(*counter), kind),
            share = count.share()
        );
    }

    // A node that has the entry only in memory, or has lost its disk, makes the shorter sentence false.
    let cell = count
        .entry
        .filter(|_| count.kind == CountKind::Replicas)
        .and_then(|index| cell_at(world, *counter, index));
    let is_exact = |cell: &LogCell| {
        world
            .cluster()
            .running(None)
            .iter()
            .all(|it| has_entry(world, it, cell) == count.known.contains(it))
    };
    let have = in_words(count.known.len());
    match (cell.filter(is_exact).map(|it| subject(&it)), count.known.len()) {
        (Some(entry), 1) => {
            tr!("{entry} is on only one node. It needs {needed} to commit.", entry, needed)
        }
        (Some(entry), _) => tr!(
            "{entry} is on only {have} nodes. It needs {needed} to commit.",
            entry,
            have,
            needed
        ),
        (None, 0) => tr!("{node} has counted no {label}, and needs {needed}.", node, label, needed),
        (None, _) => {
            tr!("{node} needs {needed} {label}, and has counted {have}.", node, needed, label, have)
        }
    }
}

/// An entry as the subject of a sentence: a short write itself, or else its index.
fn subject(cell: &LogCell) -> String {
    let command = written(&cell.label);
    let is_short_write = command.contains('←') && !command.contains(' ') && command.len() <= 12;
    if is_short_write { command } else { tr!("Entry {index}", index = cell.index) }
}

/// The entry of a round, if another entry is committed at its index.
fn superseded(world: &World, round: &Round) -> Option<LogCell> {
    let cell = cell_at(world, round.counter, round.count.entry?)?;
    (committed_at(world, cell.index)?.label != cell.label).then_some(cell)
}

fn replaced(world: &World, cell: &LogCell) -> String {
    let vocabulary = world.protocol().profile().vocabulary;
    tr!(
        "Another entry is already {decided} at {place} {index}, so this one is lost.",
        decided = lookup(vocabulary.decided),
        place = lookup(vocabulary.place),
        index = cell.index
    )
}

/// Explains an entry for which no node is collecting replies.
fn stranded(history: &History, cell: &LogCell) -> WhyNot {
    let world = history.world();
    let entry = subject(cell);
    let says = match world.leader().map(|it| (world.cluster().name(it), has_entry(world, it, cell)))
    {
        None => tr!("{entry} is waiting for a {role}.", entry, role = leader_role(world)),
        Some((leader, true)) => {
            tr!("{entry} is in {leader}'s log, but {leader} is not replicating it.", entry, leader)
        }
        Some((leader, false)) => {
            tr!("{entry} is not in the log of {leader}, which leads now.", entry, leader)
        }
    };

    let fate = |node| if has_entry(world, node, cell) { Fate::HasEntry } else { Fate::LacksEntry };
    plain(&Wait::Entry(cell.clone()), says, Some(RollCall::of_voters(history, None, &fate)))
}

fn of_client(history: &History, call: CallId, round: Option<Round>) -> WhyNot {
    let world = history.world();
    let wait = &Wait::Client(call);
    let fate = client::fate(history, call);
    let why = match round {
        _ if !world.cluster().has_programs() && client::is_committed(world, call) => {
            plain(wait, fate, None)
        }
        Some(round) => {
            let mut why = of_round(history, world, wait, &round);
            if let Some(cell) = superseded(world, &round) {
                why.answer = vec![replaced(world, &cell)];
            }
            after(fate, why)
        }
        None => blocked(history, wait, fate),
    };
    WhyNot { began: why.began.or(world.clients().get(call.client).map(|it| it.sent_in)), ..why }
}

/// Explains a wait without a round of its own by what the whole cluster is waiting for.
fn blocked(history: &History, wait: &Wait, says: String) -> WhyNot {
    let world = history.world();
    let is_below = |it: &Wait| match (wait, it) {
        (_, Wait::Leader) => true,
        (Wait::Client(_), Wait::Entry(_)) => world.cluster().has_programs(),
        (Wait::Client(_), Wait::Task(..)) | (Wait::Task(..), Wait::Entry(_)) => {
            !world.cluster().has_programs()
        }
        _ => false,
    };
    match Wait::all(world).into_iter().find(is_below) {
        Some(below) => after(says, of(history, &below)),
        None => plain(wait, says, RollCall::of_stopped(history)),
    }
}

fn after(first: String, mut why: WhyNot) -> WhyNot {
    why.answer.insert(0, first);
    why
}

/// False if no election can succeed, so that it does not matter which one is in progress.
pub(crate) fn can_elect(world: &World) -> bool {
    let best = world.best_candidate();
    best.is_some_and(|node| world.is_electable(node) && world.reaches_quorum(node, Election))
}

/// The protocol's word for its leader.
pub(crate) fn leader_role(world: &World) -> &'static str {
    lookup(world.protocol().profile().words.leader)
}

fn without_leader(history: &History) -> WhyNot {
    let world = history.world();
    let center = world.leader().or_else(|| world.best_candidate());
    let role = leader_role(world);

    let says = match world.leader().map(|leader| (leader, world.cluster().name(leader))) {
        Some((node, leader)) if world.host(node).paused => {
            tr!("{leader} leads, but is paused.", leader)
        }
        Some((node, _)) if !world.reaches_quorum(node, Commit) => out_of_reach(world, node, Commit),
        Some((_, leader)) => {
            let epoch = lookup(world.protocol().profile().vocabulary.epoch);
            tr!("Too many nodes have moved past {leader}'s {epoch}.", leader, epoch)
        }
        None if can_elect(world) => tr!("There is no {role}, and no node is a candidate.", role),
        None => match center {
            None => tr!("Every voter is down or paused.").to_string(),
            Some(node) if world.is_electable(node) => out_of_reach(world, node, Election),
            Some(_) => tr!(
                "No running voter uses the committed configuration, so none of them can be elected."
            )
            .to_string(),
        },
    };

    let roll_call = RollCall::of_voters(history, center, &|_| Fate::Running);
    let mut why = plain(&Wait::Leader, says, Some(roll_call));
    why.answer.extend(without_vote(world, &world.membership()));
    why
}

/// Says how far the leader is from reaching a commit quorum, or the best candidate from reaching an election quorum.
fn out_of_reach(world: &World, center: NodeId, kind: QuorumKind) -> String {
    let (members, role) = (world.membership_at(center), leader_role(world));
    let node = world.cluster().name(center);
    let voters = world.reachable_voters(center);

    // Once the membership has changed, not every node is a voter, and the nodes may disagree about who is.
    if world.members().is_some() || members.all_voters() != world.voters() {
        let share = Count::among(&members, kind, (voters, voters), ("", "")).share();
        let quorum = quorum(world, &members, kind);
        return match kind {
            Commit => {
                tr!("{node} needs {quorum}, but can reach only {share}.", node, quorum, share)
            }
            Election => tr!(
                "A new {role} needs {quorum}, but {node} can reach only {share}.",
                role,
                quorum,
                node,
                share
            ),
        };
    }

    let (reached, all) = (voters.len(), members.voters.len());
    let needed = members.needed(kind, members.voters);
    match kind {
        Commit => tr!(
            "{leader} can reach {reached} of {all} nodes, and needs {needed}.",
            leader = node,
            reached,
            all,
            needed
        ),
        Election => tr!(
            "A new {role} needs {needed} of {all} nodes, but no node can reach more than {reached}.",
            role,
            needed,
            all,
            reached
        ),
    }
}

/// A quorum in words, such as "2 of the voters (A, B and C)".
fn quorum(world: &World, members: &Membership, kind: QuorumKind) -> String {
    let (needed, voters) = (members.needed(kind, members.voters), names(world, members.voters));
    if !members.is_joint() {
        return tr!("{needed} of the voters ({voters})", needed, voters);
    }
    tr!(
        "{needed_old} of the old voters ({old}) and {needed} of the new voters ({voters}) in the joint configuration",
        needed_old = members.needed(kind, members.old_voters),
        old = names(world, members.old_voters),
        needed,
        voters
    )
}

/// Names the servers that are running but have no vote, because a reader would count them.
fn without_vote(world: &World, members: &Membership) -> Option<String> {
    let say = |nodes: NodeSet, one: &str, several: &str| {
        let awake =
            (nodes - members.all_voters()).iter().filter(|node| world.host(*node).is_awake());
        let awake: NodeSet = awake.collect();
        let says = if awake.len() == 1 { one } else { several };
        (!awake.is_empty()).then(|| fill_in(says, &[&names(world, awake)]))
    };
    let learners = say(
        members.learners,
        msg!("{node} is running, but is a learner and has no vote."),
        msg!("{nodes} are running, but are learners and have no vote."),
    );
    let removed = say(
        members.removed - members.learners,
        msg!("{node} is running, but has been removed and has no vote."),
        msg!("{nodes} are running, but have been removed and have no vote."),
    );
    learners.into_iter().chain(removed).reduce(|first, second| format!("{first} {second}"))
}
