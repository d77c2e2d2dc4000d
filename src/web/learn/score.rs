//! Reports an embedded lesson's score to a learning management system (LMS) with SPLICE messages.
//!
//! The score is the fraction of the goals that the reader's solutions reach. The LMS stores the solutions as the state, and
//! they are graded again when it sends them back. A frame is one exercise, so only its first lesson is scored.

use super::{Code, code};
use crate::web::browser::location;
use crate::web::embed::splice::{self, State};
use crate::web::storage::progress;
use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::progress::Progress;
use quorarium_core::lesson::solution::{Grade, Solution};
use quorarium_core::link::lesson_source::LessonSource;
use quorarium_core::session::Session;
use std::cell::RefCell;
use std::rc::Rc;

/// Grades a solution on one kind of simulation.
pub type Grader = fn(&Solution, Rc<Lesson>) -> Grade;

struct Score {
    lesson: Rc<Lesson>,
    source: LessonSource,
    /// The goals reached so far, as part and goal indexes.
    reached: Vec<(usize, usize)>,
    /// The solutions that reach them.
    solutions: Vec<String>,
}

thread_local! {
    static SCORE: RefCell<Option<Score>> = const { RefCell::new(None) };
}

/// Starts scoring a lesson and requests its saved state, if it is the first lesson opened in an embed.
pub fn begin(lesson: &Rc<Lesson>, source: &LessonSource) {
    if !location::is_embed() || SCORE.with_borrow(Option::is_some) {
        return;
    }
    let (lesson, source) = (lesson.clone(), source.clone());
    SCORE.set(Some(Score {
        lesson: lesson.clone(),
        source: source.clone(),
        reached: Vec::new(),
        solutions: Vec::new(),
    }));
    splice::request(move |state| {
        yew::platform::spawn_local(restore(lesson.clone(), source.clone(), state))
    });
}

async fn restore(lesson: Rc<Lesson>, source: LessonSource, state: State) {
    for text in state.solutions.iter().take(lesson.goals()) {
        let Ok(solution) = Solution::read(text) else { continue };
        match code(&lesson, solution.part).await {
            Ok(Code::Cluster(..)) => _ = count(text, Solution::grade::<Session>),
            Ok(Code::MultiRaft(pages, _)) => _ = count(text, pages.grade),
            // The solution may be valid even though its code failed to load, and reporting without it would erase it.
            Err(_) if solution.part < lesson.parts.len() => return,
            Err(_) => {}
        }
    }
    progress::save_progress(&source, &state.progress.parse::<Progress>().unwrap_or_default());
    report(&lesson.id);
}

/// Grades a solution and records the goals that it reaches. Returns true if any of them is new.
fn count(text: &str, grade: Grader) -> bool {
    SCORE.with_borrow_mut(|score| {
        let (Some(score), Ok(solution)) = (score, Solution::read(text)) else { return false };
        let reached = grade(&solution, score.lesson.clone()).unwrap_or_default();
        let goals =
            (0..reached.len()).filter(|goal| reached[*goal]).map(|goal| (solution.part, goal));
        let new: Vec<_> = goals.filter(|goal| !score.reached.contains(goal)).collect();
        score.solutions.extend((!new.is_empty()).then(|| text.to_string()));
        score.reached.extend(&new);
        !new.is_empty()
    })
}

/// Submits a solution, and reports the score if the solution reaches a new goal.
pub fn hand_in(text: &str, grade: Grader) {
    if count(text, grade) {
        report(&Solution::read(text).map(|it| it.lesson).unwrap_or_default());
    }
}

/// Reports the score if this is the lesson being scored. A lesson without goals is scored by its completed parts.
pub fn report(id: &str) {
    SCORE.with_borrow(|score| {
        let Some(Score { lesson, source, reached, solutions }) =
            score.as_ref().filter(|it| it.lesson.id == id)
        else {
            return;
        };
        let progress = progress::load_progress(source);
        let (done, all) = match lesson.goals() {
            0 => (progress.count(id), lesson.own_parts()),
            goals => (reached.len(), goals),
        };
        let state = State { progress: progress.to_string(), solutions: solutions.clone() };
        splice::report(done.min(all) as f64 / all.max(1) as f64, state);
    });
}
