//! A reader goes through a part passage by passage, and returns to the same place by Back, by a link or from a record.

use super::reader::Reader;
use super::{COURSE, released_files, source};
use quorarium_core::lesson::collection::assemble;
use quorarium_core::lesson::passage::{Kind, Passage};
use quorarium_core::lesson::player::{LessonPlayer, ShownBlock, perform};
use quorarium_core::lesson::progress::last_part::LastPart;
use quorarium_core::lesson::prose::Prose;
use quorarium_core::lesson::reading::{Heading, Reading};
use quorarium_core::lesson::{Block, Lesson, overview};
use quorarium_core::link::Query;
use quorarium_core::picture::layouts::assembly::Assembled;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::playthrough::Run;
use quorarium_core::session::Session;
use quorarium_core::session::pacing::watching;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use std::fs;
use std::rc::Rc;

const ARGUMENT: &str = include_str!("../../data/lessons/argument.md");

fn lesson(text: &str) -> Rc<Lesson> {
    Rc::new(source(text).lesson)
}

fn built_in() -> impl Iterator<Item = Rc<Lesson>> {
    COURSE.lessons.iter().map(|(_, source)| Rc::new(source.lesson.clone()))
}

fn built_in_named(id: &str) -> Rc<Lesson> {
    built_in().find(|lesson| lesson.id == id).unwrap()
}

fn frozen() -> Vec<Rc<Lesson>> {
    let folders = ["tests/data/frozen", "tests/data/frozen/course-e84b297b"];
    let files = folders.into_iter().flat_map(|folder| fs::read_dir(folder).unwrap());
    let paths = files.map(|file| file.unwrap().path());
    let compiled = paths.filter(|path| path.extension().is_some_and(|ending| ending == "lesson"));
    compiled.map(|path| Rc::new(Lesson::from_bytes(&fs::read(path).unwrap()).unwrap())).collect()
}

fn played_parts(lesson: &Lesson) -> impl Iterator<Item = usize> {
    (0..lesson.parts.len()).filter(|part| lesson.parts[*part].exercise().is_none())
}

/// The blocks that a passage shows for the first time.
fn introduced(passage: &Passage) -> std::ops::Range<usize> {
    match passage.kind {
        Kind::Item { item: 1.., .. } => passage.end.min(passage.start + 1)..passage.end,
        Kind::Answer(question) => question + 1..passage.end,
        _ => passage.blocks(),
    }
}

/// Reads a part to its end, and checks Back after every Continue.
fn read_through<R: Run>(lesson: &Rc<Lesson>, part: usize) {
    let (mut reader, place) =
        (Reader::<R>::open(lesson, part), format!("{}/{}", lesson.id, part + 1));
    let mut shown = Vec::new();
    loop {
        let passage = reader.reading.passage();
        assert_eq!(reader.reading.shown().seen().len(), passage.end, "{place}");
        let is_last = reader.reading.at() + 1 == reader.reading.passages().len();
        assert_eq!(reader.reading.is_done(), is_last, "{place}");
        shown.extend(introduced(&passage));

        let (before, is_at_goal) = (reader.screen(), reader.reading.has_open_goal());
        if !reader.go_on() {
            break;
        }
        let after = reader.screen();
        assert_eq!(after.0, before.0 + 1, "{place}");
        assert!(
            reader.reading.passage().opens_stop || after.1 == before.1,
            "{place} moves within a stop"
        );
        if R::REPLAYS_QUICKLY && !is_at_goal {
            reader.go_to(reader.reading.at() - 1);
            assert!(reader.screen() == before, "Back in {place}, at passage {}", after.0);
            reader.go_on();
            assert!(reader.screen() == after, "Continue in {place}, to passage {}", after.0);
        }
    }
    assert!(shown.into_iter().eq(0..lesson.parts[part].blocks.len()), "{place}");
}

fn read_all(lessons: impl IntoIterator<Item = Rc<Lesson>>) {
    for lesson in lessons {
        for part in played_parts(&lesson) {
            match lesson.has_multi_raft(part) {
                true => read_through::<MultiRaftSession>(&lesson, part),
                false => read_through::<Session>(&lesson, part),
            }
        }
    }
}

