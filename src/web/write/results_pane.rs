//! The results of the tests: a line for each layer, and what follows a pass.

use super::commands::Command;
use super::desk::Desk;
use super::results::Results;
use crate::web::icons;
use crate::web::widgets::buttons::button;
use crate::web::widgets::icon::icon;
use quorarium_core::lesson::Block;
use quorarium_core::tools::exercise::report::{LayerReport, Verdict};
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The icon of a layer that has not run.
const DASH: &str = "M8 12h8";

impl Desk {
    pub(crate) fn results_pane(&self) -> Html {
        let (results, is_running) = (self.testing.results.as_ref(), self.testing.is_running());
        let is_older = results.is_some_and(|it| it.source != self.code());
        let action = match results {
            _ if is_running => Some((Command::Stop, tr!("Stop"))),
            Some(results) if results.can_extend() && !is_older => {
                Some((Command::SearchLonger, tr!("Search longer")))
            }
            _ => None,
        };
        let warning = self.testing.warning();
        let note = match results {
            _ if let Some(warning) = warning => warning,
            None => {
                tr!("Test checks the rules, plays scripted failures, and searches random runs.")
            }
            Some(_) if is_older => tr!("These results are for other code than the editor shows."),
            Some(_) => "",
        };
        let state = match results {
            None => "none",
            Some(_) if is_running => "running",
            Some(results) if results.report.has_passed() => "passed",
            Some(results) if results.report.failure().is_some() => "failed",
            Some(_) => "unfinished",
        };
        html! {
            <section class="verdicts" data-state={state} aria-labelledby="tests-title">
                <div class="head">
                    <h2 id="tests-title" tabindex="-1">{ tr!("Tests") }</h2>
                    <p role={warning.map(|_| "alert")}>{ note }</p>
                    if warning.is_some() || state == "unfinished" { { button("btn", tr!("Retry"), Command::Test) } }
                    if let Some((command, label)) = action { { button("btn", label, command) } }
                </div>
                <div class="layers" tabindex="0" role="group" aria-label={tr!("Test results")}>
                    <ul>
                        if let Some(results) = results {
                            { for results.report.layers.iter().map(|layer| layer_line(results, layer)) }
                        } else if let Some((_, failed)) = &self.runs.first_failure {
                            { line("failed", icons::CROSS, tr!("Failing run"), &failed.sentence, shown_in_lab()) }
                        }
                    </ul>
                    { results.map(|it| self.conclusion(it)).unwrap_or_default() }
                </div>
                <p class="sr" role="status">{ results.map(|it| announcement(it, is_running)) }</p>
            </section>
        }
    }

    /// The search takes much longer than the other layers, so the learner may go on before it has finished.
    fn conclusion(&self, results: &Results) -> Html {
        match (results.has_passed(), self.testing.is_own) {
            (true, true) => self.passed(tr!("All tests passed."), true),
            (true, false) => html! {
                <div class="passed"><p>{ tr!("This code passes, but only your own code completes the exercise.") }</p></div>
            },
            (false, true) if results.has_passed_scripts() => match self.testing.is_running() {
                _ if results.has_failed() => html! {
                    <p class="setback">{ tr!("The rules and stories passed, but the search has found a failure, so the code still has a bug.") }</p>
                },
                true => self.passed(tr!("The rules and stories passed. You can go on, or wait for the search to mark the exercise as passed."), false),
                false => self.passed(tr!("The rules and stories passed. You can go on, but only a finished search marks the exercise as passed."), false),
            },
            (false, _) => Html::default(),
        }
    }

    fn passed(&self, verdict: &str, is_final: bool) -> Html {
        let summary =
            self.lesson.parts[self.place.part].blocks.iter().flat_map(|block| match block {
                Block::Remember(lines) => &lines[..],
                _ => &[],
            });
        html! {
            <div class="passed">
                <p><b>{ verdict }</b>{ " " }{ self.text(&self.exercise.explanation) }</p>
                { for summary.map(|line| html! { <p>{ self.text(line) }</p> }) }
                <div class="onward">
                    if let Some(next) = self.next() {
                        <a class="btn pri" href={next.place.address()} title={next.title}>{ tr!("Next exercise") }{ icon(icons::ONWARD) }</a>
                    }
                    if is_final { { button("btn", tr!("Save solution"), Command::SaveSolution) } }
                </div>
            </div>
        }
    }
}

/// What a screen reader says. It leaves out the counts, which change ten times a second.
fn announcement(results: &Results, is_running: bool) -> String {
    let report = &results.report;
    match report.layers.iter().find(|layer| layer.verdict != Verdict::Passed) {
        _ if is_running && results.has_passed_scripts() => {
            tr!("The rules and stories passed. Searching…").to_string()
        }
        _ if is_running => tr!("Testing…").to_string(),
        Some(layer) => report.summary(layer),
        None => tr!("All tests passed.").to_string(),
    }
}

fn layer_line(results: &Results, layer: &LayerReport) -> Html {
    let progress = || html! { <progress aria-hidden="true" max={layer.total.to_string()} value={layer.done.to_string()} /> };
    let (class, data, end) = match layer.verdict {
        Verdict::Waiting => ("not-run", DASH, Html::default()),
        Verdict::Running => ("in-progress", icons::CLOCK, progress()),
        Verdict::Passed => ("ok", icons::TICK, Html::default()),
        Verdict::Failed(_) => ("failed", icons::CROSS, shown_in_lab()),
        Verdict::Unfinished(_) => ("unfinished", icons::HELP, Html::default()),
    };
    line(class, data, layer.layer.name(), &results.report.summary(layer), end)
}

fn line(class: &'static str, data: &'static str, name: &str, sentence: &str, end: Html) -> Html {
    html! { <li {class}>{ icon(data) }<b>{ name }</b><span>{ sentence }</span>{ end }</li> }
}

fn shown_in_lab() -> Html {
    html! { <button type="button" data-do={Command::ShowFailure}>{ tr!("Show in the lab") }{ icon(icons::ONWARD) }</button> }
}
