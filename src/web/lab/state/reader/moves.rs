//! The reader's commands, and how the reader follows a run that has moved in some other way.

use super::cues::{Cue, Place, Words};
use crate::web::action::commands::commands;
use crate::web::action::{Commands, UiAction};
use crate::web::lab::state::LabState;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::session::resolving::moves::InvitedMove;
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
        /// Takes back the last move of a what-if.
        Undo = "undo",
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
    if let Some(line) = state.readers_line(&action).filter(|_| plays_what_ifs(state)) {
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

/// True if the reader's actions are played to their outcome. An embed that plays freely just goes on.
fn plays_what_ifs(state: &LabState) -> bool {
    let is_free_play = state.playback.is_playing && !state.playback.is_touring();
    has_bubbles(state) && !is_free_play && state.hands_on.for_studio.is_none()
}

/// An embed has no lab to go to, and an author needs the inspector.
fn has_bubbles(state: &LabState) -> bool {
    let is_in_story = state.is_reading() || (state.reader.is_on && state.sharing.is_embedded);
    let options = &state.view_options;
    is_in_story && options.story.is_none() && !options.is_presenting && !state.is_recording()
}

pub fn run(state: &mut LabState, command: Command) {
    state.refusal.clear();
    let place = Place::of(state);
    let wanted = match command {
        Command::Next if state.playback.is_replaying() => {
            state.playback.end_replay(&mut state.run);
            return state.pause();
        }
        Command::Back if state.excursion.has_moves() => return state.undo(),
        Command::Next | Command::Back if state.excursion.has_left() => {
            return run(state, Command::Return);
        }
        Command::Cue(_) | Command::Stop(_) | Command::Replay | Command::TogglePlay
            if state.excursion.has_left() =>
        {
            run(state, Command::Return);
            return run(state, command);
        }
        Command::Next if state.hands_on.invited.is_some() => {
            play_to(state, place.next());
            return state.playback.show_move_at_once(&mut state.run);
        }
        Command::Next => return play_to(state, place.next()),
        Command::Back => place.previous(),
        Command::Stop(number) => place.cues.iter().position(|cue| cue.number == number),
        Command::Replay if place.cues.len() == 1 => {
            state.apply(UiAction::Seek(0));
            return play_to(state, Some(0));
        }
        Command::Replay => return run(state, Command::Stop(1)),
        Command::Cue(index) if place.is_at_rest() && place.next() == Some(index) => {
            return play_to(state, Some(index));
        }
        Command::Cue(index) => Some(index).filter(|it| *it < place.cues.len()),
        Command::TogglePlay if state.playback.is_playing => return state.pause(),
        Command::TogglePlay => {
            if place.next().is_none() {
                run(state, Command::Stop(1));
            }
            state.playback.end_replay(&mut state.run);
            return state.playback.start_tour(&mut state.run);
        }
        Command::OpenInLab => {
            state.playback.leave_replay(&mut state.run);
            return state.open_in_lab();
        }
        Command::Return => return state.go_back(),
        Command::Undo => return state.undo(),
    };
    if let Some(index) = wanted {
        show_cue(state, index);
    }
}

/// Moves a story that has just been opened to the stop that its author chose.
pub fn rest_at(state: &mut LabState, stop: RestingStop) {
    let cues = Place::of(state).cues;
    let Some(last) = cues.len().checked_sub(1).filter(|_| state.reader.is_on()) else { return };

    let index = match stop {
        RestingStop::Numbered(number) => {
            cues.iter().position(|cue| cue.number == number).ok_or(number)
        }
        _ => Ok(last),
    };
    show_cue(state, index.unwrap_or(last));

    if let Err(number) = index {
        let missed = tr!("This story has no stop {number}. Showing its last stop instead.", number);
        state.sharing.notice = format!("{missed} {}", state.sharing.notice).trim_end().to_string();
    }
}

/// The number of the stop that is shown, if its step alone would lead to an earlier one.
pub fn later_stop(state: &LabState) -> Option<usize> {
    let is_told = state.reader.is_on() || state.view_options.is_presenting;
    let place = is_told.then(|| Place::of(state))?;
    let first = place.cues.get(place.index_at(state.run.step()))?;
    Some(place.cue()?.number).filter(|number| *number != first.number)
}

/// Chooses among the stops at the present step.
pub fn prefer_stop(state: &mut LabState, stop: RestingStop) {
    let (cues, step) = (Place::of(state).cues, state.run.step());
    let found =
        cues.iter().position(|cue| stop == RestingStop::Numbered(cue.number) && cue.step == step);
    state.reader.at = found.unwrap_or(state.reader.at);
}

/// Restores the what-if of a story that has just been opened, and the stop at which it began.
pub fn resume_what_if(state: &mut LabState, record: &str) {
    state.resume_what_if(record);
    if let Some(step) = state.excursion.origin().map(|origin| origin.step) {
        let passed =
            Place::of(state).cues.iter().rposition(|cue| cue.is_on_the_way && cue.step <= step);
        state.reader.at = passed.unwrap_or_default();
    }
}

fn show_cue(state: &mut LabState, index: usize) {
    let Cue { step, branch: (branch, _), .. } = Place::of(state).cues.swap_remove(index);
    let place = Bookmark { branch: branch.to_string(), step };
    go_to(state, place);
    state.reader.at = index;
}

fn go_to(state: &mut LabState, place: Bookmark) {
    let is_near = place.branch == state.run.shown.branch();
    state.apply(if is_near { UiAction::Seek(place.step) } else { UiAction::go_to(&place) });
}

/// Plays up to a cue, or without one to the end of the run. A cue on another branch is played from where the story left that branch.
fn play_to(state: &mut LabState, index: Option<usize>) {
    let (mut from, mut to) = (state.run.place(), state.run.shown.last_step);
    if let Some(index) = index {
        let Cue { step, branch: (branch, start), is_on_the_way, .. } =
            Place::of(state).cues.swap_remove(index);
        to = step;
        if branch != from.branch {
            from = Bookmark {
                branch: branch.to_string(),
                step: if is_on_the_way { from.step.min(to) } else { start },
            };
            go_to(state, from.clone());
        }
        state.reader.at = index;
    }
    if to > from.step {
        state.run.session_mut().seek(to);
        state.playback.replay_story(&mut state.run, from.step);
    } else {
        state.pause();
    }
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
    state.hands_on.invited = invited_move(state);
}

/// The move that the last caption of the present step hands to the reader.
fn invited_move(state: &LabState) -> Option<InvitedMove> {
    let is_told = state.is_reading() || state.view_options.is_presenting;
    let place = is_told.then(|| Place::of(state))?;
    let is_last = place.next().is_none_or(|next| place.cues[next].step != state.run.step());
    (place.is_at_cue && is_last).then(|| state.run.session().invited_move())?
}

fn follow_run(state: &mut LabState) {
    let is_presenting = state.view_options.is_presenting;
    state.playback.hides_captions = false;
    if !state.reader.is_on && !is_presenting {
        return state.reader.first_branch.clear();
    }

    // A run that has left the story in any other way than by a what-if, as in a link, needs the lab's controls.
    if state.has_departed() && !is_presenting && !state.excursion.is_what_if() {
        state.open_in_lab();
    }
    if state.has_departed() || state.excursion.has_left() {
        return;
    }

    let LabState { reader, run, .. } = state;
    // A branch that is not part of the story tells its own.
    let (story, branch) = (run.session().story(&reader.first_branch), run.shown.branch());
    if reader.first_branch.is_empty() || story.iter().all(|it| it.branch != branch) {
        reader.first_branch = branch.to_string();
    }
    let (place, step) = (Place::of(state), state.run.step());
    let is_heading_there = state.playback.is_replaying() && !state.playback.is_touring();
    let is_kept = place
        .cues
        .get(state.reader.at)
        .is_some_and(|cue| cue.is_on_the_way && (cue.step == step || is_heading_there));
    let (is_story, at) =
        (!place.cues.is_empty(), if is_kept { state.reader.at } else { place.index_at(step) });
    (state.reader.is_on, state.reader.at) = (state.reader.is_on && is_story, at);
    state.playback.hides_captions = Place::of(state).hides_counts();
    announce(state);
}

/// Gives screen readers the author's words instead of the description of the step, which could answer a question.
fn announce(state: &mut LabState) {
    let place = Place::of(state);
    if place.is_at_cue {
        let (Words { headline, detail, .. }, (number, count)) =
            (Words::at(&place, state), place.count());
        state.playback.narration =
            format!("{}. {headline} {detail}", tr!("Stop {number} of {count}", number, count));
    }
}
