//! The lock on etcd (`concurrency/mutex.go`). Each client has a key with a lease, and the keys queue by create revision.
//!
//! Two mistakes that are possible with ZooKeeper's lock cannot happen here. A key is named after its lease, so a retry does
//! not create a second key. A watch starts at the revision of the list, so it cannot miss a deletion between the two.
//!
//! The holder gets no early warning. Its session is done a whole ttl after the last renewal's reply arrived, which is after
//! the leader has expired the lease, so even a holder that is only cut off can overlap with the next one.

use super::calls::Calls;
use super::command::{Answer, Error, Outcome};
use super::message::Message;
use super::rules::{GRANT_FOR_LOCK, KEEP_ALIVE, SESSION_DONE};
use super::store::KeyValue;
use super::{Outbox, REQUEST_TIMEOUT, Timer, request_words};
use crate::services::recipe::rules::{
    LIST, LOOK_BEFORE_TAKING, STOP_WHEN_DISCONNECTED, WATCH_NEXT_LOWER,
};
use crate::services::recipe::{
    BEGIN_ANEW, Belief, Command, IS_BUSY, IS_IDLE, Lock, Token, refuse, resource,
};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::msg;
use std::rc::Rc;

/// The TTL that it requests, and its backoff after a failure.
const TTL: Micros = Micros::from_millis(1_000);
const BACK_OFF: Micros = Micros::from_millis(50);

/// How often the client library checks its deadlines: every second in etcd.
const DEADLINE_CHECK: Micros = Micros::from_millis(100);

/// The first lease ID that locks use, which is above the IDs that users type.
const FIRST_LEASE: u64 = 1_000;

const LINES: &[&str] = &[
    msg!("Get a lease and keep renewing it."),
    msg!("Put a key with that lease."),
    msg!("List all keys of the lock."),
    msg!("If my key is oldest, I hold the lock."),
    msg!("If not, watch the next older key."),
    msg!("When it is deleted, go to step 3."),
    msg!("To release, delete my key."),
];

/// The recipe's steps, in the order of its lines.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Step {
    #[default]
    Grant,
    Put,
    List,
    Hold,
    Watch,
}

#[derive(Clone, Default)]
pub struct Mutex {
    pub belief: Belief,
    step: Step,
    pub server: NodeId,
    /// Its lease with the ttl, once that is granted.
    pub lease: u64,
    pub ttl: Option<Micros>,
    /// When the reply to its last renewal arrived. The leader started its countdown earlier.
    pub renewed: Micros,
    /// Its last call failed.
    pub has_failed: bool,
    /// Its clock in its last step.
    pub clock: Micros,
    /// The call of its step, and that of a renewal.
    call: Option<u64>,
    renewal: Option<u64>,
}

