//! ZooKeeper's lock recipe. Clients queue by the sequence numbers of their znodes, and each watches its predecessor.

use super::rules::*;
use super::{Input, Run, Step};
use crate::language::msg;
use crate::protocol::fact::facts;
use crate::services::contract::Text;
use crate::services::recipe::rules::{LIST, LOOK_BEFORE_TAKING, WATCH_NEXT_LOWER};
use crate::services::recipe::{Kind, Recipe, Token};
use crate::services::zookeeper::command::{Op, Outcome, Path, Read, Request, brief};
use crate::services::zookeeper::tree::number_of;

const fn lines(holds: &'static str, waits: &'static str) -> [&'static str; 6] {
    [
        msg!("Create an ephemeral sequential znode."),
        msg!("List the lock's children."),
        holds,
        waits,
        msg!("When that znode is deleted, go to step 2."),
        msg!("To leave the queue, delete my znode."),
    ]
}

pub fn listing(kind: Kind, step: Step) -> (&'static [&'static str], usize) {
    const WAITS: &str = msg!("Otherwise, watch the znode just before mine.");
    let lines = match kind {
        Kind::ReadLock => {
            &const {
                lines(
                    msg!("If no writer is ahead of me, I can read."),
                    msg!("Otherwise, watch the last writer ahead of me."),
                )
            }
        }
        Kind::Election => {
            &const {
                lines(
                    msg!("If my znode has the lowest number, announce that I am the leader."),
                    WAITS,
                )
            }
        }
        _ => &const { lines(msg!("If my znode has the lowest number, I hold the lock."), WAITS) },
    };
    (
        lines,
        match step {
            Step::List => 1,
            Step::Hold => 2,
            Step::Watch | Step::Wait => 3,
            Step::Delete => 5,
            _ => 0,
        },
    )
}

fn is_reader(path: &str) -> bool {
    brief(path).starts_with("read-")
}

/// The znode to wait for, which has the highest sequence number below `below`. A reader does not wait for other readers.
pub fn ahead<'p>(own: &str, below: Option<u64>, all: &'p [Path]) -> Option<&'p Path> {
    let rivals = all.iter().filter(|it| !(is_reader(own) && is_reader(it)));
    rivals
        .filter(|it| number_of(it).is_some() && number_of(it) < below)
        .max_by_key(|it| number_of(it))
}

impl Run<'_, '_, '_> {
    pub(super) fn lock(&mut self, recipe: &Recipe, input: Input) {
        let (path, subject) = (&recipe.path, self.program.subject.clone());
        let node = Text(&brief(&subject));
        match (self.program.step, input) {
            (_, Input::Begin) => {
                let word = match recipe.kind {
                    Kind::ReadLock => "read",
                    Kind::WriteLock => "write",
                    _ => "lock",
                };
                self.program.guid =
                    format!("{path}/_{}_{}-{word}-", self.out.name(), self.out.unique_number())
                        .into();
                self.join(path);
            }
            // The create may be committed but not yet applied at the new server, so without the sync the lookup would miss
            // it.
            (Step::Create | Step::Find, Input::Lost(_)) if self.out.enforces(&FIND_OWN_NODE) => {
                self.out.cite(&FIND_OWN_NODE, facts![path]);
                self.ask(Step::Sync, Request::Sync);
            }
            (Step::Sync, Input::Answer(_)) => self.ask(Step::Find, Read::Children.of(path)),
            (Step::Find, Input::Answer(outcome)) => {
                let all = if let Outcome::Children(all) = outcome { all } else { Vec::new() };
                match (
                    all.into_iter().find(|it| it.starts_with(&*self.program.guid)),
                    self.program.is_leaving,
                ) {
                    (Some(own), true) => self.delete(own),
                    (Some(own), false) => self.ask(Step::Token, Read::Exists.of(&own)),
                    (None, true) => self.finish(),
                    (None, false) => self.join(path),
                }
            }
            (
                Step::Create | Step::Token,
                Input::Answer(Outcome::Created(own) | Outcome::Exists(own)),
            ) => {
                self.out.cite(&LIST, facts![node = Text(&brief(&own.path))]);
                self.program.belief.own = Some((own.path.clone(), Token::Zxid(own.czxid)));
                self.list(path);
            }
            (Step::List, Input::Answer(Outcome::Children(all))) => self.look(recipe, &all),
            (Step::Watch, Input::Answer(Outcome::Error(_))) if self.out.enforces(&ASK_AGAIN) => {
                self.out.cite(&ASK_AGAIN, facts![node]);
                self.list(path);
            }
            (Step::Watch, Input::Answer(_)) => self.wait_for(subject),
            (Step::Wait, Input::Event(changed)) if changed == subject => {
                if !self.out.enforces(&LOOK_BEFORE_TAKING) {
                    return self.hold(recipe);
                }
                self.out.cite(&LOOK_BEFORE_TAKING, facts![node]);
                self.list(path);
            }
            (_, Input::Release) => match self.program.belief.own.clone() {
                Some((own, _)) => self.delete(own),
                None => self.ask(Step::Sync, Request::Sync),
            },
            (Step::Delete, Input::Answer(_)) => self.finish(),
            (_, input) => self.as_usual(input),
        }
    }

    fn join(&mut self, lock: &str) {
        let (path, data) = (self.program.guid.clone(), self.out.name().into());
        let create = Op::Create { path, data, is_ephemeral: true, is_sequential: true };
        self.ask(Step::Create, Request::Write(create).needing(lock));
    }

    /// Lists the queue. Watching the whole list, instead of only the predecessor, causes the herd effect.
    fn list(&mut self, path: &Path) {
        let watch = !self.out.enforces(&WATCH_NEXT_LOWER);
        self.ask(Step::List, Request::Read { read: Read::Children, path: path.clone(), watch });
    }

    fn look(&mut self, recipe: &Recipe, all: &[Path]) {
        let Some((own, _)) = self.program.belief.own.as_ref().filter(|(own, _)| all.contains(own))
        else {
            return self.lose();
        };
        let mut below = number_of(own);
        if is_reader(own) {
            match self.out.enforces(&EARLIER_WRITERS) {
                true => self.out.cite(&EARLIER_WRITERS, &[]),
                false => below = Some(u64::MAX),
            }
        }
        match ahead(own, below, all) {
            None => self.hold(recipe),
            Some(ahead) if self.out.enforces(&WATCH_NEXT_LOWER) => {
                self.out.cite(&WATCH_NEXT_LOWER, facts![node = Text(&brief(ahead))]);
                self.program.subject = ahead.clone();
                self.ask(Step::Watch, Read::Exists.watching(ahead));
            }
            Some(_) => self.wait_for(recipe.path.clone()),
        }
    }

    fn hold(&mut self, recipe: &Recipe) {
        self.program.belief.hold(self.out);
        self.rest(Step::Hold);
        if recipe.kind == Kind::Election {
            let (path, data) = (recipe.path.clone(), self.out.name().into());
            self.out.cite(&ANNOUNCE, facts![path]);
            self.ask(Step::Hold, Request::Write(Op::Set { path, data, version: None }));
        }
    }

    pub(super) fn wait_for(&mut self, path: Path) {
        self.out.cite(&WAIT, facts![node = Text(&brief(&path))]);
        self.program.subject = path;
        self.rest(Step::Wait);
    }

    pub(super) fn delete(&mut self, path: Path) {
        self.ask(Step::Delete, Request::Write(Op::Delete { path, version: None }));
    }
}
