//! Plays on after a reader's action until the cluster has settled, and says what has changed.
//!
//! The answer depends only on the recorded run and a [`Span`] of it. It is therefore the same for a reader and a presenter,
//! and after a reload.
//!
//! The cluster has settled once no role, log, result or `Outcome` changes for as long as it takes to call a wait a stall. Services
//! and transactions declare their outcomes. For example:
//!
//! ```text
//! before    A leads term 1
//! action    crash A                   the span begins
//!           C times out, and wins     a deciding step, which the replay does not skip
//! settled   C leads term 2            the span ends
//! answer    "C is the new leader."    from a comparison of the two states
//! ```

mod change;
mod clients;
mod drops;
mod finding;
mod members;
mod nodes;
mod probing;
mod progress;
mod proposals;
mod settling;
mod speed;
mod writes;

use super::stall::WaitSubject;
use super::stall::answer::can_elect;
use super::stall::wait::lacks_leader;
use crate::session::Session;
use change::Change;
use finding::{Finding, Weight};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use serde::{Deserialize, Serialize};

/// A stall is shown for this long or for this many steps, which is enough for a failed election or a retry.
const STALL_SHOWN: Micros = Micros::from_millis(400);
const STALL_STEPS: u64 = 40;

/// The most steps for which the last messages are followed, so that the final picture is calm.
const CALMING_STEPS: u64 = 20;

/// The most steps for which overdue timers are held back, which is enough for both phases of a proposal.
const EXCHANGE_STEPS: u64 = 80;

/// The steps of a run that a what-if is about. They end at the session's present step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Span {
    /// The last step before the reader's actions.
    pub from: u64,
    /// The step of the request that was sent only to test the cluster.
    pub probe: Option<u64>,
}

/// The words that the reader knows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Wording {
    /// Everyday words, for a lesson that has yet to teach what "committed" means.
    Everyday,
    #[default]
    Technical,
    /// Technical words and the time that a write takes, wherever a lesson shows the latency.
    #[serde(skip)]
    Timed,
}

/// What the reader is told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhatIf {
    /// The most important outcome, in one sentence.
    pub headline: String,
    /// At most two further sentences.
    pub details: Vec<String>,
    /// The steps at which these things happened, starting with the most important one. Playback must not skip them.
    pub deciding_steps: Vec<u64>,
    /// The question that Why? should ask, if the answer is about something that does not happen.
    pub wait: Option<WaitSubject>,
}

impl Session {
    /// Lets a cluster that runs by itself settle after the reader's actions. If they have no visible effect, a client sends what
    /// the author has `asked` for, which the returned span records.
    pub fn play_out(&mut self, mut span: Span, asked: Option<&str>) -> Span {
        self.seek(self.last_step());
        let start = self.position();
        self.deliver_before_overdue_timers();
        let ahead = settling::look_ahead(self.world());
        self.step_to(ahead.last_change);

        let mut settles = ahead.settles;
        if span.probe.is_none() && settles && self.needs_probe(span) {
            span.probe = self.send_probe(asked);
            let ahead = settling::look_ahead(self.world());
            self.step_to(ahead.last_change);
            settles = ahead.settles;
        }

        let is_stuck = !progress::can_decide(self.world()) || lacks_leader(self.world());
        if settles && (is_stuck || self.position() == start) {
            self.show_stall();
        }
        if settles {
            self.measure_load(is_stuck);
            let last = self.position() + CALMING_STEPS;
            while self.position() < last && !self.world().in_flight().is_empty() && self.step() {}
        }
        span
    }

    /// Compares the start of a span with the present step, to which [`Session::play_out`] has played it.
    pub fn what_if(&self, span: Span, wording: Wording) -> WhatIf {
        let _names = self.use_display_names();
        let settles = settling::look_ahead(self.world()).elections == 0;
        finding::tell(findings(&Change::new(self, span, wording), settles))
    }

    /// The time until the last change that a reader would care about, and whether there is an election on the way.
    pub(crate) fn time_to_settle(&self) -> (Micros, bool) {
        let ahead = settling::look_ahead(self.world());
        let mut world = self.world().unwatched();
        while world.steps() < ahead.last_change && world.advance(false).is_some() {}
        (world.now().saturating_sub(self.now()), ahead.elections > 0)
    }

    /// A script may have held a timer back for longer than its length. If it fired at once, the reader would blame their own
    /// action for the timeout.
    fn deliver_before_overdue_timers(&mut self) {
        let world = self.world();
        let mut timers =
            world.cluster().nodes().flat_map(|node| world.host(node).timers.iter().flatten());
        if !timers.any(|timer| timer.due <= world.now())
            || self.act(Action::TimersManual(true)).is_err()
        {
            return;
        }

        let last = self.position() + EXCHANGE_STEPS;
        while self.position() < last && self.step() {}
        let _ = self.act(Action::TimersManual(false));
    }

    fn step_to(&mut self, step: u64) {
        while self.position() < step && self.step() {}
    }

    fn needs_probe(&self, span: Span) -> bool {
        // Without a leader or the quorum to elect one, a request would show nothing new.
        let world = self.world();
        if lacks_leader(world) && world.leader().is_none() && !can_elect(world) {
            return false;
        }

        let change = Change::new(self, span, Wording::Technical);
        let shows_effect = |finding: &Finding| finding.is_news() || finding.is_about_a_write();
        !change.has_request() && !findings(&change, true).iter().any(shows_effect)
    }

    fn send_probe(&mut self, asked: Option<&str>) -> Option<u64> {
        let step = self.position() + 1;
        self.perform(&self.probe(asked)?).ok()?;
        Some(step)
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

/// Everything that can be said, in the order of its importance to the reader.
fn findings(change: &Change, settles: bool) -> Vec<Finding> {
    let mut all = Vec::from_iter(progress::broken_guarantee(change));
    let is_broken = !all.is_empty();
    all.extend(progress::obstacle(change, settles));
    all.extend(members::finding(change).filter(|_| !is_broken));
    all.extend(speed::findings(change));

    let of_clients = match change.after.protocol().profile().workload {
        _ if change.has_log_of_writes() => writes::findings(change),
        // There is no single chosen value or decision to report anymore.
        _ if is_broken => Vec::new(),
        Workload::Proposals(_) => proposals::findings(change),
        _ => clients::findings(change),
    };

    // A lock or a chosen value is the reader's subject even if it has not changed, whereas an old entry is not.
    let (first, later): (Vec<_>, Vec<_>) = of_clients
        .into_iter()
        .partition(|finding| finding.is_news() || !change.has_log_of_writes());
    let is_leader_named = first.iter().any(|finding| finding.names_leader);
    let mut of_touched = nodes::defeats(change);
    of_touched.extend(drops::finding(change));
    match first.first().is_some_and(Finding::is_news) {
        true => all.extend(first.into_iter().chain(of_touched)),
        false => all.extend(of_touched.into_iter().chain(first)),
    }

    all.extend(nodes::findings(change, settles, is_leader_named));
    let majority = if settles { progress::majority(change, all.is_empty()) } else { None };
    match all.is_empty() {
        true => all.extend(majority.into_iter().chain(later)),
        false => all.extend(later.into_iter().chain(majority)),
    }

    // The protocol's own headline is true in every state.
    if all.is_empty() {
        all.push(Finding::new(change.session.headline().1, Weight::Background));
    }
    all.extend(probing::finding(change));
    all
}
