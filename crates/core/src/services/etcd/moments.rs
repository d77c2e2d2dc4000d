//! The key moments: Raft's, in etcd's words. Only a commit or a read that a user waits for is one.

use super::Etcd;
use super::client::CLIENT;
use super::command::Request;
use super::invariants::Commit;
use super::kubernetes::moments::{self as kubernetes, CHOOSE_NODE, CREATE_PODS, PASS_EVENT};
use super::rules::CONFIRM_READS;
use super::store::Change;
use crate::services::contract::{self, Text};
use crate::services::recipe::{self, Lock};
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::headline::CountKind;
use quorarium_engine::protocol::key_moment::{KeyMoment, LastStep};
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::translation::msg;

type Present<'w> = contract::Present<'w, Etcd>;

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] =
    &[&CONFIRM_READS, &recipe::rules::HOLD, &CREATE_PODS, &CHOOSE_NODE, &PASS_EVENT];

/// The most letters that a headline has room for in a key and its revision together.
const KEY_AND_REVISION: usize = 20;

/// The moment of a step, given Raft's. If the clients have no network, one of them can take the
/// lock in the step in which Raft confirms its read.
pub fn find(now: &Present, step: &LastStep, below: Option<KeyMoment>) -> Option<KeyMoment> {
    let own = now.ghost.locks.takes_lock(step);
    own.or_else(|| retell(now, step, below?)).or_else(|| kubernetes::find(now, step))
}

/// Raft's moment in etcd's words, unless it is about a request that no user waits for.
fn retell(now: &Present, step: &LastStep, raft: KeyMoment) -> Option<KeyMoment> {
    let decided = raft.count.as_ref().filter(|it| !it.has_no_threshold);
    match decided.map(|it| it.kind) {
        Some(CountKind::Replicas) => {
            let commits = now.ghost.latest_commits.iter().filter(|it| it.step == step.number);
            commits.rev().find_map(|commit| is_committed(now, commit, raft.clone()))
        }
        Some(CountKind::Read) => {
            let client = step.cited(&CONFIRM_READS)?.node("client")?;
            is_users_read(now, client).then_some(raft)
        }
        _ => Some(raft),
    }
}

/// False for the reads that the lock recipe and the components of Kubernetes make by themselves.
fn is_users_read(now: &Present, client: NodeId) -> bool {
    match now.nodes.get(client) {
        Some(Etcd::Client(client)) => {
            // Without a network, the client already has its reply.
            let is_waiting = client.last.is_some() && client.heard.is_none();
            is_waiting || client.mutex.belief.lock == Lock::None
        }
        Some(Etcd::ApiServer(_)) => kubernetes::kubectl(now).is_some_and(|it| it.awaits_objects()),
        _ => false,
    }
}

/// Tells Raft's commit by what the command did. It keeps Raft's count and its deciding reply.
fn is_committed(now: &Present, commit: &Commit, raft: KeyMoment) -> Option<KeyMoment> {
    let cluster = now.nodes.witness.cluster();
    let history = now.ghost.store.history.iter_from(commit.changes.start);
    let changes: Vec<&Change> = history.take(commit.changes.len()).collect();
    let moment = raft.with_facts(cluster, facts![index = commit.index, revision = commit.revision]);

    let client = commit.client?;
    match (cluster.program(client), Request::of(&commit.command)) {
        (None, Request::Revoke(lease)) if commit.has_succeeded => {
            Some(is_expired(&changes, moment.with_facts(cluster, facts![lease = *lease])))
        }
        (Some(program), _) if *program == CLIENT => {
            let moment = moment.with_facts(cluster, facts![client]);
            Some(of_client(now, client, commit, &changes, moment))
        }
        (Some(_), _) => kubernetes::is_committed(now, changes.first()?, moment),
        (None, _) => None,
    }
}

fn is_expired(changes: &[&Change], moment: KeyMoment) -> KeyMoment {
    let says = msg!("The expired lease is revoked.");
    let moment = moment.with_headline(says, claims![is committed(index), not granted(me, lease)]);
    match changes {
        [] => moment.with_caption(msg!("Lease {lease} was not renewed in time."), &[]),
        _ => moment.with_caption(
            msg!("Lease {lease} was not renewed in time, so revision {revision} deletes its keys."),
            claims![is committed(etcd, revision)],
        ),
    }
}

fn of_client(
    now: &Present,
    client: NodeId,
    commit: &Commit,
    changes: &[&Change],
    moment: KeyMoment,
) -> KeyMoment {
    let cluster = now.nodes.witness.cluster();
    let as_revision = claims![is committed(index), is committed(etcd, revision)];
    match (Request::of(&commit.command), changes) {
        (Request::Grant(lease, _), _) if commit.has_succeeded => {
            let is_for_lock = matches!(now.nodes.get(client), Some(Etcd::Client(it))
                if it.mutex.lease == *lease && it.mutex.belief.lock != Lock::None);
            let asserts = claims![is committed(index), is granted(me, lease)];
            let moment = moment.with_headline(msg!("Lease {lease} is granted."), asserts);
            moment.with_facts(cluster, facts![lease = *lease]).holding(!is_for_lock)
        }
        (Request::Revoke(lease), _) if commit.has_succeeded => {
            let asserts = claims![is committed(index), not granted(me, lease)];
            let moment = moment.with_headline(msg!("Lease {lease} is revoked."), asserts);
            moment.with_facts(cluster, facts![lease = *lease])
        }
        (_, []) => {
            let says = msg!("The command is committed, but changes no key.");
            moment.with_headline(says, claims![is committed(index)])
        }
        (_, [change]) if is_in_queue(now, client, change) => {
            let (says, caption) = match change.after.version {
                0 => (
                    msg!("{client} leaves the lock's queue."),
                    msg!("The deletion of its key is committed as revision {revision}."),
                ),
                _ => (
                    msg!("{client} joins the lock's queue."),
                    msg!("Its key is committed as revision {revision}."),
                ),
            };
            moment.with_headline(says, &[]).with_caption(caption, as_revision)
        }
        (_, [Change { after, .. }]) if fits_headline(&after.key, commit.revision) => {
            let (says, asserts) = match after.version {
                0 => (
                    msg!("{key} is deleted in revision {revision}."),
                    claims![is committed(index), is committed(etcd, revision), is deleted(me, key)],
                ),
                _ => (
                    msg!("{key} is committed as revision {revision}."),
                    claims![is committed(index), is stored(me, key, revision)],
                ),
            };
            moment.with_headline(says, asserts).with_facts(cluster, facts![key = Text(&after.key)])
        }
        _ => moment
            .with_headline(msg!("The write is committed as revision {revision}."), as_revision),
    }
}

fn fits_headline(key: &str, revision: u64) -> bool {
    !key.contains(' ') && key.chars().count() + revision.to_string().len() <= KEY_AND_REVISION
}

/// True if a change adds a client's own key to the queue of the lock, or removes it.
fn is_in_queue(now: &Present, client: NodeId, change: &Change) -> bool {
    let key = change.before.as_ref().unwrap_or(&change.after);
    let lock = now.ghost.locks.lock.as_ref();
    change.after.version <= 1
        && *key.value == *now.nodes.name(client)
        && lock.is_some_and(|lock| key.key.starts_with(&format!("{}/", lock.path)))
}
