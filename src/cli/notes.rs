//! Tells an author what a story's picture cannot show well. A note fails nothing, even with `--strict`.

use super::output::warn;
use quorarium_core::picture::Frame;
use quorarium_core::picture::layouts::{invitation, plain, space_time};
use quorarium_core::picture::spec::PictureSpec;
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::session::Session;

/// The width in pixels of a figure in a column of documentation.
pub const FIGURE_WIDTH: u32 = 688;

/// The height of a figure with a diagram, which has no say in what fits.
const DIAGRAM_HEIGHT: u32 = 420;

/// Prints why a plain picture has fallen back to rows, or what a diagram leaves out. It looks at the stops, and then at the
/// present step.
pub fn on_layout(name: &str, session: &mut Session, width: u32) {
    if !session.chooses_picture() {
        return;
    }
    let reason = |session: &Session| {
        let description = PictureSpec::of_step(session);
        match description.kind {
            PictureKind::Plain => {
                let scene = description.assemble(session, session.scene()).scene;
                Some(format!(
                    "the nodes are drawn in rows, because {}",
                    plain::why_rows(&scene, width)?
                ))
            }
            PictureKind::SpaceTime => {
                space_time::omission(session, Frame { width, height: DIAGRAM_HEIGHT })?;
                Some("the diagram leaves out earlier rounds: to show them, add a `note` where they end".to_string())
            }
            _ => None,
        }
    };

    let mut steps = Vec::from_iter(session.stops().iter().map(|stop| stop.step));
    steps.retain(|step| *step <= session.last_step());
    let at_stop = steps.into_iter().find_map(|step| session.at_step(step, reason));
    if let Some(reason) = at_stop.or_else(|| reason(session)) {
        warn(format!("{name}: note: at {width} px, {reason}"));
    }
}

/// Prints what is wrong with the move that each stop invites.
pub fn on_invitations(name: &str, session: &mut Session) {
    let of_stop = |session: &Session| {
        let invited = session.invited_move()?;
        Some(invitation::notes(&invited, &PictureSpec::of_step(session), session))
    };

    let mut steps = Vec::from_iter(session.stops().iter().map(|stop| stop.step));
    steps.retain(|step| *step <= session.last_step());
    steps.dedup();
    for note in steps.into_iter().filter_map(|step| session.at_step(step, of_stop)).flatten() {
        warn(format!("{name}: note: {note}"));
    }
}
