//! Reading a story: from its link to its last stop, with questions, other endings and detours.

use super::cues::{Words, position, subject, unbreakable};
use super::moves::{self, Command};
use crate::web::action::UiAction;
use crate::web::lab::state::sharing::ScenarioText;
use crate::web::lab::state::{LabState, open_session};
use quorarium_core::link::Link;
use quorarium_core::link::figure::RestingStop;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scenario::presets;
use quorarium_core::scenario::subject::Subject;

const STORY: &str = "title Mine
cluster raft 3
timers manual
network manual
timeout A
note A asks.
settle
note A leads.
explain
isolate A
request x=1 to A
settle
question Is x committed?
aside Wait.
reveal No.
question Who is next?
timeout B
settle
reveal B is.
note The end.
";

fn opened(text: ScenarioText, link: Link) -> LabState {
    let mut lab = LabState::new(open_session("cluster raft 3\n").unwrap());
    lab.open_text(&text, &link, Vec::new());
    moves::follow(&mut lab);
    lab
}

fn story() -> LabState {
    opened(ScenarioText::Packed(STORY.to_string()), Link::default())
}

fn send(lab: &mut LabState, action: impl Into<UiAction>) {
    moves::apply(lab, action.into()).into_iter().for_each(|action| lab.apply(action));
    if lab.playthrough.awaits_outcome() {
        lab.play_what_if();
    }
    moves::follow(lab);
}

/// Presses Next and plays until the reader halts. Returns the words of every frame before that.
fn play_on(lab: &mut LabState) -> Vec<Words> {
    send(lab, Command::Next);
    let mut frames = Vec::new();
    while lab.playback.is_moving() {
        frames.push(words(lab));
        assert!(frames.len() < 2_000, "the reader did not halt");
        lab.tick(frames.len() as f64 * 50.0);
        moves::follow(lab);
    }
    frames
}

fn words(lab: &LabState) -> Words {
    Words::at(&lab.place(), lab)
}

fn shown(lab: &LabState) -> String {
    let (number, count) = lab.place().count();
    format!("{number}/{count} {}", words(lab).headline)
}

const CUES: [&str; 7] = [
    "1/5 A asks.",
    "2/5 A leads.",
    "3/5 Is x committed?",
    "3/5 No.",
    "4/5 Who is next?",
    "4/5 B is.",
    "5/5 The end.",
];

#[test]
fn next_and_back_show_every_cue_once() {
    for reduced_motion in [false, true] {
        let mut lab = story();
        lab.playback.reduced_motion = reduced_motion;
        for cue in CUES {
            assert_eq!(shown(&lab), cue);
            play_on(&mut lab);
        }
        for cue in CUES.iter().rev() {
            assert_eq!(shown(&lab), *cue);
            send(&mut lab, Command::Back);
        }
        assert_eq!(shown(&lab), CUES[0]);
    }
}

#[test]
fn a_caption_ends_as_soon_as_its_stop_is_left() {
    let mut lab = story();
    let frames = play_on(&mut lab);
    assert!(frames.len() > 5 && frames.iter().all(|it| !it.is_authored), "{frames:?}");
    send(&mut lab, UiAction::StepBy(-1));
    assert!(!words(&lab).is_authored);
}

#[test]
fn a_second_press_jumps_to_the_stop_and_no_further() {
    let mut lab = story();
    send(&mut lab, Command::Next);
    assert!(lab.playback.is_replaying());
    send(&mut lab, Command::Next);
    assert_eq!((shown(&lab), lab.playback.is_moving()), (CUES[1].to_string(), false));
    send(&mut lab, Command::Next);
    send(&mut lab, Command::Back);
    assert_eq!(shown(&lab), CUES[1]);
}

#[test]
fn generated_text_is_off_unless_the_author_turns_it_on() {
    let mut lab = story();
    assert_eq!(words(&lab).detail, "");
    send(&mut lab, Command::Stop(2));
    assert!(words(&lab).detail.starts_with(&lab.run.shown.explanation.as_ref().unwrap().says));
    send(&mut lab, Command::Stop(3));
    assert!(lab.place().is_asking() && words(&lab).detail.is_empty());
    assert_eq!(lab.place().cue().unwrap().asides, ["Wait."]);
    assert_eq!(lab.spoken().trim_end(), "Stop 3 of 5. Is x committed?");
    send(&mut lab, Command::Next);
    assert_eq!((lab.place().is_asking(), &*words(&lab).lead_in), (false, "Is x committed?"));
}

