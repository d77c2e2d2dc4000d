//! `quorarium swarm`: spreads seeds over the machine's cores, and says what they found and how fast.

use super::output::{self, progress, say};
use quorarium_core::catalog::{entries, find_protocol, words};
use quorarium_core::scenario::phrase::MULTI_RAFT;
use quorarium_core::scenario::statement::MACHINE;
use quorarium_core::session::exporting::swarm_export;
use quorarium_core::session::opening::setup::with_machine;
use quorarium_core::session::running::multi_raft::swarm::Run;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocols::ProtocolEntry;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::{self, Failure, Report, SwarmOptions, shrink};
use quorarium_engine::sim::world::{Setup, World};
use quorarium_engine::wording::plural;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
// The time that a search takes is the machine's own; nothing of it reaches a simulation.
#[expect(clippy::disallowed_types)]
use std::time::Instant;

/// The arguments of `swarm`.
#[derive(clap::Args)]
pub struct Arguments {
    /// The protocol or service to test, such as raft, multi-paxos, etcd or multi-raft.
    #[arg(value_parser = |name: &str| Ok::<_, String>(words::protocol(name).to_ascii_lowercase()))]
    protocol: String,
    /// The number of seeds to try.
    #[arg(long, default_value_t = 2000)]
    seeds: u32,
    /// The number of events in each run before fault injection stops.
    #[arg(long, default_value_t = 2000)]
    events: u64,
    /// The first seed to try.
    #[arg(long, default_value_t = 1)]
    from: u32,
    /// Turn off a rule, given its ID or the name of its mutant, such as raft.commit_old_term.
    #[arg(long, value_name = "ID")]
    rule_off: Option<String>,
    /// Use the same value of an option in every run, such as loss=5%. Can be repeated.
    #[arg(long, value_name = "OPTION=VALUE", value_parser = option_and_value)]
    set: Vec<(String, String)>,
    /// The number of Byzantine nodes in each run. By default, there are as many as the protocol tolerates.
    #[arg(long, value_name = "N")]
    liars: Option<u8>,
    /// Use a cluster of this size in every run.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=9))]
    nodes: Option<u8>,
}

impl Arguments {
    /// What is set, but for the machine.
    fn options(&self) -> Vec<(String, String)> {
        let options = self.set.iter().filter(|(option, _)| option != MACHINE);
        let standard = |option| words::option(&self.protocol, option).to_string();
        options.map(|(option, value)| (standard(option), value.clone())).collect()
    }
}

fn option_and_value(text: &str) -> Result<(String, String), String> {
    let (option, value) = text.split_once('=').ok_or("expected OPTION=VALUE, such as loss=5%")?;
    Ok((option.to_string(), value.to_string()))
}

/// The totals of a search.
#[derive(Default)]
struct Tally {
    seeds: u64,
    events: u64,
    committed: u64,
    undecided: u64,
    /// The lowest seed that found something: it does not depend on the number of cores.
    first: Option<Hit>,
}

/// A seed that found something.
struct Hit {
    seed: u32,
    what: String,
    /// The failure to be shrunk; none in a Multi-Raft cluster, and if the simulation panicked.
    failure: Option<Failure>,
}

/// Searches. Exit code 0: nothing was found; 1: something was; 2: the command line names something that does not exist.
pub fn run(arguments: &Arguments) -> Result<u8, super::Failure> {
    if arguments.protocol == MULTI_RAFT {
        return run_multi_rafts(arguments);
    }
    let (protocol, rule_off) = names(arguments).map_err(super::Failure::invalid)?;
    let options = SwarmOptions {
        events: arguments.events,
        rule_off,
        set: arguments.options(),
        liars: arguments.liars,
        size: arguments.nodes,
        ..SwarmOptions::default()
    };
    let tally = search(arguments, |seed| Tally::of(seed, swarm::run(protocol, seed, &options)));
    if let Some(hit) = &tally.first {
        tell(protocol, hit, &options);
    }
    Ok(u8::from(tally.first.is_some()))
}

