//! Commands as the strings that a learner's node passes on unread, such as `x=1 (c1 #2)` for the second call of client c1.

use quorarium_engine::protocol::cluster::ClientId;
use quorarium_engine::protocol::command::{CallId, Command, Operation};
use serde_json::Value as Json;

/// Stands in for the call of a command that a scenario put on a disk or into a message.
const GIVEN: &str = "given";

/// A command's string, or `null` for a no-op.
pub fn to_json(command: &Command) -> Json {
    match command.call() {
        _ if command.is_internal() => Json::Null,
        Some(CallId { client, sequence }) => {
            format!("{command} (c{} #{sequence})", client.0).into()
        }
        None => format!("{command} ({GIVEN})").into(),
    }
}

pub fn parse(text: &str) -> Option<Command> {
    let (operation, call) = text.strip_suffix(')')?.rsplit_once(" (")?;
    let call = match call {
        GIVEN => None,
        _ => {
            let (client, sequence) = call.strip_prefix('c')?.split_once(" #")?;
            Some(CallId {
                client: ClientId(client.parse().ok()?),
                sequence: sequence.parse().ok()?,
            })
        }
    };
    let operation = match operation {
        "?" if call.is_none() => Operation::Unstated,
        _ => operation.parse().ok()?,
    };
    Some(Command::new(operation, call))
}

/// Reads a command or a no-op. The error completes a sentence whose subject is the value's name.
pub fn from_json(json: &Json) -> Result<Command, String> {
    match json {
        Json::Null => Some(Command::noop()),
        Json::String(text) if matches!(&**text, "noop" | "no-op") => Some(Command::noop()),
        Json::String(text) => parse(text),
        _ => None,
    }
    .ok_or_else(|| {
        format!(
            "is {}, which is not a command; use the string that onRequest received, or null for a no-op.",
            super::json::shortened(&json.to_string())
        )
    })
}
