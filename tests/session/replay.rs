//! Whatever a control does can be replayed: after random actions in any lab, the lab's link opens the same state.
//!
//! The actions here are a superset of those that the page offers, since an embed's host may send any statement.
//! `tests/browser/replay.rs` presses the controls themselves.

use crate::support::sweep;
use quorarium::web::action::{UiAction, fill};
use quorarium::web::lab::state::sharing::ScenarioText;
use quorarium::web::lab::state::{LabState, fresh_text, open_session};
use quorarium_core::catalog;
use quorarium_core::link::Link;
use quorarium_core::scenario::presets;
use quorarium_core::scene::Scene;
use quorarium_core::session::typed_line::SEED;
use quorarium_engine::protocol::options::OptionKind;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const SEEDS: u32 = 12;
const ACTIONS: usize = 48;

/// The number of actions between two links.
const SHARE_EVERY: usize = 12;

fn lab(protocol: &str) -> LabState {
    let mut lab = LabState::new(open_session(&fresh_text(protocol, SEED, &[])).unwrap());
    lab.playback.reduced_motion = true;
    lab
}

fn statements(all: impl IntoIterator<Item = String>) -> Vec<String> {
    all.into_iter().map(|statement| format!("do {statement}")).collect()
}

fn on_nodes(scene: &Scene) -> Vec<String> {
    let verbs = ["crash", "restart", "wipe", "pause", "resume", "sync", "snapshot"];
    let of_members = ["add", "remove", "promote", "transfer to"];
    let mut all = vec!["add Z".to_string()];
    for node in &scene.nodes {
        let name = &node.name;
        all.extend(verbs.iter().chain(&of_members).map(|verb| format!("{verb} {name}")));
        all.extend(node.timers.iter().map(|timer| format!("timeout {name} {}", timer.name)));
        all.push(format!("set clock {name} 1.7"));
    }
    statements(all)
}

fn on_links(scene: &Scene, random: &mut ChaCha8Rng) -> Vec<String> {
    let mut name = || &scene.nodes.choose(random).unwrap().name;
    let (a, b) = (name(), name());
    let mut all = vec![
        format!("cut {a}-{b}"),
        format!("cut {a}->{b}"),
        format!("isolate {a}"),
        format!("partition {a} {b} | {}", name()),
        format!("set latency {a}-{b} 46ms"),
    ];
    if let Some((from, to)) = scene.cuts.choose(random) {
        let (a, b) = (&scene.nodes[*from].name, &scene.nodes[*to].name);
        all.extend([format!("heal {a}-{b}"), format!("heal {a}->{b}"), "heal".to_string()]);
        all.extend([format!("heal {a}-*"), format!("heal {b}-*")]);
    }
    statements(all)
}

fn on_messages(scene: &Scene) -> Vec<String> {
    statements(scene.messages.iter().flat_map(|message| {
        let number = message.number;
        let hold = if message.is_held { "release" } else { "hold" };
        let verbs = ["deliver", "drop", "duplicate", hold].map(|verb| format!("{verb} #{number}"));
        verbs.into_iter().chain([format!("delay #{number} by 20ms")])
    }))
}

fn requests(scene: &Scene, random: &mut ChaCha8Rng) -> Vec<String> {
    let (node, client) = (&scene.nodes.choose(random).unwrap().name, random.random_range(1..=5));
    if scene.has_transaction() {
        let first = &scene.nodes[scene.leader().unwrap_or(0)].name;
        let read = format!("request get hotel as c{client}");
        return statements([
            format!("propose {first} commit"),
            format!("propose {node} abort"),
            read,
        ]);
    }
    let values = [("key", "x"), ("value", "1"), ("number", "2"), ("revision", "2")];
    let mut all = vec![format!("propose {node} value_{client}"), format!("retry c{client}")];
    let examples = scene.nodes.iter().filter_map(|it| it.program).flat_map(|it| it.commands);
    let mut examples: Vec<_> = examples.map(|it| fill(it, values.into_iter())).collect();
    examples.extend(["x=1".to_string(), "get x".to_string()]);
    let command = examples.choose(random).unwrap();
    all.push(format!("request {command} as c{client}"));
    all.push(format!("request {command} to {node} as c{client}"));
    all.extend(scene.kubectl().map(|_| format!("kubectl {command}")));
    statements(all)
}

fn settings(lab: &LabState) -> Vec<String> {
    let session = lab.run.session();
    let mut all = ["network manual", "network auto", "timers manual", "timers auto"]
        .map(String::from)
        .to_vec();
    for (option, _) in session.options() {
        let values = match option.kind {
            OptionKind::Switch => vec!["on", "off"],
            OptionKind::Word(words) => words.to_vec(),
            OptionKind::Count { .. } | OptionKind::Quorum => vec![option.default, "3"],
            OptionKind::Share => vec![option.default, "10%"],
            _ => vec![option.default, "40ms"],
        };
        all.extend(values.iter().map(|value| format!("set {} {value}", option.name)));
    }
    let rules = session.rules().into_iter().filter(|(rule, _)| rule.can_be_off());
    all.extend(
        rules.map(|(rule, on)| format!("rule {} {}", if on { "off" } else { "on" }, rule.id)),
    );
    statements(all)
}

