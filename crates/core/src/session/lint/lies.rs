//! Values in a `change` that are valid, but are written in the notation of another field.

use super::{Linter, misleading};
use crate::catalog::find_protocol;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::phrase::GivenValue;
use crate::scenario::spelling::command::ambiguity;
use crate::scenario::spelling::given::is_nothing;
use crate::scenario::word::Word;
use crate::session::resolving::lie;
use quorarium_engine::protocol::cluster::numbered_name;
use quorarium_engine::protocol::lies::Form;
use quorarium_engine::protocol::value::COUNTER_MAX;
use quorarium_engine::sim::action::Lie;

impl Linter<'_> {
    /// The error about the value of a `change`, unless the scenario uses that value elsewhere.
    pub(super) fn lie(&self, name: &Word, value: &GivenValue) -> Option<Diagnostic> {
        let protocol = find_protocol(self.system)?.protocol()?;
        let form = lie::field(protocol, name)?.form;
        let Lie { field, value } = lie::read(protocol, name, value);

        let known = if form == Form::Reply { &self.inputs.values } else { &self.inputs.commands };
        let why = self.doubt(form, &value).filter(|_| !known.contains(&value))?;
        Some(misleading(format!(
            "{field} would be set to the literal text \"{value}\", because {why}"
        )))
    }

    fn doubt(&self, form: Form, text: &str) -> Option<String> {
        match form {
            Form::Proposal | Form::CommandOrNone | Form::Reply if text == "none" => None,
            Form::Proposal => self.about_proposal(text),
            Form::Value => about_value(text),
            Form::Command | Form::CommandOrNone if text.starts_with("config(") => {
                Some("a lie cannot hold a configuration: write a command such as x=9".to_string())
            }
            Form::Command | Form::CommandOrNone => about_value(text).or_else(|| ambiguity(text)),
            Form::Reply => about_reply(text),
            Form::Number | Form::Truth | Form::Word(_) | Form::Node | Form::Nodes => None,
        }
    }

    /// Recognizes an invalid number, a number without its value, and a pair in another order or with another sign.
    fn about_proposal(&self, text: &str) -> Option<String> {
        let is_pair = text.contains([':', ',', ';', '@', '/']);
        let has_proposer = text.contains('.') && text.split(['.', '=']).any(|it| self.is_node(it));
        (!self.is_proposal(text) && (is_pair || has_proposer))
            .then(|| "it is not NUMBER:VALUE: write a proposal as 10:X or 1.P1:X".to_string())
    }

    /// True for a valid round, optionally a node of this cluster, and a value.
    fn is_proposal(&self, text: &str) -> bool {
        let Some((number, value)) = text.split_once(':') else { return false };
        let mut parts = number.splitn(2, '.');
        let round = parts.next().and_then(|round| round.parse().ok());
        let is_known =
            |name| self.is_node(name) || numbered_name(name).is_some_and(|it| self.is_node(&it));

        round.is_some_and(|round| (1..=COUNTER_MAX).contains(&round))
            && parts.next().is_none_or(is_known)
            && !value.is_empty()
    }
}

/// What follows the number in a text such as `2:x=1` or `1.P1:tea`.
fn after_number(text: &str) -> Option<&str> {
    let (number, rest) = text.split_once(':')?;
    number.split('.').next()?.parse::<u64>().is_ok().then_some(rest)
}

fn about_value(text: &str) -> Option<String> {
    if is_nothing(text) {
        return Some("this field cannot be empty: use `drop` to withhold the message".to_string());
    }
    after_number(text).map(|rest| format!("this field has no number: write only {rest}"))
}

fn about_reply(text: &str) -> Option<String> {
    let means_done = matches!(&*text.to_ascii_lowercase(), "done" | "ok" | "success");
    ((means_done && text != "done") || is_nothing(text) || text.contains(['=', '←'])).then(|| {
        "a reply is the value that was read: write only that value, none for a missing key, or done for a write".to_string()
    })
}
