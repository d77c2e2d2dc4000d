//! The words that a variable can hold. A condition that compares the variable with any other word is a mistake.

use super::value::parse_counter;

/// The possible values of a variable, other than `none`. A variable that holds numbers or a user's data has no domain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Domain<W = &'static [&'static str]> {
    /// One of these words.
    Word(W),
    /// A list of these words.
    Words(W),
    /// The name of a node.
    Node,
    /// A list of node names.
    Nodes,
    /// A map whose keys are node names.
    ByNode,
    /// A list of client names.
    Clients,
    /// A ballot or a zxid.
    Number(Numbering),
    /// A command after its number, such as `1.P1:x`.
    Entry(Numbering),
    /// A list of such entries, with `-` for a gap.
    Entries(Numbering),
}

/// The kind of number that orders a protocol's proposals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Numbering {
    /// A term, such as `2`.
    Term,
    /// A round and the node that proposed in it, such as `2.A`.
    Ballot,
    /// An epoch and a counter, such as `2.1`.
    Zxid,
}

impl Numbering {
    /// The form of such a number, for error messages and the reference.
    pub fn form(self) -> &'static str {
        match self {
            Numbering::Term => "TERM",
            Numbering::Ballot => "ROUND.NODE",
            Numbering::Zxid => "EPOCH.COUNTER",
        }
    }

    /// True if a text has that form.
    pub fn matches(self, text: &str, is_node: impl Fn(&str) -> bool) -> bool {
        let is_count = |text: &str| text.parse::<u64>().is_ok();
        match (self, text.split_once('.')) {
            (Numbering::Term | Numbering::Ballot, None) => is_count(text),
            (Numbering::Ballot, Some((round, node))) => is_count(round) && is_node(node),
            (Numbering::Zxid, Some((epoch, counter))) => is_count(epoch) && is_count(counter),
            _ => false,
        }
    }
}

/// Reads a zxid as its epoch and its counter. It is `1.9`, or ZooKeeper's 64-bit number in hexadecimal or decimal. Tutorials
/// also write a small number such as `9`, which is a counter in epoch 1.
pub fn parse_zxid(text: &str) -> Result<(u64, u64), String> {
    if let Some((epoch, counter)) = text.split_once('.') {
        return Ok((parse_counter(epoch, "epoch")?, parse_counter(counter, "counter")?));
    }
    let number = match text.strip_prefix("0x").or(text.strip_prefix("0X")) {
        Some(digits) => u64::from_str_radix(digits, 16),
        None => {
            text.parse().map(|it: u64| if (1..1 << 32).contains(&it) { it | 1 << 32 } else { it })
        }
    };
    let number = number.map_err(|_| {
        format!("\"{text}\" is not a zxid: write epoch.counter, such as 1.9, or the same in hexadecimal, 0x100000009")
    })?;
    parse_zxid(&format!("{}.{}", number >> 32, number as u32))
}

impl Domain {
    /// The same domain with a list of words that can be extended.
    pub fn owned(self) -> Domain<Vec<&'static str>> {
        match self {
            Domain::Word(words) => Domain::Word(words.to_vec()),
            Domain::Words(words) => Domain::Words(words.to_vec()),
            Domain::Node => Domain::Node,
            Domain::Nodes => Domain::Nodes,
            Domain::ByNode => Domain::ByNode,
            Domain::Clients => Domain::Clients,
            Domain::Number(numbering) => Domain::Number(numbering),
            Domain::Entry(numbering) => Domain::Entry(numbering),
            Domain::Entries(numbering) => Domain::Entries(numbering),
        }
    }
}
