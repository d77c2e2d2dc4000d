//! The meaning of a condition: against the facts about a cluster it is true, false or senseless.

use super::condition::{Condition, Expr, Literal, Operator, Path, PathSegment};
use super::notation::{standard_comparison, with_standard_message, with_standard_node};
use super::spelling::quantity;
use super::values;
use super::vocabulary::{has_own_words, is_role_alias, unknown_path, unknown_variable};
use super::word::worded;
use crate::text::closing_quotes;
use quorarium_engine::protocol::deferred::Deferred;
use quorarium_engine::protocol::domain::Domain;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::variables::Variables;
use std::borrow::Cow;

/// The facts that a condition can ask for; nodes are counted from 0 in the order of `names`.
pub trait Facts {
    /// The nodes' names, in the order of the cluster.
    fn names(&self) -> Vec<String>;
    /// The nodes' names, borrowed if possible, because a condition may be evaluated after every event.
    fn borrowed_names(&self) -> Cow<'_, [String]> {
        self.names().into()
    }
    /// True if this node runs.
    fn is_up(&self, node: usize) -> bool;
    /// The node that is up and leads; in the highest term if there are several.
    fn leader(&self) -> Option<usize>;
    /// A node's variable: none if such a node has no such variable, and `Value::None` for what a crash took.
    fn variable(&self, node: usize, name: &str) -> Option<Value>;
    /// Every variable that some node has, for messages about those that none has.
    fn variable_names(&self) -> Vec<String>;
    /// True if a condition may read a variable of this name, although [`Facts::variable_names`] does not list it.
    fn allows_unlisted(&self, _name: &str) -> bool {
        false
    }
    /// The index of the first element of this list; more than 1 once a log has been compacted.
    fn first_index(&self, _node: usize, _name: &str) -> u64 {
        1
    }
    /// A value that belongs to no node, except `leader`. `sent` and `delivered` are tables of every kind of message,
    /// zeros included.
    fn global(&self, name: &str) -> Option<Value>;
    /// A value of something that is no node, such as `r7.leader`; none if nothing has the first name.
    fn field(&self, _owner: &str, _name: &str) -> Option<Result<Value, String>> {
        None
    }
    /// Every global, for messages about unknown ones.
    fn global_names(&self) -> Vec<String>;
    /// True if this property of the history has held so far; an error if there is no such property.
    fn holds(&self, property: &str) -> Result<bool, String>;
    /// True if the last move used the rule; an error if there is no such rule.
    fn cited(&self, rule: &str) -> Result<bool, String>;
    /// The possible values of a variable or a global, if they are fixed words or node names.
    fn domain(&self, _name: &str) -> Option<Domain<Vec<&'static str>>> {
        None
    }
    /// What a role such as `coordinator` stands for: the name of a node, or `leader`.
    fn node_meant(&self, _word: &str) -> Option<String> {
        None
    }
    /// The kind of message that a word such as `PRE-PREPARE` is another name for.
    fn message_meant(&self, _word: &str) -> Option<&'static str> {
        None
    }
    /// The variables that have a meaning outside the protocol.
    fn variables(&self) -> &Variables {
        &Variables::NONE
    }
    /// A node's variable, or without a node a global, reduced to the part that is wanted, with the index of its first element.
    /// This takes constant time however long the run is. Returns `None` if the whole value has to be read.
    fn excerpt(&self, _node: Option<usize>, _name: &str, _wanted: Wanted) -> Option<(Value, u64)> {
        None
    }
}

/// The part of a long list or map that decides a condition.
#[derive(Clone, Copy)]
pub enum Wanted<'a> {
    /// No element, and for a list only its length.
    Length,
    /// The element with this index or key.
    Element(&'a str),
    /// Any one element that passes a test. The text identifies the test, so that earlier results can be reused.
    Match(&'a str, &'a dyn Fn(Value) -> bool),
}

/// True if a node has a variable.
pub(crate) fn has_variable(facts: &dyn Facts, node: usize, name: &str) -> bool {
    facts.excerpt(Some(node), name, Wanted::Length).is_some()
        || facts.variable(node, name).is_some()
}

