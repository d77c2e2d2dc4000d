//! Values as people read and write them: in the inspector, in conditions and in `--json`.

use super::time::Micros;
use litemap::LiteMap;
use std::fmt;

/// The highest term, round, epoch or counter that a text may give. Protocols count on from it, and no run comes as far.
pub const COUNTER_MAX: u64 = 1_000_000_000;

/// Reads a number that protocols count up; `what` is its name in the error.
pub(crate) fn parse_counter(text: &str, what: &str) -> Result<u64, String> {
    let number = text.parse().ok().filter(|number| *number <= COUNTER_MAX);
    number.ok_or_else(|| {
        format!(
            "\"{text}\" is not a valid {what}: write a whole number no greater than {COUNTER_MAX}"
        )
    })
}

/// A number as prose has it: 85,333.
pub fn grouped(number: u64) -> String {
    match number {
        ..1_000 => number.to_string(),
        _ => format!("{},{:03}", grouped(number / 1_000), number % 1_000),
    }
}

/// The value of a variable, free of any protocol's types.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// Nothing: no vote, no leader, or a volatile variable of a crashed node.
    None,
    /// `true` or `false`.
    Bool(bool),
    /// A whole number.
    Number(i64),
    /// A length of time, or an instant.
    Duration(Micros),
    /// A word: a node, a role, a log entry, a command.
    Word(String),
    /// Values in order; the first has index 1.
    List(Vec<Value>),
    /// Values by name, such as `nextIndex` by node or `state` by key.
    Map(LiteMap<String, Value>),
}

impl Value {
    /// The value that a word of text stands for: `none`, `true`, a number, a duration, or itself.
    ///
    /// Variables and scenario literals both pass through here, so that a command's `1` and a typed `1` are equal.
    pub fn from_text(text: &str) -> Value {
        match text {
            "none" => Value::None,
            "true" => Value::Bool(true),
            "false" => Value::Bool(false),
            _ => match text.parse::<i64>() {
                Ok(number) if number.to_string() == text => Value::Number(number),
                _ => match text.parse::<Micros>() {
                    Ok(duration) if duration.to_string() == text => Value::Duration(duration),
                    _ => Value::Word(text.to_string()),
                },
            },
        }
    }

    /// As text, and of a long list only the end.
    pub fn abridged(&self) -> String {
        let Value::List(items) = self else { return self.to_string() };
        let end = Value::end_of_list(items.len(), &|position| items[position].clone());
        end.unwrap_or_else(|| self.to_string())
    }

    /// The abridged text of a list with this length and these items, if it is long enough to have one.
    pub(crate) fn end_of_list(length: usize, item: &dyn Fn(usize) -> Value) -> Option<String> {
        (length > 100).then(|| {
            let earlier = length - 12;
            let last = Value::List((earlier..length).map(item).collect());
            format!("{earlier} earlier items, then {last}")
        })
    }

    /// The kind of the value, for errors about comparisons that make no sense.
    pub fn kind(&self) -> &'static str {
        match self {
            Value::None => "none",
            Value::Bool(_) => "true or false",
            Value::Number(_) => "a number",
            Value::Duration(_) => "a duration",
            Value::Word(_) => "a word",
            Value::List(_) => "a list",
            Value::Map(_) => "a map",
        }
    }
}

/// Values by name. They are inserted one by one: collecting into a map sorts, with a copy of the code for every place.
impl FromIterator<(String, Value)> for Value {
    fn from_iter<I: IntoIterator<Item = (String, Value)>>(entries: I) -> Value {
        let mut map = LiteMap::new();
        for (name, value) in entries {
            map.insert(name, value);
        }
        Value::Map(map)
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::None => f.write_str("none"),
            Value::Bool(truth) => write!(f, "{truth}"),
            Value::Number(number) => write!(f, "{number}"),
            Value::Duration(duration) => write!(f, "{duration}"),
            Value::Word(word) => f.write_str(word),
            Value::List(items) => {
                f.write_str("[")?;
                for (i, item) in items.iter().enumerate() {
                    if i > 0 {
                        f.write_str(" ")?;
                    }
                    write!(f, "{item}")?;
                }
                f.write_str("]")
            }
            Value::Map(entries) => {
                f.write_str("{")?;
                for (i, (name, value)) in entries.iter().enumerate() {
                    if i > 0 {
                        f.write_str(" ")?;
                    }
                    write!(f, "{name}:{value}")?;
                }
                f.write_str("}")
            }
        }
    }
}
