//! Checks the words of a condition before it is evaluated. A comparison with a word that a variable can never hold always has
//! the same result, so a misspelled `never` would pass without checking anything.

use super::condition::{Condition, Expr, Literal, Operator, Path, PathSegment};
use super::diagnostic::Diagnostic;
use super::evaluate::{Facts, Quantifier};
use super::parse::{first_word, parse_line};
use super::section;
use super::statement::{KUBECTL, LEADER, Scenario, Statement};
use super::word::{did_you_mean, unknown};
use quorarium_engine::protocol::cluster::numbered_name;
use quorarium_engine::protocol::domain::{Domain, Numbering};
use quorarium_engine::protocol::value::Value;

/// Two roles, each under its usual name and under ZooKeeper's. Conditions accept both names on every protocol with that role.
pub(crate) const ROLE_ALIASES: [(&str, &str); 2] =
    [("leader", "leading"), ("follower", "following")];

/// The variable that holds the reply to a client's last request.
pub(crate) const HEARD: &str = "heard";

/// The global that holds the first node to be elected from where a question is asked.
pub(crate) const NEXT_LEADER: &str = "nextLeader";

/// The variable that holds the time until each of a node's timers fires.
pub(crate) const TIMER: &str = "timer";

/// Words that mean `none` in other languages.
pub(crate) const NULLS: [&str; 7] = ["None", "NONE", "null", "Null", "NULL", "nil", "undefined"];

/// The words that a text introduces beyond those of its cluster.
#[derive(Default)]
pub(crate) struct Introduced {
    /// The nodes that it adds.
    pub nodes: Vec<String>,
    /// Those of [`NULLS`] that it uses as data.
    nulls: Vec<&'static str>,
}

impl Introduced {
    /// Finds them in a scenario or a lesson. In a lesson, statements also appear inside TOML strings.
    pub fn by(text: &str) -> Introduced {
        let mut found = Introduced::default();
        for line in text.lines().chain(text.split(['"', '\'']).flat_map(|it| it.split("\\n"))) {
            let (verb, rest) = first_word(line);
            let (verb, line) = match (&*verb, first_word(rest).1) {
                ("in", inner) => (first_word(inner).0, inner),
                _ => (verb, line),
            };
            match &*verb {
                "add" | "reconfigure" => {
                    for mut statement in parse_line(line).unwrap_or_default() {
                        found
                            .nodes
                            .extend(statement.nodes_mut().into_iter().map(|it| it.text.clone()));
                    }
                }
                "request" | "propose" | "given" | "tell" | "recipe" | KUBECTL => {
                    found.nulls.extend(NULLS.iter().filter(|null| line.contains(**null)));
                }
                _ => {}
            }
        }
        found
    }
}

/// What the words of conditions are checked against.
pub(crate) struct Vocabulary<'a> {
    facts: &'a dyn Facts,
    /// `None` if the statements arrive one at a time, so that any node may still be added.
    introduced: Option<&'a Introduced>,
    names: Vec<String>,
}

/// The errors in the conditions of a whole scenario, before any of it has run.
pub(crate) fn check_scenario(scenario: &Scenario, facts: &dyn Facts) -> Vec<Diagnostic> {
    let introduced = Introduced::by(section::split(&scenario.to_string()).0);
    let vocabulary = Vocabulary::new(facts, Some(&introduced));
    let errors = scenario.statements().filter_map(|(line, statement)| {
        vocabulary.check_statement(statement).err().map(|error| error.on_line(line))
    });
    errors.collect()
}

