//! The outcome of a transaction in a column: which participants hold their locks, and since when.

use super::Run;
use super::answer::{Finding, plain};
use super::report::milliseconds;
use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::transaction::Status;
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, msg, tr};
use quorarium_engine::wording::and_list;

/// How far the participants have come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Locks {
    /// These participants hold their locks, and none is blocked.
    Held(NodeSet),
    /// These participants are blocked.
    Blocked(NodeSet),
    /// Every participant has released its lock. The outcome is `None` if some committed and others aborted.
    Released(Option<Status>),
}

/// The state of the locks from one step on.
#[derive(Clone, Debug)]
pub struct Period {
    pub locks: Locks,
    /// The step that led to this state, or `None` at the start of the run.
    pub line: Option<TraceLine>,
}

impl Period {
    pub fn from(&self) -> Micros {
        self.line.as_ref().map_or(Micros::ZERO, |line| line.event.time)
    }
}

impl Locks {
    /// The state in a world, or `None` if it has no participants. A participant that is down has the state on its disk.
    fn of(world: &World) -> Option<Locks> {
        let (mut held, mut blocked, mut outcomes) = (NodeSet::EMPTY, NodeSet::EMPTY, Vec::new());
        for node in (world.cluster().founders() - world.coordinators()).iter() {
            let view = world.node_view(node).or_else(|| world.disk_view(node))?;
            let participant = view.transaction?.participant?;
            if participant.is_blocked {
                blocked.insert(node);
            } else if participant.status.holds_lock() {
                held.insert(node);
            } else {
                outcomes.push(participant.status);
            }
        }
        outcomes.dedup();
        Some(match (blocked.is_empty(), held.is_empty()) {
            (false, _) => Locks::Blocked(blocked),
            (true, false) => Locks::Held(held),
            (true, true) => Locks::Released(outcomes.pop().filter(|_| outcomes.is_empty())),
        })
    }

    /// The state in a word or two.
    pub fn name(self) -> &'static str {
        match self {
            Locks::Held(_) => tr!("locks held"),
            Locks::Blocked(_) => tr!("blocked"),
            Locks::Released(Some(outcome)) => lookup(outcome.name()),
            Locks::Released(None) => tr!("atomicity violated"),
        }
    }
}

/// The periods of a session's branch, or none if its protocol commits no transaction. This replays the branch.
pub(super) fn periods(session: &Session) -> Vec<Period> {
    let history = session.history();
    let Some(locks) = Locks::of(&history.world_at(0)) else { return Vec::new() };
    let mut all = vec![Period { locks, line: None }];
    history.visit(1, session.last_step(), &mut |world, event| {
        let (Some(event), Some(locks)) = (event, Locks::of(world)) else { return };
        if all.last().is_some_and(|last| last.locks != locks) {
            all.push(Period { locks, line: Some(TraceLine::new(event, world.cluster())) });
        }
    });
    all
}

/// The result at the run's current step, or `None` if the run has no transaction.
pub(super) fn finding(run: &Run) -> Option<Finding<'_>> {
    let has_begun =
        |it: &&Period| it.line.as_ref().is_none_or(|it| it.event.step <= run.session.position());
    let period = run.locks.iter().rfind(has_begun)?;
    let cluster = run.session.world().cluster();
    let names = |nodes: NodeSet| and_list(nodes.iter().map(|node| cluster.name(node)));
    let says = match period.locks {
        Locks::Held(one) if one.len() == 1 => {
            return Some(plain(tr!("{node} still holds its lock", node = names(one))));
        }
        Locks::Held(all) => {
            return Some(plain(tr!("{nodes} still hold their locks", nodes = names(all))));
        }
        Locks::Blocked(one) if one.len() == 1 => {
            tr!("{node} holds its lock, and has been blocked since ", node = names(one))
        }
        Locks::Blocked(all) => {
            tr!("{nodes} hold their locks, and have been blocked since ", nodes = names(all))
        }
        Locks::Released(Some(Status::Committed)) => {
            tr!("The transaction commits, and its last lock is released at ").into()
        }
        Locks::Released(Some(_)) => {
            tr!("The transaction aborts, and its last lock is released at ").into()
        }
        Locks::Released(None) => {
            tr!("Atomicity is violated, and the last lock is released at ").into()
        }
    };
    Some(Finding { value: milliseconds(period.from()), line: period.line.as_ref(), ..plain(says) })
}

/// The time at which the last lock was released, if none is held at the instant `at`.
pub(super) fn released(run: &Run, at: Micros) -> Option<Micros> {
    let period = run.locks.iter().rfind(|it| it.from() <= at)?;
    matches!(period.locks, Locks::Released(_)).then(|| period.from())
}

/// A measure of a whole run: its label, and the function that formats it.
pub type Measure = (&'static str, fn(&Run) -> String);

/// The rows of a table for these runs. There are none unless a run has a transaction.
pub fn measures(runs: &[Run]) -> &'static [Measure] {
    const ALL: &[Measure] = &[
        (msg!("transaction"), |run| run.locks.last().map_or("", |it| it.locks.name()).into()),
        (msg!("last lock released"), |run| match run.locks.last() {
            Some(last) => released(run, last.from()).map_or(tr!("never").into(), milliseconds),
            None => String::new(),
        }),
    ];
    if runs.iter().all(|run| run.locks.is_empty()) { &[] } else { ALL }
}
