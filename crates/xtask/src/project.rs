//! The project's folders, and helpers for running cargo and other tools.

use std::env;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};

/// The target that the page is built for.
pub const WASM: &str = "wasm32-unknown-unknown";

/// The name and the value of an environment variable.
pub type Variable = (&'static str, OsString);

/// The folder that holds the workspace.
pub struct Project {
    pub root: PathBuf,
}

impl Project {
    /// Finds the workspace: the folder that holds `index.html`.
    pub fn find() -> Result<Project> {
        // Cargo sets the variable when it runs xtask. The compiled-in value is for a binary that is run directly.
        let own = env::var_os("CARGO_MANIFEST_DIR")
            .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
        let root = own.ancestors().find(|folder| folder.join("index.html").is_file());
        let root = root.with_context(|| {
            format!("no index.html above {}: run `cargo xtask` inside the project", own.display())
        })?;
        Ok(Project { root: root.to_owned() })
    }

    /// The folder of the finished page.
    pub fn dist(&self) -> PathBuf {
        self.root.join("dist")
    }

    /// A command for the cargo that runs xtask, in the workspace.
    pub fn cargo(&self) -> Command {
        let cargo = env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
        let mut command = Command::new(cargo);
        // A test may call xtask, and the builds that it asks for must not inherit the linter of the test's own build.
        command.current_dir(&self.root).env_remove("RUSTC_WORKSPACE_WRAPPER");
        command
    }

    /// Cargo's metadata for the workspace.
    pub fn metadata(&self) -> Result<serde_json::Value> {
        let json = printed(self.cargo().args(["metadata", "--no-deps", "--format-version", "1"]))?;
        Ok(serde_json::from_str(&json)?)
    }

    /// Cargo's metadata for the package `quorarium`.
    pub fn manifest(&self) -> Result<serde_json::Value> {
        self.manifest_of("quorarium")
    }

    /// Cargo's metadata for a package of the workspace.
    pub fn manifest_of(&self, package: &str) -> Result<serde_json::Value> {
        let metadata = self.metadata()?;
        let mut crates = metadata["packages"].as_array().into_iter().flatten();
        crates
            .find(|known| known["name"] == package)
            .cloned()
            .with_context(|| format!("cargo could not find the package `{package}`"))
    }

    /// The version of the published packages.
    pub fn version(&self) -> Result<String> {
        Ok(self.manifest()?["version"].as_str().context("the crate has no version")?.to_owned())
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

/// Runs a command that must succeed, and returns its output.
pub fn printed(command: &mut Command) -> Result<String> {
    let line = describe(command);
    let output = command.stderr(Stdio::inherit()).output();
    let output = output.with_context(|| format!("could not start `{line}`"))?;
    if !output.status.success() {
        bail!("`{line}` failed ({})", output.status);
    }
    Ok(String::from_utf8(output.stdout)?)
}

/// The URL at which the page is published. Snippets, links and release notes all take their address from this setting.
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

/// True in continuous integration, where no one can answer a question and nothing may be skipped.
pub fn is_ci() -> bool {
    env::var("CI").is_ok_and(|ci| ci == "true")
}

/// Runs a command silently, and returns its output if it succeeded.
pub fn output_of(program: &str, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy_owned(output.stdout))
}

/// Looks a program up on the `PATH`, as the shell would.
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
