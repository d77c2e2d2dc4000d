//! Writes the call of `registry!` from the `pub mod` lines of `src/protocols.rs`, so that one line
//! registers a protocol.
//!
//! The macro could declare the modules itself, but then rustfmt would not find their files.

use std::path::{self, Path};
use std::{env, fs};

const LIST: &str = "src/protocols.rs";

fn main() {
    // The package in `unit-tests/` shares this script.
    if !Path::new(LIST).exists() {
        env::set_current_dir("..").expect("the package is inside the engine's folder");
    }
    let list = path::absolute(LIST).expect("the current folder exists");
    println!("cargo::rerun-if-changed={}", list.display());

    let source = fs::read_to_string(list).expect("the list of protocols is readable");
    let protocols = source.lines().filter_map(declared_module).filter(|it| is_protocol(it));
    let rows: String = protocols.map(|it| format!("    {it} {};\n", type_name(it))).collect();

    let folder = env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR");
    fs::write(Path::new(&folder).join("registry.rs"), format!("registry! {{\n{rows}}}\n"))
        .expect("OUT_DIR is writable");
}

fn declared_module(line: &str) -> Option<&str> {
    Some(line.strip_prefix("pub mod ")?.split_once(';')?.0)
}

/// The other modules hold what several protocols share.
fn is_protocol(module: &str) -> bool {
    Path::new("src/protocols").join(module).join("about.rs").exists()
}

/// A protocol's type is named after its module, as in `multi_paxos::MultiPaxos`.
fn type_name(module: &str) -> String {
    let words = module.split('_').filter_map(|word| word.split_at_checked(1));
    words.map(|(initial, rest)| initial.to_uppercase() + rest).collect()
}
