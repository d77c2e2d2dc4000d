//! What a Byzantine node has falsified in a message, in the few words that fit on its token.

use super::MessageScene;
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::value::Value;

/// One falsified value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Falsified {
    /// What the message says: "x←9", or "term 3" if the value alone would mean nothing.
    pub told: String,
    /// What an honest node would have said instead: "x←1", or "2".
    pub honest: String,
}

/// The values in which a message differs from the one that its sender's code has produced.
pub(crate) fn of(told: &MessageScene, honest: &MessageScene) -> Vec<Falsified> {
    let mut cells = told.card.cells.iter().zip(&honest.card.cells);
    let entry = cells.find(|(told, honest)| told.label != honest.label);

    let falsified = |(name, value): &(&str, Value)| {
        let (_, original) = honest.fields.iter().find(|it| it.0 == *name && it.1 != *value)?;
        let text = value.to_string();
        Some(match entry.filter(|(told, _)| text.contains(&told.label)) {
            Some((told, honest)) => {
                Falsified { told: written(&told.label), honest: written(&honest.label) }
            }
            None => Falsified {
                told: format!("{name} {}", written(&text)),
                honest: written(&original.to_string()),
            },
        })
    };
    told.fields.iter().filter_map(falsified).collect()
}
