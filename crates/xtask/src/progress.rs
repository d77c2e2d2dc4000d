//! Says every few seconds what is in progress, because a compiler can work for minutes without printing anything.

use std::sync::{Mutex, MutexGuard, Once, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

const INTERVAL: Duration = Duration::from_secs(5);

/// The steps that are running, each with the time at which it began.
static RUNNING: Mutex<Vec<(String, Instant)>> = Mutex::new(Vec::new());

fn running() -> MutexGuard<'static, Vec<(String, Instant)>> {
    RUNNING.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Does some work, and reports it by a name such as "compiling the web app" for as long as it takes.
pub fn step<T>(name: &str, work: impl FnOnce() -> T) -> T {
    static REPORTER: Once = Once::new();
    REPORTER.call_once(|| drop(thread::spawn(report)));
    let step = (name.to_owned(), Instant::now());
    running().push(step.clone());
    let result = work();
    running().retain(|other| *other != step);
    result
}

fn report() {
    loop {
        thread::sleep(INTERVAL);
        let steps = running();
        let times = steps.iter().map(|(name, start)| (name, start.elapsed().as_secs()));
        let long: Vec<String> = times
            .filter(|(_, time)| *time > 0)
            .map(|(name, time)| format!("{name} ({time} s)"))
            .collect();
        if !long.is_empty() {
            eprintln!("{:>12} {}", "Still", long.join(", "));
        }
    }
}