impl Condition {
    /// True if the condition holds. Every part is evaluated, so that a mistake in one is found whatever the others are.
    pub fn holds(&self, facts: &dyn Facts) -> Result<bool, String> {
        (EVALUATION.expect().holds)(self, facts)
    }

    /// The actual values in it, such as `leader is A; B.votedFor is none`, for the message of a failed expectation.
    pub fn explain(&self, facts: &dyn Facts) -> String {
        (EVALUATION.expect().explain)(self, facts)
    }
}

#[derive(Clone, Copy)]
struct Evaluation {
    holds: fn(&Condition, &dyn Facts) -> Result<bool, String>,
    explain: fn(&Condition, &dyn Facts) -> String,
}

const EVALUATE: Evaluation = Evaluation {
    holds: |condition, facts| Evaluator::new(facts).holds(condition),
    explain: |condition, facts| {
        let mut values = Vec::new();
        Evaluator::new(facts).explain(&condition.as_meant(facts), &mut values);
        values.join("; ")
    },
};

/// A new lab has no conditions, so it does not download the code that evaluates them.
static EVALUATION: Deferred<Evaluation> = Deferred::new(EVALUATE);

pub(crate) fn provide_deferred() {
    EVALUATION.provide(EVALUATE);
}

impl Expr {
    /// Its present value; an error if it has none, or several.
    pub fn value(&self, facts: &dyn Facts) -> Result<Value, String> {
        match Evaluator::new(facts).read(self, None)? {
            ExprValue::One(value) => Ok(value),
            ExprValue::Typed(literal) => Ok(literal.value()),
            ExprValue::Several(quantifier, _) => Err(format!(
                "{self} has one value per node: replace `{}` with a node name",
                quantifier.word()
            )),
        }
    }
}

worded! {
    /// The nodes of several that must make a comparison true.
    Quantifier {
        /// Some node that is up.
        Any = "any",
        /// Every node that is up.
        All = "all",
        /// More than half of all nodes that have the variable, crashed ones included.
        Majority = "majority",
    }
}

/// One side of a comparison as it is now.
enum ExprValue {
    /// One value.
    One(Value),
    /// A value as it was typed, which is read as the kind of value that it is compared with.
    Typed(Literal),
    /// The values of all nodes that have the variable.
    Several(Quantifier, Vec<NodeValue>),
}

struct NodeValue {
    node: usize,
    value: Value,
}

type Test<'f> = &'f dyn Fn(&Value) -> bool;

struct Evaluator<'f> {
    facts: &'f dyn Facts,
    names: Cow<'f, [String]>,
    /// The node whose turn it is inside `count(…)`: bare variables are its own.
    counted: Option<usize>,
    /// While the left side of `contains` is read: a name for the search, and its test of a list with one element.
    sought: Option<(&'f str, Test<'f>)>,
}

impl<'f> Evaluator<'f> {
    fn new(facts: &'f dyn Facts) -> Self {
        Evaluator { facts, names: facts.borrowed_names(), counted: None, sought: None }
    }

