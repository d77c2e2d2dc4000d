//! The operations of conditions on values: take a part of one, and compare two.

use super::condition::{Expr, Operator, PathSegment};
use super::spelling::command::assignment;
use super::word::did_you_mean;
use quorarium_engine::protocol::value::Value;
use std::cmp::Ordering;
use std::fmt::Display;

/// Compares two values; the names are the nodes', in the order of the cluster.
pub(super) fn compare(
    names: &[String],
    left: &Value,
    operator: Operator,
    right: &Value,
) -> Result<bool, String> {
    let none = *left == Value::None || *right == Value::None;
    match operator {
        Operator::Equal | Operator::NotEqual if none => {
            Ok((left == right) == (operator == Operator::Equal))
        }
        _ if none => Ok(false),
        Operator::Contains => contains(left, right),
        _ if matches!((left, right), (Value::Bool(_), Value::Word(_))) => {
            Err(format!("expected true or false, but found \"{right}\""))
        }
        // A read on a service returns a list, or a word if it fails.
        Operator::Equal | Operator::NotEqual
            if matches!((left, right), (Value::Word(_), Value::List(_))) =>
        {
            Ok(operator == Operator::NotEqual)
        }
        _ if left.kind() != right.kind() => Err(format!(
            "{left} is {} and {right} is {}, so they cannot be compared",
            left.kind(),
            right.kind()
        )),
        Operator::Equal => Ok(are_same(left, right)),
        Operator::NotEqual => Ok(!are_same(left, right)),
        Operator::Less => Ok(order(names, left, right)? == Ordering::Less),
        Operator::AtMost => Ok(order(names, left, right)? != Ordering::Greater),
        Operator::More => Ok(order(names, left, right)? == Ordering::Greater),
        Operator::AtLeast => Ok(order(names, left, right)? != Ordering::Less),
    }
}

/// True if two values are equal. A command is the same whichever sign it is written with: the page shows `x=1` as `x←1`.
fn are_same(left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::Word(left), Value::Word(right)) => {
            left == right
                || assignment(right).as_ref() == Some(left)
                || assignment(left).as_ref() == Some(right)
        }
        (Value::List(left), Value::List(right)) => {
            left.len() == right.len()
                && left.iter().zip(right).all(|(left, right)| are_same(left, right))
        }
        _ => left == right,
    }
}

/// The order of two values: numbers and times have one, and so have `round.proposer` and `epoch.counter`.
fn order(names: &[String], left: &Value, right: &Value) -> Result<Ordering, String> {
    match (left, right) {
        (Value::Number(left), Value::Number(right)) => Ok(left.cmp(right)),
        (Value::Duration(left), Value::Duration(right)) => Ok(left.cmp(right)),
        (Value::Word(left), Value::Word(right)) => match (rank(names, left), rank(names, right)) {
            (Some(left), Some(right)) => Ok(left.cmp(&right)),
            _ => Err(format!("{left} and {right} cannot be compared with < or >")),
        },
        _ => Err(format!("{} cannot be compared with < or >", left.kind())),
    }
}

/// `2.P1` by round and then by the proposer's position in the cluster; `1.7` by epoch and then by counter. A ballot
/// without a proposer is the highest of its round.
fn rank(names: &[String], number: &str) -> Option<(u64, u64)> {
    let Some((round, tail)) = number.split_once('.') else {
        return Some((number.parse().ok()?, u64::MAX));
    };
    let position = || {
        names.iter().position(|name| name == tail).and_then(|position| u64::try_from(position).ok())
    };
    Some((round.parse().ok()?, tail.parse().ok().or_else(position)?))
}

/// The part of a value that an index and the names after the dots ask for. Every part of nothing is nothing.
pub(super) fn part_of(
    path: &dyn Display,
    value: Value,
    first_index: u64,
    index: Option<&str>,
    rest: &[PathSegment],
) -> Result<Value, String> {
    let (mut value, mut first_index) = (value, first_index);
    if let Some(index) = index {
        (value, first_index) = (element(path, value, first_index, index)?, 1);
    }
    for part in rest {
        value = match (part.name.as_str(), value) {
            (_, Value::None) => Value::None,
            ("length", Value::List(items)) => {
                let last = (first_index.saturating_sub(1))
                    .saturating_add(u64::try_from(items.len()).unwrap_or(u64::MAX));
                Value::Number(i64::try_from(last).unwrap_or(i64::MAX))
            }
            ("terms", Value::List(items)) => Value::List(items.iter().map(term_of).collect()),
            (key, Value::Map(mut entries)) => match entries.remove(key) {
                Some(value) => value,
                None => {
                    return Err(format!(
                        "{path} has no field \"{key}\"{}",
                        did_you_mean(key, entries.keys())
                    ));
                }
            },
            (name, other) => {
                return Err(format!("{path} is {}, so it has no field \"{name}\"", other.kind()));
            }
        };
        if let Some(index) = &part.index {
            (value, first_index) = (element(path, value, first_index, index)?, 1);
        }
    }
    Ok(value)
}

