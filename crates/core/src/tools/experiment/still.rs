//! The plot of an experiment as a standalone picture.

use super::measurement::Results;
use super::{Experiment, figure};
use crate::assets::live::style_sheets;
use crate::picture::Frame;
use crate::picture::stills::flow::{Flow, MARGIN, MUTED, SMALL};
use quorarium_engine::translation::{lookup, tr};

const STYLE: &str = style_sheets!("experiment-pictures.css");

/// Draws the results so far under a title. `style` is a sheet from
/// [`stylesheet`](crate::picture::markup::stylesheet::stylesheet).
pub fn picture(
    experiment: &Experiment,
    results: &Results,
    title: &str,
    width: u32,
    style: &str,
) -> String {
    let mut flow = Flow::still(title, &context(experiment, results), width);
    let frame = Frame { width: flow.width as u32, height: (width * 2 / 5).clamp(340, 560) };
    let plot = experiment.plot(results, frame, None, false);
    flow.height += MARGIN;
    flow.picture("plot", 0, plot.shapes, plot.frame.height as i32);
    if !experiment.compares_leaders() {
        let letters = experiment
            .letters()
            .into_iter()
            .map(|(letter, it)| format!("{letter}: {}", lookup(it)));
        flow.text(SMALL, &letters.collect::<Vec<_>>().join(" · "));
    }
    if let Some((run, why)) = results.points.iter().find_map(|it| it.problem.as_ref()) {
        let name = experiment.name_of(*run);
        flow.text(
            MUTED,
            &tr!("A cross marks runs that gave no result. With {name}, {why}.", name, why),
        );
    }
    flow.finish("", &caption(experiment, title), style, STYLE)
}

/// Describes the same picture in a line, for readers who do not see it.
pub fn caption(experiment: &Experiment, title: &str) -> String {
    tr!(
        "{title} The plot varies {parameter} and shows {measure}.",
        title,
        parameter = experiment.parameter(),
        measure = experiment.measured()
    )
}

/// Says how many runs the plot shows, and how to read its marks.
fn context(experiment: &Experiment, results: &Results) -> String {
    let runs = match (results.done, experiment.runs()) {
        (1, 1) => tr!("1 simulated run").to_string(),
        (done, all) if done == all => tr!("{count} simulated runs", count = figure(all as f64)),
        (done, all) => tr!(
            "{done} of {all} simulated runs",
            done = figure(done as f64),
            all = figure(all as f64)
        ),
    };
    let has_formula = results.points.iter().any(|it| it.formula.is_some());
    let has_rows = experiment.seeds.is_some() || experiment.axis_unit().is_none();
    let key = match (has_rows, has_formula) {
        _ if experiment.compares_leaders() => {
            tr!("Each dot is an acknowledgment that reaches the leader.")
        }
        (true, true) => {
            tr!(
                "Dots are measurements, the solid line is their median, and the dashed line is the formula."
            )
        }
        (true, false) => tr!("Dots are measurements, and the line is their median."),
        (false, true) => tr!("Dots are measurements, and lines are what the formula predicts."),
        (false, false) => tr!("Each dot is a measurement."),
    };
    format!("{runs}. {key}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::markup::stylesheet::{Theme, stylesheet};
    use crate::picture::test_support::assert_standalone;
    use crate::tools::experiment::measurement::Measurement;

    #[test]
    fn a_still_says_how_many_of_its_runs_are_done() {
        let text = "cluster raft 3\nvary disk 1ms 2ms 3ms\nmeasure latency\ncurve 2d + r\n";
        let experiment = Experiment::open(text).unwrap();
        let mut measurement = Measurement::new(&experiment);
        for runs in [">0 of 3 simulated", ">1 of 3 simulated", ">2 of 3 simulated", ">3 simulated"]
        {
            let style = stylesheet(Theme::Auto);
            let svg = picture(&experiment, &measurement.results(), "Two disks", 720, &style);
            assert_standalone(&svg);
            assert!(svg.contains(runs) && svg.contains(">Two disks<"), "{runs}");
            if !measurement.is_done() {
                measurement.step().unwrap();
            }
        }
    }
}
