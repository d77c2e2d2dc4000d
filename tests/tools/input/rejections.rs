//! An error names the earlier requests that were rejected.

use super::all_end_with;
use quorarium_core::session::reporting::runner::run_scenario;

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