    fn holds(&self, condition: &Condition) -> Result<bool, String> {
        match condition {
            Condition::And(parts) => {
                parts.iter().try_fold(true, |so_far, part| Ok(self.holds(part)? && so_far))
            }
            Condition::Or(parts) => {
                parts.iter().try_fold(false, |so_far, part| Ok(self.holds(part)? || so_far))
            }
            Condition::Not(part) => Ok(!self.holds(part)?),
            Condition::Cited(rule) => self.facts.cited(&rule.text),
            Condition::Truth(term) => {
                self.decide(&self.read(term, None)?, &mut |value| match value {
                    Value::Bool(truth) => Ok(*truth),
                    Value::None => Ok(false),
                    other => Err(format!("{term} is {}, not true or false", other.kind())),
                })
            }
            Condition::Compare { left, operator, right } => {
                if let Some(standard) = standard_comparison(condition, self.facts) {
                    return self.holds(&standard);
                }
                let with = self.read(right, Some(left));
                let numbered = self.facts.variables().numbered;
                let has_numbers =
                    values::is_numbered(left, numbered) || values::is_numbered(right, numbered);
                let compare = |from: &ExprValue, l: &Value, with: &ExprValue| {
                    self.decide(with, &mut |r| {
                        // Within a single word, `contains` looks for a substring.
                        let is_whole =
                            *operator != Operator::Contains || matches!(l, Value::List(_));
                        let entries = (has_numbers && is_whole)
                            .then(|| (values::as_stated(l, r), values::as_stated(r, l)));
                        let (l, r) = entries.as_ref().map_or((l, r), |(l, r)| (l, r));
                        let l = coerce(from, l, r);
                        let r = if is_role_alias(left, &l, r) {
                            l.clone()
                        } else {
                            coerce(with, r, &l)
                        };
                        values::compare(&self.names, &l, *operator, &r)
                            .map_err(|wrong| format!("{condition}: {wrong}"))
                    })
                };
                let from = match (operator, &with) {
                    (Operator::Contains, Ok(with @ (ExprValue::One(_) | ExprValue::Typed(_)))) => {
                        let name = match with {
                            ExprValue::One(value) => format!("{condition} {value}"),
                            _ => condition.to_string(),
                        };
                        let from = ExprValue::One(Value::None);
                        let test: Test = &|list| compare(&from, list, with) == Ok(true);
                        Evaluator {
                            sought: Some((name.as_str(), test)),
                            ..self.counting(self.counted)
                        }
                        .read(left, None)
                    }
                    _ => self.read(left, None),
                };
                let (from, with) = (from?, with?);
                self.decide(&from, &mut |l| compare(&from, l, &with))
            }
        }
    }

    /// Applies a question to a side: once, or for each node and then by the quantifier.
    fn decide(
        &self,
        reading: &ExprValue,
        ask: &mut dyn FnMut(&Value) -> Result<bool, String>,
    ) -> Result<bool, String> {
        let (quantifier, values) = match reading {
            ExprValue::One(value) => return ask(value),
            ExprValue::Typed(literal) => return ask(&literal.value()),
            ExprValue::Several(quantifier, values) => (quantifier, values),
        };
        let (mut up, mut agree) = (0, 0);
        for NodeValue { node, value } in values {
            if self.facts.is_up(*node) {
                up += 1;
                agree += usize::from(ask(value)?);
            }
        }
        Ok(match quantifier {
            Quantifier::Any => agree > 0,
            Quantifier::All => agree == up,
            Quantifier::Majority => agree * 2 > values.len(),
        })
    }

    /// The present value of an expression. The right side of a comparison is read with its left one in view.
    fn read(&self, term: &Expr, left: Option<&Expr>) -> Result<ExprValue, String> {
        match term {
            Expr::Path(path) => self.path(path, left),
            Expr::Count(condition) => {
                let counted = self.count(condition)?;
                Ok(ExprValue::One(Value::Number(i64::try_from(counted).unwrap_or(i64::MAX))))
            }
            Expr::Holds(property) => Ok(ExprValue::One(Value::Bool(self.facts.holds(property)?))),
            Expr::Literal(literal) => Ok(ExprValue::Typed(literal.clone())),
            Expr::List(items) => {
                Ok(ExprValue::One(Value::List(items.iter().map(Literal::value).collect())))
            }
        }
    }

    /// The number of nodes that are up, have every bare variable of the condition, and make it true.
    fn count(&self, condition: &Condition) -> Result<usize, String> {
        let mut own = Vec::new();
        bare_names(condition, &mut own);
        let variables = self.facts.variable_names();
        own.retain(|name| variables.iter().any(|variable| variable == name));
        let mut counted = 0;
        for node in 0..self.names.len() {
            let has_all = own.iter().all(|name| has_variable(self.facts, node, name));
            if self.facts.is_up(node) && has_all {
                counted += usize::from(self.counting(Some(node)).holds(condition)?);
            }
        }
        Ok(counted)
    }

