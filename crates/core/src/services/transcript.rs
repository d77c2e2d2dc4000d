//! A client's commands and their output, in order, for the console.
//!
//! The transcript is part of the client's state, so it is correct at every step of every branch, and it is lost when the
//! client crashes. It is not a variable, so it has no effect on fingerprints.

use quorarium_engine::protocol::service::Instruction;
use quorarium_engine::protocol::shared_vec::SharedVec;
use std::any::Any;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

#[derive(Clone, Default)]
pub(crate) struct Transcript(pub SharedVec<Entry>);

#[derive(Clone)]
pub(crate) enum Entry {
    Command(Rc<Instruction>),
    /// A reply or an event. It is formatted only when a console shows it.
    Output(Rc<dyn Any>),
}

/// `SharedVec` requires a hash, but transcripts are never compared.
impl Hash for Entry {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Transcript {
    pub fn command(&mut self, instruction: &Instruction) {
        self.0.push(Entry::Command(Rc::new(instruction.clone())));
    }

    pub fn output(&mut self, output: impl Any) {
        self.0.push(Entry::Output(Rc::new(output)));
    }
}
