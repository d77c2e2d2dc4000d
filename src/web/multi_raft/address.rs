//! A position in a Multi-Raft run, as its address gives it.

use super::views::View;
use crate::web::player::address::{Snapshot, text_of};
use quorarium_core::link::{Link, Query, Source};
use quorarium_core::session::running::multi_raft::presets::PRESETS;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::protocol::time::Micros;

/// A run, and what is shown of it.
#[derive(Clone, Default)]
pub struct Wanted {
    pub text: String,
    /// The built-in scenario that the run started from, as long as the reader has not acted on it.
    pub preset: Option<String>,
    /// The time, if it is not the end of the text.
    pub at: Option<Micros>,
    pub range: Option<RangeId>,
    pub view: View,
    pub fingerprint: Option<u64>,
    /// True for a built-in scenario, which is meant to be watched from its end on.
    pub plays: bool,
    /// True if the range is to be opened in the lab, which happens when such a lab is reloaded.
    pub opens_range: bool,
}

/// The text of a built-in scenario.
pub fn preset(name: &str) -> Option<&'static str> {
    PRESETS.iter().find(|it| it.name == name).map(|it| it.current_text())
}

/// Reads an address. What is wrong with it is left out, and listed.
pub async fn read(mut query: Query) -> (Wanted, Vec<String>) {
    let (range, view) =
        (query.take_value("range", RangeId::parse), query.take_value("v", View::of));
    let opens_range = query.take_value("open", |it| (it == "1").then_some(())).is_some();
    let (link, mut problems) = Link::parse(&query.to_string());
    let mut plays = link.step.is_none() && !opens_range;
    let text = match link.source {
        Some(source) => {
            plays &= matches!(source, Source::Named(_));
            text_of(source, preset).await.map_err(|problem| problems.push(problem)).ok()
        }
        None => None,
    };
    let text = text.unwrap_or_else(|| PRESETS[0].current_text().to_string());
    let wanted = Wanted {
        preset: PRESETS.iter().find(|it| it.current_text() == text).map(|it| it.name.to_string()),
        text,
        at: link.step.map(Micros),
        range,
        view: view.unwrap_or_default(),
        fingerprint: link.fingerprint,
        plays,
        opens_range,
    };
    (wanted, problems)
}

impl Wanted {
    pub(crate) fn snapshot(self) -> Snapshot {
        let mut own = Query::default();
        own.push("v", self.view.word());
        self.range.iter().for_each(|range| own.push("range", &range.to_string()));
        let text = self.preset.is_none().then_some(self.text);
        let link = Link {
            source: self.preset.map(Source::Named),
            step: self.at.map(|at| at.0),
            // The fingerprint is that of the end of the text, which a scenario's name does not determine.
            fingerprint: self.fingerprint.filter(|_| text.is_some()),
            ..Link::default()
        };
        Snapshot { path: "#/multi-raft".to_string(), text, link, own, ..Snapshot::default() }
    }
}
