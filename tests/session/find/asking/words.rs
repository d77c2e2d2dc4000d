//! The run of a Yes shows what the words of its question ask.
//!
//! The checks here are written from those words. They read the nodes step by step, and use neither
//! the question's condition nor the invariants behind it.

use super::ask;
use crate::support::scenarios::{open, open_inline};
use crate::support::sweep;
use quorarium_core::catalog::{self, own_rules};
use quorarium_core::session::Session;
use quorarium_core::tools::can_this_happen::draft::Draft;
use quorarium_core::tools::can_this_happen::question::{Question, QuestionSubject};
use quorarium_core::tools::can_this_happen::search::{Search, Verdict};
use quorarium_core::tools::can_this_happen::topics::Topics;
use quorarium_core::tools::find_bug::inquiry::Inquiry;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::linearize::Verdict as History;
use quorarium_engine::sim::swarm::BUDGET;
use quorarium_engine::sim::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// The random runs that each question gets. Most of those without a Yes by then have none.
const RUNS_MAX: usize = 1_500;

/// The worlds of a Yes, from the step of the question to the end.
struct Run {
    session: Session,
    worlds: Vec<World>,
    has_slots: bool,
}

impl Run {
    fn of(start: &Session, search: &Search) -> Run {
        let lines = search.run(0).unwrap().lines.join("\n");
        let mut session = open(&format!("{}{lines}\n", start.to_scenario()));
        let steps = start.position()..=session.position();
        let worlds = steps.map(|step| session.at_step(step, |it| it.world().clone())).collect();
        Run { session, worlds, has_slots: Topics::of(start.world()).protocol.has_slots() }
    }

    fn end(&self) -> &World {
        self.worlds.last().unwrap()
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        Vec::from_iter(self.end().cluster().nodes()).into_iter()
    }

    /// Every node in every world.
    fn states(&self) -> impl Iterator<Item = (&World, NodeId)> + Clone {
        self.worlds.iter().flat_map(|world| self.nodes().map(move |node| (world, node)))
    }

    fn at_end(&self, variable: &str) -> Vec<String> {
        self.nodes().map(|node| text(self.end(), node, variable)).collect()
    }

    /// The entries that a node has known to be committed at some step.
    fn committed(&self) -> Vec<(NodeId, LogCell)> {
        let own = |(world, node)| log(world, node).into_iter().map(move |cell| (node, cell));
        self.states().flat_map(own).filter(|(_, cell)| cell.committed).collect()
    }

    fn is_same(&self, one: &LogCell, other: &LogCell) -> bool {
        (one.index, &one.label) == (other.index, &other.label)
            && (self.has_slots || one.number == other.number)
    }

    /// For each slot, the values that a majority has accepted under one number.
    fn chosen(&self) -> BTreeMap<u64, BTreeSet<String>> {
        let mut accepted: BTreeMap<_, BTreeSet<NodeId>> = BTreeMap::new();
        for (world, node) in self.states() {
            let mut proposals: Vec<_> =
                log(world, node).into_iter().map(|it| (it.index, it.number, it.label)).collect();
            if let Some((number, value)) = text(world, node, "accepted").split_once(':') {
                proposals = vec![(0, number.to_string(), value.to_string())];
            } else if !self.has_slots {
                continue;
            }
            proposals.into_iter().for_each(|it| _ = accepted.entry(it).or_default().insert(node));
        }

        let mut chosen: BTreeMap<u64, BTreeSet<String>> = BTreeMap::new();
        for ((slot, _, value), nodes) in accepted {
            if nodes.len() > self.end().cluster().acceptors() / 2 {
                chosen.entry(slot).or_default().insert(value);
            }
        }
        chosen
    }

    /// True if a leader lacks an entry from an earlier term or epoch.
    fn has_leader_without(&self, entry: &LogCell) -> bool {
        self.states().any(|(world, node)| {
            world.status(node).is_some_and(|it| it.leads && it.epoch >= entry.epoch)
                && !log(world, node).iter().any(|it| self.is_same(it, entry))
        })
    }

    /// The entries that a node had in one step, and no longer had in the next.
    fn removed(&self) -> Vec<LogCell> {
        let mut all = Vec::new();
        for (pair, node) in
            self.worlds.windows(2).flat_map(|it| self.nodes().map(move |node| (it, node)))
        {
            let after = log(&pair[1], node);
            let is_gone = |old: &LogCell| !after.iter().any(|it| self.is_same(it, old));
            all.extend(log(&pair[0], node).into_iter().filter(is_gone));
        }
        all
    }

