//! The studio's fields for a lab's figure: its size and picture, its stops, and the names and groups of its nodes.

use super::form::{checkbox, choice, option, select};
use crate::web::browser::location;
use crate::web::storage::saved_work;
use crate::web::widgets::field::unsent;
use crate::web::widgets::icon::icon;
use crate::web::{dom_events, icons};
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::scenario::picture_parts::PicturePart;
use quorarium_core::story::figure_form::{Field, PictureForm, Row};
use quorarium_engine::translation::tr;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The value of one field. It says nothing of the others, because a quick typist can change one before the page is redrawn.
pub type Entry = (Field, String);

/// A form, and the callback that receives its entries.
struct Fields<'f> {
    form: &'f PictureForm,
    edited: &'f Callback<Entry>,
}

/// Draws the fields. `editor` is the address of the same run in the story editor.
pub fn fields(form: &PictureForm, editor: String, edited: &Callback<Entry>) -> Html {
    let fields = Fields { form, edited };
    let is_plain = form.choice.kind == PictureKind::Plain;
    let kinds = &PictureKind::ALL[..PictureKind::History as usize];
    let part = |&(part, name): &(PicturePart, &'static str)| {
        let switch = checkbox(name, form.choice.parts.has(part), fields.change(Field::Part(part)));
        html! { <>{ switch }{ fields.problem(&Field::Part(part)) }</> }
    };

    html! {
        <fieldset>
            <div class="wide stop">{ fields.text(Field::Title, &form.title) }{ fields.problem(&Field::Title) }</div>
            { choice(tr!("Picture"), kinds, form.choice.kind, fields.change(Field::Kind)) }
            <>{ for form.size().map(|size| fields.size(size)) }</>
            { fields.problem(&Field::Size) }
            <div class="wide stops">
                <>{ for form.captions().into_iter().enumerate().map(|stop| fields.stop(stop)) }</>
                <p class="mid">{ match form.captions().is_empty() {
                    true => tr!("What you do in the preview does not change this figure."),
                    false => tr!("Each action in the preview adds a stop."),
                } }</p>
                <a class="aside" href={editor}>{ tr!("Open the story editor") }</a>
            </div>
            <>{ for form.rows.iter().filter(|_| is_plain).map(|row| fields.row(row)) }</>
            if is_plain { <div class="wide parts">{ for PicturePart::NAMED.iter().filter(|(part, _)| form.offers(*part)).map(part) }</div> }
        </fieldset>
    }
}

impl Fields<'_> {
    fn change(&self, field: Field) -> Callback<Event> {
        self.edited.reform(move |event: Event| {
            let control = dom_events::element(event.target());
            (field.clone(), control.as_ref().map(dom_events::value).unwrap_or_default())
        })
    }

    fn reason(&self, field: &Field) -> Option<String> {
        self.form
            .rejected
            .iter()
            .find(|entry| entry.field == *field)
            .map(|entry| entry.reason.clone())
    }

    fn problem(&self, field: &Field) -> Html {
        html! { if let Some(reason) = self.reason(field) { <p class="wide problem" role="alert">{ reason }</p> } }
    }

    fn size(&self, current: u8) -> Html {
        let label =
            if self.form.counts_steps() { tr!("Nodes (starts a new run)") } else { tr!("Nodes") };
        let size = |size: &u8| option(&size.to_string(), &size.to_string(), *size == current);
        let sizes =
            select(label, self.change(Field::Size), self.form.sizes.iter().map(size).collect());

        // Only a new menu goes back to the figure's size after the author has chosen one that is rejected.
        html! { <key={self.reason(&Field::Size).unwrap_or_default()}>{ sizes }</> }
    }

    fn stop(&self, (index, caption): (usize, &str)) -> Html {
        let onclick = self.edited.reform(move |_| (Field::Removal(index), String::new()));
        let confirm = self.edited.reform(move |_| (Field::Confirmation(index), String::new()));
        let remove = tr!("Remove stop {number}", number = index + 1);

        // A new or a removed stop moves the captions to other fields.
        html! {
            <div class="stop" key={format!("{index} of {}", self.form.captions().len())}>
                { self.text(Field::Caption(index), caption) }
                if index > 0 { <button type="button" class="btn" title={remove.clone()} aria-label={remove} {onclick}>{ icon(icons::CROSS) }</button> }
                if self.form.is_in_doubt(index) {
                    <p class="wide problem doubt">
                        { tr!("The run before this stop has changed, so check this caption.") }{ " " }
                        <button type="button" class="text-button" onclick={confirm}>{ tr!("Keep caption") }</button>
                    </p>
                }
                { self.problem(&Field::Caption(index)) }
                { self.problem(&Field::Removal(index)) }
            </div>
        }
    }

    fn row(&self, Row { own, name, group, .. }: &Row) -> Html {
        let fields = [Field::Name(own.clone()), Field::Group(own.clone())];
        html! {
            <key={own.clone()}>
                { self.text(fields[0].clone(), name) }
                if let Some(group) = group { { self.text(fields[1].clone(), group) } }
                { for fields.iter().map(|field| self.problem(field)) }
            </>
        }
    }

    fn text(&self, field: Field, text: &str) -> Html {
        let (label, problem) = (label(&field), self.reason(&field));
        html! { <TextField {label} text={text.to_string()} {problem} onchange={self.change(field)} /> }
    }
}

