//! Builds the page: compiles it to wasm, splits it, generates the JavaScript bindings, and writes `dist/` with
//! content-hashed names.

use std::collections::BTreeMap;
use std::path::Path;
use std::thread;

use anyhow::{Context, Result, bail};
use size::{LATER, OFFLINE};
use wasm_bindgen_cli_support::Bindgen;
use xtask::compile::{WEB_APP, WasmProgram};
use xtask::generator::Generator;
use xtask::output::{Output, file_name, fingerprint, read_text, remove_folder, slim};
use xtask::page::{self, Parts, Program, Template};
use xtask::project::Project;
use xtask::{data, install, npm_bundles, progress, sources};

use crate::split::{self, LOADER};
use crate::{bundles, early_pictures, first_screen, single, static_pages, style};

/// Makes a release build of the page, unless `dist/` is up to date.
pub fn build_unless_fresh(project: &Project) -> Result<()> {
    if sources::is_built(&project.root) && npm_bundles::are_in_page(project) {
        return Ok(());
    }
    build(project)
}

/// Builds the page into `dist/` and prints how large it is.
pub fn build(project: &Project) -> Result<()> {
    install::wasm_target()?;
    let template = Template::read(project)?;
    let web_app = WasmProgram { bin: template.bin()?, ..WEB_APP };
    // Link-time optimization uses only one core, so the generator is compiled beside it.
    let (compiled, generator) = thread::scope(|scope| {
        let generator = scope.spawn(|| Generator::build_for_release(project));
        (web_app.compile(project), generator.join().expect("the build does not panic"))
    });
    let (compiled, generator) = (compiled?, generator?);
    let mut dist = Output::new(project.dist());
    // The static page of a lesson that was removed would otherwise stay.
    remove_folder(&dist.folder.join(size::STATIC_PAGES))?;
    // The data comes first, because the boot script lists some of its files.
    dist.written.extend(data::write(project, &generator, &dist.folder)?);
    let early = progress::step("drawing the early pictures", || {
        early_pictures::write(&generator, &mut dist)
    })?;
    let styles = &(early + &style(&template, &mut dist)?);
    let bundles = npm_bundles::write(project, &mut dist)?;
    let (program, screens) = progress::step("splitting the web app", || {
        program(&generator, web_app.bin, &compiled, &bundles, &mut dist)
    })?;
    let first_picture = &page::first_picture(&generator)?;
    let index = template.fill(Parts { styles, program: &program, first_picture }, &mut dist)?;
    let pages = progress::step("writing the static pages", || {
        static_pages::write(&generator, &dist, screens)
    })?;
    dist.written.extend(pages);
    // index.html is written last, so that the old page keeps working until then.
    dist.write("index.html", index.as_bytes())?;
    dist.remove_the_rest()?;
    let offline = progress::step("packing the single file", || single::of_folder(&dist.folder))?;
    dist.write(OFFLINE, offline.as_bytes())?;
    print!("{}", size::report(&weigh(project, &dist.folder)?));
    Ok(())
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

/// Splits the compiled program, writes its wasm and scripts, and returns the tags that load its initial files, and the
/// list of first screens.
fn program(
    generator: &Generator,
    bin: &str,
    compiled: &Path,
    npm: &npm_bundles::Addresses,
    dist: &mut Output,
) -> Result<(String, first_screen::Screens)> {
    let mut parts = split::split(compiled)?;
    let mut output = Bindgen::new()
        .input_bytes(bin, std::mem::take(&mut parts.main))
        .web(true)?
        .typescript(false)
        .omit_default_module_path(true)
        // The lazily loaded parts link against the function table.
        .keep_lld_exports(true)
        .remove_name_section(true)
        .remove_producers_section(true)
        .generate_output()
        .context("wasm-bindgen could not generate bindings for the web app")?;
    let mut script = output.js().to_owned();
    // Each import's name ends in a hash, which does not compress and appears in both files, so replace it with a
    // number.
    for (number, import) in output.wasm_mut().imports.iter_mut().enumerate() {
        let key = format!("{}: ", import.name);
        if import.name.starts_with("__wbg_") && script.contains(&key) {
            import.name = number.to_string();
            script = script.replace(&key, &format!("{number}: "));
        }
    }
    split::remove_null_elements(output.wasm_mut());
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
        let stem = format!("{}{}", LATER[0], bundles::short_name(name));
        let file = dist.write_hashed(&stem, "bin", bytes)?;
        chunks.insert(name.to_owned(), file.clone());
        Ok(file)
    })?;
    let screens = first_screen::screens(generator, &dist.folder, &chunks)?;
    let listed = serde_json::to_string(&screens)?;
    // The two scripts import each other, so both names use one fingerprint of their combined content.
    let both = fingerprint(format!("{script}{loader}").as_bytes());
    let (js, later) = (format!("{bin}-{both:016x}.js"), format!("later-{both:016x}.js"));
    dist.write(&js, slim(&relinked(&script, LOADER, &later)).as_bytes())?;
    dist.write(&later, slim(&loader.replace("{{main}}", &format!("./{js}"))).as_bytes())?;
    let program = Program { js: &js, wasm: &wasm };
    let boot = dist.write_hashed("boot", "js", slim(&program.boot_script(&listed)).as_bytes())?;
    let worker = slim(&(program.worker_script() + &npm.imports));
    let worker = dist.write_hashed("worker", "js", worker.as_bytes())?;
    let tags = &npm.tags;
    preloads.extend([js, later]);
    let preload = |name: &String| {
        format!("<link rel=\"modulepreload\" fetchpriority=\"low\" href=\"./{name}\">\n")
    };
    // Each preload saves a round trip, because the browser need not read the boot script to discover the file. The boot
    // script runs after the preceding styles have loaded, and before the first paint. The modules are not needed until the
    // wasm file has arrived, so they leave their connections to the files of the first picture.
    let html = format!(
        "{tags}{}<link rel=\"preload\" href=\"./{wasm}\" as=\"fetch\" type=\"application/wasm\" crossorigin>\n\
         <meta name=\"worker\" content=\"./{worker}\">\n\
         <script src=\"./{boot}\"></script>",
        preloads.iter().map(preload).collect::<String>()
    );
    Ok((html, screens))
}

/// Rewrites a script's import to the module's name in `dist/`. The name that the wasm imports is unchanged.
fn relinked(script: &str, module: &str, name: &str) -> String {
    let from = |module: &str, quote: char| format!("from {quote}{module}{quote}");
    let relinked = script.replace(&from(module, '"'), &from(&format!("./{name}"), '"'));
    relinked.replace(&from(module, '\''), &from(&format!("./{name}"), '\''))
}
