//! The studio's form: what it records, and what it does with a wrong entry.

use crate::support::scenarios::open;
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::scenario::picture_parts::PicturePart;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::story::figure_form::examples::EXAMPLES;
use quorarium_core::story::figure_form::{Field, PictureForm};

fn form_of(text: &str) -> PictureForm {
    PictureForm::read(text, &open(text)).unwrap()
}

fn recorded(protocol: &str, actions: &[&str]) -> PictureForm {
    let mut form = PictureForm::new(protocol).unwrap();
    for action in actions {
        form.enter(Field::Action(None), action);
        assert_eq!(form.rejected, [], "{protocol}: {}", form.write());
    }
    form
}

/// The failover of three nodes, with the lines that the preview's buttons send.
fn failover() -> PictureForm {
    let mut form = recorded("raft", &["request x=1 to A as c1", "crash A"]);
    let session = open(&form.write());
    let leader = session.world().cluster().name(session.world().leader().unwrap());
    form.enter(Field::Action(None), &format!("request x=2 to {leader} as c1"));
    form
}

fn holds(text: &str, condition: &str) -> bool {
    open_scenario(&format!("{text}expect {condition}\n"))
        .is_ok_and(|opened| opened.problems.is_empty())
}

fn name(node: &str) -> Field {
    Field::Name(node.to_string())
}

#[test]
fn each_action_becomes_a_stop_that_says_what_was_meant() {
    let expected = "cluster raft 3\npicture plain\nseed 7\ntimeout A\nsettle\nnote The cluster has elected a leader.\n\
        request x=1\nsettle\nnote A client sends x←1, which succeeds.\n\
        crash leader\nrun until leader != none\nsettle\nnote The leader crashes. A new leader is elected.\n\
        request x=2\nsettle\nnote A client sends x←2, which succeeds.\n";
    assert_eq!(failover().write(), expected);
}

#[test]
fn a_recorded_failover_survives_another_size_and_another_seed() {
    for size in ["3", "5", "7"] {
        let mut form = failover();
        form.enter(Field::Size, size);
        for seed in 1..=20 {
            let text = form.write().replace("seed 7", &format!("seed {seed}"));
            assert!(text.starts_with(&format!("cluster raft {size}\n")));
            assert!(
                holds(&text, "committed = [x=1 x=2] and leader != A and leader != none"),
                "{text}"
            );
        }
    }
}

#[test]
fn a_fault_is_recorded_without_a_request_and_for_any_size() {
    for (action, line, caption) in [
        ("isolate B", "isolate B", "A node is cut off."),
        ("cut A-B A-C", "isolate leader", "The leader is cut off. A new leader is elected."),
        ("partition A | B C", "isolate leader", "The leader is cut off. A new leader is elected."),
        ("crash C", "crash C", "A node crashes."),
    ] {
        let form = recorded("raft", &[action]);
        let text = form.write();
        assert!(text.contains(&format!("\n{line}\n")) && !text.contains("request"), "{text}");
        assert_eq!(form.captions()[1..], [caption]);
    }
}

#[test]
fn every_protocol_starts_ready_at_every_size_and_records_a_crash_and_a_restart() {
    for entry in quorarium_core::catalog::entries() {
        let fresh = PictureForm::new(entry.name).unwrap();
        for size in &fresh.sizes {
            let mut form = fresh.clone();
            form.enter(Field::Size, &size.to_string());
            assert_eq!((form.size(), &form.rejected[..]), (Some(*size), &[][..]), "{}", entry.name);

            let session = open(&form.write());
            let has_leaders = session.world().protocol().profile().leadership.has_leader;
            assert!(!has_leaders || session.world().leader().is_some(), "{}", form.write());
        }

        let node = &fresh.rows[0].own;
        let form = recorded(entry.name, &[&format!("crash {node}"), &format!("restart {node}")]);
        assert_eq!(open(&form.write()).stops().len(), 3, "{}", form.write());
    }
}

#[test]
fn a_caption_after_a_change_is_in_doubt_until_the_author_looks_at_it() {
    let doubted = |form: &PictureForm| Vec::from_iter((0..5).filter(|at| form.is_in_doubt(*at)));
    let mut form = failover();
    form.enter(Field::Action(Some(2)), "request y=1");
    assert_eq!(doubted(&form), [4]);
    form.enter(Field::Caption(4), "A third write commits.");
    assert_eq!(doubted(&form), [0; 0]);

    form.enter(Field::Removal(3), "");
    assert_eq!(doubted(&form), [3]);
    form.enter(Field::Confirmation(3), "");
    assert_eq!((doubted(&form).len(), form.captions()[3]), (0, "A third write commits."));
}

#[test]
fn the_title_has_a_field() {
    let mut form = failover();
    form.enter(Field::Title, "Zürich fails");
    assert_eq!(
        PictureForm::read(&form.write(), &open(&form.write())).unwrap().title,
        "Zürich fails"
    );
    assert!(
        form.write().starts_with("title Zürich fails\ncluster") && form.has_run_of(&failover())
    );
}

