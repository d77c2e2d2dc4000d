//! The stage for a protocol with member roles: proposers, acceptors and learners, from left to right. Next to the acceptors
//! is a table of their responses, with one column per ballot and the latest on the right. Below each column is the number
//! of acceptors whose promises have reached the proposer, or that have accepted the ballot.

mod servers;

use super::count::wrapped;
use super::layout::{Beside, Bounds, Layout, Rows, count, tenths};
use super::partition;
use super::ring::WIDE;
use super::stage::{Seen, Stage};
use super::{Anchor, Form, Frame, Length, Point, Shape, hue, node};
use crate::language::{lookup, msg, tr};
use crate::protocol::cluster::NodeSet;
use crate::protocol::headline::CountKind;
use crate::protocol::inspect::{BallotCell, BallotRow, LogCell, RequestStatus};
use crate::protocol::value::Value;
use crate::session::scene::{MessageEnd, NodeScene, Scene};

/// The nodes in columns, and the ballots.
pub static BALLOTS: Stage = Stage {
    layout: |scene, frame, beside| {
        partition::grouped(scene, frame, &|it| layout(scene, it, beside))
    },
    beside: |scene, layout, seen| partition::behind(scene, layout, beside(scene, layout, seen)),
    describe,
    lanes: |_| Vec::new(),
    has_members_on_the_right: true,
};

/// The space for the ballot numbers and values above the rows, and for the counts below them.
const HEAD: i32 = 440;
const FOOT: i32 = 570;

/// The minimum width of a column with words, and of a column with symbols.
const WITH_WORDS: i32 = 860;
const WITH_SIGNS: i32 = 560;

/// The maximum width of a column.
const COLUMN: i32 = 1_280;

/// The height of the value below a learner.
const VALUE: i32 = 190;

/// The gap between two columns.
const GAP: i32 = 60;

/// True if every node plays all roles, so that there are no columns.
fn has_servers(scene: &Scene) -> bool {
    scene.nodes.iter().any(|node| node.part.is_some_and(|part| part.is_combined))
}

fn layout(scene: &Scene, frame: Frame, _: Beside) -> Layout {
    let (width, bottom) = (tenths(frame.width), tenths(frame.height) - FOOT);
    if has_servers(scene) {
        return servers::layout(scene, frame);
    }
    let parts = scene.parts();
    let acceptors = parts.iter().filter(|(part, _)| part.is_some_and(|it| it.sized));
    let rows = Rows::between(HEAD, bottom, acceptors.map(|(_, size)| *size).sum());
    let radius = rows.radius().min(if frame.is_narrow() { 220 } else { i32::MAX });
    let edge = (width * 6 / 100).max(radius + 160);
    let (middle, last) = (width * if frame.is_narrow() { 36 } else { 44 } / 100, width - edge);
    let table = match frame.is_narrow() {
        true => (middle + radius + 140, last - radius - 240),
        false => (middle + radius + 300, last - width * 17 / 100),
    };
    let mut layout = Layout {
        frame,
        beside: Beside::All,
        places: Vec::new(),
        radius,
        links: Vec::new(),
        rows: Rows { log: table, ..rows },
        captions: Vec::new(),
        ends: Vec::new(),
        is_row: false,
        ports: Vec::new(),
        lettered: vec![Bounds { left: table.0, top: 0, right: table.1, bottom }],
        without_figure: NodeSet::EMPTY,
        partition: partition::Areas::default(),
        clients: Vec::new(),
    };
    // The lines to the learners start where the table ends, or at the acceptors while it is empty.
    let table_end = match scene.ballots.len() {
        0 => middle + radius + 100,
        ballots => table.1.min(table.0 + COLUMN * count(ballots)) + 100,
    };
    let mut before = 0..0;
    for (column, (part, size)) in parts.into_iter().enumerate() {
        let is_sized = part.is_some_and(|it| it.sized);
        let x = if is_sized {
            middle
        } else if column == 0 {
            edge
        } else {
            last
        };
        let own = if is_sized { rows } else { Rows::between(HEAD, bottom, size) };
        let start = layout.places.len();
        for row in 0..size {
            let place = Point::new(x, own.middle(row));
            let below = Point::new(x, place.y.0 + radius + 270);
            let has_value = learned_by(&scene.nodes[start + row]).is_some();
            let has_room =
                !is_sized && !has_value && frame.width >= WIDE && own.pitch > 2 * radius + 700;
            layout.captions.push(has_room.then_some((below, Anchor::Middle)));
            let value = Point::new(x, place.y.0 + radius + 60 + VALUE / 2);
            layout.lettered.extend(has_value.then(|| Bounds::around(value, 1_040, VALUE)));
            layout.ends.push(is_sized.then_some(table_end));
            layout.places.push(place);
        }
        let here = start..layout.places.len();
        layout.links.extend(before.flat_map(|from| here.clone().map(move |to| (from, to))));
        before = here;
    }
    layout
}

