//! Plots the results of an experiment. Each dot is a run, and each line is a formula.
//!
//! We draw the plots ourselves, because none of uPlot, Chart.js, Chartist, Observable Plot and ECharts lets a reader move between
//! dots with the keyboard, and each would add at least 20 KB to the download. The images of `plotters` are not clickable.

use super::formula::LETTERS;
use super::measurement::{Point, Results};
use super::{Experiment, Measure, Parameter, Setting, figure};
use crate::picture::parts::font::Font;
use crate::picture::parts::pen::PixelPen;
use crate::picture::{Form, Frame, Shape, px};
use crate::scenario::statement::Statement;
use quorarium_engine::translation::{lookup, tr};
use std::fmt::Write;

/// Up to this many runs are drawn as circles. More become the dots of a single path, which the browser draws faster.
const CIRCLES_MAX: usize = 60;

/// The row of marks that the keyboard skips.
const AGAIN: usize = usize::MAX;

/// The position of a run in a plot.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mark {
    pub run: usize,
    pub x: i32,
    pub y: i32,
    /// The line or row that keyboard navigation uses, or `AGAIN` for an additional dot of the same run.
    pub row: usize,
}

/// A plot.
pub struct Plot {
    pub frame: Frame,
    pub shapes: Vec<Shape>,
    /// The marks, row by row.
    pub marks: Vec<Mark>,
}

/// An axis from 0 to its largest value.
struct Axis {
    step: f64,
    most: f64,
    /// The pixel positions of both ends.
    ends: (i32, i32),
}

impl Axis {
    /// An axis that has room for these numbers, with ticks at least `apart` pixels apart.
    fn over(numbers: impl Iterator<Item = f64>, ends: (i32, i32), apart: i32) -> Axis {
        let most = numbers.fold(0.002, f64::max);
        let least_step = most / f64::from(((ends.1 - ends.0).abs() / apart).clamp(2, 10));
        let decades = std::iter::successors(Some(1.0), |it| Some(it * 10.0));
        let mut round = decades.flat_map(|it: f64| [it, 2.0 * it, 5.0 * it]).map(|it| it / 1e3);
        let step = round.find(|it| *it >= least_step).unwrap_or(most);
        Axis { step, most, ends }
    }

    fn at(&self, number: f64) -> i32 {
        let share = number.max(0.0) / self.most;
        self.ends.0 + (f64::from(self.ends.1 - self.ends.0) * share).round() as i32
    }

    fn ticks(&self) -> impl Iterator<Item = (i32, String)> {
        (0..=(self.most / self.step) as i32).map(|it| self.step * f64::from(it)).map(|it| {
            let is_large = self.step >= 1e3 && it > 0.0;
            (self.at(it), if is_large { format!("{}k", figure(it / 1e3)) } else { figure(it) })
        })
    }
}

/// Draws the handle that the reader drags to change the parameter.
pub(super) fn handle(pen: &mut PixelPen, (x, y): (i32, i32), (width, height): (i32, i32)) {
    let mut parts = PixelPen::default();
    parts.circle("reach", x, y + 8, 22);
    parts.rect("grip", (x - width / 2, y - height / 2), (width, height), 10);
    parts.path("arrows", x, y, "M-3-4l-4 4l4 4M3-4l4 4l-4 4");
    // The key is fixed, so that the element survives a redraw while it is being dragged.
    pen.0.push(Shape::new("handle", "handle", Default::default(), Form::Group { parts: parts.0 }));
}

/// The lines of a label, each with its class.
type Label = Vec<(&'static str, String)>;

/// A plot that is being drawn.
struct Drawing<'a> {
    experiment: &'a Experiment,
    points: &'a [Point],
    chosen: Option<usize>,
    width: i32,
    height: i32,
    pen: PixelPen,
    cloud: String,
    marks: Vec<Mark>,
}

impl Experiment {
    /// True if its plot shows when the acknowledgments reach a leader.
    pub fn compares_leaders(&self) -> bool {
        *self.parameter() == Parameter::Leader
            && self.measure == Measure::Latency
            && self.seeds.is_none()
            && self.load().is_none()
    }

