//! `cargo xtask serve` in a copy of the repository: edits reach the browser, and the heaviest pages work.

use std::fs;
use std::io::{self, BufRead, BufReader, Lines, PipeReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::site;

/// A running development server, which is stopped when this is dropped.
struct Server {
    root: PathBuf,
    process: Child,
    output: Lines<BufReader<PipeReader>>,
}

impl Server {
    fn start() -> Server {
        let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("dev-server");
        copy_sources(&root).expect("a copy of the repository");
        let (reader, writer) = io::pipe().expect("a pipe");
        let mut cargo = site::cargo_in(&root);
        cargo.args(["xtask", "serve", "--port", "0"]);
        cargo.env_remove("CARGO_INCREMENTAL").env_remove("CARGO_TARGET_DIR");
        cargo.stdout(writer.try_clone().expect("a pipe")).stderr(writer);
        let process = cargo.spawn().expect("cargo starts");
        Server { root, process, output: BufReader::new(reader).lines() }
    }

    /// Reads the output up to the next report of a finished or a failed build.
    fn next_report(&mut self) -> String {
        let mut report = String::new();
        for line in self.output.by_ref().map_while(Result::ok) {
            println!("{line}");
            report += &format!("{line}\n");
            if ["Quorarium is running", "All pages are ready", "serving build", "still serving"]
                .iter()
                .any(|it| line.starts_with(it))
            {
                return report;
            }
        }
        panic!("the server ended")
    }

    /// Replaces the first occurrence of a text in a file, and returns what the server printed about it.
    fn edit(&mut self, path: &str, old: &str, new: &str) -> String {
        let text = fs::read_to_string(self.root.join(path)).expect(path);
        assert!(text.contains(old), "{path} has no {old:?}");
        fs::write(self.root.join(path), text.replacen(old, new, 1)).expect(path);
        self.next_report()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// Writes only the files that differ, so that a second run compiles little.
fn copy_sources(to: &Path) -> io::Result<()> {
    let mut git = Command::new("git");
    git.args([
        "-c",
        "safe.directory=*",
        "ls-files",
        "-z",
        "--cached",
        "--others",
        "--exclude-standard",
    ]);
    let names = git.current_dir(site::root()).output()?.stdout;
    for name in String::from_utf8_lossy(&names).split_terminator('\0') {
        let (bytes, copy) = (fs::read(site::root().join(name)).ok(), to.join(name));
        if let Some(bytes) = bytes.filter(|bytes| fs::read(&copy).ok().as_ref() != Some(bytes)) {
            fs::create_dir_all(copy.parent().unwrap_or(to))?;
            fs::write(copy, bytes)?;
        }
    }
    Ok(())
}

const LESSON: &str = "lessons/0-agreement/01-why-agree.md";

/// An address, a file, a text in the file and on the page, and its replacement.
const TEXT_EDITS: [(&str, &str, &str, &str); 6] = [
    ("#/learn/why-agree/1", LESSON, "a simple replication scheme", "an edited scheme"),
    (
        "#/lab/raft?scenario=figure-8",
        "content/scenarios/raft/figure-8.scenario",
        "Figure 8:",
        "Figure 88:",
    ),
    (
        "#/compare/one-command",
        "content/scenarios/compare/one-command.scenario",
        "command cost?",
        "write cost?",
    ),
    (
        "#/multi-raft?scenario=calm",
        "content/scenarios/multi-raft/calm.scenario",
        "An idle cluster",
        "A quiet cluster",
    ),
    (
        "#/speed/slow-follower",
        "content/experiments/more/01-slow-follower.scenario",
        "acknowledges quickly",
        "replies quickly",
    ),
    ("?lang=de#/lab/raft", "content/languages/de.toml", "Teilen", "Weitergeben"),
];

/// The first sheet is linked from index.html, and the second is compiled into the program.
const STYLE_EDITS: [(&str, &str); 2] =
    [("static/lab.css", "\n.lab {"), ("static/lesson-frame.css", "\n.led {")];

/// Waits for a condition while the page may be reloading, which aborts a script now and then.
async fn after_reload(page: &Page, condition: &str) -> WebDriverResult<()> {
    match page.until(condition, condition).await {
        Err(_) => page.until(condition, condition).await,
        seen => seen,
    }
}

fn shows(text: &str) -> String {
    format!("document.body?.textContent.includes({text:?})")
}

fn assert_served_without_cargo(report: &str) {
    assert!(report.contains("serving build") && !report.contains("> cargo"), "{report}");
}

async fn content_needs_no_rust_build(page: &Page, server: &mut Server) -> WebDriverResult<()> {
    for (address, path, old, new) in TEXT_EDITS {
        page.open(address).await?;
        page.sees("body", old).await?;
        assert_served_without_cargo(&server.edit(path, old, new));
        after_reload(page, &shows(new)).await?;
    }
    page.open("?lang=en#/learn/why-agree/1").await?;
    for (number, (path, rule)) in STYLE_EDITS.into_iter().enumerate() {
        assert_served_without_cargo(&server.edit(path, rule, &format!("{rule}--edit-{number}:1;")));
        let style =
            "getComputedStyle(document.querySelector('.lab.led') ?? document.documentElement)";
        after_reload(page, &format!("{style}.getPropertyValue('--edit-{number}')")).await?;
    }
    Ok(())
}

async fn an_error_leaves_the_last_build(page: &Page, server: &mut Server) -> WebDriverResult<()> {
    let report = server.edit(LESSON, "minutes =", "minuets =");
    assert!(report.contains("minuets") && report.contains("still serving"), "{report}");
    page.open("#/learn/why-agree/1").await?;
    page.sees(".crumb", "Why replicas need consensus").await?;
    assert_served_without_cargo(&server.edit(LESSON, "minuets =", "minutes ="));
    Ok(())
}

async fn rust_and_titles_are_compiled(page: &Page, server: &mut Server) -> WebDriverResult<()> {
    page.open("#/learn").await?;
    server.edit(LESSON, "Why replicas need consensus", "Why replicas disagree");
    server.next_report();
    after_reload(page, &shows("Why replicas disagree")).await?;
    page.open("#/lab/raft?story=1").await?;
    let report = server.edit("src/web/lab/tools/story.rs", "Add a stop here", "Stop right here");
    assert!(report.contains("page-dev") && !report.contains("--profile serve"), "{report}");
    after_reload(page, &shows("Stop right here")).await
}

/// The generator may still be compiling, and the lesson then has to wait for it.
async fn the_lab_works_and_a_lesson_is_not_missing(page: &Page) -> WebDriverResult<()> {
    page.open("#/lab/raft?scenario=figure-8").await?;
    page.press_button("Next").await?;
    page.sees(".lab", "2 of 8").await?;
    let lesson = format!("{}lessons/quorums.lesson", page.base());
    assert!(ureq::get(lesson).call().is_ok_and(|reply| reply.status() == 200));
    Ok(())
}

async fn the_heavy_pages_work(page: &Page) -> WebDriverResult<()> {
    page.open("#/multi-raft?scenario=ten-thousand").await?;
    page.press("[aria-label='Crash s4']").await?;
    page.sees("h1", "s4 is").await?;
    page.open("#/find/raft?rule=raft.majority").await?;
    page.press(".choice").await?;
    page.sees(".status", "No shorter counterexample exists.").await?;
    page.open("#/write/fix-raft/3").await?;
    page.press_button("Test").await?;
    page.sees(".verdicts[data-state=failed]", "Replay").await?;
    page.open("#/speed").await?;
    page.sees("body", "32,000").await?;
    page.goto(format!("{}learn/quorums/", page.base())).await?;
    page.sees("h1", "Quorums and majorities").await?;
    page.goto(format!("{}learn/manual/lab.html", page.base())).await?;
    page.sees("h1", "Using a lab").await?;
    page.assert_no_console_errors().await
}

#[test]
#[ignore = "it compiles the development build: cargo xtask test --only serve"]
fn edits_reach_the_browser_and_the_pages_work() {
    let mut server = Server::start();
    let report = server.next_report();
    let address = report.split_whitespace().rfind(|word| word.starts_with("http://127.0.0.1"));
    let Some(browser) = Browser::open_at(|| address.expect("an address").to_owned(), &[]) else {
        return;
    };
    browser.run(the_lab_works_and_a_lesson_is_not_missing);
    assert!(server.next_report().contains("All pages are ready"));
    browser.run(the_heavy_pages_work);
    browser.run(async |page| content_needs_no_rust_build(page, &mut server).await);
    browser.run(async |page| an_error_leaves_the_last_build(page, &mut server).await);
    browser.run(async |page| rust_and_titles_are_compiled(page, &mut server).await);
}
