//! The sentences that say how far a search for a counterexample got, and what it covered.

use super::job::Searching;
use quorarium_core::scenario::statement::MACHINE;
use quorarium_core::tools::find_bug::Case;
use quorarium_core::tools::find_bug::search::Progress;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::translation::tr;

/// The state of a search that has not proved its counterexample to be the shortest.
pub fn state(searching: &Searching) -> String {
    let progress = searching.progress();
    let runs = grouped(progress.runs.into());
    let ended = match () {
        _ if searching.has_crashed() => tr!(" The search crashed."),
        _ if progress.searched.as_ref().is_some_and(|it| it.is_out_of_memory) => {
            tr!(" The search stopped because it reached its memory limit.")
        }
        _ => "",
    };
    match &progress.searched {
        _ if progress.scenario.is_none() && searching.is_running() => {
            tr!("No violation yet after {runs} random runs.", runs)
        }
        _ if progress.scenario.is_none() && progress.is_done => {
            tr!(
                "The search stopped after {runs} random runs, which is the limit in the browser. This result does not prove that the protocol is safe without the rule.",
                runs
            )
        }
        _ if progress.scenario.is_none() => tr!(
            "The search found no violation in {runs} random runs. This result does not prove that the protocol is safe without the rule. Guess again to restart the search.{ended}",
            runs,
            ended
        ),
        _ if progress.is_stored && progress.lengths.len() == 1 => {
            tr!(
                "The search found no violation in {runs} random runs, so the page shows a saved counterexample.",
                runs
            )
        }
        _ if progress.is_stored => {
            tr!("This is a saved counterexample, which is shorter than any that the search found.")
                .to_string()
        }
        Some(searched) => {
            tr!(
                "This is the shortest counterexample so far. Any counterexample needs more than {depth} steps.{ended}",
                depth = searched.depth,
                ended
            )
        }
        None => tr!("This is the shortest counterexample so far.{ended}", ended),
    }
}

/// What was searched, and on which cluster.
pub fn small_print(case: &Case, progress: &Progress) -> String {
    let set = progress
        .scenario
        .iter()
        .flat_map(|text| text.lines())
        .filter_map(|line| line.strip_prefix("set "));
    let set: Vec<&str> = set.filter(|it| !it.starts_with(MACHINE)).collect();
    let set = (!set.is_empty()).then(|| {
        tr!("This run uses the following lab settings: {settings}.", settings = set.join(", "))
    });
    let searched = progress.searched.as_ref().map(|it| {
        tr!("The search looked for this violation in every schedule of up to {depth} steps ({situations} states). Scope: {scope}.", depth = it.depth, situations = grouped(it.situations), scope = it.scope)
    });
    let sooner = (case.failure == Failure::LostWrite).then(|| {
        tr!("Leader Completeness can be violated in fewer steps if no client is waiting for the entry that is lost.").to_string()
    });
    set.into_iter().chain(searched).chain(sooner).collect::<Vec<_>>().join(" ")
}
