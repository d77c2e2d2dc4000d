//! The stage `types`: a project that uses every call of the npm package and of the element compiles under `tsc
//! --strict`, and what needs no page runs in Node. The page's typed scripts must pass `tsc` and ESLint.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::output::{self, read_text};
use crate::project::{Project, on_path, run};
use crate::{install, lint, npm_bundles, test_build};

/// The files of the project; its compiler is installed beside them.
const FOLDER: &str = "tests/types";
const FILES: [&str; 4] = ["example.ts", "element.ts", "package.json", "tsconfig.json"];

/// The page's scripts that have JSDoc types. The compiler also checks what they import.
const TYPED_SCRIPTS: &[&str] = &[
    "crates/xtask/src/early_picture.js",
    "crates/xtask/src/first_screen.js",
    "crates/xtask/src/worker_downloads.js",
    "crates/xtask/dist/src/early_fetch.js",
    "crates/xtask/dist/src/prefetch.js",
    "crates/xtask/dist/src/single_text.js",
    "bundles/build.js",
    "bundles/codemirror/javascript.js",
    "bundles/codemirror/scenario.js",
    "bundles/quickjs/context.js",
    "bundles/quickjs/interpreter.js",
    "src/cli/embed_folder/unpack.js",
    "src/web/browser/translation.js",
    "src/web/present/popup.js",
    "src/web/storage/local.js",
];

/// The browser tests' scripts that are linted.
const TEST_SCRIPTS: &[&str] = &[
    "tests/browser/one_button.js",
    "tests/browser/overviews.js",
    "tests/browser/frame_defects.js",
    "tests/browser/random_play.js",
    "tests/browser/translate.js",
];

/// The folders whose scripts are nodes for `cluster custom` and `cluster custom-raft`, and the types of their API.
const NODE_FOLDERS: [&str; 2] = ["content/exercises", "tests/data/custom"];
const NODE_TYPES: &str = "content/exercises/node.d.ts";

/// The scripts that run inside QuickJS. They share one scope and see no browser, so they have their own `tsconfig.json`.
const HARNESS: &str = "crates/core/src/catalog/own_node/quickjs";

/// Puts the project together as somebody would who has installed the package, compiles it and runs it. The package
/// has the given `program`, or else a release build.
pub fn check(project: &Project, program: Option<&Path>) -> Result<()> {
    let node = on_path("node").context("node is not on the PATH: install Node.js and npm")?;
    let from = project.root.join(FOLDER);
    install::packages(&from)?;
    install::packages(&project.root.join(npm_bundles::FOLDER))?;
    let here = project.root.join("target/types");
    let package = here.join("node_modules/quorarium");
    let mut npm = test_build::dist(project)?;
    npm.args(["npm", "--out"]).arg(&package).envs(test_build::lent_programs(project)?);
    run(npm.args(program.iter().flat_map(|path| [Path::new("--program"), path])))?;
    for file in FILES {
        let path = here.join(file);
        fs::write(&path, output::read(&from.join(file))?)
            .with_context(|| format!("could not write {}", path.display()))?;
    }
    uses_every_call(&package, &from)?;
    let compiler = from.join("node_modules/typescript/bin/tsc");
    run(Command::new(&node).arg(&compiler).args(["--strict", "-p", "."]).current_dir(&here))?;
    run(Command::new(&node)
        .arg(&compiler)
        .args(["--strict", "--noEmit", "--allowJs", "--checkJs", "--target", "es2022"])
        .args(TYPED_SCRIPTS)
        .current_dir(&project.root))?;
    run(Command::new(&node).arg(&compiler).args(["-p", HARNESS]).current_dir(&project.root))?;
    let config = format!("{FOLDER}/eslint.config.js");
    run(Command::new(&node)
        .arg(from.join("node_modules/eslint/bin/eslint.js"))
        .args(["--max-warnings", "0", "--config", &config, &config, HARNESS])
        .args([npm_bundles::FOLDER, lint::STYLELINT_CONFIG])
        .args(TYPED_SCRIPTS)
        .args(TEST_SCRIPTS)
        .args(NODE_FOLDERS)
        .current_dir(&project.root))?;
    check_nodes(project, &node, &compiler)?;
    run(Command::new(&node).arg("example.js").current_dir(&here))?;
    // A site that is rendered on a server imports the element where there is no document.
    run(Command::new(&node)
        .args(["--input-type=module", "-e", "import 'quorarium/embed.js'"])
        .current_dir(&here))
}

