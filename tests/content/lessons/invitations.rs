//! `invite` hands a stop's next action to the reader, in lessons and in stories.

use super::{COURSE, listed, source};
use quorarium_core::lesson::collection::{File, assemble};
use quorarium_core::lesson::compile::read;
use quorarium_core::lesson::passage::Kind;
use quorarium_core::lesson::player::{LessonPlayer, perform};
use quorarium_core::lesson::reading::Reading;
use quorarium_core::picture::layouts::invitation::{is_on_links, notes};
use quorarium_core::picture::spec::PictureSpec;
use quorarium_core::scenario::parse::{parse, parse_statement};
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::resolving::moves::{Actor, InvitedMove, Move};
use std::rc::Rc;

const STORY: &str = "cluster raft 3\ntimeout A\nsettle\nnote A leads.\ninvite \"<b>Cut</b> it off\"\nisolate A\nnote Alone.\n";

/// A lesson whose second scenario block begins on line 17.
fn lesson(statements: &str) -> String {
    let front = "+++\nformat = 1\nid = \"own\"\ntitle = \"Own\"\nminutes = 1\n+++\nAbout.\n\n";
    let set_up =
        "## One\n```scenario\ncluster raft 3\ntimeout A\nsettle\n```\nThere is a leader.\n";
    format!("{front}{set_up}```scenario\n{statements}\n```\nIt is gone.\n")
}

#[test]
fn a_story_invites_at_its_stop_and_takes_no_extra_step() {
    let mut session = open_scenario(STORY).unwrap().session;
    let plain = open_scenario(&STORY.replace("invite", "# invite")).unwrap().session;
    assert_eq!((session.fingerprint(), session.stops()), (plain.fingerprint(), plain.stops()));
    assert_eq!(session.invited_move(), None);

    session.seek(session.stops()[0].step);
    let invited = session.invited_move().unwrap();
    assert_eq!(invited.label, "<b>Cut</b> it off");

    let is_the_move = |line| {
        Move::of(&parse_statement(line).unwrap(), session.world()) == Some(invited.action.clone())
    };
    assert!(["isolate A", "partition B C | A", "cut A-C A-B"].into_iter().all(is_the_move));
    assert!(!["isolate B", "cut A-B", "crash A"].into_iter().any(is_the_move));
}

const RAFT: &str = "cluster raft 3\ntimeout A\nsettle\nrequest x=1\nsettle\nadd D learner\nsettle";
const LOCK: &str = "cluster zookeeper 3\nname c1=Ann c2=Ben\nrun until leader != none\nrun 100ms\nrecipe c1 lock /l\nrun 100ms";
const PODS: &str = "cluster etcd 3\nkubernetes nodes=2\nrun 1s";

/// A story at the stop that invites an action. It is opened from its own export, as it is after a reload.
fn inviting(set_up: &str, action: &str) -> (Session, InvitedMove) {
    let text = format!("{set_up}\nnote Go.\ninvite any\n{action}\nstep\nnote Done.\n");
    let export = open_scenario(&text).unwrap().session.to_whole_scenario();
    let mut session = open_scenario(&export).unwrap().session;
    session.seek(session.stops()[0].step);

    let invited = session.invited_move().unwrap();
    (session, invited)
}

