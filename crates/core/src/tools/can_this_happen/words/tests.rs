//! Words as students type them, and the questions that they find.

use super::list::{List, Offer};
use super::{Reading, read};
use crate::session::opening::open::open_scenario;
use crate::tools::can_this_happen::question::Question;
use crate::tools::can_this_happen::topics::Topics;

const RAFT: &str = "cluster raft S1 S2 S3
given S1 log=[1:x=1 2:y=1 3:z=1] role=leader
given S2 log=[1:x=1 1:w=1]
given S3 log=[1:x=1]
";
const LETTERS: &str = "cluster raft 3\n";
const PAXOS: &str = "cluster paxos 3\ngiven A1 accepted=1.P1:X\ngiven A2 accepted=2.P2:Y\n";
const MULTI_PAXOS: &str =
    "cluster multi-paxos 3\ngiven A log=[1.A:x=1 1.A:y=1]\ngiven B log=[1.A:x=1]\n";
const ZAB: &str = "cluster zab 3\ngiven A history=[1.1:x=1 1.2:y=1]\ngiven B history=[1.1:x=1]\n";
const COMMIT: &str = "cluster two-phase-commit 3\n";
const PBFT: &str = "cluster pbft 4\n";

fn topics(scenario: &str) -> Topics {
    Topics::of(open_scenario(scenario).unwrap().session.world())
}

