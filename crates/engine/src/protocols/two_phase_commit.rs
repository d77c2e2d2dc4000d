//! Two-phase commit: a coordinator and its participants commit one transaction atomically, or abort it.
//!
//! The source is chapter 7 of Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in Database Systems" (1987),
//! with its timeouts, its recovery and its cooperative termination protocol. The acknowledgments and the end record come from
//! Mohan, Lindsay and Obermarck, "Transaction Management in the R* Distributed Database Management System" (1986), and so
//! does the option of presumed abort.
//!
//! | in the book | here |
//! |---|---|
//! | VOTE-REQ; YES and NO; DECISION-REQ | Prepare; Vote; DecisionRequest |
//! | DT log | `records` |
//! | start-2PC record; yes record | start record; prepare record |
//! | uncertain | prepared |
//!
//! The coordinator says which records it needs, and continues once they are durable. It does not know where they are kept, so
//! the same code runs on a single disk here, and on a Raft group in the protocol next to this one.

mod about;
pub(super) mod coordinator;
mod design_choices;
mod given;
pub(super) mod headlines;
pub(super) mod host;
pub(super) mod inspect;
pub(super) mod invariants;
pub(super) mod message;
pub(super) mod moments;
mod node;
pub(super) mod options;
pub(super) mod outcome;
pub(super) mod participant;
mod presumed_abort;
mod profile;
pub(super) mod questions;
pub(super) mod record;
pub(super) mod rounds;
pub(super) mod rules;
pub(super) mod theorems;
pub(super) mod unsynced;

pub use node::TwoPhaseCommit;
