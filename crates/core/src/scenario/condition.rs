//! Conditions as types, how they are read and how they print. `evaluate` gives their meaning.

use super::spelling;
use super::token::{Token, TokenKind, TokenReader, in_quotes, is_part_of_a_name, split};
use super::word::{Word, did_you_mean, worded};
use crate::scenario::diagnostic::Diagnostic;
use quorarium_engine::protocol::value::Value;
use std::fmt;
use std::str::FromStr;

/// Something that is true or false of a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// All of these; at least two.
    And(Vec<Condition>),
    /// Some of these; at least two.
    Or(Vec<Condition>),
    /// Not this.
    Not(Box<Condition>),
    /// `cited raft.grant-vote`: the last move used this rule.
    Cited(Word),
    /// `leader.currentTerm > 1`
    Compare {
        /// The left side, which the comparison is about.
        left: Expr,
        /// The comparison.
        operator: Operator,
        /// The right side.
        right: Expr,
    },
    /// An expression that is true or false by itself, such as `safe`.
    Truth(Expr),
}

worded! {
    /// The comparisons of two values.
    Operator {
        /// The same.
        Equal = "=",
        /// Not the same.
        NotEqual = "!=",
        /// Less, or earlier.
        Less = "<",
        /// Not more.
        AtMost = "<=",
        /// More, or later.
        More = ">",
        /// Not less.
        AtLeast = ">=",
        /// Has this element, or this part of a text.
        Contains = "contains",
    }
}

/// One side of a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expr {
    /// `A.log[3]`, `leader`, and every bare name, whose meaning depends on the cluster.
    Path(Path),
    /// `count(role = leader)`
    Count(Box<Condition>),
    /// `holds("Primary Integrity")`
    Holds(String),
    /// A number, a duration, a word or a text.
    Literal(Literal),
    /// `[1:x=1 2:noop]`
    List(Vec<Literal>),
}

/// A value as it was written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Literal {
    /// The text, without quotation marks.
    pub text: String,
    /// In quotation marks it is a text whatever it looks like.
    pub quoted: bool,
}

impl Literal {
    /// The value that it stands for.
    pub fn value(&self) -> Value {
        if self.quoted { Value::Word(self.text.clone()) } else { Value::from_text(&self.text) }
    }
}

/// A name with dots and indexes: one to three parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Path {
    /// The first part; a node or a quantifier if another one follows.
    pub head: PathSegment,
    /// The others.
    pub tail: Vec<PathSegment>,
}

/// A name, perhaps with an index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathSegment {
    /// Letters, digits, `_` and `-`.
    pub name: String,
    /// The text in brackets behind it.
    pub index: Option<String>,
}

/// The most parts of a path: `A.log.length`.
const PARTS_MAX: usize = 3;

impl Path {
    /// The path that this word is, unless it is some other word, such as `1:x=1`, `1.P1` or `none`.
    pub(super) fn of(word: &str) -> Option<Path> {
        let mut parts = Vec::new();
        let mut rest = word;
        loop {
            let end = rest.find(|c: char| !is_part_of_a_name(c)).unwrap_or(rest.len());
            let (name, behind) = rest.split_at(end);
            let (index, behind) = match behind.strip_prefix('[') {
                Some(inside) => {
                    let (index, behind) = inside.split_once(']')?;
                    (Some(index.to_string()), behind)
                }
                None => (None, behind),
            };
            // A node may be called 1A, but what follows a dot, or stands alone, begins like a name.
            let begins_like_a_name = name.chars().next().is_some_and(char::is_alphabetic);
            let node = parts.is_empty()
                && behind.starts_with('.')
                && name.chars().any(char::is_alphabetic);
            if !(begins_like_a_name || node) || parts.len() == PARTS_MAX {
                return None;
            }
            parts.push(PathSegment { name: name.to_string(), index });
            match behind.strip_prefix('.') {
                Some(next) => rest = next,
                None if behind.is_empty() => break,
                None => return None,
            }
        }
        let head = parts.remove(0);
        let constant = parts.is_empty()
            && head.index.is_none()
            && matches!(head.name.as_str(), "none" | "true" | "false");
        (!constant).then_some(Path { head, tail: parts })
    }

