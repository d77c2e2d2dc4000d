//! What an action does to a replay, which shows an earlier step than the last one that is recorded.
//!
//! An action applies to the step on the screen. Only a request to go on skips to the replay's end.

use super::LabState;
use crate::web::action::{Sheet, UiAction};

impl LabState {
    /// Ends the replay if the action needs that. Returns false if nothing else is left for the action to do.
    pub(super) fn interrupt_replay(&mut self, action: &UiAction) -> bool {
        let (run, playback, options) = (&mut self.run, &mut self.playback, &self.view_options);
        // The bars of embeds and slides show Play during a replay, so there the action must play.
        let has_pause_button = options.can_present && !options.is_presenting;

        match action {
            UiAction::StepBy(1) if !playback.is_replay_paused() => {
                return !playback.end_replay(run);
            }
            UiAction::End => playback.skip_to_end(run),
            UiAction::TogglePlay if has_pause_button || playback.is_touring() => {}
            UiAction::Close if options.panel.is_some() || options.sheet.is_some() => {}
            UiAction::Headline(true) | UiAction::TogglePlay | UiAction::Close => {
                playback.end_replay(run);
            }
            UiAction::Command("present", _) => playback.skip_to_end(run),
            _ if refers_to_step(action) => playback.leave_replay(run),
            _ => {}
        }
        true
    }
}

/// True if an action starts from the current step, or shows something that only holds at that step.
fn refers_to_step(action: &UiAction) -> bool {
    match action {
        UiAction::Sheet(sheet) => sheet.needs_address() || *sheet == Sheet::Messages,
        _ => matches!(
            action,
            UiAction::StepBy(_)
                | UiAction::Seek(_)
                | UiAction::Headline(_)
                | UiAction::Skip
                | UiAction::Statement(_)
                | UiAction::Lie(_)
                | UiAction::Command("story", _)
                | UiAction::Command("explore", _)
        ),
    }
}

#[cfg(test)]
mod tests;
