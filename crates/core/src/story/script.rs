//! Edits the stops and the title in a scenario's text, and leaves the author's other lines as they are.
//!
//! The text alone does not say at which step a line stands, so a [`Script`] runs the scenario and records where each
//! statement ended.

mod invitations;
mod removal;

use crate::scenario::parse::{LINE_MAX, first_word};
use crate::scenario::section;
use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use crate::session::Session;
use crate::session::opening::open::{OpenedScenario, open_observed};
use crate::session::past::bookmark::Bookmark;
use crate::story::stops::{Stop, group};
use crate::text::normalize;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::history::{AnnotationKind, HistoryPoint};
use std::ops::Range;

/// A scenario's text and its run, seen from one step of one branch.
pub struct Script {
    lines: Vec<String>,
    /// The section at the end of the text, which no edit changes.
    section: String,
    performed: Vec<Performed>,
    /// The session is at `place`.
    opened: OpenedScenario,
    place: Bookmark,
    /// The statement that returns to where the text ends.
    to_the_end: Statement,
}

/// A statement, and where the run was after it.
struct Performed {
    /// The index of its line.
    line: usize,
    statement: Statement,
    branch: usize,
    at: HistoryPoint,
    now: Micros,
}

impl Script {
    /// Runs a text. Returns `None` if it is not a scenario, or if its run does not reach `place`.
    pub fn read(text: &str, place: &Bookmark) -> Option<Script> {
        let mut performed = Vec::new();
        let mut record = |line: u32, statement: &Statement, session: &Session| {
            performed.push(Performed {
                line: line as usize - 1,
                statement: statement.clone(),
                branch: session.context.history.current(),
                at: HistoryPoint::of(session.world()),
                now: session.now(),
            });
        };
        let mut opened = open_observed(text, None, &mut record).ok()?;
        let end = Bookmark::of(&opened.session);
        let at = opened.session.context.history.is_in_the_past().then_some(end.step);
        opened.session.perform(&place.statement()).ok()?;
        let text = normalize(text);
        let (statements, section) = section::split(&text);
        Some(Script {
            lines: statements.lines().map(str::to_string).collect(),
            section: section.to_string(),
            performed,
            opened,
            place: place.clone(),
            to_the_end: Statement::Switch { name: Word::new(end.branch), at },
        })
    }

    /// The text with a new stop at the script's place, and the index of that stop.
    pub fn with_stop(&self, note: &str) -> Option<(String, usize)> {
        let note = annotation(AnnotationKind::Note, note)?;
        let ways = [self.between_lines(&note), self.within_a_line(&note), self.at_the_end(&note)];
        // A line may stand for several actions or check the rules that they cited, so each way is tried out first.
        ways.into_iter().flatten().find_map(|(range, lines)| {
            let line = range.start + lines.iter().position(|line| *line == note)?;
            let text = self.replaced(range, lines);
            let new = Script::read(&text, &self.place).filter(|new| self.has_run_of(new))?;
            let is_new = |stop: &Stop<usize>| (stop.note, stop.step) == (line, self.place.step);
            Some((text, new.stops().iter().position(is_new)?))
        })
    }

    /// The text in which the branch of the script's place is a detour.
    pub fn with_detour(&self) -> Option<String> {
        let branch = self.opened.session.history().current();
        let below = self.performed.iter().find(|it| it.branch == branch)?.line + 1;
        Some(self.replaced(below..below, vec![AnnotationKind::Detour.word().to_string()]))
    }

    /// The text with another note for a stop. Returns `None` if the note is blank.
    pub fn with_note(&self, stop: usize, note: &str) -> Option<String> {
        let stop = self.stop(stop)?;
        Some(self.with_lines(&[(stop.note, vec![annotation(kind_of(stop.is_question), note)?])]))
    }

    /// The text with other asides for a stop, one for each line of `asides` that is not blank.
    pub fn with_asides(&self, stop: usize, asides: &str) -> Option<String> {
        Some(self.with_asides_of(&self.stop(stop)?, asides))
    }

