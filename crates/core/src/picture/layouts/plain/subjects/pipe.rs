//! The part `pipe`: the writes that wait at the leader, those in flight to a follower and back, and how fast they complete.
//!
//! The writes move from left to right, or from top to bottom in an upright picture.

use super::super::plan::{Arrangement, GAP, Plan};
use super::chips::{self, SPACE};
use super::squares::{Block, END, Scale, Track};
use super::{Layers, SubjectPainter, area, bands, is_upright, take_area};
use crate::picture::parts::layout::{Bounds, count};
use crate::picture::parts::links;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Point, Shape};
use crate::scenario::picture_parts::PicturePart;
use crate::scene::flow::{Batch, Flow, writes};
use crate::session::Session;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::translation::tr;

pub(super) static PIPE: SubjectPainter = SubjectPainter {
    part: PicturePart::Pipe,
    prepare,
    arrange,
    route: |_, _, _| None,
    mark: |_, _| None,
    draw,
};

/// The number of squares side by side in a level lane. Batch sizes are usually multiples of it.
const ABREAST: i32 = 5;

/// Where a lane has the arrows that show its direction, in thousandths.
const ARROWS: [i32; 3] = [200, 500, 800];

fn prepare(scene: &mut ShownScene, session: &Session) {
    bands::prepare(scene, session);
    scene.contents.flow = Flow::of(scene, session.world());
}

/// A track, and the place of the words that count its writes.
#[derive(Clone, Copy)]
struct Lane {
    track: Track,
    label: Bounds,
}

struct Places {
    least_height: i32,
    meters: Bounds,
    key: Bounds,
    queue: Lane,
    leader: Point,
    outward: Lane,
    returning: Lane,
    followers: Bounds,
    /// The number of servers side by side in the followers' box.
    columns: usize,
}

/// A server has room for its crown, and is larger if few stand above each other.
fn radius(plan: &Plan) -> i32 {
    plan.font.size * if plan.seats.len() <= 3 && !is_upright(plan) { 17 } else { 15 } / 10
}

/// The width and the height that a server needs, with its name below it if that is long.
fn seat(plan: &Plan) -> [i32; 2] {
    let side = 2 * radius(plan) + 2 * GAP;
    match bands::has_long_names(plan) {
        true => [plan.font.size * 6, side + 2 * plan.font.line()],
        false => [side, side],
    }
}

/// Cuts a strip of this height off the top of an area.
fn take(rest: &mut Bounds, height: i32) -> Bounds {
    rest.top += height;
    Bounds { top: rest.top - height, bottom: rest.top, ..*rest }
}

impl Places {
    fn of(plan: &Plan) -> Places {
        if is_upright(plan) { Places::upright(plan) } else { Places::level(plan) }
    }

    fn level(plan: &Plan) -> Places {
        let (size, line, [width, height]) = (plan.font.size, plan.font.line(), seat(plan));
        let columns = plan.seats.len().div_ceil(3);
        let servers = height * count(plan.seats.len().min(3)) + line + 2 * SPACE;
        let least_height = 3 * line + (2 * (5 * size + line + 2 * SPACE) + GAP).max(servers);

        let mut rest = area(plan, least_height);
        let spare = rest.height() - least_height;
        let meters = take(&mut rest, 3 * line);
        let main = Bounds { top: rest.top + spare / 4, bottom: rest.bottom - spare / 4, ..rest };
        let left = main.right - (width * count(columns) + 2 * SPACE).max(6 * size);

        // The leader stands between the queue and the lanes, which get a little more of the length.
        let level = main.middle().y.0;
        let leader = Point::new(Bounds { right: left, ..main }.across(46), level);
        let thickness = (main.height() - GAP) / 2 - line - 2 * SPACE;
        let lane = |left: i32, right: i32, top: i32, is_label_above: bool, leads_back: bool| {
            let area = Bounds { left, right, top, bottom: top + thickness };
            let top = if is_label_above {
                top - line - SPACE * 3 / 2
            } else {
                area.bottom + SPACE * 3 / 2
            };
            let track = Track { area, is_upright: false, leads_back, abreast: ABREAST };
            Lane { track, label: Bounds { top, bottom: top + line, ..area } }
        };
        let (before, after) = (leader.x.0 - width / 2, leader.x.0 + width / 2 + SPACE);
        Places {
            least_height,
            meters: Bounds { right: meters.across(60), ..meters },
            key: Bounds { left: meters.across(70), bottom: meters.top + 2 * line, ..meters },
            queue: lane(main.left + SPACE, before - SPACE, level - thickness / 2, false, false),
            leader,
            outward: lane(after, left - SPACE, level - GAP - thickness, true, false),
            returning: lane(after, left - SPACE, level + GAP, false, true),
            followers: Bounds { left, ..main },
            columns,
        }
    }

