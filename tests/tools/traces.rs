//! `quorarium trace`: its input, its exit codes and its stories.

mod by_hand;
mod go;
mod random;
mod simulated;
mod stalls;

use crate::support::generated;
use crate::support::program::{file, folder, quorarium, written};
use flate2::write::GzEncoder;
use quorarium_core::link::LINK_MAX;
use quorarium_core::picture::stills::still;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::site::reference::address;
use quorarium_core::tools::trace::{self, Names, Trace};
use serde_json::Value;
use std::io::{self, BufReader, Read, Write};

const FROZEN: &str = include_str!("../data/frozen/trace-format1.jsonl");

fn read(text: &str) -> Trace {
    trace::read(&mut text.as_bytes(), &Names::default(), (u64::MAX, "")).unwrap()
}

/// The report on a trace. If it has news, this also checks that its story plays, is short, and fits into a link.
fn report(text: &str) -> Value {
    let trace = read(text);
    let report = trace.check();
    if report.has_news() {
        let story = report.story().unwrap();
        let opened = open_scenario(&story).unwrap();
        assert!(
            opened.problems.is_empty() && opened.warnings.is_empty(),
            "{:?} {:?}\n{story}",
            opened.problems,
            opened.warnings
        );
        assert!((1..=20).contains(&opened.session.last_step()) && address(&story).len() < LINK_MAX);
    }
    report.json()
}

fn gzipped(text: &str) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(text.as_bytes()).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn each_kind_of_input_gets_its_exit_code_and_its_message() {
    const FINDING: &str = "S1 committed entry 1 in term 1, but only S0 had acknowledged it in that term. A leader needs 3 of 5";
    let edited = |old: &str, new: &str| FROZEN.replace(old, new).into_bytes();
    let packed = gzipped(FROZEN);
    let raced = by_hand::elected().text().replace("fail", "pass")
        + r#"{"event":"race","places":["raft.go:5","raft.go:9"]}"#;
    for (bytes, options, code, words) in [
        (packed.clone(), "", 1, FINDING),
        (packed.clone(), "--json", 1, FINDING),
        (packed.clone(), "--around 12", 0, "S0 receives S1's AppendEntries"),
        (packed.clone(), "--max-file-size 1000", 2, "limit of 1000 bytes"),
        (packed[..packed.len() - 12].to_vec(), "", 1, "was cut off"),
        (format!("\u{feff}{}", FROZEN.replace('\n', "\r\n\r\n")).into_bytes(), "", 1, FINDING),
        (FROZEN.as_bytes()[..FROZEN.len() - 9].to_vec(), "", 1, "was cut off"),
        (format!("{FROZEN}{{\"event\":\"log\",\"id\":\"x\"}}\n").into_bytes(), "", 1, FINDING),
        (raced.clone().into_bytes(), "", 1, "a data race between raft.go:5 and raft.go:9"),
        (raced.clone().into_bytes(), "--json", 1, "\"rule\":\"data-race\""),
        (edited("\"ok\":true}", "\"ok\":tr"), "", 2, "line 6: this is not an event"),
        (edited("\"to\":2", "\"to\":5"), "", 2, "line 7: there is no server 5"),
        (edited("\"trace\":1", "\"trace\":2"), "", 2, "update Quorarium"),
        (Vec::new(), "", 2, "the file is empty"),
        (edited("PrevLogIndex", "Before"), "", 1, "Not understood: Before"),
        (edited("PrevLogIndex", "Before"), "--field before=prevLogIndex", 1, FINDING),
        (packed.clone(), "--field Before=nothing", 2, "the meanings are"),
        (edited("\"Term\"", "\"Epoch\""), "", 1, "could not be checked"),
    ] {
        let path = file("trace", bytes);
        let (ended, out, errors) = quorarium(&Vec::from_iter(
            ["trace", &path].into_iter().chain(options.split_whitespace()),
        ));
        assert!(
            ended == Some(code) && format!("{out}{errors}").contains(words),
            "{words}: {ended:?} {out}{errors}"
        );
    }
}

