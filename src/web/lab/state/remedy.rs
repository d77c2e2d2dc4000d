//! Performs a remedy as the reader's own actions, and plays on.

use super::LabState;
use super::inquiry::Help;
use crate::web::action::Panel;
use quorarium_core::explain::stall::Remedy;

impl LabState {
    /// Performs the remedy at an index of the Why panel, or else the one in the stall line.
    pub(crate) fn perform_remedy(&mut self, index: Option<usize>) {
        if self.help() < Help::Remedies {
            return;
        }

        self.refusal.clear();
        self.pause();
        let Some(remedy) = self.current_remedy(index) else {
            // The run has moved on since the button was drawn, so the panel shows what helps now.
            self.view_options.panel = None;
            return self.toggle_panel(Panel::Why);
        };

        // The remedy was tried at the step's own time, and the displayed clock may be ahead of that.
        self.playback.stop_at(&mut self.run);
        for statement in &remedy.statements {
            self.perform(statement);
            if !self.refusal.is_empty() {
                return;
            }
        }

        if self.view_options.asks_why() {
            self.close();
        }
        if self.playthrough.is_on_detour() && self.playthrough.undoable() > 0 {
            self.play_out()
        } else {
            self.playback.toggle(&mut self.run)
        }
    }

    /// The remedy that a button stands for, as found at the current step.
    fn current_remedy(&mut self, index: Option<usize>) -> Option<Remedy> {
        if let Some(index) = index {
            self.explain();
            return self.run.explained.why_not.as_ref()?.remedies.get(index).cloned();
        }

        let stall = self.run.stall_line.shown()?;
        let remedies = self.run.session().why_not(stall.subject)?.remedies;
        remedies.into_iter().find(|it| Some(it.label()) == stall.remedy)
    }
}
