//! The free space of a picture: where a card can appear, and how far it can move.

use super::Place;
use super::face::Detail;
use super::lane::Lane;
use crate::render::layout::{Bounds, Layout, along, length};
use crate::render::{Frame, Point};

/// The space around a card. Two cards keep twice that distance.
const MARGIN: i32 = 30;

/// The area of the network that one card needs to stay legible while it moves, in square tenths of a pixel.
const AREA_OF_CARD: i64 = 1_400_000;

/// The distance between the places that are tried for a card.
const STRIDE: i32 = 70;

/// The farthest that a card goes out of its way to pass something.
const DETOUR_MAX: i32 = 900;

pub(super) struct Room {
    frame: Frame,
    obstacles: Vec<Bounds>,
    /// The area between the outermost nodes, in square tenths of a pixel.
    pub area: i64,
}

/// The space that a card of this size takes up.
pub(super) fn bounds(at: Point, (width, height): (i32, i32)) -> Bounds {
    Bounds::around(at, width + 2 * MARGIN, height + 2 * MARGIN)
}

impl Room {
    pub fn new(layout: &Layout, mut obstacles: Vec<Bounds>) -> Room {
        obstacles.extend(&layout.lettered);
        let extent = |of: fn(&Point) -> i32| {
            let all = || layout.places.iter().map(of);
            let between = all().max().unwrap_or_default() - all().min().unwrap_or_default();
            i64::from((between + 2 * layout.outer()).max(2_000))
        };
        Room { frame: layout.frame, obstacles, area: extent(|at| at.x.0) * extent(|at| at.y.0) }
    }

    /// The number of cards that the network has room for.
    pub fn capacity(&self) -> usize {
        (self.area / AREA_OF_CARD).clamp(5, 14) as usize
    }

    /// What a card with these bounds would cover. Outside the picture, that is the card's own place.
    pub fn blocker(&self, card: Bounds, others: &[Bounds]) -> Option<Bounds> {
        let covered = self.obstacles.iter().chain(others).find(|it| it.meets(&card));
        covered.copied().or_else(|| (!card.is_in(self.frame)).then_some(card))
    }

    /// The first and the last point of a lane at which a card covers no obstacle, in thousandths.
    pub fn span(&self, lane: &Lane, size: (i32, i32)) -> Option<(i32, i32)> {
        let is_free = |share: &i32| self.blocker(bounds(lane.point(*share), size), &[]).is_none();
        let mut shares = (0..=50).map(|step| step * 20);
        let first = shares.find(is_free)?;
        Some((first, shares.rfind(is_free).unwrap_or(first)))
    }

    /// The free place that is nearest to a card, preferably on its own lane. A small card may go
    /// farther than a large one, which can still get smaller. Only the smallest may stand behind one of the lane's ends.
    pub fn nearest_free(&self, place: &Place, lane: &Lane, others: &[Bounds]) -> Option<Point> {
        let farthest = if place.detail >= Detail::Brief { 32 } else { 18 };
        // A step to the side costs as much as two along the lane.
        (0..=farthest).find_map(|cost| {
            (0..=cost / 2).find_map(|right| {
                let forward = cost - 2 * right;
                let turns = [(1, 1), (1, -1), (-1, 1), (-1, -1)].into_iter();
                turns
                    .map(|(x, y)| lane.shifted(place.at, x * forward * STRIDE, y * right * STRIDE))
                    .filter(|at| {
                        place.detail == Detail::Least || (0..=1_000).contains(&lane.share_at(*at))
                    })
                    .find(|at| self.blocker(bounds(*at, place.size), others).is_none())
            })
        })
    }

    /// The nearest place in the whole picture at which a card covers no obstacle. It finds even a gap that the card fills
    /// exactly, because it tries the places that touch an obstacle.
    pub fn nearest_gap(&self, wanted: Point, size: (i32, i32)) -> Option<Point> {
        let (across, down) = (size.0 / 2 + MARGIN, size.1 / 2 + MARGIN);
        let (mut nearest, mut least) = (None, i32::MAX);
        for x in self.obstacles.iter().flat_map(|it| [it.left - across, it.right + across, across])
        {
            for y in self.obstacles.iter().flat_map(|it| [it.top - down, it.bottom + down]) {
                let (at, distance) = (Point::new(x, y), length(x - wanted.x.0, y - wanted.y.0));
                if distance < least && self.blocker(bounds(at, size), &[]).is_none() {
                    (nearest, least) = (Some(at), distance);
                }
            }
        }
        nearest
    }

    /// Moves a card by at most `reach` toward its `goal`. If something is in its way, the card slides along that, and steps
    /// aside if the `end` of its way lies beyond.
    pub fn slide(
        &self,
        place: &Place,
        (goal, end): (Point, Point),
        reach: i32,
        others: &[Bounds],
    ) -> Point {
        let (at, blocker) = (place.at, |at: Point| self.blocker(bounds(at, place.size), others));
        let distance = length(goal.x.0 - at.x.0, goal.y.0 - at.y.0);
        let next = if distance <= reach { goal } else { along(at, goal, reach) };
        let Some(obstacle) = blocker(next) else { return next };
        let (across, down) = (Point { x: next.x, ..at }, Point { y: next.y, ..at });
        let (card, last) = (place.bounds(), bounds(end, place.size));
        let is_level = (end.x.0 - at.x.0).abs() > (end.y.0 - at.y.0).abs();
        let step = |to_low: i32, to_high: i32| {
            let by = if to_low < to_high { -to_low } else { to_high };
            (by.abs() <= DETOUR_MAX).then(|| by.clamp(-reach / 2, reach / 2))
        };
        let aside = match is_level {
            _ if obstacle.meets(&last) => None,
            true => step(card.bottom - obstacle.top, obstacle.bottom - card.top)
                .map(|by| Point::new(at.x.0, at.y.0 + by)),
            false => step(card.right - obstacle.left, obstacle.right - card.left)
                .map(|by| Point::new(at.x.0 + by, at.y.0)),
        };
        let (onward, sideways) = if is_level { (across, down) } else { (down, across) };
        let moves = [onward, aside.unwrap_or(sideways)];
        moves.into_iter().find(|it| *it != at && blocker(*it).is_none()).unwrap_or(at)
    }
}
