//! `quorarium stills` draws each figure where the page opens it, and `check` notes the stills that are missing.

use crate::support::program::{folder, quorarium, written};
use quorarium_core::link::Link;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

const STORY: &str = "cluster raft 3\npicture plain\nnote First.\ntimeout A\nsettle\nnote Second.\n";

fn block(text: &str) -> String {
    format!("```quorarium\n{text}```\n")
}

/// A folder for embeds that also has the page.
fn site(name: &str, page: &str) -> PathBuf {
    let site = folder(name);
    written(&site, "quorarium-files.txt", "quorarium embed-folder 1\n");
    written(&site, "page.md", page);
    site
}

fn run(command: &str, site: &Path) -> (Option<i32>, String) {
    let (code, _, errors) = quorarium(&[command, site.to_str().unwrap()]);
    (code, errors)
}

fn files(site: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(site.join("stills")).into_iter().flatten();
    entries.map(|entry| entry.unwrap().path()).collect()
}

fn unpacked(bytes: &[u8]) -> Value {
    serde_json::from_slice(&miniz_oxide::inflate::decompress_to_vec(bytes).unwrap()).unwrap()
}

#[test]
fn a_still_shows_the_stop_at_which_its_figure_opens_at_both_widths() {
    let encoded = Link::packed(STORY).print();
    for (page, caption) in [
        (block(STORY), "First."),
        (block(&format!("#| stop: last\n{STORY}")), "Second."),
        (block(&format!("#| stop: 2\n{STORY}")), "Second."),
        (block(&format!("#| controls: step\n{STORY}")), "Second."),
        (block(&format!("#| stop: last\n#| step: 0\n{STORY}")), "First."),
        (format!("<quorarium-stage stop=\"2\"><pre>\n{STORY}</pre></quorarium-stage>"), "Second."),
        (format!("<quorarium-stage><pre>\n#| stop: 2\n{STORY}</pre></quorarium-stage>"), "Second."),
        (
            format!("<quorarium-stage scenario=\"raft?{encoded}\" stop=last></quorarium-stage>"),
            "Second.",
        ),
        (block("raft/figure-8\n"), "A leader must not"),
        (block("cluster raft 3\ntimeout A\nsettle\n"), "A wins term 1."),
        (block("compare/lost-leader\n"), ""),
    ] {
        let site = site("stills-of-stops", &page);
        assert_eq!(run("stills", &site).0, Some(0), "{page}");

        let [file] = &files(&site)[..] else { panic!("{page} has no single still") };
        let still = unpacked(&fs::read(file).unwrap());
        assert!(
            still["caption"].as_str().unwrap().starts_with(caption),
            "{page}: {}",
            still["caption"]
        );
        for (index, width) in [688, 360].into_iter().enumerate() {
            assert!(
                still["pictures"][index]
                    .as_str()
                    .unwrap()
                    .contains(&format!("viewBox=\"0 0 {width} "))
            );
        }
    }
}

#[test]
fn an_edited_figure_loses_its_still_and_check_only_notes_that() {
    let site = site("stills-edited", &block(STORY));
    assert!(run("check", &site).1.contains("the figures have no stills"));
    run("stills", &site);
    let first = files(&site);

    written(
        &site,
        "page.md",
        format!("!!! note\r\n\r\n    {}", block(STORY).replace('\n', "\r\n\r\n    ")),
    );
    assert_eq!(run("check", &site), (Some(0), String::new()));

    written(&site, "page.md", block(&STORY.replace("raft 3", "raft 5")));
    let (code, _, notes) = quorarium(&["check", "--strict", site.to_str().unwrap()]);
    assert!(
        code == Some(0) && notes.contains("page.md:2: note: this figure has no still"),
        "{notes}"
    );

    let own = written(&site.join("stills"), "mine.svg", "");
    run("stills", &site);
    assert!(files(&site).len() == 2 && !first[0].exists() && Path::new(&own).exists());
}

#[test]
fn a_figure_that_a_still_could_misrepresent_gets_none() {
    let page = ["#| loading: eager\n", "#| layout: slide\n", "#| lang: de\n", "#| view: tables\n"]
        .map(|option| block(&format!("{option}{STORY}")));
    let named = ["learn/quorums/1\n", "practice/raft-election\n", "find/raft?rule=raft.majority\n"]
        .map(block);
    let site = site("stills-of-none", &(page.concat() + &named.concat()));

    assert_eq!((run("stills", &site).0, files(&site)), (Some(0), Vec::new()));
    assert_eq!(run("check", &site), (Some(0), String::new()));
}

#[test]
fn a_wrong_figure_is_reported_and_the_others_get_their_stills() {
    let site = site("stills-with-errors", &(block("cluster raft 3\ncrsh A\n") + &block(STORY)));
    let (code, errors) = run("stills", &site);
    assert!(
        code == Some(1) && errors.contains("page.md:3:") && files(&site).len() == 1,
        "{errors}"
    );

    fs::remove_file(site.join("quorarium-files.txt")).unwrap();
    let (code, errors) = run("stills", &site);
    assert!(code == Some(2) && errors.contains("--out"), "{errors}");
}

#[test]
fn an_upgrade_of_the_folder_deletes_the_stills_and_the_same_version_keeps_them() {
    let site = site("stills-upgraded", &block(STORY));
    let page = folder("stills-upgraded-page");
    let kept_after = |version: &str| {
        written(&page, "index.html", version);
        quorarium(&["embed-folder", site.to_str().unwrap(), "--page", page.to_str().unwrap()]);
        let kept = files(&site).len();
        run("stills", &site);
        kept
    };
    assert_eq!(["one", "one", "two"].map(kept_after), [0, 1, 0]);
}
