//! What the page does with links, files, lines and words, without a browser.

use quorarium::web::action::UiAction;
use quorarium::web::lab::state::sharing::{BrowserEffect, ScenarioText};
use quorarium::web::lab::state::story::StoryTab;
use quorarium::web::lab::state::{LabState, open_session};
use quorarium_core::link::{Link, Source};
use quorarium_core::scenario::presets;
use quorarium_core::session::opening::open;

const SET_UP: &str = "cluster raft 5\nseed 7\n";

fn task(lab: &mut LabState, words: &str) -> BrowserEffect {
    lab.run_lab_task(words.parse().unwrap())
}

fn lab() -> LabState {
    let mut lab = LabState::new(open_session(SET_UP).unwrap());
    lab.playback.reduced_motion = true;
    lab
}

fn does(lab: &mut LabState, actions: &[&str]) {
    for action in actions {
        lab.apply(UiAction::parse(action).unwrap_or_else(|| panic!("{action} is no action")));
        assert_eq!(lab.refusal, "", "{action}");
    }
}

fn open(lab: &mut LabState, text: &ScenarioText) {
    lab.open_text(text, &Link::default(), Vec::new());
}

fn names(lab: &LabState) -> Vec<String> {
    lab.run.shown.branches.iter().map(|branch| branch.name.clone()).collect()
}

fn preset(name: &str) -> ScenarioText {
    ScenarioText::Preset(name.into(), presets::named("raft", name).unwrap().text.into())
}

/// A link of every preset at every tenth step leads another lab to the same state, and so does one of what was added.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn links_lead_to_the_same_moment() {
    for known in presets::of("raft") {
        let mut lab = lab();
        open(&mut lab, &preset(known.name));
        assert_eq!((&*lab.sharing.notice, lab.run.step()), ("", 0), "{}", known.name);
        for step in (0..=lab.run.shown.last_step).step_by(10) {
            does(&mut lab, &[&format!("seek {step}")]);
            let (link, text) = lab.link();
            assert_eq!((link.source.clone(), text), (Some(Source::Named(known.name.into())), None));
            let mut other = self::lab();
            other.open_text(&preset(known.name), &link, Vec::new());
            assert_eq!((&*other.sharing.notice, other.run.step()), ("", step));
            assert_eq!(other.run.shown.fingerprint, lab.run.shown.fingerprint);
        }
        does(&mut lab, &["seek 3"]);
        let running = lab.run.shown.scene.nodes.iter().find(|node| node.up).unwrap();
        let crash = format!("do crash {}", running.name);
        does(&mut lab, &[&crash, "view tables"]);
        let (link, text) = lab.link();
        let mut other = self::lab();
        other.open_text(
            &ScenarioText::Packed(text.expect("it is no preset any more")),
            &link,
            Vec::new(),
        );
        assert_eq!((&*other.sharing.notice, other.run.step(), names(&other)), ("", 4, names(&lab)));
        assert_eq!(other.run.shown.fingerprint, lab.run.shown.fingerprint);
        assert_eq!(other.view_options.view, lab.view_options.view);
    }
}

#[test]
fn a_link_whose_run_has_changed_opens_at_the_nearest_step_and_says_so() {
    let opened = |text: &str, query: &str| {
        let mut lab = lab();
        let text = ScenarioText::Packed(format!("{SET_UP}{text}"));
        lab.open_text(&text, &Link::parse(query).0, Vec::new());
        (lab.run.step(), lab.sharing.notice)
    };
    let differs = "The state at this step differs from the one that was shared.";
    let changed = "The scenario or the simulator has changed since the link was created.";
    assert_eq!(opened("step 12", "k=9&f=0000000000000001"), (9, format!("{differs} {changed}")));
    assert_eq!(
        opened("step 12", "k=20&f=0000000000000001"),
        (12, "This run has no step 20. Showing its last step (12) instead.".to_string())
    );
    assert_eq!(
        opened("step 12", "k=9&b=gone"),
        (9, "This run has no branch named \"gone\". Showing \"main\" instead.".to_string())
    );
    // A line that fails explains the difference, so the simulator is not blamed.
    assert_eq!(
        opened("heal A-B\nstep 12", "k=9&f=0000000000000001"),
        (9, format!("{differs} Line 3: A-B is not cut."))
    );
}

