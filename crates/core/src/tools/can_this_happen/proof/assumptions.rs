//! What every proof takes for granted. It is checked over the whole run, because a rule that was
//! off for a single step may have done damage that shows only later.

use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::theorems::{AnyState, Theorems};
use quorarium_engine::sim::action::{Action, BackupAction, DiskAction};
use quorarium_engine::translation::tr;

/// The actions that have led to the current step, each with the number of steps before it.
pub fn past(session: &Session) -> Vec<&(u64, Action)> {
    let history = session.history();
    let of_branch = history.ancestry().into_iter().flat_map(|(index, shared)| {
        let branch = &history.branches()[index];
        let end = shared.actions.min(session.world().actions());
        branch.actions().iter().take(end.saturating_sub(branch.begins().actions) as usize)
    });
    of_branch.collect()
}

pub fn hold(
    session: &Session,
    theorems: &Theorems,
    past: &[&(u64, Action)],
    state: &AnyState,
) -> bool {
    let world = session.world();
    let changed = &state.premises.changed_options;

    world.is_sound()
        && !world.has_code()
        && world.breaches().is_empty()
        && session.setup().rules_off.is_empty()
        && past.iter().all(|(_, action)| is_tolerated(action))
        && !theorems.fixed_options.iter().any(|it| changed.contains(it))
        && (starts_empty(session) || is_safe_start(session, theorems, past))
}

pub fn starts_empty(session: &Session) -> bool {
    session.setup().disks.is_empty()
}

fn is_safe_start(session: &Session, theorems: &Theorems, past: &[&(u64, Action)]) -> bool {
    let first = session.history().branches()[0].first_world();
    let was_checked = session.setup().given.as_ref().is_some_and(|it| !it.stated.allows_any_state);

    was_checked
        && session.impossible_start().is_none()
        && first.cluster().quorums() == session.world().cluster().quorums()
        && (theorems.hold_from)(&first.proof_state(past, NodeSet::EMPTY))
}

/// False if an action leaves the model in which the protocols are proved correct.
fn is_tolerated(action: &Action) -> bool {
    match action {
        Action::Rule(_, is_on) => *is_on,
        Action::Wipe(_) | Action::Tell(_) => false,
        Action::Disk(action) => matches!(action, DiskAction::Backup(_)),
        Action::Backup(action) => matches!(**action, BackupAction::Save { .. }),
        _ => true,
    }
}

pub fn in_words(session: &Session, down: NodeSet) -> String {
    let cluster = session.world().cluster();
    let mut sentences =
        vec![tr!("Every rule has been on since the start, and no disk has lost data.").to_string()];

    if cluster.quorums().are_flexible() {
        sentences.push(tr!("The quorums intersect.").into());
    }
    if !starts_empty(session) {
        sentences.push(tr!("The given state is consistent with the protocol's rules.").into());
    }
    if !down.is_empty() {
        sentences
            .push(tr!("{names} will stay down.", names = cluster.translated_list(down.iter())));
    }
    sentences.push(match cluster.byzantine() {
        liars if liars.is_empty() => tr!("No node lies.").into(),
        liars => tr!(
            "Only {names} may lie, which this cluster tolerates.",
            names = cluster.translated_list(liars.iter())
        ),
    });

    sentences.push(tr!("As long as that stays true and no operator intervenes, the answer holds with any delays, lost messages, timeouts, crashes and requests.").into());
    sentences.join(" ")
}
