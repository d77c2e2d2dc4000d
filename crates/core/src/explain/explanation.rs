//! The sentence below the headline. It describes the current step, unless that would hide the reason for the headline.

use super::sources::source_name;
use crate::scene::consequences::{explain, rules_off_label, unsafe_quorums};
use crate::session::Session;
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::headline::CountKind;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::trace::{SIMULATION, TraceLine};
use quorarium_engine::sim::world::{Breach, World};
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::without_period;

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
    /// Names the rules that are off, or else the quorum sizes if they are unsafe.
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
    /// or the user's last action if that came later. If a service's headline is older than the search reaches, it is the last step
    /// of one of its programs. This replays a few steps.
    pub fn cause_of_headline(&self) -> u64 {
        if let Some(moment) = self.world().news().key_moment() {
            return moment.step;
        }

        let last = self.world().last_notable_step();
        let (mut cause, mut of_program, mut headline) = (None, None, None);
        self.context.history.visit(last.saturating_sub(SEARCHED), last, &mut |world, event| {
            let (says, claim) = world.headline();
            let now = Some((says, claim.facts));
            if let Some(event) = event {
                if now != headline || (event.by_hand && event.kind.is_intervention()) {
                    cause = Some(event.step);
                }
                if event.node.is_some_and(|node| world.cluster().program(node).is_some()) {
                    of_program = Some(event.step);
                }
            }
            headline = now;
        });
        cause.or(of_program).unwrap_or(last)
    }

    /// True if the current step is only a reply that its receiver no longer needs, because it already has a quorum.
    pub fn is_late_reply(&self, line: &TraceLine) -> bool {
        let (world, event) = (self.world(), &line.event);
        if event.kind != EventKind::Deliver || !event.message.as_ref().is_some_and(|it| it.is_reply)
        {
            return false;
        }

        let news = world.news();
        let rules = world.protocol().profile().rules;
        let records_reply =
            |rule: &Rule| rules.iter().any(|it| it.counts.is_some_and(|it| it.through == rule));
        let has_quorum = || match news.facts.count.as_ref().filter(|it| it.kind != CountKind::Pods)
        {
            Some(count) => count.known.len() >= count.needed(),
            // A service's headline is not about the replies of the protocol below it.
            None => world.cluster().has_programs() || news.caption().is_some(),
        };
        let is_only_recorded = || line.sentences.iter().all(|it| it.rule.is_none_or(records_reply));
        match news.key_moment() {
            Some(moment) => moment.step < event.step && (!event.changed || is_only_recorded()),
            None => event.node == world.leader() && is_only_recorded() && has_quorum(),
        }
    }

    /// Explains the current step, whose line is `line`. `cause` is the line of [`Session::cause_of_headline`] if the step is
    /// only a heartbeat or a late reply.
    pub fn explanation(&self, line: &TraceLine, cause: Option<&TraceLine>) -> Explanation {
        let (world, step) = (self.world(), line.event.step);
        let news = world.news();
        let told = cause.unwrap_or(line);

        let (about, says, why, section) = if let Some(noticed) = news.consequence()
            && let Some((mut says, why, section)) = explain(world, &noticed.what)
        {
            // The message that overwrites a stale leader's entries may be the one that makes it step down.
            let deciding = [line, told].into_iter().find(|it| it.event.step == noticed.step);
            if let Some(first) = deciding.and_then(TraceLine::step_down) {
                says = format!("{} {says}", first.what);
            }
            (noticed.step, says, why, section)
        } else if let Some(breach) = earlier_violation(world) {
            (breach.step, violation(breach), String::new(), "")
        } else if let Some((says, section)) = news.caption()
            && (cause.is_some() || news.deciding_step() == Some(step))
        {
            (news.deciding_step().unwrap_or(told.event.step), says, String::new(), section)
        } else {
            let (says, why, section) = main_sentence(told);
            let breach = world.main_breach().filter(|it| it.step == told.event.step);
            let why = breach.map_or_else(|| why.to_string(), violation);
            (told.event.step, says.to_string(), why, section)
        };
        let is_violation = world.breaches().iter().any(|it| it.step == about);
        let why = if is_violation { self.with_blame(&why) } else { why };

        let ids: Vec<&str> = world.rules_off().iter().map(|rule| rule.id).collect();
        let warning = rules_off_label(&ids).or_else(|| unsafe_quorums(world));
        let is_cited = warning.is_none() && section != lookup(SIMULATION);
        Explanation {
            says,
            why,
            section: if is_cited { source_name(section) } else { String::new() },
            rules_off: warning,
            meanwhile: (about != step)
                .then(|| tr!("Step {step}: {says}", step, says = main_sentence(line).0)),
        }
    }
}

/// A violation keeps the explanation in the steps after it, until the user acts.
fn earlier_violation(world: &World) -> Option<&Breach> {
    let mut recent = world.consequences().recent().iter();
    let is_recent = recent.any(|it| matches!(*it.what, Consequence::Violated { .. }));
    world.main_breach().filter(|it| is_recent && it.step < world.steps())
}

fn violation(breach: &Breach) -> String {
    let seen = without_period(&breach.because);
    tr!("Violated: {seen}. ", seen).trim_end().to_string()
}

/// The step's sentence, its reason and its section. A restart says that the node restarted, whatever the node does next.
pub(crate) fn main_sentence(line: &TraceLine) -> (&str, &str, &str) {
    let (says, why, section) = line.brief();
    let kind = line.event.kind;
    match line.sentences.first().filter(|it| it.what != says) {
        Some(first) if matches!(kind, EventKind::Restart | EventKind::Wipe) => {
            (first.what.as_str(), says, section)
        }
        // The rules that nodes cite as they start up do not explain a recovery.
        Some(first) if kind.is_on_disk() => (first.what.as_str(), "", lookup(SIMULATION)),
        _ => (says, why, section),
    }
}
