//! The result of checking a trace, as text and as JSON.

use super::deaths::Death;
use super::observations::{OVERDUE_US, Observation};
use super::rules::Rule;
use super::telling::{plain, seconds, unquoted};
use super::{
    At, Claim, Findings, Trace, applies, commits, elections, logs, observations, retention,
};
use crate::PUBLIC_URL;
use quorarium_engine::wording::plural;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// How many events are listed on each side of a line.
const AROUND: usize = 15;

const MUCH_LATER_US: u64 = 2 * OVERDUE_US;

/// The most unknown names that the text lists.
const NAMES_MAX: usize = 30;

pub struct Report<'t> {
    pub(super) trace: &'t Trace,
    /// In the order in which they happened.
    pub(super) findings: Findings,
    pub(super) observations: Vec<Observation>,
    pub(super) skipped: BTreeMap<Rule, String>,
}

impl Trace {
    pub fn check(&self) -> Report<'_> {
        let mut findings = Findings::new();
        elections::check_servers(self, &mut findings);
        elections::check_leaders(self, &mut findings);
        logs::check(self, &mut findings);
        retention::check(self, &mut findings);
        applies::check(self, &mut findings);
        let mut leaderships = commits::check(self, &mut findings);

        let skipped = self.skipped_rules();
        findings.retain(|(rule, _)| !skipped.contains_key(rule));
        findings.sort_by_key(|(rule, claim)| (claim.at(), *rule));
        if skipped.contains_key(&Rule::CommitMajority) {
            leaderships.clear();
        }

        // A test that goes on for long after a broken rule may fail for another reason.
        let is_early =
            |claim: &Claim| self.end_us.saturating_sub(self.events[claim.at()].us) >= MUCH_LATER_US;
        let is_unexplained = findings.first().is_none_or(|(_, claim)| is_early(claim))
            && self.passed != Some(true)
            && self.calls.iter().any(|call| call.term.is_some());
        let observations = observations::all(self, &leaderships, is_unexplained);
        Report { trace: self, findings, observations, skipped }
    }

    /// The events before and after a line, as text.
    pub fn around(&self, line: u64) -> Result<String, String> {
        let middle = self.events.partition_point(|it| it.line < line);
        if middle == self.events.len() {
            return Err(format!(
                "there is no event on line {line}: the last is on line {}",
                self.events.last().map_or(1, |it| it.line)
            ));
        }
        Ok(self.listing(middle.saturating_sub(AROUND)..self.events.len().min(middle + AROUND + 1)))
    }

    fn listing(&self, events: impl IntoIterator<Item = At>) -> String {
        let mut text = String::new();
        for at in events {
            let (line, ms) = (self.events[at].line, self.events[at].us / 1_000);
            text += &format!(
                "  line {line:<7} {:>3}.{:03} s  {}\n",
                ms / 1_000,
                ms % 1_000,
                self.sentence(at)
            );
            let fields = Vec::from_iter(
                self.fields(at)
                    .iter()
                    .map(|(name, it)| format!("{}={}", plain(name, 60), plain(&unquoted(it), 60))),
            );
            if !fields.is_empty() {
                text += &format!("{:28}{}\n", "", fields.join(" "));
            }
        }
        text
    }
}

