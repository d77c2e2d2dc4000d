//! The reader's commands, and how the reader follows a run that has moved in some other way.

use super::cues::Words;
use crate::web::action::commands::commands;
use crate::web::action::{Commands, UiAction};
use crate::web::lab::state::LabState;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::playthrough::Playthrough;
use quorarium_engine::translation::tr;

commands! {
    pub enum Command: "read" {
        /// Plays up to the next cue, or jumps there if it is already playing.
        Next = "next",
        Back = "back",
        /// Jumps to the stop with this number.
        Stop(number: usize) = "stop",
        /// Goes to the cue with this index, even from a detour. Only the way to the next cue is played.
        Cue(index: usize) = "cue",
        /// Goes back to the first stop. A story with a single stop is played up to it again.
        Replay = "replay",
        /// Pauses a story that plays by itself, or lets it play on.
        TogglePlay = "play",
        /// Puts the lab's own controls in place of the story's.
        OpenInLab = "lab",
        Return = "return",
    }
}

/// Carries out an action if it is for the reader, and otherwise returns it.
pub fn apply(state: &mut LabState, action: UiAction) -> Option<UiAction> {
    if let Some(command) = Command::of(&action) {
        run(state, command);
        return None;
    }
    if state.is_invited(&action) {
        run(state, Command::Next);
        return None;
    }
    if let Some(line) = state.readers_line(&action).filter(|_| state.plays_what_ifs()) {
        state.try_out(line);
        return None;
    }

    let is_stuck = action == UiAction::StepBy(1)
        && state.view_options.story.is_some()
        && state.run.session().next_due().is_none();
    let is_skip = action == UiAction::Skip;
    if is_stuck || is_skip || (action == UiAction::TogglePlay && !state.playback.is_playing) {
        let session = state.run.session();
        let extends_detour = session.is_on_detour()
            && session.position() == session.last_step()
            && !state.is_reading();
        if state.has_departed() || extends_detour {
            state.let_run();
        }
        // Playing on beyond the story needs the lab's own bar. In an embed, it is the parent page that plays and pauses.
        if state.is_reading() && !state.sharing.is_embedded && !is_skip {
            run(state, Command::OpenInLab);
        }
    }
    Some(action)
}

/// An embed has no lab to go to, and an author needs the inspector.
fn has_bubbles(state: &LabState) -> bool {
    let is_in_story = state.is_reading() || (state.reader.is_on && state.sharing.is_embedded);
    let options = &state.view_options;
    is_in_story && options.story.is_none() && !options.is_presenting && !state.is_recording()
}

pub fn run(state: &mut LabState, command: Command) {
    let is_about_cues = matches!(
        command,
        Command::Cue(_) | Command::Stop(_) | Command::Replay | Command::TogglePlay
    );
    if is_about_cues && state.playthrough.has_left() {
        state.return_to_script();
    }

    state.refusal.clear();
    let place = state.place();
    match command {
        Command::Next => state.go_on(),
        Command::Back => state.go_back(),
        Command::Return => state.return_to_script(),
        Command::Stop(number) => {
            let index = place.cues.iter().position(|cue| cue.number == number);
            index.into_iter().for_each(|index| go_to_cue(state, index, false));
        }
        Command::Cue(index) if index < place.cues.len() => {
            go_to_cue(state, index, place.is_at_rest() && place.next() == Some(index));
        }
        Command::Cue(_) => {}
        Command::Replay if place.cues.len() == 1 => {
            state.apply(UiAction::Seek(0));
            go_to_cue(state, 0, true);
        }
        Command::Replay => run(state, Command::Stop(1)),
        Command::TogglePlay if state.playback.is_playing => state.pause(),
        Command::TogglePlay => {
            if place.next().is_none() {
                run(state, Command::Stop(1));
            }
            state.playback.end_replay(&mut state.run);
            state.playback.start_tour(&mut state.run);
        }
        Command::OpenInLab => {
            state.playback.leave_replay(&mut state.run);
            state.open_in_lab();
        }
    }
}

