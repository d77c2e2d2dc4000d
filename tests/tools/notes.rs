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
fn a_figure_that_rests_beyond_its_last_stop_is_noted() {
    let own = "cluster raft 3\nnote One.\ntimeout A\nnote Two.";
    let page = |figure: &str, stop: u32| {
        notes("page.md", &format!("```quorarium\n#| stop: {stop}\n{figure}\n```\n"))
    };
    assert_eq!([page(own, 2), page("raft/figure-8", 8)], ["", ""]);
    assert!(
        page(own, 99)
            .contains("page.md:2: note: there is no stop 99, because this figure has 2 stops")
    );
    assert!(page("raft/figure-8", 9).contains("has 8 stops"));
}
