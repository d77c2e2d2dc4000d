//! The macros that mark text for translation, and the lookup behind them. The page uses them through `quorarium_core::text::language`.
//!
//! A template is looked up first and filled in afterwards, so names and values are never translated. Translated text is only for
//! display: it must not be compared with a literal, parsed, or put into anything that is hashed or saved.

mod display_names;

pub use display_names::{DisplayNames, NameScope, displayed};

use std::cell::Cell;
use std::fmt::{Display, Write};

/// Translates a literal. Without arguments it gives a `&'static str`, and with arguments a `String`:
/// `tr!("Step {step} of {last}", step = at + 1, last)`.
///
/// List the arguments in the order in which their placeholders first appear. The compiler checks this, so the names need
/// not be in the download. A placeholder takes no format specification: pass `format_args!("{x:.1}")` instead.
#[macro_export]
macro_rules! tr {
    (@ $name:ident) => { &$name };
    (@ $name:ident $value:expr) => { &$value };
    ($english:literal $(,)?) => { $crate::translation::lookup($english) };
    ($english:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        const _: () = assert!(
            $crate::translation::has_placeholders($english, &[$(stringify!($name)),+]),
            "tr! takes one argument for each placeholder, in order of first appearance"
        );
        $crate::translation::fill($english, &[$($crate::tr!(@ $name $($value)?)),+])
    }};
}
pub use tr;

/// Marks a literal for translation and returns it in English. Pass it to [`lookup`] where it is shown.
#[macro_export]
macro_rules! msg {
    ($english:literal) => {
        $english
    };
}
pub use msg;

/// Finds the translation of an English text.
pub type Find = fn(&str) -> Option<&'static str>;

thread_local! {
    /// The language in use, or `None` for English. A function pointer keeps the search out of the English download.
    pub static FIND: Cell<Option<Find>> = const { Cell::new(None) };
}

/// True if text is being translated.
pub fn is_translating() -> bool {
    FIND.get().is_some()
}

/// Runs a function without translation and display names, for text that programs read.
pub fn in_english<T>(run: impl FnOnce() -> T) -> T {
    let _names = NameScope::enter(None);
    let language = FIND.take();
    let result = run();
    FIND.set(language);
    result
}

/// The translation of English text that comes from a table or from data, or the text itself if it has none.
#[inline(never)]
pub fn lookup(english: &str) -> &str {
    FIND.get().and_then(|find| find(english)).unwrap_or(english)
}

/// Translates a template and fills it in. The values are in the order in which their placeholders first appear in English.
#[inline(never)]
pub fn fill(english: &str, values: &[&dyn Display]) -> String {
    let mut names = Vec::new();
    substitute(english, &mut |_, name| {
        if !names.contains(&name) {
            names.push(name);
        }
    });
    substitute(lookup(english), &mut |text, name| {
        if let Some((_, value)) = names.iter().zip(values).find(|(known, _)| **known == name) {
            let _ = write!(text, "{value}");
        }
    })
}

/// Copies a template. For each placeholder, `write` gets the copy so far and the text between the braces.
/// An English noun after a count of 1 becomes singular.
#[inline(never)]
pub fn substitute<'t>(template: &'t str, write: &mut dyn FnMut(&mut String, &'t str)) -> String {
    let (mut text, mut rest) = (String::new(), template);
    while let Some((before, from)) = rest.split_once('{')
        && let Some((placeholder, after)) = from.split_once('}')
    {
        text.push_str(before);
        let start = text.len();
        write(&mut text, placeholder);
        if let Some(names) = text.get(start..).and_then(display_names::replacement)
            && !DATA.contains(&placeholder)
        {
            text.truncate(start);
            text += &names;
        }
        rest = agree_with_count(&mut text, placeholder, after);
    }
    text + rest
}

/// The placeholders that hold a client's data, which may be spelled like a node's name.
const DATA: [&str; 3] = ["command", "key", "value"];

/// The placeholders that hold a count. After any other, a verb may follow: "entry 1 records".
const COUNTS: [&str; 7] = ["all", "count", "needed", "refusals", "share", "size", "votes"];

/// The nouns that follow a count which can be 1, each with its singular.
const NOUNS: [(&str, &str); 15] = [
    (" ACKs", " ACK"),
    (" acceptors", " acceptor"),
    (" acknowledgments", " acknowledgment"),
    (" disks", " disk"),
    (" matching replies", " matching reply"),
    (" matching votes", " matching vote"),
    (" members", " member"),
    (" nodes", " node"),
    (" promises", " promise"),
    (" records", " record"),
    (" replicas", " replica"),
    (" replies", " reply"),
    (" servers", " server"),
    (" voters", " voter"),
    (" votes", " vote"),
];

/// If `text` ends with a count of 1, moves the noun that `rest` begins with to it, in the singular.
/// Returns what is left of the template.
fn agree_with_count<'t>(text: &mut String, placeholder: &str, rest: &'t str) -> &'t str {
    let is_one = text == "1" || text.ends_with(" 1");
    if !is_one || !COUNTS.contains(&placeholder) {
        return rest;
    }

    let noun = NOUNS.iter().find(|(plural, _)| rest.starts_with(plural));
    let Some((plural, singular)) = noun else { return rest };
    if let Some(start) = text.strip_suffix(" 1 of the 1") {
        *text = format!("{start} the one");
    }
    text.push_str(singular);
    &rest[plural.len()..]
}

/// True if these are the placeholders of a template, in order of first appearance.
pub const fn has_placeholders(template: &str, names: &[&str]) -> bool {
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
