//! Stops and typed text, from the panel's commands to the run, the link and the file.

use super::StoryTab;
use super::edits::{Command, update};
use crate::web::action::UiAction;
use crate::web::lab::state::reader::moves;
use crate::web::lab::state::sharing::{LabTask, ScenarioText};
use crate::web::lab::state::{LabState, open_session};
use quorarium_core::link::Link;
use quorarium_core::scenario::presets;
use quorarium_core::tools::editor_help::check;

const SET_UP: &str = "cluster raft 5\nseed 7\n";

fn lab() -> LabState {
    let mut lab = LabState::new(open_session(SET_UP).unwrap());
    lab.playback.reduced_motion = true;
    lab
}

fn opened(text: &ScenarioText, link: &Link) -> LabState {
    let mut lab = lab();
    lab.open_text(text, link, Vec::new());
    lab
}

fn file(text: &str) -> LabState {
    opened(&ScenarioText::File("monday.scenario".into(), text.into()), &Link::default())
}

fn send(lab: &mut LabState, action: impl Into<UiAction>) {
    let action = action.into();
    lab.apply(action.clone());
    update(lab);
    assert_eq!(lab.refusal, "", "{action:?}");
}

fn act(lab: &mut LabState, actions: &[&str]) {
    actions.iter().for_each(|action| send(lab, UiAction::parse(action).unwrap()));
}

fn text(lab: &mut LabState) -> String {
    send(lab, Command::ShowText);
    lab.story.edits.text.to_string()
}

fn stops(lab: &LabState) -> Vec<(u64, String, String)> {
    let stops = lab.run.session().stops().into_iter();
    stops.map(|stop| (stop.step, stop.note.to_string(), stop.asides.join("\n"))).collect()
}

