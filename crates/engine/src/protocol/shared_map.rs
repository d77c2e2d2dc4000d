//! An ordered map that is cheap to copy.

use std::borrow::Borrow;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;

/// The most entries of a leaf, and the most children of a branch.
const FANOUT: usize = 16;

/// A B-tree whose copies share their nodes.
///
/// A copy takes constant time, and a change copies only the nodes on the path to its key. This keeps checkpoints and disk
/// writes independent of the size of the map. Nodes are not merged after a removal, so the depth follows the largest size
/// that the map has had.
pub struct SharedMap<K, V> {
    root: Option<Arc<Node<K, V>>>,
    len: usize,
}

/// A node, which is never empty.
#[derive(Clone)]
enum Node<K, V> {
    Leaf(Vec<(K, V)>),
    /// Each child comes with a lower bound of its keys.
    Branch(Vec<Child<K, V>>),
}

type Child<K, V> = (K, Arc<Node<K, V>>);

fn search<K: Borrow<Q>, Q: Ord + ?Sized, T>(items: &[(K, T)], key: &Q) -> Result<usize, usize> {
    items.binary_search_by(|(known, _)| known.borrow().cmp(key))
}

/// The position of the child that a key belongs to.
fn child_for<K: Borrow<Q>, Q: Ord + ?Sized, T>(children: &[(K, T)], key: &Q) -> usize {
    children[1..].partition_point(|(bound, _)| bound.borrow() <= key)
}

/// Inserts an item into a node's list. If the list is full, returns its upper part, which becomes a new node.
/// `is_last` says that no node of the same height follows.
fn insert_or_split<T>(
    items: &mut Vec<T>,
    position: usize,
    item: T,
    is_last: bool,
) -> Option<Vec<T>> {
    // Keys that arrive in order fill their nodes completely.
    if is_last && position == FANOUT {
        return Some(vec![item]);
    }
    items.insert(position, item);
    (items.len() > FANOUT).then(|| items.split_off(FANOUT / 2))
}

impl<K: Ord + Clone, V: Clone> Node<K, V> {
    fn into_child(self) -> Child<K, V> {
        let bound = match &self {
            Node::Leaf(entries) => entries[0].0.clone(),
            Node::Branch(children) => children[0].0.clone(),
        };
        (bound, Arc::new(self))
    }

    /// Returns the replaced value, and the new sibling if the node had to be split.
    fn insert(&mut self, key: K, value: V, is_last: bool) -> (Option<V>, Option<Self>) {
        match self {
            Node::Leaf(entries) => match search(entries, &key) {
                Ok(position) => (Some(std::mem::replace(&mut entries[position].1, value)), None),
                Err(position) => (
                    None,
                    insert_or_split(entries, position, (key, value), is_last).map(Node::Leaf),
                ),
            },
            Node::Branch(children) => {
                let position = child_for(children, &key);
                if key < children[position].0 {
                    children[position].0 = key.clone();
                }
                let is_last_child = is_last && position + 1 == children.len();
                let (old, sibling) =
                    Arc::make_mut(&mut children[position].1).insert(key, value, is_last_child);
                let upper = sibling.and_then(|it| {
                    insert_or_split(children, position + 1, it.into_child(), is_last)
                });
                (old, upper.map(Node::Branch))
            }
        }
    }

    /// Returns the removed value, and true if the node is now empty.
    fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> (Option<V>, bool)
    where
        K: Borrow<Q>,
    {
        match self {
            Node::Leaf(entries) => {
                let old = search(entries, key).ok().map(|position| entries.remove(position).1);
                (old, entries.is_empty())
            }
            Node::Branch(children) => {
                let position = child_for(children, key);
                let (old, is_empty) = Arc::make_mut(&mut children[position].1).remove(key);
                if is_empty {
                    children.remove(position);
                }
                (old, children.is_empty())
            }
        }
    }

