//! Tests of the page's logic: progress, asking again, storage, addresses and pictures.

#[path = "../../../tests/support/standalone.rs"]
mod standalone;

use super::attempt::Attempt;
use super::record::{ENTRY, GOAL, Id, Keeper, Outcome, Record};
use super::visit::{Planner, Return, missed};
use crate::web::action::UiAction;
use crate::web::lab::state::reader::moves;
use crate::web::lab::state::sharing::ScenarioText;
use crate::web::lab::state::{LabState, open_session};
use crate::web::storage::{Memory, Storage};
use quorarium_core::link::{Link, Query};
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::tools::editor_help::check;
use quorarium_core::tools::practice::topics::TOPICS;
use quorarium_core::tools::practice::{families, find_family, still};
use standalone::assert_standalone;
use std::collections::BTreeSet;

const FAMILY: &str = "raft-election";
const NOW: u64 = 29_972_432;

fn id(seed: u32) -> Id {
    Id { family: FAMILY.to_string(), seed }
}

fn planner(record: &Record, random: u32) -> Planner<'_> {
    Planner { record, minute: NOW, random }
}

#[test]
fn three_different_problems_complete_a_topic() {
    let mut record = Record::default();
    let outcomes = [1, 1, 2].map(|seed| record.check(&id(seed), true, NOW));
    assert_eq!(outcomes, [Outcome::Solved, Outcome::Repeated, Outcome::Solved]);
    assert_eq!(record.solved(FAMILY), 2);
    (3..9).for_each(|seed| assert_eq!(record.check(&id(seed), true, NOW), Outcome::Solved));
    assert_eq!(record.solved(FAMILY), GOAL);
    let family = find_family(FAMILY).unwrap();
    assert!(planner(&record, 0).next_topic(family).is_none_or(|next| next.id != FAMILY));
}

#[test]
fn a_missed_problem_comes_back_after_two_others_until_it_is_solved() {
    let mut record = Record::default();
    for (round, is_correct) in [false, false, true].into_iter().enumerate() {
        let outcome = record.check(&id(7), is_correct, NOW);
        assert_eq!(outcome, if is_correct { Outcome::Recovered } else { Outcome::Missed });
        for other in 0..2 {
            let next = planner(&record, 100 + 2 * round as u32 + other).review(None);
            assert!(next.is_review && next.id() != id(7));
            record.check(&next.id(), true, NOW);
        }
        assert_eq!(planner(&record, 500).review(None).id() == id(7), !is_correct);
    }
    assert_eq!(record.missed().count(), 0);
}

#[test]
fn an_answer_that_was_just_seen_does_not_count() {
    let (mut missed, mut shown) = (Record::default(), Record::default());
    missed.check(&id(7), false, NOW);
    shown.reveal(&id(7), NOW);
    assert_eq!((missed.missed().count(), shown.missed().count()), (1, 0));
    for record in [missed, shown] {
        // The text is read again, as it is after a reload.
        let mut record = Record::parse(&record.to_string());
        (0..3).for_each(|_| assert_eq!(record.check(&id(7), true, NOW), Outcome::TooSoon));
        assert_eq!(record.solved(FAMILY), 0);
        assert!(!record.counts(&id(7), NOW + 59));
        record.check(&id(7), true, NOW + 60);
        assert_eq!((record.solved(FAMILY), record.missed().count()), (1, 0));
    }
}

#[test]
fn a_review_mixes_every_family_and_repeats_no_known_problem() {
    let mut record = Record::default();
    record.check(&id(0), true, NOW);
    let next = |random: u32| planner(&record, random * 100_000).review(None);
    assert!((0..200).all(|random| next(random).id() != id(0)));
    let asked: BTreeSet<&str> = (0..200).map(|random| next(random).family.id).collect();
    assert_eq!(asked.len(), families().count());
}

#[test]
fn the_stored_record_of_format_1_opens() {
    let text = include_str!("../../../tests/data/frozen/practice-format1.txt");
    let record = Record::parse(text);
    assert_eq!(record.solved(FAMILY), 2);
    assert_eq!(missed(&record).map(|it| it.seed).collect::<Vec<_>>(), [93, 7]);
    assert_eq!([93, 7, 8].map(|seed| record.counts(&id(seed), NOW)), [true, false, false]);
    assert_eq!(planner(&record, 0).open("", Query::default()).0.id(), id(93));
    assert_eq!(record.to_string(), text, "the entry of an unknown family is kept");
}

