//! A service and the protocol below it, as one protocol.
//!
//! The protocol is unaware of the service. The server on the same node submits its client requests, and receives its
//! applied entries and replies. To the protocol's invariants, a program looks like a server that never joined and is down.

use super::contract::{Nodes, Outbox, Present, Service};
use quorarium_engine::protocol::cluster::{ClientId, Cluster, NodeId, NodeSet};
use quorarium_engine::protocol::command::{CallId, Command, Operation, Origin};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::erased::{
    AnyGhost, AnyMessage, AnyNode, AnyProtocol, AnyStable, Input, Step, TimerNames, Witness,
};
use quorarium_engine::protocol::given::Stated;
use quorarium_engine::protocol::headline::{Count, HeadlineFacts};
use quorarium_engine::protocol::inspect::{BallotRow, Glyph, Inspect, LogCell, NodeView};
use quorarium_engine::protocol::invariant::Invariant;
use quorarium_engine::protocol::key_moment::{KeyMoment, LastStep};
use quorarium_engine::protocol::membership::{Configuration, Membership};
use quorarium_engine::protocol::options::Settings;
use quorarium_engine::protocol::outbox::Effect;
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::profile::Profile;
use quorarium_engine::protocol::recovery::Recovery;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::service::{AnyService, Payload};
use quorarium_engine::protocol::snapshot::Record;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::variables::Variables;
use quorarium_engine::protocol::waiting::{Focus, Round, Task};
use quorarium_engine::protocol::{Message, NodeStatus, Timer};
use quorarium_engine::protocols::all_protocols;
use std::any::Any;
use std::marker::PhantomData;
use std::rc::Rc;
use std::sync::OnceLock;

/// The [`AnyProtocol`] of a service. The underlying protocol's code must be loaded before the first use.
pub struct Layer<S>(OnceLock<&'static Parts>, PhantomData<fn() -> S>);

/// The protocol below, and the tables of both.
pub(super) struct Parts {
    pub below: &'static dyn AnyProtocol,
    profile: Profile,
    kinds: Vec<&'static str>,
    without: Vec<&'static Rule>,
}

/// The process of the service, and on a member the node of the protocol beside it.
#[derive(Clone)]
pub(super) struct Node<S> {
    pub process: S,
    member: Option<Box<dyn AnyNode>>,
    /// The role of a program.
    role: &'static str,
}

/// The service's process on a node.
pub(crate) fn process_of<S: Service>(node: &dyn AnyNode) -> Option<&S> {
    Some(&Node::of(node)?.process)
}

/// The ghosts of the protocol and of the service.
type Ghosts<S> = (AnyGhost, <S as Service>::Ghost);

impl<S: Service> Layer<S> {
    /// The service on its protocol.
    pub(crate) const fn new() -> Self {
        Layer(OnceLock::new(), PhantomData)
    }

    fn parts(&self) -> &'static Parts {
        self.0.get_or_init(|| {
            let Some(below) = all_protocols().find(|it| it.profile().name == S::ON) else {
                unreachable!("a service is fetched after its protocol")
            };
            let (own, lower) = (S::PROFILE, below.profile());
            let (mut rules, mut without) = (S::RULES.concat(), Vec::new());
            for rule in lower.rules {
                if S::WITHOUT.contains(&rule.id) { without.push(*rule) } else { rules.push(rule) }
            }
            let variables = Variables {
                contents: [own.variables.contents, lower.variables.contents].concat().leak(),
                global_contents: own.variables.global_contents,
                ..lower.variables
            };
            let profile = Profile {
                name: own.name,
                title: own.title,
                description: own.description,
                stances: own.stances,
                programs: own.programs,
                components: own.components,
                runs_with: own.runs_with,
                needs: own.needs,
                later_defaults: own.later_defaults,
                logs_results: own.logs_results,
                rules: rules.leak(),
                options: [own.options, lower.options].concat().leak(),
                extensions: Vec::from_iter(lower.majority_extensions()).leak(),
                domains: [own.domains, lower.domains].concat().leak(),
                timers: [lower.timers, own.timers].concat().leak(),
                phases: [own.phases, lower.phases].concat().leak(),
                variables,
                picture: own.picture,
                words: own.words,
                dials: own.dials,
                ..*lower
            };
            let kinds = [below.messages(), S::Message::KINDS].concat();
            Box::leak(Box::new(Parts { below, profile, kinds, without }))
        })
    }

    fn below(&self) -> &'static dyn AnyProtocol {
        self.parts().below
    }

    /// The service at one instant, as its headlines and key moments see it.
    fn moment<'w>(
        &self,
        ghost: &'w AnyGhost,
        witness: &'w dyn Witness,
        cuts: &[(NodeId, NodeId)],
    ) -> Present<'w, S> {
        let voters = self.voters(ghost, witness.cluster());
        let (_, ghost) = ghost.read::<Ghosts<S>>();
        let running = || voters.iter().filter(|node| witness.node(*node).is_some());
        let talk = |a, b| !cuts.contains(&(a, b)) && !cuts.contains(&(b, a));
        let has_quorum =
            |node: &NodeId| 2 * running().filter(|it| talk(*node, *it)).count() > voters.len();
        let with_quorum: NodeSet = running().filter(has_quorum).collect();
        let is_led =
            with_quorum.iter().any(|node| witness.node(node).is_some_and(|it| it.status().leads));
        Present { nodes: nodes(witness), ghost, with_quorum, is_led }
    }

    fn outbox<'o, 's>(
        &self,
        node: Option<&Node<S>>,
        step: &'o mut Step<'s>,
        key_rules: &'o [&'static Rule],
    ) -> Outbox<'o, 's, S> {
        Outbox {
            me: step.me,
            leader: node.and_then(Node::leader),
            role: node.map_or("", |it| it.status().role),
            step,
            key_rules,
            parts: self.parts(),
            inputs: Vec::new(),
            service: PhantomData,
        }
    }
}

