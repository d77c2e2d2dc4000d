//! Makes sure that the tools of a command are there: installs them where it can, or says what to install.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::project::{Project, WASM, describe, on_path, output_of, run};

/// The wasm target of the toolchain.
pub fn wasm_target() -> Result<()> {
    let Some(installed) = output_of("rustup", &["target", "list", "--installed"]) else {
        // A toolchain without rustup may well carry the target: its standard library tells.
        let has_library = output_of("rustc", &["--print", "target-libdir", "--target", WASM])
            .is_some_and(|folder| std::path::Path::new(folder.trim()).is_dir());
        if has_library {
            return Ok(());
        }
        bail!(
            "the target {WASM} is missing: install Rust with rustup, or install your system's package for that target"
        );
    };
    if installed.lines().any(|line| line.trim() == WASM) {
        return Ok(());
    }
    run(Command::new("rustup").args(["target", "add", WASM])).map_err(|error| {
        error
            .context(format!("the web app needs the target {WASM}: run `rustup target add {WASM}`"))
    })
}

/// Installs a component of the toolchain, such as rustfmt or clippy, unless its cargo command is there.
pub fn component(project: &Project, component: &str, subcommand: &str) -> Result<()> {
    let works = project
        .cargo()
        .args([subcommand, "--version"])
        .output()
        .is_ok_and(|output| output.status.success());
    if works {
        return Ok(());
    }
    run(Command::new("rustup").args(["component", "add", component])).map_err(|error| {
        error.context(format!("{component} is missing: run `rustup component add {component}`"))
    })
}

/// The packages that a folder asks for, from npm and at the locked versions.
pub fn packages(folder: &Path) -> Result<()> {
    let lock = folder.join("package-lock.json");
    let installed = folder.join("node_modules/.package-lock.json");
    let time = |path| fs::metadata(path).and_then(|metadata| metadata.modified()).ok();
    if time(&installed).is_some_and(|installed| time(&lock).is_some_and(|lock| lock < installed)) {
        return Ok(());
    }
    let npm = on_path("npm").context("npm is not on the PATH: install Node.js and npm")?;
    let mut command = Command::new(npm);
    command.args(["ci", "--ignore-scripts", "--no-audit", "--no-fund"]).current_dir(folder);
    run(&mut command)
        .with_context(|| format!("could not install the npm packages in {}", folder.display()))
}

/// A program that the build or the tests need, under any of its names.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Tool {
    Chromium,
    Chromedriver,
    Node,
    Npm,
    Python,
    PythonVenv,
    Firefox,
    WebKitDriver,
    Xvfb,
    Etcd,
    Etcdctl,
    ZooKeeper,
    Kazoo,
}

impl Tool {
    fn name(self) -> &'static str {
        match self {
            Tool::Chromium => "Chromium (or Chrome)",
            Tool::Chromedriver => "a matching version of chromedriver",
            Tool::Node => "Node",
            Tool::Npm => "npm",
            Tool::Python => "python3",
            Tool::PythonVenv => "Python's modules venv and ensurepip",
            Tool::Firefox => "Firefox",
            Tool::WebKitDriver => "WebKitWebDriver with WebKitGTK's MiniBrowser",
            Tool::Xvfb => "Xvfb",
            Tool::Etcd => "etcd",
            Tool::Etcdctl => "etcdctl",
            Tool::ZooKeeper => "Debian's ZooKeeper",
            Tool::Kazoo => "Debian's kazoo",
        }
    }

    fn is_there(self) -> bool {
        let names: &[&str] = match self {
            Tool::Chromium => {
                let applications = "/Applications/Google Chrome.app";
                if cfg!(target_os = "macos") && std::path::Path::new(applications).exists() {
                    return true;
                }
                &["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"]
            }
            Tool::Chromedriver if env::var_os("CHROMEDRIVER").is_some() => return true,
            Tool::Chromedriver => &["chromedriver"],
            Tool::Node => &["node"],
            Tool::Npm => &["npm"],
            Tool::Python => &["python3"],
            Tool::PythonVenv => {
                return output_of("python3", &["-c", "import ensurepip, venv"]).is_some();
            }
            Tool::Firefox => &["firefox", "firefox-esr"],
            Tool::WebKitDriver => &["WebKitWebDriver"],
            Tool::Xvfb => &["Xvfb"],
            Tool::Etcd => &["etcd"],
            Tool::Etcdctl => &["etcdctl"],
            Tool::ZooKeeper => return std::path::Path::new("/usr/share/zookeeper/bin").exists(),
            Tool::Kazoo => {
                return std::path::Path::new("/usr/lib/python3/dist-packages/kazoo").exists();
            }
        };
        names.iter().any(|name| on_path(name).is_some())
    }
}

/// The tools of the tests in each browser.
pub const FOR_CHROMIUM: &[Tool] = &[Tool::Chromium, Tool::Chromedriver, Tool::Node, Tool::Npm];
pub const FOR_FIREFOX: &[Tool] = &[Tool::Firefox, Tool::Node, Tool::Npm];
pub const FOR_WEBKIT: &[Tool] = &[Tool::WebKitDriver, Tool::Xvfb, Tool::Node, Tool::Npm];

