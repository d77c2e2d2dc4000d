//! Builds the page: compiles it to wasm, splits it, generates the JavaScript bindings, and writes `dist/` with
//! content-hashed names.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use size::{LATER, OFFLINE};
use wasm_bindgen_cli_support::Bindgen;

use crate::bundles;
use crate::compile::{WEB_APP, WasmProgram};
use crate::data;
use crate::first_screen;
use crate::install;
use crate::links::{self, Kind, Link};
use crate::npm_bundles;
use crate::project::{Project, printed};
use crate::single;
use crate::sources;
use crate::split::{self, LOADER};
use crate::static_pages;
use crate::style;

/// How the wasm is compiled.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Profile {
    /// Small and fast, for deployment.
    Release,
    /// Quick to compile, large to load.
    Debug,
}

/// The start of every page's Content Security Policy, which forbids everything that is not explicitly allowed later.
pub const NOTHING_ELSE: &str = "default-src 'none'; base-uri 'none'; form-action 'none'";

/// The page may load and frame only its own files, and may not use inline scripts or styles.
const OWN_FILES: &str =
    "script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; frame-src 'self'";

/// The policy for styles, fonts and images. `data:` is needed because a still is converted to PNG through a `data:` image.
pub const STYLED: &str = "style-src 'self'; font-src 'self'; img-src 'self' data:";

/// The placeholder in index.html for the picture that is shown while the app loads.
const FIRST_PICTURE: &str = "<!-- the first picture -->";

/// Makes a release build of the page, unless `dist/` is up to date.
pub fn build_unless_fresh(project: &Project) -> Result<()> {
    if sources::is_built(&project.root) && npm_bundles::are_in_page(project) {
        return Ok(());
    }
    build(project, Profile::Release)
}

/// Builds the page into `dist/` and prints how large it is.
pub fn build(project: &Project, profile: Profile) -> Result<()> {
    install::wasm_target()?;
    let html = fs::read_to_string(project.root.join("index.html"))
        .context("could not read index.html, the page to build")?;
    let links = links::read(&html)?;
    let mut dist = Dist { folder: project.dist(), written: BTreeSet::new() };
    // The data comes first, because the boot script lists some of its files.
    dist.written.extend(data::write(project, &dist.folder)?);
    let mut style = style(project, &links, &mut dist)?;
    let scripts = npm_scripts(project, &mut dist)?;
    let mut page = String::new();
    let mut at = 0;
    for link in &links {
        page += &html[at..link.span.start];
        page += &match &link.kind {
            Kind::Rust { bin } => program(project, profile, bin, &scripts, &mut dist)?,
            // All style sheets are bundled into one, which replaces the first link.
            Kind::Css { .. } => std::mem::take(&mut style),
            Kind::CopyDir { href } | Kind::CopyFile { href } => {
                let source = source(project, href)?;
                dist.copy(&source, &file_name(&source))?;
                String::new()
            }
        };
        at = link.span.end;
    }
    page += &html[at..];
    let mut page = with_first_picture(project, &page)?;
    if profile == Profile::Debug {
        page = static_pages::unlinked(&page) + sources::DEBUG_MARK;
    } else {
        let pages = static_pages::write(project, &dist.written)?;
        dist.written.extend(pages);
    }
    // index.html is written last, so that the old page keeps working until then.
    dist.write(
        "index.html",
        with_policy(&page, &format!("{NOTHING_ELSE}; {STYLED}; {OWN_FILES}"))?.as_bytes(),
    )?;
    dist.remove_the_rest()?;
    // Packing a debug build would take minutes.
    if profile == Profile::Release {
        dist.write(OFFLINE, single::of_folder(&dist.folder)?.as_bytes())?;
    }
    report(project, profile)
}

/// Writes the style sheets that the page links to, and returns the tag that loads them.
fn style(project: &Project, links: &[Link], dist: &mut Dist) -> Result<String> {
    let hrefs = links.iter().filter_map(|link| match &link.kind {
        Kind::Css { href } => Some(href),
        _ => None,
    });
    let mut sheets = Vec::new();
    for href in hrefs {
        let path = source(project, href)?;
        let text = String::from_utf8(read(&path)?)
            .with_context(|| format!("{} is not UTF-8", path.display()))?;
        sheets.push((path, text));
    }
    if sheets.is_empty() {
        return Ok(String::new());
    }
    let name = dist.write_hashed("style", "css", style::merged(&sheets)?.as_bytes())?;
    Ok(format!("<link rel=\"stylesheet\" href=\"./{name}\">"))
}

