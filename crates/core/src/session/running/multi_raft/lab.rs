//! A range as an ordinary Raft lab.

use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::parse_statement;
use crate::session::Session;
use crate::session::opening::open::open_scenario;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::record::Unrecorded;
use quorarium_engine::multi_raft::{MultiRaft, SECOND};
use quorarium_engine::protocol::time::Micros;

/// Replays a range's inputs up to an instant in a lab. The session is positioned there, and its recorded future wakes
/// the range so that it runs by itself.
pub fn open_range(
    multi_raft: &MultiRaft,
    range: RangeId,
    instant: Micros,
) -> Result<Session, Unrecorded> {
    let unfit = |error: Diagnostic| {
        Unrecorded::Unfit(format!("the lab cannot replay this range: {}", error.message))
    };
    let title = format!(
        "title Range {range} at {}.{:02} s\n",
        instant.0 / 1_000_000,
        instant.0 / 10_000 % 100
    );
    let opened =
        open_scenario(&(title + &multi_raft.scenario_of(range, instant)?)).map_err(unfit)?;
    if let Some(problem) = opened.problems.into_iter().next() {
        return Err(unfit(problem));
    }
    let mut session = opened.session;
    if session.now() + SECOND < instant {
        let note = format!(
            "note This range had no events after {} ms, so the lab opens at that time.",
            session.now().0 / 1_000
        );
        parse_statement(&note).and_then(|note| session.perform(&note)).map_err(unfit)?;
    }
    let here = session.position();
    wake(&mut session, multi_raft.options().disk()).map_err(unfit)?;
    session.seek(here);
    Ok(session)
}

/// Switches to automatic timers. Those that were stopped by quiescence are long overdue and would all fire at once, so
/// the leader sends a heartbeat first, or else the follower with the shortest timeout times out.
fn wake(session: &mut Session, disk: Micros) -> Result<(), Diagnostic> {
    session.perform(&parse_statement(&format!("set disk {disk}"))?)?;
    session.perform(&parse_statement("settle")?)?;
    let world = session.world();
    let running = || world.cluster().nodes().filter(|it| !world.host(*it).paused);
    let overdue = running()
        .filter_map(|node| {
            world.host(node).timers[0]
                .filter(|it| it.due <= world.now())
                .map(|it| (it.length, node))
        })
        .min();
    let first =
        overdue.map(|(_, follower)| match running().find(|it| world.leader() == Some(*it)) {
            Some(leader) => format!("heartbeat {}", world.cluster().name(leader)),
            None => format!("timeout {}", world.cluster().name(follower)),
        });
    first
        .as_deref()
        .into_iter()
        .chain(["settle", "timers auto", "network auto"])
        .try_for_each(|line| session.perform(&parse_statement(line)?))
}
