//! How does a follower handle this AppendEntries? A real leader sends the message, and a real follower receives it.

mod choices;
mod draft;

use super::logs::{Log, number, row, shared, terms, written};
use crate::session::random::Random;
use crate::tools::practice::play::Play;
use crate::tools::practice::problem::{Figure, Message, Problem, Reason, Subquestion};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::{in_english, msg, tr};

/// The fields of an AppendEntries.
struct Request {
    term: u64,
    prev_index: usize,
    prev_term: u64,
    entries: Log,
    leader_commit: usize,
}

impl Request {
    /// Reads the oldest message in flight.
    fn in_flight(play: &Play) -> Request {
        let field = |name: &str| field(play, name);
        Request {
            term: number(&field("term")),
            prev_index: number(&field("prevLogIndex")) as usize,
            prev_term: number(&field("prevLogTerm")),
            entries: terms(&field("entries")),
            leader_commit: number(&field("leaderCommit")) as usize,
        }
    }

    /// The last index that the message covers.
    fn last_new(&self) -> usize {
        self.prev_index + self.entries.len()
    }

    fn shown(&self) -> Message {
        let fields = [
            ("term", self.term.to_string()),
            ("prevLogIndex", self.prev_index.to_string()),
            ("prevLogTerm", self.prev_term.to_string()),
            ("entries", written(&self.entries)),
            ("leaderCommit", self.leader_commit.to_string()),
        ];
        let fields = fields.into_iter().map(|(name, value)| (name.to_string(), value)).collect();
        Message { title: tr!("AppendEntries from S1 to S2").into(), fields }
    }
}

/// A field of the oldest message in flight.
fn field(play: &Play, name: &str) -> Value {
    let fields = play.session().scene().messages.into_iter().take(1).flat_map(|it| it.fields);
    fields.into_iter().find(|field| field.0 == name).map_or(Value::None, |field| field.1)
}

/// The variables of S2.
struct Follower {
    term: u64,
    log: Log,
    commit: usize,
}

impl Follower {
    fn of(play: &Play) -> Follower {
        Follower {
            term: number(&play.value("S2", "currentTerm")),
            log: terms(&play.value("S2", "log")),
            commit: number(&play.value("S2", "commitIndex")) as usize,
        }
    }
}

/// What the follower did with the message.
struct Step {
    request: Request,
    before: Follower,
    after: Follower,
    success: bool,
}

pub(super) fn generate(random: &mut Random) -> Result<Problem, String> {
    let mut play = draft::send(random)?;
    let (request, before) = (Request::in_flight(&play), Follower::of(&play));
    play.note(&format!(
        "This is the message in the question: term = {}, prevLogIndex = {}, prevLogTerm = {}, entries = {} and leaderCommit = {}.",
        request.term,
        request.prev_index,
        request.prev_term,
        written(&request.entries),
        request.leader_commit
    ));
    play.about("message S1->S2");
    play.run("deliver S1->S2")?;
    play.about("message S2->S1");
    let success = field(&play, "success") == Value::Bool(true);
    let step = Step { request, before, after: Follower::of(&play), success };
    let Step { request, before, after, .. } = &step;

    let part = |label: &str, (choices, answer): (Vec<String>, usize), explain: Explain| {
        let (explanation, name, rule) = explain(&step);
        Ok::<_, String>(Subquestion {
            label: label.into(),
            row: None,
            verdict: choices[answer].clone(),
            choices,
            answer,
            explanation,
            reason: Reason::rule(name, play.rule(rule)?),
            show: play.ending_with(&in_english(|| explain(&step).0)),
        })
    };
    let reply =
        part(tr!("What does S2 do with the message?"), choices::reply(&step), explain_reply)?;
    let mut log =
        part(tr!("What is S2's log afterward?"), choices::log(random, &step), explain_log)?;
    if after.log == before.log {
        log.verdict = tr!("The log stays {log}", log = written(&after.log));
    }
    let choices = choices::commit(random, &step);
    let mut commit = part(tr!("What is S2's commitIndex afterward?"), choices, explain_commit)?;
    commit.verdict = match after.commit == before.commit {
        true => tr!("commitIndex stays at {known}", known = after.commit),
        false => tr!("commitIndex = {index}", index = after.commit),
    };

    let is_marked = |index| index == request.prev_index;
    Ok(Problem {
        question: tr!("How does the follower handle this AppendEntries?").into(),
        assumptions: tr!(
            "S2 is a follower with currentTerm = {term} and commitIndex = {commit}. Each entry, in the log and in the message, is shown as its term.",
            term = before.term,
            commit = before.commit
        ),
        figure: Figure::Logs { rows: vec![row("S2".into(), &before.log, "", is_marked)], indexed: true },
        message: Some(request.shown()),
        prompt: String::new(),
        parts: vec![reply, log, commit],
        takeaway: tr!("A follower checks the term first, and then the entry at prevLogIndex. It deletes entries only when one conflicts with a new entry, and it never commits beyond the last entry that the message covers.").into(),
    })
}