    fn counting(&self, counted: Option<usize>) -> Evaluator<'_> {
        Evaluator { facts: self.facts, names: Cow::Borrowed(&self.names), counted, sought: None }
    }

    /// As much of a long variable as this path needs, and the index of its first element.
    fn excerpt(
        &self,
        node: Option<usize>,
        variable: &PathSegment,
        rest: &[PathSegment],
    ) -> Option<(Value, u64)> {
        let read = |wanted| self.facts.excerpt(node, &variable.name, wanted);
        match (&variable.index, rest) {
            (Some(index), _) => read(Wanted::Element(index)),
            // `length` and `terms` can be keys of the state machine.
            _ if variable.name == "state" => None,
            (None, [PathSegment { name, .. }, ..]) if name == "length" => read(Wanted::Length),
            (None, [PathSegment { index: Some(index), .. }]) => read(Wanted::Element(index)),
            _ => {
                let (name, test) = self.sought?;
                let passes = |item| {
                    let list = values::part_of(variable, Value::List(vec![item]), 1, None, rest);
                    list.is_ok_and(|list| test(&list))
                };
                self.facts.excerpt(node, &variable.name, Wanted::Match(name, &passes))
            }
        }
    }

    /// The value of a path: somebody's variable, a global, or, to the right of a comparison, a word.
    fn path(&self, path: &Path, left: Option<&Expr>) -> Result<ExprValue, String> {
        let head = path.head.name.as_str();
        let bare = path.bare_name();
        if let (Some(word), Some(Expr::Path(left))) = (bare, left)
            && has_own_words(left)
        {
            return Ok(ExprValue::One(Value::Word(word.to_string())));
        }
        if let [variable, rest @ ..] = path.tail.as_slice()
            && path.head.index.is_none()
        {
            if let Some(quantifier) = Quantifier::of(head) {
                return self.several(quantifier, variable, rest);
            }
            if let Some(value) = self.facts.field(head, &variable.name) {
                return values::part_of(path, value?, 1, variable.index.as_deref(), rest)
                    .map(ExprValue::One);
            }
            if head == "leader" {
                return match self.facts.leader() {
                    Some(leader) => self.variable(leader, variable, rest).map(ExprValue::One),
                    None => self.check_name(&variable.name).map(|()| ExprValue::One(Value::None)),
                };
            }
            if let Some(node) = self.names.iter().position(|name| name == head) {
                return self.variable(node, variable, rest).map(ExprValue::One);
            }
        }
        if let Some(node) = self.counted
            && self.facts.variable_names().iter().any(|name| name == head)
        {
            return self.variable(node, &path.head, &path.tail).map(ExprValue::One);
        }
        if let Some(standard) = with_standard_message(path, self.facts) {
            return self.path(&standard, left);
        }
        let global = || Some((self.global(head)?, 1));
        if let Some((value, first)) = self.excerpt(None, &path.head, &path.tail).or_else(global) {
            return values::part_of(path, value, first, path.head.index.as_deref(), &path.tail)
                .map(ExprValue::One);
        }
        if let Some(standard) = with_standard_node(path, left, self.facts) {
            return self.path(&standard, left);
        }
        match (bare, self.counted) {
            (Some(word), _) if left.is_some() || self.names.iter().any(|name| name == word) => {
                Ok(ExprValue::One(Value::Word(word.to_string())))
            }
            (_, Some(node)) if self.facts.allows_unlisted(head) => {
                self.variable(node, &path.head, &path.tail).map(ExprValue::One)
            }
            _ => Err(unknown_path(self.facts, path)),
        }
    }

    fn global(&self, name: &str) -> Option<Value> {
        if name == "leader" {
            let leader = self.facts.leader().and_then(|leader| self.names.get(leader));
            return Some(leader.map_or(Value::None, |name| Value::Word(name.clone())));
        }
        self.facts.global(name)
    }

    fn several(
        &self,
        quantifier: Quantifier,
        variable: &PathSegment,
        rest: &[PathSegment],
    ) -> Result<ExprValue, String> {
        let mut values = Vec::new();
        for node in 0..self.names.len() {
            if has_variable(self.facts, node, &variable.name) {
                values.push(NodeValue { node, value: self.variable(node, variable, rest)? });
            }
        }
        if values.is_empty() {
            self.check_name(&variable.name)?;
        }
        Ok(ExprValue::Several(quantifier, values))
    }

    fn variable(
        &self,
        node: usize,
        variable: &PathSegment,
        rest: &[PathSegment],
    ) -> Result<Value, String> {
        let name = &variable.name;
        let whole = || Some((self.facts.variable(node, name)?, self.facts.first_index(node, name)));
        let Some((value, first)) = self.excerpt(Some(node), variable, rest).or_else(whole) else {
            self.check_name(name)?;
            let node = self.names.get(node).map_or("this node", String::as_str);
            return Err(format!("{node} has no variable \"{name}\""));
        };
        values::part_of(variable, value, first, variable.index.as_deref(), rest)
    }

    fn check_name(&self, name: &str) -> Result<(), String> {
        unknown_variable(self.facts, name).map_or(Ok(()), Err)
    }

    fn explain(&self, condition: &Condition, said: &mut Vec<String>) {
        match condition {
            Condition::And(parts) | Condition::Or(parts) => {
                parts.iter().for_each(|part| self.explain(part, said))
            }
            Condition::Not(part) => self.explain(part, said),
            Condition::Cited(rule) => {
                let cited = self.facts.cited(&rule.text);
                say(
                    said,
                    cited.map_or_else(|wrong| wrong, |cited| format!("cited {rule} is {cited}")),
                );
            }
            Condition::Truth(term) => self.explain_term(term, None, said),
            Condition::Compare { left, right, .. } => {
                self.explain_term(left, None, said);
                self.explain_term(right, Some(left), said);
            }
        }
    }

    fn explain_term(&self, term: &Expr, left: Option<&Expr>, said: &mut Vec<String>) {
        match self.read(term, left) {
            Err(wrong) => say(said, wrong),
            Ok(ExprValue::Typed(_)) => {}
            Ok(ExprValue::One(_)) if matches!(term, Expr::List(_)) => {}
            Ok(ExprValue::One(value)) => {
                let (term, value) = (term.to_string(), value.to_string());
                // A word stands for itself.
                if term != value {
                    say(said, format!("{term} is {value}"));
                }
            }
            Ok(ExprValue::Several(quantifier, values)) => {
                for NodeValue { node, value } in values {
                    let name = self.names.get(node).map_or("", String::as_str);
                    let variable = term.to_string().replacen(quantifier.word(), name, 1);
                    let down = if self.facts.is_up(node) { "" } else { " (down)" };
                    say(said, format!("{variable} is {value}{down}"));
                }
            }
        }
    }
}

