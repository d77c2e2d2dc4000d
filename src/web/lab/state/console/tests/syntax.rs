//! Tests of the syntax: what a line is translated into, its errors, and its completions.

use crate::sweep;
use quorarium_core::services::console::Terminal;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;

pub(super) const ETCD: &str =
    "cluster etcd 3\ntimeout A\nsettle\nrequest grant 1 ttl=9s\nrequest put /app/a 1\nrun 600ms\n";
pub(super) const KUBERNETES: &str = "cluster etcd 3\nkubernetes nodes=2\ntimeout A\nrun 110ms\nkubectl apply web replicas=4\nrun 200ms\n";
pub(super) const ZOOKEEPER: &str =
    "cluster zookeeper 3\nrun 500ms\nrequest create /a/b/c 1 parents\nrun 100ms\n";

fn open(text: &str) -> Session {
    open_scenario(text).unwrap().session
}

/// The statement of a line at the first terminal with the lines that follow it, or its error and the forms that come with it.
fn read(session: &Session, line: &str) -> String {
    match Terminal::all(session.world())[0].read(line) {
        Ok(plan) => {
            let lines = plan.lines.iter().map(|it| &*it.text);
            [&*plan.statement]
                .into_iter()
                .chain(lines)
                .collect::<Vec<_>>()
                .join("\n")
                .trim()
                .to_string()
        }
        Err(rejection) => format!("{} | {}", rejection.message, rejection.forms.join(", ")),
    }
}

