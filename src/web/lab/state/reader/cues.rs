//! The cues of a story, and the words that the audience reads. A cue is what one press of Next leads to: a stop, or the
//! answer to a question.

use crate::web::lab::state::LabState;
use crate::web::lab::state::excursion::what_if::WhatIfWords;
use quorarium_core::scenario::subject::Subject;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::is_wide;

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
    explanation: Option<&'s str>,
    /// The words of its `about` line.
    subject: Option<&'s str>,
    pub is_question: bool,
    /// The line above the caption: the question that this cue answers, or a notice that the story has gone back in time.
    pub lead_in: Option<&'s str>,
}

/// The cues of the story, in the reader's language.
fn cues(state: &LabState) -> Vec<Cue<'_>> {
    let session = state.run.session();
    let mut all = Vec::<Cue>::new();
    let passed = session.annotations();
    for (number, told) in (1..).zip(session.story(&state.reader.first_branch)) {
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
                lead_in: fork.take().or(asked.map(|it| it.caption)),
            });
        }
    }
    all
}

/// Where a story stands.
pub struct Place<'s> {
    pub cues: Vec<Cue<'s>>,
    /// The index of the cue that is shown or that was passed last.
    pub passed: Option<usize>,
    /// True if the run stands at that cue.
    pub is_at_cue: bool,
    is_replaying: bool,
}

impl<'s> Place<'s> {
    pub fn of(state: &'s LabState) -> Place<'s> {
        let (cues, step, playback) = (cues(state), state.run.step(), &state.playback);
        let at = state.reader.at;
        let passed = match cues.get(at) {
            Some(cue) if cue.step > step => at.checked_sub(1),
            cue => cue.map(|_| at),
        };
        // A replay starts at the step of the cue that it leaves, but that cue's caption must go at once.
        let is_moving = playback.is_replaying() || (playback.is_playing && !playback.is_touring());
        let is_elsewhere = state.has_departed();
        let is_at_cue = cues.get(at).is_some_and(|it| it.step == step && it.is_on_the_way)
            && !is_moving
            && !is_elsewhere;
        Place { cues, passed, is_at_cue, is_replaying: playback.is_replaying() && !is_elsewhere }
    }

    /// The cue that is shown.
    pub fn cue(&self) -> Option<&Cue<'s>> {
        self.cues.get(self.passed?).filter(|_| self.is_at_cue)
    }

    /// True if the run stands at a cue, or before the first one.
    pub(crate) fn is_at_rest(&self) -> bool {
        self.is_at_cue || (self.passed.is_none() && !self.is_replaying)
    }

    /// The index of the cue that Next leads to.
    pub fn next(&self) -> Option<usize> {
        Some(self.passed.map_or(0, |it| it + 1)).filter(|it| *it < self.cues.len())
    }

    /// The index of the cue that Back leads to.
    pub fn previous(&self) -> Option<usize> {
        self.passed?.checked_sub(usize::from(self.is_at_cue))
    }

    /// The number of the stop that was reached last, which is 0 before the first, and the number of stops.
    pub fn count(&self) -> (usize, usize) {
        let last = self.cues.last().map_or(0, |cue| cue.number);
        (self.passed.map_or(0, |it| self.cues[it].number), last)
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
    pub(crate) fn hides_counts(&self) -> bool {
        self.is_asking()
            || (self.is_replaying && self.next().is_some_and(|it| self.cues[it].is_question))
    }
}

/// The subject of the stop at which the run stands.
pub fn subject(state: &LabState) -> Option<Subject> {
    if state.reader.is_on() || state.view_options.is_presenting {
        return Subject::parse(Place::of(state).cue()?.subject?).ok();
    }
    (!state.playback.is_playing).then(|| state.run.session().subject())?
}

/// The words above the picture.
#[derive(Debug, PartialEq, Eq)]
pub struct Words {
    /// The line above the headline.
    pub lead_in: String,
    pub headline: String,
    pub detail: String,
    /// False if the words are generated.
    pub is_authored: bool,
}

impl Words {
    /// The words of a what-if, while it plays and at its outcome.
    pub(crate) fn of_what_if(state: &LabState) -> Option<Words> {
        let WhatIfWords { headline, line, .. } = state.what_if_words()?;
        Some(Words {
            lead_in: tr!("What if?").to_string(),
            headline,
            detail: line,
            is_authored: true,
        })
    }

    /// The author's words at a cue. Anywhere else, they are the headline of the state with the last event below it.
    pub fn at(place: &Place, state: &LabState) -> Words {
        let scene = state.on_stage().0;
        let told = state.run.explanation_at(scene.step);
        let Some(cue) = place.cue() else {
            let says = state.playback.caption().or(told.map(|it| &*it.says));
            let (headline, detail) = (scene.headline.clone(), says.unwrap_or_default().to_string());
            // The lead-in stays on the screen on the way to its cue.
            let ahead =
                place.next().filter(|_| place.is_replaying).and_then(|it| place.cues[it].lead_in);
            return Words {
                lead_in: ahead.unwrap_or_default().to_string(),
                headline,
                detail,
                is_authored: false,
            };
        };
        let detail = match (cue.explanation, told) {
            (Some(""), Some(told)) => format!("{} {}", told.says, told.why),
            (Some(""), None) => scene.headline.clone(),
            (own, _) => own.unwrap_or_default().to_string(),
        };
        let [lead_in, headline] =
            [cue.lead_in.unwrap_or_default(), cue.caption].map(str::to_string);
        Words { lead_in, headline, detail, is_authored: true }
    }
}

/// Splits a caption at the spaces where a line may break, which keeps terms such as "view 2" and "3f + 1" together.
pub fn unbreakable(caption: &str) -> Vec<String> {
    let is_operator = |word: &str| matches!(word, "+" | "=" | "−" | "<" | ">");
    let mut terms: Vec<String> = Vec::new();
    let mut previous = "";

    for word in caption.split(' ') {
        let is_number = word.starts_with(|it: char| it.is_ascii_digit())
            && previous.ends_with(char::is_alphabetic);
        // Between two spaces, Chinese can have whole sentences.
        let is_chinese = word.contains(is_wide) || previous.contains(is_wide);
        let is_joined = !is_chinese && (is_number || is_operator(word) || is_operator(previous));
        match terms.last_mut().filter(|_| is_joined) {
            Some(term) => term.extend([" ", word]),
            None => terms.push(word.to_string()),
        }
        previous = word;
    }
    terms
}

/// The index of the cue that the story is at or heading for, and the number of cues. A story that is paused between two
/// cues is at the earlier one, so that a deck does not skip the later one.
pub fn position(state: &LabState) -> (usize, usize) {
    let place = Place::of(state);
    let is_paused = !state.playback.is_replaying() && !state.playback.is_playing;
    (place.passed.filter(|_| is_paused).unwrap_or(state.reader.at), place.cues.len())
}
