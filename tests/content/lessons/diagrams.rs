//! A lesson's diagrams: the errors of their blocks, and their static pages with those of headlines and sliders.

use super::{listed, source};
use quorarium_core::lesson::compile::read;
use quorarium_core::site::static_pages;

const LESSON: &str = include_str!("../../data/lessons/diagrams.md");

/// The errors in the lesson after the first occurrence of a text has been replaced.
fn errors(old: &str, new: &str) -> String {
    listed("", &read(&LESSON.replacen(old, new, 1)).unwrap_err())
}

#[test]
fn an_unknown_diagram_gets_a_suggestion() {
    let error = errors("raft-roles", "raft-role");
    assert!(error.starts_with(":18: a diagram must be one of raft-roles, paxos-phases"), "{error}");
    assert!(error.ends_with("\"raft-roles\"?"), "{error}");
    assert!(errors("raft-roles\n", "").contains("not \"\""));
}

#[test]
fn a_diagram_must_fit_the_cluster_of_its_part() {
    assert_eq!(
        errors("raft-roles", "zab-phases"),
        ":18: this part runs raft, but the diagram zab-phases follows only zab and zookeeper: use raft-roles or state-machines"
    );
    assert!(errors("cluster zab 5", "cluster register 3").contains("zookeeper: remove the block"));
    let continued = errors("## After the slider\n", "## More\n```diagram\npaxos-phases\n```\n");
    assert!(continued.contains("this part runs raft"), "{continued}");
    let error = errors("cluster zab 5", "cluster multi-raft stores=3 ranges=2 replicas=3");
    assert!(error.contains("a part on Multi-Raft cannot have a diagram block"), "{error}");
    assert!(!error.contains("this part runs"), "{error}");
}

#[test]
fn a_part_has_one_figure() {
    let latency = "```picture\nshow = [\"latency\"]\n```\n";
    for text in ["All nodes start", "One node is a candidate"] {
        let with = |block: &str| errors(text, &format!("{block}{text}"));
        assert!(with("```diagram\nstate-machines\n```\n").contains("only one diagram"));
        assert!(with(latency).contains("both a diagram and the latency"));
    }
}

/// The HTML of each step of the lesson's static page.
fn steps() -> Vec<String> {
    let (_, page) = static_pages::lesson(&source(LESSON), &[]).unwrap().pop().unwrap();
    page.split("<div class=\"step\"").skip(1).map(str::to_string).collect()
}

#[test]
fn a_static_page_shows_the_diagram_from_its_block_to_the_end_of_its_part() {
    let description = |step: &String| {
        let (_, rest) = step.split_once("<div class=\"diagram ")?;
        Some(rest.split_once("aria-label=\"")?.1.split_once('"')?.0.to_string())
    };
    let all: Vec<_> = steps().iter().map(description).collect();
    let without: Vec<_> = (0..all.len()).filter(|step| all[*step].is_none()).collect();
    assert_eq!(without, [0, 11, 12]);
    assert_eq!(
        all[1].as_deref().unwrap(),
        "The roles of Raft. Follower: B, C, D and E. Candidate: A. Leader: none. Crashed: none. \
         Latest change: A, from Follower to Candidate (times out)."
    );
    assert!(all[2].as_ref().unwrap().ends_with("A, from Candidate to Leader (wins a majority)."));
    assert!(all[3].as_ref().unwrap().contains("Crashed: A."));
    assert!(all[10].as_ref().unwrap().ends_with("x←1, has been acknowledged."));
}

#[test]
fn a_headline_is_the_caption_of_only_its_own_still() {
    let steps = steps();
    assert!(steps[1].contains("<figcaption><strong>A asks for votes in term 1</strong>"));
    assert_eq!(steps.concat().matches("<strong>").count(), 1);
}

#[test]
fn a_slider_is_a_table_whose_runs_leave_the_later_parts_alone() {
    let steps = steps();
    let row = |label: &str, x: u8| {
        format!("{label}</th><td>The leader has x = <span class=\"value\">{x}</span>.</td>")
    };
    for expected in ["<th>Crashed nodes</th>".to_string(), row("1 node", 2), row("2 nodes", 1)] {
        assert!(steps[11].contains(&expected), "{expected}");
    }
    assert!(steps[12].contains("so x = <span class=\"value\">1</span>"));
    assert!(!steps[12].contains("node down"));
}
