//! The reader's progress in the lessons and the challenges.

use crate::web::browser::files;
use quorarium_core::lesson::progress::Progress;
use quorarium_core::lesson::progress::record::Record;
use quorarium_core::link::lesson_source::LessonSource;
use std::cell::RefCell;

/// The name under which the progress is stored.
const KEPT: &str = "quorarium-progress";

thread_local! {
    /// Progress is also kept in memory, because an embed has no storage but still moves from part to part.
    static OF_THIS_VISIT: RefCell<Record> = RefCell::default();
}

/// Loads the progress in all courses that this browser has recorded.
pub fn load_record() -> Record {
    let mut all: Record = files::stored(KEPT).parse().unwrap_or_default();
    OF_THIS_VISIT.with_borrow(|done| all.merge(done));
    all
}

/// Changes the stored record, which another tab may have added to.
pub fn update_record(change: impl FnOnce(&mut Record)) {
    let mut all = load_record();
    change(&mut all);
    files::store(KEPT, &all.to_string());
    OF_THIS_VISIT.set(all);
}

/// Loads the progress in the course that a lesson belongs to.
pub fn load_progress(course: &LessonSource) -> Progress {
    load_record().of(&address(course))
}

pub fn save_progress(course: &LessonSource, progress: &Progress) {
    update_record(|all| all.add(&address(course), progress));
}

/// A lesson that is opened as a file is a course of its own.
pub fn address(course: &LessonSource) -> String {
    match course {
        LessonSource::Ours(_) => String::new(),
        LessonSource::InCourse(address, _) | LessonSource::File(address) => files::place(address),
    }
}
