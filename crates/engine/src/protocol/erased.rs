//! Type-erased protocols. The simulation holds these, so that it is compiled once instead of once per protocol.
//!
//! A protocol uses its own types and needs no code here: [`Erased`] turns any [`Protocol`] into an [`AnyProtocol`]. The
//! world treats messages, disks and nodes as opaque, and only the wrappers here can downcast them.

mod node;
mod values;

pub use node::{AnyNode, Input, Step};
pub use values::{AnyGhost, AnyMessage, AnyStable};

use super::cluster::{Cluster, MemberRole, NodeId, NodeSet};
use super::command::{Command, Origin, Replies};
use super::given::{GivenState, GivenWrite, Stated};
use super::headline::{Count, HeadlineFacts, Present};
use super::inspect::{BallotRow, LogCell};
use super::invariant::{self, Invariant};
use super::key_moment::{KeyMoment, LastStep};
use super::lies::{Choice, Field, Liar};
use super::membership::{Configuration, Membership};
use super::options::Settings;
use super::outbox::Environment;
use super::outcome::Outcome;
use super::profile::Profile;
use super::recovery::Recovery;
use super::refusals::Refusals;
use super::rule::Rule;
use super::service::AnyService;
use super::time::Micros;
use super::value::Value;
use super::waiting::{Focus, Round, Task};
use super::window::Window;
use super::{Given, Message, Protocol, Timer};
use std::fmt;
use std::marker::PhantomData;

/// A timer's names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerNames {
    /// Its name in scenarios.
    pub name: &'static str,
    /// The variable that shows the last randomly picked duration, if the paper has one.
    pub variable: Option<&'static str>,
    /// True if only an extension sets it.
    pub is_extension: bool,
}

