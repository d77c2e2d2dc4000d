//! The run that a lab shows: its session, and what is read of it at the present step.

use super::explained::Explained;
use super::view_model::{TraceCache, ViewModel};
use crate::language::{lookup, tr};
use crate::protocol::profile::Workload;
use crate::render::stage::{self, Stage};
use crate::session::Session;
use crate::session::bookmark::{Bookmark, BranchPoint};
use crate::session::scene::NodeScene;

/// The most steps that pass before the next headline.
const HEADLINE_STEPS: usize = 200;

/// A run.
pub struct LabRun {
    session: Session,
    trace_cache: TraceCache,
    /// The session that another one replaced.
    stashed: Option<Box<Session>>,
    /// The number of earlier steps that have sentences, beyond those that always have.
    pub earlier: u64,
    /// The place to come back to after exploring.
    pub bookmark: Option<Bookmark>,
    /// The view model of the present step.
    pub shown: ViewModel,
    /// Why the present step happened, while the reader asks.
    pub explained: Explained,
}

impl LabRun {
    /// The run of a session.
    pub fn new(session: Session) -> LabRun {
        let mut trace_cache = TraceCache::default();
        let shown = trace_cache.read(&session, false, 0);
        let explained = Explained::default();
        LabRun { session, trace_cache, stashed: None, earlier: 0, bookmark: None, shown, explained }
    }

    /// The session.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// The session, to act on; [`LabRun::refresh`] reads what came of it.
    pub fn session_mut(&mut self) -> &mut Session {
        &mut self.session
    }

    /// The stage of its protocol.
    pub fn stage(&self) -> &'static Stage {
        stage::of(&self.shown.scene)
    }

    /// The protocol's name in prose.
    pub fn title(&self) -> &'static str {
        lookup(self.session.protocol_title())
    }

    /// The present step.
    pub fn step(&self) -> u64 {
        self.shown.scene.step
    }

    /// The present branch and step.
    pub fn place(&self) -> Bookmark {
        Bookmark { branch: self.shown.branch().to_string(), step: self.session.position() }
    }

    /// The node at a place among all.
    pub fn node(&self, place: usize) -> Option<&NodeScene> {
        self.shown.scene.nodes.get(place)
    }

    /// Rebuilds the view model. During playback, it leaves out the scene of the previous step.
    pub fn refresh(&mut self, is_playing: bool) {
        self.shown = self.trace_cache.read(&self.session, is_playing, self.earlier);
    }

    /// Rebuilds all sentences. A run that comes from another page may have been shown in another language there.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn retranslate(&mut self) {
        self.trace_cache = TraceCache::default();
        self.refresh(false);
    }

    /// Forgets the sentences of the steps after this one, since others follow it now.
    pub fn forget_after(&mut self, step: u64) {
        self.trace_cache.forget_after(step);
    }

    /// Takes one step, and records its sentence. False if nothing is left to happen by itself.
    pub fn take_step(&mut self) -> bool {
        let Some(line) = self.session.step_traced() else { return false };
        self.trace_cache.go_on(line);
        true
    }

    /// Goes on to the next step with another headline, or back to the first step of the one before.
    pub fn go_to_headline(&mut self, is_forward: bool) {
        if !is_forward {
            self.go_to_start_of_headline();
            self.session.seek(self.session.position().saturating_sub(1));
            return self.go_to_start_of_headline();
        }
        let now = self.headline();
        for _ in 0..HEADLINE_STEPS {
            let next = self.session.position() + 1;
            if next <= self.session.last_step() {
                self.session.seek(next);
            } else if !self.take_step() {
                return;
            }
            if self.headline() != now {
                return;
            }
        }
    }

    /// What the audience reads: the author's note, or else the headline.
    fn headline(&self) -> String {
        self.note().map_or_else(|| self.session.scene().headline, str::to_string)
    }

    /// The author's note on this moment; on a detour it would be untrue.
    pub fn note(&self) -> Option<&str> {
        self.session.caption().filter(|_| self.bookmark.is_none()).map(lookup)
    }

    fn go_to_start_of_headline(&mut self) {
        let now = self.headline();
        while let Some(before) = self.session.position().checked_sub(1) {
            self.session.seek(before);
            if self.headline() != now {
                return self.session.seek(before + 1);
            }
        }
    }

    /// Shows another session, and returns the present one.
    pub fn replace(&mut self, session: Session) -> Session {
        let stashed = self.stashed.take();
        let old = std::mem::replace(self, LabRun { stashed, ..LabRun::new(session) });
        old.session
    }

    /// Stashes a session that was replaced.
    pub fn stash(&mut self, session: Session) {
        self.stashed = Some(Box::new(session));
    }

    /// The stashed session, which is stashed no more.
    pub fn take_stashed(&mut self) -> Option<Session> {
        self.stashed.take().map(|session| *session)
    }

    /// True if there is a session to restore.
    pub fn has_stashed(&self) -> bool {
        self.stashed.is_some()
    }

    /// Begins a detour for a statement, so that the present branch stays as it is, and bookmarks the place.
    /// Returns the name of the branch.
    pub fn begin_detour(&mut self) -> Option<String> {
        let here = self.place();
        let from = BranchPoint::of(&self.session);
        let name = self.session.branch_from(&from, "detour").ok()?;
        self.bookmark = Some(here);
        Some(name)
    }

    /// Deletes the detour again, since the statement could not be performed on it.
    pub fn drop_detour(&mut self, name: &str) {
        if let Some(bookmark) = self.bookmark.take() {
            let _ = self.session.perform(&bookmark.statement());
            let _ = self.session.delete_branch(name);
        }
    }

    /// The words above the picture, to be read out: what is true now, and what the present step did.
    pub fn sentence(&self) -> String {
        match self.shown.line() {
            Some(line) => {
                let (headline, (says, why, section)) = (&self.shown.scene.headline, line.brief());
                format!(
                    "{} {headline} {says} {why} {section}",
                    tr!("Step {step}.", step = self.step())
                )
            }
            None => tr!("Start of the run.").to_string(),
        }
    }

    /// What to do at the start. If no event is due, the reader has to act first.
    pub fn advice(&self) -> String {
        match self.session.next_due() {
            Some(_) => tr!("Nothing has happened yet. Click Play, or step forward.").to_string(),
            None => self.needs_request(),
        }
    }

    /// Why nothing happens, and what to do.
    pub fn needs_request(&self) -> String {
        let ask = match self.shown.scene.workload {
            Workload::Requests => tr!("Send a request or trigger a timeout"),
            Workload::Proposals(_) => tr!("Propose a value"),
        };
        tr!("Nothing will happen on its own. {ask}.", ask)
    }

    /// The invariants that are broken at the present step, in sentences.
    pub fn alarm(&self) -> String {
        let broken = self.shown.invariants.iter().filter_map(|line| {
            let (step, seen) = line.broken.as_ref()?;
            (*step <= self.step()).then(|| {
                tr!(
                    "{invariant} was violated at step {step}: {seen}.",
                    invariant = line.name,
                    step,
                    seen
                )
            })
        });
        broken.collect::<Vec<_>>().join(" ")
    }
}
