//! The moves that a reader can make in a lab, but that a search leaves out.

use super::Bounds;
use super::bounds::{Stated, kinds};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;

#[derive(Default)]
pub struct LeftOut {
    /// The moves that random runs make, but the search of all schedules does not.
    sampled: Vec<&'static str>,
    /// The moves that neither of them makes.
    untried: Vec<&'static str>,
}

impl LeftOut {
    /// The moves that no bound on a search would allow. `has_requests` is false if clients may send nothing.
    fn of(world: &World, has_requests: bool) -> LeftOut {
        let cluster = world.cluster();
        let profile = world.protocol().profile();
        let can_lie = world.protocol().tolerated_liars(cluster).is_some();
        let has_proposers = matches!(profile.workload, Workload::Proposals(_));

        // Each row says whether the lab has the move, and whether random runs make it.
        let moves = [
            (tr!("lies"), can_lie, !cluster.byzantine().is_empty()),
            (tr!("reads"), !has_proposers, has_requests),
            (tr!("client retries"), profile.workload == Workload::Requests, true),
            (tr!("a participant's own abort"), !world.coordinators().is_empty(), has_requests),
            (tr!("message loss"), world.keeps_order(), true),
            (tr!("healing the cut links"), world.links().cuts().next().is_some(), false),
            (
                tr!("resuming the paused nodes"),
                cluster.nodes().any(|it| world.host(it).paused),
                false,
            ),
            (tr!("proposals with a chosen number"), has_proposers, false),
            (tr!("lost disks"), true, false),
            (tr!("membership changes"), profile.is_administered, false),
            (tr!("leadership transfers"), profile.is_administered, false),
            (tr!("manual snapshots"), profile.is_administered, false),
        ];

        let mut left_out = LeftOut::default();
        for (name, _, is_sampled) in moves.into_iter().filter(|(_, exists, _)| *exists) {
            left_out.list(is_sampled).push(name);
        }
        left_out
    }

    fn list(&mut self, is_sampled: bool) -> &mut Vec<&'static str> {
        if is_sampled { &mut self.sampled } else { &mut self.untried }
    }

    /// The moves that `quorarium explore` leaves out, as a list in words.
    pub fn by_model_checker(world: &World) -> String {
        let LeftOut { sampled, untried } = LeftOut::of(world, true);
        and_list(sampled.iter().chain(&untried))
    }

    /// Every move that a search within some bounds leaves out, as a list in words.
    pub(crate) fn by_search(world: &World, bounds: Bounds) -> String {
        let LeftOut { sampled, untried } = LeftOut::with_bounds(world, bounds, Stated::default());
        let other_requests = match world.protocol().profile().workload {
            Workload::Requests if bounds.requests > 0 => Some(tr!("other writes")),
            Workload::Proposals(_) if bounds.requests > 0 => Some(tr!("other values")),
            _ => None,
        };

        let operator = [tr!("new cuts or pauses"), tr!("changes to the settings")];
        and_list(sampled.into_iter().chain(other_requests).chain(untried).chain(operator))
    }

    /// Adds the kinds of step of which the bounds allow none. Random runs make those that are not stated.
    fn with_bounds(world: &World, bounds: Bounds, stated: Stated) -> LeftOut {
        let [_, _, _, requests, ..] = stated;
        let mut left_out = LeftOut::of(world, requests != Some(0));

        let protocol = world.protocol();
        let has_heartbeats =
            (0..protocol.timer_count()).any(|it| world.timer_kind(it) == TimerKind::Heartbeat);
        let exists = [false, true, has_heartbeats, true, true, !world.keeps_order()];
        let bounds = bounds.with(stated).values();
        for (index, kind) in kinds(protocol.profile().workload).iter().enumerate().rev() {
            if exists[index] && bounds[index] == 0 {
                left_out.list(stated[index].is_none()).insert(0, kind.many);
            }
        }
        left_out
    }

    /// The moves that an answer leaves out, in sentences. `searched` has the bounds of its search, if there was one.
    pub(crate) fn by_answer(world: &World, searched: Option<Bounds>, stated: Stated) -> String {
        let left_out = LeftOut::with_bounds(world, searched.unwrap_or_default(), stated);

        let untried = tr!("Not tried: {moves}.", moves = and_list(left_out.untried));
        if searched.is_none() || left_out.sampled.is_empty() {
            return untried;
        }
        let sampled =
            tr!("Tried only in random runs: {moves}.", moves = and_list(left_out.sampled));
        format!("{sampled} {untried}")
    }
}
