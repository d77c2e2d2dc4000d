//! The stage for membership changes. The nodes form a row, with the focused entry below each node. Below the entries is a
//! bracket for each group that must reach a majority. Learners are outside the brackets.

use super::stage::{Seen, Stage};
use crate::language::{lookup, tr};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::written;
use crate::protocol::headline::in_words;
use crate::protocol::inspect::{MemberGroup, MembersView};
use crate::protocol::quorum_sizes::QuorumKind;
use crate::render::parts::docks::Docks;
use crate::render::parts::font::Font;
use crate::render::parts::key::{self, Footer};
use crate::render::parts::layout::{AROUND, Beside, Bounds, Layout, Rows, count, tenths};
use crate::render::parts::node::latest_view;
use crate::render::parts::partition;
use crate::render::parts::target::Target;
use crate::render::parts::{client, rows};
use crate::render::{Anchor, Form, Frame, Length, Point, Shape};
use crate::session::showing::scene::{MessageEnd, Scene};

/// The row of nodes, with the quorum brackets.
pub static MEMBERS: Stage = Stage {
    layout: |scene, frame, beside| {
        partition::grouped(scene, frame, &|it| layout(scene, it, beside))
    },
    beside: |scene, layout, seen| partition::behind(scene, layout, beside(scene, layout, seen)),
    describe,
    lanes: |_| Vec::new(),
    has_members_on_the_right: true,
};

/// The minimum width that leaves room for titles on the left.
const WITH_TITLES: u32 = 640;

/// The height that a bracket needs with one line of text, and the minimum space for the messages above the nodes.
const BRACKET: i32 = 320;
const ABOVE: i32 = 380;

/// The width of those titles.
const TITLES: i32 = 1_400;

/// The space for the words after a count.
const WORDS: i32 = 2_000;
const WORDS_NARROW: i32 = 1_700;
const WORDS_ONE_LINE: i32 = 2_400;

/// The maximum radius of a node, and the maximum distance between two nodes.
const RADIUS: i32 = 340;
const PITCH: i32 = 1_800;

/// The gap before the non-voting nodes, as a percentage of the distance between two nodes.
const APART: i32 = 40;

/// The vertical positions in the picture.
struct Heights {
    /// The middle of the nodes.
    nodes: i32,
    /// The upper edge of the entries, and their height.
    cells: i32,
    cell: i32,
    /// The upper edge of the first bracket, and the distance from one to the next.
    brackets: i32,
    bracket: i32,
}

impl Heights {
    fn new(scene: &Scene, frame: Frame, radius: i32) -> Heights {
        let groups = count(scene.members.as_ref().map_or(1, |members| members.groups.len().max(1)));
        let height = tenths(frame.height);
        let cell = (height * 8 / 100).clamp(200, 460);
        // The clients get the line above the key. In a low picture, the nodes move up to make room for the brackets.
        let clients = if scene.clients.is_empty() { 0 } else { client::LINE };
        let bottom = height - key_height(scene, frame) - clients;
        let spare = bottom - BRACKET * groups - height / 50 - cell - 150 - 2 * radius;
        let nodes = (height * 24 / 100).min(spare).max(ABOVE) + radius;
        let cells = nodes + radius + 150;
        let brackets = cells + cell + height / 50;
        let bracket = (bottom - brackets) / groups;
        Heights { nodes, cells, cell, brackets, bracket: bracket.min(1_500) }
    }
}

/// The height of the key, which also explains the outlines of quorums. Without those, a low picture has no key, because
/// its brackets need the room.
fn key_height(scene: &Scene, frame: Frame) -> i32 {
    if frame.height >= 340 || scene.extras.has_outlines { key::height(frame) } else { 0 }
}

