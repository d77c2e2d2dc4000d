//! Tests of lines as they appear in the guides of etcd, ZooKeeper and Kubernetes.

use super::syntax::{ETCD, KUBERNETES, ZOOKEEPER, assert_reads};
use super::{error, lab};

const NO_ADDRESSES: &str = "Addresses are ignored. To choose a server, add";

#[test]
fn what_surrounds_an_etcdctl_command_is_accepted() {
    let get = "request get foo as c1";
    let (addressed, to_b) =
        (format!("{get}\n{NO_ADDRESSES} --endpoints=C."), format!("{get} to B"));
    let list = "NAME  IS LEARNER\nA     false\nB     false\nC     false";
    let status = "NAME  ROLE    TERM  INDEX  REV\nA     leader  1     3      2";
    assert_reads(
        ETCD,
        &[
            ("$ etcdctl get foo", get),
            ("$ ./etcdctl get foo # a comment", get),
            ("sudo ETCDCTL_API=3 /usr/local/bin/etcdctl get foo", get),
            ("etcdctl --cacert=<trusted-ca-file> --cert client.crt --key=$KEY get foo", get),
            ("ETCDCTL_CACERT=/pki/ca.crt etcdctl -w simple get foo", get),
            ("export ETCDCTL_API=3", ""),
            ("ETCDCTL_API=3", ""),
            ("# a comment", ""),
            ("etcdctl --endpoints=localhost:2379 get foo", &addressed),
            ("etcdctl --endpoints $ENDPOINT get foo", &addressed),
            ("etcdctl --endpoints=https://${HOST_1}:2379,${HOST_2}:2379 \\   get foo", &addressed),
            ("etcdctl --endpoints=http://B:2379 get foo", &to_b),
            ("etcdctl --endpoints=B,C get foo", &to_b),
            ("ETCDCTL_ENDPOINTS=B etcdctl get foo", &to_b),
            (
                "etcdctl --user=root:123 get foo",
                &format!("{get}\n--user has no effect in the simulation."),
            ),
            ("etcdctl --write-out=table --endpoints=A endpoint status", status),
            ("etcdctl -w table endpoint status --endpoints=A", status),
            ("etcdctl member list -w table", list),
            ("etcdctl member list --write-out table", list),
            ("etcdctl get --prefix --rev=2 foo", "request get foo* rev=2 as c1"),
            ("etcdctl get foo foo3", "request get foo foo3 as c1"),
            ("etcdctl del foo foo9", "request delete foo foo9 as c1"),
            ("etcdctl watch foo foo9", "request watch foo foo9 as c1"),
            ("etcdctl compact 5", "request compact 5 as c1"),
            (
                "ETCDCTL_API=3 etcdctl snapshot save snapshot.db",
                "backup A as snapshot.db\nSnapshot saved at snapshot.db",
            ),
            (
                "etcdctl member add infra3 --peer-urls=http://10.0.1.13:2380 --learner",
                "add infra3 learner\nThe new member starts by itself. With real etcd, you have to start it.",
            ),
            (
                "etcdctl lease keep-alive 1",
                "request keepalive 1 as c1\nThis renews the lease once. The real command keeps renewing it.",
            ),
            (
                "del 'a*'",
                "request delete a* literal as c1\netcdctl reads * as part of the key. To select keys by their start, use --prefix.",
            ),
            (
                "get a serializable",
                "request get a serializable literal as c1\netcdctl reads \"serializable\" as the end of a range of keys.",
            ),
        ],
    );
}

#[test]
fn what_surrounds_a_zkcli_or_kubectl_command_is_accepted() {
    let ls = "request children /a as c1";
    assert_reads(
        ZOOKEEPER,
        &[
            ("[zk: localhost:2181(CONNECTED) 0] ls /a", ls),
            ("[zkshell: 8] ls /a", ls),
            (
                "$ bin/zkCli.sh -server 127.0.0.1:2181 ls /a",
                &format!("{ls}\n{NO_ADDRESSES} -server C."),
            ),
            (
                "zkCli.sh -timeout 3000 ls /a",
                &format!("{ls}\n-timeout has no effect in the simulation."),
            ),
            ("ls -R /a", "request children /a recursive as c1"),
            ("create /d ephemeral", "request create /d ephemeral literal as c1"),
        ],
    );
    let state = &mut lab(ZOOKEEPER);
    let greeting = super::output(state, "bin/zkCli.sh -server 127.0.0.1:2181");
    assert!(greeting.last().unwrap().starts_with(NO_ADDRESSES), "{greeting:?}");
    assert_reads(
        KUBERNETES,
        &[
            ("$ kubectl -n default get pods", "kubectl get pods"),
            (
                "kubectl get po --namespace=default -owide --kubeconfig ~/.kube/config",
                "kubectl get pods",
            ),
            ("kubectl get deployment web", "kubectl get deployments web"),
            ("kubectl scale deployment.apps/web --replicas=10", "kubectl scale web replicas=10"),
        ],
    );
}

/// Checks that each line is rejected with the words that are not simulated, and without a guess.
fn assert_not_simulated(scenario: &str, cases: &[(&str, &str)]) {
    let state = &mut lab(scenario);
    for (line, words) in cases {
        let message = error(state, line);
        let is_clear =
            message.starts_with(&format!("\"{words}\" ")) && message.contains("is not simulated");
        assert!(is_clear && !message.contains("did you mean"), "{line}: {message}");
    }
}