    /// The text with other asides for the answer to a question.
    pub fn with_asides_of_answer(&self, stop: usize, asides: &str) -> Option<String> {
        Some(self.with_asides_of(&*self.stop(stop)?.answer?, asides))
    }

    /// The text in which a stop is or is not a question. The answer to a former question becomes a stop of its own.
    pub fn with_question(&self, stop: usize, is_question: bool) -> Option<String> {
        let reworded = |it: &Stop<usize>, kind| {
            Some((it.note, vec![annotation(kind, first_word(&self.lines[it.note]).1)?]))
        };
        let stop = self.stop(stop)?;
        let mut edits = vec![reworded(&stop, kind_of(is_question))?];
        let answer = stop.answer.filter(|_| !is_question);
        edits.extend(answer.and_then(|it| reworded(&it, AnnotationKind::Note)));
        Some(self.with_lines(&edits))
    }

    /// The text with another answer to a question, or without one if `answer` is blank.
    pub fn with_answer(&self, stop: usize, answer: &str) -> Option<String> {
        let (stop, new) = (self.stop(stop)?, annotation(AnnotationKind::Reveal, answer));
        let edits = match (&stop.answer, new) {
            (Some(old), Some(new)) => vec![(old.note, vec![new])],
            // Its asides pass to the question, so that no speaker note is lost.
            (Some(old), None) => self.removing(&[old.note]),
            (None, new) => {
                let last = self.last_line_of(&stop)?;
                vec![(last, [self.lines[last].clone()].into_iter().chain(new).collect())]
            }
        };
        Some(self.with_lines(&edits))
    }

    /// The text in which a stop does or does not show the generated description of its step.
    pub fn with_explanation(&self, stop: usize, is_shown: bool) -> Option<String> {
        let stop = self.stop(stop)?;
        let mut lines = vec![self.lines[stop.note].clone()];
        lines.extend(is_shown.then(|| AnnotationKind::Explain.word().to_string()));
        Some(self.with_lines(&replacing(stop.note, lines, stop.explanation.into_iter())))
    }

    /// The text with another subject for a stop or for its answer, or without one if `subject` is blank.
    pub fn with_subject(&self, stop: usize, is_answer: bool, subject: &str) -> Option<String> {
        let stop = self.stop(stop)?;
        let caption = if is_answer { *stop.answer? } else { stop };

        let mut lines = vec![self.lines[caption.note].clone()];
        lines.extend(annotation(AnnotationKind::About, subject));
        Some(self.with_lines(&replacing(caption.note, lines, caption.subject.into_iter())))
    }

    /// The text without a stop and the lines that belong to it.
    pub fn without_stop(&self, stop: usize) -> Option<String> {
        let stop = self.stop(stop)?;
        let mut edits = self.removing(&Vec::from_iter(stop.captions().map(|caption| caption.note)));
        let asides = stop.captions().flat_map(|caption| &caption.asides);
        edits.extend(asides.map(|line| (*line, Vec::new())));
        Some(self.with_lines(&edits))
    }

    /// The text with another first title, or without it if `title` is blank.
    pub fn with_title(&self, title: &str) -> String {
        let old = self.annotations().into_iter().find(|it| it.1 == AnnotationKind::Title);
        let range = old.map_or(0..0, |(.., line)| line..line + 1);
        self.replaced(range, annotation(AnnotationKind::Title, title).into_iter().collect())
    }

    /// Puts the note after the line that reached this step, and after the notes and checks that are already there.
    fn between_lines(&self, note: &str) -> Option<(Range<usize>, Vec<String>)> {
        let step = self.place.step;
        let is_anchor = |(index, it): &(usize, &Performed)| {
            let before = index.checked_sub(1).map(|before| &self.performed[before]);
            let stays = before.is_none_or(|before| before.at == it.at);
            let arrives = before.is_some_and(|before| before.at.step != step);
            let is_switch = matches!(it.statement, Statement::Switch { .. });
            // An invitation has to stay directly above its action.
            let is_invitation = it.statement.annotation(AnnotationKind::Invite).is_some();
            it.at.step == step
                && (stays || arrives)
                && !is_switch
                && !is_invitation
                && self.shares(it.branch, it.at)
        };
        let (_, anchor) = self.performed.iter().enumerate().rfind(is_anchor)?;
        Some((anchor.line + 1..anchor.line + 1, vec![note.to_string()]))
    }

