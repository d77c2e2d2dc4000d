//! Tests of an operator's procedures on etcd: health checks, replacing a member, and recovery.

use super::{assert_replays, enter, error, lab, output};
use crate::web::lab::state::LabState;
use quorarium_core::session::opening::open::open_scenario;

/// The members that `endpoint health` reports as healthy, and those that it reports as unhealthy.
fn health(state: &mut LabState) -> [String; 2] {
    let fingerprint = state.run.shown.fingerprint;
    let lines = output(state, "etcdctl endpoint health");
    assert_eq!(state.run.shown.fingerprint, fingerprint);
    let names =
        |verdict| lines.iter().filter_map(|it| Some(it.split_once(verdict)?.0)).collect::<String>();
    let (healthy, unhealthy) = (names(" is healthy: "), names(" is unhealthy: "));
    assert_eq!(lines.last().unwrap() == "Error: unhealthy cluster", !unhealthy.is_empty());
    [healthy, unhealthy]
}

#[test]
fn a_member_is_healthy_only_if_it_can_reach_a_quorum() {
    let state = &mut lab("cluster etcd 5\ntimeout A\nsettle\n");
    assert_eq!(health(state), ["ABCDE", ""]);
    enter(state, &["crash B", "pause C"]);
    assert_eq!(health(state), ["ADE", "BC"]);
    let table = output(state, "endpoint health -w table --endpoints=B,D");
    assert!(
        table[1].starts_with("B         false") && table[2].starts_with("D         true"),
        "{table:?}"
    );
    // A still believes that it is the leader.
    enter(state, &["crash D"]);
    assert_eq!(health(state), ["", "ABCDE"]);
    state.replace(
        open_scenario("cluster etcd 3\nnetwork manual\ntimeout A\nsettle\npartition C | A B\n")
            .unwrap()
            .session,
    );
    assert_eq!(health(state), ["AB", "C"]);
}

#[test]
fn errors_advise_only_commands_that_the_console_has() {
    let state = &mut lab("cluster etcd 5\ntimeout A\nrun 1s\n");
    let advice =
        |state: &mut LabState, line| error(state, line).split('`').nth(1).unwrap().to_string();
    let save = advice(state, "snapshot restore");
    enter(state, &[&save, "crash B C D", "sleep 3"]);
    let force = advice(state, "member add F");
    enter(state, &[&force]);
    let wait = advice(state, "member add F");
    enter(state, &[&wait, "member add F", "sleep 1"]);
    assert_eq!(health(state), ["AF", ""]);
    assert_replays(state);
}

#[test]
fn a_failed_member_is_replaced_as_in_etcds_guide() {
    let state = &mut lab("cluster etcd 3\ntimeout A\nrun 6s\n");
    enter(state, &["etcdctl put foo bar", "crash C"]);
    assert_eq!(health(state), ["AB", "C"]);
    enter(state, &["etcdctl member remove C"]);
    assert_eq!(output(state, "etcdctl member list -w table").len(), 3);
    let added = output(state, "etcdctl member add C --peer-urls=http://10.0.1.12:2380 --learner");
    assert!(added[0].ends_with("use `wipe C`."), "{added:?}");
    enter(state, &["wipe C", "sleep 1"]);
    assert_eq!(output(state, "member list")[3], "C     true");
    enter(state, &["etcdctl member promote C", "sleep 1"]);
    assert_eq!(health(state), ["ABC", ""]);
    assert_eq!(output(state, "get foo --endpoints=C --consistency=s"), ["foo", "bar"]);
    assert_replays(state);
}

#[test]
fn forcing_a_new_cluster_on_a_learner_shows_its_panic() {
    let state = &mut lab("cluster etcd 3\ntimeout A\nrun 6s\nadd D learner\nrun 1s\n");
    assert!(output(state, "force-new-cluster D")[0].contains("removed all voters"));
}

#[test]
fn a_backup_is_restored_by_its_file_name_as_in_etcds_guide() {
    let state = &mut lab("cluster etcd 3\ntimeout A\nsettle\n");
    for day in ["monday", "tuesday"] {
        enter(state, &[&format!("put day {day}")]);
        assert_eq!(
            output(state, &format!("snapshot save {day}.db"))[0],
            format!("Snapshot saved at {day}.db")
        );
    }
    assert!(error(state, "snapshot restore friday.db").contains("\"monday.db\", \"tuesday.db\""));
    assert!(
        error(state, "snapshot restore monday.db --bump-revision 9").contains("--mark-compacted")
    );
    enter(
        state,
        &["crash A B C", "$ etcdutl snapshot restore ./monday.db --data-dir output-dir", "sleep 1"],
    );
    assert_eq!(output(state, "get day"), ["day", "monday"]);
    let restore = "etcdutl snapshot restore tuesday.db \\   --bump-revision 1000000000 --mark-compacted \\   --name m1 \
        --initial-cluster m1=http://host1:2380 --initial-cluster-token etcd-cluster-1";
    assert_eq!(output(state, restore)[0], "--initial-cluster has no effect in the simulation.");
    enter(state, &["sleep 1"]);
    assert_eq!(output(state, "get day"), ["day", "tuesday"]);
    assert_eq!(
        output(state, "get day --rev=3"),
        ["Error: etcdserver: mvcc: required revision has been compacted"]
    );
    assert_replays(state);
}
