//! `quorarium explore`: every schedule from the end of a scenario, breadth first.

mod ask;

use super::input::{self, Input};
use super::output::{is_closed, progress, protect, save, say};
use super::strict::Strict;
use super::{Failure, run};
use quorarium_core::session::Session;
use quorarium_core::session::exporting::swarm_export;
use quorarium_core::tools::find_bug::reach::left_out::LeftOut;
use quorarium_core::tools::find_bug::reach::search_lines;
use quorarium_engine::model_checker::{Bounds, End, Job, Limits, Question, Search, Threads, Watch};
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::theory::Theory;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::protocols::theory;
use quorarium_engine::sim::swarm::Failure as SearchFailure;
use quorarium_engine::sim::world::World;
use quorarium_engine::wording::plural;
use std::num::NonZero;
use std::path::PathBuf;
use std::thread;
// The wall clock only times the search, and never affects a simulation.
#[expect(clippy::disallowed_types)]
use std::time::Instant;

/// The timeouts, requests and heartbeats that are tried first, and the maximum number of states for each.
const SMALL_BUDGETS: [[u8; 3]; 4] = [[2, 1, 0], [2, 2, 0], [3, 1, 0], [2, 1, 1]];
const SMALL_MAX: usize = 700_000;

/// The arguments of `explore`.
#[derive(clap::Args)]
pub struct Arguments {
    /// A scenario file or the name of a built-in scenario. The search starts from its final state, and checks its `always` and `never` lines as well as the invariants.
    file: PathBuf,
    /// Answer one question of "Can this happen?" instead of checking everything, which is much faster. Give its name in links, such as next-leader, be-lost or ever-leader:B, or else a condition. As in the lab, only the bounds that you state are fixed. An unknown name lists the questions. Can be repeated.
    #[arg(long, value_name = "QUESTION", conflicts_with_all = ["syncs", "coarse", "no_symmetry", "invariant"])]
    ask: Vec<String>,
    /// Print one JSON object for each --ask.
    #[arg(long, requires = "ask", conflicts_with_all = ["out", "syncs", "coarse", "no_symmetry", "invariant"])]
    json: bool,
    /// The maximum number of steps in a schedule.
    #[arg(long)]
    depth: Option<usize>,
    /// The maximum number of states to visit.
    #[arg(long, default_value_t = 20_000_000)]
    states: usize,
    /// The memory limit, in megabytes.
    #[arg(long, default_value_t = 2_000)]
    memory: usize,
    /// The number of threads, which does not affect the result. The default is the number of cores.
    #[arg(long)]
    threads: Option<NonZero<usize>>,
    /// Write the counterexample to this file instead of printing it.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    #[command(flatten)]
    most: Most,
    /// Treat the completion of each fsync as a separate step.
    #[arg(long)]
    syncs: bool,
    /// Treat a message and its reply as one step. The search goes deeper but skips some schedules.
    #[arg(long)]
    coarse: bool,
    /// Turn off symmetry reduction, so that states that differ only in node names are counted separately.
    #[arg(long)]
    no_symmetry: bool,
    /// Check only this invariant. Can be repeated.
    #[arg(long, value_name = "NAME")]
    invariant: Vec<String>,
    #[command(flatten)]
    strict: Strict,
}

/// The bounds of the schedules.
#[derive(Clone, Copy, clap::Args)]
struct Most {
    /// The maximum number of timeouts in a schedule, not counting heartbeats.
    #[arg(long)]
    timeouts: Option<u8>,
    /// The maximum number of client writes or proposed values in a schedule.
    #[arg(long)]
    requests: Option<u8>,
    /// The maximum number of heartbeats in a schedule.
    #[arg(long)]
    heartbeats: Option<u8>,
    /// The maximum number of crashes in a schedule. Without --ask, the default is 0.
    #[arg(long)]
    crashes: Option<u8>,
    /// The maximum number of duplicated messages in a schedule. Without --ask, the default is 0.
    #[arg(long)]
    duplicates: Option<u8>,
}

impl Arguments {
    fn threads(&self) -> Threads {
        let count = self.threads.or_else(|| thread::available_parallelism().ok());
        Threads { count: count.map_or(1, NonZero::get), run: run_at_once }
    }

    fn limits(&self) -> Limits {
        Limits {
            depth: self.depth.unwrap_or(usize::MAX),
            situations: self.states,
            bytes: self.memory.saturating_mul(1 << 20),
        }
    }

    /// Prints a scenario that the search has found, or writes it to the file that was asked for.
    fn deliver(&self, scenario: &str) -> Result<(), Failure> {
        match &self.out {
            Some(out) => {
                save(out, scenario)?;
                say(format!("to replay it: quorarium run {}", out.display()));
            }
            None => say(format!("\n{}", scenario.trim_end())),
        }
        Ok(())
    }