fn layout(scene: &Scene, frame: Frame, beside: Beside) -> Layout {
    let size = scene.nodes.len();
    let voters = scene.members.as_ref().map_or(NodeSet::EMPTY, MembersView::voters);
    let is_outside =
        |place: usize| !voters.contains(NodeId(u8::try_from(place).unwrap_or(u8::MAX)));
    // Non-voting nodes at the end of the row are set apart.
    let apart = (0..size).rev().take_while(|place| is_outside(*place)).count();
    let apart = if apart < size { apart } else { 0 };
    let left = if frame.width >= WITH_TITLES { TITLES } else { 60 };
    let room = tenths(frame.width) - left - if frame.is_narrow() { 60 } else { 200 };
    let places = 100 * count(size) + if apart > 0 { APART } else { 0 };
    let pitch = (room * 100 / places.max(1)).min(PITCH);
    let radius = RADIUS.min((pitch / 2 - AROUND).max(110)).min(tenths(frame.height) * 8 / 100);
    let heights = Heights::new(scene, frame, radius);
    let place = |at: usize| {
        let gap = if at + apart >= size { pitch * APART / 100 } else { 0 };
        Point::new(left + pitch / 2 + pitch * count(at) + gap, heights.nodes)
    };
    let is_cut = |(from, to): &(usize, usize)| {
        scene.cuts.contains(&(*from, *to)) || scene.cuts.contains(&(*to, *from))
    };
    let pairs = (0..size).flat_map(|from| (from + 1..size).map(move |to| (from, to)));
    Layout {
        frame,
        beside,
        places: (0..size).map(place).collect(),
        radius,
        links: pairs.filter(is_cut).collect(),
        rows: Rows {
            pitch,
            footer: Footer::new(160, tenths(frame.width) - 160, key_height(scene, frame)),
            ..Rows::between(0, 0, 1)
        },
        captions: vec![None; size],
        ends: vec![None; size],
        is_row: true,
        ports: Vec::new(),
        lettered: vec![Bounds {
            left: 0,
            top: heights.cells,
            right: tenths(frame.width),
            bottom: tenths(frame.height),
        }],
        clients: client::in_line(
            scene,
            tenths(frame.width),
            tenths(frame.height) - key_height(scene, frame),
        ),
        docks: Docks::Anywhere,
        labels: Vec::new(),
        service: None,
        without_figure: NodeSet::EMPTY,
        partition: partition::Areas::default(),
    }
}

/// Draws the focused entry at each node, and the brackets.
fn beside(scene: &Scene, layout: &Layout, seen: Seen) -> Vec<Shape> {
    let Some(members) = scene.members.as_ref() else { return Vec::new() };
    if matches!(layout.beside, Beside::Writes | Beside::Nothing) {
        return Vec::new();
    }
    let heights = Heights::new(scene, layout.frame, layout.radius);
    // There is no focused entry until a node starts counting toward a quorum.
    let is_asked = !members.what.is_empty();
    let nodes = 0..if is_asked { scene.nodes.len() } else { 0 };
    let mut all: Vec<Shape> =
        nodes.map(|place| entry(scene, members, place, layout, &heights, seen)).collect();
    if layout.frame.width >= WITH_TITLES {
        let base = heights.cells + heights.cell / 2;
        let title = |key: &'static str, class, y, text: &str| {
            Shape::text(key, class, Point::new(200, y), Anchor::Start, text)
        };
        all.push(title("question", "role now", base - 10, &members.what));
        let repeats_title = members.says.eq_ignore_ascii_case(&members.what);
        if !repeats_title && !is_disputed(scene, members) {
            all.push(title("says", "lab2", base + 170, &members.says));
        }
    }
    // Learners get their own line, outside all brackets.
    let learners = members.learners.iter().filter_map(|(node, _)| layout.places.get(node.index()));
    let learners: Vec<i32> = learners.map(|place| place.x.0).collect();
    if let (Some(first), Some(last)) = (learners.first(), learners.last())
        && layout.frame.width >= WITH_TITLES
        && heights.bracket >= 900
    {
        let says = tr!("non-voting");
        let at = Point::new((first + last) / 2, heights.brackets + 200);
        all.push(Shape::text("learners", "lab2", at, Anchor::Middle, says));
    }
    if layout.beside == Beside::All && !scene.extras.hides_count {
        let groups = members.groups.iter().enumerate();
        all.extend(
            groups.map(|(at, group)| bracket(scene, (at, group), is_asked, layout, &heights)),
        );
    }
    all.extend(key::of_cluster(scene, layout, &all));
    all
}

/// True if the nodes have different entries at the focused index, so that one caption cannot name them all.
fn is_disputed(scene: &Scene, members: &MembersView) -> bool {
    let cells = scene.nodes.iter().filter_map(latest_view).flat_map(|view| &view.log);
    let mut terms = cells.filter(|cell| Some(cell.index) == members.entry).map(|cell| cell.epoch);
    terms.next().is_some_and(|first| terms.any(|term| term != first))
}

