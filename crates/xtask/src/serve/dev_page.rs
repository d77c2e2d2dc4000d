//! The development build of the page. Its program is one unsplit file, and each part can be written again on its own.

use std::collections::BTreeSet;
use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};
use std::thread::{self, ScopedJoinHandle};

use anyhow::{Context, Result};
use serde_json::{Map, Value};

use super::jobs::{Job, Rust};
use crate::compile::{self, Artifacts, Background};
use crate::data::Data;
use crate::generator::{Generator, PACKAGE as GENERATOR, WITHOUT_WEB_APP};
use crate::npm_bundles::{self, Addresses};
use crate::output::{
    Output, file_name, read, read_text, remove_folder, replace_folder, write_into,
};
use crate::page::{self, MANUAL, NO_SCREENS, Parts, Program, STATIC_PAGES, Template};
use crate::project::{Project, WASM, run};
use crate::{data, files, install, progress, sources};

/// The folder of the page that holds what the package `bindings` writes.
const PROGRAM_FOLDER: &str = "program";
const PROGRAM: Program = Program { js: "program/page.js", wasm: "program/page_bg.wasm" };

/// The folders whose style sheets and scenarios the program reads at run time. See `crates/core/src/assets/live.rs`.
const LIVE_FOLDERS: [&str; 4] = ["static", "content/scenarios", "content/find", "content/figures"];

pub struct DevPage<'a> {
    project: &'a Project,
    folder: PathBuf,
    tools: Tools,
    /// Whoever writes the page's data or its shell holds this lock.
    state: Mutex<State>,
    /// It is set when `build_content` has ended, with or without success.
    content_built: OnceLock<()>,
}

/// The native programs. A rebuild keeps their paths.
struct Tools {
    generator: Generator,
    bindings: PathBuf,
}

#[derive(Default)]
struct State {
    bundles: Addresses,
    first_picture: String,
    /// The generator's first build, which starts while the web app is still compiling.
    head_start: Option<Background>,
    /// The build script of `quorarium-core`, and the folder that it wrote for the program that is being served.
    build_script: Option<(PathBuf, PathBuf)>,
}

impl<'a> DevPage<'a> {
    /// Builds as much as the labs need into a folder, in place of what is there. `build_content` adds the rest.
    pub fn build_labs(project: &'a Project, folder: PathBuf) -> Result<Self> {
        install::wasm_target()?;
        remove_folder(&folder)?;
        thread::scope(|scope| {
            let web_app = scope.spawn(|| compile_web_app(project));
            let mut output = Output::new(folder.clone());
            let bundles = scope.spawn(move || {
                progress::step("bundling the editors", || npm_bundles::write(project, &mut output))
            });
            let tools = Tools::compile_bindings(project)?;
            let head_start = Some(Background::start(project, tool_build(project, GENERATOR))?);
            let state =
                Mutex::new(State { bundles: joined(bundles)?, head_start, ..State::default() });
            let page = DevPage { project, folder, tools, state, content_built: OnceLock::new() };
            for part in Data::COPIED {
                part.write(project, &page.tools.generator, &page.folder)?;
            }
            // Downloading the web app behind a static page gains nothing on this machine.
            write_into(&page.folder.join(STATIC_PAGES), "prefetch.js", b"")?;
            page.write_shell(&page.state())?;
            page.write_program(&joined(web_app)?)?;
            Ok(page)
        })
    }

    /// Compiles the generator, and writes the lessons and all other data.
    pub fn build_content(&self) -> Result<()> {
        let result = self.recompile(&[Rust::Generator].into());
        self.state().head_start = None;
        self.content_built.get_or_init(|| ());
        result
    }

    /// Waits until `build_content` has ended.
    pub fn wait_for_content(&self) {
        self.content_built.wait();
    }

    /// Does these jobs. One that fails leaves its files as they were, and does not keep the others from running.
    pub fn update(&self, jobs: &BTreeSet<Job>) -> Result<()> {
        if jobs.iter().any(|job| matches!(job, Job::Data(_))) {
            self.wait_for_content();
        }
        let mut state = self.state();
        let mut output = Output::new(self.folder.clone());
        let results = jobs.iter().map(|job| match job {
            Job::Data(part) => {
                part.write(self.project, &self.tools.generator, &self.folder).map(drop)
            }
            Job::NpmBundles => {
                npm_bundles::write(self.project, &mut output).map(|it| state.bundles = it)
            }
            Job::Shell => self.write_shell(&state),
        });
        results.collect::<Vec<_>>().into_iter().collect()
    }

    /// Compiles these programs again, side by side, and writes what depends on them.
    pub fn recompile(&self, programs: &BTreeSet<Rust>) -> Result<()> {
        let recompile = |program: &Rust| match program {
            Rust::WebApp => self.write_program(&compile_web_app(self.project)?),
            Rust::Generator => {
                compile::artifacts("the generator", tool_build(self.project, GENERATOR), &[])?;
                self.write_generated()
            }
        };
        thread::scope(|scope| {
            let threads: Vec<_> =
                programs.iter().map(|it| scope.spawn(move || recompile(it))).collect();
            threads.into_iter().try_for_each(joined)
        })
    }

