//! Turns typed words into tokens. Synonyms get the same key, and so do the spellings of a node, an entry or a value.

use crate::scenario::word::distance;
use crate::tools::can_this_happen::topics::{Topics, join_pairs};
use quorarium_engine::protocol::domain::Numbering;
use quorarium_engine::protocol::invariant::title;

/// Each line has a key, and then the words that stand for it. Words without a key do not change a question.
const LEXICON: &str = "
: a an the be been being is are was were to of in on at for from by as it its that this there and or has have does do did
: become becomes becoming became still actually really please here happen happens up end ends log logs cluster system than we i you
: state somehow possibly their they they're themselves made make makes exist exists think thinks believe believes
can: can could may might possible possibility able way chance eligible allowed
not: not never no cannot can't cant won't wont isn't doesn't couldn't impossible nobody none neither unable prevent prevents
sure: must always guaranteed guarantee guarantees will would should shall certain certainly definitely necessarily sure only
if: if when after while with assuming assume suppose given even unless though although but before until despite
without: without
who: who which what whom list
any: any anyone anybody someone somebody some
node: node nodes server servers replica replicas peer peers machine machines member members candidate candidates s
leader: leader leaders lead leads leading leadership primary primaries master masters
elected: elected elect elects
win: win wins won winner winners winning
election: election elections
next: next upcoming immediately now directly
ever: ever eventually later someday sometime future point
new: new fresh
another: another other own
two: two both multiple several dual
more: more
one: one single
same: same
different: different conflicting distinct differing diverge diverging disagree
term: term terms epoch epochs
time: time moment
once: once simultaneously simultaneous concurrently concurrent together
vote: vote votes voted voting
get: get gets got getting receive receives obtain gain collect
grant: grant grants give gives cast
majority: majority quorum enough
entry: entry entries index indexes indices slot slots position transaction transactions txn command commands zxid
write: write writes request requests data
value: value values
overwritten: overwritten overwrite overwrites overwriten overwrote overridden replaced replace truncated truncate
overwritten: removed deleted erased discarded dropped undone reverted rollback
lost: lost lose loses losing loose disappear disappears vanish missing
committed: committed commit commits commited acknowledged
chosen: chosen choose chooses choosen chose decided decide decides agreed picked selected
change: change changes changed
apply: apply applies applied execute executes executed deliver delivers delivered
safe: safe safely
invariant: invariant invariants safety property properties
violated: violated violate violates violation broken break breaks
down: down crash crashes crashed crashing fail fails failed failure dead dies die died offline isolated killed unreachable
stay: stay stays stayed remain remains goes go
step: step steps stepping stepped
stepdown: deposed demoted resign
split: split splits
brain: brain
tie: tie tied
roll: roll rolled
back: back
progress: progress
proposer: proposer proposers
adopt: adopt adopts adopted
kept: kept keep survive survives durable
twice: twice
last: last latest final
least: least
unknown: stale less most many how why where uncommitted unsafe accepted accept read reads reader late test text note lots";

/// Pairs of adjacent keys that stand for another key.
const PHRASES: [(&str, &str); 20] = [
    ("more one", "two"),
    ("same time", "once"),
    ("one time", "once"),
    ("same term", "sameterm"),
    ("one term", "sameterm"),
    ("same election", "sameterm"),
    ("one election", "sameterm"),
    ("same entry", "sameindex"),
    ("next term", "next"),
    ("any ever", "ever"),
    ("least one", "any"),
    ("one entry", "sameindex"),
    ("step down", "stepdown"),
    ("lost leader", "stepdown"),
    ("roll back", "overwritten"),
    ("vote twice", "invariant:One Vote a Term"),
    ("split vote", "tie"),
    ("vote split", "tie"),
    ("split brain", "brain"),
    ("stay down", "down"),
];

const ORDINALS: [&str; 9] =
    ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth"];

/// The words that show that an "a" before them is a node rather than an article.
const VERBS: &str = "be is become becomes win wins get gets ever still lose step lead leads can and or to from in if crash \
    crashes fails dies down stays grant give eventually next votes as";

