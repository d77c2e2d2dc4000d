//! Particular spellings: those with one meaning, those with several, and data that must stay as it is.

use super::{CASES, all_end_with};
use crate::support::program::quorarium;
use quorarium_core::scenario::parse::parse;
use std::fs;

/// The files that are rejected, with what the error says.
const REJECTED: [(&str, &str); 5] = [
    ("encoding-windows-1252", "is not UTF-8"),
    ("node-lower-case", "leader can never hold \"a\", did you mean \"A\"?"),
    ("none-capital", "leader can never hold \"None\", did you mean \"none\"?"),
    ("role-capital", "did you mean \"leader\"?"),
    ("role-misspelt", "did you mean \"candidate\"?"),
];

#[test]
fn every_saved_file_runs_like_its_clean_twin_or_names_its_mistake() {
    let run =
        |name: &str| quorarium(&["run", "--json", &format!("{CASES}/scenarios/{name}.scenario")]);
    let mut compared = 0;
    for entry in fs::read_dir(format!("{CASES}/scenarios")).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap().replace(".scenario", "");
        let twin = match name.split('-').next().unwrap() {
            "fenced" | "encoding" => "encoding",
            _ if name == "request-glued-comment" => {
                let (code, _, error) = run(&name);
                assert!(code == Some(2) && error.contains("to start a comment"), "{error}");
                continue;
            }
            "request" => "request",
            "series" => continue,
            _ => &name,
        };
        if let Some((_, says)) = REJECTED.iter().find(|(rejected, _)| *rejected == name) {
            let (code, steps, error) = run(&name);
            assert!(code == Some(2) && steps.is_empty() && error.contains(says), "{name}: {error}");
        } else if !name.ends_with(".clean") {
            let (typed, clean) = (run(&name), run(&format!("{twin}.clean")));
            assert!(
                clean.0 != Some(2) && (typed.0, &typed.1) == (clean.0, &clean.1),
                "{name}: {}",
                typed.2
            );
            compared += 1;
        }
    }
    assert_eq!(compared, 21);
    let title = quorarium(&[
        "render",
        "--encoding=windows-1252",
        "--format",
        "text",
        &format!("{CASES}/scenarios/encoding-windows-1252.scenario"),
    ]);
    assert!(title.1.starts_with("Größe\n"), "{title:?}");
}

