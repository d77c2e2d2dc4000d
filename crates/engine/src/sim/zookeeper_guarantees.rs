//! Ordered writes and local reads: the guarantees of a protocol in which any node may serve a read from its own replica.
//!
//! Source: Hunt, Konar, Junqueira and Reed, "ZooKeeper: Wait-free coordination for Internet-scale systems" (USENIX ATC
//! 2010), §2.3, whose two guarantees are "linearizable writes" and "FIFO client order"; for a client that goes from
//! server to server the second one means the ZooKeeper Programmer's Guide's "Single System Image": a client never sees
//! an older view than it has seen before. Both are checked on the clients' record and the committed sequence.

use super::linearize::CallRecord;
use crate::protocol::cluster::ClientId;
use crate::protocol::command::{CallId, Command, Operation, Reply};
use crate::state_machine::key_value::{KeyValue, written_key};
use litemap::LiteMap;

/// Writes look like writes to a single copy.
pub const LINEARIZABLE_WRITES: &str = "Linearizable Writes";

/// No client ever sees an older view than it has seen before.
pub(crate) const SINGLE_SYSTEM_IMAGE: &str = "Single System Image";

/// The two properties, each with its check. An error is a sentence that describes the first violation.
type Check = fn(&Committed, &[CallRecord]) -> Result<(), String>;
const CHECKS: [(&str, Check); 2] = [
    (LINEARIZABLE_WRITES, Committed::orders_writes),
    (SINGLE_SYSTEM_IMAGE, Committed::never_goes_back),
];

/// Whether the named property holds, or `None` if this module does not define it.
pub fn holds<'c>(
    property: &str,
    calls: &[CallRecord],
    committed: impl Iterator<Item = &'c Command>,
) -> Option<bool> {
    let (_, check) = CHECKS.iter().find(|(name, _)| *name == property)?;
    Some(check(&Committed::new(committed), calls).is_ok())
}

/// The first of the two properties that is violated, and what was observed.
pub fn broken<'c>(
    calls: &[CallRecord],
    committed: impl Iterator<Item = &'c Command>,
) -> Option<(&'static str, String)> {
    let committed = Committed::new(committed);
    CHECKS.iter().find_map(|(name, check)| Some((*name, check(&committed, calls).err()?)))
}

/// The highest position that any reply had shown, as a function of time. Both the events and the positions increase.
#[derive(Default)]
struct Frontier(Vec<(u64, usize)>);

impl Frontier {
    /// The highest position in a reply before this event, or 0.
    fn before(&self, event: u64) -> usize {
        let earlier = &self.0[..self.0.partition_point(|(heard, _)| *heard < event)];
        earlier.last().map_or(0, |(_, position)| *position)
    }

    fn add(&mut self, event: u64, position: usize) {
        if self.before(event + 1) < position {
            let start = self.0.partition_point(|(heard, _)| *heard < event);
            self.0.drain(start..self.0.partition_point(|(_, shown)| *shown <= position));
            self.0.insert(start, (event, position));
        }
    }
}

/// The committed sequence: positions count from 1, and position 0 is before all of it.
struct Committed {
    /// The first position of each call. A retried call may appear twice, but the second occurrence has no effect.
    positions: LiteMap<CallId, usize>,
    /// The written values, each as the position from which it applies, the key, and the value.
    values: Vec<(usize, String, String)>,
}

