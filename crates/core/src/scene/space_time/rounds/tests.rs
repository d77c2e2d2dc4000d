//! The columns of a run are those that a textbook would draw.

use super::*;
use crate::catalog;
use crate::session::opening::open::open_within;

/// The whole run of a scenario.
fn woven(text: &str) -> SpaceTime {
    let opened = open_within(text, None).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(opened.problems, [], "{text}");
    opened.session.space_time(1, opened.session.last_step())
}

fn shown(weave: &SpaceTime) -> Vec<Column<'_>> {
    columns(weave, u64::MAX).into_iter().filter(|it| !it.is_routine).collect()
}

fn names(weave: &SpaceTime) -> String {
    shown(weave).iter().map(|it| it.phase.name).collect::<Vec<_>>().join(", ")
}

/// The number of arrivals in a column that have this effect.
fn arrivals(column: &Column, effect: Effect) -> usize {
    let has_effect = |it: &&MessagePath| matches!(it.delivery, Delivery::Arrived(step) if column.effect(it, step) == effect);
    column.messages().filter(has_effect).count()
}

#[test]
fn every_kind_of_message_has_a_declared_phase_and_no_phase_names_another_kind() {
    for protocol in catalog::entries().filter_map(|entry| entry.protocol()) {
        let profile = protocol.profile();
        for kind in protocol.messages() {
            let phase = MessagePhase::of(kind, false, profile.phases);
            assert!(!phase.subtitle.is_empty(), "{}: {kind}", profile.name);
        }

        let is_sent =
            |kind: &&str| protocol.messages().contains(kind) || ["Request", "Reply"].contains(kind);
        for phase in profile.phases.iter().filter(|_| profile.member_roles.is_empty()) {
            assert!(phase.kinds.iter().all(is_sent), "{}: {}", profile.name, phase.name);
        }
    }
    assert_eq!(MessagePhase::of("Gossip", false, &[]).name, "Gossip");
}

#[test]
fn a_pbft_request_has_five_rounds_however_its_messages_overlap() {
    for seed in 1..=20 {
        let weave = woven(&format!("cluster pbft 4\nseed {seed}\nrequest x=1\nrun 20ms"));
        assert_eq!(names(&weave), "Request, Pre-prepare, Prepare, Commit, Reply", "seed {seed}");
        let sizes: Vec<usize> = shown(&weave).iter().map(|it| it.messages().count()).collect();
        assert_eq!(sizes, [1, 3, 9, 12, 4], "seed {seed}");
    }
}

#[test]
fn two_requests_at_once_share_no_column() {
    let weave = woven("cluster pbft 4\nseed 3\nrequest x=1 as c1\nrequest y=2 as c2\nrun 20ms");
    let prepares = shown(&weave).into_iter().filter(|it| it.phase.name == "Prepare");
    let values = |column: Column| {
        let mut values: Vec<String> =
            column.messages().map(|it| it.wording.value.clone()).collect();
        values.dedup();
        values.len()
    };
    assert_eq!(prepares.map(values).collect::<Vec<_>>(), [1, 1]);
}

const MANUAL: &str = "cluster raft 5\ntimers manual\nnetwork manual\n";

#[test]
fn the_votes_after_the_deciding_one_are_late() {
    let weave = woven(&format!("{MANUAL}timeout A\nsettle"));
    let columns = shown(&weave);
    let votes = &columns[1];
    assert_eq!((votes.phase.name, votes.marks.len()), ("Vote", 1));
    assert_eq!(votes.marks[0].at, MessageEnd::Node(0));
    assert_eq!([Effect::Counted, Effect::Late].map(|it| arrivals(votes, it)), [2, 2]);
}

#[test]
fn a_retry_opens_new_columns_and_rivals_share_theirs() {
    let retried = woven(&format!("{MANUAL}isolate A\ntimeout A\ntimeout A"));
    assert_eq!(names(&retried), "Request votes, Request votes");
    let rivals = woven(&format!("{MANUAL}timeout A\ntimeout B"));
    assert_eq!(names(&rivals), "Request votes");
}

#[test]
fn heartbeats_that_change_nothing_are_routine() {
    let weave = woven("cluster raft 3\nseed 7\nrun 2s");
    assert_eq!(names(&weave), "Request votes, Vote, Replicate, Acknowledge");
    assert!(columns(&weave, u64::MAX).iter().any(|it| it.phase.name == "Heartbeat"));
}

#[test]
fn a_value_is_chosen_at_the_acceptor_that_completes_the_quorum() {
    let weave = woven("cluster paxos 5\nseed 3\npropose P1 X\nrun 20ms");
    assert_eq!(names(&weave), "Phase 1a, Phase 1b, Phase 2a, Phase 2b");

    let columns = shown(&weave);
    let mut accepts: Vec<&MessagePath> = columns[2].messages().collect();
    accepts.sort_by_key(|it| it.end());
    let marks: Vec<_> = columns[2].marks.iter().map(|it| (&it.at, Some(it.step))).collect();
    assert_eq!(marks, [(&accepts[2].to, accepts[2].end())]);
}

#[test]
fn every_pbft_replica_has_a_mark_where_it_prepares_and_where_it_commits() {
    let weave = woven("cluster pbft 4\nseed 39\nrequest x=1\nrun 20ms");
    let columns = shown(&weave);
    assert_eq!(columns.iter().map(|it| it.marks.len()).collect::<Vec<_>>(), [0, 0, 4, 4, 1]);
    for column in &columns[2..4] {
        assert!(column.marks.iter().all(|it| column.phase.fills(&it.count)));
    }
    assert_eq!(
        columns.iter().map(|it| arrivals(it, Effect::Late)).collect::<Vec<_>>(),
        [0, 0, 4, 4, 2]
    );
}
