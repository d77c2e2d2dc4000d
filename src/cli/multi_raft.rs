//! Multi-Raft on the command line: what `run` does with such a cluster, and `quorarium range`.

use super::Failure;
use super::input::{Input, Limits};
use super::strict::Strict;
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::lint::{Warning, run_multi_raft};
use quorarium_core::session::running::multi_raft::{MultiRaftSession, open_range};
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::record::Unrecorded;
use quorarium_engine::multi_raft::variables::GLOBALS;
use serde_json::{Value, json};
use std::path::Path;

/// True if a text is the scenario of a Multi-Raft cluster.
pub fn is_multi_raft(text: &str) -> bool {
    parse(text).is_ok_and(|it| it.is_multi_raft())
}

/// The Multi-Raft cluster at the end of a file's text, and the warnings that were printed about it.
pub fn end_of(
    input: &Input,
    watched: Option<RangeId>,
    limits: Limits,
    strict: Strict,
) -> Result<(MultiRaftSession, Vec<Diagnostic>), Failure> {
    let (outcome, warnings) = run_multi_raft(&input.text, watched, limits.max_events);
    let outcome = outcome.map_err(|error| input.failed_run(error));
    Ok((strict.conclude(input, &warnings, outcome)?, warnings))
}

/// What `run --json` prints: an object for each of the latest remarks, and a last one with the Multi-Raft cluster's values.
pub fn json(session: &MultiRaftSession, warnings: &[Diagnostic]) -> String {
    let multi_raft = session.multi_raft();
    let mut last = json!({ "final": true, "time_us": multi_raft.now().0 });
    for (name, value) in GLOBALS {
        last[name] = quorarium_core::session::reporting::json::value(&value(multi_raft, ()));
    }
    if !warnings.is_empty() {
        last["warnings"] = json!(warnings.iter().map(Warning::from).collect::<Vec<_>>());
    }
    let remarks = multi_raft.history().remarks.iter().map(|it| json!({ "time_us": it.at.0, "cited": it.rule.map(|rule| rule.id).as_slice(), "text": it.says }));
    remarks.chain([last]).map(|line: Value| format!("{line}\n")).collect()
}

/// One range at the end of a file, as the scenario of a Raft lab.
pub fn range(file: &Path, name: &str, limits: Limits, strict: Strict) -> Result<String, Failure> {
    let range = RangeId::parse(name).ok_or_else(|| {
        Failure::invalid(format!("\"{name}\" is not a range: ranges are named r1, r2 and so on"))
    })?;
    let (session, _) = end_of(&Input::scenario(file, limits)?, Some(range), limits, strict)?;
    session.multi_raft().descriptor(range).map_err(Failure::invalid)?;
    match open_range(session.multi_raft(), range, session.multi_raft().now()) {
        Ok(lab) => Ok(lab.to_whole_scenario()),
        Err(Unrecorded::Unfit(why)) => {
            Err(Failure { code: 1, message: format!("cannot open {range}: {why}") })
        }
        Err(Unrecorded::Unwatched) => unreachable!("it was watched"),
    }
}
