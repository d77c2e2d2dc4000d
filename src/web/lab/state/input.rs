//! Translates a click or a key into the concrete action that a button would send, based on what is on the stage.

use super::LabState;
use super::run::LabRun;
use crate::web::action::{Sheet, UiAction};
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scenario::word::Word;
use quorarium_core::scene::Scene;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::sim::history::Record;
use quorarium_engine::translation::tr;

/// Resolves a context-dependent action. Returns `None` if the action has no effect in the current state.
pub fn resolve(lab: &LabState, action: UiAction) -> Option<UiAction> {
    let selected = lab.view_options.selected;
    let node = lab.view_options.selected_node();
    let needs_node = || {
        let advice =
            tr!("This key acts on the selected node. Click a node, or press 1 to 9 to select one.");
        Some(UiAction::Refuse(advice.to_string()))
    };
    let is_choosing = lab.view_options.choosing().is_some();
    let choose = |place: usize| {
        let mut nodes = choosable(&lab.run.shown.scene).iter();
        nodes.find(|node| node.index() == place).map(|node| UiAction::ChooseSide(Some(node.0)))
    };
    match action {
        UiAction::Press(Target::Node(place)) | UiAction::Open(Target::Node(place))
            if is_choosing =>
        {
            choose(place)
        }
        UiAction::OpenSelected if is_choosing => choose(node?),
        UiAction::ChooseSide(Some(node)) => choose(node.into()),
        UiAction::Press(target) => press(lab, target),
        UiAction::OpenSelected => selected.map(UiAction::Open),
        UiAction::Letter('b') => {
            Some(UiAction::Statement(format!("branch \"from step {0}\" at {0}", lab.run.step())))
        }
        UiAction::Letter(letter) => match (selected, node) {
            (Some(Target::Message(number)), _) if "dxlu".contains(letter) => {
                on_message(letter, number)
            }
            (_, Some(node)) => on_node(lab, letter, node),
            _ if "dxu".contains(letter) => None,
            _ => needs_node(),
        },
        UiAction::MoveSelection(by) => match selected {
            Some(Target::Cell(place, index)) => {
                cell(&lab.run, place, index.saturating_add_signed(i64::from(by)))
            }
            _ => next_target(&lab.run, selected, by),
        },
        UiAction::MoveSelectionDown(by) => match selected {
            Some(Target::Cell(place, index)) => {
                let down = isize::try_from(by).unwrap_or_default();
                cell(&lab.run, place.saturating_add_signed(down), index)
            }
            _ => None,
        },
        UiAction::OfNode(_) if node.is_none() => needs_node(),
        UiAction::OfNode(by) => nearest(&lab.run, by, |it| Some(usize::from(it.node)) == node),
        UiAction::Notable(by) => {
            nearest(&lab.run, by, |it| it.elected || it.committed || it.is_intervention())
        }
        UiAction::NextBranch => {
            let branches = &lab.run.shown.branches;
            let present = branches.iter().position(|branch| branch.is_current).unwrap_or_default();
            switch(&lab.run, (present + 1) % branches.len())
        }
        other => Some(other),
    }
}

/// The nodes that the reader can choose for a side: the members, and the programs in use that talk to them directly.
pub(crate) fn choosable(scene: &Scene) -> NodeSet {
    scene.nodes_where(|node| {
        node.program.is_none_or(|program| program.server.is_none()) && !node.is_unused()
    })
}

/// Handles a click on a target. For most targets, a click toggles the target's panel.
fn press(lab: &LabState, target: Target) -> Option<UiAction> {
    let has_move =
        lab.hands_on.has_bubbles && (lab.offer.invited.is_some() || lab.offer.solution.is_some());
    match target {
        Target::Step(step) => Some(UiAction::Seek(step)),
        Target::Branch(place) => switch(&lab.run, place),
        _ if lab.is_panel_about(target) => Some(UiAction::Close),
        Target::Message(number) if lab.is_stack(number) => Some(UiAction::Sheet(Sheet::Messages)),
        // A reader who clicks the kubectl terminal wants to type a command, unless the stop has a move for them.
        Target::Node(place) if lab.run.shown.scene.kubectl() == Some(place) && !has_move => {
            Some(UiAction::OpenRequest(place))
        }
        _ => Some(UiAction::Open(target)),
    }
}

