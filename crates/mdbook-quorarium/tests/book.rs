//! The example book and small books of one chapter, built by mdBook as a library: what became of every block.

#[path = "../examples/book/building.rs"]
mod building;

use mdbook_driver::MDBook;
use mdbook_preprocessor::PreprocessorContext;
use mdbook_quorarium::Quorarium;
use quorarium_core::link::{Link, Source};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The example book for the tests in a browser goes elsewhere: each test has a folder of its own.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    folder
}

/// A book of one chapter in a folder of its own, built; what came out, or what was complained of.
fn built(name: &str, toml: &str, chapter: &str) -> Result<String, String> {
    let folder = folder(name);
    fs::create_dir_all(folder.join("src/deep")).unwrap();
    fs::write(folder.join("book.toml"), toml).unwrap();
    fs::write(folder.join("src/SUMMARY.md"), "# Summary\n\n- [One](deep/one.md)\n").unwrap();
    fs::write(folder.join("src/deep/one.md"), chapter).unwrap();
    let mut book = MDBook::load(&folder).map_err(|problem| format!("{problem:#}"))?;
    book.with_preprocessor(Quorarium);
    book.build().map_err(|problem| format!("{problem:#}"))?;
    let ending = if toml.contains("[output.markdown]") { "md" } else { "html" };
    Ok(fs::read_to_string(folder.join(format!("book/deep/one.{ending}"))).unwrap())
}

const PAGE: &str = "[preprocessor.quorarium]\npage = \"https://example.org/q\"\n";

fn attribute<'h>(element: &'h str, name: &str) -> Option<&'h str> {
    let start = element.find(&format!(" {name}=\""))? + name.len() + 3;
    element[start..].split('"').next()
}

#[test]
fn every_block_of_the_example_book_is_an_element_with_its_still() {
    let folder = folder("example");
    building::build(&folder, None).unwrap();
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/book/src");
    let pages = [
        ("README.md", "index.html", ""),
        ("majority.md", "majority.html", ""),
        ("raft/cut-off.md", "raft/cut-off.html", "../"),
        ("order.md", "order.html", ""),
        ("beyond.md", "beyond.html", ""),
    ];
    for (chapter, page, root) in pages {
        let blocks = fs::read_to_string(source.join(chapter)).unwrap();
        let blocks: Vec<&str> =
            blocks.lines().filter(|line| line.contains("```quorarium")).collect();
        let html = fs::read_to_string(folder.join(page)).unwrap();
        let elements: Vec<&str> = html.split("<quorarium-stage").skip(1).collect();
        assert_eq!((elements.len(), blocks.is_empty()), (blocks.len(), false), "{page}");
        assert!(!html.contains("language-quorarium") && !html.contains("```"), "{page}");
        let script = format!("<script src=\"{root}play/embed.js\" defer");
        assert_eq!(html.matches(&script).count(), 1, "{page}");
        for (element, block) in elements.iter().zip(blocks) {
            let (element, _) = element.split_once("</quorarium-stage>").unwrap();
            assert!(element.contains(&format!("<a href=\"{root}play/index.html#/")), "{page}");
            let still =
                [("still=text", "<pre><code"), ("still=mermaid", "<pre class=\"mermaid\">")];
            let still = still.iter().find(|(option, _)| block.contains(option));
            let still = still.map_or("<img src=\"data:image/svg+xml,%3Csvg", |(_, still)| still);
            let is_lesson = block.contains("lesson=");
            assert_eq!(element.contains(still), !is_lesson, "{page}: {block}");
            for option in block.split_whitespace().filter(|option| !option.contains('"')) {
                if let Some((name @ ("scenario" | "step" | "lesson" | "faults"), value)) =
                    option.split_once('=')
                {
                    let value = value.replace('&', "&amp;");
                    assert_eq!(attribute(element, name), Some(&*value), "{page}: {block}");
                }
            }
            assert!(attribute(element, "label").is_some_and(|label| !label.is_empty()));
        }
    }
    assert!(folder.join("print.html").exists());
}

