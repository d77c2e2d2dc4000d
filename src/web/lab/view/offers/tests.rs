//! The bubbles of servers, clients and components, at a stop and at a goal.

use super::bubble::{acts, sentence};
use crate::web::action::UiAction;
use crate::web::lab::state::LabState;
use quorarium_core::lesson::Control;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::spec::PictureSpec;
use quorarium_core::session::opening::open::open_scenario;

const RAFT: &str = "cluster raft 3\ntimeout A\nsettle\n";
const PODS: &str = "cluster etcd 3\nkubernetes nodes=2\nrun 1s\n";
const LOCK: &str = "cluster zookeeper 3\nname c1=Ann c2=Ben\nrun until leader != none\nrun 100ms\n\
    recipe c1 lock /l\nrun 100ms\nrecipe c2 lock /l\nrun 100ms\nrequest create /a 1 as c3\n";

fn lab(scenario: &str) -> LabState {
    LabState::new(open_scenario(scenario).unwrap().session)
}

fn node(lab: &LabState, name: &str) -> Target {
    Target::Node(lab.run.session().world().cluster().node(name).unwrap().index())
}

/// The sentence and the labels of a node's bubble.
fn bubble(lab: &LabState, name: &str) -> (String, String) {
    let _names = lab.run.session().use_display_names();
    let (picture, target) = (PictureSpec::of_step(lab.run.session()), node(lab, name));
    let labels = acts(lab, &picture, target)
        .into_iter()
        .map(|act| act.simple.map_or(act.label, str::to_string));
    (sentence(lab, &picture, target).unwrap(), Vec::from_iter(labels).join(", "))
}

#[test]
fn a_bubble_says_what_its_node_is_doing_and_has_its_usual_actions() {
    let (paused, cut_off) = (format!("{LOCK}pause c1\n"), format!("{LOCK}isolate A\n"));
    let cases = [
        (RAFT, "B", "B's role is follower.", "Write, Crash, Cut off, Time out"),
        (LOCK, "c1", "Ann holds the lock.", "Use the lock, Release, Crash, Pause, Cut off"),
        (LOCK, "c2", "Ben is waiting for the lock.", "Release, Crash, Pause, Cut off"),
        (
            LOCK,
            "c3",
            "c3 is waiting for a reply to \"create /a 1\".",
            "Request the lock, Crash, Pause, Cut off",
        ),
        (LOCK, "c4", "c4 is idle.", "Request the lock, Crash, Pause, Cut off"),
        (&paused, "c1", "Ann is paused.", "Crash, Resume, Cut off"),
        (&cut_off, "A", "A's role is", "Crash, Reconnect, Time out"),
        (PODS, "s1", "s1 assigns each new pod to a machine.", "Crash, Cut off"),
    ];
    for (scenario, name, says, labels) in cases {
        let (sentence, found) = bubble(&lab(scenario), name);
        assert!(sentence.starts_with(says), "{sentence}");
        assert_eq!(found, labels, "{name}");
    }
}

#[test]
fn at_a_goal_a_bubble_has_the_offered_controls_and_what_the_solution_needs() {
    let cases = [
        (
            LOCK,
            "c1",
            &["set fencing on", "recipe c2 use"][..],
            "Use the lock, Release, Crash, Pause, Turn fencing on",
        ),
        (RAFT, "B", &["run 1s"], "Crash"),
        (RAFT, "B", &["timeout C", "remove B"], "Crash, Trigger election timeout, Remove"),
        (&format!("{RAFT}crash A B\n"), "B", &["restart A"], "Restart"),
        (&format!("{RAFT}crash A B\n"), "B", &["restart B force-new-cluster"], "Force new cluster"),
    ];
    for (scenario, name, solution, labels) in cases {
        let mut lab = lab(scenario);
        lab.offer.withheld =
            Control::ALL.into_iter().filter(|control| *control != Control::Crash).collect();
        lab.offer.solution = Some(solution.iter().map(|line| line.to_string()).collect());
        assert_eq!(bubble(&lab, name).1, labels);
    }
}

#[test]
fn a_bubble_has_the_invited_move_once() {
    let cases = [
        (LOCK, "recipe c2 release", "c2", "Release, Crash, Pause, Cut off"),
        (RAFT, "remove B", "B", "Remove B, Crash, Cut off, Time out"),
        (PODS, "kubectl apply web replicas=2", "kubectl", "Run kubectl, Console"),
    ];
    for (scenario, action, name, labels) in cases {
        let mut lab = lab(&format!("{scenario}note Go.\ninvite\n{action}\n"));
        lab.apply(UiAction::Seek(lab.run.session().stops()[0].step));
        lab.offer.invited = lab.run.session().invited_move();
        assert_eq!(bubble(&lab, name).1, labels);
    }
}

#[test]
fn every_action_of_a_lock_holder_plays_out_as_a_what_if() {
    let start = lab(LOCK);
    let (common, more) = super::of(&start, node(&start, "c1")).unwrap();
    let lines = common.iter().chain(&more).filter_map(|act| act.action.strip_prefix("do "));
    let lines = Vec::from_iter(lines);
    assert!(lines.contains(&"set fencing on"));

    for line in lines {
        let mut lab = lab(LOCK);
        lab.follow_device(true, false);
        lab.apply(UiAction::Command("present", String::new()));
        lab.apply(UiAction::Statement(line.to_string()));
        assert_eq!(lab.refusal, "", "{line}");
        lab.go_on();
        lab.play_what_if();
        assert!(lab.what_if_words().unwrap().is_final, "{line}");
    }
}
