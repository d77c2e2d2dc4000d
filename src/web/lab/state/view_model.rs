//! The view model of a step, which is rebuilt whenever the step changes.

use quorarium_core::explain::explanation::Explanation;
use quorarium_core::scene::{BranchSummary, Scene};
use quorarium_core::session::{InvariantStatus, Session};
use quorarium_engine::protocol::fact::fill;
use quorarium_engine::protocol::invariant;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::sim::event::Cause;
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::translation::{msg, tr};
use quorarium_engine::wording::without_period;
use std::collections::VecDeque;
use std::rc::Rc;

/// How many steps before and after the current one get descriptions. This is more than the panel lists initially, because
/// the filters may hide some.
const TOLD_BEFORE: u64 = 40;
const TOLD_AFTER: u64 = 15;

/// A step with its description.
#[derive(Clone, Debug, PartialEq)]
pub struct StepLine {
    pub trace: Rc<TraceLine>,
    /// A heartbeat, or a reply to one, that changed nothing.
    pub is_idle_heartbeat: bool,
}

/// Everything that the page reads from the session at a step.
#[derive(Clone, Debug, PartialEq)]
pub struct ViewModel {
    /// During playback and right after an action, its long logs have only the entries that a picture can show.
    pub scene: Rc<Scene>,
    /// The previous step's scene, used to show the old value of a changed variable. It is `None` during playback, and if
    /// the logs are abridged.
    pub before: Option<Rc<Scene>>,
    /// The surrounding steps with their descriptions, in order.
    pub lines: Rc<Vec<StepLine>>,
    /// The sentence below the headline, or `None` at step 0.
    pub explanation: Option<Rc<Explanation>>,
    /// The last recorded step.
    pub last_step: u64,
    pub branches: Rc<Vec<BranchSummary>>,
    pub invariants: Rc<Vec<InvariantStatus>>,
    /// The fingerprint of the world.
    pub fingerprint: u64,
}

impl ViewModel {
    /// The line of the current step, or `None` at step 0.
    pub fn line(&self) -> Option<&TraceLine> {
        self.line_of(self.scene.step)
    }

    /// The line of a step near the current one.
    pub fn line_of(&self, step: u64) -> Option<&TraceLine> {
        self.lines.iter().find(|line| line.trace.event.step == step).map(|line| &*line.trace)
    }

    /// The name of the current branch.
    pub fn branch(&self) -> &str {
        let present = self.branches.iter().find(|branch| branch.is_current);
        present.map_or("", |branch| &branch.name)
    }

    /// The current step's description, its reason, and the section of the paper.
    pub fn words(&self) -> (&str, &str, &str) {
        match self.line() {
            Some(line) => (&line.says, &line.why, &line.section),
            None => (tr!("Nothing has happened yet."), "", ""),
        }
    }
}

/// Caches the lines of consecutive steps of the current branch.
#[derive(Default)]
pub(crate) struct TraceCache {
    lines: VecDeque<StepLine>,
    /// The last step that was not a heartbeat, and the line that explains the headline there.
    cause: Option<(u64, Option<TraceLine>)>,
}

impl TraceCache {
    /// Discards the lines after this step, because the later steps have changed.
    pub fn forget_after(&mut self, step: u64) {
        self.cause.take_if(|(notable, _)| *notable > step);
        while self.lines.back().is_some_and(|line| line.trace.event.step > step) {
            self.lines.pop_back();
        }
    }

    /// Builds the view model with `earlier` extra steps before the default window. Only uncached steps are replayed.
    pub fn read(
        &mut self,
        session: &Session,
        is_playing: bool,
        is_abridged: bool,
        earlier: u64,
    ) -> ViewModel {
        let _names = session.use_display_names();
        let (position, last_step) = (session.position(), session.last_step());
        let from = position.saturating_sub(TOLD_BEFORE + earlier).max(1);
        let to = position.saturating_add(TOLD_AFTER).min(last_step);
        self.tell(session, from, to);

        let scene =
            if is_playing || is_abridged { session.abridged_scene() } else { session.scene() };
        let has_before = !is_playing && scene.extras.window.is_whole();
        ViewModel {
            scene: Rc::new(scene),
            before: if has_before { session.previous_scene().map(Rc::new) } else { None },
            explanation: self.explain(session, is_playing).map(Rc::new),
            lines: Rc::new(self.lines.iter().cloned().collect()),
            last_step,
            branches: Rc::new(session.branches()),
            invariants: Rc::new(invariants(session)),
            fingerprint: session.fingerprint(),
        }
    }