/// Draws a node's copy of the focused entry, which is solid once it is committed. A learner shows how
/// much of the log it has.
fn entry(
    scene: &Scene,
    members: &MembersView,
    place: usize,
    layout: &Layout,
    heights: &Heights,
    seen: Seen,
) -> Shape {
    let width = (layout.rows.pitch * 84 / 100).min(1_160);
    let at = Point::new(layout.places[place].x.0 - width / 2, heights.cells);
    let form = |width: i32| Form::Rect {
        width: Length(width),
        height: Length(heights.cell),
        corner: Length(40),
    };
    let mut parts = vec![Shape::new("back", "c", Point::default(), form(width))];
    let node = &scene.nodes[place];
    let id = NodeId(u8::try_from(place).unwrap_or(u8::MAX));
    let log = |scene: &Scene| {
        let view = scene.nodes.get(place).and_then(latest_view);
        view.and_then(|view| {
            view.log.iter().find(|cell| Some(cell.index) == members.entry).cloned()
        })
    };
    let found = log(scene);
    // A snapshot may cover the entry.
    let covers = |entry: u64| latest_view(node).is_some_and(|view| view.covered >= entry);
    let is_covered = members.entry.is_some_and(covers);
    let learns = members.learners.iter().find(|(learner, _)| *learner == id);
    let (class, text) = match (&found, learns) {
        (_, Some((_, percent))) => {
            let part = (width - 80) * i32::from(*percent) / 100;
            parts.push(Shape::new("part", "part", Point::default(), form(part + 80)));
            // A new leader does not know yet what a learner has.
            let learnt = if *percent == 0 { tr!("learner").into() } else { format!("{percent}%") };
            ("cell none learns t0".to_string(), learnt)
        }
        (Some(cell), None) => {
            let text = match is_disputed(scene, members) {
                true => {
                    format!("{}{} {}", scene.vocabulary.letter, cell.number, written(&cell.label))
                }
                false => tr!("stored").to_string(),
            };
            (scene.cell_class(cell), text)
        }
        (None, None) if is_covered => ("cell ok t0".to_string(), tr!("stored").to_string()),
        (None, None) if members.entry.is_none() => {
            let has_voted = members.groups.iter().any(|group| group.counted.contains(id));
            let class = if has_voted { "cell plain" } else { "cell none" };
            let epoch = latest_view(node).map(|view| view.epoch).unwrap_or_default();
            let voted = if has_voted { tr!("voted") } else { "" };
            (format!("{class} {}", scene.hue(epoch)), voted.to_string())
        }
        (None, None) if !members.voters().contains(id) => {
            ("cell none t0".to_string(), tr!("not a member").to_string())
        }
        (None, None) => {
            let carries = |message: &&crate::session::showing::scene::MessageScene| {
                message.to == MessageEnd::Node(place)
                    && !message.is_reply
                    && !message.word.is_empty()
            };
            let is_coming = node.up && scene.messages.iter().any(|message| carries(&message));
            (
                "cell none t0".to_string(),
                if is_coming { tr!("in flight") } else { tr!("missing") }.to_string(),
            )
        }
    };
    let fits = Font::STRONG.width(&text) + 60 <= width;
    let base = Point::new(width / 2, heights.cell / 2 + 46);
    let seen_text = if fits { text.as_str() } else { "" };
    parts.push(Shape::text("label", "w", base, Anchor::Middle, seen_text));
    let is_new = found.is_some() && seen.before.is_some_and(|before| log(before).is_none());
    if is_new {
        parts.insert(0, rows::glow(width, heights.cell));
    }
    let words = match (learns, members.entry) {
        (Some(_), _) => {
            tr!("{text}, replication progress of learner {name}", text, name = node.name)
        }
        (None, Some(index)) => {
            tr!("{text}, entry {index} on {name}", text, index, name = node.name)
        }
        (None, None) => format!("{text}, {}", node.name),
    };
    let key = match members.entry {
        Some(index) => Target::Cell(place, index).to_string(),
        None => format!("vote{place}"),
    };
    Shape::new(key, class, at, Form::Group { parts }).labelled("img", words)
}

/// The quorum size of a group, whose members are counted for an entry or else as votes.
fn needed(scene: &Scene, of: usize) -> usize {
    let counts_entry = scene.members.as_ref().is_some_and(|members| members.entry.is_some());
    scene.quorum_of(if counts_entry { QuorumKind::Commit } else { QuorumKind::Election }, of)
}

/// Says how close a count is to a quorum, such as "a majority" or "one short".
fn verdict(scene: &Scene, have: usize, of: usize) -> String {
    match needed(scene, of).saturating_sub(have) {
        0 if 2 * have <= of => tr!("Quorum").to_string(),
        0 => tr!("a majority").to_string(),
        short => tr!("{n} short", n = in_words(short)),
    }
}