    fn question(&self, world: &World) -> Result<Question, String> {
        let all: Vec<&str> = world.protocol().invariants().iter().map(|it| it.name).collect();
        if let Some(unknown) = self.invariant.iter().find(|name| !all.contains(&name.as_str())) {
            return Err(format!(
                "unknown invariant \"{unknown}\": expected one of {}",
                all.join(", ")
            ));
        }
        let asked = all
            .into_iter()
            .filter(|name| self.invariant.is_empty() || self.invariant.iter().any(|it| it == name));
        let harms: Vec<SearchFailure> = asked.map(SearchFailure::Invariant).collect();
        if let Some(broken) = harms.iter().find(|failure| failure.is_in(world)) {
            return Err(format!(
                "{broken} in the scenario itself: end the scenario earlier, or choose another invariant with --invariant"
            ));
        }
        let Most { timeouts, heartbeats, requests, crashes, duplicates } = self.most;
        Ok(Question {
            harms,
            bounds: Bounds {
                timeouts,
                heartbeats,
                requests,
                crashes: crashes.or(Some(0)),
                duplicates: duplicates.unwrap_or(0),
            },
            has_syncs: self.syncs,
            is_coarse: self.coarse,
            ignores_symmetry: self.no_symmetry,
            copies_worlds: false,
        })
    }
}

/// Runs each job on its own thread.
fn run_at_once(mut jobs: Vec<Job>) {
    thread::scope(|scope| {
        let own = jobs.pop();
        jobs.into_iter().for_each(|job| drop(scope.spawn(job)));
        own.into_iter().for_each(|job| job());
    });
}

/// What every search of one command has in common.
struct Explorer {
    session: Session,
    theory: Theory,
    watch: Option<Watch>,
    threads: Threads,
}

/// Runs the search and returns the exit code.
pub fn run(arguments: &Arguments, limits: input::Limits) -> Result<u8, Failure> {
    let input = Input::scenario(&arguments.file, limits)?;
    if let Some(out) = &arguments.out {
        protect(&arguments.file, out)?;
    }
    let explorer = Explorer::open(&input, limits, arguments)?;
    arguments.strict.report(&input, &explorer.session.search_warnings(&input.text))?;
    if !arguments.ask.is_empty() {
        return ask::run(&explorer.session, arguments);
    }

    let world = explorer.session.world();
    let question = arguments.question(world).map_err(Failure::invalid)?;
    let limits = arguments.limits();
    if question.is_coarse && !explorer.search(&question).is_fast() {
        return Err(Failure::invalid(
            "cannot use --coarse here: it requires a network that can reorder messages, instant fsyncs, and no paused nodes, overdue timers, client messages in flight, or `always` and `never` lines",
        ));
    }
    let early = explorer.small_budgets(&question, &limits);
    let depth = early.as_ref().map_or(limits.depth, |(_, steps)| steps - 1);
    #[expect(clippy::disallowed_types)]
    let start = Instant::now();
    let mut search = explorer.search(&question);
    let end = finish(&mut search, &Limits { depth, ..limits });
    say(question.scope(world));
    say(omissions(world));
    explorer.session.watched_lines().iter().for_each(|line| say(format!("also checking `{line}`")));
    say(statistics(&search, start.elapsed().as_secs_f64()));
    let (end, steps) = match (end, early) {
        (End::Situations | End::Memory | End::Depth, Some(found)) => found,
        (end, _) => (end, search.depth() + 1),
    };
    let (coarse, tried) = (if question.is_coarse { "coarse " } else { "" }, search.depth());
    let blame = explorer.session.blame().filter(|_| matches!(end, End::Found(..)));
    let (what, scenario) = match end {
        End::Found(failure, actions) => (
            failure.to_string(),
            explorer.session.to_scenario() + &swarm_export::way(world, &actions, failure),
        ),
        End::Watched(actions) => {
            let violation = explorer.session.violation(&actions).map_err(Failure::invalid)?;
            (format!("`{}` was violated", violation.line), violation.scenario)
        }
        end => return Ok(nothing_found(&end, coarse, tried)),
    };
    let shorter = match tried + 1 == steps {
        true => format!("there is no shorter {coarse}counterexample"),
        false => format!("there is no {coarse}counterexample of up to {}", plural(tried, "step")),
    };
    say(format!(
        "{what} after {}; within these bounds, {shorter}",
        plural(steps, &format!("{coarse}step"))
    ));
    blame.into_iter().for_each(say);
    arguments.deliver(&scenario)?;
    Ok(1)
}

