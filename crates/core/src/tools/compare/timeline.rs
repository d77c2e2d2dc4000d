//! A run on the common clock: which node was the leader, and how far the watched command or the transaction has come.

use super::picture::{Scale, leaders, script_scale};
use super::report::milliseconds;
use super::transaction::{Locks, Period};
use super::{Comparison, Run};
use crate::picture::parts::font::Font;
use crate::picture::{Anchor, Form, Length, Point, Shape, px};
use crate::session::past::command_outcome::Copies;
use quorarium_engine::protocol::headline::in_words;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;

/// Its height, in whole pixels.
pub const HEIGHT: u32 = 88;

/// The top of the bar of the command, and its height, in whole pixels.
const BAR: (i32, i32) = (34, 38);

/// Draws the leaders, the watched command below them, and a vertical line for each move and for the instant `at`.
/// Whatever happens after `at` is left out, because it would give the answer away. The axis is that of the script.
pub fn timeline(
    comparison: &Comparison,
    run: &Run,
    names: &[String],
    at: Micros,
    width: u32,
) -> Vec<Shape> {
    let scale = script_scale(comparison.end, width);
    let line = |key: String, class: &str, at: Micros| {
        let form = Form::Path { data: format!("M0 0V{HEIGHT}") };
        Shape::new(key, class, Point::new(scale.x(at), 0), form)
    };
    let mut instants: Vec<Micros> = comparison.moves.iter().map(|step| step.at).collect();
    instants.dedup();
    let moves = instants.into_iter().enumerate();
    let mut shapes: Vec<Shape> =
        moves.map(|(place, at)| line(format!("move{place}"), "moment", at)).collect();
    shapes.extend(leaders(scale, run, at, 30));
    shapes.extend(command(comparison, run, names.len(), scale, at));
    shapes.extend(locks(run, scale, at));
    shapes.extend(call(comparison, run, scale, at));
    shapes.push(line("present".to_string(), "moment now", at));
    shapes
}

/// The periods of a transaction. Those that differ only in the participants are merged.
fn stages(run: &Run) -> Vec<&Period> {
    let mut stages: Vec<&Period> = run.locks.iter().collect();
    stages.dedup_by_key(|it| it.locks.name());
    stages
}

/// Draws how long a transaction's locks are held, and then its outcome, up to the instant `at`.
fn locks(run: &Run, scale: Scale, at: Micros) -> Vec<Shape> {
    let stages = stages(run);
    let piece = |(place, stage): (usize, &&Period)| {
        let to = stages.get(place + 1).map_or(at, |next| next.from().min(at));
        let name = stage.locks.name().to_string();
        let (class, long) = match stage.locks {
            Locks::Held(_) => ("value open t0", name.clone()),
            Locks::Blocked(_) => ("value open stalled", tr!("blocked, with locks held").into()),
            Locks::Released(_) => ("value t0", tr!("{outcome}, locks released", outcome = name)),
        };
        bar(format!("locks{place}"), class.to_string(), scale, (stage.from(), to), &[long, name])
    };
    stages.iter().enumerate().filter_map(piece).collect()
}

/// Draws the watched command on a register, which commits nothing: the wait for the reply, and the time after it.
fn call(comparison: &Comparison, run: &Run, scale: Scale, at: Micros) -> Vec<Shape> {
    let cost = comparison.watched_cost(run).filter(|_| run.fate.is_none() && run.locks.is_empty());
    let (Some(cost), Some(command)) = (cost, comparison.question()) else { return Vec::new() };
    let end = cost.heard.map_or(at, |(_, time)| time.min(at));
    let waits = [tr!("{command} has no reply yet", command), command.clone()];
    let is_done = [tr!("{command} has its reply", command)];
    let pieces = [
        bar("call".into(), "value open t0".into(), scale, (cost.asked_at, end), &waits),
        bar("reply".into(), "value t0".into(), scale, (end, at), &is_done),
    ];
    pieces.into_iter().flatten().collect()
}

