//! The studio's fields for a lab's picture, its parts, and the names and groups of its nodes.

use super::form::{checkbox, choice, found};
use crate::web::dom_events;
use quorarium_core::language::tr;
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::scenario::picture_parts::Part;
use quorarium_core::session::picture_form::{PictureForm, Row};
use yew::prelude::*;

/// A change to one field. It leaves the others alone, because a quick typist can change one before the page is redrawn.
pub type Edit = Box<dyn FnOnce(&mut PictureForm)>;

pub fn fields(form: &PictureForm, problem: &str, edited: &Callback<Edit>) -> Html {
    // A callback that applies a control's value to the part or the row with this index.
    let change = |index: usize, apply: fn(&mut PictureForm, usize, String)| {
        edited.reform(move |event: Event| -> Edit {
            let control = dom_events::element(event.target());
            let value = control.as_ref().map(dom_events::value).unwrap_or_default();
            Box::new(move |form| apply(form, index, value))
        })
    };

    let part = |(index, &(part, name)): (usize, &(Part, &'static str))| {
        let switch = change(index, |form, index, value| {
            let (part, _) = Part::NAMED[index];
            form.choice.parts.set(part, value == "on");
        });
        checkbox(name, form.choice.parts.has(part), switch)
    };
    let row = |(index, row): (usize, &Row)| {
        let rename = change(index, |form, index, name| form.rows[index].name = name);
        let regroup = change(index, |form, index, label| form.rows[index].group = Some(label));
        html! {
            <>
                { text_field(tr!("Name of {node}", node = row.own), &row.name, rename) }
                if let Some(group) = &row.group { { text_field(tr!("Group of {node}", node = row.own), group, regroup) } }
            </>
        }
    };

    let kind = change(0, |form, _, word| form.choice.kind = found(&PictureKind::ALL, &word));
    html! {
        <fieldset>
            { choice(tr!("Picture"), &PictureKind::ALL[..PictureKind::History as usize], form.choice.kind, kind) }
            if form.choice.kind == PictureKind::Plain {
                { for Part::NAMED.iter().enumerate().map(part) }
                { for form.rows.iter().enumerate().map(row) }
            }
            if !problem.is_empty() { <p class="wide problem" role="alert">{ problem }</p> }
        </fieldset>
    }
}

/// The browser owns the text, because the preview redraws the page while the author types in the next field.
fn text_field(label: String, text: &str, onchange: Callback<Event>) -> Html {
    html! { <label><span>{ label }</span><input class="field" ~defaultValue={text.to_string()} {onchange} /></label> }
}
