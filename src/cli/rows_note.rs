//! Tells an author why a plain picture has fallen back to rows. The note fails nothing, even with `--strict`.

use super::output::warn;
use quorarium_core::render::description::Description;
use quorarium_core::render::plain;
use quorarium_core::scenario::drawing::PictureKind;
use quorarium_core::session::Session;

/// The width in pixels of a figure in a column of documentation.
pub const FIGURE_WIDTH: u32 = 688;

/// Prints the reason of the first stop that has one, or else that of the present step.
pub fn print(name: &str, session: &mut Session, width: u32) {
    if !session.chooses_picture() {
        return;
    }
    let reason = |session: &Session| {
        let description = Description::of_step(session);
        let picture = (description.kind == PictureKind::Plain)
            .then(|| description.assemble(session, session.scene()))?;
        plain::why_rows(&picture.scene, width)
    };

    let mut steps = Vec::from_iter(session.stops().iter().map(|stop| stop.step));
    steps.retain(|step| *step <= session.last_step());
    let at_stop = steps.into_iter().find_map(|step| session.at_step(step, reason));
    if let Some(reason) = at_stop.or_else(|| reason(session)) {
        warn(format!("{name}: note: at {width} px, the nodes are drawn in rows, because {reason}"));
    }
}
