//! The engine's figures, natively: events a second, bytes a kept step, and seeking. `cargo bench -p benchmarks`.

// A bench may look at a clock; the engine may not.
#![allow(clippy::disallowed_types)]

mod growth;
mod memory;
mod model_checker;
#[path = "../support/stateright_paxos.rs"]
mod stateright_paxos;
mod traces;
mod workload;

use quorarium_core::catalog;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::profile::Workload;
use std::hint::black_box;
use std::time::Instant;
use workload::{LONG, Work, history, percentile, places, world};

/// Measures all protocols, or those named on the command line. The name `growth` runs only the benchmarks of long runs,
/// `history` only those of the clients' history, `pbft` only those of PBFT, `traces` only that of the trace checker,
/// and `search` only that of the model checker.
fn main() {
    let named: Vec<String> = std::env::args().skip(1).filter(|word| word != "--bench").collect();
    if named == ["growth"] {
        return growth::print();
    }
    if named == ["history"] {
        return growth::print_history();
    }
    if named == ["pbft"] {
        return growth::print_pbft();
    }
    if named == ["traces"] {
        return traces::print();
    }
    if named == ["search"] {
        return model_checker::print();
    }
    let wanted = |name: &str| named.is_empty() || named.iter().any(|word| word == name);
    // A single transaction is over after a few dozen events, and PBFT has a benchmark of its own.
    let has_long_runs = |kind: &&dyn AnyProtocol| {
        !matches!(kind.profile().workload, Workload::Transaction(_))
            && kind.profile().name != "pbft"
    };
    for kind in catalog::loaded().filter(has_long_runs).filter(|kind| wanted(kind.profile().name)) {
        figures(kind, Work::Plain, kind.profile().name);
        if !kind.profile().components.is_empty() {
            figures(kind, Work::Kubernetes, "kubernetes");
        } else if kind.profile().is_administered {
            figures(kind, Work::Extended, &format!("{}, all", kind.profile().name));
        }
    }
}

fn figures(kind: &'static dyn AnyProtocol, work: Work, name: &str) {
    let bare = rate(|| drop(black_box(world(kind, work, LONG))));
    println!("{name:<11} events/s, world alone                  {bare:>12.0}");
    let kept = rate(|| drop(black_box(history(kind, work, LONG))));
    println!("{name:<11} events/s, with history                 {kept:>12.0}");
    let before = memory::held();
    let mut long = history(kind, work, LONG);
    let held = memory::held() - before;
    println!(
        "{name:<11} bytes a kept step                      {:>12.1}",
        held as f64 / LONG as f64
    );
    let mut times: Vec<f64> = Vec::new();
    for place in places(LONG, 2_000) {
        let start = Instant::now();
        long.seek(place);
        times.push(start.elapsed().as_secs_f64() * 1e3);
    }
    let median = percentile(&mut times, 50);
    println!("{name:<11} seek in {LONG} steps, median, ms     {median:>12.3}");
    let slow = percentile(&mut times, 99);
    println!("{name:<11} seek in {LONG} steps, p99, ms        {slow:>12.3}");
}

/// Events a second: the median of five runs, the first thrown away.
fn rate(run: impl Fn()) -> f64 {
    let mut rates: Vec<f64> = (0..6)
        .map(|_| {
            let start = Instant::now();
            run();
            LONG as f64 / start.elapsed().as_secs_f64()
        })
        .skip(1)
        .collect();
    percentile(&mut rates, 50)
}