/// Draws the number of replicas of the command over time, and then that it is committed, up to the instant `at`.
fn command(
    comparison: &Comparison,
    run: &Run,
    nodes: usize,
    scale: Scale,
    at: Micros,
) -> Vec<Shape> {
    let (Some(fate), Some(command)) = (&run.fate, comparison.question()) else {
        return Vec::new();
    };
    let safe = fate.committed.as_ref().map(|line| line.event.time).filter(|time| *time <= at);
    let end = safe.unwrap_or(at);
    let open: Vec<&Copies> =
        fate.copies.iter().filter(|copies| copies.count > 0 && copies.from < end).collect();
    let mut shapes = Vec::new();
    for (place, copies) in open.iter().enumerate() {
        let to = open.get(place + 1).map_or(end, |next| next.from);
        let count = in_words(copies.count);
        let mut says = vec![
            tr!("on {count} of {all} nodes", count, all = in_words(nodes)),
            copies.count.to_string(),
        ];
        says.insert(
            0,
            match 2 * copies.count > nodes {
                true => tr!("{replicas}, uncommitted", replicas = says[0]),
                false => format!("{command} {}", says[0]),
            },
        );
        let class = format!("value open {}", run.session.palette().hue(copies.epoch));
        shapes.extend(bar(format!("copies{place}"), class, scale, (copies.from, to), &says));
    }
    let Some(safe) = safe else { return shapes };
    let copies = fate.copies.iter().rfind(|copies| copies.from <= safe);
    let epoch = copies.map(|it| it.epoch).unwrap_or_default();
    let says = [tr!("{command} is committed", command), tr!("committed").to_string()];
    let class = format!("value {}", run.session.palette().hue(epoch));
    shapes.extend(bar("safe".to_string(), class, scale, (safe, at), &says));
    let middle = BAR.0 + BAR.1 / 2;
    let parts = vec![
        Shape::new("back", "bg", Point::default(), Form::Circle { radius: px(12) }),
        Shape::new(
            "tick",
            "fg",
            Point::default(),
            Form::Path { data: "M-5 0l3.500 3.500 6.500-7".to_string() },
        ),
    ];
    let at = Point::new(scale.x(safe), middle * 10);
    shapes.push(Shape::new("tick", "hand", at, Form::Group { parts }));
    shapes
}

/// A piece of the bar, labeled with the longest of the texts that fits. Returns `None` if the piece has zero length.
fn bar(
    key: String,
    class: String,
    scale: Scale,
    (from, to): (Micros, Micros),
    says: &[String],
) -> Option<Shape> {
    let (left, width) = (scale.x(from), scale.x(to) - scale.x(from) - 20);
    if width < 10 {
        return None;
    }
    let form = Form::Rect { width: Length(width), height: px(BAR.1), corner: px(5) };
    let mut parts = vec![Shape::new("part", "", Point::default(), form)];
    // Leave room for the ticks at both ends.
    let room = width - 360;
    if let Some(text) = says.iter().find(|text| Font::inter(150, 600).width(text) <= room) {
        let at = Point::new(200, BAR.1 * 5 + 50);
        parts.push(Shape::text("word", "", at, Anchor::Start, text.clone()));
    }
    Some(Shape::new(key, class, Point::new(left, BAR.0 * 10), Form::Group { parts }))
}

/// Describes the locks, or the replicas of the watched command, over time, for readers who do not see the picture.
pub fn described(comparison: &Comparison, run: &Run, nodes: usize) -> String {
    let (Some(fate), Some(command)) = (&run.fate, comparison.question()) else {
        let words = |it: &Period| format!("{}: {}", milliseconds(it.from()), it.locks.name());
        return stages(run).into_iter().map(words).collect::<Vec<_>>().join(", ");
    };
    let on = |copies: &Copies| {
        let (count, from) = (in_words(copies.count), milliseconds(copies.from));
        tr!("on {count} of {all} nodes from {from}", count, all = in_words(nodes), from)
    };
    format!("{command}: {}", fate.copies.iter().map(on).collect::<Vec<_>>().join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tools::compare::COMPARISONS;

    #[test]
    fn what_is_written_stays_inside_its_bar_at_every_width() {
        for known in COMPARISONS {
            let comparison = Comparison::open(known.text).expect("it holds");
            for run in &comparison.runs {
                let names = run.session.facts().names();
                for width in [358, 720, 1_440, 1_920] {
                    let drawn = timeline(&comparison, run, &names, comparison.end, width);
                    let keys: Vec<&str> = drawn.iter().map(|shape| &*shape.key).collect();
                    let is_safe = run.fate.as_ref().is_some_and(|fate| fate.committed.is_some());
                    assert_eq!(keys.contains(&"tick"), is_safe, "{} {width}", known.name);
                    for shape in &drawn {
                        let Form::Group { parts } = &shape.form else { continue };
                        let Some(Form::Rect { width, .. }) = parts.first().map(|it| &it.form)
                        else {
                            continue;
                        };
                        for part in &parts[1..] {
                            let Form::Text { text, .. } = &part.form else { continue };
                            assert!(Font::STRONG.width(text) <= width.0, "{text} in {}", shape.key);
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn a_write_that_only_one_live_node_has_is_still_on_two() {
        let known =
            crate::tools::compare::find_comparison("half-finished-write").expect("it is there");
        let comparison = Comparison::open(known.text).expect("it holds");
        for run in &comparison.runs {
            let fate = run.fate.as_ref().expect("it is watched");
            let counts: Vec<usize> = fate.copies.iter().map(|copies| copies.count).collect();
            assert_eq!(counts[..2], [1, 2], "{}", run.title);
            assert!(counts.is_sorted() && counts.last() >= Some(&4), "{}: {counts:?}", run.title);
        }
    }
}
