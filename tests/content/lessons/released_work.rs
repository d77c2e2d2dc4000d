//! The work that a release has saved at every question and goal, and its solution of every goal, still open in today's course.

use super::reader::{Reader, choices, meaning};
use super::{COURSE, released_files, source};
use crate::support::program::folder;
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use quorarium_core::lesson::collection::{Collection, assemble};
use quorarium_core::lesson::passage::Kind;
use quorarium_core::lesson::player::{perform, statements};
use quorarium_core::lesson::progress::last_part::LastPart;
use quorarium_core::lesson::prose::plain;
use quorarium_core::lesson::solution::Solution;
use quorarium_core::lesson::{Block, Lesson, Predict};
use quorarium_core::link::Query;
use quorarium_core::playthrough::Run;
use quorarium_core::session::Session;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::Read;
use std::rc::Rc;

/// The texts of an archive, by their paths.
type Work = BTreeMap<String, String>;

type Lessons = BTreeMap<String, Rc<Lesson>>;

const SOLUTION: &str = "solution.scenario";

fn by_id(course: &Collection) -> Lessons {
    let lessons = course.lessons.iter().map(|(_, source)| &source.lesson);
    lessons.map(|lesson| (lesson.id.clone(), Rc::new(lesson.clone()))).collect()
}

/// Does every question and goal of a part, and saves the work before, during and after each of them.
fn work_through<R: Run>(lesson: &Rc<Lesson>, part: usize, work: &mut Work) {
    let place = format!("{}/{}", lesson.id, part + 1);
    let mut save = |reader: &Reader<R>, moment: &str| {
        let record = reader.reading.record(&reader.run, reader.is_in_what_if).to_string();
        if !record.is_empty() {
            let saved = LastPart { lesson: lesson.id.clone(), part, path: None, work: record };
            let path = format!("{place}/{:02}-{moment}.txt", reader.reading.at());
            work.insert(path, saved.to_string());
        }
    };

    let mut reader = Reader::<R>::open(lesson, part);
    loop {
        match reader.reading.passage().kind {
            Kind::Question(_) => {
                save(&reader, "question");
                reader.reading.choose(1);
                save(&reader, "choice");
            }
            Kind::Answer(_) => save(&reader, "answer"),
            _ => {}
        }

        // The solution is played by hand, because there is nothing to hand in after Show me.
        while let Some(block) = reader.reading.open_goal() {
            let Block::Do(goal) = &lesson.parts[part].blocks[block] else { panic!("{place}") };
            reader.reading.player.hint(block);
            reader.reading.catch_up(&reader.run);
            save(&reader, &format!("goal-{block}"));

            for (index, (_, line)) in statements(&goal.solution).enumerate() {
                perform(&mut reader.run, line).unwrap();
                reader.reading.player.update_goals(&mut reader.run);
                reader.reading.catch_up(&reader.run);
                if index == 0 {
                    save(&reader, &format!("goal-{block}-begun"));
                }
            }
            assert_ne!(reader.reading.open_goal(), Some(block), "{place}");
            save(&reader, &format!("goal-{block}-reached"));
        }

        if !reader.go_on() {
            break;
        }
    }
    work.extend(reader.reading.solution().map(|text| (format!("{place}/{SOLUTION}"), text.into())));
}

fn work_of(lessons: &Lessons) -> Work {
    let mut work = Work::new();
    for lesson in lessons.values() {
        for part in (0..lesson.parts.len()).filter(|part| lesson.parts[*part].exercise().is_none())
        {
            match lesson.has_multi_raft(part) {
                true => work_through::<MultiRaftSession>(lesson, part, &mut work),
                false => work_through::<Session>(lesson, part, &mut work),
            }
        }
    }
    work
}

fn pack(work: &Work, file: File) {
    let mut archive = tar::Builder::new(GzEncoder::new(file, Compression::best()));
    for (path, text) in work {
        let mut header = tar::Header::new_gnu();
        header.set_size(text.len() as u64);
        header.set_mode(0o644);
        archive.append_data(&mut header, path, text.as_bytes()).unwrap();
    }
    archive.into_inner().unwrap().finish().unwrap();
}

fn unpack(file: File) -> Work {
    let mut work = Work::new();
    for entry in tar::Archive::new(GzDecoder::new(file)).entries().unwrap() {
        let (mut entry, mut text) = (entry.unwrap(), String::new());
        entry.read_to_string(&mut text).unwrap();
        work.insert(String::from_utf8(entry.path_bytes().into()).unwrap(), text);
    }
    work
}

