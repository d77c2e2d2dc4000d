//! Turns typed calls into the checker's records, which number events instead of measuring time.

use super::document::Document;
use super::operation::{Access, Verb};
use super::row::Call;
use crate::session::past::client_history::{ClientHistory, INITIAL};
use quorarium_engine::protocol::cluster::ClientId;
use quorarium_engine::protocol::command::{Operation, Reply};
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::sim::linearize::CallRecord;
use quorarium_engine::translation::tr;

/// How to read a call that begins exactly where another client's call on the same key ends.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Ties {
    Sequential,
    Concurrent,
}

fn is_tie(first: &Call, second: &Call) -> bool {
    first.end == Some(second.start)
        && first.client != second.client
        && first.notation == second.notation
        && first.access.key() == second.access.key()
}

/// Two of these calls, of which the second begins exactly where the first ends.
pub(super) fn tie(document: &Document, among: &[usize]) -> Option<(usize, usize)> {
    let mut pairs =
        among.iter().flat_map(|first| among.iter().map(move |second| (*first, *second)));
    pairs.find(|(first, second)| is_tie(&document.calls[*first], &document.calls[*second]))
}

/// The history, whose calls have the same positions as in the document.
pub(super) fn history(document: &Document, ties: Ties) -> ClientHistory {
    let times: Vec<u64> =
        document.requests().flat_map(|it| [Some(it.start), it.end]).flatten().collect();
    // Each time has an event for its replies, and a later one for its requests. The initial values take event 0.
    let reply_event = |time: u64| 1 + 2 * times.iter().filter(|it| **it < time).count() as u64;
    let clients = clients(document);

    let record = |(sequence, call): (u64, &Call)| {
        let (operation, reply) = exchange(call);
        let Some(number) = clients.iter().position(|it| *it == call.client) else {
            return CallRecord {
                client: INITIAL,
                sequence,
                operation,
                invoked: 0,
                answered: Some((0, reply)),
            };
        };

        let overlaps = ties == Ties::Concurrent && document.requests().any(|it| is_tie(it, call));
        let invoked = reply_event(call.start) + u64::from(!overlaps);
        let answered = call.end.map(|end| (reply_event(end), reply));
        CallRecord { client: ClientId(number as u16 + 1), sequence, operation, invoked, answered }
    };
    let records = (1..).zip(&document.calls).map(record).collect();

    let names = [tr!("initially")].into_iter().chain(clients).map(str::to_string).collect();
    let words = document.calls.iter().map(|it| words(&it.access)).collect();
    ClientHistory::typed(records, names, words)
}

/// The clients from top to bottom, so that the picture's lanes match the text.
fn clients(document: &Document) -> Vec<&str> {
    let mut calls: Vec<&Call> = document.requests().collect();
    sort_by_number(&mut calls, |call| call.line.into());

    let mut names = Vec::new();
    for call in calls {
        if !names.contains(&call.client.as_str()) {
            names.push(call.client.as_str());
        }
    }
    names
}

fn exchange(call: &Call) -> (Operation, Reply) {
    let key = call.access.key().to_string();
    match call.access.content().map(str::to_string) {
        Some(value) if call.access.verb != Verb::Read => {
            (Operation::Put { key, value }, Reply::Done)
        }
        value => (Operation::Get { key }, Reply::Value(value)),
    }
}

/// The request and the result of a call that the simulator's clients do not have.
fn words(access: &Access) -> Option<(String, Option<String>)> {
    let (key, value) = (access.key(), access.content()?);
    match &access.verb {
        Verb::Read | Verb::Write => None,
        Verb::Append => Some((format!("append({key}, {value})"), None)),
        Verb::Swap { expected, succeeded } => {
            let request = format!("cas({key}, {}, {value})", expected.as_deref().unwrap_or("none"));
            Some((request, succeeded.map(|it| if it { "ok" } else { "fail" }.to_string())))
        }
    }
}