#[test]
fn a_test_may_end_in_any_way_after_any_event_or_before_the_first() {
    let endings = [
        ("", "has no recorded result"),
        (r#"{"event":"tick","us":9000000}"#, "has no recorded result"),
        (r#"{"event":"end","us":3000000,"result":"pass"}"#, "passed"),
        (r#"{"event":"end","us":3000000,"result":"fail"}"#, "failed"),
        (r#"{"event":"exit"}"#, "has no recorded result"),
        (r#"{"event":"exit","server":1,"cause":"panic"}"#, "has no recorded result"),
        (r#"{"event":"race","places":["raft.go:5"]}"#, "a data race at raft.go:5"),
    ];
    let lines = Vec::from_iter(FROZEN.lines().filter(|line| !line.contains("\"end\"")));

    for length in 1..=lines.len() {
        for (ending, words) in endings {
            let text = format!("{}\n{ending}\n", lines[..length].join("\n"));
            let trace = read(&text);
            let report = trace.check();
            assert!(report.text().contains(words), "{text}{}", report.text());
            assert_eq!(report.json()["finding"].is_object(), report.has_finding());

            if report.has_news() {
                let story = report.story().unwrap();
                assert!(open_scenario(&story).unwrap().problems.is_empty(), "{story}");
            }
        }
    }
}

#[test]
fn a_folder_stands_for_its_traces() {
    let out = folder("traces");
    let check = || quorarium(&["trace", out.to_str().unwrap()]);
    written(&out, "notes.txt", "not a trace");
    std::assert_matches!(check(), (Some(2), _, errors) if errors.contains("has no traces"));

    written(&out, "first.jsonl", FROZEN);
    written(&out, "second.jsonl.gz", gzipped(FROZEN));
    let (code, printed, errors) = check();
    assert_eq!((code, printed.matches("\n== ").count(), &*errors), (Some(1), 2, ""));
}

#[test]
fn the_clean_tests_share_a_line_and_the_findings_come_last() {
    let out = folder("my traces");
    let election = by_hand::elected().text();
    written(&out, "1.jsonl", FROZEN);
    written(&out, "2.jsonl", &election);
    for name in ["3.jsonl", "4.jsonl"] {
        written(&out, name, election.replace("fail", "pass"));
    }

    let (code, printed, _) = quorarium(&["trace", out.to_str().unwrap()]);
    let places = ["2 tests passed without a finding.", "2.jsonl", "1.jsonl"]
        .map(|words| printed.find(words).expect(&printed));
    assert!(code == Some(1) && places.is_sorted() && !printed.contains("3.jsonl"), "{printed}");
    assert!(printed.trim_end().ends_with(['\'', '"']), "the path is not quoted: {printed}");
    assert!(out.join("3.jsonl").exists());
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn an_endless_line_is_rejected_before_it_fills_the_memory() {
    let mut source = BufReader::new(FROZEN.as_bytes().chain(io::repeat(b'x')));
    let error = trace::read(&mut source, &Names::default(), (2_000_000_000, "")).err().unwrap();
    assert!(error.contains("longer than the limit of 250000000 bytes"), "{error}");
}

#[test]
fn a_story_shows_what_the_messages_imply_and_no_more() {
    let frozen = include_str!("../data/frozen/trace-story-format1.scenario");
    for story in [frozen, &read(FROZEN).check().story().unwrap()] {
        let session = open_scenario(story).unwrap().session;
        let views = Vec::from_iter(session.scene().nodes.into_iter().flat_map(|it| it.view));
        let states = Vec::from_iter(views.iter().map(|it| (it.role, &*it.log[0].label)));
        assert_eq!(states[..3], [("follower", "2649"), ("leader", "2649"), ("unknown", "?")]);
        assert!(still::text(&session).contains("LeaderCommit=1"));
        assert!(!still::figure(&session).contains("not committed"));
    }
    let session = open_scenario(frozen).unwrap().session;
    generated::check("docs/trace.svg", &still::figure(&session));
}

#[test]
fn names_and_commands_stay_text() {
    let odd = r"<b>\u001b[2J\ncrash S0\u2028";
    let text = FROZEN
        .replace("TestCommit", odd)
        .replace("2649", &format!("\"{odd}\""))
        .replace("LeaderId", odd);
    assert_eq!(report(&text)["finding"]["rule"], "commit-majority");
    assert!(!read(&text).check().text().contains('\u{1b}'));
    let session = open_scenario(&read(&text).check().story().unwrap()).unwrap().session;
    assert!(session.scene().nodes[0].up && !still::figure(&session).contains("<b>"));
}
