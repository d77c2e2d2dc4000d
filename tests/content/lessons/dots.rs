//! The feedback for a reader who places the dots of a client history.

use super::COURSE;
use super::reader::Reader;
use quorarium_core::lesson::passage::Kind;
use quorarium_core::picture::Frame;
use quorarium_core::picture::charts::client_history::dots::{Board, Dots};
use quorarium_core::session::Session;
use quorarium_core::session::past::client_history::ClientHistory;
use quorarium_engine::sim::linearize::Finding;
use std::collections::BTreeSet;
use std::rc::Rc;

const ROOMS: [Frame; 2] = [Frame { width: 900, height: 156 }, Frame { width: 296, height: 156 }];

/// The history at the first question of a part of the lesson on linearizability.
fn history(part: usize) -> ClientHistory {
    let (_, source) = COURSE.lessons.iter().find(|it| it.1.lesson.id == "linearizability").unwrap();
    let mut reader = Reader::<Session>::open(&Rc::new(source.lesson.clone()), part - 1);
    reader.go_until(|kind| matches!(kind, Kind::Question(_)));
    ClientHistory::of(&reader.run)
}

/// The placements that a few presses of the arrow keys on each bar produce.
fn placements(board: &Board, calls: usize) -> BTreeSet<Dots> {
    let mut all = BTreeSet::from([Dots::new()]);
    for call in 0..calls {
        for mut dots in std::mem::take(&mut all) {
            board.place(&mut dots, call, 0);
            for _ in 0..10 {
                board.nudge(&mut dots, call, true);
                all.insert(dots.clone());
            }
        }
    }
    all
}

#[test]
fn the_keyboard_finds_a_valid_order_exactly_if_the_history_is_linearizable() {
    for (part, room) in (1..=3).flat_map(|part| ROOMS.map(|room| (part, room))) {
        let history = history(part);
        let board = Board::new(&history, room);
        let all = placements(&board, history.calls.len());
        let feedback: Vec<_> = all.iter().map(|dots| board.feedback(dots)).collect();

        let is_linearizable = matches!(history.judge(), Finding::Order(_));
        assert_eq!(feedback.iter().any(|it| it.is_valid), is_linearizable, "part {part}");
        assert!(feedback.iter().any(|it| it.culprit.is_some()), "part {part}");
        assert!(feedback.iter().all(|it| !it.words.to_lowercase().contains("linearizable")));
    }
}

#[test]
fn the_feedback_counts_the_missing_dots_and_then_names_the_read() {
    let history = history(1);
    let (board, mut dots) = (Board::new(&history, ROOMS[0]), Dots::new());

    let said = [0, 1, 2].map(|call| {
        board.nudge(&mut dots, call, true);
        board.feedback(&dots).words
    });

    let contradiction = "c2's get x → 1 contradicts this order, in which it would return 2.";
    assert_eq!(said, ["2 more bars need a dot.", "1 more bar needs a dot.", contradiction]);
}
