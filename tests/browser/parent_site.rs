//! A site of somebody else: the pages of `tests/browser/parent_site/` on a port, and so an origin, of their own, under
//! a strict policy.

use std::fs;
use std::path::PathBuf;
use std::sync::OnceLock;

use thirtyfour::prelude::*;

use crate::page::Page;
use crate::site::files::Request;
use crate::site::{self, files, origin};

/// The address of the site.
pub fn base() -> &'static str {
    static BASE: OnceLock<String> = OnceLock::new();
    BASE.get_or_init(|| site::served_by("/", answer))
}

/// The same server under another name, and so of a third origin.
pub fn stranger() -> String {
    base().replace("127.0.0.1", "localhost")
}

/// Answers with a file, where `{{page}}` is the address of our page and `{{stranger}}` that of the third origin.
fn answer(request: Request, name: &str) -> std::io::Result<()> {
    let is_name = |letter: char| letter.is_ascii_alphanumeric() || letter == '.';
    let path = folder().join(if name.chars().all(is_name) { name } else { "" });
    let Ok(text) = fs::read_to_string(&path) else {
        return files::answer(request, "404 Not Found", "text/plain", "", 0, &mut &b""[..]);
    };
    let stranger = stranger();
    let text = text.replace("{{page}}", site::base()).replace("{{stranger}}", &stranger);
    let page = origin(site::base());
    let policy = match name {
        // The policy of a stranger's page is the stranger's affair.
        "stub.html" | "stranger.html" => String::new(),
        _ => format!(
            "Content-Security-Policy: default-src 'none'; script-src {page}; style-src 'self'; \
             frame-src {page} {}; base-uri 'none'\r\n",
            origin(&stranger)
        ),
    };
    let mime = files::mime(&path);
    files::answer(request, "200 OK", mime, &policy, text.len() as u64, &mut text.as_bytes())
}

fn folder() -> PathBuf {
    site::root().join("tests/browser/parent_site")
}

impl Page {
    /// Opens a page of the other site.
    pub async fn elsewhere(&self, name: &str) -> WebDriverResult<()> {
        self.goto("about:blank").await?;
        self.goto(&format!("{}{name}", base())).await?;
        // On a busy machine the driver sometimes takes the end of the empty page for that of this one.
        let loaded = "location.href !== 'about:blank' && document.readyState === 'complete'";
        self.until("a page of somebody else", loaded).await
    }
}
