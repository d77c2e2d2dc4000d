//! The [`AnyProtocol`] of one declaration of messages and timers. The code itself belongs to the world's setup.

use super::checks::{self, Ghost};
use super::disk::Saved;
use super::headlines::{HEADLINES, headline};
use super::message::Letter;
use super::node::{Cause, Node};
use super::telling::STEP;
use super::view::applied_cells;
use super::{ANY, RAFT, conventions};
use quorarium_engine::protocol::cluster::{Cluster, NodeId, NodeSet};
use quorarium_engine::protocol::domain::{Domain, Numbering};
use quorarium_engine::protocol::erased::{
    AnyGhost, AnyMessage, AnyNode, AnyProtocol, AnyStable, Input, Step, TimerNames, Witness,
};
use quorarium_engine::protocol::given::Stated;
use quorarium_engine::protocol::headline::HeadlineFacts;
use quorarium_engine::protocol::inspect::{BallotRow, Glyph, LogCell, Vocabulary};
use quorarium_engine::protocol::invariant::Invariant;
use quorarium_engine::protocol::key_moment::{KeyMoment, LastStep};
use quorarium_engine::protocol::leadership::Leadership;
use quorarium_engine::protocol::membership::Configuration;
use quorarium_engine::protocol::options::{OptionKind, OptionSpec, Settings};
use quorarium_engine::protocol::outbox::Effect;
use quorarium_engine::protocol::profile::Profile;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::window::Window;
use quorarium_engine::protocol::{Given, Protocol};
use quorarium_engine::protocols::raft::node::Persistent;
use quorarium_engine::protocols::raft::{Raft, invariants};
use std::any::Any;
use std::ops::RangeInclusive;

pub static CHECK_DISKS: OptionSpec = OptionSpec {
    name: "check-disks",
    kind: OptionKind::Switch,
    default: "off",
    description: "Whether to check that acknowledged and committed entries are on disk. Turn this on once your node saves its state.",
};

static ELECTIONS: OptionSpec = OptionSpec {
    name: "elections",
    kind: OptionKind::Word(&["auto", "manual"]),
    default: "auto",
    description: "Whether nodes time out by themselves. With manual, an election timer that is set from then on lasts a day, so that only `timeout` fires it. All other timers run as usual.",
};

const ANY_PROFILE: Profile = Profile {
    name: ANY,
    title: "Your node",
    description: "Any replicated log, running your own code.",
    vocabulary: Raft::PROFILE.vocabulary,
    roles: &[(Glyph::Hexagon, "leader"), (Glyph::Circle, "node")],
    leadership: conventions::LEADERSHIP,
    timers: conventions::TIMERS,
    messages: conventions::MESSAGES,
    variables: conventions::VARIABLES,
    ..Profile::PLAIN
};

/// The profile of code that declares a message such as `StartView`.
static VIEW_PROFILE: Profile = Profile {
    vocabulary: Vocabulary { epoch: "view", letter: "V", ..ANY_PROFILE.vocabulary },
    ..ANY_PROFILE
};

/// A trace does not show which entries are committed, so this profile has no word for that.
static TRACE_PROFILE: Profile = Profile {
    title: "Your trace",
    vocabulary: Vocabulary { decided: "", ..ANY_PROFILE.vocabulary },
    ..ANY_PROFILE
};

static RAFT_PROFILE: Profile = Profile {
    name: RAFT,
    title: "Your Raft",
    description: "Raft, running your own code.",
    roles: Raft::PROFILE.roles,
    phases: Raft::PROFILE.phases,
    leadership: Leadership {
        shares_epochs: true,
        pointers: Raft::PROFILE.leadership.pointers,
        ..conventions::LEADERSHIP
    },
    options: &[&CHECK_DISKS],
    extensions: &[&ELECTIONS],
    domains: &[("votedFor", Domain::Node), ("log", Domain::Entries(Numbering::Term))],
    ..ANY_PROFILE
};

const FROM_TRACE: &str = "These messages come from your trace.";

pub struct Custom {
    pub is_raft: bool,
    /// True if the protocol calls its epochs views.
    pub has_views: bool,
    /// True if the nodes only repeat some events of a trace, so that little is known about the cluster.
    pub is_trace: bool,
    pub kinds: &'static [&'static str],
    pub timers: &'static [&'static str],
}

impl Custom {
    /// The lengths that a timer can have, if the code has asked for these.
    pub(crate) fn timer_lengths(
        &self,
        timer: usize,
        asked: RangeInclusive<Micros>,
        settings: &Settings,
    ) -> RangeInclusive<Micros> {
        const DAY: Micros = Micros::from_millis(86_400_000);
        let is_election = self.is_raft && self.timers[timer] == "election";
        if is_election && settings.word(&ELECTIONS) == "manual" { DAY..=DAY } else { asked }
    }
}

