//! The web app, written with Yew. No other module uses the DOM.
//!
//! A page is drawn from its state, and its buttons name their action in a `data-do` attribute. Code that needs no DOM is
//! also compiled and tested natively. `docs/architecture.md` describes the layers.
//!
//! `start` is the only entry point. The public modules are those that the command line or the tests use.

// Natively, only the tests use most of this code. Clippy finds what is dead in the wasm build.
#![cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]

pub mod action;
pub mod crash;
pub mod embed;
mod icons;
mod keys;
pub mod lab;
mod pace;
mod present;
mod start_cluster;
mod studio;

#[cfg(target_arch = "wasm32")]
mod app;
#[cfg(target_arch = "wasm32")]
mod browser;
#[cfg(target_arch = "wasm32")]
mod compare;
#[cfg(target_arch = "wasm32")]
mod dom_events;
#[cfg(target_arch = "wasm32")]
mod experiments;
#[cfg(target_arch = "wasm32")]
mod find;
#[cfg(target_arch = "wasm32")]
mod home;
#[cfg(target_arch = "wasm32")]
mod language;
#[cfg(target_arch = "wasm32")]
mod learn;
#[cfg(target_arch = "wasm32")]
mod multi_raft;
#[cfg(target_arch = "wasm32")]
mod pages;
#[cfg(target_arch = "wasm32")]
mod player;
#[cfg(any(test, target_arch = "wasm32"))]
mod practice;
#[cfg(any(test, target_arch = "wasm32"))]
mod problem_report;
#[cfg(any(test, target_arch = "wasm32"))]
mod search;
#[cfg(any(test, target_arch = "wasm32"))]
mod site;
#[cfg(any(test, target_arch = "wasm32"))]
mod storage;
#[cfg(target_arch = "wasm32")]
mod summaries;
#[cfg(any(test, target_arch = "wasm32"))]
mod teach;
#[cfg(any(test, target_arch = "wasm32"))]
mod topics;
#[cfg(target_arch = "wasm32")]
mod widgets;
#[cfg(any(test, target_arch = "wasm32"))]
mod write;

/// Starts the web app, which replaces the placeholder in index.html.
#[cfg(target_arch = "wasm32")]
pub fn start() {
    if web_sys::window().is_none() {
        return yew::platform::spawn_local(work());
    }
    crash::banner::watch();
    browser::follow_theme();
    browser::allow_translation();
    storage::resume();
    match browser::element("app") {
        Some(host) => yew::platform::spawn_local(async {
            language::speak(&language::chosen().unwrap_or_default()).await;
            // If this download fails, the router tries again and reports the error.
            let _ = app::preload().await;
            yew::Renderer::<app::App>::with_root(host).render();
        }),
        None => web_sys::console::error_1(&"the page has no element #app to run in".into()),
    }
}

/// In a worker, the same program runs an experiment, a search, or the tests of a learner's code.
#[cfg(target_arch = "wasm32")]
async fn work() {
    let work = match &*browser::worker::name() {
        "find" => (find::CODE.load)().await.map(|loaded| loaded.code.work),
        "ask" => (lab::tools::ask::panel::CODE.load)().await.map(|loaded| loaded.code.work),
        "write" => (write::CODE.load)().await.map(|loaded| loaded.code.work),
        _ => (experiments::CODE.load)().await.map(|loaded| loaded.code.work),
    };
    match work {
        Ok(work) => work(),
        Err(_) => wasm_bindgen::throw_str("could not load the worker's code"),
    }
}
