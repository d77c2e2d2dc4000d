//! Citations: the rule that a step carried out, and the facts that fill the rule's sentence.

use super::cluster::{Cluster, NodeId, NodeSet};
use super::command::written;
use super::inspect::Variable;
use super::rule::{Counts, Rule};
use super::value::Value;

/// A rule that a step carried out, with the step's values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Citation {
    /// The rule.
    pub rule: &'static Rule,
    /// The values, by name; none if nobody looks, or if the rule was carried out and there is nothing to say of it.
    pub facts: Vec<(&'static str, Value)>,
    /// The nodes that it counted, if it decided by counting.
    pub counted: Option<Counted>,
}

/// Nodes that were counted, and found to be enough.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counted {
    /// The decision in two words: "elected A", "committed 5".
    pub decided: String,
    /// The nodes, with the one that counted if it counts itself.
    pub nodes: NodeSet,
    /// The rule that records a node's answer.
    pub through: &'static Rule,
}

impl Citation {
    /// `me` cites a rule. `reader` is the cluster whose names the facts use; without it no text is made.
    #[inline(never)]
    pub fn new(rule: &'static Rule, me: NodeId, facts: &[Fact], reader: Option<&Cluster>) -> Self {
        let Some(cluster) = reader.filter(|_| !facts.is_empty()) else {
            return Citation { rule, facts: Vec::new(), counted: None };
        };
        let mut values = vec![("me", me.value(cluster))];
        values.extend(facts.iter().map(|(name, value)| (*name, value.value(cluster))));
        let counted = rule.counts.and_then(|Counts { nodes, decides, through }| {
            let (_, counted) = facts.iter().find(|(name, _)| *name == nodes)?;
            Some(Counted { decided: fill(decides, &values), nodes: counted.nodes(), through })
        });
        Citation { rule, facts: values, counted }
    }

    /// The sentence of the step: "C grants its vote to B." Empty if there is nothing to say.
    pub fn what(&self) -> String {
        self.fill(self.rule.what)
    }

    /// The reason, with the numbers compared.
    pub fn why(&self) -> String {
        self.fill(self.rule.why)
    }

    fn fill(&self, sentence: &str) -> String {
        if self.facts.is_empty() { String::new() } else { fill(sentence, &self.facts) }
    }
}

/// A value that a step names when it cites a rule.
pub type Fact<'a> = (&'static str, &'a dyn Variable);

/// Facts as [`Outbox::cite`](super::outbox::Outbox::cite) takes them: a variable by its own name, or a value by
/// another, such as `facts![candidate, last = message.last]`.
#[macro_export]
macro_rules! facts {
    (@ $name:ident) => { &$name };
    (@ $name:ident $value:expr) => { &$value };
    ($($name:ident $(= $value:expr)?),* $(,)?) => {
        &[$((stringify!($name), $crate::protocol::fact::facts!(@ $name $($value)?) as &dyn $crate::protocol::inspect::Variable)),*]
    };
}
pub use facts;

/// Puts facts into a sentence: `{term}` becomes the value of `term`, and `{leader|nobody}` that of `leader`, or
/// "nobody" if there is none. A name without a fact stays as it is, braces and all, which `tests/protocols/sentences.rs` does not
/// let pass.
pub fn fill(sentence: &str, facts: &[(&'static str, Value)]) -> String {
    let mut filled = String::new();
    let mut rest = sentence;
    while let Some((before, (place, after))) =
        rest.split_once('{').and_then(|(before, from)| Some((before, from.split_once('}')?)))
    {
        let (name, otherwise) = place.split_once('|').unwrap_or((place, "none"));
        filled.push_str(before);
        match facts.iter().find(|(known, _)| *known == name) {
            Some((_, value)) => filled.push_str(&in_prose(value, otherwise)),
            None => filled.extend(["{", place, "}"]),
        }
        rest = after;
    }
    filled + rest
}

/// The names in braces in a sentence.
pub fn names(sentence: &str) -> impl Iterator<Item = &str> {
    let places = sentence.split('{').skip(1).filter_map(|from| from.split_once('}'));
    places.map(|(place, _)| place.split('|').next().unwrap_or_default())
}

/// A value as a sentence has it: `B`, `B and C`, `B, C and D`.
fn in_prose(value: &Value, otherwise: &str) -> String {
    match value {
        Value::None => otherwise.to_string(),
        Value::List(items) => {
            let words: Vec<String> = items.iter().map(|item| in_prose(item, otherwise)).collect();
            match words.as_slice() {
                [] => otherwise.to_string(),
                [one] => one.clone(),
                [first @ .., last] => format!("{} and {last}", first.join(", ")),
            }
        }
        value => written(&value.to_string()),
    }
}

/// Places in a log, one after the other: the word for a place, the first and the last. "entry 3", "slots 4 to 6".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Places(pub &'static str, pub u64, pub u64);

impl Variable for Places {
    fn value(&self, _cluster: &Cluster) -> Value {
        match self {
            Places(_, first, last) if first > last => Value::None,
            Places(name, first, last) if first == last => Value::Word(format!("{name} {first}")),
            Places("entry", first, last) => Value::Word(format!("entries {first} to {last}")),
            Places(name, first, last) => Value::Word(format!("{name}s {first} to {last}")),
        }
    }
    fn digest(&self) -> u64 {
        super::digest::Digest::of(self)
    }
}

/// An owner, as a sentence about the first node names it: "its own" or "B's".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Whose(pub NodeId, pub NodeId);

impl Variable for Whose {
    fn value(&self, cluster: &Cluster) -> Value {
        let Whose(me, owner) = self;
        Value::Word(if me == owner {
            "its own".to_string()
        } else {
            format!("{}'s", cluster.name(*owner))
        })
    }
    fn digest(&self) -> u64 {
        super::digest::Digest::of(self)
    }
}
