//! `quorarium handout` prints every stop of a story, and only the notes and answers that were asked for.

use crate::support::program::{file, quorarium};

const STORY: &str = "title <b>Mine</b>
cluster raft 3
note First <script>alert(1)</script>
aside Point at <img src=x> & wait.
timeout A
question Who wins?
aside It will be A.
settle
reveal A has won.
";

fn handout(name: &str, options: &[&str]) -> String {
    let path = file(name, STORY);
    let (code, html, errors) = quorarium(&[&["handout", &path], options].concat());
    assert_eq!((code, &*errors), (Some(0), ""));
    html
}

#[test]
fn no_answer_is_in_the_file_unless_it_was_asked_for() {
    let words = ["Who wins?", "Point at", "A has won.", "It will be A."];
    for (options, expected) in [
        (&[][..], [true, false, false, false]),
        (&["--notes"], [true, true, false, false]),
        (&["--answers"], [true, false, true, false]),
        (&["--notes", "--answers", "--slides"], [true; 4]),
    ] {
        let html = handout("handout-options.scenario", options);
        assert_eq!(words.map(|it| html.contains(it)), expected, "{options:?}");
    }
}

#[test]
fn captions_and_notes_stay_text() {
    let html = handout("handout-markup.scenario", &["--notes"]);
    assert!(html.contains("Point at &lt;img src=x&gt; &amp; wait."));
    for markup in ["<b>", "<script", "<img", "./fonts/"] {
        assert!(!html.contains(markup), "{markup}");
    }
}

#[test]
fn another_ending_is_printed_too() {
    let (_, html, _) = quorarium(&["handout", "raft/figure-8"]);
    assert_eq!(html.matches("Rewinding to another ending").count(), 1);
}

#[test]
fn a_run_without_stops_is_rejected_with_advice() {
    let (code, html, errors) =
        quorarium(&["handout", &file("no-stops.scenario", "cluster raft 3\n")]);
    assert_eq!((code, &*html), (Some(2), ""));
    assert!(errors.contains("add a `note` line"), "{errors}");
}
