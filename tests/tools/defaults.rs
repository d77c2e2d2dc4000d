//! Under default settings, the command line leaks nothing, passes nothing silently and overwrites nothing.

use crate::support::program::{file, folder, quorarium, written};
use std::fs;

const ELECTED: &str = "cluster raft 3\ntimeout A\nsettle\n";
const LESSON: &str = include_str!("../../src/cli/template.md");

#[track_caller]
fn assert_fails(arguments: &[&str], code: i32, words: &str) {
    let (ended, _, error) = quorarium(arguments);
    assert!(ended == Some(code) && error.contains(words), "{arguments:?}: {ended:?} {error}");
}

fn practice(options: &[&str]) -> (String, String) {
    let (code, sheets, error) =
        quorarium(&[&["practice", "partition", "--count=2"], options].concat());
    assert_eq!(code, Some(0), "{error}");
    (sheets, error)
}

#[test]
fn each_quiz_gets_a_seed_that_only_its_key_and_standard_error_show() {
    let [(sheets, seed), (_, next_seed)] = [(); 2].map(|()| {
        let (sheets, said) = practice(&[]);
        (sheets, said.split([' ', ':']).find(|it| it.parse::<u64>().is_ok()).unwrap().to_string())
    });
    assert_ne!(seed, next_seed);
    assert!(!sheets.contains(&seed) && !sheets.contains("Answer key"), "{sheets}");

    assert_eq!(practice(&["--seed", &seed]), (sheets, String::new()));
    assert!(practice(&["--seed", &seed, "--only=keys"]).0.contains(&format!("with seed {seed}.")));
    assert_fails(&["practice", "--name=Ada", "--only=keys"], 2, "--seed");
}

#[test]
fn a_folder_holds_one_quiz() {
    for only in [&[][..], &["--only=sheets"]] {
        let out = folder("quiz");
        let into = format!("--out={}", out.display());
        practice(&[&[&*into, "--seed=7", "--name=Ada"], only].concat());
        let sheet = fs::read(out.join("sheets/ada.md")).unwrap();

        for other in [&["--name=Ada"][..], &["--name=Li", "--seed=8"], &["--name=Ada", "--seed=7"]]
        {
            assert_fails(&[&["practice", "raft", &into], other].concat(), 2, "another quiz");
        }
        assert_eq!(fs::read(out.join("sheets/ada.md")).unwrap(), sheet);

        // The same quiz can gain students, keys and formats.
        practice(&[&into, "--seed=7", "--name=Ada", "--name=Li", "--format=html"]);
        practice(&[&into, "--seed=7", "--name=Grace"]);
    }
}

#[test]
fn a_misleading_line_fails_every_command_that_gives_a_result() {
    for (text, line) in [
        (format!("{ELECTED}never A.state[balence] = 5\nrequest balance=5"), 4),
        (format!("{ELECTED}request x+=1"), 4),
        (format!("{ELECTED}request Rx1"), 4),
        (format!("{ELECTED}byzantine A\nrequest x=1\nchange A->B AppendEntries command=2:x=9"), 6),
        ("cluster raft A B C\ngiven A log=[112]".to_string(), 2),
        ("cluster raft A B C\n10 11\nA: 1 1\nB: 1 1".to_string(), 2),
        (
            "cluster raft 3\ngiven A currentTerm=2 votedFor=A log=[2]\ngiven B C currentTerm=1"
                .to_string(),
            2,
        ),
    ] {
        let path = file("a.scenario", format!("{text}\nnote End."));
        for command in ["run", "check", "render", "handout", "explore"] {
            assert_fails(&[command, &path], 2, &format!("a.scenario:{line}:"));
        }
        assert_fails(&["explore", &path, "--ask", "not safe"], 2, &format!("a.scenario:{line}:"));

        let page = file("page.md", format!("```quorarium\n{text}\n```\n"));
        let (place, out) = (format!("page.md:{}:", line + 1), format!("--out={page}.stills"));
        assert_fails(&["check", &page], 1, &place);
        assert_fails(&["stills", &page, &out], 1, &place);

        let opened = quorarium_core::session::opening::open::open_scenario(&text).unwrap();
        assert_eq!(opened.problems, [], "what is stored still plays");
    }
}

#[test]
fn the_result_line_names_a_violation_that_fails_nothing() {
    let text = format!(
        "{ELECTED}partition A B | C\nrequest x=1 to A\nsettle\ncrash A\nwipe B\nheal\ntimeout C\nsettle"
    );
    let (code, result, _) = quorarium(&["run", &file("wiped.scenario", text)]);
    assert!(code == Some(0) && result.contains("Leader Completeness is violated"), "{result}");
}

