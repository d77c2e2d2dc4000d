//! Client histories of one register: drafting one, ordering its operations, and making real replicas produce it.

use crate::session::random::Random;
use crate::tools::practice::play::Play;
use quorarium_engine::translation::{in_english, tr};

const CLIENTS: usize = 3;

/// A completed read or write. No two writes have the same value, and none writes the initial value, 0.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Call {
    /// The call's name in the figure.
    pub letter: char,
    pub client: usize,
    pub start: u32,
    pub end: u32,
    pub is_write: bool,
    pub value: usize,
}

impl Call {
    /// The call as an explanation names it: "B (write 1)".
    pub(super) fn name(self) -> String {
        let Call { letter, value, .. } = self;
        match self.is_write {
            true => tr!("{letter} (write {value})", letter, value),
            false => tr!("{letter} (read {value})", letter, value),
        }
    }
}

/// Drafts overlapping calls in the order in which they start. The reads return random values.
pub(super) fn draft(random: &mut Random, writes: usize, reads: usize) -> Vec<Call> {
    let mut kinds: Vec<bool> = (0..writes + reads).map(|at| at < writes).collect();
    random.shuffle(&mut kinds);
    let (mut calls, mut open) = (Vec::<Call>::new(), [None::<usize>; CLIENTS]);
    let mut time = 0;
    while calls.len() < kinds.len() || open.iter().any(Option::is_some) {
        let client = random.below(CLIENTS);
        if let Some(at) = open[client].take() {
            calls[at].end = time;
        } else if let Some(&is_write) = kinds.get(calls.len()) {
            let written = calls.iter().filter(|it| it.is_write).count();
            let value = if is_write { written + 1 } else { random.below(writes + 1) };
            let letter = char::from(b'A' + calls.len() as u8);
            open[client] = Some(calls.len());
            calls.push(Call {
                letter,
                client: client + 1,
                start: time,
                end: time,
                is_write,
                value,
            });
        } else {
            continue;
        }
        time += 1;
    }
    calls
}

/// An order that respects real time, and in which every read returns the latest write.
pub(super) fn order(calls: &[Call]) -> Option<Vec<Call>> {
    order_from(calls, 0)
}

fn order_from(calls: &[Call], value: usize) -> Option<Vec<Call>> {
    if calls.is_empty() {
        return Some(Vec::new());
    }
    let can_be_next = |call: &&Call| {
        (call.is_write || call.value == value) && calls.iter().all(|it| it.end > call.start)
    };
    calls.iter().filter(can_be_next).find_map(|next| {
        let mut order = order_from(&without(calls, *next), next.value)?;
        order.insert(0, *next);
        Some(order)
    })
}

fn without(calls: &[Call], call: Call) -> Vec<Call> {
    calls.iter().copied().filter(|it| *it != call).collect()
}

/// A way for two replicas to produce a history.
pub(super) struct Schedule {
    /// The calls that S1 serves, in order.
    pub order: Vec<Call>,
    /// A read that S2 serves while it lags behind S1.
    stale: Option<Call>,
}

impl Schedule {
    /// Finds a schedule with no stale read if there is one, or else with one.
    pub(super) fn of(calls: &[Call]) -> Option<Schedule> {
        if let Some(order) = order(calls) {
            return Some(Schedule { order, stale: None });
        }
        calls.iter().rev().filter(|it| !it.is_write).find_map(|read| {
            let order = order(&without(calls, *read))?;
            // S2 can only return a value that has already reached S1.
            let write = order.iter().position(|it| it.is_write && it.value == read.value);
            let is_in_time =
                write.is_none_or(|at| order[..=at].iter().all(|it| it.start < read.end));
            is_in_time.then_some(Schedule { order, stale: Some(*read) })
        })
    }

    /// Runs the calls, so that the clients send their requests and get their replies in the order of the history.
    pub(super) fn play(&self, calls: &[Call]) -> Result<Play, String> {
        let replicas = if self.stale.is_some() { "S1 S2" } else { "S1" };
        let mut play = Play::start(&format!(
            "title Is this history linearizable?\ncluster register {replicas}\nseed 1\nset client-network on\nnetwork manual\nrequest x=0 as c1 to S1\nsettle"
        ))?;
        play.note(match self.stale {
            Some(_) => "x starts at 0. S1 acknowledges each write before S2 has it, so S2 can lag behind.",
            None => "x starts at 0. There is only one replica, so each operation takes effect at the moment when it reaches S1.",
        });
        let mut waiting = self.order.iter().peekable();
        for time in 0..2 * calls.len() as u32 {
            if let Some(call) = calls.iter().find(|it| it.start == time) {
                let command =
                    if call.is_write { format!("x={}", call.value) } else { "get x".into() };
                play.run(&format!(
                    "request {command} as c{} to {}",
                    call.client,
                    self.server(call)
                ))?;
            }
            while let Some(call) = waiting.next_if(|it| it.start <= time) {
                play.run(&format!("deliver c{}->S1", call.client))?;
                let name = in_english(|| call.name());
                play.note(&format!("{name}, from c{}, takes effect at S1.", call.client));
            }
            if let Some(call) = calls.iter().find(|it| it.end == time) {
                if self.stale == Some(*call) {
                    self.read_stale(&mut play, call)?;
                }
                play.run(&format!("deliver {}->c{}", self.server(call), call.client))?;
            }
        }
        Ok(play)
    }

    fn server(&self, call: &Call) -> &'static str {
        if self.stale == Some(*call) { "S2" } else { "S1" }
    }

    fn read_stale(&self, play: &mut Play, read: &Call) -> Result<(), String> {
        let write =
            self.order.iter().filter(|it| it.is_write).position(|it| it.value == read.value);
        for _ in 0..write.map_or(0, |at| at + 1) {
            play.run("deliver S1->S2 Write")?;
        }
        play.run(&format!("deliver c{}->S2", read.client))?;
        let Call { letter, value, .. } = read;
        play.note(&format!("{letter} reads from S2, which lags behind and still has x = {value}."));
        Ok(())
    }
}
