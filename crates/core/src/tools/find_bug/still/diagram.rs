//! The diagram of a counterexample: its steps on a line that forks where the rule first makes a difference.

use crate::picture::Form;
use crate::picture::parts::font::Font;
use crate::picture::parts::pen::PixelPen;
use crate::picture::stills::flow::{BODY, Flow, MARGIN, SMALL, STRONG, TextStyle};
use crate::tools::find_bug::counterexample::{Counterexample, Figure, TraceStep, folded};
use quorarium_engine::protocol::invariant;
use quorarium_engine::translation::tr;

/// The width of a step, and the distance from its top to the line, in pixels.
const STEP: i32 = 134;
const AXIS: i32 = 46;

/// The width of the fork, and the smallest width of an ending and of the two branches, in pixels.
const FORK: i32 = 28;
const ENDING_MIN: i32 = 270;
const BRANCH_MIN: i32 = STEP + ENDING_MIN;

const WHAT: TextStyle = TextStyle("what", Font::inter(130, 400), 17);

#[derive(Clone, Copy, PartialEq)]
enum Branch {
    Common,
    Off,
    On,
}

impl Branch {
    fn line_class(self) -> &'static str {
        if self == Branch::Off { "way off" } else { "way" }
    }
}

struct Diagram<'a> {
    found: &'a Counterexample,
    /// The highlighted step.
    current: u64,
}

/// Adds the diagram to a still, with one step highlighted.
pub fn draw(flow: &mut Flow, found: &Counterexample, current: u64) {
    let diagram = Diagram { found, current };
    let (common, off) = found.off.split_at(found.parts.saturating_sub(1) as usize);
    let mut earlier = diagram.cells(common, Branch::Common);
    // The last common steps go to the left of the fork: all of them if they fit, and otherwise one if it fits.
    let room = ((flow.width - FORK - BRANCH_MIN) / STEP).max(0) as usize;
    let count = if earlier.len() <= room.min(3) { earlier.len() } else { room.min(1) };
    let nearest = earlier.split_off(earlier.len() - count);
    flow.height += MARGIN;
    flow.height = flow.overlay((0, flow.height), rows(earlier, flow.width).0);

    let (top, fork) = (flow.height, STEP * count as i32 + if count > 0 { FORK / 2 } else { 2 });
    let (left, width) = (fork + FORK / 2, flow.width - fork - FORK / 2);
    let between = flow.overlay((left, top), diagram.branch(off, Branch::Off, width));
    let mut difference = Flow::new(width - MARGIN);
    difference.text(
        STRONG,
        &tr!("The rule first makes a difference at step {step}.", step = found.parts),
    );
    found.explanation().iter().for_each(|sentence| difference.text(BODY, sentence));
    let below = flow.overlay((left + 12, between), difference) + MARGIN;
    let on = found.on.get(common.len()..).unwrap_or_default();
    flow.height = flow.overlay((left, below), diagram.branch(on, Branch::On, width));

    let (middle, bend) = ((between + below) / 2, FORK / 2);
    let up = format!("M0 {middle}V{}q0-{bend} {bend}-{bend}", top + AXIS + bend);
    let down = format!("M0 {middle}V{}q0 {bend} {bend} {bend}", below + AXIS - bend);
    flow.pen.path("way off", fork, 0, &up);
    flow.pen.path("way", fork, 0, &down);
    if count > 0 {
        flow.pen.line("way", (fork - bend, middle), (fork, middle));
        let bottom = flow.overlay((0, middle - AXIS), rows(nearest, fork).0);
        flow.height = flow.height.max(bottom);
    }
}

/// Lays cells out in rows. Also returns the corner where the next cell would go.
fn rows(cells: Vec<Flow>, width: i32) -> (Flow, (i32, i32)) {
    let (mut flow, mut x, mut y) = (Flow::new(width), 0, 0);
    for cell in cells {
        if x + STEP > width {
            (x, y) = (0, flow.height);
        }
        flow.height = flow.height.max(flow.overlay((x, y), cell));
        x += STEP;
    }
    (flow, (x, y))
}

