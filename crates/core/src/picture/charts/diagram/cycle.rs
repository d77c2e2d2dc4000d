//! The diagrams of the roles or phases that a node goes through: those of Raft, Basic Paxos and ZAB.

use super::{Arrow, Chart, Chip, Look, Route, Station};
use crate::scene::Scene;
use crate::session::Session;
use crate::session::past::transitions::{States, Transition, Transitions};
use Route::{Back, Home, Loop, Next};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, msg, tr};

/// A state diagram.
pub(super) struct Cycle {
    title: &'static str,
    states: States,
    /// The title, the width and the shape of each state's box.
    boxes: &'static [(&'static str, i32, Option<Glyph>)],
    /// The boxes that exchange messages with the acceptors, each with its request and its reply.
    exchanges: &'static [(usize, [&'static str; 2])],
    arrows: &'static [(usize, Route, &'static str)],
    /// The label of an arrow that a node has taken for another reason than the usual one.
    other_reason: fn(&Transition, &Arrow) -> Option<&'static str>,
}

/// Figure 4 of the Raft paper. A pre-candidate is among the candidates, and a learner is among the followers.
pub(super) static RAFT: Cycle = Cycle {
    title: msg!("The roles of Raft"),
    states: States {
        of: |world, node| match world.status(node)?.role {
            _ if world.cluster().program(node).is_some() => None,
            "leader" => Some(2),
            role => Some(role.ends_with("candidate").into()),
        },
        retry: Some((1, "election")),
    },
    boxes: &[
        (msg!("Follower"), 148, Some(Glyph::Circle)),
        (msg!("Candidate"), 148, Some(Glyph::Diamond)),
        (msg!("Leader"), 148, Some(Glyph::Hexagon)),
    ],
    exchanges: &[],
    arrows: &[
        (0, Next, msg!("times out")),
        (1, Next, WINS_A_MAJORITY),
        (1, Loop, msg!("times out again")),
        (1, Back, msg!("discovers a leader or a higher term")),
        (2, Home, msg!("discovers a higher term")),
    ],
    other_reason: |it, arrow| match (arrow.from, arrow.route) {
        (0, _) if it.message == "TimeoutNow" => Some(tr!("is asked to take over")),
        _ if it.has_higher_epoch => None,
        (_, Back) if it.message.ends_with("Reply") => Some(tr!("can no longer win")),
        (_, Home) => Some(tr!("steps down")),
        _ => None,
    },
};

/// The progress of a proposer. Its last box is not called Chosen, because a value is chosen before its proposer knows that.
pub(super) static PAXOS: Cycle = Cycle {
    title: msg!("The two phases of Paxos"),
    states: States {
        of: |world, node| phase(world, node, ["idle", "prepare", "accept", "done"]),
        retry: Some((1, "retry")),
    },
    boxes: &[
        (msg!("Idle"), 116, None),
        (msg!("Phase 1"), 116, None),
        (msg!("Phase 2"), 116, None),
        (msg!("Done"), 116, None),
    ],
    exchanges: &[(1, ["Prepare", "Promise"]), (2, ["Accept", "Accepted"])],
    arrows: &[
        (0, Next, msg!("proposes")),
        (1, Next, MAJORITY_REPLIES),
        (2, Next, MAJORITY_REPLIES),
        (1, Home, REJECTED),
        (2, Home, REJECTED),
    ],
    other_reason: |it, arrow| match (arrow.from, arrow.route) {
        (0, _) if it.is_timeout => Some(tr!("retries")),
        (_, Home) if !it.is_timeout && it.message.is_empty() => Some(tr!("abandons its proposal")),
        _ => None,
    },
};
const WINS_A_MAJORITY: &str = msg!("wins a majority");
const MAJORITY_REPLIES: &str = msg!("majority replies");
const REJECTED: &str = msg!("is rejected or times out");

