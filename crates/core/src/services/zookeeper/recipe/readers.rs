//! Recipes that read with a watch, and read again when it fires.

use super::rules::*;
use super::{Input, Run, Step};
use crate::language::msg;
use crate::protocol::fact::facts;
use crate::services::contract::Text;
use crate::services::recipe::Kind;
use crate::services::zookeeper::command::{Error, Outcome, Path, Read, Request, brief};
use crate::services::zookeeper::tree::{number_of, parent_of};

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
            (Step::List, Input::Answer(Outcome::Children(all))) => {
                (self.program.unread, self.program.read) = (all, Vec::new())
            }
            (Step::Get, Input::Answer(outcome)) => {
                self.program.read.extend(outcome.stat().map(|it| it.data.clone()))
            }
            (_, input) => return self.as_usual(input),
        }
        if self.program.unread.is_empty() {
            self.program.knows = std::mem::take(&mut self.program.read);
            return self.rest(Step::Wait);
        }
        let next = self.program.unread.remove(0);
        self.ask(Step::Get, Read::Get.watching(&next));
    }

    pub(super) fn config(&mut self, path: &Path, input: Input) {
        match (self.program.step, input) {
            (_, Input::Begin) | (Step::Watch, Input::Answer(Outcome::Exists(_))) => {
                self.ask(Step::Get, Read::Get.watching(path))
            }
            (_, Input::Event(changed)) if changed == *path => {
                self.read_again(Step::Get, Read::Get, path)
            }
            (Step::Get, Input::Answer(Outcome::Data(node))) => {
                self.program.knows = vec![node.data.clone()];
                self.rest(Step::Wait);
            }
            // Only `exists` leaves a watch on a node that is not there.
            (Step::Get, Input::Answer(_)) => {
                self.program.knows.clear();
                self.ask(Step::Watch, Read::Exists.watching(path));
            }
            (Step::Watch, Input::Answer(_)) => self.wait_for(path.clone()),
            (_, input) => self.as_usual(input),
        }
    }

    fn read_again(&mut self, step: Step, read: Read, path: &Path) {
        let watch = self.out.enforces(&WATCH_AGAIN);
        if watch {
            self.out.cite(&WATCH_AGAIN, facts![path]);
        }
        self.ask(step, Request::Read { read, path: path.clone(), watch });
    }

    pub(super) fn barrier(&mut self, path: &Path, input: Input) {
        match input {
            Input::Begin => return self.ask(Step::Watch, Read::Exists.watching(path)),
            Input::Answer(Outcome::Exists(_)) => return self.wait_for(path.clone()),
            Input::Answer(_) => self.out.cite(&PASS_WHEN_GONE, facts![path]),
            Input::Event(changed) if changed == *path => {
                if self.out.enforces(&PASS_WHEN_GONE) {
                    return self.begin();
                }
            }
            input => return self.as_usual(input),
        }
        self.program.knows = vec!["passed".into()];
        self.finish();
    }

    /// Takes one item from a queue. If the reply to the delete is lost, the item may be lost too.
    pub(super) fn take(&mut self, path: &Path, input: Input) {
        match (self.program.step, input) {
            (_, Input::Begin) => self.ask(Step::List, Read::Children.watching(path).needing(path)),
            (Step::Wait, Input::Event(changed)) if changed == *path => self.begin(),
            (Step::List, Input::Answer(Outcome::Children(all))) => {
                match all.iter().filter_map(|it| Some((number_of(it)?, it))).min() {
                    Some((_, lowest)) => self.ask(Step::Get, Read::Get.of(lowest)),
                    None => self.wait_for(path.clone()),
                }
            }
            (Step::Get, Input::Answer(Outcome::Data(item))) => {
                (self.program.subject, self.program.read) =
                    (item.path.clone(), vec![item.data.clone()]);
                self.delete(item.path.clone());
            }
            (Step::Get, Input::Answer(_)) => self.begin(),
            // This client may already have taken the item.
            (Step::Delete, Input::Release) => {}
            (Step::Delete, Input::Answer(Outcome::Error(_))) if self.program.is_leaving => {
                self.finish()
            }
            (Step::Delete, Input::Answer(Outcome::Error(Error::NoNode)))
                if self.out.enforces(&TAKE_BY_DELETING) =>
            {
                self.out
                    .cite(&TAKE_BY_DELETING, facts![node = Text(&brief(&self.program.subject))]);
                self.begin();
            }
            (Step::Delete, Input::Answer(Outcome::Ok | Outcome::Error(Error::NoNode))) => {
                self.program.knows = std::mem::take(&mut self.program.read);
                self.finish();
            }
            (_, input) => self.as_usual(input),
        }
    }
}
