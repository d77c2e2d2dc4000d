//! Lessons and scenarios describe one picture, and every way to draw a stop agrees about it.

use super::fonts::Fonts;
use super::overviews::{FRAMES, draw};
use crate::support::program::{folder, quorarium};
use crate::support::scenarios::{open, open_inline};
use quorarium_core::lesson::compile;
use quorarium_core::lesson::player::{LessonPlayer, Pending};
use quorarium_core::picture::markup::stylesheet::{Theme, stylesheet};
use quorarium_core::picture::stills::{mermaid, still};
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::scenario::presets;
use quorarium_core::session::Session;
use quorarium_core::story::handout::images::{Images, Look};
use std::rc::Rc;

const TWO_SITES: &str = include_str!("../../data/two-sites.md");

/// The last stop before the goal of a lesson's part.
fn at_end(text: &str, part: usize) -> (LessonPlayer, Session) {
    let lesson = Rc::new(compile::read(text).unwrap().lesson);
    let (mut player, mut session) = LessonPlayer::enter(lesson, part).unwrap();
    while !matches!(player.pending(), Pending::Goals | Pending::Nothing) {
        player.go_on(&mut session).unwrap();
    }
    (player, session)
}

fn texts(text: &str, part: usize) -> Vec<String> {
    let (player, session) = at_end(text, part);
    Fonts::new()
        .texts(&draw(&player, &session, FRAMES[0]), "stage")
        .into_iter()
        .map(|text| text.text)
        .collect()
}

fn has(texts: &[String], wanted: &str) -> bool {
    texts.iter().any(|text| text == wanted)
}

#[test]
fn a_lesson_shows_the_groups_and_the_names_of_its_scenario() {
    for part in [0, 1] {
        let texts = texts(TWO_SITES, part);
        for wanted in ["North", "South", "north-1", "south-3", "Web shop", "x←1"] {
            assert!(has(&texts, wanted), "part {part} lacks {wanted}: {texts:?}");
        }
        assert!(!has(&texts, "A") && !has(&texts, "no-op"), "{texts:?}");
    }

    let (player, _) = at_end(TWO_SITES, 0);
    assert!(
        format!("{:?}", player.seen()).contains("Value(\"north-1\")"),
        "the text names the leader differently"
    );
}

#[test]
fn a_lesson_s_own_names_rename_the_picture_once() {
    let lesson = TWO_SITES.replace("name A=north-1 B=north-2 C=south-1 D=south-2 E=south-3\n", "");
    let lesson = lesson.replace("names = { ", "names = { A = \"Server A\", ");
    assert!(has(&texts(&lesson, 0), "Server A"));
    assert_eq!(at_end(&lesson, 0).0.lesson().with_names("Server A, or A"), "Server A, or Server A");
}

#[test]
fn a_picture_line_chooses_the_parts_and_the_kind_of_a_lesson_s_picture() {
    let with = |line: &str| {
        TWO_SITES.replace("timeout A\nsettle\n", &format!("{line}\ntimeout A\nsettle\n"))
    };
    assert!(!has(&texts(TWO_SITES, 0), "T1"));
    assert!(has(&texts(&with("picture plain with terms"), 0), "T1"));

    let (player, session) = at_end(&with("picture full"), 0);
    assert_eq!(player.picture_spec(&session).kind, PictureKind::Full);

    // Without its overview block, the lesson has a column.
    let (before, after) = TWO_SITES.split_once("```overview").unwrap();
    let column = format!("{before}{}", after.split_once("```\n").unwrap().1);
    assert!(has(&texts(&column, 0), "North"));
}

#[test]
fn only_the_listed_clients_are_people() {
    let has_person = |lesson: &str| {
        let (player, session) = at_end(lesson, 0);
        format!("{:?}", draw(&player, &session, FRAMES[0])).contains("shoulders")
    };
    let listing =
        |client| TWO_SITES.replace("known = ", &format!("people = [\"{client}\"]\nknown = "));
    assert_eq!(
        [TWO_SITES.to_string(), listing("c2"), listing("c1")].map(|lesson| has_person(&lesson)),
        [false, false, true]
    );
    assert!(
        format!("{:?}", compile::read(&listing("Ann")).err().unwrap()).contains("only clients")
    );
}