impl<'a> Vocabulary<'a> {
    pub fn new(facts: &'a dyn Facts, introduced: Option<&'a Introduced>) -> Vocabulary<'a> {
        let mut names = facts.names();
        for name in introduced.iter().flat_map(|it| &it.nodes) {
            if !names.contains(name) {
                names.push(name.clone());
            }
        }
        Vocabulary { facts, introduced, names }
    }

    /// Checks a statement's condition, if it has one.
    pub fn check_statement(&self, statement: &Statement) -> Result<(), Diagnostic> {
        match statement {
            Statement::Check(_, condition) | Statement::RunUntil { condition, .. } => {
                self.check(condition)
            }
            _ => Ok(()),
        }
    }

    pub fn check(&self, condition: &Condition) -> Result<(), Diagnostic> {
        self.condition(&condition.as_meant(self.facts), false)
    }

    fn condition(&self, condition: &Condition, in_count: bool) -> Result<(), Diagnostic> {
        let check_term = |term: &Expr| match term {
            Expr::Count(condition) => self.condition(condition, true),
            _ => self.term(term, in_count).map_err(Diagnostic::invalid),
        };
        match condition {
            Condition::And(parts) | Condition::Or(parts) => {
                parts.iter().try_for_each(|part| self.condition(part, in_count))
            }
            Condition::Not(part) => self.condition(part, in_count),
            Condition::Cited(rule) => {
                self.facts.cited(&rule.text).map(drop).map_err(Diagnostic::invalid)
            }
            Condition::Truth(term) => check_term(term),
            Condition::Compare { left, operator, right } => {
                check_term(left)?;
                if self.literals(right, left, in_count).is_empty() {
                    check_term(right)?;
                }
                for (variable, value) in [(left, right), (right, left)] {
                    let Expr::Path(path) = variable else { continue };
                    for word in self.literals(value, variable, in_count) {
                        self.value(path, *operator, word)?;
                    }
                }
                Ok(())
            }
        }
    }

    /// The words that one side of a comparison consists of. Empty if that side is a variable.
    fn literals(&self, side: &Expr, other: &Expr, in_count: bool) -> Vec<Literal> {
        match side {
            Expr::Literal(literal) => vec![literal.clone()],
            Expr::List(items) => items.clone(),
            Expr::Path(path) => {
                let is_always_word = matches!(other, Expr::Path(other) if has_own_words(other));
                let word = path
                    .bare_name()
                    .filter(|name| is_always_word || !self.has_value(name, in_count));
                word.map(|text| Literal { text: text.to_string(), quoted: false })
                    .into_iter()
                    .collect()
            }
            Expr::Count(_) | Expr::Holds(_) => Vec::new(),
        }
    }

    /// True if a name has a value without a node before it.
    fn has_value(&self, name: &str, in_count: bool) -> bool {
        let is_variable = in_count && self.facts.variable_names().iter().any(|it| it == name);
        name == LEADER || is_variable || self.facts.global(name).is_some()
    }

    /// Checks that everything that a term names exists. The caller checks the condition inside a `count`.
    fn term(&self, term: &Expr, in_count: bool) -> Result<(), String> {
        let path = match term {
            Expr::Holds(property) => return self.facts.holds(property).map(drop),
            Expr::Count(_) | Expr::Literal(_) | Expr::List(_) => return Ok(()),
            Expr::Path(path) => path,
        };
        let (head, second) = (&*path.head.name, path.tail.first().map(|it| &*it.name));
        if let Some(field) = second.and_then(|name| self.facts.field(head, name)) {
            return if second.is_some_and(|name| self.is_node(name)) {
                Ok(())
            } else {
                field.map(drop)
            };
        }
        if let ("sent" | "delivered", Some(Value::Map(kinds))) = (head, self.facts.global(head)) {
            let kind =
                path.head.index.as_deref().or(second).filter(|kind| !kinds.contains_key(*kind));
            let known: Vec<&String> = kinds.keys().collect();
            return kind.map_or(Ok(()), |kind| Err(unknown("message", kind, &known)));
        }
        let is_owner = head == LEADER || Quantifier::of(head).is_some();
        match second {
            _ if !is_owner && self.has_value(head, in_count) => {}
            Some(variable) if is_owner || self.is_node(head) => {
                unknown_variable(self.facts, variable).map_or(Ok(()), Err)?;
            }
            None if head == LEADER || self.names.iter().any(|name| name == head) => {}
            _ if in_count && self.facts.allows_unlisted(head) => {}
            _ => return Err(unknown_path(self.facts, path)),
        }
        self.timer(path)?;
        let last = path.tail.last().unwrap_or(&path.head);
        match (&last.index, self.domain(path)) {
            (Some(key), Some(Domain::ByNode)) if !self.is_node(key) => {
                Err(unknown("node", key, &self.names))
            }
            _ => Ok(()),
        }
    }

    /// Checks the timer that a path names, if any. A misspelled timer would always seem to be stopped.
    fn timer(&self, path: &Path) -> Result<(), String> {
        let mut segments = [&path.head].into_iter().chain(&path.tail);
        let Some(variable) = segments.by_ref().take(2).find(|it| it.name == TIMER) else {
            return Ok(());
        };
        let name = variable.index.as_ref().or_else(|| Some(&segments.next()?.name));
        match (name, self.facts.variable(0, TIMER)) {
            (Some(name), Some(Value::Map(timers))) if !timers.contains_key(name) => {
                Err(unknown("timer", name, &timers.keys().collect::<Vec<_>>()))
            }
            _ => Ok(()),
        }
    }

    /// The values of the variable that a path ends in. In `A.state.role`, the last name is a user's key and has no domain.
    fn domain(&self, path: &Path) -> Option<Domain<Vec<&'static str>>> {
        let segments: Vec<&PathSegment> = [&path.head].into_iter().chain(&path.tail).collect();
        let is_map = |name: &String| {
            let variables = [self.facts.variable_names(), self.facts.global_names()].concat();
            name == "state" || (name != LEADER && variables.contains(name))
        };
        match segments[..] {
            [.., log, last] if last.name == "terms" => match self.facts.domain(&log.name)? {
                Domain::Entries(numbering) => Some(Domain::Number(numbering)),
                _ => None,
            },
            [.., owner, _] if owner.index.is_some() || is_map(&owner.name) => None,
            _ => self.facts.domain(&segments.last()?.name),
        }
    }

    /// True if a node has this name, or may get it later.
    fn is_node(&self, word: &str) -> bool {
        let is_slip = NULLS.contains(&word)
            || numbered_name(word).is_some()
            || self.names.iter().any(|name| name.eq_ignore_ascii_case(word));
        self.names.iter().any(|name| name == word) || (self.introduced.is_none() && !is_slip)
    }

    /// Checks that a variable can hold a word.
    fn value(
        &self,
        variable: &Path,
        operator: Operator,
        literal: Literal,
    ) -> Result<(), Diagnostic> {
        let Value::Word(word) = literal.value() else { return Ok(()) };
        let is_null = NULLS.contains(&&*word);
        // Within a single word, `contains` looks for a substring.
        let matches = |known: &str| {
            known == word || (operator == Operator::Contains && known.contains(&word))
        };
        let nodes = || self.names.iter().map(String::as_str).collect();
        let known: Vec<&str> = match self.domain(variable) {
            Some(Domain::Number(_) | Domain::Entry(_) | Domain::Entries(_)) if !is_null => {
                return self.numbered(variable, operator, &word);
            }
            Some(Domain::Number(_) | Domain::Entry(_) | Domain::Entries(_)) => Vec::new(),
            Some(Domain::Word(words)) if !words.iter().any(|it| matches(it)) => words,
            Some(Domain::Words(words)) if !words.contains(&&*word) => words,
            Some(Domain::Node)
                if !self.is_node(&word) && !self.names.iter().any(|it| matches(it)) =>
            {
                nodes()
            }
            Some(Domain::Nodes) if !self.is_node(&word) => nodes(),
            Some(Domain::Clients) if !is_client(&word) => vec!["c1", "c2", "c3", "c4", "c5"],
            None if is_null
                && !literal.quoted
                && self.introduced.is_some_and(|it| !it.nulls.contains(&&*word)) =>
            {
                Vec::new()
            }
            _ => return Ok(()),
        };
        let advice = match did_you_mean(&word, known.iter().chain(&["none"])) {
            _ if is_null => ", did you mean \"none\"?".to_string(),
            meant if !meant.is_empty() => meant,
            _ if known.is_empty() => ", because it is always none in this protocol".to_string(),
            _ => format!(": its values are {}", known.join(", ")),
        };
        Err(impossible_word(variable, &word, &advice))
    }

    /// Checks that a word has the form of a variable's ballots, zxids or log entries.
    fn numbered(&self, variable: &Path, operator: Operator, word: &str) -> Result<(), Diagnostic> {
        let last = variable.tail.last().unwrap_or(&variable.head);
        let is_list = last.index.is_none()
            && (last.name == "terms" || matches!(self.domain(variable), Some(Domain::Entries(_))));
        // Within a single word, `contains` looks for a substring. `<` and `>` report a malformed number themselves.
        let is_exact = matches!(operator, Operator::Equal | Operator::NotEqual)
            || (is_list && operator == Operator::Contains);
        let (numbering, number, command) = match self.domain(variable) {
            _ if !is_exact || word == "-" => return Ok(()),
            Some(Domain::Number(numbering)) => (numbering, word, ""),
            // An entry may be given by its number alone.
            Some(Domain::Entry(numbering) | Domain::Entries(numbering)) => {
                (numbering, word.split_once(':').map_or(word, |(number, _)| number), ":COMMAND")
            }
            _ => return Ok(()),
        };
        if numbering.matches(number, |node| self.is_node(node)) {
            return Ok(());
        }
        let form = numbering.form();
        Err(match number.split_once('.').filter(|_| numbering == Numbering::Ballot) {
            Some((_, node)) if !self.is_node(node) => {
                Diagnostic::invalid(unknown("node", node, &self.names))
            }
            _ => impossible_word(variable, word, &format!(": write it as {form}{command}")),
        })
    }
}