/// A system's package manager: its command, and its names for the tools.
struct Manager {
    program: &'static str,
    /// Brings the lists of packages up to date, where that is a step of its own.
    refresh: &'static [&'static str],
    install: &'static [&'static str],
    /// The package of each tool, in their order; a tool without a name is to be installed by hand.
    packages: &'static [&'static str],
    needs_root: bool,
}

const MANAGERS: [Manager; 4] = [
    Manager {
        program: "apt-get",
        refresh: &["update"],
        install: &["install", "-y", "--no-install-recommends"],
        packages: &[
            "chromium",
            "chromium-driver",
            "nodejs",
            "npm",
            "python3",
            "python3-venv",
            "firefox-esr",
            "webkit2gtk-driver",
            "xvfb",
            "etcd-server",
            "etcd-client",
            "zookeeper",
            "python3-kazoo",
        ],
        needs_root: true,
    },
    Manager {
        program: "dnf",
        refresh: &[],
        install: &["install", "-y"],
        packages: &[
            "chromium",
            "chromedriver",
            "nodejs",
            "nodejs-npm",
            "python3",
            "python3",
            "firefox",
            "",
            "",
            "etcd",
            "etcd",
        ],
        needs_root: true,
    },
    Manager {
        program: "pacman",
        refresh: &[],
        install: &["-Sy", "--noconfirm", "--needed"],
        packages: &[
            "chromium", "chromium", "nodejs", "npm", "python", "python", "firefox", "", "", "",
        ],
        needs_root: true,
    },
    Manager {
        program: "brew",
        refresh: &[],
        install: &["install"],
        packages: &[
            "chromium",
            "chromedriver",
            "node",
            "node",
            "python",
            "python",
            "firefox",
            "",
            "",
            "etcd",
            "etcd",
        ],
        needs_root: false,
    },
];

/// Installs those of these tools that are missing.
pub fn tools(tools: &[Tool]) -> Result<()> {
    let missing = missing(tools);
    if missing.is_empty() {
        return Ok(());
    }
    let names = missing.iter().map(|tool| tool.name()).collect::<Vec<_>>().join(", ");
    println!("these tools are missing: {names}");
    let advice = format!("install {names} on the PATH, then run this command again");
    let Some(manager) = MANAGERS.iter().find(|manager| on_path(manager.program).is_some()) else {
        bail!("{advice} (xtask found no supported package manager)");
    };
    let mut packages: Vec<&str> =
        missing.iter().map(|tool| *manager.packages.get(*tool as usize).unwrap_or(&"")).collect();
    packages.dedup();
    if packages.contains(&"") {
        bail!("{advice} (xtask does not know the package name for {})", manager.program);
    }
    let install = [manager.install, &packages].concat();
    let line = format!("{} {}", manager.program, install.join(" "));
    let Some(sudo) = right_to_install(manager) else {
        bail!("{advice}. With administrator rights, you can run: {line}");
    };
    if !manager.refresh.is_empty() {
        run(&mut call(manager, sudo, manager.refresh))?;
    }
    let mut command = call(manager, sudo, &install);
    let shown = describe(&command);
    run(&mut command).map_err(|error| error.context(format!("{advice}; `{shown}` failed")))?;
    match self::missing(tools).as_slice() {
        [] => Ok(()),
        still => {
            let names = still.iter().map(|tool| tool.name()).collect::<Vec<_>>().join(", ");
            bail!(
                "`{shown}` succeeded, but these tools are still not on the PATH: {names}. Install them manually"
            )
        }
    }
}

fn missing(tools: &[Tool]) -> Vec<Tool> {
    tools.iter().copied().filter(|tool| !tool.is_there()).collect()
}

/// The driver of Firefox, which is published as a crate: that on the path, or one of our own.
pub fn geckodriver(project: &Project) -> Result<PathBuf> {
    let root = project.root.join("target/tools");
    let own = root.join("bin").join(format!("geckodriver{}", env::consts::EXE_SUFFIX));
    if let Some(found) = on_path("geckodriver").or_else(|| own.is_file().then(|| own.clone())) {
        return Ok(found);
    }
    run(project.cargo().args(["install", "geckodriver", "--locked", "--root"]).arg(&root))
        .context("the Firefox tests need geckodriver: install it on the PATH")?;
    Ok(own)
}

/// The right to install: `Some(true)` through sudo, `Some(false)` as we are, `None` not at all.
fn right_to_install(manager: &Manager) -> Option<bool> {
    if !manager.needs_root || output_of("id", &["-u"]).is_some_and(|id| id.trim() == "0") {
        return Some(false);
    }
    // Without a password or not at all: a test run must not stop to ask for one.
    output_of("sudo", &["-n", "true"]).map(|_| true)
}

fn call(manager: &Manager, sudo: bool, arguments: &[&str]) -> Command {
    let mut command = Command::new(if sudo { "sudo" } else { manager.program });
    if sudo {
        command.args(["-n", manager.program]);
    }
    if manager.program == "apt-get" {
        command.env("DEBIAN_FRONTEND", "noninteractive");
    }
    command.args(arguments);
    command
}
