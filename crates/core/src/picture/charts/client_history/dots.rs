//! A history on which the reader places the dots, and learns whether their order explains every read.
//!
//! The feedback is only about the reader's own order. It never says whether some other order would work, because that is the
//! answer to the lesson's question.

use super::plan::{Bar, Plan};
use super::{Account, BAR, LANE, LINE, label, lane_height, lane_shapes, lines, name_width};
use crate::picture::parts::font::Font;
use crate::picture::parts::pen::PixelPen;
use crate::picture::{Form, Frame, Shape};
use crate::session::past::client_history::ClientHistory;
use quorarium_engine::translation::tr;
use std::collections::BTreeMap;

/// The room for two lines of feedback above the lanes.
const TOP: i32 = 2 * LINE + 8;

/// The positions on a bar are counted in this many parts of its length, so that a dot survives a change of size.
const PARTS: i32 = 10_000;

/// The position of each dot that has been placed, by its call.
pub type Dots = BTreeMap<usize, i32>;

/// The bars of a history, laid out for placing dots.
pub struct Board<'a> {
    history: &'a ClientHistory,
    plan: Plan,
    left: i32,
    pitch: i32,
    /// The size of the picture, which is larger than its room if the bars need that.
    pub frame: Frame,
}

/// The area in which the reader places the dot of a call.
pub struct Track {
    pub call: usize,
    /// The call with its client.
    pub name: String,
    /// The dot's position in percent of the bar.
    pub percent: i32,
    /// The dot's place in the order, in words.
    pub place: String,
    pub corner: (i32, i32),
    pub size: (i32, i32),
}

/// What the reader is told about the dots.
#[derive(Debug, PartialEq, Eq)]
pub struct Feedback {
    pub words: String,
    /// The first read that contradicts the order.
    pub culprit: Option<usize>,
    pub is_valid: bool,
}

