//! HTTP responses for files. xtask and the browser tests include this file too.

use std::io::{self, Read, Write};
use std::path::Path;
use tiny_http::{Method, Request};

/// Answers, with `more` header lines, and lets the connection end with it.
///
/// A browser opens half a dozen connections at once and keeps them. The server has a thread for each, but hands two
/// that come in the same moment to one thread now and then: the second would wait until the first one's browser lets go
/// of it.
pub fn answer(
    request: Request,
    status: &str,
    mime: &str,
    more: &str,
    length: u64,
    body: &mut dyn Read,
) -> io::Result<()> {
    let has_body = *request.method() != Method::Head;
    let mut writer = request.into_writer();
    write!(
        writer,
        "HTTP/1.1 {status}\r\nContent-Type: {mime}\r\nContent-Length: {length}\r\n\
         Cache-Control: no-cache\r\nConnection: close\r\n{more}\r\n"
    )?;
    if has_body {
        io::copy(body, &mut writer)?;
    }
    writer.flush()
}

/// Redirects the address of a folder that lacks its final slash, because the relative links of the folder's page need it.
pub fn redirect_to_folder(request: Request) -> io::Result<()> {
    let (path, query) =
        request.url().split_at(request.url().find('?').unwrap_or(request.url().len()));
    let location =
        format!("Location: ./{}/{query}\r\n", path.rsplit('/').next().unwrap_or_default());
    answer(request, "302 Found", "text/plain", &location, 0, &mut io::empty())
}

/// The type that a browser needs: it compiles wasm while it loads only under its right name.
pub fn mime(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("css") => "text/css; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("json" | "map") => "application/json",
        Some("webmanifest") => "application/manifest+json",
        Some("xml") => "application/xml",
        Some("png") => "image/png",
        Some("ico") => "image/x-icon",
        Some("woff2") => "font/woff2",
        Some("md") => "text/markdown; charset=utf-8",
        Some("txt" | "scenario") => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}
