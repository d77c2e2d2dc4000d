//! Random sequences of membership changes, crashes, wipes, forced clusters, backups and restores run on real members. After
//! each step, every server has to reach the state that it has in our cluster.

use crate::etcd_cluster::{Cluster, Name, SERVERS, found, outcome};
use crate::etcd_member::{etcdctl, eventually, version, wait_until};
use crate::etcd_sequence::Step::{self, *};
use crate::etcd_sequence::{Record, Seen, sequence};
use crate::support::sweep;
use base64::prelude::*;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::process::Command;
use std::thread;

/// The health check would cost 5 s for each change, so `etcd_membership` compares it. The long batch interval keeps the
/// database from storing a write just before a crash.
const FLAGS: &[&str] = &[
    "--strict-reconfig-check=false",
    "--pre-vote",
    "--heartbeat-interval=50",
    "--election-timeout=300",
    "--backend-batch-interval=1h",
];

const STEPS: usize = 24;
/// The number of clusters that run at the same time.
const CLUSTERS: usize = 3;

/// The errors that say something about the request. Any other one comes from an election or a slow machine.
const FINAL_ERRORS: [&str; 4] = [
    "Peer URLs already exists",
    "too many learner members in cluster",
    "member not found",
    "can only promote a learner member",
];

struct Real {
    cluster: Cluster,
    /// The members that each backup lists.
    backups: BTreeMap<&'static str, Vec<Name>>,
    seed: u64,
    steps: Vec<Step>,
}

/// Reports how a failing sequence got here.
impl Drop for Real {
    fn drop(&mut self) {
        if thread::panicking() {
            eprintln!("seed {}: {:?}", self.seed, self.steps);
            for (name, member) in &self.cluster.members {
                let log = member.log();
                let lines: Vec<&str> = log.lines().collect();
                let panic = lines.iter().position(|line| line.starts_with("panic"));
                let end = panic.map_or(lines.len(), |at| at + 1);
                lines[end.saturating_sub(8)..end]
                    .iter()
                    .for_each(|line| eprintln!("  {name}: {line}"));
            }
        }
    }
}

fn succeeds(command: &mut Command) -> bool {
    command.output().expect("etcdctl is on the path").status.success()
}

/// A transaction that creates a key unless it exists, so that it can be retried.
fn creation(key: usize) -> Value {
    let (key, value) = (BASE64_STANDARD.encode(format!("/{key:02}")), BASE64_STANDARD.encode("v"));
    json!({
        "compare": [{"key": key, "target": "CREATE", "create_revision": 0}],
        "success": [{"request_put": {"key": key, "value": value}}],
    })
}

impl Real {
    fn write(&mut self, path: &str, body: &Value) {
        wait_until("a write succeeds", || {
            let leader = self.cluster.converge();
            outcome(&self.cluster.call(leader, path, body)) == "ok"
        });
    }

    /// Waits until every running member has fsynced its commit index, which takes a later entry. A member can apply an
    /// entry before it has fsynced that entry, so there are two.
    fn store_commit(&mut self) {
        for _ in 0..2 {
            self.write("kv/deleterange", &json!({"key": BASE64_STANDARD.encode("absent")}));
        }
        self.cluster.converge();
    }

    /// Asks a running voter other than `name`, if there is one, until the outcome of a change is certain.
    fn change(&mut self, name: Name, ask: impl Fn(&mut Cluster, Name) -> Value) -> String {
        let leader = self.cluster.converge();
        let (before, running) = (self.cluster.list(leader), self.cluster.running());
        let mut others = before.iter().filter(|(it, is_learner)| *it != name && !is_learner);
        let asked = others.find(|(it, _)| running.contains(it)).map_or(leader, |(it, _)| it);
        let mut result = String::new();
        wait_until("a change has an outcome", || {
            result = outcome(&ask(&mut self.cluster, asked));
            if self.cluster.list(asked) != before {
                result = "ok".to_string();
            }
            result == "ok" || FINAL_ERRORS.contains(&&*result)
        });
        result
    }

    fn add(&mut self, name: Name, is_learner: bool) -> String {
        let result = self.change(name, |cluster, asked| cluster.add(name, is_learner, asked));
        if result == "ok" && !self.cluster.members[name].data().join("member/wal").exists() {
            self.join(name);
        }
        result
    }

    /// Starts a server with an empty disk, once every voter that it may ask lists the same members.
    fn join(&mut self, name: Name) {
        let (running, mut asked) = (self.cluster.running(), "A");
        wait_until("the voters list the same members", || {
            let lists: Vec<_> = running.iter().map(|it| (*it, self.cluster.list(it))).collect();
            let mut lists = lists.iter().filter(|(_, list)| !list.is_empty());
            let Some((first, list)) = lists.next() else { return false };
            asked = first;
            lists.all(|(_, other)| other == list)
        });
        self.cluster.join(name, asked);
    }

    fn crash_all(&mut self) {
        self.cluster.members.values_mut().for_each(|member| member.stop());
    }

    fn force(&mut self, name: Name) {
        self.crash_all();
        self.cluster.start_member(name, &["--force-new-cluster"]);
    }

    /// Returns false if an election has interfered, because a new term fsyncs the commit index.
    fn put_and_force(&mut self, key: usize, name: Name) -> bool {
        self.cluster.lead(name);
        self.store_commit();
        let logged = self.cluster.members[name].log().len();
        let status = self.cluster.members[name].status().unwrap();
        let answer = self.cluster.call(name, "kv/txn", &creation(key));
        self.cluster.member(name).stop();
        let is_deposed = self.cluster.members[name].log()[logged..].contains(" became ");
        self.force(name);
        status["leader"] == status["header"]["member_id"] && outcome(&answer) == "ok" && !is_deposed
    }

