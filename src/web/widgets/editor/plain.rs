//! The plain text area that the editor shows until CodeMirror has been downloaded, and instead of it if that fails.

use crate::scenario::diagnostic::Diagnostic;
use crate::web::dom_events;
use yew::prelude::*;

/// The text with its line numbers, and all its problems below it.
pub(super) fn view(text: &AttrValue, problems: &[Diagnostic], on_edit: Callback<String>) -> Html {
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
            <div class="code plain mono">
                <div class="gutter" aria-hidden="true">{ for (1..rows).map(number) }</div>
                <textarea id="text" rows={rows.to_string()} wrap="off" spellcheck="false" autocapitalize="off" {oninput} value={text.clone()} />
            </div>
            if !problems.is_empty() {
                <div class="wrong" role="alert" tabindex="0">{ for problems.iter().map(|it| html! { <p>{ it.sentence() }</p> }) }</div>
            }
        </>
    }
}
