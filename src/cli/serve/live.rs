//! A server on this machine only, whose page reloads when its contents change. xtask includes this file too.

use std::io::ErrorKind;
use std::net::TcpListener;

/// The number of further ports that are tried if the wanted one is in use.
const TRIES: u16 = 20;

/// Listens on the first free port from the wanted one on, and returns that port. Port 0 asks the system for any free one.
pub fn listen(wanted: u16) -> Result<(TcpListener, u16), String> {
    const ADVICE: &str = "choose another with --port";
    let last = wanted.saturating_add(TRIES);
    for port in wanted..=last {
        match TcpListener::bind(("127.0.0.1", port)) {
            Ok(listener) => {
                let port = listener.local_addr().map_or(port, |address| address.port());
                return Ok((listener, port));
            }
            Err(error) if error.kind() == ErrorKind::AddrInUse => {}
            Err(error) => {
                return Err(format!("could not listen on port {port} ({error}): {ADVICE}"));
            }
        }
    }
    Err(format!("ports {wanted} to {last} are in use: {ADVICE}"))
}

/// The name and the text of a file that takes part in reloading, if a path asks for one. The page reloads when `version`
/// changes.
pub fn live_file(
    path: &str,
    version: u64,
    index: impl FnOnce() -> Option<String>,
) -> Option<(&'static str, String)> {
    match path {
        "/" | "/index.html" => Some(("index.html", reloading(&index()?, version))),
        "/__reload.js" => Some(("reload.js", include_str!("reload.js").to_string())),
        "/__build" => Some(("build.txt", version.to_string())),
        _ => None,
    }
}

/// A page with the script that reloads it once the server has another version.
pub fn reloading(page: &str, version: u64) -> String {
    let script = format!("<script type=\"module\" src=\"/__reload.js?{version}\"></script>");
    page.replacen("</head>", &format!("{script}\n</head>"), 1)
}
