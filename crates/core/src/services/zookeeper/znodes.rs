//! The znodes of a tree by path, with summaries that stay up to date as the znodes change.

use super::command::Path;
use super::tree::{Znode, Zxid, parent_of};
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::shared_map::SharedMap;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A set of znodes. Copying and hashing it take constant time.
#[derive(Clone, Default)]
pub struct Znodes {
    by_path: SharedMap<Path, Rc<Znode>>,
    /// The sum of the digests of all znodes.
    digest: u64,
    last_change: Option<Zxid>,
}

impl Hash for Znodes {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.digest);
    }
}

fn last_change_of(node: &Rc<Znode>) -> Zxid {
    node.mzxid.max(node.pzxid)
}

impl Znodes {
    pub fn get(&self, path: &str) -> Option<&Rc<Znode>> {
        self.by_path.get(path)
    }

    /// All znodes, sorted by path.
    pub fn iter(&self) -> impl Iterator<Item = &Rc<Znode>> {
        self.by_path.iter().map(|(_, node)| node)
    }

    /// The children of a znode, sorted by path.
    pub fn children(&self, path: &str) -> impl Iterator<Item = &Rc<Znode>> {
        let prefix: Path = format!("{}/", path.trim_end_matches('/')).into();
        let after = self.by_path.range(prefix.clone()..).map(|(_, node)| node);
        let descendants = after.take_while(move |node| node.path.starts_with(&*prefix));
        descendants.filter(move |node| &*node.path != "/" && parent_of(&node.path) == path)
    }

    /// The last transaction that set the data or changed the children of any of the znodes.
    pub fn last_change(&self) -> Option<Zxid> {
        self.last_change
    }

    /// Adds, replaces or removes the znode at a path.
    pub fn set(&mut self, path: &Path, new: Option<Rc<Znode>>) {
        let old = match &new {
            Some(node) => self.by_path.insert(path.clone(), node.clone()),
            None => self.by_path.remove(path),
        };
        let digest = |node: &Option<Rc<Znode>>| node.as_ref().map_or(0, Digest::of);
        self.digest = self.digest.wrapping_add(digest(&new)).wrapping_sub(digest(&old));
        let (before, now) = (old.as_ref().map(last_change_of), new.as_ref().map(last_change_of));
        self.last_change = match before == self.last_change && now < before {
            true => self.iter().map(last_change_of).max(),
            false => self.last_change.max(now),
        };
    }
}
