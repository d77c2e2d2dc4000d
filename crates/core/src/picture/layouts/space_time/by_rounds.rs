//! The arrangement by rounds: a named column for each phase, with the latest columns that fit.

use super::Diagram;
use super::arrows::{self, Arrow, Fate, Tick};
use super::labels::Label;
use super::lanes::Lanes;
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Bounds, count};
use crate::picture::parts::node::shortened;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::MessageEnd;
use crate::scene::space_time::MessagePath;
use crate::scene::space_time::rounds::Column;
use quorarium_engine::protocol::fact::fill;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::{lookup, tr};

/// The greatest width to which a column is stretched.
const WIDTH_MAX: i32 = 2_500;

/// The height of a subtitle's line.
const LINE: i32 = 150;

/// The space between the subtitles and the first lane.
const WORD_ROOM: i32 = 240;

/// The key of the sentence about the rounds that are left out.
pub(super) const OMISSION: &str = "omission";

/// A column with its labels and its position.
struct Band<'c, 'w> {
    column: &'c Column<'w>,
    /// One for each sender.
    labels: Vec<Label<'w>>,
    left: i32,
    right: i32,
}

/// Draws the latest columns that fit, and removes the others from the list.
pub(super) fn shapes(diagram: &Diagram, columns: &mut Vec<Column>) -> Vec<Shape> {
    let left = Lanes::left(diagram) + if diagram.frame.is_narrow() { 0 } else { 60 };
    let room = (diagram.area.right - left).max(1);
    let least = |it| Band::new(diagram, columns, it).least_width(diagram).min(room);
    let first = first_shown(columns, &columns.iter().map(least).collect::<Vec<_>>(), room);
    let omission = omission(diagram, &columns[..first]);
    columns.drain(..first);

    // That sentence takes its line from the lanes.
    let bottom = diagram.area.bottom - if omission.is_some() { LINE + LINE / 3 } else { 0 };
    let diagram = &Diagram { area: Bounds { bottom, ..diagram.area }, ..*diagram };

    let mut bands: Vec<Band> = columns.iter().map(|it| Band::new(diagram, columns, it)).collect();
    spread(diagram, &mut bands, left, room);
    // A second line of a subtitle fits into the space above the first lane.
    let heading = if diagram.frame.is_narrow() { 400 } else { 490 };
    let mut lanes = diagram.lanes(columns, heading);
    if !diagram.frame.is_narrow() && lanes.pitch < 2 * WORD_ROOM {
        // Lanes that are close together have too little space above them for a tick's word.
        lanes = diagram.lanes(columns, heading + WORD_ROOM - lanes.pitch / 2);
    }

    let headings = bands.iter().enumerate().map(|(place, band)| band.heading(diagram, place));
    let mut all: Vec<Shape> = headings.collect();
    all.extend(lines_of(diagram, &lanes, &bands));
    let arrows = bands.iter().flat_map(|band| band.arrows(diagram, &lanes));
    all.extend(arrows::shapes(diagram, arrows.collect()));
    for (place, band) in bands.iter().enumerate() {
        all.extend(band.labels(diagram, &lanes, place));
        all.extend(band.ticks(diagram, &lanes));
    }
    all.extend(lanes.figures(diagram));
    all.extend(omission);

    if bands.is_empty() {
        let at = Point::new(left, diagram.area.top + 260);
        let words = tr!("No messages yet, other than heartbeats");
        all.push(Shape::text("empty", "lab2", at, Anchor::Start, words));
    }
    set_tab_stop(&mut all);
    all
}

/// The sentence below a figure that names whoever began the rounds that do not fit. A caption may be about them.
fn omission(diagram: &Diagram, omitted: &[Column]) -> Option<Shape> {
    if omitted.is_empty() || !diagram.weave.is_figure {
        return None;
    }

    let mut names: Vec<&str> = Vec::new();
    for exchange in omitted.chunk_by(|one, next| one.exchange == next.exchange) {
        let name = sender(diagram, &exchange[0]);
        if !names.contains(&name) {
            names.push(name);
        }
    }

    let named = tr!("Not shown: earlier rounds, begun by {names}.", names = names.join(", "));
    let fits = Font::LABEL.width(&named) <= diagram.area.width();
    let words = if fits { named } else { tr!("Not shown: earlier rounds.").to_string() };
    let at = Point::new(diagram.area.left, diagram.area.bottom - LINE / 5);
    Some(Shape::text(OMISSION, "lab2", at, Anchor::Start, words))
}