/// The visible shares, such as "2 of 3", and whether the picture is plain.
fn tallies_and_kind(svg: &str, caption: &str) -> (Vec<String>, bool) {
    let mut shares = Vec::new();
    let mut is_hidden = vec![false];
    for element in svg.split('<').skip(1) {
        let (tag, text) = element.split_once('>').unwrap();
        let hides = *is_hidden.last().unwrap() || tag.contains("visibility=\"hidden\"");
        let is_tally = ["class=\"of", "class=\"word strong", "class=\"subject"]
            .iter()
            .any(|class| tag.contains(class));
        if tag.starts_with("g ") {
            is_hidden.push(hides);
        } else if tag == "/g" {
            is_hidden.pop();
        } else if is_tally && !hides && text.contains(" of ") && !caption.contains(text) {
            shares.push(text.to_string());
        }
    }
    (shares, svg.contains("class=\"simple"))
}

#[test]
fn a_step_and_its_stop_have_the_same_tally_and_the_same_kind_of_picture() {
    let diagram = "cluster raft 3\npicture plain\ntimeout A\nsettle\nrequest x=1\nsettle\nnote A has committed the write.\npicture space-time\n";
    let lectures = presets::LECTURES.iter().map(|lecture| lecture.text);
    assert!(compare_stops(lectures.chain([diagram])) > 50);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_built_in_step_agrees_with_its_stop() {
    assert!(compare_stops(presets::all().map(|preset| preset.text)) > 50);
}

/// Compares each stop that is alone at its step, and returns the number of those that have a tally.
fn compare_stops<'t>(stories: impl Iterator<Item = &'t str>) -> usize {
    let (style, mut counted) = (stylesheet(Theme::Light), 0);
    for text in stories {
        let mut session = open(text);
        let mut look = Look::default();
        (look.width, look.theme) = (Some(still::WIDTH), Theme::Light);
        let branch = quorarium_core::session::past::bookmark::Bookmark::of(&session).branch;
        let Some(mut images) = Images::of_story(open(text), &branch, look) else { continue };

        let stops = session.stops();
        let captions = Vec::from_iter(
            stops.iter().flat_map(|stop| stop.captions()).map(|caption| caption.step),
        );
        drop(stops);
        for step in captions
            .iter()
            .filter(|step| captions.iter().filter(|other| other == step).count() == 1)
        {
            session.seek(*step);
            // The command line draws a history by itself, which the next test covers.
            if session.picture(None).kind == PictureKind::History {
                continue;
            }
            let index =
                images.index_at(&quorarium_core::session::past::bookmark::Bookmark::of(&session));
            let caption = images.list()[index].1.to_string();
            let of_stop = tallies_and_kind(&images.svg(index), &caption);
            assert_eq!(
                tallies_and_kind(&still::picture(&session, still::WIDTH, &style), &caption),
                of_stop,
                "{caption}"
            );
            counted += usize::from(!of_stop.0.is_empty());
        }
    }
    counted
}

#[test]
fn render_draws_a_chosen_history_and_explains_rows_without_failing() {
    let file = folder("description").join("story.scenario");
    let run = |text: &str, arguments: &[&str]| {
        std::fs::write(&file, text.replace("; ", "\n")).unwrap();
        quorarium(&[arguments, &[&*file.to_string_lossy()]].concat())
    };

    let history =
        "cluster raft 3; timeout A; settle; request x=1; settle; note Done.; picture history";
    for arguments in [&["render"][..], &["render", "--stop", "1"]] {
        let (_, svg, _) = run(history, arguments);
        assert!(svg.contains("Linearizable") && !svg.contains("class=\"node"), "{arguments:?}");
    }

    for command in ["check", "render"] {
        let (code, _, note) =
            run("cluster raft 7; picture plain; note Seven.", &[command, "--strict"]);
        assert!(
            code == Some(0) && note.contains("drawn in rows, because a ring holds at most 5 nodes"),
            "{note}"
        );
        assert_eq!(run("cluster raft 3; name A=vault-1; note Three.", &[command]).2, "");
    }
}

