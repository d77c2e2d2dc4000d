//! The reader's progress in the browser's storage.

use crate::lesson::progress::Progress;
use crate::web::browser::files;
use std::cell::RefCell;

/// The name under which the progress is stored.
const KEPT: &str = "quorarium-progress";

thread_local! {
    /// An embed stores nothing, and still goes from part to part.
    static OF_THIS_VISIT: RefCell<Progress> = RefCell::default();
}

/// The progress in all lessons, as far as this browser has it.
pub fn load_progress() -> Progress {
    let mut all: Progress = files::stored(KEPT).parse().unwrap_or_default();
    OF_THIS_VISIT.with_borrow(|done| all.merge(done));
    all
}

/// Stores the progress.
pub fn save_progress(progress: &Progress) {
    // Another tab may have gone on meanwhile.
    let mut all = load_progress();
    all.merge(progress);
    files::store(KEPT, &all.to_string());
    OF_THIS_VISIT.set(all);
}
