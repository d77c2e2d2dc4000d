//! Explains what has not happened: the answer, a roll call of the nodes, and a remedy.
//!
//! The past comes from a replay, which follows the messages of one round. The future comes from
//! trials on copies of the world, so a remedy is offered only if it has worked there.
//!
//! - The **roll call** replays the round, and gives each voter its fate.
//! - A **trial** runs a copy of the world ahead. A wait is a **stall** if it outlasts ten simulated seconds, a service's longer timer
//!   and 400 steps, or 500 fresh attempts. After 40,000 steps, the trial gives no verdict.
//! - The **cause** of a stall is what the failed attempts show, such as lost messages or a pattern of retries, and then any fault
//!   that a remedy undoes.
//! - A **remedy** fails if any one action is removed, but a shorter one may exist. Settings and rules are restored only as a last
//!   resort, and a remedy under which the wait succeeds comes before one that merely ends it.
//! - **Churn** is a wait for a stable leader. The protocol's timers declare which of them watches the leader and which options set
//!   it, so that the cause can name the two numbers.
//! - While attempts keep failing, stalled or not, `failures` gives a lab one headline for all of them.
//!
//! `tests/protocols/waits/` checks these answers.

pub(crate) mod answer;
pub(crate) mod cause;
mod churn;
pub(crate) mod client;
mod dials;
mod failures;
mod fate;
mod fix;
mod journeys;
mod losses;
mod probe;
pub(crate) mod remedy;
pub(crate) mod retries;
pub(crate) mod roll_call;
mod staging;
pub(crate) mod trial;
pub(crate) mod wait;
mod watch;

pub use crate::explain::what_if::{Span, WhatIf, Wording};
pub use failures::Failures;
pub use fate::{Fate, Mark};
pub use probe::Writer;
pub use remedy::Remedy;
pub use roll_call::{RollCall, Row};
pub use wait::Wait;
pub use watch::{Stall, StallWatch};

use crate::session::Session;
use quorarium_engine::protocol::cluster::ClientId;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use retries::Retries;
use std::fmt;
use trial::Trial;

/// What the reader asks about. A node is given by its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitSubject {
    /// The wait that the headline describes.
    Headline,
    /// The wait that stalls the cluster, or else the most important one.
    Cluster,
    /// The entry at an index of a node's log.
    Entry(usize, u64),
    Client(ClientId),
    /// The election or proposal that a node is running, or else the last election if it lost that.
    Node(usize),
    /// The first client that will not get its result or its lock soon, whatever the headline says.
    BlockedClient,
}

/// The reason why something has not happened.
#[derive(Clone, Debug, PartialEq)]
pub struct WhyNot {
    pub wait: Wait,
    /// The answer in sentences: the cause if the wait is a stall, and then how far the wait has come.
    pub answer: Vec<String>,
    /// The rule that the answer names, if a count does not explain the wait.
    pub rule: Option<&'static Rule>,
    /// The step in which the wait began, if that is known.
    pub began: Option<u64>,
    pub roll_call: Option<RollCall>,
    pub outlook: Outlook,
    /// The outlook in words. It is empty for a stall that has a remedy.
    pub forecast: String,
    /// The ways to end a stall, with the most direct one first.
    pub remedies: Vec<Remedy>,
}

/// What happens to a wait if the reader only plays the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outlook {
    /// The election or the entry is lost, so nothing is waiting anymore.
    Over,
    Ends,
    /// It lasts for at least ten simulated seconds, and beyond any longer timer of a service.
    Stalled,
    /// The run is too busy to look that far ahead.
    Unknown,
}

