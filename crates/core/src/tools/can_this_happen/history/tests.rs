//! Tests of the notations, of bad input, and of the answer's words.

use super::{EXAMPLE, check};
use crate::scenario::parse::{is_history, parse};

#[track_caller]
fn holds(text: &str) -> bool {
    check(text).unwrap_or_else(|error| panic!("{text}\n{error}")).linearizable.unwrap()
}

#[test]
fn a_conflict_names_its_calls_and_leaves_out_the_others() {
    let text = "A: Wx1 0 20\nB: Rx1 1 2; Rx2 5 6; Rx1 7 8.5\nC: Wx2 3 4; Wy1 5 6; Wx3 10 11";
    let expected = "\
Not linearizable: no order explains B's second get x → 1, because A's x←1 would have to take effect both before and after C's x←2.
The calls that conflict:
  - A's x←1 (line 1, from 0 to 20)
  - B's first get x → 1 (line 2, from 1 to 2)
  - C's x←2 (line 3, from 3 to 4)
  - B's second get x → 1 (line 2, from 7 to 8.5)
B's first get x → 1 ended before C's x←2 began, so 1 was written before 2.
C's x←2 ended before B's second get x → 1 began, so 2 was written before 1.
";
    assert_eq!(check(text).unwrap().to_string(), expected);
}

#[test]
fn every_spelling_of_a_call_means_the_same() {
    let writes =
        "Wx1;wX1;W(x,1);W(x)1;w2[x]=1;W_x_1;write(x, 1) -> ok;PUT x 1;x=1;x := 1;x<-1;W(1)";
    let reads = "Rx1;R(x):1;r(x)=1;read(x) => 1;get x → 1;Rx=1;read() -> 1";
    for (labels, name) in [(writes, "c1's x←1"), (reads, "c1's get x → 1")] {
        for label in labels.split(';') {
            for text in [
                format!("c1: |--{label}--|"),
                format!("c1 | {label} |"),
                format!("c1: {label} 2 5"),
            ] {
                assert_eq!(
                    check(&text).map(|it| it.calls[0].name.clone()),
                    Ok(name.into()),
                    "{text}"
                );
            }
        }
    }

    for times in ["2 10", "2-10", "2–10", "2..10", "[2, 10]", "(2,10)", "From 2 TO 10", "\t2.0\t10"]
    {
        assert_eq!(
            check(&format!("c1: Wx1 {times}")).unwrap().calls[0].place,
            "line 1, from 2 to 10"
        );
    }
}

#[test]
fn pasted_text_gets_the_same_answer() {
    let answer = |text: &str| check(text).unwrap().to_string().to_lowercase();
    for text in [
        EXAMPLE.replace('\n', "\r\n"),
        EXAMPLE.replace('-', "─").replace('|', "│"),
        EXAMPLE.replace(' ', "\u{a0}"),
        EXAMPLE.replace("c2:", "c2:\u{200b}"),
        EXAMPLE.replace("Rx", "rX"),
        format!("\u{feff}{}", EXAMPLE.to_uppercase()),
    ] {
        assert!(is_history(&text), "{text}");
        assert_eq!(answer(&text), answer(EXAMPLE), "{text}");
    }
    assert!(!holds(&EXAMPLE.replace(": ", ":\t")));

    // A dash may be one hyphen or two, which matters only in the second history.
    assert!(holds("c1: |–Wx1–|\nc2:              |–Rx1–|"));
    let error = check("c1: |––Wx1––|\nc2:           |-Rxnil-|").err().unwrap();
    assert!(error.message.contains("dash (–)"), "{error}");
}

#[test]
fn initial_values_open_calls_and_touching_calls_count() {
    assert!(holds("initially x = 0, y=2\nc1: Rx0 0 1; Ry2 1 2"));
    assert!(!holds("initially x=none\nc1: Rx0 0 1"));
    assert!(!holds("initially x=0\nc1: |-Wx1-|-Rx0-|"));
    assert!(holds("|-Wx1->\n         |-Rxnil-| |-Rx1-| |-Rx..."));
    assert!(holds("c1: Wx1 0 5\nc2: Rx1 5 9"));
    assert!(!holds("c1: Wx1 0 5\nC1: Rx none 5 9"));
}

