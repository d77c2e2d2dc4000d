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

    // The logs come first, because other values follow from them. Of the rest, the run's defaults are the ones to give way.
    let (lists, words): (Vec<_>, Vec<_>) =
        assumptions.iter_mut().partition(|assumption| matches!(assumption.value, Value::List(_)));
    let (empty, filled): (Vec<_>, Vec<_>) = words.into_iter().partition(|word| word.is_empty());

    let mut state = given.clone();
    for assumption in lists.into_iter().chain(filled).chain(empty) {
        let mut values =
            [assumption.value.clone()].into_iter().chain(candidates(assumption.variable, world));
        let found = values.find_map(|value| {
            let extended = with_stated(&state, assumption, &value, world)?;
            is_possible(&extended, world).then_some((value, extended))
        });

        if let Some((value, extended)) = found {
            assumption.is_left_out = value != assumption.value;
            assumption.value = value;
            state = extended;
        }
    }
}

/// The state after a `given` line with this value, or `None` if the variable cannot have it.
fn with_stated(
    state: &GivenState,
    assumption: &Assumption,
    value: &Value,
    world: &World,
) -> Option<GivenState> {
    let Assumption { node, variable, .. } = *assumption;
    let words = match value {
        Value::List(items) => Vec::from_iter(items.iter().map(Value::to_string)),
        word => vec![word.to_string()],
    };
    let words = Vec::from_iter(words.iter().map(String::as_str));
    let is_list = matches!(value, Value::List(_));
    let given = || if is_list { Given::List(&words) } else { Given::Word(words[0]) };

    let mut extended = state.clone();
    extended.stated.add(node, variable, given());
    // The run's own log is on the disk already, and may follow a snapshot that its entries do not show.
    if !is_list || *value != assumption.value {
        extended.disks[node.index()].set_variable(world.cluster(), variable, given()).ok()?;
    }
    Some(extended)
}

/// An implied value is one that another node has too, as a log or a promise is, or else the next term or a vote for some node.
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
