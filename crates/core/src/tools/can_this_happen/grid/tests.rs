//! From typed and pasted cells to a run, and back.

use super::{Column, Grid, Place};
use crate::link::Query;
use crate::scenario::presets::PRESETS;
use crate::session::opening::open::open_scenario;

fn grid(text: &str) -> Grid {
    Grid::of(&open_scenario(text).unwrap().session).unwrap()
}

/// Presses keys one by one. As in the dialog, the text of a cell is selected when it gets the focus.
fn press(grid: &mut Grid, mut place: Place, keys: &str) {
    let mut is_selected = true;
    for key in keys.chars() {
        let old = if is_selected { "" } else { grid.rows[place.0].text(place.1) };
        let text = format!("{old}{key}");
        let next =
            if key == '\n' { grid.next_row(place.0).unwrap() } else { grid.type_in(place, &text) };
        (is_selected, place) = (next != place || (is_selected && key == ' '), next);
    }
}

fn text(grid: &mut Grid) -> String {
    assert!(grid.open().is_some(), "{:?}", grid.problem);
    grid.scenario().0.trim_end().replace('\n', "; ")
}

#[test]
fn lines_are_typed_as_on_the_board() {
    let mut grid = grid("cluster raft 3");
    press(&mut grid, (0, Column::Name), "S1: 5 6 7\n2 5, 8\nS3:[5 8:x=1,5");
    grid.type_in((1, Column::Value(0)), " 9");
    grid.type_in((2, Column::Down), "on");
    assert_eq!(
        text(&mut grid),
        "cluster raft S1 S2 S3; given S1 log=[5 6 7]; given S2 log=[5 8] currentTerm=9; given S3 log=[5 8:x=1,5]; crash S3"
    );
    assert!(grid.is_tab_stop((1, Column::Entry(2))) && !grid.is_tab_stop((1, Column::Entry(3))));
    assert_eq!(grid.neighbor((0, Column::Entry(3)), 0, 1), Some((0, Column::Value(0))));
    assert_eq!(grid.neighbor((2, Column::Name), 1, 0), None);
}

#[test]
fn pasted_lines_become_the_rows_and_none_is_dropped_silently() {
    for (cluster, pasted, expected) in [
        (
            "raft 5",
            "S1: 5 6 7\r\nS2\t5\t8\r\n\r\nServer 3: 5 8",
            "S1 S2 S3; given S1 log=[5 6 7]; given S2 log=[5 8]; given S3 log=[5 8]",
        ),
        (
            "raft 1",
            "leader 1 1\n(a) 1\nb:",
            "L a b; given L log=[1 1]; given a log=[1]; given b log=[]",
        ),
        ("raft 3", "1 1 2\n1,1", "A B C; given A log=[1 1 2]; given B log=[1 1]"),
        (
            "zab 3",
            "1: (1,1) (1, 2)\n2: (1,1)",
            "S1 S2; given S1 history=[1.1 1.2]; given S2 history=[1.1]",
        ),
        ("raft 3", "given B term=1 role=leader", "A B C; given B role=leader currentTerm=1"),
        (
            "zab 3",
            "cluster zab 1 2\n1: zxid=0x100000002\ncrash 2",
            "S1 S2; given S1 lastZxid=0x100000002; crash S2",
        ),
        (
            "paxos 2",
            "A1: n_a=3 v_a=X\nA2: np=4",
            "proposers=2 acceptors=A1,A2 learners=1; given A1 accepted=3:X; given A2 promised=4",
        ),
    ] {
        let mut grid = grid(&format!("cluster {cluster}"));
        assert!(
            grid.paste(grid.first_cell(0), pasted).is_some() && grid.unread.is_empty(),
            "{pasted}"
        );
        assert_eq!(text(&mut grid), format!("cluster {} {expected}", grid.protocol));
    }
    let mut grid = grid("cluster raft 2\nA: 1");
    assert_eq!(grid.paste((0, Column::Entry(1)), "2 3"), None);
    grid.paste((0, Column::Name), "Who can win?\nS2: 1\nS3: 1\nrun 1s");
    assert_eq!(grid.unread, ["Who can win?", "run 1s"]);
    assert_eq!(grid.unread_cause, None);
    assert_eq!(
        text(&mut grid),
        "cluster raft A S2 S3; given A log=[1]; given S2 log=[1]; given S3 log=[1]"
    );
}

