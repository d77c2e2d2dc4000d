//! The command line of `cargo xtask`: the words that it knows, and nothing of their work.

// The simulator must not read clocks or iterate hash maps (clippy.toml); a build tool may.
#![allow(clippy::disallowed_types)]

mod archive;
mod base;
mod bench;
mod build;
mod bundles;
mod data;
mod digest;
mod files;
mod install;
mod join_scripts;
mod keep_deployed;
mod licenses;
mod link_crates;
mod links;
mod npm;
mod pack_page;
mod package;
mod project;
mod project_urls;
mod public_api;
mod release;
mod rule_source;
mod scorm;
mod serve;
mod single;
mod sources;
mod split;
mod style;
mod tags;
mod test_stages;
mod types;

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context, Result, bail};

use crate::base::Base;
use crate::build::Profile;
use crate::project::Project;

const USAGE: &str = "\
cargo xtask build [--debug]                 build the web app into dist/ and print its size
cargo xtask serve [--port 8080] [--debug]   build, serve on 127.0.0.1, and rebuild on every change
cargo xtask dist [--base /PATH/] [--out FOLDER]
                                            package the web app for hosting (in site/ by default)
cargo xtask keep-deployed [--out FOLDER]    copy the hashed files of the live site (QUORARIUM_URL) to site/, so open tabs keep working
cargo xtask single-file [--out FILE]        build the web app as a single file that works offline
cargo xtask npm [--out npm]                 build the npm package and print its size
cargo xtask release [--out release] [--programs]
                                            build all release files, including the binaries for this machine
cargo xtask pack-page                       write page.zip, which `cargo package` puts into the crate for `quorarium serve`
cargo xtask link-crates                     add the repository and homepage URLs to the crate manifests before publishing
cargo xtask scorm LESSON [--out FILE]       build a SCORM 1.2 package from a lesson ID or Markdown file
cargo xtask data [--out FOLDER]             add the lessons and the rules' source code to a Trunk build
cargo xtask test [--only STAGE]...          run all test stages, or only the named ones
cargo xtask test --browser firefox|webkit   build the web app and run a subset of its tests in another browser
cargo xtask freeze-api                      record the public Rust API that later releases must keep
cargo xtask bench                           benchmark the engine natively and in Chromium, and print the web app's size";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match run(&arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &[String]) -> Result<()> {
    let (command, rest) = match arguments.split_first() {
        Some((command, rest)) => (command.as_str(), rest),
        None => ("help", arguments),
    };
    match command {
        "build" => {
            let options = Options::read(rest, &["--debug"])?;
            build::build(&Project::find()?, options.profile)
        }
        "serve" => {
            let options = Options::read(rest, &["--debug", "--port"])?;
            serve::serve(&Project::find()?, options.profile, options.port)
        }
        "npm" => {
            let options = Options::read(rest, &["--out"])?;
            let project = Project::find()?;
            npm::build(&project, &project.root.join(options.out.unwrap_or_else(|| "npm".into())))
        }
        "test" => {
            let options = Options::read(rest, &["--only", "--browser"])?;
            test_stages::test(&Project::find()?, &options.only)
        }
        "dist" => {
            let options = Options::read(rest, &["--base", "--out"])?;
            let out = options.out.unwrap_or_else(|| PathBuf::from("site"));
            package::package(&Project::find()?, options.base.as_ref(), &out)
        }
        "keep-deployed" => {
            let options = Options::read(rest, &["--out"])?;
            keep_deployed::keep_deployed(&options.out.unwrap_or_else(|| PathBuf::from("site")))
        }
        "single-file" => {
            let options = Options::read(rest, &["--out"])?;
            let out = options.out.unwrap_or_else(|| PathBuf::from("quorarium.html"));
            single::single_file(&Project::find()?, &out)
        }
        "release" => {
            let options = Options::read(rest, &["--out", "--programs"])?;
            let out = options.out.unwrap_or_else(|| PathBuf::from("release"));
            release::release(&Project::find()?, &out, options.only_programs)
        }
        "pack-page" => {
            Options::read(rest, &[])?;
            pack_page::pack_page(&Project::find()?).map(drop)
        }
        "link-crates" => {
            Options::read(rest, &[])?;
            link_crates::link_crates(&Project::find()?)
        }
        "scorm" => {
            let (lesson, rest) = rest
                .split_first()
                .context("name a lesson, for example: cargo xtask scorm quorums")?;
            scorm::scorm(&Project::find()?, lesson, Options::read(rest, &["--out"])?.out)
        }
        "data" => {
            let options = Options::read(rest, &["--out"])?;
            // Trunk says by this variable where the page is that it builds.
            let staged = || std::env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
            let out = options
                .out
                .or_else(staged)
                .context("use `--out` to give the folder that contains the built web app")?;
            let project = Project::find()?;
            data::write(&project, &project.root.join(out)).map(drop)
        }
        "bench" => {
            Options::read(rest, &[])?;
            bench::bench(&Project::find()?)
        }
        "freeze-api" => {
            Options::read(rest, &[])?;
            public_api::freeze(&Project::find()?)
        }
        // Cargo calls this for tests compiled to wasm: see .cargo/config.toml.
        "test-runner" => wasm_bindgen_cli::wasm_bindgen_test_runner::run_cli_with_args(arguments),
        "help" | "--help" | "-h" => {
            println!("{USAGE}");
            Ok(())
        }
        other => bail!("unknown command `{other}`. Usage:\n{USAGE}"),
    }
}

