//! Everything in Quorarium between the simulator and its front ends: the scenario language, sessions, pictures and lessons.
//!
//! Use it through the crate `quorarium`, which re-exports every module. An item that is `#[doc(hidden)]` is public only because
//! the web app or the command line needs it, and may change in any release.
#![forbid(unsafe_code)]

pub mod assets;
pub mod catalog;
pub mod explain;
pub mod lesson;
pub mod picture;
pub mod scenario;
pub mod scene;
pub mod services;
pub mod session;
pub mod site;
pub mod story;
pub mod text;
pub mod tools;

/// The folder that the page is published in, with a `/` at its end: `QUORARIUM_URL` when this was built.
pub const PUBLIC_URL: Option<&str> = match option_env!("QUORARIUM_URL") {
    Some(url) if !url.is_empty() => Some(url),
    _ => None,
};

/// The URL of a repository, from the values of `GITHUB_SERVER_URL` and `GITHUB_REPOSITORY`.
pub fn repository_url(server: Option<&str>, name: Option<&str>) -> Option<String> {
    let server = server.filter(|it| !it.is_empty()).unwrap_or("https://github.com");
    let name = name.filter(|it| !it.is_empty())?;
    Some(format!("{server}/{name}"))
}
