//! Recipes with a single ephemeral znode. The first client to create it owns it, and all others watch it.

use super::rules::*;
use super::{Input, Run, Step};
use crate::services::recipe::{Kind, Recipe, Token};
use crate::services::zookeeper::Outbox;
use crate::services::zookeeper::command::{Error, Op, Outcome, Path, Read, Request};
use crate::services::zookeeper::request_words::Command;
use crate::services::zookeeper::tree::{Znode, parent_of};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::translation::msg;

/// The node in which a controller writes what it has decided.
pub const DECISION: &str = "/partition_leader";

/// The reason why a client does not wait for a persistent znode.
const IS_LASTING: &str = msg!(
    "found a persistent znode at that path, so waiting would not help: delete the znode, or use a different path"
);

const fn lines(creates: &'static str, holds: &'static str) -> [&'static str; 5] {
    [
        creates,
        holds,
        msg!("If another client owns the znode, watch it."),
        msg!("When the znode is deleted or my session ends, go to step 1."),
        msg!("To give up ownership, delete the znode."),
    ]
}

pub fn listing(kind: Kind, step: Step) -> (&'static [&'static str], usize) {
    const CREATES: &str = msg!("Create the ephemeral znode.");
    let lines = match kind {
        Kind::Controller => {
            &const {
                lines(
                    msg!("Create the znode and increment the epoch in one multi request."),
                    msg!(
                        "If I own the znode, I am the controller. I watch it and check the epoch on each write."
                    ),
                )
            }
        }
        Kind::Register => &const { lines(CREATES, msg!("If I own the znode, I am registered.")) },
        _ => &const { lines(CREATES, msg!("If I own the znode, I hold the lock.")) },
    };
    (
        lines,
        match step {
            Step::Hold => 1,
            Step::Watch | Step::Wait => 2,
            Step::Lost => 3,
            Step::Delete => 4,
            _ => 0,
        },
    )
}

/// The node whose version counts the controllers: `/controller_epoch`.
pub fn epoch_of(path: &str) -> Path {
    format!("{path}_epoch").into()
}

/// The request with which a Kafka controller writes a decision to ZooKeeper. `epoch` is the version
/// that the epoch znode got when this controller was elected.
pub fn decision(path: &str, epoch: u64, out: &mut Outbox) -> Command {
    let mut ops = vec![Op::Set { path: DECISION.into(), data: out.name().into(), version: None }];

    // A controller may have been replaced without knowing it. Every election increments the epoch
    // znode's version, so this check fences off the old controller. It is in the same atomic multi
    // request as the write, so no election can come between the two.
    if out.enforces(&CHECK_EPOCH) {
        let path = epoch_of(path);
        out.cite(&CHECK_EPOCH, facts![path, epoch]);
        ops.insert(0, Op::Check { path, version: Some(epoch) });
    }

    Request::Multi(ops).needing(DECISION)
}

