//! Reads the variables of Raft's Figure 2 from a learner's state, in the form in which our invariants check them.

use super::command;
use super::json::{Object, shortened};
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::membership::Configuration;
use quorarium_engine::protocol::value::COUNTER_MAX;
use quorarium_engine::protocol::{Given, Stable};
use quorarium_engine::protocols::raft::invariants::ServerView;
use quorarium_engine::protocols::raft::log::{Entry, Log};
use quorarium_engine::protocols::raft::node::Persistent;
use serde_json::{Value as Json, json};

pub const PERSISTENT: [&str; 3] = ["currentTerm", "votedFor", "log"];
const VOLATILE: [&str; 2] = ["role", "commitIndex"];
const ROLES: [&str; 3] = ["follower", "candidate", "leader"];

/// A log of this many repeated entries still fits into a node's state.
const REPEATED_MAX: usize = 1_000;

/// The variables of a running server.
#[derive(Clone, Debug)]
pub struct Server {
    pub stable: Persistent,
    pub commit_index: u64,
    config: Configuration,
    leads: bool,
    /// By node, if the server is a leader whose state has a `matchIndex` by node name.
    match_index: Option<Vec<u64>>,
}

impl Server {
    /// `before` is the previous state with its variables, from which an unchanged log is taken over.
    pub fn read(
        state: &Object,
        before: Option<(&Object, &Server)>,
        me: NodeId,
        cluster: &Cluster,
    ) -> Result<Server, String> {
        let mut names = VOLATILE.iter().chain(&PERSISTENT);
        if let Some(name) = names.find(|name| state.get(name).is_none()) {
            return Err(format!(
                "state.{name} is missing; a Raft node needs role, currentTerm, votedFor, log and commitIndex."
            ));
        }
        let role = state.string("role").filter(|role| ROLES.contains(&role.as_str()));
        let role = role.ok_or_else(|| {
            wrong(state, "state", "role", r#""follower", "candidate" or "leader""#)
        })?;
        let leads = role == "leader";
        Ok(Server {
            stable: persistent(
                state,
                "state",
                before.map(|(text, it)| (text, &it.stable)),
                cluster,
            )?,
            commit_index: counter(state, "state", "commitIndex")?,
            config: before.map_or_else(|| Configuration::first(cluster), |it| it.1.config.clone()),
            leads,
            match_index: leads.then(|| match_index(state, me, cluster)).flatten(),
        })
    }

    pub fn view(&self) -> ServerView<'_> {
        ServerView {
            stable: &self.stable,
            config: &self.config,
            commit_index: self.commit_index,
            leads: self.leads,
            match_index: self.match_index.as_deref(),
            // A correct leader may let nextIndex fall to matchIndex, which only costs it a message.
            next_index: None,
        }
    }
}

/// Reads the persistent variables. One that is missing has the value that it has on an empty disk.
pub fn persistent(
    object: &Object,
    what: &str,
    before: Option<(&Object, &Persistent)>,
    cluster: &Cluster,
) -> Result<Persistent, String> {
    let voted_for = match object.get("votedFor") {
        None | Some("null") => None,
        Some(_) => Some(
            (object.string("votedFor").and_then(|name| cluster.node(&name)))
                .ok_or_else(|| wrong(object, what, "votedFor", "a node's name or null"))?,
        ),
    };
    let earlier = before.and_then(|(text, stable)| Some((text.get("log")?, &stable.log)));
    // Go writes an empty slice as null.
    let text = object.get("log").filter(|it| *it != "null").unwrap_or("[]");
    let log = log(text, earlier).map_err(|why| format!("{what}.{why}"))?;
    let current_term = counter(object, what, "currentTerm")?;
    Ok(Persistent { current_term, voted_for, log, ..Persistent::default() })
}

fn counter(object: &Object, what: &str, name: &str) -> Result<u64, String> {
    let Some(text) = object.get(name) else { return Ok(0) };
    (text.parse().ok().filter(|number| *number <= 2 * COUNTER_MAX))
        .ok_or_else(|| wrong(object, what, name, "a whole number from 0 to 2,000,000,000"))
}

