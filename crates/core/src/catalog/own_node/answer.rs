//! Reads and validates an answer of a learner's code. Nothing in it is trusted.

use super::code::warning_in;
use super::command;
use super::disk::Saved;
use super::figure_2::Server;
use super::json::{Object, shortened};
use super::known_log::KnownLog;
use super::message::Letter;
use super::protocol::Custom;
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::code::Fault;
use quorarium_engine::protocol::command::{CallId, Command};
use quorarium_engine::protocol::erased::Step;
use quorarium_engine::protocol::time::Micros;
use serde::Deserialize;
use serde_json::Value as Json;
use serde_json::value::RawValue;
use std::ops::RangeInclusive;

/// A node may save, send or print once for each entry of a long log.
const EFFECTS_MAX: usize = 1_000;
const IN_FLIGHT_MAX: usize = 1_000;
const NOTE_MAX: usize = 500;
const TIMER_MAX_MILLIS: u64 = 86_400_000;

/// A node that has restarted applies its whole log in one step, so this limit is above the length of any log that fits.
const APPLIED_MAX: usize = 10_000;

/// The outcome of one step.
pub struct Answer {
    pub state: Object,
    /// The variables of Figure 2, if the node is a Raft.
    pub raft: Option<Server>,
    /// Each call of a method of `node`, with its lines if the step was traced.
    pub calls: Vec<(Act, Vec<u32>)>,
    /// The first and last line of the handler, if the step was traced.
    pub handler: Option<(u32, u32)>,
    pub warning: Option<String>,
}

/// A call of a method of `node`.
pub enum Act {
    Save(Saved),
    Send(NodeId, Letter),
    SetTimer(usize, RangeInclusive<Micros>),
    CancelTimer(usize),
    Apply { command: Command, answers: bool },
    Redirect(CallId, Option<NodeId>),
    Note(String),
}

#[derive(Deserialize)]
struct RawAnswer<'a> {
    #[serde(borrow)]
    state: &'a RawValue,
    effects: Vec<RawEffect<'a>>,
    handler: Option<(u32, u32)>,
}

#[derive(Deserialize)]
struct RawEffect<'a> {
    r#do: &'a str,
    #[serde(borrow)]
    value: Option<&'a RawValue>,
    #[serde(borrow)]
    message: Option<&'a RawValue>,
    #[serde(borrow)]
    min: Option<&'a RawValue>,
    #[serde(borrow)]
    max: Option<&'a RawValue>,
    #[serde(default)]
    to: Json,
    #[serde(default)]
    timer: Json,
    #[serde(default)]
    command: Json,
    #[serde(default)]
    leader: Json,
    #[serde(default)]
    answer: bool,
    #[serde(default)]
    text: String,
    #[serde(default)]
    lines: Vec<u32>,
}

/// What an answer is checked against.
pub struct AnswerChecker<'a> {
    pub protocol: &'a Custom,
    pub step: &'a Step<'a>,
    /// The node's previous state with its variables.
    pub before: (&'a Object, Option<&'a Server>),
}

