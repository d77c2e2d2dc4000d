//! The stage of a protocol with signed messages: the ring, and in each node's row the certificates that the node is collecting.

mod columns;
mod replies;
mod signatures;
#[cfg(test)]
mod tests;

use super::ring::RING;
use super::stage::Stage;
use crate::picture::parts::layout::{Beside, Bounds, Layout};
use crate::picture::parts::node::latest_view;
use crate::picture::parts::table::has_logs;
use crate::picture::parts::target::Target;
use crate::picture::parts::viewpoint::Seen;
use crate::picture::parts::{count, tally};
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scenario::subject::Counted;
use crate::scene::NodeScene;
use columns::{Column, ShownCertificate};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::protocol::inspect::Signatures;
use quorarium_engine::translation::tr;

pub(in crate::picture) static CERTIFICATES: Stage = Stage { beside, describe, ..RING };

/// A node's certificates, which are read from its disk while it is down.
fn of(node: &NodeScene) -> &[Signatures] {
    latest_view(node).and_then(|view| view.certificates.as_deref()).unwrap_or_default()
}

/// The selected node's count, or else the headline's. A key moment's own step keeps its count.
fn tally_of<'s>(scene: &'s ShownScene, seen: Seen) -> Option<&'s Count> {
    let is_decided_now = scene.moment.as_ref().is_some_and(|it| it.is_now);
    let is_chosen = matches!(scene.spec.tallied().counted, Counted::Kind(_));
    let is_free = !is_decided_now && !scene.hides_count && !is_chosen;
    let is_selected = |it: &&Count| it.owner.map(|it| Target::Node(it.index())) == seen.selected;

    let mut counts = scene.counts.iter().filter(|count| is_free && count.owner.is_some());
    let selected = counts.find(is_selected);
    let headline = scene.count.as_ref();
    selected.filter(|it| !headline.is_some_and(|own| own.is_same_as(it))).or(headline)
}

fn beside(scene: &ShownScene, layout: &Layout, seen: Seen) -> Vec<Shape> {
    if !has_logs(layout.beside) {
        return (RING.beside)(scene, layout, seen);
    }

    // The certificates say who is counted, so the logs are drawn without the usual ticks.
    let counted = tally_of(scene, seen);
    let mut logs = Layout { beside: Beside::Logs, ..layout.clone() };
    logs.rows.log.1 = replies::right_of_logs(scene, layout.rows);
    let columns = columns::place(&columns::subjects(scene, counted), counted, logs.rows);
    if let Some(first) = columns.first() {
        logs.rows.log.1 = first.left - columns::GAP;
    }

    let mut all = (RING.beside)(scene, &logs, seen);
    all.extend(columns.iter().map(|column| heading(column, counted, layout)));
    all.extend((0..scene.nodes.len()).map(|place| row(scene, layout, place, &columns)));

    let tallied = counted.filter(|_| layout.beside == Beside::All);
    all.extend(replies::shape(scene, tallied, layout.rows, seen));
    if let Some(counted) = tallied.filter(|_| !layout.partition.replaces_count()) {
        all.extend(count::shapes(scene, counted, layout));
    }
    all
}

/// Draws a column's heading, which is bold while the tally counts that certificate.
fn heading(column: &Column, counted: Option<&Count>, layout: &Layout) -> Shape {
    let is_counted = counted.is_some_and(|it| column.subject.is_counted_by(it));
    let class = if is_counted { "axis subject" } else { "axis" };
    let at = Point::new(column.left, layout.rows.indexes());
    Shape::text(
        format!("heading-{}", column.subject.title),
        class,
        at,
        Anchor::Start,
        column.heading(),
    )
}

/// Draws a node's certificates. The one that a key moment is about is highlighted.
fn row(scene: &ShownScene, layout: &Layout, place: usize, columns: &[Column]) -> Shape {
    let node = &scene.nodes[place];
    let decisive = scene.count.as_ref().filter(|it| {
        scene.moment.is_some() && it.owner == Some(NodeId(place as u8)) && it.client.is_none()
    });

    let mut parts = Vec::new();
    for column in columns {
        let certificate = column.subject.at(node);
        let is_news = certificate.is_some_and(|it| it.is_complete || !it.dissenters.is_empty());
        if is_news && decisive.is_some_and(|it| column.subject.is_counted_by(it)) {
            let half = (column.radius + 100).min(layout.rows.pitch / 2 - 10);
            let margin = (half - column.radius).clamp(30, 70);
            let left = column.left - margin;
            let area = Bounds { left, top: -half, right: column.right() + margin, bottom: half };
            parts.push(tally::highlight("decisive".to_string(), area));
        }
        parts.push(signatures::shape(scene, place, column, certificate));
    }

    let class = if node.up { "certificates" } else { "certificates gone" };
    let at = Point::new(0, layout.rows.middle(place));
    let shape = Shape::new(format!("certificates{place}"), class, at, Form::Group { parts });
    let subjects = Vec::from_iter(columns.iter().map(|it| it.subject));
    match words(scene, node, &subjects) {
        words if words.is_empty() => shape,
        words => shape.labelled("img", words),
    }
}

/// Describes a node's certificates as text.
fn words(scene: &ShownScene, node: &NodeScene, subjects: &[ShownCertificate]) -> String {
    let one = |&Signatures { title, signers, needed, .. }: &Signatures| {
        let names =
            Vec::from_iter(signers.iter().map(|it| &*scene.nodes[it.index()].name)).join(", ");
        tr!(
            "{name} holds {title} signatures from {names}, and needs {needed}.",
            name = node.name,
            title,
            names,
            needed
        )
    };
    let certificates = subjects.iter().filter_map(|it| it.at(node));
    Vec::from_iter(certificates.filter(|it| !it.signers.is_empty()).map(one)).join(" ")
}

fn describe(scene: &ShownScene) -> String {
    let subjects = columns::subjects(scene, scene.count.as_ref());
    let certificates =
        scene.nodes.iter().map(|node| words(scene, node, &subjects)).filter(|it| !it.is_empty());
    Vec::from_iter([(RING.describe)(scene)].into_iter().chain(certificates)).join(" ")
}
