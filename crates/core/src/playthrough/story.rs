//! The script of a story. It goes from cue to cue, where a cue is a stop or the answer to a question.

use super::moves::Moves;
use super::script::Script;
use super::{Movement, Offer, Pace, Playthrough, Way};
use crate::session::Session;
use crate::session::past::bookmark::Bookmark;
use quorarium_engine::translation::lookup;

#[derive(Default)]
pub(super) struct Story {
    /// The branch on which it begins. It may go on to other endings on later branches.
    pub first_branch: String,
    /// The index of the cue that is shown, or else of the next one on this branch. Several cues may share a step, so the step
    /// alone does not say.
    at: usize,
    /// The step from which it has last been played.
    played_from: u64,
    moves: Moves,
}

pub struct Cue<'s> {
    pub step: u64,
    /// Its branch, and the step from which the story plays up to its stop.
    pub branch: (&'s str, u64),
    /// True if the current branch passes it.
    pub is_on_the_way: bool,
    /// The number of its stop, counted from 1. An answer has the number of its question.
    pub number: usize,
    pub caption: &'s str,
    pub asides: Vec<&'s str>,
    /// The line below the caption. If it is empty, it stands for the description of the step.
    pub explanation: Option<&'s str>,
    /// The words of its `about` line.
    pub subject: Option<&'s str>,
    pub is_question: bool,
    /// The line above the caption: the question that this cue answers, or a notice that the story has gone back in time.
    pub lead_in: Option<&'s str>,
}

/// The cues of the story, in the reader's language.
fn cues<'s>(session: &'s Session, first_branch: &str) -> Vec<Cue<'s>> {
    let mut all = Vec::<Cue>::new();
    let passed = session.annotations();
    for (number, told) in (1..).zip(session.story(first_branch)) {
        let mut fork = told.lead_in;
        for it in told.stop.captions() {
            let asked = all.last().filter(|last| last.is_question && !it.is_question);

            all.push(Cue {
                step: it.step,
                branch: (told.branch, told.start),
                // Two captions may have the same words, so they are compared by identity.
                is_on_the_way: passed.iter().any(|(.., text)| std::ptr::eq(*text, it.note)),
                number,
                caption: lookup(it.note),
                asides: it.asides.iter().map(|aside| lookup(aside)).collect(),
                explanation: it.explanation.map(lookup),
                subject: it.subject,
                is_question: it.is_question,
                lead_in: fork.take().or(asked.map(|question| question.caption)),
            });
        }
    }
    all
}

/// What the page is doing with the run, which decides whether a caption is in view.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Motion {
    AtRest,
    /// It animates the way to a cue.
    Replaying,
    /// It plays without regard to the cues.
    Playing,
    /// The run is no longer the author's.
    Elsewhere,
}

/// Where a story stands.
pub struct Place<'s> {
    pub cues: Vec<Cue<'s>>,
    /// The index of the cue that is shown or that was passed last.
    pub passed: Option<usize>,
    /// True if the run stands at that cue.
    pub is_at_cue: bool,
    pub is_replaying: bool,
}

impl<'s> Place<'s> {
    /// The cue that is shown.
    pub fn cue(&self) -> Option<&Cue<'s>> {
        self.cues.get(self.passed?).filter(|_| self.is_at_cue)
    }

    /// True if the run stands at a cue, or before the first one.
    pub fn is_at_rest(&self) -> bool {
        self.is_at_cue || (self.passed.is_none() && !self.is_replaying)
    }

    /// The index of the cue that Next leads to.
    pub fn next(&self) -> Option<usize> {
        Some(self.passed.map_or(0, |cue| cue + 1)).filter(|cue| *cue < self.cues.len())
    }

    /// The index of the cue that Back leads to.
    pub fn previous(&self) -> Option<usize> {
        self.passed?.checked_sub(usize::from(self.is_at_cue))
    }

    /// The number of the stop that was reached last, which is 0 before the first, and the number of stops.
    pub fn count(&self) -> (usize, usize) {
        let last = self.cues.last().map_or(0, |cue| cue.number);
        (self.passed.map_or(0, |cue| self.cues[cue].number), last)
    }

    /// The index that the reader keeps at this step: that of the first cue there, or else that of the next one on this branch,
    /// or else that of the last one.
    pub fn index_at(&self, step: u64) -> usize {
        let ahead = self.cues.iter().position(|cue| cue.is_on_the_way && cue.step >= step);
        ahead.or_else(|| self.cues.iter().rposition(|cue| cue.is_on_the_way)).unwrap_or(0)
    }

    pub fn is_asking(&self) -> bool {
        self.cue().is_some_and(|cue| cue.is_question)
    }

    /// True at a question and on the way to it, where a tally could give the answer away.
    pub fn hides_counts(&self) -> bool {
        self.is_asking()
            || (self.is_replaying && self.next().is_some_and(|cue| self.cues[cue].is_question))
    }
}

