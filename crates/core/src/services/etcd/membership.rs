//! Membership in etcd: the checks before a change, when a member has joined, and what happens to a member that was removed.

use super::message::Message;
use super::rules::*;
use super::{Outbox, STRICT_RECONFIG_CHECK, Timer};
use crate::protocol::Protocol;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::Origin;
use crate::protocol::erased::AnyMessage;
use crate::protocol::fact::facts;
use crate::protocol::membership::{AdminRequest, Configuration, JoinAs};
use crate::protocol::rule::Rule;
use crate::protocol::time::Micros;
use crate::protocols::raft::Raft;
use crate::protocols::raft::message::RaftMessage;

/// A peer counts as healthy once it has been connected for this long: `HealthInterval`.
const HEALTH_INTERVAL: Micros = Micros::from_millis(5_000);
/// The time for which a member runs on after it has applied its own removal.
const STOP_DELAY: Micros = Micros::from_millis(1_000);
/// The default of `--max-learners`.
const MAX_LEARNERS: usize = 1;
/// The share of the leader's log that a learner needs before it can be promoted.
const READY_PERCENT: u64 = 90;

const NOT_FOUND: &str = "member not found";
const UNHEALTHY: &str = "unhealthy cluster";

/// The rule that rejects a request, and etcd's error message.
type Rejection = (&'static Rule, &'static str);

/// The membership as of the last entry that a member has applied.
///
/// etcd derives a new member's ID from the time. Here the first ID for a name is 0, and each removal determines the next.
#[derive(Clone, Default)]
pub struct Membership {
    /// The members, unless they are still the founders.
    members: Option<NodeSet>,
    /// The removals in order, each with the ID that the next member of that name gets.
    removals: Vec<(NodeId, u64)>,
}

impl Membership {
    pub fn apply(&mut self, origin: Origin, config: &Configuration, out: &mut Outbox) {
        let before = self.members.replace(config.members()).unwrap_or(out.cluster().founders());
        for node in (before - config.members()).iter() {
            // A new member finds the removal of its predecessor in the log.
            if node == out.me && self.id(node) == out.cluster().member_id(node) {
                out.set_timer(Timer::Stop, STOP_DELAY);
            }
            self.removals.push((node, origin.epoch << 32 | origin.counter));
        }
    }

    /// The IDs for a name: those that were removed, and then the current or the next one.
    pub fn ids(&self, node: NodeId) -> Vec<u64> {
        let later = self.removals.iter().filter(|(removed, _)| *removed == node);
        [0].into_iter().chain(later.map(|(_, id)| *id)).collect()
    }

    /// The current or the next ID for a name.
    fn id(&self, node: NodeId) -> u64 {
        self.removals.iter().rfind(|(removed, _)| *removed == node).map_or(0, |(_, id)| *id)
    }

    /// False if the server at a member's address has a different ID, so that no connection can be opened.
    pub fn reaches(&self, to: NodeId, cluster: &Cluster) -> bool {
        self.id(to) == cluster.member_id(to) || self.members.is_some_and(|it| !it.contains(to))
    }

    /// False for a message from a removed member, which is told that it was removed.
    pub fn admits(&self, sender: NodeId, out: &mut Outbox) -> bool {
        let id = out.cluster().member_id(sender);
        let is_removed = id != self.id(sender) && self.ids(sender).contains(&id);
        if is_removed {
            out.cite(&REJECT_REMOVED, facts![sender]);
            out.send(sender, Message::Removed);
        }
        !is_removed
    }

    /// What Raft is to do for an operator's request, or nothing if etcd rejects it.
    pub fn vet(
        &self,
        request: AdminRequest,
        raft: &Raft,
        connected: &[(NodeId, Micros)],
        out: &mut Outbox,
    ) -> Option<AdminRequest> {
        let is_strict = out.is_on(&STRICT_RECONFIG_CHECK);
        let mut connected = connected.to_vec();
        connected.retain(|(peer, _)| self.reaches(*peer, out.cluster()));
        let leader = Leader { me: out.me, raft, connected: &connected, is_strict };
        let vetted = leader.vet(request);
        match vetted {
            Err((rule, error)) => out.cite(rule, facts![error, healthy = leader.healthy_voters()]),
            Ok(AdminRequest::Add(server, _))
                if self.id(server) != 0 && !raft.config().members().contains(server) =>
            {
                out.cite(&NEVER_REUSE_ID, facts![server])
            }
            Ok(_) => {}
        }
        vetted.ok()
    }
}

