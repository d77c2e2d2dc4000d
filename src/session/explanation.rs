//! The sentence below the headline. It describes the current step, unless that would hide the reason for the headline.

use super::Session;
use super::consequences::{explain, rules_off_label};
use crate::language::{lookup, tr};
use crate::protocol::value::Value;
use crate::sim::trace::{SIMULATION, TraceLine};
use crate::sim::world::World;

/// How many steps back to search for the step that caused the headline.
const SEARCHED: u64 = 32;

/// What the reader sees below the headline.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Explanation {
    /// What happened.
    pub says: String,
    /// The reason.
    pub why: String,
    /// The section of the paper. It is empty while a rule is off, because the paper might forbid the step.
    pub section: String,
    /// Names the rules that are off, if there are any.
    pub rules_off: Option<String>,
    /// The current step's own sentence, if the explanation is about an earlier step.
    pub meanwhile: Option<String>,
}

impl Explanation {
    /// The section of the paper, or else the rules that are off.
    pub fn source(&self) -> &str {
        self.rules_off.as_ref().unwrap_or(&self.section)
    }
}

impl Session {
    /// The step whose sentence explains the current headline while only heartbeats follow: the step that caused the headline,
    /// or the user's last action if that came later. This replays a few steps.
    pub(crate) fn cause_of_headline(&self) -> u64 {
        let last = self.world().last_notable_step();
        let (mut cause, mut headline) = (last, None);
        self.context.history.visit(last.saturating_sub(SEARCHED), last, &mut |world, event| {
            let (says, claim) = world.headline();
            let now = Some((says, claim.facts));
            if let Some(event) = event
                && (now != headline || (event.by_hand && event.kind.is_intervention()))
            {
                cause = event.step;
            }
            headline = now;
        });
        cause
    }

    /// Explains the current step, whose line is `line`. `cause` is the line of [`Session::cause_of_headline`] if the step is
    /// only a heartbeat.
    pub(crate) fn explanation(&self, line: &TraceLine, cause: Option<&TraceLine>) -> Explanation {
        let (world, step) = (self.world(), line.event.step);
        let consequence = world.headline_consequence();
        let own = consequence.and_then(|it| Some((it.step, explain(world, &it.what)?)));
        let own = own.or_else(|| Some((cause?.event.step, explain_stale_leader(world)?)));
        let (about, (says, why, section)) = own.unwrap_or_else(|| {
            let line = cause.unwrap_or(line);
            let (says, why, section) = line.brief();
            let breach = world.breaches().last().filter(|it| it.step == line.event.step);
            let why = breach.map_or(why.to_string(), |it| {
                tr!("Violated: {seen}. ", seen = it.because.trim_end_matches('.'))
            });
            (line.event.step, (says.to_string(), why.trim_end().to_string(), section))
        });
        let ids: Vec<&str> = world.rules_off().iter().map(|rule| rule.id).collect();
        let is_cited = ids.is_empty() && section != lookup(SIMULATION);
        Explanation {
            says,
            why,
            section: if is_cited { section.to_string() } else { String::new() },
            rules_off: rules_off_label(&ids),
            meanwhile: (about != step)
                .then(|| tr!("Step {step}: {says}", step, says = line.brief().0)),
        }
    }
}

/// Explains a headline that names both a stale leader and the current one, because no single step does.
fn explain_stale_leader(world: &World) -> Option<(String, String, &'static str)> {
    let facts = world.headline().1.facts;
    let fact = |wanted: &str| -> Option<&Value> {
        facts.iter().find(|(name, _)| *name == wanted).map(|(_, value)| value)
    };
    let (old, leader) = (fact("old")?, fact("leader")?);
    let why = tr!(
        "It still accepts writes, but it cannot commit them, because a majority follows {leader}.",
        leader
    );
    Some((tr!("{old} is a stale leader.", old), why, ""))
}
