//! Finds the step that made the headline true, and puts the sentence that decided it first.

use super::Why;
use super::entry::cell;
use super::search::Search;
use crate::explain::explanation::main_sentence;
use crate::scene::consequences::explain;
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::fact::fill;
use quorarium_engine::protocol::headline::{About, HeadlineFacts};
use quorarium_engine::protocol::key_moment::KeyMoment;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::trace::{Sentence, TraceLine};
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

impl Search<'_> {
    /// Explains the current headline. `blame` is the sentence that blames a violation on the starting state.
    pub(crate) fn of_headline(&mut self, blame: Option<&str>) -> Option<Why> {
        let history = self.history;
        let world = history.world();
        let news = world.news();

        // A key moment that describes a consequence is at the same step, so both have one explanation.
        if let Some(noticed) = news.consequence()
            && let Some((what, why, _)) = explain(world, &noticed.what)
        {
            let summary = Sentence { what, why, rule: None };
            return Some(self.of_consequence(noticed.step, &noticed.what, summary));
        }
        if let Some(breach) = world.main_breach() {
            let answer = self.of_violation(breach, blame);
            return Some(self.answered(breach.step, vec![answer]));
        }
        if world.steps() == 0 {
            return None;
        }

        let step = news
            .deciding_step()
            .or_else(|| election_or_commit(history, &news.facts))
            .or_else(|| last_change(history));
        let Some(line) = step.and_then(|step| self.steps.line(step)) else {
            let why = match step {
                Some(_) => tr!("This has been true since the start of the run."),
                None => tr!("No single step made this true."),
            };
            let answer = Sentence { what: news.headline(), why: why.to_string(), rule: None };
            return Some(Why::new(vec![answer], None));
        };

        let step = line.event.step;
        if let Some(node) = line.event.stepped_down {
            self.explain_step_down(step, node);
        }

        let past = history.world_at(step);
        let moment = past.latest_key_moment().filter(|it| it.step == step);
        Some(self.answered(step, vec![deciding_sentence(&line, moment)]))
    }

    /// Explains a consequence. Its `summary` is the answer, unless a rule of the step gives the reason.
    fn of_consequence(&mut self, step: u64, what: &Consequence, summary: Sentence) -> Why {
        let mut answer = summary;
        let mut is_harmful = matches!(what, Consequence::StaleRead(_));
        if let Consequence::Overwritten(overwrite) = what {
            let cited = self.steps.line(step).and_then(|it| sentence_of(&it, overwrite.rule));
            answer = cited.filter(|it| !it.why.is_empty()).unwrap_or(answer);
            is_harmful = overwrite.was_committed;
            self.explain_overwrite(step, overwrite);
        }

        if is_harmful && let Some(broken) = self.broken_assumptions(step) {
            answer.why = format!("{} {broken}", answer.why);
        }
        self.answered(step, vec![answer])
    }

    /// The answer, followed by the step's other sentences. This also records the step's causes.
    pub(super) fn answered(&mut self, step: u64, answer: Vec<Sentence>) -> Why {
        let line = self.steps.line(step);
        let mut sentences = line.as_ref().map(|it| it.sentences.clone()).unwrap_or_default();
        sentences.retain(|sentence| answer.iter().all(|said| said.what != sentence.what));
        sentences.splice(0..0, answer);

        self.explain(step, 0);
        Why::new(sentences, line)
    }
}

/// The election or the commit that the headline reports. Other headlines may have hidden it since, as they do during a
/// partition, and the step that brought it back would not explain it.
fn election_or_commit(history: &History, headline: &HeadlineFacts) -> Option<u64> {
    let world = history.world();
    let leader = world.leader()?;
    if headline.about == About::Leader {
        let leads = |past: &World| {
            leader.index() < past.cluster().size() && past.status(leader).is_some_and(|it| it.leads)
        };
        return history.last_became_true(world.steps(), &leads);
    }

    let index = headline.count.as_ref()?.entry?;
    let is_committed = |past: &World| cell(past, leader, index).is_some_and(|it| it.committed);
    if headline.about != About::Commit || !is_committed(world) {
        return None;
    }
    history.last_became_true(world.steps(), &is_committed)
}

/// The step in which the headline last changed, or `None` if a setting or the clock changed it after the last step.
fn last_change(history: &History) -> Option<u64> {
    let present = history.world().steps();
    let headline = state_headline(history.world());
    let is_shown = |past: &World| state_headline(past) == headline;
    if !is_shown(&history.world_at(present)) {
        return None;
    }
    history.last_became_true(present, &is_shown)
}

fn state_headline(world: &World) -> String {
    let (says, claim) = world.state_headline();
    fill(says, &claim.facts)
}

/// The sentence of the rule that decided a step's key moment, or else the step's main sentence.
fn deciding_sentence(line: &TraceLine, moment: Option<&KeyMoment>) -> Sentence {
    let Some(moment) = moment else {
        let says = main_sentence(line).0;
        let main = line.sentences.iter().find(|it| it.what == says);
        return main.cloned().unwrap_or_else(|| Sentence::what(says));
    };

    // No node applies a rule at a moment that only an observer can see, so the moment supplies the words.
    let mut sentence = sentence_of(line, moment.rule).unwrap_or_else(|| Sentence {
        what: fill(moment.headline.says, &moment.facts),
        why: String::new(),
        rule: Some(moment.rule),
    });
    if sentence.why.is_empty() {
        sentence.why = moment.caption_at(moment.step);
    }
    sentence
}

/// The last sentence in which a step applies a rule.
fn sentence_of(line: &TraceLine, rule: &'static Rule) -> Option<Sentence> {
    line.sentences.iter().rfind(|it| it.rule == Some(rule) && !it.what.is_empty()).cloned()
}
