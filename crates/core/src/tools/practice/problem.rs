//! A practice problem as plain data, which the page and the worksheet both draw.

use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::translation::tr;
use serde::Serialize;

/// A question about one figure, with one or more multiple-choice parts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Problem {
    /// The headline: "Given these five logs, which servers could be elected leader?"
    pub question: String,
    /// What the student may assume, and how to read the figure.
    pub assumptions: String,
    /// The state that the question is about.
    pub figure: Figure,
    /// A message that the question is about, which is shown below the figure.
    pub message: Option<Message>,
    /// The question that every part asks, such as "Could it be elected?". It is empty if each part's label is a question.
    pub prompt: String,
    /// The parts, which are marked separately.
    pub parts: Vec<Subquestion>,
    /// The general lesson, which is shown with the answers.
    pub takeaway: String,
}

/// The picture of a problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "lowercase")]
pub enum Figure {
    /// Logs, one below the other.
    Logs {
        /// The logs.
        rows: Vec<LogRow>,
        /// True if the columns are headed with their indexes, starting at 1.
        indexed: bool,
    },
    /// A plain table, such as the states of the acceptors.
    Table {
        /// The column headings. The first column names the row.
        columns: Vec<String>,
        /// The rows, each with one text for every column.
        rows: Vec<Vec<String>>,
    },
    /// A partitioned network. Each side is a row.
    Network {
        /// Nodes can reach each other only within a side.
        sides: Vec<Side>,
    },
    /// The operations of some clients over time. Each operation is a row.
    History {
        /// The operations, in the order in which they started.
        operations: Vec<Operation>,
    },
}

/// One server's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LogRow {
    /// The server's name.
    pub label: String,
    /// The entries from index 1 on. `None` is a hole.
    pub cells: Vec<Option<Cell>>,
    /// A few words on the server, such as "leader" or "crashed". It may be empty.
    pub note: String,
}

/// One log entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Cell {
    /// The term or epoch, which determines the color.
    pub term: u64,
    /// The text in the cell.
    pub text: String,
    /// True if the explanations refer to this entry. It is highlighted only once the answers are shown.
    pub marked: bool,
}

/// A message with its fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Message {
    /// The message's type and its two ends: "AppendEntries from S1 to S2".
    pub title: String,
    /// The name and value of each field, in the paper's order.
    pub fields: Vec<(String, String)>,
}

/// One side of a network partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Side {
    /// The side's name: "Side 1".
    pub label: String,
    /// The nodes on this side.
    pub nodes: Vec<Node>,
}

/// A node in a network.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Node {
    /// The node's name.
    pub name: String,
    /// True if the node is down.
    pub crashed: bool,
    /// A word on the node, such as "leader". It may be empty.
    pub note: String,
}

/// One operation of a client history. Times have no unit, because only their order matters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Operation {
    /// The client's name.
    pub client: String,
    /// When the client sent its request.
    pub start: u32,
    /// When the client received the reply, or `None` if it never did.
    pub end: Option<u32>,
    /// The operation and its result: "write x = 1".
    pub label: String,
}

/// One multiple-choice question, with its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Subquestion {
    /// What the problem's prompt is asked about, such as "S1", or else a question of its own.
    pub label: String,
    /// The row of the figure that this part is about, counted from 0. A row has at most one part.
    pub row: Option<usize>,
    /// The choices, in the order in which they are shown.
    pub choices: Vec<String>,
    /// The index of the right choice.
    pub answer: usize,
    /// The answer in one line: "No: at most 2 of 5 votes".
    pub verdict: String,
    /// Why the answer is right, with this problem's own numbers.
    pub explanation: String,
    /// The rule or property that decides the answer.
    pub reason: Reason,
    /// A scenario with captions that plays the reason in the lab.
    pub show: String,
}

/// The rule or property that an explanation relies on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Reason {
    /// The name that the literature uses: "Election restriction", "Log Matching".
    pub name: &'static str,
    /// The paper and section: "Raft §5.4.1".
    pub section: &'static str,
    /// The rule or property in one or two sentences, in English.
    pub says: &'static str,
    /// The id in the protocol's table of rules, or `None` for a property.
    pub rule: Option<&'static str>,
}

impl Reason {
    /// A rule of a protocol, under the name that a student knows it by.
    pub(super) fn rule(name: &'static str, rule: &'static Rule) -> Reason {
        Reason { name, section: rule.section, says: rule.says, rule: Some(rule.id) }
    }
}

/// The choices of a yes-or-no part.
pub(super) fn yes_or_no() -> Vec<String> {
    vec![tr!("Yes").to_string(), tr!("No").to_string()]
}

/// The index of an answer among the choices of [`yes_or_no`].
pub(super) fn yes_if(is_yes: bool) -> usize {
    usize::from(!is_yes)
}
