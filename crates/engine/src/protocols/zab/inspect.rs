//! Formats the server's state for display.

use super::given::{parse_history, parse_last_zxid};
use super::history::Transaction;
use super::node::{Persistent, Zab};
use super::state::{Leading, Phase, Role};
use super::vote::Vote;
use crate::protocol::cluster::Cluster;
use crate::protocol::inspect::{
    DisplayList, Glyph, Inspect, LogCell, NodeView, PhaseState, PhaseView, Variable,
};
use crate::protocol::ranking::VoteView;
use crate::protocol::value::{Value, parse_counter};
use crate::protocol::window::Window;
use crate::protocol::{Given, Protocol, Stable};
use crate::protocols::quorum::majority;
use crate::translation::{msg, tr};

impl Stable for Persistent {
    fn inspect(&self, see: &mut dyn Inspect) {
        see.group(msg!("Persistent"));
        see.variable("acceptedEpoch", &self.accepted_epoch);
        see.variable("currentEpoch", &self.current_epoch);
        see.variable("history", &DisplayList { items: &self.history });
        see.items("history", self.history.items());
    }

    fn truncated(&self, last: u64, _cluster: &Cluster) -> Option<Self> {
        let mut rest = self.clone();
        rest.history.truncate(last.min(self.history.len()));
        Some(rest)
    }

    fn set_variable(
        &mut self,
        _cluster: &Cluster,
        variable: &str,
        value: Given,
    ) -> Result<(), String> {
        match (variable, value) {
            ("acceptedEpoch", Given::Word(word)) => {
                self.accepted_epoch = parse_counter(word, "epoch")?
            }
            ("currentEpoch", Given::Word(word)) => {
                self.current_epoch = parse_counter(word, "epoch")?
            }
            ("history", Given::List(words)) => self.history = parse_history(words)?,
            ("history", Given::Word(word)) => {
                return Err(format!(
                    "\"{word}\" is not a history: write the transactions in brackets, such as [1.1 1.2] or [1.1:x=1 1.2:y=2], or give only the last one, as in lastZxid=1.2"
                ));
            }
            // The history that leads up to it depends on the other servers, and is filled in once all are known.
            ("lastZxid", Given::Word(word)) => {
                self.current_epoch = self.current_epoch.max(parse_last_zxid(word)?.epoch)
            }
            ("role" | "commitIndex", _) => {
                return Err(format!(
                    "only Raft can start with a given {variable}: give the disks, and then elect a leader with `run until leader != none`"
                ));
            }
            ("acceptedEpoch" | "currentEpoch" | "lastZxid", Given::List(_)) => {
                return Err(tr!("{variable} takes a single value, not a list", variable));
            }
            _ => {
                return Err(format!(
                    "a ZAB server has no persistent variable \"{variable}\": use acceptedEpoch, currentEpoch, history or lastZxid"
                ));
            }
        }

        // A server that has a transaction has accepted its leader, and one that has accepted a
        // leader has promised its epoch.
        self.current_epoch = self.current_epoch.max(self.history.last().epoch);
        self.accepted_epoch = self.accepted_epoch.max(self.current_epoch);
        Ok(())
    }
}

/// The candidate of a vote. The variable counts as written whenever any part of the vote changes, and shared links rely on
/// that.
struct Candidate<'a>(&'a Vote);

impl Variable for Candidate<'_> {
    fn value(&self, cluster: &Cluster) -> Value {
        self.0.leader.value(cluster)
    }
    fn digest(&self) -> u64 {
        self.0.digest()
    }
}

/// The volatile variables. A variable that a role does not have is `none`, so that every server shows the same list.
pub fn volatile(server: &Zab, see: &mut dyn Inspect) {
    see.group(msg!("Volatile"));
    see.variable("phase", &server.phase());
    see.variable("lastZxid", &server.stable.history.last());
    see.variable("lastCommitted", &server.stable.history.zxid(server.delivered));

    see.group(msg!("Election"));
    see.variable("vote", &Candidate(&server.vote));
    see.variable("round", &server.round);

    let leading = match &server.role {
        Role::Leading(leading) => Some(leading),
        Role::Looking(_) | Role::Following(_) => None,
    };
    see.group(msg!("On leaders"));
    see.variable("cepochs", &leading.map(Leading::cepoch_senders));
    see.variable("ackEpochs", &leading.map(Leading::promisers));
    see.variable("ackLeaders", &leading.map(|leading| leading.acknowledged));
}

/// The server as the stage draws it.
pub fn node_view(server: &Zab, cluster: &Cluster) -> NodeView {
    view_in(server, cluster, &Window::WHOLE)
}

