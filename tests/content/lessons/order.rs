//! What a lesson takes over from those before it: what was explained on the screen, and questions to recall.

use super::file;
use quorarium_core::lesson::collection::{Collection, assemble};
use quorarium_core::scenario::picture_parts::PicturePart;

/// A lesson of two parts; the second shows something for the first time.
fn lesson(id: &str, shows: &str) -> String {
    format!(
        "+++\nformat = 1\nid = \"{id}\"\ntitle = \"About {id}\"\nminutes = 1\n+++\n\
         ## Before\n```scenario\ncluster raft 3\n```\nA sentence.\n\
         ## After\n```shows\n{shows} = \"It means something.\"\n```\n"
    )
}

/// A question about each of these lessons.
fn recall(about: &[&str]) -> String {
    let question = |id: &&str| {
        format!(
            "## {id}\n```scenario\ncluster raft 3\n```\n```predict\nask = \"Who leads?\"\n\
             choices = [\"Nobody\", \"Somebody\"]\nanswer = [\"leader = none\", \"leader != none\"]\n\
             why = [\"So it is.\", \"Not yet.\"]\n```\n"
        )
    };
    let questions: String = about.iter().map(question).collect();
    format!("+++\nformat = 1\nid = \"recall\"\ntitle = \"Recall\"\nminutes = 1\n+++\n{questions}")
}

fn course(about: &[&str]) -> Collection {
    let texts = [
        ("course/1/01-one.md", lesson("one", "terms")),
        ("course/1/02-two.md", lesson("two", "count")),
        ("course/2/01-three.md", lesson("three", "terms")),
        ("course/recall.md", recall(about)),
    ];
    assemble(&texts.each_ref().map(|(path, text)| file((path, text))))
}

#[test]
fn what_a_later_part_explains_is_hidden_before() {
    let made = course(&["one", "one", "two"]);
    assert_eq!(made.wrong, []);
    let hides =
        |lesson: usize, part: usize| made.lessons[lesson].1.lesson.parts[part].hides.clone();
    assert_eq!(hides(0, 0), [PicturePart::Terms, PicturePart::Count, PicturePart::Terms]);
    assert_eq!([hides(0, 1), hides(1, 0)], [[PicturePart::Count], [PicturePart::Count]]);
    assert!([hides(1, 1), hides(2, 0), hides(2, 1)].iter().all(Vec::is_empty));
}

#[test]
fn a_lesson_begins_with_two_questions_from_lessons_that_the_reader_knows() {
    let made = course(&["one", "one", "two"]);
    let [_, (_, two), (_, three)] = &made.lessons[..] else { panic!("three lessons") };
    assert_eq!(
        (&two.lesson.recalls[..], &three.lesson.recalls[..]),
        (&["one".to_string(), "one".to_string()][..], &["two".to_string(), "one".to_string()][..])
    );
    let titles: Vec<&str> = three.lesson.parts.iter().map(|part| &*part.title).collect();
    assert_eq!(titles, ["Before", "After", "About two", "About one"]);
    assert_eq!(three.lesson.order(|_| true), [2, 3, 0, 1]);
    assert_eq!(three.lesson.order(|known| known == "one"), [3, 0, 1]);
    assert_eq!(three.lesson.order(|_| false), [0, 1]);
    assert_eq!((three.lesson.recalled_in(2), three.lesson.recalled_in(0)), (Some("two"), None));
}

#[test]
fn a_question_that_is_missing_or_about_nothing_is_found() {
    let says = |about: &[&str]| {
        course(about).wrong.into_iter().map(|(_, it)| it.message).collect::<Vec<_>>()
    };
    assert_eq!(says(&["one", "two"]), ["there are too few review questions for lesson \"one\""]);
    let wrong = says(&["one", "one", "two", "tow"]);
    assert!(wrong.len() == 1 && wrong[0].ends_with("did you mean \"two\"?"), "{wrong:?}");
}
