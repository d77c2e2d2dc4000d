//! Formats a replica's state for display.

use super::certificate::{Assignment, Certificate, Phase, quorum};
use super::log::{Persistent, Slot};
use super::node::Pbft;
use crate::protocol::cluster::{Cluster, NodeSet};
use crate::protocol::digest::Digest;
use crate::protocol::inspect::{DisplayList, Glyph, Inspect, NodeView, Signatures, Variable};
use crate::protocol::shared_map::SharedMap;
use crate::protocol::value::Value;
use crate::protocol::{Given, Protocol, Stable};
use crate::translation::{msg, tr};

/// The requests in the log that have reached a stage, by sequence number.
#[derive(Clone, PartialEq)]
struct Stage {
    log: SharedMap<u64, Slot>,
    /// The phase that they have completed, or `None` for those that have been accepted.
    phase: Option<Phase>,
}

impl Stage {
    fn assignments(&self) -> impl Iterator<Item = &Assignment> {
        self.log.iter().filter_map(|(_, slot)| match self.phase {
            None => slot.accepted.as_ref(),
            Some(Phase::Prepare) => slot.prepared.as_ref().map(|it| &it.assignment),
            Some(Phase::Commit) => slot.committed.as_ref().map(|it| &it.assignment),
        })
    }
}

impl Variable for Stage {
    fn value(&self, cluster: &Cluster) -> Value {
        self.assignments().map(|it| (it.sequence.to_string(), it.request.value(cluster))).collect()
    }

    fn digest(&self) -> u64 {
        self.assignments().fold(0, |digest, it| Digest::of(&(digest, it)))
    }
}

impl Stable for Persistent {
    fn inspect(&self, see: &mut dyn Inspect) {
        see.group(msg!("Persistent state on all nodes"));
        see.variable("view", &self.view);
        let stages = [
            ("prePrepared", None),
            ("prepared", Some(Phase::Prepare)),
            ("committedLocal", Some(Phase::Commit)),
        ];
        for (name, phase) in stages {
            see.variable(name, &Stage { log: self.log.clone(), phase });
        }
        see.variable("executed", &self.last_executed());
        see.variable("checkpoint", &self.checkpoint.sequence);
    }

    fn set_variable(&mut self, _: &Cluster, variable: &str, _: Given) -> Result<(), String> {
        Err(format!(
            "cannot set {variable}, because a PBFT replica's state consists of signed messages: use `request x=1` to reach it"
        ))
    }
}

pub(super) fn volatile(replica: &Pbft, see: &mut dyn Inspect) {
    see.group(msg!("Volatile state on all nodes"));
    see.variable("primary", &replica.primary);
    see.variable("pending", &DisplayList { items: &replica.pending });

    let newest = replica.stable.accepted().next_back().filter(|_| !replica.stable.is_changing);
    let signers = |phase| newest.map_or(NodeSet::EMPTY, |it| replica.signers(phase, it, true));
    see.variable("prepares", &(signers(Phase::Prepare) - replica.primary.into()));
    see.variable("commits", &signers(Phase::Commit));

    let ahead = replica.view_changes.values().filter(|it| !replica.has_passed(it.view));
    see.variable("viewChanges", &ahead.map(|it| it.signer).collect::<NodeSet>());
}

/// The certificates that a replica is collecting, or has collected last.
fn certificates(replica: &Pbft, cluster: &Cluster) -> Vec<Signatures> {
    let stable = &replica.stable;
    let slots = || stable.log.iter().map(|it| it.1).filter(|slot| slot.assignment().is_some());
    let row = |title: &str, signers| Signatures {
        title: title.to_string(),
        sequence: None,
        epoch: stable.view.into(),
        signers,
        needed: quorum(cluster),
    };

    // A row of votes names its sequence number only if the log has several.
    let votes = |title, assignment: &Assignment, signers| Signatures {
        sequence: slots().nth(1).map(|_| assignment.sequence),
        epoch: assignment.view.into(),
        ..row(title, signers)
    };

    // During a view change, the rows are the last prepared certificate and the ViewChanges.
    if stable.is_changing {
        let others = replica.view_changes.values().filter(|it| it.view == stable.view);
        let asking = row("ViewChange", others.map(|it| it.signer).chain([replica.me]).collect());
        let proof = stable.log.iter().rev().find_map(|(_, slot)| slot.prepared.as_ref());
        let proof = proof.map(|it| votes("Prepare", &it.assignment, it.signers));
        return proof.into_iter().chain([asking]).collect();
    }

    // An uncommitted request comes first, then an unstable checkpoint, then the last committed
    // request, and finally the stable checkpoint.
    let open = slots().find(|slot| slot.accepted.is_some() && slot.committed.is_none());
    if let Some(signers) = replica.checkpoint_signers().filter(|_| open.is_none()) {
        return vec![row("Checkpoint", signers)];
    }
    let Some(slot) = open.or_else(|| slots().rfind(|it| it.committed.is_some())) else {
        let proof = Some(stable.checkpoint).filter(|it| it.sequence > 0);
        return Vec::from_iter(proof.map(|it| row("Checkpoint", it.signers)));
    };

    // Each phase shows its certificate if it is complete, and otherwise the votes so far.
    let complete = |it: &Certificate| votes(it.phase.name(), &it.assignment, it.signers);
    let so_far = |phase: Phase| {
        let accepted = slot.accepted.as_ref()?;
        Some(votes(phase.name(), accepted, replica.signers(phase, accepted, true)))
    };
    let prepares = slot.prepared.as_ref().filter(|_| slot.is_prepared()).map(complete);
    let prepares = prepares.or_else(|| so_far(Phase::Prepare));

    // Without the commit phase, a request is executed although no Commit was sent.
    let is_executed = slot.assignment().is_some_and(|it| it.sequence <= stable.last_executed());
    let commits = slot.committed.as_ref().map(complete);
    let commits = commits
        .or_else(|| so_far(Phase::Commit).filter(|it| !it.signers.is_empty() && !is_executed));

    prepares.into_iter().chain(commits).collect()
}

pub(super) fn node_view(replica: &Pbft, cluster: &Cluster) -> NodeView {
    let stable = &replica.stable;
    let status = replica.status();

    let cell = |(sequence, slot): (&u64, &Slot)| {
        let assignment = slot.assignment()?;
        // With a rule off, a replica can accept a request for a sequence number that it has already executed.
        Some(match stable.executed_at(*sequence) {
            Some(request) => {
                Assignment { request: request.clone(), ..assignment.clone() }.cell(true)
            }
            None => assignment.cell(slot.committed.is_some()),
        })
    };

    let (glyph, doing) = match stable.is_changing {
        true => (Glyph::Diamond, tr!("wants view {view}", view = stable.view)),
        false if status.leads => (Glyph::Hexagon, String::new()),
        false if replica.pending.is_empty() => (Glyph::Circle, String::new()),
        false => (Glyph::Circle, tr!("request pending").to_string()),
    };

    NodeView {
        doing,
        log: stable.log.iter().filter_map(cell).collect(),
        covered: stable.checkpoint.sequence.min(stable.last_executed()),
        certificates: Some(certificates(replica, cluster)),
        ..NodeView::new(status, glyph, "V")
    }
}
