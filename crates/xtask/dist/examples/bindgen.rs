//! The program `wasm-bindgen` at the locked version, so that the tests of Trunk download nothing.
//! rustc reserves that crate name, so the tests rename the program.

fn main() -> anyhow::Result<()> {
    wasm_bindgen_cli::wasm_bindgen::run_cli_with_args(std::env::args_os())
}
