//! Formats the server's state for display.
//!
//! The world also inspects every variable after every event. The two functions that list them are
//! inlined for that reason.

use super::given::parse_log;
use super::log::{Entry, Log, Position};
use super::node::{Persistent, Raft, Role};
use super::snapshot::Snapshot;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::{Command, Operation, written};
use crate::protocol::digest::{Digest, Extension, UNUSED};
use crate::protocol::inspect::{
    ByPeer, DisplayList, Glyph, Inspect, LogCell, MemberGroup, MembersView, NodeView, Variable,
};
use crate::protocol::membership::Configuration;
use crate::protocol::quorum_sizes::QuorumKind::Election;
use crate::protocol::snapshot::{Record, SavedState};
use crate::protocol::value::{Value, parse_counter};
use crate::protocol::window::Window;
use crate::protocol::{Given, Protocol, Stable};
use crate::translation::{lookup, msg, tr};
use std::rc::Rc;

impl Stable for Persistent {
    #[inline(always)]
    fn inspect(&self, see: &mut dyn Inspect) {
        see.group(msg!("Persistent state on all servers"));
        see.variable("currentTerm", &self.current_term);
        see.variable("votedFor", &self.voted_for);
        see.variable("log", &DisplayList { items: &self.log });
        see.items("log", self.log.items());
        see.variable("config", &Members(self, |config| config.voters));
        see.variable("oldConfig", &Members(self, |config| config.old_voters));
        see.variable("learners", &Members(self, |config| config.learners));
        see.variable("snapshotIndex", &Extension(self.log.start().index));
        see.variable("snapshotTerm", &Extension(self.log.start().term));
    }

    fn truncated(&self, last: u64, cluster: &Cluster) -> Option<Self> {
        let mut rest = self.clone();
        rest.lose_after(last, cluster);
        Some(rest)
    }

    fn set_variable(
        &mut self,
        cluster: &Cluster,
        variable: &str,
        value: Given,
    ) -> Result<(), String> {
        match (variable, value) {
            ("currentTerm", Given::Word(word)) => {
                self.current_term = parse_counter(word, "term")?;
            }
            ("votedFor", Given::Word("none")) => self.voted_for = None,
            ("votedFor", Given::Word(name)) => self.voted_for = Some(cluster.given_node(name)?),
            ("log", Given::List(words)) => {
                let start = self.log.start();
                self.log = Log::after(start, self.log.prefix_digest(start.index));
                self.log.extend(parse_log(words, start, cluster)?);
                self.count_members();
            }
            ("config", Given::List(names)) => {
                let config = Configuration::parse(&names.join(","), cluster)?;
                self.give_snapshot(self.log.start(), config);
            }
            ("snapshotIndex", Given::Word(word)) => {
                let index = parse_counter(word, "index")?;
                let config = self.snapshot_config(cluster);
                self.give_snapshot(Position { index, ..self.log.start() }, config);
            }
            ("snapshotTerm", Given::Word(word)) => {
                let term = parse_counter(word, "term")?;
                let config = self.snapshot_config(cluster);
                self.give_snapshot(Position { term, ..self.log.start() }, config);
            }
            ("state", Given::List(pairs)) => self.give_state(pairs)?,
            // These two are not on the disk. The server takes them up once it has started.
            ("role", Given::Word("leader" | "follower")) => {}
            ("commitIndex", Given::Word(word)) => _ = parse_counter(word, "index")?,
            ("role", Given::Word(word)) => {
                return Err(format!(
                    "a server starts as a leader or a follower, not as \"{word}\": to make it a candidate, use `timeout`"
                ));
            }
            ("log.terms" | "terms", _) => {
                return Err(format!(
                    "cannot set \"{variable}\": write the terms as the log itself, as in log=[1 1 2]"
                ));
            }
            ("config" | "state", Given::Word(_)) => {
                return Err(format!("{variable} takes a list: write it in brackets"));
            }
            ("log", Given::Word(word)) => {
                return Err(format!(
                    "\"{word}\" is not a log: write the entries in brackets, such as [1 1 2] or [1:x=1 2:noop]"
                ));
            }
            (
                "currentTerm" | "votedFor" | "snapshotIndex" | "snapshotTerm" | "role"
                | "commitIndex",
                Given::List(_),
            ) => {
                return Err(format!("{variable} takes a single value, not a list"));
            }
            _ => {
                return Err(format!(
                    "cannot set \"{variable}\" on a Raft server: use currentTerm, votedFor, log, role, commitIndex, config, snapshotIndex or snapshotTerm"
                ));
            }
        }

        // A log cannot hold an entry of a term that its server has not reached.
        self.current_term = self.current_term.max(self.log.end().term);
        Ok(())
    }
}

impl Persistent {
    /// The configuration on a disk from a `given` line.
    pub(super) fn first(&self, cluster: &Cluster) -> Configuration {
        self.config.clone().unwrap_or_else(|| Configuration::first(cluster))
    }

