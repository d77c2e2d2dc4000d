//! A node's state and messages as JSON text. Only the top level is split into fields, because most steps read nothing deeper.

use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::inspect::Variable;
use quorarium_engine::protocol::value::Value;
use serde::de::{Deserializer, MapAccess, Visitor};
use serde_json::Value as Json;
use serde_json::value::RawValue;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Range;
use std::rc::Rc;

pub const BYTES_MAX: usize = 64 * 1024;
const DEPTH_MAX: usize = 32;

/// A JSON object. Copies share it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Object(Rc<Fields>);

#[derive(Debug, Default, PartialEq, Eq)]
struct Fields {
    text: Box<str>,
    /// The name of each field, and the place of its value in the text.
    places: Vec<(&'static str, Range<usize>)>,
}

impl Object {
    /// Splits valid JSON into its fields. `what` is its name in the error.
    pub fn read(text: &str, what: &str) -> Result<Object, String> {
        let places = serde_json::Deserializer::from_str(text)
            .deserialize_map(Places(text))
            .map_err(|_| format!("{what} must be an object, but it is {}.", shortened(text)))?;
        Ok(Object(Rc::new(Fields { text: text.into(), places })))
    }

    /// The same fields in another text, given the position there of each position in this one.
    pub fn moved(&self, text: &str, position: impl Fn(usize) -> usize) -> Object {
        let places = self.0.places.iter();
        let places = places.map(|(name, it)| (*name, position(it.start)..position(it.end)));
        Object(Rc::new(Fields { text: text.into(), places: places.collect() }))
    }

    /// The JSON text, which is `null` for the default value.
    pub fn text(&self) -> &str {
        if self.0.text.is_empty() { "null" } else { &self.0.text }
    }

    /// Each field's name and JSON text.
    pub fn fields(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.0.places.iter().map(|(name, place)| (*name, &self.0.text[place.clone()]))
    }

    /// A field's JSON text.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.fields().find(|(known, _)| *known == name).map(|(_, text)| text)
    }

    /// A field that holds a whole number that is not negative.
    pub fn number(&self, name: &str) -> Option<u64> {
        self.get(name)?.parse().ok()
    }

    /// A field that holds a string.
    pub fn string(&self, name: &str) -> Option<String> {
        serde_json::from_str(self.get(name)?).ok()
    }

    /// The term, or what other protocols call it.
    pub fn epoch(&self) -> u64 {
        self.named_epoch().map_or(0, |(_, number)| number)
    }

    /// The same number with the protocol's word for it, or `None` if there is no such field.
    pub(crate) fn named_epoch(&self) -> Option<(&'static str, u64)> {
        let fields = [
            ("currentTerm", "term"),
            ("term", "term"),
            ("view", "view"),
            ("viewNumber", "view"),
            ("epoch", "epoch"),
        ];
        fields.into_iter().find_map(|(name, word)| Some((word, self.number(name)?)))
    }
}

impl Hash for Object {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.text.hash(state);
    }
}

struct Places<'t>(&'t str);

impl<'t> Visitor<'t> for Places<'t> {
    type Value = Vec<(&'static str, Range<usize>)>;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<M: MapAccess<'t>>(self, mut map: M) -> Result<Self::Value, M::Error> {
        let mut places = Vec::new();
        while let Some((name, value)) = map.next_entry::<String, &RawValue>()? {
            places.extend(
                self.0.substr_range(value.get()).map(|place| (intern(&name), place.into())),
            );
        }
        Ok(places)
    }
}

/// The names that this module looks up, which have to be known however full the table is.
const RESERVED: &str = "type role currentTerm votedFor log commitIndex matchIndex term view viewNumber epoch entries \
    leader primary candidate follower backup granted voteGranted success ok commitNumber";

