//! Runs the manual's examples of the command line. Each page gets a new folder, in which a shell runs its examples in order.
//!
//! An example must exit with 0, unless it ends in `# exits with N`. If it has the prompt `$`, it must also print the lines below
//! it. A fenced block with a file name after its language is saved under that name.
#![cfg(unix)]

use crate::support::files::files_below;
use crate::support::program::{PROGRAM, ended, folder, quorarium, written};
use crate::support::serving::Serving;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;
use std::{env, fs, thread};

/// These commands never exit, so they count as working once they print their address.
const SERVERS: [&str; 2] = ["quorarium serve", "quorarium open"];

/// What the examples expect the reader to have, each with the file that stands in for it.
const READERS_FILES: [(&str, &str); 2] = [
    ("raft.js", "content/exercises/raft.js"),
    ("submissions/ada.scenario", "tests/data/frozen/solution-8f70330.scenario"),
];
const READERS_LESSONS: [&str; 2] = ["my-lessons/1-majorities.md", "my-lessons/2-elections.md"];

#[derive(Debug, PartialEq)]
enum Step<'a> {
    Save { name: &'a str, text: String },
    Run { line: &'a str, code: i32, output: Vec<&'a str> },
}

fn steps(page: &str) -> Vec<Step<'_>> {
    let (mut steps, mut lines, mut is_fenced) = (Vec::new(), page.lines(), false);
    while let Some(line) = lines.next() {
        if let Some((_, name)) = line.strip_prefix("```").and_then(|info| info.split_once(' ')) {
            let text = lines.by_ref().take_while(|line| *line != "```");
            steps.push(Step::Save { name, text: text.flat_map(|line| [line, "\n"]).collect() });
            continue;
        }
        is_fenced ^= line.starts_with("```");
        let (is_code, line) = (is_fenced || line.starts_with("    "), line.trim());
        let command = line.trim_start_matches("$ ");
        let is_command =
            ["quorarium ", "echo ", "printf "].iter().any(|it| command.starts_with(it));
        if is_code && (is_command || command.contains("| quorarium ")) {
            let code = command.split_once("# exits with ").map_or(0, |it| it.1.parse().unwrap());
            let is_output = |next: &&str| command != line && !next.is_empty() && *next != "```";
            let output = lines.clone().map(str::trim).take_while(is_output);
            let output = output.take_while(|next| !next.starts_with("$ ")).collect();
            steps.push(Step::Run { line: command, code, output });
        }
    }
    steps
}

fn add_readers_files(folder: &Path) {
    for name in ["submissions", "my-lessons", "site"] {
        fs::create_dir(folder.join(name)).unwrap();
    }
    symlink(fs::canonicalize("content").unwrap(), folder.join("content")).unwrap();
    for (name, source) in READERS_FILES {
        fs::copy(source, folder.join(name)).unwrap();
    }
    for name in READERS_LESSONS {
        assert_eq!(quorarium(&["new-lesson", &folder.join(name).to_string_lossy()]).0, Some(0));
    }
    written(folder, "class.txt", "Ada Lovelace\nLi Wei\n");
    written(&folder.join("site"), "index.html", "<head></head>");
}

/// Starts a server on a free port, with a stand-in for the web app. It finds no browser to open, because its `PATH` has no programs.
fn start_server(line: &str, folder: &Path) {
    let line = line.replace(" --page site", "");
    let mut command = Command::new(PROGRAM);
    command.current_dir(folder).env("PATH", folder);
    Serving::start(command, &Vec::from_iter(line.split_whitespace().skip(1)), "site");
}

fn run(step: &Step, folder: &Path) {
    match step {
        Step::Save { name, text } => fs::write(folder.join(name), text).unwrap(),
        Step::Run { line, .. } if SERVERS.iter().any(|it| line.starts_with(it)) => {
            start_server(line, folder);
        }
        Step::Run { line, code, output } => {
            let programs = Path::new(PROGRAM).parent().unwrap().display();
            let path = format!("{programs}:{}", env::var("PATH").unwrap());
            // Without the stand-in, this command would build the whole web app.
            let line = &line.replace("embed-folder", "embed-folder --page site");
            let mut shell = Command::new("sh");
            shell.args(["-c", line]).current_dir(folder).env("PATH", path).env("TMPDIR", folder);
            if line.contains("go test") {
                shell.current_dir("tests/data/go-lab/raft");
            }
            let (exit, printed, errors) = ended(&mut shell);
            let printed = printed + &errors;
            assert_eq!(exit, Some(*code), "{line}\n{printed}");
            assert!(output.iter().all(|it| printed.contains(it)), "{line}\n{printed}");
        }
    }
}

fn needs_tools(step: &Step) -> bool {
    matches!(step, Step::Run { line, .. } if line.contains("python3") || line.contains("go test"))
}

/// Runs the examples of the pages that need Python or Go, or of the other pages, and counts them.
fn run_examples(with_tools: bool) -> usize {
    let mut examples = 0;
    let pages = files_below("docs", "md");
    let texts: Vec<String> = pages.iter().map(|page| fs::read_to_string(page).unwrap()).collect();
    thread::scope(|scope| {
        for (page, text) in pages.iter().zip(&texts) {
            let steps = steps(text);
            if steps.is_empty() || steps.iter().any(needs_tools) != with_tools {
                continue;
            }
            examples += steps.len();
            let folder = folder(&page.to_string_lossy());
            add_readers_files(&folder);
            scope.spawn(move || steps.iter().for_each(|step| run(step, &folder)));
        }
    });
    examples
}

#[test]
fn every_example_in_the_manual_runs() {
    assert!(run_examples(false) > 0);
}

#[test]
#[ignore = "needs Python and Go: cargo xtask test --only slow"]
fn every_page_with_an_example_in_python_or_go_runs() {
    assert!(run_examples(true) > 0);
}

#[test]
fn the_examples_of_the_manual_are_found() {
    let count = |page| steps(&fs::read_to_string(page).unwrap()).len();
    let examples: usize = files_below("docs", "md").into_iter().map(count).sum();
    assert!(examples >= 25, "only {examples} examples were found");
}

#[test]
fn examples_are_read_with_their_exit_codes_and_output() {
    let page = "quorarium in prose\n\n    $ cat a | quorarium run -\n    ok\n\n```toml b.toml\nc = 1\n```\n\
        ```sh\nquorarium swarm raft  # exits with 1\nls\n```\n";
    let expected = [
        Step::Run { line: "cat a | quorarium run -", code: 0, output: vec!["ok"] },
        Step::Save { name: "b.toml", text: "c = 1\n".to_string() },
        Step::Run { line: "quorarium swarm raft  # exits with 1", code: 1, output: Vec::new() },
    ];
    assert_eq!(steps(page), expected);
}
