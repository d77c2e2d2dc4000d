//! Manages keyboard focus. The focus follows the selection, enters a sheet or panel that opens, and returns when it closes.

use crate::web::action::{Panel, Sheet, UiAction};
use crate::web::browser;
use crate::web::lab::state::LabState;
use crate::web::widgets::dialog::{follow_opener, follow_sheet};

/// The current focus and its pending moves. Controls and targets are stored as CSS selectors.
#[derive(Default)]
pub struct Focus {
    /// True if the reader last used a key rather than the pointer.
    pub follows_keys: bool,
    /// The control that opened the open sheet.
    sheet_from: Option<String>,
    /// The button that opened the field for a branch's new name.
    renaming_from: Option<String>,
    /// The target whose panel was opened with the keyboard.
    panel_from: Option<String>,
    /// Whether to focus the panel after the next render.
    enters_panel: bool,
    /// Whether to focus the selected target after the next render.
    has_moved: bool,
    /// The target that has the focus.
    held: Option<String>,
}

/// The elements that can take the focus when a panel opens, in order of preference.
const IN_PANEL: &[&str] = &[".bubble button", ".panel .common .act", ".panel button"];

impl Focus {
    /// Records how the focus should move as a result of an action.
    pub fn follow(&mut self, action: &UiAction) {
        self.has_moved |= matches!(
            action,
            UiAction::MoveSelection(_) | UiAction::MoveSelectionDown(_) | UiAction::Letter('l')
        );
        // Only keys move the focus into the panel. A click leaves the focus where it is.
        self.enters_panel |= self.follows_keys
            && matches!(
                action,
                UiAction::Open(_) | UiAction::OpenSelected | UiAction::Panel(Panel::Target)
            );
        // The request form's field gets the focus again after a submit, so that typing replaces its text.
        if browser::find(".sheet.request input:focus").is_some() {
            self.sheet_from = None;
        }
    }

    /// Applies the pending focus moves. Called after each render.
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
        // An embed that asks for consent as it loads must not take the focus from the page around it.
        let is_unasked = state.sharing.is_embedded && state.sharing.withheld.is_some();
        let sheet = options.sheet.filter(|sheet| !(is_unasked && *sheet == Sheet::Code));
        self.sheet_from = follow_sheet(sheet, self.sheet_from.take());
        self.stay_on_stage(had_sheet && options.sheet.is_none() && browser::has_lost_focus());

        let renaming = state.sharing.branches.renaming;
        let pen = renaming.map(|branch| format!("[data-do$=\"renaming {branch}\"]"));
        self.renaming_from =
            follow_opener(pen, self.renaming_from.take(), &[".sheet .lines input"]);

        let panel = match options.panel.is_some() || state.bubble().is_some() {
            // The focus stays put if the pointer opened the panel or selected another target.
            true if !self.enters_panel => return,
            true => options.selected.map(|target| format!("[data-key=\"{target}\"]")),
            false => None,
        };
        let before = self.panel_from.take().filter(|_| !self.enters_panel);
        let has_closed = before.is_some() && panel.is_none();
        self.panel_from = follow_opener(panel.clone(), before, IN_PANEL);
        self.stay_on_stage(has_closed && browser::has_lost_focus());
        self.enters_panel = self.panel_from != panel;
    }

    /// Keeps the focus on the stage if the focused target disappears, for example when a message is delivered.
    fn stay_on_stage(&mut self, is_lost: bool) {
        if is_lost {
            browser::focus(".stage [tabindex=\"0\"]");
        }
        self.held = browser::held().map(|key| format!("[data-key=\"{key}\"]"));
    }
}
