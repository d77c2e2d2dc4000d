//! The causal past of an event: all events that happened before it, in the sense of the happens-before relation.

use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::history::{NOBODY, Record};

/// The maximum number of steps that the search goes back. Older steps are treated as known.
pub(crate) const FOLLOWED_BACK: u64 = 8_192;

/// The causal past of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CausalPast {
    /// The steps in the causal past, latest first, excluding the step itself.
    pub steps: Vec<u64>,
}

impl CausalPast {
    /// True if `step` is in the causal past.
    pub fn has(&self, step: u64) -> bool {
        self.steps.binary_search_by(|known| step.cmp(known)).is_ok()
    }
}

/// True if a node observes this kind of event. No node observes what happens inside the network.
pub fn is_noticed(kind: EventKind) -> bool {
    !matches!(
        kind,
        EventKind::Lose
            | EventKind::Duplicate
            | EventKind::Delay
            | EventKind::Hold
            | EventKind::Release
            | EventKind::Change
            | EventKind::Cut
            | EventKind::Heal
    )
}

fn is_at_its_node(record: &Record) -> bool {
    is_noticed(record.kind) && record.node != NOBODY
}

/// The causal past of a step: every earlier event at the same node, the causes of those events, and so on. One backward
/// pass is enough: an event is included if it is a known cause, or if a later event at its node is included.
pub fn causal_past(branch: &[&[Record]], step: u64) -> CausalPast {
    let first = step.saturating_sub(FOLLOWED_BACK).max(1);
    let count = usize::try_from(step - first.min(step)).unwrap_or_default();
    let mut is_cause = vec![false; count + 1];
    let mut met = [false; 256];
    let mut steps = Vec::new();
    let mut number = branch.iter().map(|piece| piece.len() as u64).sum::<u64>();
    for record in branch.iter().rev().flat_map(|piece| piece.iter().rev()) {
        if number <= step && number >= first {
            let has_node = is_at_its_node(record);
            let is_known = (has_node && met[usize::from(record.node)])
                || usize::try_from(number - first).is_ok_and(|index| is_cause[index]);
            if is_known && number != step {
                steps.push(number);
            }
            if is_known || number == step {
                met[usize::from(record.node)] |= has_node;
                let cause = u64::from(record.cause);
                if cause >= first
                    && cause < number
                    && let Ok(index) = usize::try_from(cause - first)
                {
                    is_cause[index] = true;
                }
            }
        }
        number -= 1;
    }
    CausalPast { steps }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::parse::{parse, parse_statement};
    use crate::session::Session;
    use quorarium_engine::protocols;
    use std::collections::BTreeSet;

    /// By the definition: the least set that is closed under what stands just before.
    fn by_definition(records: &[Record], step: u64) -> BTreeSet<u64> {
        let record = |step: u64| &records[step as usize - 1];
        let mut found = BTreeSet::new();
        let mut open = vec![step];
        while let Some(step) = open.pop() {
            let mut before = vec![u64::from(record(step).cause)];
            if is_at_its_node(record(step)) {
                before.extend((1..step).rev().find(|earlier| {
                    is_at_its_node(record(*earlier)) && record(*earlier).node == record(step).node
                }));
            }
            open.extend(
                before.into_iter().filter(|earlier| *earlier > 0 && found.insert(*earlier)),
            );
        }
        found
    }

    #[test]
    fn a_past_is_what_its_definition_says() {
        for protocol in protocols::all_protocols() {
            let set_up = format!("cluster {} 4\nseed 3\nset loss 10%\n", protocol.profile().name);
            let scenario = parse(&set_up).expect("a set-up");
            let mut session = Session::open(&scenario).expect("a session");
            for (number, line) in [
                "request x=1 to A",
                "cut A-B",
                "crash C",
                "restart C",
                "branch \"b\" at 70",
                "heal",
            ]
            .into_iter()
            .enumerate()
            {
                (0..24 + number).for_each(|_| {
                    session.step();
                });
                let _ = session.perform(&parse_statement(line).expect(line));
            }
            (0..40).for_each(|_| {
                session.step();
            });
            let branch = session.records();
            let records: Vec<Record> = branch.concat();
            assert_eq!(records.len() as u64, session.last_step());
            for step in 1..=session.last_step() {
                let found = causal_past(&branch, step);
                let wanted: Vec<u64> = by_definition(&records, step).into_iter().rev().collect();
                assert_eq!(found.steps, wanted, "{} step {step}", protocol.profile().name);
                assert!((1..=step).all(|other| found.has(other) == wanted.contains(&other)));
            }
        }
    }

    #[test]
    fn a_record_stays_small() {
        assert!(size_of::<Record>() <= 24);
    }
}
