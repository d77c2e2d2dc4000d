//! The stage: the nodes of a cluster, the links between them, and the messages in flight, at one instant.

mod fetched;

#[doc(hidden)]
pub use fetched::beside_console;
pub use fetched::{default_server, fetch};

use super::footer::CLIENT_WIDEST;
use super::layout::{Beside, Bounds, Layout, along, count, tenths};
use super::members::MEMBERS;
use super::message::Flight;
use super::node::{self, Attention};
use super::ring::RING;
use super::target::Target;
use super::timeline::Lane;
use super::{Anchor, Form, Frame, Point, Shape, hue, px};
use crate::language::tr;
use crate::protocol::cluster::NodeId;
use crate::protocol::command::written;
use crate::protocol::deferred::Deferred;
use crate::protocol::headline::{Count, in_words};
use crate::protocol::sort::sort_by_number;
use crate::protocol::time::Micros;
use crate::session::scene::{ClientScene, MessageEnd, MessageScene, NodeScene, Scene};

/// The view options of the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StageParams {
    /// The size of the stage.
    pub frame: Frame,
    /// The instant that is shown, at or after the scene's own; messages and timers are drawn for it.
    pub clock: Micros,
    /// The node that the panel describes.
    pub selected: Option<usize>,
    /// What is drawn beside the nodes.
    pub beside: Beside,
}

/// The reader's context: the selected target, and the previous scene, whose differences are highlighted.
#[derive(Clone, Copy, Default)]
pub struct Seen<'a> {
    /// The selected target.
    pub selected: Option<Target>,
    /// The scene one step before.
    pub before: Option<&'a Scene>,
}

/// The drawing of a protocol's cluster.
pub struct Stage {
    /// Computes the position of everything.
    pub layout: fn(&Scene, Frame, Beside) -> Layout,
    /// Draws the nodes' logs and the count of the headline, which change only with a step.
    pub beside: fn(&Scene, &Layout, Seen) -> Vec<Shape>,
    /// Describes the same content as text.
    pub describe: fn(&Scene) -> String,
    /// The lanes that this stage adds to the timeline.
    pub lanes: fn(&Scene) -> Vec<Lane>,
    /// True if members are drawn at the right edge too.
    pub has_members_on_the_right: bool,
}

/// The description of a service's stage, which the service provides.
pub(super) fn describe_service(scene: &Scene) -> String {
    scene.service.as_ref().map_or_else(String::new, ToString::to_string)
}

/// The CSS classes of the headline above the stage. On a phone, a longer headline gets smaller letters.
#[doc(hidden)]
pub fn headline_class(headline: &str) -> &'static str {
    match headline.chars().count() {
        ..=22 => "headline",
        23..=30 => "headline long",
        _ => "headline longer",
    }
}

/// Draws the marks of a scene's consequences, away from the given shapes.
type Marks = fn(&Scene, &Layout, &[&Shape]) -> Vec<Shape>;

// A new lab has neither consequences nor membership changes, so it does not download the code that draws them.
#[doc(hidden)]
pub static MARKS: Deferred<Marks> = Deferred::new(super::consequences::marks);
static MEMBERS_STAGE: Deferred<&Stage> = Deferred::new(&MEMBERS);

pub(crate) fn provide_deferred() {
    MARKS.provide(super::consequences::marks);
    MEMBERS_STAGE.provide(&MEMBERS);
}

/// Picks the stage for a scene: a service's stage, the ballot stage, or a stage for nodes without member roles.
pub fn of(scene: &Scene) -> &'static Stage {
    if scene.service.is_some() {
        return fetched::stage(scene);
    }
    match scene.nodes.iter().any(|node| node.part.is_some()) {
        true => fetched::ballots(),
        false if scene.members.is_some() => MEMBERS_STAGE.get().unwrap_or(&RING),
        false => &RING,
    }
}

impl Stage {
    /// The pairs of nodes that exchange messages, lower index first. They do not depend on the frame.
    pub fn links(&self, scene: &Scene) -> Vec<(usize, usize)> {
        (self.layout)(scene, Frame { width: 1_056, height: 440 }, Beside::All).links
    }

