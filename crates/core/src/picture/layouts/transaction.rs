//! The stage of a transaction. The coordinator faces the participants, and an arrow leads from each blocked participant to the
//! node that it waits for. The table has each participant's state and lock, and every node's records.

mod level;
mod table;
#[cfg(test)]
mod tests;
mod waits;

use super::ring::RING;
use super::stage::Stage;
use crate::picture::parts::docks::{Dock, Docks};
use crate::picture::parts::key::{Key, SWATCH, Sample};
use crate::picture::parts::layout::{Beside, Bounds, Layout, count};
use crate::picture::parts::node::latest_view;
use crate::picture::parts::sign::{PADLOCK, Sign};
use crate::picture::parts::table::has_logs;
use crate::picture::parts::viewpoint::Seen;
use crate::picture::parts::{client, count, partition, rows, tally};
use crate::picture::shown::ShownScene;
use crate::picture::{Frame, Point, Shape};
use crate::scene::NodeScene;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::transaction::{ParticipantView, Status};
use quorarium_engine::translation::tr;

pub static TRANSACTION: Stage = Stage {
    layout,
    beside: |scene, layout, seen| partition::behind(scene, layout, beside(scene, layout, seen)),
    describe,
    lanes: |_| Vec::new(),
};

/// A participant's state, which is read from its disk while it is down.
fn participant(node: &NodeScene) -> Option<&ParticipantView> {
    latest_view(node)?.transaction.as_ref()?.participant.as_ref()
}

/// True if the node's key is locked. Only a prepared participant's lock survives a crash.
fn is_locked(node: &NodeScene) -> bool {
    let survives = |status| node.up || status == Status::Prepared;
    participant(node).is_some_and(|it| it.status.holds_lock() && survives(it.status))
}

/// Starts from the layout of a ring, which places the table and the sides of a partition.
fn layout(scene: &ShownScene, frame: Frame, beside: Beside) -> Layout {
    let mut layout = (RING.layout)(scene, frame, beside);
    // The table has the states, which say more than the roles do.
    layout.captions.fill(None);
    let coordinates = |node: usize| scene.coordinates(&scene.nodes[node]);
    let has_asked = |one, other| waits::awaited(&scene.nodes[one]).any(|it| it == other);
    layout
        .links
        .retain(|&(one, other)| coordinates(one) || has_asked(one, other) || has_asked(other, one));
    if !layout.is_partitioned() {
        match level::with_rows(scene, &layout) {
            Some(it) => (layout.places, layout.radius, layout.docks) = it,
            None => face_each_other(scene, &mut layout),
        }
        layout.clients = client::around_ring(scene, &layout);
    }
    layout
}

/// Puts the coordinator on the left and the participants on the right, each on a curve so that no link passes behind a node.
/// It is for pictures in which the nodes cannot be level with their rows.
fn face_each_other(scene: &ShownScene, layout: &mut Layout) {
    let dock = Dock::under(layout.rows.table.network);
    let network = Bounds { bottom: dock.ceiling(), ..layout.rows.table.network };
    layout.docks = Docks::Shared(dock);

    let (left, right): (Vec<usize>, Vec<usize>) =
        (0..scene.nodes.len()).partition(|node| scene.coordinates(&scene.nodes[*node]));
    let (width, height) = (network.width(), network.height());
    let radius =
        (height * 3 / 10 / count(left.len().max(right.len()))).min(width / 14).clamp(110, 340);
    layout.radius = radius;
    let outer = layout.outer();
    // A wide network keeps room for the clients next to the participants, and for the badges next to the servers.
    let (inset, spare) = if width >= 4_400 { (outer + 340, width / 12) } else { (outer + 60, 0) };
    let margin = (outer + 140).max((height - 1_500 * count(left.len().max(right.len()) - 1)) / 2);
    let whole =
        Bounds { left: inset, top: margin, right: width - inset - spare, bottom: height - margin };
    let depth = whole.width() / 5;
    let columns = [
        (left, Bounds { right: whole.left + depth, ..whole }, false),
        (right, Bounds { left: whole.right - depth, ..whole }, true),
    ];
    for (nodes, area, opens_left) in columns {
        for (row, node) in nodes.iter().enumerate() {
            layout.places[*node] = area.on_curve(row, nodes.len(), opens_left);
        }
    }
}

fn beside(scene: &ShownScene, layout: &Layout, seen: Seen) -> Vec<Shape> {
    let mut all = waits::arrows(scene, layout);
    if has_logs(layout.beside) {
        all.extend(rows::lines(scene, layout));
        all.extend(highlights(scene, layout));
        all.extend(count::of_ring(scene, layout, seen.before));
        all.extend(table::shapes(scene, layout, seen));
        all.extend(key(scene, layout));
    }
    all
}

/// Draws a band behind the sign of each reply that decided the key moment. A no decides alone.
fn highlights(scene: &ShownScene, layout: &Layout) -> Vec<Shape> {
    let is_shown = scene.moment.is_some() && layout.beside == Beside::All;
    let Some(counted) = scene.count.as_ref().filter(|_| is_shown) else { return Vec::new() };
    let is_reached = counted.known.len() >= counted.needed();
    let decisive = if is_reached { counted.known } else { counted.rejected };

    let rows = layout.rows;
    let side = 2 * (rows.sign() + 50).min(rows.pitch / 2 - 10);
    let band = |node: NodeId| {
        let center = Point::new(rows.mark, rows.middle(node.index()));
        tally::highlight(format!("decisive{}", node.0), Bounds::around(center, side, side))
    };
    decisive.iter().map(band).collect()
}

/// Draws the key, which stays the same during a run.
fn key(scene: &ShownScene, layout: &Layout) -> Option<Shape> {
    let footer = layout.rows.footer?;
    let mut key = Key::default();
    key.add(
        Sample::Own(vec![Shape::path("padlock", Point::new(0, 60), PADLOCK)], 110),
        tr!("locked"),
    );

    match scene.has_leaders() {
        true => key.add(Sample::Cell("ok"), tr!("committed by Raft")),
        false => key.add(Sample::Cell(""), tr!("record on disk")),
    }

    let width = SWATCH.0 + 60;
    let arrow = waits::arrow("sample", Point::default(), Point::new(width, 0));
    key.add(Sample::Own(vec![arrow], width), tr!("is blocked by"));

    key.add(Sample::Sign(Sign::Yes), tr!("yes"));
    key.add(Sample::Sign(Sign::No), tr!("no"));
    key.shape(footer.left, footer.right, layout.frame)
}

/// Describes each node's state, lock, wait and records as text.
fn describe(scene: &ShownScene) -> String {
    let words = |node: &NodeScene| {
        let mut parts = vec![table::state(node).to_string()];
        let lock = participant(node).filter(|_| is_locked(node));
        parts.extend(lock.map(|it| tr!("{key} is locked", key = it.key)));
        parts.extend(waits::words(scene, node, scene.nodes.len()));
        let records: Vec<&str> =
            latest_view(node).iter().flat_map(|it| &it.log).map(|it| it.name()).collect();
        parts.push(match records.is_empty() {
            true => tr!("no records").to_string(),
            false => tr!("records: {records}", records = records.join(", ")),
        });
        format!("{}: {}.", node.name, parts.join("; "))
    };
    scene.nodes.iter().map(words).collect::<Vec<_>>().join(" ")
}