/// An element by its absolute index, or an entry by its key; nothing where there is none.
fn element(
    path: &dyn Display,
    value: Value,
    first_index: u64,
    index: &str,
) -> Result<Value, String> {
    match value {
        Value::None => Ok(Value::None),
        Value::Map(mut entries) => Ok(entries.remove(index).unwrap_or(Value::None)),
        Value::List(mut items) => {
            let index: u64 = index
                .parse()
                .map_err(|_| format!("{path}: \"{index}\" is not a valid index: expected a whole number, starting at 1"))?;
            let position =
                index.checked_sub(first_index).and_then(|position| usize::try_from(position).ok());
            Ok(position
                .filter(|position| *position < items.len())
                .map_or(Value::None, |position| items.swap_remove(position)))
        }
        other => Err(format!("{path}: {} cannot be indexed", other.kind())),
    }
}

/// The term, ballot or zxid of an entry, which may be nothing but that; a gap has none.
fn term_of(entry: &Value) -> Value {
    match entry {
        Value::Word(text) => match text.split_once(':') {
            Some((term, _)) => Value::from_text(term),
            None if text.starts_with(|first: char| first.is_ascii_digit()) => entry.clone(),
            None => Value::None,
        },
        Value::Number(_) => entry.clone(),
        _ => Value::None,
    }
}

/// True for a variable that holds ballots or log entries, given the names of those variables.
pub(super) fn is_numbered(side: &Expr, numbered: &[&str]) -> bool {
    let Expr::Path(path) = side else { return false };
    let parent = &*path.tail.iter().rev().nth(1).unwrap_or(&path.head).name;
    let name = &*path.tail.last().unwrap_or(&path.head).name;
    parent != "state" && (name == "terms" || numbered.contains(&name) || numbered.contains(&parent))
}

/// Entries or ballots without the parts that the other side of a comparison leaves out, so that `2:x=1` equals `2`, `1.2:x=1`
/// equals `1.2`, and `10.S1:X` equals `10:X` and `10`.
pub(super) fn as_stated(entries: &Value, other: &Value) -> Value {
    match (entries, other) {
        (Value::List(items), Value::List(others)) if items.len() == others.len() => {
            Value::List(items.iter().zip(others).map(|(it, other)| as_stated(it, other)).collect())
        }
        (Value::List(items), _) => {
            Value::List(items.iter().map(|it| as_stated(it, other)).collect())
        }
        (Value::Word(entry), Value::Word(_) | Value::Number(_))
            if term_of(entries) != Value::None && term_of(other) != Value::None =>
        {
            let (number, command) = entry.split_at(entry.find(':').unwrap_or(entry.len()));
            let is_plain = matches!(term_of(other), Value::Number(_));
            let number = match number.split_once('.') {
                Some((round, node)) if is_plain && node.parse::<u64>().is_err() => round,
                _ => number,
            };
            match other {
                Value::Word(other) if other.contains(':') => {
                    Value::Word([number, command].concat())
                }
                Value::Word(_) => Value::Word(number.to_string()),
                _ => Value::from_text(number),
            }
        }
        _ => entries.clone(),
    }
}

/// True if a list has an element, or a text a part.
fn contains(whole: &Value, part: &Value) -> Result<bool, String> {
    match (whole, part) {
        (Value::List(_), Value::List(_)) => {
            Err("the right side of `contains` must be a single element, not a list".into())
        }
        (Value::List(items), element) => Ok(items.iter().any(|item| are_same(item, element))),
        (Value::Word(text), part @ (Value::Word(_) | Value::Number(_) | Value::Duration(_))) => {
            let part = part.to_string();
            Ok(text.contains(&part) || assignment(&part).is_some_and(|part| text.contains(&part)))
        }
        (Value::Word(_), other) => Err(format!("a string cannot contain {}", other.kind())),
        (other, _) => Err(format!(
            "the left side of `contains` must be a list or a string, not {}",
            other.kind()
        )),
    }
}