/// The name and the file of each npm bundle that could be built.
type NpmScripts = Vec<(&'static str, String)>;

/// Writes the npm bundles and their licenses.
fn npm_scripts(project: &Project, dist: &mut Dist) -> Result<NpmScripts> {
    let mut scripts = Vec::new();
    for package in &npm_bundles::PACKAGES {
        let Some(mut bundle) = package.bundle(project)? else { continue };
        dist.write(&package.license_file(), bundle.licenses.as_bytes())?;
        let stem = format!("{}{}", LATER[0], package.name);
        if let Some(wasm) = &bundle.wasm {
            let wasm = dist.write_hashed(&stem, "wasm", wasm)?;
            bundle.script = bundle.script.replace("{{wasm}}", &format!("./{wasm}"));
        }
        scripts.push((package.name, dist.write_hashed(&stem, "js", bundle.script.as_bytes())?));
    }
    Ok(scripts)
}

/// The tags by which the page finds the npm bundles, and the script by which a worker does.
fn npm_addresses(scripts: &NpmScripts) -> (String, String) {
    let addresses = scripts.iter().map(|(name, file)| {
        (
            format!("<meta name=\"{name}\" content=\"./{file}\">\n"),
            format!("self.bundles[\"{name}\"] = () => import(\"./{file}\");\n"),
        )
    });
    addresses.collect()
}

/// Replaces the placeholder in index.html with the picture of the start page's cluster.
fn with_first_picture(project: &Project, page: &str) -> Result<String> {
    let picture = printed(project.quorarium().arg("first-picture"))?;
    if !page.contains(FIRST_PICTURE) {
        bail!("could not insert the first picture: index.html must contain `{FIRST_PICTURE}`");
    }
    Ok(page.replacen(FIRST_PICTURE, picture.trim_end(), 1))
}

/// Adds a Content Security Policy, which must come before everything that it governs.
pub fn with_policy(page: &str, policy: &str) -> Result<String> {
    let meta =
        format!("<head>\n<meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">");
    if !page.contains("<head>") {
        bail!("index.html has no <head> tag to put the content security policy into");
    }
    Ok(page.replacen("<head>", &meta, 1))
}

fn report(project: &Project, profile: Profile) -> Result<()> {
    match profile {
        Profile::Release => {
            let weights =
                size::weigh(&project.dist()).context("could not measure the size of dist/")?;
            print!("{}", size::report(&weights));
        }
        // A debug build is 20 times larger, so its size is meaningless and slow to measure.
        Profile::Debug => {
            println!("built dist/ for debugging; sizes are reported only for release builds")
        }
    }
    Ok(())
}

/// Compiles and splits the program, writes its wasm and scripts, and returns the tags that load its initial files.
fn program(
    project: &Project,
    profile: Profile,
    bin: &str,
    scripts: &NpmScripts,
    dist: &mut Dist,
) -> Result<String> {
    let compiled = WasmProgram { bin, ..WEB_APP }.compile(project, profile)?;
    let mut parts = split::split(&compiled)?;
    let mut output = Bindgen::new()
        .input_bytes(bin, std::mem::take(&mut parts.main))
        .web(true)?
        .typescript(false)
        .omit_default_module_path(true)
        // The lazily loaded parts link against the function table.
        .keep_lld_exports(true)
        .remove_name_section(profile == Profile::Release)
        .remove_producers_section(profile == Profile::Release)
        .generate_output()
        .context("wasm-bindgen could not generate bindings for the web app")?;
    let mut script = output.js().to_owned();
    if profile == Profile::Release {
        // Each import's name ends in a hash, which does not compress and appears in both files, so replace it with a
        // number.
        for (number, import) in output.wasm_mut().imports.iter_mut().enumerate() {
            let key = format!("{}: ", import.name);
            if import.name.starts_with("__wbg_") && script.contains(&key) {
                import.name = number.to_string();
                script = script.replace(&key, &format!("{number}: "));
            }
        }
    }
    let wasm = dist.write_hashed(bin, "wasm", &output.wasm_mut().emit_wasm())?;
    if !output.snippets().values().all(Vec::is_empty) {
        bail!(
            "the Rust sources contain inline JavaScript: move it to its own file, like src/web/browser/files.js"
        );
    }
    let mut preloads = Vec::new();
    for (path, module) in output.local_modules() {
        let stem = file_name(Path::new(path)).replace(".js", "");
        let name = dist.write_hashed(&stem, "js", slim(module).as_bytes())?;
        script = relinked(&script, &format!("./snippets/{path}"), &name);
        preloads.push(name);
    }
    let mut chunks = BTreeMap::new();
    let loader = bundles::bundle(&parts, |name, bytes| {
        let file = dist.write_hashed(&format!("{}{name}", LATER[0]), "bin", bytes)?;
        chunks.insert(name.to_owned(), file.clone());
        Ok(file)
    })?;
    let first_screen = first_screen::script(project, &dist.folder, &chunks)?;
    // The two scripts import each other, so both names use one fingerprint of their combined content.
    let both = fingerprint(format!("{script}{loader}").as_bytes());
    let (js, later) = (format!("{bin}-{both:016x}.js"), format!("later-{both:016x}.js"));
    dist.write(&js, slim(&relinked(&script, LOADER, &later)).as_bytes())?;
    dist.write(&later, slim(&loader.replace("{{main}}", &format!("./{js}"))).as_bytes())?;
    let mut starter = |name: &str, script: &str| {
        let script = script.replace("{{js}}", &js).replace("{{wasm}}", &wasm);
        dist.write_hashed(name, "js", slim(&script).as_bytes())
    };
    let boot = starter("boot", &format!("{}{first_screen}", include_str!("boot.js")))?;
    let (tags, imports) = npm_addresses(scripts);
    let worker = starter("worker", &format!("{}{imports}", include_str!("worker.js")))?;
    preloads.extend([js, later]);
    let preload = |name: &String| format!("<link rel=\"modulepreload\" href=\"./{name}\">\n");
    // Each preload saves a round trip, because the browser need not read the boot script to discover the file. The boot
    // script runs after the preceding styles have loaded, and before the first paint.
    Ok(format!(
        "{tags}{}<link rel=\"preload\" href=\"./{wasm}\" as=\"fetch\" type=\"application/wasm\" crossorigin>\n\
         <meta name=\"worker\" content=\"./{worker}\">\n\
         <script src=\"./{boot}\"></script>",
        preloads.iter().map(preload).collect::<String>()
    ))
}

/// Rewrites a script's import to the module's name in `dist/`. The name that the wasm imports is unchanged.
fn relinked(script: &str, module: &str, name: &str) -> String {
    let from = |module: &str, quote: char| format!("from {quote}{module}{quote}");
    let relinked = script.replace(&from(module, '"'), &from(&format!("./{name}"), '"'));
    relinked.replace(&from(module, '\''), &from(&format!("./{name}"), '\''))
}

/// Minifies a script by removing indentation, empty lines and whole-line comments.
pub fn slim(script: &str) -> String {
    let mut slim = String::new();
    let mut in_comment = false;
    for line in script.lines().map(str::trim) {
        in_comment |= line.starts_with("/*");
        let is_code = !in_comment && !line.is_empty() && !line.starts_with("//");
        in_comment &= !line.ends_with("*/");
        if is_code {
            slim += line;
            slim += "\n";
        }
    }
    slim
}

/// Writes a file into a folder and returns its path. The name may include subfolders.
pub fn write_into(folder: &Path, name: &str, bytes: &[u8]) -> Result<PathBuf> {
    let path = folder.join(name);
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder)
            .with_context(|| format!("could not create the folder {}", folder.display()))?;
    }
    fs::write(&path, bytes).with_context(|| format!("could not write {}", path.display()))?;
    Ok(path)
}