    /// Its name if it is nothing but a name.
    pub(crate) fn bare_name(&self) -> Option<&str> {
        (self.tail.is_empty() && self.head.index.is_none()).then_some(&self.head.name)
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let inside = |part: &Condition, bracketed: bool| {
            if bracketed { format!("({part})") } else { part.to_string() }
        };
        let loose = |part: &Condition| matches!(part, Condition::And(_) | Condition::Or(_));
        match self {
            Condition::And(parts) => {
                let parts: Vec<String> =
                    parts.iter().map(|part| inside(part, loose(part))).collect();
                f.write_str(&parts.join(" and "))
            }
            Condition::Or(parts) => {
                let parts = parts.iter().map(|part| inside(part, matches!(part, Condition::Or(_))));
                f.write_str(&parts.collect::<Vec<_>>().join(" or "))
            }
            Condition::Not(part) => write!(f, "not {}", inside(part, loose(part))),
            Condition::Cited(rule) => write!(f, "cited {rule}"),
            Condition::Compare { left, operator, right } => write!(f, "{left} {operator} {right}"),
            Condition::Truth(term) => write!(f, "{term}"),
        }
    }
}

impl fmt::Display for Expr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Expr::Path(path) => write!(f, "{path}"),
            Expr::Count(condition) => write!(f, "count({condition})"),
            Expr::Holds(property) => write!(f, "holds({})", in_quotes(property)),
            Expr::Literal(literal) => write!(f, "{literal}"),
            Expr::List(items) => {
                let items: Vec<String> = items.iter().map(Literal::to_string).collect();
                write!(f, "[{}]", items.join(" "))
            }
        }
    }
}

impl fmt::Display for Literal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.quoted { f.write_str(&in_quotes(&self.text)) } else { f.write_str(&self.text) }
    }
}

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.head)?;
        self.tail.iter().try_for_each(|part| write!(f, ".{part}"))
    }
}

impl fmt::Display for PathSegment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.index {
            Some(index) => write!(f, "{}[{index}]", self.name),
            None => f.write_str(&self.name),
        }
    }
}

/// A condition alone, as lessons and the page use them.
impl FromStr for Condition {
    type Err = Diagnostic;
    fn from_str(text: &str) -> Result<Condition, Diagnostic> {
        let tokens = spelling::condition::standardize(split(text)?.0)?;
        let mut words = TokenReader::new(&tokens, "CONDITION, such as leader = A");
        let condition = Condition::read(&mut words)?;
        end_of_condition(&words)?;
        Ok(condition)
    }
}

/// An expression alone, as prose asks for a value.
impl FromStr for Expr {
    type Err = Diagnostic;
    fn from_str(text: &str) -> Result<Expr, Diagnostic> {
        let (tokens, _) = split(text)?;
        let mut words = TokenReader::new(&tokens, "VALUE, such as leader.currentTerm");
        let term = ConditionParser { words: &mut words, depth: 0, in_count: false }.term()?;
        words.finish()?;
        Ok(term)
    }
}

/// The most levels of nested conditions; nobody reads deeper, and reading one uses the stack.
pub(crate) const DEPTH_MAX: usize = 64;

impl Condition {
    /// True if the condition reads this global, such as `latency`.
    pub(crate) fn reads_global(&self, name: &str) -> bool {
        let mut terms = self.terms().into_iter().flatten();
        terms.any(|term| matches!(term, Expr::Path(path) if path.head.name == name))
    }

    /// Every part that is not made of others, including those inside `count`.
    pub(crate) fn atoms(&self) -> Vec<&Condition> {
        match self {
            Condition::And(parts) | Condition::Or(parts) => {
                parts.iter().flat_map(Condition::atoms).collect()
            }
            Condition::Not(part) => part.atoms(),
            atom => {
                let mut atoms = vec![atom];
                for side in atom.sides() {
                    if let Some(Expr::Count(counted)) = side {
                        atoms.extend(counted.atoms());
                    }
                }
                atoms
            }
        }
    }

    /// Every term, including those inside `count`, with `None` for each `cited`.
    pub(crate) fn terms(&self) -> Vec<Option<&Expr>> {
        self.atoms().into_iter().flat_map(Condition::sides).collect()
    }

    fn sides(&self) -> Vec<Option<&Expr>> {
        match self {
            Condition::Compare { left, right, .. } => vec![Some(left), Some(right)],
            Condition::Truth(term) => vec![Some(term)],
            _ => vec![None],
        }
    }

    /// Reads as much of a condition as there is.
    pub(super) fn read(words: &mut TokenReader) -> Result<Condition, Diagnostic> {
        ConditionParser { words, depth: 0, in_count: false }.either()
    }
}

/// The error about what follows a condition; most often it is a comparison that does not exist.
pub(super) fn end_of_condition(words: &TokenReader) -> Result<(), Diagnostic> {
    let Some(extra) = words.peek() else { return Ok(()) };
    let text = &extra.word.text;
    let known = Operator::ALL.iter().map(|operator| operator.word()).chain(["and", "or"]);
    let meant = did_you_mean(text, known);
    Err(extra.word.error(format!("unexpected \"{text}\" after the condition{meant}")))
}

struct ConditionParser<'r, 'a> {
    words: &'r mut TokenReader<'a>,
    depth: usize,
    in_count: bool,
}