#[test]
fn appends_and_compare_and_set_are_judged_by_their_results() {
    for (text, verdict) in [
        ("c1: |------Aa------|\nc2:   |--Ab--|\nc3:                  |-Rba-|", "Linearizable"),
        (
            "c1: Aa 0 1\nc2: Ab 2 3\nc3: Rba 4 5",
            "c3's get x → ba, because x can only have been ab at",
        ),
        ("c1: Ax1 0 3; Ay2 4 5\nc2: Ax2 1 2; Rx21 6 7", "Linearizable"),
        (
            "c1: Get(\"k\") -> \"\" 0 1; Append(\"k\", \"ab\") 2 3; Get(\"k\") -> \"ab\" 4 5",
            "Linearizable",
        ),
        ("Initially, x = 1.\nc1: cas(x,1,2) -> ok 0 5\nc2: cas(x,1,3) -> fail 1 4", "Linearizable"),
        (
            "initially x=1\nc1: cas(x,1,2) -> ok 0 5\nc2: CAS(x,1,3) -> true 1 4",
            "no order explains c1's cas(x, 1, 2) → ok.",
        ),
        ("c1: W(1) 0 1; cas(1,2) 2 ...\nc2: R(1) 3 4; R(2) 5 6", "Linearizable"),
    ] {
        let answer = check(text).unwrap_or_else(|error| panic!("{text}\n{error}"));
        assert!(answer.verdict.contains(verdict), "{text}\n{answer}");
    }
}

#[test]
fn a_question_mark_gets_every_possible_value() {
    for (text, verdict) in [
        ("c1: |-Wx1-| |----Wx2----|\nc2:           |-Rx?-|", "c2's get x can return 1 or 2."),
        ("c1: Wx1 0 1; Wx2 2 9\nc2: Rx2 3 4; Rx? 5 6", "c2's get x must return 2."),
        ("c1: Ax 0 5\nc2: Ay 1 2; R? 3 4", "c2's get x can return xy, y or yx."),
        ("c1: Wx1 0 5\nc2: read(x) -> ? 1 2", "c2's get x can return none or 1."),
    ] {
        assert_eq!(check(text).unwrap().verdict, verdict);
    }
}

#[test]
fn what_surrounds_a_history_is_skipped_and_named() {
    let bars = format!(
        "Question 3 (10 points)\n{EXAMPLE}    0----5----10--> time\nIs this history linearizable?\nExplain your answer."
    );
    let table = "| Client | Call | Start | End |\n|---|---|---|---|\n| c1 | Wx1 | 0 | 5 |\n| c2 | Rx none | 6 | 9 |";
    for (text, skipped) in [
        (&*bars, &[1, 5, 6, 7][..]),
        (table, &[1, 2]),
        ("Client,Operation,Start,End\nc1,Wx1,0,5\nc2,Rx none,6,9", &[1]),
        ("1. c1: Wx1 0 5\n- c2: R(𝑥) -> none 6 9", &[]),
    ] {
        let answer = check(text).unwrap_or_else(|error| panic!("{text}\n{error}"));
        assert!(is_history(text) && answer.warnings.is_empty(), "{text}");
        assert_eq!((answer.linearizable, &*answer.skipped), (Some(false), skipped), "{text}");
    }
    assert!(check(table).unwrap().to_string().contains("Lines 1 and 2 were skipped"));

    for mistyped in [
        "c2: |--Qx1--|",
        "c2: Rx1",
        "c2 frob 0 5",
        "Rx1",
        "c2: | foo |",
        "Assume x = 3",
        "c2: incr(x)",
    ] {
        assert!(check(&format!("c1: Wx1 0 5\n{mistyped}")).is_err(), "{mistyped}");
    }
}

