//! `cargo xtask keep-deployed`: copies the hashed files of the live site into a new deployment.
//!
//! GitHub Pages replaces the whole site at once, but an open tab still fetches code by the hashed names of the version
//! that it loaded. Each deployment lists its hashed files, so the next one knows what to download and when to drop it.
//! The versions of `embed.js` are never dropped, because other sites pin them.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};

use anyhow::{Context, Result, ensure};
use xtask::output;
use xtask::project::public_url;

use crate::archive;
use crate::package::BROTLI;
use crate::versioned::{is_content, is_embed_script, is_hashed};

const LIST: &str = "hashed-files.json";

const OUTAGE: &str = "could not download from the live site, and deploying now could remove \
    versions of embed.js that other sites pin. Try again once the site responds";

/// How long a file stays after a deployment has replaced it, in seconds.
const KEEP_FOR: u64 = 24 * 60 * 60;

/// Maps each hashed file to the Unix time at which it was replaced, or to `None` if the page still uses it.
type List = BTreeMap<String, Option<u64>>;

/// Adds the files from the site at `QUORARIUM_URL` to a folder that `cargo xtask dist` has just created.
pub fn keep_deployed(site: &Path) -> Result<()> {
    let url =
        public_url()?.context("the live site is unknown: set QUORARIUM_URL to its address")?;
    let now = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs();

    let kept = keep(site, now, |name| download(&format!("{url}{name}")))?;
    println!("{}: kept {kept} files from {url}", site.display());
    Ok(())
}

/// Returns how many files were kept. `fetch` returns `None` for a file that the site does not have.
///
/// A missing file is only a warning, because a site that is new or broken must still be deployable.
/// An outage is an error if it could lose a version of `embed.js`, which no later build restores.
fn keep(site: &Path, now: u64, fetch: impl Fn(&str) -> Result<Option<Vec<u8>>>) -> Result<usize> {
    let names = archive::entries(site, "")?.into_iter().map(|file| file.name);
    let mut list: List = names.filter(|name| is_kept(name)).map(|name| (name, None)).collect();

    let deployed = fetch(LIST).context(OUTAGE)?;
    let deployed = deployed.and_then(|bytes| serde_json::from_slice::<List>(&bytes).ok());
    if deployed.is_none() {
        eprintln!("warning: the live site supplied no valid {LIST}, so no files are kept");
    }

    let mut kept = 0;
    for (name, replaced) in deployed.unwrap_or_default() {
        let replaced = replaced.unwrap_or(now);
        let has_expired = now.saturating_sub(replaced) > KEEP_FOR && !is_embed_script(&name);
        if list.contains_key(&name) || !is_kept(&name) || has_expired {
            continue;
        }

        match fetch(&name) {
            Ok(Some(bytes)) => {
                output::write_into(site, &name, &bytes)?;
                list.insert(name, Some(replaced));
                kept += 1;
            }
            Ok(None) => eprintln!("warning: the live site did not supply {name}"),
            Err(error) if is_embed_script(&name) => return Err(error.context(OUTAGE)),
            Err(error) => eprintln!("warning: could not keep {name}: {error:#}"),
        }
    }

    output::write_into(site, LIST, &serde_json::to_vec_pretty(&list)?)?;
    Ok(kept)
}

fn is_kept(path: &str) -> bool {
    !path.ends_with(BROTLI) && (is_hashed(path) || is_content(path) || is_embed_script(path))
}