#[test]
fn a_scenario_in_the_block_is_packed_as_the_page_reads_it() {
    let scenario = "title Mine \"&\" <yours>\ncluster raft 3\nseed 9\n\nstep 12\n";
    let chapter = format!("before\n```quorarium step=4 view=tables\n{scenario}```\nafter *this*\n");
    let html = built("packed", PAGE, &chapter).unwrap();
    let named = attribute(&html, "scenario").unwrap();
    let packed = named.strip_prefix("raft?").unwrap();
    let (link, problems) = Link::parse(packed);
    let Some(Source::Packed(bytes)) = link.source else { panic!("{named}") };
    let text = miniz_oxide::inflate::decompress_to_vec(&bytes).unwrap();
    assert_eq!((&*text, problems.len()), (scenario.as_bytes(), 0));
    assert_eq!(attribute(&html, "step"), Some("4"));
    assert_eq!(attribute(&html, "view"), Some("tables"));
    assert_eq!(attribute(&html, "label"), Some("Mine &quot;&amp;&quot; &lt;yours&gt;"));
    assert!(
        html.contains(&format!(
            "href=\"https://example.org/q/index.html#/lab/raft?{packed}&amp;k=4"
        ))
    );
    assert!(html.contains("<script src=\"https://example.org/q/embed.js\" defer"));
    assert!(html.contains("after <em>this</em>"), "what follows is still Markdown");
}

#[test]
fn other_pages_are_embedded_by_name_and_from_their_text() {
    let comparison = "compare raft 3\ncompare zab 3\ntimeout A\nrun 20ms\n";
    let multi_raft = "cluster multi-raft stores=3 ranges=2\nrun 1s\n";
    let experiment = "cluster raft 3\nvary disk 1ms 2ms\nmeasure latency\n";
    // Each case gives the options and the body, and then the element's scenario and step, and the end of its link.
    let cases = [
        ("time=5ms view=stage", comparison, "compare?s=1", Some("5000"), "&amp;k=5000&amp;v=stage"),
        (
            "view=ranges",
            multi_raft,
            "multi-raft?s=1",
            Some("1000000"),
            "&amp;k=1000000&amp;v=ranges",
        ),
        ("", experiment, "speed?s=1", None, ""),
        (
            "scenario=practice/raft-election",
            "",
            "practice/raft-election?seed=1",
            None,
            "#/practice/raft-election?seed=1",
        ),
        ("scenario=speed/slow-follower", "", "speed/slow-follower", None, "#/speed/slow-follower"),
        (
            "scenario=multi-raft/calm?range=r2 step=7",
            "",
            "multi-raft/calm?range=r2",
            Some("7"),
            "#/multi-raft?scenario=calm&amp;range=r2&amp;k=7",
        ),
        (
            "scenario=find/adversary?moves=9r step=10",
            "",
            "find/adversary?moves=9r",
            Some("10"),
            "#/find/adversary?moves=9r&amp;k=10",
        ),
        (
            "scenario=find/register?rule=register.newest-wins step=1",
            "",
            "find/register?rule=register.newest-wins&amp;guess=1",
            Some("1"),
            "&amp;guess=1&amp;k=1",
        ),
    ];
    let chapter: String = cases
        .iter()
        .map(|(options, body, ..)| format!("```quorarium {options}\n{body}```\n\n"))
        .collect();
    // These defaults suit only some of the blocks.
    let html = built("pages", &format!("{PAGE}view = \"tables\"\nstill = \"mermaid\"\n"), &chapter)
        .unwrap();
    let elements: Vec<&str> = html.split("<quorarium-stage").skip(1).collect();
    assert_eq!(elements.len(), cases.len());
    for (element, (options, _, scenario, step, link)) in elements.into_iter().zip(cases) {
        assert!(attribute(element, "scenario").unwrap().starts_with(scenario), "{scenario}");
        assert!(attribute(element, "href").unwrap().ends_with(link), "{scenario}");
        assert_eq!(attribute(element, "step"), step, "{scenario}");
        assert_eq!(attribute(element, "view"), options.split_once("view=").map(|it| it.1));
        assert!(element.contains("<img src=\"data:image/svg+xml,%3Csvg"), "{scenario}");
    }
    let table =
        built("table-still", PAGE, &format!("```quorarium still=text\n{experiment}```\n")).unwrap();
    assert!(table.contains("series,disk (ms),seed,latency (ms)"));
}

