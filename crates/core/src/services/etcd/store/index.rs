//! The two ways to hold the live keys of a store.

use super::KeyValue;
use quorarium_engine::protocol::shared_map::SharedMap;
use std::rc::Rc;

/// The current version of each key that is not deleted.
pub trait KeyIndex: Clone + Default {
    /// The current version of a key.
    fn find(&self, key: &str) -> Option<&Rc<KeyValue>>;
    /// The keys from `first` on, in order.
    fn starting_at(&self, first: &str) -> impl Iterator<Item = &Rc<KeyValue>>;
    /// Replaces the current version of a key, and returns the old one.
    fn replace(&mut self, key: &str, new: Option<Rc<KeyValue>>) -> Option<Rc<KeyValue>>;
}

/// A sorted list, which is simple to read. Its first change after a copy takes linear time.
impl KeyIndex for Rc<Vec<Rc<KeyValue>>> {
    fn find(&self, key: &str) -> Option<&Rc<KeyValue>> {
        self.starting_at(key).next().filter(|found| *found.key == *key)
    }

    fn starting_at(&self, first: &str) -> impl Iterator<Item = &Rc<KeyValue>> {
        self[self.partition_point(|known| *known.key < *first)..].iter()
    }

    fn replace(&mut self, key: &str, new: Option<Rc<KeyValue>>) -> Option<Rc<KeyValue>> {
        let first = self.partition_point(|known| *known.key < *key);
        let end = first + usize::from(self.find(key).is_some());
        Rc::make_mut(self).splice(first..end, new).next()
    }
}

/// A tree, whose copies in checkpoints share all keys that have not changed.
#[derive(Clone, Default)]
pub struct KeyTree {
    keys: SharedMap<Rc<str>, Rc<KeyValue>>,
    /// The number of keys that refer to a lease.
    pub(super) leased: usize,
}

impl KeyIndex for KeyTree {
    fn find(&self, key: &str) -> Option<&Rc<KeyValue>> {
        self.keys.get(key)
    }

    fn starting_at(&self, first: &str) -> impl Iterator<Item = &Rc<KeyValue>> {
        self.keys.range(Rc::from(first)..).map(|(_, version)| version)
    }

    fn replace(&mut self, key: &str, new: Option<Rc<KeyValue>>) -> Option<Rc<KeyValue>> {
        let leased =
            |it: &Option<Rc<KeyValue>>| usize::from(it.as_ref().is_some_and(|it| it.lease > 0));
        self.leased += leased(&new);
        let old = match new {
            Some(new) => self.keys.insert(new.key.clone(), new),
            None => self.keys.remove(key),
        };
        self.leased -= leased(&old);
        old
    }
}
