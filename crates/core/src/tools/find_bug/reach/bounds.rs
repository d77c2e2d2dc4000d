//! The bounds of a search: their defaults, their words and their form in an address.

use super::{Bounds, has_syncs};
use quorarium_engine::model_checker::VALUES;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::{Host, World};
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::and_list;

/// The largest value of each bound, in the order of [`Bounds::values`].
pub const MOST: [u8; 6] = [40, 9, 9, 9, 9, 9];

/// The bounds that the reader has stated, in the order of [`Bounds::values`]. No run exceeds them.
pub type Stated = [Option<u8>; 6];

impl Bounds {
    pub fn values(self) -> [u8; 6] {
        [self.steps, self.timeouts, self.heartbeats, self.requests, self.crashes, self.duplicates]
    }

    /// The bounds with these values, each limited to its range.
    pub fn of(values: [u8; 6]) -> Bounds {
        let [steps, timeouts, heartbeats, requests, crashes, duplicates] =
            std::array::from_fn(|index| values[index].min(MOST[index]));
        Bounds { steps: steps.max(1), timeouts, heartbeats, requests, crashes, duplicates }
    }

    /// The same bounds, except for those that are stated.
    pub fn with(self, stated: Stated) -> Bounds {
        Bounds::of(std::array::from_fn(|index| stated[index].unwrap_or(self.values()[index])))
    }

    /// Reads the value of the address parameter, such as `10.2.0.0.0.0`.
    pub fn parse(text: &str) -> Option<Bounds> {
        let values: Option<Vec<u8>> = text.split('.').map(|it| it.parse().ok()).collect();
        Some(Bounds::of(values?.try_into().ok()?))
    }

    pub fn print(self) -> String {
        self.values().map(|value| value.to_string()).join(".")
    }

    /// The bounds for a typed condition. They allow a little of everything that a healthy cluster does.
    pub fn usual(world: &World) -> Bounds {
        let quorum = quorum(world);
        Bounds::of(match world.protocol().profile().workload {
            Workload::Proposals(_) => {
                // A proposer that has a value may have to retry, and an idle one needs a value.
                let own = world.cluster().nodes().filter_map(|node| world.variable(node, "own"));
                let (idle, busy): (Vec<_>, Vec<_>) = own.partition(|it| *it == Value::None);
                let values = idle.len().min(if busy.is_empty() { 2 } else { 1 }) as u8;
                [3 * quorum + 2, u8::from(!busy.is_empty()), 0, values, 0, 0]
            }
            Workload::Transaction(_) if world.coordinators().len() > 1 => [12, 1, 1, 1, 0, 0],
            Workload::Transaction(_) => [3 * world.cluster().size() as u8, 2, 0, 1, 1, 0],
            Workload::Requests if quorum <= 2 => [10, 3, 1, 1, 0, 0],
            Workload::Requests => [8, 2, 1, 1, 0, 0],
        })
    }

    /// The bounds in which any node has time to learn the current term and win the next election, with `more` steps to
    /// spare.
    pub(crate) fn of_election(world: &World, more: u8) -> Bounds {
        let (quorum, round) = (quorum(world), 2 * (quorum(world) - 1));
        let is_on = |name| {
            world
                .settings()
                .iter()
                .any(|(it, value)| it.name == name && value.to_string() != it.default)
        };
        let pre_votes = if is_on("pre-vote") { round } else { 0 };
        // A follower that is loyal to its leader must time out before it votes.
        let is_loyal = ["check-quorum", "reads", "pre-vote"].into_iter().any(is_on);
        let loyal = if is_loyal { quorum - 1 } else { 0 };
        let syncs = if has_syncs(world) { quorum + 1 } else { 0 };
        Bounds::of([round + 6 + pre_votes + loyal + syncs + more, 2 + loyal, 0, 0, 0, 0])
    }

    /// The bounds in which one leader has time to be elected and repair a log, and a second one to be elected after it.
    pub(crate) fn of_two_elections(world: &World) -> Bounds {
        let one = Bounds::of_election(world, 0);
        Bounds::of([2 * one.steps - 4, 2 * one.timeouts - 1, 0, 0, 0, 0])
    }

    /// Wider bounds: two more steps, and one step of each kind that was ruled out. If the number of steps was not what ended
    /// the runs, the other kinds grow too.
    pub fn deeper(self, is_exhausted: bool) -> Bounds {
        let mut values = self.values().map(|value| (value + u8::from(is_exhausted)).max(1));
        values[0] = self.steps + 2;
        // Duplicates multiply the states most, so they come last.
        values[5] = self.duplicates.max(u8::from(self.crashes > 0 && self.heartbeats > 0));
        Bounds::of(values)
    }