/// Names each role above its column. In a narrow picture, the ballots need that room.
fn titles(scene: &Scene, layout: &Layout) -> Vec<Shape> {
    let titles = [tr!("Proposers"), tr!("Acceptors"), tr!("Learners")];
    let top = layout.places.iter().map(|at| at.y.0).min().unwrap_or_default() - layout.outer();
    let mut first = 0;
    let title = |((_, size), title): ((_, usize), &str)| {
        let at = Point::new(
            layout.places[first].x.0.min(tenths(layout.frame.width) - 400).max(400),
            top - 130,
        );
        first += size;
        Shape::text(format!("role{first}"), "lab2", at, Anchor::Middle, title)
    };
    let has_room = !has_servers(scene) && (scene.ballots.is_empty() || !layout.frame.is_narrow());
    scene.parts().into_iter().zip(titles).filter(|_| has_room).map(title).collect()
}

/// The indexes of the acceptors.
fn acceptors(scene: &Scene) -> impl Iterator<Item = usize> {
    let is_acceptor = |at: &usize| scene.nodes[*at].part.is_some_and(|part| part.sized);
    (0..scene.nodes.len()).filter(is_acceptor)
}

fn accepted(ballot: &BallotRow) -> usize {
    ballot.cells.iter().filter(|cell| cell.accept == Some(RequestStatus::Done)).count()
}

/// Draws as many of the latest ballots as fit.
fn beside(scene: &Scene, layout: &Layout, seen: Seen) -> Vec<Shape> {
    let (left, right) = layout.rows.log;
    let room = right - left + GAP;
    // From the third ballot on, symbols replace the words if three columns of words do not fit.
    let has_words = room >= WITH_WORDS * count(scene.ballots.len().clamp(2, 3));
    let widest = scene.ballots.iter().map(|it| 2 * half_label(it) + GAP).max().unwrap_or_default();
    let needed = widest.max(if has_words { WITH_WORDS } else { WITH_SIGNS });
    let fit = room / needed;
    let shown = scene.ballots.len().min(usize::try_from(fit).unwrap_or_default().max(1));
    let width = (room / count(shown.max(1))).min(COLUMN.max(needed));
    let oldest_first = (0..).zip(scene.ballots[..shown].iter().rev());
    let mut all: Vec<Shape> = oldest_first
        .map(|(index, ballot)| {
            let place = (left + width * index, width - GAP);
            column(scene, (ballot, seen.before), layout, place, has_words)
        })
        .collect();
    all.extend(titles(scene, layout));
    all.extend((0..scene.nodes.len()).filter_map(|node| learned(scene, layout, node)));
    if let Some(counted) = &scene.count
        && layout.frame.width >= WIDE
    {
        let at = Point::new(right + 160, foot(layout) - 30);
        all.push(Shape::text("enough", "enough", at, Anchor::Start, &*counted.enough));
    }
    all
}

/// The proposal that a learner has learned.
fn learned_by(node: &NodeScene) -> Option<&LogCell> {
    node.view.as_ref()?.log.first().filter(|cell| cell.committed)
}

/// Draws the value that a learner has learned below it, unless its caption says so, or its name or the next learner is in the way.
fn learned(scene: &Scene, layout: &Layout, node: usize) -> Option<Shape> {
    let (cell, place) = (learned_by(&scene.nodes[node])?, layout.places[node]);
    let (top, height) = (place.y.0 + layout.radius + 60, VALUE);
    let is_in_the_way = |other: &Point| {
        other.x == place.x && other.y > place.y && other.y.0 - layout.radius < top + height
    };
    if layout.places.iter().any(is_in_the_way)
        || layout.captions[node].is_some()
        || node::is_long(&scene.nodes[node].name, layout.radius)
    {
        return None;
    }
    let room = 2 * (tenths(layout.frame.width) - place.x.0) - 160;
    let value = abbreviated(&cell.label, usize::try_from(room / 76).unwrap_or_default().min(12));
    let half = 38 * count(value.chars().count()) + 60;
    let form = Form::Rect { width: Length(2 * half), height: Length(height), corner: Length(40) };
    let parts = vec![
        Shape::new("back", "c", Point::new(-half, 0), form),
        Shape::text("value", "v", Point::new(0, height / 2 + 42), Anchor::Middle, value),
    ];
    let (class, at) = (format!("cell ok {}", hue(cell.epoch)), Point::new(place.x.0, top));
    Some(Shape::new(format!("learned{node}"), class, at, Form::Group { parts }))
}