impl<S: Service> Node<S> {
    pub fn of(node: &dyn AnyNode) -> Option<&Self> {
        (node as &dyn Any).downcast_ref()
    }

    /// Passes inputs to the protocol and their effects to the server, which may produce further inputs.
    fn run_protocol(&mut self, out: &mut Outbox<S>) {
        while let Some(member) = self.member.as_mut().filter(|_| !out.inputs.is_empty()) {
            let (mut input, mut proposed) = (out.inputs.remove(0), None);
            match &mut input {
                Input::Request(request) if !request.operation.is_read() => {
                    proposed = Some(CallId { client: request.client, sequence: request.sequence });
                    request.operation = self.process.prepare(request.operation.clone(), out);
                }
                Input::Snapshot(state) => {
                    state.records = self.process.save().map(Record::Service).into_iter().collect()
                }
                _ => {}
            }
            let (first, epoch) = (out.step.effects.len(), member.status().epoch);
            let message = match &input {
                Input::Message { letter, .. } => Some(letter.clone()),
                _ => None,
            };
            out.parts.below.handle_keeping_facts(&mut **member, input, out.step, out.key_rules);
            if let Some(call) = proposed.filter(|_| out.step.effects.len() == first) {
                self.process.on_refused(call.into(), out);
            }
            if member.leader() != out.leader
                || (out.leader.is_some() && member.status().epoch != epoch)
            {
                out.leader = member.leader();
                self.process.on_leader(member.status().epoch, out);
            }
            self.take_effects(first, out);
            if let Some(member) = &self.member {
                self.process.after_protocol(&**member, message.as_ref(), out);
            }
        }
        out.step.citations.retain(|citation| !out.parts.without.contains(&citation.rule));
        for citation in out.step.citations.iter_mut().filter(|it| !it.facts.is_empty()) {
            citation.is_retold |= S::RETOLD.contains(&citation.rule.id);
        }
    }

    /// Redirects the protocol's effects on the state machine and on clients to the server. The world still sees applied
    /// entries.
    fn take_effects(&mut self, mut index: usize, out: &mut Outbox<S>) {
        let cluster = out.cluster();
        while let Some(effect) = out.step.effects.get_mut(index) {
            match effect {
                Effect::Send { to, letter, .. }
                    if !self.process.reaches(*to, cluster)
                        && !letter.is::<S::Message>()
                        && !letter.is_reply() =>
                {
                    out.step.effects.remove(index);
                    continue;
                }
                Effect::Write { write, .. } => out.step.last_write = *write,
                Effect::Apply { origin, command, answer, .. } => {
                    let (origin, command) = (*origin, command.clone());
                    let is_own = std::mem::take(answer) && out.leads();
                    self.process.apply(origin, &command, is_own, out);
                }
                Effect::Restore(state) => {
                    if let Some(saved) = state.clone().service() {
                        self.process.restore(saved, out);
                    }
                }
                Effect::Read { client, sequence, .. } | Effect::Reply { client, sequence, .. } => {
                    let call = CallId { client: *client, sequence: *sequence }.into();
                    match out.step.effects.remove(index) {
                        Effect::Read { .. } => self.process.read(call, out),
                        _ => self.process.on_refused(call, out),
                    }
                    continue;
                }
                _ => {}
            }
            index += 1;
        }
    }
}

