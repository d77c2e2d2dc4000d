//! A counterexample step by step, next to the same schedule with the rule on.

use super::Case;
use crate::picture::layouts::stage;
use crate::picture::parts::layout::Beside;
use crate::picture::parts::node::{kind_of, outline};
use crate::picture::parts::pen::PixelPen;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::shown::ShownScene;
use crate::picture::{Frame, Shape};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::parse;
use crate::scenario::statement::Statement;
use crate::scene::MessageScene;
use crate::session::Session;
use crate::session::opening::open::open_scenario;
use crate::session::opening::setup;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::trace::{Sentence, TraceLine};
use quorarium_engine::translation::tr;

/// The most steps that a diagram shows in a row. It folds the middle of a longer sequence.
const SHOWN_MAX: usize = 18;

/// The node that took a step, in its state after that step.
#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    /// The node's name.
    pub name: String,
    /// The node's role, or `None` if it is down.
    pub glyph: Option<Glyph>,
    /// The node's term, ballot or epoch.
    pub epoch: Epoch,
    /// The epoch as text, if it is higher than in all earlier steps.
    pub badge: Option<String>,
    /// The CSS class of the epoch's color.
    pub hue: String,
}

impl Figure {
    /// Draws a node in a square of 52 pixels. A step without a node becomes a dot with the class `dot_class`.
    pub fn draw(figure: Option<&Figure>, dot_class: &str) -> PixelPen {
        let (mut pen, mut parts) = (PixelPen::default(), PixelPen::default());
        match figure {
            Some(Figure { name, glyph, hue, .. }) => {
                parts.add("body", 26, 26, outline(glyph.unwrap_or(Glyph::Circle), 210));
                parts.centred("nm", 26, 32, &name.chars().take(2).collect::<String>());
                let class = format!("node {} {hue}", glyph.map_or("down", kind_of));
                pen.group(&class, parts, None, "");
            }
            None => pen.circle(dot_class, 26, 26, 7),
        }
        pen
    }
}

/// Splits steps into those that a diagram shows first, those that it folds away, and those that it shows last.
pub fn folded(steps: &[TraceStep]) -> [&[TraceStep]; 3] {
    if steps.len() <= SHOWN_MAX {
        return [steps, &[], &[]];
    }
    let (first, rest) = steps.split_at(3);
    let (hidden, last) = rest.split_at(rest.len() - (SHOWN_MAX - 6));
    [first, hidden, last]
}

/// One step of a counterexample.
#[derive(Clone, Debug)]
pub struct TraceStep {
    /// What happened, and why.
    pub line: TraceLine,
    /// The node that took the step, or `None` for a step of the network or of a client.
    pub figure: Option<Figure>,
    /// The scene after the step.
    pub scene: ShownScene,
}

/// The steps of a counterexample with the rule off, and the same steps with the rule on.
pub struct Counterexample {
    /// The steps with the rule off, from step 1 to the failure.
    pub off: Vec<TraceStep>,
    /// The steps with the rule on, for as long as the same events are possible.
    pub on: Vec<TraceStep>,
    /// The first step after which the two runs differ.
    pub parts: u64,
    /// What the invariant's check observed.
    pub because: String,
    /// The scenario of the steps with the rule on.
    pub with_rule: String,
    /// True if no invariant is violated with the rule on.
    pub is_safe_with_rule: bool,
}

/// The step at which the failure occurred in a session.
pub(crate) fn failure_step(session: &Session, failure: Failure) -> u64 {
    let breach = session.world().breaches().iter().find(|it| it.invariant == failure.theorem());
    breach.filter(|_| failure != Failure::LostWrite).map_or(session.last_step(), |it| it.step)
}

/// Runs the scenario with all rules on, up to the first action that is no longer possible.
fn with_rule(text: &str) -> Result<Session, Diagnostic> {
    let mut scenario = parse(text).map_err(|mut errors| errors.remove(0))?;
    scenario.lines.retain(|line| {
        !matches!(
            line.statement,
            Some(Statement::Rule(..) | Statement::Check(..) | Statement::Annotation(..))
        )
    });
    let mut session = Session::open(&scenario)?;
    let _ = setup::after_setup(&scenario).try_for_each(|(_, statement)| session.perform(statement));
    Ok(session)
}

