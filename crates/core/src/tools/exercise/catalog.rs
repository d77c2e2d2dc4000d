//! The built-in lessons of exercises, which menus and the search list without fetching them.

/// A built-in lesson whose parts are exercises.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExerciseLesson {
    /// Its name in links.
    pub id: &'static str,
    pub title: &'static str,
    /// Its description.
    pub about: &'static str,
    /// The title of each part.
    pub parts: &'static [&'static str],
}

impl ExerciseLesson {
    /// The address of its compiled file.
    pub fn file(&self) -> String {
        format!("./exercises/{}.lesson", self.id)
    }
}

/// The lessons, in the order in which a learner takes them.
pub static EXERCISE_LESSONS: &[ExerciseLesson] =
    include!(concat!(env!("OUT_DIR"), "/lists/exercise_lessons.rs"));

/// The name and the text of each lesson and each script in `content/exercises/`, for a command line that has no such folder.
#[cfg(not(target_arch = "wasm32"))]
pub static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/exercise_files.rs"));

pub fn find_exercise_lesson(id: &str) -> Option<&'static ExerciseLesson> {
    EXERCISE_LESSONS.iter().find(|lesson| lesson.id == id)
}
