//! The answer in the Why panel. It is computed only while the reader has asked to see it.

use super::run::LabRun;
use quorarium_core::explain::stall::{RollCall, WaitSubject, WhyNot};
use quorarium_core::explain::what_if::Decided;
use quorarium_core::explain::why::{About, Quorum, Why};
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scene::Scene;
use quorarium_core::session::Session;
use std::rc::Rc;

/// The cached explanation, and the query that it answers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Explained {
    /// The explanation of what has happened, or of the step in which a wait began. It is `None` unless the reader asked for it.
    pub why: Option<Rc<Why>>,
    /// The quorums that elected a leader or committed an entry.
    pub quorums: Rc<Vec<Quorum>>,
    /// The explanation of what has not happened.
    pub(crate) why_not: Option<Rc<WhyNot>>,
    /// Its roll call, if that describes the current step.
    pub(crate) roll_call: Option<Rc<RollCall>>,
    /// How the panel orders the two, if `why` explains the headline and `why_not` a client's wait.
    pub(crate) order: Option<Order>,
    asked: Option<(Rc<Scene>, Vec<Question>, bool)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Order {
    /// The step has just made the headline, so that is what the reader asks about.
    HeadlineFirst,
    WaitFirst,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Question {
    Why(About),
    /// The headline of a what-if.
    Decided(Decided),
    WhyNot(WaitSubject),
}

impl Question {
    /// Asks how an entry or a variable got its value.
    pub fn about(target: Target) -> Option<Question> {
        match target {
            Target::Cell(node, index) => Some(Question::Why(About::Cell(node, index))),
            Target::Variable(node, place) => Some(Question::Why(About::Variable(node, place))),
            _ => None,
        }
    }

    fn answer(&self, session: &Session) -> Option<(Option<Why>, Option<WhyNot>)> {
        match *self {
            Question::Decided(ref decided) => Some((Some(session.why_decided(decided)), None)),
            Question::Why(about) => Some((Some(session.why(about)?), None)),
            Question::WhyNot(subject) => {
                let why_not = session.why_not(subject)?;
                let why = match subject {
                    WaitSubject::BlockedClient => session.why(About::Headline),
                    _ => why_not.began.and_then(|step| session.why(About::Step(step))),
                };
                Some((why, Some(why_not)))
            }
        }
    }
}

impl LabRun {
    /// Updates the explanation of a target or of the current step. The quorums are computed along with it, or alone if only
    /// `asks_who` is set. The history is searched only if the query has changed.
    pub fn explain(&mut self, asked: Option<Option<Target>>, asks_who: bool) {
        let of_target = asked.flatten().and_then(Question::about);
        let of_step = asked.map(|_| Question::Why(About::Step(self.step())));
        self.answer(of_target.into_iter().chain(of_step).collect(), asks_who);
    }

    /// The same for the first of these questions that has an answer at the current step.
    pub(super) fn answer(&mut self, questions: Vec<Question>, asks_who: bool) {
        let scene = &self.shown.scene;
        let asks_who = asks_who || !questions.is_empty();
        let is_same = |(answered, what, who): &(Rc<Scene>, Vec<Question>, bool)| {
            Rc::ptr_eq(answered, scene) && *what == questions && *who == asks_who
        };
        if self.explained.asked.as_ref().is_some_and(is_same) {
            return;
        }

        let session = self.session();
        let answered =
            questions.iter().find_map(|question| Some((question, question.answer(session)?)));
        let is_aside = matches!(answered, Some((Question::WhyNot(WaitSubject::BlockedClient), _)));
        let (why, why_not) = answered.map(|(_, answer)| answer).unwrap_or_default();

        let order = is_aside.then(|| {
            let news = session.world().news();
            let is_fresh = news.is_harm() || news.deciding_step() == Some(scene.step);
            if is_fresh { Order::HeadlineFirst } else { Order::WaitFirst }
        });

        // The marks would replace the tally of the headline that the reader asks about.
        let marked = why_not.as_ref().filter(|_| order != Some(Order::HeadlineFirst));
        let roll_call = marked.and_then(|why_not| why_not.roll_call.clone());
        self.explained = Explained {
            why: why.map(Rc::new),
            quorums: Rc::new(if asks_who { session.quorums() } else { Vec::new() }),
            why_not: why_not.map(Rc::new),
            roll_call: roll_call.filter(|it| it.step == scene.step).map(Rc::new),
            order,
            asked: Some((scene.clone(), questions, asks_who)),
        };
    }
}