impl Session {
    /// Explains a wait, or returns `None` if the subject is not waiting.
    pub fn why_not(&self, subject: WaitSubject) -> Option<WhyNot> {
        let world = self.explainable_world()?;
        let Some(wait) = Wait::of(world, subject) else {
            return match subject {
                WaitSubject::Node(place) => {
                    let node = world.cluster().nodes().nth(place)?;
                    match wait::client_at(world, node) {
                        Some(client) => answer::trouble(world, Some(client)),
                        None => answer::lost_election(self.history(), node),
                    }
                }
                WaitSubject::Client(client) => answer::trouble(world, Some(client)),
                WaitSubject::Headline | WaitSubject::Cluster => answer::trouble(world, None),
                WaitSubject::Entry(..) | WaitSubject::BlockedClient => None,
            };
        };

        let mut why = answer::of(self.history(), &wait);
        if wait.is_over(world) {
            return Some(why);
        }
        match trial::run(world, &[], &wait) {
            // Play would replay the recorded run, whose later actions the trial has left out.
            Trial::Ends(_) if self.history().is_in_the_past() => {
                why.outlook = Outlook::Ends;
                why.forecast = tr!("Without further faults, this wait ends by itself.").into();
            }
            Trial::Ends(end) => {
                let time = Micros::from_millis((end.now() - world.now()).0 / 1_000 + 1).in_prose();
                let outcome = wait.outcome(&end);
                why.outlook = Outlook::Ends;
                why.forecast = tr!("Let the cluster run for {time}. {outcome}", time, outcome);

                let retries = Retries::read(self.history(), &wait);
                if retries.keep_failing_until(end.steps()) {
                    why.answer = [retries.cause(world), why.answer].concat();
                }
            }
            Trial::Lasts => {
                why.outlook = Outlook::Stalled;
                let retries = Retries::read(self.history(), &wait);
                why.remedies = remedy::find(world, &wait, &retries);

                let cause = cause::of(self.history(), &wait, &retries, &why.remedies);
                why.answer.retain(|sentence| !cause.contains(sentence));
                why.answer = [cause, why.answer].concat();
                if why.remedies.is_empty() {
                    why.forecast = cause::without_remedy(world, &wait).into();
                }
            }
            Trial::Unknown => {
                why.outlook = Outlook::Unknown;
                why.forecast = tr!("The run is too busy to tell whether this wait ends.").into();
            }
        }
        Some(why)
    }

    /// True if a subject is waiting. A node that has no rejection and is about to get its replies is not.
    pub fn is_waiting(&self, subject: WaitSubject) -> bool {
        let Some(world) = self.explainable_world() else { return false };
        let Some(wait) = Wait::of(world, subject) else {
            return world.cluster().has_programs()
                && self.why_not(subject).is_some_and(|why| matches!(why.wait, Wait::Task(..)));
        };
        let Some(round) = wait.round(world).filter(|_| matches!(subject, WaitSubject::Node(_)))
        else {
            return true;
        };

        // In a manual mode, the reader clicks a node to act for it.
        let automatic = [Action::TimersManual(false), Action::NetworkManual(false)];
        !round.count.rejected.is_empty()
            || matches!(trial::run(world, &automatic, &wait), Trial::Lasts)
    }

    /// The reason why the cluster is waiting, in lines for a terminal.
    pub fn reason_for_waiting(&self) -> Option<String> {
        self.why_not(WaitSubject::Cluster).map(|why| why.to_string())
    }

    /// A learner's code declares no rounds, and a trial would run it without a limit.
    fn explainable_world(&self) -> Option<&World> {
        Some(self.world()).filter(|world| !world.has_code())
    }
}

impl fmt::Display for WhyNot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.answer.join(" "))?;
        for row in self.roll_call.iter().flat_map(|it| &it.rows) {
            write!(f, "\n  {}", row.says)?;
            if let Some(step) = row.step {
                write!(f, " (step {step})")?;
            }
        }
        if !self.forecast.is_empty() {
            write!(f, "\n{}", self.forecast)?;
        }

        let Some(remedy) = self.remedies.first() else { return Ok(()) };
        let lines: Vec<String> = remedy.statements.iter().map(|it| format!("`{it}`")).collect();
        write!(f, "\nTry {}. {}", lines.join(", then "), remedy.outcome)
    }
}