#[test]
fn an_action_follows_the_stop_that_is_shown_unless_a_later_one_would_fail() {
    let mut form = failover();
    form.enter(Field::Action(Some(0)), "request y=1");
    assert!(holds(&form.write(), "committed = [y=1 x=1 x=2]"));

    let before = form.write();
    form.enter(Field::Action(Some(0)), "crash B");
    assert_eq!(form.write(), before);
    assert!(
        form.rejected[0]
            .reason
            .contains(&format!("never get to the stop \"{}", form.captions()[3]))
    );

    form.enter(Field::Removal(1), "");
    assert_eq!((form.write(), &form.rejected[..]), (failover().write(), &[][..]));
}

#[test]
fn a_rejected_entry_leaves_the_others_working_and_applies_once_it_can() {
    let mut form = recorded("etcd", &[]);
    let group = Field::Group("A".to_string());
    form.enter(group.clone(), "eu-central-1 (Frankfurt)");
    form.enter(name("B"), "one");
    form.enter(name("C"), "one");
    form.enter(Field::Caption(0), "Three members.");

    let rejected = Vec::from_iter(form.rejected.iter().map(|entry| (&entry.field, &*entry.text)));
    assert!(
        rejected.len() == 2 && rejected.contains(&(&group, "eu-central-1 (Frankfurt)")),
        "{rejected:?}"
    );
    assert!(
        form.write().contains("name B=\"one\"\n")
            && form.write().ends_with("note Three members.\n")
    );

    form.enter(name("B"), "two");
    assert!(form.write().contains("name C=\"one\"\n"));
    assert_eq!(Vec::from_iter(form.rejected.iter().map(|entry| &entry.field)), [&group]);
}

#[test]
fn the_form_rewrites_only_the_lines_of_its_fields() {
    let story = "note One.\ntimeout A # Go\nnote Two.\npicture full\n";
    let mut form = form_of(&format!("cluster raft 3\ngroup West C\nname c7=Ann\n{story}"));
    form.enter(Field::Part(PicturePart::Clients), "off");
    form.enter(Field::Part(PicturePart::Terms), "on");
    form.enter(name("A"), "the first");
    form.enter(Field::Group("A".to_string()), "West");

    let setup = "picture plain with terms without clients\nname A=\"the first\"\nname c7=\"Ann\"\ngroup \"West\" C A";
    assert_eq!(form.write(), format!("cluster raft 3\n{setup}\n{story}"));
}

#[test]
fn the_form_has_stops_and_a_size_unless_they_would_ruin_the_run() {
    for (text, captions, size) in [
        ("cluster raft 3", &[""][..], Some(3)),
        ("cluster raft 3\nstep 2\nnote Done.\n\n", &["Done."], Some(3)),
        ("cluster raft 3\nnote Early.\nexplain\nstep 2", &["Early.", ""], Some(3)),
        ("cluster raft S1 S2 S3", &[""], None),
        ("cluster raft 3 # Mine", &[], None),
        ("cluster raft 3\nexpect leader = none", &[], None),
        ("cluster raft 3\nstep 2\nbranch other at 1", &[], None),
        ("cluster raft 3\nquestion Who leads?\nreveal No node.", &[], None),
    ] {
        let form = form_of(text);
        assert_eq!((&form.captions()[..], form.size()), (captions, size), "{text}");
    }
}

#[test]
fn a_released_draft_keeps_its_run_until_its_size_changes() {
    let text = "cluster raft 5\npicture plain\nname A=one E=five\nstep 6\ncrash E\nnote Down.\n";
    let mut form = form_of(text);
    assert_eq!(open(&form.write()).fingerprint(), open(text).fingerprint());

    form.enter(Field::Size, "3");
    assert_eq!(
        form.write(),
        "cluster raft 3\npicture plain\nname A=\"one\"\ntimeout A\nsettle\nnote Down.\n"
    );
}

#[test]
fn a_caption_is_kept_as_it_was_typed_or_else_rejected() {
    for caption in ["Zone #1 fails", "\"Quoted\" & <b>", "a; b", "分区", "C# and # of nodes"] {
        let mut form = form_of("cluster raft 3");
        form.enter(Field::Caption(0), caption);
        let reopened = form_of(&form.write());
        let kept = form.rejected.first().map_or(reopened.captions()[0], |entry| &entry.text);
        assert_eq!(kept, caption);
    }
}

#[test]
fn every_example_is_plain_and_editable_and_makes_its_point_at_its_last_stop() {
    let points = [
        "committed = [x=1 x=2] and leader != A",
        "committed = [x=1 x=3] and waiting = [c1] and A.role = leader",
        "resource.writes = [c2] and resource.refused = [c1]",
        "A.config = [A D E] and A.oldConfig = []",
        "running[web] = 3",
    ];
    for (example, point) in EXAMPLES.iter().zip(points) {
        let (session, form) = (open(example.text()), form_of(example.text()));
        assert_eq!((session.protocol(), form.choice.kind), (example.protocol, PictureKind::Plain));
        assert_eq!(session.stops().last().unwrap().step, session.last_step());
        assert!(form.cues() >= 3 && holds(&form.write(), point), "{}", example.name);
    }
}
