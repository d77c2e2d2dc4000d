//! The reader's progress in the lessons and the challenges.

use crate::web::browser::files;
use quorarium_core::lesson::progress::Progress;
use std::cell::RefCell;

/// The name under which the progress is stored.
const KEPT: &str = "quorarium-progress";

thread_local! {
    /// Progress is also kept in memory, because an embed has no storage but still moves from part to part.
    static OF_THIS_VISIT: RefCell<Progress> = RefCell::default();
}

/// Loads the progress in all lessons that this browser has recorded.
pub fn load_progress() -> Progress {
    let mut all: Progress = files::stored(KEPT).parse().unwrap_or_default();
    OF_THIS_VISIT.with_borrow(|done| all.merge(done));
    all
}

/// Stores the progress.
pub fn save_progress(progress: &Progress) {
    // The stored progress is merged in, because another tab may have added to it.
    let mut all = load_progress();
    all.merge(progress);
    files::store(KEPT, &all.to_string());
    OF_THIS_VISIT.set(all);
}