#[test]
fn counts_are_hidden_from_the_way_to_a_question_until_its_answer() {
    let mut lab = story();
    send(&mut lab, Command::Stop(2));
    assert!(!lab.place().hides_counts());
    for (is_replaying, is_hidden) in [(true, true), (false, true), (false, false)] {
        send(&mut lab, Command::Next);
        assert_eq!(
            (lab.playback.is_replaying(), lab.place().hides_counts()),
            (is_replaying, is_hidden)
        );
    }
}

fn crash(node: &str) -> UiAction {
    UiAction::Statement(format!("crash {node}"))
}

#[test]
fn a_what_if_or_the_lab_at_any_cue_leaves_the_story_unchanged() {
    for (presses, cue) in CUES.iter().enumerate() {
        for is_in_lab in [false, true] {
            let mut lab = story();
            (0..presses).for_each(|_| drop(play_on(&mut lab)));
            let (fingerprint, last) = (lab.run.shown.fingerprint, lab.run.shown.last_step);
            if is_in_lab {
                send(&mut lab, Command::OpenInLab);
            }

            send(&mut lab, crash("C"));
            assert_eq!(
                (lab.is_reading(), lab.what_if_words().is_some()),
                (!is_in_lab, !is_in_lab),
                "{cue}"
            );
            send(&mut lab, Command::Return);
            assert!(lab.is_reading() && lab.what_if_words().is_none());
            assert_eq!((shown(&lab), lab.run.shown.fingerprint), (cue.to_string(), fingerprint));
            assert_eq!(lab.run.shown.last_step, last, "{cue}");
        }
    }
}

#[test]
fn a_what_if_tells_its_outcome_only_once_the_picture_has_come_to_it() {
    let mut lab = story();
    send(&mut lab, Command::Stop(2));
    send(&mut lab, crash("A"));
    assert!(!lab.what_if_words().unwrap().is_final && lab.spoken().is_empty());

    (0..600).for_each(|frame| lab.tick(f64::from(frame) * 50.0));
    moves::follow(&mut lab);
    assert!(lab.spoken().contains("is the new leader."), "{}", lab.spoken());
    assert!(lab.run.shown.scene.leader().is_some_and(|leader| leader != 0));
}

#[test]
fn the_invited_move_continues_the_story_and_another_one_is_a_what_if() {
    let text = STORY.replace("isolate A", "invite\nisolate A");
    let mut lab = opened(ScenarioText::Packed(text), Link::default());
    lab.playback.reduced_motion = true;
    send(&mut lab, Command::Stop(2));
    assert_eq!(lab.offer.invited.as_ref().unwrap().label, "Cut off A");

    send(&mut lab, UiAction::Statement("isolate B".to_string()));
    assert!(lab.playthrough.is_what_if() && lab.offer.invited.is_none());
    send(&mut lab, Command::Next);
    send(&mut lab, UiAction::Statement("partition B C | A".to_string()));
    assert_eq!((&*shown(&lab), lab.run.shown.branch()), (CUES[2], "main"));
}

#[test]
fn the_invited_move_is_in_the_first_frame() {
    let text = STORY.replace("isolate A", "invite\nisolate A");
    let mut lab = opened(ScenarioText::Packed(text), Link::default());
    send(&mut lab, Command::Stop(2));
    send(&mut lab, UiAction::Statement("isolate A".to_string()));
    assert!(lab.playback.is_replaying() && lab.run.shown.scene.cuts.len() == 4);
}

#[test]
fn an_address_tells_two_stops_at_one_step_apart() {
    let mut lab = story();
    send(&mut lab, Command::Stop(3));
    assert_eq!(moves::later_stop(&lab), None);
    send(&mut lab, Command::Stop(4));
    assert_eq!(moves::later_stop(&lab), Some(4));

    let link = Link { step: Some(lab.run.step()), ..Link::default() };
    let mut reloaded = opened(ScenarioText::Packed(STORY.to_string()), link);
    moves::prefer_stop(&mut reloaded, quorarium_core::link::figure::RestingStop::Numbered(4));
    assert_eq!(shown(&reloaded), shown(&lab));
}

