//! Shows a reference page. Its contents arrive as HTML, which the static page shows too.

use super::browser::lazy::lazy;
use super::browser::{self, files};
use super::pages::Draw;
use super::player::document;
use super::player::page::Page;
use super::widgets::shell::loading;
use crate::handout::{Handout, OPENING, glossary};
use crate::language::{lookup, tr};
use crate::live::style_sheets;
use std::rc::Rc;
use yew::prelude::*;

const STYLE: &str = style_sheets!("handout.css");

lazy!(CODE: Draw, handout, STYLE, page);

/// Draws the page with this name, scrolled to a glossary term unless `term` is empty.
fn page(page: &Page, name: &str, term: &str) -> Html {
    let (page, name, term) = (page.clone(), name.to_string(), term.to_string());
    html! { <Loader key={page.visit} page={page.clone()} {name} {term} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    page: Page,
    name: AttrValue,
    term: AttrValue,
}

/// Downloads a page's HTML, and shows it below the header.
struct Loader {
    contents: Option<Result<Rc<str>, String>>,
}

impl Loader {
    fn start(ctx: &Context<Loader>) -> Loader {
        let Some(file) = Handout::named(&ctx.props().name).and_then(Handout::file) else {
            return Loader { contents: Some(Ok(glossary::html().into())) };
        };
        ctx.link().send_future(async move {
            Some(files::fetch_text(&file).await.and_then(|html| match html.starts_with(OPENING) {
                true => Ok(html.into()),
                // Some hosts answer a request for a missing file with their start page.
                false => {
                    Err(tr!("The download failed. Try again, or reload the page.").to_string())
                }
            }))
        });
        Loader { contents: None }
    }
}

impl Component for Loader {
    /// The result of the download, or `None` to try again.
    type Message = Option<Result<Rc<str>, String>>;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Loader::start(ctx)
    }

    fn update(&mut self, ctx: &Context<Self>, contents: Self::Message) -> bool {
        *self = if contents.is_some() { Loader { contents } } else { Loader::start(ctx) };
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { page, name, term } = ctx.props();
        let Some(handout) = Handout::named(name) else { return Html::default() };
        let title = lookup(handout.title);
        match &self.contents {
            None => loading(&tr!("Loading {title}…", title)),
            Some(Err(problem)) => html! {
                <main class="shell">
                    <h1>{ tr!("Couldn't load {title}", title) }</h1>
                    <p role="alert">{ problem }</p>
                    <button type="button" class="btn" onclick={ctx.link().callback(|_| None)}>{ tr!("Try again") }</button>
                </main>
            },
            Some(Ok(html)) => {
                let contents = html! { <Contents tabs={handout.tabs()} html={html.clone()} term={term.clone()} /> };
                document(page, "handout-page", contents)
            }
        }
    }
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
            <div class="handout-bar">
                { Html::from_html_unchecked(tabs.clone()) }
                <button type="button" class="btn" onclick={|_| drop(gloo_utils::window().print())}>{ tr!("Print") }</button>
            </div>
            { Html::from_html_unchecked(html.clone()) }
        </>
    }
}
