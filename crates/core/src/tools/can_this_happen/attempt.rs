//! The nearest failed attempt: a real run that heads for a condition until a rule stops it.

use crate::session::Session;
use crate::tools::find_bug::random_runs::first_run;
use crate::tools::find_bug::reach::Schedule;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::theorems::{Demonstration, Theorems};
use quorarium_engine::protocols::theorems;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, tr};

/// A candidate may need one election to learn the current term, and another to get past it.
const ELECTIONS: usize = 3;

/// The most steps that the messages after a timeout may take.
const STEPS_MAX: usize = 1_000;

#[derive(Clone, Debug)]
pub struct Attempt {
    /// The text of its button.
    pub label: String,
    /// What happens, and what blocks it.
    pub says: String,
    pub schedule: Schedule,
}

impl Attempt {
    /// The node times out and every message arrives. Returns `None` if it wins or cannot try.
    pub(super) fn of_candidate(session: &Session, node: NodeId) -> Option<Attempt> {
        let start = session.world();
        let theorems = theorems(session.protocol())?;
        let mut campaign = Campaign::new(start, node, theorems)?;

        // The first election that shows the most of the main obstacle is the one to watch.
        let elections: Vec<Election> = (0..ELECTIONS).map_while(|_| campaign.run()).collect();
        let sizes =
            |it: &&Election| it.blockers.iter().map(|nodes| nodes.len()).collect::<Vec<_>>();
        let best = elections.iter().rev().max_by_key(sizes).filter(|_| !campaign.has_won)?;

        let cluster = start.cluster();
        let name = cluster.name(node);
        let mut says = tr!("{name} times out and asks for votes, but is not elected.", name);
        let mut obstacles = theorems.obstacles.iter().zip(&best.blockers);
        if let Some((obstacle, nodes)) = obstacles.find(|(_, nodes)| !nodes.is_empty()) {
            says = format!("{says} {}", (obstacle.says)(&cluster.translated_list(nodes.iter())));
        }

        let schedule = Schedule::of(start, &campaign.actions[..best.actions]);
        Some(Attempt { label: tr!("Watch {name} try", name), says, schedule })
    }

    /// A run that shows a rule at work, without the nodes that stay down.
    pub(super) fn of_rule(
        session: &Session,
        shown: &Demonstration,
        down: NodeSet,
    ) -> Option<Attempt> {
        let cluster = session.world().cluster();
        let absent = down.iter().map(|it| format!("not {}.up", cluster.name(it)));
        let parts: Vec<String> = absent.chain([shown.condition.to_string()]).collect();

        let schedule = first_run(session, &parts.join(" and "))?;
        Some(Attempt {
            label: tr!("Watch the rule at work").into(),
            says: lookup(shown.says).into(),
            schedule,
        })
    }
}

/// A node's elections, one after another, in a copy of the world.
struct Campaign {
    world: World,
    candidate: NodeId,
    theorems: Theorems,
    actions: Vec<Action>,
    /// For each of the protocol's obstacles, the nodes that have followed it in this election.
    blockers: Vec<NodeSet>,
    has_won: bool,
}

struct Election {
    /// The number of the campaign's actions up to its end.
    actions: usize,
    blockers: Vec<NodeSet>,
}

impl Campaign {
    fn new(start: &World, candidate: NodeId, theorems: Theorems) -> Option<Campaign> {
        // A node that is both crashed and cut off is meant to stay down.
        let is_crashed = start.host(candidate).process.is_none();
        let is_cut_off = start.links().cuts().any(|(from, _)| from == candidate);
        if (is_crashed && is_cut_off) || !start.voters().contains(candidate) {
            return None;
        }

        let mut campaign = Campaign {
            world: start.unwatched(),
            candidate,
            theorems,
            actions: Vec::new(),
            blockers: Vec::new(),
            has_won: false,
        };
        campaign.perform(Action::TimersManual(true))?;
        campaign.perform(Action::NetworkManual(true))?;
        if is_crashed {
            campaign.perform(Action::Restart(candidate))?;
        }
        Some(campaign)
    }

    /// Runs one election, unless the candidate cannot start one.
    fn run(&mut self) -> Option<Election> {
        self.blockers = vec![NodeSet::EMPTY; self.theorems.obstacles.len()];
        let (first, later) = self.theorems.election_timers.split_first()?;
        self.time_out(first)?;

        // A later timer runs only if the election has come that far.
        for timer in later {
            self.time_out(timer);
        }
        Some(Election { actions: self.actions.len(), blockers: self.blockers.clone() })
    }

    /// Fires one of the candidate's timers, and delivers the messages.
    fn time_out(&mut self, timer: &str) -> Option<()> {
        let protocol = self.world.protocol();
        let position = (0..protocol.timer_count()).find(|it| protocol.timer(*it).name == timer)?;
        self.perform(Action::Fire(self.candidate, position))?;

        for _ in 0..STEPS_MAX {
            let Some(action) = self.world.next_to_settle() else { return Some(()) };
            self.perform(action)?;
        }
        None
    }

    fn perform(&mut self, action: Action) -> Option<()> {
        let packet = self.world.in_flight().iter().find(|it| action == Action::Deliver(it.number));
        let link = packet.and_then(|it| it.from.node().zip(it.to.node()));

        let before = self.world.steps();
        let event = self.world.perform(&action, false).ok()?;
        self.actions.push(action);
        self.has_won |= self.world.observer().next_leader(before) == Some(self.candidate);

        let Some(((from, to), event)) = link.zip(event) else { return Some(()) };
        for (obstacle, nodes) in self.theorems.obstacles.iter().zip(&mut self.blockers) {
            let affected = if obstacle.is_own { to } else { from };
            if affected == self.candidate
                && event.citations.iter().any(|it| it.rule == obstacle.rule)
            {
                nodes.insert(to);
            }
        }
        Some(())
    }
}
