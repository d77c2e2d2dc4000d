//! The page on a server: `dist/` as built, under a sub-path, so that no address in it may begin at the root.

use std::fs;
use std::io;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;
use std::thread;

pub use xtask::files;
use xtask::files::Request;
use xtask::generator::Generator;
use xtask::project::Project;
use xtask::sources;

/// The folder of the page on its host.
const FOLDER: &str = "/a/b/";

/// The root of the repository. Cargo runs the tests two folders below it.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("the package is in tests/")
}

pub fn origin(address: &str) -> String {
    address.split('/').take(3).collect::<Vec<_>>().join("/")
}

/// The folder that `TEST_PAGE` names, or else `dist/`, which is built first if it is absent, older than a source, or made for
/// debugging.
pub fn built_page() -> PathBuf {
    static BUILT: OnceLock<PathBuf> = OnceLock::new();
    let build = || {
        if let Some(folder) = std::env::var_os("TEST_PAGE") {
            return root().join(folder);
        }
        if !sources::is_built(root()) {
            xtask(&["build"]);
        }
        root().join("dist")
    };
    BUILT.get_or_init(build).clone()
}

/// The address of the page, served from this process until it ends. Its files do not change meanwhile, so browsers may
/// keep them.
pub fn base() -> &'static str {
    static BASE: OnceLock<String> = OnceLock::new();
    BASE.get_or_init(|| served_cacheable(built_page()))
}

/// Serves a built page in the same way.
pub fn served_cacheable(folder: PathBuf) -> String {
    served_with(folder, FOLDER, "Cache-Control: max-age=86400\r\n".into())
}

/// The address of the page as it is packaged for a folder of a host, served in that folder.
pub fn packaged() -> String {
    built_page();
    let (folder, base) = (Path::new(env!("CARGO_TARGET_TMPDIR")).join("site"), "/course/q/");
    let _ = fs::remove_dir_all(&folder);
    xtask(&["dist", "--base", base, "--out", &folder.to_string_lossy()]);
    served(folder, base)
}

/// The address of the page as one file, which no server serves.
pub fn single_file() -> String {
    static WRITTEN: OnceLock<String> = OnceLock::new();
    let write = || {
        built_page();
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("quorarium.html");
        xtask(&["single-file", "--out", &file.to_string_lossy()]);
        format!("file://{}", file.display())
    };
    WRITTEN.get_or_init(write).clone()
}

/// The address of the example book of `mdbook-quorarium`, built first, with a copy of the page beside its chapters.
pub fn book() -> &'static str {
    static BASE: OnceLock<String> = OnceLock::new();
    BASE.get_or_init(|| {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("book");
        let out = folder.to_string_lossy();
        // xtask names the program that it built with the tests. Cargo would compile the library again for this package alone.
        match std::env::var_os("QUORARIUM_BOOK_BUILDER") {
            Some(program) => succeed(Command::new(program).arg(&*out)),
            None => cargo(&["run", "-p", "mdbook-quorarium", "--example", "book", "--", &out]),
        }
        copy(&built_page(), &folder.join("play")).expect("the page is copied into the book");
        served(folder, FOLDER)
    })
}

/// The address of the page as it is built with one more file among the experiments.
pub fn with_experiment(name: &str, text: &str) -> String {
    with_files("one-more", |folder| {
        let files = folder.join("experiments");
        copy(&root().join("content/experiments"), &files)
            .and_then(|()| fs::write(files.join(name), text))
            .expect("a copy");
        quorarium(folder, &["list-experiments", "experiments", "experiments/list.bin"]);
    })
}

/// The address of a copy of the page in a folder of this name, with what is put beside it.
pub fn with_files(name: &str, put: impl FnOnce(&Path)) -> String {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    copy(&built_page(), &folder).expect("a copy");
    put(&folder);
    served(folder, FOLDER)
}

pub fn copy(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let path = entry?.path();
        let place = to.join(path.file_name().unwrap_or_default());
        if path.is_dir() {
            copy(&path, &place)?;
        } else {
            fs::copy(&path, &place)?;
        }
    }
    Ok(())
}

pub fn xtask(arguments: &[&str]) {
    cargo(&[&["xtask"], arguments].concat());
}

/// A Cargo command as a person would run it. xtask builds these tests with Clippy, which the command must not inherit.
pub fn cargo_in(folder: &Path) -> Command {
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.current_dir(folder).env_remove("RUSTC_WORKSPACE_WRAPPER");
    cargo
}

fn cargo(arguments: &[&str]) {
    succeed(cargo_in(root()).args(arguments));
}

/// Our command line, in the root of the repository. It is built first, unless xtask has lent the
/// program that it tested.
pub fn program() -> Command {
    static BUILT: OnceLock<Generator> = OnceLock::new();
    let project = Project { root: root().to_owned() };
    let build = || Generator::build_for_release(&project).expect("the command line compiles");
    BUILT.get_or_init(build).command()
}

/// Runs our command line in a folder.
pub fn quorarium(folder: &Path, arguments: &[&str]) {
    succeed(program().args(arguments).current_dir(folder));
}

/// Shows the command's output only if it fails, so that it does not bury the results of the tests.
fn succeed(command: &mut Command) {
    let output = command.output().unwrap_or_else(|error| panic!("{command:?}: {error}"));
    let printed = [output.stdout, output.stderr].concat();
    assert!(output.status.success(), "{command:?} failed:\n{}", String::from_utf8_lossy(&printed));
}

/// Serves a folder under a path, from this process until it ends; returns the address.
pub fn served(folder: PathBuf, path: &'static str) -> String {
    served_with(folder, path, String::new())
}

/// The same, by a host that sends these header lines with every file.
pub fn served_with(folder: PathBuf, path: &'static str, headers: String) -> String {
    served_by(path, move |request, rest| files::respond(request, &folder, rest, &headers))
}

/// Serves the addresses under a path with a function, which gets the rest of each address.
pub fn served_by(
    path: &'static str,
    respond: impl Fn(Request, &str) -> io::Result<()> + Send + Sync + 'static,
) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port on 127.0.0.1");
    let address = listener.local_addr().expect("the server has an address");
    let route = move |request: Request| match request.path().strip_prefix(path).map(str::to_owned) {
        Some(rest) => respond(request, &rest),
        None => files::answer(request, "404 Not Found", "text/plain", "", 0, &mut io::empty()),
    };
    thread::spawn(move || files::serve(&listener, route));
    format!("http://{address}{path}")
}