fn switch(run: &LabRun, place: usize) -> Option<UiAction> {
    let branch = run.shown.branches.get(place)?;
    let switch = Statement::Switch { name: Word::new(&branch.name), at: None };
    Some(UiAction::Statement(switch.to_string()))
}

fn on_message(letter: char, number: u64) -> Option<UiAction> {
    let statement = match letter {
        'd' => format!("deliver #{number}"),
        'x' => format!("drop #{number}"),
        'l' => format!("delay #{number} by 20ms"),
        'u' => format!("duplicate #{number}"),
        _ => return None,
    };
    Some(UiAction::Statement(statement))
}

fn on_node(lab: &LabState, letter: char, place: usize) -> Option<UiAction> {
    let scene = &lab.run.shown.scene;
    let node = scene.nodes.get(place)?;
    let name = &node.name;
    let is_end = |(from, to): &&(usize, usize)| *from == place || *to == place;
    let statement = match letter {
        'k' if node.up => format!("crash {name}"),
        'k' => format!("restart {name}"),
        'i' if scene.cuts.iter().any(|cut| is_end(&cut)) => format!("heal {name}-*"),
        'i' => format!("isolate {name}"),
        't' => match node.timers.iter().min_by_key(|timer| timer.due) {
            Some(timer) => format!("timeout {name} {}", timer.name),
            None => format!("timeout {name}"),
        },
        'l' => {
            let links = lab.run.stage().links(scene.clone());
            let (from, to) = *links.iter().find(is_end)?;
            return Some(UiAction::Select(Target::Link(from, to)));
        }
        'c' if scene.accepts_requests(node) => return Some(UiAction::OpenRequest(place)),
        _ => return None,
    };
    Some(UiAction::Statement(statement))
}

/// Lists the stage's targets in keyboard order: nodes, messages, clients, cut links, and then the other links.
pub fn targets(run: &LabRun) -> Vec<Target> {
    let scene = &run.shown.scene;
    let mut targets: Vec<Target> = (0..scene.nodes.len())
        .filter(|place| !scene.nodes[*place].is_unused())
        .map(Target::Node)
        .collect();
    targets.extend(scene.messages.iter().map(|message| Target::Message(message.number)));
    targets.extend((0..scene.clients.len()).map(Target::Client));
    let is_cut = |(from, to): &(usize, usize)| {
        scene.cuts.contains(&(*from, *to)) || scene.cuts.contains(&(*to, *from))
    };
    let (cut, whole): (Vec<_>, Vec<_>) =
        run.stage().links(scene.clone()).into_iter().partition(is_cut);
    targets.extend(cut.into_iter().chain(whole).map(|(from, to)| Target::Link(from, to)));
    targets
}

fn next_target(run: &LabRun, selected: Option<Target>, by: i32) -> Option<UiAction> {
    let targets = targets(run);
    let place = targets.iter().position(|target| Some(*target) == selected);
    let count = i32::try_from(targets.len()).ok()?;
    let next = place.map_or(0, |place| i32::try_from(place).unwrap_or_default() + by);
    let next = usize::try_from(next.checked_rem_euclid(count)?).ok()?;
    targets.get(next).copied().map(UiAction::Select)
}

/// Selects the log entry at this index, clamped to the log's bounds. Returns `None` if the log is empty.
fn cell(run: &LabRun, place: usize, index: u64) -> Option<UiAction> {
    let log = &run.node(place)?.view.as_ref()?.log;
    let (first, last) = log.first().zip(log.last())?;
    Some(UiAction::Select(Target::Cell(place, index.clamp(first.index, last.index))))
}

/// Seeks to the nearest step in the given direction that matches the predicate, if there is one.
fn nearest(run: &LabRun, by: i32, is_it: impl Fn(&Record) -> bool) -> Option<UiAction> {
    let session = run.session();
    let present = session.position();
    let holds = |step: &u64| session.record(*step).is_some_and(|it| is_it(&it));
    let found = match by {
        1.. => (present + 1..=session.last_step()).find(holds),
        _ => (1..present).rev().find(holds),
    };
    found.map(UiAction::Seek)
}
