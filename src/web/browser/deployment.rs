//! The deployment that this tab was loaded from, which the host may have replaced since.

use super::{files, find, location};

/// The address of a built-in file such as `lessons/flp.lesson`. A packaged site has a copy of these
/// files in a hashed folder, so that old code never reads new content.
pub(crate) fn content(path: &str) -> String {
    match meta("content") {
        Some(folder) => folder + path.trim_start_matches("./"),
        None => path.to_string(),
    }
}

/// True if the host now serves another version of the page.
pub(crate) async fn is_replaced() -> bool {
    // The worker's name changes with the program. The single-file version has no worker or host.
    let Some(worker) = meta("worker") else { return false };
    let Ok(page) = files::fetch_latest(&location::page()).await else { return false };

    let page = String::from_utf8_lossy(&page);
    let is_same = page.contains(&worker) && meta("content").is_none_or(|it| page.contains(&it));
    // A login form or an error page is not another version.
    !is_same && page.contains("<meta name=\"worker\"")
}

fn meta(name: &str) -> Option<String> {
    find(&format!("meta[name={name}]"))?.get_attribute("content")
}
