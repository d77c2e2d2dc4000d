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
pub mod drag;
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
mod browser;
#[cfg(target_arch = "wasm32")]
pub mod chunks;
#[cfg(target_arch = "wasm32")]
pub mod compare;
#[cfg(target_arch = "wasm32")]
mod dom_events;
#[cfg(target_arch = "wasm32")]
mod files;
#[cfg(target_arch = "wasm32")]
mod find;
#[cfg(target_arch = "wasm32")]
mod fleet;
#[cfg(target_arch = "wasm32")]
mod home;
#[cfg(target_arch = "wasm32")]
mod lab_host;
#[cfg(target_arch = "wasm32")]
mod language;
#[cfg(target_arch = "wasm32")]
mod learn;
#[cfg(target_arch = "wasm32")]
mod location;
#[cfg(target_arch = "wasm32")]
mod memo;
#[cfg(target_arch = "wasm32")]
mod page;
#[cfg(target_arch = "wasm32")]
mod panels;
#[cfg(target_arch = "wasm32")]
mod png;
#[cfg(target_arch = "wasm32")]
mod rule_source;
#[cfg(target_arch = "wasm32")]
mod sheets;
#[cfg(target_arch = "wasm32")]
mod speed;
#[cfg(target_arch = "wasm32")]
mod svg;
#[cfg(target_arch = "wasm32")]
pub mod tasks;
#[cfg(target_arch = "wasm32")]
mod views;
#[cfg(target_arch = "wasm32")]
mod widgets;
#[cfg(target_arch = "wasm32")]
mod worker;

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
            let _ = app::fetch(&crate::link::route::Route::parse(&location::fragment())).await;
            yew::Renderer::<app::App>::with_root(host).render();
        }),
        None => web_sys::console::error_1(&"the page has no element #app to run in".into()),
    }
}

/// In a worker the same program runs an experiment, or a search.
#[cfg(target_arch = "wasm32")]
async fn work() {
    let chunk = if worker::name() == "find" { chunks::Chunk::Find } else { chunks::Chunk::Speed };
    match chunk.fetch().await.map(|came| came.brings) {
        Ok(chunks::Brings::Speed(speed)) => (speed.work)(),
        Ok(chunks::Brings::Find(find)) => (find.work)(),
        _ => wasm_bindgen::throw_str("the worker's code did not come"),
    }
}
