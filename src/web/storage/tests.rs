//! Tests of the saved texts, with several tabs on one storage.

use super::saved::{Kind, SavedWork};
use super::{Memory, Storage};

const LAB: &str = "lab/raft";
const STORY: &str = "title Elections\ncluster raft 3\n# A times out first.\ntimeout A\n";

fn tab<'a>(storage: &'a Memory, name: &str, now: u64) -> SavedWork<'a> {
    SavedWork { storage, tab: name.to_string(), now: 1_000_000 + now }
}

fn texts(storage: &Memory) -> Vec<String> {
    tab(storage, "any", 0).around(LAB).into_iter().map(|it| it.text).collect()
}

fn opening_draft(storage: &Memory, name: &str) -> Option<String> {
    tab(storage, name, 99).next_draft(LAB, true).map(|it| it.text)
}

#[test]
fn drafts_of_version_1_come_back_newest_first() {
    let storage = Memory::default();
    let frozen = include_str!("../../../tests/data/frozen/draft-format1.txt");
    storage.write("quorarium-draft:lab/raft", frozen);
    storage.write("quorarium-draft:lab/raft#1", "quorarium draft 1\nfirst");
    storage.write("quorarium-draft:lab/raft#2", "quorarium draft 1\nsecond");
    let work = tab(&storage, "a", 0);
    for text in ["cluster raft 3\ncrash F\n", "second", "first"] {
        let draft = work.next_draft(LAB, false).unwrap();
        assert_eq!((draft.place(), draft.text.as_str()), (LAB, text));
        work.release_draft(&draft.id);
    }
    assert_eq!(work.next_draft(LAB, true), None);
    assert_eq!(texts(&storage).len(), 3);
}

#[test]
fn an_entry_of_version_2_keeps_opening_and_a_later_version_is_left_alone() {
    let (storage, name) = (Memory::default(), "quorarium-draft:lab/raft#k3x9a0qz-1798500000000");
    let frozen = include_str!("../../../tests/data/frozen/draft-format2.txt");
    storage.write(name, frozen);
    storage.write("quorarium-draft:lab/raft#later-1", "quorarium draft 3\ncluster raft 3\n");
    let work = tab(&storage, "a", 0);
    let [entry] = &work.around("lab/zab")[..] else { panic!("only one entry can be read") };
    assert_eq!((entry.kind, entry.time), (Kind::Run, 1_798_500_000_000));
    assert_eq!(entry.text, "title Zoë's lecture\ncluster raft 3\n# A comment.\n");
    work.put(entry);
    assert_eq!((storage.read(name).as_str(), storage.names().len()), (frozen, 2));
}

#[test]
fn the_saved_texts_of_e84b297b_open_whole() {
    let storage = Memory::of_release("e84b297b");
    let entries = tab(&storage, "a", 0).around(LAB);

    let kinds = Vec::from_iter(entries.iter().map(|it| (it.place(), it.kind)));
    let draft = ("lab/two-phase-commit", Kind::Draft);
    assert_eq!(kinds, [("lab/pbft", Kind::Run), (LAB, Kind::Run), draft]);

    for entry in &entries {
        let stored = storage.read(&format!("quorarium-draft:{}", entry.id));
        assert_eq!(entry.text, stored.split_once('\n').unwrap().1);
    }
}

/// Checks that every saved text of a storage opens unchanged, and returns their number.
fn open_every_text(storage: &Memory) -> usize {
    let work = tab(storage, "a", 0);
    let names = storage.names();
    let ids = Vec::from_iter(names.iter().filter_map(|name| name.strip_prefix("quorarium-draft:")));

    for id in &ids {
        let stored = storage.read(&format!("quorarium-draft:{id}"));
        assert_eq!(work.get(id).expect(id).text, stored.split_once('\n').unwrap().1);
    }
    ids.len()
}

#[test]
fn the_visits_of_90e6035b_open_whole() {
    assert_eq!(open_every_text(&Memory::of_release("90e6035b")), 9);
}

#[test]
fn the_texts_and_visits_of_e58df450_open_whole() {
    assert_eq!(open_every_text(&Memory::of_release("e58df450")), 7);
}

#[test]
fn the_texts_and_visits_of_3de75edd_open_whole() {
    assert_eq!(open_every_text(&Memory::of_release("3de75edd")), 6);
}

#[test]
fn the_texts_forms_and_visits_of_a0462045_open_whole() {
    let storage = Memory::of_release("a0462045");
    assert_eq!(open_every_text(&storage), 12);

    let work = tab(&storage, "a", 0);
    assert!(work.form("history").starts_with("ann: |-Wy7-|\n"));
    assert_eq!(work.of_visit("247618198759281", "work").unwrap(), "answers=0000&revealed=true");
}

