//! The project's folders, and the calls of its programs: paths, cargo, tools on the path.

use std::env;
use std::ffi::OsStr;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};

/// The target that the page is built for.
pub const WASM: &str = "wasm32-unknown-unknown";

/// The folder that holds the workspace.
pub struct Project {
    pub root: PathBuf,
}

impl Project {
    /// Finds the workspace: the folder that holds `crates/xtask`.
    pub fn find() -> Result<Project> {
        // Cargo sets the variable when it runs xtask; the constant serves a copy called by hand.
        let own = env::var_os("CARGO_MANIFEST_DIR")
            .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
        let root = own.ancestors().nth(2).map(Path::to_owned).unwrap_or_default();
        if !root.join("index.html").is_file() {
            bail!("no index.html in {}: run `cargo xtask` inside the project", root.display());
        }
        Ok(Project { root })
    }

    /// The folder of the finished page.
    pub fn dist(&self) -> PathBuf {
        self.root.join("dist")
    }

    /// A call of the cargo that runs xtask, in the workspace.
    pub fn cargo(&self) -> Command {
        let cargo = env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
        let mut command = Command::new(cargo);
        command.current_dir(&self.root);
        command
    }

    /// What cargo knows of the package `quorarium`.
    pub fn manifest(&self) -> Result<serde_json::Value> {
        let metadata =
            printed(self.cargo().args(["metadata", "--no-deps", "--format-version", "1"]))?;
        let metadata: serde_json::Value = serde_json::from_str(&metadata)?;
        let mut crates = metadata["packages"].as_array().into_iter().flatten();
        crates
            .find(|known| known["name"] == "quorarium")
            .cloned()
            .context("cargo could not find the quorarium crate")
    }

    /// A call of our own command line.
    pub fn quorarium(&self) -> Command {
        let mut command = self.cargo();
        command.args(["run", "--quiet", "--bin", "quorarium", "--"]);
        command
    }
}

/// Prints a command, runs it with its output streamed, and fails when it does.
pub fn run(command: &mut Command) -> Result<()> {
    let line = describe(command);
    println!("> {line}");
    let status = command.status().with_context(|| format!("could not start `{line}`"))?;
    if !status.success() {
        bail!("`{line}` failed ({status})");
    }
    Ok(())
}

/// Does the same, and shows each line of its standard output to a closure as it comes.
pub fn run_watched(command: &mut Command, mut see: impl FnMut(&str)) -> Result<()> {
    let line = describe(command);
    println!("> {line}");
    let start = command.stdout(Stdio::piped()).spawn();
    let mut process = start.with_context(|| format!("could not start `{line}`"))?;
    let output = process.stdout.take().context("could not capture the command's output")?;
    for said in BufReader::new(output).lines() {
        let said = said?;
        println!("{said}");
        see(&said);
    }
    let status = process.wait()?;
    if !status.success() {
        bail!("`{line}` failed ({status})");
    }
    Ok(())
}

/// What a command prints, which must succeed.
pub fn printed(command: &mut Command) -> Result<String> {
    let line = describe(command);
    let output = command.stderr(Stdio::inherit()).output();
    let output = output.with_context(|| format!("could not start `{line}`"))?;
    if !output.status.success() {
        bail!("`{line}` failed ({})", output.status);
    }
    Ok(String::from_utf8(output.stdout)?)
}

/// The folder that the page is published in: the one setting from which snippets, links and notes take their address.
pub fn public_url() -> Result<Option<String>> {
    let url = env::var("QUORARIUM_URL").ok().filter(|url| !url.is_empty());
    let is_folder = |url: &str| {
        ["https://", "http://"]
            .iter()
            .any(|it| url.strip_prefix(it).is_some_and(|rest| rest.ends_with('/')))
    };
    if url.as_deref().is_some_and(|url| !is_folder(url)) {
        bail!(
            "QUORARIUM_URL must be the URL of a folder and end in /, such as https://example.org/quorarium/"
        );
    }
    Ok(url)
}

/// Runs a command silently; its output if it could be started and succeeded.
pub fn output_of(program: &str, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// The file that a program's name stands for, as the shell would find it.
pub fn on_path(program: &str) -> Option<PathBuf> {
    let file = format!("{program}{}", env::consts::EXE_SUFFIX);
    // On Windows npm is a script.
    let script = format!("{program}.cmd");
    env::split_paths(&env::var_os("PATH")?)
        .flat_map(|folder| [folder.join(&file), folder.join(&script)])
        .find(|path| path.is_file())
}

/// A command as a person would type it.
pub fn describe(command: &Command) -> String {
    let program = Path::new(command.get_program()).file_stem().unwrap_or(command.get_program());
    std::iter::once(program)
        .chain(command.get_args())
        .map(OsStr::to_string_lossy)
        .collect::<Vec<_>>()
        .join(" ")
}
