//! `quorarium practice`: worksheets, answer keys and lists of names.

use crate::support::program::{self, Ended, file, folder};
use std::fs;

fn practice(arguments: &[&str]) -> Ended {
    program::quorarium(&[&["practice"], arguments].concat())
}

/// What a quiz prints. Its seed is 1 unless the arguments have one.
fn printed(arguments: &[&str]) -> String {
    let needs_seed = !arguments.iter().any(|it| ["--seed", "--list"].contains(it));
    let seed: &[&str] = if needs_seed { &["--seed", "1"] } else { &[] };
    let (code, text, complaint) = practice(&[arguments, seed].concat());
    assert_eq!((code, complaint.as_str()), (Some(0), ""));
    text
}

fn sheets(arguments: &[&str]) -> Vec<serde_json::Value> {
    let text = printed(&[&["raft-append", "--count", "2", "--json"], arguments].concat());
    text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn a_sheet_has_every_topic_and_gives_nothing_away() {
    let (topics, groups) =
        (printed(&["--list"]).lines().count(), "foundations,paxos,raft,zab,transactions");
    let sheet: serde_json::Value = serde_json::from_str(&printed(&[groups, "--json"])).unwrap();
    let problems = sheet["problems"].as_array().unwrap();
    assert_eq!(problems.len(), topics);
    let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    for format in ["markdown", "html"] {
        let questions = words(&printed(&[groups, "--format", format]));
        let key = words(&printed(&[groups, "--format", format, "--only", "keys"]));
        assert!(!questions.contains("seed"), "{questions}");
        for problem in problems {
            assert!(questions.contains(problem["question"].as_str().unwrap()));
            assert!(key.contains(problem["link"].as_str().unwrap()));
            for part in problem["parts"].as_array().unwrap() {
                let explanation = part["explanation"].as_str().unwrap();
                let start = explanation.split(['<', '>', '"', '&']).next().unwrap();
                assert!(key.contains(start) && !questions.contains(explanation), "{explanation}");
            }
        }
    }
}

#[test]
fn a_sheet_depends_only_on_the_name_and_the_seed() {
    let names =
        file("class.txt", "\u{feff}# Fall\r\n\"Lovelace, Ada\",\r\n\r\n  Grace\u{a0} Hopper\t\r\n");
    let class = sheets(&["--names", &names]);
    assert_eq!([&class[0]["student"], &class[1]["student"]], ["Lovelace, Ada", "Grace Hopper"]);
    assert_ne!(class[0]["problems"], class[1]["problems"]);
    assert_eq!(sheets(&["--name", "grace hopper"])[0]["problems"], class[1]["problems"]);
    assert_ne!(
        sheets(&["--name", "Grace Hopper", "--seed", "2"])[0]["problems"],
        class[1]["problems"]
    );
    assert_eq!(sheets(&["--students", "3"])[2], sheets(&["--name", "Student 3"])[0]);
}

#[test]
fn sheets_and_keys_go_to_separate_files() {
    let out = folder("quiz");
    let names = ["--name", "A. <b>", "--name", "a b"];
    printed(
        &[&["raft-append", "--format", "html", "--out", out.to_str().unwrap()], &names[..]]
            .concat(),
    );
    let read = |path: &str| fs::read_to_string(out.join(path)).unwrap();
    assert!(read("sheets/a-b.html").contains("<h1>Consensus worksheet: A. &lt;b&gt;</h1>"));
    assert!(!read("sheets/a-b-2.html").contains("Answer key"));
    assert!(read("keys/a-b-2.html").contains("<h1>Answer key: a b</h1>"));
    assert!(printed(&["raft-append", "--only", "keys"]).starts_with("# Answer key"));
}

#[test]
fn bad_input_is_explained() {
    let (twice, empty) = (file("twice.txt", "Ada\nGrace\nADA\n"), file("empty.txt", "\n"));
    for (arguments, expected) in [
        (&["raft-comit"][..], "unknown topic \"raft-comit\", did you mean \"raft-commit\"?"),
        (&["--count", "0"], "0 is not in 1..=200"),
        (&["--names", &twice], "twice.txt:3: \"ADA\" is listed twice"),
        (&["--names", &empty], "no names found"),
        (&["--name", " "], "the name is empty"),
        (&["--students", "2", "--name", "Ada"], "cannot be used with"),
        (&["--students", "2000", "--count", "200"], "exceed the limit"),
        (&["raft-append", "--out", &empty], "empty.txt"),
    ] {
        let (code, text, complaint) = practice(arguments);
        assert_eq!((code, text.as_str()), (Some(2), ""), "{arguments:?}");
        assert!(complaint.contains(expected), "{complaint}");
    }
}

#[test]
fn a_long_seed_alone_gives_each_group_a_problem() {
    let sheet = |options: &[&str]| -> serde_json::Value {
        let text = practice(&[&["--count", "4", "--json", "--seed"], options].concat()).1;
        serde_json::from_str(&text).unwrap()
    };

    // Without the option, the seed 1 misses a group.
    let long = sheet(&["4294967297"]);
    assert_eq!(long["problems"], sheet(&["1", "--each-group"])["problems"]);
    assert_ne!(long["problems"], sheet(&["1"])["problems"]);

    assert_eq!(long["seed"], 4_294_967_297_u64);
    let key = printed(&["--count", "4", "--seed", "4294967297", "--only", "keys"]);
    assert!(key.contains("with seed 4294967297."));
}

#[test]
fn every_digit_of_a_new_seed_counts() {
    let problems = |seed: u64| sheets(&["--seed", &seed.to_string()]).remove(0)["problems"].take();
    let seed = 500_326_404_518_273;
    assert_ne!(problems(seed), problems(seed + (1 << 32)));
}