    /// The configuration in its snapshot.
    fn snapshot_config(&self, cluster: &Cluster) -> Configuration {
        let given = self.snapshot.as_ref().map(|snapshot| snapshot.config.clone());
        given.unwrap_or_else(|| Configuration::first(cluster))
    }

    /// Sets the configuration from the last configuration entry, or else from the snapshot.
    pub(super) fn count_members(&mut self) {
        let changed = self.log.config_before(u64::MAX);
        (self.config_index, self.config) = match changed {
            Some((index, config)) => (index, Some(config.clone())),
            None => (0, self.snapshot.as_ref().map(|snapshot| snapshot.config.clone())),
        };
    }

    /// Adds keys and their values to its snapshot.
    fn give_state(&mut self, pairs: &[&str]) -> Result<(), String> {
        let snapshot = self.snapshot.as_ref().filter(|it| it.last.index > 0);
        let mut snapshot =
            Snapshot::clone(snapshot.ok_or(
                "cannot set the state variable without a snapshot: set snapshotIndex first",
            )?);

        let mut state = SavedState::clone(&snapshot.state);
        for pair in pairs {
            let Ok(Operation::Put { key, value }) = pair.parse() else {
                return Err(format!("\"{pair}\" must have the form key=value"));
            };
            state.records.push(Record::Pair(key, value));
        }
        snapshot.state = Rc::new(state);

        let last = snapshot.last;
        let config = snapshot.config.clone();
        self.snapshot = Some(Rc::new(snapshot));
        self.give_snapshot(last, config);
        Ok(())
    }

    /// Makes the log begin with a snapshot. Later entries and any given state are kept.
    fn give_snapshot(&mut self, last: Position, config: Configuration) {
        let first = self.log.start().index + 1;
        let entries = (first..=self.log.last_index()).filter_map(|at| self.log.get(at).cloned());
        let entries: Vec<Entry> = entries.collect();

        // An empty prefix has digest 0. The real digest of entries that were never given is
        // unknown.
        let state = self.snapshot.as_ref().map(|it| Rc::clone(&it.state)).unwrap_or_default();
        let records = if state.records.is_empty() { 0 } else { Digest::of(&state) };
        let digest = if last.index == 0 { 0 } else { Digest::of(&last) ^ records };
        self.log = Log::after(last, digest);
        self.log.extend(entries);

        self.snapshot = Some(Rc::new(Snapshot { last, digest, config, config_index: 0, state }));
        self.count_members();
    }
}

/// A subset of the current configuration, as a variable that only an extension changes.
struct Members<'a>(&'a Persistent, fn(&Configuration) -> NodeSet);

impl Variable for Members<'_> {
    fn value(&self, cluster: &Cluster) -> Value {
        let Members(disk, of) = self;
        of(&disk.first(cluster)).value(cluster)
    }
    fn digest(&self) -> u64 {
        let Members(disk, of) = self;
        match &disk.config {
            Some(config) if disk.config_index > 0 => Digest::of(&of(config)),
            _ => UNUSED,
        }
    }
}

/// A command by its short name, which is formatted only if tracing is on.
pub(super) struct Brief<'a>(pub &'a Command);

impl Variable for Brief<'_> {
    fn value(&self, _cluster: &Cluster) -> Value {
        Value::from_text(&self.0.operation().brief())
    }
    fn digest(&self) -> u64 {
        self.0.digest()
    }
}

/// A set of servers as a share of the voters: "2 of 3", or "2 of 3 old and 1 of 5 new".
#[derive(Hash)]
pub(super) struct Share<'a>(pub &'a Configuration, pub NodeSet);