fn impossible_word(variable: &Path, word: &str, advice: &str) -> Diagnostic {
    Diagnostic::invalid(format!("{variable} can never hold \"{word}\"{advice}"))
}

fn is_client(word: &str) -> bool {
    word == KUBECTL || word.strip_prefix('c').is_some_and(|number| number.parse::<u16>().is_ok())
}

/// True for a variable whose values are also the names of globals: `leader`, `waiting`, `lost`, `committed`.
pub(crate) fn has_own_words(path: &Path) -> bool {
    matches!(&*path.tail.last().unwrap_or(&path.head).name, "role" | "lock" | "status")
}

/// True if a role is compared with another name for the role that it actually has.
pub(super) fn is_role_alias(variable: &Expr, actual: &Value, typed: &Value) -> bool {
    let (Expr::Path(path), Value::Word(actual), Value::Word(typed)) = (variable, actual, typed)
    else {
        return false;
    };
    has_own_words(path)
        && ROLE_ALIASES.iter().any(|names| *names == (typed, actual) || *names == (actual, typed))
}

/// The error about a variable that no node has.
pub(super) fn unknown_variable(facts: &dyn Facts, name: &str) -> Option<String> {
    let names = facts.variable_names();
    let is_known = names.iter().any(|known| known == name) || facts.allows_unlisted(name);
    (!is_known).then(|| format!("unknown variable \"{name}\"{}", meant_variable(name, &names)))
}

