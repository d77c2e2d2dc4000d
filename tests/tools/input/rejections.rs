//! An error names the earlier requests that were rejected, and the correction that may have caused it.

use super::all_end_with;
use crate::support::program::{file, quorarium};
use quorarium::session::runner::run_scenario;

const RAFT: &str = "cluster raft 3\ntimeout A\nsettle\n";
const EARLY_MEMBER: &str =
    "cluster etcd 3\ntimeout A\nsettle\nadd D\nrun 500ms\nexpect D.commitIndex > 0";

#[test]
fn an_error_names_a_rejected_request_with_its_line_and_the_reason() {
    all_end_with(2, &[(EARLY_MEMBER, "Earlier, `add D` on line 4 was rejected: ")]);
    let cases = [
        (
            format!("{RAFT}request x=1 to B\nsettle"),
            "`request x=1 to B` on line 4 was rejected: B ",
        ),
        (
            format!("{RAFT}set client-network on\nrequest x=1 to B\nsettle"),
            "on line 5 was rejected: c1 is redirected",
        ),
        (format!("{RAFT}remove B\nremove C"), "`remove C` on line 5 was rejected: "),
        (
            "cluster etcd 3\nrun 1s\nrequest put a 1 lease=7\nrun 1s".into(),
            "requested lease not found",
        ),
        ("cluster zookeeper 3\nrun 1s\nrequest set /a 1\nrun 1s".into(), "NoNode"),
        ("cluster zookeeper 3\nrun 1s\nrecipe c1 release".into(), "`recipe c1 release` on line 3"),
        (
            "cluster etcd 3\nkubernetes nodes=1\nrun 2s\nkubectl scale web replicas=2\nrun 1s"
                .into(),
            "on line 4 was rejected",
        ),
    ];
    all_end_with(1, &cases.map(|(text, says)| (format!("{text}\nexpect not safe"), says)));
}

#[test]
fn a_request_that_succeeded_later_or_is_on_another_branch_is_not_named() {
    for text in ["request x=1 to B\nretry c1\nsettle", "request x=1 to B\nbranch \"other\" at 2"] {
        let outcome = run_scenario(&format!("{RAFT}{text}\nexpect not safe"), "f", false);
        assert!(outcome.code == 1 && !outcome.complaint.contains("rejected"), "{outcome:?}");
    }
}

#[test]
fn an_error_that_a_correction_can_cause_points_to_the_upgrading_page() {
    let page = std::fs::read_to_string("docs/upgrading.md").unwrap().to_lowercase();
    let third = Some("corrections since 958bf616");
    let fourth = Some("corrections since e84b297b");
    let seventh = Some("corrections since e58df450");

    for (command, text, section) in [
        ("run", EARLY_MEMBER, Some("simulated systems")),
        ("run", "cluster multi-raft stores=3 ranges=2\nexpect not safe", Some("simulated systems")),
        ("run", "cluster raft 3\nnever A.role = canidate", Some("input")),
        ("run", "cluster raft 3\ngiven A log=[2:x=1] currentTerm=1", Some("input")),
        ("run", "cluster raft 3\nA: 2 1", None),
        ("run", "cluster two-phase-commit 3\ncrash P1\ncorrupt P1", None),
        ("explore", "cluster raft 3\nnever time > 1s", Some("input")),
        ("run", "cluster raft 3\nset pipeline on\nexpect not safe", Some("corrected runs")),
        ("run", &format!("{RAFT}request x:=1\nexpect not safe"), Some("input")),
        ("run", &format!("{RAFT}request \"x:=1\"\nexpect not safe"), third),
        ("run", "cluster etcd 3\ncrash A\nrestart A\nrequest get a to A\nexpect not safe", third),
        ("run", "cluster two-phase-commit 3\nexpect C1.decision = commit", fourth),
        ("run", "cluster raft 3\ngiven A log=[1]\nexpect A.currentTerm = 0", fourth),
        ("run", "cluster paxos 3\nexpect not holds(\"Agreement\")", seventh),
        ("run", &format!("{RAFT}request x=1\nexpect not safe"), None),
        ("run", "cluster etcd 3\nexpect not safe", None),
        ("run", "cluster multi-raft stores=3 ranges=2\ncrsh s1", None),
    ] {
        let (_, _, error) = quorarium(&[command, &file("old.scenario", text)]);
        let anchor =
            error.trim_end().split_once("docs/upgrading.md#").map(|it| it.1.replace('-', " "));
        assert_eq!(anchor.as_deref(), section, "{error}");
        assert!(section.is_none_or(|it| page.contains(&format!("# {it}\n"))));
    }
}