/// The same for Multi-Raft. A statement and what follows from it count as ten events.
fn run_multi_rafts(arguments: &Arguments) -> Result<u8, super::Failure> {
    if arguments.liars.or(arguments.nodes).is_some() {
        return Err(super::Failure::invalid("--liars and --nodes do not apply to Multi-Raft"));
    }
    let set = arguments.set.iter().map(|(option, value)| format!("set {option} {value}\n"));
    let lines: String =
        set.chain(arguments.rule_off.iter().map(|rule| format!("rule off {rule}\n"))).collect();
    Run::new(arguments.from, None, &lines)
        .map_err(|error| super::Failure::invalid(error.message))?;
    let tally = search(arguments, |seed| {
        let mut run = Run::new(seed, None, &lines).unwrap_or_else(|error| panic!("{error}"));
        let outcome = run.disturb(arguments.events / 10).and_then(|()| run.recover());
        let multi_raft = run.session.multi_raft();
        let first = outcome.err().map(|(line, why)| {
            let scenario = run.session.to_scenario(multi_raft.now()) + &line + "\n";
            Hit {
                seed,
                what: format!("{why}\n{}", save(MULTI_RAFT, seed, &scenario)),
                failure: None,
            }
        });
        Tally {
            seeds: 1,
            events: multi_raft.counts().events,
            committed: multi_raft.counts().answered,
            undecided: 0,
            first,
        }
    });
    Ok(u8::from(tally.first.is_some()))
}

fn names(
    arguments: &Arguments,
) -> Result<(&'static dyn AnyProtocol, Option<&'static Rule>), String> {
    let name = match arguments.set.iter().rfind(|(option, _)| option == MACHINE) {
        Some((_, machine)) => with_machine(&arguments.protocol, words::protocol(machine))?.name,
        None => &arguments.protocol,
    };
    if quorarium_core::catalog::custom::is_custom(name) {
        return Err(format!("{name} runs your own code: use `quorarium test FILE` instead"));
    }
    let Some(protocol) = find_protocol(name).and_then(ProtocolEntry::protocol) else {
        let known: Vec<&str> = entries().map(|entry| entry.name).chain([MULTI_RAFT]).collect();
        return Err(format!("unknown protocol \"{name}\": expected one of {}", known.join(", ")));
    };
    let rule = arguments.rule_off.as_ref().map(|name| rule_off(protocol, name)).transpose()?;
    // The options are checked on the largest cluster, because a run's cluster grows to fit its quorum sizes.
    let size = arguments.nodes.unwrap_or(protocol.refusals().fitting_size(9));
    let mut setup = Setup::new(protocol, protocol.cluster(size));
    setup.rules_off.extend(rule);
    setup.options = arguments.options();
    let world = World::new(&setup)?;
    if arguments.liars > Some(0) {
        world.check(&Action::Byzantine(NodeId::default()))?;
    }
    Ok((protocol, rule))
}

fn rule_off(protocol: &dyn AnyProtocol, name: &str) -> Result<&'static Rule, String> {
    let can_be_off = || protocol.profile().rules.iter().filter(|rule| rule.can_be_off());
    can_be_off().find(|rule| rule.is_named(name)).copied().ok_or_else(|| {
        let known: Vec<&str> = can_be_off().map(|rule| rule.id).collect();
        format!(
            "{} has no rule \"{name}\" that can be turned off: expected one of {}",
            protocol.profile().title,
            known.join(", ")
        )
    })
}

/// Tries the seeds in order on all cores, up to the first that finds something, and prints the totals.
fn search(arguments: &Arguments, swarm: impl Fn(u32) -> Tally + Sync) -> Tally {
    #[expect(clippy::disallowed_types)]
    let start = Instant::now();
    let tally = Mutex::new(Tally::default());
    let next = AtomicU64::new(arguments.from.into());
    let end = AtomicU64::new(u64::from(arguments.from) + u64::from(arguments.seeds));
    let bar = progress(Some(arguments.seeds.into()), "seeds");
    let work = || {
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            let Ok(seed) = u32::try_from(number) else { return };
            if number >= end.load(Ordering::Relaxed) {
                return;
            }
            // A run shares nothing with other runs, so one that ends in a panic leaves nothing half done.
            let outcome = catch_unwind(AssertUnwindSafe(|| swarm(seed)));
            bar.inc(1);
            let mut tally = tally.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
            if let Some(hit) = tally.add(seed, outcome.ok()) {
                end.fetch_min(number, Ordering::Relaxed);
                if tally.first.as_ref().is_none_or(|first| hit.seed < first.seed) {
                    tally.first = Some(hit);
                }
            }
        }
    };
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(work);
        }
    });
    drop(bar);
    let tally = tally.into_inner().unwrap_or_else(|poisoned| poisoned.into_inner());
    print(arguments, &tally, start.elapsed().as_secs_f64());
    tally
}

impl Tally {
    /// Adds a seed. Without a report it has panicked, and the panic's own words are on stderr.
    fn add(&mut self, seed: u32, report: Option<Tally>) -> Option<Hit> {
        self.seeds += 1;
        let Some(report) = report else {
            return Some(Hit { seed, what: "the simulation panicked".to_string(), failure: None });
        };
        self.events += report.events;
        self.committed += report.committed;
        self.undecided += report.undecided;
        report.first
    }

