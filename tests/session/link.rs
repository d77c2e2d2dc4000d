//! Links: what is printed is read again, and nothing that stands in an address makes the page stumble.

use proptest::collection::vec;
use proptest::option::of;
use proptest::prelude::*;
use proptest::sample::select;
use quorarium_core::link::{LINK_MAX, Link, Source, View, quotable};

fn link() -> impl Strategy<Value = Link> {
    let source = prop_oneof![
        vec(any::<u8>(), 1..200).prop_map(Source::Packed),
        ".{1,20}".prop_map(Source::Named),
        ".{1,20}".prop_map(Source::Saved),
    ];
    (
        of(source),
        of(".{1,20}"),
        of(any::<u64>()),
        of(any::<u64>()),
        of(select(View::ALL)),
        of(any::<bool>()),
        any::<bool>(),
    )
        .prop_map(|(source, branch, step, fingerprint, view, is_dark, is_presented)| Link {
            source,
            branch,
            step,
            fingerprint,
            view,
            is_dark,
            is_presented,
            from: None,
            left: None,
            is_played: false,
            shows_history: is_dark.map(|is_dark| !is_dark),
        })
}

proptest! {
    #[test]
    fn what_is_printed_is_read_again(link in link()) {
        prop_assert_eq!(Link::parse(&link.print()), (link, Vec::new()));
    }

    #[test]
    fn any_text_is_read(query in ".{0,60}", parts in vec((select(vec![
        "s", "k", "b", "v", "f", "theme", "present", "scenario", "x", "",
    ]), "[-%+=a-zA-Z0-9_ä ]{0,12}"), 0..6)) {
        let pairs: Vec<String> =
            parts.iter().map(|(name, value)| format!("{name}={value}")).collect();
        for query in [query, pairs.join("&")] {
            let (link, problems) = Link::parse(&query);
            prop_assert_eq!(Link::parse(&link.print()), (link, Vec::new()));
            prop_assert!(problems.iter().all(|problem| problem.ends_with('.')));
        }
    }

}

#[test]
fn an_address_is_read_strictly() {
    let (link, problems) = Link::parse(
        "s=1Zm9v&k=50&b=what%20if&v=space-time&f=0123456789abcdef&theme=dark&present=1",
    );
    assert_eq!(problems, [""; 0]);
    assert_eq!(link.source, Some(Source::Packed(b"foo".to_vec())));
    assert_eq!((link.step, link.branch.as_deref()), (Some(50), Some("what if")));
    assert_eq!((link.view, link.is_dark), (Some(View::SpaceTime), Some(true)));
    assert_eq!((link.fingerprint, link.is_presented), (Some(0x0123_4567_89ab_cdef), true));
    for (query, problem) in [
        ("s=2Zm9v", "In this link, \"s=2Zm9v\" was created by a different version of Quorarium."),
        ("s=1Zm9vZ", "In this link, \"s=1Zm9vZ\" is damaged or incomplete."),
        ("s=1", "In this link, \"s=1\" is damaged or incomplete."),
        ("s=1Zg&scenario=pause", "In this link, \"scenario=pause\" specifies a second scenario."),
        ("k=-1", "In this link, \"k=-1\" is not a valid step number."),
        ("k=%2B1", "In this link, \"k=%2B1\" is not a valid step number."),
        ("k=1&k=2", "In this link, \"k=2\" repeats an earlier parameter."),
        ("v=wall", "In this link, \"v=wall\" is not a valid view."),
        ("f=12", "In this link, \"f=12\" is not a fingerprint of 16 hex digits."),
        ("theme=red", "In this link, \"theme=red\" should be theme=light or theme=dark."),
        (
            "from=//example.org",
            "In this link, \"from=//example.org\" is not a page that opens runs in a lab.",
        ),
        ("present=yes", "In this link, \"present=yes\" should be present=1."),
        ("b=%ff", "In this link, \"b=%ff\" is not correctly URL-encoded."),
        ("b=", "In this link, \"b=\" does not name a branch."),
        ("seed=7", "In this link, \"seed=7\" is not a known parameter."),
    ] {
        assert_eq!(Link::parse(query).1, [problem], "{query}");
    }
    let long = format!("b={}", "x".repeat(LINK_MAX));
    assert_eq!(
        Link::parse(&long),
        (Link::default(), vec!["This link is too long. The limit is 8000 characters.".to_string()])
    );
}

#[test]
fn an_address_with_thousands_of_mistakes_tells_of_a_few() {
    let (_, problems) = Link::parse(&"x&".repeat(3_000));
    assert_eq!(problems.len(), 4);
    assert_eq!(problems[3], "Additional errors not shown: 2997.");
}

#[test]
fn what_a_comparison_cannot_show_is_said() {
    for wrong in ["scenario=pause", "b=main", "f=0123456789abcdef", "from=/speed"] {
        let (link, problems) = Link::of_comparison(wrong);
        assert_eq!((link, problems.len()), (Link::default(), 1), "{wrong}");
    }
    for &view in View::ALL {
        let shared = Link { step: Some(7), view: Some(view), ..Link::default() };
        assert_eq!(Link::of_comparison(&shared.print()), (shared, Vec::new()));
    }
}

#[test]
fn what_is_quoted_is_short_and_turns_no_sentence_around() {
    assert_eq!(quotable("a\u{202e}b\u{7}c\n"), "abc");
    assert_eq!(quotable(&"x".repeat(50)).chars().count(), 41);
}
