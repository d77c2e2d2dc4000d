//! The other branches of a history, each attached to the step at which it forks from the current branch.

use super::scale::Scale;
use super::{LEADERS_TOP, Target};
use crate::picture::parts::font::Font;
use crate::picture::parts::node::shortened;
use crate::picture::{Anchor, Form, Length, Point, Shape, px};
use crate::scene::BranchSummary;
use crate::session::running::branch_name::shown_name;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::translation::tr;

/// The maximum number of rows of branches.
const ROWS_MAX: usize = 3;

/// Draws a small fork above the lane of the leaders wherever another branch leaves the current one.
pub fn forks(branches: &[BranchSummary], scale: &Scale) -> Option<Shape> {
    let mut data = String::new();
    for branch in branches.iter().filter(|branch| !branch.is_current) {
        let x = scale.x(parting(branches, branch));
        data += &format!("M{x} {LEADERS_TOP}q0-9 8-9a2.500 2.500 0 1 1 0 .1");
    }
    (!data.is_empty())
        .then(|| Shape::new("forks", "branch-forks", Point::default(), Form::Path { data }))
}

/// Draws the branches, and returns the number of rows they take. A branch for which there is no room is only counted.
pub fn shapes(
    branches: &[BranchSummary],
    scale: &Scale,
    width: u32,
    bottom: i32,
    shapes: &mut Vec<Shape>,
) -> u32 {
    let right = i32::try_from(width).unwrap_or_default() * 10 - 40;
    let mut rows: Vec<i32> = Vec::new();
    let mut left_over = 0;
    let others = branches.iter().zip(0_u64..).filter(|(branch, _)| !branch.is_current);
    let mut keys: Vec<u64> =
        others.map(|(branch, place)| parting(branches, branch) << 16 | place).collect();
    // From the latest to the earliest, so that no branch crosses the stem of another on its way down.
    sort_by_number(&mut keys, |key| *key);
    for key in keys.into_iter().rev() {
        let (split, place) = (key >> 16, usize::try_from(key & 0xffff).unwrap_or_default());
        let Some(branch) = branches.get(place) else { continue };
        let name = shortened(&shown_name(&branch.name), 34);
        let pill = Font::STRONG.width(&name) + 220;
        let from = scale.x(split).0;
        let start = (from + 160).min(right - pill);
        let end = scale.x(branch.last_step).0.max(start + pill + 140).min(right);
        let free = rows.iter().position(|taken| end + 60 < *taken);
        let row = match free {
            Some(row) => row,
            None if rows.len() < ROWS_MAX => {
                rows.push(i32::MAX);
                rows.len() - 1
            }
            None => {
                left_over += 1;
                continue;
            }
        };
        rows[row] = from.min(start);
        let y = bottom + 200 * i32::try_from(row).unwrap_or_default() + 120;
        shapes.push(line(place, (from, bottom, y), (start, pill, end), name));
    }
    if !rows.is_empty() {
        let more = if left_over > 0 {
            tr!("+{left_over} more", left_over)
        } else {
            tr!("Branches").to_string()
        };
        let at = Point::new(scale.left() - 140, bottom + 160);
        shapes.push(Shape::text("branches", "lab2", at, Anchor::End, more));
    }
    u32::try_from(rows.len()).unwrap_or_default()
}

fn line(
    place: usize,
    (from, top, y): (i32, i32, i32),
    (start, pill, end): (i32, i32, i32),
    name: String,
) -> Shape {
    let tail = end - 35;
    let stem =
        format!("M{}V{}a6 6 0 0 0 6 6H{}", Point::new(from, top), Length(y - 60), Length(tail));
    let label = tr!("Switch to branch {name}", name);
    let back = Form::Rect { width: Length(pill), height: px(18), corner: px(9) };
    let parts = vec![
        Shape::new("stem", "stem", Point::default(), Form::Path { data: stem }),
        Shape::new("end", "end", Point::new(tail, y), Form::Circle { radius: Length(35) }),
        Shape::new("pill", "pill2", Point::new(start, y - 90), back),
        Shape::text("name", "", Point::new(start + pill / 2, y + 40), Anchor::Middle, name),
    ];
    let key = Target::Branch(place).to_string();
    let mut shape =
        Shape::new(key, "line2", Point::default(), Form::Group { parts }).labelled("button", label);
    if let Some(label) = &mut shape.label {
        label.is_tab_stop = true;
    }
    shape
}

/// The last step that a branch has in common with the current one.
fn parting(branches: &[BranchSummary], other: &BranchSummary) -> u64 {
    let Some(current) = branches.iter().find(|branch| branch.is_current) else { return 0 };
    let ours = ancestry(branches, current);
    let theirs = ancestry(branches, other);
    let shared = theirs.iter().find_map(|(name, until)| {
        let (_, ours) = ours.iter().find(|(known, _)| known == name)?;
        Some(*ours.min(until))
    });
    shared.unwrap_or_default()
}

/// A branch and its ancestors, each with the last step that it shares with the branch.
fn ancestry<'a>(branches: &'a [BranchSummary], line: &'a BranchSummary) -> Vec<(&'a str, u64)> {
    let mut all = vec![(line.name.as_str(), line.last_step)];
    let (mut line, mut until) = (line, line.last_step);
    while let Some((parent, step)) = &line.parent {
        until = until.min(*step);
        all.push((parent, until));
        match branches.iter().find(|branch| branch.name == *parent) {
            Some(found) => line = found,
            None => break,
        }
    }
    all
}
