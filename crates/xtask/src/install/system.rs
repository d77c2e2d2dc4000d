//! Installs tools with the system's package manager, after asking.

use std::io::{self, BufRead, IsTerminal};
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use anyhow::{Context, Result, bail, ensure};

use super::Tool;
use crate::project::{describe, is_ci, on_path, output_of, run};

/// The tools that the user has declined, so that a later stage does not stop to ask again.
static DECLINED: Mutex<Vec<Tool>> = Mutex::new(Vec::new());

#[derive(Clone, Copy, PartialEq)]
enum Manager {
    Apt,
    Dnf,
    Pacman,
    Brew,
}

impl Manager {
    fn find() -> Option<Manager> {
        let all = [Manager::Apt, Manager::Dnf, Manager::Pacman, Manager::Brew];
        all.into_iter().find(|manager| on_path(manager.install_command()[0]).is_some())
    }

    fn install_command(self) -> &'static [&'static str] {
        match self {
            Manager::Apt => &["apt-get", "install", "-y", "--no-install-recommends"],
            Manager::Dnf => &["dnf", "install", "-y"],
            // Refreshing the lists without upgrading everything could break an Arch system.
            Manager::Pacman => &["pacman", "-S", "--noconfirm", "--needed"],
            Manager::Brew => &["brew", "install"],
        }
    }

    /// The package that provides a tool. No package here may enable a service, which rules out
    /// Debian's `etcd-server`. Homebrew's Chromium and its driver do not pass Gatekeeper.
    fn package(self, tool: Tool) -> Option<&'static str> {
        use Manager::{Apt, Brew, Dnf, Pacman};

        Some(match (tool, self) {
            (Tool::Chromium, Apt | Dnf | Pacman) | (Tool::Chromedriver, Pacman) => "chromium",
            (Tool::Chromedriver, Apt) => "chromium-driver",
            (Tool::Chromedriver, Dnf) => "chromedriver",
            (Tool::Node | Tool::Npm, Brew) => "node",
            // Debian and Ubuntu package a version that is several years too old.
            (Tool::Node, Apt) => return None,
            (Tool::Node, _) => "nodejs",
            (Tool::Npm, Dnf) => "nodejs-npm",
            (Tool::Npm, _) => "npm",
            (Tool::PythonVenv, Apt) => "python3-venv",
            (Tool::Python | Tool::PythonVenv, Apt | Dnf) => "python3",
            (Tool::Python | Tool::PythonVenv, _) => "python",
            (Tool::Firefox, Apt) => "firefox-esr",
            (Tool::Firefox, _) => "firefox",
            (Tool::WebKitDriver, Apt) => "webkit2gtk-driver",
            (Tool::Xvfb, Apt) => "xvfb",
            (Tool::Etcd | Tool::Etcdctl, Dnf | Brew) => "etcd",
            (Tool::Go, Apt) => "golang-go",
            (Tool::Go, Dnf) => "golang",
            (Tool::Go, Brew) => "go",
            (Tool::Java, Apt) => "default-jre-headless",
            (Tool::ZooKeeper, Apt) => "libzookeeper-java",
            (Tool::Kazoo, Apt) => "python3-kazoo",
            _ => return None,
        })
    }

    /// The commands that install these tools, or `None` if one of them has no package.
    fn commands(self, tools: &[Tool], is_root: bool) -> Option<Vec<Command>> {
        let mut packages = tools.iter().map(|it| self.package(*it)).collect::<Option<Vec<_>>>()?;
        packages.dedup();

        let refresh = (self == Manager::Apt).then(|| vec!["apt-get", "update"]);
        let install = [self.install_command(), &packages].concat();

        let command = |mut words: Vec<&str>| {
            if !is_root && self != Manager::Brew {
                words.insert(0, "sudo");
            }
            let mut command = Command::new(words[0]);
            command.args(&words[1..]).env("DEBIAN_FRONTEND", "noninteractive");
            command
        };
        Some(refresh.into_iter().chain([install]).map(command).collect())
    }
}

