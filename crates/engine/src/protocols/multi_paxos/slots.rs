//! Slots: values by number from 1, with gaps.

use crate::protocol::cluster::Cluster;
use crate::protocol::command::{Command, Origin};
use crate::protocol::digest::Digest;
use crate::protocol::fact::Places;
use crate::protocol::inspect::Variable;
use crate::protocol::value::Value;
use crate::protocols::ballot::Ballot;
use std::cell::Cell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A command and its origin, which is the leader that first proposed it. Equality ignores the origin, which serves only to
/// compare delivery orders.
#[derive(Clone, Debug)]
pub struct Decree {
    /// The command.
    pub command: Command,
    /// The ballot and the slot in which a leader first proposed it.
    pub origin: Origin,
}

impl Decree {
    /// A command that is proposed for the first time.
    pub fn new(command: Command, ballot: Ballot, slot: u64) -> Self {
        Decree { command, origin: Origin { epoch: rank(ballot), counter: slot } }
    }

    /// True if it was first proposed under this ballot.
    pub fn is_of(&self, ballot: Option<Ballot>) -> bool {
        ballot.is_some_and(|ballot| self.origin.epoch == rank(ballot))
    }
}

/// Maps a ballot to a number with the same ordering.
fn rank(ballot: Ballot) -> u64 {
    ballot.round << 8 | u64::from(ballot.node.0)
}

impl PartialEq for Decree {
    fn eq(&self, other: &Self) -> bool {
        self.command == other.command
    }
}

impl Eq for Decree {}

impl Hash for Decree {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.command.hash(state);
    }
}

/// An acceptor's vote in a slot: PMMC calls it a pvalue.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The ballot under which it was accepted.
    pub ballot: Ballot,
    /// The value.
    pub decree: Decree,
}

