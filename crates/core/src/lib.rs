//! Everything in Quorarium between the simulator and its front ends: the scenario language, sessions, pictures and lessons.
//!
//! Use it through the crate `quorarium`, which re-exports every module. An item that is `#[doc(hidden)]` is public only because
//! the web app or the command line needs it, and may change in any release.
#![forbid(unsafe_code)]

#[warn(missing_docs)]
pub mod api;
#[doc(hidden)]
pub mod ask;
#[doc(hidden)]
pub mod assist;
#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub mod bundle;
pub mod catalog;
#[doc(hidden)]
pub mod chunks;
pub mod compare;
#[doc(hidden)]
pub mod console;
#[doc(hidden)]
pub mod custom;
#[doc(hidden)]
pub mod exercise;
pub mod experiment;
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub mod figure_stills;
pub mod find;
#[doc(hidden)]
pub mod handout;
pub mod language;
pub mod lesson;
pub mod link;
#[doc(hidden)]
pub mod live;
#[doc(hidden)]
pub mod practice;
pub mod presets;
mod random;
#[cfg(not(target_arch = "wasm32"))]
pub mod reference;
#[doc(hidden)]
pub mod reference_pages;
pub mod render;
#[warn(missing_docs)]
pub mod scenario;
pub mod services;
pub mod session;
#[doc(hidden)]
pub mod start_cluster;
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub mod static_pages;
#[doc(hidden)]
pub mod summaries;
pub mod text;
#[doc(hidden)]
pub mod trace;

#[doc(hidden)]
pub use quorarium_engine::wording;
pub use quorarium_engine::{fleet, machine, protocol, protocols, sim};

/// The folder that the page is published in, with a `/` at its end: `QUORARIUM_URL` when this was built.
pub const PUBLIC_URL: Option<&str> = match option_env!("QUORARIUM_URL") {
    Some(url) if !url.is_empty() => Some(url),
    _ => None,
};

/// The URL of a repository, from the values of `GITHUB_SERVER_URL` and `GITHUB_REPOSITORY`.
#[doc(hidden)]
pub fn repository_url(server: Option<&str>, name: Option<&str>) -> Option<String> {
    let server = server.filter(|it| !it.is_empty()).unwrap_or("https://github.com");
    let name = name.filter(|it| !it.is_empty())?;
    Some(format!("{server}/{name}"))
}
