//! Membership changes (Ongaro's thesis, §4): one server at a time, or several through joint
//! consensus.
//!
//! A configuration is an ordinary log entry, and a server uses the latest one in its log, committed
//! or not. The condition that a leader must first commit an entry of its own term comes from
//! Ongaro, "bug in single-server membership changes" (raft-dev, 2015).
//!
//! Modification from paper: servers that are catching up are already members, as learners, as in
//! etcd. The paper's leader replicates to them without a configuration entry. With `config-on
//! apply`, a configuration takes effect once it is known to be committed, as in etcd.

use super::node::{Persistent, Raft, RaftTimer, Role};
use super::options::{CONFIG_ON, ON_APPLY};
use super::rules::*;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::{Command, Operation};
use crate::protocol::fact::{Fact, facts};
use crate::protocol::membership::{AdminRequest, Configuration, JoinAs};
use crate::protocol::outbox::{Effect, Outbox};
use crate::protocol::rule::Rule;
use crate::translation::tr;

impl Persistent {
    /// The last configuration up to an index: in the log, in the snapshot, or the first one.
    pub(super) fn config_at(&self, index: u64, cluster: &Cluster) -> (u64, Configuration) {
        match (self.log.config_before(index), &self.snapshot) {
            (Some((index, config)), _) => (index, config.clone()),
            (None, Some(snapshot)) => (snapshot.config_index, snapshot.config.clone()),
            (None, None) => (0, Configuration::first(cluster)),
        }
    }
}

impl Raft {
    /// True if a configuration takes effect only once it is applied, as in etcd.
    pub(super) fn uses_config_on_apply(out: &Outbox<Self>) -> bool {
        out.settings().word(&CONFIG_ON) == ON_APPLY
    }

    /// The configuration in force.
    pub fn config(&self) -> &Configuration {
        match &self.stable.config {
            Some(config) => config,
            None => unreachable!("a server has a configuration from the moment it starts"),
        }
    }

    /// All other members.
    pub(super) fn peers(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        (self.config().members() - self.me.into()).iter()
    }

