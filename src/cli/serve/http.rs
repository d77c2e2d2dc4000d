//! A minimal HTTP server for static files on this machine. xtask and the browser tests include this file too.
//!
//! Every connection gets its own thread and carries one request. A browser opens connections that it may never use, so with a
//! pool of threads a request can wait behind an idle connection indefinitely.
//!
//! Listening on 127.0.0.1 does not keep other websites out, because a site can point its own name at that address (DNS
//! rebinding). So the server also checks the name under which it is asked.

use percent_encoding::percent_decode_str;
use std::io::{self, Read, Write};
use std::net::{IpAddr, TcpListener, TcpStream};
use std::path::Path;
use std::{env, thread};

/// The most bytes of a request's line and headers. Browsers send the cookies of every other local server too.
const HEAD_BYTES_MAX: usize = 256 * 1024;

/// Names that no website can own. Each also stands for its subdomains.
const LOCAL_NAMES: [&str; 4] =
    ["localhost", "localhost.localdomain", "ip6-localhost", "host.docker.internal"];

/// The environment variable that lists further names, separated by commas, for a proxy or a tunnel.
const ALLOWED_HOSTS: &str = "QUORARIUM_ALLOWED_HOSTS";

/// A request that is waiting for its response.
pub struct Request {
    connection: TcpStream,
    url: String,
    /// The `Host` header. Browsers always send it.
    host: Option<String>,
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
                let host = parsed.headers.iter().find(|it| it.name.eq_ignore_ascii_case("host"));
                let host = host.map(|it| String::from_utf8_lossy(it.value).into_owned());
                return Some(Request { connection, url, host, wants_body });
            }
        }
        None
    }

    /// The path of the address, without its query.
    pub fn path(&self) -> &str {
        self.url.split(['?', '#']).next().unwrap_or_default()
    }
}

/// Passes every request for this machine to `respond`, until the process ends. Its errors are ignored, because they mean that
/// the browser has closed the connection.
pub fn serve(listener: &TcpListener, respond: impl Fn(Request) -> io::Result<()> + Sync) {
    let allowed = env::var(ALLOWED_HOSTS).unwrap_or_default();
    let handle = &|request: Request| {
        let is_foreign = request.host.as_deref().is_some_and(|host| !is_allowed(host, &allowed));
        if is_foreign { reject_host(request) } else { respond(request) }
    };
    thread::scope(|scope| {
        for connection in listener.incoming().flatten() {
            scope.spawn(move || Request::read(connection).map(handle));
        }
    });
}

/// True for an IP address, a local name, or a name in the list. The port does not matter, because it may be forwarded.
fn is_allowed(host: &str, list: &str) -> bool {
    let name = host_name(host);
    let mut known = LOCAL_NAMES.into_iter().chain(list.split(',')).map(host_name);
    name.parse::<IpAddr>().is_ok()
        || known.any(|it| !it.is_empty() && (name == it || name.ends_with(&format!(".{it}"))))
}

/// A host in lowercase, without its port, its outer dots or the brackets of an IPv6 address.
fn host_name(host: &str) -> String {
    let host = host.trim();
    let end = if host.starts_with('[') { ']' } else { ':' };
    host.split(end).next().unwrap_or_default().trim_matches(['[', '.']).to_ascii_lowercase()
}

fn reject_host(request: Request) -> io::Result<()> {
    let text = format!(
        "This server rejects requests for names other than localhost, so that websites cannot read your files.\n\
         To use a proxy or a tunnel, restart the server with its name in the environment variable {ALLOWED_HOSTS}.\n"
    );
    send(request, "403 Forbidden", "error.txt", "", text.as_bytes())
}

/// The name of the file that a path asks for, below the root of a site. It is `None` if the path could lead out of the site.
pub fn file_name(path: &str) -> Option<String> {
    let path = percent_decode_str(path.split(['?', '#']).next()?).decode_utf8().ok()?;
    let parts = Vec::from_iter(path.split('/').filter(|part| !["", "."].contains(part)));

    // The system would treat a part with one of these signs as a path of its own.
    let escapes = |part: &&str| *part == ".." || part.contains(['\\', ':', '\0']);
    (!parts.iter().any(escapes)).then(|| parts.join("/"))
}

/// Responds as a static host would to a request for `path`, which is relative to the site. `read` gets the name of a file, and
/// `more` holds extra header lines to send with it.
pub fn respond(
    request: Request,
    path: &str,
    more: &str,
    read: impl Fn(&str) -> Option<Vec<u8>>,
) -> io::Result<()> {
    if let Some(name) = file_name(path) {
        if let Some(bytes) = read(&name) {
            return send(request, "200 OK", &name, more, &bytes);
        }

        let index = format!("{name}/index.html");
        match read(index.trim_start_matches('/')) {
            Some(_) if !request.path().ends_with('/') => return redirect_to_folder(request),
            Some(bytes) => return send(request, "200 OK", &index, more, &bytes),
            None => {}
        }
    }
    send(
        request,
        "404 Not Found",
        "missing.txt",
        "",
        format!("file not found: {path}\n").as_bytes(),
    )
}

/// Responds with the contents of a file, whose name decides its type.
pub fn send(
    request: Request,
    status: &str,
    name: &str,
    more: &str,
    mut bytes: &[u8],
) -> io::Result<()> {
    answer(request, status, mime(Path::new(name)), more, bytes.len() as u64, &mut bytes)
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
fn redirect_to_folder(request: Request) -> io::Result<()> {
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
