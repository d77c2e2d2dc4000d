//! Holds back a scenario that has code until the reader has seen the code and agreed to run it.

use super::{LabState, ScenarioText};
use crate::web::action::Sheet;
use quorarium_core::link::Link;
use quorarium_core::session::opening::trust;

/// A scenario whose code has not been compiled, with all that is needed to open it.
pub(crate) struct Withheld {
    pub source: String,
    text: ScenarioText,
    link: Link,
    problems: Vec<String>,
}

impl LabState {
    /// Shows a scenario's code and returns true, unless the scenario can be opened at once. A local file needs no further
    /// click, because the reader has just chosen it.
    pub(super) fn withhold(
        &mut self,
        text: &ScenarioText,
        link: &Link,
        problems: &[String],
    ) -> bool {
        if let ScenarioText::File(_, words) = text {
            trust::grant_scenario(words);
        }
        let Some(source) = trust::withheld(text.words()) else { return false };
        let (text, link, problems) = (text.clone(), link.clone(), problems.to_vec());
        self.pause();
        self.sharing.withheld = Some(Withheld { source, text, link, problems });
        self.sharing.notice.clear();
        self.view_options.sheet = Some(Sheet::Code);
        // The address bar has to keep the link, so that a reload asks again.
        self.moment_is_addressed();
        true
    }

    pub(super) fn run_withheld(&mut self) {
        if let Some(Withheld { source, text, link, problems }) = self.sharing.withheld.take() {
            trust::grant(&source);
            self.open_text(&text, &link, problems);
        }
    }
}
