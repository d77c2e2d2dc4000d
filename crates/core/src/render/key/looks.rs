//! The key of a cluster's picture. It lists the looks that it finds among the shapes, so it cannot disagree with them.

use super::{Key, SWATCH, Sample, swatch};
use crate::language::{lookup, tr};
use crate::protocol::timers::TimerKind;
use crate::render::layout::{Layout, letters};
use crate::render::rows::{DISK, memory_tag};
use crate::render::sign::Sign;
use crate::render::{Form, Length, Point, Shape, links, node, rivals, votes};
use crate::session::scene::Scene;

/// The least width at which the looks of the entries stand below the logs, and the others below the network.
const IN_TWO_PARTS: u32 = 1_300;

/// True if any of these shapes, or any of their parts, has this class.
fn has(shapes: &[Shape], class: &str) -> bool {
    shapes.iter().any(|shape| {
        shape.has_class(class) || matches!(&shape.form, Form::Group { parts } if has(parts, class))
    })
}

/// Draws the key for a scene, given the shapes that are `drawn` beside its nodes.
pub(crate) fn of_cluster(scene: &Scene, layout: &Layout, drawn: &[Shape]) -> Vec<Shape> {
    // The outlines of quorums explain themselves in the same line.
    let footer = layout.rows.footer.filter(|_| !scene.extras.has_outlines);
    let Some(footer) = footer else { return Vec::new() };
    let (frame, table) = (layout.frame, layout.rows.table);
    // The speed meter has the right end of the line.
    let right = footer.right - scene.speed.as_ref().map_or(0, |it| 80 * letters(it) + 200);
    let (mut first, mut entries, mut others) = (Key::default(), Key::default(), Key::default());
    add_notes(scene, layout, &mut first);
    if scene.nodes.iter().any(|node| node.is_byzantine) {
        first.add(Sample::Own(vec![node::mask(Point::new(80, 0))], 160), tr!("Byzantine"));
    }
    add_faulty_links(scene, layout, &mut first);
    add_entries(scene, drawn, frame.is_narrow(), &mut entries);
    add_others(scene, layout, drawn, &mut others);
    let second = match frame.width >= IN_TWO_PARTS && layout.is_ring() {
        true => entries.shape(table.left, right, frame),
        false => {
            first.0.append(&mut entries.0);
            None
        }
    };
    first.0.append(&mut others.0);
    let end = if second.is_some() { table.left - 200 } else { right };
    first.shape(footer.left, end, frame).into_iter().chain(second).collect()
}

/// Adds what had no room in the picture itself.
fn add_notes(scene: &Scene, layout: &Layout, key: &mut Key) {
    let mut note = |class, words| key.add_as(class, Sample::Own(Vec::new(), 0), words);
    let candidates = rivals::left_out(scene, layout);
    if candidates > 0 {
        note("", tr!("Candidates not shown: {candidates}", candidates));
    }
    // A small picture has no line for a node's status.
    for node in scene.nodes.iter().filter(|node| node.clock != 1_000) {
        note("", format!("{}: {}", node.name, node.local.as_deref().unwrap_or_default()));
    }
    let clients = layout.clients.iter().filter(|spot| spot.is_none()).count();
    if clients > 0 {
        note("", tr!("Clients not shown: {clients}", clients));
    }
}

/// Adds the links that work only partly. Their looks are the hardest to guess, so they come early.
fn add_faulty_links(scene: &Scene, layout: &Layout, key: &mut Key) {
    if layout.links.iter().any(|&(from, to)| links::is_one_way(scene, from, to)) {
        let arrow = links::one_way("cut", Point::new(80, 0), Point::new(160, 0), 90);
        key.add(Sample::Own(vec![arrow], 160), tr!("one-way link"));
    }
    if layout.links.iter().any(|&(from, to)| links::is_lossy(scene, from, to)) {
        let line = Shape::path("lk lossy", Point::default(), "M0 0h22");
        key.add(Sample::Own(vec![line], SWATCH.0), tr!("lossy link"));
    }
}

fn add_entries(scene: &Scene, drawn: &[Shape], is_narrow: bool, key: &mut Key) {
    let (decided, origin) = (lookup(scene.vocabulary.decided), Point::default());
    let mut add = |classes: &str, parts, words: &str| {
        if classes.split(' ').any(|class| has(drawn, class)) {
            key.add(Sample::Own(parts, SWATCH.0), words);
        }
    };
    add(
        "strike",
        vec![swatch("hol"), Shape::path("strike", origin, "M0 0h22")],
        tr!("overwritten"),
    );
    // An open question draws an unlearned value as not chosen, so the key must not tell the two apart.
    add("ok hol", vec![swatch("ok")], decided);
    add("hol unlearned", vec![swatch("hol")], &tr!("not {decided}", decided));
    let tray = Shape::new("tray", "tray", Point::new(0, -90), Form::rect(SWATCH.0, 180, 40));
    let crashed = if is_narrow { tr!("crashed") } else { tr!("crashed, kept on disk") };
    add("tray", vec![tray, Shape::path("disk", Point::new(110, 0), DISK)], crashed);
    let knows = tr!("node knows it is {decided}", decided);
    add("known", vec![Shape::path("known", origin, "M1 3h20v-4")], &knows);
    add("memory", vec![memory_tag(Point::new(110, 0))], tr!("not on disk yet"));
}

fn add_others(scene: &Scene, layout: &Layout, drawn: &[Shape], key: &mut Key) {
    let (middle, origin) = (Point::new(80, 0), Point::default());
    let mut timers = scene.nodes.iter().filter_map(node::timeout);
    if let Some(timer) = timers.next() {
        let arc = |class, share| {
            Shape::new(class, class, middle, Form::Arc { radius: Length(60), share })
        };
        let words =
            if timer.kind == TimerKind::Election { tr!("election timer") } else { tr!("timeout") };
        let sample = Sample::Own(vec![arc("spent", 1_000), arc("left", 700)], 160);
        key.add_as("wait", sample, words.to_string());
    }
    if votes::arrows(scene, layout).next().is_some() {
        let arrow = Shape::path("pointer", origin, "M1 0h14M10-5l5 5-5 5");
        key.add(Sample::Own(vec![arrow], 160), tr!("voted for"));
    }
    if links::cuts(scene, layout).any(|(from, to, _)| !links::is_one_way(scene, from, to)) {
        key.add(Sample::Own(vec![links::scissors("cut", middle, 90)], 160), tr!("cut link"));
    }
    if scene.nodes.iter().any(|node| node.up && node.paused) {
        key.add(Sample::Own(vec![node::pause_tag(middle)], 160), tr!("paused"));
    }
    let signs = [
        (Sign::Yes, tr!("counted")),
        (Sign::No, tr!("rejected")),
        (Sign::Pending, tr!("reply in flight")),
    ];
    for (sign, words) in signs.into_iter().filter(|(sign, _)| has(drawn, sign.class())) {
        key.add(Sample::Sign(sign), words);
    }
    if has(drawn, "glow") {
        key.add(Sample::Cell("glow"), tr!("just changed"));
    }
}