#[test]
fn every_family_of_actions_has_a_label_and_an_actor_and_is_recognized() {
    let paused = format!("{LOCK}\npause c1");
    let cases = [
        (RAFT, "add E", "Add E", "A"),
        (RAFT, "promote D", "Promote D", "D"),
        (RAFT, "remove leader", "Remove A", "A"),
        (RAFT, "reconfigure B C D", "Change the configuration", "A"),
        (RAFT, "transfer to C", "Make C the leader", "C"),
        (RAFT, "wipe B", "Wipe B's disk", "B"),
        (RAFT, "snapshot B", "Take a snapshot on B", "B"),
        (RAFT, "heartbeat A", "Send A's heartbeat", "A"),
        (RAFT, "retry c1", "Retry c1's request", "client c1"),
        (RAFT, "backup B", "Backup B", "B"),
        ("cluster raft 3\ncrash B", "restart B force-new-cluster", "Force a new cluster on B", "B"),
        ("cluster raft 3", "set loss 5%", "Set loss to 5%", "A"),
        (LOCK, "pause c1", "Pause Ann", "c1"),
        (&paused, "resume c1", "Resume Ann", "c1"),
        (LOCK, "isolate c1", "Cut off Ann", "c1"),
        (LOCK, "cut c1-A", "Cut the link", "c1"),
        (LOCK, "recipe c2 lock /l", "Request the lock for Ben", "c2"),
        (LOCK, "recipe c1 use", "Use Ann's lock", "c1"),
        (LOCK, "recipe c1 release", "Release Ann's lock", "c1"),
        (LOCK, "request create /a 1 as c2", "Send the request", "c2"),
        (LOCK, "set fencing on", "Turn fencing on", "the resource"),
        (PODS, "kubectl apply web replicas=2", "Run kubectl", "kubectl"),
        (PODS, "crash n2", "Crash n2", "n2"),
    ];
    for (set_up, action, label, actor) in cases {
        let (session, invited) = inviting(set_up, action);
        let world = session.world();
        let found = match invited.action.actor(world).unwrap() {
            Actor::Node(node) => world.cluster().name(node).to_string(),
            Actor::Client(client) => format!("client {client}"),
            Actor::Resource(_) => "the resource".to_string(),
            other => panic!("{action}: {other:?}"),
        };
        assert_eq!((&*invited.label, &*found), (label, actor));

        for line in [action, &invited.statement] {
            let made = Move::of(&parse_statement(line).unwrap(), world);
            assert_eq!(made.as_ref(), Some(&invited.action), "{line}");
        }
    }
}

#[test]
fn any_offers_the_same_action_to_the_others_that_can_do_it() {
    let paused = format!("{LOCK}\npause c1\npause c2");
    let cases = [
        (RAFT, "crash leader", "crash B, crash C, crash D"),
        (RAFT, "isolate B", "isolate A, isolate C, isolate D"),
        (RAFT, "transfer to C", "transfer to B"),
        (RAFT, "promote D", ""),
        (RAFT, "add E", ""),
        (RAFT, "partition A B | C D", ""),
        (LOCK, "crash A", "crash B, crash C"),
        (
            LOCK,
            "recipe c2 lock /l",
            "recipe c1 lock /l, recipe c3 lock /l, recipe c4 lock /l, recipe c5 lock /l",
        ),
        (&paused, "resume c1", "resume c2"),
        (PODS, "crash n1", "crash n2"),
        (PODS, "crash s1", "crash cm1, crash n1, crash n2"),
    ];
    for (set_up, action, expected) in cases {
        let (session, invited) = inviting(set_up, action);
        let others = Vec::from_iter(invited.others.iter().map(|other| &*other.statement));
        assert_eq!(others.join(", "), expected);

        let notes = notes(&invited, &PictureSpec::of_step(&session), &session);
        assert_eq!(notes.iter().any(|note| note.contains("remove `any`")), others.is_empty());
    }
}

#[test]
fn a_cut_that_no_line_can_show_has_its_tag_on_a_node() {
    let small = format!("{LOCK}\npicture plain with locks");
    let cases = [
        (RAFT, "isolate B", false, true),
        (RAFT, "isolate B", true, false),
        (LOCK, "isolate c1", false, false),
        (LOCK, "cut A-B", false, true),
        (&small, "cut A-B", false, false),
    ];
    for (set_up, action, is_any, has_line) in cases {
        let (session, mut invited) = inviting(set_up, action);
        invited.others.retain(|_| is_any);
        let picture = PictureSpec::of_step(&session);
        assert_eq!(is_on_links(&invited, &picture, session.world()), has_line, "{action}");
    }
}

#[test]
fn a_setting_is_not_invited_at_the_stop_that_follows_it() {
    let text = "cluster raft 3\nstep\nnote Go.\ninvite\nset loss 5%\nnote Done.\n";
    assert_eq!(open_scenario(text).unwrap().session.invited_move(), None);
}

#[test]
fn every_export_of_a_story_opens_again_even_if_it_ends_or_forks_at_the_invitation() {
    let mut session = open_scenario(STORY).unwrap().session;
    let stop = session.stops()[0].step;
    session.seek(stop);
    assert!(parse(&session.to_scenario()).is_ok());

    perform(&mut session, "run 5ms\ncrash B").unwrap();
    assert!(parse(&session.to_scenario()).is_ok());
    let mut copy = open_scenario(&session.to_whole_scenario()).unwrap().session;
    perform(&mut copy, &format!("switch main at {stop}")).unwrap();
    assert!(copy.invited_move().is_some());
}

