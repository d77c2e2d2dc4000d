//! The rules and the design choices, as places in the manual that Search can open.

use super::Place;
use crate::catalog;
use crate::site::static_pages::manual::anchors;
use quorarium_engine::multi_raft;
use quorarium_engine::protocol::rule::Rule;
use std::collections::BTreeSet;

const PAGE: &str = "./learn/manual/rules.html";

pub(super) fn all() -> Vec<Place> {
    let mut places = Vec::new();
    for protocol in catalog::loaded() {
        let profile = protocol.profile();
        places.extend(catalog::own_rules(protocol).iter().map(|it| of_rule(it, profile.title)));
        places.extend(profile.stances.iter().map(|choice| Place {
            id: format!("choice:{}/{}", profile.name, choice.asks),
            address: format!("{PAGE}#{}", anchors::of_question(profile.title, choice.asks)),
            subject: profile.title,
            description: choice.says.to_string(),
            question: Some(choice.asks),
            ..Place::default()
        }));
    }
    places.extend(multi_raft::rules::RULES.iter().map(|it| of_rule(it, "Multi-Raft")));

    // A rule that two services share has its anchor in the first one's table.
    let mut seen = BTreeSet::new();
    places.retain(|place| seen.insert(place.id.clone()));
    places
}

fn of_rule(rule: &Rule, subject: &'static str) -> Place {
    Place {
        id: format!("rule:{}", rule.id),
        address: format!("{PAGE}#{}", rule.id),
        name: rule.id.to_string(),
        subject,
        description: rule.says.to_string(),
        ..Place::default()
    }
}
