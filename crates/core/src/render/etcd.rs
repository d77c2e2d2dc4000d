//! The stage for etcd. The upper half shows what users see, and the lower half shows the members and their logs. A write
//! travels down to the column of the focused entry, and its reply comes back up from there.
//!
//! Lengths in this module are in whole pixels.

mod keys;
mod kubernetes;
mod logs;

use super::layout::{Beside, Layout, Rows, count};
use super::partition;
use super::pen::{Pen, at, fitted};
use super::stage::{Seen, Stage, describe_service};
use super::target::Target;
use super::timeline::Lane;
use super::{Frame, Point, Shape, px};

use crate::protocol::cluster::{NodeId, NodeSet};
use crate::services::etcd::kubernetes::{API_SERVER, COMPONENTS, KUBECTL};
use crate::services::etcd::view::View;
use crate::session::scene::{NodeScene, Scene};

/// The service above, the cluster below.
pub static ETCD: Stage = stage::<true>();

/// The same without kubectl's terminal, because the console takes its place.
pub(super) static ETCD_BESIDE_CONSOLE: Stage = stage::<false>();

const fn stage<const HAS_TERMINAL: bool>() -> Stage {
    Stage {
        layout: |scene, frame, beside| {
            partition::grouped(scene, frame, &|it| {
                layout(&Plan::new(scene, it, HAS_TERMINAL), it, beside)
            })
        },
        beside: |scene, layout, seen| {
            let plan = Plan::new(scene, layout.frame, HAS_TERMINAL);
            partition::behind(scene, layout, beside(&plan, layout, seen))
        },
        describe: describe_service,
        lanes,
        has_members_on_the_right: true,
    }
}

/// The width of a letter of code, rounded up, and the height of a line.
const LETTER: i32 = 8;
const LINE: i32 = 18;

/// The nodes grouped by kind, and the dimensions that all parts of the picture share.
struct Plan<'s> {
    scene: &'s Scene,
    view: &'s View,
    members: Vec<usize>,
    clients: Vec<usize>,
    kubectl: Option<usize>,
    /// True if kubectl is drawn as a terminal, and false if it is drawn like the other clients.
    has_terminal: bool,
    apis: Vec<usize>,
    components: Vec<usize>,
    width: i32,
    is_narrow: bool,
    /// True if the terminal is above the programs instead of to their left.
    is_stacked: bool,
    /// True if there is no room for explanatory labels.
    is_small: bool,
    margin: i32,
    radius: i32,
    /// The upper edge of the members' rows, and the height of one.
    top: i32,
    pitch: i32,
    /// The right edge of the members themselves.
    ring: i32,
    /// The x coordinates where the earlier entries end and the focused entry begins. The API servers' lines run through
    /// this gap.
    gutter: (i32, i32),
}