fn trace(session: &mut Session, last: u64) -> Vec<TraceStep> {
    let mut highest = Epoch::default();
    let lines = session.tell(1, last.min(session.last_step()));
    let step = |line: TraceLine| {
        session.seek(line.event.step);
        let scene = session.shown_scene();
        let figure = line.event.node.and_then(|node| scene.nodes.get(node.index())).map(|node| {
            let view = node.view.as_ref().filter(|_| node.up);
            let epoch = view.map(|it| it.epoch).unwrap_or_default();
            let badge = view
                .filter(|it| epoch > highest && !it.badge.is_empty())
                .map(|it| it.badge.clone());
            highest = highest.max(epoch);
            let (name, glyph) = (node.name.clone(), view.map(|it| it.glyph));
            Figure { name, glyph, epoch, badge, hue: scene.hue(epoch) }
        });
        TraceStep { line, figure, scene }
    };
    lines.into_iter().map(step).collect()
}

impl TraceStep {
    /// True if both steps are the same event at the same node.
    fn has_same_event(&self, other: &TraceStep) -> bool {
        let cause = |it: &TraceStep| {
            let event = &it.line.event;
            (
                event.kind,
                event.node,
                event.timer,
                event.message.as_ref().map(|it| (it.from, it.to, it.sent_in)),
            )
        };
        cause(self) == cause(other)
    }

    /// True if both steps leave the same visible state. A difference on disk shows only when the node restarts.
    fn has_same_result(&self, other: &TraceStep) -> bool {
        let (other_messages, one, other) = (other.messages(), &self.scene, &other.scene);
        let nodes = one.nodes.iter().zip(&other.nodes).all(|(one, other)| one.view == other.view);
        nodes && self.messages() == other_messages && one.clients == other.clients
    }

    /// The messages in flight, as text.
    fn messages(&self) -> Vec<String> {
        let words = |it: &MessageScene| {
            let fields: Vec<String> =
                it.fields.iter().map(|(name, value)| format!("{name} {value}")).collect();
            tr!(
                "{kind} to {to} ({fields})",
                kind = it.kind,
                to = self.scene.name_of(&it.to),
                fields = fields.join(", ")
            )
        };
        self.scene.messages.iter().map(words).collect()
    }
}

impl Counterexample {
    /// Replays the scenario that a search has found, with the rule off and on.
    pub fn new(case: &Case, text: &str) -> Result<Counterexample, Diagnostic> {
        let (mut session, mut other) = (open_scenario(text)?.session, with_rule(text)?);
        let last = failure_step(&session, case.failure);
        let because = case.failure.observation(session.world()).unwrap_or_default();
        let (off, mut on) = (trace(&mut session, last), trace(&mut other, last));
        on.truncate(off.iter().zip(&on).take_while(|(off, on)| off.has_same_event(on)).count());
        let same = off.iter().zip(&on).take_while(|(off, on)| off.has_same_result(on)).count();
        other.seek(on.len() as u64);
        let is_safe_with_rule =
            other.world().breaches().is_empty() && !case.failure.has_happened(other.world());
        Ok(Counterexample {
            parts: (same as u64 + 1).min(last),
            off,
            on,
            because,
            with_rule: other.to_scenario(),
            is_safe_with_rule,
        })
    }

    /// A sentence about the step where the runs diverge, with the rule on or off. It prefers one that the other run
    /// lacks.
    pub fn at_divergence(&self, is_on: bool) -> Option<&Sentence> {
        let (own, other) = if is_on { (&self.on, &self.off) } else { (&self.off, &self.on) };
        let (own, other) =
            (&own.get(self.parts as usize - 1)?.line, other.get(self.parts as usize - 1));
        let is_own = |it: &&Sentence| {
            other.is_none_or(|other| other.line.sentences.iter().all(|other| other.what != it.what))
        };
        let brief = own.sentences.iter().find(|it| it.what == own.brief().0);
        brief
            .filter(is_own)
            .or_else(|| own.sentences.iter().filter(|it| !it.what.is_empty()).find(is_own))
            .or(brief)
    }

