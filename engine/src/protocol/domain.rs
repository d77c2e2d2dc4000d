//! The words that a variable can hold. A condition that compares the variable with any other word is a mistake.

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
        }
    }
}
