//! Serves the files of one folder as a static host would, with the right content type and no access outside the folder.
//!
//! The browser tests use it too, to serve `dist/` under a sub-path.

#[path = "../../../src/cli/serve/http.rs"]
mod http;

use std::path::{Path, PathBuf};
use std::{fs, io};

pub use http::{Request, answer, mime, send, serve};

/// Responds to a request for `path`, which is relative to the folder. `more` holds extra header lines to send with a file.
pub fn respond(request: Request, root: &Path, path: &str, more: &str) -> io::Result<()> {
    http::respond(request, path, more, |name| fs::read(file_inside(root, root.join(name))?).ok())
}

/// The file for an address. A folder resolves to its index.html.
pub fn locate(root: &Path, path: &str) -> Option<PathBuf> {
    let file = root.join(http::file_name(path)?);
    file_inside(root, if file.is_dir() { file.join("index.html") } else { file })
}

/// A symbolic link could lead out of the folder.
fn file_inside(root: &Path, file: PathBuf) -> Option<PathBuf> {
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
