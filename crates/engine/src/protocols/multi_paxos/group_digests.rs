//! Remembers the digests of a long log's groups of slots. A page takes a fingerprint in every frame,
//! and would otherwise hash every slot each time.

use crate::protocol::shared_map::SharedMap;
use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

/// The digests of the last copy of a log that was hashed. All copies share it, because they differ
/// in few chunks.
pub(super) struct GroupDigests<C>(Rc<RefCell<Hashed<C>>>);

struct Hashed<C> {
    chunks: SharedMap<u64, C>,
    digests: Vec<u64>,
}

impl<C: Clone> GroupDigests<C> {
    pub fn new() -> Self {
        let hashed = Hashed { chunks: SharedMap::default(), digests: Vec::new() };
        GroupDigests(Rc::new(RefCell::new(hashed)))
    }

    /// Visits the digests of the first `groups` groups, each of which consists of `per_group` of
    /// these chunks. `compute` is called only for the groups that are new or may have changed.
    pub fn visit(
        &self,
        chunks: &SharedMap<u64, C>,
        (groups, per_group): (u64, u64),
        compute: &dyn Fn(u64) -> u64,
        see: &mut dyn FnMut(u64),
    ) {
        let hashed = &mut *self.0.borrow_mut();
        hashed.digests.truncate(groups as usize);

        let mut changed = Vec::new();
        chunks.visit_unshared(&hashed.chunks, &mut |number, _| changed.push(number / per_group));
        hashed.chunks.visit_unshared(chunks, &mut |number, _| changed.push(number / per_group));
        changed.dedup();
        for group in changed {
            if let Some(digest) = hashed.digests.get_mut(group as usize) {
                *digest = compute(group);
            }
        }

        hashed.digests.extend((hashed.digests.len() as u64..groups).map(compute));
        hashed.chunks = chunks.clone();
        hashed.digests.iter().copied().for_each(see);
    }
}

impl<C> Clone for GroupDigests<C> {
    fn clone(&self) -> Self {
        GroupDigests(Rc::clone(&self.0))
    }
}

impl<C> fmt::Debug for GroupDigests<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("GroupDigests")
    }
}