#[test]
fn the_start_of_every_built_in_scenario_passes_through_the_grid_unchanged() {
    let mut compared = 0;
    for preset in PRESETS.iter().filter(|it| it.text.contains("\ngiven ")) {
        let Ok(set_up) = open_scenario(preset.text).map(|it| it.session.set_up().to_string())
        else {
            continue;
        };
        let session = open_scenario(&set_up).unwrap().session;
        let Some(mut grid) = Grid::of(&session) else { continue };
        assert_eq!(
            grid.open().map(|it| it.fingerprint()),
            Some(session.fingerprint()),
            "{}",
            preset.name
        );
        compared += 1;
    }
    assert!(compared >= 3, "{compared}");
}

#[test]
fn other_lines_follow_a_renamed_node_and_leave_with_a_removed_one() {
    let mut grid = grid(
        "cluster raft 3\nseed 4\nset disk A 5ms\nset disk C 1ms\ngiven B snapshotIndex=1 snapshotTerm=1 log=[\"1:get x\"]\ncrash B\nstep\ncrash A",
    );
    grid.type_in((0, Column::Name), "X");
    grid.remove_row(2);
    grid.rows[1].name = "S9".into();
    assert_eq!(grid.add_row(), Some(2));
    grid.type_in((1, Column::Entry(0)), "1:get y");
    assert_eq!(
        text(&mut grid),
        "cluster raft X S9 S10; seed 4; set disk X 5ms; given S9 snapshotIndex=1 snapshotTerm=1 log=[\"1:get y\"]; crash S9"
    );
    while grid.add_row().is_some() {}
    assert_eq!(grid.rows.len(), 9);
}

#[test]
fn a_problem_is_shown_at_its_row_until_it_is_fixed() {
    let mut grid = grid("cluster raft 3\nA: 1 2");
    for (place, typed, says) in [
        ((1, Column::Entry(0)), "2", "first entry of term 2"),
        ((2, Column::Entry(1)), "2", "hole at index 1"),
        ((2, Column::Value(1)), "Z", "Unknown node \"Z\""),
        ((0, Column::Value(0)), "3 # 4", "not a valid term"),
        ((2, Column::Name), "A", "Two nodes are called A"),
        ((1, Column::Name), "leader", "reserved word"),
    ] {
        let before = grid.rows[place.0].text(place.1).to_string();
        grid.type_in(place, typed);
        assert!(grid.open().is_none());
        let problem = grid.problem.as_ref().unwrap();
        assert!(problem.row == Some(place.0) && problem.message.contains(says), "{problem:?}");
        grid.type_in(place, &before);
        grid.check_again();
        assert_eq!(grid.problem, None);
    }
    let mut grid = self::grid("cluster multi-paxos 3\nset commit-quorum 3");
    grid.remove_row(0);
    grid.open();
    std::assert_matches!(&grid.problem, Some(it) if it.row.is_none() && it.message.contains("set commit-quorum 3")
    );
}

#[test]
fn a_record_brings_back_cells_that_form_no_state() {
    let mut typed = grid("cluster paxos 3\nseed 7");
    typed.type_in((0, Column::Value(1)), "(10, X");
    typed.type_in((2, Column::Down), "on");
    typed.add_row();

    let mut resumed = grid("cluster paxos 3\nseed 7");
    assert!(resumed.form() == typed.form() && !resumed.is_draft());
    resumed.resume(&Query::parse(&typed.record().to_string()));

    assert!(resumed.is_draft());
    assert_eq!(resumed.scenario(), typed.scenario());
}

#[test]
fn every_example_is_a_possible_state() {
    for protocol in ["raft", "etcd", "paxos", "multi-paxos", "zab", "quorum-register"] {
        let mut grid = grid(&format!("cluster {protocol} 5\nseed 3"));
        grid.fill_in_example();
        assert!(text(&mut grid).contains("S1 S2 S3; seed 3; given S1 "), "{protocol}");
        assert_eq!(grid.open().unwrap().impossible_start(), None, "{protocol}");
    }
}

