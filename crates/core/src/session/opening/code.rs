//! Sessions whose nodes run a learner's own code, which comes from the scenario's section or from the caller.

use super::recording::Replay;
use super::setup::{cluster_line, entry};
use super::trust;
use crate::catalog::custom::{compiled, is_custom, replay, runtime};
use crate::catalog::own_node::NodeCode;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::phrase::ColumnSpec;
use crate::scenario::section::{self, Section, SectionKind};
use crate::scenario::statement::{Scenario, Statement};
use crate::session::Session;
use quorarium_engine::protocol::code::Fault;

const NOT_CUSTOM: &str = "only `cluster custom-raft` and `cluster custom` run your own code: change the `cluster` line, or remove the code";

impl Session {
    /// Like [`Session::open`], for a scenario whose nodes run this code. A `code` section in the scenario is ignored.
    pub fn open_with(scenario: &Scenario, code: &NodeCode) -> Result<Session, Diagnostic> {
        let (line, cluster) = cluster_line(scenario)?;
        let name = entry(scenario, line, &cluster.protocol)?.name;
        if !is_custom(name) {
            return Err(cluster.protocol.error(NOT_CUSTOM).on_line(line));
        }
        let (protocol, shared) =
            compiled(code, name).map_err(|fault| Diagnostic::of_line(line, clause(&fault)))?;
        let session = Session::open_as(scenario, protocol, Some(shared))?;
        // The caller has already run this code, so the lab may open the session's own text again.
        code.source().into_iter().for_each(trust::grant);
        let section = |text: &str| Section { kind: SectionKind::Code, line: 0, text: text.into() };
        Ok(Session { section: code.source().map(section), ..session })
    }

    /// The source of the code that the nodes run, if it is a learner's own.
    pub fn code(&self) -> Option<&str> {
        self.section.as_ref().filter(|it| it.kind == SectionKind::Code).map(|it| it.text.as_str())
    }

    /// Ends these statements with the session's code, if it has any.
    pub fn with_section(&self, statements: &str) -> String {
        section::join(
            statements,
            &self.section.as_ref().map(Section::to_string).unwrap_or_default(),
        )
    }
}

/// Opens a scenario on its own section, for the protocol that is named on `line`. Returns `None` for a built-in protocol.
pub(crate) fn open(
    scenario: &Scenario,
    line: u32,
    name: &str,
) -> Result<Option<Session>, Diagnostic> {
    let section = match (&scenario.section, is_custom(name)) {
        (None, false) => return Ok(None),
        (Some(section), true) => section,
        (Some(section), false) => return Err(section.error(None, NOT_CUSTOM)),
        (None, true) => {
            let message = format!(
                "`cluster {name}` runs your own code, but the scenario has none: end it with a line `code`, followed by the JavaScript"
            );
            return Err(Diagnostic::of_line(line, message));
        }
    };
    let missing = |what: &str| {
        section.error(None, format!("{what}: open the scenario in the lab, or use `quorarium run`"))
    };
    let loaded = match section.kind {
        SectionKind::Code => {
            let runtime = runtime()
                .ok_or_else(|| missing("the JavaScript interpreter is not available here"))?;
            if cfg!(target_arch = "wasm32") && !trust::is_granted(&section.text) {
                let message = "this code runs only if you allow it: open the scenario in the lab";
                return Err(section.error(None, message));
            }
            (runtime.compile)(&section.text, name).map(|compiled| (compiled, None))
        }
        SectionKind::Recording => {
            let replay = replay().ok_or_else(|| missing("a recording cannot be played here"))?;
            replay(&section.text, name).map(|(compiled, it)| (compiled, Some(it)))
        }
    };
    let ((protocol, code), unanswered) =
        loaded.map_err(|fault| section.error(fault.line, clause(&fault)))?;
    let session = Session::open_as(scenario, protocol, Some(code))?;
    let replay = unanswered.map(|it| Replay::begin(it, line)).transpose()?;
    Ok(Some(Session { section: Some(section.clone()), replay, ..session }))
}

/// Rejects a scenario that has code or needs some. `what` is the feature that works only with the built-in protocols.
pub(crate) fn reject(scenario: &Scenario, what: &str) -> Result<(), Diagnostic> {
    let named = scenario.statements().find_map(|(line, statement)| match statement {
        Statement::Cluster(cluster) | Statement::Compare(ColumnSpec { cluster, .. }) => {
            is_custom(&cluster.protocol.text).then_some(line)
        }
        _ => None,
    });
    match named.or(scenario.section.as_ref().map(|section| section.line)) {
        Some(line) => Err(Diagnostic::of_line(
            line,
            format!("{what} cannot run your own code: use a built-in protocol"),
        )),
        None => Ok(()),
    }
}

/// The error of an exhaustive search in a session that has code.
pub const NO_SEARCH: &str = "the model checker cannot explore your own code: use `quorarium test`, which tries random schedules";

/// A fault's sentence without its period, which a diagnostic adds itself.
fn clause(fault: &Fault) -> &str {
    fault.message.trim_end_matches('.')
}