/// A name with the lifetime that the simulator wants. Interned names are never freed, so once there are very many, and for very
/// long ones, this returns a placeholder.
pub fn intern(name: &str) -> &'static str {
    const NAMES_MAX: usize = 10_000;
    const LENGTH_MAX: usize = 100;
    thread_local! {
        static NAMES: RefCell<BTreeSet<&'static str>> = const { RefCell::new(BTreeSet::new()) };
    }
    NAMES.with_borrow_mut(|names| {
        if names.is_empty() {
            names.extend(RESERVED.split(' '));
        }
        match names.get(name) {
            Some(known) => *known,
            None if names.len() >= NAMES_MAX || name.len() > LENGTH_MAX => "…",
            None => {
                let name: &'static str = name.to_string().leak();
                names.insert(name);
                name
            }
        }
    })
}

/// Checks the size and depth of valid JSON, and that its numbers are whole. `what` is its name in the error.
pub fn check(text: &str, what: &str) -> Result<(), String> {
    if text.len() > BYTES_MAX {
        return Err(format!("{what} is larger than the limit of 64 KB."));
    }
    let (mut depth, mut bytes, mut previous) = (0, text.bytes(), 0);
    while let Some(byte) = bytes.next() {
        match byte {
            b'"' => {
                while let Some(inner) = bytes.next().filter(|it| *it != b'"') {
                    if inner == b'\\' {
                        bytes.next();
                    }
                }
            }
            b'[' | b'{' if depth == DEPTH_MAX => {
                return Err(format!(
                    "{what} is nested deeper than the limit of {DEPTH_MAX} levels."
                ));
            }
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth -= 1,
            b'.' | b'e' | b'E' if u8::is_ascii_digit(&previous) => {
                let path = serde_json::from_str(text).ok().and_then(|it| path_of_fraction(&it));
                let path = path.unwrap_or_default();
                return Err(format!("{what}{path} is not a whole number; use whole numbers only."));
            }
            _ => {}
        }
        previous = byte;
    }
    Ok(())
}

fn path_of_fraction(value: &Json) -> Option<String> {
    match value {
        Json::Number(number) => number.is_f64().then(String::new),
        Json::Array(items) => (0..)
            .zip(items)
            .find_map(|(index, item)| Some(format!("[{index}]{}", path_of_fraction(item)?))),
        Json::Object(fields) => {
            fields.iter().find_map(|(name, it)| Some(format!(".{name}{}", path_of_fraction(it)?)))
        }
        _ => None,
    }
}

/// A string as JSON.
pub fn quoted(text: &str) -> String {
    Json::from(text).to_string()
}

/// The beginning of a text, for a sentence.
pub fn shortened(text: &str) -> String {
    const SHOWN: usize = 60;
    match text.char_indices().nth(SHOWN) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}

/// JSON text as a variable for the inspector and for conditions.
pub struct Shown<'a>(pub &'a str);

impl Shown<'_> {
    pub fn to_value(&self) -> Value {
        serde_json::from_str(self.0).map_or(Value::None, |json| value(&json))
    }
}

impl Variable for Shown<'_> {
    fn value(&self, _cluster: &Cluster) -> Value {
        self.to_value()
    }

    fn digest(&self) -> u64 {
        Digest::of(self.0)
    }
}

/// Commands are shown without their calls, and log entries as `term:command`, just as they are for our own protocols.
fn value(json: &Json) -> Value {
    match json {
        Json::Null => Value::None,
        Json::Bool(truth) => Value::Bool(*truth),
        Json::Number(number) => Value::from_text(&number.to_string()),
        Json::String(text) => match super::command::parse(text) {
            Some(command) => Value::from_text(&command.to_string()),
            None => Value::from_text(text),
        },
        Json::Array(items) => Value::List(items.iter().map(value).collect()),
        Json::Object(fields) => match super::figure_2::entry(json).ok() {
            Some(entry) if fields.len() == 2 => Value::from_text(&entry.to_string()),
            _ => fields.iter().map(|(name, it)| (name.clone(), value(it))).collect(),
        },
    }
}
