//! Computes the successors of queued rows on several threads.
//!
//! The threads only read. They leave out the successors that are already known, and give up on a row that needs a step that
//! is not cached yet. One thread then adds the results in the order of the queue, so the number of threads changes neither
//! the states nor the counterexample.

use super::row::Row;
use super::successors::{Generator, Scratch, Successor, Successors};
use super::table::Seen;
use super::tables::Tables;
use std::collections::VecDeque;
use std::ops::Range;

/// The threads that a search may use. The simulator starts none itself, because a browser has none.
#[derive(Clone, Copy)]
pub struct Threads {
    /// How many jobs can run at once.
    pub count: usize,
    /// Runs some jobs, and returns once all of them have finished.
    pub run: fn(Vec<Job>),
}

/// The work for one thread.
pub type Job<'a> = Box<dyn FnOnce() + Send + 'a>;

/// What the threads read.
type Shared<'a> = (&'a Generator, &'a Tables, &'a Seen);

/// The results for one chunk of the queue.
#[derive(Default)]
struct Expanded {
    found: Successors,
    /// For each row that is still to be read, its successors in the list, unless the thread gave up on it.
    rows: VecDeque<Option<Range<usize>>>,
}

/// The results for the first chunks of the queue.
#[derive(Default)]
pub struct Ahead(VecDeque<Expanded>);

impl Ahead {
    /// Moves on to the chunk that is now the first. If there are no results for it, each thread expands one chunk.
    pub fn advance(&mut self, threads: Threads, chunks: &VecDeque<Vec<u32>>, shared: Shared) {
        self.0.pop_front();
        // The last chunk is still growing.
        let full = chunks.len() - 1;
        if !self.0.is_empty() || full < 2 {
            return;
        }
        self.0.resize_with(full.min(threads.count), Expanded::default);
        let mut jobs: Vec<Job> = Vec::new();
        for (chunk, result) in chunks.iter().zip(&mut self.0) {
            jobs.push(Box::new(move || *result = expand(chunk, shared)));
        }
        (threads.run)(jobs);
    }

    /// The successors of the next row of the first chunk, if they have been computed.
    pub fn next_row(&mut self) -> Option<(&Successors, &[Successor])> {
        let Expanded { found, rows } = self.0.front_mut()?;
        Some((found, &found.list[rows.pop_front()??]))
    }
}

fn expand(mut chunk: &[u32], (generator, mut tables, seen): Shared) -> Expanded {
    let (mut scratch, Expanded { mut found, mut rows }) = (Scratch::default(), Expanded::default());
    let mut listed = Seen::default();
    while !chunk.is_empty() {
        let first = found.list.len();
        rows.push_back(generator.expand(&mut tables, chunk, &mut scratch).map(|()| {
            let all = &scratch.found;
            seen.prefetch(all.list.iter().map(|it| it.digest));
            for new in &all.list {
                let is_known = |known: &Seen| known.get(new.digest).is_some();
                if new.failure == 0 && (is_known(&listed) || is_known(seen)) {
                    continue;
                }
                // A successor that needs more steps may be dropped, and then a later copy of it still counts.
                if new.needed == 0 {
                    listed.insert(new.digest);
                }
                found.list.push(Successor { start: found.words.len() as u32, ..*new });
                found.words.extend_from_slice(all.row(new));
            }
            first..found.list.len()
        }));
        chunk = &chunk[Row::length(chunk)..];
    }
    Expanded { found, rows }
}
