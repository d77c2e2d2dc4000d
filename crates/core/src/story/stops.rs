//! The stops of a story. Each `note` or `question` is a stop, and the lines up to the next one belong to it.

use crate::scenario::invitation::Invitation;
use crate::session::Session;
use quorarium_engine::sim::history::AnnotationKind;

/// A caption with the lines that belong to it. `T` is either their text or the number of their line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop<T> {
    pub step: u64,
    pub note: T,
    pub asides: Vec<T>,
    /// The `explain` line.
    pub explanation: Option<T>,
    /// The `about` line.
    pub subject: Option<T>,
    pub is_question: bool,
    /// The `reveal` line of a question, which may be at a later step.
    pub answer: Option<Box<Stop<T>>>,
}

impl<T> Stop<T> {
    /// The stop itself, and then its answer.
    pub fn captions(&self) -> impl Iterator<Item = &Stop<T>> {
        std::iter::once(self).chain(self.answer.as_deref())
    }

    /// The caption that a following `aside`, `explain` or `about` belongs to.
    fn last_caption(&mut self) -> &mut Stop<T> {
        if self.answer.is_none() {
            return self;
        }
        self.answer.as_mut().expect("checked above")
    }
}

/// Groups annotations, each given with its step, into stops. Asides before the first note belong to the first stop. An answer
/// that does not follow an open question is a stop of its own.
pub(crate) fn group<T>(all: impl Iterator<Item = (u64, AnnotationKind, T)>) -> Vec<Stop<T>> {
    let (mut stops, mut early) = (Vec::<Stop<T>>::new(), Vec::new());
    for (step, kind, it) in all {
        match (kind, stops.last_mut()) {
            (kind, last) if kind.is_caption() => {
                let (asides, is_question) =
                    (std::mem::take(&mut early), kind == AnnotationKind::Question);
                let stop = Stop {
                    step,
                    note: it,
                    asides,
                    explanation: None,
                    subject: None,
                    is_question,
                    answer: None,
                };
                let open = last.filter(|it| it.is_question && it.answer.is_none());
                match open.filter(|_| kind == AnnotationKind::Reveal) {
                    Some(asked) => asked.answer = Some(Box::new(stop)),
                    None => stops.push(stop),
                }
            }
            (AnnotationKind::Aside, Some(stop)) => stop.last_caption().asides.push(it),
            (AnnotationKind::Aside, None) => early.push(it),
            (AnnotationKind::Explain, Some(stop)) => stop.last_caption().explanation = Some(it),
            (AnnotationKind::About, Some(stop)) => stop.last_caption().subject = Some(it),
            _ => {}
        }
    }
    stops
}

impl Session {
    /// The stops of the current branch, in order.
    pub fn stops(&self) -> Vec<Stop<&str>> {
        self.stops_of(self.context.history.current())
    }

    /// The invitation below a caption of [`Session::story`], which is compared by identity.
    pub fn invitation_below(&self, caption: &str) -> Option<Invitation> {
        (0..self.history().branches().len()).find_map(|branch| {
            let lines = self.annotations_of(branch).into_iter();
            let below = lines.skip_while(|(.., text)| !std::ptr::eq(*text, caption)).skip(1);
            let mut own = below.take_while(|(_, kind, _)| !kind.is_caption());
            let (.., words) = own.find(|(_, kind, _)| *kind == AnnotationKind::Invite)?;
            Invitation::parse(words).ok()
        })
    }

    pub(crate) fn stops_of(&self, branch: usize) -> Vec<Stop<&str>> {
        group(self.annotations_of(branch).into_iter().map(|(at, kind, text)| (at.step, kind, text)))
    }
}

#[cfg(test)]
mod tests {
    use crate::session::opening::open::open_scenario;

    const STORY: &str = "cluster raft 3\nnote One\nexplain\ntimeout A\nquestion Two?\naside Wait.\nsettle\nreveal Yes.\naside Go on.\nexplain Why\nreveal Three\n";

    #[test]
    fn an_answer_belongs_to_its_question_and_has_its_own_step_and_lines() {
        let session = open_scenario(STORY).unwrap().session;
        let stops = session.stops();
        let captions: Vec<_> =
            stops.iter().map(|it| (it.note, it.is_question, it.explanation)).collect();
        assert_eq!(
            captions,
            [("One", false, Some("")), ("Two?", true, None), ("Three", false, None)]
        );
        let (question, answer) = (&stops[1], stops[1].answer.as_ref().unwrap());
        assert_eq!((&question.asides, &answer.asides), (&vec!["Wait."], &vec!["Go on."]));
        assert_eq!((answer.note, answer.explanation), ("Yes.", Some("Why")));
        assert!(question.step < answer.step);
    }

    #[test]
    fn the_error_for_an_answer_line_names_the_right_statement() {
        let error =
            open_scenario("cluster raft 3\nquestion Who leads?\nanswer No node.\n").err().unwrap();
        assert!(error.message.ends_with("use `reveal`)"), "{}", error.message);
    }

    #[test]
    fn an_exported_run_has_the_same_stops() {
        let session = open_scenario(STORY).unwrap().session;
        let again = open_scenario(&session.to_whole_scenario()).unwrap().session;
        assert_eq!(again.stops(), session.stops());
    }
}
