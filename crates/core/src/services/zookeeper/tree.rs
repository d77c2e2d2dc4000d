//! The replicated state machine of ZooKeeper: znodes and sessions. It has no access to clocks or connections.
//!
//! The leader [computes](Tree::transaction_for) what a request changes, and every server
//! [applies](Tree::apply) those changes unconditionally.

use super::command::{Error, Op, Outcome, Path, Read, Request, brief};
use super::znodes::Znodes;
use crate::services::contract::table;
use quorarium_engine::protocol::cluster::ClientId;
use quorarium_engine::protocol::command::Origin;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use std::fmt;
use std::rc::Rc;

/// The number of a transaction.
pub type Zxid = Origin;

/// A session, by its client and that client's number for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    pub client: ClientId,
    pub number: u64,
}

/// A node of the tree.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Znode {
    pub path: Path,
    pub data: Rc<str>,
    /// The number of times that its data was set.
    pub version: u64,
    /// The number of children that were ever created under it.
    pub creates: u64,
    /// The transactions that created it, set its data last, and changed its children last.
    pub czxid: Zxid,
    pub mzxid: Zxid,
    pub pzxid: Zxid,
    /// The session that owns it, if it is ephemeral.
    pub owner: Option<Session>,
}

impl Znode {
    /// The znode's metadata, which is everything except its path and its data.
    pub fn stat(&self) -> Value {
        let owner = self.owner.map_or("none".to_string(), |it| it.client.to_string());
        let fields: [(&str, &dyn fmt::Display); 6] = [
            ("version", &self.version),
            ("creates", &self.creates),
            ("czxid", &self.czxid),
            ("mzxid", &self.mzxid),
            ("pzxid", &self.pzxid),
            ("owner", &owner),
        ];
        table(
            &mut fields
                .iter()
                .map(|(name, it)| (name.to_string(), Value::from_text(&it.to_string()))),
        )
    }
}

/// One change in a transaction. It is self-contained, because it includes the final names and versions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// Creates a znode, and gives the parent's new count of creates.
    Create(Rc<Znode>, u64),
    Set {
        path: Path,
        data: Rc<str>,
        version: u64,
    },
    Delete(Path),
    CreateSession(Session, Micros),
    CloseSession(Session),
}

/// A request with its session, and the client's number for it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Packet {
    pub session: Session,
    pub xid: u64,
    pub request: Request,
}

/// A log entry, which holds the result of a request even if the request failed.
#[derive(Clone, PartialEq, Eq)]
pub struct Transaction {
    pub packet: Packet,
    pub changes: Vec<Change>,
    pub outcome: Outcome,
}

impl Transaction {
    /// A failed transaction, which changes nothing.
    pub fn failed(packet: &Packet, error: Error) -> Transaction {
        Transaction { packet: packet.clone(), changes: Vec::new(), outcome: Outcome::Error(error) }
    }
}

impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Packet { session, request, .. } = &self.packet;
        match &self.outcome {
            Outcome::Error(error) => write!(f, "error {error:?}"),
            Outcome::Created(node) => write!(f, "create {}", brief(&node.path)),
            Outcome::Changed(node) => write!(f, "{request} {}", node.data),
            _ if request.ops().is_empty() => write!(f, "{request} {}", session.client),
            _ => request.fmt(f),
        }
    }
}

/// One replica of the state machine. Clones share nearly everything.
#[derive(Clone, Hash)]
pub struct Tree {
    /// The last applied transaction.
    pub zxid: Zxid,
    pub nodes: Znodes,
    /// The open sessions, with their timeouts.
    pub sessions: Rc<Vec<(Session, Micros)>>,
}

impl Default for Tree {
    fn default() -> Tree {
        let (path, mut nodes) = (Path::from("/"), Znodes::default());
        nodes.set(&path, Some(Rc::new(Znode { path: path.clone(), ..Znode::default() })));
        Tree { zxid: Zxid::default(), nodes, sessions: Rc::default() }
    }
}

impl Tree {
    pub fn get(&self, path: &str) -> Option<&Rc<Znode>> {
        self.nodes.get(path)
    }

    pub fn children(&self, path: &str) -> impl Iterator<Item = &Rc<Znode>> {
        self.nodes.children(path)
    }

    /// True if a znode has no persistent parent, or its owner's session has ended.
    fn is_orphan(&self, node: &Znode) -> bool {
        self.get(parent_of(&node.path)).is_none_or(|parent| parent.owner.is_some())
            || node.owner.is_some_and(|owner| self.timeout(owner).is_none())
    }

