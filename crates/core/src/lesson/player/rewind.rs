//! Finds the point that a failed attempt returns to, and says which of the reader's actions that undoes.

use super::trial::Trials;
use crate::scenario::statement::Statement;
use crate::session::Session;
use crate::session::past::bookmark::BranchPoint;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::written;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::history::HistoryPoint;
use quorarium_engine::translation::tr;

/// The way back to a state from which the open goals can be reached.
#[derive(Clone, Debug, PartialEq)]
pub struct Rewind {
    pub point: BranchPoint,
    /// The number of the reader's actions that it undoes.
    pub undone: usize,
    /// The words on its button.
    pub label: String,
    /// Moves that have reached the goals from there. At the start of the goals, the author's solution does that instead.
    pub proof: Option<Vec<Statement>>,
}

/// One of the reader's actions, and its place in the history.
#[derive(Clone, Debug, PartialEq)]
pub struct ReaderAction {
    pub action: Action,
    pub before: HistoryPoint,
    pub after: HistoryPoint,
}

/// The actions between a point and the present position of a run. Letting time pass is not an action.
pub fn actions_since(run: &Session, start: HistoryPoint) -> Vec<ReaderAction> {
    let history = run.history();
    let mut all = Vec::new();

    for (index, shared) in history.ancestry().into_iter().rev() {
        let branch = &history.branches()[index];
        let numbers = branch.begins().actions..shared.actions.min(run.world().actions());
        for (actions, (step, action)) in numbers.zip(branch.actions()) {
            let before = HistoryPoint { step: *step, actions };
            let after =
                HistoryPoint { step: step + u64::from(action.is_event()), actions: actions + 1 };
            if before >= start && !matches!(action, Action::Wait(_)) {
                all.push(ReaderAction { action: action.clone(), before, after });
            }
        }
    }
    all
}

/// A copy of a run that ends at a point.
pub(super) fn copy_at(run: &Session, point: &BranchPoint) -> Option<Session> {
    let mut copy = run.copy();
    copy.branch_from(point, "trial").ok()?;
    Some(copy)
}

/// Goes back over the reader's actions, the latest first, until a trial succeeds from a state that `is_fit` accepts.
pub(super) fn find(
    run: &Session,
    start: &BranchPoint,
    actions: &[ReaderAction],
    trials: &Trials,
    is_fit: &dyn Fn(&Session) -> bool,
) -> Rewind {
    let branch = BranchPoint::of(run).branch;
    let rewind = |point: BranchPoint, kept: usize, proof| {
        let label = label(run, actions, kept, point.at);
        Rewind { point, undone: actions.len() - kept, label, proof }
    };
    let latest = |trials: &Trials, after: Option<HistoryPoint>| {
        let later = candidates(actions).take_while(|(_, at)| Some(*at) > after);
        later.take_while(|_| trials.can_go_on()).find_map(|(kept, at)| {
            let point = BranchPoint { branch: branch.clone(), at };
            let proof = trials.find(&copy_at(run, &point).filter(is_fit)?)?;
            Some(rewind(point, kept, Some(proof)))
        })
    };

    // The variations can use up their budget on a single point, so the plain solution looks at every point first.
    let plain = latest(&trials.without_variations(), None);
    let varied = latest(trials, plain.as_ref().map(|it| it.point.at));
    varied.or(plain).unwrap_or_else(|| rewind(start.clone(), 0, None))
}

/// The points that a rewind may return to, the latest first, each with the number of actions that it keeps.
fn candidates(actions: &[ReaderAction]) -> impl Iterator<Item = (usize, HistoryPoint)> {
    (0..=actions.len()).rev().flat_map(|kept| {
        // The time between two actions may have done the damage, so both of its ends are tried.
        let before_next = actions.get(kept).map(|it| it.before);
        let after_last = actions[..kept].last().map(|it| it.after);
        let ends = before_next.into_iter().chain(after_last.filter(|it| Some(*it) != before_next));
        ends.map(move |at| (kept, at))
    })
}

fn label(run: &Session, actions: &[ReaderAction], kept: usize, at: HistoryPoint) -> String {
    match (actions[..kept].last(), &actions[kept..]) {
        (None, []) => tr!("Rewind to step {step}", step = at.step),
        (Some(last), []) => tr!("Rewind to just after {action}", action = name(run, last)),
        (_, [only]) => tr!("Rewind to before {action}", action = name(run, only)),
        (_, undone @ [first, ..]) => tr!(
            "Rewind {count} actions, to before {action}",
            count = undone.len(),
            action = name(run, first)
        ),
    }
}

/// An action as a noun: "the crash of A".
fn name(run: &Session, done: &ReaderAction) -> String {
    let world = run.history().world_at(done.before.step);
    let node = |node: &NodeId| run.world().cluster().name(*node);
    let message = |number: &u64| {
        let label = world.labels().find(|it| it.number == *number);
        label.map_or(format!("#{number}"), |it| {
            format!("{} {}→{}", it.kind, world.endpoint_name(it.from), world.endpoint_name(it.to))
        })
    };

    match &done.action {
        Action::Crash(it) => tr!("the crash of {node}", node = node(it)),
        Action::Restart(it) => tr!("the restart of {node}", node = node(it)),
        Action::Fire(it, _) => tr!("the timeout at {node}", node = node(it)),
        Action::Deliver(it) => tr!("the delivery of {message}", message = message(it)),
        Action::Drop(it) => tr!("the loss of {message}", message = message(it)),
        Action::Change(it, _) => tr!("the change to {message}", message = message(it)),
        Action::Request { operation, .. } => {
            tr!("the request {command}", command = written(&operation.to_string()))
        }
        Action::Propose { proposer, value, .. } => {
            tr!("{node}'s proposal “{value}”", node = node(proposer), value)
        }
        other => run.statement_of(other).map(|it| format!("“{it}”")).unwrap_or_default(),
    }
}
