//! What the citations say: actor, verb, object; then the numbers compared; and what is so, also with a rule off.

use super::harness::*;
use quorarium_engine::protocols::raft::node::RaftTimer;
use quorarium_engine::protocols::raft::rules::*;

#[test]
fn a_vote_says_the_logs_compared() {
    let asks = |last, voted_for, off: &[_]| {
        let mut server = start().from(disk(2, voted_for, &[1, 2])).without(off).go();
        server.hears(B, request_vote(2, last)).because(&GRANT_VOTE)
    };
    assert_eq!(
        asks((2, 5), None, &[]),
        "A grants its vote to B. B says its log ends at index 5 (term 2), and A's log ends at index 2 (term 2)."
    );
    assert_eq!(
        asks((1, 1), Some(C), &[&REFUSE_VOTED, &REFUSE_LOG]),
        "A grants its vote to B. B says its log ends at index 1 (term 1), and A's log ends at index 2 (term 2). A had already voted for C in term 2."
    );
}

#[test]
fn a_refusal_is_named_as_plainly() {
    let mut server = start().from(disk(2, Some(C), &[1, 2])).go();
    let step = server.hears(B, request_vote(2, (2, 9)));
    assert_eq!(step.because(&REFUSE_VOTE), "A rejects B's RequestVote.");
    assert_eq!(step.because(&REFUSE_VOTED), "A has already voted for C in term 2.");
    let step = server.hears(B, request_vote(3, (2, 1)));
    assert_eq!(
        step.because(&REFUSE_LOG),
        "B says its log ends at index 1 (term 2), but A's log ends at index 2 (term 2) and is more up to date."
    );
    let step = server.hears(B, append(3, (2, 7), &[3], 0));
    assert_eq!(
        step.because(&CONSISTENCY_CHECK),
        "A rejects B's AppendEntries. B says that the new entries must follow index 7 (term 2), but A has no such entry. A's log ends at index 2 (term 2)."
    );
    let mut by_length = start().from(disk(1, None, &[1, 1])).without(&[&TERM_BEFORE_LENGTH]).go();
    let step = by_length.hears(B, request_vote(2, (2, 1)));
    assert_eq!(
        step.because(&REFUSE_LOG),
        "B says its log ends at index 1 (term 2), but A's log ends at index 2 (term 1) and is more up to date."
    );
}

#[test]
fn a_deletion_says_the_terms_compared() {
    let handed = |entries: &[u64], off: &[_]| {
        let mut server = start().from(disk(2, None, &[1, 2, 2])).without(off).go();
        server.hears(B, append(3, (1, 1), entries, 0)).because(&TRUNCATE_CONFLICT)
    };
    assert_eq!(
        handed(&[3], &[]),
        "A deletes entries 2 to 3. The term at index 2 is 2 in A's log and 3 in B's message."
    );
    assert_eq!(
        handed(&[], &[&TRUNCATE_CONFLICT]),
        "A deletes entries 2 to 3. With the rule off, A deletes every entry after index 1, even without a conflict."
    );
}

/// A message that changes nothing is an event too, and says why.
#[test]
fn an_answer_that_does_not_count_says_why() {
    let (mut server, _) = start().leader();
    assert_eq!(
        server.hears(C, vote(1, true)).because(&LATE_ANSWER),
        "A ignores C's late reply. A is now a leader in term 1, so it no longer needs the reply."
    );
    let mut again = start().from(server.disk()).go();
    assert_eq!(
        again.hears(C, vote(1, true)).because(&LATE_ANSWER),
        "A ignores C's late reply. A is now a follower in term 1, so it no longer needs the reply."
    );
    assert_eq!(
        again.hears(C, matches(1, 1)).because(&LATE_ANSWER),
        "A ignores C's late reply. A is now a follower in term 1, so it no longer needs the reply."
    );
}

#[test]
fn an_election_says_what_the_server_knew() {
    let mut server = start().from(disk(1, None, &[1])).go();
    assert_eq!(
        server.fires(RaftTimer::Election).because(&START_ELECTION),
        "A becomes a candidate for term 2 and votes for itself. A's election timer fired, so it assumes that there is no leader. A's log ends at index 1 (term 1)."
    );
    assert_eq!(
        server.fires(RaftTimer::Election).because(&START_ELECTION),
        "A becomes a candidate for term 3 and votes for itself. A's election timer fired, so it assumes that there is no leader. A's log ends at index 1 (term 1)."
    );
}
