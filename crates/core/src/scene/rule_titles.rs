//! The titles of the rules that can be turned off.

use crate::catalog::about;

/// The English title of a rule, if it has one.
pub fn rule_title(id: &str) -> Option<&'static str> {
    about::rule(id).map(|row| row.title)
}
