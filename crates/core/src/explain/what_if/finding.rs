//! One thing that a what-if can say, and the choice of those that fit on the screen.

use super::WhatIf;
use crate::explain::stall::WaitSubject;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::{sentences, without_period};

/// The most sentences below the headline.
const DETAILS_MAX: usize = 2;

/// How much a finding needs to be said.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Weight {
    /// The answer would mislead without it.
    Essential,
    /// It is the fate of a pending write, which is essential too. Several of them can share a sentence.
    Write,
    /// It is about the request that tests the cluster. That explains the other sentences, so it stands before them.
    Probe,
    /// It is said if there is room after the headline's reason.
    Background,
}

#[derive(Debug)]
pub(super) struct Finding {
    says: String,
    reason: String,
    weight: Weight,
    /// The step at which it happened, unless it was true before the reader acted.
    step: Option<u64>,
    wait: Option<WaitSubject>,
    /// True if it already says who the new leader is.
    pub names_leader: bool,
}

impl Finding {
    pub fn new(says: impl Into<String>, weight: Weight) -> Finding {
        Finding {
            says: says.into(),
            reason: String::new(),
            weight,
            step: None,
            wait: None,
            names_leader: false,
        }
    }

    /// The same with one or more sentences that say why it is so.
    pub fn because(self, reason: impl Into<String>) -> Finding {
        Finding { reason: reason.into(), ..self }
    }

    /// The same as news of a step.
    pub fn at(self, step: u64) -> Finding {
        Finding { step: Some(step), ..self }
    }

    /// The same with the wait that Why? explains.
    pub fn waiting(self, subject: WaitSubject) -> Finding {
        Finding { wait: Some(subject), ..self }
    }

    pub fn is_news(&self) -> bool {
        self.step.is_some()
    }

    pub fn is_about_a_write(&self) -> bool {
        self.weight == Weight::Write
    }
}

/// The order in which sentences get the room below the headline.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Probe,
    Essential,
    ReasonOfHeadline,
    News,
    Background,
    OtherReason,
}

/// Makes the first finding the headline. The sentences below it keep the order of their findings.
pub(super) fn tell(mut findings: Vec<Finding>) -> WhatIf {
    make_room(&mut findings);

    let mut candidates = Vec::new();
    for (index, finding) in findings.iter().enumerate() {
        let rank = match finding.weight {
            Weight::Probe => Rank::Probe,
            Weight::Essential | Weight::Write => Rank::Essential,
            Weight::Background if finding.is_news() => Rank::News,
            Weight::Background => Rank::Background,
        };
        if index > 0 {
            candidates.push((rank, &*finding.says, finding.step));
        }

        // A reason ranks below every finding, so it is never said without its own.
        let rank = if index == 0 { Rank::ReasonOfHeadline } else { Rank::OtherReason };
        candidates.extend(sentences(&finding.reason).map(|reason| (rank, reason.trim(), None)));
    }

    while candidates.len() > DETAILS_MAX {
        let least = (0..candidates.len()).max_by_key(|index| candidates[*index].0);
        candidates.remove(least.unwrap_or_default());
    }

    candidates.sort_by_key(|(rank, ..)| *rank != Rank::Probe);

    let first = &findings[0];
    let steps = candidates.iter().filter_map(|(.., step)| *step);
    WhatIf {
        headline: first.says.clone(),
        details: candidates.iter().map(|(_, says, _)| says.to_string()).collect(),
        deciding_steps: first.step.into_iter().chain(steps).collect(),
        wait: first.wait,
    }
}

/// If the essential findings fill all three sentences, nothing else may take the headline. If they need more, the writes share one.
fn make_room(findings: &mut Vec<Finding>) {
    let is_essential = |finding: &Finding| finding.weight != Weight::Background;
    if findings.iter().filter(|finding| is_essential(finding)).count() > DETAILS_MAX {
        findings.retain(is_essential);
    }

    while findings.len() > DETAILS_MAX + 1
        && findings.iter().all(is_essential)
        && let Some(last) = findings.iter().rposition(Finding::is_about_a_write)
        && let Some(earlier) = findings[..last].iter().rposition(Finding::is_about_a_write)
    {
        let second = findings.remove(last).says;
        let first = &mut findings[earlier];
        first.says = tr!("{first}; {second}", first = without_period(&first.says), second);
        first.reason.clear();
    }
}
