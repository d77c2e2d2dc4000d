//! "Can this happen?" against searches that reduce nothing, on random states and questions.

use crate::support::dice::Dice;
use crate::support::scenarios::try_open;
use crate::support::sweep;
use quorarium_core::catalog;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use quorarium_core::tools::find_bug::Case;
use quorarium_core::tools::find_bug::reach::{
    Answer, Bounds, Ending, Query, Reach, Report, Schedule, search_lines,
};
use quorarium_core::tools::find_bug::search::CounterexampleSearch;
use quorarium_engine::model_checker::{self, End, Limits, Question, Search};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocols::theory;
use quorarium_engine::sim::swarm::Failure;

/// The maximum length of a schedule. The plain searches mostly reach their limits on states before that.
const STEPS: usize = 12;

impl Dice {
    fn set_up(&mut self, protocol: &str) -> String {
        let (clusters, options): (&[&str], &[&str]) = match protocol {
            "raft" => (
                &[
                    "2",
                    "3",
                    "3",
                    "4",
                    "A B C\ngiven A log=[1 2 3]\ngiven B log=[1 2]\ngiven C log=[1]",
                ],
                &[
                    "",
                    "",
                    "set pre-vote on",
                    "set check-quorum on",
                    "set order fifo",
                    "set batch 1",
                ],
            ),
            "paxos" => {
                (&["2", "3", "A B", "A B C"], &["", "", "set order fifo", "set commit-quorum 1"])
            }
            "multi-paxos" => (&["2", "3"], &["", "", "set order fifo", "set election-quorum 1"]),
            "quorum-register" => (&["2", "3"], &["", "set order fifo", "set read-quorum 1"]),
            "pbft" => (&["3"], &["set client-network off"]),
            "two-phase-commit" => (
                &["2", "3"],
                &["", "set cooperative on", "set idle-timeout 1s", "set presumed-abort on"],
            ),
            "two-phase-commit-raft" => {
                (&["coordinators=2 participants=2"], &["", "set cooperative on"])
            }
            _ => (&["2", "3", "3"], &["", "set mode zookeeper"]),
        };
        let cases = Case::all(catalog::find_protocol(protocol).unwrap().protocol().unwrap());
        let off = format!("rule off {}", cases[self.below(cases.len())].rule.id);
        let (cluster, option, rule) =
            (self.pick(clusters), self.pick(options), self.pick(&["", &off]));
        format!("cluster {protocol} {cluster}\n{option}\n{rule}\ntimers manual\nnetwork manual\n")
    }

    /// Tries some random statements, of which the impossible ones change nothing.
    fn walk(&mut self, session: &mut Session, statements: usize, cuts_links: bool) {
        for _ in 0..statements {
            let world = session.world();
            let node = self.pick(world.cluster().names());
            let timer = world.protocol().timer(self.below(world.protocol().timer_count())).name;
            let messages: Vec<u64> = world.foremost().map(|it| it.number).collect();
            let line = match self.below(24) {
                0 => format!("crash {node}"),
                1 | 2 => format!("restart {node}"),
                3 if cuts_links => {
                    self.pick(&[format!("isolate {node}"), "heal".into(), "settle".into()])
                }
                4 | 5 if session.protocol() == "paxos" => {
                    format!("propose {node} {}", self.pick(&["tea", "jam"]))
                }
                4 | 5 if !world.coordinators().is_empty() => format!("propose {node} commit"),
                4 | 5 if session.protocol() == "quorum-register" => {
                    format!("request {} to {node}", self.pick(&["x=1", "get x"]))
                }
                4 | 5 => "request x=1".to_string(),
                9.. if !messages.is_empty() => format!("deliver #{}", self.pick(&messages)),
                _ => format!("timeout {node} {timer}"),
            };
            _ = session.perform(&parse_statement(&line).unwrap());
        }
    }

    /// A comparison about a variable that differs between two states, or about the whole cluster.
    fn comparison(&mut self, now: &Session, later: &Session) -> String {
        let (now, later) = (now.world(), later.world());
        let name = self.pick(later.cluster().names());
        let mut changes = Vec::new();
        for node in later.cluster().nodes() {
            let changed = later.variables(node).into_iter().filter(|it| {
                !matches!(it.value, Value::Duration(_) | Value::Map(_))
                    && now.variable(node, it.name).as_ref() != Some(&it.value)
            });
            changes.extend(changed.map(|it| (node, format!("{} = {}", it.name, it.value))));
        }
        changes.push((NodeId(0), "role = leader".to_string()));
        let (node, change) = self.pick(&changes);

        // A participant's variable is an error for a coordinator, and only a coordinator can lead.
        let is_participant =
            !later.coordinators().is_empty() && !later.coordinators().contains(node);
        let last_owner = if is_participant { "any" } else { "leader" };
        match self.below(14) {
            0..=2 => format!("{}.{change}", later.cluster().name(node)),
            3 | 4 => format!("{name}.{change}"),
            5 | 6 => format!("{}.{change}", self.pick(&["any", "all", "majority", last_owner])),
            7 | 8 => format!("count({change}) {}", self.pick(&[">= 1", ">= 2", "= 2", "< 1"])),
            _ if later.global("chosen").is_some() => {
                format!("chosen = {}", self.pick(&model_checker::VALUES[..2]))
            }
            9 => format!("leader = {name}"),
            _ => format!(
                "nextLeader {} {}",
                self.pick(&["=", "=", "!="]),
                self.pick(&[&name, &name, "none"])
            ),
        }
    }

