//! The studio's fields for a lab's figure: its caption and size, its picture, and the names and groups of its nodes.

use super::form::{checkbox, choice, found, option, select};
use crate::web::dom_events;
use crate::web::widgets::field::unsent;
use quorarium_core::language::tr;
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::scenario::picture_parts::Part;
use quorarium_core::session::picture_form::{PictureForm, Row};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A change to one field. It leaves the others alone, because a quick typist can change one before the page is redrawn.
pub type Edit = Box<dyn FnOnce(&mut PictureForm) -> Result<(), String>>;

/// Draws the fields. `editor` is the address of the same run in the story editor.
pub fn fields(form: &PictureForm, problem: &str, editor: String, edited: &Callback<Edit>) -> Html {
    let value_of = |event: Event| {
        dom_events::element(event.target()).as_ref().map(dom_events::value).unwrap_or_default()
    };
    // A callback that applies a control's value to the part or the row with this index.
    let change = |index: usize, apply: fn(&mut PictureForm, usize, String)| {
        edited.reform(move |event: Event| -> Edit {
            let value = value_of(event);
            Box::new(move |form| {
                apply(form, index, value);
                Ok(())
            })
        })
    };

    let part = |(index, &(part, name)): (usize, &(Part, &'static str))| {
        let switch = change(index, |form, index, value| {
            let (part, _) = Part::NAMED[index];
            form.set_part(part, value == "on");
        });
        checkbox(name, form.choice.parts.has(part), switch)
    };
    let row = |(index, row): (usize, &Row)| {
        let rename = change(index, |form, index, name| form.rows[index].name = name);
        let regroup = change(index, |form, index, label| form.rows[index].group = Some(label));
        html! {
            <key={row.own.clone()}>
                { text_field(tr!("Name of {node}", node = row.own), &row.name, rename) }
                if let Some(group) = &row.group { { text_field(tr!("Group of {node}", node = row.own), group, regroup) } }
            </>
        }
    };

    let resize = edited.reform(move |event: Event| -> Edit {
        let size = value_of(event).parse();
        Box::new(move |form| size.map_or(Ok(()), |size| form.resize(size)))
    });
    let sizes = |current: u8| {
        let size = |size: &u8| option(&size.to_string(), &size.to_string(), *size == current);
        form.sizes.iter().map(size).collect()
    };
    let recaption = change(0, |form, _, text| form.caption = Some(text));
    let kind = change(0, |form, _, word| form.choice.kind = found(&PictureKind::ALL, &word));
    let is_plain = form.choice.kind == PictureKind::Plain;
    html! {
        <fieldset>
            { choice(tr!("Picture"), &PictureKind::ALL[..PictureKind::History as usize], form.choice.kind, kind) }
            { for form.size().map(|size| select(tr!("Nodes (starts a new run)"), resize, sizes(size))) }
            <div class="wide">
                if let Some(caption) = &form.caption {
                    { text_field(tr!("Caption").to_string(), caption, recaption) }
                    <p class="mid">{ tr!("The figure keeps what you do in the preview.") }</p>
                } else {
                    <p class="mid">{ tr!("What you do in the preview does not change this figure.") }</p>
                }
                <a class="aside" href={editor}>{ tr!("Open the story editor") }</a>
            </div>
            <>{ for form.rows.iter().enumerate().filter(|_| is_plain).map(row) }</>
            if !problem.is_empty() { <p class="wide problem" role="alert">{ problem }</p> }
            if is_plain { <div class="wide parts">{ for Part::NAMED.iter().enumerate().filter(|(_, (part, _))| form.offers(*part)).map(part) }</div> }
        </fieldset>
    }
}

fn text_field(label: String, text: &str, onchange: Callback<Event>) -> Html {
    html! { <TextField {label} text={text.to_string()} {onchange} /> }
}

#[derive(PartialEq, Properties)]
struct TextFieldProps {
    label: String,
    text: String,
    onchange: Callback<Event>,
}

/// The browser owns the text, because the preview redraws the page while the author types in the next field. A text that a
/// reload interrupted is entered afterward.
#[function_component]
fn TextField(TextFieldProps { label, text, onchange }: &TextFieldProps) -> Html {
    let (field, interrupted) = (use_node_ref(), unsent(label));
    use_effect_with(field.clone(), move |field| {
        if let (Some(input), Some(typed), Ok(change)) =
            (field.cast::<HtmlInputElement>(), interrupted, Event::new("change"))
        {
            input.set_value(&typed);
            dom_events::save_draft(&input, "");
            let _ = input.dispatch_event(&change);
        }
    });

    let onblur = |event: FocusEvent| dom_events::save_draft(&event.target_unchecked_into(), "");
    html! {
        <label>
            <span>{ label }</span>
            <input ref={field} class="field" data-draft={label.clone()} ~defaultValue={text.clone()} {onchange} {onblur} />
        </label>
    }
}
