//! The configurations that a picture outlines. Each node uses the latest one in its own log, so they can differ.

use super::ShownScene;
use crate::scene::decided::cell_at;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::CommandKind;
use quorarium_engine::protocol::inspect::{Glyph, LogCell, MemberGroup, MembersView, NodeView};
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::{displayed, lookup, tr};

/// The most outlines in a picture. It is enough for two leaders, one of which is in a membership change.
const OUTLINES_MAX: usize = 3;

/// A group of voters of which a majority is needed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Outline {
    pub title: String,
    pub voters: NodeSet,
    /// The node whose configuration it is.
    pub user: NodeId,
    /// The voters that the user has counted, if it is a leader or a candidate.
    pub counted: Option<NodeSet>,
    /// What the counted voters have done, such as "voted for A".
    pub subject: String,
    /// The number of further voters that the count needs for a quorum.
    pub missing: usize,
}

impl Outline {
    /// The count, such as "2 of 3".
    pub fn share(&self) -> Option<String> {
        Some(tr!("{have} of {all}", have = self.counted?.len(), all = self.voters.len()))
    }

    pub fn has_quorum(&self) -> bool {
        self.counted.is_some() && self.missing == 0
    }
}

/// A server with the configuration that it uses.
struct User<'s> {
    id: NodeId,
    view: &'s NodeView,
    members: &'s MembersView,
    is_up: bool,
}

impl User<'_> {
    fn counts(&self) -> bool {
        self.is_up && (self.view.leads || self.view.glyph == Glyph::Diamond)
    }

    fn groups(&self) -> impl Iterator<Item = NodeSet> {
        self.members.groups.iter().map(|group| group.nodes)
    }

    fn latest_entry(&self) -> Option<&LogCell> {
        self.view.log.iter().rfind(|cell| cell.kind == CommandKind::Configuration)
    }

    /// True if the other's log has gone on from this one's configuration.
    fn precedes(&self, other: &User) -> bool {
        let Some(later) = other.latest_entry() else { return false };
        self.latest_entry().is_none_or(|own| {
            let copy = cell_at(&other.view.log, own.index);
            own.index < later.index && copy.is_some_and(|copy| copy.epoch == own.epoch)
        })
    }

    /// True if its configuration tells a reader something that those of these servers do not.
    fn adds_to(&self, others: &[User]) -> bool {
        let Some(first) = others.first() else { return true };
        if self.counts() {
            return others.iter().all(|other| !other.groups().eq(self.groups()));
        }

        // A follower matters if it could be elected under a configuration of its own. One that has been removed may never
        // learn that, and a joint configuration needs the leader's majority too.
        let voters = self.members.voters();
        self.is_up
            && (first.members.voters() & voters).contains(self.id)
            && !self.members.is_joint()
            && others.iter().flat_map(User::groups).all(|group| group != voters)
    }
}

impl ShownScene {
    /// The configuration of the node that matters most, with those that other nodes use instead. Old members come first.
    pub(crate) fn outlines(&self) -> Vec<Outline> {
        let mut users: Vec<User> = Vec::new();
        for user in self.ranked_users() {
            let taken = users.iter().flat_map(User::groups).count();
            if user.adds_to(&users) && taken + user.members.groups.len() <= OUTLINES_MAX {
                users.push(user);
            }
        }
        if let [later, earlier] = &users[..]
            && earlier.precedes(later)
        {
            users.reverse();
        }

        let is_sequence = matches!(&users[..], [earlier, later]
            if earlier.precedes(later) && !earlier.members.is_joint() && !later.members.is_joint());
        let mut all = Vec::new();
        for user in &users {
            let name = displayed(&self.nodes[user.id.index()].name);
            let electors = self.electors(user);
            let kind = match user.members.entry {
                Some(_) if electors.is_none() => QuorumKind::Commit,
                _ => QuorumKind::Election,
            };

            for (index, group) in user.members.groups.iter().enumerate() {
                let title = match (user.members.is_joint(), index) {
                    _ if users.len() == 1 => lookup(&group.title).to_string(),
                    _ if is_sequence && all.is_empty() => tr!("Old members").to_string(),
                    _ if is_sequence => tr!("New members").to_string(),
                    (false, _) => tr!("According to {name}", name),
                    (true, 0) => tr!("{name}: old members", name),
                    (true, _) => tr!("{name}: new members", name),
                };
                let needed = self.quorum_of(kind, group.nodes.len());
                let (mut counted, mut subject) = match electors {
                    Some(all) => (all & group.nodes, tr!("voted for {node}", node = name)),
                    None => (group.counted, group.subject.clone()),
                };

                // The majority for an earlier entry would hide that there is none for the next.
                let reached = self.reached_by(user.id) & group.nodes;
                if user.view.leads && counted.len() >= needed && reached.len() < needed {
                    (counted, subject) = (reached, tr!("reachable").to_string());
                }

                all.push(Outline {
                    title,
                    voters: group.nodes,
                    user: user.id,
                    counted: (user.counts() && !self.hides_count).then_some(counted),
                    subject,
                    missing: needed.saturating_sub(counted.len()),
                });
            }
        }
        all
    }

    /// The running nodes that can exchange messages with this one.
    fn reached_by(&self, node: NodeId) -> NodeSet {
        let is_cut = |from: NodeId, to: NodeId| self.cuts.contains(&(from.index(), to.index()));
        let running = self.nodes_where(|other| other.up && !other.paused);
        running.iter().filter(|other| !is_cut(node, *other) && !is_cut(*other, node)).collect()
    }

    /// The nodes that have voted for a new leader. Until a follower acknowledges its no-op, they are the majority that matters.
    fn electors(&self, user: &User) -> Option<NodeSet> {
        let entry = user.view.log.last().filter(|_| user.view.leads)?;
        let is_alone = |group: &MemberGroup| group.counted.iter().all(|node| node == user.id);
        let (variable, name) = (self.leadership.votes?.variable, &self.nodes[user.id.index()].name);
        let vote = Value::from_text(name);
        let electors = self.nodes_where(|node| {
            node.latest_view().is_some_and(|view| view.epoch == user.view.epoch)
                && node.variables.iter().any(|own| own.name == variable && own.value == vote)
        });

        let is_new = entry.is_noop() && user.members.groups.iter().all(is_alone);
        (is_new && electors.len() > 1).then_some(electors)
    }

    /// The servers that have a configuration: the leaders, the candidates, and then the others, each from the latest term or log.
    fn ranked_users(&self) -> Vec<User<'_>> {
        let mut users = Vec::new();
        for (id, node) in (0..).map(NodeId).zip(&self.nodes) {
            if let Some(view) = node.latest_view().filter(|_| node.program.is_none())
                && let Some(members) = view.members.as_ref().filter(|own| !own.voters().is_empty())
            {
                let recounted = self.recounted.iter().find(|(user, _)| *user == id);
                let members = recounted.map_or(members, |(_, members)| members);
                users.push(User { id, view, members, is_up: node.up });
            }
        }

        // The sort is stable, so the last criterion is the first to decide.
        let criteria: [fn(&User) -> u64; 4] = [
            |user| user.view.log.last().map_or(user.view.covered, |cell| cell.index),
            |user| user.view.log.last().map_or(0, |cell| cell.epoch.number),
            |user| if user.counts() { user.view.epoch.number } else { 0 },
            |user| u64::from(user.is_up) + u64::from(user.counts()) + u64::from(user.view.leads),
        ];
        for criterion in criteria {
            sort_by_number(&mut users, |user| u64::MAX - criterion(user));
        }
        users
    }
}
