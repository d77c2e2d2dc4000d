//! ZooKeeper's lock recipe. Clients queue by the sequence numbers of their znodes, and each watches its predecessor.

use super::rules::*;
use super::{Input, Run, Step};
use crate::services::contract::Text;
use crate::services::recipe::rules::{LIST, LOOK_BEFORE_TAKING, WATCH_NEXT_LOWER};
use crate::services::recipe::{Kind, Recipe, Token};
use crate::services::zookeeper::command::{Op, Outcome, Path, Read, Request, brief};
use crate::services::zookeeper::tree::{Znode, number_of};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::translation::msg;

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
    /// Advances a lock or an election by one input.
    pub(super) fn lock(&mut self, recipe: &Recipe, input: Input) {
        let path = &recipe.path;

        match (self.program.step, input) {
            (_, Input::Begin) => {
                let word = match recipe.kind {
                    Kind::ReadLock => "read",
                    Kind::WriteLock => "write",
                    _ => "lock",
                };
                let name = self.out.name();
                let number = self.out.unique_number();
                self.program.guid = format!("{path}/_{name}_{number}-{word}-").into();
                self.join(path);
            }
            (Step::Create | Step::Find, Input::Lost(request)) => self.recover_create(path, request),
            (Step::Sync, Input::Reply(_)) => self.ask(Step::Find, Read::Children.of(path)),
            (Step::Find, Input::Reply(outcome)) => self.find_own_znode(path, outcome),
            (
                Step::Create | Step::Token,
                Input::Reply(Outcome::Created(own) | Outcome::Exists(own)),
            ) => self.on_joined(path, &own),

            (Step::List, Input::Reply(Outcome::Children(queue))) => {
                self.check_queue(recipe, &queue)
            }
            (Step::Watch, Input::Reply(outcome)) => self.on_predecessor_read(path, &outcome),
            (Step::Wait, Input::Event(changed)) if changed == self.program.subject => {
                self.on_queue_changed(recipe, &changed)
            }

            (_, Input::Release) => match self.program.belief.own.clone() {
                Some((own, _)) => self.delete(own),
                None => self.ask(Step::Sync, Request::Sync),
            },
            (Step::Delete, Input::Reply(_)) => self.finish(),
            (_, input) => self.handle_by_default(input),
        }
    }

    /// Handles a connection loss while the client was creating its znode, or looking for it. The
    /// client cannot tell whether the create was applied.
    fn recover_create(&mut self, lock: &Path, request: Request) {
        // With the rule off, the client simply retries. If the first create was applied, it gets a
        // second znode, and waits forever behind its own first one.
        if !self.out.enforces(&FIND_OWN_NODE) {
            self.handle_by_default(Input::Lost(request));
            return;
        }

        // The client will look for its GUID among the lock's children. It syncs first, because the
        // create may be committed but not yet applied at its new server.
        self.out.cite(&FIND_OWN_NODE, facts![path = lock]);
        self.ask(Step::Sync, Request::Sync);
    }

    /// Looks for this client's GUID among the lock's children, to learn whether it is in the queue.
    fn find_own_znode(&mut self, lock: &Path, outcome: Outcome) {
        let queue = if let Outcome::Children(queue) = outcome { queue } else { Vec::new() };

        match queue.into_iter().find(|it| it.starts_with(&*self.program.guid)) {
            Some(own) if self.program.is_leaving => self.delete(own),
            Some(own) => self.ask(Step::Token, Read::Exists.of(&own)),
            None if self.program.is_leaving => self.finish(),
            None => self.join(lock),
        }
    }

    /// Records this client's own znode in the lock's queue.
    fn on_joined(&mut self, lock: &Path, own: &Znode) {
        // The zxid that created the znode is higher for each later client, so it can serve as the
        // fencing token.
        self.program.belief.own = Some((own.path.clone(), Token::Zxid(own.czxid)));

        // Having a znode does not mean having the lock. Only the list of all children shows whether
        // a znode with a lower sequence number is still there.
        self.out.cite(&LIST, facts![node = Text(&brief(&own.path))]);
        self.list(lock);
    }

    /// Handles the reply to the exists request that watches the znode ahead of this client.
    fn on_predecessor_read(&mut self, lock: &Path, outcome: &Outcome) {
        let predecessor = self.program.subject.clone();

        // The znode was deleted after the list, so no event will report its deletion.
        if matches!(outcome, Outcome::Error(_)) && self.out.enforces(&ASK_AGAIN) {
            self.out.cite(&ASK_AGAIN, facts![node = Text(&brief(&predecessor))]);
            self.list(lock);
        } else {
            self.wait_for(predecessor);
        }
    }

    /// Handles the watch event that this client has been waiting for in the lock's queue.
    fn on_queue_changed(&mut self, recipe: &Recipe, changed: &Path) {
        // The znode ahead may have belonged to another waiter, which gave up or lost its session.
        // The holder is then still further ahead, so taking the lock now would make two holders.
        if self.out.enforces(&LOOK_BEFORE_TAKING) {
            self.out.cite(&LOOK_BEFORE_TAKING, facts![node = Text(&brief(changed))]);
            self.list(&recipe.path);
        } else {
            self.program.belief.hold_without_looking(self.out);
            self.on_held(recipe);
        }
    }

    fn join(&mut self, lock: &str) {
        let path = self.program.guid.clone();
        let data = self.out.name().into();
        let create = Op::Create { path, data, is_ephemeral: true, is_sequential: true };
        self.ask(Step::Create, Request::Write(create).needing(lock));
    }

    /// Lists the queue. Watching the whole list, instead of only the predecessor, causes the herd effect.
    fn list(&mut self, path: &Path) {
        let watch = !self.out.enforces(&WATCH_NEXT_LOWER);
        self.ask(Step::List, Request::Read { read: Read::Children, path: path.clone(), watch });
    }

    /// Decides from the lock's children whether to take the lock or to wait.
    fn check_queue(&mut self, recipe: &Recipe, queue: &[Path]) {
        // If its own znode has been deleted, the client is not in the queue and must start over.
        let own = self.program.belief.own.as_ref().map(|(own, _)| own);
        let Some(own) = own.filter(|own| queue.contains(own)) else {
            self.lose();
            return;
        };

        // A client waits only for lower sequence numbers. With the rule off, a reader also waits
        // for later writers. Those are waiting for the reader, so they deadlock.
        let mut below = number_of(own);
        if is_reader(own) {
            if self.out.enforces(&EARLIER_WRITERS) {
                self.out.cite(&EARLIER_WRITERS, &[]);
            } else {
                below = Some(u64::MAX);
            }
        }

        // `ahead` finds the closest znode that blocks this client. Readers do not block each other.
        let Some(predecessor) = ahead(own, below, queue) else {
            self.hold(recipe);
            return;
        };

        // Each client watches only that znode. With the rule off, all clients watch the list of
        // children, so every release wakes all of them. That is the herd effect.
        if self.out.enforces(&WATCH_NEXT_LOWER) {
            self.out.cite(&WATCH_NEXT_LOWER, facts![node = Text(&brief(predecessor))]);
            self.program.subject = predecessor.clone();
            self.ask(Step::Watch, Read::Exists.watching(predecessor));
        } else {
            self.wait_for(recipe.path.clone());
        }
    }

    /// Takes the lock or wins the election, because no znode ahead of this client blocks it.
    fn hold(&mut self, recipe: &Recipe) {
        self.program.belief.hold(self.out);
        self.on_held(recipe);
    }

    fn on_held(&mut self, recipe: &Recipe) {
        self.enter(Step::Hold);

        // Other clients can see whose znode is first, but not whether its owner has noticed. The
        // winner writes its name to the parent znode, to show that it is acting as the leader.
        if recipe.kind == Kind::Election {
            let path = recipe.path.clone();
            let data = self.out.name().into();
            self.out.cite(&ANNOUNCE, facts![path]);
            self.ask(Step::Hold, Request::Write(Op::Set { path, data, version: None }));
        }
    }

    /// Waits for the watch that the client's last read has set on `path`.
    ///
    /// The client sends no request, because the server will report the next change. Polling would
    /// only add load, and would notice the change later.
    pub(super) fn wait_for(&mut self, path: Path) {
        self.out.cite(&WAIT, facts![node = Text(&brief(&path))]);
        self.program.subject = path;
        self.enter(Step::Wait);
    }

    pub(super) fn delete(&mut self, path: Path) {
        self.ask(Step::Delete, Request::Write(Op::Delete { path, version: None }));
    }
}
