//! What the plain picture says after a disaster: a destroyed server has no log, and many violations take one line.

use super::fonts::Fonts;
use super::overviews::{FRAMES, draw};
use quorarium_core::lesson::compile;
use quorarium_core::lesson::player::{LessonPlayer, perform};
use quorarium_core::scene::consequences::violations_label;
use quorarium_core::session::Session;
use std::rc::Rc;

/// A lesson with one stop, whose picture block begins on line 15.
fn lesson(picture: &str) -> String {
    let front =
        "+++\nformat = 1\nid = \"own\"\ntitle = \"Own\"\nminutes = 1\n+++\nAbout.\n## One\n";
    let overview = "```overview\nknown = [\"logs\"]\n```\n";
    let set_up = "```scenario\ncluster raft 3\n```\n";
    format!("{front}{set_up}{overview}```picture\n{picture}\n```\n```headline\nLook.\n```\n")
}

/// That stop, after all three servers have stored x←1.
fn enter(picture: &str) -> (LessonPlayer, Session) {
    let lesson = Rc::new(compile::read(&lesson(picture)).unwrap().lesson);
    let (player, mut session) = LessonPlayer::enter(lesson, 0).unwrap();
    perform(&mut session, "timeout A\nsettle\nrequest x=1\nsettle\nheartbeat A\nsettle").unwrap();
    (player, session)
}

fn texts(player: &LessonPlayer, session: &Session, frame: (u32, u32)) -> Vec<String> {
    let texts = Fonts::new().texts(&draw(player, session, frame), "stage");
    texts.into_iter().map(|text| text.text).collect()
}

#[test]
fn a_hidden_log_is_left_out_only_while_its_server_is_down() {
    for notation in ["", "show = [\"indexes\"]"] {
        let (player, mut session) = enter(&format!("hide = [\"B.log\", \"clients\"]\n{notation}"));
        for (action, logs) in [("crash C", 3), ("crash B", 2), ("restart B", 3)] {
            perform(&mut session, action).unwrap();
            let drawn = texts(&player, &session, FRAMES[0]);
            let copies = drawn.iter().filter(|text| text.ends_with("x←1")).count();
            assert_eq!(copies, logs, "{action}: {drawn:?}");

            // A reader who cannot see the picture is told about the same logs.
            let words = player.picture_spec(&session).assemble(&session, session.scene()).words();
            let told = words.split("B, ").nth(1).unwrap().split("C, ").next().unwrap();
            assert_eq!(told.contains("x←1"), logs == 3, "{action}: {words}");
        }
    }
}

#[test]
fn hiding_the_log_of_an_unknown_server_is_an_error_on_its_line() {
    let errors = compile::read(&lesson("hide = [\"Z.log\"]")).unwrap_err();
    assert!((15..=16).contains(&errors[0].line), "{errors:?}");
    assert!(errors[0].message.contains("a server's log such as B.log"), "{errors:?}");
}

#[test]
fn violations_that_are_not_named_are_counted() {
    let titles = ["Election Safety", "Log Matching", "Durability"];
    let label = |count: usize, room: usize| {
        violations_label(&titles[..count], &|words| words.len() <= room).unwrap_or_default()
    };

    assert_eq!(label(0, 80), "");
    assert_eq!(label(1, 0), "Election Safety violated");
    assert_eq!(label(2, 80), "Election Safety, Log Matching violated");
    assert_eq!(label(3, 80), "Election Safety and 2 more are violated");
    assert_eq!(label(2, 30), "Election Safety violated (+1)");
    assert_eq!(label(2, 25), "2 invariants violated");
}

#[test]
fn a_split_brain_has_one_line_that_accounts_for_every_violation() {
    let (player, mut session) = enter("count = \"none\"");
    let split = "isolate A\ncrash A\nrestart A force-new-cluster\ntimeout A\nsettle\nrequest x=2 to A\nsettle\n\
        timeout B\nsettle\nrequest x=3 as c2 to B\nsettle";
    perform(&mut session, split).unwrap();
    let broken = session.scene().broken.len();
    assert!(broken > 2, "{broken}");

    let counts = [
        format!("and {} more are violated", broken - 1),
        format!("(+{})", broken - 1),
        format!("{broken} invariants violated"),
    ];
    for frame in FRAMES {
        let mut lines = texts(&player, &session, frame);
        lines.retain(|text| text.contains("violated"));
        assert!(lines.len() == 1 && counts.iter().any(|end| lines[0].ends_with(end)), "{lines:?}");
    }
}
