//! Checks a lesson by playing it as the author's script says. Every claim in the lesson must hold.

pub mod exercises;
mod overlaps;
mod pictures;
mod verdicts;
mod warnings;

pub use overlaps::Overlaps;
pub use verdicts::LoneVerdicts;
pub use warnings::warnings;

use super::Block;
use super::compile::Source;
use super::player::{Goal, LessonPlayer, Outcome, Pending, PlayError, Question, ShownBlock};
use super::prose::{LinkTarget, Text, plain, resolve_target, targets};
use super::solution::Solution;
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::Diagnostic;
use crate::session::running::simulation::Simulation;
use crate::tools::experiment::Experiment;
use crate::tools::experiment::measurement::Measurement;
use exercises::Tested;
use pictures::Pictures;
use std::cell::LazyCell;
use std::rc::Rc;

/// A summary of a lesson that passed the check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CheckReport {
    /// The number of parts.
    pub parts: usize,
    /// Its questions, with the answers that the simulation produced.
    pub answers: Vec<Answer>,
    /// The number of goals.
    pub goals: usize,
    /// The warnings that depend on the run, such as one about a count that is never in the picture.
    pub warnings: Vec<Diagnostic>,
    /// How often a lone Yes or No is the right answer.
    pub lone_verdicts: LoneVerdicts,
}

impl CheckReport {
    /// Records the answer, if the block is a question that has one.
    fn add_answer(&mut self, seen: &ShownBlock) {
        let ShownBlock::Question(Question { predict, outcome, .. }) = seen else { return };
        let Some(Outcome::Right(place)) = *outcome else { return };
        let says: Vec<String> = predict.choices.iter().map(|choice| plain(&choice.says)).collect();
        let Some(right) = says.get(place).cloned() else { return };

        let ask = plain(&predict.ask);
        self.lone_verdicts.add(&ask, &says, place);
        let lengths = says.iter().map(|it| it.chars().count()).collect();
        self.answers.push(Answer { ask, right, place, lengths });
    }
}

/// A question with the answer that the simulation produced. The check proves that one choice holds, but the author must
/// confirm that it is the intended one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The question.
    pub ask: String,
    /// The right choice.
    pub right: String,
    /// The position of the right choice, from 0.
    pub place: usize,
    /// The lengths of all choices.
    pub lengths: Vec<usize>,
}

/// How often a reader would be right without reading the questions, in percent, for each guessing strategy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Guesses {
    /// Always picking the first choice.
    pub first: usize,
    /// Always picking the shortest choice.
    pub shortest: usize,
    /// Always picking the longest choice.
    pub longest: usize,
    /// Picking at random.
    pub any: usize,
}

impl Guesses {
    /// Computes the rates over these questions. Ties in length are broken at random.
    pub fn over(answers: &[Answer]) -> Guesses {
        let share = |is_taken: &dyn Fn(&Answer, usize) -> bool| {
            let hundredths = answers.iter().map(|answer| {
                let taken = (0..answer.lengths.len()).filter(|place| is_taken(answer, *place));
                let count = taken.count().max(1);
                if is_taken(answer, answer.place) { 100 * 100 / count } else { 0 }
            });
            (hundredths.sum::<usize>() / answers.len().max(1) + 50) / 100
        };
        Guesses {
            first: share(&|_, place| place == 0),
            shortest: share(&|it, at| it.lengths.iter().min() == it.lengths.get(at)),
            longest: share(&|it, at| it.lengths.iter().max() == it.lengths.get(at)),
            any: share(&|_, _| true),
        }
    }
}

/// Plays every part, and reports each claim that does not hold with its line in the file.
pub fn check(source: &Source) -> Result<CheckReport, Vec<Diagnostic>> {
    check_with(source, &mut Tested::default(), &mut Vec::new())
}

