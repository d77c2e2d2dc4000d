//! The headlines, in the order in which one hides the next. During an election those of ZAB stand.

use super::ZooKeeper;
use super::client::Client;
use super::handle::{Caller, Handle, State};
use super::invariants::clients;
use super::rules::CLOSE_THROUGH_LOG;
use super::view::{is_outdated, is_unaware};
use crate::services::contract::{Headline, Present};
use crate::services::recipe::Kind;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::headline::{HeadlineFacts, asserting, capitalised, in_words};
use quorarium_engine::protocol::rule::Rule;

pub const HEADLINES: &[Headline<ZooKeeper>] = &[
    ("No quorum: sessions cannot expire.", |now| {
        let needs_quorum = |rule: &&Rule| *rule != &CLOSE_THROUGH_LOG && rule.id != "zab.majority";
        let is_stuck =
            now.with_quorum.is_empty() && now.nodes.witness.rules_off().iter().all(needs_quorum);
        now.claim(is_stuck && !now.ghost.tree.sessions.is_empty(), &[])
    }),
    ("The resource rejected {client}'s write.", |now| now.ghost.locks.wrote_late(false, now)),
    ("{client}'s stale write was accepted.", |now| now.ghost.locks.wrote_late(true, now)),
    ("{several} clients claim to hold the lock.", |now| now.ghost.locks.several_believe(now)),
    ("{client} does not know its session ended.", |now| {
        some_client(now, &|_, handle| is_unaware(now.ghost, handle))
    }),
    ("{client} is down, but its session is open.", |now| {
        let mut owners = now
            .ghost
            .tree
            .sessions
            .iter()
            .filter_map(|(it, _)| now.nodes.witness.cluster().client(it.client));
        now.claim(now.is_led, facts![client = owners.find(|it| now.nodes.get(*it).is_none())?])
    }),
    ("{several} readers share the lock.", |now| {
        let count = now.ghost.locks.now().holders.len();
        now.claim(now.is_led && count > 1, facts![several = capitalised(&in_words(count))])
    }),
    ("{holder} is the controller.", |now| {
        let locks = &now.ghost.locks;
        locks.lock.as_ref().filter(|it| it.kind == Kind::Controller).and(locks.holder(now))
    }),
    ("{holder} holds the lock.", |now| {
        asserting(now.ghost.locks.holder(now), claims![is holds_lock(holder)])
    }),
    ("{client}'s view is out of date.", |now| {
        some_client(now, &|client, _| is_outdated(now.ghost, &client.program))
    }),
    ("{client} is opening a session.", |now| {
        some_client(now, &|_, it| it.state == State::Connecting)
    }),
    ("The lock is free.", |now| {
        now.claim(now.is_led && now.ghost.holding(now.ghost.locks.lock.as_ref()?).is_empty(), &[])
    }),
    ("{client} is waiting for a reply.", |now| {
        some_client(now, &|_, it| it.pending.iter().any(|it| matches!(it.0, Caller::User(..))))
    }),
    ("{server}'s copy of the tree is out of date.", |now| {
        let is_behind = |it: &ZooKeeper| matches!(it, ZooKeeper::Server(it) if it.tree.zxid < now.ghost.acknowledged);
        let (server, _) = now.nodes.all().into_iter().find(|(_, it)| is_behind(it))?;
        now.claim(now.is_led, facts![server])
    }),
    ("Every live server has all completed writes.", |now| {
        now.claim(now.is_led && now.ghost.tree.zxid.counter > 0, &[])
    }),
];

fn some_client(
    now: &Present<ZooKeeper>,
    is: &dyn Fn(&Client, &Handle) -> bool,
) -> Option<HeadlineFacts> {
    let (client, ..) =
        clients(&now.nodes).into_iter().find(|(_, client, handle)| is(client, handle))?;
    now.claim(now.is_led, facts![client])
}
