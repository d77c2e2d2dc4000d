//! What a protocol without leaders shows in their place: whether its coordinator is up, or else how many nodes are up.

use super::Run;
use super::report::milliseconds;
use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

/// The nodes that the band is about.
fn observed(world: &World) -> NodeSet {
    let coordinators = world.coordinators();
    if coordinators.is_empty() { world.cluster().founders() } else { coordinators }
}

/// The number of those nodes that are up, whenever it changed. This is empty if the protocol has leaders.
pub(super) fn changes(session: &Session) -> Vec<(Micros, usize)> {
    if session.scene().has_leaders() {
        return Vec::new();
    }
    let up =
        |world: &World| observed(world).iter().filter(|it| world.status(*it).is_some()).count();
    let mut all = vec![(Micros::ZERO, up(&session.history().world_at(0)))];
    session.history().visit(1, session.last_step(), &mut |world, _| {
        if all.last().is_some_and(|last| last.1 != up(world)) {
            all.push((world.now(), up(world)));
        }
    });
    all
}

/// A period in which no node crashed or restarted.
pub(super) struct Span {
    pub from: Micros,
    pub to: Micros,
    pub is_up: bool,
    /// Its labels, from the longest to the shortest.
    pub texts: [String; 2],
}

/// The periods of a run up to `end`.
pub(super) fn spans(run: &Run, end: Micros) -> Vec<Span> {
    let world = run.session.world();
    let (nodes, has_coordinator) = (observed(world), !world.coordinators().is_empty());
    let span = |(place, &(from, count)): (usize, &(Micros, usize))| {
        let to = run.uptime.get(place + 1).map_or(end, |next| next.0.min(end));
        let (name, all) = (world.cluster().list(nodes.iter()), nodes.len());
        let length = milliseconds(to.max(from) - from);
        let texts = match (has_coordinator, count) {
            (true, 0) => [tr!("coordinator down, {length}", length), tr!("down").into()],
            (true, _) => [tr!("Coordinator {name}", name), name],
            (false, _) => [tr!("{count} of {all} nodes up", count, all), count.to_string()],
        };
        Span { from, to, is_up: count > 0, texts }
    };
    run.uptime.iter().enumerate().map(span).filter(|it| it.from < it.to).collect()
}

/// Describes the periods for readers who do not see the band, or returns `None` if the protocol has leaders.
pub fn described(run: &Run, end: Micros) -> Option<String> {
    let words = |it: Span| {
        let (from, to) = (milliseconds(it.from), milliseconds(it.to));
        tr!("{name} from {from} to {to}", name = it.texts[0], from, to)
    };
    let periods: Vec<String> = spans(run, end).into_iter().map(words).collect();
    (!run.uptime.is_empty()).then(|| periods.join("; "))
}
