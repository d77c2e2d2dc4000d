//! Lists the files that the first screen of each address needs, so that they load while the program is downloading.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use xtask::generator::Generator;
use xtask::project::printed;

/// For each address, its title followed by its files. `chunks` maps each chunk to its file in `folder`.
pub fn screens(
    generator: &Generator,
    folder: &Path,
    chunks: &BTreeMap<String, String>,
) -> Result<BTreeMap<String, Vec<String>>> {
    let list = printed(generator.command().arg("first-screens").arg(folder))?;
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