impl AnswerChecker<'_> {
    pub fn read(&self, text: &str) -> Result<Answer, Fault> {
        let (known, shorter) = KnownLog::take_out(self.before.0, text);
        let raw: RawAnswer = serde_json::from_str(&shorter).map_err(|error| {
            Fault::new(format!("The answer does not have the documented form: {error}."), None)
        })?;
        let in_handler = |message| Fault::new(message, raw.handler.map(|(first, _)| first));
        let (state, raft) = self.state(raw.state.get(), known).map_err(in_handler)?;
        let (mut calls, mut counts) = (Vec::with_capacity(raw.effects.len()), Counts::default());
        for effect in raw.effects {
            let act = self.act(&effect, known, &state, raft.as_ref());
            let act = act.and_then(|act| counts.add(&act, self.step.in_flight).map(|()| act));
            let act = act.map_err(|message| Fault::new(message, effect.lines.first().copied()))?;
            calls.push((act, effect.lines));
        }
        Ok(Answer { state, raft, calls, handler: raw.handler, warning: warning_in(text) })
    }

    fn cluster(&self) -> &Cluster {
        &self.step.environment.cluster
    }

    fn state(&self, text: &str, known: KnownLog) -> Result<(Object, Option<Server>), String> {
        let (old, server) = self.before;
        if text == "null" {
            return Err("node.state is not set; assign an object to it in `start`.".to_string());
        }
        let whole = known.checked(text, "state")?;
        if whole == old.text() {
            return Ok((old.clone(), server.cloned()));
        }
        let state = known.object(text, &whole, "node.state")?;
        let read =
            || Server::read(&state, server.map(|it| (old, it)), self.step.me, self.cluster());
        let raft = self.protocol.is_raft.then(read).transpose()?;
        Ok((state, raft))
    }

    fn act(
        &self,
        effect: &RawEffect,
        known: KnownLog,
        state: &Object,
        raft: Option<&Server>,
    ) -> Result<Act, String> {
        let command = || {
            command::from_json(&effect.command)
                .map_err(|why| format!("The first argument of {} {why}", effect.r#do))
        };
        Ok(match effect.r#do {
            "save" => {
                let state = raft.map(|server| (state, &server.stable));
                Act::Save(Saved::read(text_of(effect.value), known, state, self.cluster())?)
            }
            "send" => {
                let to = self.peer(&effect.to)?;
                let message = known.checked(text_of(effect.message), "message")?;
                Act::Send(to, Letter::read(&message, self.protocol.kinds)?)
            }
            "setTimer" => Act::SetTimer(self.timer(&effect.timer)?, lengths(effect)?),
            "cancelTimer" => Act::CancelTimer(self.timer(&effect.timer)?),
            "apply" => Act::Apply { command: command()?, answers: effect.answer },
            "redirect" => {
                let call = command()?.call().ok_or("Only a client's command can be redirected.")?;
                let is_me = effect.leader == self.cluster().name(self.step.me);
                let leader = match &effect.leader {
                    Json::Null => None,
                    _ if is_me => Some(self.step.me),
                    name => Some(self.peer(name)?),
                };
                Act::Redirect(call, leader)
            }
            "note" => {
                let readable = |it: char| if it.is_control() { ' ' } else { it };
                Act::Note(effect.text.chars().take(NOTE_MAX).map(readable).collect())
            }
            other => {
                return Err(format!(
                    "\"{}\" is not an effect; use save, send, setTimer, cancelTimer, apply, redirect or note.",
                    shortened(other)
                ));
            }
        })
    }

    fn peer(&self, name: &Json) -> Result<NodeId, String> {
        let (cluster, me) = (self.cluster(), self.step.me);
        name.as_str().and_then(|it| cluster.node(it)).filter(|it| *it != me).ok_or_else(|| {
            let peers: Vec<&str> = cluster.others(me).map(|it| cluster.name(it)).collect();
            let (name, me) = (shortened(&name.to_string()), cluster.name(me));
            format!("{name} is not a peer of {me}; node.peers is [{}].", peers.join(", "))
        })
    }

    fn timer(&self, name: &Json) -> Result<usize, String> {
        let timers = self.protocol.timers;
        timers.iter().position(|known| name == known).ok_or_else(|| {
            let declared = if timers.is_empty() { "none".to_string() } else { timers.join(", ") };
            format!(
                "{} is not a timer; `timers` declares {declared}.",
                shortened(&name.to_string())
            )
        })
    }
}

fn text_of(value: Option<&RawValue>) -> &str {
    value.map_or("null", RawValue::get)
}

/// The range of a timer's lengths. A fraction of a millisecond is dropped.
fn lengths(effect: &RawEffect) -> Result<RangeInclusive<Micros>, String> {
    let length = |value| {
        let text = text_of(value);
        let millis = text.split('.').next().and_then(|whole| whole.parse().ok());
        let millis =
            millis.filter(|it| (1..=TIMER_MAX_MILLIS).contains(it) && !text.contains(['e', 'E']));
        millis.map(Micros::from_millis).ok_or_else(|| {
            format!(
                "A timer lasts at least 1 ms and at most a day, but this length is {}.",
                shortened(text)
            )
        })
    };
    let (min, max) = (length(effect.min)?, length(effect.max.or(effect.min))?);
    if max < min {
        return Err(format!("This timer's maximum, {max}, is below its minimum, {min}."));
    }
    Ok(min..=max)
}

/// The effects of a step so far.
#[derive(Default)]
struct Counts {
    applied: usize,
    sent: usize,
    others: usize,
}

impl Counts {
    fn add(&mut self, act: &Act, in_flight: usize) -> Result<(), String> {
        *match act {
            Act::Apply { .. } => &mut self.applied,
            Act::Send(..) => &mut self.sent,
            _ => &mut self.others,
        } += 1;
        if self.sent + self.others > EFFECTS_MAX {
            Err("This step has more than the limit of 1,000 effects.".to_string())
        } else if self.applied > APPLIED_MAX {
            Err("This step applies more than the limit of 10,000 commands.".to_string())
        } else if self.sent > 0 && in_flight + self.sent > IN_FLIGHT_MAX {
            Err("More than the limit of 1,000 messages are in flight. Does each message cause several new ones?".to_string())
        } else {
            Ok(())
        }
    }
}
