//! Recipes: client programs that build locks and elections from a service's primitives.
//!
//! This module has the parts that all services share: the commands, a client's belief, the [`resource`] that a lock
//! protects, and the `observer` that checks beliefs against the service. Each service defines its recipes' requests.

pub(crate) mod observer;
pub mod resource;
pub(crate) mod rules;
pub(crate) mod view;

use super::contract::{Outbox, Service, Text};
use super::words::{Parsed, Words};
use crate::scenario::command::joined;
use crate::scenario::statement::RECIPE;
use quorarium_engine::protocol::cluster::ClientId;
use quorarium_engine::protocol::command::{Operation, Origin};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::options::{MIN_TIMER, OptionKind, OptionSpec};
use quorarium_engine::protocol::service::Payload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::{lookup, msg, tr};
use resource::Write;
use rules::*;
use std::fmt;
use std::rc::Rc;

/// The outcome that a client reports at once for a command to its recipe, whatever the recipe then does.
pub(crate) const RECEIVED: &str = "told";

/// The time between checking the lock and writing to the resource.
pub static WORK: OptionSpec = OptionSpec {
    name: "work",
    kind: OptionKind::Length { least: MIN_TIMER },
    default: "50ms",
    description: "How long a client works between checking that it holds the lock and writing to the resource.",
};

/// The delay before a recipe starts again after losing its session.
pub(crate) const BEGIN_ANEW: Micros = Micros::from_millis(200);

/// The commands of random runs in which all clients want one lock.
pub(crate) const CONTENTION: &[&str] =
    &["recipe lock /l", "recipe lock /l", "recipe use", "recipe use", "recipe release"];

/// The recipes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Kind {
    #[default]
    Lock,
    ReadLock,
    WriteLock,
    Election,
    SimpleLock,
    Controller,
    Register,
    Discover,
    Config,
    Barrier,
    Take,
}

const KINDS: [(Kind, &str); 11] = [
    (Kind::Lock, "lock PATH"),
    (Kind::ReadLock, "read-lock PATH"),
    (Kind::WriteLock, "write-lock PATH"),
    (Kind::Election, "election PATH"),
    (Kind::SimpleLock, "simple-lock PATH"),
    (Kind::Controller, "controller PATH"),
    (Kind::Register, "register PATH DATA"),
    (Kind::Discover, "discover PATH"),
    (Kind::Config, "config PATH"),
    (Kind::Barrier, "barrier PATH"),
    (Kind::Take, "take PATH"),
];

impl Kind {
    /// Its word in a statement.
    pub fn name(self) -> &'static str {
        KINDS[self as usize].1.split(' ').next().unwrap_or_default()
    }

    /// True if clients queue for it, each with its own node.
    pub fn has_line(self) -> bool {
        matches!(self, Kind::Lock | Kind::ReadLock | Kind::WriteLock | Kind::Election)
    }

    /// True if it has a holder.
    pub(crate) fn is_lock(self) -> bool {
        self.has_line() || matches!(self, Kind::SimpleLock | Kind::Controller)
    }
}

/// A recipe and the path that it works on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Recipe {
    pub kind: Kind,
    pub path: Rc<str>,
    pub data: Rc<str>,
}

impl Recipe {
    /// True if both recipes contend for the same lock.
    pub(crate) fn contends_with(&self, other: &Recipe) -> bool {
        self.kind.is_lock()
            && other.kind.is_lock()
            && self.path == other.path
            && self.kind.has_line() == other.kind.has_line()
    }
}

impl fmt::Display for Recipe {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&joined(&[self.kind.name(), &self.path]))
    }
}

/// A command for a client's recipe.
#[derive(Clone)]
pub enum Command {
    /// Starts a recipe.
    Start(Recipe),
    /// Does the work that the lock protects.
    Use,
    /// Releases what the recipe holds, and ends it.
    Release,
}

