//! Decides what the present step is about. Every headline, caption, tally and hold, and Why?, starts from that decision.

use super::{Breach, World};
use crate::protocol::fact::fill;
use crate::protocol::headline::HeadlineFacts;
use crate::protocol::key_moment::KeyMoment;
use crate::sim::consequences::Noticed;
use crate::translation::lookup;

/// What a step is about.
#[derive(Clone, Debug)]
pub struct News<'w> {
    /// Where the headline comes from.
    pub source: NewsSource<'w>,
    /// The headline's template, which also identifies its kind.
    pub says: &'static str,
    /// Its values, its tally and its subject.
    pub facts: HeadlineFacts,
    /// The present step.
    step: u64,
}

/// The sources of a headline, each of which goes before the later ones while it is current.
#[derive(Clone, Copy, Debug)]
pub enum NewsSource<'w> {
    /// A step that has decided something, with the consequence of that step that it describes.
    KeyMoment(&'w KeyMoment, Option<&'w Noticed>),
    /// Something that the user should not miss, such as an overwritten entry.
    Consequence(&'w Noticed),
    /// An invariant that was violated earlier.
    Violation(&'w Breach),
    /// The first true row of the protocol's own list.
    State,
}

impl World {
    /// What the present step is about.
    pub fn news(&self) -> News<'_> {
        let consequence = self.headline_consequence();
        let (source, (says, facts)) = match (self.key_moment(), consequence) {
            (Some(moment), _) => (NewsSource::KeyMoment(moment, consequence), moment.claim()),
            (None, Some(it)) => (NewsSource::Consequence(it), it.what.headline(self.cluster())),
            (None, None) => (
                self.main_breach().map_or(NewsSource::State, NewsSource::Violation),
                self.state_headline(),
            ),
        };
        News { source, says, facts, step: self.steps }
    }

    /// The template and the facts of the headline in [`World::news`].
    pub fn headline(&self) -> (&'static str, HeadlineFacts) {
        let News { says, facts, .. } = self.news();
        (says, facts)
    }

    /// True if playback holds at the last step. This is cheap, unlike [`World::news`].
    pub fn has_just_decided(&self) -> bool {
        self.has_new_consequence() || self.new_key_moment().is_some()
    }

    /// True if the last step has a consequence that has not happened at another node before.
    pub fn has_new_consequence(&self) -> bool {
        self.consequences().recent().last().is_some_and(|it| it.step == self.steps && !it.is_repeat)
    }
}

impl<'w> News<'w> {
    /// The headline in the current language.
    pub fn headline(&self) -> String {
        fill(self.says, &self.facts.facts)
    }

    /// The line below the headline and its source in the paper, unless a step's own sentence belongs there.
    pub fn caption(&self) -> Option<(String, &'static str)> {
        let Some(moment) = self.key_moment() else {
            return Some((fill(self.facts.caption?.says, &self.facts.facts), ""));
        };
        let caption = moment.caption_at(self.step);
        (!caption.is_empty()).then(|| (caption, lookup(moment.rule.section)))
    }

    /// The key moment that holds the headline.
    pub fn key_moment(&self) -> Option<&'w KeyMoment> {
        match self.source {
            NewsSource::KeyMoment(moment, _) => Some(moment),
            _ => None,
        }
    }

    /// The consequence that holds the headline, by itself or through a key moment.
    pub fn consequence(&self) -> Option<&'w Noticed> {
        match self.source {
            NewsSource::KeyMoment(_, consequence) => consequence,
            NewsSource::Consequence(consequence) => Some(consequence),
            NewsSource::Violation(_) | NewsSource::State => None,
        }
    }

    /// True if playback holds at the deciding step, which it does not for a repetition.
    pub fn holds(&self) -> bool {
        self.key_moment().is_some_and(|it| it.holds)
            || self.consequence().is_some_and(|it| !it.is_repeat)
    }

    /// True if the headline reports harm, whose explanation goes before that of a wait.
    pub fn is_harm(&self) -> bool {
        !matches!(self.source, NewsSource::State | NewsSource::KeyMoment(_, None))
    }

    /// The step that decided the headline. That of a state has to be searched for in the history.
    pub fn deciding_step(&self) -> Option<u64> {
        match self.source {
            NewsSource::KeyMoment(moment, _) => Some(moment.step),
            NewsSource::Consequence(consequence) => Some(consequence.step),
            NewsSource::Violation(breach) => Some(breach.step),
            NewsSource::State => None,
        }
    }
}