#[test]
fn a_bad_invitation_is_an_error_on_its_line_that_names_the_accepted_forms() {
    let forms = "one action of the reader";
    let cases = [
        ("invite", forms),
        ("invite\nrun 5ms\ncrash A", forms),
        ("invite\nexpect leader = A", forms),
        ("invite\ncrash A B", forms),
        ("invite Crash it\ncrash A", "`invite any \"Label\"`"),
    ];
    for (statements, advice) in cases {
        let errors = parse(&format!("cluster raft 3\nnote Go.\n{statements}")).unwrap_err();
        assert!(errors[0].line == 3 && errors[0].message.contains(advice), "{errors:?}");

        let errors = listed("", &read(&lesson(statements)).unwrap_err());
        assert!(errors.starts_with(":17:") && errors.contains(advice), "{errors}");
    }

    let errors = parse("cluster raft 3\nnote Go.\nstep\ninvite\ncrash A").unwrap_err();
    assert!(errors[0].line == 4 && errors[0].message.contains("belongs to a stop"), "{errors:?}");
    let errors = listed("", &read(&lesson("step\ninvite\ncrash A")).unwrap_err());
    assert!(errors.starts_with(":18:") && errors.contains("belongs to a stop"), "{errors}");
}

#[test]
fn a_lesson_names_the_move_and_keeps_it_out_of_its_run() {
    let labels = [
        ("crash A", "Crash A"),
        ("partition B C | A", "Cut off A"),
        ("cut A-B", "Cut the link"),
        ("request x=1", "Send the request"),
        ("pause leader", "Pause A"),
        ("set pre-vote on", "Turn pre-vote on"),
        ("set latency 5ms", "Set latency to 5ms"),
        ("remove C", "Remove C"),
    ];
    for (action, label) in labels {
        let lesson = Rc::new(source(&lesson(&format!("invite\n{action}"))).lesson);
        let (player, mut session) = LessonPlayer::enter(lesson, 0).unwrap();
        let mut reading = Reading::new(player);
        assert_eq!(reading.invited_move(&session).unwrap().label, label);

        assert!(reading.go_to(1, &mut session).is_none());
        assert_eq!(reading.invited_move(&session), None);
        assert!(!session.to_whole_scenario().contains("invite"));
    }
}

#[test]
fn a_translation_may_change_the_label_but_not_the_action() {
    let errors = |statements: &str| {
        let german = lesson(statements).replace("minutes = 1", "minutes = 1\nlang = \"de\"");
        let files = [("own.md", lesson("invite \"Crash it\"\ncrash A")), ("own.de.md", german)];
        assemble(&files.map(|(path, text)| File { path: path.to_string(), text })).wrong.len()
    };
    assert_eq!(errors("invite \"Ausschalten\"\ncrash A"), 0);
    assert_eq!(errors("invite \"Ausschalten\"\ncrash B"), 1);
}

#[test]
fn an_overview_lets_its_reader_act_by_the_second_screen_and_then_at_least_at_every_fifth() {
    let overviews =
        COURSE.lessons.iter().filter(|(_, source)| source.lesson.id.ends_with("-overview"));
    let mut count = 0;
    for (_, source) in overviews {
        let lesson = Rc::new(source.lesson.clone());
        let mut are_active = Vec::new();
        for part in 0..lesson.own_parts() {
            let (player, mut session) = LessonPlayer::enter(lesson.clone(), part).unwrap();
            let mut reading = Reading::new(player);
            for (index, passage) in lesson.passages(part).into_iter().enumerate() {
                session = reading.go_to(index, &mut session).unwrap_or(session);
                let has_task = matches!(passage.kind, Kind::Question(_) | Kind::Goals);
                are_active.push(has_task || reading.invited_move(&session).is_some());
            }
        }

        let longest = are_active.split(|is_active| *is_active).map(<[bool]>::len).max();
        assert!(
            are_active[..2].contains(&true) && longest <= Some(4),
            "{}: {are_active:?}",
            lesson.id
        );
        count += 1;
    }
    assert_eq!(count, 3);
}
