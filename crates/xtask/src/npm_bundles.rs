//! Bundles the page's npm packages with our code around them. The page still builds without them: the editor is then a plain text
//! area, and a learner's code cannot run.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use anyhow::{Context, Result};
use serde_json::Value;

use crate::install::{self, Tool};
use crate::output::{self, Output};
use crate::project::{Project, is_ci, on_path, printed};

/// The folder with the sources, their `package.json`, and a `build.js` that prints the bundle whose name it is given.
pub const FOLDER: &str = "bundles";

/// The third-party code in a bundle. Each library has its own file of licenses.
#[derive(Clone, Copy, PartialEq)]
enum Library {
    CodeMirror,
    QuickJs,
}

impl Library {
    /// The library that an npm package belongs to. The editors use every package except QuickJS's.
    fn of_package(name: &str) -> Library {
        if name.starts_with("@jitl/") { Library::QuickJs } else { Library::CodeMirror }
    }

    /// The file in `dist/` with the licenses of its packages.
    fn license_file(self) -> &'static str {
        match self {
            Library::CodeMirror => "codemirror-LICENSE.txt",
            Library::QuickJs => "quickjs-LICENSE.txt",
        }
    }
}

/// A script that is bundled from npm packages.
pub struct Package {
    /// The name of the bundle's files, and of the `meta` tag that tells the page where the bundle is.
    pub name: &'static str,
    library: Library,
    /// What the page lacks without the bundle.
    without: &'static str,
    /// A wasm file in the folder that the bundle needs. Its address replaces `{{wasm}}` in the script.
    wasm: Option<&'static str>,
}

pub const PACKAGES: [Package; 3] = [
    Package {
        name: "codemirror",
        library: Library::CodeMirror,
        without: "the scenario editor will be a plain text area",
        wasm: None,
    },
    Package {
        name: "codemirror-js",
        library: Library::CodeMirror,
        without: "the JavaScript editor will be a plain text area",
        wasm: None,
    },
    Package {
        name: "quickjs",
        library: Library::QuickJs,
        without: "the page will not run a learner's code",
        wasm: Some(
            "node_modules/@jitl/quickjs-ng-wasmfile-release-sync/dist/emscripten-module.wasm",
        ),
    },
];

/// Why npm failed. It can take a minute to give up, so it is not asked again for the next package, or by `serve` after every change.
static NPM_FAILURE: Mutex<Option<String>> = Mutex::new(None);

struct Bundle {
    /// The script begins with the licenses, so that the single-file page has them too.
    script: String,
    wasm: Option<Vec<u8>>,
    licenses: String,
}

/// How the program finds the bundles that could be built.
#[derive(Default)]
pub struct Addresses {
    /// The `meta` tags for the page.
    pub tags: String,
    /// The statements for the end of a worker's script.
    pub imports: String,
}

/// Writes the bundles and their licenses.
pub fn write(project: &Project, output: &mut Output) -> Result<Addresses> {
    let mut addresses = Addresses::default();
    for package in &PACKAGES {
        let Some(mut bundle) = package.bundle(project)? else { continue };
        output.write(package.library.license_file(), bundle.licenses.as_bytes())?;
        let (name, stem) = (package.name, format!("later/{}", package.name));
        if let Some(wasm) = &bundle.wasm {
            let wasm = output.write_hashed(&stem, "wasm", wasm)?;
            // The list of first screens finds this file by the start of its name, so an earlier build's file has to go first.
            output.remove_other_versions(&wasm)?;
            bundle.script = bundle.script.replace("{{wasm}}", &format!("./{wasm}"));
        }
        let file = output.write_hashed(&stem, "js", bundle.script.as_bytes())?;
        addresses.tags += &format!("<meta name=\"{name}\" content=\"./{file}\">\n");
        addresses.imports += &format!("self.bundles[\"{name}\"] = () => import(\"./{file}\");\n");
    }
    Ok(addresses)
}