impl<'a> Board<'a> {
    pub fn new(history: &'a ClientHistory, room: Frame) -> Board<'a> {
        let left = name_width(history);
        let labels = (0..history.calls.len()).map(|call| label(history, call, 24)).collect();
        let (plan, width) = Plan::of_all(history, labels, room.width as i32 - left - 1);

        let lanes = plan.lanes.max(1) as i32;
        let pitch = lane_height(room.height as i32 - TOP - LINE, lanes);
        let frame = Frame {
            width: (left + width + 1).unsigned_abs(),
            height: room.height.max((TOP + lanes * pitch + LINE).unsigned_abs()),
        };
        Board { history, plan, left, pitch, frame }
    }

    /// Puts the dot of a call as close to `x` in the picture as its bar allows.
    pub fn place(&self, dots: &mut Dots, call: usize, x: i32) {
        let Some(bar) = self.plan.bar(call) else { return };
        let length = (bar.to - bar.from).max(1);
        let offset = (x - self.left - bar.from).clamp(0, length);
        dots.insert(call, offset * PARTS / length);
    }

    /// Moves a dot to the next stop on its bar, or places it in the middle. There is a stop between any two dots and ends of
    /// bars, so the keyboard can produce every order.
    pub fn nudge(&self, dots: &mut Dots, call: usize, is_forward: bool) {
        let Some(bar) = self.plan.bar(call) else { return };
        let middle = bar.from.midpoint(bar.to);
        let Some(here) = position(bar, dots) else {
            return self.place(dots, call, self.left + middle);
        };

        let others = self.plan.bars.iter().filter(|it| it.call != call);
        let marks = others.flat_map(|it| [Some(it.from), Some(it.to), position(it, dots)]);
        let mut marks: Vec<i32> = marks.flatten().chain([bar.from, middle, bar.to]).collect();
        marks.retain(|x| (bar.from..=bar.to).contains(x));
        marks.sort_unstable();

        let mut stops = marks.array_windows().map(|[one, next]| one.midpoint(*next));
        let next = if is_forward { stops.find(|x| *x > here) } else { stops.rfind(|x| *x < here) };
        self.place(dots, call, self.left + next.unwrap_or(here));
    }

    /// The calls that have a dot, from left to right.
    fn order(&self, dots: &Dots) -> Vec<usize> {
        let placed = self.plan.bars.iter().filter_map(|it| Some((position(it, dots)?, it.call)));
        let mut placed: Vec<(i32, usize)> = placed.collect();
        placed.sort_unstable();
        placed.into_iter().map(|(_, call)| call).collect()
    }

    pub fn feedback(&self, dots: &Dots) -> Feedback {
        let history = self.history;
        // A call without a reply may never take effect, so it needs no dot.
        let needs_dot = |call: &usize| history.is_checked(*call) && history.end(*call).is_some();
        let calls = (0..history.calls.len()).filter(needs_dot);
        let missing = calls.filter(|call| !dots.contains_key(call)).count();
        let is_complete = missing == 0 && !dots.is_empty();
        let wrong = history.contradiction(&self.order(dots)).filter(|_| is_complete);

        let words = match (&wrong, missing) {
            _ if dots.is_empty() => {
                tr!("Click each bar to place a dot where its call takes effect.").to_string()
            }
            (Some(wrong), _) => tr!(
                "{read} contradicts this order, in which it would return {value}.",
                read = history.name(wrong.read),
                value = wrong.expected.unwrap_or("none")
            ),
            (None, 0) => tr!("This order is valid: every read returns the latest write.").into(),
            (None, 1) => tr!("1 more bar needs a dot.").to_string(),
            (None, count) => tr!("{count} more bars need a dot.", count),
        };
        Feedback {
            words,
            is_valid: is_complete && wrong.is_none(),
            culprit: wrong.map(|it| it.read),
        }
    }

    /// The tracks of the calls that can have a dot, in the order of their requests.
    pub fn tracks(&self, dots: &Dots) -> Vec<Track> {
        let order = self.order(dots);
        let track = |bar: &Bar| Track {
            call: bar.call,
            name: self.history.name(bar.call),
            percent: dots.get(&bar.call).map_or(0, |parts| parts * 100 / PARTS),
            place: match order.iter().position(|call| *call == bar.call) {
                Some(place) => tr!("Number {number} in the order.", number = place + 1),
                None => tr!("No dot. Press an arrow key to place one.").to_string(),
            },
            corner: (self.left + bar.from, self.top(bar) - 2),
            size: (bar.to - bar.from, self.pitch.min(LANE.1)),
        };
        self.plan.bars.iter().filter(|bar| self.history.is_checked(bar.call)).map(track).collect()
    }

    pub fn shapes(&self, dots: &Dots) -> Vec<Shape> {
        let Feedback { words, culprit, is_valid } = self.feedback(dots);
        let (across, bottom) = (self.frame.width as i32, self.frame.height as i32);
        let mut pen = PixelPen::default();

        let account = Account { culprit, ..Account::new(self.history, None) };
        let sizes = (self.left, across, self.pitch);
        let parts = lane_shapes(self.history, &account, (&self.plan, &[]), sizes);
        pen.add("", self.left, TOP, Form::Group { parts });
        super::time_arrow(&mut pen, across, bottom);

        let class = match (culprit, is_valid) {
            (Some(_), _) => "call-verdict violated",
            (None, true) => "call-verdict",
            (None, false) => "call-hint",
        };
        for (row, line) in (1..).zip(lines(&words, Font::TITLE, across)) {
            pen.text(class, 0, row * LINE - 4, &line);
        }

        for (number, bar) in (1..).zip(self.order(dots).iter().filter_map(|it| self.plan.bar(*it)))
        {
            let x = self.left + position(bar, dots).unwrap_or(bar.from);
            super::dot(&mut pen, (x, self.top(bar) + BAR), number);
        }
        pen.0
    }

    fn top(&self, bar: &Bar) -> i32 {
        TOP + bar.lane as i32 * self.pitch
    }
}

/// The position of a bar's dot, on the same axis as the bar.
fn position(bar: &Bar, dots: &Dots) -> Option<i32> {
    Some(bar.from + (dots.get(&bar.call)? * (bar.to - bar.from) + PARTS / 2) / PARTS)
}
