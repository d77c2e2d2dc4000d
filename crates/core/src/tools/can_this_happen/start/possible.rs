//! Completes a given state to one that can be stated in full.
//!
//! A run fills in only the values that safety depends on. It leaves out others that the state implies, such as a leader's vote
//! for itself, so its own values would be rejected if a reader typed them back in.

use quorarium_engine::protocol::Given;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::domain::Domain;
use quorarium_engine::protocol::given::GivenState;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;

/// The most values that a search tries, because taking choices back can take exponential time.
const TRIES_MAX: usize = 1_000;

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
    let mut ordered = Vec::from_iter(lists.into_iter().chain(filled).chain(empty));

    let search = |may_skip| Search { world, may_skip, tries_left: TRIES_MAX };
    let values =
        search(false).extend(given, &ordered).or_else(|| search(true).extend(given, &ordered));
    for (assumption, value) in ordered.iter_mut().zip(values.unwrap_or_default()) {
        assumption.is_left_out = value != assumption.value;
        assumption.value = value;
    }
}

/// Chooses one value after the other. A term that looks possible may leave no possible vote, so it can take a choice back.
struct Search<'a> {
    world: &'a World,
    /// True if a variable without any possible value keeps that of the run.
    may_skip: bool,
    tries_left: usize,
}

impl Search<'_> {
    /// A value for each of the `open` assumptions, which are possible together with a state.
    fn extend(&mut self, state: &GivenState, open: &[&mut Assumption]) -> Option<Vec<Value>> {
        let Some((assumption, later)) = open.split_first() else { return Some(Vec::new()) };
        let own = &assumption.value;

        let mut tried = Vec::new();
        for value in [own.clone()].into_iter().chain(candidates(assumption.variable, self.world)) {
            if tried.contains(&value) {
                continue;
            }
            self.tries_left = self.tries_left.checked_sub(1)?;

            if let Some(extended) = with_stated(state, assumption, &value, self.world)
                && is_possible(&extended, self.world)
                && let Some(rest) = self.extend(&extended, later)
            {
                return Some([vec![value], rest].concat());
            }
            tried.push(value);
        }

        let rest = self.may_skip.then(|| self.extend(state, later))??;
        Some([vec![own.clone()], rest].concat())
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

/// An implied value is one that another node has too, as a log or a promise is. Otherwise it is the start of such a log, the
/// number of an entry, the next or the previous term, or a vote for some node.
fn candidates(variable: &str, world: &World) -> Vec<Value> {
    let cluster = world.cluster();
    let known = values_of(variable, world);
    let nearby = known.iter().flat_map(|value| match value {
        Value::Number(number) => [number + 1, number.saturating_sub(1)].map(Value::Number).to_vec(),
        Value::List(items) => {
            (1..items.len()).map(|end| Value::List(items[..end].to_vec())).collect()
        }
        _ => Vec::new(),
    });
    let names = cluster.nodes().map(|node| Value::Word(cluster.name(node).to_string()));
    known.iter().cloned().chain(nearby).chain(entry_numbers(variable, world)).chain(names).collect()
}

fn values_of(variable: &str, world: &World) -> Vec<Value> {
    world.cluster().nodes().filter_map(|node| world.variable(node, variable)).collect()
}

/// The numbers of the entries in all logs, if the variable holds such a number, as lastZxid does.
fn entry_numbers(variable: &str, world: &World) -> Vec<Value> {
    let domains = world.protocol().profile().domains;
    let is_numbered_by = |numbering| {
        domains
            .iter()
            .any(|(name, domain)| *name == variable && *domain == Domain::Number(numbering))
    };
    let logs = domains.iter().filter(
        |(_, domain)| matches!(domain, Domain::Entries(numbering) if is_numbered_by(*numbering)),
    );

    let entries = logs.flat_map(|(log, _)| values_of(log, world)).flat_map(|log| match log {
        Value::List(entries) => entries,
        _ => Vec::new(),
    });
    let number = |entry: Value| entry.to_string().split(':').next().map(String::from);
    entries.filter_map(number).map(Value::Word).collect()
}

/// True if the protocol has neither an error nor a warning for a state.
fn is_possible(state: &GivenState, world: &World) -> bool {
    let (protocol, cluster) = (world.protocol(), world.cluster());
    let mut disks = state.disks.clone();
    protocol.complete_disks(&mut disks, &state.stated, cluster).is_ok()
        && protocol.why_unreachable(&disks, &state.stated, cluster).is_none()
}
