//! Reads the field and the value of a `change`, in the notations that `given` and conditions use.

use crate::scenario::command::texts;
use crate::scenario::phrase::GivenValue;
use crate::scenario::spelling::given::{folded, is_nothing};
use crate::scenario::word::Word;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::lies::{Field, Form};
use quorarium_engine::sim::action::Lie;

/// The field that a typed name stands for.
pub(crate) fn field(protocol: &dyn AnyProtocol, name: &Word) -> Option<Field> {
    let mut fields = protocol.changeable_fields().iter().copied().chain([Field::REPLY]);
    fields.find(|field| folded(field.name) == folded(&name.text))
}

/// The lie in its standard spelling. The world reports an unknown field or an invalid value.
pub(crate) fn read(protocol: &dyn AnyProtocol, name: &Word, value: &GivenValue) -> Lie {
    let text = texts(value.words()).join(" ");
    let Some(field) = field(protocol, name) else {
        return Lie { field: name.text.clone(), value: text };
    };

    let is_absent = text.is_empty() || is_nothing(&text);
    let value = match field.form {
        Form::Proposal if is_absent || text == "0" => "none".to_string(),
        Form::CommandOrNone if is_absent => "none".to_string(),
        Form::Truth => text.to_ascii_lowercase(),
        Form::Nodes => text.replace(',', " "),
        _ => text,
    };
    Lie { field: field.name.to_string(), value }
}
