//! The key moments: ZAB's commits in the words of the tree, a watch that fires, and a lock that is taken.

use super::command::{Op, Outcome, Request, brief};
use super::handle::Caller;
use super::invariants::clients;
use super::message::EXPIRY_XID;
use super::rules::HEAR_EVENT;
use super::tree::{Change, Transaction};
use super::{ZooKeeper, transaction_of};
use crate::services::contract::{Present, Text};
use crate::services::recipe::Kind;
use crate::services::recipe::rules::HOLD;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::key_moment::{KeyMoment, LastStep};
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::translation::msg;

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] = &[&HEAR_EVENT, &HOLD];

/// The longest path that a headline has room for.
const PATH_LETTERS: usize = 24;

/// The most important moment of a step. `below` is ZAB's.
pub fn find(
    now: &Present<ZooKeeper>,
    step: &LastStep,
    below: Option<KeyMoment>,
) -> Option<KeyMoment> {
    match below {
        Some(moment) => Some(match committed(now, &moment) {
            Some(transaction) => retell(now, moment, transaction),
            None => moment,
        }),
        None => takes_lock(now, step).or_else(|| watch_fires(step)),
    }
}

/// The transaction that a moment commits, if it is a commit.
fn committed<'w>(now: &Present<'w, ZooKeeper>, moment: &KeyMoment) -> Option<&'w Transaction> {
    let index = usize::try_from(moment.count.as_ref()?.entry?).ok()?;
    let (zxid, command) = now.nodes.witness.committed(index.checked_sub(1)?)?;

    // After a wipe, or with a rule off, another transaction may have been committed at this index.
    transaction_of(command)
        .filter(|_| moment.fact("zxid").is_some_and(|it| it.to_string() == zxid.to_string()))
}

/// Says what a commit does to the tree or to the sessions.
fn retell(now: &Present<ZooKeeper>, moment: KeyMoment, transaction: &Transaction) -> KeyMoment {
    let Transaction { packet, changes, outcome } = transaction;
    let path = match &changes[..] {
        [Change::Create(znode, _)] => brief(&znode.path),
        [Change::Set { path, .. } | Change::Delete(path)] => brief(path),
        _ => "",
    };
    let has_room = path.chars().count() <= PATH_LETTERS;

    let is_expiry = packet.xid == EXPIRY_XID;
    let (says, asserts) = match &packet.request {
        _ if matches!(outcome, Outcome::Error(_)) => {
            (msg!("{client}'s write fails: {outcome}."), claims![is logged(zxid, error, outcome)])
        }
        Request::CreateSession(_) => (
            msg!("{client}'s session is created."),
            claims![is logged(zxid, createSession, client)],
        ),
        Request::CloseSession if is_expiry => {
            (msg!("{client}'s session expired."), claims![is logged(zxid, closeSession, client)])
        }
        Request::CloseSession => {
            (msg!("{client}'s session is closed."), claims![is logged(zxid, closeSession, client)])
        }
        Request::Write(Op::Create { .. }) if has_room => {
            (msg!("{path} is created."), claims![is logged(zxid, create, path)])
        }
        Request::Write(Op::Set { .. }) if has_room => {
            (msg!("{path} is updated."), claims![is logged(zxid, set, path)])
        }
        Request::Write(Op::Delete { .. }) if has_room => {
            (msg!("{path} is deleted."), claims![is logged(zxid, delete, path)])
        }
        _ => (msg!("{client}'s write is committed."), claims![is committed(zxid)]),
    };
    let client = Text(&packet.session.client);
    let facts = facts![client, path = Text(&path), outcome = Text(outcome)];
    let mut moment = moment.with_facts(now.nodes.witness.cluster(), facts);
    moment.headline.says = says;
    moment.headline.asserts = asserts;

    let moment = match changes.iter().any(|it| matches!(it, Change::Delete(_))) {
        true if packet.request == Request::CloseSession => moment.with_caption(
            msg!("Transaction {zxid} also deletes {client}'s ephemeral znodes."),
            &[],
        ),
        _ if is_expiry => moment.with_caption(
            msg!("The leader timed the session out, and commits that as transaction {zxid}."),
            claims![is committed(zxid)],
        ),
        _ => moment.with_caption(
            msg!("{me} commits it as transaction {zxid}, with the ACKs of {servers}."),
            claims![is committed(zxid), is quorum(servers)],
        ),
    };
    moment.holding(is_expiry || is_requested(now, transaction))
}

/// False for the writes that a client's library makes on its own: a new session, or a missing parent.
fn is_requested(now: &Present<ZooKeeper>, transaction: &Transaction) -> bool {
    let handles = clients(&now.nodes).into_iter().map(|(_, _, handle)| handle);
    let mut pending = handles.flat_map(|handle| &handle.pending);
    pending
        .any(|(caller, packet)| *packet == transaction.packet && !matches!(caller, Caller::Handle))
}

/// A client receives a watch event. The same event at another client does not hold playback.
fn watch_fires(step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&HEAR_EVENT)?;
    let is_repeat = step
        .previous
        .is_some_and(|it| it.rule == &HEAR_EVENT && it.fact("event") == cited.fact("event"));

    let moment = cited.moment(msg!("{me}'s watch fires."), claims![is notified(me)]);
    let caption = msg!("{me} learns only that {event}. This watch will not fire again.");
    Some(moment.with_caption(caption, &[]).holding(!is_repeat))
}

/// A client finds that no other client is ahead of it. Its server's reply may be stale.
fn takes_lock(now: &Present<ZooKeeper>, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&HOLD)?;
    let node = cited.node("me")?;
    let ZooKeeper::Client(client) = now.nodes.get(node)? else { return None };
    let recipe = client.program.recipe()?;

    let session = client.handle.as_ref().map(|handle| handle.session);
    if !now.ghost.holding(recipe).iter().any(|znode| znode.owner == session) {
        let says = msg!("{me} wrongly believes that it holds the lock.");
        return Some(cited.moment(says, claims![not holds_lock(me, token)]));
    }

    let says = match recipe.kind {
        Kind::Controller => msg!("{me} is the controller."),
        Kind::ReadLock => msg!("{me} holds a read lock."),
        _ => msg!("{me} holds the lock."),
    };
    let caption = match recipe.kind {
        Kind::ReadLock => msg!("No writer's znode has a lower sequence number than its own."),
        kind if kind.has_line() => {
            msg!("Its znode has the lowest sequence number, and its fencing token is {token}.")
        }
        _ => msg!("It owns the znode, and its fencing token is {token}."),
    };
    Some(cited.moment(says, claims![is holds_lock(me, token)]).with_caption(caption, &[]))
}
