//! Puts the tests of an exercise together from a built-in suite, the lesson's own scenarios and its search settings.

use super::super::blocks::BlockReader;
use super::{ExerciseText, Fence, Pieces};
use crate::catalog::custom::is_custom;
use crate::catalog::own_node;
use crate::scenario::parse::{parse, parse_line};
use crate::scenario::statement::Scenario;
use crate::scenario::word::unknown;
use crate::tools::exercise::plan::Plan;
use crate::tools::exercise::search::{FaultKind, SearchPlan};
use crate::tools::exercise::suites::Suites;
use quorarium_engine::sim::history::AnnotationKind;
use serde::Deserialize;
use toml::Spanned;

/// The budget of a search that neither a suite nor the lesson gives one.
const EVENTS: u64 = 50_000;

/// Each key replaces that of the suite.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SearchText {
    protocol: Option<Spanned<String>>,
    sizes: Option<Spanned<Vec<u8>>>,
    faults: Option<Vec<FaultKind>>,
    requests: Option<bool>,
    events: Option<u64>,
    setup: Option<Vec<Spanned<String>>>,
}

impl BlockReader<'_> {
    pub(super) fn plan(
        &mut self,
        read: &ExerciseText,
        block: &Fence,
        pieces: &Pieces,
    ) -> Option<Plan> {
        let own = pieces.all("rule").chain(pieces.all("story"));
        let protocols: Vec<String> = own.filter_map(|fence| self.own_test(fence)).collect();
        let mut plan = match &read.tests {
            Some(name) => Suites::built_in()
                .and_then(|suites| suites.plan(name.get_ref().trim()))
                .map_err(|why| self.complain(block.line_of(name), why))
                .ok()?,
            None => without_suite(protocols.first(), read.search.is_some()),
        };
        plan.rules.extend(pieces.all("rule").map(|fence| fence.text.clone()));
        plan.stories.extend(pieces.all("story").map(|fence| fence.text.clone()));
        if let Some(search) = &read.search {
            self.adjust(&mut plan.search, search, block);
        }
        if plan.rules.is_empty() && plan.stories.is_empty() && plan.search.events == 0 {
            self.complain(
                block.line,
                "the exercise has no tests: name a suite, as in tests = \"crashes\", or add a rule block, a story block or a [search] table",
            );
        }
        Some(plan)
    }

    fn adjust(&mut self, plan: &mut SearchPlan, read: &SearchText, block: &Fence) {
        if let Some(name) = &read.protocol {
            plan.protocol.clone_from(name.get_ref());
            if !is_custom(name.get_ref()) {
                let message = unknown("protocol", name.get_ref(), &[own_node::RAFT, own_node::ANY]);
                self.complain(block.line_of(name), message);
            }
        }
        if let Some(sizes) = &read.sizes {
            plan.sizes.clone_from(sizes.get_ref());
            if plan.sizes.is_empty() || plan.sizes.contains(&0) {
                let message = "`sizes` must list the numbers of nodes, as in sizes = [3, 5]";
                self.complain(block.line_of(sizes), message);
            }
        }
        if let Some(setup) = &read.setup {
            plan.setup = setup.iter().map(|line| line.get_ref().clone()).collect();
            for line in setup {
                if let Err(error) = parse_line(line.get_ref()) {
                    self.complain(block.line_of(line), error.message);
                }
            }
        }
        if let Some(faults) = &read.faults {
            plan.faults.clone_from(faults);
        }
        plan.requests = read.requests.unwrap_or(plan.requests);
        plan.events = read.events.unwrap_or(plan.events);
    }

    /// Checks a rule or a story, and returns its protocol.
    fn own_test(&mut self, fence: &Fence) -> Option<String> {
        let scenario = self.scenario_for_code(fence)?;
        if scenario.statements().all(|(_, it)| it.annotation(AnnotationKind::Title).is_none()) {
            self.complain(
                fence.line,
                "this test has no name: add a `title` line that says what it checks",
            );
        }
        scenario.protocols().first().map(ToString::to_string)
    }

    /// Parses a scenario that will run on the learner's code.
    pub(super) fn scenario_for_code(&mut self, Fence { line, text }: &Fence) -> Option<Scenario> {
        let scenario = match parse(text) {
            Ok(scenario) => scenario,
            Err(errors) => {
                errors.into_iter().for_each(|it| self.complain(line + it.line, it.message));
                return None;
            }
        };
        if let Some(section) = &scenario.section {
            let message = "this scenario runs on the learner's code, so it cannot have its own";
            self.complain(line + section.line, message);
        }
        if !matches!(scenario.protocols()[..], [name] if is_custom(name)) {
            let (raft, any) = (own_node::RAFT, own_node::ANY);
            let message =
                format!("this scenario needs the line `cluster {raft} 3` or `cluster {any} 3`");
            self.complain(*line, message);
            return None;
        }
        Some(scenario)
    }
}

/// The tests of an exercise that names no suite. Its protocol is that of its first own test.
fn without_suite(protocol: Option<&String>, searches: bool) -> Plan {
    let search = SearchPlan {
        protocol: protocol.map_or(own_node::ANY, String::as_str).to_string(),
        sizes: vec![3],
        faults: Vec::new(),
        requests: true,
        events: if searches { EVENTS } else { 0 },
        setup: Vec::new(),
    };
    Plan { rules: Vec::new(), stories: Vec::new(), search }
}

/// A run without faults, in which the cluster starts and then serves one write. The code may have no leader, so the client
/// asks A first, and retries in order to follow a redirect.
pub(super) fn default_run(plan: &SearchPlan) -> String {
    let (protocol, size) = (&plan.protocol, plan.sizes.first().unwrap_or(&3));
    let setup: String = plan.setup.iter().flat_map(|line| [line, "\n"]).collect();
    let write = if plan.requests { "request x=1 to A\nrun 300ms\n" } else { "" };
    format!("cluster {protocol} {size}\nset client-retry 100ms\n{setup}run 400ms\n{write}")
}
