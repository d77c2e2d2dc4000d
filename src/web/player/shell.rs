//! What lies over every page: the open sheet, a notice, and presenter mode.

use crate::web::action::Sheet;

/// The state of the shell, wherever it is stored.
pub struct Shell<'a> {
    pub sheet: &'a mut Option<Sheet>,
    /// The text in the Search sheet.
    pub search: &'a mut String,
    /// The result of the last action in the open sheet.
    pub outcome: &'a mut String,
    pub notice: &'a mut String,
    /// The reason why the last action was rejected, if the page shows that apart from the notice.
    pub refusal: Option<&'a mut String>,
    pub has_keys: &'a mut bool,
    pub is_presenting: &'a mut bool,
}

/// The player's own copy of that state.
#[derive(Default)]
pub(super) struct StoredShell {
    pub sheet: Option<Sheet>,
    pub search: String,
    pub outcome: String,
    pub notice: String,
    pub has_keys: bool,
    pub is_presenting: bool,
}

impl StoredShell {
    pub fn borrow(&mut self) -> Shell<'_> {
        let StoredShell { sheet, search, outcome, notice, has_keys, is_presenting } = self;
        Shell { sheet, search, outcome, notice, refusal: None, has_keys, is_presenting }
    }

    /// Copies what the player draws from a page that stores the state itself. Such a page draws its own notice.
    pub fn follow(&mut self, shell: &Shell) {
        (self.sheet, self.has_keys) = (*shell.sheet, *shell.has_keys);
        self.is_presenting = *shell.is_presenting;
        self.search.clone_from(shell.search);
        self.outcome.clone_from(shell.outcome);
    }
}