/// The name of the node or the client that sent a column's first message.
fn sender<'a>(diagram: &Diagram<'a>, column: &Column<'a>) -> &'a str {
    match &column.broadcasts[0].first().from {
        MessageEnd::Node(node) => &diagram.weave.names[*node],
        MessageEnd::Client(name) => name,
    }
}

/// The position of the first column that is drawn. Exchanges are shown whole if one of them fits.
fn first_shown(columns: &[Column], widths: &[i32], room: i32) -> usize {
    let fits = |first: &usize| widths[*first..].iter().sum::<i32>() <= room;
    let earliest = (0..columns.len()).find(fits).unwrap_or(columns.len());
    let splits_none = |first: &usize| {
        let (before, after) = columns.split_at(*first);
        after.iter().all(|later| before.iter().all(|it| it.exchange != later.exchange))
    };
    (earliest..columns.len()).find(splits_none).unwrap_or(earliest)
}

/// Positions the bands. The spare room goes mostly to those in which many arrows cross.
fn spread(diagram: &Diagram, bands: &mut [Band], mut left: i32, room: i32) {
    let least = |band: &Band| band.least_width(diagram).min(room);
    let weight = |band: &Band| count(band.labels.len()).clamp(1, 3);
    let spare = room - bands.iter().map(least).sum::<i32>();
    let weights: i32 = bands.iter().map(weight).sum();
    let is_roomy = count(bands.len()) * WIDTH_MAX <= room;

    for band in bands {
        let stretched = least(band) + spare * weight(band) / weights;
        let width = if is_roomy { WIDTH_MAX } else { stretched };
        band.left = left;
        band.right = (left + width).min(diagram.area.right);
        left = band.right;
        let label_max = band.right - band.left - Band::inset(diagram) - Band::least_run(diagram);
        band.labels.iter_mut().for_each(|label| label.fit(label_max));
    }
}

/// Draws the lanes. A lane is dotted in the columns that began while its node was down.
fn lines_of(diagram: &Diagram, lanes: &Lanes, bands: &[Band]) -> Vec<Shape> {
    let mut stretches: Vec<(i32, u64)> = bands.iter().map(|it| (it.left, it.began())).collect();
    stretches.push((bands.last().map_or(0, |it| it.right - 1), diagram.step));
    stretches[0].0 = Lanes::left(diagram);

    let mut all = Vec::new();
    for end in &lanes.ends {
        let is_down = |step: u64| match end {
            MessageEnd::Node(node) => diagram.weave.appearance_at(*node, step).figure.is_none(),
            MessageEnd::Client(_) => false,
        };
        let mut changes: Vec<_> = stretches.iter().map(|(x, step)| (*x, is_down(*step))).collect();
        changes.dedup_by_key(|(_, is_down)| *is_down);

        let y = lanes.y(end);
        let ends = changes.iter().skip(1).map(|(x, _)| *x).chain([diagram.area.right]);
        for ((left, is_down), right) in changes.iter().zip(ends) {
            let class = if *is_down { "lifeline down" } else { "lifeline" };
            let form = Form::Line { to: Point::new(right, y) };
            all.push(Shape::new(format!("lane{}", all.len()), class, Point::new(*left, y), form));
        }
    }
    all
}

/// Makes the Tab key stop at the last label.
fn set_tab_stop(shapes: &mut [Shape]) {
    let buttons = shapes.iter_mut().rev().filter_map(|shape| match &mut shape.form {
        Form::Group { parts } => parts.first_mut()?.label.as_mut(),
        _ => None,
    });
    buttons.take(1).for_each(|label| label.is_tab_stop = true);
}

