//! Keeps the record of the latest key moment, and decides how long it holds the headline.

use super::*;
use crate::protocol::consequence::Consequence;
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::value::Value;
use crate::sim::consequences::Noticed;

/// What a world that someone watches knows about its key moments.
#[derive(Clone, Debug)]
pub(super) struct KeyMoments {
    /// The rules whose citations keep their facts.
    rules: Rc<[&'static Rule]>,
    latest: Option<Rc<Recorded>>,
    /// The moments before this step no longer hold the headline.
    over_before: u64,
    /// True once a step was taken outside the protocol's assumptions, or a disk has lost data.
    has_lost_guarantees: bool,
}

#[derive(Debug)]
struct Recorded {
    moment: KeyMoment,
    /// The message that its step delivered.
    message: Option<Packet>,
    /// The headline of the state after its step.
    hides: (&'static str, Vec<(&'static str, Value)>),
    /// True if that headline has a caption of its own, such as a warning about a stale leader. The
    /// moment then ends as soon as the cluster is back to its routine.
    gives_way: bool,
    /// The values of the variables that it relies on.
    relied_on: Vec<Option<Value>>,
    /// True if its words may promise safety.
    has_guarantees: bool,
}

impl KeyMoments {
    /// The rules whose citations keep their facts even if tracing is off.
    pub(super) fn rules<'m>(moments: &'m Option<KeyMoments>, load: &Load) -> &'m [&'static Rule] {
        moments.as_ref().filter(|_| !load.is_on()).map_or(&[], |it| &it.rules)
    }
}

/// True if a moment is about this consequence of its step, so that it can take its place.
fn describes(moment: &KeyMoment, consequence: &Noticed) -> bool {
    let is_described = match &*consequence.what {
        Consequence::Overwritten(it) => it.rule == moment.rule && !it.was_committed,
        Consequence::SessionExpired { client, .. } => {
            moment.fact("client").is_some_and(|it| it.to_string() == *client)
        }
        Consequence::LeaseExpired { lease, .. } => {
            moment.fact("lease").is_some_and(|it| it.to_string() == lease.to_string())
        }
        _ => false,
    };
    consequence.step == moment.step && is_described
}

impl World {
    /// Records key moments from now on. Random runs and searches do without them.
    pub fn watch_key_moments(&mut self) {
        let rules = self.protocol.key_rules().into();
        self.moments =
            Some(KeyMoments { rules, latest: None, over_before: 0, has_lost_guarantees: false });
    }

    /// The key moment that holds the headline. It does so until the user acts, the next one comes, or
    /// the headline that it hides changes. A violation goes before it, and so does a consequence
    /// that it does not describe.
    pub fn key_moment(&self) -> Option<&KeyMoment> {
        let moments = self.moments.as_ref()?;
        let Recorded { moment, hides, relied_on, has_guarantees, .. } =
            moments.latest.as_deref()?;
        if moment.step < moments.over_before
            || *has_guarantees != self.has_guarantees()
            || self.load.is_on()
            || !self.breaches.is_empty()
            || self.headline_consequence().is_some_and(|it| !describes(moment, it))
        {
            return None;
        }

        let is_unchanged = || {
            let (says, claim) = self.state_headline();
            (says, claim.facts) == *hides && self.relied_on(moment) == *relied_on
        };
        (moment.step == self.steps || is_unchanged()).then_some(moment)
    }

    /// The key moment of the last step, if playback holds at it.
    pub fn new_key_moment(&self) -> Option<&KeyMoment> {
        self.latest_key_moment().filter(|it| it.step == self.steps && it.holds)?;
        self.key_moment()
    }

    /// The current values of the variables that a moment relies on.
    fn relied_on(&self, moment: &KeyMoment) -> Vec<Option<Value>> {
        moment.relies_on.iter().map(|name| self.variable(moment.node?, name)).collect()
    }

    /// The latest key moment, even if it no longer holds the headline.
    pub fn latest_key_moment(&self) -> Option<&KeyMoment> {
        Some(&self.moments.as_ref()?.latest.as_ref()?.moment)
    }

    /// The message whose arrival decided the latest key moment.
    pub fn deciding_message(&self) -> Option<&Packet> {
        self.moments.as_ref()?.latest.as_ref()?.message.as_ref()
    }

    /// False if the run is outside the protocol's assumptions, so that its safety is not guaranteed.
    pub fn has_guarantees(&self) -> bool {
        self.is_sound() && self.moments.as_ref().is_none_or(|it| !it.has_lost_guarantees)
    }

    /// Asks the protocol whether the step was a key moment. Under load, no single request matters.
    pub(super) fn note_key_moment(&mut self, event: &Event) {
        let is_unsound = self.moments.is_some() && !self.is_sound();
        let is_quiet = self.last_notable_step() < event.step;
        let Some(moments) = &mut self.moments else { return };
        if is_quiet && moments.latest.as_ref().is_some_and(|it| it.gives_way) {
            moments.over_before = event.step;
        }
        moments.has_lost_guarantees |= is_unsound;
        let message = self.scratch.delivered.take();
        if event.by_hand && event.kind.is_intervention() {
            moments.over_before = event.step;
            moments.has_lost_guarantees |=
                event.kind.is_on_disk() && event.kind != EventKind::Backup;
        }
        let has_key_rule = event.citations.iter().any(|it| moments.rules.contains(&it.rule));
        let is_routine = is_quiet && !event.changed && !has_key_rule;
        if is_routine || self.load.is_on() {
            return;
        }

        let step = LastStep {
            number: event.step,
            cluster: self.cluster(),
            node: event.node,
            sender: message.as_ref().and_then(|it| it.from.node()),
            is_lie: message.as_ref().is_some_and(|it| it.is_changed),
            is_fsync: event.kind == EventKind::Sync,
            has_elected: event.elected,
            has_committed: event.committed,
            has_guarantees: self.has_guarantees(),
            previous: self.latest_key_moment(),
            citations: &event.citations,
            key_rules: KeyMoments::rules(&self.moments, &self.load),
        };
        let Some(moment) = self.protocol.key_moment(&self.ghost, &self.witness(), &step) else {
            return;
        };

        // A consequence that was told as a key moment ends with the next one.
        let previous = self.latest_key_moment().zip(self.headline_consequence());
        if previous.is_some_and(|(moment, consequence)| describes(moment, consequence)) {
            self.observer.consequences.hides = None;
        }

        let (says, claim) = self.state_headline();
        let latest = Rc::new(Recorded {
            relied_on: self.relied_on(&moment),
            moment,
            message,
            gives_way: claim.caption.is_some(),
            hides: (says, claim.facts),
            has_guarantees: self.has_guarantees(),
        });
        self.moments.iter_mut().for_each(|it| it.latest = Some(latest.clone()));
    }
}
