//! The words with which people ask each question, as keys of tokens.

use crate::tools::can_this_happen::question::{Predicate, Question, QuestionSubject};
use crate::tools::can_this_happen::topics::{Entry, Topics};

/// One way to ask a question.
pub struct Pattern {
    /// The words have to include one key of each group.
    pub needs: Vec<Vec<String>>,
    /// The other keys that do not change the meaning.
    pub allows: Vec<String>,
    /// False if the words ask something else, which the question helps to decide.
    pub is_exact: bool,
}

const LEADS: &str = "leader|elected|win";

/// The patterns of a question.
pub fn of(question: &Question, topics: &Topics) -> Vec<Pattern> {
    let (named, described) = subject(&question.subject, topics);
    let keys = |text: &str, gap| {
        text.split(gap).filter(|it| !it.is_empty()).map(String::from).collect::<Vec<_>>()
    };
    let pattern = |text: &str| {
        let (needs, allows) = text.split_once(" / ").unwrap_or((text, ""));
        let (is_exact, needs) = needs.strip_prefix("~ ").map_or((true, needs), |it| (false, it));
        let mut needs: Vec<_> = needs.split(' ').map(|group| keys(group, '|')).collect();
        needs.extend((!named.is_empty()).then(|| named.clone()));
        if let Predicate::VoteFor(name) = &question.predicate {
            needs.push(vec![format!("for:{name}")]);
        }
        let allows = [keys(allows, ' '), described.clone(), vec!["can".into()]].concat();
        Pattern { needs, allows, is_exact }
    };
    texts(question, topics).iter().map(|it| pattern(it)).collect()
}

/// The keys of which one has to name a subject, and the keys that can describe it.
fn subject(subject: &QuestionSubject, topics: &Topics) -> (Vec<String>, Vec<String>) {
    let (named, described): (Vec<String>, &[&str]) = match subject {
        QuestionSubject::Who => (vec!["who".into()], &["node"]),
        QuestionSubject::Node(name) => (vec![format!("node:{name}")], &["node"]),
        QuestionSubject::WhichEntries => (vec!["who".into()], &["entry", "write"]),
        QuestionSubject::Entry(entry) => return of_entry(entry, topics),
        QuestionSubject::WhichValues => (vec!["who".into(), "another".into()], &["value"]),
        QuestionSubject::Value(value) if topics.new_value.as_ref() == Some(value) => {
            (vec![format!("value:{value}"), "new".into()], &["value"])
        }
        QuestionSubject::Value(value) => (vec![format!("value:{value}")], &["value"]),
        QuestionSubject::Invariant(Some(name)) => {
            (vec![format!("invariant:{name}")], &["invariant"])
        }
        QuestionSubject::Invariant(None) => (vec!["invariant".into()], &["any"]),
        _ => (Vec::new(), &[]),
    };
    (named, described.iter().map(|it| it.to_string()).collect())
}

fn of_entry(entry: &Entry, topics: &Topics) -> (Vec<String>, Vec<String>) {
    let Entry { index, number, command } = entry;
    let named = [format!("index:{index}"), format!("command:{command}"), format!("zxid:{number}")];
    let mut described = ["entry", "write", "value", "term", "node"].map(String::from).to_vec();
    described.extend(entry.term().map(|term| format!("term:{term}")));
    described.extend(topics.holders(entry).map(|name| format!("owner:{name}")));
    let mut named = named.to_vec();
    if topics.entries.iter().filter(|it| it.number == *number).count() == 1 {
        named.push(format!("term:{number}"));
    }
    (named, described)
}

/// Each text has the groups that a pattern needs, and after a slash the keys that it allows. A tilde marks an inexact one.
fn texts(Question { subject, predicate, .. }: &Question, topics: &Topics) -> Vec<String> {
    let texts: &[&str] = match (subject, predicate) {
        // The list finds these by the words of their sentences.
        (_, Predicate::Declared(_) | Predicate::AcceptTwo) => &[],
        (QuestionSubject::AnyNode, _) => {
            &["elected|win leader|any|node / new next election get ever"]
        }
        (_, Predicate::WinNext) => &[
            "LEADS / next election new get chosen",
            "LEADS next / ever election new get chosen",
            "majority get|win / vote next election",
        ],
        (_, Predicate::EverLead) => {
            &["LEADS / ever election new get chosen", "majority get|win / vote ever election"]
        }
        (_, Predicate::VoteFor(_)) => &["vote / get grant next election"],
        (_, Predicate::StepDown) => &["stepdown / leader ever"],
        (_, Predicate::LeadSameTerm) => &[
            "two LEADS / sameterm node different get ever",
            "two LEADS sameterm / once node different get ever",
            "~ brain",
        ],
        (_, Predicate::LeadAtOnce) => &["two LEADS / once node different get ever", "~ brain"],
        (_, Predicate::SplitVote) => &["tie / election vote two node next ever"],
        (_, Predicate::ApplyDifferent) => {
            &["apply different / two node entry value sameindex ever", "~ committed different"]
        }
        (QuestionSubject::CommittedEntry, _) => &[
            "committed|chosen lost|overwritten|change / entry write value new leader any get ever",
            "~ lost|overwritten write",
        ],
        (QuestionSubject::NewEntry, _) => {
            &["committed new|write / entry any get ever", "progress / any ever"]
        }
        (_, Predicate::SafeToApply) => &["safe|apply / committed fact", "~ committed"],
        (QuestionSubject::WhichEntries, _) => &["lost|overwritten / get ever"],
        (QuestionSubject::Entry(_), Predicate::Overwritten) if topics.protocol.has_slots() => {
            &["overwritten|lost|change / get ever", "~ safe|fact|sure safe|chosen|committed"]
        }
        (_, Predicate::Overwritten) => &["overwritten|change / get ever"],
        (_, Predicate::Lost) => &["lost / get ever", "~ safe|apply|kept", "~ fact|sure committed"],
        (_, Predicate::Committed) => &["committed|chosen / get ever"],
        (QuestionSubject::TwoValues, _) => &[
            "two chosen|committed value / different once sameindex entry get ever",
            "chosen value change|overwritten / get ever",
            "~ brain",
            "~ two|different|another chosen",
        ],
        (_, Predicate::Chosen) => &["chosen|committed|win / get ever"],
        (_, Predicate::Adopt) => &["adopt / proposer another different value any ever"],
        (_, Predicate::Violated) => &["violated|down / get ever"],
    };
    texts.iter().map(|it| it.replace("LEADS", LEADS)).collect()
}