fn navigation(lab: &LabState, random: &mut ChaCha8Rng) -> Vec<String> {
    let shown = &lab.run.shown;
    let place = random.random_range(0..shown.branches.len());
    let name = ["a try", "the \"other\" one", "50% #2"].choose(random).unwrap();
    let mut all = ["back", "end", "present", "lab undo"].map(String::from).to_vec();
    all.extend([
        format!("seek {}", random.random_range(0..=shown.last_step)),
        format!("press branch-{place}"),
        format!("lab branch {name}"),
        format!("lab rename {place} {name}"),
        format!("lab delete {place}"),
    ]);
    all
}

/// The number of draws that [`random_action`] chooses from.
const DRAWS: usize = 10;

/// Picks from one kind of action, so that the hundreds of settings do not crowd out the rest.
fn random_action(draw: usize, lab: &LabState, random: &mut ChaCha8Rng) -> Option<String> {
    let scene = &lab.run.shown.scene;
    let actions = match draw {
        0 | 1 => on_nodes(scene),
        2 => on_links(scene, random),
        3 => on_messages(scene),
        4 => requests(scene, random),
        5 => settings(lab),
        6 | 7 => navigation(lab, random),
        _ => ["step", "headline next", "play"].map(String::from).to_vec(),
    };
    actions.choose(random).cloned()
}

fn apply(lab: &mut LabState, action: &str) {
    match UiAction::parse(action).unwrap_or_else(|| panic!("{action} is not an action")) {
        UiAction::Command("lab", words) => drop(lab.run_lab_task(words.parse().unwrap())),
        // Playing for a few frames leaves the clock between two steps, where the next action then happens.
        UiAction::TogglePlay => {
            lab.apply(UiAction::TogglePlay);
            (0..20).for_each(|frame| lab.tick(f64::from(frame) * 16.7));
            if lab.playback.is_playing {
                lab.apply(UiAction::TogglePlay);
            }
        }
        action => lab.apply(action),
    }
}

/// Opens the link of a lab in a new one, and compares the two. `preset` is the scenario that the lab started from.
fn assert_link_replays(lab: &LabState, preset: Option<&ScenarioText>, context: &str) {
    let (link, packed) = lab.link();
    let (link, problems) = Link::parse(&link.print());
    let text = packed.map(ScenarioText::Packed).or(preset.cloned()).unwrap();
    let mut opened = self::lab(lab.run.session().protocol());
    opened.open_text(&text, &link, problems);
    let context = format!("{context}\n{}\n{}", link.print(), text.words());
    assert_eq!(opened.sharing.notice, "", "{context}");
    let state = |lab: &LabState| {
        let shown = &lab.run.shown;
        (lab.run.step(), shown.fingerprint, shown.branches.clone(), shown.invariants.clone())
    };
    assert_eq!(state(&opened), state(lab), "{context}");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_link_replays_random_actions_in_every_lab() {
    for entry in catalog::entries() {
        let presets: Vec<_> = presets::of(entry.name).collect();
        let mut accepted = [0; DRAWS];
        sweep::each(SEEDS, |seed| {
            let (mut random, mut lab) = (ChaCha8Rng::seed_from_u64(seed.into()), lab(entry.name));
            let preset = presets.choose(&mut random).filter(|_| seed % 2 == 1);
            let preset = preset.map(|it| ScenarioText::Preset(it.name.into(), it.text.into()));
            if let Some(preset) = &preset {
                lab.open_text(preset, &Link::default(), Vec::new());
                apply(&mut lab, "end");
            }
            let mut done = Vec::new();
            for count in 1..=ACTIONS {
                let draw = random.random_range(0..DRAWS);
                if let Some(action) = random_action(draw, &lab, &mut random) {
                    apply(&mut lab, &action);
                    accepted[draw] += usize::from(lab.refusal.is_empty());
                    done.push(action);
                }
                if count % SHARE_EVERY == 0 {
                    let context = format!("{}, seed {seed}: {done:?}", entry.name);
                    assert_link_replays(&lab, preset.as_ref(), &context);
                }
            }
        });
        // Many actions are impossible when they are drawn, but a kind that is always rejected tests nothing.
        assert!(!accepted.contains(&0), "{}: {accepted:?}", entry.name);
    }
}

#[test]
fn healing_a_node_with_only_one_cut_link_replays() {
    let mut lab = lab("raft");
    for action in ["do cut B-D", "do heal B-*", "step"] {
        apply(&mut lab, action);
        assert_eq!(lab.refusal, "");
    }
    assert!(lab.run.shown.scene.cuts.is_empty());
    assert_link_replays(&lab, None, "B's links are healed");
}
