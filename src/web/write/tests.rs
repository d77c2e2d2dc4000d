//! Tests of the parts of the page that need no DOM.

use super::address::{Place, Shared, read_link};
use super::draft::{Draft, Record, Unsaved, inherited, last_opened, remember_opened};
use super::lines;
use super::results::Results;
use crate::web::storage::{Memory, Storage};
use quorarium_core::catalog::own_node::NodeCode;
use quorarium_core::link::Query;
use quorarium_core::tools::exercise::plan::Plan;
use quorarium_core::tools::exercise::report::Verdict;
use quorarium_core::tools::exercise::script::play;
use quorarium_core::tools::exercise::search::SearchPlan;
use quorarium_core::tools::exercise::tester::Tester;
use std::rc::Rc;

const RAFT: &str = include_str!("../../../content/exercises/raft.js");
const KEY: &str = "quorarium-write/fix-raft/3";

fn place(part: usize) -> Place {
    Place { lesson: "fix-raft".into(), part, file: None }
}

fn open(storage: &Rc<Memory>) -> Draft {
    Draft::open(storage.clone(), &place(2), "starter".into())
}

#[test]
fn the_first_stored_format_keeps_opening() {
    let (storage, text) = (
        Rc::<Memory>::default(),
        include_str!("../../../tests/data/frozen/exercise-draft-format1.txt"),
    );
    storage.write(KEY, text);
    storage.write("quorarium-write", "1 fix-raft/3");
    let draft = open(&storage);
    assert_eq!(&**draft.text(), "// Zoë\nconst timers = [];\n");
    assert_eq!(
        (draft.record().has_passed, &*draft.record().previous),
        (true, "// An earlier attempt.\n")
    );
    assert_eq!(draft.record().to_string(), text);
    assert_eq!(last_opened(&*storage).as_deref(), Some("fix-raft/3"));
}

#[test]
fn the_stored_code_of_each_release_opens_whole() {
    for release in ["e84b297b", "a0462045", "3de75edd"] {
        let storage = Rc::new(Memory::of_release(release));
        let stored = storage.read("quorarium-write/write-raft/1");
        let place = Place { lesson: "write-raft".into(), part: 0, file: None };

        let draft = Draft::open(storage.clone(), &place, "starter".into());
        assert_eq!(Some(&**draft.text()), stored.strip_prefix("1 open 1388\n"));
        assert_eq!(last_opened(&*storage).as_deref(), Some("write-raft/1"));
    }
}

#[test]
fn replaced_code_survives_a_reload_and_further_replacements() {
    let storage = Rc::default();
    let mut draft = open(&storage);
    draft.edit("mine".into());
    draft.replace("solution".into(), &["solution"]);
    draft.replace("starter".into(), &["solution"]);
    let draft = open(&storage);
    assert_eq!((&**draft.text(), &*draft.record().previous), ("starter", "mine"));
}

#[test]
fn imported_code_does_not_displace_the_previous_code() {
    let mut draft = open(&Rc::default());
    draft.edit("mine".into());
    for text in ["from a link", "from a file", "starter"] {
        draft.replace(text.into(), &[]);
        assert_eq!(draft.record().previous, "mine");
    }
    draft.replace("mine".into(), &[]);
    draft.edit("mine, edited".into());
    draft.replace("from a link".into(), &[]);
    assert_eq!(draft.record().previous, "mine, edited");
}

#[test]
fn an_empty_editor_is_not_taken_for_the_starter() {
    let storage = Rc::default();
    open(&storage).edit("".into());
    assert_eq!(&**open(&storage).text(), "");
}

#[test]
fn two_tabs_lose_neither_text() {
    let storage = Rc::default();
    let (mut one, mut other) = (open(&storage), open(&storage));
    one.edit("first".into());
    assert!(other.follow() && &**other.text() == "first");
    one.edit("second".into());
    one.pass();
    other.edit("third".into());
    let record = Record::load(&*storage, &place(2));
    assert_eq!(
        (record.code.as_deref(), &*record.previous, record.has_passed),
        (Some("third"), "second", true)
    );
}

#[test]
fn a_full_storage_is_reported_until_it_has_room() {
    let storage = Rc::<Memory>::default();
    let mut draft = open(&storage);
    storage.is_full.set(true);
    draft.edit("mine".into());
    assert_eq!(
        (draft.unsaved, draft.follow(), &**draft.text()),
        (Some(Unsaved::Rejected), false, "mine")
    );
    storage.is_full.set(false);
    draft.retry();
    assert_eq!((draft.unsaved, &**open(&storage).text()), (None, "mine"));
}

#[test]
fn damaged_and_newer_entries_are_not_destroyed() {
    let storage = Rc::<Memory>::default();
    for damaged in ["1 open 99\ncut off", "1 open 1\në", "no heading"] {
        storage.write(KEY, damaged);
        open(&storage).edit("mine".into());
        assert_eq!(open(&storage).record().previous, damaged);
    }
    storage.write(KEY, "2 later\ncode");
    let mut draft = open(&storage);
    draft.edit("mine".into());
    assert_eq!((draft.unsaved, &*storage.read(KEY)), (Some(Unsaved::Newer), "2 later\ncode"));
}

