//! Random waits. Each explanation must be true and relevant, and each remedy sufficient and necessary.

use super::{ends, fates};
use crate::support::sweep;
use quorarium_core::catalog;
use quorarium_core::explain::stall::{Fate, Mark, Outlook, Row, Wait, WaitSubject, WhyNot};
use quorarium_core::scenario::statement::Statement;
use quorarium_core::session::Session;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::headline::CountKind;
use quorarium_engine::protocol::waiting::Focus;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::swarm::{self, SwarmOptions};
use quorarium_engine::sim::world::{Setup, World};

/// The number of events during which a random run has faults.
const EVENTS: u64 = 300;

/// The number of runs with a wait that CI checks for each protocol.
const RUNS: u32 = 16;

/// The number of points at which each run is examined.
const POINTS: usize = 4;

/// The time that a remedy gets. Some timeouts double after each failure.
const SECONDS_MAX: u64 = 100_000;

/// A wait is a stall if it outlasts this many seconds or this many timeouts, even if a lucky attempt ends it later.
const STALL_SECONDS: u64 = 10;
const STALL_TIMEOUTS: usize = 500;

/// The beginning of a random run.
struct Point<'a> {
    setup: &'a Setup,
    turns: Vec<Option<Action>>,
}

impl Point<'_> {
    fn session(&self) -> Session {
        let mut session = Session::new(self.setup.clone(), String::new()).unwrap();
        for turn in &self.turns {
            // A statement cannot say everything that an action can, so a few turns are impossible.
            match turn.as_ref().map(|action| session.statement_of(action)) {
                Some(statement) => statement.iter().for_each(|it| drop(session.perform(it))),
                None => _ = session.step(),
            }
        }
        session
    }
}

/// Everything that a reader could ask about.
fn subjects(world: &World) -> Vec<WaitSubject> {
    let clients = world.clients().iter().map(|(client, _)| WaitSubject::Client(client));
    let of_node = |node: NodeId| {
        let last = world.node_view(node).and_then(|view| Some(view.log.last()?.index));
        last.map(|index| WaitSubject::Entry(node.index(), index))
            .into_iter()
            .chain([WaitSubject::Node(node.index())])
    };
    let nodes = world.cluster().nodes().flat_map(of_node);
    [WaitSubject::Headline, WaitSubject::Cluster].into_iter().chain(clients).chain(nodes).collect()
}

fn check(
    point: &Point,
    session: Session,
    subject: WaitSubject,
    why: &WhyNot,
) -> Result<(), String> {
    why.roll_call.iter().try_for_each(|it| fates::check(&session, it))?;
    match why.outlook {
        Outlook::Ends => check_end(session, &[], why, &why.forecast),
        Outlook::Stalled => {
            check_relevant(session, subject, why).and_then(|()| check_remedies(point, why))
        }
        _ => Ok(()),
    }
}

fn check_remedies(point: &Point, why: &WhyNot) -> Result<(), String> {
    for remedy in &why.remedies {
        check_end(point.session(), &remedy.statements, why, &remedy.outcome)?;
    }

    let Some(remedy) = why.remedies.first() else { return Ok(()) };
    // An action is also necessary if the wait would end with the loss of the write without it.
    let outcome = |statements: &[Statement], seconds, timeouts_max| {
        let mut session = point.session();
        let start = session.position();
        let has_ended = ends(&mut session, statements, &why.wait, seconds);
        (has_ended && timeouts_since(&session, start) <= timeouts_max)
            .then(|| why.wait.has_succeeded(session.world()))
    };
    let whole = outcome(&remedy.statements, SECONDS_MAX, usize::MAX);
    let is_enough = |rest: &[Statement]| outcome(rest, STALL_SECONDS, STALL_TIMEOUTS) >= whole;
    for spare in 0..remedy.statements.len() {
        let mut rest = remedy.statements.clone();
        let omitted = rest.remove(spare);
        if !matches!(omitted, Statement::Run(_)) && is_enough(&rest) {
            return Err(format!("`{omitted}` is not necessary"));
        }
    }
    Ok(())
}

