//! `bindings WASM FOLDER`: runs wasm-bindgen on the development build. It is a package of its own so that it compiles at the
//! same time as the web app, and not before xtask can start.

use std::env;

use anyhow::{Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let [_, wasm, folder] = &env::args_os().collect::<Vec<_>>()[..] else {
        bail!("usage: bindings WASM FOLDER");
    };
    Bindgen::new().input_path(wasm).out_name("page").web(true)?.typescript(false).generate(folder)
}
