//! Slots: values by number from 1, with gaps.

use super::group_digests::GroupDigests;
use crate::protocol::cluster::Cluster;
use crate::protocol::command::{Command, Origin};
use crate::protocol::digest::Digest;
use crate::protocol::fact::Places;
use crate::protocol::inspect::Variable;
use crate::protocol::list::SharedList;
use crate::protocol::shared_map::SharedMap;
use crate::protocol::value::Value;
use crate::protocols::ballot::Ballot;
use std::any::Any;
use std::cmp::Ordering;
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

/// The number of slots in a chunk.
const CHUNK: usize = 8;

/// The number of slots that are hashed together. Fingerprints in links depend on it.
const HASHED_TOGETHER: u64 = 32;

/// Values by slot, with gaps. They are stored in copy-on-write chunks, so that copying them takes constant time, and
/// comparing them with an earlier copy touches only the chunks that changed.
#[derive(Clone, Debug)]
pub struct Slots<T> {
    /// The last chunk and its number. It is kept outside the map because nearly all changes happen in it.
    tail: Option<(u64, Chunk<T>)>,
    earlier: SharedMap<u64, Chunk<T>>,
    /// The digests of the groups before the last chunk's, once there are any.
    digests: Option<GroupDigests<Chunk<T>>>,
    /// The number of slots at the start that a Promise says nothing about. It serves only to describe the message, so it is
    /// neither compared nor hashed.
    pub(super) left_out: u64,
}

/// Consecutive slots, at least one of which has a value.
type Chunk<T> = Rc<[Option<T>; CHUNK]>;

/// The number of a slot's chunk, and its position in that chunk. Slots count from 1.
fn address(slot: u64) -> Option<(u64, usize)> {
    let index = slot.checked_sub(1)?;
    Some((index / CHUNK as u64, (index % CHUNK as u64) as usize))
}

fn values_in<T>(number: u64, chunk: &Chunk<T>) -> impl DoubleEndedIterator<Item = (u64, &T)> {
    let first = number * CHUNK as u64 + 1;
    chunk
        .iter()
        .enumerate()
        .filter_map(move |(at, value)| Some((first + at as u64, value.as_ref()?)))
}

impl<T> Slots<T> {
    fn chunk(&self, number: u64) -> Option<&Chunk<T>> {
        let (last, tail) = self.tail.as_ref()?;
        match number.cmp(last) {
            Ordering::Less => self.earlier.get(&number),
            Ordering::Equal => Some(tail),
            Ordering::Greater => None,
        }
    }

    /// The value in a slot.
    pub fn get(&self, slot: u64) -> Option<&T> {
        let (number, position) = address(slot)?;
        self.chunk(number)?[position].as_ref()
    }

    /// True if a slot has a value.
    pub fn has(&self, slot: u64) -> bool {
        self.get(slot).is_some()
    }

    /// The last slot with a value; 0 if there is none.
    pub fn last(&self) -> u64 {
        let last =
            self.tail.as_ref().and_then(|(number, tail)| values_in(*number, tail).next_back());
        last.map_or(0, |(slot, _)| slot)
    }

    /// All values with their slots, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (u64, &T)> {
        self.from(1)
    }

    /// The values from a slot on, in order.
    pub fn from(&self, slot: u64) -> impl DoubleEndedIterator<Item = (u64, &T)> {
        let first = address(slot).map_or(0, |(number, _)| number);
        let tail = self.tail.as_ref().map(|(number, tail)| (number, tail));
        let chunks = self.earlier.range(first..).chain(tail);
        chunks
            .flat_map(|(number, chunk)| values_in(*number, chunk))
            .filter(move |(at, _)| *at >= slot)
    }
}

impl<T: Clone> Slots<T> {
    /// Puts a value into a slot. There is no slot 0.
    pub fn insert(&mut self, slot: u64, value: T) {
        self.change(slot, |_| value);
    }

    /// Replaces the value in a slot with the result of `of`.
    pub fn change(&mut self, slot: u64, of: impl FnOnce(Option<T>) -> T) {
        if let Some(cell) = self.cell(slot) {
            *cell = Some(of(cell.take()));
        }
    }

    /// A mutable reference to the value in a slot.
    pub fn get_mut(&mut self, slot: u64) -> Option<&mut T> {
        self.get(slot)?;
        self.cell(slot)?.as_mut()
    }

    /// The cell that holds a slot's value, in a chunk that no copy shares. The caller must leave a value in it.
    fn cell(&mut self, slot: u64) -> Option<&mut Option<T>> {
        let (number, position) = address(slot)?;
        let empty = || Rc::new([const { None }; CHUNK]);

        if let Some((previous, chunk)) = self.tail.take_if(|(last, _)| *last < number) {
            self.earlier.insert(previous, chunk);
            if slot > HASHED_TOGETHER {
                self.digests.get_or_insert_with(GroupDigests::new);
            }
        }

        let (last, tail) = self.tail.get_or_insert_with(|| (number, empty()));
        let chunk =
            if number == *last { tail } else { self.earlier.get_or_insert_with(number, empty) };
        Some(&mut Rc::make_mut(chunk)[position])
    }
}