    /// The sentence that a diagram writes under a step.
    pub fn summary<'a>(&'a self, step: &'a TraceStep, is_on: bool) -> &'a str {
        match step.line.sentences.first() {
            // The figure already shows the role that the node restarts in.
            Some(first) if step.line.event.kind == EventKind::Restart => &first.what,
            _ if step.line.event.step == self.parts => {
                self.at_divergence(is_on).map_or("", |it| &it.what)
            }
            _ => step.line.brief().0,
        }
    }

    /// Explains what the rule changes in the step where the runs diverge.
    pub fn explanation(&self) -> Vec<String> {
        let off = self.at_divergence(false).map(|it| &it.what);
        match self.at_divergence(true).filter(|on| Some(&on.what) != off && !on.why.is_empty()) {
            Some(on) => vec![tr!("With the rule on: {what} {why}", what = on.what, why = on.why)],
            None => {
                let says = |(what, off, on)| {
                    tr!(
                        "{what} is {on} with the rule on, and {off} with the rule off.",
                        what,
                        on,
                        off
                    )
                };
                self.differences().into_iter().map(says).collect()
            }
        }
    }

    /// Says how the run with the rule on ends.
    pub fn ending(&self) -> String {
        match self.on.len() {
            _ if !self.is_safe_with_rule => {
                tr!("An invariant is violated even with the rule on. This violation is a bug in Quorarium.").to_string()
            }
            steps if steps == self.off.len() => {
                tr!("With the rule on, the same steps cause no violation.").to_string()
            }
            steps => tr!("With the rule on, step {step} cannot be reproduced, and no invariant is violated.", step = steps + 1),
        }
    }

    /// A step and the picture of the cluster after it, or `None` if that run does not have the step.
    pub fn stage(&self, step: u64, is_on: bool, frame: Frame) -> Option<(&TraceStep, Vec<Shape>)> {
        let steps = if is_on { &self.on } else { &self.off };
        let at = |step: u64| steps.get((step as usize).checked_sub(1)?);
        let (shown, before) = (at(step)?, at(step - 1).map(|it| &it.scene));
        let scene = &shown.scene;
        let params = StageParams { frame, clock: scene.now, selected: None, beside: Beside::Logs };
        Some((shown, stage::of(scene).picture(scene, Seen { selected: None, before }, params)))
    }

    /// What differs once the runs diverge, as a name and its values with the rule off and on. It lists the first few
    /// variables, or else a message.
    pub fn differences(&self) -> Vec<(String, String, String)> {
        let index = self.parts as usize - 1;
        let Some((off, on)) = self.off.get(index).zip(self.on.get(index)) else {
            return vec![(
                tr!("This step").to_string(),
                tr!("possible").to_string(),
                tr!("impossible").to_string(),
            )];
        };
        let mut all = Vec::new();
        for (off, on) in off.scene.nodes.iter().zip(&on.scene.nodes) {
            for one in &off.variables {
                let other =
                    on.variables.iter().find(|it| it.name == one.name && it.value != one.value);
                all.extend(other.map(|other| {
                    (
                        tr!("{node}'s {variable}", node = off.name, variable = one.name),
                        one.value.to_string(),
                        other.value.to_string(),
                    )
                }));
            }
        }
        let only = |one: &TraceStep, other: &TraceStep| {
            one.messages().into_iter().find(|it| !other.messages().contains(it))
        };
        if all.is_empty() && (only(off, on).is_some() || only(on, off).is_some()) {
            let [off, on] = [only(off, on), only(on, off)]
                .map(|it| it.unwrap_or_else(|| tr!("none").to_string()));
            all.push((tr!("Message sent").to_string(), off, on));
        }
        all.truncate(2);
        all
    }
}