#[test]
fn the_stored_record_of_each_release_opens() {
    for (release, missed) in [("e84b297b", "raft-commit"), ("a0462045", "commit-recovery")] {
        let text = Memory::of_release(release).read(ENTRY);
        let record = Record::parse(&text);

        let retries = Vec::from_iter(record.missed().map(|it| (it.family.as_str(), it.seed)));
        assert_eq!(retries, [(missed, 3)]);
        assert_eq!(record.to_string(), text);
    }
}

#[test]
fn a_damaged_entry_loses_nothing_else() {
    let good = "raft-election.1.solved";
    for bad in
        ["", "x", "x.1", "x.-1.solved", "x.1.missed", "x.1.missed.two.3", "x.1.seen.1.", "é.."]
    {
        let record = Record::parse(&format!("1~{bad}~{good}"));
        assert_eq!(record.to_string(), format!("1~{good}"), "{bad}");
    }
    for text in ["", "{}", "~", "\u{0}", "2~raft-election.1.solved"] {
        assert_eq!(Record::parse(text), Record::default(), "{text}");
    }
}

fn solve(keeper: &mut Keeper, storage: &Memory, seed: u32) -> usize {
    let mut record = keeper.load(storage);
    record.check(&id(seed), true, NOW);
    keeper.save(storage, &record);
    keeper.load(storage).solved(FAMILY)
}

#[test]
fn progress_lasts_for_the_visit_whatever_the_storage_does() {
    let both = "1~raft-election.1.solved~raft-election.2.solved";
    for (before, is_writable, after) in
        [("", false, ""), ("1", false, "1"), ("2~later", true, "2~later"), ("garbage", true, both)]
    {
        let (storage, mut keeper) = (Memory::default(), Keeper::default());
        storage.write(ENTRY, before);
        storage.is_full.set(!is_writable);
        assert_eq!([1, 2].map(|seed| solve(&mut keeper, &storage, seed)), [1, 2], "{before}");
        assert_eq!(storage.read(ENTRY), after);
        let record = keeper.load(&storage);
        assert_eq!(keeper.save(&storage, &record), before != after, "{before}");
    }
}

#[test]
fn two_tabs_add_to_one_record() {
    let (storage, mut tabs) = (Memory::default(), [Keeper::default(), Keeper::default()]);
    assert_eq!([0, 1, 2].map(|seed| solve(&mut tabs[seed % 2], &storage, seed as u32)), [1, 2, 3]);
}

#[test]
fn a_mistake_in_an_address_is_named() {
    let record = Record::default();
    for (family, query, message) in [
        ("raft-elektion", "seed=3", "no practice topic named \"raft-elektion\""),
        (FAMILY, "seed=abc", "The seed \"abc\" is not a whole number"),
        (FAMILY, "seed=-1", "The seed \"-1\""),
        (FAMILY, "seed=4294967296", "from 0 to 4294967295"),
        (FAMILY, "seed=%zz", "The seed \"%zz\""),
        (FAMILY, "seed=3&sead=4", "\"sead=4\" is not a known parameter"),
        ("", "seed=3", "a seed but no topic"),
    ] {
        let messages = planner(&record, 9).open(family, Query::parse(query)).2;
        std::assert_matches!(&messages[..], [only] if only.contains(message), "{messages:?}");
    }
}

#[test]
fn the_way_back_from_the_lab_keeps_the_answers() {
    let record = Record::default();
    let (visit, ..) = planner(&record, 9).open(FAMILY, Query::parse("seed=4294967295&review=1"));
    let problem = visit.family.problem(visit.seed).unwrap();
    let mut attempt = Attempt::new(&problem);
    attempt.choose(&problem, 0, problem.parts[0].answer);
    attempt.choose(&problem, 2, 1 - problem.parts[2].answer);
    attempt.is_revealed = true;
    attempt.choose(&problem, 1, 0);
    assert_eq!(attempt.first_blank(), Some(1));
    assert_eq!(attempt.mistakes(&problem)[..2], [1, 2]);

    let link = Link { from: Some(visit.address_with(&attempt.code(), 2)), ..Link::default() };
    let from = Link::parse(&link.print()).0.from.unwrap();
    let (back, Return { answers, part }, mistakes) =
        planner(&record, 9).open(FAMILY, Query::split(&from).1);
    assert_eq!((back.address(), part, mistakes.len()), (visit.address(), Some(2), 0));
    assert_eq!(Attempt::restore(&problem, &answers.unwrap()), Some(attempt.clone()));
    for code in ["", "0", "0000000", "é", &attempt.code().replace('-', "7")] {
        assert_eq!(Attempt::restore(&problem, code), None, "{code}");
    }
}