    /// All other members that vote.
    pub(super) fn other_voters(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.config().all_voters() - self.me.into()).iter()
    }

    /// True if the server may start an election.
    pub(super) fn may_campaign(&self, out: &Outbox<Self>) -> bool {
        let config = self.config();
        if config.all_voters().contains(self.me) {
            return true;
        }
        if config.learners.contains(self.me) {
            return false;
        }

        // A removed server may still be needed until it knows that its removal is committed (thesis
        // §4.2.2). With `config-on apply`, it may be needed while it has any uncommitted entries,
        // because servers that have not applied its removal cannot be elected without its vote.
        self.last_config_entry(out) > self.commit_index
    }

    /// Switches to the configuration that is in force after the log or lastApplied has changed.
    pub(super) fn update_config(&mut self, out: &mut Outbox<Self>) {
        // By default, a server uses the latest configuration in its log, even an uncommitted one
        // (thesis §4.1). So once it is committed, the leader knows that a majority uses it, and can
        // safely start the next change. If the entry is deleted, this finds the previous one.
        let (mut index, mut config) = self.stable.config_at(u64::MAX, out.cluster());

        // With `config-on apply`, as in etcd, the latest configuration counts only once it is
        // applied, so it never has to be undone. Any earlier one is committed, because changes are
        // made one at a time, and counts even if lastApplied lags, as after a restart. Otherwise
        // the server could be two changes behind, with quorums that miss the current ones.
        let is_on_apply = Self::uses_config_on_apply(out);
        if is_on_apply {
            let committed = self.last_applied.max(index.saturating_sub(1));
            (index, config) = self.stable.config_at(committed, out.cluster());
        }

        // Stop if nothing has changed. The index alone does not show that, because a snapshot can
        // bring another configuration at the index of one that was never committed. Index 0 needs
        // no such comparison, because it always means the initial configuration.
        let is_same = index == 0 || self.stable.config.as_ref() == Some(&config);
        if index == self.stable.config_index && is_same {
            return;
        }

        let previous = self.config();
        let Configuration { old_voters, voters, .. } = config;
        let has_same_voters = previous.old_voters == old_voters && previous.voters == voters;
        let new_members = config.members() - previous.members();
        self.stable.config_index = index;
        self.stable.config = Some(config);

        // The server has now switched, and these branches only choose the explanation. If the
        // voters are the same, no quorum has changed, so there is nothing to report.
        let rule = if is_on_apply { &CONFIG_ON_APPLY } else { &CONFIG_ON_APPEND };
        if has_same_voters {
            out.cite(rule, &[]);
        } else if old_voters.is_empty() {
            // This configuration is not joint. A leader changes several voters in one such entry
            // only to end joint consensus, or if the rule that requires joint consensus is off.
            // The initial configuration has no log entry to name.
            let source = match index {
                0 => tr!("the initial setup").to_string(),
                _ => tr!("index {index}", index),
            };
            out.cite(rule, facts![voters, place = source]);
        } else {
            // Servers switch at different times. C_old,new needs a majority of both configurations,
            // so C_old and C_new can never decide independently of each other (thesis §4.3).
            out.cite(&JOINT_CONSENSUS, facts![old = old_voters, voters]);
        }

        // A leader needs a nextIndex and a matchIndex for each new member.
        self.track_new_members(new_members, out);

        // The replies that a read already has may be a quorum of the new voters. If the leader is
        // now the only voter, no further reply will come to trigger a recount.
        self.serve_confirmed_reads(out);
    }

    /// On the leader, starts replicating to new members from the last entry. Their rejections show
    /// what else they lack.
    fn track_new_members(&mut self, new_members: NodeSet, out: &Outbox<Self>) {
        let Role::Leader(progress) = &mut self.role else { return };
        let next_index = self.stable.log.last_index().max(1);

        // The cluster may have gained nodes since the election.
        let size = out.cluster().size();
        progress.next_index.resize(size, next_index);
        progress.match_index.resize(size, 0);
        progress.in_flight.resize(size, Vec::new());
        progress.sent_snapshot.resize(size, None);
        progress.reads.resize(size);

        // A server that was a member before may have lost its log since then.
        for server in new_members.iter() {
            let peer = server.index();
            progress.next_index[peer] = next_index;
            progress.match_index[peer] = 0;
            progress.in_flight[peer] = Vec::new();
            progress.sent_snapshot[peer] = None;
            progress.probing.remove(server);
        }
    }

    /// The last entry that may be a configuration change. With `config-on apply`, as in etcd, any
    /// unapplied entry is assumed to be one.
    pub(super) fn last_config_entry(&self, out: &Outbox<Self>) -> u64 {
        if Self::uses_config_on_apply(out) {
            self.stable.log.last_index()
        } else {
            self.stable.config_index
        }
    }

    /// On the leader, handles an operator's request for a membership change (thesis §4.1).
    pub(super) fn on_membership_request(&mut self, request: &AdminRequest, out: &mut Outbox<Self>) {
        if self.rejects_invalid_change(request, out) {
            return;
        }
        let Role::Leader(progress) = &self.role else { return };
        let commit = self.commit_index;

        // The majorities of a configuration overlap those of the next one, but not always those of
        // the one after that. Two changes at once could therefore allow two leaders. A change is in
        // progress while its new servers catch up, and until its entry is committed.
        let is_changing = progress.config_entry > commit || progress.catch_up.is_some();
        if is_changing && out.enforces(&ONE_CHANGE_AT_A_TIME) {
            let new = self.new_voters();
            let facts = facts![entry = progress.config_entry, commit, new];
            self.reject_admin_request(&ONE_CHANGE_AT_A_TIME, facts, out);
            return;
        }

        // Another server may hold an earlier leader's uncommitted change, whose majorities need not
        // overlap those of this change. Once an entry from the current term is committed, that
        // server can no longer be elected (Ongaro, raft-dev, 2015).
        if !self.has_committed_in_term() && out.enforces(&CONFIG_NEEDS_TERM_COMMIT) {
            let term = self.stable.current_term;
            self.reject_admin_request(&CONFIG_NEEDS_TERM_COMMIT, facts![term, commit], out);
            return;
        }

        self.start_membership_change(request, out);
    }

    /// On the leader, rejects a membership change that makes no sense, and returns true if it did.
    fn rejects_invalid_change(&self, request: &AdminRequest, out: &mut Outbox<Self>) -> bool {
        let config = self.config();
        let why = match *request {
            // As in etcd, adding a learner as a voter promotes it, and so is a real change.
            AdminRequest::Add(server, JoinAs::Voter)
                if Self::uses_config_on_apply(out)
                    && config.learners.contains(server)
                    && !self.is_transferring()
                    && !self.has_applied_own_removal(out) =>
            {
                return false;
            }

            // These requests would change nothing, or name a server in the wrong role.
            AdminRequest::Add(server, _) if config.members().contains(server) => {
                tr!("the server is already a member")
            }
            AdminRequest::Promote(server) if !config.learners.contains(server) => {
                tr!("only a learner can be promoted")
            }
            AdminRequest::Remove(server) if !config.members().contains(server) => {
                tr!("the server is not a member")
            }

            // A cluster without voters could never elect a leader or commit an entry again.
            AdminRequest::Remove(server) if config.voters == server.into() => {
                tr!("no voters would remain")
            }
            AdminRequest::Reconfigure(voters) if voters.is_empty() => tr!("no voters would remain"),

            AdminRequest::Reconfigure(voters) if voters == config.voters => {
                tr!("these servers are already the voters")
            }

            // A leader on its way out appends nothing more. During a transfer, the target would
            // have to catch up with each new entry.
            _ if self.has_applied_own_removal(out) => tr!("the leader has been removed"),
            _ if self.is_transferring() => tr!("a leadership transfer is in progress"),
            _ => return false,
        };

        self.reject_admin_request(&VALID_CHANGE, facts![why], out);
        true
    }

    /// Rejects an operator's request without changing anything.
    pub(super) fn reject_admin_request(
        &self,
        rule: &'static Rule,
        facts: &[Fact],
        out: &mut Outbox<Self>,
    ) {
        out.cite(rule, facts);
        out.effect(Effect::RefuseAdmin);
    }

    /// Takes the first step of a membership change. Learners are in no quorum, so adding or
    /// removing one needs only an entry.
    fn start_membership_change(&mut self, request: &AdminRequest, out: &mut Outbox<Self>) {
        let Configuration { voters, learners, .. } = *self.config();
        match *request {
            AdminRequest::Add(server, JoinAs::Learner) => {
                self.append_members(voters, learners | server.into(), out)
            }
            AdminRequest::Add(server, JoinAs::Voter) => {
                self.change_voters(voters | server.into(), out)
            }
            AdminRequest::Add(server, JoinAs::Member) => {
                self.start_catch_up(voters | server.into(), out)
            }
            AdminRequest::Promote(server) => self.promote(server, out),
            AdminRequest::Remove(server) if voters.contains(server) => {
                self.change_voters(voters - server.into(), out)
            }
            AdminRequest::Remove(server) => {
                self.append_members(voters, learners - server.into(), out)
            }
            AdminRequest::Reconfigure(voters) => self.start_catch_up(voters, out),
            AdminRequest::Transfer(_) => {}
        }
    }

    /// On the leader, takes the next step of a membership change, if there is one.
    pub(super) fn continue_membership_change(&mut self, out: &mut Outbox<Self>) {
        // Each step waits for the previous one to commit, or their quorums might not overlap.
        let Role::Leader(progress) = &self.role else { return };
        if progress.config_entry > self.commit_index {
            return;
        }

        // Once C_old,new is committed, C_old cannot decide alone, so C_new is safe (thesis §4.3).
        let config = self.config();
        if config.is_joint() {
            self.append_members(config.voters, config.learners, out);
            return;
        }

        if !config.voters.contains(self.me) {
            self.on_own_removal(out);
            return;
        }

        if let Some(catch_up) = progress.catch_up {
            self.promote_if_caught_up(catch_up, out);
        }
    }

    /// Handles the commit of the leader's own removal.
    fn on_own_removal(&mut self, out: &mut Outbox<Self>) {
        if !Self::uses_config_on_apply(out) {
            self.step_down_after_removal(out);
            return;
        }

        // With `config-on apply`, the others count the leader as a voter until they learn of the
        // commit, so it sends heartbeats for a little longer.
        if !out.is_set(RaftTimer::Retire) {
            Self::set_min_election_timeout(RaftTimer::Retire, out);
        }
    }

    /// Steps down, because a configuration without this leader is committed (thesis §4.2.2).
    ///
    /// The leader had to wait for that commit. Until then, the others might have lacked C_new, and
    /// been unable to elect a leader without this server. From here on, they no longer need it.
    pub(super) fn step_down_after_removal(&mut self, out: &mut Outbox<Self>) {
        out.cite(&REMOVED_STEPS_DOWN, facts![index = self.stable.config_index]);

        // The heartbeats stop, so a member of C_new will time out and start an election.
        self.leader = None;
        self.become_follower(out);
    }

    /// With `config-on apply`, true if the leader has been removed, and so appends nothing more.
    pub(super) fn has_applied_own_removal(&self, out: &Outbox<Self>) -> bool {
        Self::uses_config_on_apply(out) && !self.config().all_voters().contains(self.me)
    }

    /// On the leader, starts replacing the current voters with `voters`.
    pub(super) fn change_voters(&mut self, voters: NodeSet, out: &mut Outbox<Self>) {
        let old_voters = self.config().voters;
        let learners = self.config().learners - voters;
        let mut config = Configuration::new(out.cluster(), voters, learners);

        // If only one voter is added or removed, every old majority overlaps every new one, so a
        // single step is safe (thesis §4.1). That does not hold for flexible quorums: a quorum of
        // 2 of 4 servers can miss a majority of 5.
        let changed = (old_voters - voters) | (voters - old_voters);
        let quorums_overlap = changed.len() == 1 && !out.cluster().quorums().are_flexible();

        // Servers switch at different times, so disjoint quorums could elect two leaders. The joint
        // configuration C_old,new prevents that by requiring a quorum of each (thesis §4.3).
        if !quorums_overlap && out.enforces(&JOINT_FOR_SEVERAL) {
            config.old_voters = old_voters;
            Self::cite_quorum_sizes(out);
            out.cite(&JOINT_FOR_SEVERAL, &[]);
        }

        self.append_config(config, out);
    }

    /// Appends a configuration that is not joint.
    pub(super) fn append_members(
        &mut self,
        voters: NodeSet,
        learners: NodeSet,
        out: &mut Outbox<Self>,
    ) {
        self.append_config(Configuration::new(out.cluster(), voters, learners), out);
    }

    /// On the leader, appends a configuration to the log and replicates it (thesis §4.1).
    fn append_config(&mut self, config: Configuration, out: &mut Outbox<Self>) {
        // As a log entry, the change is ordered with the commands, and once it is committed, every
        // future leader has it.
        let Configuration { voters, learners, .. } = config;
        let index = self.stable.log.last_index() + 1;
        out.cite(&APPEND_CONFIG, facts![index, voters, learners]);
        self.append(Command::new(Operation::Config(config), None), out);

        // Remember the entry, because no other change may start until it is committed. The server
        // is still the leader, so the `if let` only unpacks its state.
        if let Role::Leader(progress) = &mut self.role {
            progress.config_entry = index;
        }

        self.replicate(out);
    }
}