impl<'s> Plan<'s> {
    fn new(scene: &'s Scene, frame: Frame, has_terminal: bool) -> Plan<'s> {
        let those = |are: &dyn Fn(&NodeScene) -> bool| -> Vec<usize> {
            (0..scene.nodes.len()).filter(|at| are(&scene.nodes[*at])).collect()
        };
        let (members, apis) =
            (scene.members_by_side(), those(&|it| it.program == Some(&API_SERVER)));
        let (width, height, is_narrow) =
            (frame.width as i32, frame.height as i32, frame.is_narrow());
        let is_small = width < 800 || height < 400;
        let top = (height * if members.len() > 3 { 48 } else { 56 } / 100).clamp(140, 360);
        let pitch = ((height - top - 14) / count(members.len())).clamp(8, 76);
        let radius = if is_small { 19 } else { (pitch * 2 / 5).min(width / 40).clamp(19, 30) };
        let is_stacked = is_narrow || (has_terminal && width < 1_000 && top >= 240);
        let (ring, left) = match (is_narrow, apis.is_empty()) {
            (true, _) => (124, 124),
            (false, true) => (width * 30 / 100, width * 62 / 100),
            (false, false) if is_stacked || (!has_terminal && width < 900) => {
                (210, if width < 800 { 224 } else { 320 })
            }
            (false, false) => {
                ((width * 17 / 100 + 20).max(200), width * 45 / 100 - 30 * count(apis.len() - 1))
            }
        };
        Plan {
            scene,
            view: view(scene),
            clients: those(&|it| {
                let is_client = |it| !COMPONENTS.contains(&it) || (*it == KUBECTL && !has_terminal);
                it.program.is_some_and(is_client) && !it.is_unused()
            }),
            kubectl: those(&|it| it.program == Some(&KUBECTL)).pop(),
            components: those(&|it| {
                it.program.is_some_and(|it| it.server == Some(&API_SERVER) && *it != KUBECTL)
            }),
            gutter: (
                left,
                left + if apis.is_empty() {
                    14
                } else {
                    24 + (2 * radius + 8) * count(apis.len() - 1)
                },
            ),
            margin: if is_narrow { 12 } else { 28 },
            has_terminal,
            members,
            apis,
            width,
            is_narrow,
            is_stacked,
            is_small,
            radius,
            top,
            pitch,
            ring,
        }
    }

    /// The middle of a member's row.
    fn row(&self, row: usize) -> i32 {
        self.top + self.pitch * count(row) + self.pitch / 2
    }

    /// The position of a member. The first is centered and the others are offset to the sides, so that all links are
    /// visible.
    fn member(&self, row: usize) -> Point {
        let middle = (self.margin + self.ring) / 2;
        let reach = middle - self.margin - self.radius - if self.is_narrow { 6 } else { 16 };
        at(middle + reach * [0, 10, -10, 6, -6, 10, -10, 4, -4][row % 9] / 10, self.row(row))
    }

    /// The links to draw: between members, between connected nodes, and wherever a link is cut.
    fn links(&self) -> Vec<(usize, usize)> {
        let size = self.scene.nodes.len();
        let is_drawn = |from: usize, to: usize| {
            let is_used = self.view.connections.contains(&(id(from), id(to)))
                || (Some(from) == self.kubectl && to == self.apis[0]);
            is_used
                || (self.members.contains(&from) && self.members.contains(&to))
                || self.scene.cuts.contains(&(from, to))
        };
        let mut links = Vec::new();
        for from in 0..size {
            for to in from + 1..size {
                let is_seen =
                    !self.scene.nodes[from].is_unused() && !self.scene.nodes[to].is_unused();
                if is_seen && (is_drawn(from, to) || is_drawn(to, from)) {
                    links.push((from, to));
                }
            }
        }
        links
    }

    /// The view's notes about a node.
    fn notes(&self, place: usize) -> Vec<&'s str> {
        self.view
            .notes
            .iter()
            .filter(|(node, _)| *node == id(place))
            .map(|(_, note)| &**note)
            .collect()
    }

    /// The entry that created a revision, as a click target in the leader's log, or else in the first member's log.
    fn entry_of(&self, revision: u64) -> Option<Target> {
        Some(Target::Cell(self.scene.leader().unwrap_or(0), self.view.commit_of(revision)?.0))
    }
}

fn view(scene: &Scene) -> &View {
    scene
        .service
        .as_ref()
        .and_then(|it| it.open())
        .unwrap_or_else(|| unreachable!("this stage is for etcd"))
}

fn layout(plan: &Plan, frame: Frame, beside: Beside) -> Layout {
    let (scene, size) = (plan.scene, plan.scene.nodes.len());
    let is_hidden = |place: &usize| {
        scene.nodes[*place].is_unused() || (plan.has_terminal && plan.kubectl == Some(*place))
    };
    let mut layout = Layout {
        frame,
        beside,
        places: vec![at(plan.margin, plan.margin); size],
        radius: px(plan.radius).0,
        links: plan.links(),
        rows: Rows::between(0, 0, 1),
        captions: vec![None; size],
        ends: vec![None; size],
        is_row: false,
        ports: Vec::new(),
        lettered: Vec::new(),
        without_figure: (0..size).filter(is_hidden).map(id).collect::<NodeSet>(),
        partition: partition::Areas::default(),
        clients: Vec::new(),
    };
    for (row, member) in plan.members.iter().enumerate() {
        layout.places[*member] = plan.member(row);
    }
    match plan.kubectl {
        Some(kubectl) => kubernetes::place(plan, kubectl, &mut layout),
        None => keys::place(plan, &mut layout),
    }
    layout
}

fn beside(plan: &Plan, layout: &Layout, seen: Seen) -> Vec<Shape> {
    let mut pen = Pen::default();
    let selected = match seen.selected {
        Some(Target::Cell(_, index)) => Some(index),
        _ => None,
    };
    match plan.kubectl.zip(plan.view.census.as_ref()) {
        Some((kubectl, status)) => {
            if plan.has_terminal {
                kubernetes::terminal(plan, kubectl, &mut pen);
            }
            kubernetes::components(plan, layout, status, selected, &mut pen);
        }
        None => keys::draw(plan, selected, &mut pen),
    }
    if matches!(layout.beside, Beside::All | Beside::Logs) {
        logs::draw(plan, selected, layout.beside == Beside::All, &mut pen);
    }
    pen.0
}

fn lanes(scene: &Scene) -> Vec<Lane> {
    let view = view(scene);
    if view.census.is_some() { kubernetes::lanes(view, scene.step) } else { Vec::new() }
}

fn id(place: usize) -> NodeId {
    NodeId(place as u8)
}