impl Diagram<'_> {
    /// The steps of a branch, followed by its ending.
    fn branch(&self, steps: &[TraceStep], branch: Branch, width: i32) -> Flow {
        let (mut flow, next) = rows(self.cells(steps, branch), width);
        let corner =
            if next.0 == 0 || width - next.0 >= ENDING_MIN { next } else { (0, flow.height) };
        let bottom = flow.overlay(corner, self.ending(branch, width - corner.0));
        flow.height = flow.height.max(bottom);
        flow
    }

    fn cells(&self, steps: &[TraceStep], branch: Branch) -> Vec<Flow> {
        let [first, hidden, last] = folded(steps);
        let gap = hidden.first().zip(hidden.last()).map(|(from, to)| {
            let (mut cell, steps) = (Flow::new(STEP), from.line.event.step..=to.line.event.step);
            if steps.contains(&self.current) {
                cell.pen.circle("current", STEP / 2, AXIS, 14);
            }
            cell.pen.line(&format!("{} folded", branch.line_class()), (0, AXIS), (STEP, AXIS));
            cell.height = AXIS + 30;
            cell.centered(
                WHAT,
                &tr!("Steps {first} to {last}", first = steps.start(), last = steps.end()),
            );
            cell.height += 16;
            cell
        });
        let cell = |step| self.cell(step, branch);
        first.iter().map(cell).chain(gap).chain(last.iter().map(cell)).collect()
    }

    fn cell(&self, shown: &TraceStep, branch: Branch) -> Flow {
        let (mut cell, step, middle) = (Flow::new(STEP), shown.line.event.step, STEP / 2);
        cell.pen.line(branch.line_class(), (0, AXIS), (STEP, AXIS));
        if step == self.current {
            cell.pen.circle("current", middle, AXIS, 29);
        }
        cell.pen.centred("lab2 m", middle, 12, &step.to_string());
        let mut figure = Figure::draw(shown.figure.as_ref(), "network");
        if let Some(Figure { badge: Some(badge), hue, .. }) = &shown.figure {
            let (mut parts, width) = (PixelPen::default(), 10 + Font::CODE.pixels(badge));
            parts.rect("", (36, -2), (width, 18), 9);
            parts.centred("", 36 + width / 2, 11, badge);
            figure.group(&format!("bdg {hue}"), parts, None, "");
        }
        cell.pen.add("step", middle - 26, AXIS - 26, Form::Group { parts: figure.0 });
        cell.height = AXIS + 30;
        let font = if step == self.found.parts {
            TextStyle("what bold", Font::inter(130, 600), 17)
        } else {
            WHAT
        };
        cell.centered(font, self.found.summary(shown, branch == Branch::On));
        for invariant in
            shown.line.event.broke.iter().filter(|_| step < self.found.off.len() as u64)
        {
            let says = tr!(
                "The invariant {invariant} is violated.",
                invariant = invariant::title(invariant)
            );
            cell.centered(TextStyle("what bold off", Font::inter(130, 600), 17), &says);
        }
        cell.height += 16;
        cell
    }

    fn ending(&self, branch: Branch, width: i32) -> Flow {
        let (mut flow, mut words) = (Flow::new(width), Flow::new((width - 68).min(440)));
        let (class, glyph) = match branch == Branch::On && self.found.is_safe_with_rule {
            true => ("", "M-8 1l5 5 11-12"),
            false => ("off", "M-7-7l14 14M7-7l-14 14"),
        };
        flow.pen.line(branch.line_class(), (0, AXIS), (14, AXIS));
        flow.pen.circle(&format!("ending {class}"), 34, AXIS, 21);
        flow.pen.path(&format!("glyph {class}"), 34, AXIS, glyph);
        if branch == Branch::On {
            words.text(SMALL.with_class("lab1"), tr!("Rule on"));
            words.text(STRONG, &self.found.ending());
        } else {
            words.text(SMALL.with_class("lab1 off"), tr!("Rule off"));
            words.text(STRONG.with_class("strong off"), &self.found.because);
        }
        flow.height = flow.overlay((68, AXIS - 28), words) + 16;
        flow
    }
}
