//! Runs the compiler, and finds the files that it wrote.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result};
use serde_json::Value;

use crate::progress;
use crate::project::{Project, WASM, describe, on_path, printed};

/// A binary that is compiled to wasm for a release.
pub struct WasmProgram<'a> {
    pub package: &'a str,
    pub bin: &'a str,
    pub features: &'a str,
    /// Further flags for the compiler.
    pub flags: &'a [&'a str],
}

/// The web app. The splitter moves code and data, so it must know every place that refers to them.
pub const WEB_APP: WasmProgram = WasmProgram {
    package: "quorarium",
    bin: "quorarium",
    features: "split",
    flags: &["-C", "link-arg=--emit-relocs"],
};

/// The engine is optimized for speed. These flags keep LLVM from unrolling its loops and from inlining its larger functions, which
/// add more to the download than to its speed.
const LESS_COPYING: [&str; 5] = [
    "-Cllvm-args=-unroll-runtime=false",
    "-Cllvm-args=-unroll-allow-partial=false",
    "-Cllvm-args=-unroll-threshold-default=30",
    "-Cllvm-args=-inlinedefault-threshold=100",
    "-Cllvm-args=-inlinehint-threshold=175",
];

impl WasmProgram<'_> {
    /// Compiles the binary, and returns its path.
    pub fn compile(&self, project: &Project) -> Result<PathBuf> {
        artifacts("the release build", self.cargo(project), self.flags)?.executable(self.bin)
    }

    /// Starts the build in the background. A later `compile` waits for it, reuses its result, and reports any errors.
    pub fn compile_in_background(&self, project: &Project) -> Result<Background> {
        let mut cargo = self.cargo(project);
        cargo.arg("--").args(self.flags);
        Background::start(project, cargo)
    }

    fn cargo(&self, project: &Project) -> Command {
        let mut cargo = project.cargo();
        cargo.args(["rustc", "-p", self.package, "--target", WASM, "--bin", self.bin]);
        cargo.args(["--features", self.features, "--profile", "page"]);
        let flags = [short_paths(), LESS_COPYING.map(String::from).to_vec()].concat();
        cargo.args(["--config", &format!("target.{WASM}.rustflags={flags:?}")]);
        cargo
    }
}

/// A build that prints nothing, and is stopped when this is dropped.
pub struct Background(Child);

impl Background {
    /// Where `nice` exists, the build uses only the time that other work leaves.
    pub fn start(project: &Project, mut cargo: Command) -> Result<Background> {
        if let Some(nice) = on_path("nice") {
            let mut niced = Command::new(nice);
            niced
                .args(["-n", "19"])
                .arg(cargo.get_program())
                .args(cargo.get_args())
                .current_dir(&project.root);
            cargo = niced;
        }
        let process = cargo.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
        Ok(Background(process.context("could not start cargo")?))
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Cargo's messages about a build. They give the paths of its files, because the target folder can be anywhere.
pub struct Artifacts(Vec<Value>);

/// A compiled program of tests.
pub struct TestProgram {
    /// Its name in the manifest.
    pub target: String,
    pub path: PathBuf,
    /// The folder of its package.
    pub package: PathBuf,
}

impl TestProgram {
    /// A command that starts it where Cargo would.
    pub fn command(&self) -> Command {
        let mut command = Command::new(&self.path);
        command.current_dir(&self.package);
        command
    }
}

/// Runs a build. `what` names it for people, and `flags` go to the compiler.
pub fn artifacts(what: &str, mut cargo: Command, flags: &[&str]) -> Result<Artifacts> {
    eprintln!("> {}", describe(&cargo));
    cargo.args(["--message-format", "json-render-diagnostics"]);
    if !flags.is_empty() {
        cargo.arg("--").args(flags);
    }
    // The progress bars of builds that run side by side would overwrite each other.
    cargo.env("CARGO_TERM_PROGRESS_WHEN", "never");
    let messages = progress::step(&format!("compiling {what}"), || printed(&mut cargo))
        .with_context(|| format!("{what} does not compile: see above"))?;
    Ok(Artifacts(messages.lines().filter_map(|line| serde_json::from_str(line).ok()).collect()))
}

impl Artifacts {
    /// The path of a binary or an example, and not of its unit tests.
    pub fn executable(&self, name: &str) -> Result<PathBuf> {
        let own = self.0.iter().filter(|it| it["target"]["name"] == name);
        let mut own = own.filter(|it| it["profile"]["test"] == false);
        let found = own.find_map(|it| it["executable"].as_str().map(PathBuf::from));
        found.with_context(|| format!("cargo produced no file for the binary `{name}`"))
    }

    pub fn tests(&self) -> impl Iterator<Item = TestProgram> {
        self.0.iter().filter(|it| it["profile"]["test"] == true).filter_map(|it| {
            Some(TestProgram {
                target: it["target"]["name"].as_str()?.to_owned(),
                path: it["executable"].as_str()?.into(),
                package: Path::new(it["manifest_path"].as_str()?).parent()?.to_owned(),
            })
        })
    }

    /// The build script of the package `quorarium-core`, and the folder that it wrote.
    pub fn build_script(&self) -> Option<(PathBuf, PathBuf)> {
        let library = self.0.iter().find(|it| it["target"]["name"] == "quorarium_core")?;
        let own = || self.0.iter().filter(|it| it["package_id"] == library["package_id"]);
        let script = own().find(|it| it["target"]["kind"][0] == "custom-build")?;
        let folder = own().find_map(|it| it["out_dir"].as_str())?;
        Some((script["filenames"][0].as_str()?.into(), folder.into()))
    }
}

/// Flags that remove this machine's folders from the library paths in panic messages, which makes them shorter and
/// reproducible.
fn short_paths() -> Vec<String> {
    let cargo = env::var_os("CARGO_HOME").map(PathBuf::from);
    let cargo = cargo.or_else(|| env::home_dir().map(|home| home.join(".cargo")));
    let registries = cargo.and_then(|cargo| fs::read_dir(cargo.join("registry/src")).ok());
    let registries = registries.into_iter().flatten().filter_map(Result::ok);
    registries.map(|it| format!("--remap-path-prefix={}=", it.path().display())).collect()
}
