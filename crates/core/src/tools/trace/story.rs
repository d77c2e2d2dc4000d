//! Turns the evidence into a scenario with a recording, which the lab plays and a link holds.
//!
//! No protocol runs. Each step repeats one event of the trace, and gives its server the state that the event implies.

use super::observations::DIED;
use super::rules::About;
use super::telling::{plain, seconds, unquoted};
use super::{At, Call, Claim, Entry, Kind, Report, Trace, What};
use crate::catalog::own_node::UNKNOWN_ROLE;
use crate::session::opening::recording::record;
use quorarium_engine::protocol::code::{Code, Fault};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

const SERVERS_MAX: usize = 9;

/// How many of a server's events its panel lists on each side of the present one.
const NEARBY: usize = 3;

/// The most entries of a log that a picture has room for.
const WINDOW_MAX: i64 = 10;

/// The most fields that a message keeps, so that it fits into a recording.
const FIELDS_MAX: usize = 30;

const KINDS: [&str; 4] = ["RequestVote", "AppendEntries", "InstallSnapshot", "Call"];

/// The timer that stands for whatever made a server act by itself.
const TIMER: &str = "event";

impl Report<'_> {
    /// The story of the first finding, or else of the first observation, or else of the last calls.
    pub fn story(&self) -> Result<String, String> {
        let trace = self.trace;
        if !self.is_checked() && !self.has_news() {
            return Err(
                "its messages were not understood: `quorarium trace` lists them".to_string()
            );
        }
        if trace.servers > SERVERS_MAX {
            return Err(format!(
                "a picture has at most {SERVERS_MAX} servers: use `quorarium trace`"
            ));
        }

        let last_calls = trace.calls.iter().rev().filter_map(|it| it.returned).take(3);
        let ending = Claim::new("These were the last calls that returned.".to_string(), last_calls);
        let claim = self
            .findings
            .first()
            .map(|it| &it.1)
            .or(self.observations.first().map(|it| &it.1))
            .unwrap_or(&ending);

        let answers = self.answers();
        let opening =
            answers.first().map_or(self.verdict().to_string(), |answer| stops(answer).remove(0));

        let mut script = Script::new(trace, window(trace, claim));
        let title = if trace.test.trim().is_empty() { "Your trace" } else { &trace.test };
        let names = String::from_iter((0..trace.servers).map(|it| format!(" S{it}")));
        let parts = if script.window.is_empty() { "without logs" } else { "indexes" };
        let mut text = format!(
            "title {title}\ncluster custom{names}\npicture plain with terms heartbeats {parts}\ntimers manual\nnetwork manual\nnote {opening}\n"
        );
        text += "explain The picture has only what a few messages reveal. Click a message for its fields, or a server for the messages around it.\n";
        for at in trace.shown_events(claim) {
            text += &script.add(at);
        }

        // The trace says that this server has stopped, so the picture does too.
        if self.findings.is_empty()
            && let [(DIED, _), ..] = self.observations[..]
            && let Some(server) = trace.first_death().and_then(|death| death.server)
        {
            text += &format!("crash S{server}\n");
        }
        text += &self.conclusion(claim, &answers);
        record(&text, Rc::new(script.answers)).map_err(|error| error.message)
    }

    /// The last stops. A stop has room for about two sentences, so each cause gets its own.
    fn conclusion(&self, claim: &Claim, answers: &[String]) -> String {
        let notes = |says: &String| {
            String::from_iter(stops(says).iter().map(|stop| format!("note {stop}\n")))
        };
        let Some((rule, _)) = self.findings.first() else {
            return if answers.is_empty() {
                notes(&claim.says)
            } else {
                answers.iter().map(notes).collect()
            };
        };

        let About { title, section, .. } = rule.about();
        let mut text = format!("note {}\nexplain Broken rule: {title} ({section}).\n", claim.says);
        let causes = rule.causes(claim);
        for (number, cause) in (1..).zip(&causes) {
            let support = if Some(*cause) == self.pointer() {
                " The messages point to this one."
            } else {
                ""
            };
            text += &format!(
                "note {cause}\nexplain Usual cause {number} of {}.{support}\n",
                causes.len()
            );
        }
        text + &String::from_iter(answers[1..].iter().map(notes))
    }
}