    fn upright(plan: &Plan) -> Places {
        let (size, line, [width, height]) = (plan.font.size, plan.font.line(), seat(plan));
        let columns = if bands::has_long_names(plan) { 3 } else { 5 };
        let servers = height * count(plan.seats.len().div_ceil(columns)) + line + 2 * SPACE;
        let least_height = 4 * line + 12 * size + height + servers + 6 * SPACE;

        let mut rest = area(plan, least_height).padded(-SPACE);
        let spare = rest.height() + 2 * SPACE - least_height;
        let (meters, heading) = (take(&mut rest, 3 * line + SPACE), take(&mut rest, line));
        let queue = take(&mut rest, 4 * size + 3 * SPACE + spare / 4).padded(-SPACE * 3 / 2);
        let row = take(&mut rest, height);
        let lanes = take(&mut rest, 8 * size + spare * 3 / 4);

        let middle = row.middle().x.0;
        let labels = Bounds { top: row.bottom - line - SPACE, ..row };
        let track = |area: Bounds, leads_back: bool, abreast: i32| Track {
            area,
            is_upright: true,
            leads_back,
            abreast,
        };
        let lanes = Bounds { top: lanes.top + SPACE, bottom: lanes.bottom - SPACE, ..lanes };
        let (near, far) = (lanes.left + 2 * GAP, lanes.right - 2 * GAP);
        Places {
            least_height,
            meters,
            key: Bounds { left: middle, ..heading },
            queue: Lane {
                track: track(queue, false, 4 * ABREAST),
                label: Bounds { right: middle, ..heading },
            },
            leader: Point::new(middle, row.top + GAP + radius(plan)),
            outward: Lane {
                track: track(
                    Bounds { left: near, right: middle - GAP, ..lanes },
                    false,
                    2 * ABREAST,
                ),
                label: Bounds { right: middle - width / 2, ..labels },
            },
            returning: Lane {
                track: track(Bounds { left: middle + GAP, right: far, ..lanes }, true, 2 * ABREAST),
                label: Bounds { left: middle + width / 2, ..labels },
            },
            followers: rest,
            columns,
        }
    }

    /// The last line of the followers' box.
    fn caption(&self, plan: &Plan) -> Bounds {
        let inner = self.followers.padded(-SPACE);
        Bounds { top: inner.bottom - plan.font.line(), ..inner }
    }
}

fn arrange(plan: &mut Plan) {
    let places = Places::of(plan);
    take_area(plan, places.least_height);
    plan.arrangement = Arrangement::Bands;
    plan.network = places.followers;
    plan.has_names_outside = bands::has_long_names(plan);
    plan.radius = radius(plan);

    let (leader, [width, height]) = (plan.scene.leader(), seat(plan));
    let room = Bounds { bottom: places.caption(plan).top, ..places.followers.padded(-SPACE) };
    let followers = Vec::from_iter(plan.seats.iter().copied().filter(|node| Some(*node) != leader));
    let rows = followers.len().div_ceil(places.columns);
    let mut seats = Vec::from_iter(leader.map(|node| (node, places.leader)));
    for (row, nodes) in followers.chunks(places.columns).enumerate() {
        let level = room.row(row, rows) - height / 2 + GAP + plan.radius;
        let first = room.middle().x.0 - width * count(nodes.len() - 1) / 2;
        seats.extend(
            (0..).zip(nodes).map(|(rank, node)| (*node, Point::new(first + rank * width, level))),
        );
    }

    for (node, at) in seats {
        let corner = Point::new(at.x.0 - width / 2 + 20, at.y.0 + plan.radius + GAP);
        plan.places[node] = at;
        plan.labels[node].name = Bounds::at(corner, width - 40, 2 * plan.font.line());
    }
}

