//! The timeline: the leaders, the clients' pending calls, the other branches, and the time scale.

mod branches;
mod calls;
mod members;
mod network;
mod ruler;
pub mod scale;
#[doc(hidden)]
pub mod stops;

use super::target::Target;
use super::{Anchor, Form, Length, Point, Shape, hue, px, stage};
use crate::language::tr;
use crate::protocol::inspect::{Glyph, Vocabulary};
use crate::protocol::membership::Configuration;
use crate::session::Session;
use crate::session::scene::{BranchSummary, Scene};
use crate::sim::consequences::Consequences;
use crate::sim::event::EventKind;
use crate::sim::history::{NOBODY, Record};
use crate::sim::linearize::CallRecord;
use scale::Scale;

/// Below this width, in pixels, only the band is drawn.
pub const NARROW: u32 = 700;

const BAND: i32 = 20;
const BAND_TOP: i32 = 8;
const ROW: i32 = 24;

/// The height of the ruler, including its duration labels.
const RULER: i32 = 26;

/// A lane: its title, and its spans, each with its first step and its label.
pub type Lane = (&'static str, Vec<(u64, String, Span)>);

/// The look of a span.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Span {
    Solid,
    Outline,
    /// A belief that is wrong.
    Marked,
}

impl Span {
    /// Returns an outline if `is_open`, for something that is not true or not true yet, and otherwise a solid span.
    pub fn open_if(is_open: bool) -> Span {
        if is_open { Span::Outline } else { Span::Solid }
    }
}

/// The contents of the timeline.
#[derive(Clone, Copy, Debug)]
pub struct TimelineData<'a> {
    /// The nodes, in the order of the cluster.
    pub names: &'a [String],
    /// The steps of the current branch, in order and in chunks.
    pub records: &'a [&'a [Record]],
    /// True if the protocol has leaders, or proposers that pick proposal numbers.
    pub has_leaders: bool,
    /// The proposers, in a protocol without a leader.
    pub proposers: &'a [usize],
    /// The protocol's words for a term, ballot or epoch.
    pub vocabulary: Vocabulary,
    /// The present step.
    pub step: u64,
    /// All branches.
    pub branches: &'a [BranchSummary],
    /// Each configuration with the step at which it took effect, and the names of the initial members.
    pub members: &'a [&'a (u64, Configuration)],
    pub first_members: &'a [String],
    /// The clients' calls up to the current step, or `None` if they have no row.
    pub calls: Option<&'a [CallRecord]>,
    /// The observer's record, which says which calls are lost.
    pub consequences: Option<&'a Consequences>,
    /// The lanes of a service.
    pub lanes: &'a [Lane],
    /// True if the window is so short that only the leaders and the ruler are drawn.
    pub is_low: bool,
}

/// The drawn timeline.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Timeline {
    /// The shapes, in back-to-front order.
    pub shapes: Vec<Shape>,
    /// In whole pixels.
    pub width: u32,
    /// In whole pixels.
    pub height: u32,
    /// The height of the draggable part. The other branches are drawn below it.
    pub track: u32,
    /// The positions of the steps.
    pub scale: Scale,
}

/// The timeline of a session that shows a scene and has these branches.
pub fn of(
    session: &Session,
    scene: &Scene,
    branches: &[BranchSummary],
    is_low: bool,
    width: u32,
) -> Timeline {
    let names = scene.names();
    let leads = |(glyph, _): &(Glyph, &str)| *glyph == Glyph::Hexagon;
    let mut lanes = (stage::of(scene).lanes)(scene);
    // With a lock, the lanes already show what clients wait for. With Kubernetes, the row of calls is shown from the start.
    let has_lock = scene.recipes().is_some_and(|view| view.lock.is_some());
    let calls =
        Some(session.calls()).filter(|calls| !(has_lock || calls.is_empty() && lanes.is_empty()));
    lanes.extend(Some(network::lane(session)).filter(|(_, spans)| !spans.is_empty()));
    let history = TimelineData {
        has_leaders: scene.roles.iter().any(leads) || !scene.proposers().is_empty(),
        names: &names,
        records: &session.records(),
        proposers: &scene.proposers(),
        vocabulary: scene.vocabulary,
        step: session.position(),
        branches,
        members: &session.members(),
        first_members: &session.first_members(),
        calls: calls.as_deref(),
        consequences: Some(session.world().consequences()),
        lanes: &lanes,
        is_low,
    };
    history.draw(width)
}

