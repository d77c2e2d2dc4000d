//! Operators, as PD calls them. Each is a goal for one range, which the allocator reaches through a sequence of orders.
//!
//! An operator remembers only its goal. Its next order follows from the newest descriptor, and is repeated until that
//! descriptor changes. So orders may be lost, delayed or duplicated, and leaders may change.

use super::descriptor::{Change, Descriptor, Epoch, Key, RangeId, check_word};
use super::network::{Body, Envelope};
use super::range::{Range, ReplicaId};
use super::rules::{
    ASK_BEFORE_TRANSFER, FREEZE_BEFORE_MERGE, LEARNER_FIRST, MERGE_SAME_STORES, ORDER_EPOCH,
    ROLL_BACK, SPLIT_IN_LOG,
};
use super::store::Store;
use super::{Event, MultiRaft, NEVER, REPLICAS_MAX, SECOND, StoreId, StoreSet, store_name};
use crate::protocol::Protocol;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::erased::Input;
use crate::protocol::membership::{AdminRequest, JoinAs};
use crate::protocol::time::Micros;
use crate::protocols::raft::node::RaftTimer;
use crate::translation::tr;
use std::rc::Rc;

/// The time after which an order is repeated.
const REPEAT: Micros = Micros::from_millis(100);
/// The time after which an operator gives up.
const PATIENCE: Micros = Micros::from_millis(15_000);
/// The maximum number of replicas over a range's lifetime, because each needs its own bit in a set of nodes.
pub(super) const LIVES_MAX: usize = 32;

/// The goal of an operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// Transfer the leadership to this store.
    Transfer(StoreId),
    /// Move a replica from the first store to the second.
    Move(StoreId, StoreId),
    /// Split at this key.
    Split(Key),
    /// Merge with this range, which is the right neighbor.
    Merge(RangeId),
    /// Undo a move or a merge that is half done.
    RollBack,
}

pub(super) struct Operator {
    pub goal: Goal,
    /// True if a statement set the goal, so that no rule has been cited for it.
    is_by_hand: bool,
    deadline: Micros,
    due: Micros,
}

/// What the allocator asks of a leader.
pub(super) enum Order {
    Transfer(StoreId),
    Add(StoreId, JoinAs),
    /// Replace the voter on the first store with the learner on the second.
    Replace(StoreId, StoreId),
    Remove(StoreId),
    Append(Change),
    Merge(RangeId),
}

enum Next {
    Done,
    Wait,
    Send(RangeId, Order),
}

impl MultiRaft {
    /// The newest descriptor of a range, or why it has none.
    pub fn descriptor(&self, id: RangeId) -> Result<&Rc<Descriptor>, String> {
        match self.ranges.get(id.index()) {
            None => {
                Err(format!("range {id} does not exist: the last range is r{}", self.ranges.len()))
            }
            Some(Range { merged_in: Some(_), descriptor, .. }) => Err(format!(
                "{id} was merged: its first key is now in {}",
                self.locate(&descriptor.start)
            )),
            Some(range) => Ok(&range.descriptor),
        }
    }

    /// The range to the right of another.
    pub fn neighbour(&self, range: RangeId) -> Option<RangeId> {
        self.allocator.directory.get(&self.range(range).descriptor.end).copied()
    }

    /// Gives the allocator a goal, even if it is off. The error says what would be possible instead.
    pub fn order(&mut self, range: RangeId, goal: Goal) -> Result<(), String> {
        self.check_goal(range, &goal)?;
        let other = if let Goal::Merge(right) = goal { right } else { range };
        if let Some(busy) = [range, other].into_iter().find(|it| self.operator_of(*it).is_some()) {
            return Err(format!(
                "another change to {busy} is in progress: run the simulation until it finishes"
            ));
        }
        self.begin(range, goal, true);
        Ok(())
    }

