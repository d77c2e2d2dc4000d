//! Our source for a protocol's rules: a file beside the page, fetched when the reader asks for it.

use crate::language::tr;
use crate::web::browser::files;
use js_sys::{JSON, Reflect};
use std::pin::Pin;
use wasm_bindgen::JsValue;

/// A part of a source file.
#[derive(Clone, Debug, PartialEq)]
pub struct Excerpt {
    /// The file, and the number of its first line that is shown.
    pub place: String,
    /// The line, from 0, that cites the rule.
    pub cites: usize,
    /// The lines.
    pub text: String,
}

/// The excerpts of a file, by the rules' ids, or why they are not here.
pub type File = Result<JsValue, String>;

/// A file that is being fetched.
pub type Fetch = Pin<Box<dyn Future<Output = File>>>;

/// Fetches the file of a protocol.
pub fn fetch(protocol: &str) -> Fetch {
    let address = format!("./sources/{protocol}.json");
    Box::pin(async move {
        let bytes = files::fetch(&address).await?;
        let text = String::from_utf8_lossy(&bytes);
        JSON::parse(&text).map_err(|error| files::message(&error))
    })
}

/// The file, being fetched or here.
#[derive(Default)]
pub struct Sources {
    /// The reader asked for our source of a rule.
    pub is_wanted: bool,
    is_coming: bool,
    file: Option<File>,
}

impl Sources {
    /// True if the file is to be fetched now: the reader has just asked for it and it is shown, and it is neither here
    /// nor being fetched.
    pub fn need(&mut self, is_shown: bool) -> bool {
        let is_here = matches!(self.file, Some(Ok(_)));
        let is_needed = std::mem::take(&mut self.is_wanted) && is_shown && !is_here;
        is_needed && !std::mem::replace(&mut self.is_coming, true)
    }

    /// The file came, or did not.
    pub fn came(&mut self, file: File) {
        (self.is_coming, self.file) = (false, Some(file));
    }

    /// The source for a rule, or why it cannot be shown; none while it is being fetched.
    pub fn of(&self, rule: &str) -> Option<Result<Excerpt, String>> {
        let file = match self.file.as_ref()? {
            Ok(file) => file,
            Err(words) => return Some(Err(words.clone())),
        };
        let read = |from: &JsValue, name: &str| Reflect::get(from, &JsValue::from_str(name)).ok();
        let excerpt = read(file, rule).filter(JsValue::is_object).and_then(|found| {
            let text = |name: &str| read(&found, name)?.as_string();
            let number = |name: &str| Some(read(&found, name)?.as_f64()? as usize);
            let place = tr!("{file}, line {line}", file = text("file")?, line = number("first")?);
            Some(Excerpt { place, cites: number("cites")?, text: text("text")? })
        });
        Some(excerpt.ok_or_else(|| tr!("no excerpt was found for this rule").to_string()))
    }
}
