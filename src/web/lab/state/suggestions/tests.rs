//! Tests of the suggested actions and the Partition menu.

use super::*;
use crate::web::action::{Sheet, UiAction};
use crate::web::lab::state::sharing::LabTask;
use crate::web::lab::state::splits;
use crate::web::pace::Speed;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::session::opening::open::open_within;

/// Opens a lab on a scenario whose lines are separated by semicolons.
fn lab(lines: &str) -> LabState {
    let text = lines.replace("; ", "\n").replace("ELECT", "run until leader != none\nrun 50ms");
    let opened = open_within(&text, None).unwrap_or_else(|error| panic!("{error}\n{text}"));
    LabState::new(opened.session)
}

fn act(lab: &mut LabState, action: &str) {
    lab.apply(UiAction::parse(action).expect("an action"));
    assert_eq!(lab.refusal, "", "{action}");
}

fn label(button: &Suggestion) -> String {
    format!("{} {}", button.verb, button.target).trim().to_string()
}

/// The labels of the lab's buttons.
fn labels(lab: &LabState) -> Vec<String> {
    suggestions(lab, false).iter().map(label).collect()
}

/// The label of the fifth button of a lesson.
fn extra(lab: &LabState) -> String {
    label(&suggestions(lab, true)[0])
}

/// Presses a button of the bar or an item of the Write menu.
fn press(lab: &mut LabState, wanted: &str) {
    let buttons = [suggestions(lab, true), suggestions(lab, false), requests(lab)].concat();
    let button = buttons.into_iter().find(|it| label(it) == wanted);
    let button = button.unwrap_or_else(|| panic!("{wanted} is not in {:?}", labels(lab)));
    act(lab, &button.action.expect("an enabled button"));
}

fn menu(lab: &LabState) -> Vec<String> {
    let scene = &lab.run.shown.scene;
    let offer = |(label, nodes)| Some(format!("{label}: {}", splits::groups(scene, nodes)?));
    splits::offered(scene).into_iter().filter_map(offer).collect()
}

const RAFT: &str = "cluster raft 5; seed 7; ELECT";

#[test]
fn each_of_two_leaders_gets_a_write_from_its_own_client() {
    let mut lab = lab(RAFT);
    assert_eq!(
        labels(&lab),
        ["Write at B", "Crash leader B", "Partition or cut a link", "Heal no faults"]
    );
    act(&mut lab, "do partition A B | C D E");
    press(&mut lab, "Write at B");
    act(&mut lab, "do run 600ms");
    assert_eq!(
        labels(&lab),
        ["Write at B or C", "Crash leader C", "Partition or cut a link", "Heal the network"]
    );
    press(&mut lab, "Write at B or C");
    assert_eq!(lab.view_options.sheet, Some(Sheet::Write));
    press(&mut lab, "Write at C");
    assert_eq!(lab.view_options.sheet, None);
    let clients = &lab.run.shown.scene.clients;
    let waiting: Vec<_> = clients.iter().map(|it| (&*it.name, it.node, &it.heard)).collect();
    assert_eq!(waiting, [("c1", 1, &None), ("c2", 2, &None)]);
    press(&mut lab, "Heal the network");
    act(&mut lab, "do run 200ms");
    press(&mut lab, "Retry c1");
    act(&mut lab, "do run 200ms");
    assert!(lab.run.shown.scene.clients.iter().all(|client| client.heard.is_some()));
    assert_eq!(labels(&lab)[..2], ["Write at C", "Crash leader C"]);
}

#[test]
fn a_crash_leaves_write_unavailable_and_heal_restarts_the_node() {
    let mut lab = lab(RAFT);
    press(&mut lab, "Crash leader B");
    assert_eq!(
        labels(&lab),
        ["Write no leader", "Crash node A", "Partition or cut a link", "Heal restart B"]
    );
    assert!(suggestions(&lab, false)[0].action.is_err());
}

#[test]
fn crash_takes_the_selected_node_until_its_panel_closes() {
    let mut lab = lab(RAFT);
    act(&mut lab, "press node-3");
    press(&mut lab, "Crash node D");
    assert_eq!(labels(&lab)[1], "Crash D is down");
    act(&mut lab, "close");
    assert_eq!(labels(&lab)[1], "Crash leader B");
}