#[test]
fn what_is_no_scenario_changes_nothing() {
    let mut lab = lab();
    does(&mut lab, &["step", "step"]);
    open(&mut lab, &ScenarioText::File("notes.txt".into(), "cluster raft 3\nHello\n".into()));
    assert_eq!((lab.view_options.story, &*lab.sharing.notice), (Some(StoryTab::Text), ""));
    open(&mut lab, &ScenarioText::File("big.txt".into(), "#".repeat(1_000_001)));
    assert!(
        lab.sharing
            .notice
            .starts_with("\"big.txt\" is too large to open. The limit is 1000000 bytes")
    );
    assert_eq!((lab.run.step(), lab.run.shown.scene.nodes.len()), (2, 5));
    let missing = LabState::preset_file("raft", "x");
    assert!(
        missing.unwrap_err().starts_with(
            "Raft has no scenario named \"x\". Available scenarios: half-done-write, "
        )
    );
}

#[test]
fn what_would_never_end_is_cut() {
    let until = "run until time = 1ms within 900000s";
    // A condition that is looked at after every event counts as much as the event.
    for (line, steps) in [("step 4000000000", 1_900), ("run 900000s", 1_900), (until, 950)] {
        let text = format!("cluster raft 3\nset loss 0%\nstep 10\n{line}\ncrash A\n");
        let opened = open::open_within(&text, Some(2_000)).unwrap_or_else(|it| panic!("{it}"));
        assert!(opened.is_truncated, "{line}");
        assert_eq!(opened.problems.len(), 1);
        assert!(
            opened.problems[0].to_string().starts_with("4: this scenario is too long to run here")
        );
        assert!((steps..=steps + 100).contains(&opened.session.last_step()), "{line}");
    }
    let many: String = (0..500).map(|number| format!("branch b{number} at 1\n")).collect();
    let text = format!("cluster raft 3\nstep 2\n{many}");
    let opened = open::open_within(&text, Some(2_000)).unwrap_or_else(|it| panic!("{it}"));
    assert!(opened.is_truncated && opened.session.branches().len() < 30);
}

#[test]
fn lines_are_named_deleted_brought_back_and_compared() {
    let mut lab = lab();
    open(&mut lab, &preset("figure-8"));
    assert_eq!(task(&mut lab, "rename 1 The \"other\" one"), BrowserEffect::Nothing);
    assert_eq!(names(&lab), ["main", "The \"other\" one"]);
    task(&mut lab, "rename 0 first");
    assert_eq!(lab.refusal, "main is the root branch and cannot be renamed");
    task(&mut lab, "compare 0 1");
    let found = lab.sharing.branches.compared(&lab.run).unwrap().found.clone().unwrap();
    assert_eq!((found.split, found.differs.unwrap().step), (57, 58));
    does(&mut lab, &["press branch-0", "press branch-1"]);
    assert_eq!(lab.run.shown.branch(), "The \"other\" one");
    does(&mut lab, &["do switch \"The \\\"other\\\" one\" at 60"]);
    assert_eq!(task(&mut lab, "delete 1"), BrowserEffect::Forget);
    assert_eq!((lab.run.step(), names(&lab).len()), (57, 1));
    assert!(lab.sharing.branches.compared(&lab.run).is_none(), "it is about lines that are gone");
    task(&mut lab, "undo");
    assert_eq!((lab.run.step(), names(&lab).len(), &lab.sharing.branches.deleted), (60, 2, &None));
    task(&mut lab, "branch here");
    assert_eq!(names(&lab).last().map(String::as_str), Some("here"));
    assert_eq!(task(&mut lab, "delete 0"), BrowserEffect::Nothing);
    for impossible in ["compare 9 9", "undo", "delete 9"] {
        task(&mut lab, impossible);
    }
    assert_eq!(names(&lab).len(), 3);
}

