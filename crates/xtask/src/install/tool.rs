//! The programs and libraries that come from the system, and how to tell that they are there.

use std::env;
use std::path::Path;

use anyhow::{Result, ensure};

use crate::project::{on_path, output_of};

/// On macOS, Chrome is not on the `PATH`.
pub(super) const MAC_CHROME: &str = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";

/// A program that the build or the tests need, under any of its names.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Tool {
    Chromium,
    Chromedriver,
    Node,
    Npm,
    Python,
    PythonVenv,
    Go,
    Firefox,
    WebKitDriver,
    Xvfb,
    Etcd,
    Etcdctl,
    Java,
    ZooKeeper,
    Kazoo,
}

impl Tool {
    pub(super) fn name(self) -> &'static str {
        match self {
            Tool::Chromium => "Chromium (or Chrome)",
            Tool::Chromedriver => "a matching version of chromedriver",
            Tool::Node => "Node.js",
            Tool::Npm => "npm",
            Tool::Python => "python3",
            Tool::PythonVenv => "Python's modules venv and ensurepip",
            Tool::Go => "Go",
            Tool::Firefox => "Firefox",
            Tool::WebKitDriver => "WebKitWebDriver with WebKitGTK's MiniBrowser",
            Tool::Xvfb => "Xvfb",
            Tool::Etcd => "etcd",
            Tool::Etcdctl => "etcdctl",
            Tool::Java => "Java",
            Tool::ZooKeeper => "Debian's ZooKeeper",
            Tool::Kazoo => "Debian's kazoo",
        }
    }

    /// The command that prints the tool's version, and the oldest version that works.
    fn oldest(self) -> Option<([&'static str; 2], &'static str)> {
        match self {
            Tool::Node => Some((["node", "--version"], "26")),
            Tool::Python => Some((["python3", "--version"], "3.10")),
            Tool::Go => Some((["go", "version"], "1.16")),
            _ => None,
        }
    }

    /// The name, with the version that is needed.
    pub(super) fn wanted(self) -> String {
        match self.oldest() {
            Some((_, oldest)) => format!("{} {oldest} or later", self.name()),
            None => self.name().to_string(),
        }
    }

    /// Fails if the installed tool is too old, which would otherwise show as an obscure error much later.
    pub(super) fn check_version(self) -> Result<()> {
        let Some(([program, flag], _)) = self.oldest() else { return Ok(()) };
        output_of(program, &[flag]).map_or(Ok(()), |printed| self.check_printed(&printed))
    }

    fn check_printed(self, printed: &str) -> Result<()> {
        let numbers = |text: &str| -> Vec<u32> {
            text.split(|sign: char| !sign.is_ascii_digit()).flat_map(str::parse).collect()
        };
        let oldest = self.oldest().map_or("", |(_, oldest)| oldest);

        ensure!(
            numbers(printed) >= numbers(oldest),
            "{} is too old ({}): install {}, put it first on the PATH, and run this command again",
            self.name(),
            printed.trim(),
            self.wanted()
        );
        Ok(())
    }

    pub(super) fn is_there(self) -> bool {
        let names: &[&str] = match self {
            Tool::Chromium if Path::new(MAC_CHROME).exists() => return true,
            Tool::Chromium => {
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
            Tool::Go => &["go"],
            Tool::Firefox => &["firefox", "firefox-esr"],
            Tool::WebKitDriver => &["WebKitWebDriver"],
            Tool::Xvfb => &["Xvfb"],
            Tool::Etcd => &["etcd"],
            Tool::Etcdctl => &["etcdctl"],
            Tool::Java => &["java"],
            Tool::ZooKeeper => return Path::new("/usr/share/java/zookeeper.jar").exists(),
            Tool::Kazoo => {
                return Path::new("/usr/lib/python3/dist-packages/kazoo").exists();
            }
        };
        names.iter().any(|name| on_path(name).is_some())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tool_that_is_too_old_is_rejected_with_the_version_that_is_needed() {
        for (tool, old, new, needed) in [
            (Tool::Node, "v18.20.4\n", "v26.0.0\n", "Node.js 26 or later"),
            (Tool::Python, "Python 3.9.18", "Python 3.10.0", "python3 3.10 or later"),
            (Tool::Go, "go version go1.9.7 linux/amd64", "go version go1.26 linux/386", "Go 1.16"),
        ] {
            assert!(tool.check_printed(old).unwrap_err().to_string().contains(needed), "{old}");
            assert!(tool.check_printed(new).is_ok(), "{new}");
        }
    }
}