    /// The first orphan that these changes have left in a tree that had none.
    pub(crate) fn orphan_after(&self, changes: &[Change]) -> Option<&Rc<Znode>> {
        let is_orphan = |node: &&Rc<Znode>| self.is_orphan(node);
        let has_orphan = |path: &str| self.children(path).any(|child| self.is_orphan(child));
        let may_leave_one = |change: &Change| match change {
            Change::Create(node, _) => {
                self.get(&node.path).filter(is_orphan).is_some() || has_orphan(&node.path)
            }
            Change::Delete(path) => has_orphan(path),
            Change::CloseSession(_) => true,
            Change::Set { .. } | Change::CreateSession(..) => false,
        };
        changes.iter().any(may_leave_one).then(|| self.nodes.iter().find(is_orphan))?
    }

    /// The timeout of a session that is open.
    pub fn timeout(&self, session: Session) -> Option<Micros> {
        self.sessions.iter().find(|(open, _)| *open == session).map(|(_, timeout)| *timeout)
    }

    /// The result of a read-only request.
    pub fn read(&self, request: &Request) -> Outcome {
        let Request::Read { read, path, .. } = request else { return Outcome::Ok };
        match (read, self.get(path).cloned()) {
            (_, None) => Outcome::Error(Error::NoNode),
            (Read::Get, Some(node)) => Outcome::Data(node),
            (Read::Exists, Some(node)) => Outcome::Exists(node),
            (Read::Children, _) => {
                Outcome::Children(self.children(path).map(|it| it.path.clone()).collect())
            }
        }
    }

    /// Computes the transaction for a write, assuming that it is applied next with this zxid.
    pub(crate) fn transaction_for(&self, packet: &Packet, zxid: Zxid) -> Transaction {
        match self.result(packet, zxid) {
            Ok((changes, outcome)) => Transaction { packet: packet.clone(), changes, outcome },
            Err(error) => Transaction::failed(packet, error),
        }
    }

    fn result(&self, packet: &Packet, zxid: Zxid) -> Result<(Vec<Change>, Outcome), Error> {
        let session = packet.session;
        match &packet.request {
            Request::CreateSession(timeout) => {
                Ok((vec![Change::CreateSession(session, *timeout)], Outcome::Ok))
            }
            _ if self.timeout(session).is_none() => Err(Error::SessionExpired),
            Request::CloseSession => {
                let own = self.nodes.iter().filter(|node| node.owner == Some(session));
                let deletions = own.map(|node| Change::Delete(node.path.clone()));
                Ok((deletions.chain([Change::CloseSession(session)]).collect(), Outcome::Ok))
            }
            Request::Write(op) => self.result_of(op, session, zxid),
            multi => {
                // Each operation sees what those before it have done.
                let (mut draft, mut all, mut outcomes) = (self.clone(), Vec::new(), Vec::new());
                for op in multi.ops() {
                    let (changes, outcome) = draft.result_of(op, session, zxid)?;
                    draft.apply(zxid, &changes);
                    all.extend(changes);
                    outcomes.push(outcome);
                }
                Ok((all, Outcome::Multi(outcomes)))
            }
        }
    }

    /// The result of one operation. Errors are checked in the same order as in `PrepRequestProcessor`.
    fn result_of(
        &self,
        op: &Op,
        session: Session,
        zxid: Zxid,
    ) -> Result<(Vec<Change>, Outcome), Error> {
        match op.clone() {
            Op::Create { path, data, is_ephemeral, is_sequential } => {
                let parent = self.at_version(parent_of(&path), None)?;
                let path = if is_sequential {
                    format!("{path}{:010}", parent.creates).into()
                } else {
                    path
                };
                if self.get(&path).is_some() {
                    return Err(Error::NodeExists);
                }
                if parent.owner.is_some() {
                    return Err(Error::NoChildrenForEphemerals);
                }
                let owner = is_ephemeral.then_some(session);
                let node = Rc::new(Znode {
                    path,
                    data,
                    owner,
                    czxid: zxid,
                    mzxid: zxid,
                    pzxid: zxid,
                    ..Znode::default()
                });
                Ok((vec![Change::Create(node.clone(), parent.creates + 1)], Outcome::Created(node)))
            }
            Op::Set { path, data, version } => {
                let old = self.at_version(&path, version)?;
                let version = old.version + 1;
                let new = Znode { data: data.clone(), version, mzxid: zxid, ..old.clone() };
                Ok((vec![Change::Set { path, data, version }], Outcome::Changed(Rc::new(new))))
            }
            Op::Delete { path, .. } if &*path == "/" => Err(Error::BadArguments),
            Op::Delete { path, version } => {
                self.at_version(&path, version)?;
                if self.children(&path).next().is_some() {
                    return Err(Error::NotEmpty);
                }
                Ok((vec![Change::Delete(path)], Outcome::Ok))
            }
            Op::Check { path, version } => {
                self.at_version(&path, version).map(|_| (Vec::new(), Outcome::Ok))
            }
        }
    }

