//! Bundles CodeMirror with our code in `codemirror/`. A page that is built without the bundle uses a plain text area instead.

use std::env;
use std::path::Path;
use std::process::Command;
use std::sync::OnceLock;

use anyhow::{Context, Result};

use crate::install::{self, Tool};
use crate::licenses;
use crate::project::{Project, on_path, printed};

/// The folder of the npm package.
pub const FOLDER: &str = "codemirror";

/// The name of the `meta` tag that tells the page where the bundle is.
pub const META: &str = "codemirror";

/// The file in `dist/` with the licenses of the bundled packages.
pub const LICENSE_FILE: &str = "codemirror-LICENSE.txt";

/// Why npm failed. It can take a minute to give up, so `serve` does not ask it again after every change.
static NPM_FAILURE: OnceLock<String> = OnceLock::new();

pub struct Bundle {
    /// The script begins with the licenses, so that the single-file page has them too.
    pub script: String,
    pub licenses: String,
}

/// Installs Node and npm if they are missing and the system allows it.
pub fn install_node() {
    if let Err(error) = install::tools(&[Tool::Node, Tool::Npm]) {
        eprintln!("warning: could not install Node.js: {error:#}");
    }
}

/// Builds the bundle, or warns and returns `None` if its tools are not available. With `CI=true` that is an error, so that no
/// release or deployment lacks the editor.
pub fn bundle(project: &Project) -> Result<Option<Bundle>> {
    let folder = project.root.join(FOLDER);
    let node = on_path("node").context("Node.js is not on the PATH");
    let node = match node.and_then(|node| install_packages(&folder).map(|()| node)) {
        Ok(node) => node,
        Err(error) if env::var("CI").is_ok_and(|it| it == "true") => return Err(error),
        Err(error) => {
            eprintln!(
                "warning: the editor will be a plain text area, because CodeMirror could not be bundled: {error:#}.\n\
                 To get highlighting and completion, install Node.js 18 or later with npm (https://nodejs.org), \
                 check that `npm ci` works in {FOLDER}/, and run this command again."
            );
            return Ok(None);
        }
    };
    let code = printed(Command::new(node).arg("build.js").current_dir(&folder))
        .with_context(|| format!("could not bundle {FOLDER}/src: see above"))?;
    let licenses = licenses::of_npm_packages(&folder)?;
    Ok(Some(Bundle { script: format!("/*!\n{licenses}*/\n{code}"), licenses }))
}

fn install_packages(folder: &Path) -> Result<()> {
    if NPM_FAILURE.get().is_none()
        && let Err(error) = install::packages(folder)
    {
        NPM_FAILURE.get_or_init(|| format!("{error:#}"));
    }
    NPM_FAILURE.get().map_or(Ok(()), |failure| Err(anyhow::Error::msg(failure)))
}

/// True if the page in `dist/` was built with the bundle.
pub fn is_in_page(project: &Project) -> bool {
    project.dist().join(LICENSE_FILE).is_file()
}
