//! The error messages of real systems. Search recognizes each, and the page of a lesson explains it.

use serde::Deserialize;
use std::sync::LazyLock;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Error {
    pub system: String,
    pub message: String,
    pub cause: String,
    /// The part that shows the cause, as `LESSON/NUMBER`.
    pub part: String,
}

#[derive(Deserialize)]
struct Errors {
    error: Vec<Error>,
}

pub static ERRORS: LazyLock<Vec<Error>> = LazyLock::new(|| {
    let errors: Errors =
        toml::from_str(include_str!(concat!(env!("QUORARIUM_FILES"), "/content/errors.toml")))
            .expect("errors.toml is valid");
    errors.error
});
