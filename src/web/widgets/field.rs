//! A text field with a value in it.

use super::memo::Memo;
use crate::web::browser::location;
use crate::web::storage::saved_work;
use yew::prelude::*;

/// A text field. While it stays equal it is not drawn again, so that the reader's text stays in it.
#[derive(Clone, Default, PartialEq)]
pub struct Field {
    /// Its name in the action of its form, or none if it has an action of its own.
    pub name: Option<&'static str>,
    /// The id by which its label finds it, unless it stands in its label.
    pub id: Option<&'static str>,
    /// Its action when it has changed.
    pub action: Option<String>,
    /// Its value.
    pub value: String,
    /// It is set in the typeface of code.
    pub is_code: bool,
    /// It takes a number.
    pub is_number: bool,
}

/// The most letters of a field: a name or a command is shorter.
const LONGEST: &str = "120";

/// The text that the reader has typed into the field with this `data-draft`, and not submitted.
pub(crate) fn unsent(draft: &str) -> Option<String> {
    saved_work().of_visit(&location::visit_id(), draft)
}

impl Memo for Field {
    fn draw(&self) -> Html {
        // A text applies only as long as the form suggests the value that the text replaced.
        let draft = self.name.map(|name| format!("{name}/{}", self.value));
        let value = draft.as_deref().and_then(unsent).unwrap_or_else(|| self.value.clone());

        html! {
            <input
                name={self.name}
                id={self.id}
                class={if self.is_code { "field mono" } else { "field" }}
                {value}
                data-draft={draft}
                inputmode={self.is_number.then_some("numeric")}
                maxlength={LONGEST}
                autocomplete="off"
                spellcheck="false"
                data-do={self.action.clone()}
            />
        }
    }
}
