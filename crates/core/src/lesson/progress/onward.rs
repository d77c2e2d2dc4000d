//! Decides where Continue leads: back to the reader's last part, or on to the next lesson.

use super::Progress;
use super::last_part::LastPart;
use crate::lesson::course::Listed;
use crate::lesson::path::LearningPath;
use crate::link::lesson_source::{LessonSource, along, resuming};

/// The part that a reader goes on with.
#[derive(Clone, Copy, Debug)]
pub struct Onward<'a> {
    /// Its lesson.
    pub lesson: &'a Listed,
    /// The zero-based part. A review question comes after the lesson's own parts.
    pub part: usize,
    /// The path that the reader stays on.
    pub path: Option<&'a LearningPath>,
    /// True if the reader has left this part, and gets it back as it was.
    pub is_resumed: bool,
}

impl<'a> Onward<'a> {
    /// Where a reader goes on in a course. It is `None` before the first lesson and after the last.
    pub fn in_course(
        lessons: &'a [Listed],
        paths: &'a [LearningPath],
        progress: &Progress,
        last: Option<&LastPart>,
    ) -> Option<Onward<'a>> {
        let find = |id: &str| lessons.iter().find(|it| it.id == id);
        let after = |lesson: &Listed, path: Option<&'a LearningPath>| {
            let on_path =
                path.and_then(|it| Onward::first(following(&it.lessons, lesson), path, progress));
            let in_course = || Onward::first(following(lessons, lesson), None, progress);
            on_path.or_else(in_course).or_else(|| Onward::first(lessons, None, progress))
        };

        // Earlier releases and progress codes have only the completed parts.
        let Some((last, lesson)) = last.and_then(|it| Some((it, find(&it.lesson)?))) else {
            let lesson = progress.begun().rev().find_map(find)?;
            return match progress.has(&lesson.id, lesson.parts.saturating_sub(1)) {
                true => after(lesson, None),
                false => Some(Onward::at(lesson, None, progress)),
            };
        };

        let is_followed = |path: &&LearningPath| {
            last.path.as_ref() == Some(&path.id) && path.lessons.iter().any(|it| it.id == lesson.id)
        };
        let path = paths.iter().find(is_followed);
        match last.part + 1 == lesson.parts && progress.has(&lesson.id, last.part) {
            true => after(lesson, path),
            false => Some(Onward { lesson, part: last.part, path, is_resumed: true }),
        }
    }

    /// Where a reader goes on in a path. One who was last seen elsewhere starts with its first open lesson.
    pub fn on_path(
        path: &'a LearningPath,
        progress: &Progress,
        last: Option<&LastPart>,
    ) -> Option<Onward<'a>> {
        let onward = match last.filter(|it| it.path.as_ref() == Some(&path.id)) {
            Some(last) => Onward::in_course(&path.lessons, &[], progress, Some(last)),
            None => None,
        };
        let onward = onward.or_else(|| Onward::first(&path.lessons, None, progress))?;

        Some(Onward { path: Some(path), ..onward })
    }

    /// The first part of a lesson that the reader has not completed, or else its start.
    pub fn at(
        lesson: &'a Listed,
        path: Option<&'a LearningPath>,
        progress: &Progress,
    ) -> Onward<'a> {
        let part = (0..lesson.parts).find(|part| !progress.has(&lesson.id, *part));
        Onward { lesson, part: part.unwrap_or_default(), path, is_resumed: false }
    }

    /// The first of these lessons that the reader has not completed.
    pub fn first(
        lessons: &'a [Listed],
        path: Option<&'a LearningPath>,
        progress: &Progress,
    ) -> Option<Onward<'a>> {
        let lesson = lessons.iter().find(|it| !progress.has_completed(it))?;
        Some(Onward::at(lesson, path, progress))
    }

    /// Its address. `course` is any lesson of its course.
    pub fn address(&self, course: &LessonSource) -> String {
        let path = self.path.map(|it| &*it.id);
        match course.sibling(&self.lesson.id) {
            Some(source) if self.is_resumed => resuming(along(source.address(self.part), path)),
            Some(source) if self.part > 0 => along(source.address(self.part), path),
            // The lesson's own address begins with its review questions.
            _ => along(course.in_course(Some(&self.lesson.id)), path),
        }
    }
}