/// The folder that the page is written to, and what this build has put there.
struct Dist {
    folder: PathBuf,
    written: BTreeSet<PathBuf>,
}

impl Dist {
    fn write(&mut self, name: &str, bytes: &[u8]) -> Result<()> {
        self.written.insert(write_into(&self.folder, name, bytes)?);
        Ok(())
    }

    /// Writes a file under a content-hashed name, so that browsers can cache it indefinitely.
    fn write_hashed(&mut self, stem: &str, extension: &str, bytes: &[u8]) -> Result<String> {
        let name = format!("{stem}-{:016x}.{extension}", fingerprint(bytes));
        self.write(&name, bytes)?;
        Ok(name)
    }

    fn copy(&mut self, source: &Path, name: &str) -> Result<()> {
        if !source.is_dir() {
            let bytes = read(source)?;
            return match name.strip_suffix(".js") {
                Some(_) => self.write(name, slim(&String::from_utf8(bytes)?).as_bytes()),
                None => self.write(name, &bytes),
            };
        }
        let entries = fs::read_dir(source)
            .with_context(|| format!("could not read the folder {}", source.display()))?;
        for entry in entries {
            let path = entry?.path();
            self.copy(&path, &format!("{name}/{}", file_name(&path)))?;
        }
        Ok(())
    }

    /// Removes the files that earlier builds left behind.
    fn remove_the_rest(&self) -> Result<()> {
        self.remove_unwritten(&self.folder)
            .with_context(|| format!("could not clean up {}", self.folder.display()))
    }

    fn remove_unwritten(&self, folder: &Path) -> std::io::Result<()> {
        for entry in fs::read_dir(folder)? {
            let path = entry?.path();
            if !path.is_dir() {
                if !self.written.contains(&path) {
                    fs::remove_file(&path)?;
                }
            } else if self.written.iter().any(|written| written.starts_with(&path)) {
                self.remove_unwritten(&path)?;
            } else {
                fs::remove_dir_all(&path)?;
            }
        }
        Ok(())
    }
}

/// FNV-1a over 64 bits: enough to tell builds apart, and the same on every machine.
fn fingerprint(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0000_0100_0000_01b3)
    })
}

fn source(project: &Project, href: &str) -> Result<PathBuf> {
    let path = project.root.join(href);
    if !path.exists() {
        bail!("index.html links to {href}, which does not exist");
    }
    Ok(path)
}

/// Reads a file, and names it in any error.
pub fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("could not read {}", path.display()))
}

/// The last part of a path.
pub fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}
