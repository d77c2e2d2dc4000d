//! The address that Quorarium is served from, and whether other people can reach it.

use quorarium_engine::translation::tr;
use std::net::Ipv4Addr;

/// The page's URL as an embed's code names it. The single-file page cannot be framed, so it uses the URL that was configured at
/// build time, or else a folder on the author's own site.
#[cfg(target_arch = "wasm32")]
pub fn public_page() -> String {
    use crate::web::browser::location;
    match location::has_folder() {
        true => location::page().split('?').next().unwrap_or_default().to_string(),
        false => quorarium_core::PUBLIC_URL.unwrap_or("/quorarium/").to_string(),
    }
}

/// The URL of the folder that an author has typed, with a slash at its end. It is `None` if nothing was typed.
pub fn typed_folder(typed: &str) -> Option<String> {
    let address = typed.trim().split(['?', '#']).next().filter(|it| !it.is_empty())?;
    let folder = address.trim_end_matches("index.html").trim_end_matches("embed.js");

    // The URL goes into HTML, Markdown, TOML and Python as it is.
    let encoded = |sign: char| match " \"'<>()\\`{}".contains(sign) {
        true => format!("%{:02X}", u32::from(sign)),
        false => sign.to_string(),
    };
    Some(folder.trim_end_matches('/').chars().map(encoded).collect::<String>() + "/")
}

/// A warning for the author about the folder that they have typed.
pub fn folder_warning(folder: &str) -> Option<&'static str> {
    if folder.contains("://") {
        return warning(folder);
    }
    (!folder.starts_with('/')).then(|| tr!("This address is relative to each of your pages. For another host, start it with https://."))
}

/// A warning for the author if a link or an embed with this URL will not work for everyone.
pub fn warning(url: &str) -> Option<&'static str> {
    let Some((scheme, rest)) = url.split_once("://") else {
        return Some(tr!(
            "This offline copy has no web address, so the code works only once you have unpacked a release of Quorarium as /quorarium/ on your site."
        ));
    };
    let host = rest.split(['/', ':', '?', '#']).next().unwrap_or_default();
    let ip = host.parse::<Ipv4Addr>().ok();
    let is_own = ip.is_some_and(|it| it.is_loopback() || it.is_unspecified())
        || host.rsplit('.').next() == Some("localhost")
        || rest.starts_with("[::1]");
    let is_private =
        ip.is_some_and(|it| it.is_private() || it.is_link_local()) || host.ends_with(".local");
    Some(match scheme {
        "file" => tr!(
            "This works only on your computer, because Quorarium is running from a file. To share it, use a copy of Quorarium on a web server."
        ),
        _ if is_own => tr!(
            "This works only on your computer, because Quorarium is running on localhost. To share it, use a copy of Quorarium on a public server."
        ),
        _ if is_private => tr!(
            "This works only inside your network, because Quorarium is running at a private address."
        ),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_is_read_as_people_type_it() {
        for typed in
            ["/my docs", " /my docs/ ", "/my docs/embed.js", "/my%20docs/index.html#/lab/raft"]
        {
            assert_eq!(typed_folder(typed).as_deref(), Some("/my%20docs/"), "{typed}");
        }
        assert_eq!(typed_folder(" "), None);

        let folders = ["/q/", "https://example.org/", "example.org/", "http://localhost/"];
        assert_eq!(folders.map(|it| folder_warning(it).is_some()), [false, false, true, true]);
    }

    #[test]
    fn only_a_public_address_gets_no_warning() {
        for (url, words) in [
            ("http://localhost:8080/", "on localhost"),
            ("http://q.localhost/#/lab/raft", "on localhost"),
            ("http://127.0.0.1:8080/q/", "on localhost"),
            ("http://0.0.0.0:8000/", "on localhost"),
            ("http://[::1]:8000/", "on localhost"),
            ("file:///C:/q/quorarium.html", "from a file"),
            ("http://192.168.1.20/", "private address"),
            ("http://laptop.local:8000/", "private address"),
            ("/quorarium/", "offline copy"),
        ] {
            assert!(warning(url).is_some_and(|it| it.contains(words)), "{url}");
        }
        for url in [
            "https://example.org/localhost/",
            "https://localhost.example.org/",
            "http://172.32.0.1/",
        ] {
            assert_eq!(warning(url), None, "{url}");
        }
    }
}
