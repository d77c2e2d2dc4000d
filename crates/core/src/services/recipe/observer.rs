//! The observer's view of a lock: which clients hold it, which believe that they do, and the consequences.

use super::resource::{Arrival, Resource};
use super::rules::HOLD;
use super::{Belief, Command, Kind, Lock, Recipe};
use crate::scenario::statement::RECIPE;
use crate::services::contract::{Nodes, Present, Service, invariants};
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::{ClientId, Cluster, NodeId, NodeSet};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::headline::{HeadlineFacts, asserting, capitalised, in_words};
use quorarium_engine::protocol::inspect::Variable;
use quorarium_engine::protocol::invariant::Invariant;
use quorarium_engine::protocol::key_moment::{KeyMoment, LastStep};
use quorarium_engine::protocol::outcome::{LockHolders, LockKind, Outcome};
use quorarium_engine::protocol::shared_vec::SharedVec;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::waiting::Task;
use quorarium_engine::translation::{msg, tr};

invariants! {
    ONE_HOLDER "One Holder", "Our own rule, after ZooKeeper, Recipes: Locks",
        "No two clients believe that they hold the same lock, unless both are readers. This guarantee does not apply if a znode or key is deleted manually. On ZooKeeper, the guarantee does not apply if a client is paused, a clock is inaccurate or a reply is late. A reply counts as late if more than a third of the session timeout has passed since the leader last heard from the client. On etcd, the guarantee does not apply if the holder's lease expires before the client library detects the expiration.";
    TOKENS_RISE "Tokens Rise", "Chubby §2.4",
        "If fencing is on, the shared resource never accepts a fencing token that is lower than one it has accepted since it last started.";
}

/// A client that believes that it holds a lock.
pub struct Believer<'w> {
    pub node: NodeId,
    pub recipe: &'w Recipe,
    /// True if its node was removed in a way that no recipe can guard against.
    pub is_excused: bool,
}

impl<'w> Believer<'w> {
    /// The client as a believer, if it believes that it holds a lock.
    pub fn of(node: NodeId, belief: &'w Belief, is_excused: &dyn Fn(&str) -> bool) -> Option<Self> {
        let (own, _) = belief.own.as_ref().filter(|_| belief.lock == Lock::Held)?;
        Some(Believer { node, recipe: belief.recipe.as_ref()?, is_excused: is_excused(own) })
    }

    fn excludes(&self, other: &Believer) -> bool {
        self.node != other.node
            && self.recipe.contends_with(other.recipe)
            && self.recipe.kind != Kind::ReadLock
    }
}

/// The clients that hold the lock according to the service, and those that believe that they hold it.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Holding {
    pub holders: NodeSet,
    pub believers: NodeSet,
}

/// The observer's record. The invariants cover all locks, and the rest covers the most recently requested lock.
#[derive(Clone, Default)]
pub struct Observer {
    /// The most recently requested lock.
    pub lock: Option<Recipe>,
    /// Its holders, with each step at which they changed.
    pub history: SharedVec<(u64, Holding)>,
    /// The number of watch events since a holder last left, or `None` if no holder has left yet.
    pub woken: Option<usize>,
    /// The clients that ask for a lock, or have one, in the order in which they began.
    asking: Vec<(NodeId, Recipe)>,
    /// True if several clients believe that they hold a lock that they cannot share.
    is_contested: bool,
    /// The last write, if a later holder had already written. It is kept until the lock changes hands.
    late: Option<Arrival>,
    last_write: Option<Outcome>,
}

impl Observer {
    /// The holders now.
    pub fn now(&self) -> Holding {
        self.history.last().map_or_else(Holding::default, |(_, it)| *it)
    }

