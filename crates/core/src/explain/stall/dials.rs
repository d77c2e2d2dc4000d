//! Relates a remedy's settings to the lab's dials, which are what the reader has turned.

use quorarium_engine::protocol::dials::Dial;
use quorarium_engine::protocol::options::{OptionSpec, OptionValue};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::lookup;

/// The dial that has this option, with the option's value at each position.
fn dial_of(world: &World, option: &OptionSpec) -> Option<(&'static Dial, Vec<&'static str>)> {
    world.protocol().profile().dials.iter().find_map(|dial| {
        let column = dial.options.iter().position(|name| *name == option.name)?;
        Some((dial, dial.positions.iter().map(|(_, values)| values[column]).collect()))
    })
}

/// The dial and the position to which an action sets one of that dial's options.
fn position(world: &World, action: &Action) -> Option<(&'static Dial, usize)> {
    let Action::Set { option, value } = action else { return None };
    let (option, _) = world.settings().iter().find(|(known, _)| known.name == option)?;
    let (dial, marks) = dial_of(world, option)?;
    Some((dial, marks.iter().position(|mark| option.parse(mark) == option.parse(value))?))
}

/// The name of the dial that an action turns, and the label that the dial then shows.
pub(super) fn words(world: &World, action: &Action) -> Option<(&'static str, String)> {
    if let Some((dial, position)) = position(world, action) {
        return Some((lookup(dial.name), lookup(dial.positions[position].0).to_string()));
    }

    let Action::Set { option, value } = action else { return None };
    let dial = world.protocol().profile().dials.iter().find(|dial| dial.options == [option])?;
    Some((lookup(dial.name), value.replace("..", "–")))
}

/// The first value on an option's dial that waits at least this long.
pub(super) fn at_least(world: &World, option: &OptionSpec, least: Micros) -> Option<&'static str> {
    dial_of(world, option)?.1.into_iter().find(|mark| match option.parse(mark) {
        Ok(OptionValue::Range(range)) => *range.start() >= least,
        Ok(OptionValue::Length(length)) => length >= Some(least),
        _ => false,
    })
}

/// The actions with all options of each dial that they turn. Otherwise, a dial would show a value that is only half true.
pub(super) fn with_whole_dials(world: &World, actions: &[Action]) -> Vec<Action> {
    let (mut all, mut turned) = (Vec::new(), Vec::new());
    for action in actions {
        let Some((dial, position)) = position(world, action) else {
            all.push(action.clone());
            continue;
        };
        if !turned.contains(&dial) {
            turned.push(dial);
            all.extend(dial.options.iter().zip(dial.positions[position].1).map(
                |(option, value)| Action::Set {
                    option: option.to_string(),
                    value: value.to_string(),
                },
            ));
        }
    }
    all
}
