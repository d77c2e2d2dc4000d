//! `quorarium check` finds the errors in the figures of an author's pages.

use crate::support::program::{folder, quorarium, written};
use quorarium::web::embed::options::{Controls, Panel, Theme};
use quorarium::web::embed::snippets::{Content, Snippet, Tool};
use quorarium::web::embed::spec::Spec;
use quorarium_core::link::Link;

const GOOD: &str = "```quorarium\ncluster raft 3\ntimeout A\n```\n";

#[test]
fn each_error_has_its_file_and_its_line() {
    let site = folder("figures-with-errors");
    written(&site, "plain.md", "# No figure\n");
    written(
        &site,
        "good.md",
        format!("+++\ntitle = 'For Hugo'\n+++\n{GOOD}```quorarium\nraft/figure-8\n```\n"),
    );
    written(
        &site,
        "typo.md",
        format!("{GOOD}\n```quorarium\ncluster raft 3\ncrsh A\n```\n```quorarium\n```\n"),
    );
    written(
        &site,
        "false.rst",
        ".. code-block:: quorarium\n\n   cluster raft 3\n   expect leader = A\n",
    );
    written(
        &site,
        "name.html",
        "<p>\n<quorarium-stage scenario=\"raft/figure8\"></quorarium-stage>\n",
    );
    written(
        &site,
        "lesson.mdx",
        "<quorarium-stage lesson='quorums/1' /><quorarium-stage lesson='nope/2' />",
    );
    written(&site, "headless.md", "Text\n\n```quorarium\ncrash A\n```\n");

    let (code, report, errors) = quorarium(&["check", site.to_str().unwrap()]);
    assert_eq!(code, Some(1), "{errors}");
    assert!(report.ends_with("good.md: 2 figures: all checks passed\n"), "{report}");
    for place in [
        "typo.md:8:",
        "typo.md:11:",
        "false.rst:4:",
        "name.html:2:",
        "lesson.mdx:1: there is no built-in content named \"learn/nope/2\"",
        "headless.md:4:",
        "did you mean \"raft/figure-8\"",
    ] {
        assert!(errors.contains(place), "{place}: {errors}");
    }
}

#[test]
fn the_names_of_exercises_and_counterexamples_are_checked() {
    let site = folder("figures-with-names");
    for (name, expected) in [
        ("write/fix-raft/3", 0),
        ("write/fix-raft/99", 1),
        ("write/nope/3", 1),
        ("find/raft?rule=raft.refuse-log", 0),
        ("find/raft?rule=none", 0),
        ("find/adversary", 0),
        ("find/raft?rule=nope", 1),
        ("find/nope", 1),
    ] {
        written(&site, "page.md", format!("```quorarium\n{name}\n```\n"));
        let (code, _, errors) = quorarium(&["check", site.to_str().unwrap()]);
        assert_eq!(code, Some(expected), "{name}: {errors}");
    }
}

#[test]
fn a_wrong_option_in_a_block_is_an_error_with_its_line() {
    let site = folder("figures-with-options");
    let options = "#| step: 3\n#| contrls: step\n#| theme: blue\n";
    written(&site, "page.qmd", format!("```{{.quorarium}}\n{options}raft/figure-8\n```\n"));

    let (code, report, errors) = quorarium(&["check", site.to_str().unwrap()]);
    assert_eq!((code, &*report), (Some(1), ""), "{errors}");
    assert!(!errors.contains("page.qmd:2:"), "{errors}");
    for words in ["page.qmd:3:", "did you mean \"controls\"", "page.qmd:4:", "auto, light, dark"] {
        assert!(errors.contains(words), "{words}: {errors}");
    }
}

#[test]
fn a_figure_cannot_rest_beyond_its_last_stop() {
    let site = folder("figures-with-stops");
    let check = |figure: &str, stop: u32| {
        written(&site, "page.md", format!("```quorarium\n#| stop: {stop}\n{figure}\n```\n"));
        quorarium(&["check", site.to_str().unwrap()])
    };

    let own = "cluster raft 3\nnote One.\ntimeout A\nnote Two.";
    for (figure, stops) in [(own, 2), ("raft/figure-8", 8)] {
        assert_eq!(check(figure, stops).0, Some(0));

        let (code, _, errors) = check(figure, stops + 1);
        assert!(code == Some(1) && errors.contains("page.md:2: there is no stop"), "{errors}");
        assert!(errors.contains(&format!("this figure has {stops} stops")), "{errors}");
    }
}

#[test]
fn every_value_that_an_embed_takes_passes_in_a_block() {
    let site = folder("figures-with-all-options");
    let options = [
        Theme::ALL.map(|it| format!("#| theme: {}\n", it.1)).concat(),
        Controls::ALL.map(|it| format!("#| controls: {}\n", it.1)).concat(),
        format!("#| panels: {}\n", Panel::ALL.map(|it| it.1).join(",")),
    ];
    written(&site, "page.md", format!("```quorarium\n{}raft/figure-8\n```\n", options.concat()));
    let (code, _, errors) = quorarium(&["check", "--strict", site.to_str().unwrap()]);
    assert_eq!(code, Some(0), "{errors}");
}

#[test]
fn an_encoded_figure_is_played_in_every_form_that_the_studio_has_written() {
    let site = folder("figures-encoded");
    let content = Content { title: "Figure", ..Content::default() };
    let tools = [
        Tool::Html,
        Tool::Iframe,
        Tool::MdBook,
        Tool::Docusaurus,
        Tool::MkDocs,
        Tool::VitePress,
        Tool::Sphinx,
        Tool::Hugo,
        Tool::Reveal,
    ];
    for tool in tools {
        for (node, expected) in [("A", "1 figure: all checks passed"), ("Z", "encoded scenario:2:")]
        {
            let query = Link::packed(&format!("cluster raft 3\ncrash {node}\n")).print();
            let spec = Spec::parse("raft", &format!("{query}&f=0000000000000000")).0;
            written(&site, "page.md", Snippet::new(tool, &spec, "/q/", content).lines);

            let (code, report, errors) = quorarium(&["check", site.to_str().unwrap()]);
            assert!((report + &errors).contains(expected), "{tool:?}: {errors}");
            assert_eq!(code, Some(i32::from(node == "Z")));
        }
    }

    written(&site, "page.md", "<quorarium-stage scenario=\"raft?s=1abcd\"></quorarium-stage>");
    assert!(quorarium(&["check", site.to_str().unwrap()]).2.contains("address is damaged"));
}
