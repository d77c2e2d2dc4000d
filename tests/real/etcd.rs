//! The same random commands go to a real member of etcd and to ours, each with a watch from revision 1. Every answer, revision
//! and event has to be the same.

use crate::etcd_member::{Member, version};
use crate::shortest;
use base64::prelude::*;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::services::etcd::command::{Error, Outcome, Request};
use quorarium_core::services::etcd::request_words;
use quorarium_core::services::etcd::store::{KeyValue, Store};
use quorarium_core::services::etcd::view::View;
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::end_of_scenario;
use quorarium_engine::protocol::time::Micros;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::rc::Rc;

const COMMANDS: usize = 2_000;
const KEYS: [&str; 5] = ["/a", "/a/1", "/a/2", "/b", "/c"];

/// A command in our words, and as a call of the gateway.
#[derive(Clone)]
struct Command {
    text: String,
    path: &'static str,
    body: Value,
}

/// Draws commands. It follows the store, so that the revisions which they name lie near the present one.
struct Dice {
    rng: ChaCha8Rng,
    store: Store,
}

fn bytes(text: &str) -> String {
    BASE64_STANDARD.encode(text)
}

impl Dice {
    fn any<T: Copy>(&mut self, of: &[T]) -> T {
        *of.choose(&mut self.rng).unwrap()
    }

    fn revision(&mut self) -> u64 {
        (self.store.revision() + 2).saturating_sub(self.rng.random_range(0..16)).max(1)
    }

    fn op(&mut self) -> Command {
        let key = self.any(&KEYS);
        let (keys, from, end) = self.any(&[
            (key, key, ""),
            (key, key, ""),
            (key, key, ""),
            ("/a/*", "/a/", "/a0"),
            ("/*", "/", "0"),
        ]);
        let (from, end) = (bytes(from), bytes(end));
        let (text, path, body) = match self.rng.random_range(0..10) {
            0..5 => {
                let (value, lease) = (self.any(&["1", "2", "10"]), self.any(&[0, 0, 0, 1, 2, 3]));
                (
                    format!("put {key} {value} lease={lease}"),
                    "kv/put",
                    json!({"key": bytes(key), "value": bytes(value), "lease": lease}),
                )
            }
            5..9 => {
                let revision = self.revision() * self.any(&[0, 1]);
                (
                    format!("get {keys} rev={revision}"),
                    "kv/range",
                    json!({"key": from, "range_end": end, "revision": revision}),
                )
            }
            _ => {
                (format!("delete {keys}"), "kv/deleterange", json!({"key": from, "range_end": end}))
            }
        };
        Command { text, path, body }
    }

    fn compare(&mut self) -> (String, Value) {
        let (key, small) = (self.any(&KEYS), self.rng.random_range(0..3));
        let revision = self.revision() * self.any(&[0, 1, 1]);
        let (sign, result) =
            self.any(&[("=", "EQUAL"), ("!=", "NOT_EQUAL"), ("<", "LESS"), (">", "GREATER")]);
        let (field, name, number) = self.any(&[
            ("create", "create_revision", revision),
            ("mod", "mod_revision", revision),
            ("version", "version", small),
            ("lease", "lease", small),
            ("value", "value", small),
        ]);
        let value =
            if field == "value" { json!(bytes(&number.to_string())) } else { json!(number) };
        (
            format!("{key} {field} {sign} {number}"),
            json!({"key": bytes(key), "target": field.to_uppercase(), "result": result, name: value}),
        )
    }

    fn txn(&mut self) -> Command {
        let (mut text, mut body) =
            ("txn".to_string(), json!({"compare": [], "success": [], "failure": []}));
        for word in &["if", "and"][..self.rng.random_range(0..=2)] {
            let (said, compare) = self.compare();
            text += &format!(" {word} {said}");
            body["compare"].as_array_mut().unwrap().push(compare);
        }
        for (first, branch, least) in [("then", "success", 1), ("else", "failure", 0)] {
            for word in &[first, ";", ";"][..self.rng.random_range(least..=3)] {
                let op = self.op();
                let name = op.path.replace("kv/", "request_").replace("delete", "delete_");
                text += &format!(" {word} {}", op.text);
                body[branch].as_array_mut().unwrap().push(json!({name: op.body}));
            }
        }
        Command { text, path: "kv/txn", body }
    }