fn draw(plan: &mut Plan, clock: Micros) -> Layers {
    let (places, flow) = (Places::of(plan), &plan.contents.flow);
    let lanes = [places.queue, places.outward, places.returning];
    let scale = Scale::of(flow.most, &lanes.map(|lane| lane.track), plan.font.size);
    let blocks = |batches: &[Batch]| {
        Vec::from_iter(batches.iter().map(|Batch { writes, sent, due }| {
            let share = clock.saturating_sub(*sent).0 * END as u64 / (*due - *sent).0.max(1);
            Block { writes: *writes, progress: share.min(END as u64) as i32 }
        }))
    };

    // The lane would be empty during the follower's fsync, so the batch stays at its end.
    let stored = Block { writes: flow.storing, progress: END };
    let mut outward = walls(places.outward.track);
    outward.extend(places.outward.track.draw(
        "sent",
        &[vec![stored], blocks(&flow.outward)].concat(),
        scale,
    ));
    let mut returning = walls(places.returning.track);
    returning.extend(places.returning.track.draw("acknowledged", &blocks(&flow.returning), scale));

    let counted = |key: &str, lane: Lane, mut parts: Vec<Shape>, number: u64, words: String| {
        let class = if number == 0 { "word" } else { "word strong" };
        parts.push(plan.font.within(class, lane.label, Anchor::Middle, &words));
        plan.font.numbered(key, "flow", parts).labelled("img", words)
    };
    let (waiting, sent, acknowledged) =
        (flow.waiting, writes(&flow.outward) + flow.storing, writes(&flow.returning));
    let words = [
        tr!("{count} waiting", count = grouped(waiting)),
        tr!("{count} in flight", count = grouped(sent)),
        tr!("{count} acknowledged", count = grouped(acknowledged)),
    ];
    let [first, second, third] = words;
    let back = vec![
        meters(plan, &places),
        key(plan, places.key, scale),
        counted("queue", places.queue, queue(flow, places.queue.track, scale), waiting, first),
        counted("pipe-lane", places.outward, outward, sent, second),
        counted("replies", places.returning, returning, acknowledged, third),
        followers(plan, &places),
    ];

    let mut layers = Layers { back, front: Vec::new() };
    draw_leader(plan, places.leader, &mut layers);
    layers
}

/// The queue, divided into the batches that it will become if there is room for that.
fn queue(flow: &Flow, track: Track, scale: Scale) -> Vec<Shape> {
    let size = flow.batch_size.max(1);
    let block = |writes: u64| Block { writes, progress: END };
    let starts = (0..flow.waiting).step_by(size as usize);
    let batches = Vec::from_iter(starts.map(|start| block(size.min(flow.waiting - start))));
    let is_divided = size >= scale.unit && track.holds(&batches, scale);
    let blocks = if is_divided { batches } else { vec![block(flow.waiting)] };
    [vec![shelf(track)], track.draw("queued", &blocks, scale)].concat()
}

/// A lane's background, with the arrows that show its direction.
fn walls(track: Track) -> Vec<Shape> {
    let [one, other] = [-GAP, GAP].map(|aside| track.offset(-GAP, aside));
    let path = format!("M{one}L0 0L{other}");
    let arrows = ARROWS.map(|progress| Shape::path("lane-arrow", track.at(progress), &path));
    [shelf(track)].into_iter().chain(arrows).collect()
}

fn shelf(track: Track) -> Shape {
    chips::panel("band-shelf", track.area.padded(SPACE), SPACE)
}