/// The number of timers that have changed their node since this step, as the start of a new attempt does.
fn timeouts_since(session: &Session, start: u64) -> usize {
    (start + 1..=session.position())
        .filter_map(|step| session.record(step))
        .filter(|record| record.kind == EventKind::Timer && record.changed)
        .count()
}

/// The wait ends, and the nodes' own state shows what was promised.
fn check_end(
    mut session: Session,
    statements: &[Statement],
    why: &WhyNot,
    promise: &str,
) -> Result<(), String> {
    if !ends(&mut session, statements, &why.wait, SECONDS_MAX) {
        return Err("the wait does not end".into());
    }

    let world = session.world();
    let is_kept = match &why.wait {
        Wait::Entry(cell) if promise.contains("discarded") => world
            .cluster()
            .nodes()
            .filter_map(|it| world.node_view(it))
            .all(|it| !it.log.contains(cell)),
        Wait::Entry(cell) => {
            let logs =
                world.cluster().nodes().filter_map(|it| world.node_view(it)).flat_map(|it| it.log);
            let mut committed =
                logs.chain(world.decided()).filter(|it| it.index == cell.index && it.committed);
            match promise.contains("Another entry") {
                true => committed
                    .any(|it| (it.label, it.number) != (cell.label.clone(), cell.number.clone())),
                false => committed.any(|it| it.label == cell.label),
            }
        }
        Wait::Client(call) => session.calls().iter().any(|it| {
            (it.client, it.sequence) == (call.client, call.sequence) && it.answered.is_some()
        }),
        Wait::Task(..) => world.global("chosen").is_none_or(|it| it.to_string() != "none"),
        _ => world.leader().is_some_and(|it| {
            promise.contains(&format!("{} then leads", world.cluster().name(it)))
        }),
    };
    is_kept.then_some(()).ok_or_else(|| format!("the promise is broken: {promise}"))
}

/// Once the round's own messages have come to rest, routine steps change neither the answer nor a fate.
fn check_relevant(mut session: Session, subject: WaitSubject, why: &WhyNot) -> Result<(), String> {
    let rows = |why: &WhyNot| why.roll_call.as_ref().map(|it| it.rows.clone()).unwrap_or_default();
    let can_move = |row: &Row| {
        row.fate.mark() == Mark::Waiting
            || matches!(row.fate, Fate::RequestLost | Fate::ReplyLost | Fate::Rejected)
    };
    let is_routine = |session: &Session| {
        let mut next = session.world().clone();
        next.advance(false).is_some_and(|it| !it.changed && next.last_notable_step() < it.step)
            && !session.world().labels().any(|it| it.from.node().and(it.to.node()).is_none())
            && counted_votes(&next) == counted_votes(session.world())
    };
    let steps = (0..30).take_while(|_| is_routine(&session) && session.step()).count();
    // The number of recent elections changes with time alone.
    let counts_elections = why.answer.iter().any(|it| it.contains("elections in the last"));
    if steps == 0 || counts_elections || rows(why).iter().any(can_move) {
        return Ok(());
    }

    // The cause at the start can change, because another remedy may work at a later step.
    match session.why_not(subject) {
        Some(later) if later.answer.last() == why.answer.last() && rows(&later) == rows(why) => {
            Ok(())
        }
        later => Err(format!(
            "routine steps lead to another answer:\n{}",
            later.map(|it| it.to_string()).unwrap_or_default()
        )),
    }
}

/// The votes that each node has counted. A ZAB server keeps them in no variable, so the event does not say that they changed.
fn counted_votes(world: &World) -> Vec<(NodeId, NodeSet)> {
    let rounds = world.rounds(Focus::Oldest).into_iter();
    let elections = rounds.filter(|round| round.count.kind == CountKind::Votes);
    elections.map(|round| (round.counter, round.count.known)).collect()
}

fn has_reason(why: &WhyNot) -> bool {
    why.outlook != Outlook::Unknown && !why.forecast.contains("No restart, repair or request")
}