/// Says what the search neither tries nor checks, whatever its bounds are.
fn omissions(world: &World) -> String {
    let moves = format!("not tried: {}", LeftOut::by_model_checker(world));
    match world.protocol().profile().workload {
        Workload::Requests => {
            format!("{moves}; to check linearizability, use --ask 'not holds(\"Linearizability\")'")
        }
        _ => moves,
    }
}

fn statistics(search: &Search, seconds: f64) -> String {
    format!(
        "{}, depth {}, {seconds:.2} s, {} states/s; {}; checksum {:016x}",
        plural(grouped(search.states() as u64), "unique state"),
        search.depth(),
        grouped((search.states() as f64 / seconds) as u64),
        match search.renamings() {
            0 | 1 => "no symmetry reduction".to_string(),
            renamings => format!("symmetry reduction over {renamings} permutations"),
        },
        search.checksum()
    )
}

/// Says how much a search without a violation has shown, and returns the exit code.
fn nothing_found(end: &End, coarse: &str, tried: usize) -> u8 {
    let limit = match end {
        End::Exhausted if coarse.is_empty() => {
            say("no violation found: checked every schedule within these bounds");
            return 0;
        }
        End::Exhausted => {
            say(
                "no violation found so far: checked every coarse schedule within these bounds, but --coarse skips other schedules",
            );
            return 3;
        }
        End::Depth => "--depth",
        End::Memory => "--memory",
        _ => "--states",
    };
    say(format!(
        "no violation found so far: reached the {limit} limit. Checked every {coarse}schedule of up to {}, but not all longer ones",
        plural(tried, "step")
    ));
    3
}

/// Runs a search to its end. If nobody reads the output any more, the search ends as incomplete.
fn finish(search: &mut Search, limits: &Limits) -> End {
    const BETWEEN_UPDATES: usize = 2_000;
    let bar = progress(None, "states");
    while !is_closed() {
        if let Some(end) = search.advance(BETWEEN_UPDATES, limits) {
            return end;
        }
        bar.set_message(format!(", depth {}", search.depth()));
        bar.set_position(search.states() as u64);
    }
    End::Situations
}

impl Explorer {
    fn open(
        input: &Input,
        limits: input::Limits,
        arguments: &Arguments,
    ) -> Result<Explorer, Failure> {
        // Exit code 1 means that the search found a violation, so a scenario that fails by itself is invalid input.
        let session =
            run::end_of(input, limits).map_err(|failure| Failure::invalid(failure.message))?;
        let invalid = |why: String| Failure::invalid(format!("{}: {why}", input.name));
        if session.world().has_code() {
            return Err(invalid(quorarium_core::session::opening::code::NO_SEARCH.to_string()));
        }
        let theory = theory(session.protocol()).ok_or_else(|| {
            invalid(format!(
                "cannot explore {}, because its clients have their own timers. Try `quorarium swarm` instead",
                session.protocol_title()
            ))
        })?;
        let watch = if arguments.ask.is_empty() { session.search_watch() } else { Ok(None) };
        let watch = watch.map_err(invalid)?;
        Ok(Explorer { watch, session, theory, threads: arguments.threads() })
    }

    fn search(&self, question: &Question) -> Search {
        let mut search = match self.watch.clone() {
            Some(watch) => search_lines(&self.session, self.theory, question, watch),
            None => Search::new(self.session.world(), self.theory, question),
        };
        search.use_threads(self.threads);
        search
    }

    /// Tries small budgets for the bounds that were not given, which reaches deeper but proves less. Returns the first
    /// violation found, and its number of steps.
    fn small_budgets(&self, question: &Question, limits: &Limits) -> Option<(End, usize)> {
        let given = question.bounds;
        let mut tried = vec![given];
        for [timeouts, requests, heartbeats] in SMALL_BUDGETS {
            let bounds = Bounds {
                timeouts: given.timeouts.or(Some(timeouts)),
                requests: given.requests.or(Some(requests)),
                heartbeats: given.heartbeats.or(Some(heartbeats)),
                ..given
            };
            if tried.contains(&bounds) {
                continue;
            }
            tried.push(bounds);
            let mut search = self.search(&Question { bounds, ..question.clone() });
            let situations =
                limits.situations.min(SMALL_MAX / if search.is_fast() { 1 } else { 20 });
            let end = finish(&mut search, &Limits { situations, ..*limits });
            let is_found = matches!(end, End::Found(..) | End::Watched(_));
            let outcome = match end {
                _ if is_found => "violation found",
                End::Exhausted => "no violation within these bounds",
                _ => "no violation found so far",
            };
            let states = plural(grouped(search.states() as u64), "state");
            say(format!("quick search with {}: {states}, {outcome}", bounds.briefly()));
            if is_found {
                return Some((end, search.depth() + 1));
            }
        }
        None
    }
}