#[test]
fn show_me_stays_at_every_stop_and_pauses_at_the_end() {
    let text = "cluster raft 3\ntimeout A\nnote A asks.\nrun 30ms\nnote A leads.\nrun 200ms\n";
    for reduced_motion in [false, true] {
        let mut lab = LabState::new(open_session("cluster raft 3\n").unwrap());
        let link = Link { step: Some(0), is_played: true, ..Link::default() };
        lab.open_text(&ScenarioText::Packed(text.to_string()), &link, Vec::new());
        lab.playback.reduced_motion = reduced_motion;
        let (last, stops) = (lab.run.session().last_step(), lab.run.session().stops().len());
        let mut steps = Vec::new();
        while lab.playback.is_playing && steps.len() < 1_000 {
            lab.tick(steps.len() as f64 * 50.0);
            steps.push(lab.run.session().position());
        }
        assert_eq!((stops, lab.playback.is_playing, steps.last()), (2, false, Some(&last)));
        for stop in lab.run.session().stops() {
            assert!(steps.iter().filter(|step| **step == stop.step).count() >= 20, "{steps:?}");
        }
        lab.apply(UiAction::TogglePlay);
        (0..100).for_each(|frame| lab.tick(60_000.0 + f64::from(frame) * 50.0));
        assert!(lab.run.session().position() > last, "Play continues beyond the scenario");
    }
}

#[test]
fn show_me_can_be_paused_and_played_again_without_leaving_the_story() {
    let text = "cluster raft 3\ntimeout A\nnote A asks.\nrun 30ms\nnote A leads.\n";
    let mut lab = LabState::new(open_session("cluster raft 3\n").unwrap());
    let link = Link { step: Some(0), is_played: true, ..Link::default() };
    lab.open_text(&ScenarioText::Packed(text.to_string()), &link, Vec::new());
    assert!(lab.reader.is_played && lab.playback.is_playing);

    let mut frames = (0..).map(|frame| f64::from(frame) * 50.0);
    let mut step_after_click = |frames_played| {
        moves::run(&mut lab, moves::Command::TogglePlay);
        frames.by_ref().take(frames_played).for_each(|at| lab.tick(at));
        moves::follow(&mut lab);
        assert!(lab.is_reading());
        lab.run.session().position()
    };
    let paused = step_after_click(1_000);
    let end = step_after_click(1_000);
    let again = step_after_click(1);
    assert!(paused <= again && again < end, "{paused} {end} {again}");
    assert_eq!(end, lab.run.session().last_step());
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_stop_of_show_me_has_its_own_step_and_its_subject_in_the_picture() {
    let is_missing = |it: &Diagnostic| it.message.contains("not in the picture");
    assert!(check::scenario("cluster raft 3\nnote One.\nabout entry 1\n").iter().any(is_missing));

    for (family, seed) in families().flat_map(|it| [1, 2, 3, 1_228].map(|seed| (it, seed))) {
        for part in family.problem(seed).unwrap().parts {
            let problems = check::scenario(&part.show);
            assert!(!problems.iter().any(is_missing), "{problems:?}\n{}", part.show);

            let session = open_scenario(&part.show).unwrap().session;
            let steps: Vec<u64> = session.stops().iter().map(|it| it.step).collect();
            assert!(steps.is_sorted_by(|one, next| one < next), "{}", part.show);
            assert_eq!(steps.last(), Some(&session.last_step()), "{}", part.show);
        }
    }
}

#[test]
fn the_page_picks_no_partition_with_learners_but_a_link_still_opens_one() {
    let (record, family) = (Record::default(), find_family("partition").unwrap());
    let mentions_learners =
        |seed| format!("{:?}", family.problem(seed).unwrap()).contains("learner");
    for random in 0..12 {
        assert!(!mentions_learners(planner(&record, random).fresh(family).seed), "{random}");
    }

    let seed = (0..12).find(|seed| mentions_learners(*seed)).unwrap();
    let (visit, ..) = planner(&record, 9).open(family.id, Query::parse(&format!("seed={seed}")));
    assert_eq!(visit.seed, seed);
}

#[test]
fn every_family_is_listed_and_has_a_still_without_its_answers() {
    assert!(families().map(|it| (it.id, it.group, it.title)).eq(TOPICS));
    for family in families() {
        let problem = family.problem(1).unwrap();
        let text = still::text(&problem);
        assert!(
            problem
                .parts
                .iter()
                .all(|it| text.contains(&it.label) && !text.contains(&it.explanation))
        );
        for width in [320, 720] {
            assert_standalone(&still::picture(&problem, width, &stylesheet(Theme::Dark)));
        }
    }
}
