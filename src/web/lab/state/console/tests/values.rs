//! Tests that keys and values reach the service as the real tools would send them, and survive an export.

use super::{assert_replays, enter, lab, output, shown};
use crate::sweep;
use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::ScenarioText;
use quorarium_core::scenario::command::{CommandText, texts};
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::services::console::Terminal;
use quorarium_core::services::etcd::command::{Op, Request};
use quorarium_core::services::shell::{quoted, quoted_for_zkcli};
use quorarium_engine::protocol::command::Operation;

/// Words that mean something to a shell, to zkCli or to the scenario language.
const AWKWARD: &[&str] = &[
    "a*",
    "*",
    "**",
    r#"{"name":"x"}"#,
    r#"it's "so""#,
    "a b",
    " ",
    "\\",
    "a\\\"",
    "#",
    "#1",
    "$HOME",
    "a|b",
    ";",
    "<",
    "(x)",
    "[1]",
    "a[1]",
    "config(A)",
    "=",
    "=x",
    "+=1",
    ":=",
    "x=1",
    "x←1",
    "<-",
    "as",
    "to",
    "TO",
    "A",
    "else",
    "literal",
    "serializable",
    "serialisable",
    "keys-only",
    "require-leader",
    "rev=2",
    "lease=1",
    "version=1",
    "ephemeral",
    "sequential",
    "parents",
    "watch",
    "noop",
    "--prefix",
    "-1",
    "--",
    "“x”",
    "it’s",
    "a—b",
    "—x",
    "«x»",
    "é",
    "\u{200b}x",
    "1,",
];

