//! Names a violation, and the ways in which the run had left the protocol's assumptions by then.
//!
//! The history shows that a lie or a lost disk came first, but not that the violation needed it. The sentences therefore
//! say what happened and when, and never "because".

use super::search::Search;
use crate::scene::consequences::unsafe_quorums;
use crate::scene::rule_titles::rule_title;
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::fact::fill;
use quorarium_engine::protocol::rule::{Rule, Switch};
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::sim::event::{Event, EventKind};
use quorarium_engine::sim::trace::Sentence;
use quorarium_engine::sim::world::{Breach, World};
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::with_period;

/// The maximum number of steps of one kind that are named.
const NAMED: usize = 4;

/// What a run has done that can break a protocol's guarantees.
#[derive(Default)]
struct Evidence {
    /// The safety rules that were off in any step, even if they are on again.
    rules: Vec<&'static Rule>,
    /// The steps that changed a message that has arrived.
    lies: Vec<u64>,
    /// The step and the message's number for each lie that has not arrived, and so has misled no node.
    undelivered: Vec<(u64, u64)>,
    /// The steps in which the scenario made up a message.
    made_up: Vec<u64>,
    /// The steps that erased, damaged or replaced a disk.
    disks: Vec<u64>,
}

impl Evidence {
    fn note(&mut self, world: &World, event: &Event) {
        for &rule in world.rules_off() {
            if matches!(rule.switch, Switch::Safety { .. }) && !self.rules.contains(&rule) {
                self.rules.push(rule);
            }
        }
        if event.kind.is_on_disk() && event.kind != EventKind::Backup {
            self.disks.push(event.step);
        }

        let Some(message) = &event.message else { return };
        match event.kind {
            EventKind::Tell => self.made_up.push(event.step),
            EventKind::Change => self.undelivered.push((event.step, message.number)),
            // A copy has a number of its own, and may arrive even if the original does not.
            EventKind::Deliver | EventKind::Duplicate => {
                let arrived = self.undelivered.extract_if(.., |it| it.1 == message.number);
                self.lies.extend(arrived.map(|(step, _)| step));
            }
            _ => {}
        }
    }
}

impl Search<'_> {
    /// The answer for a violation. `blame` is the sentence that blames it on the starting state.
    pub(crate) fn of_violation(&mut self, breach: &Breach, blame: Option<&str>) -> Sentence {
        let violated = Consequence::Violated { invariant: breach.invariant, node: None };
        let (says, claim) = violated.headline(self.history.world().cluster());

        let broken = self.broken_assumptions(breach.step);
        let unknown =
            tr!("No lie, lost disk, disabled safety rule or unsafe quorum explains this.");
        let behind = broken.as_deref().or(blame).unwrap_or(unknown);

        let seen = with_period(&breach.because);
        Sentence { what: fill(says, &claim.facts), why: format!("{seen} {behind}"), rule: None }
    }

    /// Names the disabled rules, unsafe quorums, lies and lost disks up to a step, and records their steps as causes.
    pub(crate) fn broken_assumptions(&mut self, to: u64) -> Option<String> {
        let mut evidence = Evidence::default();
        self.history.visit(1, to, &mut |world, event| {
            if let Some(event) = event {
                evidence.note(world, &event);
            }
        });
        sort_by_number(&mut evidence.lies, |step| *step);

        let mut sentences = Vec::new();
        for rule in &evidence.rules {
            let title = lookup(rule_title(rule.id).unwrap_or(rule.id));
            sentences.push(tr!("The rule \"{title}\" had been turned off.", title));
        }
        if let Some(sizes) = unsafe_quorums(self.history.world()) {
            sentences.push(tr!("{sizes}, so two quorums need not intersect.", sizes));
        }
        sentences.extend(self.name_steps(&evidence.lies, tr!("falsified a message")));
        sentences.extend(self.name_steps(&evidence.made_up, tr!("received a made-up message")));
        sentences.extend(self.name_steps(&evidence.disks, tr!("lost or replaced data on disk")));

        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Describes the last few of some steps, and records them as causes.
    fn name_steps(&mut self, steps: &[u64], how: &str) -> Vec<String> {
        let omitted = steps.len().saturating_sub(NAMED);
        let mut sentences = Vec::new();
        for &step in &steps[omitted..] {
            let Some(event) = self.steps.event(step) else { continue };
            sentences.push(tr!("Step {step}: {says}", step, says = event.remark));
            self.grow(vec![(step, how.to_string())], 0);
        }

        if omitted > 0 {
            sentences.push(tr!("Earlier steps of this kind: {omitted}.", omitted));
        }
        sentences
    }
}
