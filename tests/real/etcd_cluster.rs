//! A real cluster of etcd on loopback: three founders, and two servers that can join.

use crate::etcd_member::{Member, etcdctl, wait_until};
use base64::prelude::*;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Lines};
use std::process::{Child, ChildStdout, Stdio};

pub type Name = &'static str;

pub const SERVERS: [Name; 5] = ["A", "B", "C", "D", "E"];
const FOUNDERS: [Name; 3] = ["A", "B", "C"];

pub struct Cluster {
    pub members: BTreeMap<Name, Member>,
    /// The last ID of each server that was ever a member.
    ids: BTreeMap<Name, Value>,
    /// The flags of every start.
    flags: &'static [&'static str],
}

/// `ok`, or etcd's error message without its prefix.
pub fn outcome(answer: &Value) -> String {
    let message = answer["message"].as_str().or(answer["error"]["message"].as_str());
    message.map_or("ok", |it| it.trim_start_matches("etcdserver: ")).to_string()
}

/// The keys in the answer to a read, as our clients show them.
pub fn found(answer: &Value) -> String {
    let text = |field: &Value| {
        String::from_utf8(BASE64_STANDARD.decode(field.as_str().unwrap()).unwrap()).unwrap()
    };
    let shown = |kv: &Value| {
        let revision = kv["mod_revision"].as_str().unwrap();
        format!("{}={}@{revision}", text(&kv["key"]), text(&kv["value"]))
    };
    let keys: Vec<String> = answer["kvs"].as_array().into_iter().flatten().map(shown).collect();
    format!("[{}]", keys.join(" "))
}

/// The voters and the learners, as our variables show them.
pub fn shown(list: &[(Name, bool)]) -> String {
    let names = |learners| {
        let names: Vec<Name> = list.iter().filter(|it| it.1 == learners).map(|it| it.0).collect();
        names.join(" ")
    };
    format!("[{}] [{}]", names(false), names(true))
}

