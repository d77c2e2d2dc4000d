//! A quantity that the reader of a lesson can vary.

use super::prose::Text;
use serde::{Deserialize, Serialize};

/// A slider. Each of its values is run from the state in which the slider appears.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slider {
    /// The name of the quantity.
    pub label: String,
    /// The values, from left to right.
    pub values: Vec<SliderValue>,
}

impl Slider {
    /// The index of the value without statements, which describes the state in which the slider appears.
    pub fn rest(&self) -> Option<usize> {
        self.values.iter().position(|value| value.statements.trim().is_empty())
    }
}

/// A position of a slider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SliderValue {
    /// The value in words, such as `150 ms`.
    pub label: String,
    /// The statements that set the value and run the cluster.
    pub statements: String,
    /// The result in words. Its values are filled in after the run.
    pub reading: Text,
}