fn points(protocol: &'static dyn AnyProtocol, seed: u32, see: &mut dyn FnMut(Point, usize)) {
    // A protocol that lists its sizes has some that a random run never draws.
    let sizes = protocol.refusals().sizes.filter(|_| seed.is_multiple_of(3));
    let size = sizes.map(|(sizes, _)| sizes[seed as usize % sizes.len()]);

    let options = SwarmOptions { events: EVENTS, size, ..SwarmOptions::default() };
    let (setup, turns) = swarm::turns(protocol, seed, &options);
    for number in seed as usize * POINTS..(seed as usize + 1) * POINTS {
        let length = number * 73 % turns.len().clamp(1, EVENTS as usize);
        let mode =
            [Action::TimersManual(true), Action::NetworkManual(true)].get(number % 19).cloned();
        let turns = turns[..length].iter().cloned().chain(mode.map(Some)).collect();
        see(Point { setup: &setup, turns }, number);
    }
}

/// Checks the waits at a few points of one run. For each, it returns the outlook, and the whole
/// answer if that gives no reason.
fn check_run(protocol: &'static dyn AnyProtocol, seed: u32) -> Vec<(Outlook, Option<String>)> {
    let mut waits = Vec::new();
    let mut faults = Vec::new();

    points(protocol, seed, &mut |point, number| {
        let session = point.session();
        let mut subjects = subjects(session.world());
        let first = number % subjects.len();
        subjects.rotate_left(first);
        let Some((subject, why)) =
            subjects.iter().find_map(|it| Some((*it, session.why_not(*it)?)))
        else {
            return;
        };

        let place = format!(
            "seed {seed}, step {}, {subject:?}:
{why}",
            session.position()
        );
        let fault = check(&point, session, subject, &why).err();
        faults.extend(fault.map(|it| {
            format!(
                "{it}
{place}"
            )
        }));
        waits.push((why.outlook, (!has_reason(&why)).then_some(place)));
    });

    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n\n"));
    waits
}

fn check_protocol(name: &str) {
    let protocol = catalog::loaded().find(|it| it.profile().name == name).unwrap();
    let with_waits = |seed| Some(check_run(protocol, seed)).filter(|waits| !waits.is_empty());
    let waits = sweep::each_usable(RUNS, with_waits).concat();

    let stalls = waits.iter().filter(|(outlook, _)| *outlook == Outlook::Stalled).count();
    let unexplained = Vec::from_iter(waits.iter().filter_map(|(_, answer)| answer.as_deref()));
    println!(
        "{name}: {} waits, {stalls} stalls, {} without a reason",
        waits.len(),
        unexplained.len()
    );
    assert!(stalls > 0, "no run has a stall");
    assert!(unexplained.len() <= (waits.len() / 50).max(1), "{}", unexplained.join("\n\n"));
}

#[test]
fn a_remedy_that_lets_time_pass_has_no_spare_action() {
    let zab = catalog::loaded().find(|it| it.profile().name == "zab").unwrap();
    assert!(check_run(zab, 424_347).iter().any(|(outlook, _)| *outlook == Outlook::Stalled));
}

#[test]
fn a_wait_that_ends_by_luck_after_many_attempts_still_needs_its_remedy() {
    let paxos = catalog::loaded().find(|entry| entry.profile().name == "paxos").unwrap();
    assert!(check_run(paxos, 145_835_487).iter().any(|(outlook, _)| *outlook == Outlook::Stalled));
}

#[test]
fn a_learner_has_counted_an_early_acceptance_in_the_step_in_which_it_arrived() {
    let paxos = catalog::loaded().find(|entry| entry.profile().name == "paxos").unwrap();
    assert!(check_run(paxos, 278_640_546).iter().any(|(outlook, _)| *outlook == Outlook::Stalled));
}

#[test]
fn the_answer_may_change_when_a_server_counts_a_vote() {
    let zookeeper = catalog::loaded().find(|entry| entry.profile().name == "zookeeper").unwrap();
    let waits = check_run(zookeeper, 193_163_245);
    assert!(waits.iter().any(|(outlook, _)| *outlook == Outlook::Stalled));
}

macro_rules! protocols {
    ($($test:ident)*) => {$(
        #[test]
        #[ignore = "a sweep: cargo xtask sweep"]
        fn $test() {
            check_protocol(&stringify!($test).replace('_', "-"));
        }
    )*};
}

protocols!(raft paxos multi_paxos zab pbft register quorum_register two_phase_commit two_phase_commit_raft etcd zookeeper);