    fn has_step(&self, says: &str) -> bool {
        let lines = self.session.tell(self.worlds[0].steps() + 1, self.session.position());
        lines.iter().any(|it| it.text().contains(says))
    }
}

fn text(world: &World, node: NodeId, variable: &str) -> String {
    world
        .variable(node, variable)
        .filter(|it| *it != Value::None)
        .map(|it| it.to_string())
        .unwrap_or_default()
}

fn log(world: &World, node: NodeId) -> Vec<LogCell> {
    world.node_view(node).or_else(|| world.disk_view(node)).map(|it| it.log).unwrap_or_default()
}

fn leads(world: &World, node: NodeId) -> bool {
    world.status(node).is_some_and(|it| ["leader", "leading", "primary"].contains(&it.role))
}

/// True if the run shows what the question with this name asks.
fn shows(id: &str, run: &Run) -> bool {
    let (end, words) = (run.end(), Vec::from_iter(id.split(':')));
    let node = |name| end.cluster().node(name).unwrap();
    let has = |variable, value: &str| run.at_end(variable).iter().any(|it| it == value);
    let ever =
        |variable, value: &str| run.states().any(|(at, node)| text(at, node, variable) == value);
    let entry = |index: &str, which: &str| {
        let mut cells = run.nodes().flat_map(|node| log(&run.worlds[0], node));
        cells
            .find(|it| it.index.to_string() == index && [&*it.number, &it.label].contains(&which))
            .unwrap()
    };

    match words[..] {
        // The search is cut short here, so its run may not have been shrunk to end at the election.
        ["next-leader", name] => run.worlds[1..].iter().any(|it| leads(it, node(name))),
        ["ever-leader" | "become-primary", name] => leads(end, node(name)),
        ["next-leader-any"] => run.nodes().any(|it| leads(end, it)),
        ["vote-for", candidate, voter] => text(end, node(voter), "votedFor") == candidate,
        ["step-down", name] => {
            !leads(end, node(name)) && run.worlds.iter().all(|it| it.status(node(name)).is_some())
        }
        ["leaders-at-once" | "primaries-at-once"] => {
            run.nodes().filter(|it| leads(end, *it)).count() > 1
        }
        ["leaders-in-one-term"] => {
            let led = run
                .states()
                .filter(|(at, it)| leads(at, *it) && text(at, *it, "phase") != "discovery");
            let led: BTreeSet<_> =
                led.map(|(at, it)| (at.status(it).unwrap().epoch.number, it)).collect();
            led.iter().any(|one| led.iter().any(|other| one.0 == other.0 && one.1 != other.1))
        }
        ["split-vote"] => {
            let ballots: Vec<_> =
                run.at_end("currentTerm").into_iter().zip(run.at_end("role")).collect();
            let rivals = |own: &(String, String)| ballots.iter().filter(|it| *it == own).count();
            // The nodes that are not candidates could give one of them at most this many votes.
            ballots.iter().any(|it| {
                it.1 == "candidate" && 1 + ballots.len() - rivals(it) <= ballots.len() / 2
            })
        }
        ["apply-different"] => {
            let applied = run.committed();
            applied.iter().any(|(one, a)| {
                applied
                    .iter()
                    .any(|(other, b)| one != other && a.index == b.index && !run.is_same(a, b))
            })
        }
        ["be-chosen-two"] => run.chosen().values().any(|it| it.len() > 1),
        ["be-lost-committed"] if run.has_slots => run.chosen().values().any(|it| it.len() > 1),
        ["be-lost-committed"] => run.committed().iter().any(|(_, it)| run.has_leader_without(it)),
        ["be-lost", index, which] => run.has_leader_without(&entry(index, which)),
        ["be-overwritten", index, which] => {
            run.removed().iter().any(|it| run.is_same(it, &entry(index, which)))
        }
        // Without its rule, a follower deletes an entry and stores the same one again in a single step.
        ["be-overwritten-uncommitted"] if run.has_step("even without a conflict") => {
            run.committed().is_empty()
        }
        ["be-overwritten-uncommitted"] => {
            let committed = run.committed();
            run.removed()
                .iter()
                .any(|it| !committed.iter().any(|(_, known)| run.is_same(it, known)))
        }
        ["be-committed", index, which] => {
            run.committed().iter().any(|(_, it)| run.is_same(it, &entry(index, which)))
        }
        ["be-committed-new"] => {
            let old: Vec<_> = run.nodes().flat_map(|it| log(&run.worlds[0], it)).collect();
            run.committed().iter().any(|(_, it)| !old.iter().any(|old| run.is_same(it, old)))
        }
        ["be-chosen", value] => run.chosen().values().any(|it| it.contains(value)),
        ["adopt-value"] => {
            let mut pairs = run.at_end("own").into_iter().zip(run.at_end("value"));
            pairs.any(|(own, value)| !own.is_empty() && own != value && ever("own", &value))
        }
        ["accept-two"] => run.nodes().any(|node| {
            let values = run
                .worlds
                .iter()
                .filter_map(|at| Some(text(at, node, "accepted").split_once(':')?.1.to_string()));
            values.collect::<BTreeSet<_>>().len() > 1
        }),
        ["stale-read"] => {
            let has_read = run
                .session
                .calls()
                .iter()
                .any(|it| it.operation.is_read() && it.answered.is_some());
            has_read && matches!(run.session.linearizable(BUDGET), History::Broken { .. })
        }
        ["be-violated"] => !end.breaches().is_empty() || shows("stale-read", run),
        ["replicas-differ"] => {
            let stored = run.at_end("stored").into_iter().zip(run.at_end("register"));
            stored.collect::<BTreeSet<_>>().len() > 1
        }
        // The register without consensus shows its timestamps only in its sentences.
        ["go-back"] if run.has_step("previous timestamp") => {
            let last = run.session.tell(end.steps(), end.steps()).remove(0).text();
            let (new, old) = last.split_once("previous timestamp").unwrap_or_default();
            is_older(&Some(new.replace(". ", " ")), &Some(old.trim_end_matches('.').to_string()))
        }
        ["go-back"] => run.nodes().any(|node| {
            // Only a write of an older value brings back a state of the past, or one that a peer has left behind.
            let stamp = |at: &World| text(at, node, "timestamp") + &text(at, node, "register");
            let stamps =
                Vec::from_iter(run.worlds.iter().map(|at| at.status(node).map(|_| stamp(at))));
            stamps.array_windows().any(|[one, next]| next.is_some() && is_older(next, one))
        }),
        ["write-back"] => run.states().any(|(at, node)| {
            let is_reading = at
                .clients()
                .iter()
                .any(|(_, it)| it.operation.is_read() && it.heard.is_none() && it.target == node);
            is_reading && text(at, node, "phase") == "store"
        }),
        ["ignore-write"] => run.has_step("ignores"),
        ["be-blocked"] => {
            let mut pairs = run.at_end("status").into_iter().zip(run.at_end("blocked"));
            pairs.any(|(status, is_blocked)| status == "prepared" && is_blocked == "true")
        }
        ["transaction-commits"] => has("status", "committed"),
        ["abort-alone"] => has("status", "aborted") && !run.has_step("receives Abort"),
        ["abort-after-yes"] => has("status", "aborted") && ever("status", "prepared"),
        ["commit-and-abort"] => ever("decision", "commit") && ever("decision", "abort"),
        ["commit-without-vote"] => {
            let has_voted =
                |node| run.worlds.iter().any(|at| text(at, node, "status") == "prepared");
            let mut participants =
                run.nodes().filter(|it| text(&run.worlds[0], *it, "role") == "participant");
            ever("decision", "commit") && !participants.all(has_voted)
        }
        ["execute-request"] => {
            run.at_end("executed").iter().any(|it| it.parse().is_ok_and(|count: u64| count > 0))
        }
        ["prepare-different" | "execute-different"] => {
            let cells: Vec<_> = run.states().flat_map(|(at, node)| log(at, node)).collect();
            cells.iter().any(|a| cells.iter().any(|b| (a.index == b.index) != (a.label == b.label)))
        }
        _ => panic!("no check is written for {id}"),
    }
}