#[test]
fn a_block_in_a_list_and_in_a_quotation_stays_there() {
    let block = "```quorarium scenario=raft/figure-8 step=5 still=text";
    let chapter = format!("1. one\n\n   {block}\n   ```\n\n2. two\n\n> {block}\n> ```\n> *end*\n");
    let html = built("nested", PAGE, &chapter).unwrap();
    assert_eq!(html.matches("<quorarium-stage").count(), 2);
    assert_eq!(html.matches("<ol>").count(), 1, "the list goes on after the block");
    assert_eq!(html.matches("<blockquote>").count(), 1);
    assert!(html.contains("<em>end</em>"));
}

#[test]
fn other_renderers_get_the_still_alone() {
    let toml = format!("{PAGE}still = \"text\"\n[output.markdown]\n");
    let block = "> ```quorarium scenario=raft/figure-8 step=5";
    let chapter = format!("{block}\n> ```\n\n{} still=mermaid\n> ```\n", block);
    let read = built("markdown", &toml, &chapter).unwrap();
    assert!(read.contains("> ```text\n> Figure 8"), "{read}");
    assert!(read.contains("> ```mermaid\n> sequenceDiagram\n"), "{read}");
    assert!(read.contains("](<https://example.org/q/index.html#/lab/raft?scenario=figure-8&k=5"));
    assert!(!read.contains("quorarium-stage") && !read.contains("<script"));
    // Without a page there is nothing to link to, and nothing is missing.
    let read = built("bare", "[output.markdown]\n[preprocessor.quorarium]\n", &chapter).unwrap();
    assert!(read.contains("![Figure 8") && read.contains("(data:image/svg+xml,"), "{read}");
    assert!(!read.contains("index.html"));
}

