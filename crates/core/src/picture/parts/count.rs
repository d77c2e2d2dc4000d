//! What a ring counts: its tally, a sign in the row of each node that has replied, and the words
//! that describe a count.

use super::font::wrap_where;
use super::layout::{Beside, Layout, Rows};
use super::sign::{self, Sign};
use super::table::Tally;
use super::{rivals, tally};
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use crate::scene::{MessageEnd, NodeScene};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::{Count, CountKind};
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::width_in_letters;

/// Draws what a ring counts: one tally, or one for each candidate.
pub(in crate::picture) fn of_ring(
    scene: &ShownScene,
    layout: &Layout,
    before: Option<&ShownScene>,
) -> Vec<Shape> {
    let rows = layout.rows;
    let is_column = rows.table.tally == Tally::Column;
    let mut all = Vec::from_iter(is_column.then(|| tally::divider(rows.table.tally_area)));
    if rivals::have_columns(scene, layout) {
        all.extend(rivals::shapes(scene, layout, before));
        return all;
    }

    let tallies = if layout.beside == Beside::All { scene.tallies() } else { &[] };
    for counted in tallies {
        let mut signs = signs(scene, counted, before, rows, rows.mark);
        if tallies.len() > 1 {
            // The candidates in a partition share a column, in which a cross could mean either of them.
            signs.retain(|it| it.has_class(Sign::Yes.class()));
            signs.retain(|it| all.iter().all(|other: &Shape| other.at != it.at));
        }
        all.extend(signs);
        if !layout.partition.replaces_count() {
            all.extend(shapes(scene, counted, layout));
        }
    }

    if is_column && !tallies.is_empty() {
        let at = Point::new(rows.table.tally_area.left - 110, rows.indexes());
        all.push(Shape::text("counted", "axis", at, Anchor::End, tr!("counted")));
    }
    all
}

/// What the counting node has from a node: its yes, its no, or nothing yet although a reply is coming.
pub(in crate::picture) fn sign_of(
    scene: &ShownScene,
    counted: &Count,
    node: NodeId,
) -> Option<Sign> {
    let is_replying = || {
        let from = MessageEnd::Node(node.index());
        let client = counted.client.map(|client| MessageEnd::Client(client.to_string()));
        let to = client.or(counted.owner.map(|owner| MessageEnd::Node(owner.index())));
        scene.messages.iter().any(|it| it.from == from && Some(&it.to) == to.as_ref())
    };
    match () {
        () if counted.in_all_groups().contains(node) => Some(Sign::Yes),
        () if counted.late.contains(node) => Some(Sign::Late),
        () if counted.rejected.contains(node) => Some(Sign::No),
        () => (counted.unheard.contains(node) && is_replying()).then_some(Sign::Pending),
    }
}

/// Draws the signs of a count in a column at `x`. A tick that the last step added has a halo.
pub(in crate::picture) fn signs(
    scene: &ShownScene,
    counted: &Count,
    before: Option<&ShownScene>,
    rows: Rows,
    x: i32,
) -> Vec<Shape> {
    let hue = tally::hue(scene, counted);
    let earlier = before.and_then(|scene| scene.tallies().iter().find(|it| it.is_same_as(counted)));
    let added = earlier.map(|it| counted.known - it.known).filter(|_| scene.moment.is_none());

    let sign = |node: NodeId| {
        let sign = sign_of(scene, counted, node)?;
        let key = format!("mark-{}-{}", counted.owner.unwrap_or_default().0, node.0);
        let at = Point::new(x, rows.middle(node.index()));
        let mut shape = sign::shape(&key, sign, &hue, at, rows.sign());
        if let Form::Group { parts } = &mut shape.form
            && added.is_some_and(|it| it.contains(node))
        {
            let form = Form::Circle { radius: Length(rows.sign() + 45) };
            parts.insert(0, Shape::new("glow", "glow", Point::default(), form));
        }
        Some(shape)
    };
    (0..scene.nodes.len() as u8).map(NodeId).filter_map(sign).collect()
}

/// Draws the tally in its place: a column after the logs, or a line above them.
pub fn shapes(scene: &ShownScene, counted: &Count, layout: &Layout) -> Vec<Shape> {
    vec![tally::shape(scene, counted, layout.rows.table.tally_area)]
}

/// The number of ticks out of all nodes that are eligible: "2 of 5".
pub(in crate::picture) fn share(counted: &Count) -> String {
    tr!("{have} of {all}", have = counted.known.len(), all = counted.of)
}

/// The words after the number, which are the count's label if it has one. Otherwise, a leader counts
/// acknowledgments, which are fewer than the replicas while replies are in flight. An observer counts
/// replicas, and says "on disk" while a node has the entry only in memory.
pub(in crate::picture) fn subject(scene: &ShownScene, counted: &Count) -> String {
    if !counted.label.is_empty() {
        return counted.label.clone();
    }

    let is_writing = |(id, node): (NodeId, &NodeScene)| {
        let mut log = node.view.iter().flat_map(|view| view.log.iter().rev());
        !node.synced && !counted.known.contains(id) && log.any(|it| Some(it.index) == counted.entry)
    };
    if counted.entry.is_some() && counted.owner.is_some() {
        return tr!("acknowledged {what}", what = counted.what);
    }
    match counted.kind == CountKind::Replicas && (0..).map(NodeId).zip(&scene.nodes).any(is_writing)
    {
        true => tr!("{subject} on disk", subject = counted.subject()),
        false => counted.subject(),
    }
}

/// The size of the count's quorum, if a rule that is off has made it smaller.
fn weakened_quorum(scene: &ShownScene, counted: &Count) -> Option<usize> {
    let is_election = matches!(counted.kind, CountKind::Votes | CountKind::PreVotes);
    let kind = if is_election { QuorumKind::Election } else { QuorumKind::Commit };
    let size = scene.quorum_of(kind, counted.of);
    (size < scene.quorums.size(kind, counted.of) && !counted.has_no_threshold).then_some(size)
}

/// The number of nodes that are enough.
pub(in crate::picture) fn needed(scene: &ShownScene, counted: &Count) -> usize {
    weakened_quorum(scene, counted).unwrap_or(counted.needed())
}

/// Says how many nodes are enough. The count's own sentence assumes that every rule is on.
pub(in crate::picture) fn enough(scene: &ShownScene, counted: &Count) -> String {
    match weakened_quorum(scene, counted) {
        Some(n) => tr!("With the rule off, a quorum is {n}.", n),
        // The number above it shows only the weaker group.
        None if counted.other_group.is_some() && !counted.has_no_threshold => {
            tr!("Joint: {share}.", share = counted.share())
        }
        None => counted.enough.clone(),
    }
}

/// Wraps a text into lines as wide as this many letters.
pub fn wrapped(text: &str, letters: usize) -> Vec<String> {
    wrap_where(text, &|line| width_in_letters(line) <= letters)
}