fn printed(text: &str) -> String {
    parse(text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .to_string()
        .trim_end()
        .to_string()
}

#[test]
fn a_clear_spelling_is_read_as_the_standard_one() {
    for (typed, standard) in [
        ("Crash A, B and C", "crash A\ncrash B\ncrash C"),
        ("in ZAB kill A B", "in zab crash A\nin zab crash B"),
        ("start A", "restart A"),
        ("wait 2 seconds", "run 2s"),
        ("Wait Until leader≠none Within 1,5 s", "run until leader != none within 1.5s"),
        ("set election-timeout 150–300 ms", "set election-timeout 150ms..300ms"),
        ("SET Latency A → B 1 ms … 5 ms", "set latency A->B 1ms..5ms"),
        ("set Pre-Vote ON", "set pre-vote on"),
        ("set value-size 32 kb", "set value-size 32KB"),
        ("set latency = 5 ms", "set latency 5ms"),
        ("expect leader =\u{200b}none", "expect leader = none"),
        ("set clock A 1,5", "set clock A 1.5"),
        ("cut A <- B, C ↔ D", "cut B->A C-D"),
        ("partition A,B|C", "partition A B | C"),
        ("cluster Paxos Proposers = 2, acceptors = 3", "cluster paxos proposers=2 acceptors=3"),
        (
            "given A currentTerm = 2, log = [1:x:=1,2:y←2]",
            "given A currentTerm=2 log=[1:x=1 2:y=2]",
        ),
        ("given S1: log=[1]", "given S1 log=[1]"),
        ("given S1:log = [1]", "given S1 log=[1]"),
        ("given S1, S2 : log=[1 2]", "given S1 log=[1 2]\ngiven S2 log=[1 2]"),
        ("request x ← 1 TO A AS c2", "request x=1 as c2 to A"),
        ("request x＝1", "request x=1"),
        ("request GET x", "request get x"),
        ("request put x “a b”", "request put x \"a b\""),
        (
            "never count(role==leader)≥2 AND NOT safe",
            "never count(role = leader) >= 2 and not safe",
        ),
        ("expect A.log.terms=[1,1] or time > 5 ms", "expect A.log.terms = [1 1] or time > 5ms"),
        ("expect violated=“Election Safety”", "expect violated = \"Election Safety\""),
        ("expect committed contains x = 1", "expect committed contains x=1"),
        ("vary batch 1, 8,64", "vary batch 1  8 64"),
        ("curve 2×disk + rtt", "curve 2*disk + rtt"),
        ("\u{200b}Title “A – B” ≠ C", "title “A – B” ≠ C"),
    ] {
        assert_eq!(printed(typed), standard);
    }
}

#[test]
fn keys_values_and_names_stay_as_they_are() {
    for text in [
        "request y=1–2",
        "request z=1,5",
        "request c=#fff",
        "request q=“a”",
        "request a–b=250µs",
        "request put x TO y",
        "request \"x+=1\"",
        "request \"user:1\"",
        "propose P1 a→b",
        "request greeting=hello,",
        "given A log=[1:t=10:00,11:00]",
        "given A log=[1:z=1,5 1:y=1–2 \"1:w=1,\"]",
        "expect A.state[a–b] = 1,5 and committed = [z=1,5 y=1–2]",
        "branch \"“a” – b\" at 0",
        "cluster raft Wait kill a A With",
        "crash kill",
    ] {
        assert_eq!(printed(text), text);
    }
}

#[test]
fn an_unclear_spelling_names_its_cause() {
    let cases = [
        ("request x += 1", "cannot do arithmetic"),
        ("request x == 1", "write x=1"),
        ("partition A B, C", "write `|`"),
        ("```expect leader = A", "on a line of its own"),
        ("\u{1b}[32mstep", "control character"),
        ("run 1 min", "a unit of us, ms or s"),
        ("expect A.up = flase", "expected true or false"),
        ("run 1,000ms", "thousands separator"),
        ("vary clients 1,000", "thousands separators"),
        ("crash all", "list the nodes by name"),
        ("isolate A B", "`partition A B`"),
        ("stop A", "`crash A`"),
        ("restore A", "`restart A`"),
        ("etcdctl put foo bar", "goes after `request`"),
        ("given A log.terms=[1 1 2]", "cannot set \"log.terms\""),
        ("given A votedFor=(1,x)", "without parentheses"),
        ("crash A B\nreconfigure C", ""),
    ];
    let cases = cases.map(|(line, says)| (format!("cluster raft 3\n{line}"), says));
    let (lost_quorum, invalid) = cases.split_last().unwrap();
    all_end_with(2, invalid);
    all_end_with(1, &[(&lost_quorum.0, "restart a quorum")]);
    all_end_with(
        2,
        &[
            ("cluster etcd 3\nkubernetes nodes=A", "nodes takes a count"),
            ("cluster zookeper 3", "did you mean \"zookeeper\"?"),
            ("cluster chubby 3", "etcd, zookeeper, multi-raft"),
            ("cluster etcd 3\nrequest get /a --prefix", "/a*"),
            ("cluster etcd 3\nkubernetes nodes=50", "1 to 5 nodes"),
        ],
    );
}

#[test]
fn another_kind_of_file_gets_one_sentence_and_many_errors_are_counted() {
    let errors = parse(&"State 2: <Next line 40 of module Raft>\n".repeat(208)).unwrap_err();
    assert!(errors.len() == 1 && errors[0].message.contains("does not look like a scenario"));
    let errors = parse(include_str!("../../data/input/lessons/clean/mine.md")).unwrap_err();
    assert!(errors.len() == 1 && errors[0].message.contains("this is a lesson"));
    let errors = parse(&format!("cluster raft 3\n{}", "crsh A\n".repeat(500))).unwrap_err();
    assert_eq!(
        (errors.len(), &*errors[20].message),
        (21, "only the first 20 of 500 errors are shown")
    );
}

#[test]
fn a_series_name_is_not_a_spreadsheet_formula() {
    let (_, csv, _) =
        quorarium(&["measure", &format!("{CASES}/scenarios/series-formula.scenario")]);
    let names: Vec<&str> =
        csv.lines().skip(1).step_by(2).map(|row| row.split(',').next().unwrap()).collect();
    assert_eq!(names, ["'=1+1", "'+1 follower", "'-50% disk"]);
}
