//! Type-erased nodes, their inputs, and the lists for their effects.

use super::values::{AnyMessage, own};
use crate::protocol::clock::Clock;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::code::SharedCode;
use crate::protocol::fact::Citation;
use crate::protocol::given::GivenState;
use crate::protocol::inspect::{Inspect, NodeView, Signatures};
use crate::protocol::membership::AdminRequest;
use crate::protocol::outbox::{Effect, Environment, Outbox, Proposal, Request, WriteId};
use crate::protocol::rule::Rule;
use crate::protocol::service::Instruction;
use crate::protocol::snapshot::SavedState;
use crate::protocol::time::Micros;
use crate::protocol::tracking::Tracker;
use crate::protocol::window::Window;
use crate::protocol::{LinkState, NodeStatus, Protocol, Stable, Timer};
use std::any::Any;
use std::fmt;
use std::rc::Rc;

/// An input of a node.
#[derive(Debug)]
pub enum Input {
    /// A message arrives.
    Message {
        /// The sender.
        from: NodeId,
        /// The message.
        letter: AnyMessage,
    },
    /// The timer at this position fires.
    Timer(usize),
    /// A client's request arrives.
    Request(Request),
    /// Requests arrive together.
    Requests(Vec<Request>),
    /// The node is told to propose a value.
    Propose(Proposal),
    /// The oracle says who leads.
    Elect(NodeId),
    /// An operator sends a request to the leader.
    Admin(AdminRequest),
    /// The state of the node's state machine, for compacting its log.
    Snapshot(SavedState),
    /// The disk holds this write and all before it.
    Synced(WriteId),
    /// A connection opened or broke.
    Link(NodeId, LinkState),
    /// A client of a service is told to send a command.
    Instruction(Instruction),
    /// An operator sends a request to a service's leader. The list says how long the leader has been connected to each
    /// member.
    ServiceAdmin(AdminRequest, Vec<(NodeId, Micros)>),
    /// The node has started for the first time, and takes up the volatile state that a scenario gives it.
    Given(Rc<GivenState>),
}

/// A node's environment in one step, and the lists that the step adds to.
pub struct Step<'a> {
    /// The node.
    pub me: NodeId,
    /// The cluster, the options and the rules that are off.
    pub environment: &'a Environment,
    /// True if tracing is on.
    pub telling: bool,
    /// The last write that the node has issued.
    pub last_write: WriteId,
    /// The node's clock.
    pub clock: Clock<'a>,
    /// What that clock shows. Only services read it.
    pub time: Micros,
    /// The number of the step, from which a program derives names that it did not use before a restart.
    pub number: u64,
    /// The number of messages in flight, by which a learner's code is kept from flooding the network.
    pub in_flight: usize,
    /// The code that the node runs, if it is a learner's own.
    pub code: Option<&'a SharedCode>,
    /// The node's effects.
    pub effects: &'a mut Vec<Effect>,
    /// The rules that it cites.
    pub citations: &'a mut Vec<Citation>,
}

/// A running node of any protocol; the items are those of [`Protocol`].
pub trait AnyNode: Any {
    /// A node in the same state.
    fn copy(&self) -> Box<dyn AnyNode>;
    /// Shows the durable variables as the node works with them.
    fn inspect_stable(&self, see: &mut dyn Inspect);
    /// Shows the volatile variables.
    fn inspect(&self, see: &mut dyn Inspect);
    /// Shows all variables to the world's tracker. This happens after every event.
    fn track(&self, tracker: &mut Tracker) {
        self.inspect_stable(tracker);
        self.inspect(tracker);
    }
    /// The role, the epoch and whether it leads.
    fn status(&self) -> NodeStatus;
    /// The leader, as far as the node knows.
    fn leader(&self) -> Option<NodeId>;
    /// The node as the stage draws it.
    fn view(&self, cluster: &Cluster) -> NodeView;
    /// The same, but its log may lack the entries outside the window.
    fn view_in(&self, cluster: &Cluster, _window: &Window) -> NodeView {
        self.view(cluster)
    }
    /// The certificates of its view, which depend on the rules that are on.
    fn certificates(&self, _: &Environment) -> Option<Vec<Signatures>> {
        None
    }
    /// The index of the last committed entry in the view's log.
    fn last_committed(&self, cluster: &Cluster) -> Option<u64> {
        self.view(cluster).last_committed()
    }
}

