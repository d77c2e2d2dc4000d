//! Completes a given state to one that can be stated in full.
//!
//! A run fills in only the values that safety depends on. It leaves out others that the state implies, such as a leader's vote
//! for itself, so its own values would be rejected if a reader typed them back in.

use crate::protocol::Given;
use crate::protocol::cluster::NodeId;
use crate::protocol::given::GivenState;
use crate::protocol::value::Value;
use crate::sim::world::World;

/// The value of a variable that the scenario does not state.
pub(super) struct Assumption {
    pub node: NodeId,
    pub variable: &'static str,
    pub value: Value,
    /// True if the state implies this value, but the run starts without it.
    pub is_left_out: bool,
}

impl Assumption {
    pub fn is_empty(&self) -> bool {
        self.value == Value::None || self.value == Value::List(Vec::new())
    }
}

/// Replaces those of the run's values that cannot hold together with the others.
pub(super) fn complete(assumptions: &mut [Assumption], given: &GivenState, world: &World) {
    if given.stated.allows_any_state || !is_possible(given, world) {
        return;
    }

    // The values that the run has filled in come first, so that only its defaults give way.
    let (empty, filled): (Vec<_>, Vec<_>) =
        assumptions.iter_mut().partition(|assumption| assumption.is_empty());
    let mut state = given.clone();
    for assumption in filled.into_iter().chain(empty) {
        let extended = with_stated(&state, assumption, &assumption.value);
        if is_possible(&extended, world) {
            state = extended;
            continue;
        }

        for value in candidates(assumption.variable, world) {
            let mut extended = with_stated(&state, assumption, &value);
            let disk = &mut extended.disks[assumption.node.index()];
            let word = value.to_string();
            let is_valid =
                disk.set_variable(world.cluster(), assumption.variable, Given::Word(&word)).is_ok();

            if is_valid && is_possible(&extended, world) {
                state = extended;
                (assumption.value, assumption.is_left_out) = (value, true);
                break;
            }
        }
    }
}

/// The state in which a variable counts as stated. Its disk is unchanged.
fn with_stated(state: &GivenState, assumption: &Assumption, value: &Value) -> GivenState {
    let word = value.to_string();
    let given = if matches!(value, Value::List(_)) { Given::List(&[]) } else { Given::Word(&word) };

    let mut extended = state.clone();
    extended.stated.add(assumption.node, assumption.variable, given);
    extended
}

/// An implied value is one that another node has too, as a term or a promise is, or else the next term or a vote for some node.
fn candidates(variable: &str, world: &World) -> Vec<Value> {
    let cluster = world.cluster();
    let known = Vec::from_iter(cluster.nodes().filter_map(|node| world.variable(node, variable)));
    let following = known.iter().filter_map(|value| match value {
        Value::Number(number) => Some(Value::Number(number + 1)),
        _ => None,
    });
    let names = cluster.nodes().map(|node| Value::Word(cluster.name(node).to_string()));
    known.iter().cloned().chain(following).chain(names).collect()
}

/// True if the protocol has neither an error nor a warning for a state.
fn is_possible(state: &GivenState, world: &World) -> bool {
    let (protocol, cluster) = (world.protocol(), world.cluster());
    let mut disks = state.disks.clone();
    protocol.complete_disks(&mut disks, &state.stated, cluster).is_ok()
        && protocol.why_unreachable(&disks, &state.stated, cluster).is_none()
}