#[test]
fn a_lost_layout_gets_a_warning_and_equal_columns_are_drawn_alike() {
    let collapsed = "C1: |--Wx1--|\nC2: |--Rx1--|";
    for (text, cause) in [
        (collapsed, "two spaces in a row"),
        ("C1:           |--Wx1--|\n    C2: |--Rx1--|", "only this line is not indented"),
        ("|-Wx1-|  |-Wx2-|\n|-Rx1-|", "in the first column"),
        ("c1: |-Wx1-|\nc2:   |-Rx1-|\n|-Rx1-|", "wrapped"),
    ] {
        let warnings = check(text).unwrap().warnings;
        assert!(warnings.len() == 1 && warnings[0].message.contains(cause), "{text}\n{warnings:?}");
    }
    assert_eq!(check("Alice: |-Wx1-|\n  Bob:   |-Rx1-|").unwrap().warnings, []);

    let picture = format!("{:?}", check(collapsed).unwrap().picture(600).shapes);
    let widths: Vec<&str> = picture
        .split("call-bar")
        .skip(1)
        .filter_map(|it| it.split("width").nth(1)?.split(',').next())
        .collect();
    assert!(widths.len() == 2 && widths[0] == widths[1], "{picture}");
}

#[test]
fn bad_input_gets_its_line_and_its_cause() {
    for (text, line, cause) in [
        ("history", 0, "has no calls"),
        ("history 2\nc1: |-Wx1-|", 1, "format 2"),
        ("\nc1: |-Wx1-", 2, "where this bar begins or ends"),
        ("c1: |-Wx1-  |-Rx1-|", 1, "where this bar begins or ends"),
        ("c1: |-Wx1->|", 1, "where this bar begins or ends"),
        ("c1: -Wx1-|", 1, "before the first bar"),
        ("c1: |-cas(x,1,2)-|", 1, "whether it succeeded"),
        ("c1: |-cas(x,0,2) -> ok-|", 1, "`initially x=0`"),
        ("c1: |-Wx?-|", 1, "not a read or a write"),
        ("c1: |-Wx1-| c2: |-Rx1-|", 1, "line break was probably lost"),
        ("0 :invoke :write 1\n0 :ok :write 1", 1, "Jepsen's format"),
        ("Client Call Start Duration\nc1 Wx1 2 5", 1, "not its duration"),
        ("c1: Wx1 0 5\nc2: Rx? 5 9", 2, "exactly where c1's x←1 ends"),
        ("c1: |-row=1-|", 1, "not a read or a write"),
        ("c1: |-Wx1--Rx1-|", 1, "not a read or a write"),
        ("c1: |-R(x)-|", 1, "what it returned"),
        ("c1: |-Rx1->", 1, "a result but no end"),
        ("c1: write x 1 5", 1, "which value it writes"),
        ("\u{1b}[1mc1: |-Wx1-|", 1, "color code"),
        ("c1: Wx1 5", 1, "two times"),
        ("c1: Wx1 -1 5", 1, "two times"),
        ("c1: Wx1 1 99999999999999999999", 1, "two times"),
        ("write x=1 0 1\nread x=1 4 5", 2, "verb after the name"),
        ("c1: read(x) -> timeout 2 3", 1, "without a reply"),
        ("c1: Wx1 5 2", 1, "must end after"),
        ("c1: Wx1 0 5\nc2: |-Rx1-|", 2, "notation of line 1"),
        ("c1: Wy1 0 5\nc2: R(1) 6 7", 2, "names no key"),
        ("c1: |-Wx1-|\nc1: |-Rx1-|", 2, "still waiting"),
        ("c1: |-Rx0-|", 1, "`initially x=0`"),
        ("initially x=0 x=1\nc1: |-Rx0-|", 1, "already has"),
        ("c1: Wx1 0 5\nc2: Rx none 5 9", 2, "exactly where c1's x←1 ends"),
        ("c1: |-Wx1-|\nc2:\t\t|-Rxnil-|", 2, "how wide a tab is"),
        ("c1: |——Wx1——|\nc2:           |-Rxnil-|", 1, "long dash"),
        ("c1: |-Wx1-|\nexpect safe", 2, "`expect linearizable`"),
        ("c1: |-Wx1-|\ncrash A", 2, "runs no cluster"),
        (&"|-Wx1-|\n".repeat(101), 101, "the limit is 100 calls"),
        (&" ".repeat(100_001), 0, "too long"),
    ] {
        let error = check(text).err().unwrap_or_else(|| panic!("{text} was accepted"));
        assert!(error.line == line && error.message.contains(cause), "{text}\n{error}");
    }
}

#[test]
fn the_picture_grows_to_show_every_call() {
    let width = |calls: usize| check(&"|-Wx1-| ".repeat(calls)).unwrap().picture(300).frame.width;
    assert_eq!(width(2), 300);
    assert!(width(100) > 3_000);
}