/// Returns an explanation, with the name and the id of the rule behind it.
type Explain = fn(&Step) -> (String, &'static str, &'static str);

/// The rule that rejects a message.
fn rejection(step: &Step, explanation: String) -> (String, &'static str, &'static str) {
    match step.request.term < step.before.term {
        true => (explanation, msg!("Stale terms"), "raft.refuse-old-term"),
        false => (explanation, msg!("Consistency check"), "raft.consistency-check"),
    }
}

impl Step {
    /// The index of the first entry that the follower deleted.
    fn conflict(&self) -> Option<usize> {
        Some(shared(&self.before.log, &self.after.log) + 1)
            .filter(|it| *it <= self.before.log.len())
    }
}

fn explain_reply(step: &Step) -> (String, &'static str, &'static str) {
    let Request { term, prev_index: index, prev_term, .. } = step.request;
    let (current, log) = (step.before.term, &step.before.log);
    if step.success {
        let passes = tr!(
            "Term {term} is not stale, and S2 has an entry from term {prev_term} at index {index}, so it replies success = true.",
            term,
            prev_term,
            index
        );
        let text = match step.conflict() {
            Some(at) => {
                tr!("{passes} Its entry at index {at} conflicts with a new entry.", passes, at)
            }
            None => tr!("{passes} None of its entries conflicts with a new entry.", passes),
        };
        return (text, msg!("Consistency check"), "raft.consistency-check");
    }
    let text = match log.get(index - 1) {
        _ if term < current => tr!(
            "The message is from term {term}, but S2 is already in term {current}. S1 is a stale leader, so S2 replies success = false without looking at its log.",
            term,
            current
        ),
        Some(own) => tr!(
            "The entry at index {index} is from term {own} in S2's log, but prevLogTerm is {prev_term}, so S2 replies success = false.",
            index,
            own,
            prev_term
        ),
        None => tr!(
            "S2's log ends at index {last}, so it has no entry at prevLogIndex = {index}. It replies success = false.",
            last = log.len(),
            index
        ),
    };
    rejection(step, text)
}

fn explain_log(step: &Step) -> (String, &'static str, &'static str) {
    let (before, after, last_new) = (&step.before.log, &step.after.log, step.request.last_new());
    if !step.success {
        return rejection(
            step,
            tr!("S2 rejects the message, so it neither appends nor deletes anything.").into(),
        );
    }
    let text = match step.conflict() {
        Some(index) => tr!(
            "At index {index}, S2 has term {own} and the message has term {new}. S2 deletes that entry and every entry after it, and then appends the new entries.",
            index,
            own = before[index - 1],
            new = after[index - 1]
        ),
        None if step.request.entries.is_empty() => tr!(
            "A heartbeat has no entries, so nothing can conflict. S2 keeps what it has after index {last_new}, even though the leader has not confirmed it.",
            last_new
        ),
        None if before.len() > last_new => tr!(
            "S2 already has the message's entries, which end at index {last_new}. Nothing conflicts, so S2 also keeps what follows them. Truncating the log could delete entries that it has already acknowledged.",
            last_new
        ),
        None if before.len() == last_new => {
            tr!("S2 already has the message's entries, so it does not append them a second time.")
                .into()
        }
        None => {
            let (first, last) = (step.request.prev_index + 1, before.len());
            let text = match last < first {
                true => tr!(
                    "S2's log ends at prevLogIndex, so it appends the new entries, starting at index {first}.",
                    first
                ),
                false => tr!(
                    "The message's entries start at index {first}. S2 already has them up to index {last}, so it appends only the rest.",
                    first,
                    last
                ),
            };
            return (text, msg!("Appending entries"), "raft.append-entries");
        }
    };
    (text, msg!("Conflicting entries"), "raft.truncate-conflict")
}

fn explain_commit(step: &Step) -> (String, &'static str, &'static str) {
    let (leader_commit, last_new) = (step.request.leader_commit, step.request.last_new());
    if !step.success {
        return rejection(
            step,
            tr!(
                "S2 rejects the message, so it ignores leaderCommit = {leader_commit}.",
                leader_commit
            ),
        );
    }
    let (known, commit) = (step.before.commit, step.after.commit);
    if leader_commit <= known {
        let text = tr!(
            "leaderCommit = {leader_commit} is not higher than S2's commitIndex of {known}, and a commitIndex never decreases.",
            leader_commit,
            known
        );
        return (text, msg!("Follower's commitIndex"), "raft.commit-never-falls");
    }
    let text = tr!(
        "The message shows that S2's log matches the leader's up to index {last_new}, and leaderCommit is {leader_commit}. S2 takes the smaller of the two, which is {commit}.",
        last_new,
        leader_commit,
        commit
    );
    (text, msg!("Follower's commitIndex"), "raft.follower-commit")
}