#[test]
fn what_is_wrong_fails_the_build_with_its_file_and_line() {
    let cases = [
        ("scenario=raft/figure-9", "", "unknown raft scenario \"figure-9\", did you mean"),
        ("scenario=raf/figure-8", "", "unknown protocol \"raf\""),
        ("scenario=raft", "", "\"raft\" is not a scenario name"),
        ("scenario=raft/figure-8 step=9999", "", "there is no step 9999: the run ends at step 125"),
        ("scenario=raft/figure-8 step=x", "", "step must be a step number, not \"x\""),
        ("scenario=raft/figure-8 stp=5", "", "unknown option \"stp\", did you mean \"step\"?"),
        ("scenario=raft/figure-8 step=5 step=6", "", "the option step is given twice"),
        ("scenario=raft/figure-8 step", "", "\"step\" is not a valid option"),
        ("scenario=raft/figure-8 label=\"a", "", "the value of label has no closing quote"),
        ("scenario=raft/figure-8 theme=drak", "", "unknown theme value \"drak\""),
        ("scenario=raft/figure-8 panels=logs,x", "", "unknown panels value \"x\""),
        ("scenario=raft/figure-8 height=tall", "", "height must be a number of pixels"),
        ("scenario=raft/figure-8 from=3", "", "the option from applies only to a sequence diagram"),
        ("scenario=raft/figure-8", "cluster raft 3\n", "a block can show only one thing"),
        ("step=3", "", "the block has nothing to show"),
        ("", "cluster raft 3\ncrsh A\n", "scenario:2:1: unknown statement \"crsh\""),
        ("", "cluster raft 3\nexpect A.role = leader\n", "scenario:2: expected"),
        ("", "cluster raft 3\nnever A.log[0] = 1\n", "scenario:2: `A.log[0] = 1` has the same"),
        ("", "cluster multi-raft stores=3 ranges=1\nrun 5s\nnever r9.leader = s1\n", "no range r9"),
        ("", "#| stop: 2\ncluster raft 3\nnote One.\n", "no stop 2: the story has 1 stop"),
        ("", "#| controls: stpe\ncluster raft 3\n", "unknown controls value \"stpe\""),
        ("scenario=compare/lost-leder", "", "unknown comparison \"lost-leder\", did you mean"),
        ("scenario=speed/dsk", "", "unknown experiment \"dsk\", did you mean"),
        ("scenario=multi-raft/clam", "", "unknown Multi-Raft scenario \"clam\""),
        ("scenario=compare/one-command time=9s", "", "there is nothing to show at"),
        ("scenario=compare/one-command time=soon", "", "time must be a duration"),
        ("scenario=compare/one-command time=1ms step=1", "", "give only one of them"),
        ("scenario=compare/one-command?k=3", "", "takes no parameters: remove \"k=3\""),
        ("scenario=compare/one-command view=ranges", "", "has no view \"ranges\""),
        ("scenario=compare/one-command still=mermaid", "", "only a lab has a sequence diagram"),
        ("scenario=raft/figure-8 view=ranges", "", "has no view \"ranges\""),
        ("scenario=raft/figure-8 time=1ms", "", "the option time applies only to"),
        ("scenario=speed/disk step=1", "", "a plot has no steps"),
        ("scenario=write/fix-rift/1", "", "unknown set of exercises \"fix-rift\""),
        ("scenario=write/fix-raft/11", "", "fix-raft has no exercise 11"),
        ("scenario=practice/raft-elektion", "", "unknown practice topic \"raft-elektion\""),
        ("scenario=practice/raft-election?seed=x", "", "seed must be a number from 0 to"),
        ("scenario=practice/raft-election step=1", "", "a practice problem has no steps"),
        ("scenario=find/raft", "", "needs a rule to turn off"),
        ("scenario=find/rft?rule=x", "", "unknown protocol \"rft\""),
        ("scenario=find/raft?rule=raft.majorty", "", "unknown safety rule \"raft.majorty\""),
        ("scenario=find/raft?rule=raft.majority&guess=7", "", "guess must be a number from 0 to 2"),
        ("scenario=find/adversary?moves=5d999", "", "is not a list of moves"),
        ("scenario=find/adversary?moves=2p0 step=99", "", "there is no step 99"),
        ("", "compare raft 3\n", "needs at least two compare lines"),
        ("", "cluster raft 3\nmeasure latency\n", "an experiment needs a line such as"),
        ("lesson=quorums/99", "", "has no part 99"),
        ("lesson=nothing", "", "unknown lesson \"nothing\""),
    ];
    let chapter: String = cases
        .iter()
        .map(|(options, body, _)| format!("```quorarium {options}\n{body}```\n\n"))
        .collect();
    let complaint = built("wrong", PAGE, &chapter).unwrap_err();
    let mut line = 1;
    for (options, body, expected) in cases {
        let place = format!("src/deep/one.md:{line}: ");
        let found = complaint.lines().any(|it| it.starts_with(&place) && it.contains(expected));
        assert!(found, "{options}: {place}{expected} is missing in\n{complaint}");
        line += body.lines().count() + 3;
    }
    assert_eq!(complaint.lines().count(), cases.len(), "{complaint}");
    let comma = "```quorarium,step=3\n```\n";
    assert!(built("comma", PAGE, comma).unwrap_err().contains("expected a space after"));
}

#[test]
fn a_wrong_table_in_book_toml_fails_the_build() {
    let chapter = "```quorarium scenario=raft/figure-8\n```\n";
    let cases = [
        ("", "write page = "),
        (
            "page = \"javascript:x\"",
            "invalid page \"javascript:x\": expected the URL of the folder",
        ),
        ("page = \"play/\"\nhight = 3", "unknown key \"hight\", did you mean \"height\"?"),
        ("page = \"play/\"\nheight = 3", "height must be a number of pixels"),
    ];
    for (lines, expected) in cases {
        let toml = format!("[preprocessor.quorarium]\n{lines}\n");
        let complaint = built("table", &toml, chapter).unwrap_err();
        assert!(complaint.contains(expected), "{complaint}");
    }
}

