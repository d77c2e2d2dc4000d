//! The changes that a Byzantine node can make to its messages. Paxos tolerates none of them.

use super::inspect::vote;
use super::message::{PaxosMessage, Vote};
use super::node::Paxos;
use crate::protocol::command::{Command, Operation, in_sentence};
use crate::protocol::lies::{Choice, Field, Form, Liar, Lies, invented, number};
use crate::translation::tr;
use PaxosMessage::*;

pub(super) const LIES: Lies<Paxos> = Lies { tolerated: |_| 0, menu, tell };

pub(super) const FIELDS: &[Field] = &[
    Field::new("round", Form::Number, &["Prepare", "Accept", "Accepted"]),
    Field::new("accepted", Form::Proposal, &["Promise"]),
    Field::new("value", Form::Value, &["Accept", "Accepted"]),
    Field::new("type", Form::Word("Promise"), &["Nack"]),
];

fn menu(message: &PaxosMessage, _: &Liar<Paxos>) -> Vec<Choice> {
    let other_value = |vote: Option<&Vote>| {
        invented(vote.map_or(&Operation::Word(String::new()), |it| it.value.operation()))
    };
    let round = message.n().round + 1;
    let next_round = Choice::new(tr!("Claim round {round}", round), "round", round);

    match message {
        Prepare { .. } => vec![next_round],
        Promise { accepted, .. } => {
            let value = other_value(accepted.as_ref());
            let label = tr!("Claim to have accepted {value}", value = in_sentence(&value));
            let hide = Choice::new(tr!("Hide the accepted value"), "accepted", "none");
            let hide = accepted.is_some().then_some(hide);
            hide.into_iter().chain([Choice::new(label, "accepted", value)]).collect()
        }
        Accept { proposal } | Accepted { proposal } => {
            let value = other_value(Some(proposal));
            let label = tr!("Send {command} instead", command = in_sentence(&value));
            vec![Choice::new(label, "value", value), next_round]
        }
        Nack { .. } => vec![Choice::new(tr!("Promise anyway"), "type", "Promise")],
    }
}

/// Reads a value as `propose` does, so that `x=1` is the same value in both statements.
fn value(text: &str) -> Result<Command, String> {
    if text.contains(char::is_whitespace) || text.is_empty() {
        return text.parse().map(|operation| Command::new(operation, None));
    }
    Ok(Command::new(Operation::Word(text.to_string()), None))
}

fn tell(
    message: &mut PaxosMessage,
    change: (&str, &str),
    liar: &Liar<Paxos>,
) -> Result<(), String> {
    let text = change.1;

    match (change, &mut *message) {
        (("value", _), Accept { proposal } | Accepted { proposal }) => {
            proposal.value = value(text)?
        }
        (_, Accept { proposal } | Accepted { proposal }) => proposal.n.round = number(change)?,
        (_, Prepare { n }) => n.round = number(change)?,
        (_, Promise { accepted, .. }) if let Ok(claim) = vote(liar.witness.cluster(), text) => {
            *accepted = claim;
        }
        // The proposer adopts the value with the highest number, so a value without a number gets
        // the proposer's own.
        (_, Promise { n, accepted }) => *accepted = Some(Vote { n: *n, value: value(text)? }),
        ((_, "Promise"), Nack { n, .. }) => *message = Promise { n: *n, accepted: None },
        ((_, kind), Nack { .. }) => {
            return Err(format!("a Nack can only become a Promise, not \"{kind}\""));
        }
    }
    Ok(())
}
