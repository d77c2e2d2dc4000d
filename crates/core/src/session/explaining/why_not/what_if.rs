//! Plays on after a reader's action until something is decided or stuck, and says what has happened.
//!
//! The words say "and then", never "because": a message that the story had held back may be the real cause.

use super::answer::can_elect;
use super::retries::Retries;
use super::trial::{self, Trial};
use super::wait::{
    Wait, cell_at, committed_at, has_entry, has_leaders, lacks_leader, working_leader,
};
use super::{cause, remedy};
use crate::language::{lookup, tr};
use crate::protocol::cluster::{ClientId, NodeId};
use crate::protocol::command::{Reply, written};
use crate::protocol::inspect::LogCell;
use crate::protocol::time::Micros;
use crate::session::Session;
use crate::session::moves::Move;
use crate::sim::world::World;

/// The most waits that may end without news, such as the wait for a no-op.
const WAITS_MAX: usize = 6;

/// A stall is shown for this long or for this many steps, which is enough for a failed election or a retry.
const STALL_SHOWN: Micros = Micros::from_millis(400);
const STALL_STEPS: u64 = 40;

/// The most steps of a proposal that are shown, which is enough for a rejected attempt and a successful one.
const PROPOSAL_STEPS: u64 = 80;

/// The most sentences of a stall's cause. The Why panel has the rest.
const CAUSES_MAX: usize = 2;

/// How a what-if has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Ending {
    Elected(NodeId),
    /// This entry is committed or chosen.
    Decided(LogCell),
    /// This client has its result.
    Answered(ClientId),
    /// This wait does not end by itself.
    Stalled(Wait),
    /// The protocol's own headline says it: a violation, a finished task, or what still holds.
    Headline,
}

/// What the reader is told.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct WhatIf {
    pub ending: Ending,
    /// The outcome, in one sentence.
    pub headline: String,
    /// What the reader did, and what was done to see its effect.
    pub account: String,
    /// The cause of a stall. It is empty after any other ending.
    pub cause: String,
}

impl Session {
    /// Plays on from the reader's `action`, on a cluster that runs by itself. If nothing is decided, a client sends what the
    /// author has `asked` for. `names_terms` is false until the reader has learned about terms, ballots or epochs.
    #[doc(hidden)]
    pub fn play_out(
        &mut self,
        action: Option<&Move>,
        asked: Option<&str>,
        names_terms: bool,
    ) -> WhatIf {
        let mut ending = self.follow_waits(action);

        let is_request = matches!(action, Some(Move::Request { .. } | Move::Propose { .. }));
        let is_open = matches!(ending, None | Some(Ending::Stalled(_)));
        let probe = (is_open && !is_request).then(|| self.send_probe(asked)).flatten();
        if probe.is_some() {
            ending = self.follow_waits(probe.as_ref());
        }

        if let (None, Some(Move::Propose { .. })) = (&ending, probe.as_ref().or(action)) {
            self.finish_proposal();
        }

        let ending = ending.unwrap_or(Ending::Headline);
        if matches!(ending, Ending::Stalled(_)) {
            self.show_stall();
        }

        let _names = self.use_display_names();
        let mut causes = Vec::new();
        if let Ending::Stalled(wait) = &ending {
            let retries = Retries::read(self.world(), wait);
            let remedies = remedy::find(self.world(), wait, &retries);
            causes = cause::of(self.history(), wait, &retries, &remedies);
            causes.truncate(CAUSES_MAX);
        }

        WhatIf {
            headline: headline(self.world(), &ending, names_terms)
                .unwrap_or_else(|| self.headline().1),
            account: account(self.world(), action, probe.as_ref()),
            cause: causes.join(" "),
            ending,
        }
    }

    fn send_probe(&mut self, asked: Option<&str>) -> Option<Move> {
        let world = self.world();
        // Without a leader or the quorum to elect one, a request would show nothing new.
        if lacks_leader(world) && world.leader().is_none() && !can_elect(world) {
            return None;
        }

        let statement = self.probe(asked)?;
        let probe = Move::of(&statement, world);
        self.perform(&statement).ok().and(probe)
    }

    /// Runs to the first wait that ends with news. If there is none, this returns one that lasts.
    fn follow_waits(&mut self, action: Option<&Move>) -> Option<Ending> {
        let sender = match action {
            Some(Move::Request { client, .. }) => Some(*client),
            _ => None,
        };

        for _ in 0..WAITS_MAX {
            if self.has_just_violated() {
                return Some(Ending::Headline);
            }

            let mut waits = Wait::all(self.world());
            // An election is the news, even if a stale leader's entry is waiting too.
            waits.sort_by_key(|wait| *wait != Wait::Leader);
            let mut lasting = Vec::new();
            let ended =
                waits.into_iter().find_map(|wait| match trial::run(self.world(), &[], &wait) {
                    Trial::Ends(end) => Some((wait, end.steps())),
                    Trial::Lasts => {
                        lasting.push(wait);
                        None
                    }
                    Trial::Unknown => None,
                });

            let Some((wait, last_step)) = ended else {
                // A client that was already stuck in the story says nothing about the reader's action.
                lasting.retain(
                    |wait| !matches!(wait, Wait::Client(call) if Some(call.client) != sender),
                );
                let answered = sender.and_then(|client| answer_of(self.world(), client));
                return answered.or(lasting.into_iter().next().map(Ending::Stalled));
            };

            while self.position() < last_step && !self.has_just_violated() && self.step() {}
            if let Some(ending) = news_of(self.world(), &wait).filter(|_| !self.has_just_violated())
            {
                return Some(ending);
            }
        }
        None
    }

