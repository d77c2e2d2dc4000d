//! The lessons with captions move, let their reader act, keep one notation, and ask questions that cannot be guessed.

use super::COURSE;
use super::wording::texts;
use quorarium_core::lesson::check::{Answer, Guesses, LoneVerdicts, Overlaps, check};
use quorarium_core::lesson::course::{Overview, is_core};
use quorarium_core::lesson::passage::{Kind, Passage};
use quorarium_core::lesson::player::{LessonPlayer, Outcome, Question, ShownBlock};
use quorarium_core::lesson::prose::plain;
use quorarium_core::lesson::reading::Reading;
use quorarium_core::lesson::{Block, Lesson};
use quorarium_core::playthrough::Run;
use quorarium_core::scenario::picture_parts::PicturePart;
use quorarium_core::session::Session;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_core::session::running::simulation::Simulation;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// How many percentage points a blind guess may differ from chance.
const CUE_MAX: usize = 8;

fn lessons() -> impl Iterator<Item = &'static Lesson> {
    COURSE.lessons.iter().map(|(_, source)| &source.lesson)
}

/// The three overviews have stricter tests of their own.
fn with_captions() -> impl Iterator<Item = &'static Lesson> {
    lessons().filter(|lesson| lesson.parts[0].has_captions && !lesson.id.ends_with("-overview"))
}

/// Calls `look` after every click through a lesson, and reaches the goals with their solutions.
fn read(lesson: &Lesson, mut look: impl FnMut(&Reading, &dyn Simulation)) {
    let lesson = Rc::new(lesson.clone());
    for part in 0..lesson.own_parts() {
        match lesson.has_multi_raft(part) {
            true => read_part::<MultiRaftSession>(&lesson, part, &mut look),
            false => read_part::<Session>(&lesson, part, &mut look),
        }
    }
}

fn read_part<R: Run>(
    lesson: &Rc<Lesson>,
    part: usize,
    look: &mut impl FnMut(&Reading, &dyn Simulation),
) {
    let (player, mut run) = LessonPlayer::enter_on::<R>(lesson.clone(), part).unwrap();
    let mut reading = Reading::new(player);
    for index in 0..reading.passages().len() {
        while let Some(goal) = reading.open_goal().filter(|_| reading.at() < index) {
            reading.player.show_solution(goal, &mut run).unwrap();
            reading.catch_up(&run);
        }
        run = reading.go_to(index, &mut run).unwrap_or(run);
        assert_eq!(reading.at(), index, "{}", lesson.id);
        look(&reading, &run);
    }
}

#[test]
fn the_reader_acts_within_three_stops_and_then_at_least_at_every_fifth() {
    assert_eq!(with_captions().count() + Overview::ALL.len(), lessons().count());
    for lesson in with_captions() {
        let mut are_active = Vec::new();
        read(lesson, |reading, session| {
            let Passage { kind, opens_stop, .. } = reading.passage();
            let has_task = matches!(kind, Kind::Question(_) | Kind::Goals | Kind::Slider);
            are_active.extend(opens_stop.then_some(false));
            *are_active.last_mut().unwrap() |= has_task || reading.invitation(session).is_some();
        });

        let longest = are_active.split(|is_active| *is_active).map(<[bool]>::len).max();
        let is_lively = are_active[..3].contains(&true) && longest <= Some(4);
        assert!(is_lively && are_active.len() <= 35, "{}: {are_active:?}", lesson.id);
    }
}

