//! etcd as any cluster: what bad input gets, and that links, stills, comparisons and `--json` work on it.

use quorarium_core::picture::stills::{mermaid, still};
use quorarium_core::session::reporting::runner::{end_of_scenario, run_scenario};
use quorarium_core::tools::compare::Comparison;

const SET_UP: &str = "cluster raft 3\nset machine etcd\nkubernetes\ntimeout A\nrun 100ms\n";

#[test]
fn what_is_no_command_is_refused_with_its_place() {
    for (line, complaint) in [
        ("request pt /a 1", "6:9: unknown command \"pt\", did you mean \"put\"?"),
        ("request put /a", "6:15: a value is missing (usage: put KEY VALUE [lease=N])"),
        ("request put /a* 1", "6:13: \"/a*\" is a prefix"),
        ("request get /a* /b", "6:13: \"/a*\" is a prefix"),
        ("request get /a serialisable", "6:16: expected the end of the command"),
        ("request watch /a rev=2", "6:18: expected the end of the command"),
        ("request watch /b /a", "6:18: the range is empty"),
        ("request put /a 1 lease=x", "6:18: \"x\" is not a whole number"),
        (
            "request txn if /a vesion = 1 then get /a",
            "6:19: unknown field \"vesion\", did you mean \"version\"?",
        ),
        ("request grant 7 ttl=1", "6:17: \"1\" is not a duration"),
        ("kubectl get pod", "6:13: unknown kind \"pod\", did you mean \"pods\"?"),
        ("kubectl apply web", "6:18: replicas=N is missing"),
        (
            "kubectl apply web replicas=21",
            "6:19: too many replicas: the simulation allows at most 20 per Deployment",
        ),
        ("kubectl get pods to A", "6: kubectl can only connect to api1"),
        ("request x=1 as c6", "6: client c6 does not exist"),
        ("remove n1", "6: n1 is not a cluster member"),
        ("cut n1-A", "6: n1-A is not a link between two nodes that communicate with each other"),
        ("set machine map", "6:1: `set machine` is a setup statement"),
        ("set no-op off", "6:11: etcd requires no-op to be on"),
        ("rule off raft.sessions", "6:10: unknown rule"),
    ] {
        let said = run_scenario(&format!("{SET_UP}{line}"), "f", false).complaint;
        assert!(said.starts_with(&format!("f:{complaint}")), "{line}: {said}");
    }
}

#[test]
fn a_set_up_that_cannot_be_says_what_can() {
    for (text, complaint) in [
        ("cluster zab 3\nset machine etcd", "2:13: etcd runs on raft"),
        (
            "cluster raft 3\nset machine ectd",
            "2:13: unknown machine \"ectd\", did you mean \"etcd\"?",
        ),
        ("cluster raft 3\nkubernetes nodes=2", "2:1: Kubernetes runs on etcd"),
        ("cluster etcd 3\nkubernetes nodes=0", "2:12: expected 1 to 5 nodes"),
        ("cluster etcd 3\nkubectl get pods", "2:1: kubectl needs"),
        ("cluster etcd c1 c2", "1:1: the name c1 is already used by a client or component"),
        (
            "cluster raft 3\nrequest put /a 1 to A",
            "2:9: \"put /a 1\" is not a command of the default key-value store",
        ),
    ] {
        let said = run_scenario(text, "f", false).complaint;
        assert!(said.starts_with(&format!("f:{complaint}")), "{text}: {said}");
    }
}

#[test]
fn a_history_is_exported_drawn_and_listed() {
    let text = format!(
        "{SET_UP}kubectl apply web replicas=2\nrequest put \"a b\" \"to\" as c2 to B\nrun 50ms\nisolate n1\nretry kubectl\nadd D\ntimeout s1 renew\nrun 50ms"
    );
    let session = end_of_scenario(&text, "f").ok().unwrap();
    let again = end_of_scenario(&session.to_scenario(), "export").ok().unwrap();
    assert_eq!(again.fingerprint(), session.fingerprint());
    assert!(still::picture(&session, still::WIDTH, "").contains("$ kubectl apply web replicas=2"));
    assert!(
        mermaid::sequence(&session, 1).contains("kubectl->>api1: Request create Deployment web")
    );
    assert!(run_scenario(&text, "f", true).json().contains(r#""heard":"unchanged""#));
}

#[test]
fn a_write_costs_etcd_what_it_costs_the_map() {
    let text = "compare raft 3\ncompare raft 3 with machine=etcd\nwatch x=1\ntimeout A\nrun 20ms\nrequest x=1\nrun 10ms";
    let runs = Comparison::open(text).expect("a comparison").runs;
    assert_eq!(runs[1].session.protocol(), "etcd");
    for run in runs {
        let cost = &run.session.costs()[0];
        assert_eq!((cost.sent(), cost.hops), (4, 2));
        assert!(run.session.command_outcome("x=1").committed.is_some());
    }
}