impl AnyProtocol for Custom {
    fn profile(&self) -> &'static Profile {
        match self.is_raft {
            true => &RAFT_PROFILE,
            false if self.is_trace => &TRACE_PROFILE,
            false if self.has_views => &VIEW_PROFILE,
            false => &ANY_PROFILE,
        }
    }

    fn has_oracle(&self, _: &Settings) -> bool {
        false
    }

    fn messages(&self) -> &'static [&'static str] {
        self.kinds
    }

    fn timer_count(&self) -> usize {
        self.timers.len()
    }

    fn timer(&self, index: usize) -> TimerNames {
        TimerNames { name: self.timers[index], variable: None, is_extension: false }
    }

    fn invariants(&self) -> Vec<Invariant> {
        if self.is_trace { Vec::new() } else { checks::invariants(self.is_raft) }
    }

    fn message(
        &self,
        kind: &str,
        fields: &[(&str, Given)],
        cluster: &Cluster,
    ) -> Result<AnyMessage, String> {
        Letter::told(kind, fields, self.kinds, cluster).map(AnyMessage::new)
    }

    fn empty_disk(&self, _: NodeId, _: &Cluster) -> AnyStable {
        AnyStable::new(Saved::empty(self.is_raft))
    }

    /// A correct Raft is only safe from a state that Raft can reach, so the disks are checked and completed as ours are.
    fn complete_disks(
        &self,
        disks: &mut [AnyStable],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Result<(), String> {
        let given = disks.iter().map(|disk| disk.read::<Saved>().raft.clone());
        let Some(mut completed) = given.collect::<Option<Vec<Persistent>>>() else { return Ok(()) };
        Raft::complete_disks(&mut completed, stated, cluster)?;
        for (disk, completed) in disks.iter_mut().zip(completed) {
            if disk.read::<Saved>().raft.as_ref() != Some(&completed) {
                *disk = AnyStable::new(Saved::given(completed, cluster));
            }
        }
        Ok(())
    }

    fn why_unreachable(
        &self,
        disks: &[AnyStable],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Option<String> {
        let given = disks.iter().map(|disk| disk.read::<Saved>().raft.clone());
        Raft::why_unreachable(&given.collect::<Option<Vec<Persistent>>>()?, stated, cluster)
    }

    fn empty_ghost(&self) -> AnyGhost {
        AnyGhost::new(Ghost::default())
    }

    fn start(&self, _: NodeId, disk: &AnyStable, step: &mut Step) -> Box<dyn AnyNode> {
        Box::new(Node::start(self, disk.read(), step))
    }

    fn handle(&self, node: &mut dyn AnyNode, input: Input, step: &mut Step) {
        let Some(node) = (node as &mut dyn Any).downcast_mut::<Node>() else { return };
        match input {
            Input::Message { from, letter } => {
                node.step(self, &Cause::Message(from, letter.read()), step)
            }
            Input::Timer(index) => node.step(self, &Cause::Timer(self.timers[index]), step),
            Input::Request(request) => node.step(self, &Cause::Request(request.command()), step),
            Input::Requests(requests) => {
                requests.iter().for_each(|it| node.step(self, &Cause::Request(it.command()), step))
            }
            Input::Admin(_) | Input::ServiceAdmin(..) => step.effects.push(Effect::RefuseAdmin),
            // The world holds back messages until a write is complete, so the code need not hear of it.
            _ => {}
        }
    }

    fn observe(
        &self,
        ghost: &mut AnyGhost,
        witness: &dyn Witness,
        broken: &mut dyn FnMut(&'static str, String),
    ) {
        ghost.write::<Ghost>().observe(witness, broken);
    }

    fn headline(
        &self,
        ghost: &AnyGhost,
        witness: &dyn Witness,
        _: &[(NodeId, NodeId)],
    ) -> (&'static str, HeadlineFacts) {
        if self.is_trace {
            return (FROM_TRACE, HeadlineFacts::of(Vec::new()));
        }
        headline(ghost.read(), witness)
    }

    /// A learner's code declares no counts, so its election or commit only holds the state's own headline.
    fn key_moment(
        &self,
        ghost: &AnyGhost,
        witness: &dyn Witness,
        step: &LastStep,
    ) -> Option<KeyMoment> {
        if self.is_trace {
            return None;
        }
        (step.has_elected || step.has_committed).then(|| {
            let (says, claim) = headline(ghost.read(), witness);
            let mut moment = step.moment(&STEP, says, &[]);
            moment.node = step.node;
            moment.facts = claim.facts;
            moment
        })
    }

    fn decided(&self, ghost: &AnyGhost) -> Vec<LogCell> {
        let ghost = ghost.read::<Ghost>();
        if self.is_raft { ghost.raft.cells(&Window::WHOLE) } else { applied_cells(ghost) }
    }

    fn headlines(&self) -> Vec<&'static str> {
        if self.is_trace { vec![FROM_TRACE] } else { HEADLINES.to_vec() }
    }

    fn voters(&self, _: &AnyGhost, cluster: &Cluster) -> NodeSet {
        cluster.founders()
    }

    fn members<'g>(&self, _: &'g AnyGhost) -> Option<&'g Configuration> {
        None
    }

    fn overhear(&self, _: &mut AnyGhost, _: NodeId, _: NodeId, _: &AnyMessage) {}

    fn forget(&self, ghost: &mut AnyGhost, node: NodeId) {
        invariants::forget(&mut ghost.write::<Ghost>().raft, node);
    }

    fn ballots(
        &self,
        _: &AnyGhost,
        _: &[(NodeId, &AnyMessage)],
        _: &Cluster,
        _: usize,
    ) -> (Vec<BallotRow>, usize) {
        (Vec::new(), 0)
    }

    fn chosen(&self, _: &AnyGhost) -> Option<Value> {
        None
    }
}
