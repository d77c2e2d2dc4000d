//! Goals that are played in turns: moves, Undo, the judge, saved work and solutions, and the errors of a `turn` block.

use quorarium_core::explain::stall::{Span, Wording};
use quorarium_core::lesson::check::check;
use quorarium_core::lesson::compile::read;
use quorarium_core::lesson::passage::Kind;
use quorarium_core::lesson::player::LessonPlayer;
use quorarium_core::lesson::reading::Reading;
use quorarium_core::lesson::solution::Solution;
use quorarium_core::playthrough::{Movement, Playthrough};
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use std::rc::Rc;

const LESSON: &str = include_str!("../../data/frozen/own-format9.md");
const TURN: &str = "settle\nheartbeat leader\nsettle\n";
const ATTACK: [&str; 5] = ["crash C", "request x=1 to A", "crash A", "restart C", "timeout C"];

fn enter(text: &str) -> (LessonPlayer, Session) {
    LessonPlayer::enter(Rc::new(read(text).unwrap().lesson), 0).unwrap()
}

fn play(player: &mut LessonPlayer, run: &mut Session, moves: &[&str]) {
    for line in moves {
        player.make_move(&parse_statement(line).unwrap(), run).unwrap();
        player.update_goals(run);
    }
}

fn is_won(player: &LessonPlayer) -> bool {
    player.goals().all(|(_, goal)| goal.is_reached)
}

#[test]
fn a_part_with_a_turn_opens_at_its_goal() {
    assert_eq!(Reading::new(enter(LESSON).0).passage().kind, Kind::Goals);
}

#[test]
fn a_goal_is_judged_after_the_whole_turn() {
    let (mut player, mut run) = enter(LESSON);
    play(&mut player, &mut run, &ATTACK[..4]);
    assert!(!is_won(&player));
    play(&mut player, &mut run, &ATTACK[4..]);
    assert!(is_won(&player), "`cited` covers all events of the turn");

    let passing = LESSON.replace("cited raft.refuse-log and inFlight = 0", "B.role = candidate");
    let (mut player, mut run) = enter(&passing);
    play(&mut player, &mut run, &["timeout B"]);
    assert!(!is_won(&player), "B was a candidate only in the middle of the turn");
}

/// Clicks Undo at the player's goal.
fn undo(player: &mut LessonPlayer, run: &mut Session) {
    let mut reading = Reading::new(player.clone());
    reading.begin_goal();
    let mut playthrough = Playthrough::of_lesson(reading);
    assert!(matches!(playthrough.undo(run), Movement::InRun(None)));
    *player = playthrough.reading().unwrap().player.clone();
}

#[test]
fn undo_takes_back_one_move_with_its_turn() {
    let (mut player, mut run) = enter(LESSON);
    let mut states = Vec::new();
    for line in &ATTACK[..4] {
        states.push(run.fingerprint());
        play(&mut player, &mut run, &[line]);
    }
    assert!(player.make_move(&parse_statement("crash A").unwrap(), &mut run).is_err());

    for state in states.into_iter().rev() {
        undo(&mut player, &mut run);
        assert_eq!(run.fingerprint(), state);
    }
}

#[test]
fn write_offers_the_next_command_that_this_branch_lacks() {
    let (mut player, mut run) = enter(LESSON);
    play(&mut player, &mut run, &["request x=1"]);
    assert_eq!(player.next_request(&run).as_deref(), Some("y=2"));
    undo(&mut player, &mut run);
    assert_eq!(player.next_request(&run).as_deref(), Some("x=1"));
}

#[test]
fn the_explanation_is_offered_after_eight_moves_even_if_they_were_undone() {
    let (mut player, mut run) = enter(LESSON);
    for _ in 0..8 {
        assert!(!player.offers_explanation());
        play(&mut player, &mut run, &["crash B"]);
        undo(&mut player, &mut run);
    }
    assert!(player.offers_explanation());
}

#[test]
fn a_move_is_described_although_there_is_no_leader() {
    let (mut player, mut run) = enter(LESSON);
    let mut tell = |moves: &[&str]| {
        play(&mut player, &mut run, moves);
        let (told, from) = player.shown_move(&run).unwrap();
        (told, run.what_if(Span { from, probe: None }, Wording::Technical).headline)
    };
    assert_eq!(
        tell(&ATTACK[..4]),
        ("You restarted C".into(), "There is no running leader.".into())
    );
    assert_eq!(tell(&ATTACK[4..]).1, "C times out, but is not elected.");
}