    pub(super) fn check_goal(&self, range: RangeId, goal: &Goal) -> Result<(), String> {
        let it = self.descriptor(range)?;
        let running = self.stores_where(Store::is_running);
        let take = |stores: StoreSet, otherwise: &str| match stores
            .iter()
            .map(store_name)
            .collect::<Vec<_>>()
        {
            names if names.is_empty() => otherwise.to_string(),
            names => format!("try {}", names.join(" or ")),
        };
        let free = || take(running - it.voters, "restart or add a store first");
        let followers = || {
            take(
                (it.voters & running) - self.range(range).led_by().into_iter().collect(),
                "no other replica is running",
            )
        };
        let is_out = |store: StoreId| {
            format!(
                "{} is {}",
                store_name(store),
                if self.store(store).is_down { "down" } else { "paused" }
            )
        };
        Err(match *goal {
            Goal::Transfer(to) if !it.voters.contains(to) => {
                format!("{} has no replica of {range}: {}", store_name(to), followers())
            }
            Goal::Transfer(to) if !running.contains(to) => {
                format!("{}: {}", is_out(to), followers())
            }
            Goal::Transfer(to) if self.range(range).led_by() == Some(to) => {
                format!(
                    "{} is already the most recent leader of {range}: {}",
                    store_name(to),
                    followers()
                )
            }
            Goal::Move(from, _) if !it.voters.contains(from) => {
                format!("{} has no replica of {range}: {}", store_name(from), take(it.voters, ""))
            }
            Goal::Move(_, to) if it.voters.contains(to) => {
                format!("{} already has a replica of {range}: {}", store_name(to), free())
            }
            Goal::Move(_, to) if !running.contains(to) => format!("{}: {}", is_out(to), free()),
            Goal::Move(..) if self.range(range).replicas.len() >= LIVES_MAX => format!(
                "{range} has reached the simulator's lifetime limit of {LIVES_MAX} replicas: move a different range"
            ),
            Goal::Split(_) if self.ranges.len() as u32 >= REPLICAS_MAX / self.setup.replicas => {
                "the cluster has reached the maximum number of ranges: start with fewer ranges"
                    .to_string()
            }
            Goal::Split(ref key) if !it.can_split_at(key) => {
                let such = it.middle().map(|key| format!(", such as {key}")).unwrap_or_default();
                let other = if it.contains(key) {
                    String::new()
                } else {
                    format!(", or split {}, which holds {key}", self.locate(key))
                };
                format!(
                    "{range} holds the keys {}: choose a key inside that span{such}{other}",
                    it.span()
                )
            }
            Goal::Split(ref key) => return check_word(key),
            _ => return Ok(()),
        })
    }

    pub(super) fn begin(&mut self, range: RangeId, goal: Goal, is_by_hand: bool) {
        self.allocator.operators.insert(
            range,
            Operator { goal, is_by_hand, deadline: self.now + PATIENCE, due: NEVER },
        );
        self.operate_at(range, self.now);
    }

    fn operate_at(&mut self, range: RangeId, due: Micros) {
        if let Some(operator) = self.allocator.operators.get_mut(&range) {
            let before = std::mem::replace(&mut operator.due, due);
            self.reschedule(Event::Operator(range), before, due);
        }
    }

    /// The range whose operator is working on this range: the range itself, or the neighbor that is absorbing it.
    pub(super) fn operator_of(&self, range: RangeId) -> Option<RangeId> {
        self.allocator
            .operators
            .iter()
            .find(|(id, it)| **id == range || it.goal == Goal::Merge(range))
            .map(|(id, _)| *id)
    }

    /// Continues a range's operator after the range has changed. A half-done change without an operator is rolled back.
    pub(super) fn attend(&mut self, range: RangeId) {
        match self.operator_of(range) {
            Some(owner) => self.operate_at(owner, self.now),
            None if matches!(self.next_to_roll_back(range), Next::Done) => {}
            None => self.begin(range, Goal::RollBack, false),
        }
    }

    pub(super) fn operate(&mut self, range: RangeId) {
        let Some(Operator { goal, deadline, is_by_hand, .. }) =
            self.allocator.operators.get(&range)
        else {
            return;
        };
        let (goal, is_by_hand, is_late) = (goal.clone(), *is_by_hand, *deadline <= self.now);
        match self.next_order(range, &goal) {
            Next::Done => self.note_reached(range, &goal, is_by_hand),
            _ if is_late && goal != Goal::RollBack => self.tell(
                &ROLL_BACK,
                tr!("The change to {range} did not finish within 15 s, so the allocator cancels it.", range),
            ),
            next => {
                if let Next::Send(to, order) = next {
                    self.send_order(to, order);
                }
                return self.operate_at(range, self.now + if is_late { SECOND } else { REPEAT });
            }
        }
        self.allocator.operators.remove(&range);
        self.attend(range);
        if let Goal::Merge(right) = goal {
            self.attend(right);
        }
        self.hurry_allocator();
    }

    fn note_reached(&mut self, range: RangeId, goal: &Goal, is_by_hand: bool) {
        let (count, says) = match *goal {
            Goal::Transfer(to) => (
                &mut self.allocator.transfers,
                tr!(
                    "{store} is now the leader of {range}. The new leader already had the log, so no data was copied.",
                    store = store_name(to),
                    range
                ),
            ),
            Goal::Move(from, to) => (
                &mut self.allocator.moves,
                tr!(
                    "{range} now has a replica on {to} instead of on {from}.",
                    range,
                    to = store_name(to),
                    from = store_name(from)
                ),
            ),
            _ => return,
        };
        *count += 1;
        if is_by_hand {
            self.history.tell(self.now, None, says);
        }
    }

