//! What a reader can do on a picture of Multi-Raft: the actions of a store, a range and a replica, and those of an invitation.

use super::few::RANGES_MAX;
use super::{Moment, counted, range, state};
use crate::picture::parts::target::Target;
use crate::scenario::invitation::Invitation;
use crate::scenario::statement::Statement;
use quorarium_engine::multi_raft::descriptor::RangeId;
use quorarium_engine::multi_raft::history::Health;
use quorarium_engine::multi_raft::{STORES_MAX, StoreId, store_name};
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::translation::tr;

/// As a [`Target`], the picture is a table with a column for each range and a row for each store. The keys have this row.
pub const KEYS: usize = STORES_MAX;

/// A statement, with the words that the page has for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Action {
    pub statement: String,
    /// Its name on the main button.
    pub label: String,
    /// Its name on a tag or in a bubble, which stands on the target and so need not name it.
    pub verb: String,
    /// Tells the reader that they have done it, in a clause without a period.
    pub told: String,
    pub target: Option<Target>,
}

fn words(statement: &str) -> Vec<&str> {
    let words = statement.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| !word.is_empty()).collect()
}

impl Action {
    pub fn of(moment: &Moment, statement: &str) -> Action {
        let store = |name: &str| moment.stores().position(|(store, _)| store_name(store) == name);
        let node = |name: &str| store(name).map(Target::Node);
        let keys = |range: &str| Some(Target::Cell(KEYS, RangeId::parse(range)?.0.into()));
        let replica =
            |range, name| Some(Target::Cell(store(name)?, RangeId::parse(range)?.0.into()));

        let (label, verb, told, target) = match words(statement)[..] {
            ["crash", name] => {
                let told = tr!("You crashed {name}", name);
                (tr!("Crash {name}", name), Some(tr!("Crash").into()), told, node(name))
            }
            ["restart", name] => {
                let told = tr!("You restarted {name}", name);
                (tr!("Restart {name}", name), Some(tr!("Restart").into()), told, node(name))
            }
            ["isolate", name] => {
                let told = tr!("You cut off {name}", name);
                (tr!("Cut off {name}", name), Some(tr!("Cut off").into()), told, node(name))
            }
            ["heal", name] => {
                (tr!("Heal").into(), None, tr!("You reconnected {name}", name), node(name))
            }
            ["split", range, "at", key] => {
                let told = tr!("You split {range} at {key}", range, key);
                (tr!("Split at {middle}", middle = key), None, told, keys(range))
            }
            ["transfer", range, "to", to] => (
                tr!("Make {to} lead {range}", to, range),
                Some(tr!("Make leader").into()),
                tr!("You asked {to} to lead {range}", to, range),
                replica(range, to),
            ),
            ["move", range, from, to] => (
                tr!("Move {range} to {to}", range, to),
                Some(tr!("Move to {to}", to)),
                tr!("You moved {range}'s replica from {from} to {to}", range, from, to),
                replica(range, from),
            ),
            ["request", "get", key, ..] | ["request", key, ..] => {
                let mut spans = moment.seen.ranges.iter().flat_map(|status| &status.descriptor);
                let span = spans.find(|span| span.contains(key));
                let target = span.map(|span| Target::Cell(KEYS, span.range.0.into()));
                (tr!("Send the request").into(), None, tr!("You sent a request").into(), target)
            }
            // An action on the whole cluster stands on the range that the text is about.
            _ => {
                let target = moment.marked.map(|range| Target::Cell(KEYS, range.0.into()));
                (capitalised(statement), None, tr!("You changed the run").to_string(), target)
            }
        };
        let verb = verb.unwrap_or_else(|| label.clone());
        Action { statement: statement.to_string(), label, verb, told, target }
    }

    /// True if a line is the same statement, however it is spaced.
    pub fn is(&self, statement: &str) -> bool {
        words(&self.statement) == words(statement)
    }
}

/// Everything that the reader can touch, in the order of the arrow keys.
pub fn targets(moment: &Moment) -> Vec<Target> {
    let mut all = Vec::from_iter(moment.stores().map(|(store, _)| Target::Node(store.index())));
    for (status, span) in moment.few().unwrap_or_default() {
        all.push(Target::Cell(KEYS, span.range.0.into()));
        all.extend(
            status.replicas.iter().map(|store| Target::Cell(store.index(), span.range.0.into())),
        );
    }
    all
}