impl<T: PartialEq> Slots<T> {
    /// The values here that another one does not have in the same slots, in order.
    pub(crate) fn changed_since<'s>(
        &'s self,
        other: &'s Slots<T>,
    ) -> impl Iterator<Item = (u64, &'s T)> {
        self.new_since(Some(other)).into_iter()
    }

    /// The values that an earlier state did not have, or all values if there is no earlier state.
    pub(super) fn new_since<'s>(&'s self, before: Option<&Slots<T>>) -> Vec<(u64, &'s T)> {
        let Some(before) = before else { return self.iter().collect() };

        let mut new = Vec::new();
        let mut compare = |number: &u64, chunk: &'s Chunk<T>| match before.chunk(*number) {
            Some(old) if Rc::ptr_eq(old, chunk) => {}
            old => {
                for (position, value) in chunk.iter().enumerate() {
                    if let Some(value) = value
                        && old.and_then(|old| old[position].as_ref()) != Some(value)
                    {
                        new.push((number * CHUNK as u64 + position as u64 + 1, value));
                    }
                }
            }
        };

        self.earlier.visit_unshared(&before.earlier, &mut compare);
        if let Some((number, tail)) = &self.tail {
            compare(number, tail);
        }
        new
    }
}

impl<T> Default for Slots<T> {
    fn default() -> Self {
        Slots { tail: None, earlier: SharedMap::default(), digests: None, left_out: 0 }
    }
}

impl<T: PartialEq> PartialEq for Slots<T> {
    fn eq(&self, other: &Self) -> bool {
        self.tail == other.tail && self.earlier == other.earlier
    }
}

impl<T: Eq> Eq for Slots<T> {}

impl<T: Hash> Hash for Slots<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let groups = self.last().div_ceil(HASHED_TOGETHER);
        let digest = |group: u64| {
            let before = group * HASHED_TOGETHER;
            let mut values = [None; HASHED_TOGETHER as usize];
            let mut len = 0;
            for (slot, value) in
                self.from(before + 1).take_while(|(slot, _)| *slot <= before + HASHED_TOGETHER)
            {
                len = (slot - before) as usize;
                values[len - 1] = Some(value);
            }
            Digest::of(&values[..len])
        };

        let mut remembered = 0;
        if let Some(digests) = &self.digests {
            remembered = groups - 1;
            let size = (remembered, HASHED_TOGETHER / CHUNK as u64);
            digests.visit(&self.earlier, size, &digest, &mut |it| state.write_u64(it));
        }
        (remembered..groups).for_each(|group| state.write_u64(digest(group)));
        state.write_u64(groups);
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
        Value::List((1..=self.last()).map(|slot| shown(self.get(slot), cluster)).collect())
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

fn shown(value: Option<&impl Variable>, cluster: &Cluster) -> Value {
    value.map_or_else(|| Value::Word("-".to_string()), |value| value.value(cluster))
}

impl<T: Variable + Clone + PartialEq + 'static> SharedList for Slots<T> {
    fn length(&self) -> usize {
        self.last() as usize
    }
    fn item(&self, position: usize, cluster: &Cluster) -> Value {
        shown(self.get(position as u64 + 1), cluster)
    }
    fn unchanged_since(&self, earlier: &dyn Any) -> usize {
        let Some(earlier) = earlier.downcast_ref::<Self>() else { return 0 };
        let changed = self.changed_since(earlier).chain(earlier.changed_since(self));
        changed.map(|(slot, _)| slot - 1).fold(self.last().min(earlier.last()), u64::min) as usize
    }
    fn copy(&self) -> Box<dyn SharedList> {
        Box::new(self.clone())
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
    fn gaps_stay_gaps_over_any_number_of_chunks() {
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
    fn the_changes_are_those_that_a_full_comparison_finds() {
        let mut slots = Slots::default();
        let mut copies = Vec::new();
        for step in 0..600_u64 {
            // Most writes append; the others overwrite a slot, or leave or fill a gap.
            let slot = if step % 5 == 0 { Digest::of(&step) % (step + 40) } else { step };
            slots.insert(slot, Digest::of(&step) % 3);
            copies.push(slots.clone());
            for age in [1, 9, 300] {
                let before = &copies[copies.len().saturating_sub(age + 1)];
                let full = slots.iter().filter(|(slot, value)| before.get(*slot) != Some(value));
                let full: Vec<_> = full.collect();
                assert_eq!(slots.changed_since(before).collect::<Vec<_>>(), full, "step {step}");
                assert_eq!(slots == *before, full.is_empty(), "step {step}");
            }
        }
    }

    #[test]
    fn remembered_digests_are_those_of_a_fresh_hash_in_every_copy() {
        let mut copies = vec![Slots::default()];
        for step in 1..600_u64 {
            // Some writes branch off an earlier copy, and some change an early slot.
            let parent = if step % 7 == 0 { Digest::of(&step) % step } else { step - 1 };
            let mut slots = copies[parent as usize].clone();
            let slot = if step % 5 == 0 { 1 + Digest::of(&step) % step } else { step };
            slots.insert(slot, step);
            copies.push(slots);

            for copy in [&copies[step as usize], &copies[parent as usize / 2]] {
                let fresh = Slots { digests: None, ..copy.clone() };
                assert_eq!(Digest::of(copy), Digest::of(&fresh), "step {step}");
            }
        }
    }

    #[test]
    fn a_sentence_names_the_slots_that_are_filled() {
        let cluster = Cluster::of_size(3);
        let said = |values| Filled(&of(values)).value(&cluster).to_string();
        assert_eq!(said(&[(1, 10), (2, 20), (3, 30), (5, 50)]), "[slots 1 to 3 slot 5]");
        assert_eq!(said(&[]), "[]");
    }
}
