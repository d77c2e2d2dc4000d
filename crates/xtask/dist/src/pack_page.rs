//! `cargo xtask pack-page`: the built page as one compressed archive, which `quorarium serve` carries or caches.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use xtask::output;
use xtask::project::{Project, run};

use crate::archive::Entry;
use crate::{archive, build, licenses, single};

/// The largest crate that crates.io accepts, in bytes.
const REGISTRY_LIMIT: u64 = 10 * 1024 * 1024;

/// Builds the page unless it is up to date, writes `page.zip.br` next to the manifest, and returns that path.
pub fn pack_page(project: &Project) -> Result<PathBuf> {
    build::build_unless_fresh(project)?;
    let mut files = archive::entries(&project.dist(), "")?;
    // Nothing shows a link preview of a page on 127.0.0.1.
    files.retain(|file| !file.name.starts_with(&format!("{}preview", size::STATIC_PAGES)));
    files.retain(|file| file.name != size::OFFLINE);
    files.push(Entry::new(single::offline::TEMPLATE, single::template(&project.dist())?));
    files.extend(licenses::entries(project, "")?);
    output::write_into(&project.root, "page.zip.br", &archive::zip_br(&files)?)
}

/// Packages the crate `quorarium` as for publishing, and fails unless a fifth of the registry's limit is still free.
pub fn check_crate(project: &Project) -> Result<()> {
    pack_page(project)?;
    let folder = project.root.join("target/crates");
    let mut cargo = project.cargo();
    cargo.args([
        "package",
        "--allow-dirty",
        "--no-verify",
        "-p",
        "quorarium-engine",
        "-p",
        "quorarium",
    ]);
    run(cargo.arg("--target-dir").arg(&folder))?;
    let name = format!("quorarium-{}.crate", project.version()?);
    let file = fs::metadata(folder.join("package").join(&name));
    let bytes = file.with_context(|| format!("cargo did not write {name}"))?.len();
    let most = REGISTRY_LIMIT / 5 * 4;
    println!("{name}: {bytes} bytes, cap {most}");
    ensure!(
        bytes <= most,
        "{name} is too close to the limit of crates.io: leave something out of it"
    );
    Ok(())
}
