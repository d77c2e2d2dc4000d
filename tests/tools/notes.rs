//! `check` gives advice that fails nothing, even with `--strict`.

use crate::support::program::{file, quorarium};

/// What `check --strict` notes about a file that it passes.
fn notes(name: &str, text: &str) -> String {
    let (code, _, notes) = quorarium(&["check", "--strict", &file(name, text)]);
    assert_eq!(code, Some(0), "{notes}");
    notes
}

#[test]
fn an_invitation_that_no_line_or_button_can_show_is_noted_in_a_story_and_in_a_lesson() {
    let long = format!("invite \"{}\"\ncrash A", "Crash it ".repeat(5));
    for (moves, expected) in [
        ("invite\npartition A B | C D E", ""),
        ("invite \"Split the network in half\"\ncut B->A", ""),
        ("invite\npartition A C | B D E", "its sides interleave"),
        ("invite\npartition A | B C | D E", "between two sides"),
        ("invite\ncut A-B C-D", "between two sides"),
        ("invite\ncut A-E", "cuts no working link"),
        (&long, "45 letters long"),
    ] {
        let start = "cluster raft 5\npicture plain\ntimeout A\nsettle\ncut A-E";
        let story = format!("{start}\nnote A leads.\n{moves}\nnote It is done.\n");
        let lesson = format!(
            "+++\nformat = 1\nid = \"cuts\"\ntitle = \"Cuts\"\nminutes = 1\n+++\nAbout cuts.\n\n## A cut\n```scenario\n{start}\n```\n\
             A leads.\n```scenario\n{moves}\n```\nIt is done.\n"
        );
        for noted in [notes("story.scenario", &story), notes("cuts.md", &lesson)] {
            assert_eq!(noted.contains(": note: "), !expected.is_empty(), "{moves}: {noted}");
            assert!(noted.contains(expected), "{moves}: {noted}");
        }
    }
}

#[test]
fn a_diagram_tells_its_reader_and_its_author_which_rounds_it_leaves_out() {
    let first =
        "cluster paxos proposers=2 acceptors=3\npicture space-time\npropose P1 tea\nsettle\n";
    for (more, is_cut) in [("", false), ("propose P2 milk\nsettle\n", true)] {
        let text = format!("{first}{more}note Tea is chosen.\n");
        assert_eq!(notes("rounds.scenario", &text).contains("leaves out earlier rounds"), is_cut);

        let (_, image, _) = quorarium(&["render", &file("rounds.scenario", &text), "--stop", "1"]);
        assert_eq!(image.contains("Not shown: earlier rounds, begun by P1."), is_cut);
    }
}

#[test]
fn five_clients_stand_above_their_servers_instead_of_in_a_list() {
    let requests = (1..=5)
        .zip("AABDE".chars())
        .map(|(client, server)| format!("request exists /a as c{client} to {server}\n"));
    let text = format!(
        "cluster zookeeper 5\npicture plain without logs\nrun 1s\n{}run 50ms\nnote Each client uses one server.\n",
        String::from_iter(requests)
    );
    assert_eq!(notes("clients.scenario", &text), "");
}
