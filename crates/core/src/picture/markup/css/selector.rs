//! Selectors: tags, classes, `[role]`, `:root`, `:is()`, `:not()` and descendants.

use super::{split, until_closed};

/// The states that no element of a still is ever in.
const INTERACTIVE: [&str; 4] = ["hover", "active", "focus", "focus-visible"];

/// What a selector can see of an element.
#[derive(Clone, Copy)]
pub struct Element<'e> {
    pub tag: &'e str,
    pub class: &'e str,
    pub has_role: bool,
}

/// A chain of compound selectors, each a descendant of the one before.
pub(super) struct Selector<'s>(Vec<Compound<'s>>);

/// Conditions on a single element, all of which must hold.
struct Compound<'s>(Vec<Condition<'s>>);

enum Condition<'s> {
    Tag(&'s str),
    Class(&'s str),
    HasRole,
    Root,
    Interactive,
    Is(Vec<Compound<'s>>),
    Not(Vec<Compound<'s>>),
}

/// The number of classes and the number of tags that a selector names.
type Specificity = (u32, u32);

impl<'s> Selector<'s> {
    /// Returns `None` for a selector outside the supported subset.
    pub fn parse(text: &'s str) -> Option<Selector<'s>> {
        split(text, ' ').map(Compound::parse).collect::<Option<_>>().map(Selector)
    }

    pub fn specificity(&self) -> Specificity {
        sum(self.0.iter().map(Compound::specificity))
    }

    /// True if it selects the last element of a path that starts at the root.
    pub fn matches(&self, path: &[Element]) -> bool {
        let (mut compounds, mut elements) = (self.0.iter().rev(), path.iter().enumerate().rev());
        let subject = compounds.next().zip(elements.next());
        subject.is_some_and(|(compound, (depth, element))| compound.matches(element, depth))
            && compounds.all(|it| elements.any(|(depth, element)| it.matches(element, depth)))
    }
}

impl<'s> Compound<'s> {
    fn parse(mut text: &'s str) -> Option<Compound<'s>> {
        let mut conditions = Vec::new();
        while !text.is_empty() {
            let (condition, rest) = Condition::parse(text)?;
            conditions.push(condition);
            text = rest;
        }
        Some(Compound(conditions))
    }

    fn specificity(&self) -> Specificity {
        sum(self.0.iter().map(|condition| match condition {
            Condition::Tag(_) => (0, 1),
            Condition::Is(any) | Condition::Not(any) => {
                any.iter().map(Compound::specificity).max().unwrap_or_default()
            }
            _ => (1, 0),
        }))
    }

    fn matches(&self, element: &Element, depth: usize) -> bool {
        self.0.iter().all(|condition| match condition {
            Condition::Tag(tag) => element.tag == *tag,
            Condition::Class(class) => element.class.split(' ').any(|own| own == *class),
            Condition::HasRole => element.has_role,
            Condition::Root => depth == 0,
            Condition::Interactive => false,
            Condition::Is(any) => any.iter().any(|it| it.matches(element, depth)),
            Condition::Not(any) => !any.iter().any(|it| it.matches(element, depth)),
        })
    }
}

impl<'s> Condition<'s> {
    /// Reads the first condition of a compound selector, and returns it with the rest of the text.
    fn parse(text: &'s str) -> Option<(Condition<'s>, &'s str)> {
        if let Some(rest) = text.strip_prefix("[role]") {
            return Some((Condition::HasRole, rest));
        }
        if let Some(rest) = text.strip_prefix('.') {
            return name(rest).map(|(class, rest)| (Condition::Class(class), rest));
        }
        let Some(rest) = text.strip_prefix(':') else {
            return name(text).map(|(tag, rest)| (Condition::Tag(tag), rest));
        };
        let list = |text: &'s str| {
            let (inside, rest) = until_closed(text.strip_prefix('(')?, '(', ')')?;
            Some((split(inside, ',').map(Compound::parse).collect::<Option<_>>()?, rest))
        };
        match name(rest)? {
            ("root", rest) => Some((Condition::Root, rest)),
            ("is", rest) => list(rest).map(|(any, rest)| (Condition::Is(any), rest)),
            ("not", rest) => list(rest).map(|(any, rest)| (Condition::Not(any), rest)),
            (state, rest) => INTERACTIVE.contains(&state).then_some((Condition::Interactive, rest)),
        }
    }
}

/// Splits off the identifier at the start of a text.
fn name(text: &str) -> Option<(&str, &str)> {
    let end = text.find(|it: char| !it.is_ascii_alphanumeric() && it != '-' && it != '_');
    Some(text.split_at(end.unwrap_or(text.len()))).filter(|(name, _)| !name.is_empty())
}

fn sum(all: impl Iterator<Item = Specificity>) -> Specificity {
    all.fold((0, 0), |sum, next| (sum.0 + next.0, sum.1 + next.1))
}
