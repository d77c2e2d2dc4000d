//! Finds the fields of Figure 2 in messages that use a student's own names.

use super::telling::plain;
use super::{Call, Entry, Kind};
use serde::de::{Deserialize, Deserializer, MapAccess, Visitor};
use serde_json::Value;
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Field {
    Term,
    LastLogIndex,
    LastLogTerm,
    PrevLogIndex,
    PrevLogTerm,
    Entries,
    LeaderCommit,
    LastIncludedIndex,
    VoteGranted,
    Success,
    MatchIndex,
    NextIndex,
    PreVote,
    Command,
    Index,
    Unused,
}

/// Each field's name in the paper, and its other names in the form that [`key`] returns.
const FIELDS: [(Field, &str, &str); 16] = [
    (
        Field::Term,
        "term",
        "terms currentterm curterm currterm leaderterm candidateterm followerterm replyterm entryterm logterm termid termnumber termreceived receivedterm commandterm",
    ),
    (Field::LastLogIndex, "lastLogIndex", "lastindex lastlogind"),
    (Field::LastLogTerm, "lastLogTerm", "lastterm lastentryterm"),
    (
        Field::PrevLogIndex,
        "prevLogIndex",
        "previndex prelogindex preindex previouslogindex previousindex prevlogid",
    ),
    (Field::PrevLogTerm, "prevLogTerm", "prevterm prelogterm preterm previouslogterm previousterm"),
    (Field::Entries, "entries", "entry entrys log logs logentries logentry newentries"),
    (
        Field::LeaderCommit,
        "leaderCommit",
        "leadercommitindex leadercommitted leadercommitid commitindex committedindex commit",
    ),
    (
        Field::LastIncludedIndex,
        "lastIncludedIndex",
        "lastincludeindex snapshotindex lastsnapshotindex snapshotlastindex",
    ),
    (Field::VoteGranted, "voteGranted", "granted vote votegrant isvotegranted grantvote"),
    (Field::Success, "success", "succ succeed succeeded issuccess successful ok accept accepted"),
    (Field::MatchIndex, "matchIndex", "match matchedindex"),
    (Field::NextIndex, "nextIndex", "conflictindex conflictlen xindex xlen xlength"),
    (Field::PreVote, "preVote", "isprevote"),
    (Field::Command, "command", "commands cmd"),
    (Field::Index, "index", "logindex"),
    (
        Field::Unused,
        "ignore",
        "candidateid candidate candidateindex leaderid leader leaderindex id me from to peer server serverid voter \
        lastincludedterm lastincludeterm data snapshot offset done conflict conflictterm xterm",
    ),
];

const OF_LOGS: [Field; 5] = [
    Field::LastLogIndex,
    Field::LastLogTerm,
    Field::PrevLogIndex,
    Field::PrevLogTerm,
    Field::Entries,
];

const METHODS: [(Kind, &str); 5] = [
    (Kind::Vote, "RequestVote"),
    (Kind::Append, "AppendEntries"),
    (Kind::Snapshot, "InstallSnapshot"),
    (Kind::Ignored, "preVote"),
    (Kind::Ignored, "ignore"),
];

/// The most characters that are kept of a field's value.
const VALUE_MAX: usize = 240;

fn key(name: &str) -> String {
    name.to_lowercase().replace(['_', '-'], "").replace("idx", "index")
}

/// The meanings that the user has given to names of fields and methods.
#[derive(Clone, Default)]
pub struct Names(BTreeMap<String, &'static str>);

impl Names {
    /// Reads a pair such as `Before=prevLogIndex`.
    pub fn add(&mut self, pair: &str) -> Result<(), String> {
        let known =
            Vec::from_iter(FIELDS.iter().map(|it| it.1).chain(METHODS[..3].iter().map(|it| it.1)));
        let (own, meaning) = pair.split_once('=').unwrap_or_default();
        let Some(meaning) = known.iter().find(|it| key(it) == key(meaning.trim())) else {
            return Err(format!(
                "\"{}\" is not YOURS=MEANING: the meanings are {}",
                plain(pair, 60),
                known.join(", ")
            ));
        };
        self.0.insert(key(last_part(own.trim())), meaning);
        Ok(())
    }
}

fn last_part(name: &str) -> &str {
    name.rsplit('.').next().unwrap_or(name)
}

/// The names and the unparsed values of an object.
#[derive(Default)]
struct Object<'a>(Vec<(Cow<'a, str>, &'a str)>);

#[derive(serde::Deserialize)]
struct Name<'a>(#[serde(borrow)] Cow<'a, str>);