    /// The whole picture, in back-to-front order.
    pub fn picture(&self, scene: &Scene, seen: Seen, look: StageParams) -> Vec<Shape> {
        let layout = (self.layout)(scene, look.frame, look.beside);
        let mut all = (self.beside)(scene, &layout, seen);
        all.extend(self.shapes(scene, look));
        let marks = super::consequences::marks(scene, &layout, &all.iter().collect::<Vec<_>>());
        all.extend(marks);
        all
    }

    /// The nodes, the links and the messages.
    pub fn shapes(&self, scene: &Scene, look: StageParams) -> Vec<Shape> {
        let layout = (self.layout)(scene, look.frame, look.beside);
        let mut all: Vec<Shape> = links(scene, &layout).collect();
        all.extend(votes(scene, &layout));
        let (trails, messages) = flights(scene, look, &layout);
        all.extend(trails);
        let nodes = || figures(scene, &layout);
        all.extend(nodes().filter_map(|(at, it)| node::timer_arc(at, it, &layout, look.clock)));
        all.extend(super::gauges::shapes(scene, &layout, look.clock));
        let clients = scene.clients.iter().enumerate();
        all.extend(clients.map(|(at, it)| client(at, it, &layout)));
        // The speed meter shares the last line with the clients.
        let Frame { width, height } = look.frame;
        let is_taken = look.frame.is_narrow() && scene.count.is_some();
        let fits = |text: &&String| {
            !is_taken && 180 * scene.clients.len() + 9 * text.len() < width as usize
        };
        let class = if scene.speed.as_ref() == Some(&scene.headline) {
            "lab1 meter again"
        } else {
            "lab1 meter"
        };
        let corner = super::pen::at(width as i32 - 16, height as i32 - 14);
        all.extend(
            scene
                .speed
                .iter()
                .filter(fits)
                .map(|it| Shape::text("meter", class, corner, Anchor::End, it)),
        );
        all.extend(cut_marks(scene, &layout));
        all.extend(nodes().map(|(at, it)| {
            node::figure(at, it, &scene.vocabulary, &layout, attention(at, it, scene, look))
        }));
        all.extend(
            nodes().filter_map(|(at, it)| node::caption(at, it, scene, &layout, look.clock)),
        );
        all.extend(nodes().filter_map(|(at, it)| node::badge(at, it, &layout)));
        all.extend(messages);
        all
    }
}

/// The nodes that are drawn as figures, with their indexes.
fn figures<'s>(scene: &'s Scene, layout: &Layout) -> impl Iterator<Item = (usize, &'s NodeScene)> {
    scene
        .nodes
        .iter()
        .enumerate()
        .filter(|(at, _)| !layout.without_figure.contains(NodeId(*at as u8)))
}

/// Draws each vote in a leader election as an arrow to the node that it supports.
fn votes(scene: &Scene, layout: &Layout) -> Vec<Shape> {
    let vote = |(index, node): (usize, &NodeScene)| {
        let view = node.view.as_ref().filter(|_| node.up)?;
        let whom = view.votes_for.filter(|whom| *whom != index && *whom < scene.nodes.len())?;
        let (from, to) = (layout.edge(index, whom), layout.edge(whom, index));
        let back = |length: i32| along(to, from, length);
        let (neck, tip) = (back(160), back(0));
        let (x, y) = ((tip.x.0 - neck.x.0) / 2, (tip.y.0 - neck.y.0) / 2);
        let [one, other] = [1, -1].map(|side| Point::new(neck.x.0 - side * y, neck.y.0 + side * x));
        let data = format!("M{from}L{neck}M{one}L{tip}L{other}z");
        let class = format!("vote {}", hue(view.epoch));
        Some(Shape::new(format!("vote-{index}"), class, Point::default(), Form::Path { data }))
    };
    scene.nodes.iter().enumerate().filter_map(vote).collect()
}

/// Makes the Tab key stop at the selected target, if it is on the stage; otherwise at the selected node.
pub fn set_tab_stop(shapes: &mut [Shape], target: Option<Target>) {
    let key = target.map(|target| target.to_string()).unwrap_or_default();
    if shapes.iter().any(|shape| shape.key == key && shape.label.is_some()) {
        for shape in shapes {
            if let Some(label) = &mut shape.label {
                label.is_tab_stop = shape.key == key;
            }
        }
    }
}

