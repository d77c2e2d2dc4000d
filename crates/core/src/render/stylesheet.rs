//! The style sheet of a still, which consists of the relevant parts of the page's style sheets.

use super::css::{DARK_QUERY, compact};
use crate::live::{current_styles, style_sheets};

const TOKENS: &str = style_sheets!("tokens.css");
const SHARED: &str = style_sheets!("ui.css");
const LAB: &str = style_sheets!("lab.css");
const CONSEQUENCES: &str = style_sheets!("consequences.css");
const TIMELINE: &str = style_sheets!("timeline.css");

/// The colors of a still.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
    /// Follows the surrounding page's color scheme, and is light in print.
    Auto,
}

/// The sheet, without its comments.
pub fn stylesheet(theme: Theme) -> String {
    let light = between(TOKENS, ":root", "[data-theme=\"dark\"]");
    let dark = between(TOKENS, "[data-theme=\"dark\"] {", "/* the same cycle");
    let dark = dark.replacen("[data-theme=\"dark\"]", ":root", 1);
    let dark = match theme {
        Theme::Light => String::new(),
        Theme::Dark => dark,
        Theme::Auto => format!("{DARK_QUERY}{{{dark}}}"),
    };
    let parts = [
        light,
        &dark,
        between(TOKENS, ".t0{", "/* focus"),
        between(SHARED, "svg text{", "/* ---- panel"),
        between(LAB, "/* ---- stage ----", "/* ---- panel"),
        between(CONSEQUENCES, "/* ---- marks", "/* ---- words"),
        between(style_sheets!("partition.css"), "/* ---- sides", "/* ---- page"),
    ];
    compact(&parts.concat())
}

/// The sheet of an HTML document that looks like the page and has a lesson's pictures inline, followed by its own rules.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn of_document(own: &str) -> String {
    let parts = [
        between(TOKENS, "@font-face", ":root"),
        &stylesheet(Theme::Auto),
        between(TOKENS, "/* focus", "@media (prefers-reduced-motion"),
        between(SHARED, "*{", "svg text{"),
        between(style_sheets!("header.css"), ".brand{", ".site nav{"),
        style_sheets!("lesson-pictures.css"),
        style_sheets!("speed-pictures.css"),
        own,
    ];
    compact(current_styles(&parts.concat()))
}

/// The rules for the leader bands and the playhead, which only some stills have.
pub(crate) fn timeline_rules() -> &'static str {
    between(TIMELINE, "/* ---- timeline ----", ".knob")
}

/// Makes a still that was drawn with [`Theme::Auto`] light or dark, whatever its surroundings are.
#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub fn with_fixed_theme(still: &str, is_dark: bool) -> String {
    let query = if is_dark { "@media all" } else { "@media not all" };
    still.replacen(&format!("<style>{DARK_QUERY}"), &format!("<style>{query}"), 1)
}

/// The part of a style sheet between two markers. A test checks that the markers exist.
fn between<'s>(sheet: &'s str, from: &str, to: &str) -> &'s str {
    let sheet = current_styles(sheet);
    let start = sheet.find(from).unwrap_or(sheet.len());
    let length = sheet[start..].find(to).unwrap_or_default();
    &sheet[start..start + length]
}
