//! Recipes that read with a watch, and read again when it fires.

use super::rules::*;
use super::{Input, Run, Step};
use crate::services::contract::Text;
use crate::services::recipe::Kind;
use crate::services::zookeeper::command::{Error, Outcome, Path, Read, Request, brief};
use crate::services::zookeeper::tree::{number_of, parent_of};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::translation::msg;

pub fn listing(kind: Kind, step: Step) -> (&'static [&'static str], usize) {
    const LISTS: &str = msg!("List the children and set a watch.");
    const WAITS: &str = msg!("When a watch fires, go to step 1.");
    let lines: &[&str] = match kind {
        Kind::Discover => &[LISTS, msg!("Read each child and set a watch."), WAITS],
        Kind::Config => &[msg!("Read the znode and set a watch."), WAITS],
        Kind::Barrier => {
            &[msg!("Call exists with a watch. If the znode is gone, pass the barrier."), WAITS]
        }
        _ => &[
            LISTS,
            msg!("Read and delete the first item. If that fails, go to step 1."),
            msg!("If the queue is empty, wait for the watch to fire."),
        ],
    };
    let line = match step {
        Step::Wait => lines.len() - 1,
        Step::Get | Step::Delete => lines.len() - 2,
        _ => 0,
    };
    (lines, line)
}

impl Run<'_, '_, '_> {
    /// Service discovery. The client keeps its last list until the next one is complete, even while it is disconnected.
    pub(super) fn discover(&mut self, path: &Path, input: Input) {
        match (self.program.step, input) {
            (_, Input::Begin) => {
                return self.ask(Step::List, Read::Children.watching(path).needing(path));
            }
            (_, Input::Event(changed)) if changed == *path || parent_of(&changed) == &**path => {
                return self.read_again(Step::List, Read::Children, path);
            }
            (Step::List, Input::Reply(Outcome::Children(all))) => {
                self.program.unread = all;
                self.program.read = Vec::new();
            }
            (Step::Get, Input::Reply(outcome)) => {
                self.program.read.extend(outcome.stat().map(|it| it.data.clone()))
            }
            (_, input) => return self.handle_by_default(input),
        }
        if self.program.unread.is_empty() {
            self.program.knows = std::mem::take(&mut self.program.read);
            return self.enter(Step::Wait);
        }
        let next = self.program.unread.remove(0);
        self.ask(Step::Get, Read::Get.watching(&next));
    }

    pub(super) fn config(&mut self, path: &Path, input: Input) {
        match (self.program.step, input) {
            (_, Input::Begin) | (Step::Watch, Input::Reply(Outcome::Exists(_))) => {
                self.ask(Step::Get, Read::Get.watching(path))
            }
            (_, Input::Event(changed)) if changed == *path => {
                self.read_again(Step::Get, Read::Get, path)
            }
            (Step::Get, Input::Reply(Outcome::Data(node))) => {
                self.program.knows = vec![node.data.clone()];
                self.enter(Step::Wait);
            }
            // Only `exists` leaves a watch on a node that is not there.
            (Step::Get, Input::Reply(_)) => {
                self.program.knows.clear();
                self.ask(Step::Watch, Read::Exists.watching(path));
            }
            (Step::Watch, Input::Reply(_)) => self.wait_for(path.clone()),
            (_, input) => self.handle_by_default(input),
        }
    }

    /// Reads a znode or its children again after a watch event, which does not carry the new data.
    fn read_again(&mut self, step: Step, read: Read, path: &Path) {
        // A watch fires only once. Without a new one, the client would miss every later change.
        let watch = self.out.enforces(&WATCH_AGAIN);
        if watch {
            self.out.cite(&WATCH_AGAIN, facts![path]);
        }

        self.ask(step, Request::Read { read, path: path.clone(), watch });
    }

    /// Waits at a barrier, which is in place for as long as the znode at `path` exists.
    pub(super) fn barrier(&mut self, path: &Path, input: Input) {
        match input {
            // One request checks the znode and sets the watch, so no deletion can fall in between.
            Input::Begin => self.ask(Step::Watch, Read::Exists.watching(path)),
            Input::Reply(Outcome::Exists(_)) => self.wait_for(path.clone()),

            // The exists request has not found the znode.
            Input::Reply(_) => {
                self.out.cite(&PASS_WHEN_GONE, facts![path]);
                self.pass_barrier();
            }

            // An event does not prove that the barrier is gone. The znode may only have been
            // modified, or have been created again since, so the client checks once more.
            Input::Event(changed) if changed == *path => {
                if self.out.enforces(&PASS_WHEN_GONE) {
                    self.begin();
                } else {
                    self.pass_barrier();
                }
            }

            input => self.handle_by_default(input),
        }
    }

    fn pass_barrier(&mut self) {
        self.program.knows = vec!["passed".into()];
        self.finish();
    }

    /// Takes one item from a queue. If the reply to the delete is lost, the item may be lost too.
    pub(super) fn take(&mut self, path: &Path, input: Input) {
        match (self.program.step, input) {
            (_, Input::Begin) => self.ask(Step::List, Read::Children.watching(path).needing(path)),
            (Step::Wait, Input::Event(changed)) if changed == *path => self.begin(),
            (Step::List, Input::Reply(Outcome::Children(all))) => {
                match all.iter().filter_map(|it| Some((number_of(it)?, it))).min() {
                    Some((_, lowest)) => self.ask(Step::Get, Read::Get.of(lowest)),
                    None => self.wait_for(path.clone()),
                }
            }
            (Step::Get, Input::Reply(Outcome::Data(item))) => {
                self.program.subject = item.path.clone();
                self.program.read = vec![item.data.clone()];
                self.delete(item.path.clone());
            }
            (Step::Get, Input::Reply(_)) => self.begin(),
            // This client may already have taken the item.
            (Step::Delete, Input::Release) => {}
            (Step::Delete, Input::Reply(outcome)) => self.on_item_deleted(outcome),
            (_, input) => self.handle_by_default(input),
        }
    }

    /// Handles the reply to the delete of the queue item that this client has just read.
    fn on_item_deleted(&mut self, outcome: Outcome) {
        match outcome {
            // The client was told to stop in the meantime, so it does not try another item.
            Outcome::Error(_) if self.program.is_leaving => self.finish(),

            // Several clients can read the same item, but only one delete succeeds. A client that
            // kept the item after a failed delete could process it a second time.
            Outcome::Error(Error::NoNode) if self.out.enforces(&TAKE_BY_DELETING) => {
                let item = brief(&self.program.subject);
                self.out.cite(&TAKE_BY_DELETING, facts![node = Text(&item)]);
                self.begin();
            }

            // The item belongs to this client. NoNode gets here only if the rule is off.
            Outcome::Ok | Outcome::Error(Error::NoNode) => {
                self.program.knows = std::mem::take(&mut self.program.read);
                self.finish();
            }

            _ => self.handle_by_default(Input::Reply(outcome)),
        }
    }
}
