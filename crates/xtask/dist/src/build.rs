//! Builds the page: compiles it to wasm, splits it, generates the JavaScript bindings, and writes `dist/` with
//! content-hashed names.

use std::path::{Path, PathBuf};
use std::thread;

use anyhow::{Context, Result};
use size::{EMBED, OFFLINE};
use xtask::compile::{WEB_APP, WasmProgram};
use xtask::generator::Generator;
use xtask::output::{Output, read_text, remove_folder};
use xtask::page::{self, Parts, Template};
use xtask::project::Project;
use xtask::{data, install, npm_bundles, progress, sources};

use crate::esbuild::Esbuild;
use crate::{early_pictures, first_screen, program, single, static_pages, style};

/// The tag that tells the page that it can offer the single file as a download.
const HAS_OFFLINE_COPY: &str = "<meta name=\"offline-copy\" content=\"yes\">\n";

/// Makes a release build of the page, unless `dist/` is up to date.
pub fn build_unless_fresh(project: &Project) -> Result<()> {
    if sources::is_built(&project.root) && npm_bundles::are_in_page(project) {
        return Ok(());
    }
    build(project)
}

/// Builds the page into `dist/` and prints how large it is.
pub fn build(project: &Project) -> Result<()> {
    let template = Template::read(project)?;
    let bin = template.bin()?;
    let (compiled, generator) = compile(project, bin)?;
    let esbuild = &Esbuild::find(project);

    let mut dist = Output::new(project.dist());
    // The static page of a lesson that was removed would otherwise stay.
    remove_folder(&dist.folder.join(size::STATIC_PAGES))?;
    // The data comes first, because the boot script lists some of its files.
    dist.written.extend(data::write(project, &generator, &dist.folder)?);
    let early = progress::step("drawing the early pictures", || {
        early_pictures::write(&generator, esbuild, &mut dist)
    })?;
    let styles = &(early + &style(&template, &mut dist)?);

    let bundles = npm_bundles::write(project, &mut dist)?;
    let files = progress::step("splitting the web app", || {
        program::write(bin, &compiled, esbuild, &mut dist)
    })?;
    let screens = first_screen::screens(&generator, &dist.folder, &files.chunks)?;
    let listed = serde_json::to_string(&screens)?;
    let start = files.program().write_scripts(&listed, &bundles, |stem, script| {
        dist.write_hashed(stem, "js", esbuild.minify(&script)?.as_bytes())
    })?;

    let offline = if esbuild.is_available() { HAS_OFFLINE_COPY } else { "" };
    let program = &format!("{offline}{}{start}", files.preloads());
    let first_picture = &page::first_picture(&generator)?;
    let index = template.fill(Parts { styles, program, first_picture }, &mut dist)?;
    dist.write(EMBED, esbuild.minify(&read_text(&dist.folder.join(EMBED))?)?.as_bytes())?;
    let pages = progress::step("writing the static pages", || {
        static_pages::write(&generator, esbuild, &dist, screens)
    })?;
    dist.written.extend(pages);

    // index.html is written last, so that the old page keeps working until then.
    dist.write("index.html", index.as_bytes())?;
    dist.remove_the_rest()?;
    if esbuild.is_available() {
        let pack = || single::of_folder(&dist.folder, esbuild);
        dist.write(OFFLINE, progress::step("packing the single file", pack)?.as_bytes())?;
    }

    print!("{}", size::report(&weigh(project, &dist.folder)?));
    Ok(())
}

/// Compiles the web app. Link-time optimization uses only one core, so the generator is compiled
/// beside it.
fn compile(project: &Project, bin: &str) -> Result<(PathBuf, Generator)> {
    install::wasm_target()?;
    thread::scope(|scope| {
        let generator = scope.spawn(|| Generator::build_for_release(project));
        let compiled = WasmProgram { bin, ..WEB_APP }.compile(project)?;
        Ok((compiled, generator.join().expect("the build does not panic")?))
    })
}

/// The size of each file in a folder.
pub fn weigh(project: &Project, folder: &Path) -> Result<Vec<size::Weight>> {
    progress::step("measuring the download", || {
        size::weigh(folder, &project.root.join(size::CACHE))
    })
    .with_context(|| format!("could not measure the size of {}", folder.display()))
}

/// Writes the style sheets that the page links to as one file, and returns the tag that loads it.
fn style(template: &Template, dist: &mut Output) -> Result<String> {
    let sheets =
        template.style_sheets()?.into_iter().map(|path| Ok((path.clone(), read_text(&path)?)));
    let merged = style::merged(&sheets.collect::<Result<Vec<_>>>()?)?;
    let name = dist.write_hashed("style", "css", merged.as_bytes())?;
    Ok(format!("<link rel=\"stylesheet\" href=\"./{name}\">"))
}