/// The labs that the link and the saved file open.
fn copies(lab: &mut LabState) -> [LabState; 2] {
    let (link, packed) = lab.link();
    let saved = lab.file_text();
    [opened(&ScenarioText::Packed(packed.unwrap()), &link), file(&saved)]
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_stop_can_be_added_anywhere_in_every_built_in_scenario() {
    for protocol in quorarium_core::catalog::entries() {
        for preset in presets::of(protocol.name) {
            let source = ScenarioText::Preset(preset.name.into(), preset.text.into());
            let mut lab = opened(&source, &Link::default());
            let last = lab.run.shown.last_step;
            // Each stop replays the scenario several times, so the long ones get only one.
            for step in
                [last / 2, last, last / 3, 0].into_iter().take(if last < 150 { 4 } else { 1 })
            {
                send(&mut lab, UiAction::Seek(step));
                let (before, shown) = (stops(&lab), lab.run.shown.clone());
                send(&mut lab, Command::Add);
                let mut after = stops(&lab);
                let new = after.remove(lab.story.edits.focus.take().unwrap());
                assert_eq!((new.0, &new.1), (step, &shown.scene.headline), "{}", preset.name);
                assert_eq!(after, before, "{}", preset.name);
                assert_eq!(lab.run.shown.fingerprint, shown.fingerprint, "{}", preset.name);
                assert_eq!(lab.run.shown.branches, shown.branches, "{}", preset.name);
            }
            for copy in copies(&mut lab) {
                assert_eq!((&*copy.sharing.notice, stops(&copy)), ("", stops(&lab)));
            }
        }
    }
}

#[test]
fn a_stop_splits_the_line_that_passes_its_step_and_keeps_the_other_lines() {
    let story = format!("# Monday\n{SET_UP}step 9 # an election\nrun until time > 400ms\n");
    let mut lab = file(&story);
    for (step, note) in [(12, "Late"), (4, "Early")] {
        act(&mut lab, &[&format!("seek {step}"), "story add"]);
        send(&mut lab, Command::Note(0, note.into()));
    }
    let split = "step 4\nnote Early\nstep 5 # an election\nstep 3\nnote Late\n";
    assert_eq!(text(&mut lab), format!("# Monday\n{SET_UP}{split}run until time > 400ms\n"));
    assert_eq!(lab.file_name(), "monday.scenario");
}

#[test]
fn awkward_stops_on_a_branch_survive_the_link_and_the_file() {
    let mut lab = lab();
    act(&mut lab, &["do step 30", "story add", "seek 20", "do crash A", "do step 5"]);
    act(&mut lab, &["story add", "story add", "seek 10", "story add", "seek 0", "story add"]);
    let headline = lab.run.shown.scene.headline.clone();
    let notes = [" \n", "#1 \"is\" {A.term} \\ `x`", "Лидер 领导者 🙂", "two\ncrash B"];
    for (stop, note) in notes.into_iter().enumerate() {
        send(&mut lab, Command::Note(stop, note.into()));
    }
    send(&mut lab, Command::Asides(2, "Ask # why\n\nnote Wait.".into()));
    send(&mut lab, Command::Title("A # title".into()));
    let expected = [
        (0, &*headline, ""),
        (10, notes[1], ""),
        (26, notes[2], "Ask # why\nnote Wait."),
        (26, "two crash B", ""),
    ];
    assert_eq!(stops(&lab), expected.map(|(step, note, aside)| (step, note.into(), aside.into())));
    for mut copy in copies(&mut lab) {
        assert_eq!(stops(&copy), stops(&lab));
        assert_eq!(copy.run.session().heading(), Some("A # title"));
        assert_eq!(text(&mut copy), text(&mut lab));
        act(&mut copy, &["do switch main"]);
        assert_eq!(stops(&copy).iter().map(|stop| stop.0).collect::<Vec<_>>(), [0, 10, 30]);
    }
    let whole = text(&mut lab);
    send(&mut lab, Command::Remove(2));
    assert!(stops(&lab).len() == 3 && !text(&mut lab).contains("aside"));
    send(&mut lab, Command::Undo);
    assert_eq!(text(&mut lab), whole);
}

#[test]
fn typing_keeps_the_step_and_the_wording_and_can_be_undone() {
    let mut lab = lab();
    act(&mut lab, &["do step 30"]);
    let typed = |steps: u32| format!("{SET_UP}# mine\nstep   {steps}\n");
    send(&mut lab, Command::Run(typed(40)));
    assert_eq!(lab.run.step(), 40, "the lab follows the end of the run");
    act(&mut lab, &["seek 20"]);
    for (steps, step) in [(5, 5), (50, 20)] {
        send(&mut lab, Command::Run(typed(steps)));
        assert_eq!((lab.run.step(), text(&mut lab)), (step, typed(steps)));
    }
    send(&mut lab, Command::Run(format!("{SET_UP}crash F\n")));
    assert_eq!(text(&mut lab), typed(50), "a text with errors does not replace the run");
    send(&mut lab, Command::Undo);
    assert_eq!((lab.run.step(), text(&mut lab)), (30, format!("{SET_UP}step 30\n")));
    send(&mut lab, Command::Run(typed(40)));
    act(&mut lab, &["do crash A", "seek 3"]);
    assert_eq!(text(&mut lab), format!("{}\ncrash A\n", typed(40)));
    assert!(lab.story.edits.undo.is_none(), "undoing now would lose the crash");
}

#[test]
fn page_down_goes_to_the_next_headline_after_the_last_stop() {
    let (mut plain, mut told) = (lab(), lab());
    act(&mut plain, &["headline next", "headline next"]);
    act(&mut told, &["headline next", "story add", "headline next"]);
    assert_eq!(told.run.step(), plain.run.step());
}

#[test]
fn a_stop_after_a_wait_shows_its_caption_at_its_step() {
    let mut lab = file(&format!("{SET_UP}note Before\nrun 400ms\nnote After\nstep 5\n"));
    let step = stops(&lab)[1].0;
    send(&mut lab, UiAction::Seek(step));
    assert_eq!(lab.run.caption(), Some("After"));
}

#[test]
fn a_file_without_a_seed_shows_seed_1() {
    let mut lab = file("cluster raft 3\nstep 3\n");
    let seeded = "cluster raft 3\nseed 1\nstep 3\n";
    assert_eq!(text(&mut lab), seeded);
    assert_eq!((lab.file_name(), lab.file_text()), ("monday.scenario".into(), seeded.into()));
    send(&mut lab, Command::Run("cluster raft 3\nstep 4\n".into()));
    assert_eq!(text(&mut lab), "cluster raft 3\nstep 4\n", "typed text is never rewritten");
}

#[test]
fn a_link_or_a_saved_text_comes_back_exactly_as_it_was_typed() {
    let typed = format!("cluster raft 3\nstep 3\n{}", "# A comment.\nexpect safe\n".repeat(400));
    let mut lab = lab();
    send(&mut lab, Command::Run(typed.clone()));
    assert!(lab.sharing.saving.is_due);
    let (link, packed) = lab.link();
    let saved = ScenarioText::Saved(lab.own_text().unwrap());
    for source in [ScenarioText::Packed(packed.unwrap()), saved] {
        assert_eq!(text(&mut opened(&source, &link)), typed);
    }
}

#[test]
fn speaker_notes_that_are_longer_than_a_line_keep_every_word() {
    let (mut lab, notes) = (lab(), "Zoë explains the election. ".repeat(400));
    send(&mut lab, Command::Add);
    send(&mut lab, Command::Asides(0, notes.clone()));
    assert_eq!(stops(&lab)[0].2.replace('\n', " "), notes.trim_end());
}

#[test]
fn a_file_with_errors_goes_into_the_editor() {
    let bad = "cluster raft 3\ncrash F\nstep 3\nrestart G\n";
    let mut lab = file(bad);
    assert_eq!((lab.view_options.story, &*lab.sharing.notice), (Some(StoryTab::Text), ""));
    assert_eq!(text(&mut lab), SET_UP);
    assert_eq!(check::scenario(bad).iter().map(|error| error.line).collect::<Vec<_>>(), [2, 4]);
    assert!(lab.story.edits.can_open_anyway);
    send(&mut lab, Command::OpenAnyway);
    assert_eq!((lab.run.shown.last_step, text(&mut lab)), (3, bad.to_string()));
}

#[test]
fn an_endless_text_is_an_error() {
    let errors = check::scenario(&format!("{SET_UP}{}", "step 4000000000\n".repeat(30)));
    assert_eq!(errors.iter().map(|error| error.line).collect::<Vec<_>>(), [3]);
    assert!(errors[0].message.starts_with("this run is too long"));
}

#[test]
fn undo_keeps_an_action_taken_during_playback() {
    let mut lab = file("cluster raft 3\nrun 1s\nnote One\nrun 1s\n");
    send(&mut lab, Command::Remove(0));
    let last = lab.run.shown.last_step;
    send(&mut lab, UiAction::Seek(last));
    send(&mut lab, UiAction::TogglePlay);
    act(&mut lab, &["do crash A"]);
    assert!(lab.playback.is_playing);
    send(&mut lab, Command::Undo);
    assert!(text(&mut lab).contains("crash A"));
}

#[test]
fn a_file_with_errors_is_edited_against_the_current_run() {
    let mut lab = lab();
    send(&mut lab, UiAction::TogglePlay);
    act(&mut lab, &["do crash A"]);
    lab.edit_bad_file("bad.scenario", "crsh A");
    update(&mut lab);
    assert!(lab.story.edits.text.contains("crash A"));
}

#[test]
fn an_edit_keeps_the_line_at_the_prompt() {
    let mut lab = file("cluster etcd 3\nrun 1s\n");
    lab.console.restore_prompt((None, "put x".into()));
    send(&mut lab, Command::Run("cluster etcd 3\nrun 2s\n".into()));
    assert!(text(&mut lab).contains("run 2s"));
    assert_eq!(lab.console.take_prompt().1, "put x");
}

#[test]
fn edits_keep_the_code_last_and_unchanged() {
    let code = concat!(
        "code\n/*\nnote\tno stop\n*/\n\n",
        include_str!("../../../../../content/exercises/skeleton.js")
    );
    let typed = format!("cluster custom-raft 3\nseed 2\nstep\n{code}");
    let broken = format!("{typed}const = 1;");
    assert_eq!(
        check::scenario(&broken),
        [],
        "code that the reader has not allowed is not compiled"
    );
    quorarium_core::session::opening::trust::grant_scenario(&broken);
    assert_eq!(check::scenario(&broken)[0].line as usize, broken.lines().count());
    let mut lab = file(&typed);
    act(&mut lab, &["end", "do crash A"]);
    send(&mut lab, Command::Add);
    send(&mut lab, Command::Note(0, "A is down.".into()));
    let statements = "cluster custom-raft 3\nseed 2\nstep\n\ncrash A\nnote A is down.\n";
    assert_eq!(text(&mut lab), format!("{statements}{code}"));
    act(&mut lab, &["set-up cluster 5"]);
    assert_eq!(text(&mut lab), format!("cluster custom-raft 5\nseed 2\n{code}"));
}

#[test]
fn a_stop_becomes_a_question_with_an_answer_and_loses_nothing_on_the_way_back() {
    let mut lab =
        file("cluster raft 3\nseed 1\nnote Who leads?\naside Wait.\nstep 9\nnote Later\n");
    send(&mut lab, Command::Question(0, true));
    send(&mut lab, Command::Answer(0, "No node.".into()));
    send(&mut lab, Command::AnswerAsides(0, "Say why.".into()));
    send(&mut lab, Command::Explain(1, true));
    send(&mut lab, Command::Note(0, "Who is the leader?".into()));
    let asked = "question Who is the leader?\naside Wait.\nreveal No node.\naside Say why.\nstep 9\nnote Later\nexplain\n";
    assert!(text(&mut lab).ends_with(asked), "{}", text(&mut lab));
    for copy in copies(&mut lab) {
        assert_eq!(copy.run.session().stops(), lab.run.session().stops());
    }
    send(&mut lab, Command::Remove(0));
    assert!(text(&mut lab).ends_with("seed 1\nstep 9\nnote Later\nexplain\n"));
    send(&mut lab, Command::Undo);
    send(&mut lab, Command::Explain(1, false));
    send(&mut lab, Command::Question(0, false));
    let told = asked.replace("question", "note").replace("reveal", "note").replace("explain\n", "");
    assert!(text(&mut lab).ends_with(&told), "{}", text(&mut lab));
}

#[test]
fn a_subject_is_edited_travels_with_its_story_and_goes_with_its_caption() {
    let mut lab = file("cluster raft 3\nseed 1\nstep 9\nquestion Who leads?\nreveal One node.\n");
    send(&mut lab, Command::About(0, false, "entry 1".into()));
    send(&mut lab, Command::About(0, false, "up".into()));
    send(&mut lab, Command::About(0, true, "votes".into()));
    lab.apply(Command::About(0, true, "vot".into()).into());
    update(&mut lab);
    assert!(lab.refusal.starts_with("Unknown subject"), "{}", lab.refusal);
    let story = "question Who leads?\nabout up\nreveal One node.\nabout votes\n";
    assert!(text(&mut lab).ends_with(story), "{}", text(&mut lab));
    for copy in copies(&mut lab) {
        assert_eq!(copy.run.session().stops(), lab.run.session().stops());
    }

    send(&mut lab, Command::Answer(0, String::new()));
    assert!(text(&mut lab).ends_with("question Who leads?\nabout up\n"), "{}", text(&mut lab));
    send(&mut lab, Command::Remove(0));
    assert!(text(&mut lab).ends_with("step 9\n"), "{}", text(&mut lab));
}

fn captions(lab: &LabState) -> Vec<String> {
    lab.listed_stops().iter().map(|it| it.stop.note.to_string()).collect()
}

fn visit(lab: &mut LabState, stop: usize) {
    let place = lab.listed_stops()[stop].place();
    send(lab, UiAction::go_to(&place));
}

/// The captions that Next leads through, from the first stop on.
fn read_through(lab: &mut LabState) -> Vec<String> {
    let mut seen = Vec::new();
    moves::follow(lab);
    moves::run(lab, moves::Command::Stop(1));
    loop {
        moves::follow(lab);
        let place = lab.place();
        seen.push(place.cue().expect("the run is at a stop").caption.to_string());
        if place.next().is_none() {
            return seen;
        }
        moves::run(lab, moves::Command::Next);
    }
}

const THREE_STOPS: &str =
    "cluster raft 5\nnote a\ntimeout A\nsettle\nnote b\n# A write\nrequest x=1\nsettle\nnote c\n";

#[test]
fn detours_have_one_order_in_the_list_the_reader_the_link_and_the_file() {
    let mut lab = file(&format!("{THREE_STOPS}branch other at 2\ncrash A\nnote d\nswitch main\n"));
    send(&mut lab, Command::ShowStops);
    for (after, action, index, caption) in [
        (1, "do crash B", 2, "b1"),
        (2, "do crash C", 3, "b2"),
        (2, "do crash D", 3, "nested"),
        (0, "do crash E", 1, "a1"),
        (7, "do crash E", 8, "e"),
    ] {
        visit(&mut lab, after);
        act(&mut lab, &[action]);
        send(&mut lab, Command::Add);
        assert_eq!(lab.story.edits.focus.get(), Some(index), "{caption}");
        send(&mut lab, Command::Note(index, caption.into()));
    }
    send(&mut lab, Command::Note(6, "C".into()));

    let order = ["a", "a1", "b", "b1", "nested", "b2", "C", "d", "e"];
    assert_eq!(captions(&lab), order);
    assert!(text(&mut lab).contains("# A write"));
    for mut copy in copies(&mut lab) {
        assert_eq!(read_through(&mut copy), order);
    }
    send(&mut lab, Command::Read);
    assert_eq!(read_through(&mut lab), order);
}

#[test]
fn acting_at_a_stop_hides_no_stop_and_can_be_undone() {
    let mut lab = file(THREE_STOPS);
    send(&mut lab, Command::ShowStops);
    visit(&mut lab, 1);
    let place = lab.run.place();
    act(&mut lab, &["do crash B"]);
    assert!(lab.fork().unwrap().is_new);
    assert_eq!(captions(&lab), ["a", "b", "c"]);

    send(&mut lab, Command::DiscardBranch);
    assert_eq!((lab.run.place(), lab.run.session().branches().len()), (place, 1));
    assert!(text(&mut lab).contains("# A write"));
}

#[test]
fn a_text_that_leaves_out_stops_says_so_and_can_become_a_detour() {
    let mut lab = file(THREE_STOPS);
    send(&mut lab, Command::ShowText);
    send(&mut lab, UiAction::End);
    send(&mut lab, Command::Run(format!("{THREE_STOPS}branch own at 0\ncrash B\nnote own\n")));
    assert!(lab.story.edits.undo.as_ref().unwrap().report.unwrap().contains("stops"));
    assert!(lab.fork().unwrap().sentence.contains("leaves out 2"));

    send(&mut lab, Command::KeepDetour);
    assert_eq!(captions(&lab), ["a", "own", "b", "c"]);
}

#[test]
fn idle_time_is_skipped_but_the_write_in_its_middle_is_not() {
    let frames = |idle: &str| {
        let mut lab = file(&format!(
            "cluster raft 3\ntimeout A\nsettle\nnote a\n{idle}\nrequest x=1\nsettle\n{idle}\nnote b"
        ));
        lab.playback.reduced_motion = false;
        moves::follow(&mut lab);
        moves::run(&mut lab, moves::Command::Next);
        let mut count = 0;
        while lab.playback.is_replaying() {
            count += 1;
            lab.tick(f64::from(count) * 20.0);
        }
        count
    };
    let extra = frames("run 10s") - frames("");
    assert!((1..300).contains(&extra), "{extra} more frames");
}

#[test]
fn edits_keep_the_full_picture_that_the_address_asks_for() {
    let story = format!("{SET_UP}picture plain\nnote No node leads yet.\nrun 1s\n");
    let is_full = |lab: &LabState| lab.run.session().picture(None) == Default::default();
    assert!(!is_full(&file(&story)));

    let mut lab = lab();
    lab.view_options.picture = quorarium_core::scenario::drawing::PictureChoice::of_viewer("full");
    lab.open_text(&ScenarioText::Given(story.clone()), &Link::default(), Vec::new());
    assert!(is_full(&lab));

    for edit in [Command::Add, Command::Run(story + "crash A\n"), Command::Undo] {
        send(&mut lab, edit.clone());
        assert!(is_full(&lab), "{edit:?}");
    }
}

#[test]
fn a_stop_gets_an_invitation_and_its_label_and_loses_both_with_its_caption() {
    let mut lab = file("cluster raft 3\nnote One.\naside Wait.\ncrash A\nnote Two.\nstep\n");
    send(&mut lab, Command::Invite(0, true));
    send(&mut lab, Command::Label(0, "Pull \"the\" plug".into()));
    let invited =
        copies(&mut lab).map(|copy| copy.run.session().invited_move().map(|invited| invited.label));
    assert_eq!(invited, [(); 2].map(|()| Some("Pull \"the\" plug".to_string())));

    lab.apply(Command::Invite(1, true).into());
    update(&mut lab);
    assert!(lab.refusal.contains("must be an action"), "{}", lab.refusal);

    send(&mut lab, Command::Add);
    send(&mut lab, Command::Remove(1));
    assert!(!text(&mut lab).contains("invite"));
}

#[test]
fn deleting_a_branch_removes_only_its_own_lines_and_undo_restores_them() {
    let main = "# A remark.\ncluster raft 3\ntimeout A\nsettle\nexpect leader = A\nnever count(role = leader) = 2\n";
    let oops = "branch oops at 5\n# Why B?\ncrash B\nstep 2\nbranch deeper at 7\ncrash C\n";
    let rest = "switch main\n# Keep this one.\nbranch kept at 3\ncrash A\n";
    let mut lab = file(&format!("{main}{oops}{rest}"));

    lab.run_lab_task(LabTask::Delete(1));
    assert_eq!(lab.own_text(), Some(format!("{main}{rest}")));

    lab.run_lab_task(LabTask::UndoDelete);
    assert_eq!(lab.own_text(), Some(format!("{main}{oops}{rest}")));
}