impl<'c, 'w> Band<'c, 'w> {
    fn new(diagram: &Diagram, all: &[Column], column: &'c Column<'w>) -> Self {
        let mut labels: Vec<Label> = Vec::new();
        for broadcast in &column.broadcasts {
            let label = Label::of(diagram, all, column, broadcast);
            if labels.iter().all(|it| it.sender() != label.sender()) {
                labels.push(label);
            }
        }
        Band { column, labels, left: 0, right: 0 }
    }

    /// The step in which its first message was sent.
    fn began(&self) -> u64 {
        self.column.broadcasts[0].first().sent_in
    }

    /// The distance between a column's edge and its labels.
    fn inset(diagram: &Diagram) -> i32 {
        if diagram.frame.is_narrow() { 15 } else { 80 }
    }

    /// The least room after a label. On a phone, the labels stand above the arrows instead.
    fn least_run(diagram: &Diagram) -> i32 {
        if diagram.frame.is_narrow() { 15 } else { 500 }
    }

    fn least_width(&self, diagram: &Diagram) -> i32 {
        let label = self.labels.iter().map(Label::width).max().unwrap_or(0);
        let name = lookup(self.column.phase.name);
        let title = match diagram.frame.is_narrow() {
            true => Font::STRONG.widest(name.split_inclusive([' ', '-'])).max(480) + 60,
            false => Font::inter(160, 650).width(name) + 180,
        };
        title.max(Band::inset(diagram) + label + Band::least_run(diagram))
    }

    /// The lines of its subtitle. There are none if it needs more than two.
    fn subtitle(&self, diagram: &Diagram) -> Vec<String> {
        let first = self.column.broadcasts[0].first();
        let index = Some(first.wording.index).filter(|it| *it > 0);
        let facts = [
            ("sender", Value::Word(sender(diagram, self.column).to_string())),
            ("index", Value::Word(index.map_or("?".to_string(), |it| it.to_string()))),
        ];

        let subtitle = fill(self.column.phase.subtitle, &facts);
        let lines = Font::LABEL.wrap_words(&subtitle, self.right - self.left - 180);
        let most = match diagram.frame.height {
            _ if diagram.frame.is_narrow() => 0,
            ..340 => 1,
            _ => 2,
        };
        if lines.len() <= most { lines } else { Vec::new() }
    }

    /// Draws the column's background, its name and its subtitle.
    fn heading(&self, diagram: &Diagram, place: usize) -> Shape {
        let width = self.right - self.left;
        let back = Form::rect(width, diagram.area.bottom - diagram.area.top, 80);
        let back = Shape::new("back", "round-back", Point::default(), back);
        let mut parts = Vec::from_iter(place.is_multiple_of(2).then_some(back));

        let name = lookup(self.column.phase.name);
        let mut add = |class: &str, x: i32, y: i32, text: String| {
            let key = format!("line{}", parts.len());
            parts.push(Shape::text(key, class, Point::new(x, y), Anchor::Start, text));
        };
        if !diagram.frame.is_narrow() {
            add("round-name", 120, 220, name.to_string());
        } else if Font::STRONG.width(name) + 40 <= width {
            add("round-name small", 30, 170, name.to_string());
        } else {
            for (line, word) in name.split_inclusive([' ', '-']).take(2).enumerate() {
                add("round-name small", 30, 170 + 140 * count(line), shortened(word.trim(), 14));
            }
        }
        for (line, text) in self.subtitle(diagram).into_iter().enumerate() {
            add("round-purpose", 120, 400 + LINE * count(line), text);
        }

        let at = Point::new(self.left, diagram.area.top);
        Shape::new(format!("round{place}"), "round", at, Form::Group { parts })
    }

    /// The x coordinate at which a sender's arrows begin.
    fn start(&self, diagram: &Diagram, sender: &MessageEnd) -> i32 {
        let label = self.labels.iter().find(|it| it.sender() == sender);
        let width = label.filter(|_| !diagram.frame.is_narrow()).map_or(50, Label::width);
        self.left + Band::inset(diagram) + width
    }

    /// The x coordinate at which the arrows end, and where the marks are.
    fn goal(&self, lanes: &Lanes) -> i32 {
        self.right - lanes.size() / 2 - 30
    }