#[test]
fn each_tab_gets_its_own_draft_back() {
    let storage = Memory::default();
    let first = tab(&storage, "a", 1).save_draft(LAB, None, "one");
    tab(&storage, "b", 2).save_draft(LAB, None, "two");
    tab(&storage, "a", 3).save_draft(LAB, Some(first), "one, edited");
    assert_eq!(opening_draft(&storage, "a").unwrap(), "one, edited");
    assert_eq!(opening_draft(&storage, "b").unwrap(), "two");
    assert_eq!(opening_draft(&storage, "new").unwrap(), "one, edited");
    assert_eq!(tab(&storage, "a", 4).next_draft("lab/zab", true), None);
}

#[test]
fn a_tab_that_continues_or_discards_the_draft_of_another_leaves_it_intact() {
    let storage = Memory::default();
    let original = tab(&storage, "a", 1).save_draft(LAB, None, "one");
    let copy = tab(&storage, "b", 2).save_draft(LAB, Some(original), "replaced");
    assert_eq!(opening_draft(&storage, "b").unwrap(), "replaced");
    assert_eq!(tab(&storage, "b", 3).find_draft(LAB, "replaced"), Some(copy.clone()));
    tab(&storage, "b", 3).release_draft(&copy);
    assert_eq!(opening_draft(&storage, "b"), None);
    assert_eq!(opening_draft(&storage, "a").unwrap(), "one");
}

#[test]
fn the_draft_of_another_tab_does_not_hide_the_story_of_this_one() {
    let storage = Memory::default();
    tab(&storage, "a", 1).save_run(LAB, "", STORY);
    tab(&storage, "b", 2).save_draft(LAB, None, "two");
    assert_eq!(opening_draft(&storage, "a"), None);
}

#[test]
fn an_edit_replaces_its_story_but_another_story_or_another_tab_does_not() {
    let (storage, edited) = (Memory::default(), STORY.replace("first", "before B"));
    let work = tab(&storage, "a", 1);
    let id = work.save_run(LAB, "", STORY);
    assert_eq!(work.save_run(LAB, STORY, &edited), id);
    assert_eq!(work.save_run(LAB, STORY, &edited), id);
    assert_eq!(work.save_run(LAB, &edited, &edited), id);
    assert_eq!(texts(&storage), [edited.as_str()]);

    let (other, longer) = ("cluster zab 5\n", format!("{edited}step\n"));
    work.save_run(LAB, &edited, other);
    tab(&storage, "b", 2).save_run(LAB, &edited, &longer);
    assert_eq!(texts(&storage), [&edited, other, &longer]);
}

#[test]
fn a_tab_keeps_its_own_form_and_a_new_tab_continues_the_latest() {
    let storage = Memory::default();
    tab(&storage, "a", 0).save_form("grid", "first");
    tab(&storage, "b", 1).save_form("grid", "second");
    let forms = || ["a", "b", "c"].map(|name| tab(&storage, name, 9).form("grid"));
    assert_eq!(forms(), ["first", "second", "second"]);

    tab(&storage, "b", 2).save_form("grid", "");
    assert_eq!(forms(), ["first", "", ""]);
}

#[test]
fn only_old_visits_make_room_for_new_ones() {
    let storage = Memory::default();
    let work = tab(&storage, "a", 0);
    work.save_run(LAB, "", STORY);
    work.save_form("grid", "typed");

    for visit in 0..=200 {
        tab(&storage, "a", visit).save_for_visit(&visit.to_string(), "work", "text");
    }

    assert_eq!(
        ["0", "1", "200"].map(|it| work.of_visit(it, "work").is_some()),
        [false, true, true]
    );
    assert_eq!(work.form("grid"), "typed");
    assert_eq!(texts(&storage), [STORY]);
}

#[test]
fn a_very_long_run_survives_a_visit_to_another_page() {
    let storage = Memory::default();
    tab(&storage, "a", 0).save_for_visit("lab", "work", "text");
    tab(&storage, "a", 1).save_for_visit("lab", "run", &"step\n".repeat(300_000));

    let later = tab(&storage, "a", 2);
    later.save_for_visit("lesson", "work", "text");
    assert!(later.of_visit("lab", "work").is_some() && later.of_visit("lab", "run").is_some());
}

#[test]
fn the_work_in_parts_has_a_bound_of_its_own() {
    let storage = Memory::default();
    let at = |now| SavedWork { storage: &storage, tab: "one".to_string(), now };
    let draft = at(0).save_draft("lab/raft", None, "cluster raft 3");
    for part in 1..=300 {
        at(part).save_for_part(&format!("/flp/{part}"), "index=1");
    }

    let kept = (1..=300).filter(|part| at(301).of_part(&format!("/flp/{part}")).is_some());
    assert!(kept.eq(101..=300));
    assert!(at(301).get(&draft).is_some());
}
