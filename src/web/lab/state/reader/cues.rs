//! Where a story stands on the page, and the words that the audience reads there.

use crate::web::lab::state::LabState;
use crate::web::lab::state::what_if::WhatIfWords;
use quorarium_core::playthrough::story::{Motion, Place};
use quorarium_core::scenario::subject::Subject;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::is_wide;

impl LabState {
    /// Where the story stands.
    pub(crate) fn place(&self) -> Place<'_> {
        let playback = &self.playback;
        let motion = if self.has_departed() {
            Motion::Elsewhere
        } else if playback.is_replaying() {
            Motion::Replaying
        } else if playback.is_playing && !playback.is_touring() {
            Motion::Playing
        } else {
            Motion::AtRest
        };
        self.playthrough.place(self.run.session(), motion)
    }
}

/// The subject of the stop at which the run stands.
pub fn subject(state: &LabState) -> Option<Subject> {
    if state.reader.is_on() || state.view_options.is_presenting {
        return Subject::parse(state.place().cue()?.subject?).ok();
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
    let place = state.place();
    let is_paused = !state.playback.is_replaying() && !state.playback.is_playing;
    (place.passed.filter(|_| is_paused).unwrap_or(state.playthrough.cue()), place.cues.len())
}