    /// Records a client's belief after its step.
    pub(crate) fn see_client(&mut self, node: NodeId, belief: &Belief) {
        let wanted = belief.recipe.as_ref().filter(|_| belief.lock != Lock::None);
        if wanted != self.asking.iter().find(|(it, _)| *it == node).map(|(_, lock)| lock) {
            self.asking.retain(|(it, _)| *it != node);
            self.asking.extend(wanted.map(|lock| (node, lock.clone())));
        }
        // A free lock stays in view until another kind of recipe runs.
        let is_other = belief.recipe.as_ref().is_some_and(|it| !it.kind.is_lock());
        match self.asking.last() {
            Some((_, lock)) => self.lock = Some(lock.clone()),
            None if is_other && self.now() == Holding::default() => {
                (self.lock, self.woken, self.late) = (None, None, None)
            }
            None => {}
        }
    }

    /// Records that a client has received a watch event.
    pub(crate) fn see_event(&mut self, client: NodeId) {
        self.woken = self
            .woken
            .map(|count| count + usize::from(self.asking.iter().any(|(it, _)| *it == client)));
    }

    /// Records who holds the lock, and checks One Holder.
    pub(crate) fn see_holders<S: Service>(
        &mut self,
        holders: NodeSet,
        all: &[Believer],
        nodes: &Nodes<S>,
    ) -> Option<(&'static str, String)> {
        let (lock, before) = (self.lock.as_ref()?, self.now());
        let of_lock = || all.iter().filter(|it| it.recipe.contends_with(lock));
        let now = Holding { holders, believers: of_lock().map(|it| it.node).collect() };
        self.is_contested = of_lock().any(|one| all.iter().any(|other| one.excludes(other)));
        if now != before {
            self.history.push((nodes.witness.now().0, now));
        }
        if !(before.holders - holders).is_empty() {
            (self.woken, self.late) = (Some(0), None);
        }
        let covered = || all.iter().filter(|it| !it.is_excused);
        let (one, other) =
            covered().find_map(|one| Some((one, covered().find(|it| one.excludes(it))?)))?;
        let (path, one, other) = (&one.recipe.path, nodes.name(one.node), nodes.name(other.node));
        Some((
            ONE_HOLDER,
            tr!("{one} and {other} both believe that they hold {path}.", one, other, path),
        ))
    }

    /// Checks Tokens Rise after the resource has received a write.
    pub(crate) fn see_write(&mut self, resource: &Resource) -> Option<(&'static str, String)> {
        let last = resource.0.last()?;
        let (number, client, is_accepted) = (resource.0.len(), last.client, last.is_taken);
        self.last_write = Some(Outcome::LockedWrite { number, client, is_accepted });

        let (token, highest) =
            (last.write.token, resource.taken(&last.write.lock).map(|it| it.write.token).max()?);
        self.late = (token < highest).then(|| last.clone());
        (token < highest && last.is_checked && last.is_taken)
            .then(|| (TOKENS_RISE, tr!("The resource accepted fencing token {token} after it had accepted token {highest}.", token, highest)))
    }

    /// Says so if a client is told to release a lock that another client holds. The client itself may not know that.
    pub(crate) fn vain_release(
        &self,
        cluster: &Cluster,
        client: ClientId,
        operation: &Operation,
    ) -> Option<String> {
        let (node, holders) = (cluster.client(client)?, self.now().holders);
        let (_, wanted) = self.asking.iter().find(|(asker, _)| *asker == node)?;
        let is_vain = matches!(Command::of(operation), Some(Command::Release))
            && wanted.contends_with(self.lock.as_ref()?)
            && !holders.contains(node);

        let holder = cluster.name(holders.iter().next().filter(|_| is_vain)?);
        Some(tr!(
            "But {holder} holds {path}, so {client} releases nothing.",
            holder,
            path = &wanted.path,
            client
        ))
    }

    /// The global values that conditions can read.
    pub(crate) fn globals(&self, cluster: &Cluster) -> Vec<(&'static str, Value)> {
        let holders = self.now().holders;
        vec![
            ("holder", holders.iter().next().value(cluster)),
            ("holders", holders.value(cluster)),
            ("woken", self.woken.unwrap_or(0).value(cluster)),
        ]
    }