impl<S: Service> AnyNode for Node<S> {
    fn copy(&self) -> Box<dyn AnyNode> {
        Box::new(self.clone())
    }

    fn inspect_stable(&self, see: &mut dyn Inspect) {
        self.member.iter().for_each(|it| it.inspect_stable(see));
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        self.member.iter().for_each(|it| it.inspect(see));
        self.process.inspect(see);
    }

    fn status(&self) -> NodeStatus {
        let program = NodeStatus { role: self.role, epoch: Epoch::default(), leads: false };
        self.member.as_ref().map_or(program, |member| member.status())
    }

    fn leader(&self) -> Option<NodeId> {
        self.member.as_ref()?.leader()
    }

    fn last_committed(&self, cluster: &Cluster) -> Option<u64> {
        self.member.as_ref()?.last_committed(cluster)
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        match &self.member {
            Some(member) => member.view(cluster),
            None => NodeView {
                doing: self.process.doing(),
                badge: String::new(),
                ..NodeView::new(self.status(), Glyph::Box, "")
            },
        }
    }
}

impl<S: Service> AnyProtocol for Layer<S> {
    fn profile(&self) -> &'static Profile {
        &self.parts().profile
    }

    fn service(&self) -> Option<&dyn AnyService> {
        Some(self)
    }

    fn has_oracle(&self, settings: &Settings) -> bool {
        self.below().has_oracle(settings)
    }

    fn messages(&self) -> &'static [&'static str] {
        &self.parts().kinds
    }

    fn timer_count(&self) -> usize {
        self.below().timer_count() + S::Timer::ALL.len()
    }

    fn timer(&self, index: usize) -> TimerNames {
        match index.checked_sub(self.below().timer_count()) {
            Some(own) => {
                TimerNames { name: S::Timer::ALL[own].name(), variable: None, is_extension: true }
            }
            None => self.below().timer(index),
        }
    }

    fn invariants(&self) -> Vec<Invariant> {
        let mut all: Vec<Invariant> = S::INVARIANTS.concat().into_iter().copied().collect();
        all.append(&mut self.below().invariants());
        all
    }

    fn empty_disk(&self, me: NodeId, cluster: &Cluster) -> AnyStable {
        self.below().empty_disk(me, cluster)
    }

    fn complete_disks(
        &self,
        disks: &mut [AnyStable],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Result<(), String> {
        self.below().complete_disks(disks, stated, cluster)
    }

    fn why_unreachable(
        &self,
        disks: &[AnyStable],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Option<String> {
        self.below().why_unreachable(disks, stated, cluster)
    }

    fn recovery(&self) -> Option<&'static dyn Recovery> {
        self.below().recovery()
    }

    fn adopt_history(&self, ghost: &mut AnyGhost, disk: &AnyStable, witness: &dyn Witness) {
        let (lower, own) = ghost.write::<Ghosts<S>>();
        self.below().adopt_history(lower, disk, witness);
        S::adopt_snapshot(own, self.recovery().and_then(|it| it.snapshot(disk)?.service()));
        S::adopt_history(own, nodes(witness));
    }

    fn empty_ghost(&self) -> AnyGhost {
        AnyGhost::new((self.below().empty_ghost(), S::Ghost::default()))
    }

    fn start(&self, me: NodeId, disk: &AnyStable, step: &mut Step) -> Box<dyn AnyNode> {
        let (program, first) = (step.environment.cluster.program(me), step.effects.len());
        let member = program.is_none().then(|| self.below().start(me, disk, step));
        let out = &mut self.outbox(None, step, S::KEY_RULES);
        let mut node =
            Node { process: S::start(out), member, role: program.map_or("", |it| it.role) };
        node.take_effects(first, out);
        node.run_protocol(out);
        Box::new(node)
    }

    fn handle(&self, node: &mut dyn AnyNode, input: Input, step: &mut Step) {
        self.handle_keeping_facts(node, input, step, &[]);
    }

    fn handle_keeping_facts(
        &self,
        node: &mut dyn AnyNode,
        input: Input,
        step: &mut Step,
        key_rules: &[&'static Rule],
    ) {
        let Some(node) = (node as &mut dyn Any).downcast_mut::<Node<S>>() else { return };
        let out = &mut self.outbox(Some(node), step, key_rules);
        let timers = self.below().timer_count();
        let process = &mut node.process;
        match input {
            Input::Message { from, letter } if self.owns(&letter) => {
                process.on_message(from, letter.open(), out)
            }
            Input::Timer(index) if index >= timers => {
                process.on_timer(S::Timer::ALL[index - timers], out)
            }
            Input::Link(peer, state)
                if node.member.is_none() || out.cluster().program(peer).is_some() =>
            {
                process.on_link(peer, state, out)
            }
            Input::Instruction(instruction) => process.on_instruction(instruction, out),
            Input::Message { from, ref letter } => {
                if process.admits(from, out) {
                    process.on_protocol_message(letter.kind(), out);
                    out.inputs.push(input)
                }
            }
            Input::ServiceAdmin(request, connected) => {
                let member = node.member.as_deref();
                match member.and_then(|it| process.on_admin(request, it, &connected, out)) {
                    Some(request) => out.inputs.push(Input::Admin(request)),
                    None => out.step.effects.push(Effect::RefuseAdmin),
                }
            }
            _ => out.inputs.push(input),
        }
        node.run_protocol(out);
    }

    fn observe(
        &self,
        ghost: &mut AnyGhost,
        witness: &dyn Witness,
        broken: &mut dyn FnMut(&'static str, String),
    ) {
        let (lower, own) = ghost.write::<Ghosts<S>>();
        if witness.cluster().program(witness.changed()).is_none() {
            self.below().observe(lower, &Members(nodes::<S>(witness)), broken);
        }
        for (invariant, seen) in S::observe(own, nodes(witness)) {
            broken(invariant, seen);
        }
    }

    fn headline(
        &self,
        ghost: &AnyGhost,
        witness: &dyn Witness,
        cuts: &[(NodeId, NodeId)],
    ) -> (&'static str, HeadlineFacts) {
        let now = self.moment(ghost, witness, cuts);
        let lower = &ghost.read::<Ghosts<S>>().0;
        let own = S::HEADLINES.iter().find_map(|(says, holds)| Some((*says, holds(&now)?)));
        let below = || self.below().headline(lower, &Members(nodes::<S>(witness)), cuts);
        own.map_or_else(below, |own| S::headline(&now, own, &below))
    }

    fn key_rules(&self) -> Vec<&'static Rule> {
        [self.below().key_rules().as_slice(), S::KEY_RULES].concat()
    }

    fn key_moment(
        &self,
        ghost: &AnyGhost,
        witness: &dyn Witness,
        step: &LastStep,
    ) -> Option<KeyMoment> {
        let lower = &ghost.read::<Ghosts<S>>().0;
        let below = self.below().key_moment(lower, &Members(nodes::<S>(witness)), step);
        S::key_moment(&self.moment(ghost, witness, &[]), step, below)
    }

    fn counts(&self, ghost: &AnyGhost, witness: &dyn Witness) -> Vec<Count> {
        self.below().counts(&ghost.read::<Ghosts<S>>().0, &Members(nodes::<S>(witness)))
    }

    fn rounds(&self, ghost: &AnyGhost, witness: &dyn Witness, focus: Focus) -> Vec<Round> {
        self.below().rounds(&ghost.read::<Ghosts<S>>().0, &Members(nodes::<S>(witness)), focus)
    }

    fn task(&self, ghost: &AnyGhost, witness: &dyn Witness) -> Option<Task> {
        S::task(&self.moment(ghost, witness, &[]))
    }

    fn outcomes(
        &self,
        ghost: &AnyGhost,
        witness: &dyn Witness,
        cuts: &[(NodeId, NodeId)],
    ) -> Vec<Outcome> {
        S::outcomes(&self.moment(ghost, witness, cuts), cuts)
    }

    fn patience(&self, ghost: &AnyGhost, witness: &dyn Witness) -> Micros {
        S::patience(&self.moment(ghost, witness, &[]))
    }

    fn headlines(&self) -> Vec<&'static str> {
        S::HEADLINES.iter().map(|(says, _)| *says).collect()
    }

    fn voters(&self, ghost: &AnyGhost, cluster: &Cluster) -> NodeSet {
        self.below().voters(&ghost.read::<Ghosts<S>>().0, cluster)
    }

    fn members<'g>(&self, ghost: &'g AnyGhost) -> Option<&'g Configuration> {
        self.below().members(&ghost.read::<Ghosts<S>>().0)
    }

    fn membership(
        &self,
        ghost: &AnyGhost,
        node: Option<&dyn AnyNode>,
        cluster: &Cluster,
    ) -> Membership {
        let member = node.and_then(|node| Node::<S>::of(node)?.member.as_deref());
        self.below().membership(&ghost.read::<Ghosts<S>>().0, member, cluster)
    }

    fn decided(&self, ghost: &AnyGhost) -> Vec<LogCell> {
        self.below().decided(&ghost.read::<Ghosts<S>>().0)
    }

    fn overhear(&self, ghost: &mut AnyGhost, from: NodeId, node: NodeId, message: &AnyMessage) {
        let (lower, own) = ghost.write::<Ghosts<S>>();
        match self.owns(message) {
            true => S::overhear(own, from, node, message.read()),
            false => self.below().overhear(lower, from, node, message),
        }
    }

    fn forget(&self, ghost: &mut AnyGhost, node: NodeId) {
        self.below().forget(&mut ghost.write::<Ghosts<S>>().0, node);
    }

    fn ballots(
        &self,
        _: &AnyGhost,
        _: &[(NodeId, &AnyMessage)],
        _: &Cluster,
        _: usize,
    ) -> (Vec<BallotRow>, usize) {
        (Vec::new(), 0)
    }

    fn chosen(&self, _: &AnyGhost) -> Option<Value> {
        None
    }
}