#[test]
fn heal_lists_several_faults_and_can_repair_them_all() {
    let mut lab = lab(&format!("{RAFT}; crash A; pause C; cut D-E"));
    press(&mut lab, "Heal 3 faults");
    let all = repairs(&lab.run.shown.scene).into_iter().map(|(_, statement)| statement);
    assert_eq!(all.collect::<Vec<_>>(), ["heal", "restart A", "resume C"]);
    lab.run_lab_task(LabTask::HealEverything);
    assert_eq!((&*labels(&lab)[3], lab.view_options.sheet), ("Heal no faults", None));
}

#[test]
fn a_lesson_offers_a_lock_only_if_it_is_about_locks() {
    let mut lab = lab("cluster zookeeper 3; ELECT");
    assert_eq!((&*extra(&lab), &*labels(&lab)[0]), ("", "Console or use a lock"));
    assert_eq!(label(&suggestions(&lab, true)[1]), "Console commands");
    lab.offer.asked_for = Some("recipe lock /lock".to_string());
    assert_eq!(extra(&lab), "Request lock for c1");
}

#[test]
fn the_write_button_names_a_command_only_if_a_goal_needs_it() {
    let mut lab = lab(RAFT);
    lab.offer.asked_for = Some("seat=ann".to_string());
    assert_eq!(labels(&lab)[0], "Write seat←ann at B");
    lab.offer.is_example = true;
    assert_eq!(labels(&lab)[0], "Write at B");
}

#[test]
fn a_read_can_go_to_the_selected_node() {
    let mut lab = lab(RAFT);
    lab.offer.asked_for = Some("get x".to_string());
    act(&mut lab, "select node-0");
    assert_eq!(labels(&lab)[0], "Read x from A or B");
    assert_eq!(
        requests(&lab).iter().map(label).collect::<Vec<_>>(),
        ["Read x from A", "Read x from B"]
    );
}

#[test]
fn read_uses_a_client_that_is_not_busy_and_the_key_of_the_last_request() {
    let mut lab = lab("cluster quorum-register 3");
    assert_eq!(labels(&lab)[..3], ["Write at A", "Read x from C", "Crash node A"]);
    act(&mut lab, "do request seat=ann to A");
    act(&mut lab, "do crash C");
    press(&mut lab, "Read seat from B");

    let clients = lab.run.shown.scene.clients.iter().map(|it| (&*it.name, &*it.command));
    assert_eq!(clients.collect::<Vec<_>>(), [("c1", "seat=ann"), ("c2", "get seat")]);
}

/// Presses a Lie button, plays until playback stops, and returns the message whose menu is open.
fn lie(lab: &mut LabState, button: &str) -> Option<String> {
    press(lab, button);
    for frame in 0..6_000 {
        lab.tick(f64::from(frame) * 50.0);
    }
    assert!(!lab.playback.is_playing);

    let scene = &lab.run.shown.scene;
    let is_open = |number| lab.view_options.is_about(Target::Message(number));
    let message = scene.messages.iter().find(|it| is_open(it.number))?;
    assert!(!lab.run.session().world().lies(message.number).is_empty());
    let [from, to] = [&message.from, &message.to].map(|end| scene.name_of(end));
    Some(format!("{} {from}->{to}", message.kind))
}

#[test]
fn lie_picks_a_backup_and_pauses_at_each_of_its_messages_in_turn() {
    let mut lab = lab("cluster pbft 4");
    assert_eq!(lie(&mut lab, "Lie as D").as_deref(), Some("Prepare D->A"));
    act(&mut lab, "do change D->A Prepare request=x=9");
    assert_eq!(lie(&mut lab, "Lie as D").as_deref(), Some("Prepare D->B"));

    let scene = &lab.run.shown.scene;
    assert_eq!((scene.requests, scene.nodes_where(|it| it.is_byzantine).len()), (1, 1));
}

#[test]
fn the_selected_node_lies_and_stays_the_liar() {
    let mut lab = lab("cluster pbft 4");
    lab.apply(UiAction::Speed(Speed(64)));
    act(&mut lab, "select node-0");
    assert_eq!(lie(&mut lab, "Lie as A").as_deref(), Some("PrePrepare A->B"));
    assert_eq!(labels(&lab)[1], "Lie as A");
}

#[test]
fn lie_says_what_it_waits_for_if_messages_are_delivered_by_hand() {
    let mut lab = lab("cluster pbft 4; network manual; timers manual");
    lab.apply(UiAction::Lie(3));
    assert!(lab.refusal.starts_with("Messages are waiting"), "{}", lab.refusal);
}

