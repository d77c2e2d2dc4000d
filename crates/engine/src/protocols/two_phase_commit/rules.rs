//! The rules, with the sentences of the steps that apply them.

use crate::protocol::rule::{Switch, rules, safety};

rules! {
    "two-phase-commit";

    REQUEST_VOTES = "request-votes", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "Phase 1 begins when the client asks to commit. The coordinator logs a start record, and then asks every participant to vote.",
        ["on the client's request to commit:", "  log start", "  send Prepare to every participant"], line 2,
        what "{me} sends Prepare to {participants}.",
        why "It must know whether every participant is able to commit.",
        claims [is sent(me, participants, Prepare)];
    VOTE_YES = "vote-yes", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A participant that is able to commit votes yes. It is then prepared: it keeps its locks, and must be able to commit or abort, whichever the coordinator decides.",
        ["on Prepare, if able to commit:", "  log prepare", "  reply Vote(yes)"], line 2,
        what "{me} votes yes.",
        why "It is prepared now, so it keeps its lock on {key} and waits for the decision.",
        claims [is voted(me, yes), is prepared(me), is sent(me, Vote)];
    PERSIST_PREPARE = "persist-prepare", "Bernstein, Hadzilacos and Goodman, chapter 7", safety(&["prepare_not_persisted"], "Atomicity"),
        "A participant persists a prepare record before it votes yes. Without the record, a restart would make it abort a transaction that the coordinator may have committed.",
        ["on Prepare, if able to commit:", "  log prepare, and fsync", "  reply Vote(yes)"], line 1,
        also "{me} writes a prepare record before it replies.";
    VOTE_NO = "vote-no", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A participant that cannot commit votes no. It aborts immediately, because its vote rules out a commit.",
        ["on Prepare, if unable to commit:", "  log abort, and release the locks", "  reply Vote(no)"], line 2,
        what "{me} votes no.",
        why "It cannot book the {key}, so it aborts without waiting for the decision.",
        claims [is voted(me, no), is decided(me, abort), is sent(me, Vote)],
        decides Transaction;
    REPEAT_VOTE = "repeat-vote", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A participant never changes its vote. One that has aborted votes no.",
        ["on Prepare, if already prepared or decided:", "  reply Vote(no) if aborted, and otherwise Vote(yes)"], line 1,
        what "{me} votes {vote|}. {me} replies {reply|} to a repeated Prepare.",
        why "It has already {state}.",
        claims [is voted(me, vote), is decided(me, state), mentions prepared(), mentions committed()];
    ABORT_ALONE = "abort-alone", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A participant that has not voted yes may abort on its own at any time, because the coordinator cannot commit without its vote.",
        ["if not prepared:", "  log abort, and release the locks"], line 1,
        what "{me} aborts on its own, and releases its lock on {key}.",
        why "It has no record of a yes vote, so it assumes that the coordinator cannot commit.",
        claims [is decided(me, abort)],
        decides Transaction;
    COUNT_VOTE = "count-vote", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "The coordinator collects the votes in memory.",
        ["on Vote:", "  remember the sender's vote"], line 1,
        also "{me} counts {voter}'s {vote} vote.",
        why "It is still waiting for {missing|}.";
    UNANIMITY = "unanimity", "Bernstein, Hadzilacos and Goodman, chapter 7", safety(&["majority_commits"], "Atomicity"),
        "The coordinator commits only if every participant has voted yes. A majority is not enough, because each participant holds a different part of the transaction.",
        ["when every participant has voted yes:", "  log commit"], line 0,
        what "{me} can commit the transaction.",
        why "All participants voted yes: {all|}. With the rule off, yes votes from {majority|} are enough.",
        claims [is voted(voters, yes), is everyone(all)],
        counts voters through COUNT_VOTE: "voted to commit",
        decides Transaction;
    ABORT_ON_NO = "abort-on-no", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A single no vote aborts the transaction.",
        ["on Vote(no):", "  log abort"], line 1,
        what "{me} has to abort the transaction.",
        why "{voters} voted no.",
        claims [is voted(voters, no)],
        decides Transaction;
    ABORT_ON_TIMEOUT = "abort-on-timeout", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "If a vote does not arrive in time, the coordinator aborts. That is safe, because no participant can have committed before the coordinator decides.",
        ["on vote timeout:", "  log abort"], line 1,
        what "{me} times out, and has to abort the transaction.",
        why "It has no vote from {missing}, and a missing vote may be a no.",
        decides Transaction;
    ABORT_ON_REQUEST = "abort-on-request", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "Until the coordinator has decided, the client can ask it to abort.",
        ["on the client's request to abort, if undecided:", "  log abort"], line 1,
        what "{me} starts to abort the transaction.",
        why "The client asked it to {wanted} before it had made a decision.",
        decides Transaction;
    PERSIST_DECISION = "persist-decision", "Bernstein, Hadzilacos and Goodman, chapter 7", safety(&["decision_not_persisted"], "Atomicity"),
        "The coordinator persists its decision before it tells any participant. Once the fsync finishes, the decision survives any crash. For a commit, that instant is the commit point.",
        ["after deciding:", "  log the decision, and fsync", "  send the decision"], line 1,
        also "{me} writes the {decision} record first.";
    AWAIT_FSYNC = "await-fsync", "Our own rule", Switch::Fixed,
        "A node sends nothing while one of its records is waiting for an fsync. A vote or a decision counts only once its record is on the disk, because a crash would lose it until then.",
        ["after logging a record:", "  wait for the fsync", "  send the messages"], line 1,
        also "{me} waits for its {record} record to reach the disk.",
        why "A crash would still lose the record, so it sends nothing yet. With presumed abort, which many courses teach, there is no {optional|} record to wait for.",
        claims [not sent(me, anything)];
    ANNOUNCE = "announce", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "In Phase 2, the coordinator sends its decision to the participants. One that voted no has already aborted, and needs no message.",
        ["once the decision is durable:", "  send Commit or Abort to the participants"], line 1,
        also "{me} sends {message} to {participants|}.",
        why "Its {point|} record has become durable, which is the commit point. Its {durable|} record is durable. With the rule off, it does not wait for the {volatile|} record to be durable.",
        claims [is sent(me, participants, message), is commit_point(me, point), is stored(me, durable)];
    FOLLOW_DECISION = "follow-decision", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A participant that learns the decision logs it, commits or aborts, and releases its locks.",
        ["on Commit or Abort:", "  log the decision", "  commit or abort, and release the locks", "  reply Ack to the coordinator"], line 2,
        what "{me} {acts}, and releases its lock on {key}.",
        why "It has learned the decision from {sender}.",
        claims [is decided(me, acts), mentions committed()],
        decides Learning;
    ALREADY_DECIDED = "already-decided", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A decision is final. A participant that receives another one only acknowledges it.",
        ["on Commit or Abort, if already decided:", "  reply Ack to the coordinator"], line 1,
        what "{me} receives the decision from {sender}.",
        why "It has already {state}, so nothing changes.",
        claims [is decided(me, state), mentions committed()];
    COUNT_ACK = "count-ack", "Mohan, Lindsay and Obermarck 1986", Switch::Fixed,
        "The coordinator remembers which participants have acknowledged its decision.",
        ["on Ack:", "  remember the sender"], line 1,
        also "{me} counts {participant}'s acknowledgment.",
        why "It is still waiting for {missing|}.";
    END = "end", "Mohan, Lindsay and Obermarck 1986", Switch::Fixed,
        "Once every participant has the decision, the coordinator logs an end record, so that it need not resend the decision after a restart.",
        ["when every participant has acknowledged:", "  log end"], line 1,
        what "{me} ends the transaction.",
        why "It is waiting for no more acknowledgments, so it need not resend the {decision} decision. Some textbooks leave out the acknowledgments and the end record.";
    RESEND_DECISION = "resend-decision", "Mohan, Lindsay and Obermarck 1986", Switch::Fixed,
        "The coordinator resends its decision until every participant has acknowledged it.",
        ["on resend timeout:", "  resend the decision to those that have not acknowledged it"], line 1,
        what "{me} resends {message} to {missing}.",
        why "It has not received every acknowledgment yet.",
        claims [is sent(me, missing, message)],
        decides Announcement;
    NO_ABORT_AFTER_YES = "no-abort-after-yes", "Bernstein, Hadzilacos and Goodman, chapter 7", safety(&["abort_on_timeout"], "Atomicity"),
        "A participant that has voted yes must not abort on its own, however long it waits, because the coordinator may have decided to commit.",
        ["on decision timeout, if prepared:", "  do not abort", "  keep the locks"], line 1,
        what "{me} cannot abort on its own.",
        why "It has voted yes, so the transaction may have committed.",
        claims [is voted(me, yes), mentions committed()];
    NO_COMMIT_ON_TIMEOUT = "no-commit-on-timeout", "Bernstein, Hadzilacos and Goodman, chapter 7", safety(&["commit_on_timeout"], "Atomicity"),
        "A prepared participant must not commit on its own, however long it waits, because another participant may have voted no.",
        ["on decision timeout, if prepared:", "  do not commit", "  keep the locks"], line 1;
    HEURISTIC_DECISION = "heuristic-decision", "X/Open XA specification", Switch::Fixed,
        "With one of the two previous rules off, a prepared participant guesses the outcome when it times out. Databases offer this as a last resort, under the name heuristic decision, and it can break atomicity.",
        ["on decision timeout, if a rule is off:", "  commit or abort, and release the locks"], line 1,
        what "{me} {acts} without knowing the decision.",
        why "The rule that forbids this is off.",
        claims [is decided(me, acts), mentions committed()],
        decides Transaction;
    ASK_FOR_DECISION = "ask-for-decision", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A prepared participant that times out asks the coordinator for the decision. With cooperative termination, it also asks the other participants. It is blocked while no node that it can reach knows the decision.",
        ["on decision timeout, if prepared:", "  send DecisionRequest to the coordinator", "  with cooperative termination, also to every participant"], line 1,
        what "{me} asks {asked} for the decision.",
        why "It has voted yes, and does not know the outcome. Its last request got no reply, so {blocked|} is blocked.",
        claims [is sent(me, asked, DecisionRequest), is voted(me, yes), is blocked(blocked)],
        decides Blocking;
    TELL_DECISION = "tell-decision", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A node that knows the decision tells any participant that asks. A participant that has not voted yet aborts first, so that it has a decision to tell.",
        ["on DecisionRequest:", "  if not prepared and undecided: abort", "  if decided: reply Commit or Abort"], line 2,
        what "{me} replies to {asker} with {message}.",
        why "It has a decision, so {asker} need not wait any longer.",
        claims [is sent(me, asker, message)],
        decides Announcement;
    CANNOT_TELL = "cannot-tell", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A node that does not know the decision ignores a request for it.",
        ["on DecisionRequest, if the decision is unknown:", "  ignore it"], line 1,
        what "{me} cannot help {asker}.",
        why "It does not know the decision either.";
    RECOVER_UNDECIDED = "recover-undecided", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A coordinator that recovers with a start record but no decision aborts. No participant can have committed, because a decision is logged before it is sent.",
        ["on recovery, with start but no decision:", "  log abort"], line 1,
        what "{me} has to abort the unfinished transaction.",
        why "Its log has a start record but no decision, and it cannot tell whether all votes were yes, because votes are kept only in memory.",
        decides Transaction;
    RECOVER_DECIDED = "recover-decided", "Mohan, Lindsay and Obermarck 1986", Switch::Fixed,
        "A coordinator that recovers with a decision but no end record sends the decision again, because it no longer knows which participants have it.",
        ["on recovery, with a decision but no end:", "  send the decision to every participant"], line 1,
        what "{me} finds the {decision} record in its log.",
        why "There is no end record, so a participant may still be waiting for the decision.",
        claims [is stored(me, decision)],
        decides Announcement;
    RECOVER_PREPARED = "recover-prepared", "Bernstein, Hadzilacos and Goodman, chapter 7", Switch::Fixed,
        "A participant that recovers with a prepare record but no decision is still prepared. It takes its locks again, and asks for the decision. Without a prepare record, it aborts.",
        ["on recovery, with prepare but no decision:", "  take the locks again", "  send DecisionRequest"], line 1,
        also "{me} finds its prepare record, and keeps its lock on {key}.",
        claims [is stored(me, prepare)];
    ONE_TRANSACTION = "one-transaction", "Our own rule", Switch::Fixed,
        "A run has one transaction, so a node ignores a request or a message that comes too late to affect it.",
        ["on a request or a message that is too late:", "  ignore it"], line 1,
        what "{me} ignores {late}.",
        why "{reason}";
    WAIT_FOR_LOCK = "wait-for-lock", "Bernstein, Hadzilacos and Goodman, chapter 3", Switch::Fixed,
        "A participant holds its locks until it commits or aborts (strict two-phase locking), so a read of a locked key waits.",
        ["on request get key:", "  wait until the key is not locked"], line 1,
        what "{client}'s read of {key} has to wait at {me}.",
        why "The key is locked until the transaction commits or aborts there.",
        claims [mentions committed(), mentions decided()];
    READ = "read", "Our own rule", Switch::Fixed,
        "A participant serves a read of a key that is not locked. The booking is visible only if the transaction has committed.",
        ["on request get key, if the key is not locked:", "  reply with its committed value"], line 1,
        also "{me} returns {value|no value} for {key} to {client}.";

    NO_START_RECORD = "no-start-record", "Mohan, Lindsay and Obermarck 1986", Switch::Fixed,
        "With presumed abort, the coordinator logs nothing before Prepare. If it crashes before it commits, its empty log already means abort.",
        ["on the client's request to commit:", "  send Prepare to every participant"], line 1,
        what "{me} sends Prepare to {participants}.",
        why "With presumed abort, it needs no start record, so it does not wait for its disk.",
        claims [is sent(me, participants, Prepare)];
    UNFORCED_ABORT = "unforced-abort", "Mohan, Lindsay and Obermarck 1986", Switch::Fixed,
        "With presumed abort, no node fsyncs an abort record, and no participant acknowledges Abort. A node that loses the record in a crash reaches the same outcome again.",
        ["on aborting:", "  append abort to the log buffer, without an fsync"], line 1,
        what "{me} does not fsync its {record} record.",
        why "With presumed abort, losing that record cannot change the outcome.";
    FORGET_ABORT = "forget-abort", "Mohan, Lindsay and Obermarck 1986", Switch::Fixed,
        "With presumed abort, the coordinator sends Abort once and forgets the transaction. It waits for no acknowledgment, and writes no end record.",
        ["after deciding to abort:", "  send Abort to the participants", "  forget the transaction"], line 1,
        what "{me} sends Abort to {participants|}.",
        why "It expects no acknowledgment, and forgets the transaction.",
        claims [is sent(me, participants, Abort)];
    RECOVER_NO_RECORD = "recover-no-record", "Mohan, Lindsay and Obermarck 1986", Switch::Fixed,
        "With presumed abort, a coordinator that recovers without a record treats the transaction as aborted. It sends nothing, because its log names no participant.",
        ["on recovery, with no record:", "  presume abort"], line 1,
        what "{me} finds no record of the transaction, so it presumes {decision}.",
        why "It sends nothing until it is asked.",
        claims [is decided(me, decision), not sent(me, anything)],
        decides Transaction;
    NO_INFORMATION = "no-information", "Mohan, Lindsay and Obermarck 1986", Switch::Fixed,
        "With presumed abort, the coordinator replies Abort about a transaction that it does not know. That is safe, because it remembers a commit until every participant has acknowledged it.",
        ["on DecisionRequest, if the transaction is unknown:", "  reply Abort"], line 1,
        what "{me} replies to {asker} with Abort.",
        why "It has no commit record and is not collecting votes, so it presumes abort.",
        claims [is sent(me, asker, Abort)],
        decides Transaction;
    ABORT_FORGOTTEN = "abort-forgotten", "Our own rule", Switch::Fixed,
        "With presumed abort, a client's request cannot revive a forgotten transaction. The coordinator sends Abort instead, which frees a participant that never received Prepare. In a real system, that participant times out.",
        ["on the client's request, if the transaction is unknown:", "  send Abort to every participant"], line 1,
        what "{me} sends Abort to {participants}.",
        why "It has forgotten the transaction, so it presumes abort, whatever the client asks for.",
        claims [is sent(me, participants, Abort)],
        decides Transaction;
}
