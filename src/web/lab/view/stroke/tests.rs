//! Draws strokes on the pictures that the labs really show.

use super::*;
use quorarium_core::picture::Frame;
use quorarium_core::picture::parts::layout::Beside;
use quorarium_core::picture::spec::PictureSpec;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use std::f64::consts::TAU;

const LAPTOP: Frame = Frame { width: 1_366, height: 438 };
const PHONE: Frame = Frame { width: 390, height: 560 };

/// The least distance between a stroke that its author aims well and the center of a node, in tenths of a pixel.
const CLEARANCE: f64 = 200.0;

struct Picture {
    session: Session,
    shapes: Vec<Shape>,
}

impl Picture {
    fn of(lines: &str, room: Frame) -> Picture {
        let session = open_scenario(&lines.replace("; ", "\n")).unwrap().session;
        let picture = PictureSpec::of_step(&session).assemble(&session, session.scene());
        let shapes = picture.shapes(picture.frame_for(room), Beside::All, None);
        Picture { session, shapes }
    }

    fn shape(&self, target: Target) -> Option<&Shape> {
        self.shapes.iter().find(|shape| shape.key == target.to_string())
    }

    fn place(&self, node: NodeId) -> Option<[f64; 2]> {
        let Point { x, y } = self.shape(Target::Node(node.index()))?.at;
        Some([x.0, y.0].map(f64::from))
    }

    fn cut(&self, stroke: &[Point]) -> Option<Cut> {
        Cut::of(stroke, &self.shapes, &self.session.scene(), self.session.world().cluster())
    }

    fn statement(&self, stroke: &[Point]) -> Option<String> {
        self.cut(stroke).map(|cut| cut.statement(&self.session.scene()))
    }

    /// A short stroke at a right angle to the line between two nodes, through its middle.
    fn between(&self, one: u8, other: u8) -> [Point; 2] {
        let ([x1, y1], [x2, y2]) =
            [one, other].map(|node| self.place(NodeId(node)).unwrap()).into();
        [-0.1, 0.1].map(|aside| {
            point([x1.midpoint(x2) - aside * (y2 - y1), y1.midpoint(y2) + aside * (x2 - x1)])
        })
    }
}

fn point([x, y]: [f64; 2]) -> Point {
    Point::new(x as i32, y as i32)
}

fn norm(x: f64, y: f64) -> f64 {
    (x * x + y * y).sqrt()
}

/// The cosine and the sine of an angle, by doubling a tiny one. The library's functions differ between platforms.
fn direction(angle: f64) -> [f64; 2] {
    const DOUBLINGS: u32 = 20;
    let tiny = [1.0, angle / f64::from(1 << DOUBLINGS)];
    (0..DOUBLINGS).fold(tiny, |[cos, sin], _| [cos * cos - sin * sin, 2.0 * cos * sin])
}

/// A linear congruential generator, so that every run draws the same strokes.
struct Hand(u64);

impl Hand {
    fn between(&mut self, low: f64, high: f64) -> f64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        low + (high - low) * (self.0 >> 40) as f64 / f64::from(1 << 24)
    }

    /// Aims at an ellipse around some neighboring nodes, and returns those nodes with the stroke. The stroke starts anywhere,
    /// stops up to a quarter turn short or overshoots, drifts in size, and shakes by 8 pixels.
    fn circle_nodes(&mut self, picture: &Picture) -> Option<(NodeSet, Vec<Point>)> {
        let nodes = picture.session.world().cluster().nodes();
        let places = Vec::from_iter(nodes.filter_map(|node| Some((node, picture.place(node)?))));
        let mut pick = || places[self.between(0.0, places.len() as f64) as usize].1;
        let ([x1, y1], [x2, y2]) = (pick(), pick());
        let (center, apart) = ([x1.midpoint(x2), y1.midpoint(y2)], norm(x2 - x1, y2 - y1));
        let [cos, sin] =
            if apart > 0.0 { [(x2 - x1) / apart, (y2 - y1) / apart] } else { [1.0, 0.0] };
        let short = self.between(450.0, 800.0);
        let long = short + apart / 2.0;

        let mut inside = NodeSet::EMPTY;
        for (node, [x, y]) in &places {
            let (right, down) = (x - center[0], y - center[1]);
            let along = right * cos + down * sin;
            let aside = down * cos - right * sin;
            let is_within =
                |grown: f64| norm(along / (long + grown), aside / (short + grown)) < 1.0;
            if is_within(-CLEARANCE) {
                inside.insert(*node);
            } else if is_within(CLEARANCE) {
                return None;
            }
        }

        let (start, drift) = (self.between(0.0, TAU), self.between(-150.0, 150.0));
        let sweep = TAU * self.between(0.75, 1.2) * self.between(-1.0, 1.0).signum();
        let stroke = (0..=40).map(|index| {
            let done = f64::from(index) / 40.0;
            let (heading, grown) = (direction(start + sweep * done), drift * done);
            let (along, aside) = ((long + grown) * heading[0], (short + grown) * heading[1]);
            point([
                center[0] + along * cos - aside * sin + self.between(-80.0, 80.0),
                center[1] + along * sin + aside * cos + self.between(-80.0, 80.0),
            ])
        });
        (1..places.len()).contains(&inside.len()).then_some((inside, stroke.collect()))
    }
}

