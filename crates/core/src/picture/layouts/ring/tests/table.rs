//! Tests of the tally and of the logs beside it.

use super::*;

const LAPTOP: Frame = Frame { width: 1_366, height: 438 };

/// A leads term 2 with nine entries, and has just appended the tenth. E has only five.
const TENTH: &str = "cluster raft 5; timeout B; run 10ms; request x=1; run 10ms; request y=2; \
    run 10ms; request x=3; run 10ms; request y=4; run 60ms; crash E; request x=5; run 10ms; \
    request y=6; run 10ms; timeout A; run 10ms; request x=7; run 10ms; network manual; request x=8; \
    deliver A->B; deliver A->C; deliver A->D; deliver B->A";

fn row_text(scene: &ShownScene, frame: Frame, place: usize) -> String {
    let row = Drawn::of(scene, frame).get(&format!("log-{place}")).unwrap().clone();
    Drawn::flat(vec![row]).text()
}

#[test]
fn the_tally_stays_at_the_deciding_number_and_highlights_the_deciding_rows() {
    let after = |more: &str| beside(&session(&format!("{TENTH}{more}")).shown_scene());
    let running = after("");
    assert!(running.text().contains("A has counted|2 of 5|replicas of entry 10|"));
    assert_eq!([running.count("taken"), running.count("decisive")], [2, 0]);

    let decided = after("; deliver C->A");
    assert_eq!(decided.signs(), ["yes", "yes", "yes", "awaited"]);
    assert_eq!([decided.count("taken"), decided.count("decisive")], [3, 3]);

    let late = after("; deliver C->A; deliver D->A");
    assert!(late.text().contains("|3 of 5|"), "{}", late.text());
    assert_eq!(late.signs(), ["yes", "yes", "yes", "late"]);
    assert_eq!([late.count("taken"), late.count("decisive")], [3, 3]);
}

#[test]
fn the_tally_never_moves() {
    let mut session = session(
        "cluster raft 5; WRITTEN; request y=2; run 9ms; partition A B | C D E; timeout C; run 9ms; \
        request x=3 to C; run 9ms; heal; run 60ms",
    );
    for frame in [LAPTOP, LAB, Frame { width: 846, height: 389 }, PHONE] {
        let mut places = Vec::new();
        for step in 0..=session.last_step() {
            session.seek(step);
            let scene = session.shown_scene();
            let drawn = Drawn::of(&scene, frame);
            assert_eq!(drawn.get("tally").is_some(), scene.tallies().len() == 1, "step {step}");
            places.extend(drawn.get("threshold").map(|it| it.at));
        }
        assert!(places.len() > 30, "{frame:?}");
        assert!(places.iter().all(|it| *it == places[0]), "{frame:?}");
    }
}

#[test]
fn a_phone_has_the_tally_and_the_phase_in_one_line_above_the_logs() {
    let drawn = Drawn::of(&session(&format!("{TENTH}; deliver C->A")).shown_scene(), PHONE);
    let height = |key: &str| drawn.get(key).unwrap().at.y.0;
    assert!((0..200).contains(&(height("checklist") - height("tally"))));
    assert!(height("checklist") < height("cell-0-10"));
    assert!(drawn.text().contains("|Commit|") && !drawn.text().contains("|Append|"));
}

#[test]
fn a_laptop_shows_ten_entries_with_a_label_where_each_term_begins() {
    let scene = session(TENTH).shown_scene();
    let drawn = Drawn::of(&scene, LAPTOP);
    assert!((1..=10).all(|index| drawn.get(&format!("cell-0-{index}")).is_some()));
    assert!(row_text(&scene, LAPTOP, 0).starts_with("A|T1|T2|"));
    assert_eq!(drawn.get("begins8").unwrap().at.x.0 - drawn.get("cell-0-8").unwrap().at.x.0, 15);
}

#[test]
fn the_leaders_pointers_stand_under_their_columns_or_show_their_numbers() {
    let scene = session(TENTH).shown_scene();
    for frame in [LAPTOP, EMBED, PHONE] {
        let drawn = Drawn::of(&scene, frame);
        let row = Drawn::flat(vec![drawn.get("log-2").unwrap().clone()]);
        let column = |index: u64| drawn.get(&format!("index{index}")).unwrap().at.x;
        assert_eq!(row.get("matched").unwrap().at.x, column(9), "{frame:?}");
        assert_eq!(row.get("next-index").unwrap().at.x, column(10), "{frame:?}");

        assert!(row_text(&scene, frame, 4).contains("matchIndex 0|nextIndex 8|"), "{frame:?}");
        assert!(!row_text(&scene, frame, 2).contains("Index"), "{frame:?}");
    }
}

