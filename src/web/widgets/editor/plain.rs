//! The plain text area, with line numbers and a list of problems.

use crate::scenario::diagnostic::Diagnostic;
use crate::web::{browser, dom_events};
use gloo_utils::document;
use js_sys::Reflect;
use web_sys::Element;
use yew::prelude::*;

pub(super) fn area(
    area: &NodeRef,
    label: &AttrValue,
    text: &AttrValue,
    problems: &[Diagnostic],
    on_edit: Callback<String>,
) -> Html {
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(field) = dom_events::element(event.target()) {
            on_edit.emit(dom_events::value(&field));
        }
    });
    // The text area is as tall as its text, so it scrolls together with the line numbers.
    let rows = text.split('\n').count().max(8) + 1;
    let number = |line: usize| {
        let is_wrong = problems.iter().any(|it| it.line as usize == line);
        html! { <span class={is_wrong.then_some("bad")}>{ line }</span> }
    };
    html! {
        <>
            <div class="gutter" aria-hidden="true">{ for (1..rows).map(number) }</div>
            <textarea id="text" ref={area} aria-label={label} rows={rows.to_string()} wrap="off" spellcheck="false" autocapitalize="off" {oninput} value={text} />
        </>
    }
}

pub(super) fn problems(problems: &[Diagnostic]) -> Html {
    html! {
        if !problems.is_empty() {
            <div class="wrong" tabindex="0">{ for problems.iter().map(|it| html! { <p>{ it.sentence() }</p> }) }</div>
        }
    }
}

/// The offset of the cursor, if the text area has the focus.
pub(super) fn cursor(area: &NodeRef) -> Option<u32> {
    let area =
        area.cast::<Element>().filter(|area| document().active_element().as_ref() == Some(area))?;
    Some(Reflect::get(&area, &"selectionStart".into()).ok()?.as_f64()? as u32)
}

/// Puts the cursor at the start of a line, and scrolls to it.
pub(super) fn go_to_line(area: &NodeRef, text: &str, line: u32) {
    let Some(area) = area.cast::<Element>() else { return };
    let earlier = text.split_inclusive('\n').take(line.saturating_sub(1) as usize);
    let offset = earlier.map(|it| it.encode_utf16().count()).sum::<usize>() as f64;
    for end in ["selectionStart", "selectionEnd"] {
        let _ = Reflect::set(&area, &end.into(), &offset.into());
    }
    if line > 1 {
        browser::scroll_to(&format!(".gutter span:nth-child({line})"));
    }
}