impl Command {
    /// Reads words that begin with `recipe`.
    pub fn parse(all: &[&str]) -> Parsed<Payload> {
        let words = &mut Words::new(all);
        words.usage = "recipe c1 lock PATH";
        words.take(RECIPE);
        let forms = [&KINDS.map(|(_, form)| form)[..], &["use", "release"]].concat();
        let verb = words.form("recipe", &forms)?;
        let command = match KINDS.iter().find(|(kind, _)| kind.name() == verb) {
            Some(&(kind, _)) => {
                let path = words.path()?;
                if &*path == "/" {
                    return Err(words.wrong(
                        "a recipe cannot use the root path: choose a path such as /locks/a"
                            .to_string(),
                    ));
                }
                let data = if kind == Kind::Register { words.word("the data")? } else { "" };
                Command::Start(Recipe { kind, path, data: data.into() })
            }
            None if verb == "use" => Command::Use,
            None => Command::Release,
        };
        words.finish()?;
        Ok(Payload::new(command, joined(all), Some(joined(&all[1..]))))
    }

    /// The command in an operation, if it is one for a program.
    pub fn of(operation: &Operation) -> Option<&Command> {
        if let Operation::Service(payload) = operation { payload.open() } else { None }
    }

    /// Describes the step in which a client is given this command.
    pub fn told(&self, client: ClientId) -> String {
        match self {
            Command::Start(recipe) => {
                tr!("{client} is told to run the recipe \"{recipe}\".", client, recipe)
            }
            Command::Use => tr!("{client} is told to use its lock.", client),
            Command::Release => tr!("{client} is told to release what it holds and stop.", client),
        }
    }
}

/// A fencing token: a number that increases with each holder of a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Token {
    /// A revision, or the epoch of a controller.
    Number(u64),
    /// The zxid that created a node.
    Zxid(Origin),
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Token::Number(number) => number.fmt(f),
            Token::Zxid(zxid) => zxid.fmt(f),
        }
    }
}

/// What a client believes of its lock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Lock {
    #[default]
    None,
    Waiting,
    Held,
    /// The client held the lock when it last heard from the service, and will not use it until contact is restored.
    Suspended,
    Lost,
}

/// What the program of a client believes.
#[derive(Clone, Default)]
pub struct Belief {
    /// The recipe that it runs, or ran last.
    pub recipe: Option<Recipe>,
    pub lock: Lock,
    /// Its own node or key, with the corresponding token.
    pub own: Option<(Rc<str>, Token)>,
    /// The write that its work will end with.
    work: Option<Write>,
}

impl Belief {
    /// Records that this client holds the lock, because it has found no client to wait for.
    ///
    /// This is only a belief: the service can end the client's session or lease at any time.
    pub fn hold<S: Service>(&mut self, out: &mut Outbox<S>) {
        self.hold_because(tr!("It found no other client that it has to wait for"), out);
    }

    /// Takes a watch event to mean that the lock is free, which a client does only with a rule off.
    pub(crate) fn hold_without_looking<S: Service>(&mut self, out: &mut Outbox<S>) {
        self.hold_because(
            tr!("With the rule off, it does not check who else is in the queue"),
            out,
        );
    }

    fn hold_because<S: Service>(&mut self, reason: &'static str, out: &mut Outbox<S>) {
        self.lock = Lock::Held;

        // The token comes from the write that created the client's own znode or key, so a client
        // without either has no token to report. A client waits for every writer ahead of it, so
        // its token is higher than that of every earlier holder of the write lock. A resource can
        // therefore reject a former holder by its lower token.
        if let Some((_, token)) = self.own {
            out.cite(&HOLD, facts![token = Text(&token), reason]);
        }
    }

    /// Handles losing or regaining the connection to the service, within one session.
    pub(crate) fn on_contact<S: Service>(&mut self, is_connected: bool, out: &mut Outbox<S>) {
        let Some(Recipe { path, .. }) = &self.recipe else { return };

        match self.lock {
            // A disconnected client would not be told that its session has expired. If it kept
            // using the lock, it could do so at the same time as the next holder.
            Lock::Held if !is_connected && out.enforces(&STOP_WHEN_DISCONNECTED) => {
                self.lock = Lock::Suspended;
                out.cite(&STOP_WHEN_DISCONNECTED, facts![path]);
            }

            // The service has accepted the same session again, so it has not expired. The client's
            // ephemeral znode therefore still exists, and the lock has not changed hands.
            Lock::Suspended if is_connected => {
                self.lock = Lock::Held;
                out.cite(&GO_ON, facts![path]);
            }

            _ => {}
        }
    }

