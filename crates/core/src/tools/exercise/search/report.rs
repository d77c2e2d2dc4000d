//! A failing run as a sentence and a scenario.

use super::SearchPlan;
use super::healing::{Demand, Healing, prober};
use super::run::Counterexample;
use crate::catalog::own_node;
use crate::scenario::statement::Statement;
use crate::session::exporting::swarm_export;
use crate::tools::exercise::failed::Failed;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::swarm::recovery::{self, Missing};
use quorarium_engine::sim::swarm::schedule::{Line, RecordedAction, Replay, replay};
use quorarium_engine::sim::world::World;

/// The property of a cluster that works again after its faults.
pub const LIVENESS: &str = "Liveness";

/// Replays a counterexample and describes it. Returns `None` if it does not fail, which happens if only an impatient
/// liveness check failed.
pub fn describe(plan: &SearchPlan, found: &Counterexample) -> Option<Failed> {
    let lines = &found.schedule.lines;
    describe_lines(plan, found, &renumbered(lines)).or_else(|| describe_lines(plan, found, lines))
}

fn describe_lines(plan: &SearchPlan, found: &Counterexample, lines: &[Line]) -> Option<Failed> {
    let (setup, failure) = (&found.schedule.setup, found.failure);
    let played = replay(setup, lines, |world| failure.is_in(world))?;
    let mut text = found.start.lines(plan);
    text.extend((setup.seed != 1).then(|| Statement::Seed(setup.seed).to_string()));
    let options = &setup.options[found.fixed_options..];
    text.extend(options.iter().map(|(name, value)| format!("set {name} {value}")));
    if played.lines.is_empty() && !options.is_empty() {
        // Without a line in between, the options that end the faults would count as setup.
        text.push("expect time = 0ms".to_string());
    }
    text.extend(statements(World::new(setup).ok()?, &played));
    let mut world = played.world;
    let (property, sentence) = if let Failure::Recovery(missing) = failure {
        let healed_at = world.now();
        let (recovery, end) = Healing::run(world, Demand::of(plan)?, true);
        world = end;
        recovery.missing.filter(|it| *it == missing)?;
        text.extend(swarm_export::recovery_lines(&world, &recovery.steps));
        text.extend(guard(&world, world.now() - healed_at));
        text.push(expectation(&world, missing));
        (LIVENESS, stalled(&world, missing, world.now() - healed_at))
    } else {
        if !failure.has_happened(&world) {
            return None;
        }
        if let Failure::Guarantee(name) = failure {
            text.push(format!("expect holds(\"{name}\")"));
        }
        (failure.theorem(), failure.observation(&world)?)
    };
    let fault = own_node::fault_of(&world).filter(|_| property == own_node::RUNS_WITHOUT_ERROR);
    Some(Failed {
        property: property.to_string(),
        sentence,
        scenario: text.join("\n") + "\n",
        steps: world.steps(),
        line: fault.and_then(|fault| fault.line),
        ..Failed::default()
    })
}

/// The same lines with the written values numbered from 1, since shrinking leaves gaps.
fn renumbered(lines: &[Line]) -> Vec<Line> {
    let (mut lines, mut count) = (lines.to_vec(), 0);
    for (_, line) in &mut lines {
        if let RecordedAction::Move(Action::Request { operation, .. }) = line
            && let Operation::Put { value, .. } = operation
        {
            count += 1;
            *value = count.to_string();
        }
    }
    lines
}

/// The statements that lead from the first world of a replay to its last.
fn statements(mut world: World, played: &Replay) -> Vec<String> {
    let is_event = |line: &Line| matches!(line.1, RecordedAction::Advance);
    let (mut text, mut actions) = (Vec::new(), played.acts.iter());
    for lines in played.lines.chunk_by(|one, next| is_event(one) && is_event(next)) {
        if is_event(&lines[0]) {
            lines.iter().for_each(|_| drop(world.advance(false)));
            text.push(Statement::Step(lines.len() as u32).to_string());
        } else if let Some(action) = actions.next() {
            if let Action::Wait(until) = action {
                text.push(Statement::Run(*until - world.now()).to_string());
            }
            text.extend(swarm_export::moves(&mut world, std::slice::from_ref(action)));
        }
    }
    text
}

/// A line that cannot be played if an edit has made the timers so much longer that the cluster has not had enough time.
fn guard(world: &World, waited: Micros) -> Option<String> {
    let protocol = world.protocol();
    let names = (0..protocol.timer_count()).map(|index| protocol.timer(index).name);
    let pending = world.cluster().nodes().flat_map(|node| world.host(node).timers.iter().flatten());
    let longest = pending.map(|timer| timer.length.0).max().unwrap_or(0).max(waited.0 / 20);
    let longest = Micros(longest.next_multiple_of(100_000));
    let is_longer: Vec<String> =
        names.map(|name| format!("any.timer[{name}] > {longest}")).collect();
    (!is_longer.is_empty()).then(|| {
        format!(
            "# Code with longer timers needs more time, so this run would prove nothing about it.\nrun until not ({}) within 0ms",
            is_longer.join(" or ")
        )
    })
}

/// The expectation that a cluster meets once it has recovered.
fn expectation(world: &World, missing: Missing) -> String {
    match missing {
        Missing::Leader => "expect leader != none and count(role = candidate) = 0".to_string(),
        Missing::Answer => {
            let answers =
                world.cluster().nodes().map(|node| format!("{}.heard != none", prober(node)));
            format!("expect {}", answers.collect::<Vec<_>>().join(" or "))
        }
        _ => swarm_export::expectation(Failure::Recovery(missing)),
    }
}

fn stalled(world: &World, missing: Missing, waited: Micros) -> String {
    let what = match missing {
        Missing::Leader => "the cluster still has no stable leader".to_string(),
        Missing::Answer => "no node answers a new request".to_string(),
        _ => {
            let behind = world.cluster().nodes().find(|node| !recovery::has_probe(world, *node));
            let name = world.cluster().name(behind.unwrap_or_default());
            format!("{name} still has not applied a committed command")
        }
    };
    format!("After {} s without any faults, {what}.", waited.0 / 1_000_000)
}