/// Moves a story that has just been opened to the stop that its author chose.
pub fn rest_at(state: &mut LabState, stop: RestingStop) {
    let cues = state.place().cues;
    let Some(last) = cues.len().checked_sub(1).filter(|_| state.reader.is_on()) else { return };

    let index = match stop {
        RestingStop::Numbered(number) => {
            cues.iter().position(|cue| cue.number == number).ok_or(number)
        }
        _ => Ok(last),
    };
    go_to_cue(state, index.unwrap_or(last), false);

    if let Err(number) = index {
        let missed = tr!("This story has no stop {number}. Showing its last stop instead.", number);
        state.sharing.notice = format!("{missed} {}", state.sharing.notice).trim_end().to_string();
    }
}

/// The number of the stop that is shown, if its step alone would lead to an earlier one.
pub fn later_stop(state: &LabState) -> Option<usize> {
    let is_told = state.reader.is_on() || state.view_options.is_presenting;
    let place = is_told.then(|| state.place())?;
    let first = place.cues.get(place.index_at(state.run.step()))?;
    Some(place.cue()?.number).filter(|number| *number != first.number)
}

/// Chooses among the stops at the present step.
pub fn prefer_stop(state: &mut LabState, stop: RestingStop) {
    let (cues, step) = (state.place().cues, state.run.step());
    let found =
        cues.iter().position(|cue| stop == RestingStop::Numbered(cue.number) && cue.step == step);
    found.into_iter().for_each(|index| state.playthrough.choose_cue(index));
}

/// Restores the what-if of a story that has just been opened, and the stop at which it began.
pub fn resume_what_if(state: &mut LabState, record: &str) {
    state.resume_what_if(record);
    if let Some(step) = state.playthrough.origin().map(|origin| origin.step) {
        let passed =
            state.place().cues.iter().rposition(|cue| cue.is_on_the_way && cue.step <= step);
        state.playthrough.choose_cue(passed.unwrap_or_default());
    }
}

fn go_to_cue(state: &mut LabState, index: usize, is_played: bool) {
    state.steer(|playthrough, run| playthrough.go_to_cue(index, is_played, run));
}

/// Brings the reader up to date. It is called after every change.
pub fn follow(state: &mut LabState) {
    follow_run(state);
    if let Some(words) = state.what_if_words() {
        let outcome = words.is_final.then(|| {
            format!("{} {} {}", words.headline, words.line, words.elapsed).trim_end().to_string()
        });
        state.playback.narration = outcome.unwrap_or_default();
    }
    state.hands_on.has_bubbles = has_bubbles(state);

    let is_told = state.is_reading() || state.view_options.is_presenting;
    let is_at_cue = is_told && state.place().is_at_cue;
    state.offer.invited =
        if is_at_cue { state.playthrough.offer(state.run.session()).invited } else { None };
}

fn follow_run(state: &mut LabState) {
    state.follow_presenter();
    state.playback.hides_captions = false;
    let is_presenting = state.view_options.is_presenting;
    if !state.reader.is_on && !is_presenting {
        // A lab without a story has nothing to return to, and its next presentation begins on the branch that it is on then.
        return state.playthrough = Playthrough::default();
    }

    // A run that has left the story in any other way than by a what-if, as in a link, needs the lab's controls.
    if state.has_departed() && !is_presenting && !state.playthrough.is_what_if() {
        state.open_in_lab();
    }
    if state.has_departed() || state.playthrough.has_left() {
        return;
    }

    let is_heading_there = state.playback.is_replaying() && !state.playback.is_touring();
    state.playthrough.follow_story(state.run.session(), is_heading_there);
    let place = state.place();
    let (is_story, hides_counts) = (!place.cues.is_empty(), place.hides_counts());
    state.reader.is_on &= is_story;
    state.playback.hides_captions = hides_counts;
    announce(state);
}

/// Gives screen readers the author's words instead of the description of the step, which could answer a question.
fn announce(state: &mut LabState) {
    let place = state.place();
    if place.is_at_cue {
        let (Words { headline, detail, .. }, (number, count)) =
            (Words::at(&place, state), place.count());
        state.playback.narration =
            format!("{}. {headline} {detail}", tr!("Stop {number} of {count}", number, count));
    }
}