impl Run<'_, '_, '_> {
    /// Advances a simple lock, a controller's election or a registration by one input.
    pub(super) fn claim(&mut self, recipe: &Recipe, input: Input) {
        let path = &recipe.path;
        let session = Some(self.handle.session);
        let is_controller = recipe.kind == Kind::Controller;
        let epoch = epoch_of(path);
        let data = if recipe.kind.is_lock() { self.out.name().into() } else { recipe.data.clone() };
        let create =
            Op::Create { path: path.clone(), data, is_ephemeral: true, is_sequential: false };

        match (self.program.step, input) {
            // The client tries to create the znode. A controller also increments the epoch.
            (_, Input::Begin) if is_controller => {
                self.ask(Step::Get, Read::Get.of(&epoch).needing(&epoch))
            }
            (_, Input::Begin) => {
                self.ask(Step::Create, Request::Write(create).needing(parent_of(path)))
            }
            (Step::Get, Input::Reply(Outcome::Data(old))) => {
                let increment = Op::Set {
                    path: epoch,
                    data: (old.version + 1).to_string().into(),
                    version: Some(old.version),
                };
                self.ask(Step::Create, Request::Multi(vec![create, increment]));
            }
            (Step::Create, Input::Reply(Outcome::Created(node))) => self.own(recipe, &node),
            (Step::Create, Input::Reply(Outcome::Multi(ref all)))
                if let [_, Outcome::Changed(epoch)] = &all[..] =>
            {
                self.own(recipe, epoch)
            }

            // If that fails, it finds out who owns the znode, and waits for its turn.
            (Step::Create, Input::Reply(Outcome::Error(Error::NodeExists | Error::BadVersion))) => {
                self.ask(Step::Watch, Read::Exists.watching(path))
            }
            (Step::Watch, Input::Reply(outcome)) => self.on_owner_read(recipe, outcome),
            (Step::Token, Input::Reply(Outcome::Data(epoch))) => self.own(recipe, &epoch),
            (Step::Wait, Input::Event(changed)) if changed == *path => self.try_again(path),

            // A controller keeps watching its own znode.
            (Step::Hold, Input::Event(changed)) if is_controller && changed == *path => {
                self.ask(Step::Hold, Read::Exists.watching(path))
            }
            (Step::Hold, Input::Reply(outcome)) => self.resign_unless_owner(path, outcome),

            // A client that is unsure checks that the znode is its own before it deletes it. Simply
            // retrying the delete could remove the next holder's znode.
            (Step::Hold, Input::Release) => self.delete(path.clone()),
            (_, Input::Release) | (Step::Delete | Step::Find, Input::Lost(_)) => {
                self.ask(Step::Sync, Request::Sync)
            }
            (Step::Sync, Input::Reply(_)) => self.ask(Step::Find, Read::Exists.of(path)),
            (Step::Find, Input::Reply(Outcome::Exists(node))) if node.owner == session => {
                self.delete(path.clone())
            }
            (Step::Find | Step::Delete, Input::Reply(_)) => self.finish(),

            (_, input) => self.handle_by_default(input),
        }
    }

    /// Handles the reply to the exists request that watches the znode in this client's way.
    fn on_owner_read(&mut self, recipe: &Recipe, outcome: Outcome) {
        let path = &recipe.path;

        match outcome {
            // After a lost reply, the znode may be this client's own, and it must not wait for
            // itself. A controller still has to read its epoch.
            Outcome::Exists(node) if node.owner == Some(self.handle.session) => {
                if recipe.kind == Kind::Controller {
                    self.ask(Step::Token, Read::Get.of(&epoch_of(path)));
                } else {
                    self.own(recipe, &node);
                }
            }

            // A persistent znode belongs to no session, so no session's end will delete it.
            Outcome::Exists(node) if node.owner.is_none() => self.give_up(IS_LASTING),

            // The znode was deleted before the watch was set, so no event will report that. A
            // client that waited anyway could wait forever for a lock that is free. The lock with a
            // queue has the same race with the znode ahead of the client.
            Outcome::Error(_) if self.out.enforces(&ASK_AGAIN) => {
                self.out.cite(&ASK_AGAIN, facts![node = *path]);
                self.begin();
            }

            _ => self.wait_for(path.clone()),
        }
    }

    /// Handles the watch event on the znode that this client has been waiting to create.
    ///
    /// The event does not hand over the lock. Every waiting client gets it, and all of them try to
    /// create the znode. Only one create succeeds, and the other clients go back to waiting.
    fn try_again(&mut self, path: &Path) {
        self.out.cite(&TRY_AGAIN, facts![path]);
        self.begin();
    }

    /// Handles the reply to the exists request with which a controller watches its own znode.
    fn resign_unless_owner(&mut self, path: &Path, outcome: Outcome) {
        match outcome {
            // The znode still belongs to this session, so this client is still the controller.
            Outcome::Exists(node) if node.owner == Some(self.handle.session) => {}

            // The znode can be deleted while the session lives on, for example by an operator.
            // Another broker can then win the election, so carrying on would make two controllers.
            Outcome::Exists(_) | Outcome::Error(Error::NoNode) => {
                self.out.cite(&RESIGN, facts![path]);
                self.begin();
            }

            _ => self.handle_by_default(Input::Reply(outcome)),
        }
    }

    /// Records that this client owns the znode. The token comes from that znode or, for a controller, from the epoch.
    fn own(&mut self, Recipe { kind, path, .. }: &Recipe, source: &Znode) {
        let token = match kind {
            Kind::Controller => Token::Number(source.version),
            _ => Token::Zxid(source.czxid),
        };
        self.program.belief.own = Some((path.clone(), token));
        if kind.is_lock() {
            self.program.belief.hold(self.out);
        }
        match kind {
            Kind::Controller => self.ask(Step::Hold, Read::Exists.watching(path)),
            _ => self.enter(Step::Hold),
        }
    }
}
