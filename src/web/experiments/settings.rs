//! The `set` lines of an experiment as form fields, so that a reader can change them without editing the text.

use super::page::Command;
use crate::web::widgets::field::Field;
use crate::web::widgets::memo::memo_keyed;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The option, the value and the comment of a line such as `set latency A->B 5ms  # slow`.
fn setting(line: &str) -> Option<(&str, &str, &str)> {
    let (statement, comment) = line.split_at(line.find(" #").unwrap_or(line.len()));
    let (option, value) = statement.trim().strip_prefix("set ")?.rsplit_once(' ')?;
    Some((option.trim(), value, comment))
}

/// The text with a different value in the `set` line at this index.
pub fn with_value(text: &str, index: usize, value: &str) -> String {
    let line = |(at, line)| match setting(line).filter(|_| at == index) {
        Some((option, _, comment)) => format!("set {option} {}{comment}\n", value.trim()),
        None => format!("{line}\n"),
    };
    text.lines().enumerate().map(line).collect()
}

pub fn fields(text: &str) -> Html {
    let field = |(index, line)| {
        let (option, value, _) = setting(line)?;
        let action = Some(Command::Set(index, "{}".to_string()).into());
        let field = Field { action, value: value.to_string(), is_code: true, ..Field::default() };
        Some(
            html! { <label><span class="mono">{ option }</span>{ memo_keyed(value, field) }</label> },
        )
    };
    let fields: Vec<Html> = text.lines().enumerate().filter_map(field).collect();
    html! {
        if !fields.is_empty() {
            <fieldset class="set-lines"><legend>{ tr!("Settings") }</legend>{ for fields }</fieldset>
        }
    }
}