/// Like [`check`], but it does not repeat the tests of exercises that were checked before. It adds to `notes` the advice that
/// fails nothing, such as that on an invitation which no line can show.
pub fn check_with(
    source: &Source,
    tested: &mut Tested,
    notes: &mut Vec<Diagnostic>,
) -> Result<CheckReport, Vec<Diagnostic>> {
    let lesson = Rc::new(source.lesson.clone());
    let mut proof = CheckReport::default();
    let (mut wrong, mut complaints) = (Vec::new(), Vec::new());
    // The previous part, if its script reached its end.
    let mut previous: Option<(LessonPlayer, Box<dyn Simulation>)> = None;
    // The recall questions about earlier lessons are checked with their own file.
    for (at, part) in lesson.parts.iter().enumerate().take(source.lines.len()) {
        proof.parts += 1;
        proof.goals += part.goals();
        if let Some((exercise, lines)) = part.exercise().zip(source.lines[at].exercise.as_ref()) {
            complaints.extend(tested.check(exercise, lines));
            continue;
        }
        for (block, it) in part.blocks.iter().enumerate() {
            if let Block::Experiment(text) = it
                && let Err(error) = measure(text)
            {
                wrong.push(PlayError { part: at, block: Some(block), error });
            }
        }
        let entered = match previous.take() {
            // The error that stopped the script is listed with the part that causes it.
            None if at > 0 && !part.sets_up() => continue,
            Some((player, mut session)) => match player.next_on_same_cluster(&mut *session) {
                Some(next) => next.map(|player| (player, session)),
                None => LessonPlayer::enter_any(lesson.clone(), at),
            },
            None => LessonPlayer::enter_any(lesson.clone(), at),
        };
        match entered {
            Err(error) => wrong.push(error),
            Ok((mut player, mut session)) => {
                let mut pictures = Pictures::default();
                let stopped = play(&mut player, &mut *session, &mut pictures, &mut wrong);
                if stopped.is_none() {
                    wrong.extend(pictures.errors(at));
                    notes.extend(pictures.notes.drain(..).map(|note| placed(source, note)));
                    proof
                        .warnings
                        .extend(pictures.warnings(at).map(|it| placed(source, it).into_warning()));
                }
                let error = stopped.clone().or_else(|| uncounted(&player, &*session));
                player.seen().iter().for_each(|seen| proof.add_answer(seen));
                wrong.extend(player.wrong().iter().cloned());
                wrong.extend(error.or_else(|| slide(&player).err()));
                previous = stopped.is_none().then_some((player, session));
            }
        }
    }
    complaints.extend(wrong.into_iter().map(|it| placed(source, it)));
    if complaints.is_empty() {
        return Ok(proof);
    }
    complaints.sort();
    complaints.dedup();
    Err(complaints)
}

/// Runs every value of the part's slider, on a session of its own.
fn slide(ended: &LessonPlayer) -> Result<(), PlayError> {
    let Some((_, slider)) = ended.slider() else { return Ok(()) };
    let (mut player, mut session) = LessonPlayer::enter(ended.lesson().clone(), ended.part())?;
    while player.follow_script(&mut session)? {}
    (0..slider.values.len()).try_for_each(|index| player.slide(Some(index), &mut session))
}

/// An error if the author's own solution would be rejected when handed in by a student.
fn uncounted(player: &LessonPlayer, session: &dyn Simulation) -> Option<PlayError> {
    let (block, _) = player.goals().next()?;
    let solution = Solution::read(&player.solution(session).unwrap_or_default());
    let why = match solution.and_then(|it| it.grade_any(player.lesson().clone())) {
        Ok(reached) if !reached.contains(&false) => return None,
        Ok(_) => "it does not reach every goal when it is replayed".to_string(),
        Err(error) => error.message,
    };
    let error =
        Diagnostic::at(0, format!("`quorarium grade` would not accept this solution: {why}"));
    Some(PlayError { part: player.part(), block: Some(block), error })
}

/// Checks that every run of an experiment produces a result, and that each mean is within 2% of its curve.
fn measure(text: &str) -> Result<(), Diagnostic> {
    let experiment = Experiment::open(text)?;
    for (place, point) in Measurement::whole(&experiment)?.results().points.into_iter().enumerate()
    {
        let (name, mean) = (experiment.name_of(place * experiment.repeats()), point.mean);
        if let Some((_, problem)) = point.problem {
            return Err(Diagnostic::unmet(format!("{name} produced no measurement: {problem}")));
        }
        if let Some(formula) = point.formula.filter(|it| (mean - it).abs() > it / 50.0) {
            return Err(Diagnostic::unmet(format!(
                "{name} measured {mean}, but the curve predicts {formula}"
            )));
        }
    }
    Ok(())
}

/// Plays a part to its end, and records missing targets. Returns the error that stopped it, if any.
fn play(
    player: &mut LessonPlayer,
    session: &mut dyn Simulation,
    pictures: &mut Pictures,
    wrong: &mut Vec<PlayError>,
) -> Option<PlayError> {
    let mut looked = 0;
    loop {
        // Several stops can share a pause of the script, each with its own picture.
        if player.own_part().has_captions {
            let stops = player.own_part().numbered_stops();
            for stop in stops.iter().filter(|it| it.end > looked && player.has_reached(it)) {
                pictures.observe(&player.up_to(stop.end), session);
            }
        }
        look(player, session, &mut looked, wrong);
        pictures.observe(player, session);
        pictures.note_invitation(player, session);
        let done = match player.pending() {
            Pending::Moves(_) | Pending::Question(_) => player.go_on(session),
            Pending::Goals => solve(player, session, wrong),
            Pending::Nothing => return None,
        };
        if let Err(stuck) = done {
            return Some(stuck);
        }
    }
}

