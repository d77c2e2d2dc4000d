//! "Can this happen?": the questions about a state, and their answers in words.
//!
//! [`topics`] reads what a state has to ask about, and [`question`] makes sentences of that, as far
//! as the protocol's declared facts allow. A [`draft`] gets its question from a name or from typed
//! [`words`]. Its [`plan`] has the conditions and the bounds with which [`crate::tools::find_bug::reach`]
//! searches, and [`search`] turns the report into an answer. The [`grid`] describes a starting state,
//! and [`start`] says what is assumed about it.
//!
//! The lab and the command line share all of this. The page downloads it with the panel, so the
//! main program must not call it.

pub mod attempt;
pub mod draft;
pub mod grid;
pub mod history;
mod lead_up;
pub mod plan;
pub mod proof;
pub mod question;
pub mod related;
pub mod roll_call;
pub mod search;
pub mod start;
#[cfg(test)]
mod tests;
pub mod topics;
pub mod words;