    fn condition(&mut self, now: &Session, later: &Session) -> String {
        let [one, other] = [(); 2].map(|()| self.comparison(now, later));
        let theorem = self.pick(theory(now.protocol()).unwrap().theorems);
        match self.below(12) {
            0 | 1 => format!("{one} and {other}"),
            2 => format!("{one} or {other}"),
            3 => format!("{one} and not {other}"),
            4 => format!("not ({one} or {other})"),
            5 => format!("not holds(\"{theorem}\")"),
            6 if now.protocol() == "paxos" => "not holds(\"Stability\")".to_string(),
            _ => one,
        }
    }
}

/// The length of the shortest schedule that a plain search finds, and the length up to which it has covered all schedules.
/// One plain search copies worlds. The other looks steps up, and so gets much deeper.
/// `effort` multiplies the number of states that either may visit.
fn plain(
    scenario: &str,
    condition: &str,
    bounds: Bounds,
    copies_worlds: bool,
    effort: usize,
) -> (Option<u64>, usize) {
    let session = try_open(&format!("{scenario}never {condition}\n")).unwrap();
    let (world, watch) = (session.world(), session.search_watch().unwrap().unwrap());
    let theory = theory(session.protocol()).unwrap();
    let names = world.protocol().invariants().into_iter().map(|it| it.name);
    let asked = names.filter(|it| !copies_worlds && condition.contains(&format!("\"{it}\"")));
    let [timeouts, heartbeats, requests, crashes] =
        [bounds.timeouts, bounds.heartbeats, bounds.requests, bounds.crashes].map(Some);
    let question = Question {
        harms: asked.map(Failure::Invariant).collect(),
        bounds: model_checker::Bounds {
            timeouts,
            heartbeats,
            requests,
            crashes,
            duplicates: bounds.duplicates,
        },
        ..Question::default()
    };
    let (mut search, situations) = match copies_worlds {
        true => (Search::watching(world, theory, &question, Some(watch)), 100 * effort),
        false => (search_lines(&session, theory, &question, watch), 1_000 * effort),
    };
    let limits = Limits { depth: bounds.steps.into(), situations, bytes: usize::MAX };
    match search.advance(usize::MAX, &limits).unwrap() {
        End::Watched(actions) | End::Found(_, actions) => {
            (Some(actions.len() as u64), search.depth())
        }
        End::Exhausted => (None, bounds.steps.into()),
        _ => (None, search.depth()),
    }
}

/// Searches within the page's limits, which also decide when the search changes its method. Only a finished search can be
/// compared, so one that gives up, as on PBFT's view changes, is repeated without the limit on states.
fn finished(query: &Query) -> Report {
    let run = |mut reach: Reach| {
        while reach.step().ending.is_none() {}
        reach.report
    };

    let report = run(Reach::new(query).unwrap());
    if !matches!(report.ending, Some(Ending::States(_) | Ending::Memory(_))) {
        return report;
    }

    let mut reach = Reach::new(query).unwrap();
    reach.limits = Limits { situations: usize::MAX, bytes: 2 << 30, ..reach.limits };
    run(reach)
}

/// The length of the schedule that "Can this happen?" finds for each condition, and whether it claims that no schedule is
/// shorter. Each schedule must replay.
fn reduced(scenario: &str, conditions: &[String], bounds: Bounds) -> Vec<Option<(u64, bool)>> {
    let fingerprint = try_open(scenario).unwrap().fingerprint();
    let (text, asked) = (scenario.to_string(), conditions.to_vec());
    let query = Query { scenario: text, fingerprint, conditions: asked, bounds };
    let report = finished(&query);
    let length = |index| match report.answer(index) {
        Answer::Yes(Schedule { lines, steps, fingerprint, is_shortest }) => {
            assert_eq!(
                try_open(&format!("{scenario}{}", lines.join("\n"))).unwrap().fingerprint(),
                *fingerprint
            );
            Some((*steps, *is_shortest))
        }
        Answer::No => None,
        other => panic!("{other:?} for {conditions:?} within {bounds:?} after\n{scenario}"),
    };
    (0..conditions.len()).map(length).collect()
}

