//! The error banner that is shown over the last good step after a panic.

use crate::web::browser::files;
use gloo_events::EventListener;
use gloo_utils::document;
use quorarium_engine::translation::tr;
use std::panic::PanicHookInfo;
use web_sys::{Document, Element};

/// Installs a panic hook that logs every panic to the console and shows a banner for the first.
pub fn watch() {
    yew::set_custom_panic_hook(Box::new(|info| {
        let message = words(info);
        web_sys::console::error_1(&message.as_str().into());
        if !super::first_panic() {
            return;
        }
        let (report, step) = super::report_now(&message);
        show(&document(), step, report);
    }));
}

/// Builds the banner. The reader can copy the report with the button or select it manually.
pub fn banner(document: &Document, step: u64, report: String) -> Option<Element> {
    let make = |tag: &str, class: &str, text: &str| {
        let element = document.create_element(tag).ok()?;
        element.set_class_name(class);
        element.set_text_content(Some(text));
        Some(element)
    };
    let banner = make("section", "crash", "")?;
    banner.set_attribute("role", "alert").ok()?;
    let title = make("h2", "", &tr!("Internal error at step {step}", step))?;
    let advice = tr!(
        "The simulator has stopped, and the page shows the last step before the error. Reload the page to start again."
    );
    let advice = make("p", "", advice)?;
    let copy = make("button", "btn pri", tr!("Copy report"))?;
    let text = make("textarea", "mono", &report)?;
    text.set_attribute("readonly", "").ok()?;
    text.set_attribute("aria-label", tr!("Error report")).ok()?;
    let button = copy.clone();
    let on_copy = EventListener::new(&copy, "click", move |_| {
        // If the browser denies clipboard access, the reader can still copy the text next to the button.
        let (copied, button) = (files::copy(&report), button.clone());
        yew::platform::spawn_local(async move {
            if copied.await {
                button.set_text_content(Some(tr!("Report copied")));
            }
        });
    });
    on_copy.forget();
    for part in [title, advice, copy, text] {
        banner.append_child(&part).ok()?;
    }
    Some(banner)
}

fn show(document: &Document, step: u64, report: String) {
    // The rest of the program must not be called again, so the page is made inert.
    if let Some(app) = document.get_element_by_id("app") {
        let _ = app.set_attribute("inert", "");
    }
    if let (Some(body), Some(banner)) = (document.body(), banner(document, step, report)) {
        let _ = body.append_child(&banner);
    }
}

fn words(info: &PanicHookInfo<'_>) -> String {
    let payload = info.payload();
    let text = payload.downcast_ref::<&str>().map(|text| (*text).to_string());
    let text = text.or_else(|| payload.downcast_ref::<String>().cloned()).unwrap_or_default();
    match info.location() {
        Some(place) => format!("{text} ({}:{})", place.file(), place.line()),
        None => text,
    }
}
