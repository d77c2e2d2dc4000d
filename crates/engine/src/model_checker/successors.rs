//! The successors of a row. Computing them changes nothing but caches, so several threads can do it.

use super::bounds::{Bounded, Spent};
use super::footprint::{Footprint, NEXT_LEADER};
use super::moves::{Move, first_request, is_asked, kind_of_timer};
use super::row::{Row, TIED};
use super::slice::Slices;
use super::tables::{DUPLICATES, Local, Lookup, Tables};
use super::{Bounds, Question};
use crate::sim::network::pair;
use crate::sim::world::World;

/// A state that one step leads to.
#[derive(Clone, Copy)]
pub struct Successor {
    pub digest: u64,
    pub step: u32,
    /// Where its row begins among the words of its list.
    pub start: u32,
    /// The index from 1 of the failure that the step causes.
    pub failure: u8,
    /// A shortest schedule that passes through it has at least this many more steps.
    pub needed: u8,
    /// False if the watch is known to be false there.
    pub may_be_goal: bool,
}

#[derive(Default)]
pub struct Successors {
    pub list: Vec<Successor>,
    pub words: Vec<u32>,
}

impl Successors {
    pub fn row(&self, successor: &Successor) -> &[u32] {
        let words = &self.words[successor.start as usize..];
        &words[..Row::length(words)]
    }
}

/// The buffers of one thread.
#[derive(Default)]
pub struct Scratch {
    now: Row,
    next: Row,
    /// For each link, a number of messages.
    queued: Vec<u32>,
    /// The indexes of the messages that can arrive.
    foremost: Vec<usize>,
    pub found: Successors,
}

/// What decides the successors of a row, besides the protocol.
pub struct Generator {
    pub bounds: Bounds,
    pub size: usize,
    pub has_connections: bool,
    /// True if a delivery is a step even if it changes nothing, because it lets later messages through.
    pub keeps_order: bool,
    is_fifo: bool,
    is_coarse: bool,
    first_request: u8,
    pub timers: Vec<Bounded>,
    /// For each node, whether it receives requests when it is not the leader, and when it is.
    is_asked: Vec<[bool; 2]>,
    /// The number of loose ends that a schedule may have at its end, if the search counts them.
    pub witnesses: Option<usize>,
    needs_ghost: bool,
    needs_election: bool,
    /// What is known about the way to the goals.
    pub slices: Option<Slices>,
    /// If this is not empty, only steps with the same input as one of these transitions are taken.
    pub only_like: Vec<u32>,
    /// True if a similar input is enough for that.
    pub allows_similar: bool,
}

impl Generator {
    pub fn new(
        world: &World,
        question: &Question,
        footprint: Option<&Footprint>,
        needs_ghost: bool,
    ) -> Generator {
        let (cluster, has_connections) = (world.cluster(), world.has_connections());
        // The ghost variables can depend on any step, and a coarse step or a broken connection involves several nodes.
        let has_loose_ends = !needs_ghost && !question.is_coarse && !has_connections;
        let witnesses = footprint.and_then(|it| it.witnesses);
        let is_asked = |node| [false, true].map(|leads| is_asked(world, node, leads));
        Generator {
            bounds: question.bounds,
            size: cluster.size(),
            has_connections,
            keeps_order: world.keeps_order(),
            is_fifo: world.are_members_fifo(),
            is_coarse: question.is_coarse,
            first_request: first_request(world),
            timers: (0..world.protocol().timer_count())
                .map(|it| kind_of_timer(world, it))
                .collect(),
            is_asked: cluster.nodes().map(is_asked).collect(),
            witnesses: witnesses.filter(|it| *it < cluster.size() && has_loose_ends),
            needs_ghost,
            needs_election: footprint.is_some_and(|it| it.reads(NEXT_LEADER)),
            slices: None,
            only_like: Vec::new(),
            allows_similar: false,
        }
    }