#[test]
fn an_embed_offers_the_main_action_in_its_fifth_button() {
    let mut lab = lab("cluster pbft 4");
    assert_eq!(extra(&lab), "");
    lab.sharing.is_embedded = true;
    assert_eq!((&*extra(&lab), suggestions(&lab, true).len()), ("Lie as D", 5));
}

#[test]
fn the_menu_fits_the_cluster() {
    let cases: [(&str, &[&str]); 5] = [
        (RAFT, &["Isolate the leader: B | A C D E", "Leader in the minority: A B | C D E"]),
        (
            "cluster raft 5; seed 7; ELECT; crash D",
            &["Isolate the leader: B | A C D E", "Leader in the minority: B D | A C E"],
        ),
        ("cluster raft 5; seed 7; ELECT; isolate B", &["Leader in the minority: A B | C D E"]),
        (
            "cluster zab 4",
            &["Isolate A: A | B C D", "A in the minority: A | B C D", "Split in half: A B | C D"],
        ),
        (
            "cluster paxos 3; propose P2 X",
            &["Isolate P2: P2 | P1 A1 A2 A3 L1", "P2 in the minority: P2 A1 | P1 A2 A3 L1"],
        ),
    ];
    for (lines, expected) in cases {
        assert_eq!(menu(&lab(lines)), expected, "{lines}");
    }
}

#[test]
fn clicks_on_nodes_choose_a_side_only_while_the_menu_asks_for_one() {
    let mut lab = lab(RAFT);
    for action in ["sheet partition", "choose", "press node-3", "choose 0", "choose 1", "choose 1"]
    {
        act(&mut lab, action);
    }
    act(&mut lab, "choose 200");
    let side = lab.view_options.choosing().expect("a side");
    assert_eq!(lab.run.shown.scene.spelled(side), "A D");
    act(&mut lab, "do partition A D | B C E");
    act(&mut lab, "press node-3");
    assert!(lab.view_options.is_about(Target::Node(3)));
}

#[test]
fn the_second_proposal_competes_with_the_first() {
    assert_eq!(next_proposal(&lab("cluster paxos 3")), (0, "X".to_string()));
    assert_eq!(next_proposal(&lab("cluster paxos 3; propose P1 X")), (1, "Y".to_string()));
    assert_eq!(next_proposal(&lab("cluster paxos 3; propose P1 X; propose P2 Y")).0, 0);
}

#[test]
fn waiting_messages_are_named_and_the_advice_mentions_them() {
    let lab = lab("cluster paxos 3; network manual; timers manual; propose P1 X");
    assert_eq!(extra(&lab), "Deliver 3 messages…");
    let first = lab.run.shown.scene.messages[0].number;
    assert_eq!(manual_step(&lab.run.shown.scene), Some(format!("do deliver #{first}")));
    assert!(lab.run.needs_request().starts_with("Messages are waiting"));
}