    /// The first entry whose key is not skipped, and the entries after it in its leaf. The skipped keys must be the lowest
    /// ones.
    fn first(&self, skips: &dyn Fn(&K) -> bool) -> Option<Run<'_, K, V>> {
        match self {
            Node::Leaf(entries) => {
                entries[entries.partition_point(|(key, _)| skips(key))..].split_first()
            }
            Node::Branch(children) => {
                let start = children[1..].partition_point(|(bound, _)| skips(bound));
                children[start..].iter().find_map(|(_, child)| child.first(skips))
            }
        }
    }

    /// The last entry whose key is taken. The taken keys must be the lowest ones.
    fn last(&self, takes: &dyn Fn(&K) -> bool) -> Option<&(K, V)> {
        match self {
            Node::Leaf(entries) => entries[..entries.partition_point(|(key, _)| takes(key))].last(),
            Node::Branch(children) => {
                let end = children.partition_point(|(bound, _)| takes(bound));
                children[..end].iter().rev().find_map(|(_, child)| child.last(takes))
            }
        }
    }

    fn height(&self) -> usize {
        match self {
            Node::Leaf(_) => 0,
            Node::Branch(children) => 1 + children[0].1.height(),
        }
    }

    /// Visits the entries of this node, except those under a descendant that it shares with the other node.
    fn visit_unshared<'m>(&'m self, other: Option<&Self>, see: &mut dyn FnMut(&'m K, &'m V)) {
        match (self, other) {
            (_, Some(other)) if std::ptr::eq(self, other) => {}
            (Node::Leaf(entries), _) => entries.iter().for_each(|(key, value)| see(key, value)),
            (Node::Branch(children), Some(whole @ Node::Branch(theirs))) => {
                // A tree grows at its root, so the root of an earlier copy may be one level further down.
                let has_grown = self.height() > whole.height();
                for (bound, child) in children {
                    let twin = if has_grown { whole } else { &theirs[child_for(theirs, bound)].1 };
                    child.visit_unshared(Some(twin), see);
                }
            }
            (Node::Branch(children), _) => {
                children.iter().for_each(|(_, child)| child.visit_unshared(other, see));
            }
        }
    }
}

impl<K: Ord + Clone, V: Clone> SharedMap<K, V> {
    /// The number of entries.
    pub fn len(&self) -> usize {
        self.len
    }

    /// True if it has no entries.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let mut node = self.root.as_deref()?;
        loop {
            match node {
                Node::Leaf(entries) => return Some(&entries[search(entries, key).ok()?].1),
                Node::Branch(children) => node = &children[child_for(children, key)].1,
            }
        }
    }

    /// A mutable reference to the value of a key, which is inserted first if the map lacks it.
    pub fn get_or_insert_with(&mut self, key: K, value: impl FnOnce() -> V) -> &mut V {
        if !self.contains_key(&key) {
            self.insert(key.clone(), value());
        }
        let Some(mut node) = self.root.as_mut() else { unreachable!("the map has this key") };
        loop {
            match Arc::make_mut(node) {
                Node::Leaf(entries) => {
                    let (Ok(position) | Err(position)) = search(entries, &key);
                    return &mut entries[position].1;
                }
                Node::Branch(children) => {
                    let position = child_for(children, &key);
                    node = &mut children[position].1;
                }
            }
        }
    }

    /// True if it has a key.
    pub fn contains_key(&self, key: &K) -> bool {
        self.get(key).is_some()
    }

    /// Sets the value of a key, and returns the previous value.
    #[inline(never)]
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let root = self.root.get_or_insert_with(|| Arc::new(Node::Leaf(Vec::with_capacity(1))));
        let (old, sibling) = Arc::make_mut(root).insert(key, value, true);
        if let Some(sibling) = sibling {
            let children = vec![Node::clone(root).into_child(), sibling.into_child()];
            *root = Arc::new(Node::Branch(children));
        }
        self.len += usize::from(old.is_none());
        old
    }

    /// Removes a key, and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let (old, is_empty) = Arc::make_mut(self.root.as_mut()?).remove(key);
        if is_empty {
            self.root = None;
        }
        self.len -= usize::from(old.is_some());
        old
    }

    /// All entries, in the order of their keys.
    pub fn iter(&self) -> Entries<'_, K, V> {
        self.range(..)
    }

    /// The entries whose keys are in a range, in order.
    #[inline(never)]
    pub fn range<R: RangeBounds<K>>(&self, keys: R) -> Entries<'_, K, V> {
        let ends = self.root.as_deref().and_then(|root| {
            let first = root.first(&|key| !(keys.start_bound(), Bound::Unbounded).contains(key))?;
            let last = root.last(&|key| (Bound::Unbounded, keys.end_bound()).contains(key))?;
            (first.0.0 <= last.0).then_some((root, first, last))
        });
        Entries(ends)
    }

    /// Visits, in order, the entries that may differ from those of another map. These are the entries of the nodes that
    /// the two maps do not share, so there are only a few if one map is a recent copy of the other.
    pub(crate) fn visit_unshared<'m>(&'m self, other: &Self, see: &mut dyn FnMut(&'m K, &'m V)) {
        if let Some(root) = &self.root {
            root.visit_unshared(other.root.as_deref(), see);
        }
    }
}

/// An iterator over consecutive entries of a map.
pub struct Entries<'m, K, V>(Option<Remaining<'m, K, V>>);

/// The root, and the first and the last of the remaining entries.
type Remaining<'m, K, V> = (&'m Node<K, V>, Run<'m, K, V>, &'m (K, V));