impl Report<'_> {
    /// True if a rule is broken, or if Go has found a data race.
    pub fn has_finding(&self) -> bool {
        !self.findings.is_empty() || !self.trace.races.is_empty()
    }

    /// True if the trace says that its test has failed.
    pub fn has_failed(&self) -> bool {
        self.trace.passed == Some(false)
    }

    /// True if there is a finding or an observation.
    pub fn has_news(&self) -> bool {
        self.has_finding() || !self.observations.is_empty()
    }

    /// True if the test has passed, and its trace was checked without a finding.
    pub fn is_clean(&self) -> bool {
        self.trace.passed == Some(true) && self.is_checked() && !self.has_news()
    }

    /// False if too little was understood to check anything.
    pub fn is_checked(&self) -> bool {
        self.has_finding()
            || [Rule::OldTerm, Rule::OneVote, Rule::OneLeader]
                .iter()
                .any(|it| !self.skipped.contains_key(it))
    }

    /// For each rule, the first of its later findings and their number.
    fn later(&self) -> Vec<(Rule, &Claim, usize)> {
        let mut all: Vec<(Rule, &Claim, usize)> = Vec::new();
        for (rule, claim) in self.findings.iter().skip(1) {
            match all.iter_mut().find(|it| it.0 == *rule) {
                Some((.., count)) => *count += 1,
                None => all.push((*rule, claim, 1)),
            }
        }
        all
    }

    fn place(&self, claim: &Claim) -> String {
        let event = &self.trace.events[claim.at()];
        format!("{}, line {}", seconds(event.us), event.line)
    }

    /// The cause that the messages point to. It must be the only one that fits, and fit every finding of its rule.
    pub(super) fn pointer(&self) -> Option<&'static str> {
        let (rule, claim) = self.findings.first()?;
        let [cause] = claim.causes[..] else { return None };
        let mut alike = self.findings.iter().filter(|(other, _)| other == rule);
        alike.all(|(_, claim)| claim.causes.contains(&cause)).then_some(cause)
    }

    /// What was found and observed, the most certain first.
    pub(super) fn answers(&self) -> Vec<String> {
        let finding = self.findings.first().map(|(_, claim)| claim.says.clone());
        let observations = self.observations.iter().map(|(_, claim)| claim.says.clone());
        finding.into_iter().chain(self.trace.race_sentence()).chain(observations).collect()
    }

    /// What the rules say about a trace that breaks none of them.
    pub(super) fn verdict(&self) -> &str {
        let trace = self.trace;
        if !trace.calls.is_empty() {
            return match (self.is_checked(), self.skipped.is_empty()) {
                (false, _) => {
                    "The trace could not be checked, because too few of its messages were understood."
                }
                (true, true) => "No rule is broken.",
                (true, false) => "No rule is broken, but some could not be checked.",
            };
        }

        if trace.passed == Some(true) {
            "No message was recorded."
        } else if trace.end_us >= MUCH_LATER_US && !trace.first_death().is_some_and(Death::is_fault)
        {
            "No server sent a message before the test ended, so check that the election timer runs, and that no method returns without unlocking."
        } else {
            "No server sent a message before the test ended."
        }
    }

    pub fn text(&self) -> String {
        let trace = self.trace;
        let test = if trace.test.is_empty() { "The test" } else { &trace.test };
        let result = match trace.passed {
            Some(true) => "passed",
            Some(false) => "failed",
            None => "has no recorded result",
        };
        let mut text = format!(
            "{test} {result} ({}, {}, {}).\n",
            plural(trace.servers, "server"),
            plural(trace.calls.len(), "call"),
            seconds(trace.end_us),
        );
        for (number, answer) in self.answers().iter().enumerate() {
            text += &match number {
                0 if !self.findings.is_empty() => format!("{answer}\n"),
                0 => format!("{}\n", answer.replace(". ", ".\n")),
                _ => format!("\nAlso observed:\n  {}\n", answer.replace(". ", ".\n  ")),
            };
        }

        if let Some((rule, claim)) = self.findings.first() {
            let about = rule.about();
            text += &format!(
                "\nBroken rule at {}: {} (Raft paper, {})\n",
                self.place(claim),
                about.title,
                about.section
            );
            text += &trace.listing(trace.shown_events(claim));
            let title = match self.pointer() {
                Some(_) => "Usual causes, of which the messages point to the first",
                None => "Usual causes",
            };
            text += &section(title, rule.causes(claim).into_iter().map(String::from));
            let site = PUBLIC_URL.unwrap_or("run `quorarium serve`, and open ");
            text += &format!("\nLesson: {site}#/learn/{}\n", about.lesson);
        }

        let later = |(rule, claim, count): (Rule, &Claim, usize)| {
            format!("{}: {}, from {}", rule.about().title, plural(count, "time"), self.place(claim))
        };
        text += &section(
            "Later findings, which may follow from the first",
            self.later().into_iter().map(later),
        );

        for (_, claim) in self.observations.iter().filter(|(_, claim)| !claim.evidence.is_empty()) {
            text += &format!("\nObserved at {}:\n", self.place(claim));
            text += &trace.listing(trace.shown_events(claim));
        }

        if self.findings.is_empty() {
            text += &format!("{}{}\n", if self.has_news() { "\n" } else { "" }, self.verdict());
        }
        text.extend(trace.notes.iter().map(|note| format!("{note}\n")));
        if !trace.calls.is_empty() {
            text += &self.gaps();
        }
        text
    }

    /// The rules that were skipped, and how to supply what they lack.
    pub fn gaps(&self) -> String {
        let trace = self.trace;
        let mut titles = BTreeMap::<&str, Vec<&str>>::new();
        for (rule, why) in &self.skipped {
            titles.entry(why).or_default().push(rule.about().title);
        }
        let reason =
            |(why, titles): (&str, Vec<&str>)| format!("Because {why}: {}", titles.join("; "));
        let mut text = section("Skipped", titles.into_iter().map(reason));

        if !trace.dialect.unknown.is_empty() && !self.skipped.is_empty() {
            let names =
                Vec::from_iter(trace.dialect.unknown.iter().take(NAMES_MAX).map(String::as_str));
            text += &format!(
                "Not understood: {}. To name one, add --field YOURS=MEANING, with a name from Figure 2 or `ignore` as the meaning.\n",
                names.join(", ")
            );
        }
        text
    }

    pub fn json(&self) -> Value {
        let trace = self.trace;
        let event = |at: At| json!({ "line": trace.events[at].line, "us": trace.events[at].us, "server": trace.events[at].server, "says": trace.sentence(at), "fields": trace.fields(at) });
        let with_claim = |mut object: Value, claim: &Claim| {
            let own = &trace.events[claim.at()];
            object["says"] = json!(claim.says);
            object["line"] = json!(own.line);
            object["us"] = json!(own.us);
            object["server"] = json!(own.server);
            object["evidence"] = trace.shown_events(claim).into_iter().map(event).collect();
            object
        };

        let finding = self.findings.first().map(|(rule, claim)| {
            let mut about = json!(rule.about());
            about["causes"] = json!(rule.causes(claim));
            with_claim(about, claim)
        });
        let later = self.later().into_iter().map(|(rule, claim, count)| {
            with_claim(json!({ "rule": rule.about().rule, "count": count }), claim)
        });
        let observations =
            self.observations.iter().map(|(id, claim)| with_claim(json!({ "kind": id }), claim));
        let skipped = self
            .skipped
            .iter()
            .map(|(rule, why)| json!({ "rule": rule.about().rule, "reason": why }));
        json!({
            "test": trace.test,
            "passed": trace.passed,
            "servers": trace.servers,
            "calls": trace.calls.len(),
            "checked": self.is_checked(),
            "finding": finding.or_else(|| trace.race_finding()),
            "later": Value::from_iter(later),
            "observations": Value::from_iter(observations),
            "races": trace.races,
            "skipped": Value::from_iter(skipped),
            "unknown": trace.dialect.unknown,
            "notes": trace.notes,
        })
    }
}

/// A list under its title, or nothing if the list is empty.
fn section(title: &str, items: impl Iterator<Item = String>) -> String {
    let list = String::from_iter(items.map(|it| format!("  - {it}\n")));
    if list.is_empty() { list } else { format!("\n{title}:\n{list}") }
}