    /// Splits the `step` or `run` that passes this step.
    fn within_a_line(&self, note: &str) -> Option<(Range<usize>, Vec<String>)> {
        let step = self.place.step;
        let (before, it) =
            self.performed.iter().zip(&self.performed[1..]).find(|(before, it)| {
                let passes = before.at.step < step && step < it.at.step;
                let is_switch = matches!(it.statement, Statement::Switch { .. });
                passes && !is_switch && self.shares(it.branch, HistoryPoint { step, ..before.at })
            })?;
        let steps = |from: u64, to: u64| u32::try_from(to - from).ok().map(Statement::Step);
        let old = &self.lines[it.line];
        let comment = old.find('#').map(|at| format!(" {}", &old[at..])).unwrap_or_default();
        let rest = match &it.statement {
            Statement::Step(_) => format!("{}{comment}", steps(step, it.at.step)?),
            Statement::Run(_) => {
                let left = it.now.saturating_sub(self.opened.session.record(step)?.time);
                format!("{}{comment}", Statement::Run(left))
            }
            Statement::RunUntil { .. } | Statement::Settle => old.clone(),
            _ => return None,
        };
        let first = steps(before.at.step, step)?.to_string();
        Some((it.line..it.line + 1, vec![first, note.to_string(), rest]))
    }

    /// Goes back to this step after the last line, which works for any text.
    fn at_the_end(&self, note: &str) -> Option<(Range<usize>, Vec<String>)> {
        let (there, back) = (self.place.statement().to_string(), self.to_the_end.to_string());
        let end = self.performed.last()?.line + 1;
        Some((end..end, vec![there, note.to_string(), back]))
    }

    /// True if a point of a branch is also on the branch of the script's place.
    fn shares(&self, branch: usize, at: HistoryPoint) -> bool {
        self.is_on(self.opened.session.history().current(), branch, at)
    }

    /// True if a point of a branch is also on the branch `viewed`.
    fn is_on(&self, viewed: usize, branch: usize, at: HistoryPoint) -> bool {
        let own = &self.opened.session.history().branches()[viewed];
        if viewed == self.owner(branch, at) {
            return at <= own.ends();
        }
        at <= own.begins() && own.parent.is_some_and(|parent| self.is_on(parent, branch, at))
    }

    /// The branch that stores a point of this branch, which is an ancestor if the point is before the fork.
    fn owner(&self, branch: usize, at: HistoryPoint) -> usize {
        let it = &self.opened.session.context.history.branches()[branch];
        it.parent.filter(|_| at < it.begins()).map_or(branch, |parent| self.owner(parent, at))
    }

    /// The step, kind and line of each annotation, in the order of [`Session::annotations`].
    fn annotations(&self) -> Vec<(u64, AnnotationKind, usize)> {
        self.annotations_of(self.opened.session.history().current())
    }

    fn annotations_of(&self, branch: usize) -> Vec<(u64, AnnotationKind, usize)> {
        let mut all: Vec<((usize, HistoryPoint), AnnotationKind, usize)> = Vec::new();
        for it in &self.performed {
            if let Statement::Annotation(kind, _) = it.statement
                && self.is_on(branch, it.branch, it.at)
            {
                // A parent has a lower index than its branches.
                let key = (self.owner(it.branch, it.at), it.at);
                all.insert(all.partition_point(|(known, ..)| *known <= key), (key, kind, it.line));
            }
        }
        all.into_iter().map(|((_, at), kind, line)| (at.step, kind, line)).collect()
    }

    fn stops(&self) -> Vec<Stop<usize>> {
        group(self.annotations().into_iter())
    }

    fn stop(&self, index: usize) -> Option<Stop<usize>> {
        self.stops().into_iter().nth(index)
    }