impl Committed {
    fn new<'c>(commands: impl Iterator<Item = &'c Command>) -> Self {
        let mut committed = Committed { positions: LiteMap::new(), values: Vec::new() };
        let mut machine = KeyValue::default();
        for (command, position) in commands.zip(1..) {
            if let Some(call) = command.call() {
                committed.positions.entry(call).or_insert(position);
            }
            machine.apply(command, true);
            if let Some(key) = written_key(command.operation())
                && let Some(value) = machine.pairs().get(key)
            {
                committed.values.push((position, key.to_string(), value.clone()));
            }
        }
        committed
    }

    fn position_of(&self, record: &CallRecord) -> Option<usize> {
        self.positions.get(&CallId { client: record.client, sequence: record.sequence }).copied()
    }

    /// The first position from `least` on at which a key has this value.
    fn first_position(&self, key: &str, value: Option<&str>, least: usize) -> Option<usize> {
        let (mut since, mut present) = (0, None);
        let earlier =
            &self.values[..self.values.partition_point(|(position, ..)| *position <= least)];
        let start =
            earlier.iter().rposition(|(_, written, _)| written == key).unwrap_or(earlier.len());
        for (position, _, next) in
            self.values[start..].iter().filter(|(_, written, _)| written == key)
        {
            if present == value && *position > least {
                break;
            }
            (since, present) = (*position, Some(&**next));
        }
        (present == value).then_some(since.max(least))
    }

    /// Checks that every acknowledged write is in the sequence, and precedes every write that was sent after its
    /// acknowledgment.
    fn orders_writes(&self, calls: &[CallRecord]) -> Result<(), String> {
        let writes = calls.iter().filter(|record| written_key(&record.operation).is_some());
        let writes: Vec<_> = writes.map(|record| (record, self.position_of(record))).collect();
        let answered = |(record, position): &(&CallRecord, Option<usize>)| {
            Some((record.answered.as_ref()?.0, (*position)?))
        };
        let mut acknowledged = Frontier::default();
        writes.iter().filter_map(answered).for_each(|(event, at)| acknowledged.add(event, at));
        for (later, position) in &writes {
            let is_overtaken = position.is_some_and(|at| at < acknowledged.before(later.invoked));
            for earlier in writes.iter().take_while(|_| is_overtaken) {
                let Some((event, before)) = answered(earlier) else { continue };
                if event < later.invoked && position.is_some_and(|position| position < before) {
                    return Err(format!(
                        "{}'s {} was acknowledged at event {event}, but is not ordered before {}'s {}, which was sent at event {}",
                        earlier.0.client,
                        earlier.0.operation,
                        later.client,
                        later.operation,
                        later.invoked
                    ));
                }
            }
            if let (None, Some((event, _))) = (position, &later.answered) {
                let CallRecord { client, operation, .. } = later;
                return Err(format!(
                    "{client}'s {operation} was acknowledged at event {event}, but was never committed"
                ));
            }
        }
        Ok(())
    }

    /// Checks that each client's replies can be explained by non-decreasing positions in the sequence. The smallest
    /// position that explains a reply leaves the most room for the next one, so no other needs to be tried. If a client
    /// gave up on one call and sent another, the two may take effect in either order.
    fn never_goes_back(&self, calls: &[CallRecord]) -> Result<(), String> {
        let mut views: LiteMap<ClientId, Frontier> = LiteMap::new();
        for record in calls {
            let CallRecord { client, operation, invoked, .. } = record;
            let Some((event, reply)) = &record.answered else { continue };
            let view = views.entry(*client).or_default();
            let seen = view.before(*invoked);
            let position = match (operation, reply) {
                (Operation::Get { key }, Reply::Value(value)) => {
                    self.first_position(key, value.as_deref(), seen).ok_or_else(|| {
                        format!(
                            "{client}'s {operation} returned {} at event {event}, but {client} had already seen the state after commit {seen}, \
                             and {key} never has that value from then on",
                            value.as_deref().unwrap_or("none")
                        )
                    })?
                }
                _ => self.position_of(record).map_or(seen, |position| position.max(seen)),
            };
            view.add(*event, position);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::digest::Digest;

    #[test]
    fn the_frontier_agrees_with_a_scan_of_all_replies() {
        for seed in 0..200 {
            let (mut frontier, mut replies) = (Frontier::default(), Vec::new());
            for random in (0..12).map(|reply| Digest::of(&(seed, reply))) {
                let (event, position) = (random % 10, (random / 10 % 10) as usize);
                frontier.add(event, position);
                replies.push((event, position));
                for now in 0..=10 {
                    let shown = replies.iter().filter(|(heard, _)| *heard < now).map(|it| it.1);
                    assert_eq!(frontier.before(now), shown.max().unwrap_or(0), "{replies:?}");
                }
            }
        }
    }

    /// A call in a few words: client, number, command, sent at, answered at, and the reply (a value, `-` for none, `ok`
    /// for done).
    fn call(text: &str) -> CallRecord {
        let words: Vec<&str> = text.split(' ').collect();
        let number = |position: usize| words[position].parse::<u64>().expect(text);
        let heard = |word: &str| match word {
            "ok" => Reply::Done,
            "-" => Reply::Value(None),
            value => Reply::Value(Some(value.to_string())),
        };
        let answered = words.get(5).map(|word| (number(4), heard(word)));
        let operation = words[2].replace('_', " ").parse().expect(text);
        let client = ClientId(number(0) as u16);
        CallRecord { client, sequence: number(1), operation, invoked: number(3), answered }
    }

    fn broken_by(committed: &[&str], calls: &[&str]) -> Option<(&'static str, String)> {
        let calls: Vec<CallRecord> = calls.iter().map(|text| call(text)).collect();
        let commands = committed.iter().map(|text| {
            let CallRecord { client, sequence, operation, .. } = call(text);
            Command::new(operation, Some(CallId { client, sequence }))
        });
        let commands: Vec<Command> = commands.collect();
        for (name, _) in CHECKS {
            let first = broken(&calls, commands.iter()).filter(|(broken, _)| *broken == name);
            let this = holds(name, &calls, commands.iter());
            assert!(first.is_none() || this == Some(false));
        }
        broken(&calls, commands.iter())
    }

    fn finds(name: &str, because: &str, committed: &[&str], calls: &[&str]) {
        assert_eq!(broken_by(committed, calls), Some((leak(name), because.to_string())));
    }

    fn leak(name: &str) -> &'static str {
        CHECKS.iter().find(|(known, _)| *known == name).map(|(known, _)| *known).expect(name)
    }

    const X1: &str = "1 1 x=1 0";
    const X2: &str = "1 2 x=2 0";

    #[test]
    fn a_read_may_show_the_past_which_is_not_linearizable() {
        let calls = ["1 1 x=1 1 2 ok", "1 2 x=2 3 4 ok", "2 1 get_x 5 6 1"];
        assert_eq!(broken_by(&[X1, X2], &calls), None);
        let calls: Vec<CallRecord> = calls.iter().map(|text| call(text)).collect();
        let verdict = super::super::linearize::check(&calls, 1_000);
        std::assert_matches!(verdict, super::super::linearize::Verdict::Broken { .. });
    }

    #[test]
    fn no_client_sees_the_past_of_what_it_has_seen() {
        let because = "c2's get x returned 1 at event 4, but c2 had already seen the state after commit 2, and x never has that \
                       value from then on";
        let reads = ["2 1 get_x 1 2 2", "2 2 get_x 3 4 1"];
        finds(SINGLE_SYSTEM_IMAGE, because, &[X1, X2], &reads);
        assert_eq!(broken_by(&[X1, X2], &["2 1 get_x 1 2 2", "3 1 get_x 3 4 1"]), None);
        assert_eq!(broken_by(&[X1, X2], &["2 1 get_x 1 2 -", "2 2 get_x 3 4 2"]), None);
    }

    #[test]
    fn a_client_sees_its_own_writes() {
        let because = "c1's get x returned none at event 4, but c1 had already seen the state after commit 1, and x never has that \
                       value from then on";
        finds(SINGLE_SYSTEM_IMAGE, because, &[X1], &["1 1 x=1 1 2 ok", "1 2 get_x 3 4 -"]);
        assert_eq!(broken_by(&[X1], &["1 1 x=1 1 2 ok", "2 1 get_x 3 4 -"]), None);
    }

    #[test]
    fn a_view_is_of_all_keys_at_once() {
        let y = "1 3 y=1 0";
        let reads = ["2 1 get_y 1 2 1", "2 2 get_x 3 4 1"];
        assert_eq!(
            broken_by(&[X1, X2, y], &reads).map(|(name, _)| name),
            Some(SINGLE_SYSTEM_IMAGE)
        );
        assert_eq!(broken_by(&[X1, y, X2], &reads), None);
    }

    #[test]
    fn what_was_never_written_is_seen_by_nobody() {
        let broken = broken_by(&[X1], &["2 1 get_x 1 2 9"]);
        assert_eq!(broken.map(|(name, _)| name), Some(SINGLE_SYSTEM_IMAGE));
    }

    #[test]
    fn calls_that_a_client_did_not_wait_for_come_in_any_order() {
        let reads = ["2 1 get_x 1 9 1", "2 2 get_x 2 4 2"];
        assert_eq!(broken_by(&[X1, X2], &reads), None);
        let later = ["2 1 get_x 1 9 1", "2 2 get_x 2 4 2", "2 3 get_x 5 6 1"];
        assert_eq!(broken_by(&[X1, X2], &later).map(|(name, _)| name), Some(SINGLE_SYSTEM_IMAGE));
    }

    #[test]
    fn an_answered_write_is_committed() {
        let because = "c1's x=1 was acknowledged at event 2, but was never committed";
        finds(LINEARIZABLE_WRITES, because, &[], &["1 1 x=1 1 2 ok"]);
        assert_eq!(broken_by(&[], &["1 1 x=1 1"]), None);
    }

    #[test]
    fn writes_are_committed_in_the_order_in_which_they_were_answered_and_asked() {
        let (a, b) = ("1 1 x=1 0", "2 1 y=2 0");
        let one_after_the_other = ["1 1 x=1 1 2 ok", "2 1 y=2 3 4 ok"];
        assert_eq!(broken_by(&[a, b], &one_after_the_other), None);
        let because = "c1's x=1 was acknowledged at event 2, but is not ordered before c2's y=2, which was sent at event 3";
        finds(LINEARIZABLE_WRITES, because, &[b, a], &one_after_the_other);
        assert_eq!(broken_by(&[b, a], &["1 1 x=1 1 3 ok", "2 1 y=2 2 4 ok"]), None, "at once");
        let unanswered = ["1 1 x=1 1 2 ok", "2 1 y=2 3"];
        assert!(broken_by(&[b, a], &unanswered).is_some(), "asked after it, though never answered");
    }

    #[test]
    fn of_a_retried_write_the_first_place_counts() {
        let (a, b) = ("1 1 x=1 0", "2 1 x=2 0");
        let calls = ["1 1 x=1 1 2 ok", "2 1 x=2 3 4 ok", "2 2 get_x 5 6 2"];
        assert_eq!(broken_by(&[a, b, a], &calls), None);
        let undone = ["1 1 x=1 1 2 ok", "2 1 x=2 3 4 ok", "2 2 get_x 5 6 1"];
        assert!(broken_by(&[a, b, a], &undone).is_some(), "the second place changes nothing");
    }
}
