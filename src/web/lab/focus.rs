//! The keyboard's focus: with a target that it moved to, into what opened, and back to the control that opened it.

use super::state::LabState;
use crate::web::action::UiAction;
use crate::web::browser;
use crate::web::widgets::sheet::{follow_opener, follow_sheet};

/// Where the focus is and where it goes next; controls and targets are given as selectors.
#[derive(Default)]
pub struct Focus {
    /// The control that opened the open sheet.
    sheet_from: Option<String>,
    /// The target that the keyboard opened the panel of.
    panel_from: Option<String>,
    /// The focus goes into the panel once it is drawn.
    enters_panel: bool,
    /// The focus goes to the selected target once it is drawn.
    has_moved: bool,
    /// The target that has the focus.
    held: Option<String>,
}

/// The elements that can take the focus when a panel opens, in order of preference.
const IN_PANEL: &[&str] = &[".panel .act", ".panel button"];

impl Focus {
    /// A key does this: the focus may go with the selection.
    pub fn follow_key(&mut self, action: &UiAction) {
        self.has_moved |= matches!(
            action,
            UiAction::MoveSelection(_) | UiAction::MoveSelectionDown(_) | UiAction::Letter('l')
        );
        // A press with the pointer leaves the focus where it is.
        self.enters_panel |= matches!(action, UiAction::Open(_) | UiAction::OpenSelected);
    }

    /// After a form was sent its field is focused anew, so that typing replaces the text in it.
    pub fn ask_anew(&mut self) {
        if browser::find(".sheet.request input:focus").is_some() {
            self.sheet_from = None;
        }
    }

    /// Moves the focus to where it belongs, now that all is drawn.
    pub fn lead(&mut self, state: &LabState) {
        let options = &state.view_options;
        if std::mem::take(&mut self.has_moved)
            && let Some(target) = options.selected
        {
            browser::focus(&format!("[data-key=\"{target}\"]"));
        }
        let is_gone = |held: &String| browser::find(held).is_none();
        self.stay_on_stage(self.held.as_ref().is_some_and(is_gone) && browser::has_lost_focus());
        let had_sheet = self.sheet_from.is_some();
        self.sheet_from = follow_sheet(options.sheet, self.sheet_from.take());
        self.stay_on_stage(had_sheet && options.sheet.is_none() && browser::has_lost_focus());
        let panel = match options.panel {
            // A pointer that opens it, or goes on to another target, moves no focus.
            Some(_) if !self.enters_panel => return,
            Some(_) => options.selected.map(|target| format!("[data-key=\"{target}\"]")),
            None => None,
        };
        let before = self.panel_from.take().filter(|_| !self.enters_panel);
        let has_closed = before.is_some() && panel.is_none();
        self.panel_from = follow_opener(panel.clone(), before, IN_PANEL);
        self.stay_on_stage(has_closed && browser::has_lost_focus());
        self.enters_panel = self.panel_from != panel;
    }

    /// Keeps the focus on the stage if the target that had it is gone, as a message that arrived.
    fn stay_on_stage(&mut self, is_lost: bool) {
        if is_lost {
            browser::focus(".stage [tabindex=\"0\"]");
        }
        self.held = browser::held().map(|key| format!("[data-key=\"{key}\"]"));
    }
}