    fn next_order(&mut self, range: RangeId, goal: &Goal) -> Next {
        let it = self.range(range);
        match *goal {
            _ if it.merged_in.is_some() => Next::Done,
            Goal::Transfer(to) if it.led_by() == Some(to) => Next::Done,
            Goal::Transfer(to) => Next::Send(range, Order::Transfer(to)),
            Goal::Split(ref key) if !it.descriptor.contains(key) => Next::Done,
            Goal::Split(ref key) => Next::Send(range, Order::Append(Change::Split(Rc::clone(key)))),
            Goal::Move(from, to) => self.next_to_move(range, from, to),
            Goal::Merge(right) => self.next_to_merge(range, right),
            Goal::RollBack => self.next_to_roll_back(range),
        }
    }

    fn next_to_move(&mut self, range: RangeId, from: StoreId, to: StoreId) -> Next {
        let Descriptor { voters, learners, is_joint, .. } = *self.range(range).descriptor;
        let heir = ((voters - from.into()) & self.live_stores()).iter().next();
        let order = match heir.filter(|_| self.range(range).led_by() == Some(from)) {
            _ if is_joint => return Next::Wait,
            _ if !voters.contains(from) => return Next::Done,
            Some(heir) => Order::Transfer(heir),
            None if learners.contains(to) => Order::Replace(from, to),
            None if voters.contains(to) && self.is_known_to_all(range) => Order::Remove(from),
            None if voters.contains(to) => return Next::Wait,
            None if self.follows(&LEARNER_FIRST) => Order::Add(to, JoinAs::Learner),
            None => Order::Add(to, JoinAs::Voter),
        };
        Next::Send(range, order)
    }

    fn next_to_merge(&mut self, left: RangeId, right: RangeId) -> Next {
        if self.range(right).merged_in.is_some() {
            return Next::Done;
        }
        let [here, there] = [left, right].map(|it| Rc::clone(&self.range(it).descriptor));
        if here.voters != there.voters && self.follows(&MERGE_SAME_STORES) {
            return match (there.voters - here.voters)
                .iter()
                .zip((here.voters - there.voters).iter())
                .next()
            {
                Some((from, to)) => self.next_to_move(right, from, to),
                None => Next::Wait,
            };
        }
        if !self.is_known_to_all(left) || !self.is_known_to_all(right) {
            return Next::Wait;
        }
        match there.frozen_for {
            None if self.follows(&FREEZE_BEFORE_MERGE) => {
                Next::Send(right, Order::Append(Change::Freeze(left, here.epoch)))
            }
            _ => Next::Send(left, Order::Merge(right)),
        }
    }

    fn next_to_roll_back(&self, range: RangeId) -> Next {
        let it = &self.range(range).descriptor;
        match (it.frozen_for, it.learners.iter().next()) {
            _ if self.range(range).merged_in.is_some() => Next::Done,
            // The merge may be in some log of the left range, and can still be committed as long as that range has this
            // epoch.
            (Some((left, epoch)), _) if self.range(left).descriptor.epoch == epoch => {
                Next::Send(left, Order::Append(Change::Rollback))
            }
            (Some(_), _) => Next::Send(range, Order::Append(Change::Rollback)),
            (None, Some(learner)) => Next::Send(range, Order::Remove(learner)),
            (None, None) => Next::Done,
        }
    }

    /// True if every member tells the allocator that it has the newest descriptor.
    fn is_known_to_all(&self, range: RangeId) -> bool {
        let Range { descriptor, replicas, .. } = self.range(range);
        descriptor.members.iter().map(|node| &replicas[node.index()]).all(|it| {
            self.reaches_allocator(it.store) && it.descriptor.as_ref() == Some(descriptor)
        })
    }

    /// Sends an order to the leader that reported last. If that leader is silent, the other replicas are woken so that
    /// they elect a new one.
    fn send_order(&mut self, id: RangeId, order: Order) {
        self.allocator.orders += 1;
        self.allocator.last_order = self.now;
        let reached: NodeSet = self
            .replicas_of(id)
            .filter(|it| self.reaches_allocator(self.replica(*it).store))
            .map(|it| it.node)
            .collect();
        let Some((to, _)) = self.range(id).leader.filter(|(node, _)| reached.contains(*node))
        else {
            return reached
                .iter()
                .for_each(|node| self.wake_with_leader(ReplicaId { range: id, node }));
        };
        let due = self.arrival();
        let range = self.range_mut(id);
        range.in_flight.push(Envelope {
            due,
            to,
            body: Body::Order(Box::new(order), range.descriptor.epoch),
        });
    }

    /// The descriptor of a replica that is the latest leader of its range, and is not busy with another change.
    fn free_leader(&self, id: ReplicaId) -> Option<&Rc<Descriptor>> {
        let replica = self.replica(id);
        let raft = replica.raft()?;
        let is_busy =
            raft.stable().config_index > raft.commit_index() || replica.is_set(RaftTimer::CatchUp);
        let is_withdrawn = self.range(id.range).leader.is_some_and(|(latest, _)| latest != id.node);
        replica.ready().filter(|_| !is_busy && !is_withdrawn)
    }

