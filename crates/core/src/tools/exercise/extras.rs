//! Lets a Raft whose requests have fields of its own, such as a sequence number, take the tests that write requests themselves.

use crate::catalog::own_node::{ExtraField, Holder, NodeCode, extra_fields};
use crate::scenario::parse::{first_word, parse, parse_statement};
use crate::scenario::statement::Statement;
use crate::session::Session;
use crate::session::opening::setup::after_setup;
use serde_json::Value as Json;

/// A run in which A sends each kind of request, appends an entry and saves its state.
const SAMPLE: &str = "cluster custom-raft 3
set elections manual
network manual
timeout A election
deliver A->* all
deliver *->A all
run until inFlight > 0 within 1s
settle
request x=1 to A
run until inFlight > 0 within 1s
";

/// The fields that a node adds to those of Figure 2, each with the first value that it had.
pub struct Extras(Vec<ExtraField>);

impl Extras {
    /// Finds the fields in a sample run, as far as the code gets in it.
    pub fn of(code: &NodeCode) -> Option<Extras> {
        let scenario = parse(SAMPLE).ok()?;
        let mut session = Session::open_with(&scenario, code).ok()?;
        session.limit(Some(super::script::BUDGET_MAX));
        let mut fields: Vec<ExtraField> = Vec::new();
        for (_, statement) in after_setup(&scenario) {
            if session.perform(statement).is_err() {
                break;
            }
            for field in extra_fields(session.world()) {
                if fields.iter().all(|it| (it.holder, it.name) != (field.holder, field.name)) {
                    fields.push(field);
                }
            }
        }
        Some(Extras(fields))
    }

    /// The scenario with these fields in its `tell` lines, or `None` if none of those lines lacks any.
    pub(crate) fn added_to(&self, text: &str) -> Option<String> {
        let completed: Vec<_> = text.lines().map(|line| self.completed(line)).collect();
        let lines = text.lines().zip(&completed).map(|(old, new)| new.as_deref().unwrap_or(old));
        completed.iter().any(Option::is_some).then(|| lines.flat_map(|it| [it, "\n"]).collect())
    }

    fn completed(&self, line: &str) -> Option<String> {
        let statement = parse_statement(line).ok()?;
        let Statement::Tell { to, from, kind, fields } = &statement else { return None };
        let lacking = self.0.iter().filter(|extra| {
            matches!(extra.holder, Holder::Request(known) if known == kind.text)
                && fields.iter().all(|(name, _)| name.text != extra.name)
        });
        let added: Vec<String> = lacking
            .map(|it| format!("{}={}", it.name, word(&it.value, &from.text, &to.text)))
            .collect();
        (!added.is_empty()).then(|| format!("{statement} {}", added.join(" ")))
    }

    /// The rule about extra fields, if the scenario writes something to which the node adds any.
    pub fn warning(&self, text: &str) -> Option<String> {
        let has_line = |verb: &str, part: &str| {
            text.lines().any(|line| first_word(line).0 == verb && line.contains(part))
        };
        let written = self.0.iter().filter_map(|ExtraField { holder, name, .. }| match holder {
            Holder::Request(kind) => has_line("tell", kind).then(|| format!("{name} in {kind}")),
            Holder::Entry => (has_line("tell", "entries=") || has_line("given", "log="))
                .then(|| format!("{name} in an entry")),
            Holder::Disk => has_line("given", "").then(|| format!("{name} on the disk")),
        });
        let written: Vec<String> = written.collect();
        (!written.is_empty()).then(|| {
            format!(
                "This test writes requests or disks itself and knows only the fields of Figure 2, so check that your node does not depend on its extra fields: {}.",
                written.join(", ")
            )
        })
    }
}

/// A value of the sample, in which A is the sender, as the value of a field in a `tell` line. Such a line cannot hold an object.
fn word(value: &Json, from: &str, to: &str) -> String {
    let is_word = |text: &str| {
        !text.is_empty() && text.chars().all(|it| it.is_ascii_alphanumeric() || "-_.:".contains(it))
    };
    match value {
        Json::String(name) if name == "A" => from.to_string(),
        Json::String(name) if name == "B" || name == "C" => to.to_string(),
        Json::String(text) if is_word(text) => text.clone(),
        Json::String(_) => "text".to_string(),
        Json::Array(_) => "[]".to_string(),
        Json::Object(_) => "null".to_string(),
        plain => plain.to_string(),
    }
}