/// The phases of a ZAB server.
pub(super) static ZAB: Cycle = Cycle {
    title: msg!("The phases of ZAB"),
    states: States {
        of: |world, node| {
            phase(world, node, ["election", "discovery", "synchronization", "broadcast"])
        },
        retry: None,
    },
    boxes: &[
        (msg!("Election"), 116, None),
        (msg!("Discovery"), 116, None),
        (msg!("Synchronization"), 128, None),
        (msg!("Broadcast"), 116, None),
    ],
    exchanges: &[],
    arrows: &[
        (0, Next, msg!("leader is elected")),
        (1, Next, msg!("epoch is agreed")),
        (2, Next, msg!("history is committed")),
        (1, Home, LOSES_THE_LEADER),
        (2, Home, LOSES_THE_LEADER),
        (3, Home, LOSES_THE_LEADER),
    ],
    other_reason: |it, arrow| (arrow.route == Home && it.was_leading).then(|| tr!("steps down")),
};
const LOSES_THE_LEADER: &str = msg!("loses the leader");

/// The position of a member's variable `phase` among these words.
fn phase(world: &World, node: NodeId, words: [&str; 4]) -> Option<usize> {
    match world.variable(node, "phase")? {
        Value::Word(phase) => words.iter().position(|word| *word == phase),
        _ => None,
    }
}

impl Cycle {
    pub fn chart(&self, session: &Session, scene: &Scene, transitions: &mut Transitions) -> Chart {
        let station = |&(title, width, glyph)| Station {
            title: lookup(title),
            width,
            glyph,
            ..Station::default()
        };
        let arrow = |&(from, route, label)| {
            let label = match (label, scene.quorums.are_flexible()) {
                (MAJORITY_REPLIES, true) => tr!("quorum replies"),
                (WINS_A_MAJORITY, true) => tr!("wins a quorum"),
                _ => lookup(label),
            };
            Arrow { from, route, label: label.to_string(), look: Look::Plain }
        };
        let mut chart = Chart {
            title: self.title,
            stations: self.boxes.iter().map(station).collect(),
            arrows: self.arrows.iter().map(arrow).collect(),
            crashed: Vec::new(),
            news: String::new(),
        };
        for (state, kinds) in self.exchanges {
            let in_flight = |kind| (kind, scene.messages.iter().any(|it| it.kind == kind));
            chart.stations[*state].exchange = Some(kinds.map(in_flight));
        }
        let (world, latest) = (session.world(), transitions.latest(session, &self.states));
        for (id, node) in world.cluster().nodes().zip(&scene.nodes) {
            let mut chip = Chip::of(scene, id.index(), 0);
            chip.class.extend(latest.filter(|it| it.node == id.index()).map(|_| " moved"));
            match (self.states.of)(world, id) {
                Some(state) => chart.stations[state].chips.push(chip),
                // In Paxos, only the proposers are shown.
                None if node.part.is_some() && !scene.proposers().contains(&id.index()) => {}
                None if node.up || node.program.is_some() => {}
                None => chart.crashed.push(chip),
            }
        }
        if let Some(latest) = latest {
            self.mark(&mut chart, latest, &scene.nodes[latest.node].name);
        }
        chart
    }

    /// Highlights the arrows of a transition. One step can take several, such as the way back and the start of a retry.
    fn mark(&self, chart: &mut Chart, transition: &Transition, node: &str) {
        let (Some(from), Some(to)) = (transition.from, transition.to) else { return };
        let is_direct = |route| match route {
            Loop => to == from,
            Back => to + 1 == from,
            Next | Home => false,
        };
        let has_direct = chart.arrows.iter().any(|it| it.from == from && is_direct(it.route));
        let mut reasons = Vec::new();
        for arrow in &mut chart.arrows {
            let is_taken = match arrow.route {
                route if has_direct => arrow.from == from && is_direct(route),
                Next if to > from => (from..to).contains(&arrow.from),
                Next => arrow.from < to,
                route => route == Home && arrow.from == from && to <= from,
            };
            if is_taken {
                if let Some(label) = (self.other_reason)(transition, arrow) {
                    arrow.label = label.to_string();
                }
                arrow.look = Look::Marked;
                reasons.insert(if arrow.route == Home { 0 } else { reasons.len() }, &*arrow.label);
            }
        }
        let (from, to) = (chart.stations[from].title, chart.stations[to].title);
        let reason = reasons.join(", ");
        chart.news =
            tr!("Latest change: {node}, from {from} to {to} ({reason}).", node, from, to, reason);
    }
}