/// A protocol as the simulation knows it; the items are those of [`Protocol`].
pub trait AnyProtocol: Sync {
    /// Names, rules and options: all that is known without running it.
    fn profile(&self) -> &'static Profile;
    /// True if, with these options, an external oracle chooses the leader.
    fn has_oracle(&self, settings: &Settings) -> bool;
    /// The names of all kinds of messages, as scenarios write them.
    fn messages(&self) -> &'static [&'static str];
    /// The number of timers that a node has.
    fn timer_count(&self) -> usize;
    /// The timer at this position among all of them.
    fn timer(&self, index: usize) -> TimerNames;
    /// The invariants.
    fn invariants(&self) -> Vec<Invariant>;

    /// The options and actions that make no sense for it.
    fn refusals(&self) -> &'static Refusals {
        &Refusals::NONE
    }

    /// The service, if this is one on top of a protocol.
    fn service(&self) -> Option<&dyn AnyService> {
        None
    }

    /// Builds the message that a `tell` line describes, or returns the error as a sentence.
    fn message(
        &self,
        _kind: &str,
        _fields: &[(&str, Given)],
        _cluster: &Cluster,
    ) -> Result<AnyMessage, String> {
        Err("`tell` works only with your own code (`cluster custom-raft` or `cluster custom`)"
            .into())
    }

    /// The size of every quorum in a cluster, if that is not a majority.
    fn quorum(&self, _cluster: &Cluster) -> Option<usize> {
        None
    }
    /// The same size while these rules are off.
    fn quorum_without(&self, cluster: &Cluster, _rules_off: &[&'static Rule]) -> Option<usize> {
        self.quorum(cluster)
    }
    /// The number of matching replies that a client waits for, if it trusts no single node.
    fn matching_replies(&self, _environment: &Environment) -> Option<usize> {
        None
    }
    /// The fields that a Byzantine node can change in its messages to other nodes.
    fn changeable_fields(&self) -> &'static [Field] {
        &[]
    }
    /// The number of Byzantine nodes that it tolerates in a cluster, or `None` if its nodes cannot be made Byzantine.
    fn tolerated_liars(&self, _cluster: &Cluster) -> Option<usize> {
        None
    }
    /// The menu of changes for a Byzantine node's message.
    fn lies(&self, _message: &AnyMessage, _sender: Sender) -> Vec<Choice> {
        Vec::new()
    }
    /// The message with a field set to a value, or the reason why its sender cannot do that.
    fn lie(
        &self,
        message: &AnyMessage,
        _field: (&str, &str),
        _sender: Sender,
    ) -> Result<AnyMessage, String> {
        Ok(message.clone())
    }

    /// The cluster for a `cluster` line that gives only a size.
    fn cluster(&self, size: u8) -> Cluster {
        let count = |role: &'static MemberRole| (role, if role.sized { size } else { role.usual });
        match self.profile().member_roles {
            [] => Cluster::of_size(size),
            roles => Cluster::of_roles(roles.iter().map(count).collect()),
        }
    }
    /// The disk of a node that has written nothing.
    fn empty_disk(&self, me: NodeId, cluster: &Cluster) -> AnyStable;
    /// Checks and completes the disks of `given` lines. After an error, the disks are unchanged.
    fn complete_disks(
        &self,
        _disks: &mut [AnyStable],
        _stated: &Stated,
        _cluster: &Cluster,
    ) -> Result<(), String> {
        Ok(())
    }
    /// The reason why no run can lead to the completed disks of `given` lines.
    fn why_unreachable(&self, _: &[AnyStable], _: &Stated, _: &Cluster) -> Option<String> {
        None
    }
    /// The earlier writes that given disks show, oldest first.
    fn given_writes(&self, _: &GivenState, _: &Cluster) -> Vec<GivenWrite> {
        Vec::new()
    }
    /// The tools that create a new cluster after the loss of a quorum, if the protocol has any.
    fn recovery(&self) -> Option<&'static dyn Recovery> {
        None
    }
    /// Makes the ghost follow a new cluster that starts from this disk. The witness already has that cluster's commands.
    fn adopt_history(&self, ghost: &mut AnyGhost, disk: &AnyStable, _witness: &dyn Witness) {
        if let Some(recovery) = self.recovery() {
            recovery.adopt_history(ghost, disk);
        }
    }
    /// The ghost before anything has happened.
    fn empty_ghost(&self) -> AnyGhost;
    /// A node starts from what its disk holds.
    fn start(&self, me: NodeId, disk: &AnyStable, step: &mut Step) -> Box<dyn AnyNode>;
    /// A node starts from what its disk holds, during the run.
    fn restart(&self, me: NodeId, disk: &AnyStable, step: &mut Step) -> Box<dyn AnyNode> {
        self.start(me, disk, step)
    }
    /// A node handles one input.
    fn handle(&self, node: &mut dyn AnyNode, input: Input, step: &mut Step);
    /// The same, but the citations of these rules keep their facts even if tracing is off.
    fn handle_keeping_facts(
        &self,
        node: &mut dyn AnyNode,
        input: Input,
        step: &mut Step,
        _key_rules: &[&'static Rule],
    ) {
        self.handle(node, input, step);
    }
    /// Checks every invariant against the node that just changed, if it is honest, reports each violation with what was observed, and only
    /// then records the node's state in the ghost.
    fn observe(
        &self,
        ghost: &mut AnyGhost,
        witness: &dyn Witness,
        broken: &mut dyn FnMut(&'static str, String),
    );
    /// The current headline: its template from the list, and its facts.
    fn headline(
        &self,
        ghost: &AnyGhost,
        witness: &dyn Witness,
        cuts: &[(NodeId, NodeId)],
    ) -> (&'static str, HeadlineFacts);
    /// The rules whose facts its key moments read.
    fn key_rules(&self) -> Vec<&'static Rule> {
        Vec::new()
    }
    /// The key moment of the step that has just been taken, if it decided something.
    fn key_moment(
        &self,
        _ghost: &AnyGhost,
        _witness: &dyn Witness,
        _step: &LastStep,
    ) -> Option<KeyMoment> {
        None
    }
    /// The counts that a picture can show instead of the headline's.
    fn counts(&self, _ghost: &AnyGhost, _witness: &dyn Witness) -> Vec<Count> {
        Vec::new()
    }
    /// The replies that the running nodes are still collecting, from which Why? makes its roll call.
    fn rounds(&self, _ghost: &AnyGhost, _witness: &dyn Witness, _focus: Focus) -> Vec<Round> {
        Vec::new()
    }
    /// The unfinished work that is neither an election, an entry nor a client's call.
    fn task(&self, _ghost: &AnyGhost, _witness: &dyn Witness) -> Option<Task> {
        None
    }
    /// What its users see, if that is more than a log or a chosen value.
    fn outcomes(&self, _: &AnyGhost, _: &dyn Witness, _cuts: &[(NodeId, NodeId)]) -> Vec<Outcome> {
        Vec::new()
    }
    /// How long it may take until a timer that is running now has its effect, if that is much longer than an election.
    fn patience(&self, _ghost: &AnyGhost, _witness: &dyn Witness) -> Micros {
        Micros::ZERO
    }
    /// The entries that the cluster has ever committed or chosen, in order.
    fn decided(&self, _ghost: &AnyGhost) -> Vec<LogCell> {
        Vec::new()
    }
    /// The same, but it may lack the entries outside the window.
    fn decided_in(&self, ghost: &AnyGhost, _window: &Window) -> Vec<LogCell> {
        self.decided(ghost)
    }
    /// The sentences of all headlines, in order.
    fn headlines(&self) -> Vec<&'static str>;
    /// The voting members.
    fn voters(&self, ghost: &AnyGhost, cluster: &Cluster) -> NodeSet;
    /// The configuration that the latest leader uses, or `None` while it is the initial one.
    fn members<'g>(&self, ghost: &'g AnyGhost) -> Option<&'g Configuration>;
    /// The configuration that a node uses, or without a node the committed one.
    fn membership(
        &self,
        ghost: &AnyGhost,
        _node: Option<&dyn AnyNode>,
        cluster: &Cluster,
    ) -> Membership {
        Membership::fixed(self.voters(ghost, cluster), cluster)
    }
    /// Records in the ghost a message that a node is about to handle.
    fn overhear(&self, ghost: &mut AnyGhost, from: NodeId, node: NodeId, message: &AnyMessage);
    /// Forgets a node's obligations after its disk was wiped.
    fn forget(&self, ghost: &mut AnyGhost, node: NodeId);
    /// A limited number of the highest ballots, and the number of ballots below them. Each message in flight comes with its
    /// receiver.
    fn ballots(
        &self,
        ghost: &AnyGhost,
        in_flight: &[(NodeId, &AnyMessage)],
        cluster: &Cluster,
        most: usize,
    ) -> (Vec<BallotRow>, usize);
    /// The value that the cluster has chosen, or `None` if the protocol does not choose a single value.
    fn chosen(&self, ghost: &AnyGhost) -> Option<Value>;
}

