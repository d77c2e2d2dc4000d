//! The source code that implements a protocol's rules. It is in a separate file that is fetched on demand.

use crate::web::browser::{deployment, files};
use js_sys::{JSON, Reflect};
use quorarium_engine::protocol::fact::Site;
use quorarium_engine::translation::tr;
use std::pin::Pin;
use wasm_bindgen::JsValue;

/// A part of a source file.
#[derive(Clone, Debug, PartialEq)]
pub struct Excerpt {
    /// The file name and the number of the excerpt's first line.
    pub place: String,
    /// The zero-based index of the line that cites the rule.
    pub cites: usize,
    pub text: String,
}

/// A protocol's excerpts by rule id, or the error from loading them.
pub type File = Result<JsValue, String>;

/// A file that is being fetched.
pub type Fetch = Pin<Box<dyn Future<Output = File>>>;

/// Fetches a protocol's excerpts.
pub fn fetch(protocol: &str) -> Fetch {
    let address = deployment::content(&format!("./sources/{protocol}.json"));
    Box::pin(async move {
        let bytes = files::fetch(&address).await?;
        let text = String::from_utf8_lossy(&bytes);
        JSON::parse(&text).map_err(|error| files::message(&error))
    })
}

/// The download state of the excerpts.
#[derive(Default)]
pub struct Sources {
    /// Whether the reader has just asked for a rule's source code.
    pub is_wanted: bool,
    is_coming: bool,
    file: Option<File>,
}

impl Sources {
    /// True if the download should start now: the reader has just opened a rule's source code, and the file is neither
    /// loaded nor loading.
    pub fn need(&mut self, is_shown: bool) -> bool {
        let is_here = matches!(self.file, Some(Ok(_)));
        let is_needed = std::mem::take(&mut self.is_wanted) && is_shown && !is_here;
        is_needed && !std::mem::replace(&mut self.is_coming, true)
    }

    /// True if the last download has failed.
    pub fn has_failed(&self) -> bool {
        matches!(self.file, Some(Err(_)))
    }

    /// Stores the result of the download.
    pub fn receive(&mut self, file: File) {
        (self.is_coming, self.file) = (false, Some(file));
    }

    /// Returns a rule's excerpt or an error message, or `None` while the file is loading.
    pub fn of(&self, rule: &str) -> Option<Result<Excerpt, String>> {
        self.at(rule, Site::default())
    }

    /// The same for the line that cited the rule in a step, if several lines can cite it.
    pub(super) fn at(&self, rule: &str, site: Site) -> Option<Result<Excerpt, String>> {
        let file = match self.file.as_ref()? {
            Ok(file) => file,
            Err(words) => return Some(Err(words.clone())),
        };
        let read = |from: &JsValue, name: &str| Reflect::get(from, &JsValue::from_str(name)).ok();
        let entry = |key: &str| read(file, key).filter(JsValue::is_object);
        let own = site.name().and_then(|site| entry(&format!("{rule}@{site}")));

        let excerpt = own.or_else(|| entry(rule)).and_then(|found| {
            let text = |name: &str| read(&found, name)?.as_string();
            let number = |name: &str| Some(read(&found, name)?.as_f64()? as usize);
            let place = tr!("{file}, line {line}", file = text("file")?, line = number("first")?);
            Some(Excerpt { place, cites: number("cites")?, text: text("text")? })
        });
        Some(excerpt.ok_or_else(|| tr!("no excerpt was found for this rule").to_string()))
    }
}