/// Uses curl, which GitHub's runners have, so that xtask needs no TLS library.
fn download(url: &str) -> Result<Option<Vec<u8>>> {
    let output = Command::new("curl")
        .args(["--fail", "--silent", "--show-error", "--location"])
        .args(["--retry", "3", "--max-time", "60", "--write-out", "%{stderr}%{http_code}"])
        .arg(url)
        .output()
        .context("could not start curl")?;

    // Some hosts, such as S3, answer 403 for a file that they do not have.
    let log = String::from_utf8_lossy(&output.stderr);
    if ["403", "404", "410"].iter().any(|status| log.trim_end().ends_with(status)) {
        return Ok(None);
    }
    ensure!(output.status.success(), "{url}: {}", log.lines().next().unwrap_or_default());
    Ok(Some(output.stdout))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::versioned;
    use std::{env, fs, process};

    type Site = BTreeMap<String, Vec<u8>>;

    fn code(version: u64) -> String {
        format!("later/raft-{version:016x}.bin")
    }

    fn lesson(version: u64) -> String {
        let file = archive::Entry::new("lessons/flp.de.lesson", version.to_string());
        versioned::content_folder(&[file]) + "lessons/flp.de.lesson"
    }

    fn script(version: u64) -> String {
        versioned::embed_script(version.to_string().as_bytes())
    }

    /// Deploys a version of the page over a live site, and returns the new live site.
    fn deploy(test: &str, live: &Site, version: u64, now: u64) -> Site {
        let folder = env::temp_dir().join(format!("quorarium-{test}-{}", process::id()));
        for name in ["index.html".to_owned(), code(version), lesson(version), script(version)] {
            output::write_into(&folder, &name, version.to_string().as_bytes()).unwrap();
        }
        keep(&folder, now, |name| Ok(live.get(name).cloned())).unwrap();
        let files = archive::entries(&folder, "").unwrap();
        fs::remove_dir_all(&folder).unwrap();
        files.into_iter().map(|file| (file.name, file.bytes)).collect()
    }

    #[test]
    fn a_file_stays_for_a_day_after_it_is_replaced() {
        let month = 30 * KEEP_FOR;
        let mut live = Site::new();
        for (version, now, expected) in [
            (1, 0, &[1][..]),
            // The day counts from the replacement, however old the file is.
            (2, month, &[1, 2]),
            (3, month + 60, &[1, 2, 3]),
            (3, month + KEEP_FOR + 1, &[2, 3]),
            // A rollback makes an old file current again.
            (2, month + KEEP_FOR + 2, &[2, 3]),
            (4, 2 * month, &[2, 4]),
        ] {
            live = deploy("expiry", &live, version, now);
            let present: Vec<u64> = (1..=4).filter(|it| live.contains_key(&code(*it))).collect();
            assert_eq!(present, expected, "at {now}");
            assert!(present.iter().all(|it| live[&code(*it)] == it.to_string().as_bytes()));
            assert!((1..=4).all(|it| live.contains_key(&lesson(it)) == present.contains(&it)));
            assert_eq!(live["index.html"], version.to_string().as_bytes());
        }
    }

    #[test]
    fn every_version_of_the_embed_script_stays() {
        let mut live = Site::new();
        for version in 1..=4 {
            live = deploy("pinned", &live, version, version * 365 * KEEP_FOR);
        }
        assert!((1..=4).all(|it| live[&script(it)] == it.to_string().as_bytes()));
    }

    #[test]
    fn an_outage_stops_only_a_deployment_that_could_lose_an_embed_script() {
        let live = deploy("before-outage", &Site::new(), 1, 0);
        let folder = env::temp_dir().join(format!("quorarium-outage-{}", process::id()));
        for (failing, stops) in [(LIST.to_owned(), true), (script(1), true), (code(1), false)] {
            fs::create_dir_all(&folder).unwrap();
            let kept = keep(&folder, 0, |name| {
                ensure!(name != failing, "503");
                Ok(live.get(name).cloned())
            });
            fs::remove_dir_all(&folder).unwrap();
            assert_eq!(kept.is_err(), stops, "{failing}");
        }
    }

    #[test]
    fn a_broken_live_site_does_not_block_the_deployment() {
        let missing = format!("{{\"{}\": null}}", code(1));
        for list in ["<html>", &missing] {
            let live = deploy("broken", &Site::from([(LIST.into(), list.into())]), 2, 0);
            let list: List = serde_json::from_slice(&live[LIST]).unwrap();
            assert_eq!(list, List::from([(code(2), None), (lesson(2), None), (script(2), None)]));
        }
    }

    #[test]
    fn only_hashed_names_inside_the_site_are_kept() {
        assert!(is_kept("style-4a430304cfac7063.css") && is_kept(&code(1)));
        for path in [
            "index.html",
            "lessons/raft-roles.lesson",
            &format!("../{}", code(1)),
            &format!("/{}", code(1)),
            &format!("../{}", script(1)),
            &lesson(1).replace("lessons", "../.."),
            &format!("{}.br", lesson(1)),
        ] {
            assert!(!is_kept(path), "{path}");
        }
    }
}
