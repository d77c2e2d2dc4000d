//! The calls that need no session.

use crate::values::{JsResult, result_to_js, text, to_js};
use quorarium_core::site::npm::{self, lists};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// Returns the protocols that a `cluster` line can name.
///
/// Does not throw.
#[wasm_bindgen(unchecked_return_type = "Protocol[]")]
pub fn protocols() -> JsResult<JsValue> {
    to_js(&lists::protocols())
}

/// Returns the built-in scenarios, which `Session.named` opens.
///
/// Does not throw.
#[wasm_bindgen(unchecked_return_type = "NamedScenario[]")]
pub fn scenarios() -> JsResult<JsValue> {
    to_js(&lists::scenarios())
}

/// Runs a whole scenario and checks its expectations. Failures, including an invalid scenario, are reported in the
/// result rather than thrown.
///
/// A run is limited to 200,000 steps. The action that exceeds the limit fails.
///
/// @throws {QuorariumError} `text` if the argument is not a string or is longer than 1,000,000 bytes.
#[wasm_bindgen(unchecked_return_type = "Verdict")]
pub fn run(
    #[wasm_bindgen(js_name = text, unchecked_param_type = "string")] scenario: &JsValue,
) -> JsResult<JsValue> {
    result_to_js(npm::run(&text(scenario, "a scenario")?))
}

/// Returns the version of the package.
#[wasm_bindgen]
pub fn version() -> String {
    env!("CARGO_PKG_VERSION").to_string()
}
