//! Finds a part of a condition that has the same result in every state.

use super::shape::{Owner, Reading, Shape};
use super::{Linter, misleading};
use crate::scenario::condition::{Condition, Expr, Literal, Operator};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::evaluate::{Quantifier, has_variable};
use crate::scenario::vocabulary::{ROLE_ALIASES, has_own_words};
use quorarium_engine::protocol::value::Value;

/// The globals that always have a value.
const ALWAYS_SET: [&str; 12] = [
    "committed",
    "broken",
    "waiting",
    "holders",
    "safe",
    "converged",
    "time",
    "inFlight",
    "lost",
    "answered",
    "sent",
    "delivered",
];

/// One side of a comparison.
enum Side<'c> {
    Value(Literal),
    List(&'c [Literal]),
    Variable(Reading<'c>),
    Count,
    Holds,
}

/// A part of a condition whose result is constant, and the reason.
type Constant<'c> = (&'c Condition, String);

impl Linter<'_> {
    /// The error about the first part of a condition that has the same result in every state.
    pub fn condition(&self, condition: &Condition) -> Option<Diagnostic> {
        let condition = condition.as_meant(self.facts);
        let (part, why) = self.part(&condition, false).err()?;
        Some(misleading(format!("`{part}` has the same result in every state, because {why}")))
    }

    fn part<'c>(&self, condition: &'c Condition, in_count: bool) -> Result<(), Constant<'c>> {
        let outcome = match condition {
            Condition::And(parts) | Condition::Or(parts) => {
                parts.iter().try_for_each(|part| self.part(part, in_count))?;
                let is_and = matches!(condition, Condition::And(_));
                self.exclusive(
                    parts,
                    if is_and { Operator::Equal } else { Operator::NotEqual },
                    in_count,
                )
            }
            Condition::Not(part) => match &**part {
                Condition::Truth(Expr::Path(path))
                    if in_count && path.bare_name() == Some("up") =>
                {
                    Err(only_up("count"))
                }
                part => return self.part(part, in_count),
            },
            Condition::Cited(_) => Ok(()),
            Condition::Truth(term) => self.truth(term, in_count),
            Condition::Compare { left, operator, right } => {
                for term in [left, right] {
                    if let Expr::Count(counted) = term {
                        self.part(counted, true)?;
                        self.check_counted(counted).map_err(|why| (condition, why))?;
                    }
                }
                self.comparison(left, *operator, right, in_count)
            }
        };
        outcome.map_err(|why| (condition, why))
    }

    fn side<'c>(&self, term: &'c Expr, left: Option<&Expr>, in_count: bool) -> Side<'c> {
        match term {
            Expr::Literal(literal) => Side::Value(literal.clone()),
            Expr::List(items) => Side::List(items),
            Expr::Count(_) => Side::Count,
            Expr::Holds(_) => Side::Holds,
            Expr::Path(path) => {
                let is_word = path.bare_name().is_some()
                    && matches!(left, Some(Expr::Path(left)) if has_own_words(left));
                match self.reading(path, in_count, left.is_none()).filter(|_| !is_word) {
                    Some(reading) => Side::Variable(reading),
                    None => Side::Value(Literal { text: path.to_string(), quoted: false }),
                }
            }
        }
    }

    fn shape_of(&self, side: &Side, tests_absence: bool) -> Result<Shape, String> {
        match side {
            Side::Variable(reading) => self.shape(*reading, tests_absence),
            Side::Count => Ok(Shape::Number),
            Side::Holds => Ok(Shape::Truth),
            Side::Value(_) | Side::List(_) => Ok(Shape::Any),
        }
    }

    fn truth(&self, term: &Expr, in_count: bool) -> Result<(), String> {
        let Side::Variable(reading) = self.side(term, None, in_count) else { return Ok(()) };
        match self.shape(reading, false)? {
            Shape::Truth => self.check_running(reading, Operator::Equal, "true"),
            shape => shape.kind().map_or(Ok(()), |kind| {
                Err(format!("{kind} is never true: compare it, as in `{term} != none`"))
            }),
        }
    }

    fn comparison(
        &self,
        left: &Expr,
        operator: Operator,
        right: &Expr,
        in_count: bool,
    ) -> Result<(), String> {
        let (from, with) =
            (self.side(left, None, in_count), self.side(right, Some(left), in_count));
        match (&from, &with) {
            (Side::Value(_) | Side::List(_), Side::Value(_) | Side::List(_)) => {
                Err("neither side is a variable".to_string())
            }
            (_, Side::Value(_) | Side::List(_)) => self.with_constant(&from, operator, &with),
            (Side::Value(_) | Side::List(_), _) => match mirrored(operator) {
                Some(operator) => self.with_constant(&with, operator, &from),
                None => self.shape_of(&with, false).map(drop),
            },
            (Side::Variable(Reading { owner: Owner::Several(_), .. }), _) if left == right => {
                Ok(())
            }
            _ if left == right => Err("both sides are the same".to_string()),
            _ => {
                let (one, other) = (self.shape_of(&from, false)?, self.shape_of(&with, false)?);
                match (operator, one) {
                    (Operator::Contains, Shape::List(item)) => comparable(&item, &other),
                    (Operator::Contains, _) => Ok(()),
                    (_, one) => comparable(&one, &other),
                }
            }
        }
    }

    /// Checks the comparison of something that varies with a value or a list.
    fn with_constant(
        &self,
        side: &Side,
        operator: Operator,
        constant: &Side,
    ) -> Result<(), String> {
        let is_none = matches!(constant, Side::Value(it) if it.value() == Value::None);
        let is_equality = matches!(operator, Operator::Equal | Operator::NotEqual);
        let shape = self.shape_of(side, is_none)?;
        match (constant, &shape) {
            _ if is_none && !is_equality => {
                Err("`none` can be compared only with = and !=".to_string())
            }
            _ if is_none => self.check_can_be_none(side, &shape),
            (Side::List(items), Shape::List(item)) => {
                items.iter().try_for_each(|it| self.check_value(item, it))
            }
            (Side::List(items), Shape::ServiceReply) => {
                items.iter().try_for_each(|it| self.check_found_key(it))
            }
            (Side::List(_), _) => {
                shape.kind().map_or(Ok(()), |kind| Err(format!("{kind} is not a list")))
            }
            (Side::Value(value), _) if operator == Operator::Contains => match &shape {
                Shape::List(item) => self.check_value(item, value),
                Shape::ServiceReply => self.check_found_key(value),
                Shape::Truth | Shape::Number | Shape::Duration | Shape::Map(..) => {
                    Err("only a list or a word can contain something".to_string())
                }
                _ => Ok(()),
            },
            (Side::Value(value), _) => {
                if is_equality {
                    self.check_value(&shape, value)?
                } else {
                    self.check_kind(&shape, value)?
                }
                if let (Shape::Number, Ok(number)) = (&shape, value.text.parse::<i64>()) {
                    self.check_range(side, operator, number)?;
                }
                match side {
                    Side::Variable(reading) if is_equality => {
                        self.check_running(*reading, operator, &value.text)
                    }
                    _ => Ok(()),
                }
            }
            _ => Ok(()),
        }
    }

    fn check_can_be_none(&self, side: &Side, shape: &Shape) -> Result<(), String> {
        let is_always_set = match side {
            Side::Variable(Reading { owner, variable, rest }) => {
                let name = &*variable.name;
                let is_whole = variable.index.is_none() && rest.iter().all(|it| it.index.is_none());
                match owner {
                    Owner::Global => is_whole && ALWAYS_SET.contains(&name),
                    Owner::Several(_) | Owner::Counted if name == "role" => {
                        return Err(only_up(quantifier(*owner)));
                    }
                    Owner::Node(_) | Owner::Several(_) | Owner::Counted => {
                        let durable = self.facts.variables().always_set;
                        is_whole && !self.has_code() && (name == "up" || durable.contains(&name))
                    }
                    Owner::Leader | Owner::Field(_) | Owner::Replica => false,
                }
            }
            _ => true,
        };
        match shape {
            _ if !is_always_set => Ok(()),
            Shape::List(_) => Err("this list is never none: an empty list is []".to_string()),
            Shape::Number => Err("this number is never none: it starts at 0".to_string()),
            _ => Err("it always has a value".to_string()),
        }
    }

    /// Checks a number against the least and the most that a variable or a count can be.
    fn check_range(&self, side: &Side, operator: Operator, number: i64) -> Result<(), String> {
        let (is_count, nodes) = (matches!(side, Side::Count), self.names.len() as i64);
        // A variable may also be none, which makes `>= 0` false.
        let (is_too_low, is_too_high) = match operator {
            Operator::Less => (number <= 0, number > nodes),
            Operator::AtLeast => (is_count && number <= 0, number > nodes),
            Operator::More => (is_count && number < 0, number >= nodes),
            Operator::AtMost => (number < 0, number >= nodes),
            _ => (number < 0, number > nodes),
        };
        if is_too_low {
            Err("it is never negative".to_string())
        } else if is_too_high && is_count && !self.inputs.may_grow {
            Err(format!("the count is never more than the {nodes} nodes of the cluster"))
        } else {
            Ok(())
        }
    }

    /// Checks a comparison of `up` or `role` on nodes that were selected by that very variable.
    fn check_running(
        &self,
        Reading { owner, variable, .. }: Reading,
        operator: Operator,
        value: &str,
    ) -> Result<(), String> {
        let wants_up = (value == "true") == (operator == Operator::Equal);
        match (owner, &*variable.name) {
            (Owner::Several(Quantifier::All), "up") if wants_up => Err(only_up("all")),
            (Owner::Several(Quantifier::All), _) => Ok(()),
            (Owner::Several(_) | Owner::Counted, "up") if !wants_up => {
                Err(only_up(quantifier(owner)))
            }
            (Owner::Leader, "up") if value == "false" => {
                Err("a node that is down is not the leader: write leader = none".to_string())
            }
            (Owner::Leader, "role") if self.is_other_role(value) => {
                Err("`leader` is whichever node leads now: name the node instead".to_string())
            }
            _ => Ok(()),
        }
    }

    /// True for a role that the leader never has, or for an alias of one.
    fn is_other_role(&self, word: &str) -> bool {
        let is_meant = |role: &&str| {
            *role == word
                || ROLE_ALIASES.iter().any(|it| *it == (role, word) || *it == (word, role))
        };
        self.profile.leadership.other_roles.iter().any(is_meant)
    }

    /// Checks that some node has all variables that a count compares.
    fn check_counted(&self, counted: &Condition) -> Result<(), String> {
        let (Condition::And(parts) | Condition::Or(parts)) = counted else { return Ok(()) };
        let own = parts.iter().filter_map(|part| match part {
            Condition::Compare { left: Expr::Path(path), .. }
            | Condition::Truth(Expr::Path(path)) => {
                self.variables.contains(&path.head.name).then_some(&*path.head.name)
            }
            _ => None,
        });
        let own: Vec<&str> = own.collect();
        let mut nodes = 0..self.facts.borrowed_names().len();
        match nodes.any(|node| own.iter().all(|name| has_variable(self.facts, node, name))) {
            true => Ok(()),
            false => Err(format!("no node has all of {}: count each on its own", own.join(", "))),
        }
    }

    /// Checks that no two parts compare one variable with different words, as in `leader = A and leader = B`.
    fn exclusive(
        &self,
        parts: &[Condition],
        wanted: Operator,
        in_count: bool,
    ) -> Result<(), String> {
        let mut earlier: Vec<(&Expr, String)> = Vec::new();
        for part in parts {
            let Condition::Compare { left, operator, right } = part else { continue };
            let (Side::Variable(reading), Side::Value(value)) =
                (self.side(left, None, in_count), self.side(right, Some(left), in_count))
            else {
                continue;
            };
            // Other shapes have several spellings for one value.
            let text = match self.shape(reading, true) {
                _ if *operator != wanted || matches!(reading.owner, Owner::Several(_)) => continue,
                Ok(Shape::Member | Shape::Node | Shape::Truth) => value.text,
                Ok(Shape::Word(_)) => {
                    value.text.replace("leading", "leader").replace("following", "follower")
                }
                Ok(Shape::Number) => value.text.trim_start_matches(['+', '0']).to_string(),
                _ => continue,
            };
            if earlier.iter().any(|(other, known)| *other == left && *known != text) {
                let other = if wanted == Operator::Equal { "or" } else { "and" };
                return Err(format!(
                    "{left} has only one value at a time, did you mean `{other}`?"
                ));
            }
            earlier.push((left, text));
        }
        Ok(())
    }
}