/// The baseline of the counts.
fn foot(layout: &Layout) -> i32 {
    layout.rows.middle(layout.ends.iter().flatten().count()) - layout.rows.pitch / 2 + 190
}

/// Half the width of the label with a ballot's number.
fn half_label(ballot: &BallotRow) -> i32 {
    count(ballot.number.chars().count()) * 38 + 80
}

/// A ballot: its number and its value, the outcome at each acceptor, and their count.
fn column(
    scene: &Scene,
    (ballot, before): (&BallotRow, Option<&Scene>),
    layout: &Layout,
    (x, width): (i32, i32),
    has_words: bool,
) -> Shape {
    let rows = layout.rows;
    let top = rows.first - rows.cell() / 2 - 295;
    let half = half_label(ballot);
    let pill = Form::Rect { width: Length(2 * half), height: Length(230), corner: Length(115) };
    let chip = vec![
        Shape::new("back", "c", Point::new(0, -170), pill),
        Shape::text("number", "v", Point::new(half, -14), Anchor::Middle, &*ballot.number),
    ];
    let class = format!("cell ok {}", hue(ballot.epoch));
    let mut parts = vec![Shape::new(
        "chip",
        class,
        Point::new(x + width / 2 - half, top),
        Form::Group { parts: chip },
    )];
    let letters = usize::try_from(width / 80).unwrap_or_default();
    let value = ballot.value.as_deref().map(|value| abbreviated(value, letters));
    parts.extend(value.as_ref().map(|value| {
        Shape::text(
            "value",
            "role now",
            Point::new(x + width / 2, top + 210),
            Anchor::Middle,
            value,
        )
    }));
    parts.extend(ballot.cells.iter().enumerate().map(|(row, cell)| {
        let at = Point::new(x, rows.middle(row) - rows.cell() / 2);
        let mut shape = outcome(ballot, cell, at, (width, rows.cell()), has_words);
        let same = |it: &BallotCell| it.acceptor == cell.acceptor && seen_of(it) == seen_of(cell);
        let had = |scene: &Scene| {
            let mut ballots = scene.ballots.iter().filter(|it| it.number == ballot.number);
            ballots.any(|before| before.cells.iter().any(same))
        };
        if before.is_some_and(|scene| !had(scene)) && !seen_of(cell).1.is_empty() {
            shape.class.push_str(" new");
        }
        shape
    }));
    if !scene.extras.hides_count {
        parts.extend(sum(scene, ballot, Point::new(x + width / 2, foot(layout)), has_words));
    }
    Shape::new(
        format!("ballot-{}", ballot.number),
        "ballot",
        Point::default(),
        Form::Group { parts },
    )
}

/// Shortens a value to fit. Values such as `value_X` and `value_Y` differ at the end, so the last word is kept.
fn abbreviated(value: &str, letters: usize) -> String {
    let last = value.rsplit(['_', ' ']).find(|word| !word.is_empty());
    node::shortened(last.filter(|_| value.chars().count() > letters).unwrap_or(value), letters)
}

/// The number of promises that a ballot's proposer has received. Once the proposer has forgotten them, these are the
/// promises that were sent and are no longer in flight.
fn promises(scene: &Scene, ballot: &BallotRow) -> usize {
    let has_ballot =
        |node: &&NodeScene| node.view.as_ref().is_some_and(|it| it.badge == ballot.number);
    let variables = scene.nodes.iter().filter(has_ballot).flat_map(|node| &node.variables);
    let kept = variables.filter(|it| it.name == "promises").find_map(|it| match &it.value {
        Value::List(acceptors) => Some(acceptors.len()),
        _ => None,
    });
    let is_preparing = scene
        .count
        .as_ref()
        .is_some_and(|it| it.kind == CountKind::Promises && it.what == ballot.number);
    let has_arrived = |cell: &&BallotCell| {
        let mut sent =
            scene.messages.iter().filter(|it| it.from == MessageEnd::Node(cell.acceptor));
        cell.promise == Some(RequestStatus::Done)
            && !sent.any(|it| it.kind == "Promise" && it.epoch == ballot.epoch)
    };
    let kept = kept.filter(|kept| *kept > 0 || is_preparing);
    kept.unwrap_or_else(|| ballot.cells.iter().filter(has_arrived).count())
}

