//! What the Teach page says about a lecture beyond its card. All of it is read from the lecture's text.

use quorarium_core::scenario::presets::Preset;

/// The pace of a lecturer who also points at the picture.
const WORDS_PER_MINUTE: usize = 120;

/// The time that the room gets to think about a question and to answer it.
const MINUTES_PER_QUESTION: usize = 1;

/// The words of the statements that have one of these keywords.
fn said(lecture: &Preset, keywords: &'static [&str]) -> impl Iterator<Item = &'static str> + use<> {
    let statements = lecture.text.lines().filter_map(|line| line.trim().split_once(' '));
    statements.filter(|(keyword, _)| keywords.contains(keyword)).map(|(_, words)| words)
}

/// The questions for the room.
pub fn questions(lecture: &Preset) -> Vec<&'static str> {
    said(lecture, &["question"]).collect()
}

/// The time that it takes to say the captions and the speaker notes and to ask the questions, to the nearest five minutes.
pub fn minutes(lecture: &Preset) -> usize {
    let spoken = said(lecture, &["note", "aside", "question", "reveal"]);
    let words = spoken.flat_map(str::split_whitespace).count();
    let minutes = words / WORDS_PER_MINUTE + questions(lecture).len() * MINUTES_PER_QUESTION;
    ((minutes + 2) / 5).max(1) * 5
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_core::scenario::presets::{LECTURE_CARDS, LECTURES};

    #[test]
    fn each_lecture_lists_its_questions_and_fills_about_15_minutes() {
        for (lecture, card) in LECTURES.iter().zip(LECTURE_CARDS) {
            let outline = (questions(lecture).len(), minutes(lecture));
            assert_eq!(outline, (card.questions, 15), "{}", card.title);
        }
    }
}