impl dyn AnyProtocol + '_ {
    /// Rejects an option that makes no sense for this protocol.
    pub fn check_option(&self, option: &str) -> Result<(), String> {
        let name = self.profile().name;
        let refused = |why| Err(format!("{option} cannot be set for {name}, because {why}"));
        self.refusals().of_option(option).map_or(Ok(()), refused)
    }

    /// Rejects a cluster whose size this protocol does not support.
    pub fn check_size(&self, cluster: &Cluster) -> Result<(), String> {
        let (title, size) = (self.profile().title, cluster.size());
        match self.refusals().sizes.filter(|_| !self.refusals().allow_size(size)) {
            Some((_, why)) => {
                Err(format!("{title} does not support a cluster of {size}, because {why}"))
            }
            None => Ok(()),
        }
    }
}

impl fmt::Debug for dyn AnyProtocol {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.profile().name)
    }
}

/// All nodes and all disks at one instant, and the node that just changed; an [`invariant::Witness`] is made of it.
pub trait Witness {
    /// The cluster.
    fn cluster(&self) -> &Cluster;
    /// The node that handled the last event.
    fn changed(&self) -> NodeId;
    /// A node that is up.
    fn node(&self, node: NodeId) -> Option<&dyn AnyNode>;
    /// A node's durable state on its disk.
    fn disk(&self, node: NodeId) -> &AnyStable;
    /// The number of the step, and its instant.
    fn now(&self) -> (u64, Micros);
    /// What a node's own clock shows.
    fn time_at(&self, node: NodeId) -> Micros;
    /// True if a node is paused, or one of its timers should have fired by now.
    fn is_late(&self, node: NodeId) -> bool;
    /// The committed command at a zero-based position.
    fn committed(&self, position: usize) -> Option<&(Origin, Command)>;
    /// The rules that are switched off.
    fn rules_off(&self) -> &[&'static Rule] {
        &[]
    }
    /// The replies that each client has counted last, if clients wait for matching ones.
    fn replies(&self) -> &[Replies] {
        &[]
    }
}