/// The title of the whole stage.
pub fn title(scene: &Scene, protocol: &str) -> String {
    let count = in_words(scene.members().count());
    let nodes = if scene.members().count() == 1 { tr!("node") } else { tr!("nodes") };
    tr!("Cluster of {count} {protocol} {nodes}", count, protocol, nodes)
}

fn attention(index: usize, node: &NodeScene, scene: &Scene, look: StageParams) -> Attention {
    let is_touched = |node: &NodeScene| node.variables.iter().any(|it| it.written_in == scene.step);
    Attention {
        is_selected: look.selected == Some(index),
        is_touched: scene.step > 0 && is_touched(node),
        is_tab_stop: look.selected.unwrap_or_default() == index,
    }
}

/// Whether the link is cut from `from` to `to`, and whether it is cut in the opposite direction.
fn cut(scene: &Scene, from: usize, to: usize) -> (bool, bool) {
    (scene.cuts.contains(&(from, to)), scene.cuts.contains(&(to, from)))
}

/// Each link is a thin visible line, and a thick invisible one that is easier to click.
fn links(scene: &Scene, layout: &Layout) -> impl Iterator<Item = Shape> {
    layout.links.iter().map(|&(from, to)| {
        let (start, end) = (layout.edge(from, to), layout.edge(to, from));
        let class = if cut(scene, from, to) == (false, false) { "lk" } else { "lk cut" };
        let form = || layout.way(start, end, end, 1_000);
        let line = |key: &str, class: &str| Shape::new(key, class, start, form());
        let parts = vec![line("line", class), line("hit", "hit")];
        let key = Target::Link(from, to).to_string();
        let words = link_words(scene, from, to);
        Shape::new(key, "link", Point::default(), Form::Group { parts }).labelled("button", words)
    })
}

fn link_words(scene: &Scene, from: usize, to: usize) -> String {
    let (a, b) = (&scene.nodes[from].name, &scene.nodes[to].name);
    match cut(scene, from, to) {
        (true, true) => tr!("link between {a} and {b} is cut", a, b),
        (true, false) => tr!("link from {a} to {b} is cut", a, b),
        (false, true) => tr!("link from {b} to {a} is cut", b, a),
        (false, false) => tr!("link between {a} and {b}", a, b),
    }
}

/// The marks of cut links: in the middle, or near the end that receives nothing.
fn cut_marks(scene: &Scene, layout: &Layout) -> impl Iterator<Item = Shape> {
    layout.links.iter().filter_map(|&(from, to)| {
        let share = match cut(scene, from, to) {
            (true, true) => 500,
            (true, false) => 750,
            (false, true) => 250,
            (false, false) => return None,
        };
        let at = layout.on_way(layout.edge(from, to), layout.edge(to, from), share);
        Some(cut_mark(format!("cut-{from}-{to}"), at))
    })
}

/// A pair of scissors on black, the color of the reader's own actions.
fn cut_mark(key: String, at: Point) -> Shape {
    let data =
        "M-3.6 -3.4 6 3.6M-3.6 3.4 6 -3.6M-4.4 -5.6a1.8 1.8 0 1 0 .1 0zM-4.4 2a1.8 1.8 0 1 0 .1 0z";
    let parts = vec![
        Shape::new("back", "bg", Point::default(), Form::Circle { radius: px(11) }),
        Shape::new("mark", "fg", Point::default(), Form::Path { data: data.to_string() }),
    ];
    Shape::new(key, "hand", at, Form::Group { parts })
}

