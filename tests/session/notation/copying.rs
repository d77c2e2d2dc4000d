//! Prints random histories and logs, and damages them as copying does. No damage may change a verdict silently.

use crate::support::dice::Dice;
use crate::support::sweep;
use quorarium_core::scenario::parse::{is_history, parse, skipped_lines};
use quorarium_core::session::Session;
use quorarium_core::tools::can_this_happen::grid::{Column, Grid};
use quorarium_core::tools::can_this_happen::history::check;

type Damage = fn(&str) -> String;

fn each_line(text: &str, change: impl Fn(&str) -> String) -> String {
    text.lines().map(|line| change(line) + "\n").collect()
}

fn collapse(text: &str) -> String {
    each_line(text, |line| line.split_whitespace().collect::<Vec<_>>().join(" "))
}

fn number(text: &str) -> String {
    (1..).zip(text.lines()).map(|(number, line)| format!("{number}. {line}\n")).collect()
}

/// What copying does to any text.
const DAMAGES: [Damage; 7] = [
    collapse,
    number,
    |text| each_line(text, |line| format!("• {line}")),
    |text| each_line(text, |line| format!("    {line}")).trim_start().to_string(),
    |text| text.replace(' ', "\u{a0}").replace('\n', "\r\n"),
    |text| each_line(text, |line| format!("{line}  \n")),
    |text| text.replace('1', "𝟷"),
];

/// What it does to drawings.
const DAMAGES_OF_BARS: [Damage; 7] = [
    |text| text.replace("--", "–"),
    |text| text.replace("--", "—"),
    |text| text.replace('-', "\u{ad}"),
    |text| text.replace('x', "𝑥"),
    |text| text.replacen('\n', " ", 1),
    |text| {
        format!("Problem 2: Linearizability\n{text}time ---------->\nIs this linearizable? Why?\n")
    },
    |text| format!("+--------+\n{text}0    5    10    15\n"),
];

/// A warning or an error must name one of these causes.
const CAUSES: [&str; 5] = ["spaces", "indent", "dash", "soft hyphens", "line break"];

/// A drawing in which no two clients start in one column, and no two bars touch.
fn drawing(dice: &mut Dice) -> String {
    let mut text = String::new();
    for client in 0..2 + dice.below(3) {
        text += &format!("c{}: {}", client + 1, " ".repeat(client + 4 * dice.below(6)));
        for _ in 0..=dice.below(2) {
            let label = dice.pick(&["Wx1", "Wx1", "Wx2", "Rx1", "Rx2", "Rx?"]);
            let dashes = "-".repeat(2 + dice.below(5));
            text += &format!("|{dashes}{label}{dashes}|{}", " ".repeat(1 + dice.below(8)));
        }
        text = text.trim_end().to_string() + "\n";
    }
    text
}

fn copy_a_history(seed: u32) -> Option<()> {
    let text = drawing(&mut Dice::new(seed));
    let original = check(&text).ok()?;
    assert_eq!((&*original.warnings, &*original.skipped), (&[][..], &[][..]), "{text}");

    for damaged in DAMAGES.iter().chain(&DAMAGES_OF_BARS).map(|damage| damage(&text)) {
        assert!(is_history(&damaged), "{damaged}");
        let problem = match check(&damaged) {
            Ok(answer) => {
                assert_eq!(answer.calls.len(), original.calls.len(), "{damaged}");
                if answer.linearizable == original.linearizable
                    && (answer.possible.is_empty()
                        || sorted(&answer.verdict) == sorted(&original.verdict))
                {
                    continue;
                }
                answer.warnings.first().cloned()
            }
            Err(error) => Some(error),
        };
        let message = problem.map(|it| it.message).unwrap_or_default();
        assert!(CAUSES.iter().any(|it| message.contains(it)), "{text}\n{damaged}\n{message}");
    }
    Some(())
}

/// The sentences of a verdict, whose order depends on where the calls begin.
fn sorted(verdict: &str) -> Vec<&str> {
    let mut sentences: Vec<&str> = verdict.split('.').map(str::trim).collect();
    sentences.sort_unstable();
    sentences
}

fn table(text: &str) -> String {
    let row = |line: &str| format!("| {} |", line.replace(':', "").replace(' ', " | "));
    format!("| | 1 | 2 | 3 | 4 |\n|---|---|---|---|---|\n{}", each_line(text, row))
}

const DAMAGES_OF_LOGS: [Damage; 4] = [
    table,
    |text| format!("    1 2 3 4\n{text}"),
    |text| format!("Log index: 1 2 3 4\n-----------\n{text}"),
    |text| format!("+---+---+\n{}", each_line(text, |line| format!("{line}\n+---+---+"))),
];