    fn back_up(&mut self, name: Name, file: &'static str) {
        let members = self.cluster.list(name).into_iter().map(|(member, _)| member).collect();
        self.backups.insert(file, members);
        let (url, file) =
            (&self.cluster.members[name].client_url, self.cluster.members["A"].file(file));
        wait_until("a backup is saved", || {
            succeeds(etcdctl().args(["--endpoints", url, "snapshot", "save"]).arg(&file))
        });
    }

    fn restore(&mut self, file: &str) {
        self.cluster.members.values_mut().for_each(|member| member.wipe());
        let names = &self.backups[file];
        let (peers, file) = (self.cluster.peers(names), self.cluster.members["A"].file(file));
        for name in names {
            let member = &self.cluster.members[name];
            let flags =
                ["--name", name, "--initial-cluster", &peers, "--initial-advertise-peer-urls"];
            let mut command = etcdctl();
            command.args(["snapshot", "restore"]).arg(&file).args(flags).arg(&member.peer_url);
            assert!(succeeds(command.arg("--data-dir").arg(member.data())), "{command:?}");
        }
        names.iter().for_each(|name| self.cluster.start_member(name, &[]));
    }

    /// The outcome of a step, or `None` if the sequence cannot be compared from here on.
    fn perform(&mut self, step: Step) -> Option<String> {
        match step {
            Put(key) => self.write("kv/txn", &creation(key)),
            Crash(name) => self.cluster.member(name).stop(),
            CrashAll => self.crash_all(),
            Restart(name) => self.cluster.start_member(name, &[]),
            Wipe(name) => {
                self.cluster.member(name).wipe();
                self.join(name);
            }
            Add(name) => return Some(self.add(name, false)),
            AddLearner(name) => return Some(self.add(name, true)),
            Promote(name) => {
                return Some(self.change(name, |it, asked| it.change("promote", name, asked)));
            }
            Remove(name) => {
                let leader = self.cluster.converge();
                if self.cluster.list(leader).contains(&(name, true)) {
                    self.cluster.member(name).stop();
                }
                return Some(self.change(name, |it, asked| it.change("remove", name, asked)));
            }
            Force(name) => self.force(name),
            PutAndForce(key, name) => self.put_and_force(key, name).then_some(())?,
            Backup(name, file) => self.back_up(name, file),
            Restore(file) => self.restore(file),
        }
        Some("ok".to_string())
    }

    /// The state of a server, or `None` while it changes.
    fn see(&mut self, name: Name) -> Option<Seen> {
        let member = self.cluster.member(name);
        if !member.is_running() {
            return Some(Seen::Down);
        }
        if !member.is_ready() {
            return Some(Seen::Starting {
                campaigns: member.log().contains("starting a new election"),
            });
        }
        let [key, end] = ["/", "0"].map(|it| BASE64_STANDARD.encode(it));
        let read = json!({"key": key, "range_end": end, "serializable": true});
        let (status, answer) = (member.status()?, member.try_call("kv/range", &read)?);
        let (revision, keys) = (answer["header"]["revision"].as_str()?.to_string(), found(&answer));
        if status["isLearner"] == true {
            return Some(Seen::Learner { keys });
        }
        let members = self.cluster.list(name);
        Some(Seen::Voter { members, has_leader: status["leader"].is_string(), revision, keys })
    }

    fn await_state(&mut self, ours: &[Seen; SERVERS.len()]) {
        let (mut real, ours) = (SERVERS.map(|_| None), ours.clone().map(Some));
        eventually(|| {
            real = SERVERS.map(|name| self.see(name));
            real == ours
        });
        assert_eq!(ours, real, "our servers, and etcd's");
    }
}

/// The steps of a seed's sequence that were compared.
fn compare(seed: u64) -> Vec<Step> {
    let (records, cluster) = (sequence(seed, STEPS), Cluster::start(FLAGS));
    let mut real = Real { cluster, backups: BTreeMap::new(), seed, steps: Vec::new() };
    for Record { step, outcome, seen } in records {
        real.steps.push(step);
        let Some(real_outcome) = real.perform(step) else {
            real.steps.pop();
            break;
        };
        assert_eq!(outcome, real_outcome, "our outcome, and etcd's");
        real.await_state(&seen);
        if seen.iter().any(|it| matches!(it, Seen::Voter { has_leader: true, .. })) {
            real.store_commit();
            real.await_state(&seen);
        }
    }
    std::mem::take(&mut real.steps)
}

#[test]
fn random_recoveries_end_as_in_etcd() {
    let seeds = sweep::seed()..sweep::seed() + sweep::scaled(3);
    let mut counts = BTreeMap::<String, usize>::new();
    thread::scope(|scope| {
        let share = |skipped| {
            let seeds = seeds.clone().skip(skipped).step_by(CLUSTERS);
            scope.spawn(|| seeds.map(u64::from).flat_map(compare).collect::<Vec<Step>>())
        };
        let shares: Vec<_> = (0..CLUSTERS).map(share).collect();
        for step in shares.into_iter().flat_map(|share| share.join().unwrap()) {
            let kind = format!("{step:?}").split('(').next().unwrap().to_string();
            *counts.entry(kind).or_default() += 1;
        }
    });
    let steps: usize = counts.values().sum();
    println!("etcd {}, seeds {seeds:?}: {steps} steps, all of which agree: {counts:?}", version());
}
