//! Random runs from the state that a session is in.

use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

/// Starts elections or proposals while nodes are cut off or restarted at random, in rounds that often end halfway.
pub fn disturb(session: &mut Session, random: &mut ChaCha8Rng) {
    let names = session.facts().names();
    for _ in 0..8 {
        let [one, other] = [(); 2].map(|()| &names[random.random_range(0..names.len())]);
        let (value, steps) = (random.random::<u32>(), random.random_range(1..30));
        let fault = match random.random_range(0..4) {
            0 => format!("crash {one}\nrestart {one}"),
            _ => format!("isolate {one}"),
        };
        let lines = format!(
            "heal\n{fault}\ntimeout {other}\npropose {other} v{value}\nstep {steps}\nrequest x={value}\nstep {}",
            random.random_range(1..12)
        );
        for line in lines.lines() {
            // Each protocol rejects some of these lines, and there may be nothing to heal or no leader to ask.
            let _ = session.perform(&parse_statement(line).unwrap());
        }
    }
}

/// The first of this many random runs that violates an invariant, as a scenario.
pub fn violation(start: &Session, runs: u64) -> Option<String> {
    let seed = start.fingerprint();

    (0..runs).find_map(|run| {
        let mut session = start.restarted().unwrap();
        for line in ["timers auto", "network auto"] {
            session.perform(&parse_statement(line).unwrap()).unwrap();
        }
        disturb(&mut session, &mut ChaCha8Rng::seed_from_u64(seed ^ run));

        let breach = session.world().breaches().first()?;
        Some(format!("# {}\n{}", breach.because, session.to_scenario()))
    })
}