    /// The moves of a node other than deliveries, after this many requests, each with the bound that it counts toward.
    pub fn moves(
        &self,
        local: &Local,
        requests: u8,
    ) -> impl Iterator<Item = (Move, Option<Bounded>)> + use<'_> {
        let Local { node, is_up, leads, timers, .. } = *local;
        let set = (0..).zip(&self.timers).filter(move |(timer, _)| timers >> timer & 1 == 1);
        let is_asked = is_up && self.is_asked[node.index()][usize::from(leads)];
        let request = Move::Ask(node, self.first_request.saturating_add(requests));
        let last = match is_up {
            true => (Move::Crash(node), Some(Bounded::Crash)),
            false => (Move::Restart(node), None),
        };
        set.map(move |(timer, kind)| (Move::Fire(node, timer), Some(*kind)))
            .chain(is_asked.then_some((request, Some(Bounded::Request))))
            .chain([last])
    }

    /// Lists the successors of a stored row, up to the first that causes a failure. Returns `None` if a step is missing.
    pub fn expand(
        &self,
        parts: &mut impl Lookup,
        row: &[u32],
        scratch: &mut Scratch,
    ) -> Option<()> {
        scratch.found.list.clear();
        scratch.found.words.clear();
        scratch.now.load(row);
        scratch.now.sum(parts.tables(), self.size);
        self.find_foremost(parts.tables(), scratch);
        for at in self.size..scratch.now.parts.len() {
            if self.message(parts, at, scratch)? > 0 {
                return Some(());
            }
        }
        for node in 0..self.size {
            let (before, spent) = (scratch.now.parts[node], scratch.now.spent);
            for (step, kind) in self.moves(parts.tables().local(before), spent.of(Bounded::Request))
            {
                let after = kind.map_or(Some(spent), |kind| spent.after(kind, &self.bounds));
                let Some(after) = after else { continue };
                let transition = parts.transition(before, step, None)?;
                if self.skips(parts.tables(), spent, transition) {
                    continue;
                }
                scratch.next.copy(&scratch.now, after);
                let failure = self.apply(parts, &mut scratch.next, transition)?;
                self.emit(parts.tables(), transition, failure, scratch);
                if failure > 0 {
                    return Some(());
                }
            }
        }
        Some(())
    }

    fn skips(&self, tables: &Tables, spent: Spent, transition: u32) -> bool {
        let is_alike = |other: &u32| match self.allows_similar {
            true => self.are_similar(tables, [transition, *other]),
            false => tables.step(transition).step == tables.step(*other).step,
        };
        !(self.only_like.is_empty() || self.only_like.iter().any(is_alike))
            || self.slices.as_ref().is_some_and(|it| it.after(spent).is_useless(transition))
    }

    /// True if two transitions are the same move in the same epoch, or deliver messages of the same kind and epoch on the
    /// same link. Where messages keep their order, those ahead of a message have to arrive too, so the same link is enough.
    fn are_similar(&self, tables: &Tables, transitions: [u32; 2]) -> bool {
        let both = transitions.map(|it| tables.step(it));
        match both.map(|it| it.heard.map(|letter| tables.letter(letter))) {
            [Some(a), Some(b)] => {
                (a.from, a.to) == (b.from, b.to) && (self.keeps_order || a.label == b.label)
            }
            _ => {
                let [a, b] = both.map(|it| (it.step, tables.local(it.before).epoch));
                a == b
            }
        }
    }

    /// Calls `visit` with the index of each message, and the number of messages before it on its link.
    fn each_position(
        &self,
        tables: &Tables,
        (row, queued): (&Row, &mut Vec<u32>),
        mut visit: impl FnMut(usize, u32),
    ) {
        queued.clear();
        queued.resize(self.size * self.size, 0);
        for (at, part) in (self.size..).zip(&row.parts[self.size..]) {
            let letter = tables.letter(*part);
            let ahead = &mut queued[letter.from.index() * self.size + letter.to.index()];
            visit(at, *ahead);
            *ahead += 1;
        }
    }

    fn find_foremost(&self, tables: &Tables, Scratch { now, queued, foremost, .. }: &mut Scratch) {
        foremost.clear();
        if self.is_fifo {
            let visit = |at, ahead| foremost.extend((ahead == 0).then_some(at));
            self.each_position(tables, (now, queued), visit);
        }
    }

    /// The digest of the row in `next`, after dropping the messages that can no longer matter.
    fn digest(&self, tables: &Tables, Scratch { next, queued, .. }: &mut Scratch) -> u64 {
        let mut order = 0_u64;
        if self.is_fifo {
            self.each_position(tables, (next, queued), |at, ahead| {
                let digest = tables.letter(next.parts[at]).digests[0];
                order = order.wrapping_add(digest.rotate_left(7 * ahead).wrapping_sub(digest));
            });
        } else if let Some(slices) = self.slices.as_ref().filter(|_| !self.keeps_order) {
            let slice = slices.after(next.spent);
            let receiver = |row: &Row, letter| row.parts[tables.letter(letter).to.index()];
            next.lose(tables, self.size, |row, letter| {
                slice.is_dead(receiver(row, letter), letter)
            });
        }
        next.digest(tables, order)
    }

    /// Lists a row as if a step had led to it.
    pub fn list(&self, tables: &Tables, row: &Row, scratch: &mut Scratch) {
        scratch.next.clone_from(row);
        self.emit(tables, 0, 0, scratch);
    }

    fn emit(&self, tables: &Tables, step: u32, failure: u8, scratch: &mut Scratch) {
        let digest = self.digest(tables, scratch);
        let Scratch { next, found, .. } = scratch;
        let distance = self.slices.as_ref().map_or(0, |slices| {
            slices.after(next.spent).distance(&next.parts[..self.size], next.elected)
        });
        let loose = next.loose.iter().filter(|it| **it != TIED).count();
        let needed = distance.max(loose.saturating_sub(self.witnesses.unwrap_or(0)) as u8);
        let (start, may_be_goal) = (found.words.len() as u32, distance == 0);
        found.list.push(Successor { digest, step, start, failure, needed, may_be_goal });
        next.store(&mut found.words);
    }

    /// Lists the successors in which the message at an index is duplicated or delivered, and returns the failure.
    fn message(&self, parts: &mut impl Lookup, at: usize, scratch: &mut Scratch) -> Option<u8> {
        let (spent, letter) = (scratch.now.spent, scratch.now.parts[at]);
        if let Some(after) = spent.after(Bounded::Duplicate, &self.bounds)
            && !(self.is_fifo && self.has_connections)
        {
            scratch.next.copy(&scratch.now, after);
            scratch.next.send(parts.tables(), letter);
            self.emit(parts.tables(), DUPLICATES + letter, 0, scratch);
        }
        if self.is_fifo && !scratch.foremost.contains(&at) {
            return Some(0);
        }
        let mut step = self.arrival(parts, &scratch.now, at)?;
        if !self.keeps_order && parts.tables().step(step).is_idle()
            || self.skips(parts.tables(), spent, step)
        {
            return Some(0);
        }
        scratch.next.copy(&scratch.now, spent);
        let mut failure = self.deliver(parts, &mut scratch.next, at, step)?;
        if self.is_coarse && failure == 0 {
            let (tables, next, new) =
                (parts.tables(), &mut scratch.next, scratch.now.parts.len() - 1);
            let is_reply = |at: &usize| {
                let reply = tables.letter(next.parts[*at]);
                reply.is_reply && reply.to == tables.letter(letter).from
            };
            if let Some(reply) = (new..next.parts.len()).find(is_reply) {
                let second = self.arrival(parts, next, reply)?;
                // A reply that would change nothing now is dropped.
                if parts.tables().step(second).is_idle() {
                    next.take(parts.tables(), reply, false);
                } else {
                    failure = self.deliver(parts, next, reply, second)?;
                    step = parts.pair([step, second])?;
                }
            }
        }
        self.emit(parts.tables(), step, failure, scratch);
        Some(failure)
    }

    /// The transition that delivers the message at an index of a row.
    fn arrival(&self, parts: &mut impl Lookup, row: &Row, at: usize) -> Option<u32> {
        let letter = parts.tables().letter(row.parts[at]);
        let (before, step) = (row.parts[letter.to.index()], Move::Deliver(letter.digests[0]));
        parts.transition(before, step, Some(row.parts[at]))
    }

    fn deliver(&self, parts: &mut impl Lookup, row: &mut Row, at: usize, step: u32) -> Option<u8> {
        let tables = parts.tables();
        let letter = row.take(tables, at, self.is_fifo);
        if let Some(loose) = row.loose.get_mut(tables.letter(letter).from.index())
            && *loose != TIED
            && tables.step(*loose).sent.contains(&letter)
        {
            *loose = TIED;
        }
        self.apply(parts, row, step)
    }

    /// Applies a transition to a row, and returns the failure that it causes.
    fn apply(&self, parts: &mut impl Lookup, row: &mut Row, number: u32) -> Option<u8> {
        let tables = parts.tables();
        let transition = tables.step(number);
        let node = tables.local(transition.after).node.index();
        let broken = tables.connections[row.connections as usize].broken[node];
        let receivers =
            || transition.sent.iter().map(|letter| (*letter, tables.letter(*letter).to));
        if self.has_connections {
            let is_reset = receivers()
                .any(|(_, to)| broken.contains(to) && tables.local(row.parts[to.index()]).is_up);
            let starts_or_stops = matches!(transition.step, Move::Crash(_) | Move::Restart(_));
            if is_reset || starts_or_stops || !transition.closed.is_empty() {
                return self.apply_joint(parts, row, number);
            }
        }
        self.change(tables, row, number);
        receivers()
            .filter(|(_, to)| !broken.contains(*to))
            .for_each(|(it, _)| row.send(tables, it));
        if let Some(loose) = row.loose.get_mut(node) {
            // Leaving out a request would change the values of later ones, so every request counts as needed.
            *loose = if matches!(transition.step, Move::Ask(..)) { TIED } else { number };
        }
        self.judge(parts, row, number)
    }

    fn apply_joint(&self, parts: &mut impl Lookup, row: &mut Row, first: u32) -> Option<u8> {
        let number = parts.joint(first, row.connections, &row.parts[..self.size])? as usize;
        let tables = parts.tables();
        let joint = &tables.joints[number];
        row.connections = joint.connections;
        row.lose(tables, self.size, |_, letter| {
            joint.cleared.contains(&pair(tables.letter(letter).from, tables.letter(letter).to))
        });
        joint.sent.iter().for_each(|letter| row.send(tables, *letter));
        joint.changes.iter().for_each(|change| self.change(tables, row, *change));
        for at in 0..joint.changes.len() {
            let change = parts.tables().joints[number].changes[at];
            if let failure @ 1.. = self.judge(parts, row, change)? {
                return Some(failure);
            }
        }
        Some(0)
    }

    fn change(&self, tables: &Tables, row: &mut Row, transition: u32) {
        let transition = tables.step(transition);
        row.put_local(tables, transition.after);
        if self.needs_election && row.elected.is_none() {
            row.elected = tables.elected_by(transition);
        }
    }

    fn judge(&self, parts: &mut impl Lookup, row: &mut Row, transition: u32) -> Option<u8> {
        if !self.needs_ghost {
            return Some(0);
        }
        let verdict = parts.verdict(row.memory, transition, &row.parts[..self.size])?;
        row.put_memory(parts.tables(), verdict.memory);
        Some(verdict.failure)
    }
}
