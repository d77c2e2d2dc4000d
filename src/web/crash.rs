//! Handles panics. The last good step stays on the screen, with a report that the reader can copy.
//!
//! A panic can happen while the session and Yew's state are borrowed, so this module uses neither. The facts for the report
//! are recorded in advance, and the banner is added directly to the DOM.

#[cfg(target_arch = "wasm32")]
pub mod banner;

use std::cell::{Cell, RefCell};

/// The context of a panic, for its report.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Notes {
    /// The scenario that replays the history up to the reader's last action.
    pub scenario: String,
    /// The action that was being carried out, if it is not yet in the scenario.
    pub action: String,
}

thread_local! {
    static NOTES: RefCell<Notes> = RefCell::default();
    static STEP: Cell<u64> = const { Cell::new(0) };
    static HAS_PANICKED: Cell<bool> = const { Cell::new(false) };
}

/// Records the run so far and the action that is about to be applied.
pub fn note(notes: Notes) {
    NOTES.with(|kept| {
        if let Ok(mut kept) = kept.try_borrow_mut() {
            *kept = notes;
        }
    });
}

/// Notes the step that is about to be computed.
pub(crate) fn note_step(step: u64) {
    STEP.with(|kept| kept.set(step));
}

/// True if the program has panicked; its values must not be used any more.
pub(crate) fn has_panicked() -> bool {
    HAS_PANICKED.with(Cell::get)
}

/// Records a panic, and returns true if it is the first. The program's state must not be used afterward.
pub(crate) fn first_panic() -> bool {
    !HAS_PANICKED.with(|flag| flag.replace(true))
}

/// The report of a panic, and the step that could not be computed.
pub(crate) fn report_now(message: &str) -> (String, u64) {
    let notes = NOTES.with(|kept| kept.try_borrow().map(|kept| kept.clone()));
    let step = STEP.with(Cell::get);
    (report(&notes.unwrap_or_default(), step, message), step)
}

/// The report that a reader can send us.
pub fn report(notes: &Notes, step: u64, message: &str) -> String {
    let version = env!("CARGO_PKG_VERSION");
    let action = match notes.action.as_str() {
        "" => String::new(),
        action => format!("# then: {action}\n"),
    };
    let (scenario, section) = quorarium_core::scenario::section::split(&notes.scenario);
    let (lines, scenario) = (message.replace('\n', "\n# "), scenario.trim_end());
    format!(
        "# quorarium {version}: internal error at step {step}\n# {lines}\n\n{scenario}\n\
         {action}# then run to step {step}\n{section}"
    )
}