/// The operator that says the same with the two sides swapped.
fn mirrored(operator: Operator) -> Option<Operator> {
    Some(match operator {
        Operator::Less => Operator::More,
        Operator::AtMost => Operator::AtLeast,
        Operator::More => Operator::Less,
        Operator::AtLeast => Operator::AtMost,
        Operator::Equal | Operator::NotEqual => operator,
        Operator::Contains => return None,
    })
}

/// Checks that two variables can have the same value.
fn comparable(one: &Shape, other: &Shape) -> Result<(), String> {
    let is_term = |entry: &Shape, number: &Shape| matches!(entry, Shape::Entry(it) if number.kind() == Shape::Numbered(*it).kind());
    match (one, other, one.kind().zip(other.kind())) {
        (Shape::List(one), Shape::List(other), _) => comparable(one, other),
        _ if is_term(one, other) || is_term(other, one) => Ok(()),
        (.., Some((one, other))) if one != other => Err(format!("it compares {one} with {other}")),
        _ => Ok(()),
    }
}

fn quantifier(owner: Owner) -> &'static str {
    match owner {
        Owner::Several(quantifier) => quantifier.word(),
        _ => "count",
    }
}

fn only_up(word: &str) -> String {
    format!(
        "`{word}` covers only the nodes that are up: name a node, as in A.up, or write count(up) < 3"
    )
}