impl<'a> ConditionParser<'_, 'a> {
    /// `COND or COND`: the loosest, so it is read first.
    fn either(&mut self) -> Result<Condition, Diagnostic> {
        self.several("or", Condition::Or, |reader| {
            reader.several("and", Condition::And, Self::single)
        })
    }

    fn several(
        &mut self,
        between: &str,
        join: fn(Vec<Condition>) -> Condition,
        read: fn(&mut Self) -> Result<Condition, Diagnostic>,
    ) -> Result<Condition, Diagnostic> {
        let first = read(self)?;
        let mut parts = Vec::new();
        while self.words.take(between) {
            parts.push(read(self)?);
        }
        if parts.is_empty() {
            return Ok(first);
        }
        parts.insert(0, first);
        Ok(join(parts))
    }

    /// Whatever binds tighter than `and`.
    fn single(&mut self) -> Result<Condition, Diagnostic> {
        if self.words.take("not") {
            return Ok(Condition::Not(Box::new(self.deeper(Self::single)?)));
        }
        if self.words.take("(") {
            let inside = self.deeper(Self::either)?;
            self.words.expect(")")?;
            return Ok(inside);
        }
        if self.words.take("cited") {
            return Ok(Condition::Cited(self.words.word("a rule ID (such as raft.grant-vote)")?));
        }
        self.comparison()
    }

    fn deeper(
        &mut self,
        read: fn(&mut Self) -> Result<Condition, Diagnostic>,
    ) -> Result<Condition, Diagnostic> {
        if self.depth == DEPTH_MAX {
            let message =
                format!("the condition is nested too deeply: the limit is {DEPTH_MAX} levels");
            return Err(Diagnostic { message, ..self.words.wanted("") });
        }
        self.depth += 1;
        let inside = read(self)?;
        self.depth -= 1;
        Ok(inside)
    }

    fn comparison(&mut self) -> Result<Condition, Diagnostic> {
        let first = self.words.peek();
        let left = self.term()?;
        let operator = self.words.peek().filter(|token| token.kind == TokenKind::Bare);
        let operator = operator.and_then(|token| Operator::of(&token.word.text));
        let Some(operator) = operator else {
            return match (truth_of(&left), first) {
                (Err(message), Some(first)) => Err(first.word.error(message)),
                _ => Ok(Condition::Truth(left)),
            };
        };
        self.words.next();
        let right = self.term()?;
        Ok(Condition::Compare { left, operator, right })
    }

    fn term(&mut self) -> Result<Expr, Diagnostic> {
        if self.words.take("[") {
            let mut items = Vec::new();
            while !self.words.take("]") {
                items.push(literal(self.value("an element or \"]\"")?));
            }
            return Ok(Expr::List(items));
        }
        let token = self.value("a value")?;
        if token.kind == TokenKind::Quoted
            || !self.words.peek().is_some_and(|next| next.glued && next.is("("))
        {
            return Ok(match Path::of(&token.word.text) {
                Some(path) if token.kind == TokenKind::Bare => Expr::Path(path),
                _ => Expr::Literal(literal(token)),
            });
        }
        self.words.next();
        let term = match token.word.text.as_str() {
            "count" if self.in_count => {
                return Err(token.word.error("count() cannot be nested inside another count()"));
            }
            "count" => {
                self.in_count = true;
                let counted = self.deeper(Self::either)?;
                self.in_count = false;
                Expr::Count(Box::new(counted))
            }
            "holds" => Expr::Holds(self.words.value("a property name in quotes")?.text),
            other => {
                let meant = did_you_mean(other, ["count", "holds"]);
                return Err(token.word.error(format!("unknown function \"{other}\"{meant}")));
            }
        };
        self.words.expect(")")?;
        Ok(term)
    }

    /// The next word or text that can be a value.
    fn value(&mut self, what: &str) -> Result<&'a Token, Diagnostic> {
        let joins =
            |token: &Token| ["and", "or", "not", "within"].iter().any(|word| token.is(word));
        match self.words.peek() {
            Some(token) if token.kind != TokenKind::Bracket && !joins(token) => {
                self.words.next();
                Ok(token)
            }
            _ => Err(self.words.wanted(what)),
        }
    }
}

fn literal(token: &Token) -> Literal {
    Literal { text: token.word.text.clone(), quoted: token.kind == TokenKind::Quoted }
}

/// Checks that an expression can be true or false by itself, as far as can be told without a cluster.
fn truth_of(term: &Expr) -> Result<(), String> {
    match term {
        Expr::Path(_) | Expr::Holds(_) => Ok(()),
        Expr::Literal(Literal { text, quoted: false }) if text == "true" || text == "false" => {
            Ok(())
        }
        _ => Err(format!("{term} is not a condition by itself: compare it with another value")),
    }
}
