//! The plain picture of Multi-Raft. Each store is a band, and each range hangs from its keys down to its replicas.

use super::actions::{self, KEYS};
use super::{Moment, counted, range, state};
use crate::picture::layouts::plain::clients::person;
use crate::picture::layouts::plain::words::{Boxed, Type};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Bounds, count, tenths};
use crate::picture::parts::node::{WITH_ICON, glyph_icon, kind_of, outline};
use crate::picture::parts::target::Target;
use crate::picture::{Anchor, Form, Frame, Length, Point, Shape};
use crate::session::running::multi_raft::clients::Request;
use quorarium_engine::multi_raft::descriptor::{Descriptor, END};
use quorarium_engine::multi_raft::history::{Health, RangeStatus};
use quorarium_engine::multi_raft::{StoreId, store_name};
use quorarium_engine::protocol::command::Reply;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::translation::tr;

/// The most ranges that are drawn.
pub(crate) const RANGES_MAX: usize = 5;

/// The space at the edges, and between two bands. Like all lengths here, it is in tenths of a pixel.
const SPACE: i32 = 70;
const CORNER: i32 = 90;
/// The least width of a picture in the large type.
const WIDE: i32 = 7_000;
const RADIUS_MAX: i32 = 270;

/// A range that is drawn.
pub(super) type Drawn<'a> = (&'a RangeStatus, &'a Descriptor);

impl Moment<'_> {
    /// The ranges of the plain picture in key order, or `None` if the cluster is drawn as a grid. A large cluster has the
    /// plain picture only while a range is marked, and then shows that range, the ranges split off it, and their two neighbors.
    pub(super) fn few(&self) -> Option<Vec<Drawn<'_>>> {
        let is_small = self.seen.tally.ranges as usize <= RANGES_MAX;
        if !self.session.is_plain() || !(is_small || self.marked.is_some()) {
            return None;
        }
        let all = self.seen.ranges.iter();
        let mut all =
            Vec::from_iter(all.filter_map(|status| Some((status, status.descriptor.as_deref()?))));
        all.sort_by(|(_, one), (_, other)| one.start.cmp(&other.start));
        if is_small {
            return Some(all);
        }

        // The marked range may not exist yet, but its first key does.
        let multi_raft = self.session.multi_raft();
        let key = &multi_raft.descriptor(self.marked?).ok()?.start;
        let own = all.iter().position(|(_, span)| span.contains(key))?;
        let is_piece = |(_, span): &&Drawn| span.range.0 > multi_raft.setup().ranges;
        let right = own + 1 + all[own + 1..].iter().take_while(is_piece).count();
        let around = all.into_iter().take(right + 1).skip(own.saturating_sub(1));
        Some(around.take(RANGES_MAX).collect())
    }
}

/// Draws the plain picture, if the cluster has it. The frame that is returned is higher if the stores need that.
pub fn draw(moment: &Moment, frame: Frame) -> Option<(Vec<Shape>, Frame)> {
    let plan = Plan::new(moment, moment.few()?, frame);
    let mut shapes = Vec::from_iter(moment.stores().map(|(store, _)| plan.band(store)));
    shapes.push(plan.title());
    shapes.extend((0..plan.ranges.len()).flat_map(|column| plan.range(column)));
    shapes.extend(moment.stores().map(|(store, _)| plan.store(store)));
    for (column, (status, _)) in plan.ranges.iter().enumerate() {
        shapes.extend(status.replicas.iter().map(|store| plan.replica(column, store)));
    }
    shapes.extend(plan.clients());
    Some((shapes, plan.frame))
}

/// The keys of a range as in a dictionary, such as "h–o" or "pn–pz", if its borders are letters.
fn letters(span: &Descriptor) -> Option<String> {
    let is_word = |key: &str| key.bytes().all(|letter| letter.is_ascii_lowercase());
    let first = Some(&*span.start).filter(|start| is_word(start))?;
    let first = if first.is_empty() { "a" } else { first };
    let mut last = match span.end.as_bytes() {
        _ if &*span.end == END => "z".to_string(),
        [.., letter @ b'b'..=b'z'] if is_word(&span.end) => {
            format!("{}{}", &span.end[..span.end.len() - 1], char::from(letter - 1))
        }
        _ => return None,
    };
    if first == last {
        return Some(last);
    }
    if first.starts_with(&last) {
        last += &"z".repeat(first.len() - last.len());
    }
    Some(format!("{first}–{last}"))
}

fn rectangle(class: &str, area: Bounds, corner: i32) -> Shape {
    let form = Form::rect(area.width().max(0), area.height().max(0), corner);
    Shape::new(class, class, Point::new(area.left, area.top), form)
}

