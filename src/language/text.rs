//! The macros that mark text for translation, and the lookup behind them.

use std::cell::Cell;
use std::fmt::{Display, Write};

/// Translates a literal. Without arguments it gives a `&'static str`, and with arguments a `String`:
/// `tr!("Step {step} of {last}", step = at + 1, last)`.
///
/// List the arguments in the order in which their placeholders first appear. The compiler checks this, so the names need
/// not be in the download. A placeholder takes no format specification: pass `format_args!("{x:.1}")` instead.
macro_rules! tr {
    (@ $name:ident) => { &$name };
    (@ $name:ident $value:expr) => { &$value };
    ($english:literal $(,)?) => { $crate::language::lookup($english) };
    ($english:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        const _: () = assert!(
            $crate::language::has_placeholders($english, &[$(stringify!($name)),+]),
            "tr! takes one argument for each placeholder, in order of first appearance"
        );
        $crate::language::fill($english, &[$($crate::language::tr!(@ $name $($value)?)),+])
    }};
}
pub(crate) use tr;

/// Marks a literal for translation and returns it in English. Pass it to [`lookup`] where it is shown.
macro_rules! msg {
    ($english:literal) => {
        $english
    };
}
pub(crate) use msg;

thread_local! {
    /// Finds the translation of an English text.
    static FIND: Cell<fn(&str) -> Option<&'static str>> = const { Cell::new(|_| None) };
}

/// The translation of English text that comes from a table or from data, or the text itself if it has none.
#[inline(never)]
pub(crate) fn lookup(english: &str) -> &str {
    FIND.get()(english).unwrap_or(english)
}

/// Translates a template and fills it in. The values are in the order in which their placeholders first appear in English.
#[inline(never)]
pub(crate) fn fill(english: &str, values: &[&dyn Display]) -> String {
    let mut names = Vec::new();
    for (name, _) in super::table::parts(english).1 {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    let (head, placeholders) = super::table::parts(lookup(english));
    let mut text = head.to_string();
    for (name, after) in placeholders {
        if let Some((_, value)) = names.iter().zip(values).find(|(known, _)| **known == name) {
            let _ = write!(text, "{value}");
        }
        text += after;
    }
    text
}

/// True if these are the placeholders of a template, in order of first appearance.
pub(crate) const fn has_placeholders(template: &str, names: &[&str]) -> bool {
    let (mut rest, mut seen) = (template.as_bytes(), 0);
    while let [first, after @ ..] = rest {
        rest = after;
        if *first != b'{' {
            continue;
        }
        let mut index = 0;
        while index < names.len() && !starts_with_name(rest, names[index].as_bytes()) {
            index += 1;
        }
        if index > seen || index == names.len() {
            return false;
        }
        seen += (index == seen) as usize;
    }
    seen == names.len()
}

const fn starts_with_name(text: &[u8], name: &[u8]) -> bool {
    match (text, name) {
        ([b'}', ..], []) => true,
        ([a, text @ ..], [b, name @ ..]) => *a == *b && starts_with_name(text, name),
        _ => false,
    }
}