/// The first words of a question about what is the case.
const OPENERS: [&str; 9] = ["is", "are", "was", "were", "has", "have", "does", "do", "did"];

#[derive(Clone, Debug)]
pub struct Token {
    /// A key of the lexicon, a key with a name such as `node:S1`, `owner:S1`, `index:3`, `term:2` or `value:Y`, or `unknown`.
    pub key: String,
    /// The words as they were typed.
    pub typed: String,
    /// The word before them, in lower case.
    pub before: String,
}

impl Token {
    /// Its name, if it is of this kind.
    pub fn name(&self, kind: &str) -> Option<&str> {
        self.key.strip_prefix(kind)?.strip_prefix(':')
    }
}

pub fn has(tokens: &[Token], key: &str) -> bool {
    tokens.iter().any(|it| it.key == key)
}

pub fn of(text: &str, topics: &Topics) -> Vec<Token> {
    let words = split(text, topics);
    let lower: Vec<String> = words.iter().map(|it| it.to_ascii_lowercase()).collect();
    let (mut tokens, mut at) = (Vec::<Token>::new(), 0);
    while at < words.len() {
        let (length, key) = invariant(&lower[at..], topics)
            .unwrap_or_else(|| (1, key(&words[at], &lower, at, tokens.last(), topics)));
        let before = at.checked_sub(1).map_or(String::new(), |it| lower[it].clone());
        if !key.is_empty() {
            tokens.push(Token { key, typed: words[at..at + length].join(" "), before });
            join_phrase(&mut tokens);
        }
        at += length;
    }
    let asks = lower.first().is_some_and(|it| OPENERS.contains(&it.as_str()));
    if (asks || has(&tokens, "who")) && !has(&tokens, "can") {
        tokens.push(Token { key: "fact".into(), typed: String::new(), before: String::new() });
    }
    tokens
}

/// The words without their punctuation. Hyphens separate words, except in a name.
fn split(text: &str, topics: &Topics) -> Vec<String> {
    let text = text.replace('’', "'").replace('←', "=");
    let text = if has_zxids(topics) { join_pairs(&text, '.') } else { text };
    let words = text.split(|it: char| it.is_whitespace() || ",;?!()[]#\"“”`".contains(it));
    let is_name = |word: &str| {
        let mut names = topics.nodes.iter().chain(&topics.values);
        names.any(|it| it.eq_ignore_ascii_case(word.trim_end_matches("'s")))
    };
    let words = words.map(|it| it.trim_matches(['.', ':', '\'']));
    let parts = words.flat_map(|word| word.split(move |it| it == '-' && !is_name(word)));
    parts.filter(|it| !it.is_empty()).map(String::from).collect()
}

fn has_zxids(topics: &Topics) -> bool {
    topics.protocol.numbering() == Some(Numbering::Zxid)
}

/// The length and the key of the invariant that these words begin with.
fn invariant(words: &[String], topics: &Topics) -> Option<(usize, String)> {
    topics.invariants.iter().find_map(|name| {
        [title(name), name].into_iter().find_map(|spelling| {
            let parts: Vec<&str> = spelling.split([' ', '-']).collect();
            let is_it = parts.len() <= words.len()
                && parts.iter().zip(words).all(|(part, word)| part.eq_ignore_ascii_case(word));
            is_it.then(|| (parts.len(), format!("invariant:{name}")))
        })
    })
}

fn join_phrase(tokens: &mut Vec<Token>) {
    let [.., first, second] = &mut tokens[..] else { return };
    let keys = format!("{} {}", first.key, second.key);
    if let Some((_, key)) = PHRASES.iter().find(|(phrase, _)| *phrase == keys) {
        (first.key, first.typed) = (key.to_string(), format!("{} {}", first.typed, second.typed));
        tokens.pop();
    }
}