    fn command(&mut self) -> Command {
        let (lease, revision) = (self.rng.random_range(1..=3), self.revision());
        let made = |text, path, body| Command { text, path, body };
        let command = match self.rng.random_range(0..20) {
            0..9 => self.op(),
            9..15 => self.txn(),
            15 | 16 => made(
                format!("grant {lease} ttl=3600s"),
                "lease/grant",
                json!({"ID": lease, "TTL": 3600}),
            ),
            17 => made(format!("keepalive {lease}"), "lease/keepalive", json!({"ID": lease})),
            18 => made(format!("revoke {lease}"), "lease/revoke", json!({"ID": lease})),
            _ => {
                made(format!("compact {revision}"), "kv/compaction", json!({"revision": revision}))
            }
        };
        execute(&mut self.store, &command.text);
        command
    }
}

fn commands() -> Vec<Command> {
    let mut dice = Dice { rng: ChaCha8Rng::seed_from_u64(18), store: Store::default() };
    (0..COMMANDS).map(|_| dice.command()).collect()
}

/// What our store says. A client's variables lack some fields of the keys that it has read, and this has them.
fn execute(store: &mut Store, text: &str) -> Outcome {
    let command = request_words::command(&text.split(' ').collect::<Vec<_>>(), None).unwrap();
    match Request::of(&command) {
        request if request.has_duplicate_key() => Outcome::Error(Error::DuplicateKey),
        request => store.execute(request, &[]).outcome,
    }
}

/// The gateway writes numbers as texts, and leaves out what is 0 or empty.
fn number(value: &Value) -> u64 {
    value.as_str().map_or(0, |digits| digits.parse().unwrap())
}

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn key_value(kv: &Value) -> Rc<KeyValue> {
    let text = |name| {
        String::from_utf8(BASE64_STANDARD.decode(kv[name].as_str().unwrap_or("")).unwrap())
            .unwrap()
            .into()
    };
    let [create, modified, version, lease] =
        ["create_revision", "mod_revision", "version", "lease"].map(|name| number(&kv[name]));
    Rc::new(KeyValue { key: text("key"), value: text("value"), create, modified, version, lease })
}

/// What the real member says. Its error "compacted" names no revision.
fn outcome(path: &str, answer: &Value, compacted: u64) -> Outcome {
    if let Some(message) = answer["message"].as_str() {
        let known = [
            Error::Compacted(compacted),
            Error::FutureRevision,
            Error::LeaseNotFound,
            Error::LeaseExists,
            Error::DuplicateKey,
        ];
        return Outcome::Error(
            known.into_iter().find(|error| message.ends_with(error.text())).expect(message),
        );
    }
    match path {
        "kv/range" | "response_range" => {
            Outcome::Found(items(&answer["kvs"]).map(key_value).collect())
        }
        "kv/deleterange" | "response_delete_range" => {
            Outcome::Deleted(number(&answer["deleted"]) as usize)
        }
        "kv/txn" => {
            let each = items(&answer["responses"]).flat_map(|it| it.as_object().unwrap());
            Outcome::Txn(
                answer["succeeded"] == true,
                each.map(|(name, it)| outcome(name, it, compacted)).collect(),
            )
        }
        // It is the client library that makes an error of a renewal without a ttl.
        "lease/grant" | "lease/keepalive" => match number(&answer["TTL"]) {
            0 => Outcome::Error(Error::LeaseNotFound),
            seconds => Outcome::Ttl(Micros(seconds * 1_000_000)),
        },
        _ => Outcome::Ok,
    }
}

fn committed(session: &Session) -> Store {
    session.scene().service.unwrap().open::<View>().unwrap().store.clone()
}

