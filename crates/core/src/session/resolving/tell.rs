//! The statement `tell` as an action, and back.

use super::resolve::node;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::phrase::GivenValue;
use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::sim::action::{Action, FieldValue, Told};
use quorarium_engine::sim::world::World;

/// The action that hands this message to `to`. A message that the protocol does not have is a mistake in the text, so it is
/// reported here and not as an impossible action.
pub(crate) fn action(
    world: &World,
    [to, from, kind]: [&Word; 3],
    fields: &[(Word, GivenValue)],
) -> Result<Action, Diagnostic> {
    let value = |value: &GivenValue| match value {
        GivenValue::Word(word) => FieldValue::Word(word.text.clone()),
        GivenValue::List(words) => FieldValue::List(words.iter().map(Word::to_string).collect()),
    };
    let told = Told {
        to: node(world.cluster(), to)?,
        from: node(world.cluster(), from)?,
        kind: kind.text.clone(),
        fields: fields.iter().map(|(name, it)| (name.text.clone(), value(it))).collect(),
    };
    told.message(world.protocol(), world.cluster())
        .map_err(|message| kind.error(message.trim_end_matches('.')))?;
    if told.to == told.from {
        return Err(from.error(format!("{to} cannot receive a message from itself")));
    }
    Ok(Action::Tell(Box::new(told)))
}

pub(crate) fn statement(cluster: &Cluster, told: &Told) -> Statement {
    let value = |value: &FieldValue| match value {
        FieldValue::Word(word) => GivenValue::Word(Word::new(word)),
        FieldValue::List(words) => GivenValue::List(words.iter().map(Word::new).collect()),
    };
    Statement::Tell {
        to: Word::new(cluster.name(told.to)),
        from: Word::new(cluster.name(told.from)),
        kind: Word::new(&told.kind),
        fields: told.fields.iter().map(|(name, it)| (Word::new(name), value(it))).collect(),
    }
}
