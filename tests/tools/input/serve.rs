//! What `serve` and `open` respond with. The browser tests use them with the real web app.

use super::CASES;
use crate::support::program::{PROGRAM, file, folder, quorarium, written};
use crate::support::serving::Serving;
use base64::prelude::{BASE64_STANDARD, Engine};
use flate2::read::DeflateDecoder;
use std::io::Write;
use std::net::TcpStream;
use std::process::Command;

fn start(arguments: &[&str], name: &str) -> Serving {
    let page = folder(name);
    written(&page, "index.html", "<head></head>");
    Serving::start(Command::new(PROGRAM), arguments, &page.to_string_lossy())
}

fn get(serving: &Serving, path: &str) -> Option<Vec<u8>> {
    let root = serving.address.split('#').next().unwrap();
    let agent: ureq::Agent = ureq::Agent::config_builder().proxy(None).build().into();
    agent.get(format!("{root}{path}")).call().ok()?.body_mut().read_to_vec().ok()
}

#[test]
fn a_preview_has_the_compiled_lessons_and_no_other_file() {
    let serving = start(&["serve", &format!("{CASES}/lessons/with-readme")], "page-of-preview");
    assert!(
        serving.address.starts_with("http://127.0.0.1:")
            && serving.address.ends_with("/#/learn?course=preview")
    );
    assert!(String::from_utf8(get(&serving, "").unwrap()).unwrap().contains("__reload.js?0"));
    let is_served = |path| get(&serving, path).is_some();
    assert_eq!(["preview/course.list", "preview/mine.lesson"].map(is_served), [true; 2]);
    assert_eq!(["preview/README.md", "Cargo.toml", "%2e%2e/Cargo.toml"].map(is_served), [false; 3]);
}

#[test]
fn a_lesson_that_begins_with_an_exercise_opens_on_the_page_for_code() {
    let serving = start(&["serve", "content/exercises/fix-raft.md"], "page-of-exercise");
    assert!(serving.address.ends_with("/#/write?file=preview/fix-raft.lesson"));
    assert!(get(&serving, "preview/fix-raft.lesson").is_some());
}

#[test]
fn a_folder_is_served_by_its_index_with_or_without_the_final_slash() {
    let page = folder("page-with-folders");
    written(&page, "index.html", "<head></head>");
    std::fs::create_dir_all(page.join("learn/quorums")).unwrap();
    written(&page.join("learn/quorums"), "index.html", "a lesson");
    let serving = Serving::start(Command::new(PROGRAM), &["serve"], &page.to_string_lossy());
    for path in ["learn/quorums/", "learn/quorums?from=mail", "learn/quorums/index.html"] {
        assert_eq!(get(&serving, path), Some(b"a lesson".to_vec()), "{path}");
    }
    assert_eq!(get(&serving, "learn/"), None);
}

#[test]
fn a_file_with_a_space_or_an_accent_in_its_name_is_served() {
    let page = folder("page-with-spaces");
    written(&page, "index.html", "<head></head>");
    written(&page, "week 1é.scenario", "a story");
    let serving = Serving::start(Command::new(PROGRAM), &["serve"], &page.to_string_lossy());
    assert_eq!(get(&serving, "week%201%C3%A9.scenario"), Some(b"a story".to_vec()));
}

#[test]
fn the_single_file_is_assembled_from_its_template() {
    let page = folder("page-with-template");
    let (head, tail) = ("<script type=\"application/octet-stream\" id=\"files\">", "</script>");
    written(&page, "index.html", "<head></head>");
    written(&page, "a.wasm", "program");
    written(&page, "quorarium.template", format!("{head}[\"a.wasm\"]{tail}"));
    let serving = Serving::start(Command::new(PROGRAM), &["serve"], &page.to_string_lossy());
    let file = String::from_utf8(get(&serving, "quorarium.html").unwrap()).unwrap();
    let packed = file.strip_circumfix(head, tail).unwrap();
    let packed = BASE64_STANDARD.decode(packed).unwrap();
    let files = std::io::read_to_string(DeflateDecoder::new(&packed[..])).unwrap();
    assert_eq!(files, "[[\"a.wasm\",7]]\nprogram");
}

