//! Shows a reference page. Its contents arrive as HTML, which the static page shows too.

use super::browser::lazy::lazy;
use super::browser::{self, deployment, files};
use super::pages::Draw;
use super::player::document;
use super::player::page::Page;
use super::widgets::loader::{Show, loader};
use super::widgets::shell::{failed, loading};
use quorarium_core::assets::live::style_sheets;
use quorarium_core::site::reference_pages::ReferencePage;
use quorarium_core::site::summaries::{OPENING, glossary};
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

const STYLE: &str = style_sheets!("summaries.css");

lazy!(CODE: Draw, summaries, STYLE, page);

/// Draws the page with this name, scrolled to a glossary term unless `term` is empty.
fn page(page: &Page, name: &str, term: &str) -> Html {
    let Some(summary) = ReferencePage::named(name) else { return Html::default() };
    let (key, page, term, title) =
        (page.visit, page.clone(), term.to_string(), lookup(summary.title));
    let failed = move |problem: &str, retry| {
        failed(&tr!("Couldn't load {title}", title), problem, retry, &[])
    };
    loader(key, loading(&tr!("Loading {title}…", title)), failed, move || {
        let (page, term) = (page.clone(), term.clone());
        async move {
            let html = contents(summary).await;
            Box::new(move |_: &mut _| {
                Ok(document(
                    &page,
                    "reference-page",
                    html! { <Contents tabs={summary.tabs()} html={html?} {term} /> },
                ))
            }) as Show
        }
    })
}

async fn contents(summary: &ReferencePage) -> Result<String, String> {
    let Some(file) = summary.file() else { return Ok(glossary::html()) };
    // Some hosts answer a request for a missing file with their start page.
    let html = Some(files::fetch_text(&deployment::content(&file)).await?)
        .filter(|html| html.starts_with(OPENING));
    html.ok_or_else(|| tr!("The download failed. Try again, or reload the page.").to_string())
}

#[derive(PartialEq, Properties)]
struct ContentsProps {
    tabs: AttrValue,
    html: AttrValue,
    term: AttrValue,
}

#[function_component]
fn Contents(ContentsProps { tabs, html, term }: &ContentsProps) -> Html {
    use_effect_with(term.clone(), |term| match browser::element(&format!("term-{term}")) {
        Some(entry) => {
            entry.set_class_name("sought");
            entry.scroll_into_view();
            browser::focus(".sought dt a");
        }
        None => gloo_utils::window().scroll_to_with_x_and_y(0.0, 0.0),
    });
    html! {
        <>
            <div class="reference-bar">
                { Html::from_html_unchecked(tabs.clone()) }
                <button type="button" class="btn" onclick={|_| drop(gloo_utils::window().print())}>{ tr!("Print") }</button>
            </div>
            { Html::from_html_unchecked(html.clone()) }
        </>
    }
}