/// The options of all commands; each command says which of them it takes.
struct Options {
    profile: Profile,
    port: u16,
    only: Vec<String>,
    base: Option<Base>,
    out: Option<PathBuf>,
    only_programs: bool,
}

impl Options {
    fn read(arguments: &[String], known: &[&str]) -> Result<Options> {
        let mut options = Options {
            profile: Profile::Release,
            port: 8080,
            only: Vec::new(),
            base: None,
            out: None,
            only_programs: false,
        };
        let mut words = arguments.iter();
        while let Some(word) = words.next() {
            let (name, mut inline) = match word.split_once('=') {
                Some((name, value)) => (name, Some(value)),
                None => (word.as_str(), None),
            };
            if !known.contains(&name) {
                bail!("`{word}` is not an option of this command. Usage:\n{USAGE}");
            }
            let mut value = || {
                let value = inline.take().or_else(|| words.next().map(String::as_str));
                value.with_context(|| format!("`{name}` needs a value after it"))
            };
            match name {
                "--debug" => options.profile = Profile::Debug,
                "--programs" => options.only_programs = true,
                "--port" => {
                    let text = value()?;
                    options.port = text.parse().with_context(|| {
                        format!("`{text}` is not a port: give a number from 0 to 65535")
                    })?;
                }
                "--base" => options.base = Some(value()?.parse()?),
                "--browser" => options.only.extend(["page", value()?].map(str::to_owned)),
                "--out" => options.out = Some(PathBuf::from(value()?)),
                _ => options.only.extend(value()?.split(',').map(str::to_owned)),
            }
        }
        Ok(options)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str, known: &[&str]) -> Result<Options> {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        Options::read(&words, known)
    }

    #[test]
    fn options_are_read_in_both_forms() {
        let options = read("--port 9000 --debug", &["--port", "--debug"]).unwrap();
        assert_eq!((options.port, options.profile), (9000, Profile::Debug));
        assert_eq!(read("--port=9000", &["--port"]).unwrap().port, 9000);
        let options = read("--base /a/ --out=b/c", &["--base", "--out"]).unwrap();
        assert_eq!((options.base, options.out), (Some("/a/".parse().unwrap()), Some("b/c".into())));
        assert_eq!(read("--only wasm,docs", &["--only"]).unwrap().only, ["wasm", "docs"]);
        assert_eq!(read("--browser firefox", &["--browser"]).unwrap().only, ["page", "firefox"]);
    }

    #[test]
    fn trunk_calls_what_writes_the_lessons() {
        let project = Project::find().unwrap();
        let settings = std::fs::read_to_string(project.root.join("Trunk.toml")).unwrap();
        let words = settings.lines().find_map(|line| line.strip_prefix("command_arguments = "));
        let mut words: Vec<String> = serde_json::from_str(words.unwrap()).unwrap();
        assert_eq!(words.remove(0), "xtask");
        let out = std::env::temp_dir().join(format!("quorarium-data-{}", std::process::id()));
        words.extend(["--out".to_owned(), out.display().to_string()]);
        let outcome = run(&words);
        let is_there =
            ["lessons/raft-roles.lesson", "sources/raft.json"].map(|it| out.join(it).is_file());
        let _ = std::fs::remove_dir_all(&out);
        outcome.unwrap();
        assert_eq!(is_there, [true; 2]);
    }

    #[test]
    fn what_is_wrong_is_named() {
        let error = |line: &str| read(line, &["--port"]).err().unwrap().to_string();
        assert!(error("--port").contains("needs a value"));
        assert!(error("--port x").contains("`x` is not a port"));
        assert!(error("--debug").contains("`--debug` is not an option"));
    }
}