/// Makes sure that these tools are there, and recent enough.
pub fn tools(tools: &[Tool]) -> Result<()> {
    install_missing(tools)?;
    tools.iter().try_for_each(|tool| tool.check_version())
}

/// Unless `CI=true`, this asks first. Without a terminal or a yes, the error has the command to run.
fn install_missing(tools: &[Tool]) -> Result<()> {
    let wanted = missing(tools);
    if wanted.is_empty() {
        return Ok(());
    }

    let advice = format!("install {}, then run this command again", names(&wanted));
    let is_root = output_of("id", &["-u"]).is_some_and(|id| id.trim() == "0");
    let Some(commands) = Manager::find().and_then(|it| it.commands(&wanted, is_root)) else {
        bail!("{advice} (xtask knows no suitable package for this system)");
    };

    let line = commands.iter().map(describe).collect::<Vec<_>>().join(" && ");
    let terminal = (io::stdin().is_terminal() && io::stderr().is_terminal()).then(io::stdin);
    let is_allowed = is_ci() || terminal.is_some_and(|input| agrees(&wanted, &line, input.lock()));
    ensure!(is_allowed, "{advice}. To install, run: {line}");

    for mut command in commands {
        run(&mut command).with_context(|| advice.clone())?;
    }
    let left = missing(tools);
    ensure!(
        left.is_empty(),
        "{} is still missing after `{line}`: install it by hand",
        names(&left)
    );
    Ok(())
}

/// Asks whether to run the command `line`. Anything but a yes declines.
fn agrees(tools: &[Tool], line: &str, mut input: impl BufRead) -> bool {
    let mut declined = DECLINED.lock().unwrap_or_else(PoisonError::into_inner);
    if tools.iter().any(|tool| declined.contains(tool)) {
        return false;
    }

    eprintln!(
        "These tools are missing: {}. This installs them for the whole system:",
        names(tools)
    );
    eprint!("\n    {line}\n\nRun it? [y/N] ");
    let mut answer = String::new();
    let is_yes = input.read_line(&mut answer).is_ok()
        && matches!(answer.trim().to_lowercase().as_str(), "y" | "yes");

    if !is_yes {
        declined.extend(tools);
    }
    is_yes
}

fn missing(tools: &[Tool]) -> Vec<Tool> {
    tools.iter().copied().filter(|tool| !tool.is_there()).collect()
}

fn names(tools: &[Tool]) -> String {
    tools.iter().map(|tool| tool.wanted()).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_yes_allows_an_installation_and_a_no_is_remembered() {
        let answering = |tool, answer: &str| agrees(&[tool], "install", answer.as_bytes());
        assert!(answering(Tool::Xvfb, "y\n") && answering(Tool::Xvfb, "Yes\r\n"));

        for (tool, answer) in [(Tool::Xvfb, "n\n"), (Tool::Java, "\n"), (Tool::Kazoo, "")] {
            assert!(!answering(tool, answer), "{answer:?}");
            assert!(!answering(tool, "y\n"), "it asked again after {answer:?}");
        }
    }

    #[test]
    fn sudo_is_used_only_where_it_is_needed() {
        let lines = |manager: Manager, is_root| -> Vec<String> {
            let commands = manager.commands(&[Tool::Python, Tool::PythonVenv], is_root).unwrap();
            commands.iter().map(describe).collect()
        };
        assert_eq!(
            lines(Manager::Apt, false),
            [
                "sudo apt-get update",
                "sudo apt-get install -y --no-install-recommends python3 python3-venv"
            ]
        );
        assert_eq!(lines(Manager::Pacman, true), ["pacman -S --noconfirm --needed python"]);
        assert_eq!(lines(Manager::Brew, false), ["brew install python"]);
    }

    #[test]
    fn debians_etcd_and_node_and_homebrews_driver_are_never_installed() {
        assert!(Manager::Apt.commands(&[Tool::Go, Tool::Etcd], true).is_none());
        assert!(Manager::Apt.commands(&[Tool::Node], true).is_none());
        assert!(Manager::Brew.commands(&[Tool::Chromedriver], false).is_none());
    }
}
