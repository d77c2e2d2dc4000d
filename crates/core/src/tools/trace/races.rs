//! The data races that Go's race detector has reported. No message shows them, but each one is a bug.

use super::Trace;
use super::telling::plain;
use quorarium_engine::wording::plural;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// A `race` event.
#[derive(Deserialize, Serialize)]
pub(super) struct Race {
    /// The lines of code of the two accesses.
    places: Vec<String>,
    /// `None` for the process of the test.
    pub server: Option<usize>,
    #[serde(skip_deserializing)]
    pub line: u64,
}

impl Trace {
    /// The first race, and how many others there are.
    pub(super) fn race_sentence(&self) -> Option<String> {
        let (first, others) = self.races.split_first()?;
        let places = Vec::from_iter(first.places.iter().take(2).map(|place| plain(place, 80)));
        let mut says = "Go found a data race".to_string();
        match &places[..] {
            [one, other] if one != other => says += &format!(" between {one} and {other}"),
            [one, ..] => says += &format!(" at {one}"),
            [] => {}
        }
        if !others.is_empty() {
            says += &format!(", and printed {}", plural(others.len(), "more report"));
        }
        Some(says + ". Read the race detector's report, and hold the lock for both accesses.")
    }

    /// The first race with the fields of a broken rule, for programs that look only for a finding.
    pub(super) fn race_finding(&self) -> Option<Value> {
        let Race { server, line, .. } = self.races.first()?;
        Some(json!({
            "rule": "data-race", "title": "No data race", "section": "", "lesson": "", "causes": [],
            "says": self.race_sentence(), "line": line, "us": self.end_us, "server": server, "evidence": [],
        }))
    }
}
