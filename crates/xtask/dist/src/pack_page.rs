//! `cargo xtask pack-page`: the built page as one compressed archive, which `quorarium serve` carries or caches.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use xtask::output;
use xtask::project::{Project, printed, run};

use crate::archive::Entry;
use crate::esbuild::Esbuild;
use crate::{archive, build, licenses, package, single};

/// The largest crate that crates.io accepts, in bytes.
const REGISTRY_LIMIT: u64 = 10 * 1024 * 1024;

const LIBRARIES: [&str; 3] = ["quorarium-engine", "quorarium-core", "quorarium"];

/// A file from each folder that `quorarium-core` reaches through a symbolic link.
const LINKED_FILES: [&str; 3] =
    ["content/languages/template.toml", "lessons/course.toml", "static/tokens.css"];

/// Builds the page unless it is up to date, writes `page.zip.br` next to the manifest, and returns that path.
pub fn pack_page(project: &Project) -> Result<PathBuf> {
    build::build_unless_fresh(project)?;
    let mut files = archive::entries(&project.dist(), "")?;
    // Nothing shows a link preview of a page on 127.0.0.1.
    files.retain(|file| !file.name.starts_with(&format!("{}preview", size::STATIC_PAGES)));
    files.retain(|file| file.name != size::OFFLINE);
    // The program arrives at once there, too.
    package::leave_out(&mut files, size::EARLY);

    let esbuild = Esbuild::find(project);
    if esbuild.is_available() {
        let template = single::template(&project.dist(), &esbuild)?;
        files.push(Entry::new(single::offline::TEMPLATE, template));
    }
    files.extend(licenses::entries(project, "")?);
    output::write_into(&project.root, "page.zip.br", &archive::zip_br(&files)?)
}

/// Packages the libraries as for publishing. Fails if one of them has used more than four fifths of the registry's limit, or if
/// `quorarium-core` lacks the files that it compiles in.
pub fn check_crate(project: &Project) -> Result<()> {
    pack_page(project)?;
    let package = || {
        let mut cargo = project.cargo();
        cargo.args(["package", "--allow-dirty", "--no-verify"]);
        cargo
    };
    // A checkout without symbolic links, as is usual on Windows, can build everything but cannot publish.
    if !cfg!(windows) {
        let listed = printed(package().args(["--list", "-p", "quorarium-core"]))?;
        for file in LINKED_FILES {
            ensure!(
                listed.lines().any(|line| line == file),
                "the package quorarium-core lacks {file}: check the symbolic links in crates/core, and `include` in its manifest"
            );
        }
    }
    let folder = project.root.join("target/crates");
    run(package()
        .args(LIBRARIES.map(|name| format!("-p={name}")))
        .arg("--target-dir")
        .arg(&folder))?;
    let (version, most) = (project.version()?, REGISTRY_LIMIT / 5 * 4);
    for name in LIBRARIES.map(|library| format!("{library}-{version}.crate")) {
        let file = fs::metadata(folder.join("package").join(&name));
        let bytes = file.with_context(|| format!("cargo did not write {name}"))?.len();
        println!("{name}: {bytes} bytes, cap {most}");
        ensure!(
            bytes <= most,
            "{name} is too close to the limit of crates.io: leave something out of it"
        );
    }
    Ok(())
}
