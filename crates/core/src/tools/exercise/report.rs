//! The results of testing a learner's code, one for each layer.

use super::failed::Failed;
use super::search::Tried;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::wording::plural;
use serde::{Deserialize, Serialize};

/// The layers, in the order in which they run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Layer {
    /// The runs in which an earlier version of the code failed.
    Earlier,
    Rules,
    Stories,
    Search,
}

impl Layer {
    pub fn name(self) -> &'static str {
        match self {
            Layer::Earlier => "Replay",
            Layer::Rules => "Rules",
            Layer::Stories => "Stories",
            Layer::Search => "Search",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    Waiting,
    Running,
    Passed,
    Failed(Failed),
    /// The tests could not go on, for this reason. This is neither a pass nor a failure.
    Unfinished(String),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LayerReport {
    pub layer: Layer,
    /// The scenarios that have been played, or the events that have been searched.
    pub done: u64,
    pub total: u64,
    pub verdict: Verdict,
}

/// The layers that have any tests.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    pub layers: Vec<LayerReport>,
    pub tried: Tried,
}

impl Report {
    pub fn has_passed(&self) -> bool {
        !self.layers.is_empty() && self.layers.iter().all(|it| it.verdict == Verdict::Passed)
    }

    /// The first failure.
    pub fn failure(&self) -> Option<&Failed> {
        self.layers.iter().find_map(|layer| match &layer.verdict {
            Verdict::Failed(failed) => Some(failed),
            _ => None,
        })
    }

    /// One layer's result as a sentence. A pass says what was tried.
    pub fn summary(&self, report: &LayerReport) -> String {
        let LayerReport { layer, done, total, verdict } = report;
        let count = |number: u64, noun| plural(grouped(number), noun);
        let noun = match layer {
            Layer::Earlier => "earlier failing run",
            Layer::Rules => "rule check",
            Layer::Stories => "scripted scenario",
            Layer::Search => "event",
        };
        match verdict {
            Verdict::Waiting => "Not run.".to_string(),
            Verdict::Running if self.tried.is_shrinking => {
                "Found a failure. Making the run shorter…".to_string()
            }
            Verdict::Running => format!("Running: {} of {}.", grouped(*done), count(*total, noun)),
            Verdict::Passed if *layer == Layer::Search => {
                format!(
                    "Passed: {} with {}.",
                    count(self.tried.runs.into(), "random run"),
                    count(*done, noun)
                )
            }
            Verdict::Passed if *layer == Layer::Earlier => {
                format!("No violation in {}.", count(*total, noun))
            }
            Verdict::Passed => format!("Passed: {}.", count(*total, noun)),
            Verdict::Failed(failed) => format!("Failed: {}", failed.explanation()),
            Verdict::Unfinished(why) => format!("Not finished: {why}"),
        }
    }
}