/// Compiles each node's script on its own, because they all declare the same names. Only their handlers have types, so that
/// learners can read the code easily.
fn check_nodes(project: &Project, node: &Path, compiler: &Path) -> Result<()> {
    for folder in NODE_FOLDERS {
        for entry in fs::read_dir(project.root.join(folder))? {
            let script = entry?.path();
            if script.extension().is_some_and(|it| it == "js") {
                run(Command::new(node)
                    .arg(compiler)
                    .args(["--strict", "--noImplicitAny", "false", "--noEmit", "--allowJs"])
                    .args(["--checkJs", "--target", "es2022", "--lib", "es2022", NODE_TYPES])
                    .arg(&script)
                    .current_dir(&project.root))?;
            }
        }
    }
    Ok(())
}

/// Checks that every class, function, method and property of the types stands in the example, and in the package's
/// README.
fn uses_every_call(package: &Path, from: &Path) -> Result<()> {
    let types = read_text(&package.join("quorarium.d.ts"))?;
    let names = declared(&types);
    if names.len() < 20 {
        bail!(
            "too few names ({}) were found in the TypeScript declarations: {names:?}",
            names.len()
        );
    }
    for path in [from.join("example.ts"), package.join("README.md")] {
        let text = read_text(&path)?;
        let mut words: Vec<&str> = text.split(|letter: char| !letter.is_alphanumeric()).collect();
        words.sort_unstable();
        let missing: Vec<&&str> =
            names.iter().filter(|name| words.binary_search(name).is_err()).collect();
        if !missing.is_empty() {
            bail!("{} does not mention {missing:?}", path.display());
        }
    }
    Ok(())
}

/// The names of functions and classes, and of the members of classes, in a file of types as wasm-bindgen writes it.
fn declared(types: &str) -> Vec<&str> {
    let mut names = Vec::new();
    let mut in_class = false;
    for line in types.lines() {
        let outer = line.trim_start_matches("export ").trim_start_matches("default ");
        let outer = outer.trim_start_matches("declare ");
        let found = match outer.split_once(' ') {
            _ if line.starts_with('}') => {
                in_class = false;
                None
            }
            Some(("class", rest)) if !line.starts_with(' ') => {
                in_class = true;
                Some(rest)
            }
            Some(("function", rest)) if !line.starts_with(' ') => Some(rest),
            _ if in_class => {
                let member = line.trim_start();
                let words = ["private constructor", "static ", "readonly ", "["];
                let member = words.iter().fold(member, |member, word| match *word {
                    "static " | "readonly " => member.trim_prefix(word),
                    _ if member.starts_with(word) => "",
                    _ => member,
                });
                Some(member)
            }
            _ => None,
        };
        let name = found.map(|found| {
            let end = found.find(|letter: char| !letter.is_alphanumeric() && letter != '_');
            &found[..end.unwrap_or(found.len())]
        });
        names.extend(name.filter(|name| !name.is_empty() && !name.starts_with("__")));
    }
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn calls_are_read_from_types() {
        let types = "\
/* tslint:disable */
export class QuorariumError extends Error {
  private constructor();
  /** A kind. */
  readonly kind: \"text\";
}
export interface Step {
  step: number;
}
export class Session {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Opens a scenario.
     */
    static open(text: string): Session;
    readonly lastStep: number;
}
export function run(text: string): Verdict;
export default function __wbg_init (a?: b): Promise<c>;
";
        let names = ["QuorariumError", "kind", "Session", "free", "open", "lastStep", "run"];
        assert_eq!(declared(types), names);
    }
}