/// `x=1`, as scenarios write it.
impl Variable for Decree {
    fn value(&self, cluster: &Cluster) -> Value {
        self.command.value(cluster)
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// `1.A:x=1`, as scenarios write it.
impl Variable for Vote {
    fn value(&self, cluster: &Cluster) -> Value {
        let ballot = self.ballot.shown(cluster);
        Value::from_text(&format!("{ballot}:{}", self.decree.command))
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// The number of slots on a shelf.
const SHELF: usize = 32;

/// Values by slot, with gaps. They are stored in copy-on-write chunks called shelves, so that copying, comparing with an
/// earlier state and hashing only touch the shelves that changed.
#[derive(Clone, Debug)]
pub struct Slots<T> {
    shelves: Rc<Vec<Rc<Shelf<T>>>>,
}

/// Consecutive slots. The last of its values is never a gap, so that equal shelves hold equal lists.
#[derive(Clone, Debug)]
struct Shelf<T> {
    values: Vec<Option<T>>,
    /// The cached digest of the values.
    digest: Cell<Option<u64>>,
}

impl<T> Default for Shelf<T> {
    fn default() -> Self {
        Shelf { values: Vec::new(), digest: Cell::new(None) }
    }
}

/// The address of a slot: the shelf, and the position on it. Slots count from 1.
fn address(slot: u64) -> Option<(usize, usize)> {
    let index = usize::try_from(slot.checked_sub(1)?).ok()?;
    Some((index / SHELF, index % SHELF))
}

/// The slot at a position of a shelf.
fn slot_at(shelf: usize, index: usize) -> u64 {
    (shelf * SHELF + index) as u64 + 1
}

impl<T: Clone> Slots<T> {
    /// The value in a slot.
    pub fn get(&self, slot: u64) -> Option<&T> {
        let (shelf, index) = address(slot)?;
        self.shelves.get(shelf)?.values.get(index)?.as_ref()
    }

    /// True if a slot has a value.
    pub fn has(&self, slot: u64) -> bool {
        self.get(slot).is_some()
    }

    /// The last slot with a value; 0 if there is none.
    pub fn last(&self) -> u64 {
        let last = self.shelves.iter().enumerate().next_back();
        last.map_or(0, |(shelf, it)| slot_at(shelf, 0) + it.values.len() as u64 - 1)
    }

    /// Puts a value into a slot. There is no slot 0.
    pub fn insert(&mut self, slot: u64, value: T) {
        self.change(slot, |_| value);
    }

    /// Replaces the value in a slot with the result of `of`.
    pub fn change(&mut self, slot: u64, of: impl FnOnce(Option<T>) -> T) {
        let Some((shelf, index)) = address(slot) else { return };
        let shelves = Rc::make_mut(&mut self.shelves);
        if shelves.len() <= shelf {
            shelves.resize_with(shelf + 1, Rc::default);
        }
        let shelf = Rc::make_mut(&mut shelves[shelf]);
        if shelf.values.len() <= index {
            shelf.values.resize_with(index + 1, || None);
        }
        let value = of(shelf.values[index].take());
        shelf.values[index] = Some(value);
        shelf.digest.set(None);
    }

    /// A mutable reference to the value in a slot.
    pub fn get_mut(&mut self, slot: u64) -> Option<&mut T> {
        let (shelf, index) = address(slot).filter(|_| self.has(slot))?;
        let shelf = Rc::make_mut(&mut Rc::make_mut(&mut self.shelves)[shelf]);
        shelf.digest.set(None);
        shelf.values[index].as_mut()
    }

    /// All values with their slots, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (u64, &T)> {
        self.from(1)
    }

    /// The values from a slot on, in order.
    pub fn from(&self, slot: u64) -> impl DoubleEndedIterator<Item = (u64, &T)> {
        let first = address(slot).map_or(0, |(shelf, _)| shelf);
        let shelves = self.shelves.iter().enumerate().skip(first);
        let all = shelves.flat_map(|(shelf, it)| on_shelf(shelf, it));
        all.filter(move |(at, _)| *at >= slot)
    }
}

impl<T: Clone + PartialEq> Slots<T> {
    /// The values that an earlier state did not have, or all values if there is no earlier state.
    pub(super) fn new_since<'s>(&'s self, before: Option<&'s Slots<T>>) -> Vec<(u64, &'s T)> {
        before.map_or_else(|| self.iter().collect(), |before| self.changed_since(before).collect())
    }

    /// The values here that another one does not have in the same slots, in order.
    pub fn changed_since<'s>(&'s self, other: &'s Slots<T>) -> impl Iterator<Item = (u64, &'s T)> {
        let is_shared = |shelf: usize, it: &Rc<Shelf<T>>| {
            other.shelves.get(shelf).is_some_and(|there| Rc::ptr_eq(there, it))
        };
        let shelves: &[Rc<Shelf<T>>] = match Rc::ptr_eq(&self.shelves, &other.shelves) {
            true => &[],
            false => &self.shelves,
        };
        let touched = shelves.iter().enumerate().filter(move |(shelf, it)| !is_shared(*shelf, it));
        let all = touched.flat_map(|(shelf, it)| on_shelf(shelf, it));
        all.filter(|(slot, value)| other.get(*slot) != Some(*value))
    }
}

fn on_shelf<T>(shelf: usize, it: &Shelf<T>) -> impl DoubleEndedIterator<Item = (u64, &T)> {
    let values = it.values.iter().enumerate();
    values.filter_map(move |(index, value)| Some((slot_at(shelf, index), value.as_ref()?)))
}

impl<T> Default for Slots<T> {
    fn default() -> Self {
        Slots { shelves: Rc::default() }
    }
}

impl<T: PartialEq> PartialEq for Shelf<T> {
    fn eq(&self, other: &Self) -> bool {
        self.values == other.values
    }
}

impl<T: PartialEq> PartialEq for Slots<T> {
    fn eq(&self, other: &Self) -> bool {
        let same = |(a, b): (&Rc<Shelf<T>>, &Rc<Shelf<T>>)| Rc::ptr_eq(a, b) || a == b;
        let (mine, theirs) = (&self.shelves, &other.shelves);
        Rc::ptr_eq(mine, theirs)
            || (mine.len() == theirs.len() && mine.iter().zip(theirs.iter()).all(same))
    }
}

impl<T: Eq> Eq for Slots<T> {}

impl<T: Hash> Hash for Slots<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        for shelf in self.shelves.iter() {
            let digest = shelf.digest.get().unwrap_or_else(|| Digest::of(&shelf.values));
            shelf.digest.set(Some(digest));
            state.write_u64(digest);
        }
        state.write_usize(self.shelves.len());
    }
}

