//! Recipes with a single ephemeral znode. The first client to create it owns it, and all others watch it.

use super::rules::*;
use super::{Input, Run, Step};
use crate::language::msg;
use crate::protocol::fact::facts;
use crate::services::recipe::{Kind, Recipe, Token};
use crate::services::zookeeper::Outbox;
use crate::services::zookeeper::command::{Error, Op, Outcome, Path, Read, Request};
use crate::services::zookeeper::parse::Command;
use crate::services::zookeeper::tree::{Znode, parent_of};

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

/// The write of a controller, which ZooKeeper itself fences.
pub fn decision(path: &str, epoch: u64, out: &mut Outbox) -> Command {
    let mut ops = vec![Op::Set { path: DECISION.into(), data: out.name().into(), version: None }];
    if out.enforces(&CHECK_EPOCH) {
        let path = epoch_of(path);
        out.cite(&CHECK_EPOCH, facts![path, epoch]);
        ops.insert(0, Op::Check { path, version: Some(epoch) });
    }
    Request::Multi(ops).needing(DECISION)
}

impl Run<'_, '_, '_> {
    pub(super) fn claim(&mut self, recipe: &Recipe, input: Input) {
        let (path, session) = (&recipe.path, Some(self.handle.session));
        let (is_controller, epoch) = (recipe.kind == Kind::Controller, epoch_of(path));
        let data = if recipe.kind.is_lock() { self.out.name().into() } else { recipe.data.clone() };
        let create =
            Op::Create { path: path.clone(), data, is_ephemeral: true, is_sequential: false };
        match (self.program.step, input) {
            (_, Input::Begin) if is_controller => {
                self.ask(Step::Get, Read::Get.of(&epoch).needing(&epoch))
            }
            (_, Input::Begin) => {
                self.ask(Step::Create, Request::Write(create).needing(parent_of(path)))
            }
            (Step::Get, Input::Answer(Outcome::Data(old))) => {
                let raise = Op::Set {
                    path: epoch,
                    data: (old.version + 1).to_string().into(),
                    version: Some(old.version),
                };
                self.ask(Step::Create, Request::Multi(vec![create, raise]));
            }
            (Step::Create, Input::Answer(Outcome::Created(node))) => self.own(recipe, &node),
            (Step::Create, Input::Answer(Outcome::Multi(ref all)))
                if let [_, Outcome::Changed(epoch)] = &all[..] =>
            {
                self.own(recipe, epoch)
            }
            (
                Step::Create,
                Input::Answer(Outcome::Error(Error::NodeExists | Error::BadVersion)),
            ) => self.ask(Step::Watch, Read::Exists.watching(path)),
            // After a lost reply, the existing znode may be this client's own.
            (Step::Watch, Input::Answer(Outcome::Exists(node))) if node.owner == session => {
                match is_controller {
                    true => self.ask(Step::Token, Read::Get.of(&epoch)),
                    false => self.own(recipe, &node),
                }
            }
            (Step::Watch, Input::Answer(Outcome::Exists(node))) if node.owner.is_none() => {
                self.give_up(IS_LASTING)
            }
            (Step::Token, Input::Answer(Outcome::Data(epoch))) => self.own(recipe, &epoch),
            (Step::Watch, Input::Answer(Outcome::Error(_))) if self.out.enforces(&ASK_AGAIN) => {
                self.out.cite(&ASK_AGAIN, facts![node = *path]);
                self.begin();
            }
            (Step::Watch, Input::Answer(_)) => self.wait_for(path.clone()),
            (Step::Wait, Input::Event(changed)) if changed == *path => {
                self.out.cite(&TRY_AGAIN, facts![path]);
                self.begin();
            }
            (Step::Hold, Input::Event(changed)) if is_controller && changed == *path => {
                self.ask(Step::Hold, Read::Exists.watching(path))
            }
            (Step::Hold, Input::Answer(Outcome::Exists(node))) if node.owner == session => {}
            (Step::Hold, Input::Answer(Outcome::Exists(_) | Outcome::Error(Error::NoNode))) => {
                self.out.cite(&RESIGN, facts![path]);
                self.begin();
            }
            (Step::Hold, Input::Release) => self.delete(path.clone()),
            // Simply retrying the delete could remove the next holder's znode.
            (_, Input::Release) | (Step::Delete | Step::Find, Input::Lost(_)) => {
                self.ask(Step::Sync, Request::Sync)
            }
            (Step::Sync, Input::Answer(_)) => self.ask(Step::Find, Read::Exists.of(path)),
            (Step::Find, Input::Answer(Outcome::Exists(node))) if node.owner == session => {
                self.delete(path.clone())
            }
            (Step::Find | Step::Delete, Input::Answer(_)) => self.finish(),
            (_, input) => self.as_usual(input),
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
            _ => self.rest(Step::Hold),
        }
    }
}
