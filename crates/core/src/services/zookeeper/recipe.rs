//! The recipes on ZooKeeper. Each is a function from its current step and a reply or an event to its next request.
//!
//! | recipes | file |
//! |---|---|
//! | a node for each client, in line: the lock, read and write locks, the election | `lock` |
//! | one node for all: the simple lock, Kafka's controller, a service that registers | `claim` |
//! | no node of their own: discovery, configuration, the barrier, the queue | `readers` |

mod claim;
pub(crate) mod lock;
mod readers;
pub(crate) mod rules;

pub use claim::{DECISION, decision, epoch_of};

use super::command::{Error, Outcome, Path, Request};
use super::handle::{Caller, Handle, State};
use super::{Outbox, Timer, request_words};
use crate::services::contract::{Derived, list};
use crate::services::recipe::{
    BEGIN_ANEW, Belief, Command, IS_BUSY, IS_IDLE, Kind, Lock, Recipe, refuse,
};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::translation::{msg, tr};
use rules::REGISTER_AGAIN;
use std::rc::Rc;

/// The state of a recipe, which is usually the request that it has sent.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Step {
    /// No recipe is running.
    #[default]
    Done,
    /// Its session has ended, and it has not started again.
    Lost,
    Create,
    /// It does not know whether its znode exists, so it syncs and then looks for the znode.
    Sync,
    Find,
    /// It reads its token.
    Token,
    List,
    Get,
    Watch,
    /// It waits for an event.
    Wait,
    Hold,
    Delete,
}

/// An input that advances a recipe.
pub enum Input {
    Begin,
    Reply(Outcome),
    /// The connection broke before this request got its reply.
    Lost(Request),
    Event(Path),
    Release,
}

/// The program of a client.
#[derive(Clone, Default)]
pub struct Program {
    pub belief: Belief,
    pub step: Step,
    /// The node that it asks about, or waits for.
    pub subject: Path,
    /// What it has read: instances, a value, the items that it has taken.
    pub knows: Vec<Rc<str>>,
    /// The nodes that it has yet to read, and what it has read of the others.
    unread: Vec<Path>,
    read: Vec<Rc<str>>,
    /// The unique prefix of its own znode's path.
    guid: Path,
    is_leaving: bool,
    /// The recipe that starts once this one has finished releasing.
    next: Option<Recipe>,
    /// The number of its last request. Replies to earlier requests are ignored.
    asked: u64,
}

impl Program {
    /// The recipe that runs.
    pub fn recipe(&self) -> Option<&Recipe> {
        self.belief.recipe.as_ref().filter(|_| self.step != Step::Done)
    }

    /// The lines of that recipe, and the index of the current line.
    pub fn listing(&self) -> Option<(&'static [&'static str], usize)> {
        let kind = self.recipe()?.kind;
        let step = if self.is_leaving { Step::Delete } else { self.step };
        Some(match kind {
            _ if kind.has_line() => lock::listing(kind, step),
            Kind::SimpleLock | Kind::Controller | Kind::Register => claim::listing(kind, step),
            _ => readers::listing(kind, step),
        })
    }

    /// What it believes, in a few words.
    pub fn words(&self) -> Option<String> {
        let words = match (self.belief.recipe.as_ref()?.kind, self.step) {
            (_, Step::Done) if self.knows.is_empty() || self.is_leaving => return None,
            _ if self.is_leaving => tr!("leaving"),
            (_, step) if step != Step::Wait && self.belief.lock == Lock::Waiting => tr!("asking"),
            (kind, _) if kind.is_lock() => self.belief.words(),
            (Kind::Register, Step::Hold) => tr!("registered"),
            (Kind::Discover | Kind::Config, Step::Wait) if self.knows.is_empty() => tr!("nothing"),
            _ if self.knows.is_empty() => tr!("waiting"),
            _ => return Some(self.knows.join(", ")).filter(|it| !it.is_empty()),
        };
        Some(words.to_string())
    }

    pub fn inspect(&self, see: &mut dyn Inspect) {
        self.belief.inspect(see);
        see.variable(
            "knows",
            &Derived::of(&self.knows, &|| list(&mut self.knows.iter().map(Rc::to_string))),
        );
    }
}

/// A program while it takes a step.
pub struct Run<'r, 'o, 's> {
    program: &'r mut Program,
    handle: &'r mut Handle,
    out: &'r mut Outbox<'o, 's>,
}

impl<'r, 'o, 's> Run<'r, 'o, 's> {
    pub fn new(
        program: &'r mut Program,
        handle: &'r mut Handle,
        out: &'r mut Outbox<'o, 's>,
    ) -> Self {
        Run { program, handle, out }
    }

