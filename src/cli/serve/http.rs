//! A minimal HTTP server for static files on this machine. xtask and the browser tests include this file too.
//!
//! Every connection gets its own thread and carries one request. A browser opens connections that it may never use, so with a
//! pool of threads a request can wait behind an idle connection indefinitely.

use std::io::{self, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::thread;

/// The most bytes of a request's line and headers. Browsers send the cookies of every other local server too.
const HEAD_BYTES_MAX: usize = 256 * 1024;

/// A request that is waiting for its response.
pub struct Request {
    connection: TcpStream,
    url: String,
    wants_body: bool,
}

impl Request {
    /// Returns `None` if the connection ends without a valid request.
    fn read(mut connection: TcpStream) -> Option<Request> {
        let (mut head, mut chunk) = (Vec::new(), [0; 4096]);
        while head.len() < HEAD_BYTES_MAX {
            let length = connection.read(&mut chunk).ok().filter(|length| *length > 0)?;
            head.extend_from_slice(&chunk[..length]);
            let mut headers = [httparse::EMPTY_HEADER; 128];
            let mut parsed = httparse::Request::new(&mut headers);
            if parsed.parse(&head).ok()?.is_complete() {
                let (url, wants_body) = (parsed.path?.to_string(), parsed.method? != "HEAD");
                return Some(Request { connection, url, wants_body });
            }
        }
        None
    }

    /// The path of the address, without its query.
    pub fn path(&self) -> &str {
        self.url.split(['?', '#']).next().unwrap_or_default()
    }
}

/// Passes every request to `respond`, until the process ends. Its errors are ignored, because they mean that the browser has
/// closed the connection.
pub fn serve(listener: &TcpListener, respond: impl Fn(Request) -> io::Result<()> + Sync) {
    thread::scope(|scope| {
        for connection in listener.incoming().flatten() {
            let respond = &respond;
            scope.spawn(move || Request::read(connection).map(respond));
        }
    });
}

/// Responds with `more` header lines, and closes the connection. Browsers must revalidate the file unless `more` says otherwise.
pub fn answer(
    Request { mut connection, wants_body, .. }: Request,
    status: &str,
    mime: &str,
    more: &str,
    length: u64,
    body: &mut dyn Read,
) -> io::Result<()> {
    let caching = if more.contains("Cache-Control") { "" } else { "Cache-Control: no-cache\r\n" };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {mime}\r\nContent-Length: {length}\r\n\
         {caching}Connection: close\r\n{more}\r\n"
    );
    connection.write_all(head.as_bytes())?;
    if wants_body {
        io::copy(body, &mut connection)?;
    }
    Ok(())
}

/// Redirects the address of a folder that lacks its final slash, because the relative links of the folder's page need it.
pub fn redirect_to_folder(request: Request) -> io::Result<()> {
    let (path, query) = request.url.split_at(request.path().len());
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