/// The indexes that the logs show. A vote is decided by the candidate's last entry, so a picture that has no room for that entry
/// draws no logs, and leaves them to its captions.
fn window(trace: &Trace, claim: &Claim) -> Range<i64> {
    let Some(index) = claim.index else { return 0..0 };
    let mut window = index.saturating_sub(1).max(1)..index.saturating_add(2);

    let calls = claim.evidence.iter().filter_map(|at| trace.call_of(&trace.events[*at]));
    for last in calls.filter_map(|call| call.last_log_index).filter(|last| *last > 0) {
        window = window.start.min(last)..window.end.max(last + 1);
    }
    if window.end.saturating_sub(window.start) <= WINDOW_MAX { window } else { 0..0 }
}

/// A text in pieces of two sentences.
fn stops(text: &str) -> Vec<String> {
    let sentences = Vec::from_iter(text.split_inclusive(". "));
    sentences.chunks(2).map(|pair| pair.concat().trim_end().to_string()).collect()
}

/// What the shown events have revealed about a server.
#[derive(Clone, Default)]
struct Known {
    role: Option<&'static str>,
    term: Option<i64>,
    log: BTreeMap<i64, Entry>,
}

struct Script<'t> {
    trace: &'t Trace,
    /// The indexes that the logs show.
    window: Range<i64>,
    known: Vec<Known>,
    /// The event that has sent each message.
    sent: Vec<At>,
    answers: Answers,
}

