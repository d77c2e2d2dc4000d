//! `cargo xtask npm`: the simulator and the folder for embeds as an npm package, a folder that can be published as it is.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use serde_json::{Value, json};
use wasm_bindgen_cli_support::Bindgen;
use xtask::compile::WasmProgram;
use xtask::generator::Generator;
use xtask::install;
use xtask::output;
use xtask::project::{Project, run};

use crate::build;
use crate::project_urls::ProjectUrls;

const PROGRAM: WasmProgram =
    WasmProgram { package: "npm-package", bin: "package", features: "", flags: &[] };

/// The name of the program's files.
const NAME: &str = "quorarium";

/// The place of the web app in the package.
const EMBED_FOLDER: &str = "embed";

/// The scripts, words and licences that the package takes over as they are: their paths here, and their names there.
const COPIED: [(&str, &str); 7] = [
    ("crates/npm/src/error.js", "error.js"),
    ("crates/npm/src/node.js", "node.js"),
    ("crates/npm/README.md", "README.md"),
    ("LICENSE-APACHE", "LICENSE-APACHE"),
    ("LICENSE-MIT", "LICENSE-MIT"),
    // The element that embeds the page, where there is one.
    ("static/embed.js", "embed.js"),
    ("static/embed.d.ts", "embed.d.ts"),
];

/// The types name `Symbol.dispose`, which not all settings know.
const DISPOSABLE: &str = "/// <reference lib=\"esnext.disposable\" />\n";

/// The place in the types where the program's loading begins.
const LOADING: &str = "export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;\n\nexport interface InitOutput";

/// Writes the package into a folder, in place of what is there, and prints its size. If a program is `given`, it is packaged
/// instead of a release build, and the size is left out.
pub fn build(project: &Project, folder: &Path, given: Option<&Path>) -> Result<()> {
    install::wasm_target()?;
    let compiled = given.map_or_else(|| PROGRAM.compile(project), |path| Ok(path.to_owned()))?;
    let mut output = Bindgen::new()
        .input_path(compiled)
        .out_name(NAME)
        .web(true)?
        .typescript(true)
        .omit_default_module_path(false)
        .remove_name_section(true)
        .remove_producers_section(true)
        .generate_output()
        .context("wasm-bindgen could not generate bindings for the package")?;
    let types = types(output.ts().context("wasm-bindgen generated no TypeScript declarations")?)?;
    empty(folder)?;
    let write = |name: &str, bytes: &[u8]| {
        let path = folder.join(name);
        fs::write(&path, bytes).with_context(|| format!("could not write {}", path.display()))
    };
    // wasm-bindgen would export the class too, but under types of its own that say nothing.
    let script = format!("{}\nexport {{ QuorariumError }};\n", output.js().trim_end());
    write(&format!("{NAME}.js"), script.as_bytes())?;
    write(&format!("{NAME}.d.ts"), types.as_bytes())?;
    write(&format!("{NAME}_bg.wasm"), &output.wasm_mut().emit_wasm())?;
    for (from, to) in COPIED {
        let from = project.root.join(from);
        if from.exists() {
            write(to, &output::read(&from)?)?;
        }
    }
    let has_element = folder.join("embed.js").exists();
    let manifest = manifest(&project.manifest()?, &ProjectUrls::from_environment()?, has_element);
    write("package.json", format!("{manifest:#}\n").as_bytes())?;
    if given.is_none() {
        print!("{}", size::table(&build::weigh(project, folder)?));
    }
    write_embed_folder(project, &folder.join(EMBED_FOLDER))
}

/// A CDN serves no page at the address of a folder, so this copy of the script names `index.html`.
fn write_embed_folder(project: &Project, folder: &Path) -> Result<()> {
    const HOME: &str = "new URL(\"./\"";
    build::build_unless_fresh(project)?;
    let generator = Generator::build_for_release(project)?;
    run(generator.command().arg("embed-folder").arg(folder).arg("--page").arg(project.dist()))?;

    let script = output::read_text(&folder.join(size::EMBED))?;
    anyhow::ensure!(script.contains(HOME), "{} does not contain `{HOME}`", size::EMBED);
    let script = script.replace(HOME, "new URL(\"./index.html\"");
    output::write_into(folder, size::EMBED, script.as_bytes()).map(drop)
}

/// The types that wasm-bindgen wrote for the calls, without those for the program's loading: we word these ourselves.
fn types(written: &str) -> Result<String> {
    let end = written
        .find(LOADING)
        .with_context(|| format!("the TypeScript declarations do not contain `{LOADING}`"))?;
    Ok(format!("{DISPOSABLE}{}\n", written[..end].trim_end()))
}

/// Makes an empty folder. What is there is removed only if it is an earlier package.
fn empty(folder: &Path) -> Result<()> {
    let here = folder.display();
    let is_there = fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some());
    if is_there {
        let manifest = fs::read_to_string(folder.join("package.json")).unwrap_or_default();
        let manifest: Value = serde_json::from_str(&manifest).unwrap_or_default();
        anyhow::ensure!(
            manifest["name"] == NAME,
            "{here} is not empty and does not contain an earlier package: choose another folder with --out"
        );
        fs::remove_dir_all(folder).with_context(|| format!("could not empty {here}"))?;
    }
    fs::create_dir_all(folder).with_context(|| format!("could not create the folder {here}"))
}

/// The package's manifest. Its version, description, license and keywords are those of the crate.
fn manifest(known: &Value, urls: &ProjectUrls, has_element: bool) -> Value {
    let mut exports = json!({
        ".": {
            "types": "./quorarium.d.ts",
            "node": "./node.js",
            "default": "./quorarium.js",
        },
        "./quorarium_bg.wasm": "./quorarium_bg.wasm",
        "./package.json": "./package.json",
    });
    let mut files = vec!["*.js", "*.d.ts", "*.wasm", "LICENSE-*", EMBED_FOLDER];
    if has_element {
        exports["./embed.js"] = json!({ "types": "./embed.d.ts", "default": "./embed.js" });
    }
    files.sort_unstable();
    let mut manifest = json!({
        "name": NAME,
        "version": known["version"],
        "description": known["description"],
        "license": known["license"].as_str().map(|license| format!("({license})")),
        "keywords": known["keywords"],
        "type": "module",
        "main": "./quorarium.js",
        "types": "./quorarium.d.ts",
        "exports": exports,
        "files": files,
        "sideEffects": ["./node.js", "./embed.js"],
        "engines": { "node": ">=26" },
    });
    if let Some(homepage) = &urls.homepage {
        manifest["homepage"] = json!(homepage);
    }
    // Trusted publishing rejects a package unless this is the repository whose workflow publishes it.
    if let Some(repository) = &urls.repository {
        manifest["repository"] = json!({ "type": "git", "url": format!("git+{repository}.git") });
    }
    manifest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manifest_has_only_the_urls_that_are_known() {
        let bare = manifest(&json!({}), &ProjectUrls::default(), true);
        assert_eq!((bare.get("homepage"), bare.get("repository")), (None, None));
        let urls = ProjectUrls {
            repository: Some("https://example.org/source".into()),
            homepage: Some("https://example.org/page/".into()),
        };
        let linked = manifest(&json!({}), &urls, true);
        assert_eq!(linked["homepage"], "https://example.org/page/");
        assert_eq!(linked["repository"]["url"], "git+https://example.org/source.git");
    }
}
