//! The manual: it agrees with the code, and every link of the published pages leads somewhere.

mod labeled_picture;
mod lists;
mod numbers;
mod reading;
mod readme;

use crate::support::files::files_below;
use crate::support::program::{folder, quorarium};
use quorarium_core::catalog::find_protocol;
use quorarium_core::lesson::course::lessons;
use quorarium_core::lesson::path::LearningPath;
use quorarium_core::link::ready::ReadyLab;
use quorarium_core::link::route::Route;
use quorarium_core::link::{Link, QUESTION_PARAMETERS, Source};
use quorarium_core::scenario::presets;
use quorarium_core::site::reference;
use quorarium_core::tools::compare::find_comparison;
use quorarium_core::tools::exercise::catalog::find_exercise_lesson;
use quorarium_core::tools::practice::topics::TOPICS;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

const MANUAL: &str = "learn/manual/";

/// The other files of the site that the manual may refer to, besides those that are copied from `static/`.
const GENERATED_BY_THE_BUILD: [&str; 3] = ["learn/index.html", "learn/prefetch.js", "llms.txt"];

/// The manual's files and the scenario reference, by their paths in the site.
fn published() -> BTreeMap<String, String> {
    let out = folder("manual");
    let (code, _, error) = quorarium(&["compile-manual", ".", &out.to_string_lossy()]);
    assert_eq!(code, Some(0), "{error}");
    let files = fs::read_dir(out).unwrap().map(Result::unwrap).map(|file| {
        let path = format!("{MANUAL}{}", file.file_name().display());
        (path, String::from_utf8_lossy_owned(fs::read(file.path()).unwrap()))
    });
    files.chain([("reference.html".to_string(), reference::page())]).collect()
}

/// The texts that follow `start`, each up to the next quote.
fn quoted<'a>(text: &'a str, start: &'a str) -> impl Iterator<Item = String> {
    text.split(start).skip(1).map(|rest| rest.split('"').next().unwrap().replace("&amp;", "&"))
}

/// The address from the root of the site that a link in one of its files leads to. No link may leave the site's folder,
/// because that can be anywhere on a host.
fn resolved(from: &str, link: &str) -> String {
    assert!(!link.starts_with('/'), "{from} links to the root of the host: {link}");
    if link.starts_with('#') {
        return format!("{from}{link}");
    }
    let mut folders: Vec<&str> = from.split_inclusive('/').filter(|it| it.ends_with('/')).collect();
    let mut link = link.trim_start_matches("./");
    while let Some(rest) = link.strip_prefix("../") {
        folders.pop().unwrap_or_else(|| panic!("{from} links out of the site"));
        link = rest;
    }
    folders.concat() + link
}

fn exists(address: &str, site: &BTreeMap<String, String>) -> bool {
    let (path, anchor) = address.split_once('#').unwrap_or((address, ""));
    if path.is_empty() {
        return is_page_of_the_app(anchor);
    }
    let path = if path.ends_with('/') { format!("{path}index.html") } else { path.to_string() };
    match site.get(&path) {
        Some(page) => anchor.is_empty() || page.contains(&format!(" id=\"{anchor}\"")),
        None => {
            let is_copied = Path::new("static").join(&path).is_file();
            anchor.is_empty() && (is_copied || GENERATED_BY_THE_BUILD.contains(&&*path))
        }
    }
}

/// The parameters of a lab's address, without those that open one of its panels.
fn of_the_run(query: &str) -> String {
    let name = |parameter: &str| parameter.split('=').next().unwrap_or_default().to_string();
    let is_of_a_panel = |name: String| name == "story" || QUESTION_PARAMETERS.contains(&&*name);
    Vec::from_iter(query.split('&').filter(|it| !is_of_a_panel(name(it)))).join("&")
}

