//! The caption that the audience sees: a step, the title of a part, a question, or its answer.

use super::PresenterState;
use crate::language::{lookup, tr};
use crate::session::consequences::LostWrite;
use crate::web::lab::host::{Lecture, LectureQuestion};
use crate::web::lab::state::LabState;
use crate::web::present::slides::{Round, Slide};

pub enum Caption<'a> {
    /// A sentence, its reason and its section.
    Words(String, String, String),
    /// A question, while its answer is hidden.
    Question(&'a LectureQuestion, Round),
    /// The headline, and the number, text and explanation of the correct answer.
    Answer(String, usize, &'a str, &'a str),
}

/// The caption of the current slide.
pub(super) fn caption<'a>(
    state: &LabState,
    lecture: Option<&'a Lecture>,
    now: &PresenterState,
) -> Caption<'a> {
    let on_stop = |trail: &&crate::web::present::slides::Slides| {
        trail.mark().step == state.run.step()
            && state.run.bookmark.is_none()
            && !state.playback.is_replaying()
    };
    let page = now.slides.as_ref().filter(on_stop).map(|trail| trail.page());
    let asked = |block: usize| lecture?.questions.iter().find(|asked| asked.block == block);
    match (page, lecture) {
        (Some(Slide::Title), Some(lecture)) => {
            Caption::Words(lecture.title.clone(), lecture.place.clone(), String::new())
        }
        (Some(Slide::Goals), Some(lecture)) => Caption::Words(
            tr!("Try it yourself.").to_string(),
            lecture.goals.join(" "),
            String::new(),
        ),
        (Some(Slide::Ask(block, round)), _) => {
            asked(block).map_or_else(|| step(state, now), |it| Caption::Question(it, round))
        }
        (Some(Slide::Answer(block)), _) => {
            let found = asked(block).and_then(|asked| Some((asked, asked.right?)));
            let answer = found.and_then(|(asked, right)| Some((right, asked.choices.get(right)?)));
            match answer {
                Some((right, (says, why))) => {
                    Caption::Answer(state.run.shown.scene.headline.clone(), right + 1, says, why)
                }
                None => step(state, now),
            }
        }
        _ => step(state, now),
    }
}

/// Builds a step's caption from the lecturer's note, or else the headline, followed by the step's description. At step 0,
/// the caption is the scenario's title if it has one.
fn step<'a>(state: &LabState, now: &PresenterState) -> Caption<'a> {
    let session = state.run.session();
    let is_on_story = state.run.bookmark.is_none() && state.run.departure.is_none();
    let stop = now.story.present(state.run.step()).filter(|_| is_on_story);
    let note = stop.map(|stop| stop.note.clone()).unwrap_or_default();
    let empty = String::new;
    if let Some(heading) = session.heading().filter(|_| state.run.step() == 0) {
        return Caption::Words(lookup(heading).to_string(), note, empty());
    }
    let headline = if note.is_empty() { state.run.shown.scene.headline.clone() } else { note };
    match state.run.explanation_at(state.run.step()) {
        Some(told) => {
            let consequences = &state.run.shown.scene.consequences;
            let lost = consequences.lost.first().filter(|_| consequences.holds_headline);
            let why = lost.map_or_else(|| told.why.clone(), LostWrite::sentence);
            Caption::Words(headline, format!("{} {why}", told.says), told.source().to_string())
        }
        None => Caption::Words(headline, state.run.advice(), empty()),
    }
}