    /// The moves that a run of any length may have, as a list in words.
    pub(crate) fn allowed_moves(self, workload: Workload) -> String {
        let kinds = self.values().into_iter().zip(kinds(workload)).skip(1);
        let allowed = kinds.filter(|(count, _)| *count > 0).map(|(count, it)| it.counted(count));
        and_list([tr!("any deliveries").to_string()].into_iter().chain(allowed))
    }

    /// The bounds as one or two sentences.
    pub fn sentences(self, workload: Workload) -> String {
        let kinds = self.values().into_iter().zip(kinds(workload));
        let (allowed, ruled_out): (Vec<_>, Vec<_>) = kinds.partition(|(count, _)| *count > 0);
        let counted = |(count, kind): &(u8, Kind)| kind.counted(*count);
        let allowed = match &allowed.iter().map(counted).collect::<Vec<_>>()[..] {
            [others @ .., last] if !others.is_empty() => {
                tr!("At most {others} and {last}.", others = others.join(", "), last)
            }
            all => tr!("At most {steps}.", steps = all.concat()),
        };
        let ruled_out = match &ruled_out.iter().map(|(_, kind)| kind.many).collect::<Vec<_>>()[..] {
            [] => return allowed,
            [kind] => tr!("No {kind}.", kind),
            [others @ .., last] => tr!("No {others} or {last}.", others = others.join(", "), last),
        };
        format!("{allowed} {ruled_out}")
    }
}

/// The size of the larger of the election quorum and the commit quorum.
pub fn quorum(world: &World) -> u8 {
    let nodes = || world.cluster().nodes();
    let proposals = world.protocol().profile().variables.proposals;
    let is_acceptor =
        |node| proposals.is_some_and(|it| world.variable(node, it.promised).is_some());
    let acceptors = nodes().filter(|node| is_acceptor(*node)).count();
    let voters = if acceptors > 0 { acceptors } else { nodes().count() };
    let sizes = world.cluster().quorums();
    sizes.election(voters).max(sizes.commit(voters)) as u8
}

/// The words for a kind of step.
pub struct Kind {
    pub one: &'static str,
    pub many: &'static str,
}

impl Kind {
    pub fn counted(&self, count: u8) -> String {
        match count {
            1 => self.one.to_string(),
            _ => format!("{count} {}", self.many),
        }
    }
}

/// The kinds of step, in the order of [`Bounds::values`].
pub fn kinds(workload: Workload) -> [Kind; 6] {
    [
        (tr!("1 step"), tr!("steps")),
        (tr!("1 timeout"), tr!("timeouts")),
        (tr!("1 heartbeat"), tr!("heartbeats")),
        match workload {
            Workload::Requests => (tr!("1 client write"), tr!("client writes")),
            Workload::Proposals(_) => (tr!("1 new value"), tr!("new values")),
            Workload::Transaction(_) => (tr!("1 request to commit"), tr!("requests to commit")),
        },
        (tr!("1 crash"), tr!("crashes")),
        (tr!("1 duplicate"), tr!("duplicates")),
    ]
    .map(|(one, many)| Kind { one, many })
}

/// What a search from this world assumes besides its bounds. With `repairs`, it first heals
/// all links and resumes all nodes.
pub fn assumptions(world: &World, bounds: Bounds, repairs: bool) -> String {
    let has_host = |is: fn(&Host) -> bool| world.cluster().nodes().any(|node| is(world.host(node)));
    let (has_cuts, has_paused) = (world.links().cuts().next().is_some(), has_host(|it| it.paused));
    let network = match world.keeps_order() {
        true => tr!("Messages can be delayed, but they arrive in order, and no link fails."),
        false => tr!("Messages can be delayed, reordered or lost."),
    };
    let requests = match world.protocol().profile().workload {
        Workload::Requests if world.protocol().profile().is_leaderless() => {
            tr!("A client write sets x at any node.").to_string()
        }
        Workload::Requests => lookup(world.protocol().profile().words.write_target).to_string(),
        Workload::Transaction(_) => tr!("A request to commit goes to the coordinator.").to_string(),
        Workload::Proposals(_) => {
            let values = VALUES[..usize::from(bounds.requests)].join(", ");
            tr!("The new values are: {values}.", values)
        }
    };
    let sentences = [
        (true, network),
        (bounds.timeouts > 0, tr!("A timer can fire at any time.")),
        (bounds.requests > 0, &requests),
        (has_syncs(world), tr!("Each fsync is a separate step.")),
        (
            bounds.crashes > 0 || has_host(|it| it.process.is_none()),
            tr!("Crashed nodes can restart."),
        ),
        (has_cuts && !repairs, tr!("Cut links stay cut.")),
        (has_paused && !repairs, tr!("Paused nodes stay paused.")),
        (
            (has_cuts || has_paused) && repairs,
            tr!("First, all links heal and all paused nodes resume."),
        ),
    ];
    sentences
        .iter()
        .filter(|(applies, _)| *applies)
        .map(|(_, it)| *it)
        .collect::<Vec<_>>()
        .join(" ")
}