    /// The last line of a caption at its own step. A new caption above that line would take it over.
    fn last_line_of(&self, caption: &Stop<usize>) -> Option<usize> {
        let later =
            self.annotations().into_iter().skip_while(|(.., line)| *line != caption.note).skip(1);
        let own = later.take_while(|(step, kind, _)| *step == caption.step && !kind.is_caption());
        let pictures = own.filter(|(_, kind, _)| *kind == AnnotationKind::Picture);
        pictures.map(|(.., line)| line).chain(own_lines(caption)).max()
    }

    fn has_run_of(&self, other: &Script) -> bool {
        let (ours, theirs) = (&self.opened, &other.opened);
        theirs.problems.len() <= ours.problems.len() && ours.session.has_run_of(&theirs.session)
    }

    fn with_asides_of(&self, caption: &Stop<usize>, asides: &str) -> String {
        let mut lines = vec![self.lines[caption.note].clone()];
        let asides = asides.lines().flat_map(wrapped);
        lines.extend(asides.filter_map(|line| annotation(AnnotationKind::Aside, line)));
        self.with_lines(&replacing(caption.note, lines, caption.asides.iter().copied()))
    }

    /// The text after these edits.
    fn with_lines(&self, edits: &[Edit]) -> String {
        self.joined(self.lines.iter().enumerate().flat_map(|(index, line)| {
            let edit = edits.iter().find(|(edited, _)| *edited == index);
            edit.map_or(std::slice::from_ref(line), |(_, new)| new)
        }))
    }

    fn replaced(&self, range: Range<usize>, new: Vec<String>) -> String {
        self.joined(self.lines[..range.start].iter().chain(&new).chain(&self.lines[range.end..]))
    }

    fn joined<'l>(&self, lines: impl Iterator<Item = &'l String>) -> String {
        lines.fold(String::new(), |text, line| text + line + "\n") + &self.section
    }
}

impl Session {
    /// True if two sessions have the same branches with the same steps, whatever their annotations are.
    pub fn has_run_of(&self, other: &Session) -> bool {
        let (ours, theirs) = (self.context.history.branches(), other.context.history.branches());
        ours.len() == theirs.len()
            && ours.iter().zip(theirs).all(|(ours, theirs)| {
                let begins_alike =
                    ours.first_world().fingerprint() == theirs.first_world().fingerprint();
                let steps = ours.start() + 1..=ours.last_step();
                (&ours.name, ours.last_step()) == (&theirs.name, theirs.last_step())
                    && begins_alike
                    && steps.into_iter().all(|step| ours.record(step) == theirs.record(step))
            })
    }
}

/// The index of a line, and the lines that take its place.
type Edit = (usize, Vec<String>);

/// The edits that replace one line and remove others.
fn replacing(line: usize, new: Vec<String>, removed: impl Iterator<Item = usize>) -> Vec<Edit> {
    std::iter::once((line, new)).chain(removed.map(|it| (it, Vec::new()))).collect()
}

/// The lines of a caption, without those of its answer.
fn own_lines(caption: &Stop<usize>) -> impl Iterator<Item = usize> {
    let single = [Some(caption.note), caption.explanation, caption.subject];
    single.into_iter().flatten().chain(caption.asides.iter().copied())
}

fn kind_of(is_question: bool) -> AnnotationKind {
    if is_question { AnnotationKind::Question } else { AnnotationKind::Note }
}

/// Splits a paragraph that is too long for one line of a scenario, at spaces if it has any.
fn wrapped(mut rest: &str) -> Vec<&str> {
    let (mut lines, width) = (Vec::new(), LINE_MAX - "aside ".len());
    while let Some((end, _)) = rest.char_indices().nth(width) {
        let (line, after) = rest.split_at(rest[..end].rfind(' ').map_or(end, |space| space + 1));
        lines.push(line);
        rest = after;
    }
    lines.push(rest);
    lines
}

/// The line for an annotation, or `None` if the text is blank. Line breaks become spaces, so a text cannot add statements.
fn annotation(kind: AnnotationKind, text: &str) -> Option<String> {
    let flat = |letter: char| if letter.is_control() { ' ' } else { letter };
    let line = format!("{} {}", kind.word(), text.chars().map(flat).collect::<String>().trim());
    let line: String = line.chars().take(LINE_MAX).collect();
    (line.trim_end() != kind.word()).then_some(line)
}