#[test]
fn a_frozen_lesson_shows_each_block_once_and_back_undoes_continue() {
    assert!(frozen().len() >= 13);
    read_all(frozen().into_iter().chain([lesson(ARGUMENT)]));
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_built_in_lesson_shows_each_block_once_and_back_undoes_continue() {
    read_all(built_in());
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_passages_of_a_released_lesson_have_each_block_once() {
    let released = assemble(&released_files("a0462045", "released-passages")).lessons;
    assert!(released.len() >= 59);
    for lesson in released.iter().map(|(_, source)| &source.lesson) {
        for part in played_parts(lesson) {
            let blocks = lesson.passages(part).iter().flat_map(introduced).collect::<Vec<_>>();
            assert!(blocks.into_iter().eq(0..lesson.parts[part].blocks.len()), "{}", lesson.id);
        }
    }
}

#[test]
fn only_the_three_overviews_have_a_line() {
    let with_line = built_in().filter(|lesson| lesson.has_line(0));
    let ids = Vec::from_iter(with_line.map(|lesson| lesson.id.clone()));
    assert_eq!(ids, ["paxos-overview", "raft-overview", "zab-overview"]);
    assert!(!lesson(ARGUMENT).has_line(0));
}

#[test]
fn a_question_keeps_all_text_since_the_last_movement() {
    for lesson in built_in() {
        for part in played_parts(&lesson) {
            let (blocks, passages) = (&lesson.parts[part].blocks, lesson.passages(part));
            for stop in passages.chunk_by(|_, next| !next.opens_stop) {
                let Kind::Question(question) = stop[stop.len() - 1].kind else { continue };
                let moves = |block: &Block| matches!(block, Block::Scenario(_) | Block::Predict(_));
                let premises = blocks[..question].iter().rposition(moves).map_or(0, |at| at + 1);
                assert!(stop[0].start <= premises, "{}/{}", lesson.id, part + 1);
            }
        }
    }
}

#[test]
fn a_label_replaces_a_role_from_its_step_to_the_end_of_the_argument() {
    let labeled = ARGUMENT.replace("(look:B)", "(look:B as the heir)");
    let mut reader = Reader::<Session>::open(&lesson(&labeled), 0);

    let mut is_drawn = Vec::new();
    for _ in 0..4 {
        reader.go_on();
        let Reader { reading, run, .. } = &reader;
        let mut picture = reading.shown().picture_spec(run);
        picture.labels = reading.labels(run);

        let Assembled { scene, painter } = picture.assemble(run, run.scene());
        is_drawn.push((painter.stage.describe)(&scene).contains("B, follower, the heir"));
    }
    assert_eq!(is_drawn, [false, true, true, false]);
}

#[test]
fn an_argument_builds_up_below_one_heading_and_points_at_its_links() {
    let mut reader = Reader::<Session>::open(&lesson(ARGUMENT), 0);
    let (heading, state) = (reader.reading.heading(), reader.run.fingerprint());
    std::assert_matches!(heading, Heading::Headline(_));
    assert_eq!(reader.reading.folded(&reader.reading.passage()).len(), 1);

    let mut pointed_at = Vec::new();
    for _ in 0..4 {
        reader.go_on();
        assert_eq!((reader.reading.heading(), reader.run.fingerprint()), (heading, state));
        assert_eq!(reader.reading.folded(&reader.reading.passage()), [0; 0]);
        pointed_at.push(reader.reading.pointed_at(&reader.run));
    }
    let second = vec![Target::Node(1), Target::Cell(1, 1), Target::Cell(2, 1)];
    assert_eq!(pointed_at, [vec![Target::Cell(0, 1)], second, vec![], vec![]]);
    std::assert_matches!(reader.reading.passage().kind, Kind::Question(_));
    assert_eq!(reader.reading.stop().len(), 5);
}

#[test]
fn a_slider_comes_before_the_summary_and_brings_the_cluster_back_after_a_plot() {
    let kinds = |id: &str, part: usize| {
        Vec::from_iter(built_in_named(id).passages(part).iter().map(|passage| passage.kind))
    };
    assert_eq!(kinds("raft-split-vote", 6), [Kind::Slider, Kind::Text, Kind::Summary]);

    let mut reader = Reader::<Session>::open(&built_in_named("where-3-ms-go"), 1);
    assert_eq!(reader.reading.plot(), None);
    reader.go_until(|kind| matches!(kind, Kind::Plot(_)));
    assert!(reader.reading.plot().is_some_and(|text| text.contains("vary")));
    reader.go_on();
    assert_eq!((reader.reading.passage().kind, reader.reading.plot()), (Kind::Slider, None));
}

#[test]
fn a_released_link_opens_the_passage_with_its_block() {
    for lesson in built_in().filter(|lesson| lesson.parts[0].has_captions) {
        for part in 0..lesson.own_parts() {
            let player = match lesson.has_multi_raft(part) {
                true => LessonPlayer::enter_on::<MultiRaftSession>(lesson.clone(), part).unwrap().0,
                false => LessonPlayer::enter(lesson.clone(), part).unwrap().0,
            };
            let reading = Reading::new(player);
            for (number, stop) in (1..).zip(lesson.parts[part].numbered_stops()) {
                let passage = reading.passages()[reading.linked(number)];
                assert!(passage.blocks().contains(&stop.block), "{}/{}", lesson.id, part + 1);
                let is_answer = matches!(passage.kind, Kind::Answer(_));
                assert_eq!(is_answer, stop.kind == overview::Kind::Answer);
            }
        }
    }
}

#[test]
fn looking_back_keeps_the_answer_and_the_attempt_even_across_a_reload() {
    let lesson = lesson(ARGUMENT);
    let mut reader = Reader::<Session>::open(&lesson, 0);
    reader.go_until(|kind| matches!(kind, Kind::Question(_)));
    reader.reading.choose(1);
    reader.go_until(|kind| kind == Kind::Goals);
    perform(&mut reader.run, "crash C").unwrap();
    let (goal, attempt) = (reader.reading.at(), reader.screen());

    reader.go_to(1);
    assert_ne!(reader.run.fingerprint(), attempt.1);
    let mut reader = reader.reopened_in(&lesson);
    assert_eq!(reader.reading.at(), 1);

    reader.go_to(goal);
    assert!(reader.screen() == attempt);
    let is_chosen = |block: &ShownBlock| matches!(block, ShownBlock::Question(asked) if asked.chosen == Some(1));
    assert!(attempt.2.iter().any(is_chosen));
}

#[test]
fn an_answer_ahead_of_the_run_is_recorded_and_an_untouched_part_is_not() {
    let lesson = built_in_named("raft-overview");
    let mut reader = Reader::<Session>::open(&lesson, 2);
    assert_eq!(reader.reading.record(&reader.run, reader.is_in_what_if), Query::default());
    reader.go_until(|kind| matches!(kind, Kind::Question(_)));
    reader.reading.choose(2);
    let (question, chosen) = (reader.reading.at(), reader.screen());

    reader.go_to(0);
    let mut reader = reader.reopened_in(&lesson);
    reader.go_to(question);
    assert!(reader.screen() == chosen);
}

#[test]
fn a_reader_in_a_what_if_returns_to_the_state_of_the_text() {
    let lesson = lesson(ARGUMENT);
    let mut reader = Reader::<Session>::open(&lesson, 0);
    reader.go_on();
    let before = reader.screen();
    perform(&mut reader.run, "crash B").unwrap();
    reader.is_in_what_if = true;

    let mut reopened = reader.reopened_in(&lesson);
    assert!(reopened.is_in_what_if && reopened.screen() == reader.screen());
    reopened.run = reopened.reading.return_to_story(&mut reopened.run).unwrap();
    assert!(reopened.screen() == before);
}

#[test]
fn a_run_made_in_a_released_overview_opens_as_a_what_if_although_the_script_is_new() {
    let mut files = released_files("a0462045", "released-overviews");
    files.retain(|file| file.path.ends_with("-overview.md"));
    assert_eq!(files.len(), 3);

    for old in files.iter().map(|file| lesson(&file.text)) {
        let new = built_in_named(&old.id);
        let stops = (0..old.own_parts())
            .flat_map(|part| (0..old.passages(part).len()).map(move |index| (part, index)));
        for (part, index) in stops {
            let mut reader = Reader::<Session>::open(&old, part);
            reader.go_to(index);
            if reader.reading.is_at_goal() {
                continue;
            }
            perform(&mut reader.run, "run 20ms\nset loss 10%").unwrap();
            reader.is_in_what_if = true;

            // The second reload reads what the first one has written.
            let place = format!("{}/{part} at {index}", old.id);
            let mut reopened = reader.reopened_in(&new).reopened_in(&new);
            assert!(reopened.is_in_what_if, "{place}");
            assert_eq!(reopened.run.fingerprint(), reader.run.fingerprint(), "{place}");

            let story = reopened.reading.return_to_story(&mut reopened.run);
            let mut untouched = Reader::<Session>::open(&new, part);
            untouched.go_to(reopened.reading.at());
            let story = story.unwrap_or(reopened.run);
            assert_eq!(story.fingerprint(), untouched.run.fingerprint(), "{place}");
        }
    }
}

#[test]
fn a_record_finds_its_words_after_a_rewrite_and_its_place_after_a_translation() {
    let old = lesson(ARGUMENT);
    let longer = ARGUMENT
        .replace("```headline\nEvery", "```headline\nA new opening.\n```\n```headline\nEvery");
    let translated =
        ARGUMENT.replace("But [one", "Aber [one").replace("is the new", "ist der neue");

    let mut reader = Reader::<Session>::open(&old, 0);
    while reader.go_on() {
        for (text, shift) in [(ARGUMENT, 0), (&longer, 1), (&translated, 0)] {
            let reopened = reader.reopened_in(&lesson(text));
            let place = (reopened.reading.at(), reopened.run.fingerprint());
            assert_eq!(place, (reader.reading.at() + shift, reader.run.fingerprint()));
        }
    }
}

#[test]
fn a_reader_with_a_hint_returns_to_a_goal_whose_words_are_gone() {
    let mut reader = Reader::<Session>::open(&lesson(ARGUMENT), 0);
    reader.go_until(|kind| kind == Kind::Goals);
    reader.reading.player.hint(reader.reading.open_goal().unwrap());

    let reworded =
        ARGUMENT.replace("{leader} is the new", "A is down.\n```\n```headline\nWe have a new");
    assert!(reader.reopened_in(&lesson(&reworded)).reading.has_open_goal());
}

#[test]
fn the_number_in_a_released_record_counts_only_while_the_script_is_the_same() {
    let old = lesson(ARGUMENT);
    let mut reader = Reader::<Session>::open(&old, 0);
    reader.go_until(|kind| matches!(kind, Kind::Answer(_)));
    let mut record = reader.reading.record(&reader.run, reader.is_in_what_if);
    record.take(&|parameter| ["passage", "index"].contains(&parameter.name()));
    let record = format!("{record}&caption=2");

    let openings = "```headline\nA new opening.\n```\n".repeat(2);
    let longer = ARGUMENT.replace("```headline\nEvery", &format!("{openings}```headline\nEvery"));
    for lesson in [old, lesson(&longer)] {
        let reopened = Reader::<Session>::resumed(&lesson, 0, &record);
        std::assert_matches!(reopened.reading.passage().kind, Kind::Answer(_));
    }
}

#[test]
fn a_frozen_record_opens_at_its_passage() {
    let record = include_str!("../../data/frozen/passage-record-format1.txt");
    let reader = Reader::<Session>::resumed(&lesson(ARGUMENT), 0, record.trim());
    let Kind::Item { list, item } = reader.reading.passage().kind else { panic!("no argument") };
    std::assert_matches!(
        &reader.reading.player.lesson().parts[0].blocks[list],
        Block::Prose(Prose::List(..))
    );
    assert_eq!(item, 1);
}

#[test]
fn figure_8_has_a_stop_for_the_votes_and_another_for_the_overwrite() {
    let mut reader = Reader::<Session>::open(&built_in_named("raft-figure-8"), 1);
    let last = reader.reading.passages().len() - 1;
    for (index, terms) in [(last - 2, "[1 2]"), (last, "[1 3]")] {
        reader.go_to(index);
        let from = reader.reading.origin().unwrap().position;
        assert!(watching::skipped_in_lesson(&reader.run, from).is_empty());

        for voter in ["S2", "S3"] {
            let claim = format!("expect {voter}.votedFor = S5 and {voter}.log.terms = {terms}");
            perform(&mut reader.run.copy(), &claim).unwrap();
        }
    }
}

#[test]
fn in_a_panel_a_question_joins_its_caption_unless_it_has_a_picture_of_its_own() {
    let text = include_str!("../../../lessons/3-raft/06-raft-figure-8.md");
    let is_joined = |lesson: Rc<Lesson>, part: usize| {
        let mut passages = lesson.passages(part).into_iter();
        passages.find(|passage| matches!(passage.kind, Kind::Question(_))).unwrap().opens_stop
    };
    let with_picture = text.replace("```predict", "```picture\ncount = \"none\"\n```\n```predict");
    assert!(is_joined(lesson(text), 0));
    assert!(!is_joined(lesson(&with_picture), 0));
    assert!(!is_joined(built_in_named("raft-overview"), 2));
}

#[test]
fn a_long_way_skips_its_idle_middle_but_not_the_election_at_its_start() {
    let text = "cluster raft 3\nrun until leader != none\nrun 30s\nrequest x=1\nsettle";
    let session = crate::support::scenarios::open(text);
    let skipped = watching::skipped_in_lesson(&session, 0);
    let is_skipped = |step: u64| skipped.iter().any(|stretch| stretch.contains(&(step - 1)));

    assert!(is_skipped(session.position() / 2));
    assert!(session.key_moments().len() >= 2 && !session.key_moments().into_iter().any(is_skipped));
}

#[test]
fn a_choice_follows_its_question_and_a_new_question_is_asked_first() {
    let text = include_str!("../../data/frozen/own-e58df450.md");
    let chosen = |reader: &Reader<Session>| {
        reader.reading.player.seen().iter().find_map(|block| match block {
            ShownBlock::Question(asked) => Some(asked.predict.choices[asked.chosen?].holds.clone()),
            _ => None,
        })
    };
    let reworded =
        text.replace("Will the next leader have the booking?", "Is the seat still Ann's?");
    let moved = text.replace("```predict", "```headline\nA is down.\n```\n```predict");
    let translated = reworded.replace("minutes", "lang = \"de\"\nminutes");

    for choice in [Some(0), Some(1), None] {
        let mut reader = Reader::<Session>::open(&lesson(text), 0);
        reader.go_until(|kind| matches!(kind, Kind::Question(_)));
        choice.into_iter().for_each(|choice| reader.reading.choose(choice));
        reader.go_on();

        for same in [text, &moved, &translated] {
            let reopened = reader.reopened_in(&lesson(same));
            std::assert_matches!(reopened.reading.passage().kind, Kind::Answer(_));
            assert_eq!(chosen(&reopened), chosen(&reader));
        }
        for replaced in [
            reworded.clone(),
            reworded.replace("```predict", "```headline\nA is down.\n```\n```predict"),
        ] {
            let reopened = reader.reopened_in(&lesson(&replaced));
            std::assert_matches!(reopened.reading.passage().kind, Kind::Question(_));
            assert_eq!(chosen(&reopened), None);
        }
    }
}

#[test]
fn the_answer_to_a_question_that_e58df450_replaced_opens_at_the_new_question() {
    let saved = LastPart::read(include_str!("../../data/frozen/last-part-3de75edd.txt")).unwrap();
    let reader =
        Reader::<Session>::resumed(&built_in_named(&saved.lesson), saved.part, saved.work.trim());
    std::assert_matches!(reader.reading.passage().kind, Kind::Question(_));
}

#[test]
fn a_frozen_record_that_lists_its_question_keeps_its_choice() {
    let record = include_str!("../../data/frozen/asked-record-format1.txt");
    let own = lesson(include_str!("../../data/frozen/own-e58df450.md"));
    let mut fresh = Reader::<Session>::open(&own, 0);
    fresh.go_until(|kind| matches!(kind, Kind::Question(_)));
    fresh.reading.choose(1);
    fresh.go_on();
    assert_eq!(Reader::<Session>::resumed(&own, 0, record.trim()).screen(), fresh.screen());
}
