//! Finds the lines of the learner's code that explain a step or a message.

use quorarium_core::catalog::own_node::Ran;
use quorarium_core::session::Session;
use quorarium_engine::translation::tr;

/// The first and the last line of the part of a step that is most worth reading.
///
/// A handler often only dispatches to a function for each kind of input, which in turn calls small helpers. The decision is made
/// in that middle function, so its lines are chosen unless the handler calls `node` itself.
pub fn focus(ran: &Ran) -> Option<(u32, u32)> {
    if let Some(line) = ran.fault {
        return Some((line, line));
    }
    let stacks = || ran.calls.iter().map(|call| &call.lines).filter(|lines| !lines.is_empty());
    let Some(last) = stacks().next_back() else { return ran.handler };
    let lines: Vec<u32> = match stacks().any(|lines| lines.len() == 1) {
        true => stacks().filter_map(|lines| lines.last().copied()).collect(),
        false => {
            let dispatched = stacks().filter(|lines| lines.last() == last.last());
            dispatched.map(|lines| lines[lines.len() - 2]).collect()
        }
    };
    Some((*lines.iter().min()?, *lines.iter().max()?))
}

/// The first and the last line of the top-level function that contains a line, judging by the indentation.
pub fn function_around(source: &str, line: u32) -> Option<(u32, u32)> {
    let outer = || {
        (1..)
            .zip(source.lines())
            .filter(|(_, text)| text.starts_with(|it: char| !it.is_whitespace()))
    };
    let (first, opening) = outer().take_while(|(number, _)| *number <= line).last()?;
    let (last, closing) = outer().find(|(number, _)| *number > line)?;
    (opening.ends_with('{') && closing.starts_with('}')).then_some((first, last))
}

/// Every line that was on the stack when `node` was called, in order.
pub fn called(ran: &Ran) -> Vec<u32> {
    let mut lines = Vec::new();
    for line in ran.calls.iter().flat_map(|call| &call.lines) {
        if let Err(at) = lines.binary_search(line) {
            lines.insert(at, *line);
        }
    }
    lines
}

/// "Line 54" or "Lines 54–57".
pub fn label((first, last): (u32, u32)) -> String {
    if first == last {
        tr!("Line {first}", first)
    } else {
        tr!("Lines {first}–{last}", first, last)
    }
}

/// What ran in a step.
pub fn ran_in(session: &Session, step: u64) -> Ran {
    let told = (step > 0).then(|| session.tell(step, step).pop()).flatten();
    told.map(|line| Ran::of(&line.event.citations)).unwrap_or_default()
}

/// The call that sent a message.
pub struct Sender {
    pub step: u64,
    pub kind: &'static str,
    /// The line of `node.send`, followed by the lines that led to it.
    pub lines: Vec<u32>,
}

/// Finds the call that sent a message in flight. A client's messages have none.
pub fn sender(session: &Session, number: u64) -> Option<Sender> {
    let world = session.world();
    let packet = world.in_flight().iter().find(|packet| packet.number == number)?;
    let (to, kind) = (world.cluster().name(packet.to.node()?), packet.body.kind());
    packet.from.node()?;
    let mut calls = ran_in(session, packet.made_in).calls;
    calls.retain(|call| call.sent.as_ref().is_some_and(|sent| (&*sent.0, &*sent.1) == (to, kind)));
    // One step can send several messages of a kind to a node, and they are numbered in that order.
    let later = world.in_flight().iter().filter(|other| {
        let is_alike = (other.made_in, other.to) == (packet.made_in, packet.to);
        is_alike && other.body.kind() == kind && other.number > number
    });
    let call = calls.iter().rev().nth(later.count()).or(calls.first())?;
    Some(Sender { step: packet.made_in, kind, lines: call.lines.clone() })
}
