//! Renaming a branch changes only its name in a typed text.

use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::typed_line::READER;

const START: &str = "# The old way\ncluster raft 3\ntimeout A\nsettle\nexpect leader = A\n";

/// The lines after [`START`], once a branch is called `plan B`.
fn renamed(lines: &str, old: &str) -> String {
    let text = format!("{START}{lines}");
    let mut session = open_scenario(&text).unwrap().session;
    let written = (READER.expect().renamed)(&session.written_as(&text), old, "plan B");

    session.rename(old, "plan B").unwrap();
    session.to_script(written.as_ref()).strip_prefix(START).expect(lines).to_string()
}

#[test]
fn only_the_name_in_branch_and_switch_lines_changes() {
    let lines = "  Branch  NAME  at 3 # old\nsettle\nnote switch old\nbranch older at 2\n\
                 switch NAME   # größer \nswitch main\nswitch NAME";
    for (typed, old) in [("old", "old"), ("\"é # at 1\"", "é # at 1"), ("“an old”", "an old")]
    {
        assert_eq!(
            renamed(&lines.replace("NAME", typed), old),
            lines.replace("NAME", "\"plan B\"")
        );
    }
}

#[test]
fn a_branch_that_an_action_opened_gets_a_line_with_its_name() {
    assert_eq!(
        renamed("switch main at 3\ncrash B\nswitch main at 4\ncrash B\n", "what if: crash B"),
        "switch main at 3\nbranch \"plan B\" at 3\ncrash B\n\
         switch main at 4\nbranch \"what if: crash B 2\" at 4\ncrash B\n"
    );
}
