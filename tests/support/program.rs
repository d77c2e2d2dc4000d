//! Runs the built `quorarium` program, on files in a temporary folder.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

pub const PROGRAM: &str = env!("CARGO_BIN_EXE_quorarium");

/// The exit code, standard output and standard error.
pub type Ended = (Option<i32>, String, String);

pub fn quorarium(arguments: &[&str]) -> Ended {
    ended(Command::new(PROGRAM).args(arguments))
}

pub fn ended(command: &mut Command) -> Ended {
    let output = command.output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code(), text(output.stdout), text(output.stderr))
}

/// A new, empty folder. Its path includes the name of the running test, so that parallel tests can use the same `name`.
pub fn folder(name: &str) -> PathBuf {
    let test = thread::current().name().unwrap_or_default().replace("::", "-");
    let all = Path::new(env!("CARGO_TARGET_TMPDIR")).join(env!("CARGO_CRATE_NAME"));
    let folder = all.join(test).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    folder
}

/// Writes a file into a folder, under the last part of a path, and returns its path as the program prints it.
pub fn written(folder: &Path, path: &str, contents: impl AsRef<[u8]>) -> String {
    let path = folder.join(path.rsplit('/').next().unwrap());
    fs::write(&path, contents).unwrap();
    path.to_string_lossy().replace('\\', "/")
}

/// Writes a file into a folder of its own.
pub fn file(name: &str, contents: impl AsRef<[u8]>) -> String {
    written(&folder(name), name, contents)
}
