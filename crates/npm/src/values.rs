//! Values between Rust and JavaScript: arguments are checked, results become plain objects, and errors are thrown.

use js_sys::JsString;
use quorarium_core::link::TEXT_MAX;
use quorarium_core::scenario::diagnostic::{Diagnostic, ErrorKind};
use quorarium_core::site::npm::{ApiResult, too_long};
use serde::{Deserialize, Serialize};
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};

/// The types of the calls' results.
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("types.d.ts");

#[wasm_bindgen(raw_module = "./error.js")]
extern "C" {
    /// The class of the errors that are thrown.
    #[wasm_bindgen(js_name = QuorariumError)]
    type QuorariumError;

    #[wasm_bindgen(constructor, js_class = "QuorariumError")]
    fn new(message: &str, kind: &str, line: Option<u32>, column: Option<u32>) -> QuorariumError;
}

/// The result of a call for JavaScript, or the error that it throws.
pub type JsResult<T> = Result<T, JsValue>;

/// The error that a refused call throws.
pub fn to_js_error(error: Diagnostic) -> JsValue {
    let kind = match error.kind {
        ErrorKind::Invalid | ErrorKind::Misleading | ErrorKind::Warning => "text",
        ErrorKind::Impossible => "move",
        ErrorKind::Unmet => "expectation",
    };
    let known = |number: u32| Some(number).filter(|number| *number > 0);
    QuorariumError::new(&error.message, kind, known(error.line), known(error.column)).into()
}

/// A value as plain objects and arrays.
pub fn to_js(value: &impl Serialize) -> JsResult<JsValue> {
    let plain = value.serialize(&Serializer::json_compatible());
    plain.map_err(|error| to_js_error(Diagnostic::at(0, error.to_string())))
}

/// The same for the result of a call.
pub fn result_to_js<T: Serialize>(answer: ApiResult<T>) -> JsResult<JsValue> {
    to_js(&answer.map_err(to_js_error)?)
}

/// An argument that is a text. Its length is checked before it is copied.
pub fn text(value: &JsValue, what: &str) -> JsResult<String> {
    match value.dyn_ref::<JsString>() {
        Some(text) if text.length() as usize > TEXT_MAX => Err(to_js_error(too_long())),
        Some(text) => Ok(text.into()),
        None => Err(unfit(value, what, "a string")),
    }
}

/// An argument that is a step.
pub fn step(value: &JsValue) -> JsResult<u64> {
    const MOST: f64 = 9_007_199_254_740_991.0;
    match value.as_f64() {
        Some(step) if (0.0..=MOST).contains(&step) && step.fract() == 0.0 => Ok(step as u64),
        _ => Err(unfit(value, "a step", "a non-negative integer")),
    }
}

/// The same where it may be left out.
pub fn step_or(value: &JsValue, otherwise: u64) -> JsResult<u64> {
    if value.is_undefined() { Ok(otherwise) } else { step(value) }
}

/// The options of a still.
#[derive(Default, Deserialize)]
struct StillOptions {
    step: Option<f64>,
}

/// The step of a still; none for the present one.
pub fn still_step(options: JsValue) -> JsResult<Option<u64>> {
    if options.is_undefined() {
        return Ok(None);
    }
    let read = serde_wasm_bindgen::from_value::<StillOptions>(options);
    let options = read.map_err(|error| {
        to_js_error(Diagnostic::at(0, format!("invalid rendering options: {error}")))
    })?;
    options.step.map(|given| step(&JsValue::from_f64(given))).transpose()
}

fn unfit(value: &JsValue, what: &str, wanted: &str) -> JsValue {
    let shown = match value.as_f64() {
        Some(number) => number.to_string(),
        None => value.js_typeof().as_string().unwrap_or_default(),
    };
    to_js_error(Diagnostic::at(0, format!("{what} must be {wanted}, not {shown}")))
}