    fn at_version(&self, path: &str, version: Option<u64>) -> Result<&Znode, Error> {
        let node = self.get(path).ok_or(Error::NoNode)?;
        if version.is_none_or(|it| it == node.version) { Ok(node) } else { Err(Error::BadVersion) }
    }

    /// Applies the changes of a transaction.
    pub fn apply(&mut self, zxid: Zxid, changes: &[Change]) {
        self.zxid = zxid;
        for change in changes {
            match change {
                Change::Create(node, creates) => {
                    if self.get(&node.path).is_none() {
                        self.nodes.set(&node.path, Some(node.clone()));
                    }
                    self.edit(parent_of(&node.path), &|it| {
                        (it.creates, it.pzxid) = (*creates, zxid)
                    });
                }
                Change::Set { path, data, version } => self.edit(path, &|it| {
                    (it.data, it.version, it.mzxid) = (data.clone(), *version, zxid)
                }),
                Change::Delete(path) => {
                    self.edit(parent_of(path), &|it| it.pzxid = zxid);
                    self.nodes.set(path, None);
                }
                Change::CreateSession(session, timeout) => {
                    Rc::make_mut(&mut self.sessions).push((*session, *timeout))
                }
                Change::CloseSession(session) => {
                    Rc::make_mut(&mut self.sessions).retain(|(open, _)| open != session)
                }
            }
        }
    }

    fn edit(&mut self, path: &str, edit: &dyn Fn(&mut Znode)) {
        if let Some(mut node) = self.get(path).cloned() {
            edit(Rc::make_mut(&mut node));
            self.nodes.set(&node.path.clone(), Some(node));
        }
    }
}

/// The path of a znode's parent. The root is its own parent.
pub fn parent_of(path: &str) -> &str {
    &path[..path.rfind('/').unwrap_or(0).max(1)]
}

/// The last component of a path.
pub fn name_of(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// The ten digits at the end of a sequential node.
pub fn number_of(path: &str) -> Option<u64> {
    path.get(path.len().checked_sub(10)?..)?.parse().ok()
}

// proptest runs natively only.
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::collection::vec;
    use proptest::prelude::*;
    use quorarium_engine::protocol::digest::Digest;

    const PATHS: [&str; 6] = ["/a", "/a/b", "/a/b/c", "/a-b", "/ab", "/ab/c"];

    /// Any change at all, including those that a server makes only when a rule is off.
    fn change(zxid: Zxid, (kind, path): (u8, usize)) -> Change {
        let (session, path) = (Session { client: ClientId(1), number: 1 }, Path::from(PATHS[path]));
        match kind {
            0..=3 => {
                let owner = (kind == 0).then_some(session);
                Change::Create(Rc::new(Znode { path, owner, mzxid: zxid, ..Znode::default() }), 1)
            }
            4 => Change::Set { path, data: "1".into(), version: 1 },
            5 | 6 => Change::Delete(path),
            7 => Change::CreateSession(session, Micros(1)),
            _ => Change::CloseSession(session),
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(2_000))]
        #[test]
        fn the_summaries_and_the_search_for_orphans_agree_with_full_scans(
            transactions in vec((0u64..9, vec((0u8..9, 0..PATHS.len()), 1..3)), 0..30),
        ) {
            let mut tree = Tree::default();
            for (counter, changes) in transactions {
                let (zxid, before) = (Zxid { epoch: 1, counter }, tree.clone());
                let changes: Vec<Change> = changes.into_iter().map(|it| change(zxid, it)).collect();
                tree.apply(zxid, &changes);

                let all = || tree.nodes.iter();
                prop_assert_eq!(tree.nodes.last_change(), all().map(|it| it.mzxid.max(it.pzxid)).max());
                let mut rebuilt = Znodes::default();
                all().for_each(|node| rebuilt.set(&node.path, Some(node.clone())));
                prop_assert_eq!(Digest::of(&tree.nodes), Digest::of(&rebuilt));
                for path in PATHS.into_iter().chain(["/"]) {
                    let children = all().skip(1).filter(|it| parent_of(&it.path) == path);
                    prop_assert!(tree.children(path).eq(children));
                }
                let orphan = all().find(|it| tree.is_orphan(it));
                prop_assert_eq!(tree.orphan_after(&changes), orphan);
                if orphan.is_some() {
                    tree = before;
                }
            }
        }
    }
}
