//! Given states that are valid, but were probably meant as other states.

use super::{Linter, misleading, warning};
use crate::scenario::command::texts;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::parse;
use crate::scenario::phrase::GivenValue;
use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use crate::session::Session;
use crate::session::opening::given::election_variables;
use quorarium_engine::protocol::domain::{Domain, Numbering};
use quorarium_engine::wording::and_list;

/// The warning about followers whose term was not stated, and is older than that of the given leader.
pub(super) fn lagging_followers(text: &str, session: &Session) -> Option<Diagnostic> {
    let stated = &session.history().setup().given.as_ref()?.stated;
    let world = session.history().branches()[0].first_world();
    let (cluster, (variable, _)) = (world.cluster(), election_variables(world)?);

    let leader = world.leader()?;
    let term = world.variable(leader, variable)?;
    let lags = |node: &_| {
        !stated.has(*node, variable) && world.variable(*node, variable).is_some_and(|it| it != term)
    };
    let followers: Vec<_> =
        cluster.founders().iter().filter(lags).map(|it| cluster.name(it)).collect();
    followers.first()?;

    let scenario = parse(text).ok()?;
    let is_leaders = |it: &Statement| matches!(it, Statement::Given { node, .. } if node.text == cluster.name(leader));
    let (line, _) = scenario.statements().find(|(_, it)| is_leaders(it))?;
    let message = format!(
        "{} leads term {term}, but an older term is assumed for {}, which changes the next election. To put every server in term {term}, add `given all {variable}={term}`, or else state each {variable}",
        cluster.name(leader),
        and_list(followers)
    );
    Some(warning(message).on_line(line))
}

impl Linter<'_> {
    /// The error about the values of a `given` line.
    pub(super) fn given(&self, values: &[(Word, GivenValue)]) -> Option<Diagnostic> {
        values.iter().find_map(|(name, value)| {
            let GivenValue::List(entries) = value else { return None };
            let Domain::Entries(numbering) = self.facts.domain(&name.text)? else { return None };
            let entries = texts(entries);
            let of_terms = || self.joined_terms(&entries).or_else(|| indexed_terms(&entries));
            let of_terms = (numbering == Numbering::Term).then(of_terms).flatten();
            of_terms.or_else(|| joined_commands(&entries)).map(misleading)
        })
    }

    /// Recognizes `[112]` as `[1 1 2]`, unless the scenario states such a high term elsewhere.
    fn joined_terms(&self, entries: &[&str]) -> Option<String> {
        let is_high = |entry: &&&str| {
            entry.parse::<u64>().is_ok_and(|term| term > self.inputs.given_term.max(9))
        };
        let joined = entries.iter().find(is_high)?;
        let digits: Vec<char> = entries.concat().chars().collect();
        let are_terms =
            digits.iter().all(|digit| ('1'..='9').contains(digit)) && digits.is_sorted();
        are_terms.then(|| {
            let terms: Vec<String> = digits.iter().map(char::to_string).collect();
            format!(
                "{joined} is read as one entry from term {joined}. For one entry for each digit, write log=[{}]. If you mean that term, also state currentTerm",
                terms.join(" ")
            )
        })
    }
}

/// Recognizes `[1:1 2:1 3:2]` as pairs of an index and a term.
fn indexed_terms(entries: &[&str]) -> Option<String> {
    let term = |(index, entry): (u64, &&str)| {
        let (first, second) = entry.split_once(':')?;
        second.parse::<u64>().ok().filter(|term| *term > 0 && first.parse::<u64>() == Ok(index))
    };
    let terms: Vec<u64> = (1..).zip(entries).map(term).collect::<Option<_>>()?;
    let differ = (1..).zip(&terms).any(|(index, term)| index != *term);
    (entries.len() > 1 && differ && terms.is_sorted()).then(|| {
        let terms: Vec<String> = terms.iter().map(u64::to_string).collect();
        format!(
            "an entry is TERM:COMMAND, so these entries have the terms 1 to {}. If you mean INDEX:TERM, write only the terms: log=[{}]",
            terms.len(),
            terms.join(" ")
        )
    })
}

/// Recognizes `1:x=1;2:y=2` as two entries.
fn joined_commands(entries: &[&str]) -> Option<String> {
    let entry = entries.iter().find(|entry| entry.matches('=').count() > 1)?;
    Some(format!(
        "{entry} is read as one entry whose value contains an =. Separate entries with spaces"
    ))
}