#[test]
fn there_is_no_grid_for_an_undeclared_state_or_one_that_cannot_be_given() {
    for protocol in ["register", "two-phase-commit-raft", "zookeeper"] {
        let session = open_scenario(&format!("cluster {protocol} 3")).unwrap().session;
        assert!(Grid::of(&session).is_none(), "{protocol}");
    }
}

#[test]
fn the_coordinator_has_the_first_row_and_keeps_it() {
    let mut grid = grid("cluster two-phase-commit 3");
    grid.paste((0, Column::Name), "P1\tPREPARE\tcommit\r\nP2: ready");
    assert!(!grid.can_remove(0) && grid.can_remove(1));

    grid.paste((0, Column::Name), "Coordinator: start, commit");
    grid.type_in((0, Column::Name), "TC");
    grid.type_in((0, Column::Down), "on");
    assert_eq!(
        text(&mut grid),
        "cluster two-phase-commit coordinators=TC participants=P1,P2; given TC records=[start commit]; given P1 records=[PREPARE commit]; given P2 records=[ready]; crash TC"
    );
}

#[test]
fn the_example_of_two_phase_commit_fits_both_variants() {
    for presumed in ["on", "off"] {
        let mut grid = grid(&format!("cluster two-phase-commit 2\nset presumed-abort {presumed}"));
        grid.fill_in_example();
        assert!(text(&mut grid).contains("given P3 records=[prepare]"));
        assert_eq!(grid.open().unwrap().impossible_start(), None);
    }
}

#[test]
fn each_timestamp_stays_with_its_key() {
    let mut grid = grid("cluster quorum-register 3\nA: x=7 ts=2\nA: y=1 timestamp=4");
    grid.paste((0, Column::Name), "B: x=5 timestamp=(1, B)");
    assert_eq!(
        text(&mut grid),
        "cluster quorum-register A B C; given A y=1 timestamp.y=4 x=7 timestamp=2; given B x=5 timestamp=1.B"
    );

    grid.type_in((2, Column::Value(0)), "5");
    assert!(grid.open().is_none());
    assert_eq!(grid.problem.unwrap().row, Some(2));
}

#[test]
fn a_row_of_indexes_is_a_heading_only_above_named_rows() {
    let logs = "cluster raft S1 S2; given S1 log=[3]; given S2 log=[3 3 4]";
    for (pasted, skipped) in [
        ("     1 2 3\nS1: 3\nS2: 3 3 4", 1),
        ("\t1\t2\t3\nS1\t3\nS2\t3\t3\t4", 1),
        ("Logs:\nindex: 1 2 3\n- S1: 3\n- S2: 3 3 4", 2),
        ("| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 3 | | |\n| S2 | 3 | 3 | 4 |", 2),
    ] {
        let mut grid = grid("cluster raft 2");
        grid.paste((0, Column::Name), pasted);
        assert_eq!((&*text(&mut grid), grid.skipped.len(), grid.unread.len()), (logs, skipped, 0));
    }

    let mut grid = grid("cluster raft 2");
    grid.paste((0, Column::Name), "1 2 3\n1 2");
    assert_eq!(text(&mut grid), "cluster raft A B; given A log=[1 2 3]; given B log=[1 2]");
}

#[test]
fn a_page_number_among_logs_with_colons_is_no_node() {
    for stray in ["Page 4", "Slide 12", "Figure 7"] {
        let mut grid = grid("cluster raft 2");
        grid.paste((0, Column::Name), &format!("S1: 1 1 2\nS2 1 1\n\n{stray}"));
        assert_eq!(grid.unread, [stray]);
        assert_eq!(text(&mut grid), "cluster raft S1 S2; given S1 log=[1 1 2]; given S2 log=[1 1]");
    }
}

#[test]
fn a_pasted_line_that_names_its_node_is_told_what_is_wrong_with_its_entries() {
    let mut grid = grid("cluster raft 2");
    grid.paste((0, Column::Name), "S1: e1(T1) e2(T1)\nS2: e1(T1)");
    assert!(grid.unread_cause.unwrap().contains("cannot read the entry e1(T1)"));
}