/// The position of a client. Clients are in the footer or in their side of a partition. Otherwise they start in the lower
/// left corner, side by side if the last line is free, or else stacked.
fn client_position(index: usize, layout: &Layout) -> Point {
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
fn client_bounds(client: &ClientScene, at: Point, layout: &Layout) -> Bounds {
    let letters = count(fitting_exchange(client, at, layout).chars().count());
    Bounds { right: at.x.0 + 200 + LETTER * letters, ..Bounds::around(at, 260, 280) }
}

fn client(index: usize, client: &ClientScene, layout: &Layout) -> Shape {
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

/// The trails, which lie under the nodes, and the messages, which lie over them.
fn flights(scene: &Scene, look: StageParams, layout: &Layout) -> (Vec<Shape>, Vec<Shape>) {
    let clients = scene.clients.iter().enumerate();
    let clients = clients.map(|(at, it)| client_bounds(it, client_position(at, layout), layout));
    let nodes = figures(scene, layout).flat_map(|(at, node)| {
        std::iter::once(layout.body(at)).chain(node::labels(at, node, layout))
    });
    let mut taken: Vec<Bounds> = nodes.chain(clients).collect();
    let mut labels: Vec<Bounds> = Vec::new();
    let is_entry_or_read = |count: &Count| count.entry.is_some() || count.is_pending;
    // While there is a leader and nothing is counted, replies only show that their senders are up.
    let is_counting =
        scene.count.as_ref().is_some_and(is_entry_or_read) || scene.leader().is_none();
    let drawn = by_direction(scene).into_iter().filter_map(|(from, to, messages)| {
        let (start, end) = (center(from, scene, layout)?, center(to, scene, layout)?);
        let exit = |of: &MessageEnd, at: Point, to: Point| match of {
            MessageEnd::Node(index) => layout.exit(*index, to),
            MessageEnd::Client(_) => along(at, to, 200),
        };
        let (from_edge, to_edge) = match (from, to) {
            (MessageEnd::Node(from), MessageEnd::Node(to)) if from == to => layout.to_itself(*from),
            (MessageEnd::Node(from), MessageEnd::Node(to)) => {
                (layout.edge(*from, *to), layout.edge(*to, *from))
            }
            _ => (exit(from, start, end), exit(to, end, start)),
        };
        let is_labeled = is_counting
            || matches!(to, MessageEnd::Client(_))
            || messages.iter().all(|it| !it.is_reply);
        // In a service, only the messages of programs get labels, and only on a wide stage.
        let is_program = |end: &MessageEnd| match end {
            MessageEnd::Node(at) => scene.nodes[*at].program.is_some(),
            MessageEnd::Client(_) => false,
        };
        let is_labeled = match scene.service {
            Some(_) => look.frame.width >= 800 && (is_program(from) || is_program(to)),
            None => is_labeled,
        };
        let is_waiting = scene.network_manual;
        let flight = Flight {
            messages,
            from: from_edge,
            to: to_edge,
            is_told: is_labeled || is_waiting,
            is_waiting,
            layout,
        };
        let spot = flight.avoid(flight.spot(look.clock, &taken), &labels);
        labels.extend(flight.label_bounds(spot));
        taken.push(flight.bounds(spot));
        let way = tr!("from {from} to {to}", from = scene.name_of(from), to = scene.name_of(to));
        Some((flight.trail(spot), flight.shape(spot, &way)))
    });
    drawn.unzip()
}

/// The messages in flight, grouped by direction, starting with the direction of the oldest. A few messages that wait for
/// manual delivery are not grouped, so that the reader can pick each one.
fn by_direction(scene: &Scene) -> Vec<(&MessageEnd, &MessageEnd, Vec<&MessageScene>)> {
    let mut ways: Vec<(&MessageEnd, &MessageEnd, Vec<&MessageScene>)> = Vec::new();
    let groups = !scene.network_manual || scene.messages.len() > 10;
    for message in &scene.messages {
        let (from, to) = (&message.from, &message.to);
        match ways.iter_mut().find(|(start, end, _)| groups && (*start, *end) == (from, to)) {
            Some((_, _, messages)) => messages.push(message),
            None => ways.push((from, to, vec![message])),
        }
    }
    for (_, _, messages) in &mut ways {
        sort_by_number(messages, |message| message.due.0);
    }
    ways
}

fn center(end: &MessageEnd, scene: &Scene, layout: &Layout) -> Option<Point> {
    match end {
        MessageEnd::Node(index) => layout.places.get(*index).copied(),
        MessageEnd::Client(name) => {
            let index = scene.clients.iter().position(|client| client.name == *name)?;
            Some(client_position(index, layout))
        }
    }
}

#[cfg(test)]
mod tests;
