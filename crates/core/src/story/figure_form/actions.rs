//! Turns an author's action into a stop. Its lines and its caption say what the author meant, and not which node or which
//! step that was, so they stay true with another seed or more nodes.

use super::played;
use super::stops::{Stop, line};
use crate::scenario::parse::parse_statement;
use crate::scenario::phrase::NodeVerb;
use crate::scenario::statement::{RECIPE, Statement};
use crate::scenario::word::Word;
use crate::session::Session;
use crate::session::resolving::moves::Move;
use crate::session::resolving::resolve;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::{Reply, in_sentence};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::with_period;

const SETTLE: &str = "settle";
const UNTIL_LEADER: &str = "run until leader != none";
const UNTIL_NEXT_LEADER: &str = "run until nextLeader != none";

/// A wait is rounded up to this, after half as much again has been added for a slower seed.
const SECOND: Micros = Micros::from_millis(1_000);

/// The stop at which the cluster of this setup has a leader, if its protocol has one.
pub(super) fn first_stop(setup: &str) -> Result<Stop, String> {
    let session = played(setup)?;
    let world = session.world();
    if !world.protocol().profile().leadership.has_leader || world.leader().is_some() {
        return Ok(Stop { caption: tr!("All nodes are running.").into(), ..Stop::default() });
    }

    // If the first node can be made to win, later lines can name it whatever the seed is.
    let timeout = format!("timeout {}", world.cluster().name(NodeId(0)));
    let wins = played(&format!("{setup}{timeout}\n{SETTLE}\n"))
        .is_ok_and(|session| session.world().leader() == Some(NodeId(0)));
    let run = [if wins { &timeout } else { UNTIL_LEADER }, SETTLE].map(parse_statement);
    let run = run.into_iter().flatten().map(line).collect();
    Ok(Stop { run, caption: tr!("The cluster has elected a leader.").into(), ..Stop::default() })
}

/// Performs an action, waits for its outcome, and returns the stop that does the same.
pub(super) fn stop_for(action: &str, session: &mut Session) -> Result<Stop, String> {
    let before = session.world().clone();
    let mut stop = Stop::default();
    let mut perform = |session: &mut Session, statement: Statement| {
        let performed = session.perform(&statement).map_err(|error| error.message);
        stop.run.push(line(statement));
        performed
    };
    let read = |text: &str| parse_statement(text).map_err(|error| error.message);

    let statement = read(action)?;
    let action = Move::of(&statement, &before);
    perform(session, meant(statement, action.as_ref(), &before))?;
    if matches!(action, Some(Move::Request { .. } | Move::Propose { .. })) {
        perform(session, Statement::Settle)?;
    }
    if let Some(wait) = wait(action.as_ref(), session) {
        perform(session, read(&wait)?)?;
        perform(session, Statement::Settle)?;
    }

    let _names = session.use_display_names();
    let caption = action.map(|action| caption(&action, &before, session.world()));
    Ok(Stop { caption: caption.unwrap_or_default(), ..stop })
}

/// The statement with `leader` in place of that node's name, and without what goes without saying.
fn meant(mut statement: Statement, action: Option<&Move>, world: &World) -> Statement {
    let cluster = world.cluster();
    let name = |node: NodeId| Word::new(cluster.name(node));

    // A line that lists every link or both sides would leave out the nodes of a larger cluster.
    if let Some(cut @ Move::Cut(links)) = action
        && let Some([few, _]) = cut.two_sides()
        && world.links().cuts().next().is_none()
    {
        let side = vec![few.iter().map(name).collect::<Vec<_>>()];
        if resolve::between(cluster, &side).is_ok_and(|between| between.len() == links.len()) {
            statement = match only(few) {
                Some(node) => Statement::Node(NodeVerb::Isolate, name(node)),
                None => Statement::Partition(side),
            };
        }
    }

    if let (
        Statement::Request { client, to, .. },
        Some(Move::Request { client: sender, to: receiver, command }),
    ) = (&mut statement, action)
    {
        client.take_if(|_| *sender == resolve::USUAL_CLIENT && !command.starts_with(RECIPE));
        to.take_if(|_| world.usual_server(*sender) == Some(*receiver));
    }

    // A proposer is what it is in every run.
    if !matches!(statement, Statement::Propose { .. }) {
        let is_leader = |word: &&mut Word| {
            world.leader().is_some_and(|leader| cluster.name(leader) == word.text)
        };
        statement
            .nodes_mut()
            .into_iter()
            .filter(is_leader)
            .for_each(|word| *word = Word::new("leader"));
    }
    statement
}

fn only(nodes: NodeSet) -> Option<NodeId> {
    nodes.iter().next().filter(|_| nodes.len() == 1)
}

/// The line that waits for the outcome of an action, unless that is there already.
fn wait(action: Option<&Move>, session: &Session) -> Option<String> {
    let world = session.world();
    let is_answered = match action {
        // A service's client goes on by itself after its reply, as one that uses a lock does.
        Some(Move::Request { client, command, .. }) => {
            let has_reply =
                world.clients().get(*client).is_some_and(|client| client.heard.is_some());
            has_reply && *client != ClientId::KUBECTL && !command.starts_with(RECIPE)
        }
        Some(Move::Propose { .. }) => world.in_flight().is_empty(),
        _ => false,
    };
    if is_answered {
        return None;
    }

    // An election after a repair is an accident of the timers, which another seed may not have.
    let (time, elects) = session.time_to_settle();
    let is_repair = matches!(action, Some(Move::Heal(_) | Move::Restart(_)));
    Some(match world.leader() {
        None if elects => UNTIL_LEADER.to_string(),
        Some(_) if elects && !is_repair => UNTIL_NEXT_LEADER.to_string(),
        _ if time == Micros::ZERO && world.in_flight().is_empty() => return None,
        _ => format!("run {}s", (time.0 + time.0 / 2).div_ceil(SECOND.0).max(1)),
    })
}

fn caption(action: &Move, before: &World, after: &World) -> String {
    let is_leader = |node: NodeId| before.leader() == Some(node);
    let cause = match action {
        Move::Request { client, command, .. } if !command.starts_with(RECIPE) => {
            let sent = after.clients().get(*client);
            let command = sent.map_or(command.clone(), |sent| in_sentence(&sent.operation.brief()));
            match sent.and_then(|sent| sent.heard.as_ref()) {
                Some(Reply::Done) => tr!("A client sends {command}, which succeeds.", command),
                Some(_) => tr!("A client sends {command}, and gets a reply.", command),
                None => tr!("A client sends {command}, and gets no reply.", command),
            }
        }
        Move::Propose { value, .. } => tr!("A node proposes {value}.", value),
        Move::Crash(node) if is_leader(*node) => tr!("The leader crashes.").into(),
        Move::Crash(_) => tr!("A node crashes.").into(),
        Move::Restart(_) => tr!("A node restarts.").into(),
        Move::Cut(_) => match action.isolated() {
            Some(node) if is_leader(node) => tr!("The leader is cut off.").into(),
            Some(_) => tr!("A node is cut off.").into(),
            None => tr!("The network is partitioned.").into(),
        },
        Move::Heal(_) => tr!("The network heals.").into(),
        other => with_period(&other.label(before)),
    };

    match after.leader() {
        leader if leader == before.leader() => cause,
        Some(_) => format!("{cause} {}", tr!("A new leader is elected.")),
        None => format!("{cause} {}", tr!("There is no leader.")),
    }
}
