//! The stage of a transaction. The coordinator faces the participants, and an arrow leads from each blocked participant to the
//! node that it waits for. The table has each participant's state and lock, and every node's records.

mod table;
mod waits;

use super::area::Area;
use super::docks::{Dock, Docks};
use super::key::{Key, SWATCH, Sample};
use super::layout::{Beside, Bounds, Layout, count};
use super::node::latest_view;
use super::ring::RING;
use super::sign::{self, PADLOCK, Sign};
use super::stage::{Seen, Stage};
use super::table::has_logs;
use super::{Form, Frame, Point, Shape, client, count as tally, partition, px, rows};
use crate::language::tr;
use crate::protocol::transaction::{ParticipantView, Status};
use crate::session::scene::{NodeScene, Scene};

pub static TRANSACTION: Stage = Stage {
    layout,
    beside: |scene, layout, seen| partition::behind(scene, layout, beside(scene, layout, seen)),
    describe,
    lanes: |_| Vec::new(),
    has_members_on_the_right: false,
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
fn layout(scene: &Scene, frame: Frame, beside: Beside) -> Layout {
    let mut layout = (RING.layout)(scene, frame, beside);
    // The table has the states, which say more than the roles do.
    layout.captions.fill(None);
    let coordinates = |node: usize| scene.coordinates(&scene.nodes[node]);
    let has_asked = |one, other| waits::awaited(&scene.nodes[one]).any(|it| it == other);
    layout
        .links
        .retain(|&(one, other)| coordinates(one) || has_asked(one, other) || has_asked(other, one));
    if !layout.is_partitioned() {
        face_each_other(scene, &mut layout);
        layout.clients = client::around_ring(scene, &layout);
    }
    layout
}

/// Puts the coordinator on the left and the participants on the right, each on a curve so that no link passes behind a node.
fn face_each_other(scene: &Scene, layout: &mut Layout) {
    let dock = Dock::under(layout.rows.table.network);
    let network = Bounds { bottom: dock.ceiling(), ..layout.rows.table.network };
    layout.docks = Docks::Shared(dock);

    let (left, right): (Vec<usize>, Vec<usize>) =
        (0..scene.nodes.len()).partition(|node| scene.coordinates(&scene.nodes[*node]));
    let (width, height) =
        ((network.right - network.left) / 10, (network.bottom - network.top) / 10);
    let radius =
        (height * 3 / 10 / count(left.len().max(right.len()))).min(width / 14).clamp(11, 34);
    layout.radius = px(radius).0;
    let outer = layout.outer() / 10;
    // A wide network keeps room for the clients next to the participants, and for the badges next to the servers.
    let (inset, spare) = if width >= 440 { (outer + 34, width / 12) } else { (outer + 6, 0) };
    let margin = (outer + 14).max((height - 150 * count(left.len().max(right.len()) - 1)) / 2);
    let whole =
        Area { left: inset, top: margin, right: width - inset - spare, bottom: height - margin };
    let depth = whole.width() / 5;
    let columns = [
        (left, Area { right: whole.left + depth, ..whole }, false),
        (right, Area { left: whole.right - depth, ..whole }, true),
    ];
    for (nodes, area, opens_left) in columns {
        for (row, node) in nodes.iter().enumerate() {
            layout.places[*node] = area.on_curve(row, nodes.len(), opens_left);
        }
    }
}

fn beside(scene: &Scene, layout: &Layout, seen: Seen) -> Vec<Shape> {
    let mut all = waits::arrows(scene, layout);
    if has_logs(layout.beside) {
        let has_arrows = !all.is_empty();
        all.extend(rows::lines(scene, layout));
        all.extend(tally::of_ring(scene, layout, seen.before));
        all.extend(table::shapes(scene, layout, seen));
        all.extend(key(scene, layout, has_arrows));
    }
    all
}

fn key(scene: &Scene, layout: &Layout, has_arrows: bool) -> Option<Shape> {
    let (footer, mut key) = (layout.rows.footer?, Key::default());
    if has_arrows {
        let arrow = waits::arrow("sample", Point::default(), Point::new(SWATCH.0 + 60, 0));
        key.add(Sample::Own(vec![arrow], SWATCH.0 + 60), tr!("is waiting for"));
    }
    if scene.nodes.iter().any(is_locked) {
        let padlock = Shape::path("padlock", Point::new(0, 60), PADLOCK);
        key.add(Sample::Own(vec![padlock], 110), tr!("locked"));
    }
    let swatch = Shape::new(
        "swatch",
        "swatch t0",
        Point::new(0, -SWATCH.1 / 2),
        Form::rect(SWATCH.0, SWATCH.1, 30),
    );
    if scene.has_leaders() {
        key.add(Sample::Cell("ok"), tr!("committed by Raft"));
    } else if scene.nodes.iter().filter_map(latest_view).any(|view| !view.log.is_empty()) {
        key.add(Sample::Own(vec![swatch], SWATCH.0), tr!("record on disk"));
    }
    if let Some(votes) = scene.count.as_ref().filter(|_| layout.beside == Beside::All) {
        for (nodes, sign, words) in [
            (votes.known, Sign::Yes, tr!("voted yes")),
            (votes.rejected, Sign::No, tr!("voted no")),
        ] {
            if !nodes.is_empty() {
                let owner = votes.owner.and_then(|it| latest_view(&scene.nodes[it.index()]));
                let hue = scene.hue(owner.map(|it| it.epoch).unwrap_or_default());
                key.add(
                    Sample::Own(vec![sign::shape("sign", sign, &hue, Point::new(80, 0), 80)], 160),
                    words,
                );
            }
        }
    }
    key.shape(footer.left, footer.right, layout.frame)
}

/// Describes each node's state, lock, wait and records as text.
fn describe(scene: &Scene) -> String {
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
