//! The lab while it shows a recording, which the reader can step through but cannot change.

use super::LabState;
use crate::web::action::{Sheet, UiAction};
use quorarium_engine::translation::{lookup, msg, tr};

/// The reason why the lab offers no actions.
pub(crate) const READ_ONLY: &str =
    msg!("This recording is read-only, because its program is not running here.");

impl LabState {
    /// True if the run is a recording.
    pub(crate) fn is_recording(&self) -> bool {
        self.run.session().is_recording()
    }

    /// The reason why a recording does not allow this action, if it does not. The session itself rejects statements.
    pub(crate) fn refusal_by_recording(&self, action: &UiAction) -> Option<&'static str> {
        if !self.is_recording() {
            return None;
        }
        let is_over = self.run.session().next_due().is_none() && !self.playback.is_playing;
        match action {
            UiAction::StepBy(1) | UiAction::TogglePlay if is_over => {
                Some(tr!("The recording ends here."))
            }
            // The Story panel is open only if it shows another file, which has errors.
            UiAction::Command("story", _) if self.view_options.story.is_some() => None,
            UiAction::Command("story", _)
            | UiAction::Reset
            | UiAction::SetUp(_)
            | UiAction::OpenRequest(_)
            | UiAction::ChooseSide(_)
            | UiAction::Lie(_)
            | UiAction::Sheet(
                Sheet::Request | Sheet::Partition | Sheet::Settings | Sheet::Branches | Sheet::Code,
            ) => Some(lookup(READ_ONLY)),
            _ => None,
        }
    }
}
