//! The editor for a single condition. It is one line with the scenario editor's highlighting and completion.

use super::annotations::Problem;
use super::field::Field;
use super::scenario::{self, Surroundings};
use quorarium_core::tools::editor_help::values::Values;
use std::rc::Rc;
use yew::prelude::*;

/// The page styles the field, which has the class `code`.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The id of the element that takes the focus.
    pub id: AttrValue,
    /// The editor's accessible name.
    pub label: AttrValue,
    /// Pass each text from `on_change` back at once.
    pub text: AttrValue,
    /// The lines that define the cluster.
    pub set_up: AttrValue,
    pub values: Rc<Values>,
    pub on_change: Callback<String>,
    /// Called when the reader presses Enter.
    pub on_submit: Callback<()>,
}

#[function_component]
pub fn ConditionEditor(props: &Props) -> Html {
    let Props { id, label, text, set_up, values, on_change, on_submit } = props;
    // CodeMirror outlives the properties that it was created with.
    let latest = use_mut_ref(<(AttrValue, Rc<Values>)>::default);
    latest.replace((set_up.clone(), values.clone()));
    let source = latest.clone();
    let surroundings = Surroundings {
        set_up: Some(Callback::from(move |()| source.borrow().0.to_string())),
        values: Callback::from(move |()| Values::clone(&latest.borrow().1)),
    };
    let download = Callback::from(move |()| scenario::download(surroundings.clone(), false));
    html! {
        <Field {id} {label} {text} {download} on_edit={on_change} {on_submit} is_line=true
            problems={Vec::<Problem>::new()} is_checked=true go_to={None::<super::GoTo>} />
    }
}
