//! What a condition suggests to a random run: commands, keys and groups of nodes.

use crate::scenario::condition::{Condition, Expr, PathSegment};
use crate::session::Session;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::linearize::access;

/// The key that the model checker writes.
const USUAL_KEY: &str = "x";

pub struct Hints {
    /// The commands or values that a condition may need.
    pub named: Vec<Operation>,
    /// The keys that are worth reading.
    pub keys: Vec<String>,
    /// The lists of nodes in the condition, such as those whose votes have arrived.
    pub groups: Vec<NodeSet>,
    /// The nodes that the condition mentions, also as part of a ballot.
    pub nodes: NodeSet,
    /// True if the condition is about what clients receive.
    pub needs_reads: bool,
    /// True if the condition is about an invariant. Two requests for the same command can violate it with entries
    /// that look alike.
    pub avoids_equal_commands: bool,
}

impl Hints {
    pub fn new(session: &Session, condition: &Condition, sends_named: bool) -> Hints {
        let world = session.world();

        let mut named = Vec::new();
        let mut groups = Vec::new();
        for atom in condition.atoms() {
            let Condition::Compare { left: Expr::Path(path), right, .. } = atom else { continue };
            let variable = path.tail.last().unwrap_or(&path.head);
            let texts = constants(right);

            groups.extend(
                texts.iter().map(|it| world.cluster().node(it)).collect::<Option<NodeSet>>(),
            );
            for text in
                texts.into_iter().chain(variable.index.as_deref().filter(|it| it.contains(':')))
            {
                named.extend(command(variable, text, session).filter(|_| sends_named));
            }
        }

        let earlier = world.clients().iter().map(|(_, client)| &client.operation);
        let keys = named.iter().chain(earlier).filter_map(access).map(|(key, _)| key);
        let keys = keys.chain([USUAL_KEY]).map(String::from).collect();

        let text = condition.to_string();
        let words = text.split(|it: char| !it.is_alphanumeric());
        let nodes = words.filter_map(|it| world.cluster().node(it)).collect();

        let needs_reads = session.reads_history(condition);
        let has_invariant =
            condition.terms().into_iter().flatten().any(|it| matches!(it, Expr::Holds(_)));
        Hints {
            named,
            keys,
            groups,
            nodes,
            needs_reads,
            avoids_equal_commands: has_invariant && !needs_reads,
        }
    }
}

fn constants(term: &Expr) -> Vec<&str> {
    match term {
        Expr::Literal(literal) => vec![&literal.text],
        Expr::List(items) => items.iter().map(|it| &*it.text).collect(),
        Expr::Path(path) => path.bare_name().into_iter().collect(),
        Expr::Count(_) | Expr::Holds(_) => Vec::new(),
    }
}

/// The command that could give a variable the value in a text, which may be an entry such as `2:x=1`.
fn command(variable: &PathSegment, text: &str, session: &Session) -> Option<Operation> {
    let stated = text.rsplit(':').next()?;
    let holds_data = text.contains(':') || session.facts().domain(&variable.name).is_none();
    let value = Some(stated).filter(|it| holds_data && is_data(it, session));

    match (session.world().protocol().profile().workload, stated.parse()) {
        (Workload::Transaction(_), _) => None,
        (Workload::Proposals(_), _) => Some(Operation::Word(value?.into())),
        (Workload::Requests, Ok(command @ (Operation::Put { .. } | Operation::Get { .. }))) => {
            Some(command)
        }
        (Workload::Requests, _) => {
            let index = variable.index.as_deref();
            let key = index.filter(|it| is_data(it, session) && it.parse::<u64>().is_err());
            let write = format!("{}={}", key.unwrap_or(USUAL_KEY), value.or(key.and(Some("1")))?);
            write.parse().ok()
        }
    }
}

/// True if a word could be a client's key or value, because it means nothing else in this cluster.
fn is_data(word: &str, session: &Session) -> bool {
    let facts = session.facts();
    let is_name = facts.names().iter().chain(&facts.variable_names()).any(|it| it == word);

    !is_name
        && word.chars().all(|it| it.is_alphanumeric() || "-_".contains(it))
        && matches!(word.parse(), Ok(Operation::Word(_)))
        && matches!(Value::from_text(word), Value::Word(_) | Value::Number(_))
}
