//! Requests that do not do what they seem to: a textbook's operations, and overlapping calls.

use super::{all_end_with, error_of, warnings_of};

fn request(command: &str) -> String {
    format!("cluster quorum-register 3\nrequest {command} to A")
}

#[test]
fn an_operation_of_a_history_is_an_error_that_names_its_command() {
    for (commands, says) in [
        (
            "Rx1 rx1 Rx Rx=1 Rx:1 Rx→1 R2x1 r[x] r1[x]=1 read_x readx get:x x? c1:Rx1",
            "write get x,",
        ),
        ("Wx1 wx1 Wx=1 W_x_1 w2[x]=1 write_x=1", "write x=1."),
        ("Wa2", "write a=2."),
        ("read GET", "write get KEY"),
    ] {
        for command in commands.split(' ') {
            assert!(error_of(&request(command)).contains(says), "{command}");
            assert_eq!(warnings_of(&request(&format!("\"{command}\""))), "");
        }
    }
}

#[test]
fn an_operation_of_several_words_is_an_error_with_advice() {
    let cases = [
        ("R(x)", "write get x,"),
        ("r(x)=1", "write get x,"),
        ("get(x) -> 1", "write get x,"),
        ("W(x)1", "write x=1"),
        ("write(x, 1)", "write x=1"),
        ("read x", "key=value or get key"),
    ];
    all_end_with(2, &cases.map(|(command, says)| (request(command), says)));
}

#[test]
fn an_ordinary_word_or_key_gets_no_warning() {
    for command in
        "r=1 W=2 r1 w1=5 rx=1 RF=3 WA=5 r.x=1 ready red wry row1 rev=2 sets r[0]=1 x=a:Rx1 ré 語"
            .split(' ')
    {
        assert_eq!(warnings_of(&request(command)), "");
    }
}

#[test]
fn a_pbft_client_that_does_not_wait_for_its_result_gets_a_warning() {
    let about = |lines: &str| warnings_of(&format!("cluster pbft 4\nrequest x=1\n{lines}\nsettle"));
    assert!(about("request y=2").starts_with("3: c1's previous request has no result"));
    assert!(about("step 2\nrequest y=2 as c2\nrequest get x as c2").starts_with("5: c2's"));

    assert_eq!(about("settle\nrequest y=2"), "");
    assert_eq!(about("request y=2 as c2"), "");
    assert_eq!(about("branch other at 0\nrequest y=2"), "");
    assert_eq!(warnings_of("cluster raft 3\nrun 1s\nrequest x=1\nrequest y=2"), "");
}
