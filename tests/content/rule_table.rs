//! The table of rules in `docs/rules.md` is written from the rules themselves, and so is what is said of differing sources.

use crate::support::generated;
use quorarium_core::catalog;
use quorarium_engine::protocol::rule::Switch;
use std::fmt::Write;

const FILE: &str = "docs/rules.md";

fn table() -> String {
    let mut text = String::from(
        "# Rules\n\nEvery step of a run cites a rule. This page is generated from the protocols' code, and lists each rule with its \
         source.\n\nIn a [scenario](scenarios.md), `rule off ID` turns a rule off, unless the rule is fixed. A name in parentheses is \
         that of a mutant, and works in place of the ID.\n",
    );
    let protocols = catalog::loaded().map(|it| {
        (it.profile().name, it.profile().title, catalog::own_rules(it), it.profile().stances)
    });
    let multi_raft =
        ("fleet", "Multi-Raft", quorarium_engine::multi_raft::rules::RULES.to_vec(), &[][..]);
    for (name, title, rules, choices) in protocols.chain([multi_raft]) {
        write!(
            text,
            "\n## {}\n\n| ID | Source | Rule | If it is off |\n|---|---|---|---|\n",
            title
        )
        .unwrap();
        for rule in rules {
            let flags = rule
                .flags()
                .iter()
                .map(|flag| format!("`{name}.{flag}`"))
                .collect::<Vec<_>>()
                .join(", ");
            let off = match rule.switch {
                Switch::Fixed => "fixed".to_string(),
                Switch::Efficiency { costs } => format!("stays safe; {costs}"),
                Switch::Safety { breaks, flags: [] } => format!("breaks {breaks}"),
                Switch::Safety { breaks, .. } => format!("breaks {breaks} ({flags})"),
                Switch::Liveness { flags: [] } => "stays safe and may make no progress".to_string(),
                Switch::Liveness { .. } => format!("stays safe and may decide nothing ({flags})"),
            };
            writeln!(
                text,
                "| `{}` | {} | {} | {off} |",
                rule.id,
                rule.section,
                rule.says.replace('|', "\\|")
            )
            .unwrap();
        }
        if !choices.is_empty() {
            text.push_str("\nWhere sources differ or are silent:\n\n");
        }
        for choice in choices {
            writeln!(text, "- **{}** {} ({})", choice.asks, choice.says, choice.section).unwrap();
        }
    }
    text
}

#[test]
fn the_table_of_rules_is_up_to_date() {
    generated::check(FILE, &table());
}

#[test]
fn every_protocol_says_where_its_sources_differ() {
    for entry in catalog::entries() {
        let choices = entry.protocol().unwrap().profile().stances;
        assert!(!choices.is_empty(), "{} says nothing", entry.title);
        for choice in choices {
            assert!(choice.asks.ends_with('?') && choice.says.ends_with('.'), "{}", choice.asks);
            assert!(!choice.section.is_empty(), "{} names no source", choice.asks);
        }
    }
}
