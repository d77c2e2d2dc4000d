//! Random sequences of an operator's steps, each with what our cluster shows afterward.
//!
//! A sequence leaves out the steps whose real outcome depends on a race, and the differences that `docs/systems.md` lists.

use crate::etcd_cluster::{Name, SERVERS};
use crate::etcd_model::Model;
use rand::seq::{IndexedRandom, IteratorRandom};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Step {
    /// Creates the key with this number.
    Put(usize),
    Crash(Name),
    CrashAll,
    Restart(Name),
    /// Erases a server's disk, and starts it.
    Wipe(Name),
    /// Adds a voter, and starts it if it has no data.
    Add(Name),
    AddLearner(Name),
    Promote(Name),
    /// Removes a member, and stops it if it is a learner.
    Remove(Name),
    /// Kills all servers, and starts this one with `--force-new-cluster`.
    Force(Name),
    /// The same, as soon as this server has acknowledged a write as the leader.
    PutAndForce(usize, Name),
    Backup(Name, &'static str),
    Restore(&'static str),
}

use Step::*;

/// What an operator can see of a server.
#[derive(Clone, Debug, PartialEq)]
pub enum Seen {
    Down,
    /// It runs, but does not serve clients.
    Starting {
        campaigns: bool,
    },
    Learner {
        keys: String,
    },
    Voter {
        members: Vec<(Name, bool)>,
        has_leader: bool,
        revision: String,
        keys: String,
    },
}

/// A step with its outcome, and the state of each server once the cluster is at rest.
pub struct Record {
    pub step: Step,
    pub outcome: String,
    pub seen: [Seen; SERVERS.len()],
}

/// Our cluster, and what the operator remembers.
struct Operator {
    model: Model,
    /// The members of the current cluster, each with whether it is a learner.
    members: BTreeMap<Name, bool>,
    /// The servers that have a disk with data.
    with_data: BTreeSet<Name>,
    /// Those whose data belongs to a member that was removed.
    outdated: BTreeSet<Name>,
    /// For each server that `Remove` has outdated, the members that it knew and that are still members.
    former_peers: BTreeMap<Name, BTreeSet<Name>>,
    backups: BTreeMap<&'static str, BTreeMap<Name, bool>>,
}

impl Operator {
    fn after(records: &[Record]) -> Operator {
        let founders = &SERVERS[..3];
        let mut operator = Operator {
            model: Model::start("set strict-reconfig-check off"),
            members: founders.iter().map(|name| (*name, false)).collect(),
            with_data: founders.iter().copied().collect(),
            outdated: BTreeSet::new(),
            former_peers: BTreeMap::new(),
            backups: BTreeMap::new(),
        };
        records.iter().for_each(|record| drop(operator.perform(record.step)));
        operator
    }

    fn is_up(&self, name: Name) -> bool {
        self.model.variable(name, "up") == "true"
    }

    fn leaders(&self) -> Vec<Name> {
        let leads = |name: &Name| self.is_up(name) && self.model.variable(name, "role") == "leader";
        SERVERS.into_iter().filter(leads).collect()
    }

    /// A kind of step is drawn first, so that the kinds that are rarely possible are not rarer still.
    fn draw(&self, number: usize, rng: &mut ChaCha8Rng) -> Option<Step> {
        let (kind, file) = (rng.random_range(0..24), *["one.db", "two.db"].choose(rng)?);
        let is_led = !self.leaders().is_empty();
        let voters = self.members.values().filter(|is_learner| !**is_learner).count();
        let has_learner = voters < self.members.len();
        let possible = |name: Name| {
            let (is_up, role) = (self.is_up(name), self.members.get(name).copied());
            let (has_data, is_outdated) =
                (self.with_data.contains(name), self.outdated.contains(name));
            let is_voter = role == Some(false);
            let (step, is_possible) = match kind {
                0..=2 => (Put(number), is_led),
                3 | 4 => (Crash(name), is_up),
                5 => (CrashAll, is_led),
                6..=8 => (Restart(name), !is_up && has_data && (is_led || !is_outdated)),
                9 | 10 => (Wipe(name), is_outdated && is_led),
                11..=13 => (Add(name), is_led && (role.is_none() || name == "A" && kind == 11)),
                14 => (AddLearner(name), is_led && role.is_none() && !has_data),
                15 => (Promote(name), is_led && is_up && role == Some(true)),
                16 | 17 => (Remove(name), is_led && role.is_some() && (voters > 1 || !is_voter)),
                18 => (Force(name), role.is_some() && has_data && !is_outdated),
                19 => (PutAndForce(number, name), is_led && is_up && is_voter && voters > 1),
                20 | 21 => (Backup(name, file), is_led && is_up && is_voter && !has_learner),
                _ => (Restore(file), self.backups.contains_key(file)),
            };
            is_possible.then_some(step)
        };
        SERVERS.into_iter().filter_map(possible).choose(rng)
    }

    fn run(&mut self, line: String) {
        assert_eq!(self.model.run(&[&line]), "ok", "{line}");
    }

    fn crash_all(&mut self) {
        for name in SERVERS {
            if self.is_up(name) {
                self.run(format!("crash {name}"));
            }
        }
    }

    fn force(&mut self, name: Name) {
        self.crash_all();
        self.run(format!("restart {name} force-new-cluster"));
        if self.is_up(name) {
            self.members = [(name, false)].into();
            self.outdated = self.with_data.iter().copied().filter(|it| *it != name).collect();
        }
    }

    fn add(&mut self, name: Name, is_learner: bool) -> String {
        let outcome =
            self.model.change(&format!("add {name}{}", if is_learner { " learner" } else { "" }));
        if outcome == "ok" {
            self.members.insert(name, is_learner);
            // Only a server that a restore has emptied is not started by `add`.
            if self.with_data.insert(name) && !self.is_up(name) && !self.backups.is_empty() {
                self.run(format!("restart {name}"));
            }
        }
        outcome
    }

    fn act(&mut self, step: Step) -> String {
        match step {
            Put(key) => return self.model.request(&format!("put /{key:02} v"), self.leaders()[0]),
            Crash(name) => self.run(format!("crash {name}")),
            CrashAll => self.crash_all(),
            Restart(name) => self.run(format!("restart {name}")),
            Wipe(name) => {
                self.run(format!("wipe {name}"));
                self.outdated.remove(name);
                self.with_data.retain(|it| *it != name || self.members.contains_key(name));
            }
            Add(name) => return self.add(name, false),
            AddLearner(name) => return self.add(name, true),
            Promote(name) => {
                self.members.insert(name, false);
                return self.model.change(&format!("promote {name}"));
            }
            Remove(name) => {
                if self.members.remove(name) == Some(true) && self.is_up(name) {
                    self.run(format!("crash {name}"));
                }
                self.outdated.insert(name);
                self.former_peers.insert(name, self.members.keys().copied().collect());
                return self.model.change(&format!("remove {name}"));
            }
            Force(name) => self.force(name),
            PutAndForce(key, name) => {
                if self.leaders() != [name] {
                    self.run(format!("transfer to {name}"));
                    self.run("run 500ms".to_string());
                }
                self.run(format!("request put /{key:02} v to {name}"));
                self.run("run until c1.heard = ok".to_string());
                self.force(name);
            }
            Backup(name, file) => {
                self.run(format!("backup {name} as {file}"));
                self.backups.insert(file, self.model.list(name).into_iter().collect());
            }
            Restore(file) => {
                self.run(format!("restore {file}"));
                self.members = self.backups[file].clone();
                self.with_data = self.members.keys().copied().collect();
                self.outdated.clear();
            }
        }
        "ok".to_string()
    }

    fn perform(&mut self, step: Step) -> Record {
        let outcome = self.act(step);
        self.former_peers.retain(|name, _| self.outdated.contains(name));
        for peers in self.former_peers.values_mut() {
            peers.retain(|peer| self.members.contains_key(peer));
        }

        self.run("run 1500ms".to_string());
        Record { step, outcome, seen: SERVERS.map(|name| self.see(name)) }
    }

    fn see(&mut self, name: Name) -> Seen {
        if !self.is_up(name) {
            return Seen::Down;
        }
        let keys = self.model.request("get /* serializable", name);
        let role = self.model.variable(name, "role");
        let campaigns = role.ends_with("candidate");
        if keys == "none" {
            self.run("run until c1.heard != none".to_string());
            return Seen::Starting { campaigns };
        }
        if role == "learner" {
            return Seen::Learner { keys };
        }
        let (members, revision) = (self.model.list(name), self.model.variable(name, "revision"));
        Seen::Voter { members, has_leader: !campaigns, revision, keys }
    }

    /// False if a change has cost the quorum, or an old member may live on. etcd's state then depends on timing.
    fn is_predictable(&self, step: Step) -> bool {
        let is_change = matches!(step, Add(_) | AddLearner(_) | Promote(_) | Remove(_));
        let lives_on =
            matches!(step, Restart(name) if self.outdated.contains(name) && self.is_up(name));

        // A member may or may not have applied its own removal, so it is certain to exit only if a peer rejects it.
        let is_alone = matches!(step, Restart(name)
            if self.former_peers.get(name).is_some_and(|peers| !peers.iter().any(|peer| self.is_up(peer))));
        !(lives_on || is_alone || is_change && self.leaders().is_empty())
    }
}

pub fn sequence(seed: u64, length: usize) -> Vec<Record> {
    let (rng, mut records) = (&mut ChaCha8Rng::seed_from_u64(seed), Vec::new());
    let mut operator = Operator::after(&records);
    records.push(operator.perform(Put(0)));
    while records.len() < length {
        let Some(step) = operator.draw(records.len(), rng) else { continue };
        let record = operator.perform(step);
        match operator.is_predictable(step) {
            true => records.push(record),
            false => operator = Operator::after(&records),
        }
    }
    records
}
