//! Tells an author about an invitation that the picture or the main button cannot show well.

use crate::picture::parts::layout::Beside;
use crate::picture::parts::target::Target;
use crate::picture::spec::PictureSpec;
use crate::picture::{Frame, Point};
use crate::scenario::picture_parts::PicturePart;
use crate::session::Session;
use crate::session::resolving::moves::{InvitedMove, Move};
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::sim::world::World;
use quorarium_engine::wording::width_in_letters;

/// The most letters of a label that take no more than three lines on a phone.
const LABEL_MAX: usize = 36;

/// The stage of a lesson on a laptop.
const STAGE: Frame = Frame { width: 846, height: 389 };

/// What is wrong with a move in the picture of its stop. The move works anyway, so none of this is an error.
pub fn notes(invited: &InvitedMove, picture: &PictureSpec, session: &Session) -> Vec<String> {
    let (mut notes, statement) = (Vec::new(), &invited.statement);
    let letters = width_in_letters(&invited.label);
    if letters > LABEL_MAX {
        notes.push(format!(
            "the label for `{statement}` is {letters} letters long, so its button is very tall on a phone: shorten it to {LABEL_MAX}"
        ));
    }

    if invited.is_any && invited.others.is_empty() {
        notes.push(format!("no other node or client can do what `{statement}` does: remove `any`"));
    }

    let Move::Cut(links) = &invited.action else { return notes };
    let reason = match invited.action.two_sides() {
        None if links.is_empty() => "it cuts no working link: invite another action",
        _ if !is_on_links(invited, picture, session.world()) => return notes,
        None => "its links do not run between two sides: invite one cut at a time",
        Some(sides) if !are_apart(sides, picture, session) => {
            "its sides interleave in the picture: put neighbors on the same side"
        }
        Some(_) => return notes,
    };
    notes.push(format!("no line can show `{statement}`, because {reason}"));
    notes
}

/// True if the tag of a cut or of its repair stands on the links, and false if it stands on a node.
pub fn is_on_links(invited: &InvitedMove, picture: &PictureSpec, world: &World) -> bool {
    // These parts have no ring, between whose nodes a straight line could run.
    let has_bands = picture.is_plain
        && PicturePart::SUBJECTS
            .iter()
            .any(|part| *part != PicturePart::Tree && picture.shows(*part));

    // A client has a link to every server, but a picture draws only the one that it uses.
    let has_program =
        |side: &NodeSet| side.iter().any(|node| world.cluster().program(node).is_some());
    let has_hidden_links = invited.action.isolated().is_some()
        && invited.action.two_sides().iter().flatten().any(has_program);

    !has_bands && !has_hidden_links && invited.others.is_empty()
}

/// True if a straight line separates the nodes of two sides.
fn are_apart(sides: [NodeSet; 2], picture: &PictureSpec, session: &Session) -> bool {
    let picture = picture.clone().of_cluster().assemble(session, session.scene());
    let shapes = picture.shapes(picture.frame_for(STAGE), Beside::All, None);
    let [near, far] = sides.map(|side| {
        let keys = Vec::from_iter(side.iter().map(|node| Target::Node(node.index()).to_string()));
        let drawn = shapes.iter().filter(|shape| keys.contains(&shape.key));
        Vec::from_iter(drawn.map(|shape| shape.at))
    });

    // If any line separates them, then so does one that is parallel or perpendicular to a pair of nodes.
    let separates = |[x, y]: [i64; 2]| {
        let along = |node: &Point| x * i64::from(node.x.0) + y * i64::from(node.y.0);
        near.iter().map(along).max() < far.iter().map(along).min()
    };
    let all = || near.iter().chain(&far);
    all().any(|from| {
        all().any(|to| {
            let [x, y] = [to.x.0 - from.x.0, to.y.0 - from.y.0].map(i64::from);
            separates([x, y]) || separates([y, -x])
        })
    })
}
