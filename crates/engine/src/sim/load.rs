//! The load generator, whose clients keep sending writes, and the meter that measures all clients' latency and throughput.
//!
//! Load clients are colocated with the current leader, and write increasing numbers to the key `w`. Their calls are counted
//! but not recorded. Waiting clients retry when a leader is elected, or after a long timeout.

use super::random::{Source, Streams};
use crate::protocol::cluster::ClientId;
use crate::protocol::command::Operation;
use crate::protocol::options::{OptionKind, OptionSpec, Settings};
use crate::protocol::outbox::Request;
use crate::protocol::profile::{Profile, Workload};
use crate::protocol::time::Micros;

/// The number of clients in a closed loop.
pub static CLIENTS: OptionSpec = OptionSpec {
    name: "clients",
    kind: OptionKind::Count { least: 0, most: CLIENTS_MAX },
    default: "0",
    description: "The number of closed-loop clients. Each client sends its next write as soon as the previous one is acknowledged.",
};
/// The write rate of an open loop.
pub static RATE: OptionSpec = OptionSpec {
    name: "rate",
    kind: OptionKind::Rate,
    default: "0/s",
    description: "Open-loop load, in writes per second. New writes arrive at random times, whether or not earlier writes have been acknowledged. If you set a rate, the closed-loop clients are not used.",
};
/// The CPU time that a write costs.
pub static ENTRY_COST: OptionSpec = OptionSpec {
    name: "entry-cost",
    kind: OptionKind::Nanos,
    default: "0ms",
    description: "The CPU time that a node spends on each client command before appending it to the log. A node processes one command at a time.",
};

/// The options of the load.
pub static OPTIONS: &[&OptionSpec] = &[&CLIENTS, &RATE, &ENTRY_COST];

/// The maximum number of writes in flight. Further writes of an open loop wait until there is room.
const CLIENTS_MAX: u64 = 10_000;

/// The key that load clients write.
pub const KEY: &str = "w";

/// The ID of the first load client.
const FIRST: u16 = 10_001;

/// The timeout after which load clients retry.
const PATIENCE: Micros = Micros::from_millis(2_000);

/// True if a protocol has a leader that takes key-value commands.
pub fn suits(profile: &Profile) -> bool {
    profile.workload == Workload::Requests && profile.is_led() && profile.programs.is_empty()
}

/// The meter's reading when a client sent its command.
#[derive(Clone, Copy, Debug)]
pub struct Ticket {
    asked_at: Micros,
    answered: u64,
}

/// Counts commands and their first replies.
#[derive(Clone, Copy, Debug, Default)]
pub struct Meter {
    /// The number of replies so far.
    pub answered: u64,
    /// The sum of their latencies.
    pub waited: Micros,
    /// The ticket of the most recent reply, and the reply's time.
    last: Option<(Ticket, Micros)>,
    /// The number of replies before that instant, plus those at that instant whose clients have sent another command.
    followed_up: u64,
}

impl Meter {
    /// Records a new command. Clients that get their replies together and send again each count from their own reply.
    pub fn ask(&mut self, asked_at: Micros) -> Ticket {
        let follows_up = self.answered_at() == Some(asked_at) && self.followed_up < self.answered;
        self.followed_up = if follows_up { self.followed_up + 1 } else { self.answered };
        Ticket { asked_at, answered: self.followed_up }
    }

    /// Records a reply.
    pub fn answer(&mut self, ticket: Ticket, now: Micros) {
        if self.answered_at() != Some(now) {
            self.followed_up = self.answered;
        }
        self.answered += 1;
        self.waited += now - ticket.asked_at;
        self.last = Some((ticket, now));
    }

    /// The time of the last reply.
    pub fn answered_at(&self) -> Option<Micros> {
        self.last.map(|(_, at)| at)
    }

    /// The latency of the last reply.
    pub fn latency(&self) -> Option<Micros> {
        self.last.map(|(ticket, at)| at - ticket.asked_at)
    }

    /// The replies per second while the last command was waiting.
    pub fn throughput(&self) -> Option<u64> {
        let (answers, Micros(wait)) = (self.answered - self.last?.0.answered, self.latency()?);
        (answers * 1_000_000 + wait / 2).checked_div(wait)
    }
}