/// The places of everything.
struct Plan<'a> {
    moment: &'a Moment<'a>,
    ranges: Vec<Drawn<'a>>,
    frame: Frame,
    font: Type,
    /// The row of the keys, without its title.
    keys: Bounds,
    /// The distance from one store to the next.
    pitch: i32,
    radius: i32,
}

impl<'a> Plan<'a> {
    fn new(moment: &'a Moment<'a>, ranges: Vec<Drawn<'a>>, frame: Frame) -> Plan<'a> {
        let (width, stores) = (tenths(frame.width), count(moment.seen.stores.len()).max(1));
        // The clients always have their row, so that nothing moves when the first one appears.
        let top = |font: Type| 4 * font.size + 2 * SPACE;
        let row = |font: Type| 2 * font.line() + SPACE;
        let needed = |font: Type| top(font) + row(font) + (row(font) + SPACE / 2) * stores + SPACE;
        let is_roomy = width >= WIDE && tenths(frame.height) >= needed(Type::LARGE);
        let font = if is_roomy { Type::LARGE } else { Type::SMALL };

        let height = tenths(frame.height).max(needed(font));
        let left = SPACE + font.size * if width >= WIDE { 90 } else { 62 } / 10;
        let bottom = top(font) + row(font);
        let keys = Bounds { left, top: top(font), right: width - SPACE, bottom };
        let pitch = ((height - SPACE - bottom) / stores).min(3 * RADIUS_MAX + 2 * SPACE);
        let column = keys.width() / count(ranges.len()).max(1);
        let radius = ((pitch - SPACE) * 42 / 100).min(column / 2 - SPACE).clamp(SPACE, RADIUS_MAX);

        let frame = Frame { height: (height.unsigned_abs()).div_ceil(10), ..frame };
        Plan { moment, ranges, frame, font, keys, pitch, radius }
    }

    fn row(&self, store: StoreId) -> Bounds {
        let bottom = self.keys.bottom + self.pitch * (count(store.index()) + 1);
        Bounds { left: SPACE, top: bottom - self.pitch + SPACE, bottom, ..self.keys }
    }

    fn column(&self, column: usize) -> Bounds {
        let width = self.keys.width() / count(self.ranges.len());
        let left = self.keys.left + width * count(column);
        Bounds { left: left + SPACE / 4, right: left + width - SPACE / 4, ..self.keys }
    }

    /// A name above a detail. Each is the first of its forms that fits, and an empty detail leaves the name in the middle.
    fn label(&self, area: Bounds, anchor: Anchor, lines: [&[String]; 2]) -> Vec<Shape> {
        let (font, Point { x, y }) = (self.font, area.middle());
        let x = if anchor == Anchor::Start { area.left } else { x.0 };
        let [name, detail] = lines.map(|forms| self.fitting(forms, area.width()));
        let half = if detail.is_empty() { 0 } else { font.line() / 2 };

        let mut parts = vec![font.text("word strong", Point::new(x, y.0 - half), anchor, &name)];
        if !detail.is_empty() {
            parts.push(font.text("word", Point::new(x, y.0 + half), anchor, &detail));
        }
        parts
    }

    fn fitting(&self, forms: &[String], room: i32) -> String {
        let fitting = forms.iter().find(|form| self.font.width(form) <= room);
        fitting.or(forms.last()).map(|form| self.font.bold().fit(form, room)).unwrap_or_default()
    }

    /// The place of the words at the start of a row.
    fn heading(&self, row: Bounds) -> Bounds {
        Bounds { left: SPACE + self.font.size * 3 / 5, right: self.keys.left, ..row }
    }

    /// A group that the reader can touch.
    fn button(&self, target: Target, class: &str, parts: Vec<Shape>) -> Shape {
        let says = actions::sentence(self.moment, target).unwrap_or_default();
        let mut shape =
            self.font.numbered(target.to_string(), class, parts).labelled("button", says);
        shape.label.iter_mut().for_each(|label| label.is_tab_stop = target == Target::Node(0));
        shape
    }

    /// The title of the keys, which counts the ranges that are left out.
    fn title(&self) -> Shape {
        let (count, all) = (self.ranges.len(), self.moment.seen.tally.ranges);
        let forms = [counted(all, "range"), grouped(all.into())];
        let forms = forms.map(|all| tr!("{count} of {all}", count, all));
        let detail: &[String] = if count < all as usize { &forms } else { &[] };
        let lines = [&[tr!("Keys").to_string()][..], detail];
        self.font.numbered("keys", "", self.label(self.heading(self.keys), Anchor::Start, lines))
    }

    /// A store's percentage of all requests, if there is a load.
    fn share(&self, store: StoreId) -> Option<u32> {
        let requests = &self.moment.seen.tally.requests;
        let share = || 100 * requests[store.index()] / requests.iter().sum::<u32>();
        self.moment.is_under_load().then(share)
    }

    /// A store's background, which fills with its share of the requests.
    fn band(&self, store: StoreId) -> Shape {
        let row = self.row(store);
        let is_up = self.moment.seen.stores[store.index()].health == Health::Up;
        let mut parts =
            vec![rectangle(if is_up { "store-band" } else { "store-band out" }, row, CORNER)];
        if let Some(share) = self.share(store).filter(|share| *share > 0) {
            let right = row.left + row.width() * share as i32 / 100;
            parts.push(rectangle("store-load", Bounds { right, ..row }, CORNER));
        }
        self.font.numbered(format!("store-{}", store.index()), "", parts)
    }

    fn store(&self, store: StoreId) -> Shape {
        let (seen, name) = (&self.moment.seen, store_name(store));
        let detail = match (seen.stores[store.index()].health, seen.tally.leaders[store.index()]) {
            (Health::Up, _) if let Some(share) = self.share(store) => {
                vec![tr!("{share}% of requests", share), format!("{share}%")]
            }
            (Health::Up, 0) => vec![tr!("no leaders").to_string()],
            (Health::Up, leaders) => vec![counted(leaders, "leader"), grouped(leaders.into())],
            (Health::Down, _) => vec![tr!("crashed").to_string()],
            (health, _) => vec![state(health).to_string()],
        };

        let area = self.heading(self.row(store));
        let names = [tr!("Store {name}", name), name];

        // A tag stands beside this area, so it ends with the name and leaves room before the first replica.
        let right = area.left + self.font.bold().width(&self.fitting(&names, area.width()));
        let mut parts = vec![rectangle("hit", Bounds { left: SPACE, right, ..area }, CORNER)];
        parts.extend(self.label(area, Anchor::Start, [&names[..], &detail[..]]));
        self.button(Target::Node(store.index()), "", parts)
    }

    /// A range's keys, and the stem that reaches down to its last replica. Only the keys are its target, so that its tag
    /// points at them.
    fn range(&self, column: usize) -> [Shape; 2] {
        let ((status, span), area) = (self.ranges[column], self.column(column));
        let detail = match status.leader {
            None if !status.has_majority => vec![tr!("no quorum").to_string(), "!".to_string()],
            None => vec![tr!("no leader").to_string(), "?".to_string()],
            Some(_) if self.moment.is_under_load() => {
                let rate = grouped(status.requests.into());
                vec![format!("{rate} {}", tr!("requests/s")), format!("{rate}/s"), rate]
            }
            Some(_) => Vec::new(),
        };
        let start = format!("{}–", span.start);
        let keys = Vec::from_iter(letters(span).into_iter().chain([span.span(), start]));

        let last = status.replicas.iter().max().unwrap_or_default();
        let look = if status.leader.is_some() { "range-keys" } else { "range-keys no-leader" };
        let marked = if self.moment.marked == Some(span.range) { " about" } else { "" };
        let data = self.silhouette(area, self.row(last).middle().y);
        let stem = vec![Shape::path(&format!("{look}{marked}"), Point::default(), &data)];

        let mut parts = vec![rectangle("hit", area, CORNER)];
        parts.extend(self.label(area.padded(-SPACE / 4), Anchor::Middle, [&keys[..], &detail[..]]));
        [
            self.font.numbered(format!("stem-{}", span.range), "t1", stem),
            self.button(Target::Cell(KEYS, span.range.0.into()), "", parts),
        ]
    }

    /// The outline of a bar, and of a stem whose round end has its center at this level.
    fn silhouette(&self, bar: Bounds, level: Length) -> String {
        let half = (self.radius + SPACE * 3 / 4).min(bar.width() / 2);
        let corner = CORNER.min((bar.width() / 2 - half) / 2);
        let (middle, stem) = (bar.middle().x.0, Length(half));

        // The outline runs clockwise, and each turn is a curve around a corner.
        let turn = |(x, y): (i32, i32), from: (i32, i32), to: (i32, i32)| {
            let near =
                |(right, down): (i32, i32)| Point::new(x + right * corner, y + down * corner);
            format!("L{}Q{} {}", near(from), Point::new(x, y), near(to))
        };
        let (left, right, up, down) = ((-1, 0), (1, 0), (0, -1), (0, 1));
        [
            format!("M{}", Point::new(middle, bar.top)),
            turn((bar.right, bar.top), left, down),
            turn((bar.right, bar.bottom), up, left),
            turn((middle + half, bar.bottom), right, down),
            format!("V{level}A{stem} {stem} 0 0 1 {}", Point::new(middle - half, level.0)),
            turn((middle - half, bar.bottom), down, left),
            turn((bar.left, bar.bottom), right, up),
            turn((bar.left, bar.top), down, right),
            "z".to_string(),
        ]
        .concat()
    }

    fn replica(&self, column: usize, store: StoreId) -> Shape {
        let ((status, span), radius) = (self.ranges[column], self.radius);
        let (glyph, _) = range::role(self.moment, status, store);
        let is_down = self.moment.seen.stores[store.index()].health == Health::Down;
        let icon = glyph_icon((!is_down).then_some(glyph), radius).filter(|_| radius >= WITH_ICON);

        let name = self.font.bold().squeeze(&span.range.to_string(), 2 * radius);
        let level = Point::new(0, if icon.is_some() { radius / 4 } else { 0 });
        let body = Shape::new("body", "body", Point::default(), outline(glyph, radius));
        let mut parts = vec![body, self.font.text("word strong", level, Anchor::Middle, &name)];
        parts.extend(icon);

        let at = Point::new(self.column(column).middle().x.0, self.row(store).middle().y.0);
        let class = format!("node emblem {} t1", if is_down { "down" } else { kind_of(glyph) });
        let hit =
            rectangle("hit", Bounds::around(at, 2 * radius + SPACE, self.pitch - SPACE), CORNER);
        let figure = Shape::new("figure", class, at, Form::Group { parts });
        self.button(Target::Cell(store.index(), span.range.0.into()), "", vec![hit, figure])
    }

    /// The clients, each as near to its key as the others allow. Those that do not fit are folded into a count.
    fn clients(&self) -> Vec<Shape> {
        let (font, mut requests) = (self.font, self.moment.session.requests(self.moment.at));
        let mut row =
            Bounds { left: SPACE, top: SPACE, bottom: self.keys.top - SPACE, ..self.keys };
        let fit_in = |row: Bounds| usize::try_from(row.width() / (11 * font.size)).unwrap_or(0);

        let mut shapes = Vec::new();
        if requests.len() > fit_in(row) {
            let place = Bounds { left: row.right - 3 * font.size, ..row };
            row.right = place.left;
            let more = format!("+{}", requests.split_off(fit_in(row)).len());
            let parts = vec![font.within("word strong", place, Anchor::End, &more)];
            shapes.push(font.numbered("folded", "", parts));
        }

        let width = (row.width() / count(requests.len()).max(1)).min(14 * font.size);
        requests.sort_by_key(|request| request.key);
        for (rank, request) in requests.iter().enumerate() {
            let column = self.ranges.iter().rposition(|(_, span)| &*span.start <= request.key);
            let wanted = self.column(column.unwrap_or(0)).middle().x.0 - width * 2 / 5;
            let left = wanted.min(row.right - width * count(requests.len() - rank)).max(row.left);
            row.left = left + width;
            shapes.push(self.client(rank, request, Bounds { left, right: row.left, ..row }));
        }
        shapes
    }

    fn client(&self, rank: usize, request: &Request, area: Bounds) -> Shape {
        let (font, confirmed) = (self.font, tr!("confirmed").to_string());
        let outcome = match request.reply {
            Some(Reply::Value(value)) => {
                let value = value.as_deref().unwrap_or(tr!("nothing"));
                vec![tr!("returned {value}", value), value.to_string()]
            }
            Some(_) if request.was_retried => vec![tr!("confirmed on retry").into(), confirmed],
            Some(_) => vec![confirmed],
            None if request.has_timed_out => vec![tr!("timed out").to_string()],
            None => vec![tr!("waiting").to_string()],
        };

        let body = Bounds { right: area.left + font.size * 7 / 2, ..area };
        let parts = person(font, &font.bold().fit(&request.name, body.width()), body);
        let figure = Shape::new("figure", "", body.middle(), Form::Group { parts });

        let (left, room) = (body.right + SPACE, area.right - body.right - SPACE * 3 / 2);
        let class = if request.reply.is_some() { "cell ok t1" } else { "cell hol t1" };
        let text = Font::mono(font.size).squeeze(request.key, room - font.size);
        let at = Point::new(left, area.top + SPACE + font.box_height() / 2);
        let chip = font.boxed(String::new(), at, &Boxed { class: class.to_string(), text });
        let at = Point::new(left, area.bottom - font.line() / 2);
        let words = font.text("word", at, Anchor::Start, &self.fitting(&outcome, room));

        let label = format!("{}, {}: {}", request.name, request.key, outcome[0]);
        let parts = vec![figure, chip, words];
        font.numbered(format!("client{rank}"), "client t0", parts).labelled("img", label)
    }
}