#[test]
fn a_leader_that_has_missed_an_election_is_not_called_deposed_nor_a_cut_network_healed() {
    let (mut player, mut run) = enter(LESSON);
    play(&mut player, &mut run, &["cut A-B", "cut A-C", "heal A-C"]);
    assert_eq!(player.shown_move(&run).unwrap().0, "You healed a link");
    play(&mut player, &mut run, &["isolate A", "isolate B", "heal A-*"]);
    assert_eq!(player.shown_move(&run).unwrap().0, "You healed some of the links");

    let (mut player, mut run) = enter(&LESSON.replace(TURN, "settle\n"));
    play(&mut player, &mut run, &["cut A-B", "timeout B"]);
    let from = player.shown_move(&run).unwrap().1;
    let answer = run.what_if(Span { from, probe: None }, Wording::Technical);
    assert!(
        answer.details[1].starts_with("A has not heard of the election"),
        "{:?}",
        answer.details
    );
}

#[test]
fn rewind_counts_only_moves() {
    let (mut player, mut run) = enter(LESSON);
    play(&mut player, &mut run, &["request x=1", "crash C", "request x=2"]);
    let before = run.fingerprint();
    play(&mut player, &mut run, &["request x=3", "crash B"]);
    player.review(&run, None, false);

    let rewind = player.setback().unwrap().rewind.clone().unwrap();
    assert_eq!(rewind.undone, 2, "{}", rewind.label);
    player.rewind(&mut run).unwrap();
    assert_eq!(run.fingerprint(), before);
    assert_eq!(player.shown_move(&run).unwrap().0, "You sent a request");
}

#[test]
fn saved_work_keeps_the_moves_and_a_win_that_was_not_shown_yet() {
    let (player, mut run) = enter(LESSON);
    let mut reading = Reading::new(player);
    play(&mut reading.player, &mut run, &ATTACK[..3]);
    let before = run.fingerprint();
    play(&mut reading.player, &mut run, &["restart A"]);

    let mut later = Reading::new(enter(LESSON).0);
    let (mut run, _) = later.resume::<Session>(&reading.record(&run, false)).unwrap();
    undo(&mut later.player, &mut run);
    assert_eq!(run.fingerprint(), before);

    play(&mut later.player, &mut run, &["restart C"]);
    later.player.make_move(&parse_statement("timeout C").unwrap(), &mut run).unwrap();
    let mut last = Reading::new(enter(LESSON).0);
    last.resume::<Session>(&later.record(&run, false)).unwrap();
    assert!(is_won(&last.player));
}

#[test]
fn grade_adds_the_turns_that_a_solution_leaves_out() {
    let (mut player, mut run) = enter(LESSON);
    play(&mut player, &mut run, &ATTACK);
    let grade = |text: &str| Solution::read(text).unwrap().grade_any(player.lesson().clone());
    let by_hand = |moves: &[&str]| grade(&format!("lesson own-format9/1\n{}", moves.join("\n")));

    let saved = player.solution(&run).unwrap();
    assert!(saved.contains("crash C\nheartbeat leader\nsettle\nrequest"), "{saved}");
    assert_eq!(grade(&saved), Ok(vec![true]));
    assert_eq!(by_hand(&ATTACK), Ok(vec![true]));
    assert_eq!(by_hand(&[]), Ok(vec![false]));
    assert_eq!(by_hand(&["crash C", "isolate A"]).unwrap_err().line, 3);

    // Without the turn that follows its restart, C would still lack the write.
    let racing = ["crash C", "request x=1 to A", "restart C", "timeout C"];
    assert_eq!(by_hand(&racing), Ok(vec![false]));
}

#[test]
fn an_error_in_a_challenge_names_its_line() {
    let goal = &LESSON[LESSON.find("```do").unwrap()..LESSON.rfind("```headline").unwrap()];
    for (old, new, line, words) in [
        (goal, "", "```turn", "has no goal"),
        (TURN, "settle\ncrash B\n", "crash B", "cannot contain `crash B`"),
        (TURN, "heartbeat leeder\n", "heartbeat leeder", "no node \"leeder\""),
        (TURN, "setle\n", "setle", "settle"),
        (TURN, "settle\n```\n```turn \n", "```turn ", "only one turn"),
        (
            "settle\n```\n```turn\n",
            "timers auto\n```\n```turn\nrun until A.currentTerm = 99\n",
            "run until A.currentTerm = 99",
            "never ends",
        ),
        (
            "settle\n```\n```turn\n",
            "timers auto\n```\n```turn\nrun 900s\n",
            "run 900s",
            "never ends",
        ),
        ("restart C\n", "restart B\n", "restart B", "B"),
        ("timeout C\n", "", "```do", "does not reach the goal"),
    ] {
        let text = LESSON.replace(old, new);
        let error = read(&text).and_then(|source| check(&source)).unwrap_err().remove(0);
        assert_eq!(text.lines().nth(error.line as usize - 1), Some(line), "{error:?}");
        assert!(error.message.contains(words), "{error:?}");
    }
}
