//! The targets in a picture: what a person can point at, by the key of its shape.

use std::fmt;
use std::str::FromStr;

/// A target in a history. It prints as the key of its shape, so that a click on the shape names the target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A node, by its place in the cluster: `node-2`; its row of the logs, `log-2`, is the same target.
    Node(usize),
    /// A message, by its number: `message-41`.
    Message(u64),
    /// The link of two nodes, by their places, the lower one first: `link-0-3`.
    Link(usize, usize),
    /// An entry of a log, by the node's place and the index: `cell-2-5`.
    Cell(usize, u64),
    /// A variable, by the places of its node and of itself among those of the node: `variable-2-7`.
    Variable(usize, usize),
    /// A client, by its place: `client-0`.
    Client(usize),
    /// A step of the current branch: `step-50`.
    Step(u64),
    /// A branch of the history, by its place among them: `branch-1`.
    Branch(usize),
}

impl Target {
    /// The number of the message, if the target is one.
    pub fn message(self) -> Option<u64> {
        if let Target::Message(number) = self { Some(number) } else { None }
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Target::Node(place) => write!(f, "node-{place}"),
            Target::Message(number) => write!(f, "message-{number}"),
            Target::Link(from, to) => write!(f, "link-{from}-{to}"),
            Target::Cell(place, index) => write!(f, "cell-{place}-{index}"),
            Target::Variable(node, place) => write!(f, "variable-{node}-{place}"),
            Target::Client(place) => write!(f, "client-{place}"),
            Target::Step(step) => write!(f, "step-{step}"),
            Target::Branch(place) => write!(f, "branch-{place}"),
        }
    }
}

impl FromStr for Target {
    /// The error for a text that is the key of no target.
    type Err = ();

    fn from_str(key: &str) -> Result<Target, ()> {
        let mut parts = key.split('-');
        let kind = parts.next().unwrap_or_default();
        let numbers: Vec<u64> = parts.map(str::parse).collect::<Result<_, _>>().map_err(|_| ())?;
        let place = |number: u64| usize::try_from(number).map_err(|_| ());
        Ok(match (kind, &numbers[..]) {
            ("node" | "log" | "store", [node]) => Target::Node(place(*node)?),
            ("message", [number]) => Target::Message(*number),
            ("link" | "cut", [from, to]) => Target::Link(place(*from)?, place(*to)?),
            ("cell", [node, index]) => Target::Cell(place(*node)?, *index),
            ("variable", [node, variable]) => Target::Variable(place(*node)?, place(*variable)?),
            ("client", [client]) => Target::Client(place(*client)?),
            ("step", [step]) => Target::Step(*step),
            ("branch", [branch]) => Target::Branch(place(*branch)?),
            _ => return Err(()),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn things_are_found_by_what_they_print() {
        let things = [
            Target::Node(2),
            Target::Message(41),
            Target::Link(0, 3),
            Target::Cell(2, 5),
            Target::Variable(2, 7),
            Target::Client(0),
            Target::Step(50),
            Target::Branch(1),
        ];
        for thing in things {
            assert_eq!(thing.to_string().parse(), Ok(thing));
        }
        assert_eq!("log-2".parse(), Ok(Target::Node(2)));
        for key in ["", "node", "node-x", "node-1-2", "head", "index-4", "link-0"] {
            assert_eq!(key.parse::<Target>(), Err(()), "{key}");
        }
    }
}