impl<'t> Script<'t> {
    fn new(trace: &'t Trace, window: Range<i64>) -> Script<'t> {
        let mut script = Script {
            trace,
            window,
            known: vec![Known::default(); trace.servers],
            sent: Vec::new(),
            answers: Answers(Vec::new()),
        };
        script.answers.0 = vec![vec![answer(script.state(0), Vec::new())]; trace.servers];
        script
    }

    /// Adds the answer for an event, and returns the lines of its step.
    fn add(&mut self, at: At) -> String {
        let trace = self.trace;
        let event = &trace.events[at];
        let me = event.server;
        let call = trace.call_of(event).filter(|it| it.from != it.to);
        let (cause, receiver) = match (&event.what, call) {
            (What::Send(_), Some(call)) => (None, Some((call.to, ""))),
            (What::Arrive(_), Some(call)) => (Some(call.sent), None),
            (What::Reply(_), Some(call)) => (Some(call.sent), Some((call.from, "Reply"))),
            (What::Return(_), Some(call)) => (call.replied, None),
            _ => (None, None),
        };
        let mut lines = match self.sent.iter().position(|it| Some(*it) == cause) {
            Some(index) => format!("deliver #{}\n", index + 1),
            None => format!("timeout S{me} {TIMER}\n"),
        };
        let is_candidacy =
            matches!(event.what, What::Send(_)) && call.is_some_and(|it| it.kind == Kind::Vote);
        let remark = if is_candidacy { " A candidate has voted for itself." } else { "" };
        lines += &format!(
            "note {}\nexplain Line {} of the trace, at {}.{remark}\n",
            trace.sentence(at),
            event.line,
            seconds(event.us)
        );

        let mut effects = vec![json!({ "do": "note", "text": trace.sentence(at) })];
        if let Some((call, (to, suffix))) = call.zip(receiver) {
            let kind = format!("{}{suffix}", KINDS[(call.kind as usize).min(KINDS.len() - 1)]);
            effects.push(json!({ "do": "send", "to": format!("S{to}"), "message": message(trace, at, &kind) }));
            lines += &format!("about message S{me}->S{to} {kind}\n");
            self.sent.push(at);
        }

        self.learn(at);
        let mut state = self.state(me);
        state["line"] = json!(event.line);
        for near in nearby(trace, at) {
            state[format!("line {}", trace.events[near].line)] = json!(trace.sentence(near));
        }
        self.answers.0[me].push(answer(state, effects));
        lines
    }

    fn learn(&mut self, at: At) {
        let event = &self.trace.events[at];
        let in_role = |role, term| Known { role, term, log: BTreeMap::new() };
        self.known[event.server] = match (&event.what, self.trace.call_of(event)) {
            (What::Start, _) => Known::default(),
            (What::Send(_), Some(call)) if call.is_from_leader() => {
                Known { log: self.leader_log(call), ..in_role(Some("leader"), call.term) }
            }
            (What::Send(_), Some(call)) if call.kind == Kind::Vote => {
                let last = Entry { term: call.last_log_term, command: None };
                let log = BTreeMap::from_iter(call.last_log_index.map(|index| (index, last)));
                Known { log, ..in_role(Some("candidate"), call.term) }
            }
            // A vote changes no log, and the picture must show the one that the voter has compared.
            (What::Reply(_), Some(call)) if call.kind == Kind::Vote => {
                let is_granted = call.is_accepted == Some(true);
                let term = call.reply_term.max(call.term.filter(|_| is_granted));
                let log = std::mem::take(&mut self.known[event.server].log);
                Known { log, ..in_role(is_granted.then_some("follower"), term) }
            }
            (What::Reply(_), Some(call @ Call { is_accepted: Some(true), term: Some(_), .. })) => {
                let mut log = self.leader_log(call);
                log.retain(|index, _| Some(*index) <= call.last_index());
                Known { log, ..in_role(Some("follower"), call.term.max(call.reply_term)) }
            }
            (What::Reply(_), Some(call)) if call.term.is_some() => in_role(None, call.reply_term),
            (What::Apply(index, command), _) => {
                self.known[event.server]
                    .log
                    .insert(*index, Entry { term: None, command: Some(command.clone()) });
                return;
            }
            _ => return,
        };
    }

    /// The entries that the sender of a call has sent in its term, up to that call.
    fn leader_log(&self, call: &Call) -> BTreeMap<i64, Entry> {
        let mut log = BTreeMap::new();
        for earlier in self
            .trace
            .calls
            .iter()
            .filter(|it| (it.from, it.term) == (call.from, call.term) && it.sent <= call.sent)
        {
            if let Some(index) = earlier.prev_index {
                log.entry(index).or_insert(Entry { term: earlier.prev_term, command: None });
            }
            log.extend(
                earlier
                    .indexed_entries()
                    .filter(|it| self.window.contains(&it.0))
                    .map(|(index, it)| (index, it.clone())),
            );
        }
        log
    }

    fn state(&self, server: usize) -> Value {
        let Known { role, term, log } = &self.known[server];
        let mut state = json!({ "role": role.unwrap_or(UNKNOWN_ROLE), "term": term.map_or(json!("unknown"), Value::from) });
        let entry = |index: i64| {
            let Entry { term, command } = log.get(&index).cloned().unwrap_or_default();
            json!({ "index": index, "term": term, "command": plain(command.as_deref().unwrap_or("?"), 6) })
        };
        if !self.window.is_empty() {
            state["log"] = self.window.clone().map(entry).collect();
        }
        state
    }
}

/// An event with the nearest ones of the same server.
fn nearby(trace: &Trace, at: At) -> impl Iterator<Item = At> {
    let is_own = move |it: &At| trace.events[*it].server == trace.events[at].server;
    let first = (0..at).rev().filter(is_own).take(NEARBY).last().unwrap_or(at);
    (first..trace.events.len()).filter(is_own).take(2 * NEARBY + 1)
}

/// A message with the student's own fields. Anything but a whole number or a truth value becomes text.
fn message(trace: &Trace, at: At, kind: &str) -> Value {
    let mut message = json!({ "type": kind });
    for (name, value) in trace.fields(at).into_iter().take(FIELDS_MAX) {
        let name = if name == "type" { "its type".to_string() } else { plain(&name, 60) };
        message[name] = if value.is_i64() || value.is_boolean() {
            value
        } else {
            unquoted(&value).replace('"', "").replace(',', ", ").into()
        };
    }
    message
}

fn answer(state: Value, mut effects: Vec<Value>) -> Value {
    effects.push(json!({ "do": "setTimer", "timer": TIMER, "min": 1 }));
    json!({ "state": state, "effects": effects })
}

/// The answers of each server, in order. The line in a state says how far the server has come.
struct Answers(Vec<Vec<Value>>);

impl Code for Answers {
    fn step(&self, question: &str) -> Result<String, Fault> {
        let question: Value = serde_json::from_str(question).unwrap_or_default();
        let Some(own) =
            question["id"].as_str().and_then(|it| self.0.get(it.get(1..)?.parse::<usize>().ok()?))
        else {
            let messages = KINDS.map(|it| [it.to_string(), format!("{it}Reply")]).concat();
            return Ok(
                json!({ "messages": messages, "timers": [TIMER], "isTrace": true }).to_string()
            );
        };

        let state = &question["state"];
        let next = own
            .iter()
            .find(|it| state.is_null() || it["state"]["line"].as_u64() > state["line"].as_u64());
        Ok(next.unwrap_or(&json!({ "state": state, "effects": [] })).to_string())
    }
}
