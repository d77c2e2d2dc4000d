//! Every earlier version of every znode, so that the observer can check what a read returned.
//!
//! The check does not call `Tree::read`, so a fault in that function cannot hide itself.

use super::command::{Error, Outcome, Path, Read};
use super::tree::{Change, Tree, Znode, Zxid, parent_of};
use quorarium_engine::protocol::shared_vec::SharedVec;
use std::rc::Rc;

/// For each committed change, in order: its zxid, its path, and the znode that was there before.
#[derive(Clone, Default)]
pub struct Past(SharedVec<(Zxid, Path, Option<Rc<Znode>>)>);

impl Past {
    /// Records a change that is about to be applied to the committed tree.
    pub fn record(&mut self, zxid: Zxid, change: &Change, tree: &Tree) {
        let path = match change {
            Change::Create(node, _) => &node.path,
            Change::Set { path, .. } | Change::Delete(path) => path,
            Change::CreateSession(..) | Change::CloseSession(_) => return,
        };
        self.0.push((zxid, path.clone(), tree.get(path).cloned()));
    }

    /// The znodes with matching paths as they were at `zxid`, found by undoing the later changes to the current `nodes`.
    fn nodes_at(
        &self,
        zxid: Zxid,
        mut nodes: Vec<Rc<Znode>>,
        matches: &dyn Fn(&str) -> bool,
    ) -> Vec<Rc<Znode>> {
        let later = self.0.iter().rev().take_while(|(changed_in, ..)| *changed_in > zxid);
        for (_, path, before) in later.filter(|(_, path, _)| matches(path)) {
            nodes.retain(|it| it.path != *path);
            nodes.extend(before.clone());
        }
        nodes
    }

    /// True if a transaction later than `after`, and no later than `until`, changed the znode at `path`.
    pub(crate) fn has_change(&self, path: &str, after: Zxid, until: Zxid) -> bool {
        let mut later = self.0.iter().rev().take_while(|(zxid, ..)| *zxid > after);
        later.any(|(zxid, changed, _)| *zxid <= until && **changed == *path)
    }

    /// True if a read had the outcome that the log up to `zxid` gives.
    pub(crate) fn confirms(
        &self,
        read: Read,
        path: &str,
        outcome: &Outcome,
        zxid: Zxid,
        tree: &Tree,
    ) -> bool {
        let node = self
            .nodes_at(zxid, tree.get(path).into_iter().cloned().collect(), &|it| it == path)
            .pop();
        match (read, outcome, node) {
            (_, Outcome::Error(Error::NoNode), None) => true,
            (Read::Get, Outcome::Data(got), Some(node))
            | (Read::Exists, Outcome::Exists(got), Some(node)) => {
                (&got.data, got.version, got.mzxid) == (&node.data, node.version, node.mzxid)
            }
            (Read::Children, Outcome::Children(got), Some(_)) => {
                let is_child = |it: &str| it != "/" && parent_of(it) == path;
                let current = tree.nodes.iter().filter(|it| is_child(&it.path)).cloned().collect();
                let children = self.nodes_at(zxid, current, &is_child);
                got.len() == children.len() && children.iter().all(|it| got.contains(&it.path))
            }
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrong_data_under_a_right_zxid_is_rejected() {
        let (mut past, mut tree) = (Past::default(), Tree::default());
        let zxid = |counter| Zxid { epoch: 1, counter };
        let node = Znode { path: "/a".into(), data: "old".into(), ..Znode::default() };
        let set = Change::Set { path: "/a".into(), data: "new".into(), version: 1 };
        let mut reads = Vec::new();
        for (counter, change) in
            (1..).zip([Change::Create(Rc::new(node), 1), set, Change::Delete("/a".into())])
        {
            past.record(zxid(counter), &change, &tree);
            tree.apply(zxid(counter), &[change]);
            reads.push([Read::Get.of("/a"), Read::Children.of("/")].map(|it| tree.read(&it)));
        }
        for (read_at, [data, children]) in (1..).zip(&reads) {
            for claimed in 1..=3 {
                let confirms =
                    |read, path, outcome| past.confirms(read, path, outcome, zxid(claimed), &tree);
                assert_eq!(confirms(Read::Get, "/a", data), read_at == claimed);
                assert_eq!(
                    confirms(Read::Children, "/", children),
                    (read_at == 3) == (claimed == 3)
                );
            }
        }
    }
}
