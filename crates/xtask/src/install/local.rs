//! The tools that are installed under `target/tools` if the system lacks them. Each function
//! returns the environment variable through which the tests find its tool.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use super::tool::MAC_CHROME;
use super::{Tool, tools};
use crate::project::{Project, Variable, on_path, printed, run};

/// The npm package that downloads drivers from Google's Chrome for Testing.
const DRIVER_DOWNLOADER: &str = "@puppeteer/browsers@3.3.3";

fn folder(project: &Project) -> PathBuf {
    project.root.join("target/tools")
}

/// Provides Chromium and a driver of the same version. Linux distributions package both together.
pub fn chromedriver(project: &Project) -> Result<Variable> {
    const NAME: &str = "CHROMEDRIVER";

    let chosen = env::var_os(NAME);
    if chosen.is_some() || !Path::new(MAC_CHROME).exists() {
        tools(&[Tool::Chromium, Tool::Chromedriver])?;
        let driver = chosen.or_else(|| on_path("chromedriver").map(OsString::from));
        return Ok((NAME, driver.context("chromedriver is not on the PATH")?));
    }

    // On macOS, Chrome updates itself, so a driver on the PATH would soon be too old.
    tools(&[Tool::Node, Tool::Npm])?;
    let version = printed(Command::new(MAC_CHROME).arg("--version"))?;
    let major = major_version(&version).context("Chrome did not print its version")?;

    let mut npx = Command::new("npx");
    npx.args(["--yes", DRIVER_DOWNLOADER, "install", &format!("chromedriver@{major}"), "--path"]);
    let report = printed(npx.arg(folder(project)))
        .with_context(|| format!("download a driver for Chrome {major}, and set {NAME} to it"))?;

    // The report is the driver's name and version, a space, and its path.
    let (_, path) = report.trim().split_once(' ').context("the download printed no path")?;
    Ok((NAME, path.into()))
}

fn major_version(line: &str) -> Option<u32> {
    line.split_whitespace().find_map(|word| word.split_once('.')?.0.parse().ok())
}

pub fn geckodriver(project: &Project) -> Result<Variable> {
    Ok(("GECKODRIVER", program_of_crate(project, "geckodriver", &[])?))
}

pub fn trunk(project: &Project) -> Result<Variable> {
    let versions = trunk_versions(project)?;
    Ok(("TRUNK", program_of_crate(project, "trunk", &["--version", &versions])?))
}

/// The range of versions that `Trunk.toml` accepts.
fn trunk_versions(project: &Project) -> Result<String> {
    let settings = fs::read_to_string(project.root.join("Trunk.toml"))?;
    let range = settings.lines().find_map(|line| line.strip_prefix("trunk-version = "));
    Ok(range.context("Trunk.toml has no trunk-version")?.trim_matches('"').to_owned())
}

/// Finds a program on the `PATH`, or else compiles the crate of the same name.
fn program_of_crate(project: &Project, name: &str, options: &[&str]) -> Result<OsString> {
    let own = folder(project).join("bin").join(format!("{name}{}", env::consts::EXE_SUFFIX));
    let program = on_path(name).unwrap_or(own);

    if !program.is_file() {
        let mut cargo = project.cargo();
        cargo.args(["install", name, "--locked", "--root"]).arg(folder(project)).args(options);
        run(&mut cargo).with_context(|| format!("install {name} on the PATH"))?;
    }
    Ok(program.into())
}

/// Provides etcd and etcdctl. Installing Debian's package would start a server and enable it at
/// boot, so that package is only unpacked.
pub fn etcd(project: &Project) -> Result<Variable> {
    let path = env::var_os("PATH").unwrap_or_default();
    let both = [Tool::Etcd, Tool::Etcdctl];
    if both.iter().all(|tool| tool.is_there()) || on_path("apt-get").is_none() {
        tools(&both)?;
        return Ok(("PATH", path));
    }

    let root = folder(project).join("etcd");
    if !root.exists() {
        unpack_debian_packages(&["etcd-server", "etcd-client"], &root)?;
    }
    let folders = [root.join("usr/bin")].into_iter().chain(env::split_paths(&path));
    Ok(("PATH", env::join_paths(folders)?))
}

/// Writes the files of packages below `root`, without running their scripts.
fn unpack_debian_packages(names: &[&str], root: &Path) -> Result<()> {
    let work = root.with_extension("unfinished");
    let _ = fs::remove_dir_all(&work);
    fs::create_dir_all(work.join("lists/partial"))?;

    // The system's package lists may be missing or stale, and only root can update those.
    let apt = || {
        let mut apt = Command::new("apt-get");
        apt.args(["-o", &format!("Dir::State::Lists={}/lists", work.display())]);
        apt.args(["-o", &format!("Dir::Cache={}", work.display())]).current_dir(&work);
        apt
    };
    run(apt().arg("update"))?;
    run(apt().arg("download").args(names))?;

    let files = work.join("files");
    for entry in fs::read_dir(&work)? {
        let package = entry?.path();
        if package.extension().is_some_and(|extension| extension == "deb") {
            run(Command::new("dpkg").arg("-x").arg(package).arg(&files))?;
        }
    }

    // The folder gets its name last, so an interrupted download does not look like a finished one.
    fs::rename(files, root)?;
    Ok(fs::remove_dir_all(work)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_driver_gets_the_major_version_of_the_browser() {
        assert_eq!(major_version("Google Chrome 143.0.7499.170 \n"), Some(143));
        assert_eq!(major_version("Opening in existing browser session."), None);
    }

    #[test]
    fn trunk_is_installed_within_the_range_of_its_settings() {
        let range = trunk_versions(&Project::find().unwrap()).unwrap();
        assert!(range.starts_with(">=") && range.ends_with(char::is_numeric), "{range}");
    }
}