#[test]
fn the_rest_of_etcdctl_is_not_simulated() {
    assert_not_simulated(
        ETCD,
        &[
            ("etcdutl --write-out=table snapshot status my.db", "snapshot status"),
            ("get --prefix --limit=2 foo", "get --limit"),
            ("etcdctl --limit 2 get foo", "--limit"),
            ("get --from-key b", "get --from-key"),
            ("get foo --print-value-only", "get --print-value-only"),
            ("get foo --hex", "get --hex"),
            ("get foo --prefix=maybe", "get --prefix=maybe"),
            ("get mykey -w=json", "get -w json"),
            ("etcdctl --write-out=\"json\" get foo", "get -w json"),
            ("del --prev-kv zoo", "del --prev-kv"),
            ("put a --ignore-value", "put --ignore-value"),
            ("watch -i", "watch -i"),
            ("watch foo -- ./notify.sh", "watch KEY -- COMMAND"),
            ("lock /l echo done", "lock PATH COMMAND"),
            ("lock /l --ttl=5", "lock --ttl"),
            ("txn --interactive", "txn --interactive"),
            ("txn", "txn --interactive"),
            ("etcdctl version", "version"),
            ("alarm disarm", "alarm"),
            ("defrag --cluster", "defrag"),
            ("etcdctl --cluster endpoint hashkv", "endpoint hashkv"),
            ("member update B --peer-urls=http://10.0.1.10:2380", "member update"),
            ("user add root", "user"),
            ("elect one p1", "elect"),
            ("etcd --name m1 --listen-peer-urls http://host1:2380 &", "etcd"),
            ("etcd --force-new-cluster", "etcd --force-new-cluster"),
            ("export ETCDCTL_API=2", "ETCDCTL_API=2"),
            ("HOST_1=10.240.0.17", "HOST_1=10.240.0.17"),
            ("etcdctl compact $rev", "$rev"),
            ("put --lease=$lease a b", "$lease"),
            ("put a \"$(date)\"", "$(date)"),
            ("get a | wc", "|"),
            ("get a >out", ">out"),
            ("watch a &", "&"),
            ("del a;", "a;"),
            ("rev=$(etcdctl endpoint status)", "rev=$(etcdctl"),
        ],
    );
    assert!(error(&mut lab(ETCD), "lease revoke 32695410dcc0ca06").contains("decimal"));
}

#[test]
fn the_rest_of_zkcli_and_kubectl_is_not_simulated() {
    assert_not_simulated(
        ZOOKEEPER,
        &[
            ("create -c /a x", "create -c"),
            ("create -t 3000 /a x", "create -t"),
            ("create /a x world:anyone:cdrwa", "create PATH DATA ACL"),
            ("set -s /a x", "set -s"),
            ("ls -s /", "ls -s"),
            ("ls -R -w /", "ls -R -w"),
            ("stat /master true", "stat PATH WATCH"),
            ("ls /workers true", "ls PATH WATCH"),
            ("set /a x 1", "set PATH DATA VERSION"),
            ("delete /a 5", "delete PATH VERSION"),
            ("deleteall /a -b 10", "deleteall -b"),
            ("ls /zookeeper/quota", "/zookeeper"),
            ("getAcl /a", "getAcl"),
            ("setAcl -R /a auth:user1:12345:crwad", "setAcl"),
            ("addWatch -m PERSISTENT /a", "addWatch"),
            ("connect localhost:2181", "connect"),
            ("redo 3", "redo"),
            ("zkCli.sh -server localhost:2181/app ls /", "localhost:2181/app"),
        ],
    );
    assert_not_simulated(
        KUBERNETES,
        &[
            ("kubectl get pods -n kube-system", "-n kube-system"),
            ("kubectl get pods -A", "get -A"),
            ("kubectl get pods -l app=nginx", "get -l"),
            ("kubectl get pods -w", "get -w"),
            ("kubectl get pods -o yaml", "get -o yaml"),
            ("kubectl get all", "get all"),
            ("kubectl get pod,svc", "get pod,svc"),
            ("kubectl describe deployment web", "describe"),
            ("kubectl expose deployment web --type=LoadBalancer --port=8080", "expose"),
            ("kubectl set image deployment/web nginx=nginx:1.16.1", "set"),
            ("kubectl rollout status deployment/web", "rollout"),
            ("kubectl logs -f web-1", "logs"),
            ("kubectl drain n1", "drain"),
            ("kubectl delete service web", "delete service"),
            ("kubectl delete node n1", "delete node"),
            ("kubectl delete pods --all", "delete --all"),
            ("kubectl delete pod a b", "delete KIND NAME NAME"),
            ("kubectl create namespace test", "create namespace"),
            ("kubectl apply -f web.yaml -f db.yaml", "-f FILE -f FILE"),
            ("kubectl create -f web.yaml", "create -f"),
            ("kubectl replace -f web.yaml", "replace -f"),
            ("kubectl scale rs/web --replicas=1", "scale rs"),
            ("kubectl apply -f web.yaml --dry-run=client", "apply --dry-run"),
        ],
    );
}