impl<'a> Deserialize<'a> for Object<'a> {
    fn deserialize<D: Deserializer<'a>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Object::default())
    }
}

impl<'a> Visitor<'a> for Object<'a> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<M: MapAccess<'a>>(mut self, mut map: M) -> Result<Self, M::Error> {
        while let Some((Name(name), value)) = map.next_entry::<_, &RawValue>()? {
            self.0.push((name, value.get()));
        }
        Ok(self)
    }
}

impl Object<'_> {
    fn abridged(&self, whole: &str) -> Box<str> {
        if whole.len() <= VALUE_MAX {
            return whole.into();
        }
        let field = |(name, value): &(Cow<str>, &str)| match value.len() {
            ..=VALUE_MAX => format!("{}:{value}", Value::from(&**name)),
            _ => format!("{}:{}", Value::from(&**name), Value::from(plain(value, VALUE_MAX))),
        };
        format!("{{{}}}", Vec::from_iter(self.0.iter().map(field)).join(",")).into()
    }
}

/// The values of a message by their meanings.
#[derive(Default)]
struct Known<'a>([Option<&'a str>; Field::Unused as usize]);

impl<'a> Known<'a> {
    fn get(&self, field: Field) -> Option<&'a str> {
        self.0[field as usize]
    }

    fn number(&self, field: Field) -> Option<i64> {
        integer(self.get(field)?)
    }
}

/// A term or an index. A huge number is not understood, so that no sum can overflow.
fn integer(value: &str) -> Option<i64> {
    value.parse::<i32>().ok().map(i64::from)
}

/// What has been learned about the names in one trace.
#[derive(Default)]
pub(super) struct Dialect {
    names: Names,
    /// The meaning of each name, and its rank: the user's names come first, then the paper's, and then the synonyms.
    meanings: BTreeMap<String, Option<(Field, u8)>>,
    methods: BTreeMap<String, (Rc<str>, Kind)>,
    commands: BTreeSet<Rc<str>>,
    /// The fields and the methods that were not understood.
    pub unknown: BTreeSet<String>,
    /// A field of RequestVote that could mark a PreVote.
    pub possible_flag: Option<String>,
}

impl Dialect {
    pub fn new(names: &Names) -> Dialect {
        Dialect { names: names.clone(), ..Dialect::default() }
    }

    fn meaning(&mut self, name: &str) -> Option<(Field, u8)> {
        if let Some(known) = self.meanings.get(name) {
            return *known;
        }
        let own = key(name);
        let named = FIELDS.iter().find(|it| self.names.0.get(&own) == Some(&it.1));
        let exact = FIELDS.iter().find(|it| key(it.1) == own);
        let similar = FIELDS.iter().find(|it| it.2.split(' ').any(|it| it == own));
        let similar = similar.or_else(|| {
            // A field of a log may also say whose log it is, as LeaderPrevLogIndex does.
            let rest = own.strip_prefix("leader").or(own.strip_prefix("candidate"))?;
            let mut of_logs = FIELDS.iter().filter(|(field, ..)| OF_LOGS.contains(field));
            of_logs.find(|(_, name, others)| {
                key(name) == rest || others.split(' ').any(|other| other == rest)
            })
        });
        let meaning =
            (0..).zip([named, exact, similar]).find_map(|(rank, row)| Some((row?.0, rank)));

        if meaning.is_none() {
            self.unknown.insert(plain(name, 60));
        }
        self.meanings.insert(name.to_string(), meaning);
        meaning
    }

