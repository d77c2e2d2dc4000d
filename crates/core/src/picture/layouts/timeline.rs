//! The timeline. The bottom bar has one lane, which shows who leads. The Tables view adds lanes for the members, the
//! clients' calls, the network and the other branches.

mod actions;
mod branches;
mod calls;
mod key_moments;
mod leaders;
mod members;
mod network;
mod scale;
pub mod stops;

use super::stage;
use crate::picture::parts::target::Target;
use crate::picture::{Anchor, Form, Point, Shape, px};
use crate::scene::{BranchSummary, Scene};
use crate::session::Session;
use quorarium_engine::protocol::inspect::{Glyph, Vocabulary};
use quorarium_engine::protocol::membership::Configuration;
use quorarium_engine::protocol::words::Words;
use quorarium_engine::sim::consequences::Consequences;
use quorarium_engine::sim::history::{Palette, Record};
use quorarium_engine::sim::linearize::CallRecord;
use quorarium_engine::translation::{displayed, lookup, tr};
use scale::Scale;

/// Below this width, in pixels, only the lane of the leaders is drawn.
pub const NARROW: u32 = 700;

/// The upper edge and the height of the lane of the leaders. Stops, forks and the head of the playhead are above it.
const LEADERS_TOP: i32 = 16;
const LEADERS: i32 = 24;

/// The height of the bottom bar's timeline, in pixels.
const HEIGHT: u32 = 42;

/// The height of any other lane, without and with the gap below it.
const BAND: i32 = 20;
const ROW: i32 = 24;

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
    pub(crate) fn open_if(is_open: bool) -> Span {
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
    /// The colors of the terms.
    pub palette: &'a Palette,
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
    /// True if only the lane of the leaders is drawn.
    pub is_low: bool,
}

/// The steps that get a mark which their records do not show.
#[derive(Default)]
struct Notable {
    moments: Vec<u64>,
    /// The steps after which an option was set.
    settings: Vec<u64>,
}

impl Notable {
    fn of(session: &Session) -> Notable {
        Notable {
            moments: session.key_moments(),
            settings: session.history().steps_with_settings(),
        }
    }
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
    let mut lanes = (stage::of(scene).lanes)(scene);
    // With a lock, the lanes already show what clients wait for. With Kubernetes, the row of calls is shown from the start.
    let has_lock = scene.recipes().is_some_and(|view| view.lock.is_some());
    let calls =
        Some(session.calls()).filter(|calls| !(has_lock || calls.is_empty() && lanes.is_empty()));
    lanes.extend(Some(network::lane(session)).filter(|(_, spans)| !spans.is_empty()));
    with_leaders(session, scene, branches, &|leaders| {
        let (members, first_members) = (&session.members(), &session.first_members());
        let (calls, consequences) = (calls.as_deref(), Some(session.world().consequences()));
        TimelineData {
            members,
            first_members,
            calls,
            consequences,
            lanes: &lanes,
            is_low,
            ..leaders
        }
        .draw_in(scene.words, &Notable::of(session), width)
    })
}

/// The timeline of the bottom bar. A new lab draws only this one, so it does not download the code of the other lanes.
pub fn of_bar(
    session: &Session,
    scene: &Scene,
    branches: &[BranchSummary],
    width: u32,
) -> Timeline {
    let notable = Notable::of(session);
    with_leaders(session, scene, branches, &|data| data.single_lane(scene.words, &notable, width))
}

/// Calls `draw` with the data that the lane of the leaders needs.
fn with_leaders(
    session: &Session,
    scene: &Scene,
    branches: &[BranchSummary],
    draw: &dyn Fn(TimelineData) -> Timeline,
) -> Timeline {
    let leads = |(glyph, _): &(Glyph, &str)| *glyph == Glyph::Hexagon;
    // A label can be the name alone, which no placeholder would replace.
    let names = Vec::from_iter(scene.names().iter().map(|name| displayed(name)));
    draw(TimelineData {
        has_leaders: scene.roles.iter().any(leads) || !scene.proposers().is_empty(),
        names: &names,
        records: &session.records(),
        proposers: &scene.proposers(),
        vocabulary: scene.vocabulary,
        palette: &scene.extras.palette,
        step: session.position(),
        branches,
        members: &[],
        first_members: &[],
        calls: None,
        consequences: None,
        lanes: &[],
        is_low: true,
    })
}