impl Mutex {
    /// The lines of the recipe, and the index of the current line.
    pub fn listing(&self) -> Option<(&'static [&'static str], usize)> {
        (self.belief.lock != Lock::None).then_some((LINES, self.step as usize))
    }

    /// True if a call is one that it waits for.
    pub(crate) fn owns(&self, number: u64) -> bool {
        [self.call, self.renewal].contains(&Some(number))
    }

    pub(crate) fn on_command(
        &mut self,
        command: &Command,
        server: NodeId,
        calls: &mut Calls,
        out: &mut Outbox,
    ) {
        self.clock = out.now();
        match (command, self.belief.lock) {
            (Command::Use, _) => self.belief.begin_work(Timer::Work, out),
            (Command::Start(recipe), Lock::None) => {
                self.belief.recipe = Some(recipe.clone());
                self.server = server;
                self.go_to(Step::Grant, calls, out);
            }
            (Command::Start(_), _) => refuse(IS_BUSY, out),
            (Command::Release, Lock::None) => refuse(IS_IDLE, out),
            // `Unlock` keeps the lease. The client stops renewing it, so the key goes even if the delete is lost.
            (Command::Release, _) => {
                self.belief.release(out);
                self.belief.own = None;
                self.stop(calls, out);
                self.send(&["delete", &self.key(&self.lease.to_string())], calls, out);
            }
        }
    }

    fn send(&self, words: &[&str], calls: &mut Calls, out: &mut Outbox) -> Option<u64> {
        let brief = (words[0] == "txn").then(|| format!("put {}", words[2]));
        calls.server = self.server;
        let timeout = self.ttl.map_or(out.length(&REQUEST_TIMEOUT), |ttl| Micros(ttl.0 / 3));
        let Ok(command) = request_words::command(words, brief) else {
            unreachable!("the lock knows the commands")
        };
        Some(calls.ask_etcd(command, timeout, out))
    }

    fn key(&self, name: &str) -> String {
        format!("{}/{name}", self.belief.recipe.as_ref().map_or("", |it| &it.path))
    }

    /// Starts a step of the recipe, or retries it.
    fn go_to(&mut self, step: Step, calls: &mut Calls, out: &mut Outbox) {
        self.end_watch(calls, out);
        out.cancel_timer(Timer::Retry);

        self.step = step;
        self.call = match step {
            Step::Grant => self.request_lease(calls, out),
            Step::Put => self.put_key(calls, out),
            // A watch that has failed may have missed the deletion, so it starts with a new list.
            Step::List | Step::Watch => {
                self.step = Step::List;
                self.send(&["get", &self.key("*")], calls, out)
            }
            Step::Hold => {
                self.belief.hold(out);
                None
            }
        };
    }

    /// Starts an attempt to get the lock, by requesting a new lease.
    fn request_lease(&mut self, calls: &mut Calls, out: &mut Outbox) -> Option<u64> {
        self.belief.lock = Lock::Waiting;
        self.belief.own = None;

        // The client's key will be attached to this lease. Without a lease, the key of a crashed
        // client would stay in the queue forever, and block every client behind it.
        self.lease = FIRST_LEASE + out.unique_number();
        out.cite(&GRANT_FOR_LOCK, facts![lease = self.lease, server = self.server]);
        self.send(&["grant", &self.lease.to_string(), &format!("ttl={TTL}")], calls, out)
    }

    /// Joins the queue. If an earlier attempt has already put the key, the transaction reads it.
    fn put_key(&self, calls: &mut Calls, out: &mut Outbox) -> Option<u64> {
        let key = &self.key(&self.lease.to_string());
        let lease = &format!("lease={}", self.lease);

        let if_absent: &[&str] = &["txn", "if", key, "create", "=", "0"];
        let then_put: &[&str] = &["then", "put", key, out.name(), lease];
        let else_get: &[&str] = &["else", "get", key];
        self.send(&[if_absent, then_put, else_get].concat(), calls, out)
    }

    /// Schedules a new watch, because the old one may be gone or at a member that no longer responds.
    pub(crate) fn watch_again(&self, out: &mut Outbox) {
        if self.step == Step::Watch {
            out.set_timer(Timer::Retry, BACK_OFF);
        }
    }

    fn end_watch(&mut self, calls: &mut Calls, out: &mut Outbox) {
        if let Some(number) = self.call.take().filter(|_| self.step == Step::Watch) {
            calls.cancel(number, out);
        }
    }

    /// Resets the recipe, so that it has no lease and no pending calls.
    fn stop(&mut self, calls: &mut Calls, out: &mut Outbox) {
        self.end_watch(calls, out);
        self.step = Step::Grant;
        self.ttl = None;
        self.renewal = None;
        for timer in [Timer::Renew, Timer::RenewDeadline, Timer::Retry] {
            out.cancel_timer(timer);
        }
    }

    fn lose(&mut self, calls: &mut Calls, out: &mut Outbox) {
        self.belief.lose(out);
        self.stop(calls, out);
        out.set_timer(Timer::Retry, BEGIN_ANEW);
    }

    pub(crate) fn on_reply(
        &mut self,
        number: u64,
        answer: Answer,
        calls: &mut Calls,
        out: &mut Outbox,
    ) {
        self.clock = out.now();
        self.has_failed = matches!(answer.outcome, Outcome::Error(_));
        let is_renewal = self.renewal.take_if(|it| *it == number).is_some();

        match answer.outcome {
            Outcome::Error(Error::LeaseNotFound) => self.lose(calls, out),
            Outcome::Error(error) => {
                // After these two errors, the client has already switched to another member.
                if !matches!(error, Error::ConnectionLost | Error::DeadlineExceeded) {
                    calls.move_on(out);
                }
                self.server = calls.server;
                self.watch_again(out);
                out.set_timer(if is_renewal { Timer::Renew } else { Timer::Retry }, BACK_OFF);
            }
            Outcome::Ttl(ttl) => {
                self.ttl = Some(ttl);
                self.renewed = out.now();
                out.set_timer(Timer::Renew, Micros(ttl.0 / 3));
                out.wake_at(Timer::RenewDeadline, self.deadline());
                if !is_renewal {
                    self.go_to(Step::Put, calls, out);
                }
            }
            Outcome::Txn(_, outcomes) => self.on_joined(&outcomes, answer.revision, calls, out),
            Outcome::Found(queue) => self.check_queue(&queue, answer.revision, calls, out),
            _ => {}
        }
    }

    /// Handles the result of the transaction that put this client's key into the lock's queue.
    fn on_joined(
        &mut self,
        results: &[Outcome],
        revision: u64,
        calls: &mut Calls,
        out: &mut Outbox,
    ) {
        // The key's create revision is its position in the queue, and the fencing token. After a
        // retry, the key may already have existed, and the transaction has read it instead.
        let create = match results {
            [Outcome::Found(keys)] if let [own] = &keys[..] => own.create,
            _ => revision,
        };

        // Having a key does not mean having the lock, because older keys may be ahead of it.
        let node: Rc<str> = self.key(&self.lease.to_string()).into();
        out.cite(&LIST, facts![node]);
        self.belief.own = Some((node, Token::Number(create)));
        self.go_to(Step::List, calls, out);
    }

    /// When the client library will report that the session is done, on the client's clock.
    pub fn deadline(&self) -> Option<Micros> {
        self.ttl.map(|ttl| Micros(((self.renewed + ttl).0 + 1).next_multiple_of(DEADLINE_CHECK.0)))
    }

    /// Handles a full TTL without a successful renewal. The leader may have expired the lease by
    /// now, and deleted this client's key.
    fn on_session_done(&mut self, calls: &mut Calls, out: &mut Outbox) {
        out.cite(&SESSION_DONE, facts![lease = self.lease]);

        // A waiting client can no longer rely on its position, so it starts over with a new lease.
        if self.belief.lock != Lock::Held {
            self.lose(calls, out);
            return;
        }

        // The next client in the queue may already hold the lock. With the rule off, the library
        // stops renewing, but the application still believes that it is the holder.
        if out.enforces(&STOP_WHEN_DISCONNECTED) {
            out.cite(&STOP_WHEN_DISCONNECTED, &[]);
            self.lose(calls, out);
        } else {
            self.stop(calls, out);
        }
    }

    /// Decides from the lock's keys, as of `revision`, whether to take the lock or to wait.
    fn check_queue(
        &mut self,
        queue: &[Rc<KeyValue>],
        revision: u64,
        calls: &mut Calls,
        out: &mut Outbox,
    ) {
        // If its own key is gone, as after its lease expired, the client is not in the queue.
        let Some(own) = queue.iter().find(|it| it.lease == self.lease) else {
            self.lose(calls, out);
            return;
        };

        // The oldest key holds the lock, and no key that is created later can get ahead of it.
        let older = queue.iter().filter(|it| it.create < own.create);
        let Some(predecessor) = older.max_by_key(|it| it.create) else {
            self.go_to(Step::Hold, calls, out);
            return;
        };

        // If every client watched the whole queue, each release would wake all of them, although
        // only one can get the lock. That is the herd effect.
        let keys = if out.enforces(&WATCH_NEXT_LOWER) {
            out.cite(&WATCH_NEXT_LOWER, facts![node = predecessor.key]);
            predecessor.key.to_string()
        } else {
            self.key("*")
        };

        // The watch starts right after the list, so it cannot miss a deletion between the two.
        let from = format!("from={}", revision + 1);
        self.step = Step::Watch;
        self.call = self.send(&["watch", &keys, &from, "require-leader"], calls, out);
    }

    /// Handles a change to the key that this client is waiting behind.
    pub(crate) fn on_event(&mut self, changed: &KeyValue, calls: &mut Calls, out: &mut Outbox) {
        // That key may have belonged to another waiter, which gave up or lost its lease. The holder
        // is then still further ahead, so taking the lock now would make two holders.
        if out.enforces(&LOOK_BEFORE_TAKING) {
            out.cite(&LOOK_BEFORE_TAKING, facts![node = changed.key]);
            self.go_to(Step::List, calls, out);
        } else {
            self.end_watch(calls, out);
            out.cancel_timer(Timer::Retry);
            self.step = Step::Hold;
            self.belief.hold_without_looking(out);
        }
    }

    /// Asks etcd to renew the lease, which would otherwise expire and delete this client's key.
    ///
    /// A renewal is due a third of the TTL after the last one. That leaves time to retry at another
    /// member if this request fails.
    fn keep_alive(&mut self, calls: &mut Calls, out: &mut Outbox) {
        out.cite(&KEEP_ALIVE, facts![lease = self.lease, server = self.server]);
        self.renewal = self.send(&["keepalive", &self.lease.to_string()], calls, out);
    }

    pub fn on_timer(&mut self, timer: Timer, calls: &mut Calls, out: &mut Outbox) {
        self.clock = out.now();
        match timer {
            Timer::Renew => self.keep_alive(calls, out),
            Timer::RenewDeadline => self.on_session_done(calls, out),
            Timer::Retry => self.go_to(self.step, calls, out),
            _ => {
                if let Some(write) = self.belief.end_work(out) {
                    out.send(resource::node(out.cluster()), Message::Write(write));
                }
            }
        }
    }
}