    /// A leader begins the transfer. From now on it takes no requests until the transfer ends or times out.
    pub(super) fn hand_over(&mut self, id: ReplicaId, to: NodeId) {
        if self.free_leader(id).is_some() {
            self.wake(id);
            self.administer(id, AdminRequest::Transfer(to));
        }
    }

    /// Handles an order. A leader works on one order at a time, and ignores orders that do not match its state.
    pub(super) fn obey(&mut self, id: ReplicaId, order: Order, epoch: Epoch) {
        self.wake_with_leader(id);
        let (Some(raft), Some(own)) = (self.replica(id).raft(), self.free_leader(id).cloned())
        else {
            return;
        };
        let voters = raft.config().voters;
        let is_old = epoch != own.epoch && !matches!(order, Order::Transfer(_));
        if is_old && self.follows(&ORDER_EPOCH) {
            return;
        }
        let range = self.range(id.range);
        let on = |store| own.members.iter().find(|node| range.store_of(*node) == store);
        match order {
            Order::Transfer(to) if let Some(to) = on(to) => {
                match self.follows(&ASK_BEFORE_TRANSFER) {
                    true => self.post(id, to, Body::PreTransfer(id.node)),
                    false => self.hand_over(id, to),
                }
            }
            Order::Append(Change::Rollback) => self.propose(id, Change::Rollback.operation(&[]), 0),
            Order::Remove(from) if let Some(from) = on(from) => {
                self.administer(id, AdminRequest::Remove(from))
            }
            Order::Replace(from, to) if let Some((from, to)) = on(from).zip(on(to)) => {
                self.administer(id, AdminRequest::Reconfigure((voters - from.into()) | to.into()))
            }
            _ if !own.is_settled() => {}
            Order::Add(to, joins) if on(to).is_none() && range.replicas.len() < LIVES_MAX => {
                self.step(id, format!("snapshot {}", self.name(id)).into(), self.snapshot(id));
                // A lab would guess the new server's side of a partition, but its store decides. `launch` cuts the links again.
                self.record_links(id.range, "heal", &self.cuts());
                let new = self.create_replica(id.range, to);
                self.administer(id, AdminRequest::Add(new.node, joins));
                self.launch(id.range, new.node.into());
            }
            Order::Append(Change::Split(key)) if !own.can_split_at(&key) => {}
            Order::Append(Change::Split(key)) if !self.enforces(&SPLIT_IN_LOG) => {
                for id in self.replicas_of(id.range) {
                    if self.replica(id).descriptor.as_ref() == Some(&own) {
                        self.split(
                            id,
                            Descriptor::clone(&own),
                            Rc::clone(&key),
                            self.replica(id).pairs_from(&key),
                        );
                    }
                }
            }
            Order::Append(change) => self.propose(id, change.operation(&[]), 0),
            Order::Merge(right) => self.propose_merge(id, &own, right),
            _ => {}
        }
    }

    fn administer(&mut self, id: ReplicaId, request: AdminRequest) {
        let names = request
            .servers()
            .iter()
            .map(|node| self.cluster(id.range).name(node))
            .collect::<Vec<_>>()
            .join(" ");
        let line = match request {
            AdminRequest::Add(_, JoinAs::Voter) => format!("add {names} voter"),
            AdminRequest::Add(..) => format!("add {names} learner"),
            AdminRequest::Promote(_) => format!("promote {names}"),
            AdminRequest::Remove(_) => format!("remove {names}"),
            AdminRequest::Reconfigure(_) => format!("reconfigure {names}"),
            AdminRequest::Transfer(_) => format!("transfer to {names}"),
        };
        self.step(id, line.into(), Input::Admin(request));
    }

    /// Proposes a merge, with the keys from the neighbor's replica on the same store. That replica is missing only if a
    /// rule is off.
    fn propose_merge(&mut self, id: ReplicaId, own: &Descriptor, right: RangeId) {
        let source =
            self.replica_on(right, self.replica(id).store).or(self.replicas_of(right).next());
        let Some(source) = source.map(|it| self.replica(it)) else { return };
        let (Some(raft), Some(theirs)) = (source.raft(), &source.descriptor) else { return };
        let is_frozen =
            theirs.frozen_for == Some((id.range, own.epoch)) && raft.commit_index() >= theirs.index;
        if theirs.start == own.end && (is_frozen || !self.enforces(&FREEZE_BEFORE_MERGE)) {
            let merge =
                Change::Merge { right, version: theirs.epoch.version, end: Rc::clone(&theirs.end) };
            self.propose(id, merge.operation(&source.pairs_from("")), 0);
        }
    }
}
