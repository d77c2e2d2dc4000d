//! The message types and timers that a learner's code declares, and the protocol value for each distinct declaration.

use super::protocol::Custom;
use super::{ANY, RAFT};
use quorarium_engine::protocol::code::Fault;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::sim::network::CLIENT_KINDS;
use serde::Deserialize;
use std::cell::RefCell;

const RAFT_MESSAGES: [&str; 4] =
    ["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"];
const RAFT_TIMERS: [&str; 2] = ["election", "heartbeat"];

const NAMES_MAX: usize = 32;
const LENGTH_MAX: usize = 40;

/// A protocol value is never freed, so a thread makes only this many.
const DECLARATIONS_MAX: usize = 2_000;

/// The protocol with this name, before any code has declared its messages and timers.
pub fn undeclared(name: &str) -> Option<&'static dyn AnyProtocol> {
    static FIGURE_2: Custom = Custom {
        is_raft: true,
        has_views: false,
        is_trace: false,
        kinds: &RAFT_MESSAGES,
        timers: &RAFT_TIMERS,
    };
    static NOTHING: Custom =
        Custom { is_raft: false, has_views: false, is_trace: false, kinds: &[], timers: &[] };
    match name {
        RAFT => Some(&FIGURE_2),
        ANY => Some(&NOTHING),
        _ => None,
    }
}

#[derive(Deserialize)]
pub struct Declaration {
    messages: Vec<String>,
    timers: Vec<String>,
    #[serde(default, rename = "isTrace")]
    is_trace: bool,
}

impl Declaration {
    pub const QUESTION: &str = r#"{"input":{"kind":"declare"}}"#;

    pub fn read(answer: &str) -> Result<Declaration, Fault> {
        let read = || {
            let declared: Declaration = serde_json::from_str(answer)
                .map_err(|_| "`messages` and `timers` must be arrays of strings.".to_string())?;
            check_names("messages", &declared.messages)?;
            check_names("timers", &declared.timers)?;
            match declared.messages.iter().find(|it| CLIENT_KINDS.contains(&it.as_str())) {
                Some(name) => Err(format!(
                    "`messages` cannot have \"{name}\", because the clients' messages use that name."
                )),
                None => Ok(declared),
            }
        };
        read().map_err(|message| Fault::new(message, None))
    }

    /// True if a message is named after views, as in Viewstamped Replication and PBFT. `docs/write.md` states this convention.
    fn has_views(&self) -> bool {
        self.messages.iter().any(|name| name.contains("View"))
    }

    pub fn protocol(&self, name: &str) -> Result<&'static dyn AnyProtocol, String> {
        thread_local! {
            static MADE: RefCell<Vec<&'static Custom>> = const { RefCell::new(Vec::new()) };
        }
        let is_raft = name == RAFT;
        let (kinds, timers) = match name {
            RAFT => (
                with_first("messages", &RAFT_MESSAGES, &self.messages)?,
                with_first("timers", &RAFT_TIMERS, &self.timers)?,
            ),
            ANY => (with_first("", &[], &self.messages)?, with_first("", &[], &self.timers)?),
            _ => return Err(format!("Your own code runs as {RAFT} or {ANY}, not as {name}.")),
        };
        MADE.with_borrow_mut(|made| {
            let is_same = |it: &&&Custom| it.is_raft == is_raft && it.is_trace == self.is_trace && it.kinds == kinds && it.timers == timers;
            if let Some(known) = made.iter().find(is_same) {
                return Ok(*known as &dyn AnyProtocol);
            }
            if made.len() == DECLARATIONS_MAX {
                return Err(format!(
                    "The limit of {DECLARATIONS_MAX} different declarations has been reached. Reload the page or restart the program."
                ));
            }
            let new = Box::leak(Box::new(Custom { is_raft, has_views: self.has_views(), is_trace: self.is_trace, kinds: leaked(&kinds), timers: leaked(&timers) }));
            made.push(new);
            Ok(new as &dyn AnyProtocol)
        })
    }
}

/// The names have to be words of the scenario language, as in `deliver A->B Prepare` and `timeout A retry`.
fn check_names(list: &str, names: &[String]) -> Result<(), String> {
    if names.len() > NAMES_MAX {
        return Err(format!("`{list}` has more than the limit of {NAMES_MAX} names."));
    }
    for (position, name) in names.iter().enumerate() {
        let is_word = name.starts_with(|first: char| first.is_ascii_alphabetic())
            && name.chars().all(|it| it.is_ascii_alphanumeric() || it == '_' || it == '-');
        if !is_word || name.len() > LENGTH_MAX || name == "all" {
            return Err(format!(
                "`{list}` cannot have \"{}\": a name begins with a letter, has at most {LENGTH_MAX} letters, digits, - and _, and is not \"all\".",
                super::json::shortened(name)
            ));
        }
        if names[..position].contains(name) {
            return Err(format!("`{list}` has \"{name}\" twice."));
        }
    }
    Ok(())
}

/// The required names in their usual order, so that `timeout A` means the election timer, and then the others.
fn with_first<'a>(
    list: &str,
    required: &[&'a str],
    declared: &'a [String],
) -> Result<Vec<&'a str>, String> {
    if let Some(missing) = required.iter().find(|name| declared.iter().all(|it| it != *name)) {
        return Err(format!(
            "`{list}` lacks \"{missing}\"; a Raft node declares {}.",
            required.join(", ")
        ));
    }
    let others = declared.iter().map(String::as_str).filter(|it| !required.contains(it));
    Ok(required.iter().copied().chain(others).collect())
}

fn leaked(names: &[&str]) -> &'static [&'static str] {
    names.iter().map(|name| &*name.to_string().leak()).collect::<Vec<_>>().leak()
}