/// Installs Node and npm if they are missing and the system allows it.
pub fn install_node() {
    if let Err(error) = install::tools(&[Tool::Node, Tool::Npm]) {
        eprintln!("warning: could not install Node.js: {error:#}");
    }
}

impl Package {
    /// Builds the bundle, or warns and returns `None` if its tools are not available. With `CI=true` that is an error, so that no
    /// release or deployment lacks a bundle.
    fn bundle(&self, project: &Project) -> Result<Option<Bundle>> {
        let Package { name, library, without, wasm } = self;
        let folder = project.root.join(FOLDER);
        let node = match prepare(project) {
            Ok(node) => node,
            Err(error) if is_ci() => return Err(error),
            Err(error) => {
                eprintln!(
                    "warning: {without}, because {FOLDER}/ could not be bundled: {error:#}.\n\
                     To fix this, install Node.js 26 or later with npm (https://nodejs.org), \
                     check that `npm ci` works in {FOLDER}/, and run this command again."
                );
                return Ok(None);
            }
        };
        let code = printed(Command::new(node).args(["build.js", name]).current_dir(&folder))
            .with_context(|| format!("could not bundle {name}: see above"))?;
        let licenses = licenses(&folder, *library)?;
        let wasm = wasm.map(|path| output::read(&folder.join(path))).transpose()?;
        Ok(Some(Bundle { script: format!("/*!\n{licenses}*/\n{code}"), wasm, licenses }))
    }
}

/// Installs the npm packages unless they are up to date, and returns the path of Node.js.
pub fn prepare(project: &Project) -> Result<PathBuf> {
    let node = on_path("node").context("Node.js is not on the PATH")?;

    // The lock also keeps two threads from installing into the same folder at once.
    let mut failure = NPM_FAILURE.lock().unwrap_or_else(PoisonError::into_inner);
    if failure.is_none() {
        *failure = install::packages(&project.root.join(FOLDER)).err().map(|it| format!("{it:#}"));
    }
    failure.clone().map_or(Ok(node), |failure| Err(anyhow::Error::msg(failure)))
}

/// True if the page in `dist/` was built with all bundles.
pub fn are_in_page(project: &Project) -> bool {
    PACKAGES.iter().all(|package| project.dist().join(package.library.license_file()).is_file())
}

/// The licenses of a library's npm packages, as one text. The folder's lock file lists the packages.
fn licenses(folder: &Path, library: Library) -> Result<String> {
    let lock: Value = serde_json::from_slice(&output::read(&folder.join("package-lock.json"))?)?;
    let packages = lock["packages"].as_object().context("the lock file lists no packages")?;
    let mut text = String::new();
    for (path, package) in packages.iter().filter(|(_, package)| package["dev"] != true) {
        // The entry without a path is the folder's own package.
        let Some((_, name)) = path.rsplit_once("node_modules/") else { continue };
        if Library::of_package(name) != library {
            continue;
        }
        let license = String::from_utf8(output::read(&folder.join(path).join("LICENSE"))?)?;
        let version = package["version"].as_str().unwrap_or_default();
        text += &format!("{name} {version}\n\n{}\n\n", license.trim().replace('\r', ""));
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bundled_npm_package_needs_its_license() {
        let folder = std::env::temp_dir().join(format!("quorarium-npm-{}", std::process::id()));
        let lock = r#"{"packages": {"": {}, "node_modules/@a/b": {"version": "1.2.3"}, "node_modules/@jitl/c": {}, "node_modules/tool": {"dev": true}}}"#;
        output::write_into(&folder, "package-lock.json", lock.as_bytes()).unwrap();
        let without = licenses(&folder, Library::CodeMirror);
        output::write_into(&folder, "node_modules/@a/b/LICENSE", b"MIT\r\n").unwrap();
        let with = licenses(&folder, Library::CodeMirror);
        std::fs::remove_dir_all(&folder).unwrap();
        assert!(without.is_err());
        assert_eq!(with.unwrap(), "@a/b 1.2.3\n\nMIT\n\n");
    }
}