/// A transaction can be wrong twice. Before 3.6 etcd checks all leases and then all revisions, and since then one operation
/// after the other, as ours does.
fn is_order_of_checks(command: &Command, ours: &Outcome, real: &Outcome) -> bool {
    command.path == "kv/txn"
        && *real == Outcome::Error(Error::LeaseNotFound)
        && matches!(ours, Outcome::Error(Error::Compacted(_) | Error::FutureRevision))
        && ["3.4.", "3.5."].iter().any(|old| version().starts_with(old))
}

/// How often each outcome came; or after how many commands the two differ, and how.
fn compare(
    commands: &[Command],
    set_up: &str,
) -> Result<BTreeMap<&'static str, usize>, (usize, String)> {
    let text = format!(
        "cluster raft 1\nset machine etcd\nset snapshot-after 20\n{set_up}\ntimeout A\nrequest watch /* from=1 as c2"
    );
    let (mut session, member) = (end_of_scenario(&text, "set-up").ok().unwrap(), Member::alone());
    let mut watch = member.call("watch", &json!({"create_request": {"key": bytes("/"), "range_end": bytes("0"), "start_revision": 1}}));
    let (mut counts, mut events) = (BTreeMap::new(), Vec::<Rc<KeyValue>>::new());
    for (length, command) in (1..).zip(commands) {
        let same = |what: &str, ours: String, real: String| {
            if ours == real {
                Ok(())
            } else {
                Err((length, format!("{what}\n  ours: {ours}\n  etcd: {real}")))
            }
        };
        let ours = execute(&mut committed(&session), &command.text);
        for line in [&format!("request {}", command.text), "run 1ms"] {
            session.perform(&parse_statement(line).unwrap()).unwrap();
        }
        let variable = |node, name| session.facts().variable(node, name).unwrap().to_string();
        let (answer, store) =
            (member.call(command.path, &command.body).last().unwrap(), committed(&session));
        let real = outcome(command.path, &answer, store.compacted);
        if is_order_of_checks(command, &ours, &real) {
            *counts
                .entry("KNOWN TO DIFFER: which of two errors a transaction gets")
                .or_default() += 1;
            continue;
        }
        *counts
            .entry(if let Outcome::Error(error) = real { error.text() } else { command.path })
            .or_default() += 1;
        same("the answer", format!("{ours:?}"), format!("{real:?}"))?;
        same("what the client hears", variable(1, "heard"), real.value().to_string())?;
        let (revision @ 1.., known) = (number(&answer["header"]["revision"]), events.len()) else {
            continue;
        };
        same("the revision", variable(1, "seen"), revision.to_string())?;
        while events.last().map_or(1, |last| last.modified) < revision {
            events.extend(
                items(&watch.next().unwrap()["events"]).map(|event| key_value(&event["kv"])),
            );
        }
        let changes: Vec<_> = store.history.iter_from(known).map(|change| &change.after).collect();
        same("the changes", format!("{changes:?}"), format!("{:?}", &events[known..]))?;
        let told: Vec<String> = events.iter().map(|event| event.event()).collect();
        same("the events", variable(2, "events"), format!("[{}]", told.join(" ")))?;
    }
    counts.insert("events", events.len());
    Ok(counts)
}

fn shortest_difference(set_up: &str) -> (Vec<String>, String) {
    let (run, difference) =
        shortest(commands(), |run| compare(run, set_up).err()).expect("they differ");
    (run.into_iter().map(|command| command.text).collect(), difference)
}

#[test]
fn ours_answers_as_etcd_does() {
    let Ok(counts) = compare(&commands(), "") else {
        let (run, difference) = shortest_difference("");
        panic!("etcd {} differs after\n{}\nin {difference}", version(), run.join("\n"));
    };
    println!("etcd {}, {COMMANDS} commands: {counts:#?}", version());
    assert!(counts.len() >= 14, "some command or error never came");
}

#[test]
fn a_rule_that_is_off_is_found_and_told_short() {
    let (run, difference) = shortest_difference("rule off etcd.one-revision");
    assert!(run.len() <= 4 && run[run.len() - 1].starts_with("txn"), "{run:#?}\n{difference}");
}
