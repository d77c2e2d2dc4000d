//! The diagrams that a lecturer draws on the board, such as Raft's three roles, with the nodes of a run in them.
//!
//! A [`Diagram`] reads a [`Chart`] from a session: a row of boxes, the arrows between them, and a chip for each node. All
//! charts share one wide and one narrow layout.

mod board;
mod cycle;
mod narrow;
mod wide;
mod write;

use crate::picture::parts::node;
use crate::picture::{Frame, Shape};
use crate::scene::Scene;
use crate::session::Session;
use crate::session::past::transitions::Transitions;
use cycle::Cycle;
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::translation::{lookup, tr};
use quorarium_engine::wording::and_list;

/// A diagram that a lesson can ask for.
pub struct DiagramKind {
    /// Its name in lessons.
    pub name: &'static str,
    /// The protocols that it can follow, by their names in scenarios.
    pub protocols: &'static [&'static str],
    /// The states that its nodes go through, or `None` if it follows a write instead.
    cycle: Option<&'static Cycle>,
}

/// All diagrams.
pub static DIAGRAMS: [DiagramKind; 4] = [
    DiagramKind { name: "raft-roles", protocols: &["raft", "etcd"], cycle: Some(&cycle::RAFT) },
    DiagramKind { name: "paxos-phases", protocols: &["paxos"], cycle: Some(&cycle::PAXOS) },
    DiagramKind { name: "zab-phases", protocols: &["zab", "zookeeper"], cycle: Some(&cycle::ZAB) },
    DiagramKind { name: "state-machines", protocols: &["raft", "multi-paxos", "zab"], cycle: None },
];

/// A diagram that follows a run. It remembers the steps that it has seen, so keep it from one step to the next.
pub struct Diagram {
    /// Which diagram it is.
    pub kind: &'static DiagramKind,
    transitions: Transitions,
}

impl Diagram {
    /// The diagram with this name, if there is one.
    pub fn named(name: &str) -> Option<Diagram> {
        let kind = DIAGRAMS.iter().find(|it| it.name == name)?;
        Some(Diagram { kind, transitions: Transitions::default() })
    }

    /// The chart of a session's present step, whose scene is `scene`.
    pub fn chart(&mut self, session: &Session, scene: &Scene) -> Chart {
        match self.kind.cycle {
            Some(cycle) => cycle.chart(session, scene, &mut self.transitions),
            None => write::chart(session, scene),
        }
    }
}

/// What a diagram shows at one step.
#[derive(Debug, PartialEq, Eq)]
pub struct Chart {
    title: &'static str,
    /// The boxes, in order.
    pub stations: Vec<Station>,
    /// The arrows between the boxes.
    pub arrows: Vec<Arrow>,
    /// The nodes that are down.
    pub crashed: Vec<Chip>,
    /// The meaning of the highlight, as a sentence.
    news: String,
}

/// A box: a role, a phase or a component.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Station {
    /// Its name.
    pub title: &'static str,
    /// The nodes that are in it.
    pub chips: Vec<Chip>,
    /// The shape of its role.
    glyph: Option<Glyph>,
    /// Its width in the wide layout, in pixels.
    width: i32,
    /// A word next to its only chip.
    note: String,
    /// The request that it sends to the acceptors and their reply, each with whether it is in flight.
    pub exchange: Option<[(&'static str, bool); 2]>,
}

/// A node or a client.
#[derive(Debug, PartialEq, Eq)]
pub struct Chip {
    /// Its name.
    pub name: String,
    /// Identifies it from one step to the next, so that the page can move it to another box.
    key: String,
    glyph: Glyph,
    class: String,
}

/// A labeled arrow.
#[derive(Debug, PartialEq, Eq)]
pub struct Arrow {
    /// The box that it leaves.
    pub from: usize,
    /// Where it leads.
    pub route: Route,
    /// The event that it stands for.
    pub label: String,
    /// How much it stands out.
    pub look: Look,
}

/// The course of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    /// To the next box.
    Next,
    /// To the previous box.
    Back,
    /// To the same box.
    Loop,
    /// Around the other boxes to the first one. All such arrows join, and share one label.
    Home,
}

/// The emphasis of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Look {
    /// None.
    Plain,
    /// A write has passed it, or its message is in flight.
    Strong,
    /// It was taken most recently.
    Marked,
}

impl Chip {
    /// A node as the stage shows it. `copy` tells its chips apart if it has several.
    fn of(scene: &Scene, index: usize, copy: usize) -> Chip {
        let it = &scene.nodes[index];
        let (glyph, class) = match &it.view {
            Some(view) => {
                let (kind, hue) = (node::kind_of(view.glyph), scene.hue(view.epoch));
                (view.glyph, format!("pawn {kind} {hue}"))
            }
            None => (Glyph::Circle, "pawn down".to_string()),
        };
        Chip { name: it.name.clone(), key: format!("chip{index}.{copy}"), glyph, class }
    }
}

impl Chart {
    /// The shapes and the frame of the wide layout, and those of the narrow one.
    pub fn draw(&self) -> [(Vec<Shape>, Frame); 2] {
        [wide::draw(self), narrow::draw(self)]
    }

    /// Describes the chart for a screen reader.
    pub fn words(&self) -> String {
        let boxes = self.stations.iter().map(|it| (it.title, &it.chips));
        let mut words = format!("{}.", lookup(self.title));
        for (title, chips) in boxes.chain([(tr!("Crashed"), &self.crashed)]) {
            let names = and_list(chips.iter().map(|chip| &chip.name));
            words += &format!(" {title}: {}.", if chips.is_empty() { tr!("none") } else { &names });
        }
        format!("{words} {}", self.news).trim_end().to_string()
    }

    /// The first and the last box that exchange messages with the acceptors, if any do.
    fn acceptors(&self) -> Option<(usize, usize)> {
        let has_exchange = |it: &Station| it.exchange.is_some();
        self.stations
            .iter()
            .position(has_exchange)
            .zip(self.stations.iter().rposition(has_exchange))
    }

    /// The arrows that lead back to the first box.
    fn homeward(&self) -> impl DoubleEndedIterator<Item = &Arrow> {
        self.arrows.iter().filter(|it| it.route == Route::Home)
    }
}