    /// Describes the workload, and says whether it is an open or a closed loop.
    fn load(&self) -> Option<String> {
        let scenario = self.scenario_at(self.points[self.points.len() - 1], None)?;
        let set = |name: &str| {
            scenario
                .statements()
                .filter_map(|(_, it)| match it {
                    Statement::Set { option, value } if option.text == name => Some(value),
                    _ => None,
                })
                .last()
        };
        let settings = self.series.iter().flat_map(|it| &it.settings).chain(&self.values);
        let is_turned = settings.map(|it| it.parameter.to_string()).any(|it| it == "clients");
        match (set("rate").filter(|it| it.text != "0/s"), set("clients")) {
            (Some(_), _) => Some(tr!("open loop").to_string()),
            (_, Some(_)) if is_turned => Some(tr!("closed loop").to_string()),
            (_, clients) => clients.map(|it| tr!("closed loop, {count} clients", count = it)),
        }
    }

    /// What is measured, as the title of an axis.
    pub fn measured(&self) -> String {
        match (self.measure, self.load()) {
            (Measure::TimeToLeader, _) => tr!("time to elect a leader, ms").to_string(),
            (Measure::Latency, None) => tr!("write latency, ms").to_string(),
            (Measure::Latency, Some(load)) => tr!("mean latency, ms; {load}", load),
            (Measure::Throughput, load) => {
                tr!("writes per second; {load}", load = load.unwrap_or_default())
            }
        }
    }

    /// Draws the results so far, with one run selected. A plot of rows is as tall as it needs to be.
    pub fn plot(
        &self,
        results: &Results,
        frame: Frame,
        chosen: Option<usize>,
        has_handle: bool,
    ) -> Plot {
        let (width, height) = (frame.width as i32, frame.height as i32);
        let mut it = Drawing {
            experiment: self,
            points: &results.points,
            chosen,
            width,
            height,
            pen: PixelPen::default(),
            cloud: String::new(),
            marks: Vec::new(),
        };
        match self.axis_unit() {
            _ if self.compares_leaders() => it.leaders(),
            Some(unit) if self.seeds.is_none() => it.lines(unit, has_handle),
            _ => it.rows(),
        }
        it.pen.0.insert(
            0,
            Shape::new("cloud", "cloud", Default::default(), Form::Path { data: it.cloud }),
        );
        Plot {
            frame: Frame { height: it.height as u32, ..frame },
            shapes: it.pen.0,
            marks: it.marks,
        }
    }
}

impl Plot {
    /// The run whose mark is under a pointer.
    pub fn run_near(&self, x: i32, y: i32) -> Option<usize> {
        let distance = |it: &&Mark| (it.x - x).pow(2) + (it.y - y).pow(2);
        self.marks.iter().min_by_key(distance).filter(|it| distance(it) <= 22 * 22).map(|it| it.run)
    }

    /// The run that is `along` marks further in the same row, or the nearest run `down` rows below.
    pub fn run_beside(&self, run: Option<usize>, along: isize, down: isize) -> Option<usize> {
        let Some(from) = self.marks.iter().find(|it| Some(it.run) == run) else {
            return Some(self.marks.first()?.run);
        };
        let row: Vec<&Mark> =
            self.marks.iter().filter(|it| it.row == from.row.saturating_add_signed(down)).collect();
        let place =
            (0..row.len()).min_by_key(|it| (row[*it] != from, (row[*it].x - from.x).abs()))?;
        Some(row[place.saturating_add_signed(along).min(row.len() - 1)].run)
    }
}