/// The load generator.
#[derive(Clone, Debug, Default)]
pub struct Load {
    /// The clients of a closed loop.
    pub clients: u64,
    /// The writes per second of an open loop.
    pub rate: u64,
    /// The CPU time per command, in nanoseconds.
    pub entry_cost: u64,
    /// The number of writes sent, including retries. A new write uses this as its number.
    pub sent: u64,
    /// The step of the last reply or election.
    pub cause: u64,
    /// For each client, the number of its write and its ticket, or `None` once the write is acknowledged.
    writes: Vec<Option<(u64, Ticket)>>,
    /// The indexes of the clients whose writes have been acknowledged.
    idle: Vec<usize>,
    /// The earliest time of the next write, in nanoseconds.
    next: u64,
    /// The time at which the waiting clients retry.
    retry_at: Micros,
}

impl Load {
    /// Applies the current options.
    pub fn configure(&mut self, settings: &Settings, now: Micros) {
        let rate = settings.count(&RATE);
        if rate != self.rate {
            self.next = now.0 * 1_000;
        }
        (self.clients, self.rate) = (settings.count(&CLIENTS), rate);
        self.entry_cost = settings.count(&ENTRY_COST);
    }

    /// True if there is a load.
    pub fn is_on(&self) -> bool {
        self.clients > 0 || self.rate > 0
    }

    /// True if a client belongs to the load.
    pub fn has(&self, client: ClientId) -> bool {
        client.0 >= FIRST && usize::from(client.0 - FIRST) < self.writes.len()
    }

    /// The number of clients that have ever sent a write.
    pub fn size(&self) -> usize {
        self.writes.len()
    }

    /// The number of writes in flight.
    pub fn under_way(&self) -> u64 {
        (self.writes.len() - self.idle.len()) as u64
    }

    fn next_write(&self) -> Option<Micros> {
        let most = if self.rate > 0 { CLIENTS_MAX } else { self.clients };
        (self.under_way() < most).then(|| Micros(self.next.div_ceil(1_000)))
    }

    /// The earliest time at which a client has something to send.
    pub fn due(&self) -> Option<Micros> {
        self.next_write().into_iter().chain((self.under_way() > 0).then_some(self.retry_at)).min()
    }

    /// Schedules an immediate retry after an election, because the new leader will not reply to writes sent to the old one.
    pub fn follow(&mut self, now: Micros, step: u64) {
        (self.retry_at, self.cause) = (now, step);
    }

    /// The writes to retry now.
    pub fn retries(&mut self, now: Micros) -> Vec<Request> {
        if now < self.retry_at {
            return Vec::new();
        }
        self.retry_at = now + PATIENCE;
        self.sent += self.under_way();
        let waiting = self.writes.iter().enumerate();
        waiting.filter_map(|(index, write)| Some(request(index, (*write)?.0))).collect()
    }

    /// The new writes to send now.
    pub fn ask(&mut self, now: Micros, meter: &mut Meter, streams: &mut Streams) -> Vec<Request> {
        if self.writes.is_empty() {
            self.next = now.0 * 1_000;
        }
        if self.under_way() == 0 {
            self.retry_at = now + PATIENCE;
        }
        let mut requests = Vec::new();
        while let Some(came) = self.next_write().filter(|came| *came <= now) {
            // In an open loop, a write's latency counts from its arrival, including any time without a leader.
            let ticket = meter.ask(if self.rate > 0 { came } else { now });
            let index = self.idle.pop().unwrap_or(self.writes.len());
            self.writes.resize(self.writes.len().max(index + 1), None);
            self.sent += 1;
            self.writes[index] = Some((self.sent, ticket));
            requests.push(request(index, self.sent));
            if let Some(mean) = 1_000_000_000_u64.checked_div(self.rate) {
                self.next += streams.exponential(Source::Load, mean);
            }
        }
        requests
    }

    /// Acknowledges a load client's write, and returns its ticket unless the write was already acknowledged.
    pub fn hear(&mut self, client: ClientId, sequence: u64, now: Micros) -> Option<Ticket> {
        let index = usize::from(client.0 - FIRST);
        let (_, ticket) = self.writes[index].take_if(|(number, _)| *number == sequence)?;
        self.idle.push(index);
        if self.retry_at > now {
            self.retry_at = now + PATIENCE;
        }
        if self.rate == 0 {
            // Time must advance even if a write takes no time.
            self.next = now.0.max(ticket.asked_at.0 + 1) * 1_000;
        }
        Some(ticket)
    }
}

fn request(index: usize, number: u64) -> Request {
    let operation = Operation::Put { key: KEY.to_string(), value: number.to_string() };
    Request { client: ClientId(FIRST + index as u16), sequence: number, operation, seen: 0 }
}