/// The type-erased form of [`Liar`].
#[derive(Clone, Copy)]
pub struct Sender<'a> {
    /// The Byzantine node, and the receiver of its message.
    pub link: (NodeId, NodeId),
    /// The cluster.
    pub witness: &'a dyn Witness,
    /// The ghost.
    pub ghost: &'a AnyGhost,
}

impl Sender<'_> {
    fn typed<P: Protocol, T>(self, read: impl FnOnce(&Liar<P>) -> T) -> T {
        let ((me, to), witness) = (self.link, &Typed::<P>::new(self.witness));
        read(&Liar { me, to, witness, ghost: self.ghost.read() })
    }
}

/// The [`AnyProtocol`] of a protocol.
pub struct Erased<P>(PhantomData<fn() -> P>);

impl<P: Protocol> Erased<P> {
    /// The protocol as the simulation knows it.
    pub const PROTOCOL: &'static dyn AnyProtocol = &Erased::<P>(PhantomData);
}

impl<P: Protocol> AnyProtocol for Erased<P> {
    fn profile(&self) -> &'static Profile {
        &P::PROFILE
    }
    fn refusals(&self) -> &'static Refusals {
        &P::REFUSALS
    }
    fn has_oracle(&self, settings: &Settings) -> bool {
        P::has_oracle(settings)
    }
    fn quorum(&self, cluster: &Cluster) -> Option<usize> {
        P::quorum(cluster)
    }
    fn quorum_without(&self, cluster: &Cluster, rules_off: &[&'static Rule]) -> Option<usize> {
        P::quorum_without(cluster, rules_off)
    }
    fn matching_replies(&self, environment: &Environment) -> Option<usize> {
        P::matching_replies(environment)
    }
    fn changeable_fields(&self) -> &'static [Field] {
        P::CHANGEABLE_FIELDS
    }
    fn tolerated_liars(&self, cluster: &Cluster) -> Option<usize> {
        P::LIES.map(|lies| (lies.tolerated)(cluster))
    }
    fn lies(&self, message: &AnyMessage, sender: Sender) -> Vec<Choice> {
        P::LIES.map_or_else(Vec::new, |lies| sender.typed(|it| (lies.menu)(message.read(), it)))
    }
    fn lie(
        &self,
        message: &AnyMessage,
        field: (&str, &str),
        sender: Sender,
    ) -> Result<AnyMessage, String> {
        let Some(lies) = P::LIES else { return Ok(message.clone()) };
        let mut changed = message.read::<P::Message>().clone();
        sender.typed(|liar| (lies.tell)(&mut changed, field, liar))?;
        Ok(AnyMessage::new(changed))
    }
    fn messages(&self) -> &'static [&'static str] {
        P::Message::KINDS
    }
    fn timer_count(&self) -> usize {
        P::Timer::ALL.len()
    }
    fn timer(&self, index: usize) -> TimerNames {
        let timer = P::Timer::ALL[index];
        let (name, variable) = (timer.name(), timer.variable());
        TimerNames { name, variable, is_extension: timer.is_extension() }
    }
    fn invariants(&self) -> Vec<Invariant> {
        P::invariants().iter().map(|(invariant, _)| *invariant).collect()
    }
    fn empty_disk(&self, me: NodeId, cluster: &Cluster) -> AnyStable {
        AnyStable::new(P::empty_disk(me, cluster))
    }
    fn complete_disks(
        &self,
        disks: &mut [AnyStable],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Result<(), String> {
        let mut typed: Vec<P::Stable> =
            disks.iter().map(|disk| disk.read::<P::Stable>().clone()).collect();
        P::complete_disks(&mut typed, stated, cluster)?;
        disks.iter_mut().zip(typed).for_each(|(disk, completed)| *disk = AnyStable::new(completed));
        Ok(())
    }
    fn why_unreachable(
        &self,
        disks: &[AnyStable],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Option<String> {
        let typed: Vec<P::Stable> =
            disks.iter().map(|disk| disk.read::<P::Stable>().clone()).collect();
        P::why_unreachable(&typed, stated, cluster)
    }
    fn given_writes(&self, given: &GivenState, cluster: &Cluster) -> Vec<GivenWrite> {
        P::given_writes(given, cluster)
    }
    fn recovery(&self) -> Option<&'static dyn Recovery> {
        P::recovery()
    }
    fn empty_ghost(&self) -> AnyGhost {
        AnyGhost::new(P::Ghost::default())
    }
    fn start(&self, me: NodeId, disk: &AnyStable, step: &mut Step) -> Box<dyn AnyNode> {
        node::start::<P>(me, disk.read::<P::Stable>().clone(), step, false)
    }
    fn restart(&self, me: NodeId, disk: &AnyStable, step: &mut Step) -> Box<dyn AnyNode> {
        node::start::<P>(me, disk.read::<P::Stable>().clone(), step, true)
    }
    fn handle(&self, node: &mut dyn AnyNode, input: Input, step: &mut Step) {
        node::handle::<P>(node, input, step, &[]);
    }
    fn handle_keeping_facts(
        &self,
        node: &mut dyn AnyNode,
        input: Input,
        step: &mut Step,
        key_rules: &[&'static Rule],
    ) {
        node::handle::<P>(node, input, step, key_rules);
    }
    fn observe(
        &self,
        ghost: &mut AnyGhost,
        witness: &dyn Witness,
        broken: &mut dyn FnMut(&'static str, String),
    ) {
        let ghost = ghost.write::<P::Ghost>();
        let witness = Typed::<P>::new(witness);
        if witness.is_judged() {
            P::check(ghost, &witness, broken);
        }
        P::observe(ghost, &witness);
    }
    fn headline(
        &self,
        ghost: &AnyGhost,
        witness: &dyn Witness,
        cuts: &[(NodeId, NodeId)],
    ) -> (&'static str, HeadlineFacts) {
        let witness = Typed::<P>::new(witness);
        let now = Present { witness: &witness, ghost: ghost.read(), cuts };
        let mut all = P::headlines().iter();
        all.find_map(|(says, holds)| Some((*says, holds(&now)?))).unwrap_or_default()
    }
    fn key_rules(&self) -> Vec<&'static Rule> {
        P::KEY_RULES.to_vec()
    }
    fn key_moment(
        &self,
        ghost: &AnyGhost,
        witness: &dyn Witness,
        step: &LastStep,
    ) -> Option<KeyMoment> {
        P::key_moment(
            &Present { witness: &Typed::<P>::new(witness), ghost: ghost.read(), cuts: &[] },
            step,
        )
    }
    fn counts(&self, ghost: &AnyGhost, witness: &dyn Witness) -> Vec<Count> {
        P::counts(&Present { witness: &Typed::<P>::new(witness), ghost: ghost.read(), cuts: &[] })
    }
    fn rounds(&self, ghost: &AnyGhost, witness: &dyn Witness, focus: Focus) -> Vec<Round> {
        let now = &Present { witness: &Typed::<P>::new(witness), ghost: ghost.read(), cuts: &[] };
        P::rounds(now, focus)
    }
    fn task(&self, ghost: &AnyGhost, witness: &dyn Witness) -> Option<Task> {
        P::task(&Present { witness: &Typed::<P>::new(witness), ghost: ghost.read(), cuts: &[] })
    }
    fn outcomes(
        &self,
        ghost: &AnyGhost,
        witness: &dyn Witness,
        cuts: &[(NodeId, NodeId)],
    ) -> Vec<Outcome> {
        P::outcomes(&Present { witness: &Typed::<P>::new(witness), ghost: ghost.read(), cuts })
    }
    fn decided(&self, ghost: &AnyGhost) -> Vec<LogCell> {
        P::decided(ghost.read())
    }
    fn decided_in(&self, ghost: &AnyGhost, window: &Window) -> Vec<LogCell> {
        P::decided_in(ghost.read(), window)
    }
    fn headlines(&self) -> Vec<&'static str> {
        P::headlines().iter().map(|(says, _)| *says).collect()
    }
    fn voters(&self, ghost: &AnyGhost, cluster: &Cluster) -> NodeSet {
        P::voters(ghost.read(), cluster)
    }
    fn members<'g>(&self, ghost: &'g AnyGhost) -> Option<&'g Configuration> {
        P::members(ghost.read())
    }
    fn membership(
        &self,
        ghost: &AnyGhost,
        node: Option<&dyn AnyNode>,
        cluster: &Cluster,
    ) -> Membership {
        P::membership(ghost.read(), node.map(|node| node.process_as::<P>()), cluster)
    }
    fn overhear(&self, ghost: &mut AnyGhost, from: NodeId, node: NodeId, message: &AnyMessage) {
        P::observe_delivery(ghost.write(), from, node, message.read());
    }
    fn forget(&self, ghost: &mut AnyGhost, node: NodeId) {
        P::forget(ghost.write(), node);
    }
    fn ballots(
        &self,
        ghost: &AnyGhost,
        in_flight: &[(NodeId, &AnyMessage)],
        cluster: &Cluster,
        most: usize,
    ) -> (Vec<BallotRow>, usize) {
        let in_flight: Vec<(NodeId, &P::Message)> =
            in_flight.iter().map(|(to, message)| (*to, message.read())).collect();
        P::ballots(ghost.read(), &in_flight, cluster, most)
    }
    fn chosen(&self, ghost: &AnyGhost) -> Option<Value> {
        P::chosen(ghost.read())
    }
}