/// Plays the solution of a goal, and notes a `lost` condition that cannot be evaluated either before or after it.
fn solve(
    player: &mut LessonPlayer,
    session: &mut dyn Simulation,
    wrong: &mut Vec<PlayError>,
) -> Result<(), PlayError> {
    let errors = |player: &LessonPlayer, session: &dyn Simulation| -> Vec<(usize, String)> {
        let error = |goal: &Goal| {
            let mut ways = goal.task.lost.iter();
            ways.find_map(|way| {
                way.condition.parse::<Condition>().ok()?.holds(session.facts()).err()
            })
        };
        player.goals().filter_map(|(block, goal)| Some((block, error(goal)?))).collect()
    };
    let before = errors(player, session);
    player.solve(session)?;
    for (block, message) in errors(player, session) {
        if before.iter().any(|(earlier, _)| *earlier == block) {
            let error = Diagnostic::at(0, format!("cannot evaluate `lost`: {message}"));
            wrong.push(PlayError { part: player.part(), block: Some(block), error });
        }
    }
    Ok(())
}

/// Checks that every highlighted target exists when the text that refers to it is shown, and likewise every node that a
/// count names.
fn look(
    player: &LessonPlayer,
    session: &dyn Simulation,
    looked: &mut usize,
    wrong: &mut Vec<PlayError>,
) {
    // A scene contains every log, so it is built only if some text points at it.
    let scene = LazyCell::new(|| session.scene());
    let mut need = |block: usize, target: &str| {
        if scene.as_ref().and_then(|scene| resolve_target(target, scene)).is_none() {
            wrong.push(PlayError {
                part: player.part(),
                block: Some(block),
                error: Diagnostic::at(
                    0,
                    format!("cannot highlight \"{target}\", because it is not in the picture when this text is shown"),
                ),
            });
        }
    };
    for (block, seen) in player.seen().iter().enumerate().skip(*looked) {
        let (texts, focus): (Vec<&Text>, &[String]) = match seen {
            ShownBlock::Plain(Block::Prose(prose)) => (prose.texts(), &[]),
            ShownBlock::Plain(Block::Remember(lines)) => (lines.iter().collect(), &[]),
            ShownBlock::Plain(Block::Shows(shown)) => {
                (shown.iter().map(|(_, says)| says).collect(), &[])
            }
            ShownBlock::Question(Question { predict, .. }) => {
                let choices = predict.choices.iter().flat_map(|choice| [&choice.says, &choice.why]);
                (choices.chain([&predict.ask]).collect(), &predict.focus)
            }
            ShownBlock::Goal(Goal { task, .. }) => {
                (task.hints.iter().chain([&task.goal]).collect(), &task.focus)
            }
            ShownBlock::Plain(_) | ShownBlock::Moves(_) => continue,
        };
        let mut found = Vec::new();
        texts.into_iter().for_each(|text| targets(text, &mut found));
        for target in found {
            if let LinkTarget::Look(name) = target {
                need(block, name);
            }
        }
        focus.iter().for_each(|target| need(block, target));
    }
    for (block, seen) in player.seen().iter().enumerate().skip(*looked) {
        if let ShownBlock::Plain(Block::Picture(picture)) = seen
            && let Some(scene) = scene.as_ref()
            && let Some(message) = picture.emphasis().tallied().unknown_node(scene)
        {
            let error = Diagnostic::of_line(1, message);
            wrong.push(PlayError { part: player.part(), block: Some(block), error });
        }
    }
    *looked = player.seen().len();
}

/// The error with its line in the file.
fn placed(source: &Source, wrong: PlayError) -> Diagnostic {
    let part = source.lines.get(wrong.part);
    let block = part.zip(wrong.block).and_then(|(part, block)| part.blocks.get(block));
    let line = match (block, part) {
        (Some(block), _) if wrong.error.line > 0 => block.statements + wrong.error.line,
        (Some(block), _) => block.begins,
        (None, part) => part.map_or(1, |part| part.heading),
    };
    wrong.error.in_lesson(line)
}
