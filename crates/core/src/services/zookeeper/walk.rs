//! A recursive listing. Like zkCli's `ls -R`, it sends one request for each znode, so its result is not a snapshot.

use super::command::{Error, Outcome, Path, Read, Request};
use std::ops::ControlFlow;

#[derive(Clone)]
pub struct Walk {
    /// The paths so far, starting with the root of the listing.
    found: Vec<Path>,
    /// The znodes whose children have not been requested. The next one is last.
    unvisited: Vec<Path>,
}

impl Walk {
    pub fn new(root: Path) -> Walk {
        Walk { found: vec![root], unvisited: Vec::new() }
    }

    /// Takes the reply to the last request, and returns the next request or the result of the listing.
    pub fn advance(&mut self, reply: Outcome) -> ControlFlow<Outcome, Request> {
        match reply {
            Outcome::Children(children) => {
                self.unvisited.extend(children.iter().rev().cloned());
                self.found.extend(children);
            }
            // A descendant was deleted after its parent was listed.
            Outcome::Error(Error::NoNode) if self.found.len() > 1 => {}
            error => return ControlFlow::Break(error),
        }
        match self.unvisited.pop() {
            Some(path) => ControlFlow::Continue(Read::Children.of(&path)),
            None => ControlFlow::Break(Outcome::Subtree(std::mem::take(&mut self.found))),
        }
    }
}
