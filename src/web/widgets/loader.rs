//! Content that has to be downloaded before it can be shown.

use crate::web::browser::lazy::Loading;
use crate::web::browser::{StyleSheet, deployment, location};
use crate::web::storage::is_losing_texts;
use quorarium_engine::translation::msg;
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::Key;

/// Turns a finished download into the content, and adds the style sheets that it needs. It is not called if the reader has
/// moved on in the meantime.
pub type Show = Box<dyn FnOnce(&mut Vec<StyleSheet>) -> Result<Html, String>>;

/// The error for a built-in lesson in a format that this program cannot read.
pub(crate) const OUTDATED: &str =
    msg!("Quorarium has been updated since you opened this page. Reload the page to continue.");

/// Draws an error, given the callback that tries again.
type Failed = dyn Fn(&str, Callback<MouseEvent>) -> Html;

/// Shows `waiting` until the download has finished. It starts again whenever the key changes.
pub fn loader<F: Future<Output = Show> + 'static>(
    key: impl Into<Key>,
    waiting: Html,
    failed: impl Fn(&str, Callback<MouseEvent>) -> Html + 'static,
    download: impl Fn() -> F + 'static,
) -> Html {
    let props =
        Props { waiting, failed: Rc::new(failed), download: Rc::new(move || Box::pin(download())) };
    html! { <Loader key={key.into()} ..props /> }
}

/// Reloads the page if a deployment has replaced it, which can be why an address failed to open.
/// The reader's work survives in the browser's history and storage.
pub(crate) async fn reload_if_outdated() {
    let address = location::fragment();
    if deployment::is_replaced().await && address == location::fragment() && !is_losing_texts() {
        location::reload();
    }
}

#[derive(Clone, Properties)]
struct Props {
    waiting: Html,
    failed: Rc<Failed>,
    download: Rc<dyn Fn() -> Loading<Show>>,
}

impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        true
    }
}

#[derive(Default)]
struct Loader {
    content: Option<Result<Html, String>>,
    styles: Vec<StyleSheet>,
}

impl Component for Loader {
    /// A finished download, or `None` to start one.
    type Message = Option<Show>;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_message(None);
        Loader::default()
    }

    fn update(&mut self, ctx: &Context<Self>, show: Option<Show>) -> bool {
        if show.is_none() {
            let download = (ctx.props().download)();
            ctx.link().send_future(async { Some(download.await) });
        }
        self.content = show.map(|show| show(&mut self.styles));
        if matches!(self.content, Some(Err(_))) {
            yew::platform::spawn_local(reload_if_outdated());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match &self.content {
            None => ctx.props().waiting.clone(),
            Some(Ok(content)) => content.clone(),
            Some(Err(problem)) => (ctx.props().failed)(problem, ctx.link().callback(|_| None)),
        }
    }
}
