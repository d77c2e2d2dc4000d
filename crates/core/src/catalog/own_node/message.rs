//! A message of a learner's node: a JSON object with a declared `type`.

use super::command;
use super::figure_2::{self, entries_to_json};
use super::json::{Object, Shown};
use quorarium_engine::protocol::card::Card;
use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::{Given, Message};
use quorarium_engine::protocols::raft::log::Entry;
use quorarium_engine::protocols::raft::node::Persistent;
use quorarium_engine::translation::tr;
use serde_json::{Map, Value as Json};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Letter {
    kind: &'static str,
    pub body: Object,
}

impl Letter {
    /// Reads a message, which must have one of these types.
    pub fn read(text: &str, kinds: &[&'static str]) -> Result<Letter, String> {
        let body = Object::read(text, "A message")?;
        let allowed = || format!("`messages` declares {}.", kinds.join(", "));
        let Some(name) = body.string("type") else {
            return Err(format!("A message needs a `type`; {}", allowed()));
        };
        match kinds.iter().find(|kind| **kind == name) {
            Some(kind) => Ok(Letter { kind, body }),
            None => Err(format!("\"{name}\" is not a message type; {}", allowed())),
        }
    }

    /// Builds the message of a `tell` line.
    pub fn told(
        kind: &str,
        fields: &[(&str, Given)],
        kinds: &[&'static str],
        cluster: &Cluster,
    ) -> Result<Letter, String> {
        let mut body = Map::new();
        body.insert("type".to_string(), kind.into());
        let previous: Option<u64> = fields.iter().find_map(|field| match field {
            ("prevLogIndex", Given::Word(index)) => index.parse().ok(),
            _ => None,
        });
        for (name, value) in fields {
            let json = match *value {
                Given::List(words) if *name == "entries" => {
                    let mut disk = Persistent::default();
                    figure_2::set_log(
                        &mut disk,
                        words,
                        previous.unwrap_or(0).saturating_add(1),
                        cluster,
                    )?;
                    entries_to_json(&disk.log)
                }
                Given::List(words) => words.iter().map(|it| word(it)).collect(),
                Given::Word(text) => word(text),
            };
            body.insert((*name).to_string(), json);
        }
        Letter::read(&Json::Object(body).to_string(), kinds)
    }

    /// Replies are the learner's own, so this tries the usual names of the field that says yes or no.
    fn verdict(&self) -> Option<(bool, &'static str)> {
        let truth = |name| self.body.get(name)?.parse::<bool>().ok();
        let vote = truth("granted").or_else(|| truth("voteGranted")).map(|it| (it, tr!("granted")));
        let other = || truth("success").or_else(|| truth("ok")).map(|it| (it, tr!("ack")));
        let (is_yes, yes) = vote.or_else(other)?;
        Some((is_yes, if is_yes { yes } else { tr!("rejected") }))
    }

    fn entries(&self) -> Option<Vec<Json>> {
        serde_json::from_str(self.body.get("entries")?).ok()
    }
}

fn word(text: &str) -> Json {
    match (text, text.parse::<i64>()) {
        ("none" | "null", _) => Json::Null,
        ("true" | "false", _) => (text == "true").into(),
        (_, Ok(number)) => number.into(),
        _ => text.into(),
    }
}

impl Message for Letter {
    // Each declaration has its own types, which its protocol lists.
    const KINDS: &'static [&'static str] = &[];

    fn kind(&self) -> &'static str {
        self.kind
    }

    fn is_reply(&self) -> bool {
        ["Reply", "Response", "Ok", "OK", "Ack"].iter().any(|ending| self.kind.ends_with(ending))
    }

    fn epoch(&self) -> Epoch {
        self.body.epoch().into()
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        for (name, text) in self.body.fields().filter(|(name, _)| *name != "type") {
            see.variable(name, &Shown(text));
        }
    }

    fn summary(&self) -> String {
        match self.entries().map(|entries| entries.len()) {
            Some(0) => tr!("heartbeat").to_string(),
            Some(1) => tr!("+1 entry").to_string(),
            Some(n) => tr!("+{n} entries", n),
            None => self.verdict().unwrap_or_default().1.to_string(),
        }
    }

    fn word(&self) -> String {
        let named = match self.entries().as_deref() {
            Some([]) => return String::new(),
            Some([entry]) => figure_2::entry(entry).ok().map(|entry| entry.command),
            Some(all) => return tr!("{n} entries", n = all.len()),
            None => self.body.string("command").and_then(|text| command::parse(&text)),
        };
        match named.filter(|it| !it.is_unstated() && !self.is_reply()) {
            Some(command) => written(&command.to_string()),
            None => self.verdict().map_or(self.kind, |it| it.1).to_string(),
        }
    }

    fn card(&self, _: &Cluster) -> Card {
        let read = |all: Vec<Json>| all.iter().map(figure_2::entry).collect::<Result<Vec<_>, _>>();
        match (self.verdict(), self.entries().map(read)) {
            (Some((is_yes, says)), _) => Card::reply(is_yes, says),
            (None, Some(Ok(entries))) => {
                let card = Entry::card(self.body.number("prevLogIndex").unwrap_or(0), &entries);
                if card.is_heartbeat { card } else { Card { name: self.kind.to_string(), ..card } }
            }
            (None, _) => {
                let note = Some(self.word()).filter(|word| word != self.kind);
                Card::new(self.kind).with_note(note.unwrap_or_default())
            }
        }
    }
}