impl TimelineData<'_> {
    fn last_step(&self) -> u64 {
        self.records.iter().map(|piece| piece.len() as u64).sum()
    }

    /// The steps with their numbers.
    fn steps(&self) -> impl Iterator<Item = (u64, &Record)> {
        (1..).zip(self.records.iter().flat_map(|piece| piece.iter()))
    }

    fn scale(&self, moments: &[u64], width: u32) -> Scale {
        let longest = self.branches.iter().map(|branch| branch.last_step).max();
        let records = self.records.iter().flat_map(|piece| piece.iter());
        Scale::with_holds(width, longest.unwrap_or_default(), records, moments)
    }

    /// The whole picture at this width.
    pub fn draw(&self, width: u32) -> Timeline {
        self.draw_in(&Words::USUAL, &Notable::default(), width)
    }

    /// The same in a protocol's own words, and with the notable steps. They are not fields,
    /// because callers build this struct.
    fn draw_in(&self, words: &Words, notable: &Notable, width: u32) -> Timeline {
        let Notable { moments, settings } = notable;
        if self.is_low || width < NARROW {
            let mut timeline = self.single_lane(words, notable, width);
            network::shade(self, &timeline.scale, HEIGHT.cast_signed() * 10, &mut timeline.shapes);
            return timeline;
        }
        let scale = self.scale(moments, width);
        let mut shapes = leaders::shapes(self, words, settings, &scale);
        if self.has_leaders {
            let at = Point::new(scale.left() - 140, LEADERS_TOP * 10 + 162);
            let title = if self.proposers.is_empty() { lookup(words.lane) } else { tr!("Highest") };
            shapes.push(Shape::text("leader", "lab2", at, Anchor::End, title));
        }
        let mut bottom = (LEADERS_TOP + LEADERS + ROW - BAND) * 10;
        if !self.members.is_empty() {
            bottom = members::shapes(self, &scale, bottom, &mut shapes);
        }
        if self.calls.is_some() {
            calls::shapes(self, &scale, bottom, &mut shapes);
            bottom += ROW * 10;
        }
        for (title, spans) in self.lanes {
            members::lane(self, &scale, title, spans, bottom, &mut shapes);
            bottom += ROW * 10;
        }
        network::shade(self, &scale, bottom, &mut shapes);
        if self.branches.len() > 1 {
            let rows = branches::shapes(self.branches, &scale, width, bottom - 20, &mut shapes);
            bottom += i32::try_from(rows).unwrap_or_default() * 200;
        }
        shapes.extend(key_moments::dots(moments, &scale));
        shapes.push(self.playhead(&scale, bottom / 10));
        shapes.extend(key_moments::present(moments, self.step, &scale));
        Timeline { shapes, width, height: (bottom / 10).unsigned_abs(), track: HEIGHT, scale }
    }

    fn single_lane(&self, words: &Words, notable: &Notable, width: u32) -> Timeline {
        let Notable { moments, settings } = notable;
        let scale = self.scale(moments, width).without_titles(width);
        let mut shapes = leaders::shapes(self, words, settings, &scale);
        shapes.extend(branches::forks(self.branches, &scale));
        shapes.extend(key_moments::dots(moments, &scale));
        shapes.push(self.playhead(&scale, HEIGHT.cast_signed()));
        shapes.extend(key_moments::present(moments, self.step, &scale));
        Timeline { shapes, width, height: HEIGHT, track: HEIGHT, scale }
    }

    fn playhead(&self, scale: &Scale, bottom: i32) -> Shape {
        let form = Form::Path { data: format!("M0 10V{}M-5 7h10v4l-5 4-5-4z", bottom - 1) };
        Shape::new("playhead", "playhead", Point { x: scale.x(self.step), y: px(0) }, form)
    }
}

#[cfg(test)]
mod tests;