/// True if the route names a page, and anything that it opens there is built in.
pub fn is_page_of_the_app(address: &str) -> bool {
    let route = Route::parse(address);
    let id = |name: &str| name.split('/').next().unwrap_or_default().to_string();
    let has_content = match &route {
        Route::Lab { query, .. } if ReadyLab::of_query(query).is_some() => !address.contains('?'),
        Route::Lab { protocol, query } => match Link::parse(&of_the_run(query)) {
            (_, problems) if !problems.is_empty() => false,
            (Link { source: Some(Source::Named(name)), .. }, _) => presets::exists(protocol, &name),
            _ => true,
        },
        Route::Learn { lesson, query } => {
            let is_path = |id| LearningPath::built_in().iter().any(|path| path.id == id);
            (lesson.is_empty() || lessons().any(|it| it.id == id(lesson)))
                && query.strip_prefix("path=").is_none_or(is_path)
        }
        Route::Write { name, .. } => name.is_empty() || find_exercise_lesson(&id(name)).is_some(),
        Route::Practice { family, .. } => {
            family.is_empty() || TOPICS.iter().any(|it| it.0 == family)
        }
        Route::Compare { script, .. } => script.is_empty() || find_comparison(script).is_some(),
        Route::Find { name, .. } => {
            ["", "adversary"].contains(&&**name) || find_protocol(name).is_some()
        }
        _ => true,
    };
    has_content && route.problem().is_none()
}

#[test]
fn every_link_and_anchor_of_the_published_manual_resolves() {
    let site = published();
    let mut addresses = Vec::new();
    for (from, text) in &site {
        let links = ["href=\"", "src=\"", "url(\""].into_iter().flat_map(|it| quoted(text, it));
        let links = links.filter(|link| !link.starts_with("https://"));
        addresses.extend(links.map(|link| (from, resolved(from, &link))));
    }
    let (search, sections) = site.get_key_value(&format!("{MANUAL}search.txt")).unwrap();
    for line in sections.lines() {
        let fields: Vec<&str> = line.split('\t').collect();
        assert!(fields.len() == 5 && !fields[..4].contains(&""), "{line}");
        addresses.push((search, fields[0].to_string()));
    }
    let (answers, places) = site.get_key_value(&format!("{MANUAL}answers.txt")).unwrap();
    for address in places.lines().filter_map(|line| line.split('\t').nth(1)) {
        addresses.push((answers, address.trim_start_matches("./").to_string()));
    }
    assert!(addresses.iter().any(|(_, address)| address == "#/write/fix-raft"));
    addresses.retain(|(_, address)| !exists(address, &site));
    assert!(addresses.is_empty(), "these links are dead: {addresses:#?}");
}

#[test]
fn a_dead_link_is_found() {
    let site = published();
    for address in [
        "learn/manual/none.html",
        "learn/manual/lab.html#none",
        "reference.html#none",
        "#/none",
        "#/lab/none",
        "#/lab/raft?scenario=none",
        "#/lab/raft?v=none",
        "#/learn/none/2",
        "#/learn?path=none",
        "#/write/none",
        "#/practice/none",
        "#/compare/none",
        "#/find/none",
    ] {
        assert!(!exists(address, &site), "{address}");
    }
}

/// The published pages turn a link to such a file into text, and the README is not published at all.
#[test]
fn every_link_to_a_file_of_the_repository_resolves() {
    let site = published();
    let readmes = [
        "README.md",
        "CONTRIBUTING.md",
        "crates/mdbook-quorarium/README.md",
        "crates/npm/README.md",
    ];
    for file in files_below("docs", "md").into_iter().chain(readmes.map(Into::into)) {
        let text = fs::read_to_string(&file).unwrap();
        let links = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        let is_file = |link: &&str| !link.contains(':') && !link.ends_with("/releases/latest");
        for link in links.filter(is_file).filter(|link| !link.starts_with('#')) {
            let path = link.split('#').next().unwrap();
            assert!(file.with_file_name(path).exists(), "{} links to {link}", file.display());
            if let Some((_, page)) = link.split_once("docs/").filter(|_| link.contains('#')) {
                let address = format!("{MANUAL}{}", page.replace(".md", ".html"));
                assert!(exists(&address, &site), "{} links to {link}", file.display());
            }
        }
    }
}