/// The end of a message about an unknown variable. People often write only a part of a name, as `term` for `currentTerm`.
pub(crate) fn meant_variable(name: &str, known: &[String]) -> String {
    let part = name.to_ascii_lowercase();
    let has_part = |it: &&String| part.len() > 2 && it.to_ascii_lowercase().contains(&part);
    let longer = known.iter().filter(has_part).min_by_key(|it| !it.starts_with("current"));
    match (did_you_mean(name, known), longer) {
        (meant, Some(longer)) if meant.is_empty() => format!(", did you mean \"{longer}\"?"),
        (meant, _) => meant,
    }
}

/// The error about a path whose first name means nothing.
pub(super) fn unknown_path(facts: &dyn Facts, path: &Path) -> String {
    let head = &path.head.name;
    if !path.tail.is_empty() && path.head.index.is_none() {
        let others = ["any", "all", "majority", "leader", "sent", "delivered"].map(String::from);
        let meant = did_you_mean(head, facts.names().iter().chain(&others));
        return format!("unknown node \"{head}\"{meant}");
    }
    let variables = facts.variable_names();
    if variables.contains(head) {
        return format!("\"{head}\" is a per-node variable: write NODE.{head} or any.{head}");
    }
    let known = [facts.global_names(), vec![LEADER.to_string()], variables].concat();
    format!("unknown variable \"{head}\"{}", meant_variable(head, &known))
}
