//! Serves the page on localhost, and rebuilds it whenever a source changes.

#[path = "../../../src/cli/serve/live.rs"]
mod live;

use std::fs;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::Duration;

use anyhow::{Error, Result};
use tiny_http::Request;

use crate::build::{self, Profile};
use crate::files;
use crate::npm_bundles;
use crate::project::Project;
use crate::sources;

/// The interval at which the sources are polled.
const LOOK: Duration = Duration::from_millis(400);

/// Counts builds, so that an open page can tell that there is a new one.
static BUILD: AtomicU64 = AtomicU64::new(1);

/// Builds and serves the page until the process is ended.
pub fn serve(project: &Project, profile: Profile, port: u16) -> Result<()> {
    npm_bundles::install_node();
    let before = sources::stamp(&project.root);
    build::build(project, profile)?;
    let (server, port) = live::listen(port).map_err(Error::msg)?;
    println!("\nQuorarium is running at http://127.0.0.1:{port}/ (press Ctrl+C to stop)");
    thread::scope(|scope| {
        scope.spawn(|| watch(project, profile, before));
        for request in server.incoming_requests() {
            // Each request gets its own thread, because a browser may hold one response back until it has another.
            scope.spawn(move || {
                // Ignore the error if the browser closes the connection early.
                let _ = answer(project, request);
            });
        }
    });
    Ok(())
}

/// Builds again after each change; a build that fails leaves the last good page in place.
fn watch(project: &Project, profile: Profile, mut seen: sources::Stamp) {
    loop {
        thread::sleep(LOOK);
        let now = sources::stamp(&project.root);
        if now == seen {
            continue;
        }
        seen = now;
        println!("\na source file changed: rebuilding");
        match build::build(project, profile) {
            Ok(()) => {
                let build = BUILD.fetch_add(1, Ordering::Relaxed) + 1;
                println!("serving build {build}");
            }
            Err(error) => eprintln!("error: {error:#}\nstill serving the last successful build"),
        }
    }
}

fn answer(project: &Project, request: Request) -> std::io::Result<()> {
    let path = request.url().split(['?', '#']).next().unwrap_or_default().to_owned();
    let index = || fs::read_to_string(project.dist().join("index.html")).ok();
    match live::live_file(&path, BUILD.load(Ordering::Relaxed), index) {
        Some((name, text)) => {
            let mime = files::mime(Path::new(name));
            files::answer(request, "200 OK", mime, "", text.len() as u64, &mut text.as_bytes())
        }
        None => files::respond(request, &project.dist(), &path, ""),
    }
}
