//! The reference of the scenario language: it has everything, and its examples run.

use crate::support::generated;
use quorarium_core::scenario::condition::Operator;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::session::running::multi_raft::MultiRaftSession;
use quorarium_core::site::reference::{address, entries, llms, markdown};
use quorarium_core::tools::compare::Comparison;
use quorarium_core::tools::experiment::Experiment;
use quorarium_core::tools::experiment::measurement::Measurement;
use quorarium_engine::sim::world::queries::GLOBALS;

#[test]
fn every_example_runs_where_its_link_leads_and_has_its_statement() {
    for (group, entries) in entries() {
        for entry in entries {
            let text = &entry.example;
            let complaint = match address(text).split_once('?').unwrap().0 {
                "#/multi-raft" => MultiRaftSession::run(text, None).err().map(|it| it.message),
                "#/compare" => Comparison::open(text).err().map(|it| format!("{it:?}")),
                "#/speed" => Experiment::open(text)
                    .and_then(|it| Measurement::whole(&it).map(drop))
                    .err()
                    .map(|it| it.message),
                _ => {
                    Some(run_scenario(text, "example", false).complaint).filter(|it| !it.is_empty())
                }
            };
            assert_eq!(complaint, None, "{text}");
            let word = entry.usage.split([' ', ',']).next();
            assert!(
                group == "Conditions" || text.lines().any(|line| line.split(' ').next() == word),
                "{text}"
            );
        }
    }
}

#[test]
fn no_global_and_no_comparison_is_left_out() {
    let (_, conditions) = entries().pop().unwrap();
    let words: Vec<&str> =
        conditions.iter().flat_map(|it| it.usage.split([' ', ',', '.'])).collect();
    for name in GLOBALS.iter().copied().chain(Operator::ALL.iter().map(|it| it.word())) {
        assert!(words.contains(&name), "{name}");
    }
}

#[test]
fn the_documentation_has_it_and_llms_txt_ten_stories_more() {
    generated::check("docs/scenarios.md", &markdown());
    assert_eq!(
        llms().matches("```scenario").count(),
        markdown().matches("```scenario").count() + 10
    );
}