impl dyn AnyNode {
    /// Downcasts to the protocol's node type.
    pub fn process_as<P: Protocol>(&self) -> &P {
        let node: &dyn Any = self;
        own(node.downcast_ref())
    }
}

impl Clone for Box<dyn AnyNode> {
    fn clone(&self) -> Self {
        (**self).copy()
    }
}

impl fmt::Debug for dyn AnyNode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.status().fmt(f)
    }
}

/// A node starts from its disk.
pub(super) fn start<P: Protocol>(
    me: NodeId,
    disk: P::Stable,
    step: &mut Step,
    is_restart: bool,
) -> Box<dyn AnyNode> {
    let out = &mut outbox(step).keeping_facts_of(P::KEY_RULES);
    let mut node = P::start(me, disk, out);
    if is_restart {
        node.on_restart(out);
    }
    Box::new(node)
}

fn outbox<'a, P: Protocol>(step: &'a mut Step) -> Outbox<'a, P> {
    let Step { me, environment, telling, last_write, clock, .. } = *step;
    Outbox::new(me, environment, telling, last_write, clock, step.effects, step.citations)
}

/// A node handles one input.
pub(super) fn handle<P: Protocol>(
    node: &mut dyn AnyNode,
    input: Input,
    step: &mut Step,
    key_rules: &[&'static Rule],
) {
    let node: &mut dyn Any = node;
    let node: &mut P = own(node.downcast_mut());
    let mut out = outbox(step).keeping_facts_of(key_rules);

    match input {
        Input::Message { from, letter } => node.on_message(from, letter.open(), &mut out),
        Input::Timer(index) => node.on_timer(P::Timer::ALL[index], &mut out),
        Input::Request(request) => node.on_request(request, &mut out),
        Input::Requests(requests) => node.on_requests(requests, &mut out),
        Input::Propose(proposal) => node.on_propose(proposal, &mut out),
        Input::Elect(leader) => node.on_elect(leader, &mut out),
        Input::Admin(request) | Input::ServiceAdmin(request, _) => {
            node.on_admin_request(&request, &mut out)
        }
        Input::Snapshot(state) => node.on_snapshot(state, &mut out),
        Input::Synced(write) => node.on_synced(write, &mut out),
        Input::Link(peer, state) => node.on_link(peer, state, &mut out),
        Input::Given(given) => node.on_given(&given, &mut out),
        Input::Instruction(_) => unreachable!("only a service has programs"),
    }
}

impl<P: Protocol> AnyNode for P {
    fn copy(&self) -> Box<dyn AnyNode> {
        Box::new(self.clone())
    }
    #[inline(always)]
    fn inspect_stable(&self, see: &mut dyn Inspect) {
        self.stable().inspect(see);
    }
    #[inline(always)]
    fn inspect(&self, see: &mut dyn Inspect) {
        Protocol::inspect(self, see);
    }
    fn status(&self) -> NodeStatus {
        Protocol::status(self)
    }

    fn leader(&self) -> Option<NodeId> {
        Protocol::leader(self)
    }
    fn view(&self, cluster: &Cluster) -> NodeView {
        Protocol::view(self, cluster)
    }
    fn view_in(&self, cluster: &Cluster, window: &Window) -> NodeView {
        Protocol::view_in(self, cluster, window)
    }
    fn certificates(&self, environment: &Environment) -> Option<Vec<Signatures>> {
        Protocol::certificates(self, environment)
    }
    fn last_committed(&self, cluster: &Cluster) -> Option<u64> {
        Protocol::last_committed(self, cluster)
    }
}
