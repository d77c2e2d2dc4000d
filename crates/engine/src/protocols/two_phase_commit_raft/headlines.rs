//! The headlines, in order of priority.

use super::group::{election, replicas};
use super::node::TwoPhaseCommitRaft;
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::protocols::two_phase_commit::coordinator::Phase;
use crate::protocols::two_phase_commit::headlines::*;
use crate::protocols::two_phase_commit::host::Host;
use crate::protocols::two_phase_commit::record::Decision;

pub const HEADLINES: &[Headline<TwoPhaseCommitRaft>] = &[
    ("Every participant has committed.", |now| is_everywhere(now, Decision::Commit)),
    ("Every participant has aborted.", |now| is_everywhere(now, Decision::Abort)),
    ("{node} is blocked, and keeps its lock.", one_is_blocked),
    ("{count} participants are blocked.", several_are_blocked),
    ("The coordinator has no quorum.", too_few_run),
    ("The coordinator has no leader.", has_no_leader),
    ("{leader} is taking over as the coordinator.", takes_over),
    ("{node} is replicating the {record} record.", is_replicating),
    ("{node} has decided to commit.", |now| has_decided(now, Decision::Commit)),
    ("{node} has decided to abort.", |now| has_decided(now, Decision::Abort)),
    ("{node} is waiting for votes.", awaits_votes),
    ("{leader} leads the coordinator's Raft group.", leads),
];

fn takes_over(now: &Present<TwoPhaseCommitRaft>) -> Option<HeadlineFacts> {
    let (leader, _) = now.leader().filter(|(_, node)| node.coordinator().is_none())?;
    Some(HeadlineFacts { count: election(now), ..now.claim(facts![leader])? })
}

/// The tally is that of a candidate. A stale leader's votes are history.
fn has_no_leader(now: &Present<TwoPhaseCommitRaft>) -> Option<HeadlineFacts> {
    let count = || election(now).filter(|it| it.known.len() < it.needed());
    now.leader().is_none().then(|| HeadlineFacts { count: count(), ..HeadlineFacts::default() })
}

fn is_replicating(now: &Present<TwoPhaseCommitRaft>) -> Option<HeadlineFacts> {
    let (node, it) = coordinator(now)?;
    let Phase::Logging(record) = it.phase else { return None };
    Some(HeadlineFacts { count: replicas(now, node, record, None), ..is_logging(now)? })
}
