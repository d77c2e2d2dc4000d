//! Tells the web app where its style sheets are, and the command line which built page to compile in.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let styles = env::var("DEP_QUORARIUM_CORE_STYLES").expect("quorarium-core names the folder");
    println!("cargo::rustc-env=QUORARIUM_STYLES={styles}");
    let page = page().map_or("None".to_string(), |zip| format!("Some(include_bytes!({zip:?}))"));
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default()).join("page.rs");
    fs::write(&out, page).unwrap_or_else(|error| panic!("{}: {error}", out.display()));
}

/// The built page that `quorarium serve` gets compiled in. A release names it in the environment, and a packaged crate brings
/// it along. In a checkout, page.zip.br may be older than the sources, so it is not used.
fn page() -> Option<PathBuf> {
    println!("cargo::rerun-if-env-changed=QUORARIUM_PAGE");
    let packaged = || {
        (!Path::new("crates/xtask").exists())
            .then(|| Path::new("page.zip.br").canonicalize().ok())?
    };
    env::var_os("QUORARIUM_PAGE").map(PathBuf::from).or_else(packaged)
}
