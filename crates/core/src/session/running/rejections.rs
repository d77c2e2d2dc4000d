//! The requests that a run has rejected. A rejection is an ordinary step, but it often explains why a later line fails.

use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::statement::{KUBECTL, Statement};
use crate::services::recipe::{self, rules::REFUSE};
use crate::services::{etcd, zookeeper};
use crate::session::Session;
use quorarium_engine::protocol::cluster::ClientId;
use quorarium_engine::protocol::command::{CallId, Reply};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::linearize::CallRecord;
use quorarium_engine::wording::{first_sentence, without_period};
use std::collections::BTreeMap;

/// The most rejections that one error names.
const NAMED_MAX: usize = 3;

/// The lines of a scenario that have made a request.
#[derive(Default)]
pub(crate) struct Requests {
    /// The line and its statement, by the branch and the step of the request.
    lines: BTreeMap<(usize, u64), (u32, Statement)>,
}

/// What has rejected a request.
enum Rejection {
    /// A step, which gives the reason.
    Step(u64),
    /// The error with which a service replied.
    Error(String),
}

impl Requests {
    /// Records a statement that has just been performed.
    pub fn observe(&mut self, line: u32, statement: &Statement, session: &Session) {
        let (branch, step) = (session.context.history.current(), session.position());
        let is_request = |kind| matches!(kind, EventKind::Request | EventKind::Refuse);
        if session.record(step).is_some_and(|it| is_request(it.kind)) {
            self.lines.entry((branch, step)).or_insert_with(|| (line, statement.clone()));
        }
    }

    /// Adds the latest rejections before an error to its message.
    pub fn explain(&self, mut error: Diagnostic, session: &Session) -> Diagnostic {
        let ancestry = session.context.history.ancestry();
        let line = |step: u64| {
            let mut shared = ancestry.iter().rev().filter(|(_, shared)| step <= shared.step);
            shared.find_map(|(branch, _)| self.lines.get(&(*branch, step)))
        };
        let mut rejections = Vec::from_iter(rejections(session));
        rejections.retain(|(asked, _)| line(*asked).is_none_or(|(line, _)| *line < error.line));
        for (asked, rejection) in &rejections[rejections.len().saturating_sub(NAMED_MAX)..] {
            let request = match line(*asked) {
                Some((line, statement)) => format!("`{statement}` on line {line}"),
                None => format!("the request of step {asked}"),
            };
            let reason = match rejection {
                Rejection::Error(text) => text.clone(),
                // The first sentence of a request's own step only repeats the line.
                Rejection::Step(step) => {
                    reason(session, *step, step == asked && line(*asked).is_some())
                }
            };
            let stop = if error.message.ends_with(['.', '?']) { "" } else { "." };
            error.message += &format!("{stop} Earlier, {request} was rejected: {reason}");
        }
        error
    }
}

/// The sentences of a step and then their reasons, without the last period.
fn reason(session: &Session, step: u64, skips_first: bool) -> String {
    let Some(told) = session.tell(step, step).pop() else { return String::new() };
    let rest = told.says[first_sentence(&told.says).len()..].trim_start();
    let says = if skips_first && !rest.is_empty() { rest } else { &told.says };
    without_period(format!("{says} {}", told.why).trim_end()).to_string()
}

/// The rejections of operators' and clients' requests up to the present step, by the step of the request.
fn rejections(session: &Session) -> BTreeMap<u64, Rejection> {
    let records = (1..=session.position()).zip(session.records().into_iter().flatten());
    let refused = records.filter(|(_, record)| record.kind == EventKind::Refuse);
    let mut all: BTreeMap<_, _> = refused.map(|(step, _)| (step, Rejection::Step(step))).collect();
    let redirects: BTreeMap<CallId, u64> = session.world().clients().redirects().collect();
    // Each call of `kubectl` or of a recipe takes a replay to examine, so only the latest ones are.
    let mut replays = 0..100;
    for call in session.calls().iter().rev() {
        let id = CallId { client: call.client, sequence: call.sequence };
        let rejection = match &call.answered {
            None => redirects.get(&id).copied().map(Rejection::Step),
            Some((_, Reply::Service(reply))) if is_error_code(reply) => {
                Some(Rejection::Error(reply.to_string()))
            }
            Some((step, Reply::Service(reply))) => {
                let needs_replay = &**reply == recipe::RECEIVED || call.client == ClientId::KUBECTL;
                let is_error =
                    needs_replay && replays.next().is_some() && has_failed(session, call, *step);
                is_error.then_some(Rejection::Step(*step))
            }
            Some(_) => None,
        };
        all.extend(rejection.map(|rejection| (call.invoked, rejection)));
    }
    all
}

/// True if a reply is exactly one of the errors of etcd or ZooKeeper.
fn is_error_code(reply: &str) -> bool {
    etcd::command::Error::ALL.iter().any(|error| error.text() == reply)
        || zookeeper::command::Error::ALL.iter().any(|error| error.text() == reply)
}

/// True if `kubectl` printed an error in a step, or a recipe ignored its command.
fn has_failed(session: &Session, call: &CallRecord, step: u64) -> bool {
    let cluster = session.world().cluster();
    match cluster.client(call.client).filter(|node| cluster.name(*node) == KUBECTL) {
        Some(node) => {
            let world = session.context.history.world_at(step);
            world.variable(node, "failed") == Some(Value::Bool(true))
        }
        None => session
            .tell(step, step)
            .iter()
            .any(|line| line.event.citations.iter().any(|citation| citation.rule.id == REFUSE.id)),
    }
}
