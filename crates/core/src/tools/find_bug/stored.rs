//! Counterexamples that random runs take too long to find, or find only in a longer form.

use crate::assets::live::current_text;

/// The protocol, the rule that is off, and the scenario of each file in `content/find/`.
static STORED: &[(&str, &str, &str)] =
    include!(concat!(env!("OUT_DIR"), "/lists/counterexamples.rs"));

pub fn counterexample(protocol: &str, rule: &str) -> Option<&'static str> {
    let (.., text) = STORED.iter().find(|row| (row.0, row.1) == (protocol, rule))?;
    Some(current_text(text, || format!("content/find/{protocol}/{rule}.scenario")).trim_end())
}