impl Variable for Share<'_> {
    fn value(&self, _cluster: &Cluster) -> Value {
        let Share(config, servers) = self;
        let of = |group: NodeSet| {
            tr!("{have} of {all}", have = (group & *servers).len(), all = group.len())
        };
        let new = of(config.voters);
        Value::Word(match config.is_joint() {
            true => tr!("{old} old and {new} new", old = of(config.old_voters), new),
            false => new,
        })
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// The volatile variables. A variable that a role does not have is `none`, so that every server
/// shows the same list.
#[inline(always)]
pub fn volatile(server: &Raft, see: &mut dyn Inspect) {
    see.group(msg!("Volatile state on all servers"));
    see.variable("commitIndex", &server.commit_index);
    see.variable("lastApplied", &server.last_applied);

    see.group(msg!("Volatile state on candidates"));
    let votes = match server.role {
        Role::Candidate { votes_granted, .. } | Role::PreCandidate { votes_granted, .. } => {
            Some(votes_granted)
        }
        _ => None,
    };
    see.variable("votesGranted", &votes);

    see.group(msg!("Volatile state on leaders"));
    let peers: NodeSet = server.peers().collect();
    let (next, matches) = match &server.role {
        Role::Leader(progress) => (
            Some(ByPeer { peers, values: &progress.next_index }),
            Some(ByPeer { peers, values: &progress.match_index }),
        ),
        _ => (None, None),
    };
    see.variable("nextIndex", &next);
    see.variable("matchIndex", &matches);
}

/// The configuration, and the members that the server counts toward a quorum. It counts for the
/// pending membership change, or else for the first uncommitted entry, or else for the last entry.
fn members(server: &Raft, cluster: &Cluster) -> MembersView {
    let config = server.config();
    let log = &server.stable.log;
    let mut view = MembersView {
        has_joint_groups: config.is_joint(),
        groups: Vec::new(),
        learners: config.learners.iter().map(|learner| (learner, 0)).collect(),
        what: String::new(),
        says: String::new(),
        entry: None,
    };

    let mut counted = NodeSet::EMPTY;
    let mut subject = String::new();
    match &server.role {
        Role::Leader(progress) => {
            let matches = |node: &NodeId| progress.match_index[node.index()];
            for (learner, percent) in &mut view.learners {
                *percent = (100 * matches(learner) / log.last_index().max(1)) as u8;
            }

            let index = progress.config_entry.max(server.commit_index + 1).min(log.last_index());
            view.what = tr!("Entry {index}", index);
            view.says = match log.get(index).map(|entry| &entry.command) {
                Some(command) if command.config().is_some_and(Configuration::is_joint) => {
                    "C_old,new".to_string()
                }
                Some(command) if command.config().is_some() => tr!("new config").to_string(),
                Some(command) if !command.is_unstated() => written(&command.to_string()),
                _ => String::new(),
            };
            view.entry = Some(index);

            let what = if view.says.is_empty() { &view.what } else { &view.says };
            subject = tr!("acknowledged {what}", what);
            counted = config.all_voters().iter().filter(|node| matches(node) >= index).collect();
        }
        Role::Candidate { votes_granted, .. } | Role::PreCandidate { votes_granted, .. } => {
            view.what = tr!("Votes").to_string();
            view.says = tr!("for {role}", role = lookup(server.role.name()));
            counted = *votes_granted;
            subject = match (&server.role, cluster.name(server.me)) {
                (Role::Candidate { .. }, node) => tr!("voted for {node}", node),
                (_, node) => tr!("would vote for {node}", node),
            };
        }
        Role::Follower => {}
    }

    let titles = if config.is_joint() {
        [msg!("Old members"), msg!("New members")]
    } else {
        [msg!("Members"), ""]
    };
    let group = |(title, nodes): (&str, NodeSet)| MemberGroup {
        title: title.to_string(),
        nodes,
        counted: counted & nodes,
        subject: subject.clone(),
    };
    view.groups = titles.into_iter().zip(config.groups()).map(group).collect();
    view
}

/// The server as the stage draws it.
pub fn node_view(server: &Raft, cluster: &Cluster) -> NodeView {
    view_in(server, cluster, &Window::WHOLE)
}

/// The same, with only the entries in a window.
pub(super) fn view_in(server: &Raft, cluster: &Cluster, window: &Window) -> NodeView {
    let status = server.status();
    let is_learner = server.config().learners.contains(server.me);

    let (glyph, doing) = match &server.role {
        Role::Follower if is_learner => (Glyph::Eye, tr!("receives the log").to_string()),
        Role::Follower if !server.config().all_voters().contains(server.me) => {
            (Glyph::Circle, tr!("not a member").to_string())
        }
        Role::Follower => {
            let voted = server
                .stable
                .voted_for
                .map(|node| tr!("voted for {node}", node = cluster.name(node)));
            (Glyph::Circle, voted.unwrap_or_default())
        }
        Role::Candidate { votes_granted, .. } | Role::PreCandidate { votes_granted, .. } => {
            let (group, needed) = server.weakest_group(Election, *votes_granted, cluster);
            let votes = (group & *votes_granted).len();
            let noun = if votes == 1 { tr!("vote") } else { tr!("votes") };
            (Glyph::Diamond, tr!("{votes} {noun}, needs {needed}", votes, noun, needed))
        }
        Role::Leader(_) => (Glyph::Hexagon, String::new()),
    };

    let log = &server.stable.log;
    let covered = log.start().index;
    let cell = |index| Some(log.get(index)?.cell(index, index <= server.commit_index));
    let committed = server.commit_index.clamp(covered, log.last_index());
    NodeView {
        doing,
        members: Some(members(server, cluster)),
        uses_lease: matches!(&server.role, Role::Leader(progress) if progress.reads.uses_lease()),
        covered,
        log: window.indexes(covered + 1..=log.last_index()).filter_map(cell).collect(),
        committed_prefix: (!window.is_whole()).then_some(committed),
        ..NodeView::new(status, glyph, Raft::PROFILE.vocabulary.letter)
    }
}

impl Entry {
    /// The entry as it is drawn at this index.
    pub fn cell(&self, index: u64, committed: bool) -> LogCell {
        LogCell {
            index,
            epoch: self.term.into(),
            number: self.term.to_string(),
            label: match self.command.config() {
                Some(config) if config.is_joint() => "C_old,new".to_string(),
                Some(config) => config.names(config.voters).join(" "),
                None => self.command.operation().brief(),
            },
            committed,
            kind: self.command.operation().kind(),
            origin: None,
        }
    }
}
