//! Positions the steps by time. Long idle periods are shortened and marked.

use super::Diagram;
use super::lanes::Lanes;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::space_time::SpaceTime;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;

/// The minimum distance between two steps if there is room, in tenths of a pixel.
const LEAST: i64 = 120;

/// The minimum distance between two axis labels, in tenths of a pixel.
const NUMBERS: i32 = 620;

/// The positions of the steps in a window.
pub struct Axis {
    first: u64,
    /// The position of each step, and the position before the first step.
    places: Vec<i32>,
    times: Vec<Micros>,
    /// The longest idle period that is not shortened.
    longest: u64,
}

impl Axis {
    /// Positions the steps between `left` and `right`, in tenths of a pixel.
    pub fn new(space_time: &SpaceTime, (left, right): (i32, i32)) -> Axis {
        let times: Vec<Micros> = space_time.steps.iter().map(|event| event.time).collect();
        let first = space_time.steps.first().map_or(1, |event| event.step);
        let gaps: Vec<u64> =
            times.array_windows().map(|[one, next]| next.saturating_sub(*one).0).collect();
        let mut sorted: Vec<u64> = gaps.iter().copied().filter(|gap| *gap > 0).collect();
        sort_by_number(&mut sorted, |gap| *gap);
        // Most gaps are within one exchange of messages. A much longer gap is an idle period.
        let usual = sorted.get(sorted.len() * 3 / 4).copied().unwrap_or(1);
        let longest = (usual * 3).max(1);
        // With manual delivery, all steps may have the same timestamp.
        let is_even = sorted.is_empty();
        let weights: Vec<u64> =
            gaps.iter().map(|gap| if is_even { 1 } else { (*gap).min(longest) }).collect();
        let total: u64 = weights.iter().sum::<u64>().max(1);
        let room = i64::from((right - left).max(0));
        let count = i64::try_from(gaps.len()).unwrap_or(1).max(1);
        let least = LEAST.min(room / count / 2);
        let free = room - least * count;
        let mut places = vec![left];
        let (mut sum, mut number) = (0_u64, 0_i64);
        for weight in weights {
            (sum, number) = (sum + weight, number + 1);
            let share = free * i64::try_from(sum).unwrap_or(0) / i64::try_from(total).unwrap_or(1);
            let along = share + least * number;
            places.push(left + i32::try_from(along).unwrap_or_default());
        }
        Axis { first, places, times, longest }
    }

    /// The position of a step. A step before the window is placed slightly before the window's first step.
    pub fn x(&self, step: u64) -> i32 {
        if step < self.first {
            return self.places[0] - 300;
        }
        let place = usize::try_from(step - self.first).unwrap_or(usize::MAX);
        self.places.get(place).or(self.places.last()).copied().unwrap_or_default()
    }
}

/// A round interval between axis labels that is at least `least`, in microseconds.
fn unit(least: u64) -> u64 {
    let mut unit = 1;
    loop {
        for factor in [1, 2, 5] {
            if unit * factor >= least {
                return unit * factor;
            }
        }
        unit *= 10;
    }
}

/// Draws an axis over a diagram's lanes.
pub(super) struct Ruler<'a> {
    pub diagram: &'a Diagram<'a>,
    pub lanes: &'a Lanes,
    pub axis: &'a Axis,
}

impl Ruler<'_> {
    pub fn shapes(&self) -> Vec<Shape> {
        let at = Point::new(self.diagram.area.left, self.base());
        let title = if self.diagram.is_wide() { tr!("time (ms)") } else { "ms" };
        let mut all = vec![Shape::text("axistitle", "lab2", at, Anchor::Start, title)];
        self.instants(&mut all);
        all
    }

    /// The baseline of the numbers.
    fn base(&self) -> i32 {
        self.diagram.area.top + 150
    }

    fn number(&self, x: i32, text: String, all: &mut Vec<Shape>) {
        let line = Form::Line { to: Point::new(x, self.diagram.area.bottom) };
        all.push(Shape::new(format!("tick{x}"), "tickline", Point::new(x, self.base() + 70), line));
        let at = Point::new(x, self.base());
        all.push(Shape::text(format!("number{x}"), "axis m", at, Anchor::Middle, text));
    }

    fn instants(&self, all: &mut Vec<Shape>) {
        let Axis { places, times, longest, .. } = self.axis;
        let (mut shown, mut length) = (0_u64, 0_u64);
        for (pair, ends) in times.windows(2).zip(places.windows(2)) {
            let gap = pair[1].saturating_sub(pair[0]).0;
            if gap <= *longest {
                shown += u64::try_from(ends[1] - ends[0]).unwrap_or_default();
                length += gap;
            }
        }
        let numbers = u64::from(NUMBERS.unsigned_abs());
        let unit = unit((length * numbers / shown.max(1)).max(1));
        let mut last = i32::MIN / 2;
        for (pair, ends) in times.windows(2).zip(places.windows(2)) {
            let gap = pair[1].saturating_sub(pair[0]).0;
            if gap > *longest {
                let middle = i32::midpoint(ends[0], ends[1]);
                let has_room = middle - last >= NUMBERS;
                self.silence(middle, has_room.then_some(gap), all);
                if has_room {
                    last = middle;
                }
                continue;
            }
            let first = pair[0].0.div_ceil(unit) * unit;
            let mut at = first;
            while at < pair[1].0 {
                let along = i64::from(ends[1] - ends[0])
                    * i64::try_from(at - pair[0].0).unwrap_or(0)
                    / i64::try_from(gap.max(1)).unwrap_or(1);
                let x = ends[0] + i32::try_from(along).unwrap_or_default();
                if x - last >= NUMBERS {
                    let tenths = at / 100;
                    let text = match tenths % 10 {
                        0 => (tenths / 10).to_string(),
                        part => format!("{}.{part}", tenths / 10),
                    };
                    self.number(x, text, all);
                    last = x;
                }
                at += unit;
            }
        }
    }

    /// Draws a shortened idle period as a break in every lane, with its duration if there is room.
    fn silence(&self, x: i32, gap: Option<u64>, all: &mut Vec<Shape>) {
        let mut data = String::new();
        for end in &self.lanes.ends {
            let y = self.lanes.y(end) + 90;
            data.push_str(&format!("M{}l4-18M{}l4-18", Point::new(x - 40, y), Point::new(x, y)));
        }
        all.push(Shape::new(format!("break{x}"), "silence", Point::default(), Form::Path { data }));

        let Some(gap) = gap else { return };
        let text = format!("+{} ms", (gap + 500) / 1_000);
        let at = Point::new(x, self.base());
        all.push(Shape::text(format!("silence{x}"), "axis gap", at, Anchor::Middle, text));
    }
}