#[test]
fn a_touch_opens_a_bubble_in_a_story_and_the_inspector_in_its_lab() {
    let (mut lab, node) = (story(), Target::Node(1));
    send(&mut lab, UiAction::Press(node));
    assert_eq!((lab.bubble(), lab.view_options.panel), (Some(node), None));

    // The focus returns to the node, which selects it again.
    send(&mut lab, UiAction::Close);
    send(&mut lab, UiAction::Select(node));
    assert_eq!(lab.bubble(), None);

    send(&mut lab, Command::OpenInLab);
    send(&mut lab, UiAction::Press(node));
    assert!(lab.bubble().is_none() && lab.view_options.panel.is_some());
}

#[test]
fn an_embed_plays_the_fault_of_a_visitor_but_not_that_of_its_parent_page() {
    for is_from_host in [false, true] {
        let mut lab = story();
        lab.sharing.is_embedded = true;
        send(&mut lab, Command::Stop(2));
        lab.hands_on.is_from_host = is_from_host;
        send(&mut lab, crash("A"));
        assert_eq!((lab.playback.is_running(), lab.is_reading()), (!is_from_host, false));
    }
}

#[test]
fn skip_lets_a_scripted_cluster_run_in_a_detour() {
    let mut lab = story();
    send(&mut lab, Command::Stop(2));
    send(&mut lab, Command::OpenInLab);
    send(&mut lab, crash("A"));
    let before = lab.run.step();

    send(&mut lab, UiAction::Skip);
    assert_eq!(lab.refusal, "");
    assert!(lab.run.step() > before && !lab.run.shown.scene.timers_manual);
}

#[test]
fn a_story_opens_at_its_first_stop_unless_the_link_names_a_step() {
    let text = STORY.to_string();
    let rewound = format!("{text}switch main at 9\n");
    for text in [
        ScenarioText::File("a".into(), rewound.clone()),
        ScenarioText::Hosted("a".into(), rewound),
        ScenarioText::Saved(text),
    ] {
        assert_eq!(shown(&opened(text, Link::default())), CUES[0]);
    }
    let lab =
        opened(ScenarioText::Packed(STORY.to_string()), Link { step: Some(3), ..Link::default() });
    assert!(lab.is_reading() && lab.run.step() == 3 && !words(&lab).is_authored);
    let lab = opened(
        ScenarioText::Packed(STORY.to_string()),
        Link { is_presented: true, ..Link::default() },
    );
    assert_eq!(lab.run.step(), 0, "the title has a slide of its own");
}

#[test]
fn a_story_goes_on_to_its_other_ending_and_comes_back() {
    let text = "cluster raft 3\nnote One\nstep 4\nnote Two\nstep 9\nnote Three\nbranch other at 4\ncrash A\nstep 3\nnote Four\nswitch main\n";
    let mut lab = opened(ScenarioText::Packed(text.to_string()), Link::default());
    send(&mut lab, Command::Stop(3));
    send(&mut lab, Command::Next);
    assert_eq!((lab.run.step(), lab.place().count()), (4, (3, 4)), "it plays from the fork");
    assert_eq!(words(&lab).lead_in, "Rewinding to another ending");
    send(&mut lab, Command::Next);
    assert_eq!((&*shown(&lab), lab.run.shown.branch()), ("4/4 Four", "other"));
    send(&mut lab, Command::Back);
    assert_eq!((&*shown(&lab), lab.run.shown.branch()), ("3/4 Three", "main"));
    // A link that was copied at the other ending has the whole story too.
    let link = Link { branch: Some("other".to_string()), ..Link::default() };
    let mut lab = opened(ScenarioText::Packed(text.to_string()), link);
    for cue in ["1/4 One", "2/4 Two", "3/4 Three", "4/4 Four"] {
        assert_eq!(shown(&lab), cue);
        play_on(&mut lab);
    }
}