    /// True if the lists that the web app has compiled in no longer match the content. Running the build script of
    /// `quorarium-core` by hand shows that without a build.
    pub fn has_stale_lists(&self) -> bool {
        let Some((script, compiled)) = self.state().build_script.clone() else { return true };
        let current = compiled.with_file_name("current");
        let mut command = Command::new(script);
        command.current_dir(self.project.root.join("crates/core"));
        let ran = command.env("OUT_DIR", &current).output();
        let mut lists = fs::read_dir(compiled.join("lists")).into_iter().flatten().flatten();
        !ran.is_ok_and(|it| it.status.success())
            || lists.any(|list| {
                read(&list.path()).ok() != read(&current.join("lists").join(list.file_name())).ok()
            })
    }

    /// Writes the static page at an address below `learn/`, and returns its HTML.
    pub fn static_page(&self, address: &str) -> Result<String> {
        let (folder, _lock) = (self.folder.join(STATIC_PAGES), self.state());
        let name = address.split('/').next().unwrap_or_default();
        if MANUAL.strip_prefix(STATIC_PAGES) == Some(name) {
            Data::Manual.write(self.project, &self.tools.generator, &self.folder)?;
        } else {
            self.tools.generator.write_static_pages(&folder, Some(name))?;
        }
        read_text(
            &files::locate(&folder, address)
                .with_context(|| format!("there is no page at {STATIC_PAGES}{address}"))?,
        )
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn write_program(&self, web_app: &Artifacts) -> Result<()> {
        let mut bindings = Command::new(&self.tools.bindings);
        bindings.arg(web_app.executable("quorarium")?);
        progress::step("writing the JavaScript bindings", || {
            replace_folder(&self.folder.join(PROGRAM_FOLDER), |out| run(bindings.arg(out)))
        })?;
        self.state().build_script = web_app.build_script();
        Ok(())
    }

    /// Writes everything that comes from the generator.
    fn write_generated(&self) -> Result<()> {
        let mut state = self.state();
        data::write(self.project, &self.tools.generator, &self.folder)?;
        state.first_picture = page::first_picture(&self.tools.generator)?;
        self.write_shell(&state)
    }

    fn write_shell(&self, State { bundles, first_picture, .. }: &State) -> Result<()> {
        let template = Template::read(self.project)?;
        let mut output = Output::new(self.folder.clone());
        let mut styles = String::new();
        for sheet in template.style_sheets()? {
            let name = file_name(&sheet);
            output.copy(&sheet, &name)?;
            styles += &format!("<link rel=\"stylesheet\" href=\"./{name}\">\n");
        }

        let live = format!("self.liveFiles = {};\n", live_files(&self.project.root)?);
        let program = &PROGRAM.write_scripts(NO_SCREENS, bundles, |stem, script| {
            let name = format!("{stem}.js");
            output.write(&name, format!("{live}{script}").as_bytes())?;
            Ok(name)
        })?;

        let index =
            template.fill(Parts { styles: &styles, program, first_picture }, &mut output)?;
        output.write("index.html", index.as_bytes())
    }
}

fn joined<T>(thread: ScopedJoinHandle<T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

fn compile_web_app(project: &Project) -> Result<Artifacts> {
    let mut cargo = project.cargo();
    cargo.args(["build", "-p", "quorarium", "--bin", "quorarium", "--target", WASM]);
    cargo.args(["--profile", "page-dev", "--no-default-features", "--features", "live"]);
    compile::artifacts("the web app", cargo, &[])
}

impl Tools {
    /// Compiles the program `bindings`. The generator will be written to the same folder.
    fn compile_bindings(project: &Project) -> Result<Tools> {
        let built = compile::artifacts("wasm-bindgen", tool_build(project, "bindings"), &[])?;
        let bindings = built.executable("bindings")?;
        let generator = bindings.with_file_name(format!("{GENERATOR}{EXE_SUFFIX}"));
        Ok(Tools { generator: Generator::new(project, generator), bindings })
    }
}

/// The command that builds one of the two tools. It names both packages, so that the tools share their dependencies.
fn tool_build(project: &Project, binary: &str) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["build", "-p", GENERATOR, "-p", "bindings", "--bin", binary]);
    cargo.args(WITHOUT_WEB_APP).args(["--features", "quorarium/live"]);
    cargo
}

/// The text of each file that `crates/core/src/assets/live.rs` may ask for, by its path.
fn live_files(root: &Path) -> Result<Value> {
    let mut files = Map::new();
    for path in sources::files(root) {
        let is_text = path.extension().is_some_and(|it| it == "css" || it == "scenario");
        if is_text && LIVE_FOLDERS.iter().any(|folder| path.starts_with(folder)) {
            let text = read_text(&root.join(&path))?;
            files.insert(path.to_string_lossy().replace('\\', "/"), text.into());
        }
    }
    Ok(files.into())
}