fn say(said: &mut Vec<String>, words: String) {
    if !said.contains(&words) {
        said.push(words);
    }
}

/// The first names of all paths in a condition, which may be variables of the node being counted.
fn bare_names<'c>(condition: &'c Condition, names: &mut Vec<&'c str>) {
    let mut of_term = |term: &'c Expr, left: Option<&Expr>| {
        let is_word = matches!(left, Some(Expr::Path(left)) if has_own_words(left));
        if let Expr::Path(path) = term
            && !(is_word && path.bare_name().is_some())
        {
            names.push(&path.head.name);
        }
    };
    match condition {
        Condition::And(parts) | Condition::Or(parts) => {
            parts.iter().for_each(|part| bare_names(part, names))
        }
        Condition::Not(part) => bare_names(part, names),
        Condition::Cited(_) => {}
        Condition::Truth(term) => of_term(term, None),
        Condition::Compare { left, right, .. } => {
            of_term(left, None);
            of_term(right, Some(left));
        }
    }
}

/// A value as typed, read as the kind of value that it is compared with: `007` and `1000ms` need not be written
/// shortest.
fn coerce(reading: &ExprValue, value: &Value, other: &Value) -> Value {
    let bent = match (reading, other) {
        (ExprValue::Typed(Literal { text, quoted: false }), Value::Number(_)) => {
            text.parse().ok().map(Value::Number)
        }
        (ExprValue::Typed(Literal { text, quoted: false }), Value::Duration(_)) => {
            let parse = |text: &str| text.parse::<Micros>().ok();
            parse(text).or_else(|| parse(&quantity::standard(text)?.ok()?)).map(Value::Duration)
        }
        // `request x=“a”` stores the typographic quotes too, and a condition repeats the value as it was typed.
        (ExprValue::Typed(Literal { text, quoted: true }), Value::Word(stored)) => {
            let inside = stored.chars().next().and_then(|opening| {
                stored.strip_prefix(opening)?.strip_suffix(closing_quotes(opening))
            });
            (inside == Some(text)).then(|| other.clone())
        }
        _ => None,
    };
    bent.unwrap_or_else(|| value.clone())
}
