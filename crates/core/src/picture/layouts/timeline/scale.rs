//! The places of a branch's steps: by the time that it takes to watch them, over a capacity that grows by doubling.

use super::NARROW;
use crate::picture::Length;
use crate::session::pacing::watching;
use quorarium_engine::sim::history::Record;

/// The room for the names, in tenths of a pixel.
pub const LEFT: i32 = 850;
/// The room after the last step, in tenths of a pixel.
pub const RIGHT: i32 = 200;
/// The same where no names are drawn.
const NARROW_SIDE: i32 = 140;

/// The real milliseconds that have room at first.
const CAPACITY: u64 = 12_000;

/// The least real milliseconds of a step.
const LEAST: u64 = 30;

/// From steps to lengths and back. Marks stay where they are while steps are added, until the capacity doubles.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scale {
    left: i32,
    span: i32,
    capacity: u64,
    /// The real milliseconds until each step, from step 0.
    watched: Vec<u64>,
}

impl Scale {
    /// The scale for a picture of this width, where the longest branch has so many steps.
    pub fn new<'r>(width: u32, longest: u64, records: impl Iterator<Item = &'r Record>) -> Scale {
        Scale::with_holds(width, longest, records, &[])
    }

    /// The same with room for a hold after each of these steps.
    pub(super) fn with_holds<'r>(
        width: u32,
        longest: u64,
        records: impl Iterator<Item = &'r Record>,
        holds: &[u64],
    ) -> Scale {
        let (left, right) = if width < NARROW { (NARROW_SIDE, NARROW_SIDE) } else { (LEFT, RIGHT) };
        let span = i32::try_from(width).unwrap_or(8_000).min(8_000) * 10 - left - right;
        let watched = watching::timetable(records, holds, LEAST);
        let now = watched.last().copied().unwrap_or_default();
        let last = watched.len() as u64 - 1;
        let all = now + (longest.saturating_sub(last)) * LEAST;
        let capacity = CAPACITY * all.div_ceil(CAPACITY).max(1).next_power_of_two();
        Scale { left, span: span.max(640), capacity, watched }
    }

    /// The place of a step. Those of other branches go on evenly.
    pub fn x(&self, step: u64) -> Length {
        Length(self.left + self.share(self.watched_until(step)))
    }

    /// The edge before it: what happened in it begins there.
    pub fn edge(&self, step: u64) -> i32 {
        match step.checked_sub(1) {
            Some(before) => (self.x(before).0 + self.x(step).0) / 2,
            None => self.left,
        }
    }

    fn watched_until(&self, step: u64) -> u64 {
        let known = usize::try_from(step).ok().and_then(|step| self.watched.get(step));
        let beyond = || self.watched.last().unwrap_or(&0) + (step - self.last_step()) * LEAST;
        known.copied().unwrap_or_else(beyond)
    }

    fn share(&self, watched: u64) -> i32 {
        let length = u64::from(self.span.unsigned_abs()) * watched / self.capacity.max(1);
        i32::try_from(length).unwrap_or(self.span)
    }

    /// The step of the current branch that stands nearest to a place, in tenths of a pixel.
    pub fn step(&self, x: i32) -> u64 {
        let after = self.watched.partition_point(|watched| self.left + self.share(*watched) < x);
        let after = (after as u64).min(self.last_step());
        let before = after.saturating_sub(1);
        if x - self.x(before).0 < self.x(after).0 - x { before } else { after }
    }

    /// The place of step 0, in tenths of a pixel.
    pub fn left(&self) -> i32 {
        self.left
    }

    /// The length of the lanes, in tenths of a pixel.
    pub(super) fn span(&self) -> i32 {
        self.span
    }

    /// The same scale across a picture that needs no room for the titles of lanes.
    pub(super) fn without_titles(self, width: u32) -> Scale {
        let span = width.min(8_000).cast_signed() * 10 - 2 * NARROW_SIDE;
        Scale { left: NARROW_SIDE, span: span.max(640), ..self }
    }

    /// The last step of the current branch.
    pub fn last_step(&self) -> u64 {
        (self.watched.len() as u64).saturating_sub(1)
    }
}
