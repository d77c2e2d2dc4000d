//! Writes the compiled web app into `dist/`: its main wasm file, its chunks and the scripts that
//! load them.

use std::collections::BTreeMap;
use std::mem;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use size::LATER;
use wasm_bindgen_cli_support::Bindgen;
use xtask::output::{Output, file_name, fingerprint};
use xtask::page::Program;

use crate::bundles;
use crate::esbuild::Esbuild;
use crate::split::{self, LOADER};

/// The names of the program's files in `dist/`.
pub struct Files {
    js: String,
    wasm: String,
    /// The modules that `js` imports.
    modules: Vec<String>,
    /// The file of each chunk.
    pub chunks: BTreeMap<String, String>,
}

/// Splits the compiled program, and writes its files under content-hashed names.
pub fn write(bin: &str, compiled: &Path, esbuild: &Esbuild, dist: &mut Output) -> Result<Files> {
    let mut parts = split::split(compiled)?;
    let mut bindings = bind(bin, mem::take(&mut parts.main))?;
    let mut script = number_imports(&mut bindings);
    split::remove_null_elements(bindings.wasm_mut());
    let wasm = dist.write_hashed(bin, "wasm", &bindings.wasm_mut().emit_wasm())?;

    let mut modules = Vec::new();
    for (path, module) in bindings.local_modules() {
        let stem = file_name(Path::new(path)).replace(".js", "");
        let name = dist.write_hashed(&stem, "js", esbuild.minify(module)?.as_bytes())?;
        script = relinked(&script, &format!("./snippets/{path}"), &name);
        modules.push(name);
    }

    let mut chunks = BTreeMap::new();
    let loader = bundles::bundle(&parts, |name, bytes| {
        let stem = format!("{}{}", LATER[0], bundles::short_name(name));
        let file = dist.write_hashed(&stem, "bin", bytes)?;
        chunks.insert(name.to_owned(), file.clone());
        Ok(file)
    })?;

    // The two scripts import each other, so both names use one fingerprint of their content.
    let both = fingerprint(format!("{script}{loader}").as_bytes());
    let js = format!("{bin}-{both:016x}.js");
    let later = format!("later-{both:016x}.js");
    let loader = loader.replace("{{main}}", &format!("./{js}"));
    dist.write(&js, esbuild.minify(&relinked(&script, LOADER, &later))?.as_bytes())?;
    dist.write(&later, esbuild.minify(&loader)?.as_bytes())?;
    modules.push(later);

    Ok(Files { js, wasm, modules, chunks })
}

impl Files {
    pub fn program(&self) -> Program<'_> {
        Program { js: &self.js, wasm: &self.wasm }
    }

    /// The tags that save a round trip, because the browser need not read the boot script to
    /// discover these files. The modules are not needed until the wasm file has arrived, so they
    /// leave their connections to the files of the first picture.
    pub fn preloads(&self) -> String {
        let Files { js, wasm, modules, .. } = self;
        let modules = modules.iter().chain([js]).map(|name| {
            format!("<link rel=\"modulepreload\" fetchpriority=\"low\" href=\"./{name}\">\n")
        });
        let wasm = format!(
            "<link rel=\"preload\" href=\"./{wasm}\" as=\"fetch\" type=\"application/wasm\" crossorigin>\n"
        );
        modules.chain([wasm]).collect()
    }
}

fn bind(bin: &str, main: Vec<u8>) -> Result<wasm_bindgen_cli_support::Output> {
    let bindings = Bindgen::new()
        .input_bytes(bin, main)
        .web(true)?
        .typescript(false)
        .omit_default_module_path(true)
        // The lazily loaded parts link against the function table.
        .keep_lld_exports(true)
        .remove_name_section(true)
        .remove_producers_section(true)
        .generate_output()
        .context("wasm-bindgen could not generate bindings for the web app")?;

    ensure!(
        bindings.snippets().values().all(Vec::is_empty),
        "the Rust sources contain inline JavaScript: move it to its own file, like src/web/browser/files.js"
    );
    Ok(bindings)
}

/// Replaces the names of the wasm's imports with numbers, and returns the matching script. Each
/// name ends in a hash, which does not compress and appears in both files.
fn number_imports(bindings: &mut wasm_bindgen_cli_support::Output) -> String {
    let mut script = bindings.js().to_owned();
    for (number, import) in bindings.wasm_mut().imports.iter_mut().enumerate() {
        let key = format!("{}: ", import.name);
        if import.name.starts_with("__wbg_") && script.contains(&key) {
            import.name = number.to_string();
            script = script.replace(&key, &format!("{number}: "));
        }
    }
    script
}

/// Rewrites a script's import to the module's name in `dist/`. The name that the wasm imports is unchanged.
fn relinked(script: &str, module: &str, name: &str) -> String {
    let from = |module: &str, quote: char| format!("from {quote}{module}{quote}");
    let relinked = script.replace(&from(module, '"'), &from(&format!("./{name}"), '"'));
    relinked.replace(&from(module, '\''), &from(&format!("./{name}"), '\''))
}