    /// Records that the client has lost its lock, or its position in the queue. Its znode or key
    /// does not outlive its session or lease, so it has to join the queue again at the back.
    pub fn lose<S: Service>(&mut self, out: &mut Outbox<S>) {
        // Other recipes, such as service discovery, have no lock to lose.
        if let Some(Recipe { kind, path, .. }) = &self.recipe
            && kind.is_lock()
        {
            self.lock = Lock::Lost;
            out.cite(&LOSE, facts![path]);
        }
    }

    /// Stops treating the lock as held. The caller deletes the client's znode or key afterward.
    ///
    /// The order matters, because the next client can get the lock as soon as the delete is
    /// applied. A client that waited for the reply could still be using the lock at that time.
    pub fn release<S: Service>(&mut self, out: &mut Outbox<S>) {
        let reason = match std::mem::take(&mut self.lock) {
            Lock::Held => tr!(
                "It stops using the lock before it deletes its entry, because the delete can let the next client in"
            ),
            Lock::Suspended => tr!("It is disconnected, so it does not know who holds the lock"),
            Lock::Lost => tr!("Its entry has already expired, so it only has to end its recipe"),
            Lock::Waiting => tr!("It was still waiting for the lock, so it only stops waiting"),
            Lock::None => tr!("It was not using a lock, so it only has to end its recipe"),
        };
        if let Some(Recipe { path, .. }) = &self.recipe {
            out.cite(&RELEASE, facts![path, reason]);
        }
    }

    /// Checks the lock, and works until the timer fires. The work ends with a write.
    pub(crate) fn begin_work<S: Service>(&mut self, timer: S::Timer, out: &mut Outbox<S>) {
        // Only the holder may write, and all that the client can check is its own belief.
        let (Lock::Held, Some(recipe), Some((_, token))) = (self.lock, &self.recipe, &self.own)
        else {
            return refuse(msg!("does not believe that it holds a lock"), out);
        };

        // Several clients can hold a read lock at once, so their writes would conflict.
        if recipe.kind == Kind::ReadLock {
            return refuse(msg!("holds a read lock, which does not allow writes"), out);
        }

        // New work would replace the write that the current work has yet to send.
        if self.work.is_some() {
            return refuse(msg!("has not finished its previous work"), out);
        }

        // The client can lose the lock while it works. The write keeps the token from the time of
        // the check, so that a resource with fencing can tell that the write is stale.
        let length = out.length(&WORK);
        out.cite(&BEGIN_WORK, facts![length]);
        out.set_timer(timer, length);
        self.work = Some(Write { lock: recipe.path.clone(), token: *token });
    }

    pub(super) fn is_working(&self) -> bool {
        self.work.is_some()
    }

    /// Finishes the work, and returns the write to send, with the token from when the work began.
    pub(crate) fn end_work<S: Service>(&mut self, out: &mut Outbox<S>) -> Option<Write> {
        let write = self.work.take()?;

        // Checking the lock again would not make the write safe, because the client could be paused
        // just after that check. Only the resource can reject a stale write, by its token.
        out.cite(&WRITE, facts![token = Text(&write.token)]);
        Some(write)
    }

    /// The belief in a word or two.
    pub fn words(&self) -> &'static str {
        lookup(
            ["", msg!("waiting"), msg!("has lock"), msg!("not sure"), msg!("lost lock")]
                [self.lock as usize],
        )
    }

    /// Shows the variables.
    pub fn inspect(&self, see: &mut dyn Inspect) {
        let names = [None, Some("waiting"), Some("held"), Some("suspended"), Some("lost")];
        see.group(msg!("Recipe: the client's own view"));
        see.variable("lock", &names[self.lock as usize]);
        see.variable("token", &self.own.as_ref().map(|(_, token)| token.to_string()));
        see.variable("working", &self.work.is_some());
    }
}

/// The reasons why a recipe cannot be started, and why it cannot be ended.
pub(crate) const IS_BUSY: &str =
    msg!("can run only one recipe at a time, so release the current one first");
pub(crate) const IS_IDLE: &str = msg!("is not running a recipe");

/// Reports that a recipe ignores a command that is not possible in its current state, such as
/// starting a second recipe, or using a lock that the client does not hold.
pub fn refuse<S: Service>(reason: &'static str, out: &mut Outbox<S>) {
    out.cite(&REFUSE, facts![reason = lookup(reason)]);
}