    /// Once a value is chosen, the cluster waits for nothing, but a later proposal still has to find that value.
    fn finish_proposal(&mut self) {
        let last_step = self.position() + PROPOSAL_STEPS;
        while self.position() < last_step && !self.has_just_violated() && self.step() {}
    }

    fn has_just_violated(&self) -> bool {
        self.record(self.position()).is_some_and(|record| record.broke)
    }

    /// Lets the cluster try for a while, so that the reader sees it fail.
    fn show_stall(&mut self) {
        let (last_step, deadline) = (self.position() + STALL_STEPS, self.now() + STALL_SHOWN);
        while self.position() < last_step
            && self.next_due().is_some_and(|due| due <= deadline)
            && self.step()
        {}
    }
}

/// The news at the end of a wait, unless it has failed or is only about a no-op.
fn news_of(world: &World, wait: &Wait) -> Option<Ending> {
    match wait {
        _ if !wait.has_succeeded(world) => None,
        Wait::Leader | Wait::Candidate(_) | Wait::StableLeader => {
            working_leader(world).map(Ending::Elected)
        }
        // A later entry may have been decided together with the oldest one, and the picture is about that.
        Wait::Entry(cell) => {
            let decided = (cell.index..).map_while(|index| committed_at(world, index));
            decided.filter(|cell| !cell.is_noop()).last().map(Ending::Decided)
        }
        Wait::Client(call) => answer_of(world, call.client),
        Wait::Task(..) => Some(Ending::Headline),
    }
}

/// The ending for a client that has its result. In a protocol with a log, the news about a write is its entry.
fn answer_of(world: &World, client: ClientId) -> Option<Ending> {
    let state = world.clients().get(client)?;
    let command = state.operation.to_string();
    let entry = || world.decided().into_iter().rfind(|cell| cell.label == command);

    match state.heard.as_ref()? {
        Reply::NotLeader(_) => None,
        Reply::Done
            if has_leaders(world)
                && let Some(cell) = entry() =>
        {
            Some(Ending::Decided(cell))
        }
        _ => Some(Ending::Answered(client)),
    }
}

/// The sentence for an ending, unless the protocol's own headline says it.
fn headline(world: &World, ending: &Ending, names_terms: bool) -> Option<String> {
    let decided = lookup(world.protocol().profile().vocabulary.decided);

    Some(match ending {
        // Each protocol has its own words for a new term, ballot, epoch or view.
        Ending::Elected(_) if names_terms => return None,
        Ending::Elected(node) => {
            tr!("{leader} is elected as the leader.", leader = world.cluster().name(*node))
        }
        Ending::Decided(cell) => {
            let voters = world.voters();
            // The observer's record of an entry may lack the number under which the nodes store it.
            let mut copies = voters.iter().filter_map(|node| cell_at(world, node, cell.index));
            let stored = copies.find(|copy| copy.committed && copy.label == cell.label);
            let have = voters
                .iter()
                .filter(|node| has_entry(world, *node, stored.as_ref().unwrap_or(cell)))
                .count();
            let command = written(cell.name());
            tr!(
                "{command} is {decided}, and {have} of {all} nodes have it.",
                command,
                decided,
                have,
                all = voters.len()
            )
        }
        Ending::Answered(client) => match world.clients().get(*client)?.heard.as_ref()? {
            Reply::Done => tr!("{client}'s write succeeds.", client),
            Reply::Value(Some(value)) => tr!("{client} reads {value}.", client, value),
            _ => tr!("{client} gets a reply.", client),
        },
        Ending::Stalled(Wait::Leader) if world.leader().is_none() => {
            tr!("No leader can be elected.").into()
        }
        Ending::Stalled(Wait::Leader) => tr!("No leader can reach a quorum.").into(),
        Ending::Stalled(Wait::StableLeader) => tr!("The leader keeps changing.").into(),
        Ending::Stalled(Wait::Entry(cell)) if !cell.is_noop() => {
            tr!("{command} cannot be {decided}.", command = written(cell.name()), decided)
        }
        Ending::Stalled(Wait::Client(call)) => {
            tr!("{client} gets no result.", client = call.client)
        }
        Ending::Stalled(Wait::Task(task, _)) if task.holder.is_none() => {
            lookup(task.pending).into()
        }
        Ending::Stalled(_) | Ending::Headline => return None,
    })
}

/// Says what the reader did, and what was done to see its effect.
fn account(world: &World, action: Option<&Move>, probe: Option<&Move>) -> String {
    let action =
        action.map_or_else(|| tr!("You changed the run").to_string(), |action| action.told(world));
    match probe {
        Some(Move::Request { client, .. }) => {
            tr!("{action}, and then {client} sent a write.", action, client)
        }
        Some(Move::Propose { proposer, value }) => {
            tr!(
                "{action}, and then {proposer} proposed {value}.",
                action,
                proposer = world.cluster().name(*proposer),
                value
            )
        }
        _ => tr!("{action}, and then the cluster ran on.", action),
    }
}