#[test]
fn a_run_without_stops_opens_as_a_plain_run() {
    let text = "title Only a title\naside And an aside\ncluster raft 3\nstep 9\n";
    let lab = opened(ScenarioText::Packed(text.to_string()), Link::default());
    assert_eq!((lab.reader.is_on(), lab.run.step()), (false, 9));
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_built_in_scenario_is_read_from_its_first_stop_to_its_last() {
    for preset in presets::PRESETS {
        let mut lab =
            opened(ScenarioText::Preset(preset.name.into(), preset.text.into()), Link::default());
        lab.playback.reduced_motion = true;
        let is_caption = |(word, _): &(&str, &str)| ["note", "question", "reveal"].contains(word);
        for (_, caption) in
            preset.text.lines().filter_map(|it| it.split_once(' ')).filter(is_caption)
        {
            assert_eq!(words(&lab).headline, caption, "{}", preset.name);
            play_on(&mut lab);
        }
    }
}

#[test]
fn each_cue_has_its_own_subject() {
    let text =
        "cluster raft 3\ntimeout A\nnote One.\nabout votes\nnote Two.\nnote Three.\nabout up\n";
    let mut lab = opened(ScenarioText::Packed(text.to_string()), Link::default());
    for expected in ["votes", "", "up"] {
        assert_eq!(subject(&lab), Subject::parse(expected).ok(), "{}", shown(&lab));
        play_on(&mut lab);
    }
}

#[test]
fn a_caption_does_not_break_inside_a_term() {
    assert_eq!(
        unbreakable("In view 2, 3f + 1 nodes agree."),
        ["In", "view 2,", "3f + 1", "nodes", "agree."]
    );
}

#[test]
fn a_deck_goes_to_any_cue_even_from_a_detour() {
    let mut lab = story();
    send(&mut lab, Command::Cue(1));
    assert_eq!((position(&lab), lab.playback.is_replaying()), ((1, 7), true));

    send(&mut lab, Command::Cue(3));
    assert_eq!(lab.place().cue().unwrap().caption, "No.");

    send(&mut lab, UiAction::Statement("crash B".to_string()));
    send(&mut lab, Command::Cue(2));
    assert_eq!(lab.place().cue().unwrap().caption, "Is x committed?");
}

#[test]
fn a_deck_reaches_another_ending_during_a_replay() {
    let text = presets::named("raft", "figure-8").unwrap().text;
    let mut lab = opened(ScenarioText::Packed(text.to_string()), Link::default());
    let first_ending = lab.run.place().branch;
    send(&mut lab, Command::Cue(1));
    assert!(lab.playback.is_replaying());

    send(&mut lab, Command::Cue(7));
    assert_ne!(lab.run.place().branch, first_ending);
    assert!(lab.place().is_at_cue);
}

#[test]
fn a_deck_that_starts_between_two_cues_has_the_later_one_ahead() {
    let mut lab = story();
    let before = lab.place().cues[1].step - 1;
    send(&mut lab, UiAction::Seek(before));
    assert!(!lab.place().is_at_cue);
    assert_eq!(position(&lab).0, 0);
}

#[test]
fn a_story_rests_at_the_chosen_stop_and_replays_from_the_first() {
    for (stop, expected, notice) in [
        ("last", "5/5 The end.", ""),
        ("3", "3/5 Is x committed?", ""),
        ("6", "5/5 The end.", "This story has no stop 6. Showing its last stop instead."),
    ] {
        let mut lab = story();
        moves::rest_at(&mut lab, RestingStop::parse(stop).unwrap());
        moves::follow(&mut lab);
        assert_eq!((&*shown(&lab), &*lab.sharing.notice), (expected, notice));

        send(&mut lab, Command::Replay);
        assert_eq!(shown(&lab), "1/5 A asks.");
    }
    assert_eq!(["0", "", "first"].map(RestingStop::parse), [None; 3]);
}

#[test]
fn a_story_with_one_stop_replays_its_whole_run() {
    let text = "cluster raft 3\ntimeout A\nsettle\nnote A leads.\n";
    let mut lab = opened(ScenarioText::Packed(text.to_string()), Link::default());

    send(&mut lab, Command::Replay);
    assert!(lab.playback.is_replaying() && lab.on_stage().0.leader().is_none());

    send(&mut lab, Command::Next);
    assert_eq!(shown(&lab), "1/1 A leads.");
}
