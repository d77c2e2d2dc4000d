//! Traces the causes of the headline, a step, a variable's value or a log entry back through the history.

mod entry;
mod headline;
mod outages;
mod search;
mod steps;
mod violation;

use super::what_if::Decided;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::fact::Counted;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::sim::event::Event;
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::trace::{Sentence, TraceLine};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use search::Search;
use steps::Steps;

/// The subject of the question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// A step.
    Step(u64),
    /// A variable at the current step: the node's index, and the variable's index among those that the inspector shows.
    Variable(usize, usize),
    /// A log entry at the current step: the node's index, and the log index.
    Cell(usize, u64),
    /// The current headline, which is explained by the step that made it true. The first sentence is the answer.
    Headline,
}

/// An explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Why {
    /// The subject and its reason, in sentences.
    pub sentences: Vec<Sentence>,
    /// The step whose rules give more detail, or `None` if the cause is the setup.
    pub line: Option<TraceLine>,
    /// The steps that led to the subject, each followed by its own causes.
    pub reasons: Vec<Reason>,
    /// The number of causes that are not listed, because they are routine or too far back.
    pub earlier: usize,
}

/// A step that led to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The distance from the subject. A direct cause has depth 0.
    pub depth: usize,
    /// The step; 0 is the set-up.
    pub step: u64,
    /// The index of the node at which the step happened, if any.
    pub node: Option<usize>,
    /// The event, in words.
    pub says: String,
    /// The step's own reason, which may be empty.
    pub why: String,
    /// How the step contributed, such as "sent the AppendEntriesReply".
    pub how: String,
    /// True if the user triggered the step.
    pub by_hand: bool,
    /// True if the step's causes are already listed above.
    pub is_above: bool,
}

/// A set of nodes that was large enough to make a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// Their decision: "elected A".
    pub decided: String,
    /// The step in which they decided.
    pub step: u64,
    /// The indexes of the nodes.
    pub nodes: Vec<usize>,
}

/// Explains something at the current step. Returns `None` if there is no such step, variable or entry, and for the
/// headline if nothing has happened yet.
pub fn why(history: &History, about: About) -> Option<Why> {
    with_blame(history, about, None)
}

/// Like [`why`]. `blame` is the sentence that blames a violation on the starting state, which only a session knows.
pub(crate) fn with_blame(history: &History, about: About, blame: Option<&str>) -> Option<Why> {
    let mut search = Search::new(history);
    let why = match about {
        About::Step(step) => {
            let line = search.steps.line(step)?;
            search.explain(step, 0);
            Why::new(line.sentences.clone(), Some(line))
        }
        About::Variable(node, place) => {
            let (node, world) = (node_id(node), history.world());
            if node.index() >= world.cluster().size() {
                return None;
            }
            let shown = world.variables(node).into_iter().nth(place)?;
            let is_same =
                |past: &World| past.variable(node, shown.name).as_ref() == Some(&shown.value);
            // Writes are not recorded for variables that belong to the node's environment.
            let written_in = match shown.written_in {
                0 => history.last_became_true(world.steps(), &is_same)?,
                step => step,
            };
            search.grow(vec![(written_in, tr!("set this value").to_string())], 0);
            let says = tr!(
                "{node}'s {variable} is {value}.",
                node = world.cluster().name(node),
                variable = shown.name,
                value = shown.value
            );
            Why::new(vec![Sentence::what(&says)], search.steps.line(written_in))
        }
        About::Cell(node, index) => search.of_cell(node_id(node), index)?,
        About::Headline => search.of_headline(blame)?,
    };
    Some(search.finish(why))
}

/// The disabled rules, unsafe quorums, lies and lost disks up to a step, in sentences.
pub(crate) fn broken_assumptions(history: &History, step: u64) -> Option<String> {
    Search::new(history).broken_assumptions(step)
}

/// Explains the headline of a what-if by the step that has decided it.
pub(crate) fn of_what_if(history: &History, Decided { step, answer }: &Decided) -> Why {
    let mut search = Search::new(history);
    let why = search.answered(*step, answer.clone());
    search.finish(why)
}

/// The quorums that elected the current leader and committed the last command, oldest first.
pub fn quorums(history: &History) -> Vec<Quorum> {
    let mut traced = Steps::new(history);
    let present = history.world().steps();
    let last =
        |is_it: fn(&History, u64) -> bool| (1..=present).rev().find(|step| is_it(history, *step));
    let elected = last(|history, step| history.record(step).is_some_and(|record| record.elected));
    let committed =
        last(|history, step| history.record(step).is_some_and(|record| record.committed));
    let mut steps = vec![elected.unwrap_or(0), committed.unwrap_or(0), present];
    sort_by_number(&mut steps, |step| *step);
    steps.dedup();
    let mut quorums = Vec::new();
    for step in steps {
        let Some(event) = traced.event(step) else { continue };
        quorums.extend(counted(event).map(|counted| Quorum {
            decided: counted.decided.clone(),
            step,
            nodes: counted.nodes.iter().map(NodeId::index).collect(),
        }));
    }
    let surplus = quorums.len().saturating_sub(2);
    quorums.split_off(surplus)
}

fn counted(event: &Event) -> impl Iterator<Item = &Counted> {
    event.citations.iter().filter_map(|citation| citation.counted.as_ref())
}

fn node_id(place: usize) -> NodeId {
    NodeId(u8::try_from(place).unwrap_or(u8::MAX))
}

impl Why {
    fn new(sentences: Vec<Sentence>, line: Option<TraceLine>) -> Why {
        Why { sentences, line, reasons: Vec::new(), earlier: 0 }
    }
}