/// An entry, and those that follow it in its leaf.
type Run<'m, K, V> = (&'m (K, V), &'m [(K, V)]);

impl<'m, K: Ord + Clone, V: Clone> Iterator for Entries<'m, K, V> {
    type Item = (&'m K, &'m V);

    #[inline(never)]
    fn next(&mut self) -> Option<Self::Item> {
        let (root, (first, rest), last) = self.0.take()?;
        if !std::ptr::eq(first, last) {
            let next = rest.split_first().or_else(|| root.first(&|key| *key <= first.0));
            self.0 = next.map(|next| (root, next, last));
        }
        Some((&first.0, &first.1))
    }
}

impl<K: Ord + Clone, V: Clone> DoubleEndedIterator for Entries<'_, K, V> {
    #[inline(never)]
    fn next_back(&mut self) -> Option<Self::Item> {
        let (root, first, last) = self.0.take()?;
        if !std::ptr::eq(first.0, last) {
            self.0 = root.last(&|key| *key < last.0).map(|previous| (root, first, previous));
        }
        Some((&last.0, &last.1))
    }
}

impl<K, V> Clone for SharedMap<K, V> {
    fn clone(&self) -> Self {
        SharedMap { root: self.root.clone(), len: self.len }
    }
}

impl<K, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        SharedMap { root: None, len: 0 }
    }
}

impl<K: Ord + Clone, V: Clone + PartialEq> PartialEq for SharedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        let mut is_equal = self.len == other.len;
        if is_equal {
            self.visit_unshared(other, &mut |key, value| is_equal &= other.get(key) == Some(value));
        }
        is_equal
    }
}

impl<K: Ord + Clone, V: Clone + Eq> Eq for SharedMap<K, V> {}

/// It is hashed like a sorted list of pairs, whatever the shape of the tree.
impl<K: Ord + Clone + Hash, V: Clone + Hash> Hash for SharedMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len);
        self.visit_unshared(&SharedMap::default(), &mut |key, value| (key, value).hash(state));
    }
}

impl<K: Ord + Clone + fmt::Debug, V: Clone + fmt::Debug> fmt::Debug for SharedMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

// proptest runs natively only.
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::protocol::digest::Digest;
    use litemap::LiteMap;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    type Map = SharedMap<u16, u8>;

    fn unshared(map: &Map, other: &Map) -> Vec<(u16, u8)> {
        let mut seen = Vec::new();
        map.visit_unshared(other, &mut |key, value| seen.push((*key, *value)));
        seen
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(48))]
        #[test]
        fn a_map_and_its_copies_behave_like_the_standard_map(
            changes in proptest::collection::vec((0u8..8, 0u16..900, 1u16..40), 0..70),
        ) {
            let (mut map, mut model) = (Map::default(), BTreeMap::new());
            let mut copies = Vec::new();
            for (kind, first, count) in changes {
                copies.push((map.clone(), model.clone()));
                for key in first..first + count {
                    match kind {
                        0 | 1 => prop_assert_eq!(map.remove(&key), model.remove(&key)),
                        2 => {
                            *map.get_or_insert_with(key, || 0) += 1;
                            *model.entry(key).or_insert(0) += 1;
                        }
                        _ => prop_assert_eq!(map.insert(key, kind), model.insert(key, kind)),
                    }
                }
                let keys = first / 2..first + count;
                prop_assert!(map.range(first..).eq(model.range(first..)));
                prop_assert!(map.range(keys.clone()).rev().eq(model.range(keys).rev()));
                prop_assert_eq!(map.get(&(first / 3)), model.get(&(first / 3)));
            }
            for (copy, earlier) in &copies {
                prop_assert!(copy.iter().eq(earlier.iter()) && copy.len() == earlier.len());
                prop_assert_eq!(map == *copy, model == *earlier);
                let differs = |(key, value): &(u16, u8)| earlier.get(key) != Some(value);
                let all = model.iter().map(|(key, value)| (*key, *value));
                prop_assert!(unshared(&map, copy).into_iter().filter(differs).eq(all.filter(differs)));
            }
            let list: LiteMap<u16, u8> = model.into_iter().collect();
            prop_assert_eq!(Digest::of(&map), Digest::of(&list));
        }
    }

    #[test]
    fn a_change_leaves_all_but_two_leaves_shared() {
        let mut map = Map::default();
        for key in (3_000..6_000)
            .chain((0..3_000).rev())
            .chain((0..3_000).map(|it| 6_000 + it * 7 % 3_000))
        {
            let before = map.clone();
            map.insert(key, 1);
            assert!(unshared(&map, &before).len() <= 2 * FANOUT, "after key {key}");
        }
    }
}