fn store_at(moment: &Moment, index: usize) -> Option<(StoreId, Health)> {
    moment.stores().nth(index).map(|(store, status)| (store, status.health))
}

/// The range of a column.
pub fn range_of(number: u64) -> Option<RangeId> {
    u32::try_from(number).ok().filter(|number| *number > 0).map(RangeId)
}

/// Describes a target, for its bubble and for screen readers. Returns `None` if the target does not exist.
pub fn sentence(moment: &Moment, target: Target) -> Option<String> {
    Some(match target {
        Target::Node(index) => {
            let ((store, health), tally) = (store_at(moment, index)?, &moment.seen.tally);
            tr!(
                "Store {name} is {state}. It has {replicas} and {leaders}.",
                name = store_name(store),
                state = state(health),
                replicas = counted(tally.replicas[index], "replica"),
                leaders = counted(tally.leaders[index], "leader")
            )
        }
        Target::Cell(KEYS, number) => {
            let range = range_of(number)?;
            let status = moment.range(range)?;
            let keys = status.descriptor.as_ref()?.span();
            let holds = tr!("Range {range} holds the keys {keys}.", range, keys);
            format!("{holds} {}", range::condition(status)?)
        }
        Target::Cell(index, number) => {
            let ((store, _), range) = (store_at(moment, index)?, range_of(number)?);
            let status = moment.range(range).filter(|status| status.replicas.contains(store))?;
            let (_, role) = range::role(moment, status, store);
            tr!("{range}'s replica on {store}: {role}.", range, store = store_name(store), role)
        }
        _ => return None,
    })
}

/// The actions that a touch on a target offers.
pub fn offered(moment: &Moment, target: Target) -> Vec<Action> {
    let statements = statements(moment, target).unwrap_or_default();
    statements.iter().map(|statement| Action::of(moment, statement)).collect()
}

fn statements(moment: &Moment, target: Target) -> Option<Vec<String>> {
    Some(match target {
        Target::Node(index) => {
            let (store, health) = store_at(moment, index)?;
            let name = store_name(store);
            match health {
                Health::Up => vec![format!("crash {name}"), format!("isolate {name}")],
                Health::Down => vec![format!("restart {name}")],
                Health::Paused => vec![format!("resume {name}")],
                Health::CutOff => vec![format!("heal {name}-*")],
            }
        }
        // A further range would not fit into the picture.
        Target::Cell(KEYS, number) if moment.few()?.len() < RANGES_MAX => {
            let span = moment.range(range_of(number)?)?.descriptor.as_ref()?;
            vec![format!("split {} at {}", span.range, span.middle()?)]
        }
        Target::Cell(index, number) if index != KEYS => {
            let ((store, health), range) = (store_at(moment, index)?, range_of(number)?);
            let (status, name) = (moment.range(range)?, store_name(store));
            let voters = status.descriptor.as_ref()?.voters;
            voters.contains(store).then_some(())?;

            let can_lead = health == Health::Up && status.elected != Some(store);
            let transfer = can_lead.then(|| format!("transfer {range} to {name}"));
            let free = moment
                .stores()
                .filter(|(to, own)| own.health == Health::Up && !voters.contains(*to));
            let moves = free.map(|(to, _)| format!("move {range} {name}->{}", store_name(to)));
            transfer.into_iter().chain(moves).collect()
        }
        _ => return None,
    })
}

/// The action that continues the story, followed by the alternatives of `invite any`: the same action on another store, on
/// another range, or on another replica of the same range.
pub fn invited(moment: &Moment, invitation: &Invitation, statement: &Statement) -> Vec<Action> {
    let mut main = Action::of(moment, &statement.to_string());
    if let Some(label) = &invitation.label {
        if main.verb == main.label {
            main.verb.clone_from(label);
        }
        main.label.clone_from(label);
    }

    let own = words(&main.statement);
    let is_alternative = |other: &Action| {
        let is_alike = match words(&other.statement)[..] {
            ["transfer", range, ..] => own.starts_with(&["transfer", range]),
            ["move", range, _, to] => own.starts_with(&["move", range]) && own.ends_with(&[to]),
            [verb, ..] => own.starts_with(&[verb]),
            [] => false,
        };
        is_alike && other.target != main.target
    };
    let targets = if invitation.is_any { targets(moment) } else { Vec::new() };
    let others = targets.into_iter().flat_map(|target| offered(moment, target));
    [main.clone()].into_iter().chain(others.filter(is_alternative)).collect()
}