    fn explain(&mut self, session: &Session, is_playing: bool) -> Option<Explanation> {
        let (step, notable) = (session.position(), session.world().last_notable_step());
        let line = self.lines.iter().find(|line| line.trace.event.step == step)?;
        // Finding the cause takes a replay, which is too slow to do for every reply during playback.
        if notable == step && (is_playing || !session.is_late_reply(&line.trace)) {
            return Some(session.explanation(&line.trace, None));
        }
        self.cause.take_if(|(known, _)| *known != notable);
        let (_, cause) = self.cause.get_or_insert_with(|| {
            let cause = session.cause_of_headline();
            (notable, session.tell(cause, cause).pop())
        });
        Some(session.explanation(&line.trace, cause.as_ref()))
    }

    fn tell(&mut self, session: &Session, from: u64, to: u64) {
        self.forget_after(to);
        while self.lines.front().is_some_and(|line| line.trace.event.step < from) {
            self.lines.pop_front();
        }
        let first = self.lines.front().map_or(to + 1, |line| line.trace.event.step);
        if from < first {
            let later = std::mem::take(&mut self.lines);
            session.tell(from, first - 1).into_iter().for_each(|line| self.add(line));
            // With the earlier steps known, more of these may be idle heartbeats.
            later.into_iter().for_each(|line| self.add_told(line.trace));
        }
        let last = self.lines.back().map_or(from - 1, |line| line.trace.event.step);
        session.tell(last + 1, to).into_iter().for_each(|line| self.add(line));
    }

    /// Caches a line if it directly follows the last cached one. Otherwise [`TraceCache::read`] rebuilds it when needed.
    pub fn go_on(&mut self, line: TraceLine) {
        if self.lines.back().is_some_and(|last| last.trace.event.step + 1 == line.event.step) {
            self.add(line);
        }
    }

    fn add(&mut self, line: TraceLine) {
        self.add_told(Rc::new(line));
    }

    fn add_told(&mut self, trace: Rc<TraceLine>) {
        let event = &trace.event;
        let of_heartbeat = match (event.timer_kind, event.cause) {
            (Some(kind), _) => kind == TimerKind::Heartbeat,
            (None, Cause::Step(step)) => self.is_quiet(step),
            (None, Cause::You) => false,
        };
        let is_idle_heartbeat =
            of_heartbeat && !event.changed && !event.by_hand && event.broke.is_empty();
        self.lines.push_back(StepLine { trace, is_idle_heartbeat });
    }

    fn is_quiet(&self, step: u64) -> bool {
        let first = self.lines.front().map_or(step + 1, |line| line.trace.event.step);
        let place = step.checked_sub(first).and_then(|place| usize::try_from(place).ok());
        place.and_then(|place| self.lines.get(place)).is_some_and(|line| line.is_idle_heartbeat)
    }
}

/// The protocol's invariants, by their titles. Linearizability is a property of the clients' history instead, so it is listed only once a stale
/// read has violated it.
fn invariants(session: &Session) -> Vec<InvariantStatus> {
    let mut all = session.invariants();
    all.iter_mut().for_each(|it| it.name = invariant::title(it.name));
    if let Some(noticed) = session.world().consequences().first_stale_read() {
        let (says, claim) = noticed.what.headline(session.world().cluster());
        all.push(InvariantStatus {
            name: "Linearizability",
            section: msg!("Herlihy and Wing, 1990"),
            says: msg!("Every operation appears to take effect at one instant between its request and its reply."),
            broken: Some((noticed.step, without_period(&fill(says, &claim.facts)).to_string())),
        });
    }
    all
}