/// Compares two texts by the first timestamp in each, such as `2.A`.
fn is_older(one: &Option<String>, other: &Option<String>) -> bool {
    let stamp = |text: &Option<String>| {
        let mut words = text.as_deref()?.split(|it: char| !it.is_alphanumeric() && it != '.');
        words.find_map(|word| {
            let (counter, node) = word.split_once('.')?;
            Some((counter.parse::<u64>().ok()?, node.to_string()))
        })
    };
    stamp(one).zip(stamp(other)).is_some_and(|(one, other)| one < other)
}

/// Returns true if the question gets a Yes, after checking its run.
fn check(session: &Session, topics: &Topics, question: Question) -> bool {
    let draft = Draft { question: Some(question), ..Draft::default() };
    let mut search =
        Search::new(session, topics, &draft, draft.plan(topics, session.world())).unwrap();
    if !search.is_running {
        return false;
    }

    let mut inquiry = Inquiry::new(&search.task).unwrap();
    for _ in 0..RUNS_MAX {
        let report = inquiry.step();
        if report.ending.is_some() || (report.states > 0 && report.schedules[0].is_none()) {
            break;
        }
    }
    search.hear(inquiry.report);
    if search.verdict(0) != Verdict::Yes {
        return false;
    }

    let run = Run::of(session, &search);
    assert!(shows(&search.id, &run), "{}\n{}", search.title, run.session.to_scenario());
    true
}