/// The throughput and the latency. In an open loop, the meter's throughput varies by chance, so the rate stands in its place.
fn meters(plan: &Plan, Places { meters: area, .. }: &Places) -> Shape {
    let Flow { speed, rate, .. } = plan.contents.flow;
    let (throughput, unit) = match rate {
        0 => (speed.map_or(0, |speed| speed.throughput), tr!("writes per second")),
        _ => (rate, tr!("arrive per second")),
    };
    let latency = match speed {
        // Only in an open loop is the present latency still something to ask about.
        _ if rate > 0 && !plan.scene.shows(PicturePart::Answers) => "?".to_string(),
        Some(speed) => speed.latency.in_millis(),
        None => "–".to_string(),
    };

    let (mut parts, mut words) = (Vec::new(), Vec::new());
    let (numbers, units) = ([grouped(throughput), latency], [unit, tr!("for each write")]);
    for (rank, (number, unit)) in (0..).zip(numbers.iter().zip(units)) {
        let (left, line) = (area.across(50 * rank) + GAP, plan.font.line());
        let [upper, lower] =
            [line * 5 / 4, line * 5 / 2].map(|depth| Point::new(left, area.top + depth));
        parts.push(plan.font.text("word amount", upper, Anchor::Start, number));
        parts.push(plan.font.text("word", lower, Anchor::Start, unit));
        words.push(format!("{number} {unit}"));
    }
    plan.font.numbered("meters", "band flow", parts).labelled("img", words.join(", "))
}

/// Says what a square stands for.
fn key(plan: &Plan, place: Bounds, Scale { unit, pitch, .. }: Scale) -> Shape {
    let words = match unit {
        1 => tr!("one write").to_string(),
        _ => tr!("{count} writes", count = grouped(unit)),
    };
    let (left, level) = (place.right - GAP - plan.font.width(&words), place.middle().y.0);
    let square =
        Bounds::around(Point::new(left - plan.font.size, level), pitch * 4 / 5, pitch * 4 / 5);
    let parts = vec![
        chips::panel("square", square, pitch / 6),
        plan.font.text("word", Point::new(left, level), Anchor::Start, &words),
    ];
    plan.font.numbered("unit", "flow queued t1", parts)
}

/// The followers' box, which says when the follower that the commit waits for is storing writes.
fn followers(plan: &Plan, places: &Places) -> Shape {
    let Flow { follower, storing, .. } = plan.contents.flow;
    let (class, words) = match storing {
        0 => ("word", tr!("followers").to_string()),
        _ => ("word strong", "fsync".to_string()),
    };
    let parts = vec![
        chips::panel("band-back", places.followers, GAP),
        plan.font.within(class, places.caption(plan), Anchor::Middle, &words),
    ];

    let shape = plan.font.numbered("followers", "flow", parts);
    let Some(node) = follower.map(|node| plan.name(node)) else { return shape };
    let count = grouped(storing);
    shape.labelled("img", tr!("The commit waits for {node}, which is storing {count}", node, count))
}

/// Marks the leader's place if it is empty, and the followers whose links to the leader are cut.
fn draw_leader(plan: &Plan, at: Point, layers: &mut Layers) {
    bands::draw_cuts(plan, 0, layers);
    let Some(leader) = plan.scene.leader() else {
        let place = Bounds::around(at, seat(plan)[0] + SPACE, 2 * plan.font.line());
        let parts = plan.font.lines_within("word strong", place, Anchor::Middle, tr!("No leader"));
        let shape = plan.font.numbered("no-leader", "flow", parts);
        return layers.front.push(shape.labelled("img", tr!("No leader").to_string()));
    };

    // A partition has its scissors already.
    if plan.scene.sides().is_empty() {
        let is_cut = |node: &&usize| links::mark_position(plan.scene, leader, **node).is_some();
        layers
            .front
            .extend(plan.members.iter().filter(is_cut).map(|node| bands::scissors(plan, *node)));
    }
}
