//! Bundles the page's npm packages with our code around them. The page still builds without them: the editor is then a plain text
//! area, and a learner's code cannot run.

use std::env;
use std::path::Path;
use std::process::Command;
use std::sync::OnceLock;

use anyhow::{Context, Result};

use crate::build;
use crate::install::{self, Tool};
use crate::licenses;
use crate::project::{Project, on_path, printed};

/// A script that is bundled from npm packages.
pub struct Package {
    /// The name of the bundle's files, and of the `meta` tag that tells the page where the bundle is.
    pub name: &'static str,
    /// A folder with a `package.json`, and a `build.js` that prints the bundle whose name it is given.
    pub folder: &'static str,
    /// What the page lacks without the bundle.
    without: &'static str,
    /// A wasm file in the folder that the bundle needs. Its address replaces `{{wasm}}` in the script.
    wasm: Option<&'static str>,
}

pub const PACKAGES: [Package; 3] = [
    Package {
        name: "codemirror",
        folder: "codemirror",
        without: "the scenario editor will be a plain text area",
        wasm: None,
    },
    Package {
        name: "codemirror-js",
        folder: "codemirror",
        without: "the JavaScript editor will be a plain text area",
        wasm: None,
    },
    Package {
        name: "quickjs",
        folder: "quickjs",
        without: "the page will not run a learner's code",
        wasm: Some(
            "node_modules/@jitl/quickjs-ng-wasmfile-release-sync/dist/emscripten-module.wasm",
        ),
    },
];

/// Why npm failed. It can take a minute to give up, so it is not asked again for the next package, or by `serve` after every change.
static NPM_FAILURE: OnceLock<String> = OnceLock::new();

pub struct Bundle {
    /// The script begins with the licenses, so that the single-file page has them too.
    pub script: String,
    pub wasm: Option<Vec<u8>>,
    pub licenses: String,
}

/// Installs Node and npm if they are missing and the system allows it.
pub fn install_node() {
    if let Err(error) = install::tools(&[Tool::Node, Tool::Npm]) {
        eprintln!("warning: could not install Node.js: {error:#}");
    }
}

impl Package {
    /// The file in `dist/` with the licenses of the bundled packages.
    pub fn license_file(&self) -> String {
        format!("{}-LICENSE.txt", self.folder)
    }

    /// Builds the bundle, or warns and returns `None` if its tools are not available. With `CI=true` that is an error, so that no
    /// release or deployment lacks a bundle.
    pub fn bundle(&self, project: &Project) -> Result<Option<Bundle>> {
        let Package { name, folder: source, without, wasm } = self;
        let folder = project.root.join(source);
        let node = on_path("node").context("Node.js is not on the PATH");
        let node = match node.and_then(|node| install_packages(&folder).map(|()| node)) {
            Ok(node) => node,
            Err(error) if env::var("CI").is_ok_and(|it| it == "true") => return Err(error),
            Err(error) => {
                eprintln!(
                    "warning: {without}, because {source}/ could not be bundled: {error:#}.\n\
                     To fix this, install Node.js 18 or later with npm (https://nodejs.org), \
                     check that `npm ci` works in {source}/, and run this command again."
                );
                return Ok(None);
            }
        };
        let code = printed(Command::new(node).args(["build.js", name]).current_dir(&folder))
            .with_context(|| format!("could not bundle {source}/src: see above"))?;
        let licenses = licenses::of_npm_packages(&folder)?;
        let wasm = wasm.map(|path| build::read(&folder.join(path))).transpose()?;
        Ok(Some(Bundle { script: format!("/*!\n{licenses}*/\n{code}"), wasm, licenses }))
    }
}

fn install_packages(folder: &Path) -> Result<()> {
    if NPM_FAILURE.get().is_none()
        && let Err(error) = install::packages(folder)
    {
        NPM_FAILURE.get_or_init(|| format!("{error:#}"));
    }
    NPM_FAILURE.get().map_or(Ok(()), |failure| Err(anyhow::Error::msg(failure)))
}

/// True if the page in `dist/` was built with all bundles.
pub fn are_in_page(project: &Project) -> bool {
    PACKAGES.iter().all(|package| project.dist().join(package.license_file()).is_file())
}