/// The label of a text field, which is also the name under which its draft is saved.
fn label(field: &Field) -> String {
    match field {
        Field::Title => tr!("Title").to_string(),
        Field::Name(node) => tr!("Name of {node}", node),
        Field::Group(node) => tr!("Group of {node}", node),
        Field::Caption(0) => tr!("Caption").to_string(),
        Field::Caption(index) => tr!("Caption of stop {number}", number = index + 1),
        _ => String::new(),
    }
}

fn save_draft(field: &Field, text: &str) {
    if field.is_typed() {
        saved_work().save_for_visit(&location::visit_id(), &label(field), text);
    }
}

/// Keeps the rejected texts for a reload, after an entry into a field. The address has all others.
pub fn save_drafts(before: &PictureForm, after: &PictureForm, entered: &Field) {
    forget_drafts(before);
    save_draft(entered, "");
    after.rejected.iter().for_each(|entry| save_draft(&entry.field, &entry.text));
}

pub fn forget_drafts(form: &PictureForm) {
    form.rejected.iter().for_each(|entry| save_draft(&entry.field, ""));
}

#[derive(PartialEq, Properties)]
struct TextFieldProps {
    label: String,
    /// The text that the figure has.
    text: String,
    /// Why the figure does not have the text in the field.
    problem: Option<String>,
    onchange: Callback<Event>,
}

/// The browser owns the text, because the preview redraws the page while the author types in the next field. A text that was
/// rejected, or that a reload interrupted, is entered again afterward.
#[function_component]
fn TextField(TextFieldProps { label, text, problem, onchange }: &TextFieldProps) -> Html {
    let (field, interrupted) = (use_node_ref(), unsent(label));
    use_effect_with(field.clone(), move |field| {
        if let (Some(input), Some(typed), Ok(change)) =
            (field.cast::<HtmlInputElement>(), interrupted, Event::new("change"))
        {
            input.set_value(&typed);
            let _ = input.dispatch_event(&change);
        }
    });

    // The browser sends no `change` for a text that was typed and then taken back.
    let accepted = text.clone();
    let onblur = move |event: FocusEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if input.value() == accepted {
            dom_events::save_draft(&input, "");
        }
    };
    html! {
        <label>
            <span>{ label }</span>
            <input ref={field} class="field" data-draft={label.clone()} ~defaultValue={text.clone()} {onchange} {onblur}
                aria-invalid={problem.is_some().then_some("true")} aria-description={problem.clone()} />
        </label>
    }
}