#[test]
fn a_long_line_is_searched_in_pieces() {
    let mut lab = lab();
    open(&mut lab, &ScenarioText::File("long".into(), format!("{SET_UP}step 2500\n")));
    assert_eq!(lab.sharing.search.find(&lab.run, "vote"), BrowserEffect::GoOn);
    let mut pieces = 1;
    while lab.sharing.search.go_on(&lab.run) == BrowserEffect::GoOn {
        pieces += 1;
    }
    let told = &lab.sharing.search;
    assert!((5..10).contains(&pieces) && told.is_whole);
    assert_eq!((told.lines.len(), told.lines[1999].0), (2_000, 2_000));
    does(&mut lab, &["seek 100", "do crash A"]);
    lab.sharing.search.go_on(&lab.run);
    assert!(lab.sharing.search.lines.len() < 2_000, "another line is another search");
}

#[test]
fn an_address_is_asked_for_when_something_changed() {
    let mut lab = lab();
    assert!(lab.update_moment() && !lab.update_moment());
    for action in ["step", "back", "view tables", "do crash A"] {
        does(&mut lab, &[action]);
        assert!(lab.update_moment() && !lab.update_moment(), "{action}");
    }
    assert!(!lab.needs_new_entry());
    lab.enter_branch();
    does(&mut lab, &["do switch main"]);
    assert!(lab.needs_new_entry(), "another branch is another entry");
    lab.enter_branch();
    does(&mut lab, &["reset"]);
    assert!(lab.update_moment());
    assert!(lab.needs_new_entry(), "the earlier run is one press of Back away");
    does(&mut lab, &["play"]);
    assert!(!lab.update_moment(), "not while it plays");
    does(&mut lab, &["do crash A"]);
    assert!(lab.playback.is_playing && lab.update_moment() && !lab.update_moment());
}

fn saved(lab: &mut LabState) -> (String, String) {
    (lab.file_name(), lab.file_text())
}

#[test]
fn a_file_opens_at_its_beginning_and_keeps_its_name_and_its_words() {
    let story = include_str!("../browser/story.scenario");
    let mut lab = lab();
    open(&mut lab, &ScenarioText::File("monday.scenario".into(), story.into()));
    assert_eq!(lab.run.step(), 0);
    does(&mut lab, &["seek 20"]);
    // A saved file always states its seed.
    let seeded = |text: &str| text.replace("cluster raft 5\n", "cluster raft 5\nseed 1\n");
    let story = &*seeded(story);
    assert_eq!(saved(&mut lab), ("monday.scenario".into(), story.into()));

    // What is added follows the author's last line, be it at the end or on a branch.
    does(&mut lab, &["end", "do crash leader"]);
    assert_eq!(saved(&mut lab).1, format!("{story}\ncrash C\n"));
    does(&mut lab, &["seek 20", "do crash B", "do set loss 5%", "do settle", "back"]);
    let (_, text) = saved(&mut lab);
    assert!(text.starts_with(story));
    let again = open::open_scenario(&text).unwrap();
    assert_eq!(again.problems, []);
    assert_eq!(again.session.to_whole_scenario(), seeded(&lab.run.session().to_whole_scenario()));
}

#[test]
fn leader_in_a_move_is_whoever_leads_then() {
    let mut lab = lab();
    lab.apply(UiAction::Statement("isolate leader".into()));
    assert!(lab.refusal.starts_with("there is no leader"), "{}", lab.refusal);
    does(
        &mut lab,
        &[
            "do timeout B",
            "do settle",
            "do heartbeat leader",
            "do drop leader->C",
            "do cut leader-A",
            "do partition leader C | D",
        ],
    );
    let text = lab.run.session().to_scenario();
    assert!(
        text.contains("timeout B heartbeat\n")
            && text.contains("cut A-B\n")
            && !text.contains("leader"),
        "{text}"
    );
    assert!(open::open_scenario("cluster raft A leader").is_err());
}