/// What a record shows in one version of its lesson.
#[derive(Debug, PartialEq)]
struct Opened {
    /// The question that is on the screen together with its answer.
    revealed: Option<String>,
    /// The choices that the reader has made.
    choices: BTreeMap<String, String>,
    /// Whether each goal is reached, and the number of its hints that are shown.
    goals: Vec<(bool, usize)>,
    /// The state of the reader's attempt at those goals.
    attempt: Option<u64>,
}

impl Opened {
    fn of(lesson: &Rc<Lesson>, saved: &LastPart) -> Opened {
        match lesson.has_multi_raft(saved.part) {
            true => Opened::on::<MultiRaftSession>(lesson, saved),
            false => Opened::on::<Session>(lesson, saved),
        }
    }

    fn on<R: Run>(lesson: &Rc<Lesson>, saved: &LastPart) -> Opened {
        let Reader { reading, run, .. } = Reader::<R>::resumed(lesson, saved.part, &saved.work);
        let question = |block: usize| match &lesson.parts[saved.part].blocks[block] {
            Block::Predict(question) => question,
            other => panic!("{other:?} is not a question"),
        };

        Opened {
            revealed: reading.stop().iter().find_map(|passage| match passage.kind {
                Kind::Answer(block) => Some(meaning(question(block))),
                _ => None,
            }),
            choices: choices(&reading.player),
            goals: reading.shown().goals().map(|(_, goal)| (goal.is_reached, goal.hints)).collect(),
            attempt: reading.has_own_run().then(|| run.fingerprint()),
        }
    }
}

/// The questions of a part, as `identify` describes them.
fn questions(lesson: &Lesson, part: usize, identify: fn(&Predict) -> String) -> Vec<String> {
    let asked = lesson.parts[part].blocks.iter().filter_map(|block| match block {
        Block::Predict(question) => Some(identify(question)),
        _ => None,
    });
    asked.collect()
}

/// Describes what a record loses between the lesson that wrote it and today's, if it loses anything.
fn loss(saved: &LastPart, old: &Rc<Lesson>, new: &Rc<Lesson>) -> Option<String> {
    let (mut before, after) = (Opened::of(old, saved), Opened::of(new, saved));

    // A choice is dropped along with its question, and no other answer takes its place.
    let remaining = questions(new, saved.part, meaning);
    before.choices.retain(|question, _| remaining.contains(question));
    before.revealed.take_if(|question| !remaining.contains(question));
    (before != after).then(|| format!("{before:?} became {after:?}"))
}

fn assert_opens_today(work: &Work, released: &Lessons) {
    let today = by_id(&COURSE);
    let mut losses = Vec::new();
    for (path, text) in work {
        let id = path.split('/').next().unwrap();
        let lost = if path.ends_with(SOLUTION) {
            let grade = Solution::read(text).unwrap().grade_any(today[id].clone());
            let is_solved = grade.as_ref().is_ok_and(|reached| !reached.contains(&false));
            (!is_solved).then(|| format!("{grade:?}"))
        } else {
            loss(&LastPart::read(text).unwrap(), &released[id], &today[id])
        };
        losses.extend(lost.map(|lost| format!("{path}: {lost}")));
    }
    assert!(losses.is_empty(), "{}", losses.join("\n"));
}

