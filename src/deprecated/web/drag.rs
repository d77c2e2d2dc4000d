//! The geometry of the loop that used to partition nodes.

use quorarium_core::render::Point;

/// Returns whether each point lies inside the closed line, using the even-odd rule.
pub fn inside(line: &[Point], places: &[Point]) -> Vec<bool> {
    let crosses = |place: &Point| {
        let edges = line.iter().zip(line.iter().cycle().skip(1));
        edges.filter(|(a, b)| is_left_of_edge(*place, **a, **b)).count() % 2 == 1
    };
    places.iter().map(crosses).collect()
}

/// True if a ray cast to the right from the point crosses the edge.
fn is_left_of_edge(place: Point, a: Point, b: Point) -> bool {
    if (a.y.0 > place.y.0) == (b.y.0 > place.y.0) {
        return false;
    }
    let (rise, run) = (i64::from(b.y.0 - a.y.0), i64::from(b.x.0 - a.x.0));
    let x = i64::from(a.x.0) + i64::from(place.y.0 - a.y.0) * run / rise;
    i64::from(place.x.0) < x
}