#[test]
fn a_right_to_left_caption_keeps_its_direction_and_a_page_cannot_change_that() {
    let caption = "Raft ממשיך לעבוד עם 2 מתוך 3 שרתים.";
    let svg = still::figure(&open(&format!("cluster raft 3\npicture plain\nnote {caption}")));
    let line =
        svg.lines().find(|line| line.contains(&format!(">\u{202b}{caption}\u{202c}<"))).unwrap();
    assert!(line.contains("text-anchor=\"end\""), "{line}");
    assert!(svg.lines().next().unwrap().contains("direction=\"ltr\""));
}

#[test]
fn two_animations_share_no_id_and_no_class_with_two_meanings() {
    let [one, other] =
        ["crash A; note Down.", "run 30ms; crash B; run 20ms; note Down."].map(|rest| {
            let file = folder("animations").join("story.scenario");
            std::fs::write(
                &file,
                format!("cluster raft 3; picture plain; timeout A; settle; note Up.; {rest}")
                    .replace("; ", "\n"),
            )
            .unwrap();
            quorarium(&["render", "--animate", &file.to_string_lossy()]).1
        });

    let ids =
        Vec::from_iter(one.split(" id=\"").skip(1).map(|rest| rest.split('"').next().unwrap()));
    assert!(!ids.is_empty() && ids.iter().all(|id| !other.contains(&format!("id=\"{id}\""))));

    let rules = Vec::from_iter(
        one.split("@keyframes ").skip(1).map(|rest| rest.split_once("}}").unwrap().0),
    );
    assert!(!rules.is_empty());
    for rule in rules {
        let name = rule.split('{').next().unwrap();
        assert_eq!(other.contains(&format!(".{name}{{")), other.contains(rule), "{name}");
    }
}

#[test]
fn a_mermaid_diagram_has_the_display_names() {
    let session = open_inline(
        "cluster raft 2; name A=etcd-0 c1=\"API server\"; timeout A; settle; request x=1; settle",
    );
    let diagram = mermaid::sequence(&session, 1);
    for line in [
        "actor c1 as API server\n",
        "participant A as etcd-0\n",
        "participant B\n",
        "A->>B: RequestVote",
    ] {
        assert!(diagram.contains(line), "{line} in {diagram}");
    }
}

#[test]
fn a_lesson_with_names_draws_its_values_and_may_hide_a_member_of_a_group() {
    let lesson = |scenario: &str, picture: &str| {
        let (front, _) = TWO_SITES.split_once("## ").unwrap();
        let scenario = scenario.replace("; ", "\n");
        format!(
            "{front}## Part\n```scenario\n{scenario}\n```\n```picture\n{picture}\n```\n```headline\nLook.\n```\n"
        )
    };

    let values = lesson(
        "cluster raft 3; name A=north; timeout A; settle; request x=1; settle",
        "show = [\"values\"]",
    );
    assert!(has(&texts(&values, 0), "x = 1"));

    let (player, session) =
        at_end(&lesson("cluster paxos 3; group Rack P2 A1", "hide = [\"P2\"]"), 0);
    let texts = Fonts::new().texts(&draw(&player, &session, FRAMES[0]), "stage");
    assert_eq!(super::overviews::illegible(&texts, FRAMES[0]), [""; 0]);
    assert!(
        texts.iter().any(|text| text.text == "P1") && texts.iter().all(|text| text.text != "P2")
    );

    assert!(
        compile::read(&lesson("cluster raft 3; picture full", "hide = [\"clients\"]")).is_err()
    );
}