/// The key of the word at a position, which is empty if the word does not matter.
fn key(typed: &str, words: &[String], at: usize, last: Option<&Token>, topics: &Topics) -> String {
    let word = words[at].trim_end_matches("'s");
    let (is_possessive, typed) = (word != words[at], &typed[..word.len()]);
    let after = |count: usize| words.get(at + count).map_or("", String::as_str);
    let (previous, next) = (last.map_or("", |it| &it.key), concept(after(1)).unwrap_or_default());
    let node = |name: &str| format!("{}:{name}", if is_possessive { "owner" } else { "node" });
    if word == "a" && !is_possessive {
        let is_named = last
            .is_some_and(|it| it.key == "node" && it.typed.eq_ignore_ascii_case(&words[at - 1]));
        let acts = VERBS.split_whitespace().any(|it| it == after(1))
            || (after(1), after(2)) == ("vote", "for");
        if !(is_named || acts || after(1).is_empty() || (typed == "A" && at > 0)) {
            return String::new();
        }
    }
    let digits = word.trim_end_matches(['s', 't', 'n', 'd', 'r', 'h']);
    let ordinal = ORDINALS.iter().position(|it| *it == word).map(|it| it as u64 + 1);
    match (digits.parse::<u64>().ok().or(ordinal), previous) {
        (Some(index), "entry") => return format!("index:{index}"),
        (Some(index), _) if previous.starts_with("index:") && words[at - 1] == "and" => {
            return format!("index:{index}");
        }
        (Some(term), "term") => return format!("term:{term}"),
        (Some(index), _)
            if (digits != word || ordinal.is_some()) && (next == "entry" || after(1) == "log") =>
        {
            return format!("index:{index}");
        }
        (Some(2), _) if previous != "node" && after(1).ends_with('s') && !next.is_empty() => {
            return "two".into();
        }
        (Some(1), "more") => return "one".into(),
        (Some(2), _) if next == "different" => return "two".into(),
        _ => {}
    }
    if let Some(value) = named(topics.all_values(), typed) {
        return format!("value:{value}");
    }
    let numbered = || {
        let number = |name: &String| name.trim_start_matches(char::is_alphabetic) == word;
        only(topics.nodes.iter().filter(|it| number(it)))
    };
    if let Some(name) = named(topics.nodes.iter(), typed).or_else(numbered) {
        return node(name);
    }
    let mut entries = topics.entries.iter();
    if let Some(entry) = entries.find(|it| it.command.eq_ignore_ascii_case(word)) {
        return format!("command:{}", entry.command);
    }
    match concept(word) {
        _ if topics.protocol.names.contains(&word) => String::new(),
        _ if has_zxids(topics) && topics.entries.iter().any(|it| it.number == word) => {
            format!("zxid:{word}")
        }
        Some(key) if word != "a" => key.into(),
        _ if word.len() == 1 || word.contains(|it: char| it.is_ascii_digit()) => "name".into(),
        _ => "unknown".into(),
    }
}

/// The name that is spelled like a word, in any case if that leaves only one.
fn named<'a>(names: impl Iterator<Item = &'a String>, word: &str) -> Option<&'a String> {
    let alike: Vec<_> = names.filter(|it| it.eq_ignore_ascii_case(word)).collect();
    alike.iter().copied().find(|it| *it == word).or_else(|| only(alike.iter().copied()))
}

pub fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

/// Each known word, after its key.
pub fn lexicon() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = LEXICON.lines().filter_map(|line| line.split_once(':'));
    lines.flat_map(|(key, words)| words.split_whitespace().map(move |it| (key, it)))
}

/// The key of a word in the lexicon. A typing error is forgiven if it keeps the first letter and suggests only one key.
fn concept(word: &str) -> Option<&'static str> {
    let most = match word.len() {
        3..8 => 1,
        8..20 => 2,
        _ => 0,
    };
    (0..=most).find_map(|errors| {
        // A slip in a short word is too often another word, which must above all not be ignored.
        let is_near = |(key, it): &(&str, &str)| match errors {
            0 => *it == word,
            _ if it.len() < if key.is_empty() { 6 } else { 4 } => false,
            _ => it.get(..1) == word.get(..1) && distance(word, it) == errors,
        };
        let keys: Vec<&str> = lexicon().filter(is_near).map(|(key, _)| key).collect();
        Some(keys.iter().all(|it| *it == keys[0]).then_some(*keys.first()?))
    })?
}
