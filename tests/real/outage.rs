//! With a majority down, our consoles print the errors that etcdctl and zkCli print.

use crate::etcd_cluster::Cluster;
use crate::etcd_member::etcdctl;
use crate::zookeeper_server::Server;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::services::console::{LineKind, Terminal};
use quorarium_core::session::reporting::runner::end_of_scenario;

/// The error that our console prints for a command, after A and B have crashed.
fn our_error(service: &str, command: &str) -> String {
    let text = format!("cluster {service} 3\nrun 1s\nrequest x=1 to C\nrun 1s\ncrash A B\nrun 2s");
    let mut session = end_of_scenario(&text, "ours").ok().unwrap();
    let plan = Terminal::all(session.world())[0].read(command).unwrap();
    for line in [&*plan.statement, "run 5s"] {
        session.perform(&parse_statement(line).unwrap()).unwrap();
    }

    let lines = Terminal::all(session.world())[0].lines();
    lines.into_iter().rfind(|(_, line)| line.kind == LineKind::Error).expect(command).1.text
}

#[test]
fn etcdctl_fails_alike_on_a_dead_member_and_on_the_survivor() {
    let mut cluster = Cluster::start(&[]);
    ["A", "B"].into_iter().for_each(|name| cluster.member(name).stop());

    for member in ["A", "C"] {
        for command in ["put x 2", "get x", "lease grant 5"] {
            // The default of 5 s is shorter than the member's own timeout too.
            let flags = ["--command-timeout=1s", "--endpoints", &cluster.member(member).client_url];
            let output = etcdctl().args(flags).args(command.split(' ')).output().unwrap();
            // The member gets the same deadline, and now and then reports it before the client notices.
            let real = String::from_utf8_lossy(&output.stderr)
                .replace("rpc error: code = Unknown desc = ", "");

            let ours = our_error("etcd", &format!("etcdctl --endpoints={member} {command}"));
            assert_eq!(real.lines().last(), Some(&*ours), "{command} on {member}");
        }
    }
}

#[test]
#[ignore = "it starts three Java processes: cargo xtask test --full"]
fn zkcli_fails_alike_on_the_survivor() {
    let [leader, follower, survivor] = Server::ensemble();
    drop((leader, follower));

    for command in ["set /x 2", "get /x", "ls /"] {
        let (real, ours) = (survivor.zkcli(command), our_error("zookeeper", command));
        assert!(real.lines().any(|line| line == ours), "{ours} is not in\n{real}");
    }
}