/// The operation of a line, after its statement has been printed and parsed as it is in an export.
fn exported(terminal: &Terminal, line: &str) -> Operation {
    let mut text = terminal.read(line).unwrap_or_else(|it| panic!("{line}: {it:?}")).statement;
    let mut operation = Operation::Noop;
    for _ in 0..2 {
        let statement = parse_statement(&text).unwrap_or_else(|it| panic!("{text}: {it:?}"));
        let Statement::Request { command, to: None, .. } = &statement else { panic!("{text}") };
        let short = command.to_string();
        let words = if let CommandText::Words(words) = command {
            texts(words)
        } else {
            short.split(' ').collect()
        };
        operation =
            terminal.world.protocol().service().unwrap().parse(terminal.client, &words).unwrap();
        text = statement.to_string();
    }
    operation
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_pair_of_awkward_words_is_a_key_and_a_value_or_a_range() {
    let state = lab("cluster etcd 3\n");
    let terminal = Terminal::all(state.run.session().world())[0];
    let pairs = AWKWARD.iter().flat_map(|a| AWKWARD.iter().map(move |b| (*a, *b)));
    for (first, second) in sweep::sample(5, pairs) {
        for verb in ["put", "get --keys-only", "del"] {
            let line = format!("{verb} -- {} {}", quoted(first), quoted(second));
            let Operation::Service(payload) = exported(&terminal, &line) else { panic!("{line}") };
            let pair = match Request::of(&payload) {
                Request::Op(Op::Put { key, value, lease: 0 }) => (&**key, Some(&**value)),
                Request::Op(Op::Get { keys, is_keys_only: true, .. } | Op::Delete(keys)) => {
                    (&*keys.0, keys.1.as_deref())
                }
                _ => panic!("{line}"),
            };
            assert_eq!(pair, (first, Some(second)), "{line}");
        }
    }
}

/// A lab in which these lines have run. It runs them as one scenario, which is much faster than entering each of them.
fn lab_after(setup: &str, lines: &[String]) -> LabState {
    let start = lab(setup);
    let terminal = Terminal::all(start.run.session().world())[0];
    let statement = |line: &String| terminal.read(line).unwrap().statement + "\nrun 20ms\n";
    lab(&format!("{setup}{}", lines.iter().map(statement).collect::<String>()))
}

#[test]
fn awkward_keys_are_stored_read_deleted_and_recalled() {
    let setup = "cluster etcd 1\nset latency 1ms\nrun 1s\nrequest put ab 1\nrun 20ms\n";
    for words in AWKWARD.chunks(15) {
        let commands = |key: String| {
            [format!("put -- {key} {key}"), format!("get -- {key}"), format!("del -- {key}")]
        };
        let state = &mut lab_after(
            setup,
            &words.iter().map(|it| quoted(it)).flat_map(commands).collect::<Vec<_>>(),
        );
        for (word, lines) in words.iter().zip(shown(state)[2..].chunks(7)) {
            assert_eq!([&lines[1], &lines[3], &lines[4], &lines[6]], ["OK", word, word, "1"]);
        }
        assert_eq!(output(state, "get '' --prefix"), ["ab", "1"]);
        assert_history_repeats(state);
    }
}

#[test]
fn awkward_data_is_stored_in_persistent_znodes() {
    let commands = |word: &&str| {
        let (tool, data) = quoted_for_zkcli(word).map_or(("zkCli.sh", quoted(word)), |it| ("", it));
        let write = |verb| format!("{tool} {verb} -- /n {data}");
        [write("create"), "get -s /n".into(), write("set"), "get /n".into(), "delete /n".into()]
    };
    let setup = "cluster zookeeper 1\nset latency 1ms\nrun 1s\nrequest sync\nrun 20ms\n";
    for words in AWKWARD.chunks(9) {
        let state = &mut lab_after(setup, &words.iter().flat_map(commands).collect::<Vec<_>>());
        let lines = shown(state);
        assert_eq!(lines.len(), 3 + 16 * words.len());
        for (word, lines) in words.iter().zip(lines[3..].chunks(16)) {
            assert_eq!([&lines[3], &lines[8], &lines[13]], [word, "ephemeralOwner = 0x0", word]);
        }
        assert_history_repeats(state);
    }
}

/// Checks that the run survives a link, and that each printed command is read as the command that it was printed from.
fn assert_history_repeats(state: &mut LabState) {
    assert_replays(state);
    let (link, text) = state.link();
    let mut other = lab("cluster raft 3\n");
    other.open_text(&ScenarioText::Packed(text.unwrap()), &link, Vec::new());
    assert_eq!(other.run.shown.fingerprint, state.run.shown.fingerprint);
    let terminal = Terminal::all(state.run.session().world())[0];
    for (line, operation) in terminal.history().iter().rev().zip(terminal.operations()) {
        assert_eq!(exported(&terminal, line), *operation, "{line}");
    }
}

#[test]
fn commands_that_only_scenarios_have_are_printed_so_that_they_can_be_typed() {
    assert_history_repeats(&mut lab(
        "cluster etcd 3\nrequest watch a* require-leader\nrequest txn if a mod < 1 then delete a*\nrequest unwatch\n",
    ));
    assert_history_repeats(&mut lab(
        "cluster zookeeper 3\nrequest create /a/b 1 parents\nrequest sync\n",
    ));
}

#[test]
fn etcdctl_gets_the_words_of_a_posix_shell() {
    let state = &mut lab("cluster etcd 3\ntimeout A\nsettle\n");
    for (typed, value) in [
        (r#"{"name":"x"}"#, "{name:x}"),
        (r#""C:\dir \"a\" \$5 \\""#, r#"C:\dir "a" $5 \"#),
        (r"'a\b $c'", r"a\b $c"),
        (r"a\ b\*", "a b*"),
        (r#"a"b c"'d'"#, "ab cd"),
        ("a#b # a comment", "a#b"),
        ("5$", "5$"),
        ("\"it’s—fine\"", "it’s—fine"),
        ("“a b”", "a b"),
        ("a \\   —lease=0", "a"),
    ] {
        enter(state, &[&format!("put k {typed}")]);
        assert_eq!(output(state, "get k"), ["k", value], "{typed}");
    }
}

/// ZooKeeper 3.8's zkCli stores these values.
#[test]
fn zkcli_has_no_escapes_and_keeps_quotes_inside_a_word() {
    let state = &mut lab("cluster zookeeper 3\nrun 500ms\nrequest create /k\nrun 50ms\n");
    for (typed, value) in [
        (r#"{"name":"x"}"#, r#"{"name":"x"}"#),
        (r"a\b#c", r"a\b#c"),
        (r#""a 'b' c""#, "a 'b' c"),
        (r#"'a "b" c'"#, r#"a "b" c"#),
        (r#"'"b"'"#, r#""b""#),
        ("-- -1", "-1"),
    ] {
        enter(state, &[&format!("set /k {typed}")]);
        assert_eq!(output(state, "get /k"), [value], "{typed}");
    }
}
