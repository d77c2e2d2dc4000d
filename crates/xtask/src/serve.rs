//! `cargo xtask serve`: serves the page on localhost, and brings it up to date whenever a source changes.

mod dev_page;
mod jobs;
#[path = "../../../src/cli/serve/live.rs"]
mod live;
mod watch;

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver};
use std::time::Instant;
use std::{fs, io, iter, mem, thread};

use anyhow::{Error, Result};

use self::dev_page::DevPage;
use self::jobs::{Job, Rust};
use self::watch::Watcher;
use crate::files::Request;
use crate::output::{read_text, write_into};
use crate::page::{STATIC_PAGES, unlinked};
use crate::project::{Project, run};
use crate::{dist, files, npm_bundles, sources};

/// Counts updates, so that an open page can tell that there is a new one.
static VERSION: AtomicU64 = AtomicU64::new(1);

/// Writes a development build into `dist/`.
pub fn build_for_debugging(project: &Project) -> Result<()> {
    DevPage::build_labs(project, project.dist())?.build_content()?;
    let page = unlinked(&read_text(&project.dist().join("index.html"))?, STATIC_PAGES)
        + sources::DEBUG_MARK;
    write_into(&project.dist(), "index.html", page.as_bytes())?;
    println!("built dist/ for debugging; sizes are reported only for release builds");
    Ok(())
}

/// Serves the release build, and repeats all of it after every change.
pub fn release(project: &Project, port: u16) -> Result<()> {
    npm_bundles::install_node();
    let watcher = Watcher::new(&project.root)?;
    let build = || run(dist::command(project)?.arg("build"));
    build()?;
    let watch = move || {
        loop {
            watcher.wait();
            update(build);
        }
    };
    listen(port, watch, |request, path| respond(request, path, &project.dist()))
}

/// Serves the development build, and after a change repeats only the work that depends on it.
pub fn development(project: &Project, port: u16) -> Result<()> {
    npm_bundles::install_node();
    let watcher = Watcher::new(&project.root)?;
    let folder = &project.root.join("target/serve/page");
    let page = &DevPage::build_labs(project, folder.clone())?;
    let answer = |request, path: &str| {
        if !path.starts_with("/__") && files::locate(folder, path).is_none() {
            page.wait_for_content();
        }
        if let Some(list) = path.strip_prefix(&format!("/{STATIC_PAGES}"))
            && list.ends_with("/passages.txt")
        {
            // Search's passages are written along with their page. If that fails, the response is an error too.
            drop(page.static_page(list));
        }
        let is_page = path.ends_with('/') || path.ends_with(".html");
        match path.strip_prefix(&format!("/{STATIC_PAGES}")).filter(|_| is_page) {
            Some(address) => respond_with_static_page(request, page, address),
            None => respond(request, path, folder),
        }
    };
    listen(port, || follow_edits(watcher, page), answer)
}

/// The compiler has a thread of its own, so that an edit to the content never waits for it.
fn follow_edits(watcher: Watcher, page: &DevPage) {
    let (compiler, requests) = mpsc::channel();
    thread::scope(|scope| {
        scope.spawn(|| compile_on_request(page, requests));
        let mut must_check_lists = false;
        loop {
            let (mut jobs, mut rust) = (BTreeSet::new(), BTreeSet::new());
            for path in watcher.wait() {
                let work = jobs::after_edit(&path);
                jobs.extend(work.jobs);
                rust.extend(work.rust);
            }
            let _ = compiler.send(rust);
            must_check_lists |= jobs.iter().any(Job::may_change_lists);
            // A file with an error drops out of the lists, so the check waits until the error is fixed.
            let is_updated = !jobs.is_empty() && update(|| page.update(&jobs));
            if is_updated && mem::take(&mut must_check_lists) && page.has_stale_lists() {
                println!(
                    "a title or a term changed, and the web app's lists of them are compiled in"
                );
                let _ = compiler.send(Rust::ALL.into());
            }
        }
    })
}

/// Finishes the first build, and then compiles whatever is asked for. A program that fails to compile is tried again with the next
/// request, which may be about the file that had the error.
fn compile_on_request(page: &DevPage, requests: Receiver<BTreeSet<Rust>>) {
    let mut pending = BTreeSet::new();
    println!("The labs work now. The other pages wait until the content has been compiled.");
    match page.build_content() {
        Ok(()) => println!("\nAll pages are ready."),
        Err(error) => {
            eprintln!("error: {error:#}\nstill serving the labs");
            pending.insert(Rust::Generator);
        }
    }
    for first in requests.iter().filter(|programs| !programs.is_empty()) {
        pending.extend(iter::once(first).chain(requests.try_iter()).flatten());
        if update(|| page.recompile(&pending)) {
            pending.clear();
        }
    }
}

/// Does some work on the page, and reloads the browser if it succeeds.
fn update(work: impl FnOnce() -> Result<()>) -> bool {
    let start = Instant::now();
    let result = work();
    match &result {
        Ok(()) => {
            let version = VERSION.fetch_add(1, Ordering::Relaxed) + 1;
            println!("serving build {version} after {:.1} s", start.elapsed().as_secs_f64());
        }
        Err(error) => eprintln!("error: {error:#}\nstill serving the last successful build"),
    }
    result.is_ok()
}

/// Answers requests until the process is ended. `watch` runs meanwhile.
fn listen(
    port: u16,
    watch: impl FnOnce() + Send,
    answer: impl Fn(Request, &str) -> io::Result<()> + Sync,
) -> Result<()> {
    let (listener, port) = live::listen(port).map_err(Error::msg)?;
    println!("\nQuorarium is running at http://127.0.0.1:{port}/ (press Ctrl+C to stop)");
    thread::scope(|scope| {
        scope.spawn(watch);
        files::serve(&listener, |request| {
            let path = request.path().to_owned();
            answer(request, &path)
        });
    });
    Ok(())
}

fn respond(request: Request, path: &str, folder: &Path) -> io::Result<()> {
    let index = || fs::read_to_string(folder.join("index.html")).ok();
    match live::live_file(path, VERSION.load(Ordering::Relaxed), index) {
        Some((name, text)) => files::send(request, "200 OK", name, "", text.as_bytes()),
        None => files::respond(request, folder, path, ""),
    }
}

/// Playing every lesson would delay the start, so a static page is written when someone asks for it.
fn respond_with_static_page(request: Request, page: &DevPage, address: &str) -> io::Result<()> {
    let version = VERSION.load(Ordering::Relaxed);
    match page.static_page(address) {
        Ok(html) => files::send(
            request,
            "200 OK",
            "index.html",
            "",
            live::reloading(&html, version).as_bytes(),
        ),
        Err(error) => files::send(
            request,
            "404 Not Found",
            "error.txt",
            "",
            format!("{error:#}\n").as_bytes(),
        ),
    }
}