impl Story {
    fn place<'s>(&self, run: &'s Session, motion: Motion) -> Place<'s> {
        let (cues, step) = (cues(run, &self.first_branch), run.position());
        let passed = match cues.get(self.at) {
            Some(cue) if cue.step > step => self.at.checked_sub(1),
            cue => cue.map(|_| self.at),
        };

        // A replay starts at the step of the cue that it leaves, but that cue's caption must go at once.
        let is_there = cues.get(self.at).is_some_and(|cue| cue.step == step && cue.is_on_the_way);
        let is_at_cue = is_there && motion == Motion::AtRest;
        Place { cues, passed, is_at_cue, is_replaying: motion == Motion::Replaying }
    }

    /// Goes to a cue, or without one to the end of the run.
    fn go_to(
        &mut self,
        index: Option<usize>,
        is_played: bool,
        run: &mut Session,
    ) -> Movement<Session> {
        let here = Bookmark::of(run);
        let (mut target, mut from) =
            (Bookmark { step: run.last_step(), ..here.clone() }, here.step);
        if let Some(index) = index {
            let cue = cues(run, &self.first_branch).swap_remove(index);
            let (branch, start) = cue.branch;
            (self.at, target) = (index, Bookmark { branch: branch.to_string(), step: cue.step });

            // A cue on another branch is played from where the story left that branch.
            if branch != here.branch && !cue.is_on_the_way {
                from = start;
            }
        }

        if target.branch == here.branch {
            run.seek(target.step);
        } else if let Err(problem) = run.perform(&target.statement()) {
            return Movement::Refused(problem.message);
        }
        self.played_from = from.min(target.step);
        Movement::ToStop { new_run: None, is_played }
    }
}

impl Script<Session> for Story {
    fn moves(&self) -> &Moves {
        &self.moves
    }

    fn moves_mut(&mut self) -> &mut Moves {
        &mut self.moves
    }

    fn next(&mut self, _: bool, run: &mut Session) -> Movement<Session> {
        let next = self.place(run, Motion::AtRest).next();
        if next.is_none() && run.position() == run.last_step() {
            return Movement::Beyond { is_forward: true };
        }
        self.go_to(next, true, run)
    }

    fn back(&mut self, run: &mut Session) -> Movement<Session> {
        match self.place(run, Motion::AtRest).previous() {
            Some(previous) => self.go_to(Some(previous), false, run),
            None => Movement::Beyond { is_forward: false },
        }
    }

    fn way(&self, _: &Session) -> Option<Way> {
        Some(Way::since(self.played_from, Pace::Story))
    }

    /// Only the last caption of a step hands a move to the reader.
    fn offer(&self, _: bool, run: &Session) -> Offer {
        let place = self.place(run, Motion::AtRest);
        let is_last = place.next().is_none_or(|next| place.cues[next].step != run.position());
        let invited = if place.is_at_cue && is_last { run.invited_move() } else { None };
        Offer { invited, ..Offer::default() }
    }
}

impl Playthrough {
    /// Begins the story that starts on this branch. If the run has no such branch, the current one takes its place.
    pub fn of_story(first_branch: &str) -> Playthrough {
        Playthrough::new(Story { first_branch: first_branch.to_string(), ..Story::default() })
    }

    pub fn place<'s>(&self, run: &'s Session, motion: Motion) -> Place<'s> {
        self.script::<Story>().unwrap_or(&Story::default()).place(run, motion)
    }

    /// The index of the cue that is shown, or else of the next one on this branch.
    pub fn cue(&self) -> usize {
        self.script::<Story>().map_or(0, |story| story.at)
    }

    /// Takes the run for being at this cue, where several share its step.
    pub fn choose_cue(&mut self, index: usize) {
        self.script_mut::<Story>().into_iter().for_each(|story| story.at = index);
    }

    /// Goes to a cue that the story has, even from a detour. `is_played` asks for the way there.
    pub fn go_to_cue(
        &mut self,
        index: usize,
        is_played: bool,
        run: &mut Session,
    ) -> Movement<Session> {
        self.return_to_script(run);
        self.script_mut::<Story>()
            .map_or(Movement::None, |story| story.go_to(Some(index), is_played, run))
    }

    /// Follows a run that has moved in some other way, as by its timeline. `is_heading_there` is true on the way to the cue.
    pub fn follow_story(&mut self, run: &Session, is_heading_there: bool) {
        let Some(story) = self.script_mut::<Story>() else {
            // A lab gets its story when it is first presented.
            let moves = std::mem::take(self.script.moves_mut());
            self.script = Box::new(Story { moves, ..Story::default() });
            return self.follow_story(run, is_heading_there);
        };

        // A branch that is not part of the story tells its own.
        let Bookmark { branch, step } = Bookmark::of(run);
        if story.first_branch.is_empty()
            || run.story(&story.first_branch).iter().all(|told| told.branch != branch)
        {
            story.first_branch = branch;
        }

        let place = story.place(run, Motion::AtRest);
        let is_kept = |cue: &Cue| cue.is_on_the_way && (cue.step == step || is_heading_there);
        if !place.cues.get(story.at).is_some_and(is_kept) {
            story.at = place.index_at(step);
        }
    }
}
