//! A comparison at one instant, as a standalone picture.

use super::report::{milliseconds, status};
use super::{Comparison, Run, picture, timeline};
use crate::assets::live::style_sheets;
use crate::explain::sources::source_name;
use crate::picture::Frame;
use crate::picture::parts::layout::Beside;
use crate::picture::parts::viewpoint::StageParams;
use crate::picture::stills::flow::{BODY, Flow, MARGIN, MUTED, SMALL, STRONG, TITLE};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::{lookup, tr};

const STYLE: &str = style_sheets!("timeline-pictures.css", "compare-pictures.css");

/// The smallest width at which a cluster is legible, and its height, in pixels.
const CLUSTER: (i32, u32) = (360, 320);

/// Draws the runs at an instant: as rows on the common clock, or as small clusters. Nothing that happens later is shown.
///
/// Each run's session must be at [`Run::step_at`] of the instant. `style` is a sheet from
/// [`stylesheet`](crate::picture::markup::stylesheet::stylesheet).
pub fn picture(
    comparison: &Comparison,
    at: Micros,
    shows_clusters: bool,
    width: u32,
    style: &str,
) -> String {
    let mut flow = Flow::still(comparison.title(), &context(comparison, at), width);
    if shows_clusters {
        flow.columns(&comparison.runs, CLUSTER.0, |column, run| {
            cluster(column, comparison, run, at)
        });
    } else {
        comparison.runs.iter().for_each(|run| row(&mut flow, comparison, run, at));
    }
    flow.rule();
    flow.height += 8;
    let script = picture::script(comparison, at, width);
    flow.picture("script", -MARGIN, script, picture::SCRIPT_HEIGHT as i32);
    flow.finish("", &caption(comparison, at), style, STYLE)
}

/// Describes the same picture in a line, for readers who do not see it.
pub fn caption(comparison: &Comparison, at: Micros) -> String {
    let outcome = |run: &Run| match status(comparison, run) {
        Some((says, _)) => format!(" {}: {says}", run.title),
        None => {
            tr!(" {protocol}: {count} messages.", protocol = run.title, count = run.session.sent())
        }
    };
    let outcomes: String = comparison.runs.iter().map(outcome).collect();
    tr!(
        "{title} At {time}.{outcomes}",
        title = comparison.title(),
        time = milliseconds(at),
        outcomes
    )
}

fn context(comparison: &Comparison, at: Micros) -> String {
    let note = comparison.caption(at).unwrap_or(lookup(&comparison.about));
    tr!(
        "At {time} of {end}. {note}",
        time = milliseconds(at),
        end = milliseconds(comparison.end),
        note
    )
}

fn header(flow: &mut Flow, run: &Run) {
    flow.text(TITLE, &run.title);
    let sent = tr!("{count} messages", count = run.session.sent());
    if TITLE.1.pixels(&run.title) + SMALL.1.pixels(&sent) + MARGIN < flow.width {
        flow.pen.before(SMALL.0, flow.width, flow.height, &sent);
    } else {
        flow.text(SMALL, &sent);
    }
    flow.height += 12;
}

fn row(flow: &mut Flow, comparison: &Comparison, run: &Run, at: Micros) {
    flow.rule();
    header(flow, run);
    let (names, width) = (run.session.facts().names(), (flow.width + 2 * MARGIN) as u32);
    let shapes = timeline::timeline(comparison, run, &names, at, width);
    flow.picture("run", -MARGIN, shapes, timeline::HEIGHT as i32);
    if let Some((says, line)) = status(comparison, run) {
        flow.text(STRONG, &says);
        if let Some((what, why, _)) = line.map(|it| it.brief()) {
            flow.text(MUTED, &format!("{what} {why}"));
        }
    }
}

fn cluster(flow: &mut Flow, comparison: &Comparison, run: &Run, at: Micros) {
    header(flow, run);
    let (scene, frame) =
        (run.session.shown_scene(), Frame { width: flow.width as u32, height: CLUSTER.1 });
    let params =
        StageParams { frame, clock: at.max(scene.now), selected: None, beside: Beside::All };
    let watched = comparison.watched.as_deref().unwrap_or_default();
    flow.picture("stage", 0, picture::watched(&scene, watched, params), frame.height as i32);
    let band = picture::band(comparison, run, &scene.names(), at, frame.width);
    flow.picture("", 0, band, picture::BAND_HEIGHT as i32);
    if let Some((says, line)) = status(comparison, run) {
        flow.text(STRONG, &says);
        if let Some((what, why, section)) = line.map(|it| it.brief()) {
            flow.text(BODY, what);
            flow.text(MUTED, why);
            flow.text(SMALL, &source_name(section));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::markup::stylesheet::{Theme, stylesheet};
    use crate::picture::test_support::assert_standalone;
    use crate::tools::compare::{COMPARISONS, find_comparison};

    fn still(text: &str, at: Option<u64>, shows_clusters: bool) -> String {
        let mut comparison = Comparison::open(text).unwrap();
        let at = at.map_or(comparison.end, Micros::from_millis);
        comparison.seek(at);
        picture(&comparison, at, shows_clusters, 720, &stylesheet(Theme::Light))
    }

    #[test]
    fn every_comparison_has_a_standalone_still() {
        for (preset, shows_clusters) in COMPARISONS.iter().zip([false, true].into_iter().cycle()) {
            assert_standalone(&still(preset.text, None, shows_clusters));
        }
    }

    #[test]
    fn each_run_names_its_leader_in_its_own_words() {
        let picture = still(find_comparison("byzantine-cost").unwrap().text, None, false);
        assert_eq!(picture.matches("Primary A").count(), 1);
        assert!(picture.contains("Leader A"), "Raft keeps its word");
    }

    #[test]
    fn a_still_does_not_give_away_what_happens_later() {
        let text = find_comparison("half-finished-write").unwrap().text;
        for shows_clusters in [false, true] {
            let (early, late) =
                (still(text, Some(265), shows_clusters), still(text, None, shows_clusters));
            for later in ["Leader B", "committed at"] {
                assert!(!early.contains(later) && late.contains(later), "{later}");
            }
        }
    }
}
