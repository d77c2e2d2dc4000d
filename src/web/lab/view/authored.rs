//! Follows the picture that a scenario chooses. Only a scenario with `picture`, `name` or `group` downloads the plain picture.

use crate::web::browser::lazy::lazy;
use crate::web::lab::state::LabState;
use crate::web::lab::state::reader::cues::Place;
use quorarium_core::assets::live::style_sheets;
use quorarium_core::link::View;
use quorarium_core::picture::spec::PictureSpec;
use quorarium_core::scenario::drawing::PictureKind;

/// Describes the picture of a run, given the page's own choices and the subject of its present stop.
type Describe = fn(&mut LabState, PictureSpec) -> PictureSpec;

lazy!(CODE: Describe, plain_after_scenarios, style_sheets!("plain-stage.css"), describe);

fn describe(state: &mut LabState, base: PictureSpec) -> PictureSpec {
    let is_at_caption = state.reader.is_on() || state.view_options.is_presenting;
    let caption = Place::of(state).cue().map(|cue| cue.caption).filter(|_| is_at_caption);
    let mut description = PictureSpec::of_story(state.run.session(), caption, base);
    if let Some(origin) = &state.sharing.from_lesson {
        description = origin.player.lesson().lend_names(description);
    }
    if state.excursion.is_what_if() && state.is_reading() {
        description = description.for_what_if();
    } else if (state.excursion.has_left() || state.has_departed()) && !state.is_recording() {
        description = description.for_acting();
    }

    let has_history_stops = state.run.session().has_history_stops() && !state.excursion.has_left();
    state.view_options.is_at_history =
        has_history_stops.then_some(is_history(description.kind, state));
    description
}

/// True if the clients' history takes the place of the cluster. The way to such a stop shows the cluster.
pub fn is_history(kind: PictureKind, state: &LabState) -> bool {
    kind == PictureKind::History && !state.playback.is_running()
}

/// Switches the view when the author does. The reader can still choose another view, which lasts until the author's next change.
pub fn follow(old: PictureKind, new: PictureKind, state: &mut LabState) {
    let [old, new] = [old, new].map(|kind| match kind {
        PictureKind::SpaceTime => View::SpaceTime,
        _ => View::Stage,
    });
    if state.view_options.view == old {
        state.view_options.view = new;
    }
}
