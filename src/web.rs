//! The page in the browser, made with Yew. No other module touches the document.
//!
//! Values go down and actions go up: one reducer, [`lab::state`], holds the session and everything that the reader chose.
//! The page is a plain function of it, and its buttons name their actions in `data-do` attributes ([`action`]);
//! the lab listens in one place. Parts that rarely change are `memo`. Nothing in here knows a protocol.
//!
//! Code that the start page can do without is fetched when it is first shown (`chunks`).
//!
//! Code that needs no document is compiled natively too, and tested there.

pub mod action;
pub mod crash;
pub mod embed;
pub mod hero;
pub mod keys;
pub mod lab;
pub mod pace;
pub mod present;
pub mod studio;

pub use crate::deprecated::web::root::*;

#[cfg(target_arch = "wasm32")]
mod app;
#[cfg(target_arch = "wasm32")]
pub(crate) mod browser;
#[cfg(target_arch = "wasm32")]
pub mod compare;
#[cfg(target_arch = "wasm32")]
mod dom_events;
#[cfg(target_arch = "wasm32")]
pub(crate) mod find;
#[cfg(target_arch = "wasm32")]
pub(crate) mod fleet;
#[cfg(target_arch = "wasm32")]
mod home;
#[cfg(target_arch = "wasm32")]
pub(crate) mod language;
#[cfg(target_arch = "wasm32")]
pub(crate) mod learn;
#[cfg(target_arch = "wasm32")]
mod pages;
#[cfg(target_arch = "wasm32")]
pub(crate) mod player;
#[cfg(target_arch = "wasm32")]
pub(crate) mod speed;
#[cfg(target_arch = "wasm32")]
mod widgets;

/// Replaces the shell that index.html shows until the code of the page is here.
#[cfg(target_arch = "wasm32")]
pub fn start() {
    if web_sys::window().is_none() {
        return yew::platform::spawn_local(work());
    }
    crash::banner::watch();
    browser::follow_theme();
    match browser::element("app") {
        Some(host) => yew::platform::spawn_local(async {
            language::speak(&language::chosen().unwrap_or_default()).await;
            // If it does not come, the page asks again and says so.
            let _ = app::load(&app::visited().0).await;
            yew::Renderer::<app::App>::with_root(host).render();
        }),
        None => web_sys::console::error_1(&"the page has no element #app to run in".into()),
    }
}

/// In a worker, the same program runs an experiment or a search.
#[cfg(target_arch = "wasm32")]
async fn work() {
    let work = match &*browser::worker::name() {
        "find" => (find::CODE.load)().await.map(|loaded| loaded.code.work),
        _ => (speed::CODE.load)().await.map(|loaded| loaded.code.work),
    };
    match work {
        Ok(work) => work(),
        Err(_) => wasm_bindgen::throw_str("could not load the worker's code"),
    }
}
