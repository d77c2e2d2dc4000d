//! The time to check a trace, against the time to only parse its JSON.

#[path = "../tools/traces/simulated.rs"]
mod simulated;

use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::tools::trace::{self, Names};
use serde_json::Value;
use std::hint::black_box;
use std::time::Instant;

fn trace_of(rounds: usize) -> String {
    let round =
        String::from_iter((1..=9).map(|it| format!("request x={it} as c{it}\n"))) + "run 300ms\n";
    let text = format!(
        "cluster raft 5\nset snapshot-after 100\nset loss 5%\nrun 1s\n{}",
        round.repeat(rounds)
    );
    let session = open_scenario(&text).unwrap().session;
    let mut writer = simulated::Writer::new(session.world());
    session.history().visit(1, session.last_step(), &mut |world, event| {
        event.iter().for_each(|it| writer.step(world, it))
    });
    writer.text
}

/// The shortest of five runs, in seconds.
fn time(work: &dyn Fn()) -> f64 {
    let once = |_| {
        let start = Instant::now();
        work();
        start.elapsed().as_secs_f64()
    };
    (0..5).map(once).fold(f64::MAX, f64::min)
}

pub fn print() {
    let [short, long] = [100, 1_000].map(|rounds| {
        let text = trace_of(rounds);
        let parsing = time(&|| text.lines().for_each(|it| drop(black_box(it.parse::<Value>()))));
        let checking = time(&|| {
            let trace =
                trace::read(&mut text.as_bytes(), &Names::default(), (u64::MAX, "")).unwrap();
            black_box(trace.check().text());
        });
        println!(
            "{} KB: checking takes {checking:.3} s, which is {:.2} times the parsing",
            text.len() / 1_000,
            checking / parsing
        );
        (text.len() as f64, checking)
    });
    println!("{:.1} times the trace takes {:.1} times as long", long.0 / short.0, long.1 / short.1);
}