#[test]
fn sloppy_strokes_around_nodes_partition_them() {
    let clusters = [
        "cluster raft 5; run 400ms",
        "cluster raft 3; picture plain; run 400ms",
        "cluster raft 5; picture plain; run 400ms",
        "cluster zab 5; run 400ms",
        "cluster paxos 3",
    ];
    let mut hand = Hand(1);
    let (mut drawn, mut missed) = (0, Vec::new());
    for (lines, room) in clusters.iter().flat_map(|lines| [(lines, LAPTOP), (lines, PHONE)]) {
        let picture = Picture::of(lines, room);
        let attempts = (0..10_000).filter_map(|_| hand.circle_nodes(&picture));
        for (inside, stroke) in attempts.take(20) {
            let cut = picture.cut(&stroke);
            if !cut.is_some_and(|cut| cut.is_partition && [cut.side, cut.rest].contains(&inside)) {
                missed.push(format!("{lines}, {room:?}: {inside:?} became {cut:?}"));
            }
            drawn += 1;
        }
    }

    println!("{} of {drawn} strokes gave their partition: {missed:#?}", drawn - missed.len());
    assert_eq!(drawn, 200);
    assert!(missed.len() <= 10, "{missed:#?}");
}

#[test]
fn a_stroke_across_one_link_cuts_only_that_link() {
    for lines in ["cluster raft 5", "cluster raft 5; picture plain", "cluster raft 3"] {
        let mut picture = Picture::of(lines, LAPTOP);
        let stroke = picture.between(0, 1);
        assert_eq!(picture.statement(&stroke).as_deref(), Some("cut A-B"), "{lines}");

        picture.shapes.retain(|shape| !shape.key.starts_with("link-"));
        assert_eq!(picture.statement(&stroke).as_deref(), Some("cut A-B"), "{lines}, no links");
    }
}

#[test]
fn a_stroke_that_misses_some_links_of_a_node_still_isolates_it() {
    let picture = Picture::of("cluster raft 5", LAPTOP);
    let toward = |node: u8| {
        let ([x1, y1], [x2, y2]) = [0, node].map(|end| picture.place(NodeId(end)).unwrap()).into();
        point([x1 + (x2 - x1) / 4.0, y1 + (y2 - y1) / 4.0])
    };
    let outside = Point::new(toward(1).x.0, toward(1).y.0 - 300);
    let between_diagonals = Point::new(toward(2).x.0.midpoint(toward(3).x.0), toward(2).y.0);

    let statement = picture.statement(&[outside, between_diagonals]);
    assert_eq!(statement.as_deref(), Some("partition A | B C D E"));
}

#[test]
fn a_stroke_cuts_a_curved_link_where_it_is_drawn() {
    let mut picture = Picture::of("cluster raft 3", LAPTOP);
    let straight = picture.between(1, 2);
    let link = picture.shapes.iter_mut().find(|shape| shape.key == "link-1-2").unwrap();
    let Form::Group { parts } = &mut link.form else { panic!("a link is a group") };
    let Shape { at: start, form: Form::Line { to }, .. } = parts[0] else { panic!("no line") };

    // The link from B to C now sags by 100 pixels.
    let end = Point::new(to.x.0 - start.x.0, to.y.0 - start.y.0);
    let pull = Point::new(end.x.0 / 2, end.y.0 / 2 + 2_000);
    parts[0].form = Form::Path { data: format!("M0 0Q{pull} {end}") };
    let lowest = |down| Point::new(start.x.0 + pull.x.0, start.y.0 + end.y.0 / 2 + 1_000 + down);

    assert_eq!(picture.statement(&[lowest(-50), lowest(50)]).as_deref(), Some("cut B-C"));
    assert_eq!(picture.cut(&straight), None);
}

#[test]
fn a_stroke_that_crosses_no_working_link_does_nothing() {
    let picture = Picture::of("cluster raft 5; cut A-B", LAPTOP);
    assert_eq!(picture.cut(&picture.between(0, 1)), None);

    let [start, end] = picture.between(1, 2);
    assert!(picture.cut(&[start, end]).is_some());
    assert_eq!(picture.cut(&[start, end, start]), None);
    assert_eq!(picture.cut(&[Point::new(0, 0), Point::new(300, 0)]), None);
    assert_eq!(picture.cut(&[]), None);
}