impl Drawing<'_> {
    fn numbers(&self) -> impl Iterator<Item = f64> {
        self.points.iter().flat_map(|it| it.dots.iter().map(|dot| dot.1).chain(it.formula))
    }

    fn dot(&mut self, mark: Mark, radius: i32) {
        if self.chosen == Some(mark.run) {
            self.pen.circle("chosen", mark.x, mark.y, 12);
        }
        if self.experiment.runs() <= CIRCLES_MAX || self.chosen == Some(mark.run) {
            self.pen.circle("run", mark.x, mark.y, radius);
        } else {
            let _ = write!(self.cloud, "M{} {}h0", mark.x, mark.y);
        }
        self.marks.push(mark);
    }

    /// Marks a run that gave no result.
    fn cross(&mut self, mark: Mark) {
        if self.chosen == Some(mark.run) {
            self.pen.circle("chosen", mark.x, mark.y, 12);
        }
        self.pen.path("formula", mark.x, mark.y, "M-4-4l8 8M4-4l-8 8");
        self.marks.push(mark);
    }

    /// Plots the measurement against the parameter, with a line for each series.
    fn lines(&mut self, unit: &str, has_handle: bool) {
        let Drawing { experiment, points, .. } = *self;
        let (right, bottom) =
            (self.width - (self.width * 3 / 10).clamp(110, 200), self.height - 52);
        let across =
            Axis::over(experiment.values.iter().filter_map(Setting::number), (42, right), 40);
        let up = Axis::over(self.numbers(), (bottom, 50), 34);
        self.pen.text("title", 0, 13, &experiment.measured());
        let name = experiment.parameter().to_string();
        // An axis without a unit is labeled with what it counts.
        let name = LETTERS
            .iter()
            .find(|it| unit.is_empty() && it.1 == name)
            .map_or(&*name, |it| lookup(it.2));
        let comma = if unit.is_empty() { "" } else { ", " };
        self.pen.before("title", right, self.height - 4, &format!("{name}{comma}{unit}"));
        for (y, number) in up.ticks().filter(|_| !points.is_empty()) {
            self.pen.line(if y == bottom { "lane" } else { "rule" }, (42, y), (right, y));
            self.pen.before("m", 32, y + 4, &number);
        }
        for (x, number) in across.ticks().filter(|it| !unit.is_empty() || !it.1.contains('.')) {
            self.pen.centred("m", x, bottom + 27, &number);
        }
        let x = |value: usize| across.at(experiment.values[value].number().unwrap_or_default());
        let room = px(self.width - right - 16).0;
        let mut labels = Vec::new();
        for (place, series) in experiment.series.iter().enumerate() {
            let own = || experiment.points.iter().zip(points).filter(move |(it, _)| it.0 == place);
            let name: Label = Font::TITLE
                .wrap_words(lookup(&series.name), room)
                .into_iter()
                .map(|it| ("series", it))
                .collect();
            let (mut words, mut line_end) = (name.clone(), None);
            for curve in &series.curves {
                let covered = own().filter(|(it, _)| curve.covers(&experiment.values[it.1]));
                let mut corners: Vec<_> = covered
                    .filter_map(|(it, point)| Some((x(it.1), up.at(point.formula?))))
                    .collect();
                corners.sort_unstable();
                line_end = line_end.max(corners.last().copied());
                let corners: Vec<String> =
                    corners.iter().map(|(x, y)| format!("{x} {y}")).collect();
                if !corners.is_empty() {
                    self.pen.path(
                        &format!("formula dash{}", place % 3),
                        0,
                        0,
                        &format!("M{}", corners.join("L")),
                    );
                }
                let range =
                    match curve.holds_for.as_ref().map(|it| [*it.start(), *it.end()].map(figure)) {
                        Some([first, last]) if first == last => tr!("at {first}:", first),
                        Some([first, last]) => tr!("{first} to {last}:", first, last),
                        None => String::new(),
                    };
                if !range.is_empty() {
                    words.push(("title", range));
                }
                let formula = Font::CODE.wrap_words(&curve.formula.text, room);
                words.extend(formula.into_iter().map(|it| ("m", it)));
            }
            let last_dot =
                own().filter_map(|(_, it)| it.median()).next_back().map(|it| up.at(it.1));
            let line_end = line_end.map(|(_, y)| y);
            // The formula belongs to its line. Dots that end far from that line get the name of their series as well.
            if let Some((dot, line)) = last_dot.zip(line_end)
                && (dot - line).abs() > 16 * words.len() as i32 + 16
                && !name.is_empty()
            {
                labels.push((dot, name));
            }
            labels.extend(line_end.or(last_dot).map(|y| (y, words)));
        }
        self.stack(labels, right + 16, bottom + 30);
        for ((row, value), point) in experiment.points.iter().copied().zip(points) {
            if let Some((run, number)) = point.median() {
                self.dot(
                    Mark { run, x: x(value), y: up.at(number), row },
                    if row == 0 { 5 } else { 4 },
                );
            } else if let Some((run, _)) = point.problem {
                self.cross(Mark { run, x: x(value), y: 28, row });
            }
        }
        if let Some(chosen) = self.chosen {
            self.read_out(chosen);
            if has_handle {
                handle(&mut self.pen, (x(experiment.point_of(chosen).1), bottom + 3), (30, 20));
            }
        }
    }

    /// Places each label as close to its preferred height as possible, without overlapping another or passing `bottom`.
    fn stack(&mut self, mut labels: Vec<(i32, Label)>, x: i32, bottom: i32) {
        labels.sort_by_key(|it| it.0);
        let height = |label: &Label| label.len() as i32 * 16 + 6;
        let (mut free, mut below) = (0, labels.iter().map(|it| height(&it.1)).sum::<i32>());
        for (y, label) in labels {
            free = free.max((y + 4).min(bottom - below));
            below -= height(&label);
            for (class, text) in label {
                self.pen.text(class, x, free, &text);
                free += 16;
            }
            free += 6;
        }
    }

    /// Shows the result of the selected run and, if there is room, the results of the other runs at the same parameter
    /// value.
    fn read_out(&mut self, chosen: usize) {
        let Some(own) = self.marks.iter().find(|it| it.run == chosen) else { return };
        let mut taken: Vec<i32> = Vec::new();
        let value = |run| self.experiment.point_of(run).1;
        for mark in
            [own].into_iter().chain(self.marks.iter().filter(|it| value(it.run) == value(chosen)))
        {
            if let Some((_, number)) = self.points[mark.run].median()
                && taken.iter().all(|y| (y - mark.y).abs() > 34)
            {
                let unit = if self.experiment.measure == Measure::Throughput { "" } else { " ms" };
                let text = format!("{}{unit}", figure(number));
                // Curves rise, so there is room above on the left, and below on the right.
                match mark.y > own.y && mark.x < self.width / 2 && mark.y < self.height - 76 {
                    true => self.pen.text("reading", mark.x + 9, mark.y + 18, &text),
                    false => self.pen.centred("reading", (mark.x - 8).max(64), mark.y - 18, &text),
                }
                taken.push(mark.y);
            }
        }
    }

    /// A row for each point, with the runs of all seeds in it.
    fn rows(&mut self) {
        let Drawing { experiment, points, .. } = *self;
        let pitch = (self.height / experiment.points.len() as i32).clamp(76, 104);
        let bottom = experiment.points.len() as i32 * pitch + 4;
        self.height = bottom + 42;
        let across = Axis::over(self.numbers(), (14, self.width - 30), 64);
        self.pen.before("title", self.width, bottom + 38, &experiment.measured());
        for (x, number) in across.ticks().filter(|_| !points.is_empty()) {
            self.pen.line("rule", (x, 24), (x, bottom));
            self.pen.centred("m", x, bottom + 17, &number);
        }
        for (row, point) in points.iter().enumerate() {
            let (y, (series, value)) = (row as i32 * pitch + 50, experiment.points[row]);
            let parameter = if self.width < 560 && experiment.axis_unit().is_none() {
                String::new()
            } else {
                experiment.parameter().to_string()
            };
            self.pen.text(
                "series",
                0,
                y - 32,
                format!(
                    "{} {parameter} {}",
                    experiment.series[series].name,
                    experiment.label(value)
                )
                .trim(),
            );
            for (run, number) in point.dots.iter().copied() {
                // Runs are spread over the height of the row only to keep their dots apart.
                let aside =
                    if experiment.seeds.is_some() { (run * 12 % 31) as i32 - 15 } else { 0 };
                self.dot(Mark { run, x: across.at(number), y: y + aside, row }, 3);
            }
            if let Some((run, _)) = point.problem {
                self.cross(Mark { run, x: self.width - 12, y, row });
            }
            if let Some(formula) = point.formula {
                self.pen.path("formula dash1", across.at(formula), y, "M0-22v44");
            }
            if let (Some((_, median)), Some((_, most))) = (point.median(), point.dots.last()) {
                let words = match experiment.seeds {
                    Some(_) if point.failed > 0 => {
                        tr!("{count} gave no result", count = point.failed)
                    }
                    Some(_) => tr!(
                        "median {median}, max {max}",
                        median = figure(median),
                        max = figure(*most)
                    ),
                    None => experiment.measure.worded(median),
                };
                self.pen.path("median", across.at(median), y, "M0-20v40");
                self.pen.before("title", self.width, y - 32, &words);
            }
        }
    }

    /// Draws a row for each series of one leader, showing when the acknowledgments arrive and which one commits the write.
    /// A series with nodes down shares the previous series' row. If there are no series, each leader gets a row.
    fn leaders(&mut self) {
        let Drawing { experiment, points, .. } = *self;
        let leader = self.chosen.map_or(0, |run| experiment.point_of(run).1);
        let has_down = |series: &usize| {
            *series > 0
                && experiment
                    .series
                    .get(*series)
                    .is_some_and(|it| it.settings.iter().any(|it| it.parameter == Parameter::Down))
        };
        let (whom, left, rows): (_, _, Vec<_>) = match experiment.series.len() {
            1 => (
                tr!("the leader").to_string(),
                112,
                experiment.points.iter().map(|it| (experiment.label(it.1), *it)).collect(),
            ),
            all => (
                experiment.label(leader),
                84,
                (0..all)
                    .filter(|it| !has_down(it))
                    .map(|it| (experiment.series[it].name.clone(), (it, leader)))
                    .collect(),
            ),
        };
        let pitch = ((self.height - 62) / rows.len() as i32).max(48);
        let (right, bottom) = (self.width - 88, 26 + pitch * rows.len() as i32);
        self.height = bottom + 36;
        let point = |place| points.get(experiment.run_at(place)?);
        let answers =
            rows.iter().filter_map(|it| point(it.1)).flat_map(|it| it.answers.iter().copied());
        let across = Axis::over(answers, (left, right - 22), 40);
        let then = if has_down(&1) { tr!(" \"Then\": nearest server down.") } else { "" };
        self.pen.text("title", 0, self.height - 4, &tr!("Filled: the quorum.{then}", then));
        self.pen.text("title", 0, 13, &tr!("ack arrival at {whom}, ms", whom));
        self.pen.text("title", right, 13, tr!("commit"));
        for (x, number) in across.ticks().filter(|_| !points.is_empty()) {
            self.pen.centred("m", x, bottom + 10, &number);
        }
        for (row, (name, (series, leader))) in rows.into_iter().enumerate() {
            let y = 22 + pitch * row as i32 + pitch / 2;
            self.pen.text("series", 0, y + 5, &Font::TITLE.fit(&name, px(left - 6).0));
            if experiment.run_at((series, leader)).is_none() {
                self.pen.text("title", left, y + 5, &tr!("No server in {whom}.", whom));
            }
            if let Some((run, _)) = point((series, leader)).and_then(|it| it.problem.as_ref()) {
                self.cross(Mark { run: *run, x: right + 8, y, row });
            }
            let Some((point_here, (run, commit))) =
                point((series, leader)).and_then(|it| Some((it, it.median()?)))
            else {
                continue;
            };
            self.pen.line("lane", (across.ends.0, y), (across.ends.1, y));
            self.pen.path(
                "median",
                across.at(commit),
                y,
                &format!("M0-18v36M0 0H{}", across.ends.0 - across.at(commit)),
            );
            let then = Some(series + 1)
                .filter(has_down)
                .and_then(|it| point((it, leader)))
                .and_then(Point::median);
            for (run, time) in [(run, commit)].into_iter().chain(then) {
                self.dot(Mark { run, x: across.at(time), y, row }, 5);
            }
            for time in &point_here.answers {
                self.marks.push(Mark { run, x: across.at(*time), y, row: AGAIN });
                self.pen.circle(
                    if *time <= commit { "run counted" } else { "run" },
                    across.at(*time),
                    y,
                    5,
                );
            }
            self.pen.text("outcome", right, y + 2, &experiment.measure.worded(commit));
            if let Some((_, time)) = then {
                self.pen.text(
                    "title",
                    right,
                    y + 21,
                    &tr!("then {time}", time = experiment.measure.worded(time)),
                );
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tools::experiment::measurement::Measurement;

    #[test]
    fn a_formula_is_labeled_at_its_line_when_the_measurements_disagree() {
        let text = include_str!(concat!(
            env!("QUORARIUM_FILES"),
            "/content/experiments/more/01-slow-follower.scenario"
        ));
        let experiment = Experiment::open(&text.replace("raft 3", "raft 2")).unwrap();
        let results = Measurement::whole(&experiment).unwrap().results();
        let plot = experiment.plot(&results, Frame { width: 720, height: 420 }, None, false);
        let (mut label, mut line) = (None, None);
        for shape in &plot.shapes {
            match &shape.form {
                Form::Text { text, .. } if text == "2d + r" => label = Some(shape.at.y.0 / 10),
                Form::Path { data } if shape.class.starts_with("formula") => {
                    line = data.rsplit(' ').next().and_then(|y| y.parse::<i32>().ok());
                }
                _ => {}
            }
        }
        let (label, line, dot) = (label.unwrap(), line.unwrap(), plot.marks.last().unwrap().y);
        assert!((label - line).abs() <= 8 && line - dot > 200, "{label} {line} {dot}");
    }
}