pub(super) fn assert_reads(scenario: &str, cases: &[(&str, &str)]) {
    let session = open(scenario);
    let read: Vec<_> = cases.iter().map(|(line, _)| (*line, read(&session, line))).collect();
    let wrong: Vec<_> = read.iter().zip(cases).filter(|(read, case)| read.1 != case.1).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn etcdctl_commands_become_statements() {
    assert_reads(
        ETCD,
        &[
            ("etcdctl put foo bar", "request put foo bar as c1"),
            ("put --lease 1 'a b' -- -1", "request put \"a b\" -1 lease=1 as c1"),
            (
                "etcdctl --endpoints=B get /a --prefix --consistency=s",
                "request get /a* serializable as c1 to B",
            ),
            ("get --prefix \"\" --rev=2", "request get * rev=2 as c1"),
            ("del /app/ --prefix", "request delete /app/* as c1"),
            ("watch x --rev=3 to C", "request watch x from=3 as c1 to C"),
            ("lease grant 60", "request grant 2 ttl=60s as c1"),
            ("lease keep-alive --once 1", "request keepalive 1 as c1"),
            ("lease list", "found 1 leases\n1"),
            ("grant 7 ttl=500ms", "request grant 7 ttl=500ms as c1"),
            ("x=1", "request x=1 as c1"),
            ("move-leader B", "transfer to B"),
            (
                "snapshot save backup.db --endpoints=B",
                "backup B as backup.db\nSnapshot saved at backup.db",
            ),
            ("snapshot save", "backup A\nSnapshot saved"),
            ("crash B C", "crash B C"),
            ("get k1 k3 --keys-only", "request get k1 k3 keys-only as c1"),
            ("DELETE a c", "request delete a c as c1"),
            ("Put a* 1", "request put a* literal 1 as c1"),
            ("get a --endpoints=B --endpoints=C", "request get a as c1 to B"),
            ("get a ''", "request get a as c1"),
            ("get to B", "request get \"to\" B as c1"),
            ("put to B", "request put \"to\" B as c1"),
            ("get a --prefix=0 --rev=2 --rev=3", "request get a rev=3 as c1"),
            ("put 'a*' 1", "request put a* literal 1 as c1"),
            ("request watch a* require-leader", "request watch a* require-leader as c1"),
            (
                "txn if a mod < 3 then put a 1 ; get b",
                "request txn if a mod < 3 then put a 1 ; get b as c1",
            ),
            ("lease timetolive 1", "lease 1 granted with TTL(9s), remaining(8s)"),
            (
                "lease timetolive 1 --keys",
                "lease 1 granted with TTL(9s), remaining(8s), attached keys([])",
            ),
            ("force-new-cluster B", "restart B force-new-cluster"),
            ("member list", "NAME  IS LEARNER\nA     false\nB     false\nC     false"),
            ("sleep 0.5", "run 500ms"),
        ],
    );
}

#[test]
fn kubectl_commands_become_statements() {
    assert_reads(
        KUBERNETES,
        &[
            ("kubectl scale deployment web --replicas=3", "kubectl scale web replicas=3"),
            ("k scale --replicas 3 deploy/web", "kubectl scale web replicas=3"),
            ("kubectl apply -f web.yaml", "kubectl apply web replicas=4"),
            (
                "apply -f ./db.yml",
                "kubectl apply db replicas=2\nThe simulation has no files, so ./db.yml stands for a Deployment named db.",
            ),
            ("apply web replicas=1", "kubectl apply web replicas=1"),
            ("create deployment db --image=postgres", "kubectl create db replicas=1"),
            ("get po -o wide", "kubectl get pods"),
            ("get deploy/web", "kubectl get deployments web"),
            ("get pods rv=0", "kubectl get pods rv=0"),
            ("delete pods web-1", "kubectl delete pod web-1"),
            ("delete -f web.yaml", "kubectl delete web"),
            ("etcdctl get /registry --prefix", "request get /registry* as c1"),
        ],
    );
}

#[test]
fn zkcli_commands_become_statements() {
    assert_reads(
        ZOOKEEPER,
        &[
            ("ls -w /a", "request children /a watch as c1"),
            ("zkCli.sh -server B get /a -w", "request get /a watch as c1 to B"),
            ("create -e -s /a/n- x", "request create /a/n- x ephemeral sequential as c1"),
            ("set -v 0 /a x", "request set /a x version=0 as c1"),
            ("set -v -1 /a x", "request set /a x as c1"),
            ("set -v3 /a version=1", "request set /a version=1 literal version=3 as c1"),
            (
                "create -es /a/ ephemeral",
                "request create /a/ ephemeral literal ephemeral sequential as c1",
            ),
            ("get -sw /a", "request get /a watch stat as c1"),
            ("stat /a", "request exists /a as c1"),
            ("deleteall /a", "request multi delete /a/b/c ; delete /a/b ; delete /a as c1"),
        ],
    );
}

#[test]
fn an_error_comes_with_the_nearest_form() {
    assert_reads(
        ETCD,
        &[
            (
                "ptu a 1",
                "unknown command \"ptu\", did you mean \"put\"? | put KEY VALUE [--lease=ID]",
            ),
            (
                "lease grnat 5",
                "unknown command \"lease grnat\", did you mean \"lease grant\"? | lease grant SECONDS",
            ),
            ("put a", "a value is missing | put KEY VALUE [--lease=ID]"),
            (
                "del a --prefx",
                "unsupported flag \"--prefx\", did you mean \"--prefix\"? | del KEY [END] [--prefix]",
            ),
            ("lease grant soon", "\"soon\" is not a number of seconds | lease grant SECONDS"),
            ("put a 'b", "the closing quote is missing | "),
            ("frobnicate", "unknown command \"frobnicate\" | help [COMMAND…]"),
            ("del --prefix", "a key is missing | del KEY [END] [--prefix]"),
            ("del a c --prefix", "--prefix takes one key, not a range | del KEY [END] [--prefix]"),
            (
                "put a -1",
                "\"-1\" is read as a flag. To use it as a value, put -- before it | put KEY VALUE [--lease=ID]",
            ),
            (
                "put a b c",
                "\"c\" is one argument too many. Put quotes around a value that has spaces | put KEY VALUE [--lease=ID]",
            ),
            ("put a b --lease", "--lease needs a value | put KEY VALUE [--lease=ID]"),
            (
                "lease list --endpoints=Z",
                "unknown server \"Z\": expected one of A, B, C | lease list",
            ),
            (
                "member remove a8266ecf031671f3",
                "unknown member \"a8266ecf031671f3\": expected one of A, B, C | member remove MEMBER",
            ),
            (
                "watch c a",
                "the range is empty, because \"a\" does not come after \"c\" | watch KEY [END] [--prefix] [--rev=N]",
            ),
            (
                "etcdctl --endpoints=B",
                "a server is chosen for one command at a time: add the command | ",
            ),
            (
                "recipe election /e",
                "only the lock recipe is available on etcd: to run election, use the ZooKeeper lab | recipe use|release|lock …",
            ),
            (
                "snapshot save --endpoints=A,B",
                "a snapshot comes from one member, so name only one endpoint | snapshot save [FILE]",
            ),
            ("sleep 9999", "the longest sleep is 120s | sleep SECONDS"),
        ],
    );
    assert_reads(ZOOKEEPER, &[("get a", "Path must start with / character | get [-s] [-w] PATH")]);
}

#[test]
fn completion_offers_commands_flags_and_what_exists() {
    for (scenario, line, expected) in [
        (ETCD, "lea", "lease "),
        (ETCD, "etcdctl lease re", "revoke "),
        (ETCD, "lease revoke ", "1 "),
        (ETCD, "get --rev 2 /a", "/app/a "),
        (ETCD, "put a b --l", "--lease="),
        (ETCD, "put a b --lease=", "--lease=1 "),
        (ETCD, "get a --endpoints=B", "--endpoints=B "),
        (ETCD, "$ ETCDCTL_API=3 etcdctl -w table endpoint h", "health "),
        (ETCD, "crash A B", "B "),
        (KUBERNETES, "get deploy ", "web "),
        (KUBERNETES, "scale deployment ", "web "),
        (KUBERNETES, "apply -f ", "web.yaml "),
        (KUBERNETES, "get no", "nodes "),
        (ZOOKEEPER, "set -v 1 /a/b/", "/a/b/c "),
        (ZOOKEEPER, "ls -w /a/b/", "/a/b/c "),
    ] {
        let session = open(scenario);
        assert_eq!(Terminal::all(session.world())[0].complete(line).1, [expected], "{line}");
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_combination_of_words_panics() {
    let odd = [
        "", "''", "-", "--", "-f", "--prefix", "--server", "-server", "to", "é", "/", "a/", ";",
        "\\", "#", "*", "0", "$", "-é", "-w", "“", "=", "[zk",
    ];
    for scenario in [ETCD, KUBERNETES, ZOOKEEPER] {
        let session = open(scenario);
        let terminal = Terminal::all(session.world())[0];
        for name in terminal
            .complete("")
            .1
            .iter()
            .map(|it| it.trim())
            .chain(odd)
            .chain(["lease grant", "member add"])
        {
            let pairs = odd.iter().flat_map(|first| odd.map(|second| (first, second)));
            for (first, second) in sweep::sample(11, pairs.skip(name.len())) {
                let line = format!("{name} {first} {second}");
                assert!(line.starts_with(terminal.complete(&line).0));
                assert!(
                    terminal.read(&line).err().is_none_or(|it| !it.message.is_empty()),
                    "{line}"
                );
            }
        }
    }
}