    /// The key moment in which a client finds that it holds the lock, if that is true.
    pub(crate) fn takes_lock(&self, step: &LastStep) -> Option<KeyMoment> {
        let cited = step.cited(&HOLD)?;
        let client = cited.node("me")?;
        if !self.now().holders.contains(client) || self.is_contested {
            return None;
        }

        let caption = msg!("No other client was in its way. Its fencing token is {token}.");
        let moment = cited.moment(msg!("{me} holds the lock."), claims![is holds_lock(me)]);
        Some(moment.with_caption(caption, &[]))
    }

    /// The wait of the clients that queue for a lock. The losers of an election wait for nothing.
    pub(crate) fn task<S: Service>(&self, now: &Present<S>) -> Option<Task> {
        let lock = self
            .lock
            .as_ref()
            .filter(|it| !matches!(it.kind, Kind::Election | Kind::Controller))?;
        let holders = self.now().holders;
        let is_queued = |(node, wanted): &&(NodeId, Recipe)| {
            wanted.contends_with(lock) && !holders.contains(*node) && now.nodes.get(*node).is_some()
        };
        self.asking.iter().find(is_queued)?;

        let holder = holders.iter().next()?;
        let cluster = now.nodes.witness.cluster();
        let mut clients = (1..).map(ClientId).take(cluster.size());
        let task = Task::new(
            msg!("{holder} holds the lock, so the next client has to wait."),
            msg!("The wait for this holder then ends."),
        );
        Some(
            task.held_by(
                clients.find(|it| cluster.client(*it) == Some(holder))?,
                &[RECIPE, "release"],
            ),
        )
    }

    /// Who holds the lock, who only believes so, and what the resource has done with the last write.
    pub(crate) fn outcomes<S: Service>(&self, now: &Present<S>) -> Vec<Outcome> {
        let Some(lock) = &self.lock else { return Vec::new() };
        let kind = match lock.kind {
            Kind::Election => LockKind::Election,
            Kind::Controller => LockKind::Controller,
            _ => LockKind::Lock,
        };

        let Holding { holders, believers } = self.now();
        let asking = self
            .asking
            .iter()
            .filter(|(node, wanted)| wanted.contends_with(lock) && now.nodes.get(*node).is_some());
        let waiting = asking.map(|(node, _)| *node).collect::<NodeSet>() - holders;
        let lock =
            LockHolders { kind, holders, believers, waiting, is_contested: self.is_contested };
        [Outcome::Lock(lock)].into_iter().chain(self.last_write.clone()).collect()
    }

    /// The headline's facts if an earlier holder wrote after a later one.
    pub(crate) fn wrote_late<S: Service>(
        &self,
        is_taken: bool,
        now: &Present<S>,
    ) -> Option<HeadlineFacts> {
        let late = self.late.as_ref()?;
        now.claim(late.is_taken == is_taken, facts![client = late.client])
    }

    /// The headline's facts if several clients believe that they hold an exclusive lock.
    pub(crate) fn several_believe<S: Service>(&self, now: &Present<S>) -> Option<HeadlineFacts> {
        let believers = self.now().believers;
        let several = capitalised(&in_words(believers.len()));
        let claim = now.claim(self.is_contested, facts![several, believers])?;
        Some(claim.with_caption(
            msg!("The lock is exclusive, but {believers} each believe that they have it."),
            &[],
        ))
    }

    /// The headline's facts if the lock has a single holder.
    pub fn holder<S: Service>(&self, now: &Present<S>) -> Option<HeadlineFacts> {
        let holders = self.now().holders;
        let holder = holders.iter().next()?;
        let claim = now.claim(now.is_led && holders.len() == 1, facts![holder]);
        asserting(claim, claims![is holds_lock(holder)])
    }
}