    /// The totals of one seed.
    fn of(seed: u32, Report { events, committed, undecided, found, .. }: Report) -> Tally {
        let first = found.map(|found| {
            let what = format!(
                "{} (step {}). {}\n  {}",
                found.failure, found.step, found.because, found.config
            );
            Hit { seed, what, failure: Some(found.failure) }
        });
        Tally { seeds: 1, events, committed, undecided: undecided.into(), first }
    }
}

fn print(arguments: &Arguments, tally: &Tally, seconds: f64) {
    let rule = arguments.rule_off.iter().map(|rule| format!(", {rule} off"));
    let set = arguments.set.iter().map(|(option, value)| format!(", {option} {value}"));
    let same: String = rule.chain(set).collect();
    if let Some(hit) = &tally.first {
        say(format!("seed {}: {}", hit.seed, hit.what));
    }
    let rate = |count: u64| count as f64 / seconds;
    say(format!(
        "{}{same}: {}, {}, {} committed in {seconds:.1} s: {:.0} seeds/s, {:.0} events/s",
        arguments.protocol,
        plural(tally.seeds, "seed"),
        plural(tally.events, "event"),
        plural(tally.committed, "command"),
        rate(tally.seeds),
        rate(tally.events)
    ));
    if tally.undecided > 0 {
        let seeds = plural(tally.undecided, "seed");
        say(format!(
            "linearizability could not be decided for {seeds}; this does not count as a pass"
        ));
    }
    if tally.seeds == 0 {
        say("nothing was tested, because --seeds is 0");
    } else if tally.first.is_none() && arguments.events == 0 {
        say("no faults were injected, because --events is 0");
    } else if tally.first.is_none() {
        say("no failures found");
    }
}

/// Prints the shortest scenario that ends in the same failure, and writes it to a file for `quorarium run`.
fn tell(protocol: &'static dyn AnyProtocol, hit: &Hit, options: &SwarmOptions) {
    let Some(failure) = hit.failure else {
        return say(format!(
            "to see the panic, run this seed alone: --from {} --seeds 1",
            hit.seed
        ));
    };
    let Some(short) = shrink::shortest(protocol, hit.seed, options, failure) else {
        return say(
            "could not reduce this run to a scenario, because the failure depends on exact timing",
        );
    };
    let scenario = swarm_export::scenario(&short, failure);
    say(format!("\n{scenario}"));
    say(save(protocol.profile().name, hit.seed, &scenario));
}

/// Writes a scenario to a file, and says how to replay it.
fn save(name: &str, seed: u32, scenario: &str) -> String {
    // Anyone can write to the temporary folder, so the file gets a folder of its own there.
    let file = match tempfile::TempDir::with_prefix("quorarium-swarm-") {
        Ok(folder) => folder.keep().join(format!("{name}-{seed}.scenario")),
        Err(error) => return super::Failure::of_path(&std::env::temp_dir(), error).message,
    };
    match output::save(&file, scenario) {
        Ok(()) => format!("to replay it: quorarium run {}", file.display()),
        Err(failure) => failure.message,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_engine::sim::swarm::Finding;

    fn report(seed: u32, broke: Option<&'static str>) -> Report {
        let found = broke.map(|broke| Finding {
            failure: Failure::Invariant(broke),
            step: 7,
            because: "It did.".to_string(),
            config: String::new(),
        });
        Report { seed, events: 10, committed: 1, found, undecided: seed == 2, fingerprint: 0 }
    }

    fn searched(swarm: fn(u32) -> Report) -> Tally {
        let arguments = Arguments {
            protocol: "raft".to_string(),
            seeds: 400,
            events: 10,
            from: 1,
            rule_off: None,
            liars: None,
            nodes: None,
            set: Vec::new(),
        };
        search(&arguments, |seed| Tally::of(seed, swarm(seed)))
    }

    #[test]
    fn a_panic_is_found_with_its_seed() {
        let tally =
            searched(|seed| if seed == 3 { panic!("on purpose") } else { report(seed, None) });
        let hit = tally.first.expect("a panic is a find");
        assert_eq!((hit.seed, hit.failure), (3, None));
    }

    #[test]
    fn the_lowest_seed_is_told_whatever_the_threads_do() {
        let tally = searched(|seed| report(seed, (seed % 50 >= 40).then_some("Something")));
        let hit = tally.first.expect("seed 40 finds something");
        assert_eq!(hit.seed, 40);
        assert!(hit.what.contains("Something was violated (step 7)"));
    }

    #[test]
    fn nothing_found_counts_every_seed_and_what_is_undecided() {
        let tally = searched(|seed| report(seed, None));
        assert_eq!((tally.seeds, tally.events, tally.undecided), (400, 4000, 1));
        assert!(tally.first.is_none());
    }
}
