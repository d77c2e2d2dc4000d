//! `quorarium serve` and `quorarium open`: the web app on this machine, with the user's own lessons or scenario.

mod http;
mod live;
pub mod offline;
pub mod page;

use super::input::{Input, Limits};
use super::lessons::{self, files::Lessons};
use super::output::{say, warn};
use super::{Failure, exit_code, trace};
use http::Request;
use page::Files;
use quorarium_core::lesson::Lesson;
use quorarium_core::link::{LINK_MAX, TEXT_MAX};
use quorarium_core::scenario::parse::parse;
use quorarium_core::scenario::section::{self, SectionKind};
use quorarium_core::session::Session;
use quorarium_core::site::reference;
use quorarium_engine::wording::plural;
use std::path::{Path, PathBuf};
use std::sync::{PoisonError, RwLock};
use std::{io, thread};

/// The arguments of `serve`.
#[derive(clap::Args)]
pub struct Serve {
    /// A folder of lessons, or one lesson, to preview. The page reloads whenever you save a file.
    lessons: Option<PathBuf>,
    /// Open the page in your browser.
    #[arg(long)]
    open: bool,
    #[command(flatten)]
    server: Server,
}

/// The arguments of `open`.
#[derive(clap::Args)]
pub struct Open {
    /// A scenario file, a trace, or the name of a built-in scenario such as raft/figure-8. `-` reads standard input.
    file: PathBuf,
    /// Only print the address.
    #[arg(long)]
    no_browser: bool,
    #[command(flatten)]
    fields: trace::Fields,
    #[command(flatten)]
    server: Server,
}

#[derive(clap::Args)]
struct Server {
    /// The port. If it is in use, the next free one is taken.
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Serve the built web app in this folder instead of the program's own.
    #[arg(long, value_name = "FOLDER")]
    page: Option<PathBuf>,
}

/// The folder of the site that holds the user's files.
const OWN: &str = "preview";

/// The user's files, and how often they have changed.
#[derive(Default)]
struct Preview {
    files: Files,
    version: u64,
}

/// Serves the web app until the program is stopped.
pub fn serve(Serve { lessons, open, server }: &Serve, limits: Limits) -> Result<u8, Failure> {
    let Some(path) = lessons else { return server.run(&RwLock::default(), "", *open, || {}) };
    let watch = || Lessons::watcher(std::slice::from_ref(path), limits);
    let mut watcher = watch()?;
    let (files, fragment) = match compile(path, limits) {
        // The author may have started the preview in order to fix these errors.
        Err(failure) if failure.code == 1 => {
            warn(format!(
                "{}\nthe preview will appear when the lessons have no errors",
                failure.message
            ));
            (Files::new(), list_address())
        }
        outcome => outcome?,
    };
    let preview = RwLock::new(Preview { files, version: 0 });
    server.run(&preview, &fragment, *open, || {
        loop {
            watcher.wait();
            // The lessons may now name other scripts.
            watcher = watch().unwrap_or(watcher);
            exit_code(compile(path, limits).map(|(files, _)| {
                let mut preview = preview.write().unwrap_or_else(PoisonError::into_inner);
                *preview = Preview { files, version: preview.version + 1 };
                0
            }));
        }
    })
}

fn list_address() -> String {
    format!("#/learn?course={OWN}")
}

/// The compiled files, and the address at which the preview begins.
fn compile(path: &Path, limits: Limits) -> Result<(Files, String), Failure> {
    let mut collection = Lessons::read_valid(&[path.to_path_buf()], limits)?.collection;
    let title = collection.outline.take().map_or("Preview".to_string(), |outline| outline.title);
    // A preview opens at its list, so that must have every lesson.
    collection.lessons.append(&mut collection.unnumbered);
    collection.number(title);
    say(format!("{}: compiled {}", path.display(), plural(collection.lessons.len(), "lesson")));
    let address = match &collection.lessons[..] {
        [(_, only)] if only.lesson.parts.first().is_some_and(|it| it.exercise().is_some()) => {
            format!("#/write?file={OWN}/{}", Lesson::file_name(&only.lesson.id, None))
        }
        _ => list_address(),
    };
    let files = lessons::compiled(&collection).into_iter();
    Ok((files.map(|(name, bytes)| (format!("{OWN}/{name}"), bytes)).collect(), address))
}

/// Serves the web app, and opens a scenario in it.
pub fn open(
    Open { file, no_browser, fields, server }: &Open,
    limits: Limits,
) -> Result<u8, Failure> {
    let input = match trace::story(file, fields, limits)? {
        Some(story) => story,
        None => Input::scenario(file, limits)?,
    };
    let scenario = parse(&input.text).map_err(|errors| input.failure(2, &errors))?;
    let problem = |why: &str| Failure::invalid(format!("{}: {why}", input.name));
    if scenario.protocols().is_empty() {
        return Err(problem("the scenario has no cluster: add a line such as `cluster raft 3`"));
    }
    if section::kind(&input.text) == Some(SectionKind::Recording) {
        Session::open(&scenario).map_err(|error| input.failure(2, &[error]))?;
    }
    let (link, hosted) = (reference::address(&input.text), format!("{OWN}/opened.scenario"));
    // A link that holds the scenario still works after this program has stopped, wherever the web app is hosted.
    let address = match link.split_once('?') {
        _ if link.len() <= LINK_MAX => link,
        Some((place, _)) if scenario.comparison().is_none() && input.text.len() <= TEXT_MAX => {
            format!("{place}?file={hosted}")
        }
        _ => return Err(problem("the scenario is too long for the web app")),
    };
    let preview = Preview { files: [(hosted, input.text.clone().into_bytes())].into(), version: 0 };
    server.run(&RwLock::new(preview), &address, !no_browser, || {})
}

impl Server {
    /// Answers requests until the program is stopped. `watch` runs meanwhile, and may change the preview.
    fn run(
        &self,
        preview: &RwLock<Preview>,
        fragment: &str,
        opens_browser: bool,
        watch: impl FnOnce() + Send,
    ) -> Result<u8, Failure> {
        let page = &page::load(self.page.as_deref())?;
        let (listener, port) = live::listen(self.port).map_err(Failure::invalid)?;
        let address = format!("http://127.0.0.1:{port}/{fragment}");
        say(format!("Quorarium is running at {address} (press Ctrl+C to stop)"));
        if opens_browser && let Err(error) = open::that_detached(&address) {
            warn(format!("could not start a browser ({error}): open the address above yourself"));
        }
        thread::scope(|scope| {
            scope.spawn(watch);
            http::serve(&listener, |request| respond(request, page, preview));
        });
        Ok(0)
    }
}

fn respond(request: Request, page: &Files, preview: &RwLock<Preview>) -> io::Result<()> {
    let preview = || preview.read().unwrap_or_else(PoisonError::into_inner);
    let (path, version) = (request.path().to_string(), preview().version);

    let index = || String::from_utf8(page.get("index.html")?.clone()).ok();
    if let Some((name, text)) = live::live_file(&path, version, index) {
        return http::send(request, "200 OK", name, "", text.as_bytes());
    }
    http::respond(request, &path, "", |name| {
        let own = preview().files.get(name).cloned();
        own.or_else(|| page::file(page, name))
    })
}
