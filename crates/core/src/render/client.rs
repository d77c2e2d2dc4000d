//! Draws the clients of a protocol, each with its last command and the reply.

use super::footer::CLIENT_WIDEST;
use super::layout::{Bounds, Layout, count, tenths};
use super::{Anchor, Form, Point, Shape, px};
use crate::language::tr;
use crate::protocol::command::written;
use crate::session::scene::ClientScene;

/// The position of a client. Clients are in the footer or in their side of a partition. Otherwise they start in the lower
/// left corner, side by side if the last line is free, or else stacked.
pub(super) fn client_position(index: usize, layout: &Layout) -> Point {
    if let Some((at, _)) = layout.rows.footer.and_then(|footer| footer.client(index)) {
        return at;
    }
    if let Some((_, at, _)) = layout.partition.clients.get(index) {
        return *at;
    }
    let (index, fit) = (count(index), clients_per_line(layout));
    let y = tenths(layout.frame.height) - 200 - 400 * (index / fit);
    Point::new(260 + CLIENT_WIDEST * (index % fit), y)
}

fn clients_per_line(layout: &Layout) -> i32 {
    let top = tenths(layout.frame.height) - 280;
    let is_free = layout.places.iter().all(|it| it.y.0 + layout.outer() < top);
    if is_free { (layout.rows.log.1 / CLIENT_WIDEST).max(1) } else { 1 }
}

/// The client's last command, and the reply.
fn exchange(client: &ClientScene) -> String {
    format!("{}: {}", written(&client.command), client.heard.as_deref().unwrap_or(tr!("waiting")))
}

/// The part of the exchange that fits beside a client at this position: all of it, the reply, or nothing.
fn fitting_exchange(client: &ClientScene, at: Point, layout: &Layout) -> String {
    let is_in_line = clients_per_line(layout) > 1 && at.y.0 == tenths(layout.frame.height) - 200;
    let end = if is_in_line { at.x.0 + CLIENT_WIDEST - 160 } else { layout.free_until(at.y.0) };
    let in_side = layout.partition.clients.iter().find(|(name, ..)| *name == client.name);
    let room = in_side.map_or(end - at.x.0 - 200, |(.., room)| *room);
    let room = layout.rows.footer.and_then(|footer| footer.client(0)).map_or(room, |it| it.1);
    let fits = |text: &String| count(text.chars().count()) * LETTER <= room;
    let reply = client.heard.as_deref().unwrap_or(tr!("waiting")).to_string();
    [exchange(client), reply].into_iter().find(fits).unwrap_or_default()
}

/// The width of a letter in a client's text.
const LETTER: i32 = 74;

/// The bounds of a client and of the text beside it.
pub(super) fn client_bounds(client: &ClientScene, at: Point, layout: &Layout) -> Bounds {
    let letters = count(fitting_exchange(client, at, layout).chars().count());
    Bounds { right: at.x.0 + 200 + LETTER * letters, ..Bounds::around(at, 260, 280) }
}

pub(super) fn client(index: usize, client: &ClientScene, layout: &Layout) -> Shape {
    let square = Form::Rect { width: px(26), height: px(26), corner: px(4) };
    let mut parts = vec![
        Shape::new("square", "body", Point::new(-130, -130), square),
        Shape::text("name", "nm", Point::new(0, 42), Anchor::Middle, &*client.name),
    ];
    let at = client_position(index, layout);
    let (seen, whole) = (fitting_exchange(client, at, layout), exchange(client));
    // Speech control matches the visible words, so they come first.
    let words = match seen.is_empty() || seen == whole {
        true => whole,
        false => format!("{seen}, {}", written(&client.command)),
    };
    if !seen.is_empty() {
        parts.push(Shape::text("heard", "lab2 m", Point::new(200, 42), Anchor::Start, seen));
    }
    Shape::new(format!("client-{index}"), "client", at, Form::Group { parts })
        .labelled("button", tr!("{name} {words}, client", name = client.name, words))
}
