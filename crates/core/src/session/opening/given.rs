//! The disks that a scenario's `given` lines describe. What is wrong before anything has happened is the scenario's mistake,
//! not the protocol's. With a rule turned off, any state is allowed, because a run without that rule might have led to it.

mod synonyms;

use crate::catalog::find_protocol;
use crate::scenario::command::texts;
use crate::scenario::diagnostic::{Cause, Diagnostic};
use crate::scenario::phrase::GivenValue;
use crate::scenario::word::Word;
use quorarium_engine::protocol::Given;
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::domain::{Domain, Numbering};
use quorarium_engine::protocol::erased::AnyStable;
use quorarium_engine::protocol::given::{GivenState, Stated};
use quorarium_engine::protocols::questions;
use quorarium_engine::sim::world::{Breach, Setup, World};
use std::rc::Rc;
use synonyms::give_as_meant;
pub use synonyms::meant_variables;

/// A line's number, its node, and its variables with their values.
pub(in crate::session) type GivenLine<'s> = (u32, NodeId, &'s [(Word, GivenValue)]);

/// Puts the stated values on the disks, without checking them against each other or filling in others.
pub(in crate::session) fn apply_unchecked(setup: &mut Setup, lines: &[GivenLine]) {
    let cluster = setup.nodes();
    for (_, node, values) in lines {
        let empty = || setup.protocol.empty_disk(*node, &cluster);
        let mut disk = setup.disks.get(node).cloned().unwrap_or_else(empty);
        for (variable, value) in *values {
            // The caller reports the error of the checked attempt.
            if let Ok((name, value)) = give_as_meant(&mut disk, &cluster, variable, value) {
                give_rounds(setup, &name, &value);
            }
        }
        setup.disks.insert(*node, disk);
    }
}

/// Puts the given state into a setup, with the values that were not stated filled in.
pub(in crate::session) fn apply(setup: &mut Setup, lines: &[GivenLine]) -> Result<(), Diagnostic> {
    if lines.is_empty() {
        return Ok(());
    }
    let (state, contradicted) = complete(setup, lines)?;
    if let Some(reason) = contradicted.filter(|_| !state.stated.allows_any_state) {
        // The error goes on the line that completes the contradiction, so that the editor can mark each such line.
        let mut fails = |count: &usize| {
            complete(setup, &lines[..*count]).is_ok_and(|(_, it)| it.as_ref() == Some(&reason))
        };
        let counts: Vec<usize> = (1..lines.len()).collect();
        let lines = &lines[..=counts.partition_point(|count| !fails(count))];
        return Err(contradiction(&format!("{reason} No run can lead to this state"), lines));
    }
    for (node, disk) in setup.nodes().nodes().zip(&state.disks) {
        setup.disks.insert(node, disk.clone());
    }
    setup.given = Some(Rc::new(state));
    Ok(())
}

/// The state that the lines describe, and the reason if no run can lead to it.
fn complete(
    setup: &mut Setup,
    lines: &[GivenLine],
) -> Result<(GivenState, Option<String>), Diagnostic> {
    let protocol = setup.protocol;
    let cluster = setup.nodes();
    let mut stated = Stated::with_options(&setup.options);
    stated.allows_any_state = !setup.rules_off.is_empty() || !cluster.quorums_intersect();
    let mut disks: Vec<_> =
        cluster.nodes().map(|node| protocol.empty_disk(node, &cluster)).collect();
    for (line, node, values) in lines {
        let mut names = Vec::new();
        for (variable, value) in *values {
            let (name, value) = give_as_meant(&mut disks[node.index()], &cluster, variable, value)
                .map_err(|error| error.on_line(*line))?;
            if names.contains(&name) {
                return Err(variable.error(format!("{name} is given twice")).on_line(*line));
            }
            with_value(&value, |value| stated.add(*node, &name.text, value));
            give_rounds(setup, &name, &value);
            names.push(name);
        }
        disks[node.index()].check_given_line().map_err(|why| Diagnostic::of_line(*line, why))?;
    }
    let reason = protocol.complete_disks(&mut disks, &stated, &cluster).err();
    Ok((GivenState { stated, disks }, reason))
}

/// The error about a state that can be played, although no run can lead to it.
pub(crate) fn warning(setup: &Setup, lines: &[GivenLine]) -> Option<Diagnostic> {
    let state = setup.given.as_ref().filter(|it| !it.stated.allows_any_state)?;
    let reason = setup.protocol.why_unreachable(&state.disks, &state.stated, &setup.nodes())?;

    let message = format!(
        "this starting state is impossible: {reason} Correct the given values, or a run may violate an invariant"
    );
    Some(Diagnostic::of_line(lines.first()?.0, message).into_misleading())
}

/// The variables with a node's term and its vote, if the protocol's nodes cast one vote in each term.
pub(crate) fn election_variables(world: &World) -> Option<(&'static str, &'static str)> {
    let entry = find_protocol(world.protocol().profile().name)?;
    let election = questions(entry.on.unwrap_or(entry.name))?.election?;
    Some((election.term, election.vote?))
}

/// Checks that no invariant is violated from the start. If the nodes run a learner's code, a violation may be its fault, so the
/// run begins and shows it.
pub(in crate::session) fn check_invariants(
    world: &World,
    lines: &[GivenLine],
) -> Result<(), Diagnostic> {
    match world.breaches().first() {
        Some(Breach { invariant, because, .. })
            if !world.has_code()
                && world.rules_off().is_empty()
                && world.cluster().quorums_intersect() =>
        {
            Err(contradiction(&format!("{because} No run can violate {invariant}"), lines))
        }
        _ => Ok(()),
    }
}

fn contradiction(reason: &str, lines: &[GivenLine]) -> Diagnostic {
    let message =
        format!("the given values contradict each other. {reason}, so change one of the values");
    Diagnostic::invalid(message)
        .caused_by(Cause::ImpossibleState)
        .on_line(lines.last().map_or(1, |(line, ..)| *line))
}

/// Records the proposal numbers that have no proposer, so that the nodes pick higher ones.
fn give_rounds(setup: &mut Setup, variable: &Word, value: &GivenValue) {
    use {Domain::*, Numbering::Ballot};
    let domain = crate::session::resolving::facts::domain(setup.protocol.profile(), &variable.text);
    if let Some(Number(Ballot) | Entry(Ballot) | Entries(Ballot)) = domain {
        let numbers = value.words().iter().filter_map(|it| it.text.split(':').next()?.parse().ok());
        numbers.for_each(|round| setup.cluster.give_round(round));
    }
}

/// Puts a value on a disk that a node will start from.
pub fn give(
    disk: &mut AnyStable,
    cluster: &Cluster,
    variable: &Word,
    value: &GivenValue,
) -> Result<(), Diagnostic> {
    with_value(value, |value| disk.set_variable(cluster, &variable.text, value))
        .map_err(|message| variable.error(message))
}

fn with_value<T>(value: &GivenValue, take: impl FnOnce(Given) -> T) -> T {
    match value {
        GivenValue::Word(word) => take(Given::Word(&word.text)),
        GivenValue::List(words) => take(Given::List(&texts(words))),
    }
}
