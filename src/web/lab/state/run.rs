//! The run that a lab shows: its session and the view model of the current step.

use super::explained::Explained;
use super::stall_line::StallLine;
use super::view_model::{TraceCache, ViewModel};
use quorarium_core::explain::explanation::Explanation;
use quorarium_core::picture::layouts::stage::{self, Stage};
use quorarium_core::scene::NodeScene;
use quorarium_core::scene::consequences::LostWrite;
use quorarium_core::session::Session;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::session::running::capacity::{LAB_STEPS_MAX, full_notice};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::without_period;
use std::rc::Rc;

/// The maximum number of steps to take in search of the next headline.
const HEADLINE_STEPS: usize = 200;

pub struct LabRun {
    session: Session,
    trace_cache: TraceCache,
    /// The previous session, kept so that the reader can restore it.
    stashed: Option<Box<Session>>,
    /// How many extra earlier steps to describe, beyond the default window.
    pub earlier: u64,
    /// The view model of the current step.
    pub shown: ViewModel,
    /// True while only the picture reads the scene, so that an action need not copy long logs.
    pub(super) is_abridged: bool,
    /// The explanation that the reader has asked for, if any.
    pub explained: Explained,
    pub(crate) stall_line: StallLine,
    /// Where the scenario's branches ended when it was opened. The list is empty if it has no title or notes.
    scenario_ends: Vec<Bookmark>,
    /// The position at which the reader left the scenario, if that is before the current step.
    pub departure: Option<Bookmark>,
    /// The explanation that was shown before, which stays on the screen while a step is animated.
    explained_before: Option<Rc<Explanation>>,
}

impl LabRun {
    pub fn new(mut session: Session) -> LabRun {
        session.set_capacity(LAB_STEPS_MAX);
        let mut trace_cache = TraceCache::default();
        let shown = trace_cache.read(&session, false, false, 0);
        let scenario_ends = session.scenario_ends();
        LabRun {
            departure: session.departure(&scenario_ends),
            session,
            trace_cache,
            stashed: None,
            earlier: 0,
            shown,
            is_abridged: false,
            explained: Explained::default(),
            stall_line: StallLine::default(),
            scenario_ends,
            explained_before: None,
        }
    }

    pub fn session(&self) -> &Session {
        &self.session
    }

    /// Returns the session for modification. Call [`LabRun::refresh`] afterward to update the view model.
    pub(crate) fn session_mut(&mut self) -> &mut Session {
        &mut self.session
    }

