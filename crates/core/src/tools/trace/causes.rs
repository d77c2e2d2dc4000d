//! The causes in code that the messages around a finding can point to.

pub(super) const TERM_NOT_PERSISTED: &str =
    "currentTerm is not persisted after every change, or is not read back at a restart.";

pub(super) const VOTE_NOT_PERSISTED: &str =
    "votedFor is not persisted before the reply, or is not read back at a restart.";

pub(super) const LOG_NOT_PERSISTED: &str = "The log, or the last index and term of its snapshot, is not persisted after every change, or is not read back at a restart.";

pub(super) const TRUNCATED: &str = "A late AppendEntries truncates the log. Delete entries only from the first one whose term conflicts.";

pub(super) const VOTE_CLEARED: &str = "votedFor is cleared although the term has not changed, for example when a candidate becomes a follower.";

pub(super) const VOTE_NOT_RECORDED: &str =
    "votedFor is not set with every vote, including a candidate's own, or is not checked.";

pub(super) const LENGTH_FIRST: &str =
    "The voter compares the lengths of the logs before the terms of their last entries.";

pub(super) const NOT_COMPARED: &str =
    "The voter does not always compare the logs, or the candidate sends a wrong lastLogTerm.";

pub(super) const STALE_VOTE: &str = "A vote from an earlier term is counted.";

pub(super) const FORMER_LEADER: &str = "A former leader builds an AppendEntries with its new currentTerm, because it does not check its role under the same lock.";

pub(super) const COMMITS_UNCHECKED: &str = "A follower raises commitIndex beyond the last entry of the request, and so commits stale entries.";

pub(super) const NO_CONSISTENCY_CHECK: &str =
    "A heartbeat skips the consistency check, or that check ignores prevLogTerm.";

pub(super) const COMMITS_EARLY: &str =
    "A follower commits before the consistency check and the append. Raise commitIndex last.";

pub(super) const KEEPS_CONFLICT: &str =
    "A follower keeps a conflicting entry, or stores new entries at a wrong index.";
