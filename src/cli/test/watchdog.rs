//! Ends the program if one step of a learner's JavaScript does not return. QuickJS cannot be interrupted inside a slow built-in
//! function, such as `join` on a huge array.

use crate::cli::output::say;
use quorarium_engine::protocol::code::{Code, Fault};
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use std::{process, thread};

const SECONDS_MAX: u64 = 5;

pub struct Watched {
    code: Rc<dyn Code>,
    /// This counts the beginnings and ends of steps, so it is odd during a step.
    edges: Arc<AtomicU64>,
}

impl Watched {
    pub fn new(code: Rc<dyn Code>) -> Watched {
        let edges = Arc::new(AtomicU64::new(0));
        let watched = edges.clone();
        thread::spawn(move || {
            let (mut last, mut seconds) = (0, 0);
            while seconds < SECONDS_MAX {
                thread::sleep(Duration::from_secs(1));
                let now = watched.load(Ordering::Relaxed);
                seconds = if now == last && now % 2 == 1 { seconds + 1 } else { 0 };
                last = now;
            }
            say(format!(
                "Not finished: one step ran for more than {SECONDS_MAX} seconds. Check for a built-in function that works on a huge array or string."
            ));
            process::exit(3);
        });
        Watched { code, edges }
    }
}

impl Code for Watched {
    fn step(&self, question: &str) -> Result<String, Fault> {
        self.edges.fetch_add(1, Ordering::Relaxed);
        let answer = self.code.step(question);
        self.edges.fetch_add(1, Ordering::Relaxed);
        answer
    }
}