#[test]
fn a_short_log_shows_its_last_entry_beside_long_ones() {
    let writes = "request x=1; run 9ms; ".repeat(30);
    let scene =
        session(&format!("cluster raft 5; WRITTEN; crash E; {writes}restart E")).shown_scene();
    for frame in [LAPTOP, EMBED, PHONE] {
        let drawn = Drawn::of(&scene, frame);
        assert!(drawn.get("cell-4-2").and(drawn.get("cell-0-32")).is_some(), "{frame:?}");
    }
}

#[test]
fn each_vote_is_written_in_its_voters_row() {
    let scene = session(SPLIT).shown_scene();
    let rows = [0, 1, 2, 3].map(|place| row_text(&scene, LAPTOP, place));
    assert_eq!(rows, ["A|voted for A|", "B|", "C|voted for A|", "D|voted for E|"]);
}

#[test]
fn the_word_overwritten_stands_above_the_column_of_its_entry() {
    let drawn = Drawn::of(&session(OVERWRITTEN).shown_scene(), LAPTOP);
    let word = drawn.0.iter().find(|it| it.class == "word").unwrap();
    assert_eq!(word.at.x, drawn.get("index3").unwrap().at.x);
    assert!(word.at.y < drawn.get("struck0").unwrap().at.y);
}

#[test]
fn only_the_forged_entry_is_marked_at_a_violation() {
    let lie = "cluster raft 3; timeout A; run 20ms; network manual; byzantine A; request x=1; \
        change A->B AppendEntries command=x=9; deliver A->C";
    let marked = |lines: &str| {
        let drawn = beside(&session(lines).shown_scene());
        Vec::from_iter(drawn.0.into_iter().filter(|it| it.has_class("conflict")).map(|it| it.key))
    };
    assert!(marked(lie).is_empty());
    assert_eq!(marked(&format!("{lie}; deliver A->B")), ["cell-1-2"]);
}

#[test]
fn an_abridged_scene_has_few_entries_and_the_same_picture() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let mut session = session(&format!(
            "cluster {protocol} 3; run until leader != none; run 20ms; request x=1; run 60ms; \
            crash A; run 3s; set clients 8; run until answered >= 300 within 100s; set clients 0; \
            run 60ms; request y=1; run 60ms",
        ));
        for step in session.last_step() - 20..=session.last_step() {
            session.seek(step);
            let whole = session.shown_scene();
            let abridged = ShownScene::of(session.abridged_scene());
            assert_eq!(abridged.headline, whole.headline);
            assert!(abridged.extras.decided.len() < 100 && whole.extras.decided.len() > 250);

            for (short, long) in abridged.nodes.iter().zip(&whole.nodes) {
                let [few, all] = [short, long].map(|it| node::latest_view(it).unwrap());
                assert!(few.log.len() < 100, "{protocol}");
                assert_eq!(few.committed(), all.committed(), "{protocol}");
                for (one, other) in short.variables.iter().zip(&long.variables) {
                    assert_eq!(one.value.to_string(), other.value.abridged(), "{protocol}");
                }
            }
            for frame in [LAPTOP, PHONE] {
                assert!(Drawn::of(&abridged, frame).0 == Drawn::of(&whole, frame).0, "{protocol}");
            }
        }
    }
}

#[test]
fn a_promise_that_arrives_after_phase_1_is_never_ticked() {
    let scene = spec("promises").show(
        session("cluster multi-paxos 5; network manual; timeout A; settle; request x=1; settle")
            .scene(),
    );

    let drawn = beside(&scene);
    assert!(drawn.text().contains("|3 of 5|"), "{}", drawn.text());
    assert_eq!(drawn.signs(), ["yes", "yes", "yes", "late", "late"]);
}

#[test]
fn the_entries_that_a_snapshot_has_replaced_are_one_labeled_cell() {
    let scene = session("cluster raft 3; WRITTEN; request y=2; run 60ms; snapshot A").shown_scene();
    let row = row_text(&scene, LAPTOP, 0);
    assert!(row.matches("snapshot|").count() == 1 && !row.contains('…'), "{row}");
}

#[test]
fn a_cell_grows_into_free_space_before_its_command_is_cut() {
    let scene = session("cluster raft 3; timeout A; settle; request departure=Copenhagen; settle")
        .shown_scene();
    let text = |frame| Drawn::of(&scene, frame).text();
    assert_eq!(text(LAB).matches("|departure←Copenhagen|").count(), 3, "{}", text(LAB));

    let cut = text(Frame { width: 420, height: 270 });
    assert!(cut.contains("|departure←") && !cut.contains("Copenhagen|"), "{cut}");
}