impl<T: Clone> FromIterator<(u64, T)> for Slots<T> {
    fn from_iter<I: IntoIterator<Item = (u64, T)>>(values: I) -> Self {
        let mut slots = Slots::default();
        values.into_iter().for_each(|(slot, value)| slots.insert(slot, value));
        slots
    }
}

/// Slot by slot; a gap is `-`.
impl<T: Variable + Clone + Hash> Variable for Slots<T> {
    fn value(&self, cluster: &Cluster) -> Value {
        let shown = |slot| match self.get(slot) {
            Some(value) => value.value(cluster),
            None => Value::Word("-".to_string()),
        };
        Value::List((1..=self.last()).map(shown).collect())
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// The slots that have values, as a sentence names them: "slots 1 to 3 and slot 5".
pub struct Filled<'a, T>(pub &'a Slots<T>);

impl<T: Clone + Hash> Variable for Filled<'_, T> {
    fn value(&self, cluster: &Cluster) -> Value {
        let mut runs: Vec<Places> = Vec::new();
        for (slot, _) in self.0.iter() {
            match runs.last_mut() {
                Some(Places(_, _, last)) if *last + 1 == slot => *last = slot,
                _ => runs.push(Places("slot", slot, slot)),
            }
        }
        Value::List(runs.iter().map(|run| run.value(cluster)).collect())
    }
    fn digest(&self) -> u64 {
        Digest::of(self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(values: &[(u64, u32)]) -> Slots<u32> {
        values.iter().copied().collect()
    }

    fn all(slots: &Slots<u32>) -> Vec<(u64, u32)> {
        slots.iter().map(|(slot, value)| (slot, *value)).collect()
    }

    #[test]
    fn gaps_stay_gaps_over_any_number_of_shelves() {
        let values = [(1, 10), (32, 20), (33, 30), (100, 40)];
        let slots = of(&values);
        assert_eq!(all(&slots), values);
        assert_eq!((slots.last(), of(&[]).last()), (100, 0));
        assert_eq!(
            (slots.get(33), slots.get(34), slots.get(0), slots.get(999)),
            (Some(&30), None, None, None)
        );
        let from: Vec<u64> = slots.from(33).map(|(slot, _)| slot).collect();
        assert_eq!(from, [33, 100]);
        assert_eq!(slots.from(0).count(), 4);
        let mut none = slots.clone();
        none.insert(0, 1);
        assert_eq!(none, slots);
    }

    #[test]
    fn equal_slots_are_equal_and_hash_alike_however_they_came_about() {
        let forward = of(&[(1, 10), (40, 20), (70, 30)]);
        let mut backward = of(&[(70, 31), (40, 20), (1, 10)]);
        assert_ne!(forward, backward);
        assert_ne!(Digest::of(&forward), Digest::of(&backward));
        backward.insert(70, 30);
        assert_eq!(forward, backward);
        assert_eq!(Digest::of(&forward), Digest::of(&backward));
        assert_ne!(Digest::of(&of(&[(1, 10)])), Digest::of(&of(&[(2, 10)])));
    }

    #[test]
    fn what_changed_is_found_and_copies_keep_what_they_had() {
        let before = of(&[(1, 10), (40, 20)]);
        let mut after = before.clone();
        after.insert(40, 21);
        after.insert(41, 22);
        assert_eq!(after.changed_since(&before).collect::<Vec<_>>(), [(40, &21), (41, &22)]);
        assert_eq!(after.changed_since(&Slots::default()).count(), 3);
        assert_eq!(before.get(40), Some(&20));
    }
    #[test]
    fn a_sentence_names_the_slots_that_are_filled() {
        let cluster = Cluster::of_size(3);
        let said = |values| Filled(&of(values)).value(&cluster).to_string();
        assert_eq!(said(&[(1, 10), (2, 20), (3, 30), (5, 50)]), "[slots 1 to 3 slot 5]");
        assert_eq!(said(&[]), "[]");
    }
}
