//! Lists the challenges, so that the page can link to them without downloading their lessons.

use super::Lesson;

/// The folder of their lessons, below that of the course.
pub const FOLDER: &str = "challenges";

/// The statics that describe the parts of these lessons.
pub fn list(lessons: &[Lesson]) -> String {
    let mut challenges = String::new();
    for lesson in lessons {
        let texts = lesson.text.split("\n## ").skip(1);
        for ((part, title), text) in (1..).zip(&lesson.parts).zip(texts) {
            let taught_in = text.rsplit_once("(lesson:").and_then(|(_, link)| link.split_once(')'));
            let taught_in = taught_in.map_or("", |(id, _)| id);
            let rule_off = text.lines().find_map(|line| line.strip_prefix("rule off "));
            challenges += &format!(
                "Challenge {{ lesson: {:?}, protocol: {:?}, part: {part}, title: {title:?}, \
                 taught_in: {taught_in:?}, rule_off: {rule_off:?} }},",
                lesson.id,
                protocol(lesson)
            );
        }
    }

    let protocols = Vec::from_iter(lessons.iter().map(protocol));
    format!(
        "/// All challenges, in the order in which each lab lists them.\n\
         pub static CHALLENGES: &[Challenge] = &[{challenges}];\n\
         /// The protocols that have challenges. A lab's first download has only this short list.\n\
         pub static WITH_CHALLENGES: &[&str] = &{protocols:?};\n"
    )
}

/// The protocol that a lesson's id names, as in `raft-challenges`.
fn protocol(lesson: &Lesson) -> &str {
    lesson.id.trim_end_matches("-challenges")
}
