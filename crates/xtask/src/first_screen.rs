//! Builds the script that prepares the first screen of an address while the program is downloading.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::project::{Project, printed};

/// The script, with the title and the files of every address. `chunks` maps each chunk to its file in `folder`.
pub fn script(
    project: &Project,
    folder: &Path,
    chunks: &BTreeMap<String, String>,
) -> Result<String> {
    let screens = serde_json::to_string(&screens(project, folder, chunks)?)?;
    Ok(include_str!("first_screen.js").replace("{/* screens */}", &screens))
}

/// For each address, its title followed by its files.
pub fn screens(
    project: &Project,
    folder: &Path,
    chunks: &BTreeMap<String, String>,
) -> Result<BTreeMap<String, Vec<String>>> {
    let list = printed(project.quorarium().arg("first-screens").arg(folder))?;
    let mut screens: BTreeMap<String, Vec<String>> =
        serde_json::from_str(&list).context("could not read the list of first screens")?;
    for (address, row) in &mut screens {
        for name in row.iter_mut().skip(1) {
            *name = chunks.get(name).unwrap_or(name).clone();
            let is_built = folder.join(&name).is_file();
            ensure!(is_built, "#/{address} needs {name}, which is neither a chunk nor a file");
        }
    }
    Ok(screens)
}
