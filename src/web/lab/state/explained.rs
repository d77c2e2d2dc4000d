//! Explains the selected target's state. The explanation is computed only while the reader has asked to see it.

use super::run::LabRun;
use quorarium_core::render::target::Target;
use quorarium_core::session::scene::Scene;
use quorarium_core::session::why::{About, Quorum, Why};
use std::rc::Rc;

/// The cached explanation, and the query that it answers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Explained {
    /// The explanation of the selected target, or else of the current step. It is `None` unless the reader asked for it.
    pub why: Option<Rc<Why>>,
    /// The quorums that elected a leader or committed an entry.
    pub quorums: Rc<Vec<Quorum>>,
    question: Option<(Rc<Scene>, Option<About>, bool)>,
}

impl LabRun {
    /// Updates the explanation of a target or of the current step. The quorums are computed along with it, or alone if only
    /// `asks_who` is set. The history is searched only if the query has changed.
    pub fn explain(&mut self, asked: Option<Option<Target>>, asks_who: bool) {
        let scene = &self.shown.scene;
        let about = asked.map(|target| match target {
            Some(Target::Cell(node, index)) => About::Cell(node, index),
            Some(Target::Variable(node, place)) => About::Variable(node, place),
            _ => About::Step(scene.step),
        });
        let asks_who = asks_who || about.is_some();
        let is_same = |(answered, what, who): &(Rc<Scene>, Option<About>, bool)| {
            Rc::ptr_eq(answered, scene) && (*what, *who) == (about, asks_who)
        };
        if self.explained.question.as_ref().is_some_and(is_same) {
            return;
        }
        // If the entry or variable does not exist at this step, the step itself is explained.
        let session = self.session();
        let why = about
            .and_then(|about| session.why(about).or_else(|| session.why(About::Step(scene.step))));
        let quorums = if asks_who { session.quorums() } else { Vec::new() };
        self.explained = Explained {
            why: why.map(Rc::new),
            quorums: Rc::new(quorums),
            question: Some((scene.clone(), about, asks_who)),
        };
    }
}
