//! The questions about a state. Each is a sentence with a subject and a predicate, or one that the protocol words itself.

use super::topics::{Entry, Topics};
use quorarium_engine::protocol::domain::Numbering;
use quorarium_engine::protocol::invariant::title;
use quorarium_engine::protocol::questions::Outcome;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::and_list;

#[derive(Clone, Debug, PartialEq)]
pub enum QuestionSubject {
    /// Asks about each node, in one search.
    Who,
    Node(String),
    AnyNode,
    TwoNodes,
    WhichEntries,
    Entry(Entry),
    CommittedEntry,
    NewEntry,
    WhichValues,
    Value(String),
    TwoValues,
    Proposer,
    Acceptor,
    /// The subject of a protocol's own question, unless that names a node.
    Cluster,
    /// An invariant by its name, or else any of them.
    Invariant(Option<&'static str>),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Predicate {
    WinNext,
    EverLead,
    VoteFor(String),
    StepDown,
    LeadSameTerm,
    LeadAtOnce,
    SplitVote,
    ApplyDifferent,
    /// A node that has the entry replaces or removes it.
    Overwritten,
    /// A leader is elected without the entry.
    Lost,
    Committed,
    SafeToApply,
    Chosen,
    Adopt,
    AcceptTwo,
    Violated,
    Declared(&'static Outcome),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    pub subject: QuestionSubject,
    pub predicate: Predicate,
    /// The nodes that crash first, and take no further part.
    pub down: Vec<String>,
}

impl QuestionSubject {
    /// The subjects of a state, in the order of the list.
    pub fn all(topics: &Topics) -> Vec<QuestionSubject> {
        let mut all = vec![QuestionSubject::Who];
        all.extend(topics.nodes.iter().cloned().map(QuestionSubject::Node));
        all.extend([
            QuestionSubject::AnyNode,
            QuestionSubject::TwoNodes,
            QuestionSubject::CommittedEntry,
        ]);
        all.push(QuestionSubject::NewEntry);
        all.extend((!topics.newest_entries().is_empty()).then_some(QuestionSubject::WhichEntries));
        all.extend(topics.entries.iter().cloned().map(QuestionSubject::Entry));
        all.extend(topics.all_values().next().map(|_| QuestionSubject::WhichValues));
        all.extend(topics.all_values().cloned().map(QuestionSubject::Value));
        all.extend([
            QuestionSubject::TwoValues,
            QuestionSubject::Proposer,
            QuestionSubject::Acceptor,
        ]);
        all.extend([QuestionSubject::Cluster, QuestionSubject::Invariant(None)]);
        all.extend(topics.invariants.iter().map(|it| QuestionSubject::Invariant(Some(it))));
        all.retain(|it| !it.predicates(topics).is_empty());
        all
    }

    /// What can be asked about it.
    fn predicates(&self, topics: &Topics) -> Vec<Predicate> {
        let outcomes = topics.protocol.outcomes.iter().filter(|outcome| match self {
            QuestionSubject::Node(_) => outcome.is_about_a_node(),
            QuestionSubject::Cluster => !outcome.is_about_a_node(),
            _ => false,
        });

        let mut all = self.shared_predicates(topics);
        all.extend(outcomes.map(Predicate::Declared));
        all
    }

    /// What can be asked about it in any protocol that declares the same facts.
    fn shared_predicates(&self, topics: &Topics) -> Vec<Predicate> {
        use Predicate::*;

        let protocol = &topics.protocol;
        let elects = protocol.election.is_some();
        let votes = protocol.vote().is_some();
        let replicates = protocol.replication.is_some();
        let has_commit_index = protocol.commit_index().is_some();

        match self {
            QuestionSubject::Who | QuestionSubject::Node(_) if elects => {
                let is_other =
                    |name: &&String| !matches!(self, QuestionSubject::Node(it) if it == *name);
                let candidates = topics.nodes.iter().filter(is_other).filter(|_| votes);
                let leads =
                    matches!(self, QuestionSubject::Node(it) if topics.leaders.contains(it));
                let all = [WinNext, EverLead].into_iter().chain(leads.then_some(StepDown));
                all.chain(candidates.cloned().map(VoteFor)).collect()
            }
            QuestionSubject::AnyNode if elects => vec![WinNext],
            QuestionSubject::TwoNodes => {
                let all = [
                    protocol.election.and_then(|it| it.one_leader).map(|_| LeadSameTerm),
                    elects.then_some(LeadAtOnce),
                    votes.then_some(SplitVote),
                    replicates.then_some(ApplyDifferent),
                ];
                all.into_iter().flatten().collect()
            }
            // A leader that lacks the command of a slot may still adopt it, so it is not lost.
            QuestionSubject::WhichEntries if protocol.has_slots() => vec![Overwritten],
            QuestionSubject::Entry(_) if protocol.has_slots() => vec![Overwritten, Committed],
            QuestionSubject::WhichEntries if has_commit_index => vec![SafeToApply, Lost],
            QuestionSubject::WhichEntries | QuestionSubject::CommittedEntry if replicates => {
                vec![Lost]
            }
            QuestionSubject::Entry(_) if replicates => vec![Overwritten, Lost, Committed],
            QuestionSubject::NewEntry if has_commit_index => vec![Committed],
            QuestionSubject::WhichValues | QuestionSubject::Value(_)
                if protocol.proposals.is_some() =>
            {
                vec![Chosen]
            }
            QuestionSubject::TwoValues if protocol.one_value.is_some() => vec![Chosen],
            QuestionSubject::Proposer if protocol.proposals.is_some() => vec![Adopt],
            QuestionSubject::Acceptor if protocol.proposals.is_some() => vec![AcceptTwo],
            QuestionSubject::Invariant(_) => vec![Violated],
            _ => Vec::new(),
        }
    }

    pub fn entry(&self) -> Option<&Entry> {
        if let QuestionSubject::Entry(entry) = self { Some(entry) } else { None }
    }

    pub fn node(&self) -> Option<&str> {
        if let QuestionSubject::Node(name) = self { Some(name) } else { None }
    }

    /// The beginning of the sentence.
    fn words(&self, topics: &Topics) -> String {
        match self {
            QuestionSubject::Who => tr!("Who can").into(),
            QuestionSubject::Value(name) if topics.new_value.as_ref() == Some(name) => {
                tr!("Can a new value ({name})", name)
            }
            QuestionSubject::Node(name) | QuestionSubject::Value(name) => tr!("Can {name}", name),
            QuestionSubject::AnyNode => tr!("Can at least one node").into(),
            QuestionSubject::TwoNodes => tr!("Can two nodes").into(),
            QuestionSubject::WhichEntries => tr!("Which entries").into(),
            QuestionSubject::Entry(entry) => {
                let index = entry.index;
                let which = entry.identity(&topics.protocol);
                match (topics.protocol.numbering(), topics.has_rival(entry)) {
                    (Some(Numbering::Term), false) => tr!("Can entry {index}", index),
                    (Some(Numbering::Term), true) => {
                        tr!("Can entry {index} from term {term}", index, term = which)
                    }
                    (Some(Numbering::Zxid), _) => {
                        tr!("Can entry {index} (zxid {zxid})", index, zxid = which)
                    }
                    _ => tr!("Can {command} in slot {index}", command = which, index),
                }
            }
            QuestionSubject::CommittedEntry => tr!("Can a committed entry").into(),
            QuestionSubject::NewEntry => tr!("Can a new entry").into(),
            QuestionSubject::WhichValues => tr!("Which values can").into(),
            QuestionSubject::TwoValues => tr!("Can two different values").into(),
            QuestionSubject::Proposer => tr!("Can a proposer").into(),
            QuestionSubject::Acceptor => tr!("Can an acceptor").into(),
            QuestionSubject::Cluster => String::new(),
            QuestionSubject::Invariant(None) => tr!("Can an invariant").into(),
            QuestionSubject::Invariant(Some(name)) => tr!("Can {name}", name = title(name)),
        }
    }
}

impl Question {
    pub fn new(subject: QuestionSubject, predicate: Predicate) -> Question {
        Question { subject, predicate, down: Vec::new() }
    }

    /// Every question about a state.
    pub fn all(topics: &Topics) -> Vec<Question> {
        let about = |subject: QuestionSubject| {
            let predicates = subject.predicates(topics).into_iter();
            predicates.map(move |it| Question::new(subject.clone(), it))
        };
        QuestionSubject::all(topics).into_iter().flat_map(about).collect()
    }

    /// The handful of questions that a lab lists first.
    pub fn common(topics: &Topics) -> Vec<Question> {
        use {Predicate::*, QuestionSubject::*};

        let follower = topics.nodes.iter().find(|it| !topics.leaders.contains(it));
        let is_common = |it: &Question| match (&it.subject, &it.predicate) {
            (Node(name), Declared(_)) => Some(name) == follower,
            (WhichEntries, predicate) => WhichEntries.predicates(topics).first() == Some(predicate),
            (Who, WinNext) | (TwoNodes, LeadSameTerm | LeadAtOnce) => true,
            (WhichValues | TwoValues | Proposer | Acceptor, _) => true,
            (CommittedEntry | Cluster | Invariant(None), _) => true,
            _ => false,
        };
        Question::all(topics).into_iter().filter(is_common).collect()
    }

    /// True if it has an answer for each node, entry or value.
    pub fn is_list(&self) -> bool {
        matches!(
            self.subject,
            QuestionSubject::Who | QuestionSubject::WhichEntries | QuestionSubject::WhichValues
        )
    }

    /// The part of the sentence after the subject.
    fn predicate_words(&self, topics: &Topics) -> String {
        let is_plural = self.subject == QuestionSubject::WhichEntries;
        let has_slots = topics.protocol.has_slots();
        let has_epochs = topics.protocol.numbering() == Some(Numbering::Zxid);

        match &self.predicate {
            Predicate::WinNext => tr!("win the next election"),
            Predicate::EverLead => tr!("ever become leader"),
            Predicate::VoteFor(name) => return tr!("vote for {name} in the next election", name),
            Predicate::StepDown => tr!("step down"),
            Predicate::LeadSameTerm if has_epochs => {
                tr!("be leader in the same epoch after discovery")
            }
            Predicate::LeadSameTerm => tr!("be leader in the same term"),
            Predicate::LeadAtOnce => tr!("be leader at the same time"),
            Predicate::SplitVote => tr!("split the vote"),
            Predicate::ApplyDifferent => tr!("apply different entries at one index"),
            Predicate::Overwritten if is_plural => tr!("can be overwritten"),
            Predicate::Overwritten => tr!("be overwritten"),
            Predicate::Lost if is_plural => tr!("can be lost"),
            Predicate::Lost => tr!("be lost"),
            Predicate::Committed if !has_slots => tr!("be committed"),
            Predicate::Chosen if has_slots => tr!("be chosen for one slot"),
            Predicate::Committed | Predicate::Chosen => tr!("be chosen"),
            Predicate::SafeToApply => tr!("are safe to apply"),
            Predicate::Adopt => tr!("adopt a value other than its own"),
            Predicate::Violated => tr!("be violated"),
            Predicate::AcceptTwo => tr!("accept two different values"),
            Predicate::Declared(_) => "",
        }
        .into()
    }

    /// The clause about the nodes that are down.
    fn premise(&self) -> Option<String> {
        match &self.down[..] {
            [] => None,
            [name] => Some(tr!("if {name} stays down", name)),
            names => Some(tr!("if {names} stay down", names = and_list(names))),
        }
    }

    pub fn sentence(&self, topics: &Topics) -> String {
        if let Predicate::Declared(outcome) = self.predicate {
            let node = self.subject.node().unwrap_or_default();
            let sentence = lookup(outcome.sentence).replace("{node}", node);
            return match self.premise() {
                Some(premise) => format!("{} {premise}?", sentence.trim_end_matches('?')),
                None => sentence,
            };
        }

        let subject = self.subject.words(topics);
        let predicate = self.predicate_words(topics);
        match self.premise() {
            Some(premise) => tr!("{subject} {predicate} {premise}?", subject, predicate, premise),
            None => tr!("{subject} {predicate}?", subject, predicate),
        }
    }

    /// Its name in an address, such as `next-leader`, `overwritten:3:2` or `ever-leader:S1~S2`. Links depend on these names.
    pub fn id(&self, topics: &Topics) -> String {
        let predicate = match &self.predicate {
            Predicate::WinNext => "next-leader",
            Predicate::EverLead => "ever-leader",
            Predicate::VoteFor(name) => &format!("vote-for:{name}"),
            Predicate::StepDown => "step-down",
            Predicate::LeadSameTerm => "leaders-in-one-term",
            Predicate::LeadAtOnce => "leaders-at-once",
            Predicate::SplitVote => "split-vote",
            Predicate::ApplyDifferent => "apply-different",
            Predicate::Overwritten => "be-overwritten",
            Predicate::Lost => "be-lost",
            Predicate::Committed => "be-committed",
            Predicate::SafeToApply => "safe-to-apply",
            Predicate::Chosen => "be-chosen",
            Predicate::Adopt => "adopt-value",
            Predicate::Violated => "be-violated",
            Predicate::AcceptTwo => "accept-two",
            Predicate::Declared(outcome) => outcome.id,
        };
        let subject = match &self.subject {
            QuestionSubject::Node(name) | QuestionSubject::Value(name) => &format!(":{name}"),
            QuestionSubject::Invariant(Some(name)) => &format!(":{name}"),
            QuestionSubject::Entry(entry) => {
                &format!(":{}:{}", entry.index, entry.identity(&topics.protocol))
            }
            QuestionSubject::AnyNode => "-any",
            QuestionSubject::CommittedEntry => "-committed",
            QuestionSubject::NewEntry => "-new",
            QuestionSubject::TwoValues => "-two",
            _ => "",
        };
        let down = self.down.iter().flat_map(|name| ["~", name.as_str()]);
        [predicate, subject].into_iter().chain(down).collect()
    }

    /// The question about this state that has a name.
    pub fn named(id: &str, topics: &Topics) -> Option<Question> {
        Question::all(topics).into_iter().find_map(|question| {
            let mut names = id.strip_prefix(&question.id(topics))?.split('~');
            names.next().filter(|it| it.is_empty())?;
            let down = names.map(|name| topics.nodes.iter().find(|it| *it == name).cloned());
            Some(Question { down: down.collect::<Option<_>>()?, ..question })
        })
    }
}
