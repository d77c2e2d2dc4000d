//! The reader's progress, and the part that they had open last, in the browser's storage.

use super::fleet::PartOf;
use crate::web::browser::files;
use crate::web::player::page::{Keeper, Page};
use quorarium_core::lesson::course::lessons;
use quorarium_core::lesson::progress::last_part::LastPart;
use quorarium_core::link::Query;
use quorarium_core::link::lesson_source::{LessonSource, RESUME};
use std::cell::RefCell;
use std::rc::Rc;

pub use crate::web::storage::progress::{load_progress, load_record, save_progress, update_record};

/// The name under which the built-in course's last part is stored. Another course adds its folder.
const LAST_PART: &str = "quorarium-last-part";

fn name_of_last_part(course: &LessonSource) -> String {
    match course {
        LessonSource::InCourse(folder, _) => format!("{LAST_PART}:{folder}"),
        _ => LAST_PART.to_string(),
    }
}

/// The part that the reader had open last in a course. `course` is any lesson of it.
pub fn load_last_part(course: &LessonSource) -> Option<LastPart> {
    LastPart::read(&files::stored(&name_of_last_part(course)))
}

/// Makes a page store its part as the last one of its course. A lesson that no list has is not stored.
pub fn remembering(mut page: Page, (lesson, source, part): &PartOf, query: &str) -> Page {
    let id = match source {
        LessonSource::Ours(id) if lessons().any(|it| it.id == id) => id,
        LessonSource::InCourse(..) => &lesson.id,
        _ => return page,
    };

    let path = page.path.as_ref().map(|it| it.id.clone());
    let saved = LastPart { lesson: id.clone(), part: *part, path, work: String::new() };
    let resumes = Query::parse(query).get(RESUME).is_some();
    page.keeper = Some(Rc::new(OpenPart { course: source.clone(), saved: saved.into(), resumes }));
    page
}

/// The part that a page shows.
struct OpenPart {
    course: LessonSource,
    /// The record as this page saved it last.
    saved: RefCell<LastPart>,
    /// True if the reader has come by way of Continue.
    resumes: bool,
}

impl OpenPart {
    /// The stored record, unless the reader has opened another part since.
    fn stored(&self) -> Option<LastPart> {
        load_last_part(&self.course).filter(|it| it.is_same_part(&self.saved.borrow()))
    }
}

impl Keeper for OpenPart {
    fn earlier_work(&self) -> Option<String> {
        self.stored().filter(|_| self.resumes).map(|it| it.work)
    }

    fn save(&self, work: &str, is_active: bool) {
        // Closing a tab must not undo what the reader has done in another one.
        let has_news = self.saved.borrow().work != work;
        if is_active || (has_news && self.stored().is_some()) {
            self.saved.borrow_mut().work = work.to_string();
            files::store(&name_of_last_part(&self.course), &self.saved.borrow().to_string());
        }
    }
}
