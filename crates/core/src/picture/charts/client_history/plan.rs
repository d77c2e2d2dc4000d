//! Chooses the calls that fit into the picture of a history, and places their bars and their dots.
//!
//! Only the order of requests and replies matters to linearizability, so the axis keeps that order but not the durations.

use crate::picture::parts::font::Font;
use crate::session::past::client_history::ClientHistory;
use quorarium_engine::protocol::sort::sort_by_number;

/// The space that a bar has around its label.
pub const PADDING: i32 = 14;

/// The least distance between one request or reply and the next.
const GAP: i32 = 10;

/// A short history is stretched by at most this factor, so that a single call does not fill the picture.
const STRETCH_MAX: i32 = 3;

/// The distance between consecutive dots where there is room for it.
const DOT_GAP: i32 = 24;

#[derive(Clone)]
pub struct Bar {
    /// The call's position in the history.
    pub call: usize,
    pub label: String,
    pub lane: usize,
    pub from: i32,
    pub to: i32,
}

#[derive(Default)]
pub struct Plan {
    /// The bars in the order of their requests.
    pub bars: Vec<Bar>,
    pub lanes: usize,
    /// The width that the bars need.
    width: i32,
}

impl Plan {
    /// Takes calls with their labels for as long as they fit, and always the first. They start at 0 and end within `width`.
    pub fn new(
        history: &ClientHistory,
        wanted: &mut dyn Iterator<Item = (usize, String)>,
        width: i32,
        lanes_max: usize,
    ) -> Plan {
        let mut plan = Plan::default();
        for (call, label) in wanted {
            let Err(place) = plan.bars.binary_search_by_key(&call, |bar| bar.call) else {
                continue;
            };
            let mut bars = plan.bars.clone();
            bars.insert(place, Bar { call, label, lane: 0, from: 0, to: 0 });
            let (lanes, needed) = (assign_lanes(history, &mut bars), pack(history, &mut bars));
            if !plan.bars.is_empty() && (lanes > lanes_max || needed > width) {
                break;
            }
            plan = Plan { bars, lanes, width: needed };
        }
        plan.stretched(history, width)
    }

    /// Takes every call with its label. Also returns the width that they end within, which is at least `width`.
    pub fn of_all(history: &ClientHistory, labels: Vec<String>, width: i32) -> (Plan, i32) {
        let bar = |(call, label)| Bar { call, label, lane: 0, from: 0, to: 0 };
        let mut bars: Vec<Bar> = labels.into_iter().enumerate().map(bar).collect();
        let lanes = assign_lanes(history, &mut bars);
        let needed = pack(history, &mut bars);

        let room = width.max(needed);
        (Plan { bars, lanes, width: needed }.stretched(history, room), room)
    }

    fn stretched(mut self, history: &ClientHistory, width: i32) -> Plan {
        let needed = i64::from(self.width.max(1));
        let stretched = i64::from(width.min(self.width * STRETCH_MAX));
        let scaled = |x: i32| (i64::from(x) * stretched / needed) as i32;

        for bar in &mut self.bars {
            bar.from = scaled(bar.from);
            bar.to = history.end(bar.call).map_or(width, |_| scaled(bar.to));
        }
        self
    }

    pub fn bar(&self, call: usize) -> Option<&Bar> {
        self.bars.binary_search_by_key(&call, |bar| bar.call).ok().map(|place| &self.bars[place])
    }
}

/// Gives each client a lane, and further lanes for calls that it makes while an earlier one is open. Returns their number.
fn assign_lanes(history: &ClientHistory, bars: &mut [Bar]) -> usize {
    let client = |bar: &Bar| history.calls[bar.call].client;
    let mut places: Vec<usize> = (0..bars.len()).collect();
    sort_by_number(&mut places, |place| client(&bars[*place]).0.into());
    let mut lanes = Vec::new();
    for place in places {
        let bar = &mut bars[place];
        let (start, end) = (history.calls[bar.call].invoked, history.end(bar.call));
        let free = lanes.iter().position(|(owner, until)| *owner == client(bar) && *until < start);
        bar.lane = free.unwrap_or(lanes.len());
        lanes.resize(lanes.len().max(bar.lane + 1), (client(bar), 0));
        lanes[bar.lane].1 = end.unwrap_or(u64::MAX);
    }
    lanes.len()
}

/// Puts each request and reply as far left as its order and the labels allow, and those of one time at one position.
/// Returns the width of all bars.
fn pack(history: &ClientHistory, bars: &mut [Bar]) -> i32 {
    // Calls that meet in one step are concurrent, so requests come before the replies of the same step.
    let mut marks: Vec<(u64, usize)> = Vec::new();
    for (place, bar) in bars.iter().enumerate() {
        marks.push((2 * history.calls[bar.call].invoked, place));
        marks.push((history.end(bar.call).map_or(u64::MAX, |end| 2 * end + 1), place));
    }
    sort_by_number(&mut marks, |mark| mark.0);
    let mut x = -GAP;
    for group in marks.chunk_by(|one, other| one.0 == other.0) {
        x += GAP;
        if group[0].0 % 2 == 0 {
            group.iter().for_each(|(_, place)| bars[*place].from = x);
        } else {
            let label_end = |bar: &Bar| bar.from + Font::CODE.pixels(&bar.label) + PADDING;
            x = group.iter().map(|(_, place)| label_end(&bars[*place])).fold(x, i32::max);
            group.iter().for_each(|(_, place)| bars[*place].to = x);
        }
    }
    x
}

/// A position on each of these bars, from left to right. The bars must be in an order that respects real time.
pub fn dots(order: &[&Bar]) -> Vec<i32> {
    let mut gap = DOT_GAP;
    loop {
        let mut earliest = Vec::new();
        for bar in order {
            earliest.push((bar.from + gap / 2).max(earliest.last().map_or(0, |x| x + gap)));
        }
        let (mut latest, mut fits) = (i32::MAX, true);
        for (bar, x) in order.iter().zip(&mut earliest).rev() {
            latest = (bar.to - gap / 2).min(latest - gap);
            fits &= *x <= latest;
            *x = x.midpoint(latest);
        }
        if fits || gap == 0 {
            return earliest;
        }
        gap -= 1;
    }
}