    /// If two fields have an equal claim to a meaning, neither gets it.
    fn known<'a>(&mut self, object: &Object<'a>) -> Known<'a> {
        let mut known = Known::default();
        let mut ranks = known.0.map(|_| u8::MAX);
        for (name, value) in &object.0 {
            if let Some((field, rank)) = self.meaning(name)
                && let Some(best) = ranks.get_mut(field as usize)
                && rank <= *best
            {
                known.0[field as usize] = if rank < *best { Some(value) } else { None };
                *best = rank;
            }
        }
        known
    }

    fn method(&mut self, whole: &str, fields: &Known) -> (Rc<str>, Kind) {
        if let Some(known) = self.methods.get(whole) {
            return known.clone();
        }
        let own = key(last_part(whole));
        let has = |words: &[&str]| words.iter().any(|it| own.contains(it));
        let kind = match METHODS.iter().find(|it| self.names.0.get(&own) == Some(&it.1)) {
            Some((kind, _)) => *kind,
            // A reply that travels as a call of its own cannot be matched to its request.
            None if has(&["reply", "resp", "result", "ack"])
                || fields.get(Field::VoteGranted).or(fields.get(Field::Success)).is_some() =>
            {
                Kind::Unknown
            }
            None if has(&["prevote", "prerequestvote", "timeoutnow"]) => Kind::Ignored,
            None if has(&["vote"]) => Kind::Vote,
            None if has(&["installsnap"])
                || (has(&["snap"]) && fields.get(Field::LastIncludedIndex).is_some()) =>
            {
                Kind::Snapshot
            }
            None if has(&["append", "heartbeat"]) || fields.get(Field::PrevLogIndex).is_some() => {
                Kind::Append
            }
            None => Kind::Unknown,
        };

        let name = plain(last_part(whole), 60);
        if kind == Kind::Unknown {
            self.unknown.insert(name.clone());
        }
        self.methods.entry(whole.to_string()).or_insert((name.into(), kind)).clone()
    }

    /// A command in a form that does not depend on its spacing, its escapes or the order of its fields.
    pub fn command(&mut self, json: &str) -> Rc<str> {
        let mut text = Cow::from(json);
        if json.contains(['{', '[', '\\'])
            && let Ok(mut value) = serde_json::from_str::<Value>(json)
        {
            value.sort_all_objects();
            // Go's encoding turns an empty slice or map into nil on its way to a follower.
            text = value.to_string().replace("\":[]", "\":null").replace("\":{}", "\":null").into();
        }
        if let Some(known) = self.commands.get(&*text) {
            return known.clone();
        }
        let command: Rc<str> = text.into();
        self.commands.insert(command.clone());
        command
    }

    pub fn request(&mut self, method: &str, json: &str) -> Call {
        let object: Object = serde_json::from_str(json).unwrap_or_default();
        let known = self.known(&object);
        let (method, kind) = self.method(method, &known);
        let mut call = Call { method, kind, args: object.abridged(json), ..Call::default() };

        match kind {
            Kind::Vote
                if known
                    .get(Field::PreVote)
                    .is_some_and(|it| !matches!(it, "false" | "0" | "null")) =>
            {
                call.kind = Kind::Ignored
            }
            Kind::Vote => {
                call.last_log_index = known.number(Field::LastLogIndex);
                call.last_log_term = known.number(Field::LastLogTerm);
                if known.get(Field::PreVote).is_none()
                    && let Some((name, _)) =
                        object.0.iter().find(|it| self.meaning(&it.0).is_none())
                {
                    self.possible_flag.get_or_insert_with(|| plain(name, 60));
                }
            }
            Kind::Append => {
                call.prev_index = known.number(Field::PrevLogIndex);
                call.prev_term = known.number(Field::PrevLogTerm);
                call.commit = known.number(Field::LeaderCommit);
                call.entries = match known.get(Field::Entries) {
                    Some(entries) => self.entries(entries, call.prev_index),
                    // Any field that is not understood could hold the entries.
                    None if known.get(Field::Command).is_some()
                        || object.0.iter().any(|it| {
                            it.1.starts_with('[')
                                || (call.prev_index.is_some() && self.meaning(&it.0).is_none())
                        }) =>
                    {
                        None
                    }
                    None => Some(Vec::new()),
                };
            }
            Kind::Snapshot => call.prev_index = known.number(Field::LastIncludedIndex),
            Kind::Ignored | Kind::Unknown => {}
        }
        if !matches!(call.kind, Kind::Ignored | Kind::Unknown) {
            call.term = known.number(Field::Term);
        }
        call
    }

    /// Reads a list of entries, or a list of terms next to a list of commands.
    fn entries(&mut self, json: &str, prev_index: Option<i64>) -> Option<Vec<Entry>> {
        let list = |json| {
            serde_json::from_str::<Option<Vec<&RawValue>>>(json).ok().map(Option::unwrap_or_default)
        };
        if json.starts_with('{') {
            let known = self.known(&serde_json::from_str(json).ok()?);
            let terms = list(known.get(Field::Term)?)?;
            let commands = list(known.get(Field::Command).or(known.get(Field::Entries))?)?;
            if terms.len() != commands.len() {
                return None;
            }
            let pairs = terms.into_iter().zip(commands);
            return Some(
                pairs
                    .map(|(term, it)| Entry {
                        term: integer(term.get()),
                        command: Some(self.command(it.get())),
                    })
                    .collect(),
            );
        }

        let Ok(objects) = serde_json::from_str::<Vec<Object>>(json) else {
            return Some(vec![Entry::default(); list(json)?.len()]);
        };
        let mut entries = Vec::with_capacity(objects.len());
        for (index, object) in (prev_index.unwrap_or(0) + 1..).zip(&objects) {
            let known = self.known(object);
            // Elsewhere, this name stands for the bytes of a snapshot.
            let is_data = |name: &str| {
                name.eq_ignore_ascii_case("data") && !self.names.0.contains_key("data")
            };
            let data = object.0.iter().find(|(name, _)| is_data(name)).map(|(_, value)| *value);

            // If an entry names another index than its position, it is not certain which one the follower uses.
            entries.push(if known.number(Field::Index).is_some_and(|own| own != index) {
                Entry::default()
            } else {
                Entry {
                    term: known.number(Field::Term),
                    command: known.get(Field::Command).or(data).map(|value| self.command(value)),
                }
            });
        }
        Some(entries)
    }

    pub fn reply(&mut self, call: &mut Call, json: &str) {
        let object: Object = serde_json::from_str(json).unwrap_or_default();
        let known = self.known(&object);
        call.reply = object.abridged(json);
        call.reply_term = known.number(Field::Term);
        call.match_index = known.number(Field::MatchIndex);

        // Next to another flag, a field such as `Ok` may only say that the call has worked.
        let has_unknown_flag = object
            .0
            .iter()
            .any(|it| matches!(it.1, "true" | "false") && self.meaning(&it.0).is_none());
        let is_named =
            object.0.iter().any(|it| matches!(self.meaning(&it.0), Some((Field::Success, ..=1))));
        let verdict = match (call.kind, known.get(Field::VoteGranted)) {
            (Kind::Vote, granted @ Some(_)) => granted,
            (kind, _) if has_unknown_flag && (kind == Kind::Vote || !is_named) => None,
            _ => known.get(Field::Success),
        };
        call.is_accepted = verdict.and_then(|it| it.parse().ok());
        call.code = verdict.and_then(integer);

        let indexes = object.0.iter().filter_map(|(name, value)| match self.meaning(name) {
            Some((Field::NextIndex, ..=1)) => Some(integer(value)? - 1),
            Some((Field::Term | Field::Success | Field::Unused, _)) => None,
            _ => integer(value),
        });
        call.hint = indexes.max();
    }
}
