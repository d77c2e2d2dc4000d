//! One thing that a what-if has found, with its reasons and the step that decided it.

use super::claim::{Because, Cited, Claim};
use crate::explain::stall::WaitSubject;

/// How much a finding needs to be said.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// It is about the request that tests the cluster, without which the picture would puzzle the reader.
    Probe,
    /// It is the fate of a pending write. Several of them can share a sentence.
    Write,
    /// The answer would mislead without it.
    Essential,
    /// It is what the story is about, although it has not changed.
    Subject,
    /// It is said if there is room.
    Background,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    pub claim: Claim,
    pub reasons: Vec<Because>,
    pub weight: Weight,
    /// The step at which it became true, unless it was so before the reader acted.
    pub step: Option<u64>,
    /// The rule that decided it, in that step or in an earlier one.
    pub decided: Option<Cited>,
    /// The wait that Why? explains, if the finding is about something that does not happen.
    pub wait: Option<WaitSubject>,
    /// True if the answer has room for it.
    pub is_told: bool,
}

impl Finding {
    pub(super) fn new(claim: impl Into<Claim>, weight: Weight) -> Finding {
        let claim = claim.into();
        Finding {
            claim,
            reasons: Vec::new(),
            weight,
            step: None,
            decided: None,
            wait: None,
            is_told: false,
        }
    }

    pub(super) fn essential(claim: impl Into<Claim>) -> Finding {
        Finding::new(claim, Weight::Essential)
    }

    pub(super) fn background(claim: impl Into<Claim>) -> Finding {
        Finding::new(claim, Weight::Background)
    }

    /// The same with a further reason, if there is one.
    pub(super) fn because(mut self, reason: Option<impl Into<Because>>) -> Finding {
        self.reasons.extend(reason.map(Into::into));
        self
    }

    /// The same with a further reason and the rule behind it, if there is one. The first such rule is the deciding one.
    pub(super) fn explained(mut self, explanation: Option<(Cited, impl Into<Because>)>) -> Finding {
        let (cited, reason) = explanation.unzip();
        self.decided = self.decided.or(cited);
        self.because(reason)
    }

    /// The same as news of a step.
    pub(super) fn at(self, step: u64) -> Finding {
        Finding { step: Some(step), ..self }
    }

    pub(super) fn waiting(self, subject: WaitSubject) -> Finding {
        Finding { wait: Some(subject), ..self }
    }

    pub fn is_news(&self) -> bool {
        self.step.is_some()
    }

    /// The step at which Why? opens.
    pub fn deciding_step(&self) -> Option<u64> {
        self.decided.map(|cited| cited.step).or(self.step)
    }
}