/// Draws a group as a line below its nodes, with a tick to each node and the number that are counted.
fn bracket(
    scene: &Scene,
    (at, group): (usize, &MemberGroup),
    is_asked: bool,
    layout: &Layout,
    heights: &Heights,
) -> Shape {
    let top = heights.brackets + heights.bracket * count(at);
    let nodes: Vec<i32> = group.nodes.iter().map(|node| layout.places[node.index()].x.0).collect();
    let (first, last) =
        (nodes.iter().min().copied().unwrap_or(0), nodes.iter().max().copied().unwrap_or(0));
    let is_narrow = layout.frame.is_narrow();
    let half = layout.rows.pitch * 40 / 100;
    let depth = if heights.bracket < 900 { 60 } else { 110 };
    let prong = |x: &i32| format!("M{}v{}", Point::new(*x, top), Length(depth));
    let ends = format!(
        "M{}v{}H{}v{}",
        Point::new(first - half, top),
        Length(depth),
        Length(last + half),
        Length(-depth)
    );
    let data = ends + &nodes.iter().map(prong).collect::<String>();
    let (have, of) = (group.counted.len(), group.nodes.len());
    let (size, height) = match heights.bracket {
        900.. if !is_narrow => ("", 480),
        480.. => ("small", 310),
        _ => ("tiny", 170),
    };
    let base = top + depth + height + if heights.bracket < 900 { 10 } else { 90 };
    let number = if is_asked { tr!("{have} of {of}", have, of) } else { of.to_string() };
    let side = Font::inter(height, 650).width(&number) / 2 + 130;
    // The number is centered on its bracket, as long as the words after it stay inside the picture.
    let is_one_line = size == "tiny";
    let words = if is_one_line {
        WORDS_ONE_LINE
    } else if is_narrow {
        WORDS_NARROW
    } else {
        WORDS
    };
    let middle = ((first + last - words) / 2).min(tenths(layout.frame.width) - side - words);
    let middle = middle.max(side + 180 + if is_narrow { 0 } else { TITLES });
    // Each counted node gets a dot.
    let dot =
        |node: NodeId| format!("M{}h0", Point::new(layout.places[node.index()].x.0, top + depth));
    let dots: String = group.counted.iter().map(dot).collect();
    let mut parts = vec![
        Shape::new("line", "bracket", Point::default(), Form::Path { data }),
        Shape::new("dots", "dots", Point::default(), Form::Path { data: dots }),
        Shape::text("of", format!("of {size}"), Point::new(middle, base), Anchor::Middle, number),
    ];
    let subject = if is_asked { &group.subject } else { tr!("members") };
    let title = lookup(&group.title);
    // Without room for the title on the left, it takes the place of the verdict.
    let has_title = size.is_empty();
    let lines = match (!has_title, is_asked) {
        _ if is_one_line => [("", String::new()), ("axis", format!("{title}: {subject}"))],
        (true, _) => [("subject", title.to_string()), ("axis", subject.to_string())],
        (false, true) => [("subject", subject.to_string()), ("enough", verdict(scene, have, of))],
        (false, false) => [("", String::new()), ("subject", subject.to_string())],
    };
    let pitch = if size.is_empty() { 180 } else { 135 };
    for (line, (class, text)) in (0..).zip(lines) {
        let at = Point::new(middle + side, base + pitch * (line - 1));
        parts.push(Shape::text(
            format!("line{line}"),
            format!("{class} {size}"),
            at,
            Anchor::Start,
            text,
        ));
    }
    if have >= needed(scene, of) {
        let tick = Point::new(middle - side - 60, base - height * 35 / 100);
        let data = "M-9 1-3 7 9-6".to_string();
        parts.push(Shape::new("tick", "tick", tick, Form::Path { data }));
    }
    if has_title {
        let at_left = Point::new(200, base - 40);
        parts.push(Shape::text("title", "role now", at_left, Anchor::Start, title));
    }
    Shape::new(format!("group{at}"), "group", Point::default(), Form::Group { parts })
}

/// Describes the configuration as text.
fn describe(scene: &Scene) -> String {
    let Some(members) = scene.members.as_ref() else { return String::new() };
    let names = |nodes: NodeSet| {
        let names = nodes.iter().filter_map(|node| scene.nodes.get(node.index()));
        names.map(|node| node.name.as_str()).collect::<Vec<_>>().join(", ")
    };
    let group = |group: &MemberGroup| {
        let (have, of) = (group.counted.len(), group.nodes.len());
        let (title, share) = (lookup(&group.title), tr!("{have} of {of}", have, of));
        format!("{title} {}: {share}, {}.", names(group.nodes), verdict(scene, have, of))
    };
    let groups: Vec<String> = members.groups.iter().map(group).collect();
    let learners: NodeSet = members.learners.iter().map(|(learner, _)| *learner).collect();
    let learners = match learners.is_empty() {
        true => String::new(),
        false => format!(" {}", tr!("Non-voting learners: {names}.", names = names(learners))),
    };
    format!("{}. {}{learners}", members.what, groups.join(" "))
}
