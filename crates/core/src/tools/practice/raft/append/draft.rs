//! Sets up a cluster in which the leader, S1, sends the follower, S2, an AppendEntries of some kind. S3 has the leader's
//! log, so that the leader can have been elected and can have committed its entries.

use super::Request;
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::raft::history::History;
use crate::tools::practice::raft::logs::{Log, end, opening, shared, written};
use std::iter::repeat_n;

/// The relation between the message and the follower's state.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// The follower is in a later term.
    Stale,
    /// The follower has no entry at prevLogIndex.
    Gap,
    /// The follower's entry at prevLogIndex is from another term.
    Mismatch,
    /// The follower has none of the entries.
    Append,
    /// The follower has some of the entries.
    Overlap,
    /// The follower has all of the entries, and no later ones.
    Duplicate,
    /// The follower has all of the entries, and later ones too.
    Shorter,
    /// The message has no entries, and the follower has entries that the leader lacks.
    Heartbeat,
    /// An entry conflicts with one of the follower's.
    Conflict,
}

struct Draft {
    term: u64,
    leader: Log,
    follower: Log,
    /// The number of entries that every server has.
    common: usize,
    /// The largest number of entries in the message.
    batch: usize,
}

/// A run in which the message is the only one in flight.
pub(super) fn send(random: &mut Random) -> Result<Play, String> {
    use Kind::*;
    // A rejection changes nothing, so it is a little rarer than the other replies. Otherwise, "unchanged" would be a good
    // guess for the log and for commitIndex.
    let kinds = match random.below(8) {
        0 | 1 => &[Stale, Gap, Mismatch][..],
        2..=4 => {
            &[Append, Append, Append, Overlap, Overlap, Duplicate, Shorter, Shorter, Heartbeat]
        }
        _ => &[Conflict],
    };
    let kind = random.pick(kinds);
    let Draft { term, leader, follower, common, batch } =
        random.until(|random| draft(random, kind))?;
    let elected_with = leader.iter().filter(|it| **it < term).count();

    let committed = random.within(elected_with + 1..=leader.len());
    let (own_commit, leader_commit) = if random.chance(10) {
        // A new leader may know of fewer commits than its follower does.
        (common, common - 1)
    } else if shared(&leader, &follower) >= committed {
        // Had the leader committed an entry that the follower has, it would not send that entry again.
        (common - 1, common)
    } else {
        (random.within(2..=common), committed)
    };
    let own_term = match kind {
        Stale => term + 1,
        _ if random.chance(30) => end(&follower).0,
        _ => term,
    };

    let mut text = opening("How does S2 handle this AppendEntries?", "S1 S2 S3");
    text += &match kind {
        Heartbeat => "set heartbeat-entries off\n".to_string(),
        _ => format!("set batch {batch}\n"),
    };
    let (log, own_log) = (written(&leader), written(&follower));
    text +=
        &format!("given S1 role=leader currentTerm={term} commitIndex={leader_commit} log={log}\n");
    text += &format!("given S2 currentTerm={own_term} commitIndex={own_commit} log={own_log}\n");
    text += &format!("given S3 currentTerm={term} log={log}\n");
    let mut play = Play::start(&text)?;
    play.run("heartbeat S1")?;
    play.run("drop S1->S3 all")?;
    let backs_up = matches!(kind, Append | Conflict);
    while backs_up && Request::in_flight(&play).prev_index > shared(&leader, &follower) {
        play.note("S2 will reject this earlier AppendEntries, so S1 will lower its nextIndex for S2 and retry.");
        play.run("deliver S1->S2")?;
        play.run("deliver S2->S1")?;
    }
    Ok(play)
}

/// Draws two logs that branch off a common prefix, and keeps them if the leader's first message is of the right kind.
fn draft(random: &mut Random, kind: Kind) -> Option<Draft> {
    let common = random.within(2..=3);
    let History { mut logs, term: settled, .. } = History::settled(random, 1, common);
    let mut leader = logs.remove(0);
    leader.extend(repeat_n(settled + random.within(1..=2) as u64, random.within(0..=2)));
    let (last_term, elected_with) = end(&leader);

    let mut follower = leader[..random.within(common..=elected_with)].to_vec();
    let stale_term = end(&follower).0 + random.within(0..=2) as u64;
    // Only one leader creates the entries of a term, so the follower's stale entries cannot restart one of the leader's.
    let has_stale =
        random.chance(60) && (stale_term != last_term || follower.len() == elected_with);
    let term = last_term.max(if has_stale { stale_term } else { 0 }) + random.within(1..=2) as u64;
    leader.extend(repeat_n(term, random.within(1..=3)));
    if has_stale {
        follower.extend(repeat_n(stale_term, random.within(1..=3)));
    } else if random.chance(50) {
        follower = leader[..random.within(elected_with..=leader.len())].to_vec();
    }

    let (matching, batch) = (shared(&leader, &follower), random.within(1..=3));
    let last_sent = leader.len().min(elected_with + batch);
    let fits = match kind {
        Kind::Stale => matching >= elected_with && matching < last_sent,
        Kind::Gap => follower.len() < elected_with,
        Kind::Mismatch => follower.len() >= elected_with && matching < elected_with,
        Kind::Append => !has_stale && matching <= elected_with,
        Kind::Overlap => elected_with < matching && matching < last_sent,
        Kind::Duplicate => matching == last_sent,
        Kind::Shorter => matching > last_sent,
        Kind::Heartbeat => has_stale && matching == elected_with,
        Kind::Conflict => has_stale,
    };
    fits.then_some(Draft { term, leader, follower, common, batch })
}