fn wrong(object: &Object, what: &str, name: &str, wanted: &str) -> String {
    let found = shortened(object.get(name).unwrap_or_default());
    format!("{what}.{name} must be {wanted}, but it is {found}.")
}

/// Most steps leave the log alone or append to it, so only the entries after the earlier log are parsed.
fn log(text: &str, earlier: Option<(&str, &Log)>) -> Result<Log, String> {
    let appended = |(old, log): (&str, &Log)| {
        let rest = text.strip_prefix(old.strip_suffix(']')?)?;
        Some((
            log.clone(),
            format!("[{}", rest.strip_prefix(',').or((rest == "]").then_some(rest))?),
        ))
    };
    let (mut log, rest) = earlier.and_then(appended).unwrap_or((Log::default(), text.to_string()));
    let Ok(Json::Array(items)) = serde_json::from_str(&rest) else {
        return Err(format!("log must be an array, but it is {}.", shortened(text)));
    };
    for item in &items {
        log.push(entry(item).map_err(|why| format!("log[{}]{why}", log.last_index()))?);
    }
    Ok(log)
}

/// Reads a log entry. The error completes a sentence that begins with the entry's path.
pub fn entry(json: &Json) -> Result<Entry, String> {
    let Some((term, command)) = json["term"].as_u64().zip(json.get("command")) else {
        let found = shortened(&json.to_string());
        return Err(format!(
            " must be {{term, command}}, but it is {found}. The first entry, log[0], has index 1, and a no-op has the command null."
        ));
    };
    if term == 0 {
        return Err(
            " has term 0, but terms start at 1. The log starts empty, and log[0] has index 1."
                .into(),
        );
    }
    Ok(Entry {
        term,
        command: command::from_json(command).map_err(|why| format!(".command {why}"))?,
    })
}

/// The leader's own matchIndex is left at 0, because it may count itself before its write is complete.
fn match_index(state: &Object, me: NodeId, cluster: &Cluster) -> Option<Vec<u64>> {
    let by_name = Object::read(state.get("matchIndex")?, "").ok()?;
    let of = |node| by_name.number(cluster.name(node)).filter(|_| node != me).unwrap_or(0);
    Some(cluster.nodes().map(of).collect())
}

/// Sets a disk's log from the words of a scenario, whose first entry has the index `first`. `2*100` stands for 100 entries of
/// term 2, each of which writes its own index to the key n.
pub fn set_log(
    disk: &mut Persistent,
    words: &[&str],
    first: u64,
    cluster: &Cluster,
) -> Result<(), String> {
    let mut entries: Vec<String> = Vec::new();
    for word in words {
        let Some((term, count)) = word.split_once('*').filter(|(term, _)| !term.contains(':'))
        else {
            entries.push((*word).to_string());
            continue;
        };
        let room = REPEATED_MAX.saturating_sub(entries.len());
        let Some(count) = count.parse().ok().filter(|count| (1..=room).contains(count)) else {
            return Err(format!(
                "\"{word}\" needs a number of entries after the *, as in 2*100, and can make a log at most {REPEATED_MAX} entries long"
            ));
        };
        let next = first.saturating_add(entries.len() as u64);
        entries.extend((0..count).map(|it| format!("{term}:n={}", next.saturating_add(it as u64))));
    }
    let entries: Vec<&str> = entries.iter().map(String::as_str).collect();
    disk.set_variable(cluster, "log", Given::List(&entries))
}

pub fn entries_to_json<'a>(entries: impl IntoIterator<Item = &'a Entry>) -> Json {
    let entry = |it: &Entry| json!({ "term": it.term, "command": command::to_json(&it.command) });
    entries.into_iter().map(entry).collect()
}

/// The value that a node would have saved to get this disk.
pub fn persistent_to_json(disk: &Persistent, cluster: &Cluster) -> Json {
    let (vote, log) = (disk.voted_for.map(|node| cluster.name(node)), entries_to_json(&disk.log));
    json!({ "currentTerm": disk.current_term, "votedFor": vote, "log": log })
}
