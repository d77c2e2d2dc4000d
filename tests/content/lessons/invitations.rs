//! `invite` hands a stop's next action to the reader, in lessons and in stories.

use super::{COURSE, listed, source};
use quorarium::lesson::collection::{File, assemble};
use quorarium::lesson::compile::read;
use quorarium::lesson::passage::Kind;
use quorarium::lesson::player::{Player, perform};
use quorarium::lesson::reading::Reading;
use quorarium::scenario::parse::{parse, parse_statement};
use quorarium::session::moves::Move;
use quorarium::session::open::open_scenario;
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
    let forms = "`crash`, `restart`, `timeout`, `partition`, `isolate`, `cut`, `heal`, `request`, `propose`, `deliver` or `drop`";
    let cases = [
        ("invite", forms),
        ("invite\nrun 5ms\ncrash A", forms),
        ("invite\nwipe A", forms),
        ("invite\ncrash A B", forms),
        ("invite any\nisolate A", "only above `crash`"),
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
    ];
    for (action, label) in labels {
        let lesson = Rc::new(source(&lesson(&format!("invite\n{action}"))).lesson);
        let (player, mut session) = Player::enter(lesson, 0).unwrap();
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
            let (player, mut session) = Player::enter(lesson.clone(), part).unwrap();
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