#[test]
fn a_scenario_points_out_the_lines_of_a_history() {
    for line in [
        "history",
        "c1: |-Wx1-|",
        "  |–Wx1–|",
        "A: | W(x,1) |",
        "c1: Wx1 0 5",
        "c1\tWx1\t0\t5",
        "P1: W(x)1",
        "c1: [-Wx1-]",
    ] {
        let errors = parse(&format!("cluster raft 3\n{line}")).unwrap_err();
        assert!(errors[0].message.contains("belongs to a history"), "{line}");
        assert!(is_history(line), "{line}");
    }
    for line in ["note c1: |-Wx1-|", "request |-Wx1-|", "# c1: |-Wx1-|", "S1: 1 1 2"] {
        assert!(parse(line).is_ok(), "{line}");
    }
}

#[test]
fn calls_without_bars_span_their_columns() {
    let text = "P1: W(y)3\nP2:        W(y)4\nP3:               R(y)4   R(y)3";
    let answer = check(text).unwrap();
    assert_eq!((answer.linearizable, answer.warnings.len()), (Some(false), 0));
    assert_eq!(answer.calls[3].place, "line 3, columns 27 to 31");
    assert!(is_history(text));

    assert!(holds("P1: W(x)a\nP2:   R(x)NIL  R(x)a"));
    assert!(!holds("P1: W(x)a\nP2:       R(x)NIL  R(x)a"));
    assert!(holds("P1: write(x, 1), write(x, 2)\nP2:                 read(x) -> 1"));
    assert!(!holds("P1: Wx1 Wx2\nP2:          R(x) = 1"));

    let listed = check("P1: W(x)a\nP2: W(x)b\nP3: R(x)a").err().unwrap();
    assert!(listed.message.contains("no spaces place them"), "{listed}");
}

#[test]
fn invocations_and_responses_can_have_lines_of_their_own() {
    for [write, written, read, result] in [
        ["A invokes write(x, 1)", "A returns ok", "B invokes read(x)", "B returns VALUE"],
        ["A: invoke Wx1", "A: return", "B: invoke Rx", "B: return RxVALUE"],
        ["inv A write(x,1)", "res A write(x,1)", "inv B read(x)", "res B read(x) -> VALUE"],
        ["A: inv(write(1))", "A: res(ok)", "B: inv(read())", "B: res(VALUE)"],
        ["A r.write(1)", "A r:void", "B r.read()", "B r:VALUE"],
        ["A: write(x, 1)", "A: ok", "B: read(x)", "b: read(x) returns VALUE"],
        ["1. A calls W(x)1", "2. A: OK", "3. B calls R(x)", "4. B: ok(VALUE)"],
    ] {
        let text = |lines: [&str; 4], value: &str| lines.join("\n").replace("VALUE", value);
        let in_order = [write, written, read, result];
        assert!(is_history(&text(in_order, "1")), "{write}");
        assert!(holds(&text(in_order, "1")) && !holds(&text(in_order, "nil")), "{write}");
        assert!(holds(&text([write, read, written, result], "nil")), "{write}");
    }

    let pending = check("A invokes write(x, 1)\nB invokes read(x)\nB returns 1").unwrap();
    let places = Vec::from_iter(pending.calls.iter().map(|it| &*it.place));
    assert_eq!(
        (pending.linearizable, places),
        (Some(true), vec!["line 1, no reply", "lines 2 to 3"])
    );
}

#[test]
fn a_history_that_cannot_be_read_is_told_the_true_cause() {
    for (text, line, cause) in [
        ("A invokes write(x, 1)\nB returns ok", 2, "B gets a response, but is not waiting"),
        ("A invokes write(x, 1)\nA returns timeout", 2, "no result of A's write(x, 1)"),
        ("A invokes read(x)\nA returns ok", 2, "no result of A's read(x)"),
        ("A invokes write(x, 1)\nB: Rx1 0 5", 2, "every call needs an invocation"),
        ("| 1 | write(x, 1) | 0 ms | 5 ms |", 1, "cannot have a unit"),
        ("| 1 | write(x, 1) | 0ms | 5ms |", 1, "cannot have a unit"),
    ] {
        let error = check(text).err().expect(text);
        assert!(error.line == line && error.message.contains(cause), "{text}\n{error}");
    }
}
