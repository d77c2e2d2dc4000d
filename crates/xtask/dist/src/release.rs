//! `cargo xtask release`: builds the downloads for users without a Rust toolchain, with checksums and release notes.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use size::OFFLINE;
use xtask::compile;
use xtask::output;
use xtask::project::{Project, public_url};

use crate::archive::{self, Entry};
use crate::build;
use crate::pack_page::pack_page;
use crate::{digest, licenses, npm, package};

/// The binaries, each named after its package.
const PROGRAMS: [&str; 2] = ["quorarium", "mdbook-quorarium"];

/// The file of checksums, as `sha256sum --check` reads it.
const SUMS: &str = "SHA256SUMS";

/// Writes a release into a folder. Only the binaries differ between platforms, so they can be built on their own.
pub fn release(project: &Project, out: &Path, only_programs: bool) -> Result<()> {
    let url = public_url()?;
    let version = project.version()?;
    if fs::read_dir(out).is_ok_and(|mut it| it.next().is_some()) && !out.join(SUMS).exists() {
        bail!(
            "{} is not empty and does not contain an earlier release: choose another folder with --out",
            out.display()
        );
    }
    // The page depends on QUORARIUM_URL, so an earlier build of it will not do.
    build::build(project)?;
    let mut files = vec![programs(project, &version)?];
    if !only_programs {
        let site = archive::zip(&package::entries(project, "quorarium/")?)?;
        files.push(Entry::new(format!("quorarium-{version}-site.zip"), site));
        files.push(Entry::new(OFFLINE, output::read(&project.dist().join(OFFLINE))?));
        let folder = project.root.join("target/npm");
        npm::build(project, &folder, None)?;
        let tarball = archive::tar_gz(&archive::entries(&folder, "package/")?)?;
        files.push(Entry::new(format!("quorarium-{version}.tgz"), tarball));
        files.push(Entry::new("RELEASE-NOTES.md", notes(&version, url)));
    }
    let sum = |file: &Entry| format!("{}  {}\n", digest::sha256_in_hex(&file.bytes), file.name);
    files.push(Entry::new(SUMS, files.iter().map(sum).collect::<String>()));
    for file in files {
        let path = output::write_into(out, &file.name, &file.bytes)?;
        println!("{:>9.1} KB  {}", file.bytes.len() as f64 / 1024.0, path.display());
    }
    Ok(())
}

/// The binaries for this machine, with their licenses and the example book.
fn programs(project: &Project, version: &str) -> Result<Entry> {
    let name = format!("quorarium-{version}-{OS}-{ARCH}");
    let example = project.root.join("crates/mdbook-quorarium/examples/book");
    let mut files = archive::entries(&example.join("src"), &format!("{name}/example-book/src/"))?;
    // A developer may have copied the page into the example. The release has it in the site zip.
    files.retain(|file| !file.name.contains("/example-book/src/play/"));
    files.push(Entry::new(
        format!("{name}/example-book/book.toml"),
        output::read(&example.join("book.toml"))?,
    ));
    files.extend(licenses::entries(project, &format!("{name}/"))?);
    files.extend(licenses::of_fonts(project, &format!("{name}/"))?);
    let page = pack_page(project)?;
    for program in PROGRAMS {
        let mut cargo = project.cargo();
        cargo.env("QUORARIUM_PAGE", &page);
        cargo.args(["rustc", "--profile", "shipped", "-p", program, "--bin", program]);
        let built = compile::artifacts(program, cargo, &["-C", "strip=symbols"])?;
        let built = output::read(&built.executable(program)?)?;
        files.push(Entry {
            is_program: true,
            ..Entry::new(format!("{name}/{program}{EXE_SUFFIX}"), built)
        });
    }
    let packed = match OS {
        "windows" => archive::zip(&files).map(|bytes| Entry::new(format!("{name}.zip"), bytes)),
        _ => archive::tar_gz(&files).map(|bytes| Entry::new(format!("{name}.tar.gz"), bytes)),
    };
    packed.context("could not archive the binaries")
}

/// What each file is for, and this version's section of the changelog.
fn notes(version: &str, url: Option<String>) -> String {
    let changelog = include_str!("../../../../CHANGELOG.md");
    let section = changelog.split("\n## ").find_map(|it| it.strip_prefix(&format!("{version}\n")));
    let changes = section.map_or("Nothing breaks a documented use.\n", str::trim_start);

    include_str!("release-notes.md")
        .replace("{{version}}", version)
        .replace("{{online}}", &url.map(|url| format!(" It runs at <{url}>.")).unwrap_or_default())
        .replace("{{changes}}", changes)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_notes_have_the_changes_of_their_own_version() {
        assert!(super::notes("0.3.0", None).contains("## Changes\n\n| Change | What to do |"));
        assert!(super::notes("0.3", None).ends_with("Nothing breaks a documented use.\n"));
    }
}
