//! Compiles a `do` block.

use super::super::prose::Text;
use super::super::{Block, Do};
use super::blocks::{BlockReader, before_statements};
use super::lines;
use crate::lesson::Failure;
use crate::scenario::grammar;
use serde::de::value::SeqAccessDeserializer;
use serde::de::{Error, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use std::fmt;
use std::ops::Range;
use toml::Spanned;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DoText {
    goal: Spanned<String>,
    check: Spanned<String>,
    lost: Option<Spanned<LostText>>,
    #[serde(default)]
    stalled: Pairs,
    hints: Spanned<Vec<Spanned<String>>>,
    solution: Spanned<String>,
    #[serde(default)]
    focus: Vec<String>,
    #[serde(default)]
    delivers: bool,
    #[serde(default)]
    buttons: Vec<(String, Spanned<String>)>,
    #[serde(default)]
    allows: Vec<Spanned<String>>,
    reading: Option<Spanned<String>>,
}

/// Conditions, each with its reason.
type Pairs = Vec<(Spanned<String>, Spanned<String>)>;

/// The value of `lost`.
enum LostText {
    Condition(String),
    Reasons(Pairs),
}

// An untagged enum would lose the spans, and with them the line numbers of errors.
impl<'de> Deserialize<'de> for LostText {
    fn deserialize<D: Deserializer<'de>>(data: D) -> Result<LostText, D::Error> {
        data.deserialize_any(LostVisitor)
    }
}

struct LostVisitor;

impl<'de> Visitor<'de> for LostVisitor {
    type Value = LostText;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a condition, or a list such as [[\"condition\", \"reason\"]]")
    }

    fn visit_str<E: Error>(self, condition: &str) -> Result<LostText, E> {
        Ok(LostText::Condition(condition.to_string()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<LostText, A::Error> {
        let pairs = Vec::deserialize(SeqAccessDeserializer::new(list));
        let wrong = "each entry of `lost` must be a pair: write [[\"condition\", \"reason\"]]";
        pairs.map(LostText::Reasons).map_err(|_| A::Error::custom(wrong))
    }
}

impl BlockReader<'_> {
    /// A goal, and the line before the statements of its solution.
    pub(super) fn goal(&mut self, read: DoText, text: &str, line: u32) -> (Block, u32) {
        let at = |span: Range<usize>| line + 1 + lines(text, span.start);
        if read.hints.get_ref().is_empty() {
            self.complain(at(read.hints.span()), "a goal needs at least one hint");
        }
        let before = before_statements(&read.solution, text, line);
        self.moves(read.solution.get_ref(), before);
        self.condition(read.check.get_ref(), at(read.check.span()));
        let lost = read.lost.map(|lost| self.lost(lost, &at)).unwrap_or_default();
        let stalled = self.reasons(read.stalled, "the attempt is stalled", &at);
        let goal = self.text(read.goal.get_ref(), at(read.goal.span()));
        let hints = read
            .hints
            .get_ref()
            .iter()
            .map(|hint| self.text(hint.get_ref(), at(hint.span())))
            .collect();
        for (_, moves) in &read.buttons {
            self.moves(moves.get_ref(), before_statements(moves, text, line));
        }
        for allowed in &read.allows {
            let verb = allowed.get_ref().split(' ').next().unwrap_or_default();
            if let Err(message) = grammar::check_verb(verb) {
                self.complain(at(allowed.span()), message);
            }
        }
        let buttons =
            read.buttons.into_iter().map(|(says, moves)| (says, moves.into_inner())).collect();
        let reading =
            read.reading.map(|it| self.text(it.get_ref(), at(it.span()))).unwrap_or_default();
        let task = Do {
            goal,
            check: read.check.into_inner(),
            lost,
            stalled,
            hints,
            solution: read.solution.into_inner(),
            focus: read.focus,
            delivers: read.delivers,
            buttons,
            allows: read.allows.into_iter().map(Spanned::into_inner).collect(),
            reading,
        };
        (Block::Do(task), before)
    }

    /// The ways in which a goal is lost.
    fn lost(&mut self, read: Spanned<LostText>, at: &dyn Fn(Range<usize>) -> u32) -> Vec<Failure> {
        let line = at(read.span());
        match read.into_inner() {
            LostText::Reasons(pairs) => {
                self.reasons(pairs, "the goal can no longer be reached", at)
            }
            LostText::Condition(condition) if condition.is_empty() => Vec::new(),
            LostText::Condition(condition) => {
                self.condition(&condition, line);
                vec![Failure { condition, reason: Text::new() }]
            }
        }
    }

    /// Compiles conditions with their reasons, which have to explain `outcome`.
    fn reasons(
        &mut self,
        pairs: Pairs,
        outcome: &str,
        at: &dyn Fn(Range<usize>) -> u32,
    ) -> Vec<Failure> {
        let mut reasons = Vec::new();
        for (condition, reason) in pairs {
            self.condition(condition.get_ref(), at(condition.span()));
            if reason.get_ref().trim().is_empty() {
                self.complain(
                    at(reason.span()),
                    format!("this reason is empty: say why {outcome}"),
                );
                continue;
            }
            let reason = self.text(reason.get_ref(), at(reason.span()));
            reasons.push(Failure { condition: condition.into_inner(), reason });
        }
        reasons
    }
}
