//! Serves the files of one folder as a static host would, with the right content type and no access outside the folder.
//!
//! The browser tests use it too, to serve `dist/` under a sub-path.

#[path = "../../../src/cli/serve/http.rs"]
mod http;

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use percent_encoding::percent_decode_str;

pub use http::{Request, answer, mime, serve};

/// Responds to a request for `path`, which is relative to the folder. `more` holds extra header lines to send with a file.
pub fn respond(request: Request, root: &Path, path: &str, more: &str) -> io::Result<()> {
    let found = locate(root, path);
    let asked = request.path();
    let is_index = found.as_ref().is_some_and(|file| file.ends_with("index.html"));
    if is_index && !asked.ends_with('/') && !asked.ends_with("index.html") {
        return http::redirect_to_folder(request);
    }
    match found.and_then(|file| File::open(&file).ok().map(|open| (open, mime(&file)))) {
        Some((mut file, mime)) => {
            let length = file.metadata()?.len();
            answer(request, "200 OK", mime, more, length, &mut file)
        }
        None => {
            let text = format!("file not found: {path}\n");
            let length = text.len() as u64;
            answer(
                request,
                "404 Not Found",
                "text/plain; charset=utf-8",
                "",
                length,
                &mut text.as_bytes(),
            )
        }
    }
}

/// The file for an address. A folder resolves to its index.html.
pub fn locate(root: &Path, path: &str) -> Option<PathBuf> {
    let path = path.split(['?', '#']).next().unwrap_or_default();
    let decoded = percent_decode_str(path).decode_utf8().ok()?;
    let mut file = root.to_owned();
    for part in decoded.split('/').filter(|part| !part.is_empty() && *part != ".") {
        // Reject `..` and any component that the OS would treat as a path, because they could escape the folder.
        if part == ".." || part.contains(['\\', ':', '\0']) {
            return None;
        }
        file.push(part);
    }
    if fs::metadata(&file).ok()?.is_dir() {
        file.push("index.html");
    }
    // A symbolic link could lead out of the folder too.
    let is_inside = file.canonicalize().ok()?.starts_with(root.canonicalize().ok()?);
    (is_inside && file.is_file()).then_some(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_outside_the_folder_is_served() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
        let outside =
            ["../Cargo.toml", "/%2e%2e/Cargo.toml", "a/../../Cargo.toml", "..\\Cargo.toml"];
        assert!(outside.iter().all(|path| locate(&root, path).is_none()));
        let inside = ["main.rs?x=1", "/./main.rs", "%6dain.rs"];
        assert!(inside.iter().all(|path| locate(&root, path).is_some()));
    }

    #[cfg(unix)]
    #[test]
    fn a_link_is_followed_only_inside_the_folder() {
        let top = std::env::temp_dir().join(format!("quorarium-links-{}", std::process::id()));
        let root = top.join("site");
        fs::create_dir_all(&root).unwrap();
        for file in ["private.txt", "site/own.txt"] {
            fs::write(top.join(file), "").unwrap();
        }
        for (link, target) in [("in", "own.txt"), ("out", "../private.txt"), ("up", "..")] {
            std::os::unix::fs::symlink(target, root.join(link)).unwrap();
        }
        let found = ["in", "out", "up/private.txt"].map(|path| locate(&root, path).is_some());
        fs::remove_dir_all(&top).unwrap();
        assert_eq!(found, [true, false, false]);
    }
}
