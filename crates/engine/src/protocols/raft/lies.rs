//! The changes that a Byzantine server can make to its messages. Raft tolerates none of them.

use super::log::Position;
use super::message::{Outcome, RaftMessage};
use super::node::Raft;
use super::snapshot::Piece;
use crate::protocol::Message;
use crate::protocol::command::{Command, Operation, written};
use crate::protocol::lies::{Choice, Field, Form, Liar, Lies, invented, number, truth};
use crate::translation::tr;
use RaftMessage::*;

pub(super) const LIES: Lies<Raft> = Lies { tolerated: |_| 0, menu, tell };

pub(super) const FIELDS: &[Field] = &[
    Field::new("term", Form::Number, RaftMessage::KINDS),
    Field::new("lastLogTerm", Form::Number, &["RequestVote", "PreVote"]),
    Field::new("lastLogIndex", Form::Number, &["RequestVote", "PreVote"]),
    Field::new("voteGranted", Form::Truth, &["RequestVoteReply", "PreVoteReply"]),
    Field::new("command", Form::Command, &["AppendEntries"]),
    Field::new("leaderCommit", Form::Number, &["AppendEntries"]),
    Field::new("success", Form::Truth, &["AppendEntriesReply"]),
    Field::new("matchIndex", Form::Number, &["AppendEntriesReply"]),
];

fn menu(message: &RaftMessage, _: &Liar<Raft>) -> Vec<Choice> {
    let mut menu = Vec::new();
    match message {
        RequestVote { term, last, .. } | PreVote { term, last } => {
            menu.push(Choice::new(tr!("Claim a newer log"), "lastLogTerm", term));
            menu.push(Choice::new(tr!("Claim a longer log"), "lastLogIndex", last.index + 1));
        }
        RequestVoteReply { granted, .. } | PreVoteReply { granted, .. } => {
            let label = if *granted { tr!("Deny the vote") } else { tr!("Grant the vote") };
            menu.push(Choice::new(label, "voteGranted", !granted));
        }
        AppendEntries { prev, entries, leader_commit, .. } => {
            if let Some(entry) = entries.last().filter(|it| it.command.config().is_none()) {
                let other = invented(entry.command.operation());
                let label = tr!("Send {command} instead", command = written(&other));
                menu.push(Choice::new(label, "command", other));
            }

            let index = (prev.index + entries.len() as u64).max(leader_commit + 1);
            let label = tr!("Claim that index {index} is committed", index);
            menu.push(Choice::new(label, "leaderCommit", index));
        }
        AppendEntriesReply { outcome: Outcome::Matches { match_index }, .. } => {
            menu.push(Choice::new(
                tr!("Acknowledge one more entry"),
                "matchIndex",
                match_index + 1,
            ));
            menu.push(Choice::new(tr!("Report failure"), "success", false));
        }
        AppendEntriesReply { .. } => menu.push(Choice::new(tr!("Report success"), "success", true)),
        InstallSnapshot(_) | InstallSnapshotReply { .. } | TimeoutNow { .. } => {}
    }

    // Every message has a term to lie about.
    let term = message.term() + 1;
    menu.push(Choice::new(tr!("Claim term {term}", term), "term", term));
    menu
}

fn tell(message: &mut RaftMessage, change: (&str, &str), _: &Liar<Raft>) -> Result<(), String> {
    match (change.0, message) {
        ("lastLogTerm", RequestVote { last, .. } | PreVote { last, .. }) => {
            last.term = number(change)?;
        }
        ("lastLogIndex", RequestVote { last, .. } | PreVote { last, .. }) => {
            last.index = number(change)?;
        }
        (
            "voteGranted",
            RequestVoteReply { term, request_term, granted }
            | PreVoteReply { term, request_term, granted },
        ) => {
            *granted = truth(change)?;

            // A higher term would make the candidate step down instead of counting the vote.
            *term = (*term).min(*request_term);
        }
        ("command", AppendEntries { entries, .. }) => {
            let operation: Operation = change.1.parse()?;
            if let Some(entry) = entries.last_mut() {
                entry.command = Command::new(operation, entry.command.call());
            }
        }
        ("leaderCommit", AppendEntries { leader_commit, .. }) => *leader_commit = number(change)?,
        ("matchIndex", AppendEntriesReply { outcome, .. }) => {
            *outcome = Outcome::Matches { match_index: number(change)? };
        }
        ("success", AppendEntriesReply { term, request_term, outcome, .. }) => {
            let (Outcome::Matches { match_index: index }
            | Outcome::Conflicts { prev_log_index: index, .. }) = *outcome;
            *term = *request_term;
            *outcome = match truth(change)? {
                true => Outcome::Matches { match_index: index },
                false => Outcome::Conflicts { prev_log_index: index, hint: Position::default() },
            };
        }
        (
            _,
            RequestVote { term, .. }
            | RequestVoteReply { term, .. }
            | AppendEntries { term, .. }
            | AppendEntriesReply { term, .. }
            | PreVote { term, .. }
            | PreVoteReply { term, .. }
            | InstallSnapshot(Piece { term, .. })
            | InstallSnapshotReply { term, .. }
            | TimeoutNow { term },
        ) => *term = number(change)?,
    }
    Ok(())
}
