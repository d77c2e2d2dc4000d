//! Reads the comparisons of a condition for a protocol's proofs. Values are tried with the usual
//! evaluator, so a proof and a search cannot disagree about what a comparison means.

use crate::scenario::condition::{Condition, Expr, Literal, Operator, Path, PathSegment};
use crate::scenario::evaluate::{Facts, Quantifier, has_variable};
use crate::scenario::vocabulary::has_own_words;
use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::theorems::{Comparison, Shape};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::variables::Variables;
use std::rc::Rc;

/// The name for a value whose own name does not affect how it is compared.
const UNNAMED: &str = "it";

pub struct ComparisonReader<'a> {
    session: &'a Session,
    variables: Vec<String>,
}

/// A comparison with a constant, and the truth value that it is meant to have.
#[derive(Clone)]
pub struct Test<'a> {
    facts: &'a dyn Facts,
    pub left: Expr,
    operator: Operator,
    right: Literal,
    pub truth: bool,
}

impl<'a> ComparisonReader<'a> {
    pub fn new(session: &'a Session) -> Self {
        ComparisonReader { session, variables: session.facts().variable_names() }
    }

    pub fn test(
        &self,
        condition: &Condition,
        truth: bool,
        counted: Option<NodeId>,
    ) -> Option<Test<'a>> {
        let (left, operator, right) = match condition {
            Condition::Truth(term) => {
                (term, Operator::Equal, Literal { text: "true".into(), quoted: false })
            }
            Condition::Compare { left, operator, right } => {
                (left, *operator, self.constant(left, right, counted)?)
            }
            _ => return None,
        };
        Some(Test { facts: self.session.facts(), left: left.clone(), operator, right, truth })
    }

    /// The right side of a comparison, unless its value can change.
    fn constant(&self, left: &Expr, right: &Expr, counted: Option<NodeId>) -> Option<Literal> {
        let word = match right {
            Expr::Literal(literal) => return Some(literal.clone()),
            Expr::Path(path) => path.bare_name()?.to_string(),
            _ => return None,
        };

        let is_word = matches!(left, Expr::Path(path) if has_own_words(path));
        let is_variable = counted.is_some() && self.variables.contains(&word);
        let is_global = self.session.facts().global(&word).is_some();
        (is_word || !(is_variable || is_global)).then_some(Literal { text: word, quoted: true })
    }

    /// True if a test inside `count` reads a variable that only other nodes have.
    pub(crate) fn lacks_variable(&self, test: &Test, node: NodeId) -> bool {
        let Expr::Path(Path { head, .. }) = &test.left else { return false };
        self.variables.contains(&head.name)
            && !has_variable(self.session.facts(), node.index(), &head.name)
    }

    /// The test as a comparison of one node's variable, or of a global.
    pub fn comparison(&self, test: &Test<'a>, counted: Option<NodeId>) -> Option<Comparison<'a>> {
        let Expr::Path(Path { head, tail }) = &test.left else { return None };
        if head.index.is_none() && !tail.is_empty() {
            if Quantifier::of(&head.name).is_some() {
                return None;
            }
            if let Some(node) = self.session.world().cluster().node(&head.name) {
                return test.about(Some(node), tail);
            }
        }

        let owner = counted.filter(|_| self.variables.contains(&head.name));
        test.about(owner, &[std::slice::from_ref(head), tail].concat())
    }
}

impl<'a> Test<'a> {
    /// False only if the test fails when its left side has this value.
    pub fn allows(&self, value: &Value) -> bool {
        let name = match &self.left {
            // The evaluator does not read this global like the others.
            Expr::Path(path) if path.bare_name() == Some("leader") => UNNAMED,
            Expr::Path(path) => &path.tail.last().unwrap_or(&path.head).name,
            _ => UNNAMED,
        };

        let head = PathSegment { name: name.to_string(), index: None };
        let condition = Condition::Compare {
            left: Expr::Path(Path { head, tail: Vec::new() }),
            operator: self.operator,
            right: Expr::Literal(self.right.clone()),
        };
        condition.holds(&Supposed { real: self.facts, value }) != Ok(!self.truth)
    }

    /// The test as a comparison of the variable with this path.
    pub fn about(&self, node: Option<NodeId>, path: &[PathSegment]) -> Option<Comparison<'a>> {
        let (last, before) = path.split_last()?;
        if before.iter().any(|it| it.index.is_some()) {
            return None;
        }

        let test = self.clone();
        Some(Comparison {
            node,
            name: path.iter().map(|it| &*it.name).collect::<Vec<_>>().join("."),
            index: last.index.as_deref().map(str::parse).transpose().ok()?,
            shape: self.shape(),
            allows: Rc::new(move |value| test.allows(value)),
        })
    }

    /// A negated `<` gives no bound, because it is also true of a variable that has no value.
    fn shape(&self) -> Shape {
        use Operator::*;
        match (self.operator, self.truth, self.right.value()) {
            (Equal, true, value) | (NotEqual, false, value) => Shape::Equal(value),
            (More, true, Value::Number(it)) => Shape::AtLeast(Value::Number(it.saturating_add(1))),
            (Less, true, Value::Number(it)) => Shape::AtMost(Value::Number(it.saturating_sub(1))),
            (AtLeast | More, true, value) => Shape::AtLeast(value),
            (AtMost | Less, true, value) => Shape::AtMost(value),
            (Contains, true, value) => Shape::Contains(value),
            (Contains, false, value) => Shape::Lacks(value),
            _ => Shape::Other,
        }
    }
}

/// Facts in which every name has the same value.
struct Supposed<'a> {
    real: &'a dyn Facts,
    value: &'a Value,
}

impl Facts for Supposed<'_> {
    fn names(&self) -> Vec<String> {
        self.real.names()
    }
    fn is_up(&self, _: usize) -> bool {
        true
    }
    fn leader(&self) -> Option<usize> {
        None
    }
    fn variable(&self, _: usize, _: &str) -> Option<Value> {
        None
    }
    fn variable_names(&self) -> Vec<String> {
        Vec::new()
    }
    fn global(&self, _: &str) -> Option<Value> {
        Some(self.value.clone())
    }
    fn global_names(&self) -> Vec<String> {
        Vec::new()
    }
    fn holds(&self, property: &str) -> Result<bool, String> {
        self.real.holds(property)
    }
    fn cited(&self, rule: &str) -> Result<bool, String> {
        self.real.cited(rule)
    }
    fn variables(&self) -> &Variables {
        self.real.variables()
    }
}