impl TimelineData<'_> {
    fn last_step(&self) -> u64 {
        self.records.iter().map(|piece| piece.len() as u64).sum()
    }

    /// The steps with their numbers.
    fn steps(&self) -> impl Iterator<Item = (u64, &Record)> {
        (1..).zip(self.records.iter().flat_map(|piece| piece.iter()))
    }

    /// The whole picture at this width.
    pub fn draw(&self, width: u32) -> Timeline {
        let longest = self.branches.iter().map(|branch| branch.last_step).max();
        let records = self.records.iter().flat_map(|piece| piece.iter());
        let scale = Scale::new(width, longest.unwrap_or_default(), records);
        let mut shapes = Vec::new();
        if width < NARROW {
            self.band(&scale, true, &mut shapes);
            self.marks(&scale, &mut shapes);
            network::shade(self, &scale, 320, &mut shapes);
            shapes.push(knob(scale.x(self.step)));
            return Timeline { shapes, width, height: 32, track: 32, scale };
        }
        self.band(&scale, false, &mut shapes);
        self.marks(&scale, &mut shapes);
        let mut bottom = (BAND_TOP + ROW) * 10;
        if !self.members.is_empty() && !self.is_low {
            bottom = members::shapes(self, &scale, bottom, &mut shapes);
        }
        if self.calls.is_some() && !self.is_low {
            calls::shapes(self, &scale, bottom, &mut shapes);
            bottom += ROW * 10;
        }
        for (title, spans) in self.lanes.iter().filter(|_| !self.is_low) {
            members::lane(self, &scale, title, spans, bottom, &mut shapes);
            bottom += ROW * 10;
        }
        network::shade(self, &scale, bottom + if self.is_low { 120 } else { 0 }, &mut shapes);
        if self.branches.len() > 1 && !self.is_low {
            let rows = branches::shapes(self.branches, &scale, width, bottom - 20, &mut shapes);
            bottom += i32::try_from(rows).unwrap_or_default() * 200;
        }
        ruler::shapes(self, &scale, bottom + 20, &mut shapes);
        bottom += RULER * 10;
        shapes.push(playhead(scale.x(self.step), bottom - 130));
        let height = (bottom / 10).unsigned_abs();
        Timeline { shapes, width, height, track: 32, scale }
    }

    /// Marks the user's actions as dots on the upper edge of the band of leaders, clear of its labels, and marks the invariant violations.
    fn marks(&self, scale: &Scale, shapes: &mut Vec<Shape>) {
        let (mut acts, mut broken) = (String::new(), String::new());
        for (step, record) in self.steps() {
            let at = Point { x: scale.x(step), y: px(BAND_TOP - 1) };
            if record.broke {
                broken.push_str(&format!("M{} 4V30", at.x));
            } else if record.by_hand && changes_nodes(record.kind) {
                // A zero-length line with round caps is a dot as wide as its stroke.
                acts.push_str(&format!("M{at}h0"));
            }
        }
        for (class, data) in [("act edge", acts.clone()), ("act", acts), ("violation", broken)] {
            if !data.is_empty() {
                let form = Form::Path { data };
                shapes.push(Shape::new(class, format!("mark {class}"), Point::default(), form));
            }
        }
    }

    /// Draws the leader of each term, or the proposer with the highest proposal number. The spans cover the whole branch.
    fn band(&self, scale: &Scale, is_narrow: bool, shapes: &mut Vec<Shape>) {
        for (place, stretch) in self.stretches().into_iter().enumerate() {
            let left = scale.edge(stretch.first);
            let right = if stretch.until > self.last_step() {
                scale.edge(stretch.until).min(scale.x(self.last_step()).0 + 40)
            } else {
                scale.edge(stretch.until)
            };
            let gap = if is_narrow { 20 } else { 10 };
            let width = (right - left - gap).max(5);
            let (top, height, corner) =
                if is_narrow { (130, 100, 50) } else { (BAND_TOP * 10, BAND * 10, 40) };
            let mut parts = vec![Shape::new(
                "part",
                "",
                Point::default(),
                Form::Rect { width: Length(width), height: Length(height), corner: Length(corner) },
            )];
            if !is_narrow && self.has_leaders {
                let texts = self.span_labels(&stretch);
                let fits = |text: &&String| 62 * text.chars().count() as i32 + 100 <= width;
                if let Some(text) = texts.iter().find(fits) {
                    let (at, anchor) = match stretch.leader {
                        NOBODY => (Point::new(width / 2, 142), Anchor::Middle),
                        _ => (Point::new(90, 143), Anchor::Start),
                    };
                    parts.push(Shape::text("word", "", at, anchor, text.clone()));
                }
            }
            let kind = match stretch.leader {
                NOBODY if is_narrow => "gap",
                NOBODY => "nobody",
                _ => "leads",
            };
            let class = format!(
                "band {kind} {}",
                hue(self.vocabulary.epoch_of(stretch.epoch, stretch.leader))
            );
            let at = Point::new(left, top);
            shapes.push(Shape::new(format!("band{place}"), class, at, Form::Group { parts }));
        }
        if !is_narrow && self.has_leaders {
            let at = Point::new(scale.left() - 140, 222);
            let title = if self.proposers.is_empty() { tr!("Leader") } else { tr!("Highest") };
            shapes.push(Shape::text("leader", "lab2", at, Anchor::End, title));
        }
    }

    fn stretches(&self) -> Vec<LeaderSpan> {
        let mut all =
            vec![LeaderSpan { first: 0, until: 1, leader: NOBODY, epoch: 0, tries: false }];
        for (step, record) in self.steps() {
            let Some(last) = all.last_mut() else { continue };
            let (leader, epoch) = self.foremost(record, last);
            if (leader, epoch) == (last.leader, last.epoch) {
                last.until = step + 1;
                last.tries |= record.epoch > 0;
            } else {
                let (first, until) = (step, step + 1);
                all.push(LeaderSpan { first, until, leader, epoch, tries: record.epoch > 0 });
            }
        }
        all
    }

    /// The leader after a step, or the proposer with the highest proposal number so far. The node ID breaks ties within a
    /// round.
    fn foremost(&self, record: &Record, last: &LeaderSpan) -> (u8, u16) {
        if self.proposers.is_empty() {
            return (record.leader, if record.leader == NOBODY { 0 } else { record.leader_epoch });
        }
        let is_higher = (record.epoch, record.node) > (last.epoch, last.leader)
            || (last.leader == NOBODY && record.epoch > 0);
        match self.proposers.contains(&usize::from(record.node)) && is_higher {
            true => (record.node, record.epoch),
            false => (last.leader, last.epoch),
        }
    }

    fn span_labels(&self, stretch: &LeaderSpan) -> Vec<String> {
        match self.names.get(usize::from(stretch.leader)) {
            Some(name) => {
                let number = self.vocabulary.number(u64::from(stretch.epoch), name);
                let leads = tr!("leader {name} · {number}", name, number);
                let brief = [format!("{name} · {number}"), name.clone()];
                self.proposers.is_empty().then_some(leads).into_iter().chain(brief).collect()
            }
            None if !self.proposers.is_empty() => vec![tr!("no proposal yet").to_string()],
            None if stretch.tries => vec![tr!("election").to_string()],
            None => vec![tr!("no leader").to_string()],
        }
    }
}

/// True for the user's actions on nodes and links. Requests have their own lane, and actions on single messages would
/// clutter the band.
fn changes_nodes(kind: EventKind) -> bool {
    use EventKind::{Crash, Cut, Heal, Pause, Restart, Resume};
    matches!(kind, Crash | Restart | Pause | Resume | Cut | Heal) || kind.is_on_disk()
}

/// A span of the branch with one leader and one term, from its first step to the step at which it ends.
struct LeaderSpan {
    first: u64,
    until: u64,
    leader: u8,
    epoch: u16,
    /// True if any node had started a term during the span.
    tries: bool,
}

fn playhead(at: Length, bottom: i32) -> Shape {
    let data = format!("M0 4V{}M-7 0h14v6l-7 7-7-7z", Length(bottom));
    let form = Form::Path { data };
    Shape::new("playhead", "playhead", Point { x: at, y: px(0) }, form)
}

fn knob(at: Length) -> Shape {
    Shape::new("knob", "knob", Point { x: at, y: px(18) }, Form::Circle { radius: px(9) })
}

#[cfg(test)]
mod tests;