/// Draws a ballot's count: its promises until an acceptor has replied to its Accept, and then its acceptances.
fn sum(scene: &Scene, ballot: &BallotRow, at: Point, has_words: bool) -> Vec<Shape> {
    use RequestStatus::{Done, Refused};
    let cells = || ballot.cells.iter();
    let counts_promises = match scene.extras.kind {
        Some(kind) => kind == CountKind::Promises,
        None => !cells().any(|cell| matches!(cell.accept, Some(Done | Refused))),
    };
    let (have, subject) = match counts_promises {
        true => (promises(scene, ballot), tr!("promises received")),
        false => (accepted(ballot), tr!("accepted")),
    };
    let line = |key: &str, class: &str, below: i32, text: &str| {
        Shape::text(key, class, Point::new(at.x.0, at.y.0 + below), Anchor::Middle, text)
    };
    let number = tr!("{have} of {of}", have, of = ballot.cells.len());
    let class = if has_words { "sum" } else { "sum small" };
    let mut lines = vec![line("sum", class, 0, &number)];
    for (row, words) in (0..2).zip(wrapped(subject, 10)) {
        lines.push(line(&format!("subject{row}"), "axis", 150 + 135 * row, &words));
    }
    if ballot.chosen && !counts_promises {
        lines.push(line("chosen", "sum small", 310, tr!("chosen")));
    }
    lines
}

/// How an outcome is shown: its class, its word, and a symbol to use if the word does not fit.
fn seen_of(cell: &BallotCell) -> (&'static str, &'static str, Option<&'static str>) {
    use RequestStatus::{Done, Refused};
    match (cell.promise, cell.accept) {
        (_, Some(Done)) => ("ok", msg!("accepted"), Some("M-5 0 -1.5 3.5 5 -4")),
        (_, Some(Refused)) | (Some(Refused), _) => {
            ("none", msg!("rejected"), Some("M-3.5 -3.5 3.5 3.5M-3.5 3.5 3.5 -3.5"))
        }
        (Some(Done), _) => ("hol", msg!("promised"), None),
        _ => ("none", "", None),
    }
}

/// The outcome of a ballot at an acceptor: solid if accepted, dashed if promised.
fn outcome(
    ballot: &BallotRow,
    cell: &BallotCell,
    at: Point,
    (width, height): (i32, i32),
    has_words: bool,
) -> Shape {
    let (class, word, sign) = seen_of(cell);
    let form = Form::Rect { width: Length(width), height: Length(height), corner: Length(40) };
    let mut parts = vec![Shape::new("back", "c", Point::default(), form)];
    let middle = Point::new(width / 2, height / 2);
    if has_words {
        let (base, class) = (Point::new(middle.x.0, middle.y.0 + 46), "w");
        parts.push(Shape::text("word", class, base, Anchor::Middle, lookup(word)));
    } else if let Some(sign) = sign {
        parts.push(Shape::new("sign", "sign", middle, Form::Path { data: sign.to_string() }));
    }
    let colour = if class == "none" { "t0".to_string() } else { hue(ballot.epoch) };
    let class = format!("cell {class} {colour}");
    let key = format!("outcome{}", cell.acceptor);
    Shape::new(key, class, at, Form::Group { parts })
}

/// Describes all ballots as text.
fn describe(scene: &Scene) -> String {
    let name = |place: usize| scene.nodes.get(place).map_or("", |node| &node.name);
    let ballot = |row: &BallotRow| {
        let asks = match &row.value {
            Some(value) => tr!("{proposer} proposes {value}", proposer = row.proposer, value),
            None => tr!("{proposer} has not proposed a value yet", proposer = row.proposer),
        };
        let chosen = if row.chosen { tr!(", chosen") } else { "" };
        let (have, of) = (accepted(row), row.cells.len());
        tr!(
            "{number}: {asks}; {have} of {of} accepted{chosen}.",
            number = row.number,
            asks,
            have,
            of,
            chosen
        )
    };
    let rows: Vec<String> = scene.ballots.iter().map(ballot).collect();
    match rows.is_empty() {
        true => {
            let names: Vec<&str> = acceptors(scene).map(name).collect();
            tr!("No proposal has reached {acceptors} yet.", acceptors = names.join(", "))
        }
        false => tr!(
            "Proposals are listed from the highest number to the lowest. {proposals}",
            proposals = rows.join(" ")
        ),
    }
}

/// The outcome of an acceptor's two requests, in words.
pub fn words(cell: &BallotCell) -> String {
    let said = |name: &str, status: RequestStatus, done: &str| match status {
        RequestStatus::OnItsWay => tr!("{name} in flight", name),
        RequestStatus::Lost => tr!("{name} lost", name),
        RequestStatus::Late => tr!("{name} too late", name),
        RequestStatus::Writing => tr!("{name} waiting for fsync", name),
        RequestStatus::Done => done.to_string(),
        RequestStatus::Refused => tr!("{name} rejected", name),
    };
    let promise = cell.promise.map(|status| said("Prepare", status, tr!("promised")));
    let accept = cell.accept.map(|status| said("Accept", status, tr!("accepted")));
    promise.into_iter().chain(accept).collect::<Vec<_>>().join(", ")
}
