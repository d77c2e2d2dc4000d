//! Compares our implementations with etcd, ZooKeeper, TiKV's Raft and Stateright.
//! `cargo xtask test --only real` provides the servers, and runs these tests.

mod support;

// The comparison with TiKV needs only a part of the harness of the Raft tests.
#[allow(dead_code)]
#[path = "../protocols/raft/configurations.rs"]
mod configurations;
#[allow(dead_code)]
#[path = "../protocols/raft/harness.rs"]
mod harness;

mod etcd;
mod etcd_cluster;
mod etcd_member;
mod etcd_membership;
mod etcd_model;
mod etcd_recovery;
mod etcd_sequence;
mod outage;
mod ports;
mod stateright_checkers;
#[cfg(target_os = "linux")]
mod tikv;
mod typed_histories;
mod zookeeper;
mod zookeeper_server;

/// The shortest run that was found to differ, with its difference. `differs` says after how many commands a run does, and how.
fn shortest<C: Clone>(
    mut run: Vec<C>,
    differs: impl Fn(&[C]) -> Option<(usize, String)>,
) -> Option<(Vec<C>, String)> {
    let (length, mut difference) = differs(&run)?;
    run.truncate(length);
    let mut size = run.len();
    while size > 0 {
        let before = run.len();
        // The last command is the one that differs.
        let mut end = run.len() - 1;
        while end > 0 {
            let start = end.saturating_sub(size);
            let rest = [&run[..start], &run[end..]].concat();
            if let Some((length, other)) = differs(&rest) {
                (run, difference) = (rest[..length].to_vec(), other);
            }
            end = start.min(run.len() - 1);
        }
        if size > 1 || run.len() == before {
            size /= 2;
        }
    }
    Some((run, difference))
}
