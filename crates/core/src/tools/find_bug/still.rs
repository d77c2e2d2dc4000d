//! Standalone pictures of a counterexample and of the adversary's run.

mod diagram;

use super::Case;
use super::counterexample::Counterexample;
use super::undecided::Undecided;
use crate::assets::live::style_sheets;
use crate::explain::sources::source_name;
use crate::picture::Frame;
use crate::picture::charts::undecided;
use crate::picture::stills::flow::{BODY, Flow, MUTED, STRONG, TITLE};
use quorarium_engine::model_checker::VALUES;
use quorarium_engine::translation::{lookup, tr};

const STYLE: &str = style_sheets!("find-pictures.css");

/// The styles of what the page draws in HTML.
const DIAGRAM_STYLE: &str = ".way{fill:none;stroke:var(--ink-2);stroke-width:3}.way.off{stroke:var(--bad)}\
.way.folded{stroke-dasharray:3 5}.network{fill:var(--ink-2)}text.off{fill:var(--bad)}\
.step .nm{font-size:17px}.step .body{stroke-width:3}.step .bdg text{font-size:11px}\
.what{font-size:13px}.what.bold{font-weight:600}.current{fill:var(--changed);stroke:var(--changed-line)}\
.ending{fill:var(--stage);stroke:var(--ink-1);stroke-width:2.5}.ending.off{fill:var(--bad);stroke:none}\
.glyph{fill:none;stroke:var(--ink-1);stroke-width:2.5;stroke-linecap:round;stroke-linejoin:round}\
.glyph.off{stroke:var(--stage)}";

/// The smallest width at which a cluster is legible, and its height, in pixels.
const CLUSTER: (i32, u32) = (420, 380);

/// Draws a counterexample as a diagram with both endings, in which `step` is highlighted, or as the two clusters after
/// that step. `style` is a sheet from [`stylesheet`](crate::picture::markup::stylesheet::stylesheet).
pub fn counterexample(
    case: &Case,
    found: &Counterexample,
    step: u64,
    side_by_side: bool,
    width: u32,
    style: &str,
) -> String {
    let (headline, last) = (format!("{}.", lookup(case.description())), found.off.len() as u64);
    let step = step.min(last).max(1);
    let length = if side_by_side {
        tr!("Step {step} of {last}", step, last)
    } else {
        tr!("{last} steps", last)
    };
    let mut flow = Flow::still(&headline, &format!("{} {length}.", setting(case)), width);
    if side_by_side {
        flow.columns(&[false, true], CLUSTER.0, |column, is_on| {
            cluster(column, found, step, *is_on)
        });
    } else {
        diagram::draw(&mut flow, found, step);
    }
    flow.finish("", &caption(case, found), style, DIAGRAM_STYLE)
}

/// Describes a counterexample in a line, for readers who do not see its picture.
pub fn caption(case: &Case, found: &Counterexample) -> String {
    format!(
        "{}. {} {} {}",
        lookup(case.description()),
        setting(case),
        found.because,
        found.ending()
    )
}

fn setting(case: &Case) -> String {
    let protocol = case.protocol.profile().title;
    tr!(
        "{protocol} without the rule “{rule}” ({source}).",
        protocol,
        rule = lookup(case.title),
        source = source_name(case.rule.section)
    )
}

fn cluster(flow: &mut Flow, found: &Counterexample, step: u64, is_on: bool) {
    match is_on {
        true => flow.text(TITLE, tr!("Rule on")),
        false => flow.text(TITLE.with_class("subtitle off"), tr!("Rule off")),
    }
    let frame = Frame { width: flow.width as u32, height: CLUSTER.1 };
    let Some((shown, shapes)) = found.stage(step, is_on, frame) else {
        return flow.text(STRONG, &found.ending());
    };
    flow.height += 8;
    flow.picture("stage", 0, shapes, frame.height as i32);
    flow.text(BODY, &shown.line.says);
    flow.text(MUTED, &shown.line.why);
    match is_on {
        _ if step < found.off.len() as u64 => {}
        true => flow.text(STRONG, &found.ending()),
        false => flow.text(STRONG.with_class("strong off"), &found.because),
    }
}

/// Draws the adversary's run up to a step. `style` is a sheet from
/// [`stylesheet`](crate::picture::markup::stylesheet::stylesheet).
pub fn adversary(run: &Undecided, step: usize, width: u32, style: &str) -> String {
    let step = step.clamp(Undecided::FIRST, run.moments.len());
    let (now, headline) = (run.at(step), run.headline(step));
    let context =
        tr!("Basic Paxos, step {step}. {description}", step, description = now.hand.description());
    let mut flow = Flow::still(&headline, &context, width);
    let (frame, values) = (Frame { width: flow.width as u32, height: 300 }, [VALUES[0], VALUES[1]]);
    flow.height += 12;
    flow.picture("chart", 0, undecided::picture(&run.marks(step), values, frame), 300);
    flow.text(BODY, now.line.as_ref().map_or("", |it| it.brief().0));
    for value in values {
        let steps = match now.steps_to(value) {
            None | Some(0) => continue,
            Some(1) => tr!("1 step").to_string(),
            Some(steps) => tr!("{steps} steps", steps),
        };
        flow.text(
            MUTED,
            &tr!(
                "A proposer without competition would get {value} chosen in {steps}.",
                value,
                steps
            ),
        );
    }
    flow.finish("", &headline, style, STYLE)
}

/// Draws the result of a search with all rules on, which consists only of text.
#[cfg(target_arch = "wasm32")]
pub fn verdict(title: &str, headline: &str, lines: &[String], width: u32, style: &str) -> String {
    let mut flow = Flow::still(headline, title, width);
    flow.height += 12;
    lines.iter().for_each(|line| flow.text(BODY, line));
    flow.finish("", headline, style, STYLE)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::markup::stylesheet::{Theme, stylesheet};
    use crate::picture::test_support::assert_standalone;

    #[test]
    fn the_adversary_is_drawn_at_the_nearest_step_that_exists() {
        let mut run = Undecided::new().unwrap();
        (0..20).for_each(|_| assert!(run.advance()));
        for (step, shown) in [(0, "step 2."), (10, "step 10."), (99, "step 22.")] {
            let svg = adversary(&run, step, 720, &stylesheet(Theme::Light));
            assert_standalone(&svg);
            assert!(svg.contains(shown) && svg.contains("No value chosen"), "{step}");
        }
    }
}