    /// The place where a message arrives. A client's replies arrive side by side, in their order.
    fn arrival(&self, diagram: &Diagram, lanes: &Lanes, message: &MessagePath) -> Point {
        let is_rival = |it: &&MessagePath| it.to == message.to && diagram.weave.is_client(&it.to);
        let mut rivals: Vec<&MessagePath> = self.column.messages().filter(is_rival).collect();
        sort_by_number(&mut rivals, |it| {
            it.end().filter(|it| *it <= diagram.step).unwrap_or(u64::MAX)
        });
        let later = rivals.iter().rev().position(|it| std::ptr::eq(*it, message)).unwrap_or(0);

        let run = self.goal(lanes) - self.start(diagram, &message.from);
        let gap = (run / count(rivals.len()).max(1)).min(320);
        Point::new(self.goal(lanes) - gap * count(later), lanes.y(&message.to))
    }

    fn arrows(&self, diagram: &Diagram, lanes: &Lanes) -> Vec<Arrow<'w>> {
        let arrow = |message: &'w MessagePath| {
            let fate = Fate::of(diagram, self.column, message);
            let mark = self.column.marks.iter().find(|it| it.at == message.to);
            let has_tick =
                mark.is_some() && (fate == Fate::Counted || !diagram.weave.is_client(&message.to));
            Arrow {
                message,
                fate,
                hue: arrows::hue(diagram, message),
                from: Point::new(self.start(diagram, &message.from), lanes.y(&message.from)),
                to: self.arrival(diagram, lanes, message),
                gap: if has_tick { lanes.size() / 2 + 25 } else { 0 },
            }
        };
        self.column.messages().map(arrow).collect()
    }

    fn labels(&self, diagram: &Diagram, lanes: &Lanes, place: usize) -> Vec<Shape> {
        let is_narrow = diagram.frame.is_narrow();
        let height = if is_narrow { lanes.size().min(180) } else { lanes.size() };
        let shape = |(number, label): (usize, &Label)| {
            let left = self.left + Band::inset(diagram);
            let top = lanes.y(label.sender()) - if is_narrow { height + 50 } else { height / 2 };
            let room = Bounds { left, top, right: left + label.width(), bottom: top + height };
            label.shape(diagram, format!("label{place}of{number}"), room)
        };
        self.labels.iter().enumerate().map(shape).collect()
    }

    /// Draws the marks of quorums. Only the topmost has a word, and a client has a tick for each
    /// reply that it counted.
    fn ticks(&self, diagram: &Diagram, lanes: &Lanes) -> Vec<Shape> {
        let topmost = self.column.marks.iter().map(|it| lanes.y(&it.at)).min();
        let hue = arrows::hue(diagram, self.column.broadcasts[0].first());
        let radius = (lanes.size() / 2 - 10).min(if diagram.frame.is_narrow() { 75 } else { 100 });

        let mut all = Vec::new();
        for mark in &self.column.marks {
            let y = lanes.y(&mark.at);
            let word = arrows::outcome(self.column, mark).filter(|_| Some(y) == topmost);
            // The word goes on the side where fewer arrows come in, unless a label is there.
            let senders = self.column.messages().filter(|it| it.to == mark.at);
            let from_above: i32 = senders.map(|it| (y - lanes.y(&it.from)).signum()).sum();
            let is_under_label =
                diagram.frame.is_narrow() && self.labels.iter().any(|it| *it.sender() == mark.at);
            let is_below = (from_above > 0 || is_under_label) && y + 250 <= diagram.area.bottom;
            let tick = Tick {
                step: mark.step,
                at: Point::new(self.goal(lanes), y),
                radius,
                hue: &hue,
                is_below,
                word,
            };
            if !diagram.weave.is_client(&mark.at) {
                all.push(tick.shape(diagram, mark));
                continue;
            }

            let is_counted = |it: &&MessagePath| {
                it.to == mark.at && Fate::of(diagram, self.column, it) == Fate::Counted
            };
            for reply in self.column.messages().filter(is_counted) {
                let step = reply.end().unwrap_or(mark.step);
                let at = self.arrival(diagram, lanes, reply);
                all.push(Tick { step, at, word: None, ..tick }.shape(diagram, mark));
            }
        }
        all
    }
}