#[test]
fn a_lesson_that_fails_is_not_compiled() {
    let lesson = LESSON.replace("{{id}}", "mine");
    for (right, wrong) in [
        (r#"["leader != none", "leader = none"]"#, r#"["leader = A", "leader = none"]"#),
        ("request seat=ann\n", "request seat=ann\nexpect A.log[0] = none\n"),
    ] {
        assert!(lesson.contains(right));
        let path = file("mine.md", lesson.replace(right, wrong));
        let out = folder("compiled");
        assert_fails(&["compile", &path, "--out", out.to_str().unwrap()], 1, "mine.md:");
        assert_eq!(fs::read_dir(out).unwrap().count(), 0);
    }
}

#[test]
fn check_covers_the_pages_and_the_scenarios_beside_a_lesson() {
    for (name, before, after) in [
        ("a.scenario", "", ""),
        ("README.md", "```quorarium\n", "```"),
        ("notes.md", "```quorarium\n", "```"),
    ] {
        let course = folder("course");
        written(&course, "mine.md", LESSON.replace("{{id}}", "mine"));
        for (leader, code) in [("A", 0), ("B", 1)] {
            written(&course, name, format!("{before}{ELECTED}expect leader = {leader}\n{after}"));
            let (ended, said, error) = quorarium(&["check", course.to_str().unwrap()]);
            assert_eq!(
                (ended, said.contains("passed")),
                (Some(code), code == 0),
                "{name}: {said}{error}"
            );
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_long_figure_is_refused_at_the_limit_of_the_page() {
    let page =
        file("page.md", format!("```quorarium\ncluster raft 9\n{}```", "run 1000s\n".repeat(40)));
    assert_fails(
        &["check", &page],
        1,
        "page.md:4: this figure is too long, because the page plays at most 500000 steps",
    );
}

#[test]
fn no_command_writes_over_its_input() {
    let story = file("story.scenario", ELECTED);
    let other_name = story.replace("/story.scenario/story", "/story.scenario/./story");
    for command in [&["render", "--format=svg"][..], &["explore"], &["test"]] {
        assert_fails(
            &[command, &[&story, "--out", &other_name]].concat(),
            2,
            "would be overwritten",
        );
    }
    assert_fails(&["test", "--out", &story, "--", "python3", &story], 2, "would be overwritten");

    // Another scenario is not the input, but no picture either.
    assert_fails(&["render", "raft/figure-8", "--out", &story], 2, "cannot write the format");
    assert_eq!(fs::read_to_string(&story).unwrap(), ELECTED);
}

#[test]
fn every_stop_is_rendered_whichever_branch_the_story_ends_on() {
    let text = format!(
        "{ELECTED}note One.\nrequest x=1\nsettle\nnote Two.\nbranch extra at 3\ncrash A\nnote Aside."
    );
    let out = folder("stops");
    let (_, said, _) = quorarium(&[
        "render",
        &file("a.scenario", text),
        "--stop=all",
        "--out",
        out.to_str().unwrap(),
    ]);
    assert!(said.starts_with("wrote 3 images"), "{said}");
}

#[test]
fn the_stills_of_one_page_leave_those_of_the_others() {
    let (pages, out) = (folder("pages"), folder("stills"));
    let first = written(&pages, "a.md", format!("```quorarium\n{ELECTED}```"));
    written(&pages, "b.md", format!("```quorarium\n{ELECTED}crash A\n```"));

    for given in [pages.to_str().unwrap(), &first] {
        assert_eq!(quorarium(&["stills", given, "--out", out.to_str().unwrap()]).0, Some(0));
        assert_eq!(fs::read_dir(&out).unwrap().count(), 2);
    }
}

#[test]
fn every_command_rejects_a_code_page_until_it_is_stated() {
    const ELECTIONS: &[u8] = b"\xc2\xfb\xe1\xee\xf0\xfb";
    let with_word =
        |text: &str| text.split("WORD").map(str::as_bytes).collect::<Vec<_>>().join(ELECTIONS);

    let story = file("a.scenario", with_word(&format!("{ELECTED}note WORD")));
    let lesson = LESSON.replace("{{id}}", "mine").replace("What happens next?", "WORD?");
    let (lesson, names) =
        (file("mine.md", with_word(&lesson)), file("class.txt", with_word("Ada\nWORD")));
    let trace = include_str!("../data/frozen/trace-format1.jsonl").replacen(
        "\"test\":\"",
        "\"test\":\"WORD",
        1,
    );
    let trace = file("trace.jsonl", with_word(&trace));

    for command in [
        &["handout", &story][..],
        &["render", &story, "--stop=1"],
        &["check", &lesson, "--answers"],
        &["practice", "partition", "--count=1", "--names", &names],
        &["trace", &trace],
    ] {
        assert_fails(command, 2, "UTF-8");
        let (_, said, error) = quorarium(&[command, &["--encoding=windows-1251"]].concat());
        assert!(said.contains("Выборы"), "{command:?}: {said}{error}");
    }
    assert_fails(&["run", &story], 2, "line 4 is not UTF-8: save the file as UTF-8");
}

#[test]
fn the_hint_for_a_zab_history_without_its_start_names_its_last_zxid() {
    let text = "cluster zab A B C\nA: 0x300000004, 0x300000005, 0x300000006";
    assert_fails(&["run", &file("zab.scenario", text)], 2, "lastZxid=3.6");
}

#[test]
fn the_trace_of_a_failed_test_fails() {
    let trace = "{\"trace\":1,\"servers\":3}\n{\"us\":1,\"event\":\"end\",\"result\":\"fail\"}\n";
    let (code, report, error) = quorarium(&["trace", &file("failed.jsonl", trace)]);
    assert!(code == Some(1) && report.starts_with("The test failed"), "{report}{error}");
}