/// The statements of all enabled buttons and menu items.
fn statements(lab: &LabState) -> Vec<String> {
    let scene = &lab.run.shown.scene;
    let menu = splits::offered(scene).into_iter().filter_map(|it| splits::groups(scene, it.1));
    let main = main_action::button(lab);
    let buttons = suggestions(lab, true).into_iter().chain(main).chain(requests(lab));
    let repairs = repairs(scene).into_iter().map(|(_, statement)| format!("do {statement}"));
    let buttons = buttons.filter_map(|it| it.action.ok()).chain(repairs).chain(manual_step(scene));
    let buttons = buttons.filter(|action| action.starts_with("do "));
    buttons.chain(menu.map(|groups| format!("do partition {groups}"))).collect()
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_button_works_and_keeps_its_verb_and_its_recorded_line_replays() {
    let starts = [
        RAFT,
        "cluster raft 2",
        "cluster raft 3; network manual; timers manual",
        "cluster raft 3; seed 7; ELECT; add D; cut A->B",
        "cluster raft 3; ELECT; pause leader",
        "cluster multi-paxos 4; ELECT",
        "cluster zab 3; ELECT",
        "cluster paxos 3; network manual; propose P1 X",
        "cluster register 3",
        "cluster etcd 3; ELECT",
        "cluster zookeeper 3; ELECT",
    ];
    for start in starts {
        // Each round presses every button on a copy of the run, and then continues with one of the copies.
        let mut run = lab(start).run.session().to_scenario();
        let verbs =
            |lab: &LabState| Vec::from_iter(suggestions(lab, false).iter().map(|it| it.verb));
        let first_verbs = verbs(&lab(&run));
        for round in 0..6 {
            let mut recorded = Vec::new();
            for statement in statements(&lab(&run)) {
                let mut pressed = lab(&run);
                pressed.apply(UiAction::parse(&statement).expect("an action"));
                assert_eq!(pressed.refusal, "", "{statement} after\n{run}");
                assert_eq!(verbs(&pressed), first_verbs, "{statement} after\n{run}");
                let text = pressed.run.session().to_scenario();
                assert_eq!(
                    lab(&text).run.shown.fingerprint,
                    pressed.run.shown.fingerprint,
                    "{text}"
                );
                recorded.push(text);
            }
            run = recorded.swap_remove((recorded.len() - 1 + 2 * round) % recorded.len());
            run.push_str("\nrun 200ms\n");
        }
    }
}

#[test]
fn play_is_suggested_only_if_it_can_elect_a_leader() {
    let cases = [
        ("crash A", "Click Play"),
        ("partition A | B C", "Click Play"),
        ("crash A; crash B", "no quorum"),
        ("partition A | B C; crash B", "no quorum"),
        ("timers manual", "must elect"),
    ];
    for (faults, advice) in cases {
        let all = suggestions(&lab(&format!("cluster raft 3; {faults}")), false);
        let reason = all.into_iter().find_map(|it| it.action.err()).unwrap();
        assert!(reason.contains(advice), "{faults}: {reason}");
    }
}

/// A lab whose nodes run code for any protocol, and start with this state.
#[cfg(not(target_arch = "wasm32"))]
fn own_protocol(state: &str, lines: &str) -> LabState {
    let handlers = "function onTimer() {}\nfunction onMessage() {}\nfunction onRequest() {}";
    let start = format!("function start(node) {{ node.state = {state} }}");
    lab(&format!(
        "cluster custom 3; {lines}code; const messages = [], timers = []; {start}; {handlers}"
    ))
}

#[test]
#[cfg(not(target_arch = "wasm32"))]
fn a_learners_own_protocol_needs_no_leader_and_no_majority() {
    let mut without_roles = own_protocol("{}", "");
    press(&mut without_roles, "Write at A");
    assert_eq!(without_roles.run.shown.scene.requests, 1);

    let primary = "{ role: node.id === 'C' ? 'primary' : 'backup' }";
    let split = own_protocol(primary, "partition A | B C; ");
    assert_eq!(labels(&split)[0], "Write at A or C");
    let sides = split.run.shown.scene.sides();
    assert_eq!(sides.iter().map(|side| side.has_quorum).collect::<Vec<_>>(), [None, None]);
}

#[test]
#[cfg(not(target_arch = "wasm32"))]
fn every_primary_of_a_learners_protocol_gets_writes_and_retries() {
    let primaries = "{ role: node.id === 'B' ? 'backup' : 'primary' }";
    let mut lab = own_protocol(primaries, "");
    press(&mut lab, "Write at C");
    press(&mut lab, "Write at A");
    act(&mut lab, "do crash C");
    assert_eq!(extra(&lab), "Retry c1");
}

#[test]
fn held_messages_let_a_manual_timer_fire_and_skip_says_to_release_them() {
    let mut lab = lab("cluster raft 3; timers manual; timeout A; hold all");
    assert!(manual_step(&lab.run.shown.scene).unwrap().starts_with("do timeout"));
    lab.apply(UiAction::Skip);
    assert!(lab.refusal.starts_with("A message is held"), "{}", lab.refusal);
}

#[test]
fn skip_stops_at_the_message_that_a_liar_waits_for() {
    let mut lab = lab("cluster pbft 4; request x=1");
    act(&mut lab, "lie 3");
    while lab.playback.is_playing && lab.refusal.is_empty() {
        lab.apply(UiAction::Skip);
    }

    let opened = lab.view_options.selected.and_then(Target::message);
    let scene = &lab.run.shown.scene;
    let message = scene.messages.iter().find(|it| Some(it.number) == opened).unwrap();
    assert_eq!(scene.name_of(&message.from), "D");
}
