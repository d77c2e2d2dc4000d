//! Find a bug: turn one safety rule off, and search for a minimal counterexample.
//!
//! A [`Case`] is a rule together with the failure that it prevents. A [`search`] has three stages: the swarm finds a
//! failing run, the shrinker shortens it, and a breadth-first search finds a shorter one or proves that there is none.
//! The result is an ordinary scenario, which [`counterexample`] replays with the rule off and on. In [`undecided`] all
//! rules are on, and an adversary prevents progress instead.

pub mod counterexample;
mod guesses;
pub mod inquiry;
pub(crate) mod random_runs;
pub mod reach;
pub mod search;
pub mod still;
mod stored;
pub mod undecided;

pub use guesses::Credit;

use crate::catalog::{self, about, find_protocol, own_rules};
use quorarium_engine::protocol::about::{RuleRow, safety_rule};
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::invariant;
use quorarium_engine::protocol::rule::{Rule, Switch};
use quorarium_engine::sim::swarm::{ByHand, Failure};

/// The name of the adversary's page, which takes the position of a protocol's name in the URL.
pub const ADVERSARY: &str = "adversary";

/// The value of `rule` in an address that leaves all rules on.
pub const NO_RULE: &str = "none";

/// The URL fragment of the search for a rule, or of the adversary's page.
pub fn address(name: &str) -> String {
    match name.split_once('.') {
        Some((protocol, _)) => format!("#/find/{protocol}?rule={name}"),
        None => format!("#/find/{name}"),
    }
}

/// True if `name` is a safety rule or the adversary.
pub fn is_known(name: &str) -> bool {
    let protocol =
        name.split_once('.').and_then(|(protocol, _)| find_protocol(protocol)?.protocol());
    name == ADVERSARY || protocol.is_some_and(|it| Case::named(it, name).is_some())
}

/// Every safety rule with the name of a protocol that has it. Unlike [`Case::all`], it needs no protocol's code.
pub fn listed_rules() -> impl Iterator<Item = (&'static str, &'static RuleRow)> {
    let tables = about::rules().iter();
    let all = tables.flat_map(|(protocol, rows)| rows.iter().map(move |row| (protocol, row)));
    all.filter(|(_, row)| row.is_searched)
}

/// Describes a violation of a protocol's invariant in plain words.
pub fn describe_violation(protocol: &str, invariant: &str) -> Option<&'static str> {
    let own = about::own_violations().of(protocol).unwrap_or_default();
    let mut rows = own.iter().chain(about::violations().rows_for(protocol));
    rows.find(|(name, _)| *name == invariant).map(|(_, description)| *description)
}

/// A safety rule that is off.
#[derive(Clone)]
pub struct Case {
    /// The protocol, or the service.
    pub protocol: &'static dyn AnyProtocol,
    /// The rule.
    pub rule: &'static Rule,
    /// The rule in a few words.
    pub title: &'static str,
    /// The failure that the rule prevents.
    pub failure: Failure,
    /// The options that every run has.
    pub set: Vec<(String, String)>,
    /// The cluster for manually scheduled runs.
    pub cluster: ByHand,
}

impl PartialEq for Case {
    fn eq(&self, other: &Case) -> bool {
        (self.rule, self.protocol.profile().name) == (other.rule, other.protocol.profile().name)
    }
}

impl Case {
    /// The cases of a protocol, the most instructive first.
    pub fn all(protocol: &'static dyn AnyProtocol) -> Vec<Case> {
        let rules = own_rules(protocol);
        let case = |row: RuleRow| {
            let rule = *rules.iter().find(|rule| rule.id == row.rule)?;
            let Switch::Safety { breaks, .. } = rule.switch else { return None };
            let failure = if row.loses_a_write {
                Failure::LostWrite
            } else {
                Failure::named(protocol, breaks)
            };
            let set =
                row.options.iter().map(|&(name, value)| (name.into(), value.into())).collect();
            let cluster = ByHand { size: row.nodes, has_operator: row.has_operator };
            Some(Case { protocol, rule, title: row.title, failure, set, cluster })
        };

        // A search opens scenarios by the protocol's name, so only the catalog's protocols get a
        // default setup for a rule without a row.
        let is_in_catalog = catalog::entries().any(|entry| entry.name == protocol.profile().name);
        let unlisted = rules.iter().filter(|it| is_in_catalog && about::rule(it.id).is_none());
        let defaults = unlisted.map(|rule| safety_rule(rule.id, rule.id, 0));
        listed_rules().map(|(_, row)| *row).chain(defaults).filter_map(case).collect()
    }

    /// The case of a rule, which may be given by any of its names.
    pub fn named(protocol: &'static dyn AnyProtocol, rule: &str) -> Option<Case> {
        Case::all(protocol).into_iter().find(|case| case.rule.is_named(rule))
    }

    /// Describes the failure in plain words.
    pub fn description(&self) -> &'static str {
        match self.failure {
            Failure::LostWrite => "An acknowledged write is lost",
            failure => describe_violation(self.protocol.profile().name, failure.theorem())
                .unwrap_or(invariant::title(failure.theorem())),
        }
    }

    /// The URL fragment of its page.
    pub fn address(&self) -> String {
        format!("#/find/{}?rule={}", self.protocol.profile().name, self.rule.id)
    }

    /// A stored counterexample, for a failure that takes too long to find.
    pub fn stored(&self) -> Option<&'static str> {
        stored::counterexample(self.protocol.profile().name, self.rule.id)
    }
}
