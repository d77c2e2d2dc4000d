//! Lets the development server replace the style sheets and scenarios that are compiled in, so that editing one needs no
//! Rust build. Without the feature `live`, everything here returns the compiled text.

/// The text of these files of `static/`, joined. Pass it through [`current_styles`] when it is used.
///
/// The calling crate's build script sets `QUORARIUM_STYLES` to the folder of the minified files.
#[cfg(not(feature = "live"))]
#[macro_export]
macro_rules! style_sheets {
    ($($name:literal),+) => {
        concat!($(include_str!(concat!(env!("QUORARIUM_STYLES"), "/", $name))),+)
    };
}

/// The same, with comments that mark where each file begins and ends.
#[cfg(feature = "live")]
#[macro_export]
macro_rules! style_sheets {
    ($($name:literal),+) => {
        concat!($(
            "/*file static/", $name, "*/",
            include_str!(concat!(env!("QUORARIUM_STYLES"), "/", $name)),
            "/*end of file*/"
        ),+)
    };
}

pub use style_sheets;

/// The current text of a compiled-in file. `path` returns its path in the repository.
pub(crate) fn current_text(compiled: &'static str, path: impl FnOnce() -> String) -> &'static str {
    if !cfg!(feature = "live") {
        return compiled;
    }
    // A leak is harmless in development, because every edit reloads the page.
    read(&path()).filter(|text| text != compiled).map_or(compiled, |text| text.leak())
}

/// The current text of what `style_sheets!` returned.
pub fn current_styles(compiled: &str) -> &str {
    if cfg!(feature = "live") { with_files_replaced(compiled, read).leak() } else { compiled }
}

fn with_files_replaced(marked: &str, read: impl Fn(&str) -> Option<String>) -> String {
    let replaced = |part: &str| {
        let (before, file) = part.split_once("/*file ")?;
        Some(before.to_string() + &read(file.split_once("*/")?.0)?)
    };
    marked.split("/*end of file*/").map(|part| replaced(part).unwrap_or(part.into())).collect()
}

/// The development server runs the command line in the root of the repository.
#[cfg(not(target_arch = "wasm32"))]
fn read(path: &str) -> Option<String> {
    std::fs::read_to_string(path).ok()
}

/// The development server defines `liveFiles` in the page and in its workers.
#[cfg(target_arch = "wasm32")]
fn read(path: &str) -> Option<String> {
    let files = js_sys::Reflect::get(&js_sys::global(), &"liveFiles".into()).ok()?;
    js_sys::Reflect::get(&files, &path.into()).ok()?.as_string()
}

#[cfg(test)]
mod tests {
    use super::with_files_replaced;

    #[test]
    fn each_marked_file_is_replaced_and_all_other_text_stays() {
        let marked = "a{}/*file b.css*/old/*end of file*//*file gone.css*/kept/*end of file*/c{}";
        let read = |path: &str| (path == "b.css").then(|| "new".to_string());
        assert_eq!(with_files_replaced(marked, read), "a{}new/*file gone.css*/keptc{}");
    }
}
