//! A swarm's failure as the text of a scenario: a set-up, moves that name their messages, and the failure as its
//! expectation.

use super::export::statement_under;
use crate::scenario::phrase::{Link, LinkEnd, Selector};
use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::network::{Endpoint, Packet};
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::swarm::recovery::{CLIENT, Missing, PROBE_WRITE, RecoveryStep};
use quorarium_engine::sim::swarm::shrink::ShrunkRun;
use quorarium_engine::sim::world::{Setup, World};

/// The scenario that leads to a failure. Where a cluster did not recover, it expects what should have come of it.
pub fn scenario(short: &ShrunkRun, failure: Failure) -> String {
    let mut lines = set_up(&short.setup);
    let mut world = match World::new(&short.setup) {
        Ok(world) => world,
        Err(error) => unreachable!("could not reopen a setup that has already run: {error}"),
    };
    lines.extend(moves(&mut world, &short.acts));
    lines.extend(short.recovery.iter().flat_map(|it| recovery_lines(&world, &it.steps)));
    lines.push(expectation(failure));
    lines.join("\n") + "\n"
}

/// The statements for the steps of a recovery.
pub(crate) fn recovery_lines(world: &World, steps: &[RecoveryStep]) -> Vec<String> {
    let lines = steps.iter().filter_map(|step| match step {
        // With all links whole, there is nothing to name.
        RecoveryStep::Do(Action::Heal(_)) => Some("heal".to_string()),
        RecoveryStep::Do(action) => said(world, action).map(|statement| statement.to_string()),
        RecoveryStep::UntilLeader(within) => {
            Some(format!("run until leader != none within {within}"))
        }
        RecoveryStep::Run(length) => Some(format!("run {length}")),
    });
    lines.collect()
}

/// The lines that lead from a world to an invariant that breaks, and expect it.
pub fn way(world: &World, actions: &[Action], failure: Failure) -> String {
    let mut world = world.clone();
    let lines = moves(&mut world, actions);
    let is_first = world.breaches().first().is_some_and(|it| it.invariant == failure.theorem());
    let last = if is_first {
        format!("expect violated = \"{}\"", failure.theorem())
    } else {
        expectation(failure)
    };
    format!("{}\n{last}\n", lines.join("\n"))
}

/// Performs actions, and returns their statements.
pub fn moves(world: &mut World, actions: &[Action]) -> Vec<String> {
    let mut lines = Vec::new();
    for action in actions {
        lines.extend(told(world, action).map(|statement| statement.to_string()));
        if let Err(error) = world.perform(action, false) {
            unreachable!("could not replay a recorded action: {error}");
        }
    }
    lines
}

fn set_up(setup: &Setup) -> Vec<String> {
    let mut lines =
        vec![format!("cluster {} {}", setup.protocol.profile().name, setup.cluster.members())];
    if !setup.components.is_empty() {
        let counted = setup.components.iter().filter(|(kind, _)| !kind.plural.is_empty());
        lines.push(
            Statement::Kubernetes(
                counted.map(|(kind, count)| (Word::new(kind.plural), *count)).collect(),
            )
            .to_string(),
        );
    }
    if setup.seed != 1 {
        lines.push(format!("seed {}", setup.seed));
    }
    // The options that may be set can depend on the rules that are off.
    lines.extend(setup.rules_off.iter().map(|rule| format!("rule off {}", rule.id)));
    lines.extend(setup.options.iter().map(|(name, value)| format!("set {name} {value}")));
    lines.extend(["timers manual".to_string(), "network manual".to_string()]);
    lines
}

/// The expectation that did not hold; for a breach, the breach itself.
pub(crate) fn expectation(failure: Failure) -> String {
    let (key, value) = PROBE_WRITE;
    match failure {
        Failure::Invariant(_) | Failure::LostWrite => {
            format!("expect broken contains \"{}\"", failure.theorem())
        }
        Failure::Guarantee(name) => format!("expect not holds(\"{name}\")"),
        Failure::Recovery(Missing::Leader) => "expect leader != none".to_string(),
        Failure::Recovery(Missing::Answer) => format!("expect not waiting contains {CLIENT}"),
        Failure::Recovery(Missing::Copy) => format!("expect all.state[{key}] = {value}"),
        Failure::Recovery(Missing::Convergence) => "expect converged".to_string(),
        Failure::Recovery(Missing::Outcome) => "expect all.decision != none".to_string(),
        Failure::Recovery(Missing::Decision) => "expect all.learned != none".to_string(),
    }
}

fn said(world: &World, action: &Action) -> Option<Statement> {
    statement_under(world.leader(), world.protocol(), world.cluster(), action)
}

/// The statement for an action. It names its message by link and kind, where that means the same one.
fn told(world: &World, action: &Action) -> Option<Statement> {
    let mut told = said(world, action)?;
    if let Statement::Message(_, messages) | Statement::Change { messages, .. } = &mut told
        && let Selector::Number(number) = *messages
        && let Some(by_link) = by_link(world, number)
    {
        *messages = by_link;
    }
    Some(told)
}

/// The link and kind of a message, if it is the oldest of its kind on that link.
fn by_link(world: &World, number: u64) -> Option<Selector> {
    let name = |packet: &Packet| (packet.from, packet.to, packet.body.kind());
    let (from, to, kind) = name(world.in_flight().iter().find(|it| it.number == number)?);
    let oldest = world.in_flight().iter().find(|other| name(other) == (from, to, kind))?;
    let end = |of: Endpoint| LinkEnd::Node(Word::new(world.endpoint_name(of)));
    let link = Link { from: end(from), to: end(to), both_ways: false };
    let kind = Some(Word::new(kind));
    (oldest.number == number).then_some(Selector::Link { link, kind, all: false })
}
