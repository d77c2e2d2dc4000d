//! Prints random histories and logs, and damages them as copying does. No damage may change a verdict silently.

use crate::support::dice::Dice;
use crate::support::sweep;
use quorarium::ask::grid::{Column, Grid};
use quorarium::ask::history::check;
use quorarium::scenario::parse::{is_history, parse, skipped_lines};
use quorarium::session::Session;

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
