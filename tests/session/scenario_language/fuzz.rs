//! The parser does not panic on random bytes, mutated statements, or very deep or long input.

use super::conditions::{Fake, Nobody, ask};
use super::statements::STATEMENTS;
use crate::support::dice::Dice;
use crate::support::sweep;
use quorarium_core::scenario::parse::parse;
use quorarium_core::scenario::statement::Statement;

/// Letters that mean something somewhere.
const LETTERS: &[char] = &[
    '#', '"', '(', ')', '[', ']', '=', '.', '-', '>', ' ', '\t', '\n', '\r', '|', '*', '\\', ',',
    ':', '1', 'a', 'ä',
];

/// Reads a text, and whatever can be made of it must print stably and be answerable.
fn survives(text: &str) {
    let Ok(scenario) = parse(text) else { return };
    let printed = scenario.to_string();
    assert_eq!(parse(&printed).as_ref(), Ok(&scenario), "{text}\n{printed}");
    for (_, statement) in scenario.statements() {
        if let Statement::Check(_, condition) | Statement::RunUntil { condition, .. } = statement {
            let _ = condition.holds(&Fake);
            condition.explain(&Nobody);
        }
    }
}

#[test]
fn brackets_around_an_equals_sign_are_printed_as_they_were_typed() {
    for text in ["given A1 promise[d=2].P2\n", "tell A from B Vote term[1=2]\n"] {
        assert_eq!(parse(text).unwrap().to_string(), text);
        survives(text);
    }
}

#[test]
fn an_option_does_not_end_at_an_equals_sign_between_brackets() {
    assert!(parse("set election-t[imeout=150ms..]300ms").is_err());
    survives("set =[a=b]");
    assert_eq!(parse("set latency=5ms"), parse("set latency 5ms"));
}

#[test]
fn a_key_that_starts_with_a_digit_is_not_a_log_entry() {
    let text = "given east 1x=3 timestamp=2\n";
    assert_eq!(parse(text).unwrap().to_string(), text);
    survives("given east west 1x=3 timestamp=2");

    assert_eq!(parse("given east 1:x=3"), parse("given east log=[1:x=3]"));
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_bytes_make_it_panic() {
    sweep::each(5_000, |seed| {
        let mut dice = Dice::new(seed);
        let bytes: Vec<u8> = (0..dice.below(60)).map(|_| dice.below(256) as u8).collect();
        survives(&String::from_utf8_lossy(&bytes));
        let letters: String = (0..dice.below(40)).map(|_| dice.pick(LETTERS)).collect();
        survives(&format!("expect {letters}"));
    });
}

#[test]
fn a_colon_in_the_name_of_a_variable_is_an_error() {
    let errors = parse("given 1 current:Term=2").unwrap_err();
    assert!(errors[0].message.contains("expected VARIABLE=VALUE"), "{errors:?}");
    assert!(parse("tell A from B Ping app:id=2").is_ok());
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_mutation_makes_it_panic() {
    sweep::each(5_000, |seed| {
        let mut dice = Dice::new(seed);
        let lines = [dice.pick(STATEMENTS), dice.pick(STATEMENTS)];
        let mut text: Vec<char> = lines[..=dice.below(2)].join("\n").chars().collect();
        for _ in 0..=dice.below(4) {
            let (at, letter) = (dice.below(text.len().max(1)), dice.pick(LETTERS));
            match dice.below(8) {
                0 => text.truncate(at),
                1 | 2 if at < text.len() => drop(text.remove(at)),
                3 | 4 if at < text.len() => text[at] = letter,
                _ => text.insert(at, letter),
            }
        }
        survives(&text.into_iter().collect::<String>());
    });
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn nothing_deep_or_long_makes_it_panic() {
    for part in [
        "(",
        "not ",
        "count(",
        "[",
        "a[",
        "\"",
        "holds(",
        "safe and ",
        "a.",
        "config(",
        "#",
        "-",
        "(not ",
    ] {
        for length in [60, 70, 1_000, 100_000] {
            survives(&format!("expect {}safe", part.repeat(length)));
            survives(&part.repeat(length));
        }
    }
    survives(&"\n".repeat(100_001));
    assert!(parse(&"\n".repeat(100_001)).is_err());
    assert_eq!(ask(&Fake, &format!("{}safe{}", "(".repeat(64), ")".repeat(64))), Ok(true));
    assert!(
        parse(&format!("note {}", "x".repeat(4_000))).unwrap_err()[0]
            .message
            .contains("the limit is 4000 characters")
    );
    for number in ["99999999999999999999999", "-1", "18446744073709551616", "0"] {
        for form in [
            "step N",
            "seed N",
            "deliver #N",
            "propose P1 v n=N",
            "branch \"b\" at N",
            "run Ns",
            "expect A.log[N] = N",
        ] {
            survives(&form.replace('N', number));
        }
    }
}
