//! The nodes of a new lab, which start and then do nothing.
//!
//! A link opens such a lab before its own scenario is known. That scenario may be a recording, which needs no interpreter, so
//! the skeleton has to run without one too.

use super::NodeCode;
use super::declaration::Declaration;
use quorarium_engine::protocol::code::{Code, Fault};
use serde_json::{Value as Json, json};
use std::rc::Rc;

pub const SOURCE: &str =
    include_str!(concat!(env!("QUORARIUM_FILES"), "/content/exercises/skeleton.js"));

/// Answers as [`SOURCE`] does on an empty disk.
pub fn without_interpreter() -> Result<NodeCode, Fault> {
    NodeCode::new(Rc::new(Skeleton))
}

struct Skeleton;

impl Code for Skeleton {
    fn step(&self, question: &str) -> Result<String, Fault> {
        const DECLARED: &str = r#"{"messages":["RequestVote","RequestVoteReply","AppendEntries","AppendEntriesReply"],"timers":["election","heartbeat"]}"#;
        const STARTED: &str = r#"{"state":{"role":"follower","currentTerm":0,"votedFor":null,"log":[],"commitIndex":0},"effects":[{"do":"setTimer","timer":"election","min":150,"max":300}]}"#;
        let read: Json = serde_json::from_str(question).unwrap_or_default();
        Ok(match &read["state"] {
            _ if question == Declaration::QUESTION => DECLARED.to_string(),
            Json::Null => STARTED.to_string(),
            state => json!({ "state": state, "effects": [] }).to_string(),
        })
    }
}
