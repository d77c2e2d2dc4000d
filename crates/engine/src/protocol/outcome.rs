//! What the users of a cluster see, if that is more than its log: who holds a lock, or whether a transaction commits.
//!
//! A protocol or a service declares it, and a what-if compares it before and after the reader's action.

use super::cluster::NodeId;

/// One thing that the users see, in sentences of the reader's language.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Outcome {
    /// The client that it is about, or `None` if it concerns all of them.
    pub client: Option<NodeId>,
    /// The fact as news: "c2 holds the lock."
    pub says: String,
    /// The same fact if it was true before the action too: "c2 still holds the lock." It is empty if only the news is worth telling.
    pub still: String,
    /// Why it is so. This may be empty.
    pub reason: String,
    /// True if a client is missing something, so that Why? should explain it.
    pub is_trouble: bool,
}

impl Outcome {
    /// An outcome that has the same words whether or not it is news.
    pub fn new(says: impl Into<String>) -> Outcome {
        let says = says.into();
        let still = says.clone();
        Outcome { client: None, says, still, reason: String::new(), is_trouble: false }
    }

    pub fn or_still(self, still: impl Into<String>) -> Outcome {
        Outcome { still: still.into(), ..self }
    }

    pub fn because(self, reason: impl Into<String>) -> Outcome {
        Outcome { reason: reason.into(), ..self }
    }

    pub fn of_client(self, client: NodeId) -> Outcome {
        Outcome { client: Some(client), ..self }
    }

    pub fn as_trouble(self) -> Outcome {
        Outcome { is_trouble: true, ..self }
    }
}