#[test]
fn the_program_speaks_with_mdbook() {
    let program = env!("CARGO_BIN_EXE_mdbook-quorarium");
    let toml = format!("{PAGE}command = '{program}'\nheight = 420\n");
    let folder = folder("program");
    fs::create_dir_all(folder.join("src")).unwrap();
    fs::write(folder.join("book.toml"), toml).unwrap();
    fs::write(folder.join("src/SUMMARY.md"), "- [One](one.md)\n").unwrap();
    let chapter = |options: &str| {
        fs::write(folder.join("src/one.md"), format!("```quorarium {options}\n```\n")).unwrap();
        MDBook::load(&folder).unwrap().build()
    };
    chapter("scenario=raft/figure-8 step=5").unwrap();
    let html = fs::read_to_string(folder.join("book/one.html")).unwrap();
    assert_eq!(attribute(&html, "height"), Some("420"));
    assert!(chapter("scenario=raft/figure-8 step=5000").is_err());
}

#[test]
fn a_diagram_too_long_for_mermaid_builds_with_a_warning() {
    let chapter = "# One\n\n```quorarium still=mermaid lang=de\ncluster raft 5\nrun 10s\n```\n";
    let html = built("long", PAGE, chapter).unwrap();
    assert!(html.contains("<pre class=\"mermaid\">") && html.contains(" lang=\"de\""));

    // mdBook passes the book to the program as JSON, and shows what the program writes to standard error.
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("long");
    let book = MDBook::load(&root).unwrap();
    let context = PreprocessorContext::new(root.clone(), book.config.clone(), "html".to_string());
    fs::write(root.join("input.json"), serde_json::to_vec(&(context, &book.book)).unwrap())
        .unwrap();
    let mut program = Command::new(env!("CARGO_BIN_EXE_mdbook-quorarium"));
    let output = program.stdin(fs::File::open(root.join("input.json")).unwrap()).output().unwrap();
    let warning = String::from_utf8(output.stderr).unwrap();
    assert!(output.status.success(), "{warning}");
    assert!(warning.contains("one.md:3: warning: ") && warning.contains("Use from="), "{warning}");
}

#[test]
fn a_book_that_asks_for_stills_has_one_in_each_figure() {
    let chapter = "```quorarium scenario=raft/figure-8\n```\n\n```quorarium scenario=compare/lost-leader\n```\n\n\
        ```quorarium scenario=raft/figure-8 stills=false\n```\n\n```quorarium lesson=quorums/1\n```\n";
    let has_stills = |name, toml: &str| {
        let html = built(name, toml, chapter).unwrap();
        let elements = html.split("<quorarium-stage").skip(1);
        Vec::from_iter(elements.map(|element| attribute(element, "data-still").is_some()))
    };

    assert_eq!(
        has_stills("with-stills", &format!("{PAGE}stills = true\n")),
        [true, true, false, false]
    );
    assert_eq!(has_stills("without-stills", PAGE), [false; 4]);
}

#[test]
fn option_lines_apply_and_speaker_notes_stay_out_of_the_book() {
    let story = "cluster raft 3\nstep 4\nnote One.\naside A secret.\nstep 3\nnote Two.\nstep 9\n";
    for (stop, step) in [("1", 4), ("last", 7)] {
        let chapter = format!("```quorarium\n#| stop: {stop}\n#| controls: step\n{story}```\n");
        let html = built("option-lines", PAGE, &chapter).unwrap();
        let attributes = ["stop", "controls", "step"].map(|name| attribute(&html, name));
        assert_eq!(attributes, [Some(stop), Some("step"), None]);
        assert!(html.contains(&format!("Open step {step} in the lab")), "{stop}");

        let packed = attribute(&html, "scenario").unwrap().strip_prefix("raft?").unwrap();
        let text = Link::parse(packed).0.unpacked().unwrap();
        assert!(text.contains("note Two.") && !text.contains("secret"), "{text}");
    }
}
