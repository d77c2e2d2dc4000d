//! The model in which a state is a row of numbers, and a step is looked up in a table.

use super::ahead::{Ahead, Threads};
use super::footprint::Footprint;
use super::parts::Parts;
use super::row::{Row, TIED};
use super::slice::NEVER;
use super::successors::{Generator, Scratch, Successor, Successors};
use super::table::Seen;
use super::tables::Tables;
use super::{Question, Trail};
use crate::protocol::theory::Theory;
use crate::sim::swarm::Failure;
use crate::sim::world::World;
use std::collections::VecDeque;

/// The number of words in a chunk of the queue.
const CHUNK: usize = 1 << 16;

pub struct Rows {
    pub parts: Parts,
    pub generator: Generator,
    pub first: Row,
    pub threads: Option<Threads>,
    queue: Queue,
    /// The successors that threads have computed for the first chunks of the queue.
    ahead: Ahead,
    scratch: Scratch,
}

/// The rows that wait to be expanded.
#[derive(Default)]
struct Queue {
    /// They are stored in chunks, so that those already read can be freed.
    chunks: VecDeque<Vec<u32>>,
    /// The number of words that have been read from the first chunk.
    read: usize,
    /// The views of the states so far, if the search has a watch.
    views: Option<Seen>,
    row: Row,
}

impl Rows {
    pub(super) fn new(
        world: &World,
        theory: Theory,
        question: &Question,
        footprint: Option<&Footprint>,
        trail: &mut Trail,
    ) -> Rows {
        let is_symmetric = !question.ignores_symmetry && !world.keeps_order();
        let mut parts = Parts::new(world, theory, &question.harms, is_symmetric, footprint);
        let generator = Generator::new(world, question, footprint, parts.ghosts.are_needed());
        let mut first = Row::default();
        first.parts = parts.of_world();
        first.loose = vec![TIED; generator.witnesses.map_or(0, |_| generator.size)];
        first.sum(&parts.tables, generator.size);
        let queue = Queue { views: footprint.map(|_| Seen::default()), ..Queue::default() };
        let (ahead, scratch) = Default::default();
        let mut rows = Rows { parts, generator, first, threads: None, queue, ahead, scratch };
        rows.restart(trail);
        rows
    }

    /// Queues nothing but the first state. No step leads to it, and the search checks it separately.
    pub(super) fn restart(&mut self, trail: &mut Trail) {
        (self.ahead, self.scratch) = Default::default();
        let views = self.queue.views.as_ref().map(|_| Seen::default());
        self.queue = Queue { views, ..Queue::default() };
        self.generator.list(&self.parts.tables, &self.first, &mut self.scratch);
        let found = &self.scratch.found;
        trail.add(found.list[0].digest, 0, 0);
        self.queue.push(found.row(&found.list[0]));
    }

    /// Expands the oldest queued state, which has this number, and queues its new successors. It stops at a step that
    /// causes a failure.
    pub(super) fn expand(&mut self, number: u32, trail: &mut Trail) -> Option<(Failure, u32)> {
        let Rows { parts, generator, queue, ahead, scratch, .. } = self;
        if queue.read == queue.chunks[0].len() {
            queue.chunks.pop_front();
            queue.read = 0;
            if let Some(threads) = self.threads.filter(|_| !cfg!(target_arch = "wasm32")) {
                ahead.advance(threads, &queue.chunks, (generator, &parts.tables, &trail.seen));
            }
        }
        let row = &queue.chunks[0][queue.read..];
        queue.read += Row::length(row);
        let (found, list) = ahead.next_row().unwrap_or_else(|| {
            generator.expand(parts, row, scratch);
            (&scratch.found, &scratch.found.list)
        });
        trail.seen.prefetch(list.iter().map(|it| it.digest));
        for successor in list {
            if let Some(failure) = parts.ghosts.failure(successor.failure) {
                return Some((failure, successor.step));
            }
            if trail.seen.get(successor.digest).is_none() {
                queue.offer((&parts.tables, generator.size), (found, successor), number, trail);
            }
        }
        None
    }

    pub fn bytes(&self) -> usize {
        4 * CHUNK * self.queue.chunks.len()
            + self.parts.bytes()
            + self.queue.views.as_ref().map_or(0, Seen::bytes)
    }
}

impl Queue {
    /// Adds a new state, unless too few steps are left for it.
    fn offer(
        &mut self,
        (tables, size): (&Tables, usize),
        (found, successor): (&Successors, &Successor),
        parent: u32,
        trail: &mut Trail,
    ) {
        if usize::from(successor.needed) > trail.steps_left {
            trail.has_pruned |= successor.needed != NEVER;
            return;
        }
        trail.add(successor.digest, parent, successor.step);
        let words = found.row(successor);
        if let Some(views) = self.views.as_mut().filter(|_| successor.may_be_goal) {
            let row = &mut self.row;
            row.load(words);
            let elected = row.elected.map_or(0, |node| u64::from(node.0) + 1);
            let globals = tables.memories[row.memory as usize].view.rotate_left(elected as u32);
            let nodes = row.parts[..size].iter().map(|it| tables.local(*it).view);
            let is_new = views.insert(nodes.fold(globals, u64::wrapping_add));
            trail.candidates.extend(is_new.then_some((parent, successor.step)));
        }
        // A state at the depth limit is never expanded.
        if self.views.is_none() || trail.steps_left > 0 {
            self.push(words);
        }
    }

    fn push(&mut self, row: &[u32]) {
        if self.chunks.back().is_none_or(|chunk| chunk.len() + row.len() > CHUNK) {
            self.chunks.push_back(Vec::with_capacity(CHUNK));
        }
        if let Some(chunk) = self.chunks.back_mut() {
            chunk.extend_from_slice(row);
        }
    }
}
