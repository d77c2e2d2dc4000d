//! Collects everything that is said at a step, and finds the words in it that make claims.

use quorarium_engine::protocol::assertion::Assertion;
use quorarium_engine::protocol::fact::fill;
use quorarium_engine::protocol::key_moment::Phrase;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::Event;
use quorarium_engine::sim::world::World;

/// The words that make a claim in every protocol, each with the verb that a text must then carry.
pub const WORDING: &[(&str, &str)] = &[
    ("sends", "sent"),
    ("resends", "sent"),
    ("sent", "sent"),
    ("stores", "stored"),
    ("stored", "stored"),
    ("persisted", "stored"),
    ("votes for", "voted"),
    ("its vote to", "voted"),
    ("voted", "voted"),
    ("prepared", "prepared"),
    ("chosen", "chosen"),
    ("commits", "committed"),
    ("committed", "committed"),
    ("uncommitted", "committed"),
    ("final", "final"),
    ("elected", "elected"),
    ("wins", "elected"),
    ("won", "elected"),
    ("becomes the leader", "elected"),
    ("lost", "lost"),
    ("accepts writes", "serving"),
];

/// A text that a reader can see, with what it claims.
#[derive(Clone)]
pub struct Text {
    /// The ID of its rule, or its template.
    pub source: &'static str,
    /// The ID of the rule that it is about, if there is one.
    pub rule: &'static str,
    pub words: String,
    pub facts: Vec<(&'static str, Value)>,
    pub asserts: &'static [Assertion],
    /// True if its sentence about a send is left out, because the message waits for an fsync.
    pub is_unsent: bool,
}

impl Text {
    pub fn of(
        says: &'static str,
        asserts: &'static [Assertion],
        facts: &[(&'static str, Value)],
    ) -> Text {
        Text {
            source: says,
            rule: "",
            words: fill(says, facts),
            facts: facts.to_vec(),
            asserts,
            is_unsent: false,
        }
    }

    /// The value of a claim's argument. A word that names no fact stands for itself.
    pub fn argument(&self, name: &str) -> Value {
        let fact = self.facts.iter().find(|(known, _)| *known == name);
        fact.map_or_else(|| Value::Word(name.to_string()), |(_, value)| value.clone())
    }
}

/// True if a text has these whole words outside quotes. Case matters, so the name of a message is not a verb.
pub fn has_words(text: &str, words: &str) -> bool {
    let is_in_word = |letter: char| letter.is_alphanumeric() || letter == '-';
    text.match_indices(words).any(|(at, _)| {
        let is_quoted = text[..at].matches('"').count() % 2 == 1;
        !is_quoted
            && !text[..at].ends_with(is_in_word)
            && !text[at + words.len()..].starts_with(is_in_word)
    })
}

/// The sentences of a step, the headline after it, and the captions.
pub fn of_step(world: &World, event: &Event) -> Vec<Text> {
    let cited = event.citations.iter().filter(|it| !it.facts.is_empty());
    let mut all = Vec::from_iter(cited.map(|citation| Text {
        source: citation.rule.id,
        rule: citation.rule.id,
        words: format!("{} {}", citation.what(), citation.why()),
        facts: citation.facts.clone(),
        asserts: citation.rule.asserts,
        is_unsent: citation.is_unsent,
    }));

    let moment = world.key_moment();
    let (says, claim) = world.headline();
    let rule = moment.map_or("", |it| it.rule.id);
    all.push(Text { rule, ..Text::of(says, claim.asserts, &claim.facts) });

    let of_moment = moment.into_iter().flat_map(|it| it.phrases_at(world.steps()));
    let caption = |it: Phrase| Text { rule, ..Text::of(it.says, it.asserts, &claim.facts) };
    all.extend(of_moment.chain(claim.caption).map(caption));
    all
}
