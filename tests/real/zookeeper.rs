//! Random commands of three clients go to a real ZooKeeper and to a cluster of ours: answers, names, versions, zxids and events
//! have to be the same.

use crate::shortest;
use crate::zookeeper_server::Server;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::end_of_scenario;
use quorarium_engine::protocol::value::Value;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use std::collections::BTreeMap;

/// Each has a server of its own.
const CLIENTS: [(&str, &str); 3] = [("c1", "A"), ("c2", "B"), ("c3", "C")];

/// Three servers of ours, and the number of events that each client has got.
struct Ours(Session, [usize; 3]);

impl Ours {
    fn start(set_up: &str) -> Ours {
        let text = format!("cluster zookeeper 3\n{set_up}\nrun until leader != none\nsettle");
        Ours(end_of_scenario(&text, "ours").ok().unwrap(), [0; 3])
    }

    fn variable(&self, node: &str, name: &str) -> Value {
        let facts = self.0.facts();
        facts.variable(facts.names().iter().position(|it| it == node).unwrap(), name).unwrap()
    }

    /// The line that `zookeeper_client.py` prints for a command.
    fn answer(&mut self, line: &str) -> String {
        let (client, command) = line.split_once(' ').unwrap();
        let (_, server) = CLIENTS.iter().find(|(it, _)| *it == client).unwrap();
        for statement in [&format!("request {command} as {client} to {server}"), "settle"] {
            self.0.perform(&parse_statement(statement).unwrap()).unwrap();
        }
        let mut events = Vec::new();
        for (place, (name, _)) in CLIENTS.iter().enumerate() {
            let Value::List(all) = self.variable(name, "events") else { unreachable!() };
            let new = &all[std::mem::replace(&mut self.1[place], all.len())..];
            // A client that closes no longer listens.
            if line != format!("{name} close") {
                events.extend(new.iter().map(|event| format!("{name}:{event}")));
            }
        }
        let [heard, stat] = ["heard", "stat"].map(|name| self.variable(client, name));
        format!("{heard} | {stat} | {} | {}", self.variable("C", "lastZxid"), events.join(" "))
    }
}

/// A path: mostly of a node that is there, or of a child that it might have.
fn path(known: &[String], is_new: bool, rng: &mut ChaCha8Rng) -> String {
    let node = known.choose(rng).unwrap().trim_end_matches('/');
    match rng.random_range(0..10) {
        0 => format!("{node}/a/b"),
        draw if node.is_empty() || (draw > 2) == is_new => {
            format!("{node}/{}", ["a", "b", "a-"].choose(rng).unwrap())
        }
        _ => node.to_string(),
    }
}

fn operation(verbs: &[&str], known: &[String], rng: &mut ChaCha8Rng) -> String {
    let (verb, data) = (*verbs.choose(rng).unwrap(), rng.random_range(0..100));
    let path = path(known, verb == "create", rng);
    let version =
        ["", "", " version=0", " version=0", " version=1", " version=2"].choose(rng).unwrap();
    let mode = ["", "", " ephemeral", " sequential", " ephemeral sequential"].choose(rng).unwrap();
    match verb {
        "create" => format!("create {path} {data}{mode}"),
        "set" => format!("set {path} {data}{version}"),
        "delete" | "check" => format!("{verb} {path}{version}"),
        _ => format!("{verb} {path}{}", ["", " watch", " watch"].choose(rng).unwrap()),
    }
}

/// Commands that fit the tree which those before them have made. A large tree is cut back, so that they meet.
fn commands(count: usize) -> Vec<String> {
    let (mut ours, rng) = (Ours::start(""), &mut ChaCha8Rng::seed_from_u64(19));
    let next = |_| {
        let Value::Map(tree) = ours.variable("C", "state") else { unreachable!() };
        let known: Vec<String> = tree.keys().cloned().collect();
        let verbs = [
            if known.len() > 12 { "delete" } else { "create" },
            "create",
            "set",
            "delete",
            "check",
        ];
        let command = match rng.random_range(0..100) {
            0..2 => "close".to_string(),
            2..20 => {
                let ops: Vec<_> =
                    (0..rng.random_range(1..4)).map(|_| operation(&verbs, &known, rng)).collect();
                format!("multi {}", ops.join(" ; "))
            }
            20..65 => operation(&verbs[..4], &known, rng),
            _ => operation(&["get", "exists", "children"], &known, rng),
        };
        let line = format!("{} {command}", CLIENTS.choose(rng).unwrap().0);
        ours.answer(&line);
        line
    };
    (0..count).map(next).collect()
}

/// The parts of an answer. The nodes of a session go in no particular order: ZooKeeper keeps them in a hash set.
fn parts<'a>(command: &str, answer: &'a str) -> Vec<&'a str> {
    let mut parts: Vec<&str> = answer.split(' ').collect();
    if command.ends_with("close") {
        parts.sort_unstable();
    }
    parts
}

fn difference(real: &Server, set_up: &str, commands: &[String]) -> Option<(usize, String)> {
    let (mut ours, theirs) = (Ours::start(set_up), real.answers(commands));
    commands.iter().enumerate().find_map(|(place, command)| {
        let (ours, theirs) = (ours.answer(command), &theirs[place]);
        (parts(command, &ours) != parts(command, theirs))
            .then(|| (place + 1, format!("ours: {ours}\nreal: {theirs}")))
    })
}

#[test]
fn two_thousand_commands_get_the_same_answers() {
    let (real, commands) = (Server::start(), commands(2_000));
    if let Some((run, how)) = shortest(commands.clone(), |run| difference(&real, "", run)) {
        panic!("{}\n{how}", run.join("\n"));
    }
    let (mut errors, mut events) = (BTreeMap::<String, usize>::new(), 0);
    for answer in real.answers(&commands) {
        let parts: Vec<&str> = answer.split(" | ").collect();
        events += parts[3].split_whitespace().count();
        if answer.starts_with(char::is_uppercase) {
            *errors.entry(parts[0].to_string()).or_default() += 1;
        }
    }
    println!(
        "ZooKeeper {}: {} commands and {events} events, all the same; among the answers {errors:?}",
        real.version,
        commands.len()
    );
    assert!(errors.len() == 5 && events > 100, "the commands reach too little");
    assert!(
        difference(&real, "rule off zookeeper.event-before-data", &commands[..300]).is_some(),
        "a rule that is off goes unnoticed"
    );
}

#[test]
#[ignore = "it starts three Java processes: cargo xtask test --full"]
fn a_sync_on_the_leader_does_not_wait_for_a_pending_write() {
    let mut ours = Ours::start("set sync-limit 2s");
    ours.answer("c3 create /config red");
    let lines = [
        "request sync as c2 to C",
        "settle",
        "partition A B | C",
        "request set /config blue as c3",
        "settle",
        "request sync as c2",
        "request get /config as c2",
        "settle",
        "expect leader = C and c3.heard = none",
    ];
    lines.iter().for_each(|line| ours.0.perform(&parse_statement(line).unwrap()).unwrap());
    let ours = format!("{} while the write is pending", ours.variable("c2", "heard"));
    let [leader, followers @ ..] = Server::ensemble();
    assert_eq!(leader.read_after_sync(&followers), ours);
}
