//! The fates that a node can have in a roll call, with their marks and their words.

use quorarium_engine::protocol::headline::CountKind;
use quorarium_engine::translation::{msg, tr};

/// The reason why a node is counted, or why it is not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Counted,
    /// No message of the round was seen.
    Silent,
    /// The request waits for its sender's fsync.
    RequestUnsent,
    RequestInFlight,
    RequestLost,
    /// The request arrived, and led to no reply that counts.
    Received,
    Rejected,
    AwaitsFsync,
    CrashedBeforeFsync,
    ReplyInFlight,
    ReplyLost,
    /// The reply arrived, but did not count.
    NotCounted,
    /// The node was down before the round began.
    AlreadyDown,
    Down,
    Paused,
    /// The link from the counting node is cut.
    CutOff,
    /// Only the link back to the counting node is cut.
    RepliesCut,
    /// No node is counting, and this one could take part.
    Running,
    /// No node is counting, and this one has the entry.
    HasEntry,
    LacksEntry,
    RequestHeld,
    ReplyHeld,
}

/// The symbol of a fate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    Counted,
    Waiting,
    Failed,
    Cut,
}

impl Fate {
    pub fn mark(self) -> Mark {
        match self {
            Fate::Counted | Fate::Running | Fate::HasEntry => Mark::Counted,
            Fate::Silent
            | Fate::RequestUnsent
            | Fate::RequestInFlight
            | Fate::RequestHeld
            | Fate::ReplyHeld
            | Fate::Received
            | Fate::AwaitsFsync
            | Fate::ReplyInFlight => Mark::Waiting,
            Fate::CutOff | Fate::RepliesCut => Mark::Cut,
            _ => Mark::Failed,
        }
    }

    /// Its label in the picture, and its English sentence about a `{node}`. `{counter}` is the
    /// counting node, `{kind}` the message, and `{what}` the thing that is counted.
    pub(super) fn words(self, count: CountKind, is_counter: bool) -> (&'static str, &'static str) {
        match self {
            Fate::Counted => counted(count, is_counter),
            Fate::Silent => (tr!("nothing yet"), msg!("{node} is not counted yet.")),
            Fate::RequestUnsent => {
                (tr!("not sent yet"), msg!("{node}'s request awaits {counter}'s fsync."))
            }
            Fate::RequestInFlight => {
                (tr!("request in flight"), msg!("The {kind} to {node} is in flight."))
            }
            Fate::RequestHeld => (tr!("request held"), msg!("The {kind} to {node} is held.")),
            Fate::RequestLost => (tr!("request lost"), msg!("The {kind} to {node} was lost.")),
            Fate::Received => (tr!("received"), msg!("{node} received the {kind}.")),
            Fate::Rejected => (tr!("rejected"), msg!("{node} rejected it.")),
            Fate::AwaitsFsync => {
                (tr!("waiting for fsync"), msg!("{node} is waiting for its fsync."))
            }
            Fate::CrashedBeforeFsync => (
                tr!("crashed before fsync"),
                msg!("{node} received it, but crashed before it was on disk."),
            ),
            Fate::ReplyInFlight => (tr!("reply in flight"), msg!("{node}'s {kind} is in flight.")),
            Fate::ReplyHeld => (tr!("reply held"), msg!("{node}'s {kind} is held.")),
            Fate::ReplyLost => (tr!("reply lost"), msg!("{node}'s {kind} was lost.")),
            Fate::NotCounted => (tr!("not counted"), msg!("{node}'s {kind} did not count.")),
            Fate::AlreadyDown => (tr!("already down"), msg!("{node} was already down.")),
            Fate::Down => (tr!("down"), msg!("{node} is down.")),
            Fate::Paused => (tr!("paused"), msg!("{node} is paused.")),
            Fate::CutOff => (tr!("cut off"), msg!("{node} is cut off from {counter}.")),
            Fate::RepliesCut => {
                (tr!("replies lost"), msg!("{node}'s replies cannot reach {counter}."))
            }
            Fate::Running => (tr!("running"), msg!("{node} is running.")),
            Fate::HasEntry => (tr!("has it"), msg!("{node} has it.")),
            Fate::LacksEntry => (tr!("lacks it"), msg!("{node} does not have it.")),
        }
    }
}

fn counted(count: CountKind, is_counter: bool) -> (&'static str, &'static str) {
    match count {
        CountKind::Replicas if is_counter => (tr!("stored"), msg!("{node} stored it.")),
        CountKind::Votes => (tr!("voted"), msg!("{node} voted for {what}.")),
        CountKind::PreVotes => (tr!("would vote"), msg!("{node} would vote for {what}.")),
        CountKind::YesVotes => (tr!("voted yes"), msg!("{node} voted yes.")),
        CountKind::Promises => (tr!("promised"), msg!("{node} promised.")),
        CountKind::Accepts => (tr!("accepted"), msg!("{node} accepted it.")),
        CountKind::Prepares => (tr!("sent Commit"), msg!("{node} sent its Commit.")),
        CountKind::ViewChanges => (tr!("asked"), msg!("{node} asked for view {what}.")),
        _ if is_counter => (tr!("counts itself"), msg!("{node} counts itself.")),
        CountKind::Followers => (tr!("connected"), msg!("{node} connected.")),
        CountKind::Replies | CountKind::Read => (tr!("replied"), msg!("{node} replied.")),
        _ => (tr!("acknowledged"), msg!("{node} acknowledged it.")),
    }
}