/// The labs to ask in: each protocol as it starts, in the middle of a write, and without each rule.
fn labs() -> Vec<String> {
    let mut all = Vec::new();
    for protocol in catalog::loaded()
        .filter(|it| it.service().is_none() && !catalog::custom::is_custom(it.profile().name))
    {
        let cluster = format!(
            "cluster {} {}",
            protocol.profile().name,
            catalog::find_protocol(protocol.profile().name).unwrap().lab_size()
        );
        all.push(cluster.clone());
        if protocol.profile().leadership.has_leader
            && open_inline(&cluster).world().coordinators().is_empty()
        {
            all.push(format!("{cluster}; run 1s; request x=1"));
        }

        let small = format!(
            "cluster {} {}",
            protocol.profile().name,
            protocol.refusals().sizes.map_or(3, |it| it.0[0])
        );
        let rules = own_rules(protocol).into_iter().filter(|it| it.can_be_off());
        all.extend(rules.map(|rule| format!("{small}; rule off {}", rule.id)));
    }
    all
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_run_of_every_yes_shows_what_the_words_ask() {
    let mut answers = Vec::new();
    let mut failures = 0;
    for lab in sweep::sample(40, labs()) {
        let session = open_inline(&lab);
        let topics = Topics::of(session.world());
        // A list is made of the single questions, and a question that names an invariant is that invariant.
        let is_asked = |it: &Question| match &it.subject {
            QuestionSubject::Node(name) => {
                !lab.contains("rule off") || topics.nodes.get(1) == Some(name)
            }
            QuestionSubject::Invariant(Some(_)) => false,
            _ => !it.is_list(),
        };

        for question in Question::all(&topics).into_iter().filter(is_asked) {
            let ask = std::panic::AssertUnwindSafe(|| check(&session, &topics, question));
            match std::panic::catch_unwind(ask) {
                Ok(is_yes) => answers.push(is_yes),
                Err(_) => failures += 1,
            }
        }
    }

    let count = answers.iter().filter(|it| **it).count();
    println!("{count} of {} questions got a Yes", answers.len());
    assert!(count > 0 && failures == 0, "{failures} runs do not show what was asked");
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_node_that_loses_an_applied_entry_has_not_applied_a_different_one() {
    let lab = "cluster raft 3; rule off raft.truncate-conflict";
    let search = ask(lab, "apply-different");
    let is_shown = shows("apply-different", &Run::of(&open_inline(lab), &search));
    assert_eq!(search.verdict(0) == Verdict::Yes, is_shown);

    let search = ask("cluster raft 3; rule off raft.majority", "apply-different");
    assert!(search.lead_ups[0].as_ref().unwrap().contains("has applied"));
}

#[test]
fn an_impossible_answer_says_what_it_leaves_out() {
    for (lab, id, words) in [
        ("cluster quorum-register 3; set disk 10ms", "go-back", "without crashing"),
        ("cluster register 3; set disk 10ms", "go-back", "without crashing"),
        ("cluster zab 3", "leaders-in-one-term", "prospective leaders can pick the same epoch"),
    ] {
        let search = ask(lab, id);
        assert_eq!(search.verdict(0), Verdict::Impossible);
        assert!(format!("{} {}", search.title, search.meaning).contains(words), "{id}");
    }
}