impl Cluster {
    pub fn start(flags: &'static [&'static str]) -> Cluster {
        let members = SERVERS.map(|name| (name, Member::new(name)));
        let mut cluster = Cluster { members: members.into(), ids: BTreeMap::new(), flags };
        let peers = cluster.peers(&FOUNDERS);
        for name in FOUNDERS {
            cluster.start_member(name, &["--initial-cluster", &peers]);
        }
        for name in FOUNDERS {
            wait_until("a founder serves", || cluster.members[name].status().is_some());
        }
        cluster.list("A");
        cluster
    }

    pub fn member(&mut self, name: &str) -> &mut Member {
        self.members.get_mut(name).unwrap()
    }

    pub fn call(&self, name: &str, path: &str, body: &Value) -> Value {
        self.members[name].call(path, body).next().unwrap()
    }

    /// The value of `--initial-cluster` for these servers.
    pub fn peers(&self, names: &[Name]) -> String {
        names.iter().map(|name| self.members[name].as_peer()).collect::<Vec<_>>().join(",")
    }

    pub fn start_member(&mut self, name: &str, flags: &[&str]) {
        let flags = [self.flags, flags].concat();
        self.member(name).start(&flags);
    }

    /// Starts a server from its disk or, if it has none, as a new member of the cluster that `asked` is in.
    pub fn join(&mut self, name: Name, asked: &str) {
        let mut names: Vec<Name> = self.list(asked).iter().map(|(name, _)| *name).collect();
        names.retain(|other| *other != name);
        names.push(name);
        let peers = self.peers(&names);
        self.start_member(
            name,
            &["--initial-cluster", &peers, "--initial-cluster-state", "existing"],
        );
    }

    /// The members as one of them lists them, each with whether it is a learner. This also records their IDs.
    pub fn list(&mut self, asked: &str) -> Vec<(Name, bool)> {
        let answer =
            self.members[asked].try_call("cluster/member/list", &json!({})).unwrap_or_default();
        let mut list = Vec::new();
        for (name, member) in &self.members {
            let mut listed = answer["members"].as_array().into_iter().flatten();
            if let Some(it) = listed.find(|it| it["peerURLs"][0] == *member.peer_url) {
                self.ids.insert(name, it["ID"].clone());
                list.push((*name, it["isLearner"] == true));
            }
        }
        list
    }

    pub fn add(&mut self, name: Name, is_learner: bool, asked: &str) -> Value {
        let body = json!({"peerURLs": [self.members[name].peer_url], "isLearner": is_learner});
        // etcd derives a member's ID from its URL and the current second, and never reuses the ID of a removed member. So a
        // server that is added again within a second is "not found".
        let mut answer = Value::Null;
        wait_until("a new member gets an unused ID", || {
            answer = self.call(asked, "cluster/member/add", &body);
            outcome(&answer) != "member not found"
        });
        self.list(asked);
        answer
    }

    /// Promotes or removes a member.
    pub fn change(&self, verb: &str, name: &str, asked: &str) -> Value {
        self.call(asked, &format!("cluster/member/{verb}"), &json!({"ID": self.ids[name]}))
    }

    /// The servers that are running.
    pub fn running(&mut self) -> Vec<Name> {
        SERVERS.into_iter().filter(|name| self.member(name).is_running()).collect()
    }

    /// Waits until all running members have applied the same log under one leader, and returns that leader.
    pub fn converge(&mut self) -> Name {
        let mut leader = None;
        wait_until("the members agree", || {
            let running = self.running();
            let status = |name: &Name| {
                self.member(name).is_ready().then(|| self.members[name].status()).flatten()
            };
            let Some(all) = running.iter().map(status).collect::<Option<Vec<Value>>>() else {
                return false;
            };
            let leads = |(_, it): &(&Name, &Value)| it["header"]["member_id"] == it["leader"];
            leader = running.iter().zip(&all).find(leads).map(|(name, _)| *name);
            let is_level = |it: &Value| {
                ["leader", "raftAppliedIndex"].iter().all(|field| it[field] == all[0][field])
            };
            leader.is_some() && all.iter().all(is_level)
        });
        leader.unwrap()
    }

    /// Makes a voter the leader.
    pub fn lead(&mut self, name: Name) {
        wait_until("leadership is transferred", || {
            let leader = self.converge();
            self.list(leader);
            if leader != name {
                let body = json!({"targetID": self.ids[name]});
                self.call(leader, "maintenance/transfer-leadership", &body);
            }
            leader == name
        });
    }

    /// Waits until etcd's health check has noticed which voters run. It is asked by adding a member that already exists.
    pub fn await_health(&mut self) {
        let (leader, running) = (self.converge(), self.running());
        let voters = self.list(leader).into_iter().filter(|(_, is_learner)| !is_learner);
        let (up, down): (Vec<Name>, _) = voters.map(|it| it.0).partition(|it| running.contains(it));
        for asked in up {
            wait_until("the health check is current", || {
                let error = outcome(&self.add(asked, false, asked));
                error
                    == if down.is_empty() {
                        "Peer URLs already exists"
                    } else {
                        "unhealthy cluster"
                    }
            });
        }
    }
}

/// A watch in etcd's own client library, which is what resumes it.
pub struct Watcher {
    process: Child,
    lines: Lines<BufReader<ChildStdout>>,
    events: Vec<String>,
}

impl Watcher {
    pub fn start(member: &Member, key: &str) -> Watcher {
        let mut process = etcdctl()
            .args(["--endpoints", &member.client_url, "watch", key, "--rev=1", "--write-out=json"])
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("etcdctl is on the path");
        let lines = BufReader::new(process.stdout.take().unwrap()).lines();
        Watcher { process, lines, events: Vec::new() }
    }

    /// All its events, once it has reached this revision or has ended.
    pub fn events_until(&mut self, revision: &str) -> String {
        while !self.events.last().is_some_and(|it| it.ends_with(&format!("@{revision}")))
            && let Some(line) = self.lines.next()
        {
            let response: Value = serde_json::from_str(&line.unwrap()).unwrap();
            for kv in response["Events"].as_array().into_iter().flatten().map(|it| &it["kv"]) {
                let text = |field: &str| {
                    String::from_utf8(BASE64_STANDARD.decode(kv[field].as_str().unwrap()).unwrap())
                        .unwrap()
                };
                self.events.push(format!(
                    "PUT:{}={}@{}",
                    text("key"),
                    text("value"),
                    kv["mod_revision"]
                ));
            }
        }
        format!("[{}]", self.events.join(" "))
    }
}

impl Drop for Watcher {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
