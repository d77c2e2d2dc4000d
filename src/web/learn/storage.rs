//! The reader's progress, and the part that they had open last and their work in each part, in the browser's storage.

use super::multi_raft::PartOf;
use crate::web::browser::files;
use crate::web::player::page::{Keeper, Page};
use crate::web::storage::saved::Entry;
use crate::web::storage::{progress, saved_work};
use quorarium_core::lesson::course::lessons;
use quorarium_core::lesson::progress::last_part::LastPart;
use quorarium_core::link::Query;
use quorarium_core::link::lesson_source::{LessonSource, RESUME};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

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

/// Makes a page keep the reader's work in its part.
pub fn remembering(mut page: Page, (lesson, source, part): &PartOf, query: &str) -> Page {
    move_work_out_of_last_part(source);

    let path = page.path.as_ref().map(|path| path.id.clone());
    let place = LastPart { lesson: lesson.id.clone(), part: *part, path, work: String::new() };
    let earlier = saved_work().of_part(&name_of_work(source, &place));
    page.keeper = Some(Rc::new(OpenPart {
        course: source.clone(),
        is_claimed: Query::parse(query).get(RESUME).is_some().into(),
        saved: RefCell::default(),
        place,
        earlier: RefCell::new(earlier),
    }));
    page
}

fn name_of_work(course: &LessonSource, LastPart { lesson, part, .. }: &LastPart) -> String {
    format!("{}/{lesson}/{}", progress::address(course), part + 1)
}

/// Earlier releases kept the work in the record of the last part, which the next part replaces.
fn move_work_out_of_last_part(course: &LessonSource) {
    let has_record = !matches!(course, LessonSource::File(_));
    let Some(mut last) = load_last_part(course).filter(|last| has_record && !last.work.is_empty())
    else {
        return;
    };

    let work = std::mem::take(&mut last.work);
    files::store(&name_of_last_part(course), &last.to_string());
    saved_work().save_for_part(&name_of_work(course, &last), &work);
}

/// The part that a page shows.
struct OpenPart {
    course: LessonSource,
    place: LastPart,
    /// The work that the part had when it was opened.
    earlier: RefCell<Option<Entry>>,
    is_claimed: Cell<bool>,
    /// The work as this page saved it last.
    saved: RefCell<String>,
}

impl OpenPart {
    /// True if a list has the lesson, so that Continue can lead to it.
    fn is_listed(&self) -> bool {
        match &self.course {
            LessonSource::Ours(id) => lessons().any(|lesson| lesson.id == id),
            LessonSource::InCourse(..) => true,
            LessonSource::File(_) => false,
        }
    }
}

impl Keeper for OpenPart {
    fn claim(&self) {
        self.is_claimed.set(true);
    }

    fn supersede(&self) {
        // A run that comes back from the lab has work before the page resumes, and the earlier work must not replace it.
        if !self.is_claimed.replace(true) {
            self.earlier.take();
        }
    }

    fn unclaimed_age(&self) -> Option<u64> {
        let time = self.earlier.borrow().as_ref().filter(|_| !self.is_claimed.get())?.time;
        Some(saved_work().now.saturating_sub(time))
    }

    fn earlier_work(&self) -> Option<String> {
        Some(self.earlier.borrow().as_ref().filter(|_| self.is_claimed.get())?.text.clone())
    }

    fn save(&self, work: &str, is_active: bool) {
        // Closing a tab must not undo what the reader has done in another one.
        let has_news = *self.saved.borrow() != work;
        if !self.is_claimed.get() || !(is_active || has_news) {
            return;
        }

        self.saved.replace(work.to_string());
        saved_work().save_for_part(&name_of_work(&self.course, &self.place), work);
        if self.is_listed() {
            files::store(&name_of_last_part(&self.course), &self.place.to_string());
        }
    }
}
