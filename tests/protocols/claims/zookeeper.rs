//! ZooKeeper's claims, which are decided from the committed log and the servers' trees.

use super::oracle::{Oracle, Question, Verdict};
use super::runs::faults_of;
use super::simulator::has_sent;
use super::texts::Text;
use super::zab::{cell, is_cut_off, zxids};
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::value::Value;

pub const ORACLE: Oracle = Oracle {
    protocols: &["zookeeper"],
    wording: &[("is created", "logged"), ("is deleted", "logged"), ("is notified", "notified")],
    decide,
};

/// - `logged(zxid, operation, subject)`: the transaction is committed, and does that to that subject.
/// - `told(server, node)`: like `sent`, for a server's own messages, which never wait for ZAB's disk.
/// - `notified(client)`: it has received a watch event.
/// - `holds_lock(client)`, and the same with its fencing token: no znode is ahead of its own.
fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    let is_true = match question.verb {
        "logged" => {
            let expected = format!("{} {}", question.word(1), question.word(2));
            let zxid = *zxids(question, 0).first()?;
            cell(&world.decided(), zxid).is_some_and(|it| it.label.starts_with(&expected))
        }
        "told" => {
            has_sent(question, question.node(0)?, question.node(1)?, "") || is_cut_off(question)
        }
        "notified" => {
            matches!(world.variable(question.node(0)?, "events")?, Value::List(all) if !all.is_empty())
        }
        "holds_lock" => holds_lock(question)?,
        _ => return None,
    };
    Some(is_true.into())
}

fn holds_lock(question: &Question) -> Option<bool> {
    let world = question.world;
    let client = question.word(0);

    // If the servers that applied the last commit are down, only the ghost knows the holders.
    let committed = world.decided().len() as u64;
    let mut servers = world.cluster().founders().iter();
    let Some(server) = servers.find(|it| world.last_committed(*it) == Some(committed)) else {
        let Value::List(holders) = world.global("holders")? else { return None };
        return Some(holders.contains(&Value::from_text(&client)));
    };
    let Value::Map(znodes) = world.variable(server, "znodes")? else { return None };

    // A controller's token is its epoch, and any other is the zxid that created the client's znode.
    let token = zxids(question, 1).first().map(ToString::to_string);
    let is_own = |stat: &Value| {
        let Value::Map(stat) = stat else { return false };
        let field = |name: &str| stat.get(name).map(Value::to_string);
        field("owner") == Some(client.clone()) && (token.is_none() || field("czxid") == token)
    };
    let mut own = znodes.iter().filter(|(_, stat)| is_own(stat));
    Some(own.any(|(path, _)| !znodes.iter().any(|(other, _)| blocks(other, path))))
}

/// True if a znode is ahead of another in the same queue, unless both belong to readers.
fn blocks(one: &str, other: &str) -> bool {
    let place = |path: &str| {
        let (parent, name) = path.rsplit_once('/')?;
        let number: u64 = name.get(name.len().checked_sub(10)?..)?.parse().ok()?;
        Some((parent.to_string(), number, name.contains("-read-")))
    };
    let both = place(one).zip(place(other));
    both.is_some_and(|(one, other)| one.0 == other.0 && one.1 < other.1 && !(one.2 && other.2))
}

#[test]
fn only_the_first_client_in_the_queue_holds_the_lock() {
    let scenario = "cluster zookeeper 3; run 1s; request recipe lock /l as c1; run 100ms; \
        request recipe lock /l as c2; run 100ms";
    let faults = |client| {
        let facts = [("holder", Value::from_text(client))];
        let text = Text::of("{holder} holds the lock.", claims![is holds_lock(holder)], &facts);
        faults_of(&text, scenario)
    };

    assert_eq!(faults("c1"), "");
    assert!(faults("c2").contains("is false"));
}
