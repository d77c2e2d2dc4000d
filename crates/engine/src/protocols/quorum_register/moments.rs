//! The key moments: the end of an operation's query, and the end of its store.

use super::counts::{self, Run};
use super::node::QuorumRegister;
use super::rules::*;
use crate::protocol::assertion::claims;
use crate::protocol::fact::facts;
use crate::protocol::headline::{Named, Present};
use crate::protocol::key_moment::{Cited, KeyMoment, LastStep};
use crate::protocol::rule::Rule;
use crate::protocol::value::Value;
use crate::translation::msg;

type Now<'a> = Present<'a, QuorumRegister>;

/// The rules whose facts the moments read.
pub const KEY_RULES: &[&Rule] = &[&CHOOSE_TIMESTAMP, &WRITE_BACK, &COMPLETE, &RETURN_NEWEST];

/// The most letters of a value or a key that a headline names.
const SHORT: usize = 12;

/// The most important moment of a step.
pub fn find(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let all = [completes, ends_after_query, picks_timestamp, writes_back];
    all.iter().find_map(|find| find(now, step))
}

/// The operation that a citation is about.
fn run(cited: Cited, is_write: bool) -> Option<Run> {
    let client = cited.fact("client")?.to_string();
    Some(Run { node: cited.node("me")?, client, is_write })
}

fn has(cited: Cited, fact: &str) -> bool {
    cited.fact(fact).is_some_and(|value| *value != Value::None)
}

fn is_short(cited: Cited, fact: &str) -> bool {
    cited.fact(fact).is_some_and(|value| value.to_string().chars().count() <= SHORT)
}

fn picks_timestamp(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&CHOOSE_TIMESTAMP)?;
    let count = counts::replies(now, &run(cited, true)?, cited.nodes("replicas")).reached();

    let caption = match has(cited, "highest") {
        true => {
            msg!("The highest timestamp that it found was {highest}, so it adds 1 to that counter.")
        }
        false => msg!("It found no timestamp for {key}, so the counter starts at 1."),
    };
    let moment = cited.moment(msg!("{me} picks timestamp {timestamp}."), &[]);
    Some(moment.with_caption(caption, &[]).with_count(count))
}

/// The caption says what the replica cannot know: whether the write-back is needed this time.
fn writes_back(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&WRITE_BACK)?;
    let run = run(cited, false)?;
    let count = counts::replies(now, &run, cited.nodes("replicas")).reached();

    let pending = now.witness.node(run.node)?.pending.last()?;
    let version = pending.version()?;
    let mut holders = now.disks(|disk| disk.timestamp(&pending.key) >= Some(version.timestamp));

    // The replica has adopted the value in this step, if it did not have it before.
    if has(cited, "stale") {
        holders.remove(run.node);
    }
    let (caption, asserts) = match holders.len() >= now.commit_quorum() {
        true => (
            msg!("A write quorum was already up to date, but ABD always writes back."),
            claims![is was_on_quorum(key, timestamp)],
        ),
        false => (
            msg!("It had not reached a write quorum, so the read cannot return it yet."),
            claims![is was_short_of_quorum(key, timestamp)],
        ),
    };

    let write = Named(&version.write, msg!("the value"), None);
    let moment = cited
        .moment(msg!("{me} must write {write} back."), &[])
        .with_facts(now.cluster(), facts![write, key = pending.key, timestamp = version.timestamp]);
    Some(moment.with_caption(caption, asserts).with_count(count))
}

fn completes(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&COMPLETE)?;
    let run = run(cited, !has(cited, "value"))?;
    let count = counts::acknowledgments(now, &run, cited.nodes("replicas"));

    // The reply to the client leaves only once the replica's own writes are on its disk.
    if now.witness.node(run.node)?.stable.versions != now.witness.disk(run.node).versions {
        let moment = cited.moment(msg!("{me} has counted a write quorum."), &[]);
        let detail = msg!("Its reply to {client} waits for its own fsync.");
        return Some(moment.with_detail(detail, claims![not synced(me)]).with_count(count));
    }

    let says = match run.is_write {
        true => msg!("The write is complete."),
        false if is_short(cited, "value") => msg!("The read returns {value}."),
        false => msg!("The read is complete."),
    };
    let moment = cited.moment(says, claims![is synced(me)]).with_count(count);
    Some(match step.has_guarantees {
        true => moment.with_caption(
            msg!("Every read quorum overlaps this write quorum, so no later read can return an older value."),
            claims![is permanent(key, timestamp)],
        ),
        false => moment.with_caption(msg!("{me} has counted acknowledgments from {replicas}."), &[]),
    })
}

/// A read has no second phase if it finds no value, or if the write-back is switched off.
fn ends_after_query(now: &Now, step: &LastStep) -> Option<KeyMoment> {
    let cited = step.cited(&RETURN_NEWEST)?;
    let count = counts::replies(now, &run(cited, false)?, cited.nodes("replicas"));

    let (says, caption) = match has(cited, "value") {
        true => (
            msg!("{me} skips the write-back."),
            msg!("With the rule off, the read ends with the newest value that it found, {value}."),
        ),
        false => (
            msg!("The read finds no value."),
            msg!(
                "No replica in its read quorum had a value for {empty}, so there is nothing to write back."
            ),
        ),
    };
    Some(cited.moment(says, &[]).with_caption(caption, &[]).with_count(count))
}