/// The same, with only the entries in a window.
pub(super) fn view_in(server: &Zab, cluster: &Cluster, window: &Window) -> NodeView {
    let disk = &server.stable;
    let size = cluster.founders().len();
    let need = majority(size);

    let mut shown = NodeView::new(server.status(), Glyph::Circle, Zab::PROFILE.vocabulary.letter);
    match &server.role {
        Role::Looking(_) => {
            shown.glyph = Glyph::Diamond;
            shown.doing = tr!("votes for {leader}", leader = cluster.name(server.vote.leader));
            shown.phase = Some(tr!("Looking for a leader").to_string());
            shown.votes_for = Some(server.vote.leader.index());
        }
        Role::Following(following) => {
            shown.doing = tr!("follows {leader}", leader = cluster.name(following.leader));
            shown.received_snapshot = following.snapshot_length.0;
            shown.phase = Some(match (following.phase, following.has_promised) {
                (Phase::Discovery, false) => tr!("Discovery").to_string(),
                (Phase::Discovery, true) => tr!("Discovery done").to_string(),
                (Phase::Synchronization, _) => tr!("Synchronization").to_string(),
                (Phase::Broadcast, _) => tr!("Broadcast").to_string(),
            });
        }
        Role::Leading(leading) => {
            shown.glyph = Glyph::Hexagon;
            if leading.phase != Phase::Broadcast {
                shown.phase = Some(tr!("Prospective leader").to_string());
            }
            shown.doing =
                leading.epoch.map_or(String::new(), |epoch| tr!("in epoch {epoch}", epoch));
            shown.phases = phases(leading, size, need);
        }
    }

    // Histories are ranked by currentEpoch, so a promise alone must not look like a newer history.
    if (1..disk.accepted_epoch).contains(&disk.current_epoch) {
        let letter = Zab::PROFILE.vocabulary.letter;
        shown.badge = format!("{letter}{}→{}", disk.current_epoch, disk.accepted_epoch);
    }

    // With an oracle, a server never starts a round of votes.
    shown.vote = (server.round > 0).then(|| VoteView {
        title: msg!("last zxid"),
        rank: disk.history.last().to_string(),
        candidate: server.vote.leader,
    });

    shown.card = vec![
        format!("acceptedEpoch {}", disk.accepted_epoch),
        format!("currentEpoch {}", disk.current_epoch),
    ];
    let cell = |(index, it): (u64, &Transaction)| it.cell(index, index <= server.delivered);
    let indexes = window.indexes(1..=disk.history.len());
    shown.log = indexes.filter_map(|at| Some((at, disk.history.get(at)?))).map(cell).collect();
    shown.committed_prefix = (!window.is_whole()).then(|| server.delivered.min(disk.history.len()));

    // A ZooKeeper follower that is synchronizing also shows what it has received but not logged.
    if let Role::Following(following) = &server.role
        && let Some(incoming) = &following.incoming
    {
        let first = disk.history.common_with(&incoming.history) + 1;
        let received = (first..).zip(incoming.history.from(first).chain(&incoming.buffered));
        let is_new = |(index, it): &(u64, &Transaction)| disk.history.get(*index) != Some(*it);
        let buffered = |entry| LogCell { committed: false, ..cell(entry) };
        shown.buffered = received.filter(is_new).map(buffered).collect();
    }
    shown
}

/// The three phases, with the progress of each.
fn phases(leading: &Leading, size: usize, need: usize) -> Vec<PhaseView> {
    let promised = leading.promisers().len();
    let discovery = match leading.epoch {
        None => tr!(
            "{count} of {size} following, {need} needed",
            count = leading.cepoch_senders().len(),
            size,
            need
        ),
        Some(_) if promised < need => {
            tr!("epoch promised by {promised} of {size}, {need} needed", promised, size, need)
        }
        Some(_) => tr!("epoch promised by {promised} of {size}", promised, size),
    };

    let acknowledged = leading.acknowledged.len();
    let synchronization = match leading.phase {
        Phase::Discovery => tr!("not started").to_string(),
        Phase::Synchronization => {
            tr!("acknowledged by {acknowledged} of {size}, {need} needed", acknowledged, size, need)
        }
        Phase::Broadcast => tr!("acknowledged by {acknowledged} of {size}", acknowledged, size),
    };

    let broadcast = match (leading.phase, leading.outstanding.len()) {
        (Phase::Discovery | Phase::Synchronization, _) => tr!("not started").to_string(),
        (Phase::Broadcast, 0) => tr!("all proposals committed").to_string(),
        (Phase::Broadcast, 1) => tr!("1 proposal in flight").to_string(),
        (Phase::Broadcast, count) => tr!("{count} proposals in flight", count),
    };

    let all = [
        (msg!("Discovery"), discovery, Phase::Discovery),
        (msg!("Synchronization"), synchronization, Phase::Synchronization),
        (msg!("Broadcast"), broadcast, Phase::Broadcast),
    ];
    let state = |phase: Phase| match phase.cmp(&leading.phase) {
        std::cmp::Ordering::Less => PhaseState::Done,
        std::cmp::Ordering::Equal => PhaseState::Now,
        std::cmp::Ordering::Greater => PhaseState::Ahead,
    };
    all.into_iter()
        .map(|(name, says, phase)| PhaseView { name, says, state: state(phase) })
        .collect()
}

impl Transaction {
    /// The transaction as it is drawn at this index.
    pub(super) fn cell(&self, index: u64, committed: bool) -> LogCell {
        LogCell {
            index,
            epoch: self.zxid.epoch.into(),
            number: self.zxid.to_string(),
            label: match self.command.is_unstated() {
                true => String::new(),
                false => self.command.to_string(),
            },
            committed,
            kind: self.command.operation().kind(),
            origin: Some(self.zxid.origin()),
        }
    }
}