/// Compares the answers for one random state, and returns the longest, unless the state or a question is not usable.
fn compare(protocol: &str, seed: u32) -> Option<Option<u64>> {
    // A deep comparison can take seconds, so only a few seeds get one.
    let effort = if seed.is_multiple_of(50) { 20 } else { 1 };
    let dice = &mut Dice::new(seed);
    let set_up = dice.set_up(protocol);
    let mut session = try_open(&set_up)?;
    let statements = dice.pick(&[0, 2, 5, 10, 20, 40]);
    dice.walk(&mut session, statements, true);
    let scenario = session.to_scenario();
    let mut later = try_open(&scenario).filter(|it| it.world().breaches().is_empty())?;
    let statements = dice.pick(&[4, 8, 16, 24]);
    dice.walk(&mut later, statements, false);
    let conditions: Vec<String> =
        (0..=dice.below(2)).map(|_| dice.condition(&session, &later)).collect();
    for condition in &conditions {
        session.read_goal(condition).ok()?;
        // A crashed node can hide that its variable of the same name has another type.
        try_open(&set_up)?.read_goal(condition).ok()?;
        try_open(&format!("{scenario}never {condition}\n"))?;
    }
    let [timeouts, heartbeats, requests, crashes, duplicates] =
        [&[0, 1, 1, 2, 3][..], &[0, 0, 1], &[0, 1, 2], &[0, 0, 1], &[0, 0, 0, 1]]
            .map(|it| dice.pick(it));
    let widest = Bounds { steps: STEPS as u8, timeouts, heartbeats, requests, crashes, duplicates };
    let mut longest = None;
    for copies_worlds in [true, false] {
        let each = conditions.iter().map(|it| plain(&scenario, it, widest, copies_worlds, effort));
        let (lengths, covered): (Vec<_>, Vec<_>) = each.unzip();
        let unfound = lengths.iter().zip(covered).filter(|(length, _)| length.is_none());
        let known = unfound.map(|(_, covered)| covered).min().unwrap_or(STEPS) as u64;
        let first = lengths.iter().flatten().min().copied().unwrap_or(known);
        // The reductions drop the most states with no step to spare, and with one step too few.
        for steps in [known, first.min(known), first.min(known).max(1) - 1] {
            let bounds = Bounds { steps: steps as u8, ..widest };
            let expected: Vec<_> = lengths.iter().map(|it| it.filter(|it| *it <= steps)).collect();
            // A schedule that is not claimed to be the shortest may be longer.
            let as_expected = |(found, expected): (Option<(u64, bool)>, &Option<u64>)| match found?
            {
                (length, false) => Some(length.min(expected.unwrap_or(length))),
                (length, true) => Some(length),
            };
            let found = reduced(&scenario, &conditions, bounds).into_iter().zip(&expected);
            let found: Vec<_> = found.map(as_expected).collect();
            assert_eq!(found, expected, "{conditions:?} within {bounds:?} after\n{scenario}");
            longest = longest.max(found.into_iter().max().flatten());
        }
    }
    Some(longest)
}

fn compare_many(protocol: &str) {
    let answers = sweep::each_usable(15, |seed| compare(protocol, seed));
    let cases = answers.len();
    let (yes, longest) = (answers.iter().flatten().count(), answers.iter().flatten().max());
    println!("{protocol}: {cases} states, {yes} with a Yes, the longest of {longest:?} steps");
    assert!(0 < yes && yes < cases);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn raft_gets_the_answers_of_the_plain_search() {
    compare_many("raft");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn paxos_gets_the_answers_of_the_plain_search() {
    compare_many("paxos");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn multi_paxos_gets_the_answers_of_the_plain_search() {
    compare_many("multi-paxos");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn zab_gets_the_answers_of_the_plain_search() {
    compare_many("zab");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn the_quorum_register_gets_the_answers_of_the_plain_search() {
    compare_many("quorum-register");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn pbft_gets_the_answers_of_the_plain_search() {
    compare_many("pbft");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn two_phase_commit_gets_the_answers_of_the_plain_search() {
    compare_many("two-phase-commit");
    compare_many("two-phase-commit-raft");
}

/// The end of each counterexample is cut off, and the search has to find one again. It cannot where that end needs a step
/// that no search takes, such as a membership change, and then the plain search must not find one either.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_violation_is_found_again_with_a_safety_rule_off() {
    let protocols = catalog::loaded().filter(|it| theory(it.profile().name).is_some());
    let (mut found, mut missed) = (0, Vec::new());
    for case in sweep::sample(15, protocols.flat_map(Case::all)) {
        let Failure::Invariant(invariant) = case.failure else { continue };
        let mut search = CounterexampleSearch::new(case.clone());
        while search.step().scenario.is_none() {}
        let mut session = try_open(search.progress.scenario.as_ref().unwrap()).unwrap();
        let step =
            session.world().breaches().iter().find(|it| it.invariant == invariant).unwrap().step;
        let steps = step.min(4);
        session
            .perform(&parse_statement(&format!("branch \"cut\" at {}", step - steps)).unwrap())
            .unwrap();
        let scenario = session.to_scenario() + "timers manual\nnetwork manual\n";
        let condition = format!("not holds(\"{invariant}\")");
        let bounds = Bounds::of([steps as u8, 2, 1, 1, 1, 1]);
        if reduced(&scenario, std::slice::from_ref(&condition), bounds) == [None] {
            assert_eq!(plain(&scenario, &condition, bounds, true, 10).0, None, "{}", case.rule.id);
            missed.push(case.rule.id);
        } else {
            found += 1;
        }
    }
    println!("{found} violations were found again, but not those of {missed:?}");
    assert!(found > 2 * missed.len());
}