/// A witness with the protocol's types.
pub(super) struct Typed<'a, P> {
    witness: &'a dyn Witness,
    cluster: &'a Cluster,
    changed: NodeId,
    /// The node that changed, which is cached because every invariant needs it.
    node: Option<&'a P>,
}

impl<'a, P: Protocol> Typed<'a, P> {
    pub(super) fn new(witness: &'a dyn Witness) -> Self {
        let changed = witness.changed();
        let node = witness.node(changed).map(|node| node.process_as::<P>());
        Typed { witness, cluster: witness.cluster(), changed, node }
    }

    /// True if the invariants apply to the node that changed. A Byzantine node may do anything.
    pub(super) fn is_judged(&self) -> bool {
        self.cluster.is_honest(self.changed)
    }
}

impl<P: Protocol> invariant::Witness<P> for Typed<'_, P> {
    fn rules_off(&self) -> &[&'static Rule] {
        self.witness.rules_off()
    }
    fn replies(&self) -> &[Replies] {
        self.witness.replies()
    }
    fn cluster(&self) -> &Cluster {
        self.cluster
    }
    fn changed(&self) -> NodeId {
        self.changed
    }
    fn node(&self, node: NodeId) -> Option<&P> {
        if node == self.changed {
            return self.node;
        }
        self.witness.node(node).map(|node| node.process_as::<P>())
    }
    fn disk(&self, node: NodeId) -> &P::Stable {
        self.witness.disk(node).read()
    }
}
