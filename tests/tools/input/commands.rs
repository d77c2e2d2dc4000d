//! Every command that an earlier release accepted is still sent as it was, with a warning if it is ambiguous.

use crate::support::sweep;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::site::npm;
use quorarium_engine::protocol::command::Operation;

const ELECTED: &str = "cluster raft 3\ntimeout A\nsettle\n";

/// The command that a line sends, and the warnings about it. The run must survive an export, and then has no warning.
fn sent(command: &str) -> (Operation, Vec<String>) {
    let opened = open_scenario(&format!("{ELECTED}request {command} as c1 to A\nsettle"))
        .unwrap_or_else(|error| panic!("{command}: {error}"));
    assert_eq!(opened.problems, [], "{command}");
    let again = open_scenario(&opened.session.to_scenario()).unwrap();
    assert_eq!(again.session.fingerprint(), opened.session.fingerprint(), "{command}");
    assert_eq!(again.warnings, [], "{command}");
    let warnings = opened.warnings.into_iter().map(|it| it.message).collect();
    (opened.session.calls().remove(0).operation, warnings)
}

/// A word as the first release read it.
fn literally(word: &str) -> Option<Operation> {
    match word.split_once('=') {
        Some(("", _) | (_, "")) => None,
        Some((key, value)) => Some(Operation::Put { key: key.into(), value: value.into() }),
        None => Some(Operation::Word(word.into())),
    }
}

#[test]
fn an_ambiguous_command_is_sent_as_it_is_with_a_warning() {
    for (command, says) in [
        ("x+=1", "cannot do arithmetic"),
        ("x++", "cannot do arithmetic"),
        ("x*=2", "cannot do arithmetic"),
        ("deposit:100", "write deposit=100"),
        ("x>=1", "cannot compare"),
        ("x!=1", "cannot compare"),
        ("x==1", "write x=1"),
        ("x->1", "write x=1"),
        ("x=1,", "the comma would be part of the value"),
        ("x=1#first", "the # would be part of the value"),
        ("'x=1'", "single quotes"),
        ("x=1,y=2", "one command on each line"),
        ("x<-", "both a key and a value"),
        ("←x", "both a key and a value"),
        ("“a", "never closed"),
    ] {
        let (operation, warnings) = sent(command);
        assert_eq!(Some(operation), literally(command));
        std::assert_matches!(&warnings[..], [only] if only.contains(says), "{command}: {warnings:?}");
    }
    assert_eq!(sent("get x=1").0, Operation::Get { key: "x=1".into() });
}

#[test]
fn another_sign_of_assignment_writes_the_key_unless_it_is_in_quotes() {
    for command in ["x<-1", "x <- 1", "x:=1", "x←1", "x=1"] {
        assert_eq!(sent(command), (literally("x=1").unwrap(), vec![]), "{command}");
    }
    for command in ["x<-1", "x:=1", "“a”", "x+=1"] {
        assert_eq!(sent(&format!("\"{command}\"")), (literally(command).unwrap(), vec![]));
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_short_word_that_the_first_release_accepted_is_accepted_and_can_be_sent_literally() {
    let signs = ["", "x", "1", "=", ":", "<", "-", "+", ",", "'", "“"];
    let endings =
        signs.iter().flat_map(|a| signs.iter().flat_map(move |b| signs.map(|c| [*a, *b, c])));
    for [a, b, c] in sweep::sample(7, endings) {
        let word = format!("x{a}{b}{c}");
        for word in [&word[..], &word[1..]].into_iter().filter(|word| !word.is_empty()) {
            let Some(literal) = literally(word) else { continue };
            let (operation, _) = sent(word);
            let is_respelled = word.contains(":=") || word.contains("<-") || word.starts_with('“');
            assert!(operation == literal || is_respelled, "{word}: {operation:?}");
            if is_respelled {
                assert_eq!(sent(&format!("\"{word}\"")).0, literal);
            }
        }
    }
}

#[test]
fn the_api_opens_a_misleading_line_but_gives_no_result_for_it() {
    let opened = npm::open(&format!("{ELECTED}request x+=1")).unwrap();
    assert_eq!((opened.problems.len(), opened.warnings[0].line), (0, 4));
    assert_eq!(npm::run(&format!("{ELECTED}request x:1")).unwrap().code, 2);

    let mut session = opened.session;
    let step = session.position();
    for line in ["request x+=1", "request Rx1", "never A.log[0] = 1"] {
        assert!(npm::perform(&mut session, line).unwrap_err().is_misleading(), "{line}");
    }
    assert!(npm::check(&session, "A.log[0] = 1").unwrap_err().is_misleading());
    assert_eq!(session.position(), step);

    // The program may still write any key, as any client.
    for line in ["request \"x+=1\"", "never A.state[later] = 5", "never c9.heard = 7"] {
        assert_eq!(npm::perform(&mut session, line), Ok(()), "{line}");
    }
}