fn copy_logs(seed: u32) {
    let mut dice = Dice::new(seed);
    let mut text = String::new();
    for server in 1..=3 {
        let mut terms: Vec<usize> = (0..=dice.below(4)).map(|_| 1 + dice.below(3)).collect();
        terms.sort_unstable();
        text += &terms.iter().fold(format!("S{server}:"), |line, term| format!("{line} {term}"));
        text += "\n";
    }

    let scenario = |text: &str| format!("cluster raft S1 S2 S3\n{text}");
    let statements = |text: &str| {
        let parsed = parse(&scenario(text)).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"));
        parsed.statements().map(|(_, it)| it.to_string()).collect::<Vec<_>>()
    };
    let pasted = |text: &str| {
        let mut grid =
            Grid::of(&Session::open(&parse("cluster raft 3").unwrap()).unwrap()).unwrap();
        grid.paste((0, Column::Name), text);
        (grid.scenario().0, grid.unread)
    };

    assert_eq!(skipped_lines(&scenario(&text)), [0; 0]);
    for damaged in DAMAGES.iter().chain(&DAMAGES_OF_LOGS).map(|damage| damage(&text)) {
        assert_eq!(statements(&damaged), statements(&text), "{damaged}");
        assert_eq!(pasted(&damaged), pasted(&text), "{damaged}");
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_damaged_history_keeps_its_verdict_or_gets_the_cause() {
    sweep::each_usable(200, copy_a_history);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn damaged_logs_are_read_as_the_original() {
    sweep::each(200, copy_logs);
}

#[test]
fn a_skipped_line_never_decides_a_verdict() {
    let (first, second) = ("A: |-Wx1-|\nB:          |-Rx1-|", "C: |-Wx2-|\nD:          |-Rx2-|");
    for label in [
        "(b)",
        "b)",
        "2.",
        "**Part B**",
        "History B",
        "Execution 2:",
        "Now consider this one",
        "-----",
    ] {
        let error = check(&format!("(a)\n{first}\n{label}\n{second}")).err().expect(label);
        assert!(error.line == 4 && error.message.contains("another history"), "{label}: {error}");
    }
    let marked = "(a) A: Wx1 0 1\nB: Rx1 4 5\n(b) C: Wx2 0 1\nD: Rx2 4 5";
    assert_eq!(check(marked).err().map(|error| error.line), Some(3));

    let calls = "c1: Wx1 0 5\nc2: Rx5 1 9";
    for sentence in [
        "x is initially 5",
        "The initial value is five.",
        "Note: x starts at 5",
        "Assume that the register is 7",
        "x holds 5",
    ] {
        let error = check(&format!("{sentence}\n{calls}")).err().expect(sentence);
        assert!(
            error.line == 1 && error.message.contains("`initially x=5`"),
            "{sentence}: {error}"
        );
    }

    for (text, verdict) in [
        (format!("Question 5\n{calls}\n(a) Can x be 5?\n(b) Why?"), false),
        (format!("# x is initially 5\n{calls}"), false),
        ("c1: Wx1 0 5\nMeanwhile\nc2: Wx2 1 9".to_string(), true),
        ("c1: Wx1 0 5\n-----\nc2: Rx none 6 9".to_string(), false),
    ] {
        let answer = check(&text).unwrap_or_else(|error| panic!("{text}\n{error}"));
        assert_eq!((answer.linearizable, answer.warnings.len()), (Some(verdict), 0), "{text}");
    }
    assert_eq!(check("c1: Wx1 0 5\nAnother one\nc2: Rx1 6 9").err().map(|it| it.line), Some(2));
}

/// The `given` lines of a blank grid after a paste, and the number of lines that it could not read.
fn paste(protocol: &str, text: &str) -> (String, usize) {
    let scenario = parse(&format!("cluster {protocol} 3")).unwrap();
    let mut grid = Grid::of(&Session::open(&scenario).unwrap()).unwrap();
    grid.paste((0, Column::Name), text);
    (Vec::from_iter(grid.scenario().0.lines().skip(1)).join("; "), grid.unread.len())
}

#[test]
fn a_stray_line_never_overwrites_a_log() {
    let logs = "given S1 log=[1 1]; given S2 log=[1 1 1]";
    for stray in ["    1 2 3", "2 2", "[1][2]", "index: 1 2 3", "Index 1 2 3", "S1: 1 4"] {
        let pasted = paste("raft", &format!("S1: 1 1\nS2: 1 1 1\n{stray}"));
        assert_eq!(pasted, (logs.to_string(), 1), "{stray}");
    }
    assert_eq!(paste("raft", "S1: 1 1\n  2 2\nS2: 1 1 1"), (logs.to_string(), 1));

    for title in ["Who can win?", "Logs of the servers:", "Problem 2\t(10 points)"] {
        assert_eq!(paste("raft", &format!("{title}\nS1: 1 1\nS2: 1 1 1")).0, logs, "{title}");
    }
    assert_eq!(paste("raft", "Server 1:  1 1\nServer 2\t1\t1\t1"), (logs.to_string(), 0));
}

#[test]
fn the_rows_below_unknown_columns_are_left_out() {
    for (protocol, table) in [
        ("raft", "Server\tcurrentTerm\t1\t2\t3\nS1\t2\t2\t2\t2\nS2\t2\t2\t2\t"),
        ("raft", "term 1 2 3\nS1 2 1 1\nS2 2 1"),
        ("raft", "Node  Term  Log\nS1    2     1 1\nS2    2     1"),
        ("raft", "Server\tAge\t1\t2\nS1\t2\t1\t1\nS2\t2\t1"),
        ("raft", "| Server | commitIndex | 1 |\n|---|---|---|\n| S1 | 1 | 1 |\n| S2 | 0 | 1 |"),
        ("raft", "term\t1\t2\n2\t1\t1\n2\t1"),
        ("zab", "Server\tepoch\thistory\nS1\t2\t1.1\nS2\t2\t1.1"),
    ] {
        let (given, unread) = paste(protocol, table);
        assert!(given.is_empty() && unread >= 3, "{table}\n{given}");
    }
}

#[test]
fn entries_can_be_drawn_as_boxes() {
    let given = |line: &str| {
        let scenario = parse(&format!("cluster raft n1\n{line}")).ok()?;
        scenario.statements().last().map(|(_, statement)| statement.to_string())
    };
    for (boxes, list) in [
        ("n1: [1][1][4]", "n1: 1 1 4"),
        ("n1: [ 1] [10] [  ] currentTerm=10", "n1: 1 10 currentTerm=10"),
        ("given n1 log=[1:x=1][ ][2]", "n1: 1:x=1 - 2"),
    ] {
        assert_eq!(given(boxes), Some(given(list).unwrap()), "{boxes}");
    }
    assert_eq!(given("n1: [1,1][1,2]"), None);
}
