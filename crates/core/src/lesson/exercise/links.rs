//! The addresses of links to exercises, and of links from exercises to lessons.

use crate::lesson::Lesson;
use crate::lesson::course::lessons;
use crate::link::Query;
use crate::link::lesson_source::LessonSource;
use crate::tools::exercise::catalog::find_exercise_lesson;

/// The address of `write:NAME` in a lesson that came from `source`. The name is `ID` or `ID/PART`.
pub fn exercise_address(name: &str, lesson: &Lesson, source: &LessonSource) -> String {
    let id = name.split('/').next().unwrap_or(name);
    let file = match source {
        LessonSource::Ours(_) => None,
        _ if id == lesson.id => Some(source.file()),
        _ if find_exercise_lesson(id).is_some() => None,
        _ => Some(beside(source, id)),
    };
    let mut query = Query::parse("");
    file.iter().for_each(|file| query.push("file", file));
    query.address(&format!("#/write/{name}"))
}

/// The address of `lesson:ID` in an exercise, which may link to the built-in course wherever its own lesson came from.
pub fn lesson_address(id: &str, source: &LessonSource) -> String {
    match source {
        _ if lessons().any(|it| it.id == id) => format!("#/learn/{id}"),
        LessonSource::File(_) => LessonSource::File(beside(source, id)).address(0),
        _ => source.in_course(Some(id)),
    }
}

/// The file of another lesson that was compiled into the same folder.
fn beside(source: &LessonSource, id: &str) -> String {
    let file = source.file();
    let folder = file.rfind('/').map_or("", |slash| &file[..=slash]);
    format!("{folder}{}", Lesson::file_name(id, None))
}
