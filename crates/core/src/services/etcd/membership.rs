//! Membership in etcd: the checks before a change, when a member has joined, and what happens to a member that was removed.

use super::message::Message;
use super::rules::*;
use super::{Outbox, STRICT_RECONFIG_CHECK, Timer};
use quorarium_engine::protocol::Protocol;
use quorarium_engine::protocol::cluster::{Cluster, NodeId, NodeSet};
use quorarium_engine::protocol::command::Origin;
use quorarium_engine::protocol::erased::AnyMessage;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::membership::{AdminRequest, Configuration, JoinAs};
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocols::raft::Raft;
use quorarium_engine::protocols::raft::message::RaftMessage;
use quorarium_engine::translation::{lookup, msg};

/// A peer counts as healthy once it has been connected for this long: `HealthInterval`.
const HEALTH_INTERVAL: Micros = Micros::from_millis(5_000);
/// The time for which a member runs on after it has applied its own removal.
const STOP_DELAY: Micros = Micros::from_millis(1_000);
/// The default of `--max-learners`.
const MAX_LEARNERS: usize = 1;
/// The share of the leader's log that a learner needs before it can be promoted.
const READY_PERCENT: u64 = 90;

/// The rule that rejects a request, etcd's error message, and the reason or the remedy.
type Rejection = (&'static Rule, &'static str, &'static str);

const NOT_FOUND: Rejection =
    (&VALIDATE_CHANGE, "member not found", msg!("That server is not a member"));
const UNHEALTHY: Rejection = (
    &PROTECT_QUORUM,
    "unhealthy cluster",
    msg!("Try again later, or turn off strict-reconfig-check"),
);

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

    /// False once a member has applied the removal of this node.
    pub(crate) fn has_member(&self, node: NodeId) -> bool {
        self.members.is_none_or(|members| members.contains(node))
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
    pub(crate) fn reaches(&self, to: NodeId, cluster: &Cluster) -> bool {
        self.id(to) == cluster.member_id(to) || self.members.is_some_and(|it| !it.contains(to))
    }

    /// Checks the sender of a message from another member, and returns false if it was removed.
    pub(crate) fn admits(&self, sender: NodeId, out: &mut Outbox) -> bool {
        // A removed machine can rejoin under a new member ID, so the ID decides, and not the name.
        // An ID has been removed if it is among the name's IDs but is not the latest one.
        let id = out.cluster().member_id(sender);
        let is_removed = id != self.id(sender) && self.ids(sender).contains(&id);

        // The leader no longer replicates to a removed member, which may therefore never learn of
        // its removal from the log. Without this reply, it would keep trying to get elected.
        if is_removed {
            out.cite(&REJECT_REMOVED, facts![sender]);
            out.send(sender, Message::Removed);
        }

        !is_removed
    }

    /// On the leader, checks an operator's request. Returns the change for Raft to make, or `None`
    /// if etcd rejects the request. `connected` says how long each peer has been connected.
    pub fn validate(
        &self,
        request: AdminRequest,
        raft: &Raft,
        connected: &[(NodeId, Micros)],
        out: &mut Outbox,
    ) -> Option<AdminRequest> {
        // A server that still runs under a removed ID does not count as a connected member.
        let mut connected = connected.to_vec();
        connected.retain(|(peer, _)| self.reaches(*peer, out.cluster()));

        let is_strict = out.is_on(&STRICT_RECONFIG_CHECK);
        let leader = Leader { me: out.me, raft, connected: &connected, is_strict };
        let change = match leader.validate(request) {
            Ok(change) => change,
            Err(rejection @ (rule, error, reason)) => {
                let healthy =
                    if rejection == UNHEALTHY { leader.healthy_voters() } else { NodeSet::EMPTY };
                out.cite(rule, facts![error, healthy, reason = lookup(reason)]);
                return None;
            }
        };

        // The first ID for a name is 0, so any other ID means that this server was once removed. It
        // rejoins under a new ID, because the members reject the old one forever. That keeps a
        // process with the removed member's disk from being mistaken for the new member.
        if let AdminRequest::Add(server, _) = change
            && self.id(server) != 0
            && !raft.config().members().contains(server)
        {
            out.cite(&NEVER_REUSE_ID, facts![server]);
        }

        Some(change)
    }
}

/// True if a member that has just handled this message has applied all that a leader has committed, including an entry of
/// that leader's term. etcd finds this out by committing an entry of its own.
pub fn has_caught_up(raft: &Raft, message: Option<&AnyMessage>) -> bool {
    let commit = raft.commit_index();
    let disk = raft.stable();
    let is_level = match message.map(AnyMessage::read::<RaftMessage>) {
        Some(RaftMessage::AppendEntries { term, leader_commit, .. }) => {
            *term == disk.current_term && *leader_commit <= commit
        }
        _ => raft.leads(),
    };
    is_level && disk.log.term(commit) == Some(disk.current_term)
}

/// Ends the process of a member that has learned of its removal, from its own log or from a peer.
///
/// A removed member gets no more entries. If it kept running, it would serve ever staler data.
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
    /// Checks an operator's request, and returns the change for Raft to make.
    fn validate(&self, request: AdminRequest) -> Result<AdminRequest, Rejection> {
        match request {
            // `etcdctl member add` adds a voter, and nothing promotes a learner by itself.
            AdminRequest::Add(server, JoinAs::Learner) => self.add(server, JoinAs::Learner),
            AdminRequest::Add(server, _) => self.add(server, JoinAs::Voter),

            // Like `add`, these reject a server that the change cannot apply to. Only a new server
            // can be added, only a learner can be promoted, and only a member can be removed.
            AdminRequest::Promote(server) => self.promote(server),
            AdminRequest::Remove(server) => self.remove(server),

            // The new leader has to win an election, and only a voter can be a candidate.
            AdminRequest::Transfer(server) if !self.raft.config().voters.contains(server) => Err((
                &VALIDATE_CHANGE,
                "bad leader transferee",
                msg!("Only a voter can become the leader"),
            )),
            AdminRequest::Transfer(_) => Ok(request),

            AdminRequest::Reconfigure(new_voters) => self.reconfigure(new_voters),
        }
    }

    /// Turns a request for a new set of voters into the one change that leads to that set.
    fn reconfigure(&self, new_voters: NodeSet) -> Result<AdminRequest, Rejection> {
        let Configuration { voters, learners, .. } = *self.raft.config();
        let changed: Vec<NodeId> = ((new_voters - voters) | (voters - new_voters)).iter().collect();

        match changed[..] {
            [] => Ok(AdminRequest::Reconfigure(new_voters)),

            // If one voter changes, every old majority overlaps every new majority.
            [server] if voters.contains(server) => self.remove(server),
            [server] if learners.contains(server) => self.promote(server),
            [server] => self.add(server, JoinAs::Voter),

            // If more voters change, two disjoint majorities could each elect a leader. Joint
            // consensus would prevent that, but etcd's API does not use it.
            _ => {
                let reason = msg!(
                    "etcd changes one member at a time. Use the add, promote and remove commands instead"
                );
                Err((&ONE_MEMBER_AT_A_TIME, "", reason))
            }
        }
    }

    /// The leader itself, and the voters to which it has been connected for the health interval.
    fn healthy_voters(&self) -> NodeSet {
        let peers = self.connected.iter().filter(|(_, length)| *length >= HEALTH_INTERVAL);
        (peers.map(|(peer, _)| *peer).collect::<NodeSet>() | self.me.into())
            & self.raft.config().voters
    }

    /// Checks a request to add a server as a voter or as a learner.
    fn add(&self, server: NodeId, joins: JoinAs) -> Result<AdminRequest, Rejection> {
        let config = self.raft.config();

        // The new member may never start, so the healthy voters must be a majority even with one
        // more voter. Otherwise, the cluster could commit nothing, not even that member's removal.
        // A cluster with one voter is exempt, or it could never grow.
        let voters = config.voters.len();
        if self.is_strict && voters > 1 && 2 * self.healthy_voters().len() <= voters + 1 {
            return Err(UNHEALTHY);
        }

        // Two members cannot share an address.
        if config.members().contains(server) {
            return Err((
                &VALIDATE_CHANGE,
                "Peer URLs already exists",
                msg!("That server is already a member"),
            ));
        }

        // The leader has to send each learner all of its data, so the limit bounds its extra load.
        if joins == JoinAs::Learner && config.learners.len() >= MAX_LEARNERS {
            let reason = msg!("Promote or remove the other learner first");
            return Err((&LIMIT_LEARNERS, "too many learner members in cluster", reason));
        }

        Ok(AdminRequest::Add(server, joins))
    }

    /// Checks an operator's request to turn a learner into a voter.
    fn promote(&self, server: NodeId) -> Result<AdminRequest, Rejection> {
        let config = self.raft.config();
        if !config.members().contains(server) {
            return Err(NOT_FOUND);
        }

        // A voter counts toward the size of the quorum, but cannot acknowledge new entries until it
        // has all earlier ones. Promoting a learner that is far behind could stall commits.
        let learner_index = self.raft.match_index(server).unwrap_or(0);
        let leader_index = self.raft.match_index(self.me).unwrap_or(0);
        if 100 * learner_index < READY_PERCENT * leader_index {
            let error = "can only promote a learner member which is in sync with leader";
            return Err((
                &PROMOTE_IN_SYNC,
                error,
                msg!("As far as it knows, that server has less than 90% of its log"),
            ));
        }

        // A member that is not a learner is already a voter.
        if !config.learners.contains(server) {
            let reason = msg!("That member is already a voter");
            return Err((&VALIDATE_CHANGE, "can only promote a learner member", reason));
        }

        Ok(AdminRequest::Add(server, JoinAs::Voter))
    }

    /// Checks a request to remove a member.
    fn remove(&self, server: NodeId) -> Result<AdminRequest, Rejection> {
        let config = self.raft.config();
        if !config.members().contains(server) {
            return Err(NOT_FOUND);
        }

        // Without its last voter, the cluster could never elect a leader again.
        if self.is_strict && config.voters == server.into() {
            let error = "re-configuration failed due to not enough started members";
            return Err((
                &PROTECT_QUORUM,
                error,
                msg!("A cluster cannot work without its last voter"),
            ));
        }

        // The other healthy voters must be a majority of the remaining ones. Removing a learner, or
        // a member that is down, takes nothing from the working quorum.
        let is_up = server == self.me || self.connected.iter().any(|(peer, _)| *peer == server);
        let would_lose_quorum = 2 * self.healthy_voters().len() <= config.voters.len() + 1;
        if self.is_strict && config.voters.contains(server) && is_up && would_lose_quorum {
            return Err(UNHEALTHY);
        }

        Ok(AdminRequest::Remove(server))
    }
}