#[test]
fn a_part_continues_with_the_nearest_code_of_its_own_chain() {
    let storage = Rc::<Memory>::default();
    for part in [0, 2] {
        Draft::open(storage.clone(), &place(part), "".into()).edit(format!("part {part}").into());
    }
    let from = |part| inherited(&*storage, &place(part), |part| part >= 2);
    assert_eq!([from(1), from(2), from(4)], [None, None, Some((2, "part 2".into()))]);
}

#[test]
fn a_lecturers_lesson_does_not_touch_the_built_in_one_of_the_same_name() {
    let storage = Rc::<Memory>::default();
    let theirs = Place { file: Some("a b.lesson".into()), ..place(2) };
    Draft::open(storage.clone(), &theirs, "".into()).edit("theirs".into());
    remember_opened(&*storage, &theirs);
    assert_eq!((&**open(&storage).text(), last_opened(&*storage)), ("starter", None));
    let address = theirs.address();
    let (path, mut query) = Query::split(&address);
    assert_eq!(Place::parse(path.trim_start_matches("#/write/"), &mut query), Ok(Some(theirs)));
}

#[test]
fn a_wrong_address_says_what_is_wrong() {
    for (name, query) in [("fix-raft/0", ""), ("fix-raft/x", ""), ("../a", ""), ("", "file=")] {
        assert!(Place::parse(name, &mut Query::parse(query)).is_err(), "{name}?{query}");
    }
    let (packed, link, problems) = read_link(&Query::parse("s=1a%2B&k=3"));
    assert_eq!((packed, link.step), (None, None));
    assert!(problems[0].contains("is damaged"), "{problems:?}");
}

#[test]
fn shared_code_comes_back_unchanged() {
    for code in [None, Some(String::new()), Some(format!("code\n{RAFT}"))] {
        let shared = Shared { schedule: "cluster custom-raft 3\nstep 2\n".into(), code };
        assert_eq!(Shared::read(&shared.text()), shared);
    }
}

#[test]
fn a_step_and_a_message_lead_to_the_lines_that_made_them() {
    let schedule = "cluster custom-raft 3\ntimers manual\nnetwork manual\ntimeout A election\ndeliver A->B RequestVote\n";
    let session = play(schedule, &NodeCode::compile(RAFT).unwrap()).unwrap().session;
    let line = |number: u32| RAFT.lines().nth(number as usize - 1).unwrap().trim();
    // The vote calls helpers from two functions, and the lines of the second one explain it.
    let (first, last) = lines::focus(&lines::ran_in(&session, 2)).unwrap();
    assert_eq!((line(first), last - first < 6), ("persist(node);", true));
    assert!(line(last).contains("RequestVoteReply"), "{}", line(last));
    let senders: Vec<_> = (session.world().in_flight().iter())
        .map(|packet| lines::sender(&session, packet.number).unwrap())
        .collect();
    assert_eq!(senders.iter().map(|it| it.step).collect::<Vec<_>>(), [1, 2]);
    for sender in senders {
        assert!(line(sender.lines[0]).contains(&format!("type: \"{}\"", sender.kind)));
    }
}

#[test]
fn a_stop_is_no_pass_and_a_longer_search_adds_to_one() {
    let search = SearchPlan {
        protocol: "custom-raft".into(),
        sizes: vec![3],
        faults: Vec::new(),
        requests: false,
        events: 100,
        setup: Vec::new(),
    };
    let plan = Plan { rules: vec!["cluster custom-raft 3\n".into()], stories: Vec::new(), search };
    let code = NodeCode::compile(RAFT).unwrap();
    let test = |plan: &Plan, seed| Tester::new(plan, &code, &[], seed).unwrap().finish();

    let mut results = Results::begin(RAFT.into(), &plan, 0);
    results.stop("stopped");
    assert_eq!(results.report.layers[0].verdict, Verdict::Unfinished("stopped".into()));
    assert!(!results.has_passed() && !results.can_extend() && !results.has_passed_scripts());

    let mut tester = Tester::new(&plan, &code, &[], 1).unwrap();
    tester.step();
    results.hear(tester.report().clone());
    assert!(results.has_passed_scripts() && !results.has_passed() && !results.has_failed());

    results.hear(test(&plan, 1));
    let first = results.report.tried;
    let (longer, seed) = results.extend(&plan);
    assert_eq!((seed, results.can_extend()), (first.next_seed, false));
    results.hear(test(&longer, seed));
    assert!(results.can_extend() && results.report.layers.len() == 2);
    assert!(
        results.report.tried.events >= 2 * first.events && results.report.tried.runs > first.runs
    );

    results.extend(&plan);
    results.stop("stopped");
    assert!(results.report.has_passed());
}

#[test]
fn the_function_around_a_line_is_found_by_its_indentation() {
    let source =
        "const a = 1;\nfunction f() {\n  if (a) {\n\n    g();\n  }\n}\nconst g = () => a;\n";
    assert_eq!(super::lines::function_around(source, 5), Some((2, 7)));
    assert_eq!(super::lines::function_around(source, 1), None);
    assert_eq!(super::lines::function_around(source, 8), None);
}