/// True if a member that has just handled this message has applied all that a leader has committed, including an entry of
/// that leader's term. etcd finds this out by committing an entry of its own.
pub fn has_caught_up(raft: &Raft, message: Option<&AnyMessage>) -> bool {
    let (commit, disk) = (raft.commit_index(), raft.stable());
    let is_level = match message.map(AnyMessage::read::<RaftMessage>) {
        Some(RaftMessage::AppendEntries { term, leader_commit, .. }) => {
            *term == disk.current_term && *leader_commit <= commit
        }
        _ => raft.leads(),
    };
    is_level && disk.log.term(commit) == Some(disk.current_term)
}

/// A removed member stops.
pub fn stop(out: &mut Outbox) {
    let member = out.me;
    out.cite(&STOP_WHEN_REMOVED, facts![member]);
    out.exit();
}

/// What the leader knows when it checks a request. The checks come in the order of `server.go`.
struct Leader<'a> {
    me: NodeId,
    raft: &'a Raft,
    connected: &'a [(NodeId, Micros)],
    is_strict: bool,
}

impl Leader<'_> {
    fn vet(&self, request: AdminRequest) -> Result<AdminRequest, Rejection> {
        let Configuration { voters, learners, .. } = *self.raft.config();
        match request {
            AdminRequest::Add(server, JoinAs::Learner) => self.add(server, JoinAs::Learner),
            // `etcdctl member add` adds a voter, and nothing promotes a learner by itself.
            AdminRequest::Add(server, _) => self.add(server, JoinAs::Voter),
            AdminRequest::Promote(server) => self.promote(server),
            AdminRequest::Remove(server) => self.remove(server),
            AdminRequest::Transfer(server) if !voters.contains(server) => {
                Err((&VALIDATE_CHANGE, "bad leader transferee"))
            }
            AdminRequest::Transfer(_) => Ok(request),
            AdminRequest::Reconfigure(wanted) => {
                let changed: Vec<NodeId> = ((wanted - voters) | (voters - wanted)).iter().collect();
                match changed[..] {
                    [] => Ok(request),
                    [server] if voters.contains(server) => self.remove(server),
                    [server] if learners.contains(server) => self.promote(server),
                    [server] => self.add(server, JoinAs::Voter),
                    _ => Err((&ONE_MEMBER_AT_A_TIME, "")),
                }
            }
        }
    }

    /// The leader itself, and the voters to which it has been connected for the health interval.
    fn healthy_voters(&self) -> NodeSet {
        let peers = self.connected.iter().filter(|(_, length)| *length >= HEALTH_INTERVAL);
        (peers.map(|(peer, _)| *peer).collect::<NodeSet>() | self.me.into())
            & self.raft.config().voters
    }

    fn add(&self, server: NodeId, joins: JoinAs) -> Result<AdminRequest, Rejection> {
        let config = self.raft.config();
        // The new member counts as a voter that is down. A single member is exempt, or it could never grow.
        let voters = config.voters.len();
        if self.is_strict && voters > 1 && 2 * self.healthy_voters().len() <= voters + 1 {
            return Err((&PROTECT_QUORUM, UNHEALTHY));
        }
        if config.members().contains(server) {
            return Err((&VALIDATE_CHANGE, "Peer URLs already exists"));
        }
        if joins == JoinAs::Learner && config.learners.len() >= MAX_LEARNERS {
            return Err((&LIMIT_LEARNERS, "too many learner members in cluster"));
        }
        Ok(AdminRequest::Add(server, joins))
    }

    fn promote(&self, server: NodeId) -> Result<AdminRequest, Rejection> {
        let config = self.raft.config();
        if !config.members().contains(server) {
            return Err((&VALIDATE_CHANGE, NOT_FOUND));
        }
        let [theirs, own] = [server, self.me].map(|it| self.raft.match_index(it).unwrap_or(0));
        if 100 * theirs < READY_PERCENT * own {
            let error = "can only promote a learner member which is in sync with leader";
            return Err((&PROMOTE_IN_SYNC, error));
        }
        if !config.learners.contains(server) {
            return Err((&VALIDATE_CHANGE, "can only promote a learner member"));
        }
        Ok(AdminRequest::Add(server, JoinAs::Voter))
    }

    fn remove(&self, server: NodeId) -> Result<AdminRequest, Rejection> {
        let config = self.raft.config();
        if !config.members().contains(server) {
            return Err((&VALIDATE_CHANGE, NOT_FOUND));
        }
        if self.is_strict && config.voters == server.into() {
            let error = "re-configuration failed due to not enough started members";
            return Err((&PROTECT_QUORUM, error));
        }
        // A learner, or a member that is down, is no part of the working quorum.
        let is_up = server == self.me || self.connected.iter().any(|(peer, _)| *peer == server);
        let would_lose_quorum = 2 * self.healthy_voters().len() <= config.voters.len() + 1;
        if self.is_strict && config.voters.contains(server) && is_up && would_lose_quorum {
            return Err((&PROTECT_QUORUM, UNHEALTHY));
        }
        Ok(AdminRequest::Remove(server))
    }
}
