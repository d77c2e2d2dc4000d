//! Plays each scenario under `tests/data/scenarios` once, for all the tests that examine its run.

use crate::protocols::transcripts::writer::Writer;
use crate::support::files::files_below;
use quorarium_core::scenario::parse::parse;
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::play_observed;
use quorarium_engine::protocol::rule::Rule;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{LazyLock, Mutex};
use std::{fs, iter, thread};

const SCENARIOS: &str = "tests/data/scenarios";

/// The run of each scenario, by a name such as `raft/pre-vote`.
pub static RUNS: LazyLock<BTreeMap<PathBuf, Run>> = LazyLock::new(play_all);

pub struct Run {
    pub errors: Vec<String>,
    pub warnings: Vec<String>,
    pub transcript: String,
    /// Each rule that a step cited, with the names of the facts that the step supplied.
    pub citations: Vec<(&'static Rule, Vec<&'static str>)>,
}

/// Uses every core, because the other tests that need the runs wait meanwhile.
fn play_all() -> BTreeMap<PathBuf, Run> {
    let names = Mutex::new(names_below(SCENARIOS, "scenario"));
    let next = || names.lock().unwrap().next();
    let work = || Vec::from_iter(iter::from_fn(next).map(|name| (name.clone(), play(&name))));

    thread::scope(|scope| {
        let count = thread::available_parallelism().map_or(1, usize::from);
        let threads: Vec<_> = (0..count).map(|_| scope.spawn(work)).collect();
        threads.into_iter().flat_map(|thread| thread.join().unwrap()).collect()
    })
}

fn play(name: &Path) -> Run {
    let file = scenario_file(name).display().to_string();
    let text = fs::read_to_string(&file).unwrap();
    let scenario = parse(&text).unwrap_or_else(|errors| panic!("{file}: {errors:?}"));
    let start = Session::open(&scenario).unwrap_or_else(|error| panic!("{}", error.in_file(&file)));

    let mut writer = Writer::new(name, &start);
    let played = play_observed(&text, &mut |_, statement, session| writer.add(statement, session));
    let (transcript, lines) = played.session.map(|end| writer.finish(&end)).unwrap_or_default();

    let cited = lines.iter().flat_map(|line| &line.event.citations);
    Run {
        errors: played.errors.iter().map(|error| error.in_file(&file)).collect(),
        warnings: played.warnings.iter().map(|warning| warning.in_file(&file)).collect(),
        transcript,
        citations: cited
            .map(|it| (it.rule, it.facts.iter().map(|fact| fact.0).collect()))
            .collect(),
    }
}

pub fn scenario_file(name: impl AsRef<Path>) -> PathBuf {
    Path::new(SCENARIOS).join(name).with_added_extension("scenario")
}

/// The files below a folder, without the folder and their extension.
pub fn names_below(folder: &str, extension: &str) -> impl Iterator<Item = PathBuf> {
    let files = files_below(folder, extension).into_iter();
    files.map(move |file| file.strip_prefix(folder).unwrap().with_extension(""))
}