#[test]
fn idle_connections_and_invalid_requests_do_not_hold_up_a_request() {
    let serving = start(&["serve"], "page-with-idle-connections");
    let host = serving.address.split('/').nth(2).unwrap();
    let mut idle: Vec<_> = (0..50).map(|_| TcpStream::connect(host).unwrap()).collect();
    idle[0].write_all(b"GET / HTTP/1.1\r\nHost").unwrap();
    idle[1].write_all(b"\xff\x00 not HTTP\r\n\r\n").unwrap();
    assert!(get(&serving, "?from=mail").is_some());
}

#[test]
fn only_local_names_and_allowed_hosts_are_served() {
    let page = folder("page-for-hosts");
    written(&page, "index.html", "<head></head>");
    let mut command = Command::new(PROGRAM);
    command.env("QUORARIUM_ALLOWED_HOSTS", "proxy.example, .Tunnel.example,");
    let serving = Serving::start(command, &["serve"], &page.to_string_lossy());
    let response = |host: &str| {
        let mut connection =
            TcpStream::connect(serving.address.split('/').nth(2).unwrap()).unwrap();
        connection.write_all(format!("GET / HTTP/1.1\r\nhost: {host}\r\n\r\n").as_bytes()).unwrap();
        std::io::read_to_string(connection).unwrap()
    };
    for host in [
        "localhost",
        "LOCALHOST.:9000",
        "course.localhost:80",
        "127.0.0.1:1",
        "[::1]:8080",
        "192.0.2.7:8080",
        "proxy.example:443",
        "abc.tunnel.example",
    ] {
        assert!(response(host).starts_with("HTTP/1.1 200"), "{host}");
    }
    for host in [
        "other.example",
        "localhost.other.example:8080",
        "127.0.0.1.example",
        "notlocalhost",
        "myproxy.example",
        "",
    ] {
        let response = response(host);
        assert!(response.starts_with("HTTP/1.1 403") && !response.contains("<head>"), "{host}");
        assert!(response.contains("QUORARIUM_ALLOWED_HOSTS"));
    }
}

#[cfg(unix)]
#[test]
fn a_link_is_followed_only_inside_the_page() {
    let top = folder("page-with-links");
    let page = top.join("page");
    std::fs::create_dir_all(page.join("fonts")).unwrap();
    written(&top, "private.txt", "private");
    written(&page, "index.html", "<head></head>");
    written(&page.join("fonts"), "a.txt", "font");
    for (link, target) in [
        ("current", "page"),
        ("page/type", "fonts"),
        ("page/b.txt", "fonts/a.txt"),
        ("page/out.txt", "../private.txt"),
        ("page/up", ".."),
        ("page/fonts/circle", ".."),
        ("page/broken", "nothing"),
    ] {
        std::os::unix::fs::symlink(target, top.join(link)).unwrap();
    }
    let serving =
        Serving::start(Command::new(PROGRAM), &["serve"], &top.join("current").to_string_lossy());
    let is_served = |path| get(&serving, path).is_some();
    assert_eq!(["type/a.txt", "b.txt"].map(is_served), [true; 2]);
    assert_eq!(["out.txt", "up/private.txt", "fonts/circle/b.txt"].map(is_served), [false; 3]);
}

#[test]
fn open_leads_to_the_page_for_its_kind_of_scenario() {
    for (name, place) in [
        ("zab/truncate", "lab/zab"),
        ("compare/one-command", "compare"),
        ("speed/disk", "speed"),
        ("multi-raft/calm", "multi-raft"),
    ] {
        let serving = start(&["open", name, "--no-browser"], "page-of-open");
        assert!(serving.address.contains(&format!("/#/{place}?s=1")), "{}", serving.address);
    }
    let requests: String =
        (0..4_000_u64).map(|at| format!("request x={}\n", at * at * 7_919 % 1_000_003)).collect();
    let text = format!("cluster raft 3\n{requests}");
    let serving = start(&["open", &file("long.scenario", &text), "--no-browser"], "page-of-open");
    assert!(serving.address.ends_with("#/lab/raft?file=preview/opened.scenario"));
    assert_eq!(get(&serving, "preview/opened.scenario"), Some(text.into_bytes()));
}

#[test]
fn a_wrong_argument_is_reported_before_the_web_app_is_built() {
    let wrong = file("unopened.scenario", "cluster raft 3\ncrsh A");
    for call in [&["open", &*wrong][..], &["serve", "no such folder"], &["serve", "--page", "docs"]]
    {
        let (code, printed, _) = quorarium(call);
        assert_eq!((code, &*printed), (Some(2), ""), "{call:?}");
    }
}