    pub(crate) fn on_command(&mut self, command: &Command) {
        let program = &mut *self.program;
        match (command, program.step) {
            (Command::Use, _) => program.belief.begin_work(Timer::Work, self.out),
            (Command::Start(recipe), Step::Done) => {
                program.belief.recipe = Some(recipe.clone());
                program.knows.clear();
                self.begin();
            }
            (Command::Start(recipe), _) if program.is_leaving => {
                program.next = Some(recipe.clone())
            }
            (Command::Start(_), _) => refuse(IS_BUSY, self.out),
            (Command::Release, Step::Done) => refuse(IS_IDLE, self.out),
            (Command::Release, _) if program.is_leaving => program.next = None,
            (Command::Release, step) => {
                program.belief.release(self.out);
                program.is_leaving = true;
                if step == Step::Lost { self.finish() } else { self.on(Input::Release) }
            }
        }
    }

    pub fn begin(&mut self) {
        let Program { belief, step, is_leaving, .. } = self.program;
        if belief.recipe.as_ref().is_some_and(|it| it.kind.is_lock()) {
            belief.lock = Lock::Waiting;
        }
        belief.own = None;
        *step = Step::Create;
        *is_leaving = false;
        self.on(Input::Begin);
    }

    /// The client is about to close its session.
    pub fn stop(&mut self) {
        if self.program.step != Step::Done {
            self.on_command(&Command::Release);
        }
    }

    fn finish(&mut self) {
        self.enter(Step::Done);
        self.program.belief.own = None;
        self.out.cancel_timer(Timer::Recipe);
        if let Some(next) = self.program.next.take() {
            self.on_command(&Command::Start(next));
        }
    }

    /// Handles a change in the state of the client's session.
    pub(crate) fn on_state(&mut self, state: State) {
        let Some(Recipe { kind, path, .. }) = self.program.recipe().cloned() else { return };

        // Ephemeral znodes survive a broken connection, so the recipe does not start over.
        if !matches!(state, State::Expired | State::Closed) {
            self.program.belief.on_contact(state == State::Connected, self.out);
            return;
        }

        // The session's end deletes its ephemeral znodes, so there is nothing left to release.
        if self.program.is_leaving {
            self.finish();
            return;
        }

        // A new session does not bring back the instance's znode. With the rule off, the instance
        // keeps running, but no other client can discover it.
        if kind == Kind::Register {
            if !self.out.enforces(&REGISTER_AGAIN) {
                return;
            }
            self.out.cite(&REGISTER_AGAIN, facts![path]);
        }

        // The recipe starts over after a delay, in a new session.
        self.lose();
    }

    /// Ends the recipe, because retrying would not help.
    fn give_up(&mut self, reason: &'static str) {
        refuse(reason, self.out);
        self.program.belief.lock = Lock::None;
        self.finish();
    }

    /// Records the loss of the session. The recipe starts again after a delay.
    fn lose(&mut self) {
        self.program.belief.lose(self.out);
        self.enter(Step::Lost);
        self.out.set_timer(Timer::Recipe, BEGIN_ANEW);
    }

    pub(crate) fn on_reply(&mut self, number: u64, request: Request, outcome: Outcome) {
        match outcome {
            _ if number != self.program.asked => {}
            Outcome::Error(Error::ConnectionLoss) => self.on(Input::Lost(request)),
            _ => self.on(Input::Reply(outcome)),
        }
    }

    pub fn on(&mut self, input: Input) {
        let Some(recipe) = &self.program.recipe().cloned() else { return };
        match recipe.kind {
            _ if self.program.step == Step::Lost => {}
            Kind::Lock | Kind::ReadLock | Kind::WriteLock | Kind::Election => {
                self.lock(recipe, input)
            }
            Kind::SimpleLock | Kind::Controller | Kind::Register => self.claim(recipe, input),
            Kind::Discover => self.discover(&recipe.path, input),
            Kind::Config => self.config(&recipe.path, input),
            Kind::Barrier => self.barrier(&recipe.path, input),
            Kind::Take => self.take(&recipe.path, input),
        }
    }

    /// The default handling of an input, for recipes that do not handle it themselves.
    fn handle_by_default(&mut self, input: Input) {
        match input {
            Input::Lost(request) => self.ask(self.program.step, request),
            Input::Release => self.finish(),
            Input::Reply(Outcome::Error(Error::NoChildrenForEphemerals)) => self.give_up(msg!(
                "cannot create a child under an ephemeral znode: use a different path"
            )),
            Input::Reply(Outcome::Error(_)) => self.lose(),
            _ => {}
        }
    }

    fn ask(&mut self, step: Step, command: impl Into<request_words::Command>) {
        self.enter(step);
        self.handle.ask(Caller::Recipe(self.program.asked), command.into(), self.out);
    }

    /// Moves to a step that waits for no reply.
    fn enter(&mut self, step: Step) {
        self.program.step = step;
        self.program.asked += 1;
    }
}
