//! Every release's own scenarios still pass as that release wrote them, unless a list gives the
//! reason. They come from frozen archives, so editing a scenario cannot hide a change.

use crate::support::files::files_below;
use crate::support::program::{PROGRAM, ended, folder, quorarium};
use flate2::read::GzDecoder;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The releases, newest first.
const RELEASES: [&str; 8] =
    ["90e6035b", "e58df450", "3de75edd", "a0462045", "e84b297b", "958bf616", "8f70330", "97bc6ca"];

const CORRECTED: &str = "tests/data/corrected-scenarios.toml";
const EXERCISES: &str = "content/exercises";

/// The folders whose scenarios other tests play.
const PLAYED: [&str; 7] = [
    "content/experiments",
    "content/find",
    "content/summaries",
    "content/scenarios",
    "tests/data/fleet",
    "tests/data/reported",
    "tests/data/scenarios",
];

/// The exercises that include all others, each with a solution and its layers of scenarios.
const SOLUTIONS: [(&str, &str, &[&str]); 3] = [
    ("crashes", "raft.js", &["rules", "stories"]),
    ("any-log-crashes", "raft.js", &["stories"]),
    ("primary-backup", "primary-backup.js", &["rules", "stories"]),
];

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(path).unwrap()
}

/// The commit of each release, with its unpacked archive.
fn releases() -> Vec<(String, PathBuf)> {
    let unpack = |commit: &str| {
        let path = format!("tests/data/frozen/scenarios-{commit}.tar.gz");
        let archive = File::open(&path).unwrap_or_else(|error| panic!("{path}: {error}"));
        let root = folder(commit);
        tar::Archive::new(GzDecoder::new(archive)).unpack(&root).unwrap();
        (commit.to_string(), root)
    };
    RELEASES.into_iter().map(unpack).collect()
}

/// Runs a scenario with the command for its kind, and returns what it reports if it fails.
fn error_of(root: &Path, name: &str) -> Option<String> {
    let command = match name {
        _ if name.contains("scenarios/compare/") => "compare",
        _ if name.contains("experiments/") => "measure",
        _ => "run",
    };
    let (code, _, error) = ended(Command::new(PROGRAM).args([command, name]).current_dir(root));
    (code != Some(0)).then_some(error)
}

/// The errors of all released scenarios, by `COMMIT:PATH:LINE`. Each text is played only once.
fn failures() -> BTreeMap<String, String> {
    let current = PLAYED.iter().flat_map(|folder| files_below(folder, "scenario"));
    let mut played: BTreeSet<String> = current.map(read).collect();

    let mut failures = BTreeMap::new();
    for (commit, root) in releases() {
        for file in files_below(&root, "scenario") {
            let name = file.strip_prefix(&root).unwrap().to_string_lossy().replace('\\', "/");
            if name.starts_with(EXERCISES) || !played.insert(read(&file)) {
                continue;
            }

            let Some(error) = error_of(&root, &name) else { continue };
            let mut reports = error.lines().filter(|line| !line.contains("warning:"));
            let line = reports.find_map(|it| it.strip_prefix(&name)?.split(':').nth(1));
            failures.insert(format!("{commit}:{name}:{}", line.unwrap_or_default()), error);
        }
    }
    failures
}

#[test]
fn a_released_scenario_fails_only_for_a_listed_reason() {
    let corrected: BTreeMap<String, Vec<String>> = toml::from_str(&read(CORRECTED)).unwrap();
    let mut failures = failures();

    let mut wrong = Vec::new();
    for place in corrected.values().flatten() {
        if failures.remove(place).is_none() {
            wrong.push(format!("{place} does not fail. Remove it from {CORRECTED}."));
        }
    }

    wrong.extend(failures.iter().map(|(place, error)| {
        format!("\"{place}\" fails. If that is a correction, add it to {CORRECTED}.\n{error}")
    }));
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn the_released_solutions_pass_the_released_tests_of_their_exercises() {
    let mut released: Vec<PathBuf> = releases().iter().map(|it| it.1.join(EXERCISES)).collect();
    released.retain(|exercises| exercises.is_dir());
    assert!(released.len() >= 2, "only the first two releases had no exercises");

    for exercises in released {
        let is_current = |file: PathBuf| {
            let current = Path::new(EXERCISES).join(file.strip_prefix(&exercises).unwrap());
            current.exists() && read(current) == read(file)
        };
        let kinds = ["scenario", "toml", "js"];
        if kinds.iter().flat_map(|kind| files_below(&exercises, kind)).all(is_current) {
            continue;
        }

        let path = |name: &str| exercises.join(name).display().to_string();
        for (exercise, node, layers) in SOLUTIONS {
            for layer in layers {
                let (code, output, error) = quorarium(&[
                    "test",
                    &path(node),
                    &format!("--exercise={exercise}"),
                    &format!("--layer={layer}"),
                    &format!("--tests={}", path("tests")),
                    &format!("--out={}", path("failure.scenario")),
                ]);
                assert_eq!(code, Some(0), "{}, {layer}: {output}{error}", path(node));
            }
        }
    }
}