/// Checks that no question and no goal of these lessons is missing from the work.
fn assert_is_complete(work: &Work, lessons: &Lessons) {
    let count = |ending: &str| work.keys().filter(|path| path.ends_with(ending)).count();
    let parts = || lessons.values().flat_map(|lesson| &lesson.parts);
    let blocks = || parts().flat_map(|part| &part.blocks);
    let is_goal = |block: &Block| matches!(block, Block::Do(_));

    let questions = blocks().filter(|block| matches!(block, Block::Predict(_))).count();
    assert_eq!([count("-choice.txt"), count("-answer.txt")], [questions; 2]);
    assert_eq!(count("-reached.txt"), blocks().filter(|block| is_goal(block)).count());
    assert_eq!(count(SOLUTION), parts().filter(|part| part.blocks.iter().any(is_goal)).count());
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_work_and_the_solutions_of_each_release_open() {
    for release in ["e58df450", "90e6035b"] {
        let released = by_id(&assemble(&released_files(release, "lessons")));
        let work = unpack(File::open(format!("tests/data/frozen/work-{release}.tar.gz")).unwrap());

        assert_is_complete(&work, &released);
        assert_opens_today(&work, &released);
    }
}

#[test]
fn every_compiled_lesson_of_90e6035b_equals_its_source() {
    let (compiled, files) = (folder("compiled"), released_files("90e6035b", "lessons"));
    let archive = File::open("tests/data/frozen/compiled-90e6035b.tar.gz").unwrap();
    tar::Archive::new(GzDecoder::new(archive)).unpack(&compiled).unwrap();

    let course = assemble(&files);
    assert_eq!(course.originals().count(), 63);
    for (path, source) in course.originals() {
        let bytes = std::fs::read(compiled.join(format!("{}.lesson", source.lesson.id))).unwrap();
        let today = Lesson::from_bytes(&source.lesson.to_bytes()).unwrap();
        assert!(Lesson::from_bytes(&bytes) == Ok(today), "{path}");
    }
}

/// A lesson of e58df450, and the work that this release saved at its questions.
fn released_sample(folder: &str) -> (String, Vec<LastPart>) {
    let files = released_files("e58df450", folder);
    let lesson = files.into_iter().find(|file| file.path.ends_with("zookeeper-fencing.md"));

    let work = unpack(File::open("tests/data/frozen/work-e58df450.tar.gz").unwrap());
    let moments = ["1/00-choice", "1/01-answer", "3/00-choice", "3/01-answer"];
    let saved = moments
        .map(|moment| LastPart::read(&work[&format!("zookeeper-fencing/{moment}.txt")]).unwrap());
    (lesson.unwrap().text, saved.into())
}

/// A text as it is, which keeps the digest of its script, and with one more block above each question.
fn with_and_without_new_blocks(text: &str) -> [Rc<Lesson>; 2] {
    let longer = text.replace("```predict", "\nA new paragraph.\n\n```predict");
    [text, &longer].map(|version| Rc::new(source(version).lesson))
}

#[test]
fn a_released_choice_keeps_its_meaning_when_a_rewording_moves_it() {
    let (text, work) = released_sample("reworded");
    let old = Rc::new(source(&text).lesson);

    let mut first_conditions = BTreeSet::new();
    for name in ["Ann", "Ben", "Cy", "Di", "Eve", "Flo"] {
        for new in
            with_and_without_new_blocks(&text.replace("ask = \"", &format!("ask = \"{name}: ")))
        {
            for saved in &work {
                let before = Opened::of(&old, saved);
                assert_eq!(before.choices.len(), 1);
                assert_eq!(Opened::of(&new, saved), before, "{name}");
            }
            first_conditions.extend(new.parts[0].blocks.iter().filter_map(|block| match block {
                Block::Predict(question) => Some(question.choices[0].holds.clone()),
                _ => None,
            }));
        }
    }
    assert_eq!(first_conditions.len(), 3, "the rewordings must try every order");
}

#[test]
fn a_question_that_replaces_a_released_one_is_asked() {
    let (text, work) = released_sample("replaced");
    for new in
        with_and_without_new_blocks(&text.replace("answer = [\"", "answer = [\"A.up = true and "))
    {
        for saved in &work {
            let Opened { revealed, choices, .. } = Opened::of(&new, saved);
            assert_eq!((revealed, choices), (None, BTreeMap::new()));
        }
    }
}

/// Releases before e58df450 numbered their captions, and did not say which questions they had asked.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn no_answer_of_3de75edd_opens_at_the_answer_to_another_question() {
    let (released, today) =
        (by_id(&assemble(&released_files("3de75edd", "lessons"))), by_id(&COURSE));
    let mut replaced = 0;
    for (path, text) in work_of(&released).iter().filter(|(path, _)| path.ends_with("-answer.txt"))
    {
        let mut saved = LastPart::read(text).unwrap();
        let (old, new) = (&released[&saved.lesson], &today[&saved.lesson]);
        let words = |lesson| questions(lesson, saved.part, |question| plain(&question.ask));
        if words(new).starts_with(&words(old)) {
            continue;
        }

        let mut record = Query::parse(&saved.work);
        record.take(&|added| ["passage", "index", "asked", "language"].contains(&added.name()));
        saved.work = format!("{record}&caption=1");
        let asked = questions(old, saved.part, meaning);
        let revealed = Opened::of(new, &saved).revealed;
        assert!(revealed.is_none_or(|question| asked.contains(&question)), "{path}");
        replaced += 1;
    }
    assert!(replaced >= 26, "{replaced}");
}

/// The archive that this test leaves in its folder is the sample for the next release.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_question_and_goal_of_today_can_be_archived() {
    let (lessons, path) = (by_id(&COURSE), folder("archive").join("work.tar.gz"));
    pack(&work_of(&lessons), File::create(&path).unwrap());
    println!("{}", path.display());

    assert_is_complete(&unpack(File::open(path).unwrap()), &lessons);
}
