//! Checks that rival terms differ in color, and that a picture takes its colors from the run.

use super::walk::Picture;
use quorarium_core::picture::parts::node::latest_view;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::picture::shown::ShownScene;
use quorarium_core::picture::{Form, Shape};
use quorarium_engine::protocol::epoch::Epoch;
use std::collections::{BTreeMap, BTreeSet};

pub fn check(picture: &Picture) -> Vec<String> {
    let scene = picture.scene;
    let views = scene.nodes.iter().filter_map(latest_view);
    let mut in_view: BTreeSet<Epoch> = views.map(|view| view.epoch).collect();
    in_view.extend(scene.messages.iter().map(|message| message.epoch));
    in_view.extend(scene.ballots.iter().map(|ballot| ballot.epoch));
    let mut wrong = Vec::new();
    visit(&picture.shapes, &mut |shape| {
        let Some((epoch, hue)) = epoch_of(scene, shape).zip(hue_of(shape)) else { return };
        in_view.insert(epoch);
        if hue != scene.hue(epoch) {
            wrong.push(format!("{} is not in the color of {epoch:?}", shape.key));
        }
    });
    // The ballots of one proposer are not rivals.
    let is_by_proposer = !scene.proposers().is_empty();
    let rival = |it: Epoch| if is_by_proposer { Epoch { number: 1, ..it } } else { it };
    let mut holders = BTreeMap::new();
    for epoch in in_view.into_iter().filter(|it| it.number > 0) {
        if let Some(other) = holders.insert(scene.hue(epoch), rival(epoch))
            && other != rival(epoch)
        {
            wrong.push(format!("{other:?} and {epoch:?} have the same color"));
        }
    }
    wrong
}

fn visit(shapes: &[Shape], see: &mut dyn FnMut(&Shape)) {
    for shape in shapes {
        see(shape);
        if let Form::Group { parts } = &shape.form {
            visit(parts, see);
        }
    }
}

/// The class of a shape's color, unless it is gray.
fn hue_of(shape: &Shape) -> Option<&str> {
    shape.class.split(' ').find(|class| matches!(class.as_bytes(), [b't', b'1'..=b'8']))
}

/// The epoch of the node, the log entry or the message that a shape shows.
fn epoch_of(scene: &ShownScene, shape: &Shape) -> Option<Epoch> {
    let view = |node: usize| latest_view(scene.nodes.get(node)?);
    match shape.owner()? {
        Target::Node(node) => Some(view(node)?.epoch),
        Target::Cell(node, index) => {
            Some(view(node)?.log.iter().find(|it| it.index == index)?.epoch)
        }
        Target::Message(number) => {
            Some(scene.messages.iter().find(|it| it.number == number)?.epoch)
        }
        _ => None,
    }
}
