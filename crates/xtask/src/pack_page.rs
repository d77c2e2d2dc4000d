//! `cargo xtask pack-page`: the built page as one zip file, which `quorarium serve` carries or caches.

use std::path::PathBuf;

use anyhow::Result;

use crate::project::Project;
use crate::{archive, build, licenses};

/// Builds the page unless it is up to date, writes `page.zip` next to the manifest, and returns that path.
pub fn pack_page(project: &Project) -> Result<PathBuf> {
    build::build_unless_fresh(project)?;
    let mut files = archive::entries(&project.dist(), "")?;
    // A crate may weigh at most 10 MB, and nothing shows a link preview of a page on 127.0.0.1.
    files.retain(|file| !file.name.starts_with(&format!("{}preview", size::STATIC_PAGES)));
    files.extend(licenses::entries(project, "")?);
    build::write_into(&project.root, "page.zip", &archive::zip(&files)?)
}