    /// The stage that draws this run's protocol.
    pub fn stage(&self) -> &'static Stage {
        stage::of(&self.shown.scene)
    }

    /// The protocol's display name.
    pub fn title(&self) -> &'static str {
        lookup(self.session.protocol_title())
    }

    /// The name of the lab. Kubernetes has a lab of its own, although it runs on etcd.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn lab_title(&self) -> &'static str {
        if self.shown.scene.kubectl().is_some() { "Kubernetes" } else { self.title() }
    }

    pub fn step(&self) -> u64 {
        self.shown.scene.step
    }

    /// The current branch and step.
    pub fn place(&self) -> Bookmark {
        Bookmark { branch: self.shown.branch().to_string(), step: self.session.position() }
    }

    /// The node at this index.
    pub fn node(&self, place: usize) -> Option<&NodeScene> {
        self.shown.scene.nodes.get(place)
    }

    /// Rebuilds the view model. During playback, it leaves out the scene of the previous step.
    pub fn refresh(&mut self, is_playing: bool) {
        self.explained_before = self.shown.explanation.take();
        self.shown =
            self.trace_cache.read(&self.session, is_playing, self.is_abridged, self.earlier);
        self.departure = self.session.departure(&self.scenario_ends);
    }

    /// Brings back the whole logs after an action, because a panel or a table may be about to show them.
    pub(super) fn end_abridging(&mut self, is_playing: bool) {
        if std::mem::take(&mut self.is_abridged)
            && !is_playing
            && !self.shown.scene.extras.window.is_whole()
        {
            self.refresh(false);
        }
    }

    /// The sentence below the headline, for the current step or for the one that an animation starts from.
    pub fn explanation_at(&self, step: u64) -> Option<&Explanation> {
        if step == self.step() { &self.shown.explanation } else { &self.explained_before }
            .as_deref()
    }

    /// Says why the protocol's guarantees do not apply, if they do not.
    pub fn rules_off(&self) -> Option<String> {
        self.shown.scene.consequences.warning()
    }

    /// The scenario's title, until the reader leaves the scenario.
    pub fn heading(&self) -> Option<&str> {
        self.session.heading().filter(|_| self.departure.is_none()).map(lookup)
    }

    /// The scenario's caption, until the reader leaves the scenario.
    pub fn caption(&self) -> Option<&str> {
        let is_true = |_: &&str| self.session.departure(&self.scenario_ends).is_none();
        // A note after `run 60ms` is slightly later than its step, but it belongs to that step, like its flag on the timeline.
        let stop = self.session.stops().into_iter().rfind(|it| it.step <= self.session.position());
        stop.map(|stop| stop.note).filter(is_true).map(lookup)
    }

    /// The step at which the reader left the scenario without starting a branch. A link must carry it, because the text of the
    /// run does not show it.
    pub(crate) fn left_this_branch_at(&self) -> Option<u64> {
        self.departure.as_ref().filter(|it| it.branch == self.shown.branch()).map(|it| it.step)
    }

    /// Makes the remembered positions follow a branch to its new name.
    pub(crate) fn follow_rename(&mut self, old: &str, new: &str) {
        let places = self.scenario_ends.iter_mut();
        places.filter(|it| it.branch == old).for_each(|it| it.branch = new.to_string());
    }

    /// Treats the actions after this step of the current branch as the reader's own.
    pub(crate) fn end_scenario_at(&mut self, step: u64) {
        let branch = self.shown.branch();
        self.scenario_ends
            .iter_mut()
            .filter(|it| it.branch == branch)
            .for_each(|it| it.step = step);
        self.departure = self.session.departure(&self.scenario_ends);
    }

    /// True if the current step has a consequence that the reader has not seen at another node yet.
    pub(crate) fn has_new_consequence(&self) -> bool {
        self.session.world().has_new_consequence()
    }

    /// Rebuilds all sentences. A run that comes from another page may have been shown in another language there.
    pub(crate) fn retranslate(&mut self) {
        self.trace_cache = TraceCache::default();
        self.stall_line.forget();
        self.refresh(false);
    }

    /// Discards the cached descriptions after this step, because the later steps have changed.
    pub(crate) fn forget_after(&mut self, step: u64) {
        self.trace_cache.forget_after(step);
        self.stall_line.forget();
    }

    /// Takes one step and caches its description. Returns false if no event is pending.
    pub(crate) fn take_step(&mut self) -> bool {
        let _names = self.session.use_display_names();
        let Some(line) = self.session.step_traced() else { return false };
        self.trace_cache.go_on(line);
        true
    }

    /// True if the current step is a key moment at which playback holds.
    fn is_at_key_moment(&self) -> bool {
        self.session.world().new_key_moment().is_some()
    }

    /// Goes forward to the next step with a different headline, a key moment or a consequence, or back
    /// to the first step of the previous headline.
    pub(crate) fn go_to_headline(&mut self, is_forward: bool) {
        if !is_forward {
            self.go_to_start_of_headline();
            self.session.seek(self.session.position().saturating_sub(1));
            return self.go_to_start_of_headline();
        }
        // The last note is never replaced, so from there on the protocol's own headlines count.
        let step = self.session.position();
        let is_told = self.session.stops().last().is_some_and(|stop| stop.step > step)
            || self.caption().is_none();
        let headline =
            |run: &LabRun| if is_told { run.headline() } else { run.session.headline().1 };
        let now = headline(self);
        for _ in 0..HEADLINE_STEPS {
            let next = self.session.position() + 1;
            if next <= self.session.last_step() {
                self.session.seek(next);
            } else if !self.take_step() {
                return;
            }
            let is_moment = (!is_told || self.caption().is_none()) && self.is_at_key_moment();
            if headline(self) != now || is_moment || self.has_new_consequence() {
                return;
            }
        }
    }

    /// What the audience reads: the author's note, or else the headline.
    fn headline(&self) -> String {
        self.caption().map_or_else(|| self.session.headline().1, str::to_string)
    }

    fn go_to_start_of_headline(&mut self) {
        let now = self.headline();
        while let Some(before) = self.session.position().checked_sub(1) {
            if self.caption().is_none() && self.is_at_key_moment() {
                return;
            }
            self.session.seek(before);
            if self.headline() != now {
                return self.session.seek(before + 1);
            }
        }
    }

    /// Switches to another session and returns the old one.
    pub fn replace(&mut self, session: Session) -> Session {
        let stashed = self.stashed.take();
        let old = std::mem::replace(self, LabRun { stashed, ..LabRun::new(session) });
        old.session
    }

    /// Stashes a session that was replaced.
    pub(crate) fn stash(&mut self, session: Session) {
        self.stashed = Some(Box::new(session));
    }

    /// Removes and returns the stashed session.
    pub(crate) fn take_stashed(&mut self) -> Option<Session> {
        self.stashed.take().map(|session| *session)
    }

    /// True if there is a session to restore.
    pub(crate) fn has_stashed(&self) -> bool {
        self.stashed.is_some()
    }

    /// The headline and the description of the current step, for screen readers.
    pub fn sentence(&self) -> String {
        let Some(told) = &self.shown.explanation else {
            return tr!("Start of the run.").to_string();
        };
        let (scene, step) = (&self.shown.scene, tr!("Step {step}.", step = self.step()));
        let lost = scene.consequences.lost_write().map(LostWrite::sentence).unwrap_or_default();
        let meanwhile = told.meanwhile.as_deref().unwrap_or_default();
        let parts =
            [&*step, &scene.headline, &told.says, &told.why, told.source(), &lost, meanwhile];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
    }

    /// What to do at the start. If no event is due, the reader has to act first.
    pub fn advice(&self) -> String {
        match self.session.next_due() {
            Some(_) => tr!("Nothing has happened yet. Click Play, or step forward.").to_string(),
            None => self.needs_request(),
        }
    }

    /// Explains why no step can be taken, and suggests what to do.
    pub(crate) fn needs_request(&self) -> String {
        if self.session.is_full() {
            return full_notice().to_string();
        }
        if self.shown.scene.network_manual && !self.shown.scene.messages.is_empty() {
            return tr!(
                "Messages are waiting. Deliver one, or turn off manual delivery in Settings."
            )
            .to_string();
        }
        if self.shown.scene.messages.iter().any(|it| it.is_held) {
            return tr!("A message is held. Click it, and then Release.").to_string();
        }
        let ask = match self.shown.scene.workload {
            Workload::Requests => tr!("Send a request or trigger a timeout"),
            Workload::Proposals(_) => tr!("Propose a value"),
            Workload::Transaction(_) => {
                tr!("Commit the transaction, or reset the lab if it is over")
            }
        };
        tr!("Nothing will happen on its own. {ask}.", ask)
    }

    /// Describes the invariants that have been violated up to the current step.
    pub fn alarm(&self) -> String {
        let broken = self.shown.invariants.iter().filter_map(|line| {
            let (step, seen) = line.broken.as_ref()?;
            (*step <= self.step()).then(|| {
                tr!(
                    "{invariant} was violated at step {step}: {seen}.",
                    invariant = line.name,
                    step,
                    seen = without_period(seen)
                )
            })
        });
        broken.collect::<Vec<_>>().join(" ")
    }
}