impl<S: Service> AnyService for Layer<S> {
    fn parse(&self, client: ClientId, words: &[&str]) -> Result<Operation, (usize, String)> {
        S::parse(client, words).map(Operation::Service)
    }

    fn caveat(
        &self,
        ghost: &AnyGhost,
        cluster: &Cluster,
        client: ClientId,
        operation: &Operation,
    ) -> Option<String> {
        S::caveat(&ghost.read::<Ghosts<S>>().1, cluster, client, operation)
    }

    fn told(&self, client: ClientId, operation: &Operation) -> Option<String> {
        S::told(client, operation)
    }

    fn as_typed(&self, operation: &Operation) -> Option<String> {
        S::as_typed(operation)
    }

    fn server_of(&self, client: &dyn AnyNode) -> Option<NodeId> {
        Node::<S>::of(client)?.process.own_server()
    }

    fn owns(&self, message: &AnyMessage) -> bool {
        message.is::<S::Message>()
    }

    fn is_idle(&self, ghost: &AnyGhost, now: Micros) -> bool {
        S::is_idle(&ghost.read::<Ghosts<S>>().1, now)
    }

    fn consequence<'g>(&self, ghost: &'g AnyGhost) -> Option<&'g (u64, Rc<Consequence>)> {
        S::consequence(&ghost.read::<Ghosts<S>>().1)
    }

    fn restored(&self, saved: &Payload, bump_revision: u64) -> Option<Payload> {
        S::restored(saved, bump_revision)
    }

    fn member_ids(&self, server: &dyn AnyNode, node: NodeId) -> Vec<u64> {
        process_of::<S>(server).map_or_else(Vec::new, |it| it.member_ids(node))
    }

    fn is_ready(&self, server: &dyn AnyNode) -> bool {
        process_of::<S>(server).is_none_or(S::is_ready)
    }

    fn globals(&self, ghost: &AnyGhost, witness: &dyn Witness) -> Vec<(&'static str, Value)> {
        S::globals(&ghost.read::<Ghosts<S>>().1, nodes(witness))
    }

    fn view(&self, ghost: &AnyGhost, witness: &dyn Witness) -> Payload {
        S::view(&ghost.read::<Ghosts<S>>().1, nodes(witness))
    }
}

fn nodes<S>(witness: &dyn Witness) -> Nodes<'_, S> {
    Nodes { witness, service: PhantomData }
}

/// The world as the protocol sees it.
struct Members<'w, S>(Nodes<'w, S>);

impl<S: Service> Witness for Members<'_, S> {
    fn rules_off(&self) -> &[&'static Rule] {
        self.0.witness.rules_off()
    }

    fn node(&self, node: NodeId) -> Option<&dyn AnyNode> {
        Node::<S>::of(self.0.witness.node(node)?)?.member.as_deref()
    }

    fn cluster(&self) -> &Cluster {
        self.0.witness.cluster()
    }

    fn changed(&self) -> NodeId {
        self.0.witness.changed()
    }

    fn disk(&self, node: NodeId) -> &AnyStable {
        self.0.witness.disk(node)
    }

    fn now(&self) -> (u64, Micros) {
        self.0.witness.now()
    }

    fn time_at(&self, node: NodeId) -> Micros {
        self.0.witness.time_at(node)
    }

    fn is_late(&self, node: NodeId) -> bool {
        self.0.witness.is_late(node)
    }

    fn committed(&self, position: usize) -> Option<&(Origin, Command)> {
        self.0.witness.committed(position)
    }
}
