//! Random clusters, given states and steps, on which the proofs are tried.

use crate::support::dice::Dice;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::sim::action::Action;

const NAMES: [&str; 5] = ["A", "B", "C", "D", "E"];

/// The lines that set a cluster up. Many of its given states are impossible, on purpose.
pub fn set_up(dice: &mut Dice, protocol: &str) -> String {
    let names = &NAMES[..dice.pick(&[3, 3, 3, 4, 5])];
    let members = match protocol {
        "two-phase-commit" | "two-phase-commit-raft" => "2".to_string(),
        "pbft" => "A B C D".to_string(),
        _ => names.join(" "),
    };

    let flexible = &format!("election-quorum {}\nset commit-quorum 1", names.len());
    let options: &[&str] = match protocol {
        "raft" => &[
            "batch 1",
            "no-op off",
            "pre-vote on",
            "parallel-disk on",
            "snapshot-after 2",
            "reads read-index",
            flexible,
        ],
        "paxos" => &["nack off", flexible],
        "multi-paxos" => &["stable-leader off", "parallel-disk on", flexible],
        "zab" => &["mode zookeeper", "parallel-disk on", "committed-log 1\nset disk-log off"],
        "two-phase-commit" => &["cooperative on", "presumed-abort on"],
        _ => &[],
    };

    let mut lines = vec![format!("cluster {protocol} {members}\ntimers manual\nnetwork manual")];
    let chosen = options.iter().chain(&["disk 1ms"]).filter(|_| dice.below(3) == 0);
    lines.extend(chosen.map(|it| format!("set {it}")));
    if protocol == "pbft" {
        lines.push(format!("byzantine {}", dice.pick(&NAMES[..4])));
    } else if dice.below(3) > 0 {
        lines.extend(given(dice, protocol, names));
    }
    lines.join("\n") + "\n"
}

fn given(dice: &mut Dice, protocol: &str, names: &[&str]) -> Vec<String> {
    // The leader of each term extends part of an earlier leader's log.
    let mut logs: Vec<Vec<(usize, usize)>> = vec![Vec::new()];
    for term in 1..=3 {
        let mut log = dice.pick(&logs[logs.len().saturating_sub(2)..]);
        log.truncate(log.len().saturating_sub(dice.below(2)));
        log.extend((1..=1 + dice.below(2)).map(|counter| (term, counter)));
        logs.push(log);
    }

    let names = if protocol.starts_with("two-phase") { &["C1", "P1", "P2"] } else { names };
    let line = |name: &&str| {
        let mut log = dice.pick(&logs[1..]);
        log.truncate(log.len() - dice.below(2));
        let terms: Vec<_> = log.iter().map(|(term, _)| term.to_string()).collect();
        let zxids: Vec<_> =
            log.iter().map(|(epoch, counter)| format!("{epoch}.{counter}")).collect();
        let [first, second] =
            [(); 2].map(|()| dice.pick(&["1.A:tea", "1.C:jam", "2.B:tea", "3:pie"]));

        let (main, extras): (String, &[&str]) = match protocol {
            "raft" => (
                format!("log=[{}]", terms.join(" ")),
                &[
                    "role=leader",
                    "role=leader currentTerm=2",
                    "commitIndex=1",
                    "commitIndex=2",
                    "currentTerm=3",
                    "currentTerm=4 votedFor=A",
                ],
            ),
            "zab" => (
                format!("history=[{}]", zxids.join(" ")),
                &["currentEpoch=3", "currentEpoch=4", "acceptedEpoch=2", "acceptedEpoch=4"],
            ),
            "paxos" => (format!("accepted={first}"), &["promised=2.B", "promised=4.A"]),
            "multi-paxos" => (format!("log=[{first} {second}]"), &["promised=2.B", "promised=4.A"]),
            "two-phase-commit" if *name == "C1" => (
                format!(
                    "records=[{}]",
                    dice.pick(&["start", "start commit", "start abort", "start commit end"])
                ),
                &[],
            ),
            "two-phase-commit" => (
                format!(
                    "records=[{}]",
                    dice.pick(&[
                        "",
                        "prepare",
                        "prepare",
                        "prepare commit",
                        "prepare abort",
                        "abort"
                    ])
                ),
                &["vote=no"],
            ),
            "two-phase-commit-raft" if *name == "P1" => ("vote=no".to_string(), &[]),
            "quorum-register" => (
                dice.pick(&["x=5 timestamp=1", "x=6 timestamp=2", "x=7 timestamp=3"]).to_string(),
                &[],
            ),
            _ => return None,
        };
        let extra = extras.get(dice.below(12)).unwrap_or(&"");
        (dice.below(6) > 0).then(|| format!("given {name} {main} {extra}"))
    };
    names.iter().filter_map(line).collect()
}

/// Performs a statement, unless it is impossible now.
pub fn attempt(session: &mut Session, line: &str) {
    _ = session.perform(&parse_statement(line).unwrap());
}

/// Tries one of the steps that a proof must allow for. The higher `calm` is, the rarer are faults.
pub fn step(dice: &mut Dice, session: &mut Session, down: NodeSet, calm: usize) {
    let world = session.world();
    let cluster = world.cluster();
    let nodes: Vec<_> = cluster.nodes().collect();
    let node = dice.pick(&nodes);
    let name = cluster.name(node);

    let messages: Vec<u64> = world.foremost().map(|it| it.number).collect();
    let mut progress: Vec<String> = messages.iter().map(|it| format!("deliver #{it}")).collect();
    let syncing = cluster.nodes().filter(|it| !world.host(*it).disk.is_synced());
    progress.extend(syncing.map(|it| format!("sync {}", cluster.name(it))));

    let timers = &world.host(node).timers;
    let running: Vec<_> = (0..timers.len()).filter(|it| timers[*it].is_some()).collect();
    let line = match dice.below(if progress.is_empty() { 16 } else { calm }) {
        0 => format!("crash {name}"),
        1 if dice.below(3) == 0 => format!("isolate {name}"),
        1 | 2 if down.is_empty() => "heal".to_string(),
        3..=5 if session.protocol() == "paxos" => {
            format!("propose {name} {}", dice.pick(&["tea", "jam", "pie"]))
        }
        3..=5 if !world.coordinators().is_empty() => {
            format!("propose {name} {}", dice.pick(&["commit", "commit", "abort"]))
        }
        3..=5 => format!("request {} to {name}", dice.pick(&["x=1", "x=2", "get x"])),
        6 | 7 if !messages.is_empty() => {
            let number = dice.pick(&messages);
            let lies = world.lies(number).into_iter().map(|it| it.action);
            let faults: Vec<_> =
                lies.chain([Action::Drop(number), Action::Duplicate(number)]).collect();
            session.statement_of(&dice.pick(&faults)).unwrap().to_string()
        }
        // Single deliveries rarely get through all the phases of a new leader.
        10..=12 if !progress.is_empty() => "settle".to_string(),
        10.. if !progress.is_empty() => dice.pick(&progress),
        _ if running.is_empty() => format!("restart {name}"),
        _ => format!("timeout {name} {}", world.protocol().timer(dice.pick(&running)).name),
    };
    attempt(session, &line);
}