/// Each line has some words, and after `=>` the name of their question, or after `=?` the names of the first offers.
fn check(scenario: &str, cases: &str) {
    let topics = topics(scenario);
    let id = |it: &Question| it.id(&topics);
    let mut wrong = Vec::new();
    for case in cases.lines().map(str::trim) {
        let (words, expected) = case.rsplit_once(" =").unwrap();
        let found = match read(words, &topics) {
            Reading::Exact(question) => format!("> {}", id(&question)),
            Reading::Unclear(doubt) => {
                let count = expected.split(' ').count() - 1;
                doubt
                    .offers
                    .iter()
                    .take(count)
                    .fold("?".into(), |all, it| format!("{all} {}", id(it)))
            }
        };
        wrong.extend((found != expected).then(|| format!("{case}, but found {found}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_next_election_is_told_from_a_later_one() {
    check(
        RAFT,
        "Can S2 win the next election? => next-leader:S2
        can server 2 be elected next => next-leader:S2
        could s3 be the next leader => next-leader:S3
        Is it possible for S2 to become leader in the next term? => next-leader:S2
        can S2 ever be the next leader => next-leader:S2
        can 2 win the nxet electoin => next-leader:S2
        Can S3 ever become leader? => ever-leader:S3
        can s3 eventualy becom the leadr => ever-leader:S3
        Can S3 lead at some point? => ever-leader:S3
        Who can be the next leader? => next-leader
        which servers could win the next election => next-leader
        Which nodes can eventually be elected? => ever-leader
        Can a leader be elected? => next-leader-any
        Can S2 become leader? =? next-leader:S2 ever-leader:S2
        S2 is leader =? next-leader:S2 ever-leader:S2
        can S3 get enough votes =? next-leader:S3 ever-leader:S3
        who can become leader =? next-leader ever-leader
        can the leader step down => step-down:S1
        Can S1 lose its leadership? => step-down:S1",
    );
}

#[test]
fn a_node_called_a_is_told_from_the_article() {
    check(
        LETTERS,
        "can a win the next election => next-leader:A
        Can A ever be a leader? => ever-leader:A
        can node a be elected next => next-leader:A
        can a leader be elected => next-leader-any
        A committed entry is lost => be-lost-committed
        can a vote for b => vote-for:B:A
        can b vote for a => vote-for:A:B
        can b get a vote from c => vote-for:B:C
        can server 2 win the next election =? next-leader",
    );
    check(RAFT, "can a be elected next =?");
}

#[test]
fn the_order_of_the_words_says_who_votes() {
    check(
        RAFT,
        "Can S3 vote for S2? => vote-for:S2:S3
        can server 2 vote for server 3 => vote-for:S3:S2
        can S2 get S3's vote => vote-for:S2:S3
        Could S2 receive a vote from S3? => vote-for:S2:S3
        can S3 grant its vote to S2 => vote-for:S2:S3
        who can vote for S2 => vote-for:S2
        would S3 vote for S2 =? vote-for:S2:S3
        can S3 ever vote for S2 =? vote-for:S2:S3",
    );
}

#[test]
fn two_leaders_in_a_term_are_told_from_two_at_once() {
    check(
        RAFT,
        "two leaders in the same term => leaders-in-one-term
        Can there be more than one leader in a single term? => leaders-in-one-term
        can 2 servers win the same election => leaders-in-one-term
        two leaders at the same time in the same term => leaders-in-one-term
        Can there be two leaders at once? => leaders-at-once
        can raft have 2 leaders simultaneously => leaders-at-once
        can two candidates both win in one term => leaders-in-one-term
        two leaders =? leaders-in-one-term leaders-at-once
        split brain =? leaders-in-one-term leaders-at-once
        Can S1 and S2 both be leader at the same time? =? leaders-at-once
        can there be a split vote => split-vote",
    );
    check(ZAB, "two leaders in one epoch => leaders-in-one-term");
    check(MULTI_PAXOS, "two leaders in the same term =? leaders-at-once");
}

#[test]
fn an_entry_is_found_by_its_index_term_owner_or_command() {
    check(
        RAFT,
        "Can entry 3 be overwritten? => be-overwritten:3:3
        can the entry at index 3 get overwriten => be-overwritten:3:3
        could the third entry be lost => be-lost:3:3
        can S1's last entry be rolled back => be-overwritten:3:3
        can S1 lose entry 3 => be-lost:3:3
        can the term 3 entry be lost => be-lost:3:3
        can z=1 be committed => be-committed:3:3
        can entry 2 (term 1) be committed => be-committed:2:1
        can S2’s entry 2 be overwritten => be-overwritten:2:1
        can entry 2 on server 1 be overwritten => be-overwritten:2:2
        can entry 2 be overwritten =? be-overwritten:2:2 be-overwritten:2:1
        can entries 1 and 3 be lost =? be-lost:1:1 be-lost:3:3
        can S2 overwrite entry 3 =? be-overwritten:3:3
        Which entries are safe to apply? => safe-to-apply
        which entries can be lost => be-lost
        which entries are committed =? safe-to-apply
        is entry 3 safe =? be-lost:3:3
        a committed entry is lost => be-lost-committed
        Can a commited write be overwritten? => be-lost-committed
        can an uncommitted entry be lost =?
        can a new write be committed => be-committed-new
        can two servers apply different commands at the same index => apply-different
        Can Log Matching be violated? => be-violated:Log Matching
        can any invariant break => be-violated",
    );
    check(
        MULTI_PAXOS,
        "can slot 2 be lost => be-overwritten:2:y=1\ncan y=1 be chosen => be-committed:2:y=1",
    );
    check(
        ZAB,
        "can transaction 1.2 be lost => be-lost:2:1.2\ncan zxid 1.2 be committed => be-committed:2:1.2
        can txn (1, 2) be lost => be-lost:2:1.2",
    );
}

#[test]
fn values_are_found_in_any_case() {
    check(
        PAXOS,
        "could x be chosen => be-chosen:X
        Can the value \"Y\" still be decided? => be-chosen:Y
        can a new value be chosen => be-chosen:tea
        Which values can be chosen? => be-chosen
        two values are chosen => be-chosen-two
        can the chosen value change => be-chosen-two
        can a proposer adopt another value => adopt-value
        can X and Y both be chosen =? be-chosen-two
        split brain =? be-chosen-two
        which value is chosen =? be-chosen
        can another value be chosen => be-chosen
        could a value other than x end up chosen? =? be-chosen
        can X be accepted =? be-chosen:X",
    );
}

#[test]
fn a_negation_or_a_further_condition_is_never_dropped() {
    check(
        RAFT,
        "Is it guaranteed that S2 wins the next election? =? next-leader:S2
        must S2 be the next leader =? next-leader:S2
        S3 can never be the next leader =? next-leader:S3
        can't S3 win the next election =? next-leader:S3
        will entry 3 be committed =?
        is entry 3 committed =?
        who cannot win the next election =? next-leader
        can S2 lose the next election =?
        can S2 be the next leader in term 7 =? next-leader:S2
        could S2 become leader with S3's vote =? next-leader:S2
        can a stale leader be elected =?
        can S2 be rejected next =?
        can S2 win the next election if S1 crashes =? next-leader:S2~S1
        If the leader fails, who can be elected next? =? next-leader~S1
        can S2 win the next election without S3's vote =? next-leader:S2~S3
        can a write be committed when S2 and S3 are down =? be-committed-new~S2~S3
        can entry 3 be overwritten after S1 crashes =? be-lost:3:3~S1",
    );
}

#[test]
fn a_note_says_what_was_not_understood() {
    for (scenario, words, says) in [
        (RAFT, "can S9 win the next election", "“S9”. The nodes are S1, S2 and S3."),
        (RAFT, "can entry 9 be lost", "No log has entry 9."),
        (RAFT, "is entry 1 committed", "only if it cannot be lost"),
        (RAFT, "must S2 win the next election", "only what can happen"),
        (RAFT, "can S2 become leader", "may still win a later one"),
        (RAFT, "how does the weather look", "No question has these words"),
        (PAXOS, "can Z be chosen", "No node has proposed or accepted “Z”."),
    ] {
        let note = List::filtered(words, &topics(scenario)).note;
        assert!(note.contains(says), "{words}: {note}");
    }
}

#[test]
fn every_sentence_and_every_name_finds_its_own_question() {
    let mut wrong = Vec::new();
    for scenario in [RAFT, LETTERS, PAXOS, MULTI_PAXOS, ZAB, COMMIT, PBFT, "cluster register 3\n"] {
        let topics = topics(scenario);
        for question in Question::all(&topics) {
            assert_eq!(Question::named(&question.id(&topics), &topics), Some(question.clone()));
            let (sentence, expected) = (question.sentence(&topics), Reading::Exact(question));
            wrong.extend((read(&sentence, &topics) != expected).then_some(sentence));
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

#[test]
fn odd_text_is_no_question() {
    let topics = topics(RAFT);
    for text in
        ["", "?", "'s", "a", "down", "without", "ünï's çödé ←", "99999999999999999999999th entry"]
    {
        std::assert_matches!(read(text, &topics), Reading::Unclear(_), "{text}");
        assert!(!List::filtered(text, &topics).offers.is_empty(), "{text}");
    }
}

/// The rows of the list, with brackets around what differs, and a minus before what is left out.
fn rows(scenario: &str, words: &str) -> Vec<String> {
    let piece = |(text, differs): &(String, bool)| match differs {
        true => format!("[{}]", text.trim()),
        false => text.trim().to_string(),
    };
    let row = |offer: &Offer| {
        let left_out = offer.left_out.iter().map(|it| format!("-{it}"));
        offer.pieces.iter().map(piece).chain(left_out).collect::<Vec<_>>().join(" ")
    };
    List::filtered(words, &topics(scenario)).offers.iter().map(row).collect()
}

#[test]
fn typed_words_narrow_the_list() {
    for (scenario, words, only) in [
        (COMMIT, "blo", "Can a participant be blocked?"),
        (COMMIT, "could participants block?", "Can a participant be blocked?"),
        (PBFT, "can c be the leader", "Can C become primary?"),
        (LETTERS, "uncommitted", "Can an uncommitted entry be overwritten?"),
        (
            RAFT,
            "can an uncommitted entry be overwritten?",
            "Can an uncommitted entry be overwritten?",
        ),
        (
            PAXOS,
            "can an acceptor accept two different values",
            "Can an acceptor accept two different values?",
        ),
    ] {
        assert_eq!(rows(scenario, words), [only]);
    }
    assert_eq!(rows(COMMIT, "abort").len(), 3);
}

#[test]
fn a_similar_question_shows_how_it_differs() {
    for (scenario, words, row) in [
        (ZAB, "can an uncommitted entry be lost", "Can a [committed] entry be lost? -uncommitted"),
        (RAFT, "can S2 become leader", "Can S2 [ever] become leader?"),
        (
            RAFT,
            "can S2 win the next election despite the delay",
            "Can S2 win the next election? -despite the delay",
        ),
        (COMMIT, "can a participant never be blocked", "Can a participant be blocked? -never"),
        (
            COMMIT,
            "can it abort before a yes vote",
            "Can the [transaction] abort [after] a yes vote? -before",
        ),
    ] {
        let found = rows(scenario, words);
        assert!(found.iter().any(|it| it == row), "{words}: {found:?}");
    }
}