/// The lessons of a list that come after this one.
fn following<'a>(all: &'a [Listed], lesson: &Listed) -> &'a [Listed] {
    all.iter().position(|it| it.id == lesson.id).map_or(&[], |at| &all[at + 1..])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::course::{lessons, listed};

    const OURS: LessonSource = LessonSource::Ours(String::new());
    const RAFT: &str = "raft-in-45-minutes";

    /// The progress of a reader who has completed these lessons in this order, and then the parts of a code.
    fn progress(completed: &[&str], code: &str) -> Progress {
        let mut progress = Progress::default();
        for id in completed {
            for part in 0..parts(id) {
                progress.add(id, part);
            }
        }
        progress.merge(&code.parse().unwrap());
        progress
    }

    fn parts(id: &str) -> usize {
        lessons().find(|it| it.id == id).unwrap().parts.into()
    }

    fn left(id: &str, number: usize, path: &str) -> Option<LastPart> {
        LastPart::read(&format!("1~{id}~{number}~{path}\n"))
    }

    fn finished(id: &str, path: &str) -> Option<LastPart> {
        left(id, parts(id), path)
    }

    fn address(progress: &Progress, last: Option<LastPart>) -> String {
        let (lessons, paths) = (listed(), LearningPath::built_in());
        let onward = Onward::in_course(&lessons, &paths, progress, last.as_ref());
        onward.map(|it| it.address(&OURS)).unwrap_or_default()
    }

    #[test]
    fn a_reader_returns_to_the_last_part_on_its_path() {
        let done = progress(&["raft-overview"], "1~raft-roles.1");
        assert_eq!(
            address(&done, left("raft-roles", 2, RAFT)),
            "#/learn/raft-roles/2?path=raft-in-45-minutes&resume=1"
        );
        assert_eq!(
            address(&done, left("raft-overview", 2, "")),
            "#/learn/raft-overview/2?resume=1"
        );
        assert_eq!(address(&done, left("flp", 1, RAFT)), "#/learn/flp/1?resume=1");
        assert_eq!(address(&done, left("flp", 1, "removed")), "#/learn/flp/1?resume=1");
    }

    #[test]
    fn a_finished_lesson_leads_to_the_next_open_one_of_the_path_or_else_of_the_course() {
        let done = progress(&["paxos-overview", "quorums", "raft-who-may-lead"], "1~raft-roles.1");
        assert_eq!(
            address(&done, finished("paxos-overview", "one-evening")),
            "#/learn/safety-liveness?path=one-evening"
        );
        assert_eq!(address(&done, finished("paxos-overview", "")), "#/learn/paxos-two-phases");
        assert_eq!(address(&done, finished("raft-who-may-lead", RAFT)), "#/learn/raft-figure-8");

        let last = lessons().last().unwrap().id;
        assert_eq!(address(&progress(&[last], "1"), finished(last, "")), "#/learn/why-agree");
    }

    #[test]
    fn progress_without_a_last_part_leads_to_the_lesson_that_was_begun_last() {
        assert_eq!(address(&progress(&["raft-overview"], "1"), None), "#/learn/raft-roles");

        let done = progress(&["raft-overview"], "1~flp.1.2~of-another-course.1");
        assert_eq!(address(&done, None), "#/learn/flp/3");
        assert_eq!(address(&done, left("removed", 1, "")), "#/learn/flp/3");
    }

    #[test]
    fn nothing_is_offered_before_the_first_lesson_or_after_the_last() {
        let all: Vec<&str> = lessons().map(|it| it.id).collect();
        assert_eq!(address(&Progress::default(), None), "");
        assert_eq!(address(&progress(&all, "1"), finished("flp", "")), "");
    }

    #[test]
    fn a_path_resumes_only_a_reader_who_was_on_it() {
        let paths = LearningPath::built_in();
        let evening = paths.iter().find(|it| it.id == "one-evening").unwrap();
        let done = progress(&["raft-overview"], "1");
        let address = |last: Option<LastPart>| {
            Onward::on_path(evening, &done, last.as_ref()).unwrap().address(&OURS)
        };

        assert_eq!(address(left("raft-roles", 2, RAFT)), "#/learn/paxos-overview?path=one-evening");
        assert_eq!(
            address(left("raft-roles", 2, "one-evening")),
            "#/learn/raft-roles/2?path=one-evening&resume=1"
        );
    }
}