/// The words that a passage adds to its stop, without hints, the feedback on wrong choices, More and the summary.
fn words_in_view(lesson: &Lesson, reading: &Reading) -> usize {
    let (passage, blocks) = (reading.passage(), &lesson.parts[reading.player.part()].blocks);
    let folded = reading.folded(&passage);
    let in_view = |block: usize| match (&blocks[block], passage.kind) {
        (Block::Remember(_), _) => Vec::new(),
        // Every step of an argument has the whole list as its block.
        (_, Kind::Item { item: 1.., .. }) => Vec::new(),
        (Block::Do(task), _) => vec![&task.goal],
        (Block::Slider(slider), _) => vec![&slider.values[0].reading],
        (Block::Predict(question), Kind::Question(_)) => {
            question.choices.iter().map(|choice| &choice.says).chain([&question.ask]).collect()
        }
        (Block::Predict(question), _) => {
            let ShownBlock::Question(Question { outcome: Some(Outcome::Right(right)), .. }) =
                reading.shown().seen()[block]
            else {
                panic!("the question has no answer")
            };
            vec![&question.ask, &question.choices[right].says, &question.choices[right].why]
        }
        (other, _) => texts(other),
    };

    let shown = passage.blocks().filter(|block| !folded.contains(block)).flat_map(in_view);
    shown.map(|text| plain(text).split_whitespace().count()).sum()
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_median_stop_has_at_most_60_words_and_few_have_over_120() {
    let mut all = Vec::new();
    for lesson in lessons() {
        let (mut stops, mut first_move) = (Vec::new(), None);
        read(lesson, |reading, run| {
            let Passage { kind, opens_stop, .. } = reading.passage();
            stops.extend(opens_stop.then_some(0));
            *stops.last_mut().unwrap() += words_in_view(lesson, reading);
            if matches!(kind, Kind::Goals | Kind::Slider) || reading.invitation(run).is_some() {
                first_move.get_or_insert(stops.len());
            }
        });

        stops.retain(|words| *words > 0);
        stops.sort_unstable();
        let (median, most) = (stops[stops.len() / 2], stops[stops.len() - 1]);
        println!("{}: first move {first_move:?}, median {median}, at most {most}", lesson.id);
        all.extend(stops);
    }

    all.sort_unstable();
    let (median, long) = (all[all.len() / 2], all.iter().filter(|words| **words > 120).count());
    println!("{} stops, median {median}, {long} over 120 words", all.len());
    assert!(median <= 60 && long * 20 <= all.len());
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_lesson_draws_the_logs_of_its_plain_pictures_in_one_way() {
    const NOTATION: [PicturePart; 4] =
        [PicturePart::Logs, PicturePart::EntryTerms, PicturePart::Indexes, PicturePart::Commands];
    for lesson in with_captions() {
        let mut ways = BTreeMap::new();
        read(lesson, |reading, run| {
            // Multi-Raft draws no logs.
            let Some(session) = run.as_session() else { return };
            let player = reading.shown();
            let picture = player.picture_spec(session);
            if picture.is_plain && !player.shows_diagram() && !player.shows_latency() {
                let scene = picture.assemble(session, session.scene()).scene;
                let notation = NOTATION.map(|part| scene.shows(part));

                // A subject replaces the logs, so it is not a second way to draw them.
                if !PicturePart::SUBJECTS.iter().any(|part| scene.shows(*part)) {
                    ways.entry(notation).or_insert(player.part() + 1);
                }
            }
        });
        assert!(ways.len() <= 1, "{}: {ways:?}", lesson.id);
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_review_question_has_the_picture_that_most_of_its_lesson_has() {
    let is_plain = |lesson: &Lesson, part: usize| {
        if lesson.has_multi_raft(part) {
            return lesson.parts[part].has_plain_picture;
        }
        let (player, session) = LessonPlayer::enter(Rc::new(lesson.clone()), part).unwrap();
        player.picture_spec(&session).is_plain
    };

    let mut wrong = BTreeSet::new();
    for later in lessons() {
        for (part, id) in (later.own_parts()..).zip(&later.recalls) {
            let reviewed = lessons().find(|lesson| lesson.id == *id).unwrap();
            let plain = (0..reviewed.own_parts()).filter(|part| is_plain(reviewed, *part)).count();
            if is_plain(later, part) != (2 * plain > reviewed.own_parts()) {
                wrong.insert(id);
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn the_raft_path_takes_at_most_230_clicks() {
    let path = COURSE.paths.iter().find(|path| path.id == "raft-in-45-minutes").unwrap();
    let is_on_path = |id: &str| path.lessons.iter().any(|listed| listed.id == id);

    // A goal counts as one click, and a question as two.
    let mut clicks = 0;
    for lesson in lessons().filter(|lesson| is_on_path(&lesson.id)) {
        for passage in lesson.order(is_on_path).into_iter().flat_map(|part| lesson.passages(part)) {
            clicks += 1 + usize::from(matches!(passage.kind, Kind::Question(_)));
        }
    }
    println!("{clicks} clicks");
    assert!(clicks <= 230);
}

#[test]
fn each_core_lesson_asks_for_a_reason_and_no_cue_gives_the_answers_away() {
    let (mut answers, mut overlaps) = (Vec::new(), Overlaps::default());
    let mut verdicts = LoneVerdicts::default();
    for (path, source) in COURSE.lessons.iter().filter(|(_, source)| is_core(&source.lesson.id)) {
        let report = check(source).unwrap();
        let is_reason =
            |answer: &Answer| answer.ask.contains("Why") || answer.right.contains("because");
        assert!(report.answers.iter().any(is_reason), "{path}");

        overlaps.add(&source.lesson, &report.answers);
        verdicts.extend(report.lone_verdicts);
        answers.extend(report.answers);
    }

    let guesses @ Guesses { first, shortest, longest, any } = Guesses::over(&answers);
    println!(
        "{} questions: {guesses:?}, overlap {}, {verdicts:?}",
        answers.len(),
        overlaps.percent()
    );
    for cue in [first, shortest, longest, overlaps.percent()] {
        assert!(cue.abs_diff(any) <= CUE_MAX, "{cue}%");
    }
    assert!(!verdicts.beats_chance());
}
