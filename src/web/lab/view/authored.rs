//! Shows the picture that a scenario chooses. Only a scenario with `picture`, `name` or `group` downloads this code.

use crate::web::browser::lazy::lazy;
use crate::web::lab::state::LabState;
use crate::web::lab::state::reader::cues::Place;
use quorarium_core::link::View;
use quorarium_core::live::style_sheets;
use quorarium_core::render::stage::Painter;
use quorarium_core::render::{Frame, plain};
use quorarium_core::scenario::drawing::{PictureChoice, PictureKind};
use quorarium_core::scenario::subject::Subject;
use quorarium_core::session::scene::Scene;
use std::rc::Rc;

#[derive(Clone, Copy)]
pub struct Code {
    /// Finds the picture of the present stop, and switches the view if the author does.
    pub follow: fn(&mut Authored, &mut LabState),
    pub prepare: Prepare,
}

/// Prepares the plain picture of a scene for a stage of this size, unless the author has chosen the full one.
type Prepare = fn(&mut Authored, &LabState, &Rc<Scene>, Option<&Subject>, Frame);

const STYLE: &str = style_sheets!("plain-stage.css");

lazy!(CODE: Code, plain_after_scenarios, STYLE, Code { follow, prepare });

#[derive(Default)]
pub struct Authored {
    pub code: Option<Code>,
    choice: PictureChoice,
    pub plain: Option<Plain>,
    /// True if the clients' history takes the place of the cluster.
    pub is_history: bool,
}

pub struct Plain {
    inputs: (Rc<Scene>, PictureChoice, Frame),
    pub painter: Painter,
    pub scene: Rc<Scene>,
    /// The picture's size, which exceeds the stage's if the picture has to be scaled down.
    pub frame: Frame,
    /// The height in pixels at which no scaling is needed.
    pub height: u32,
}

fn follow(authored: &mut Authored, state: &mut LabState) {
    let caption = Place::of(state).cue().map(|it| it.caption);
    let mut choice =
        state.run.session().picture(if state.reader.is_on() || state.view_options.is_presenting {
            caption
        } else {
            None
        });
    if (state.reader.has_taken_over() || state.run.departure.is_some()) && !state.is_recording() {
        choice = choice.for_acting();
    }

    // The reader can still choose another view, which lasts until the author's next change.
    let [old, new] = [authored.choice, choice].map(|it| match it.kind {
        PictureKind::SpaceTime => View::SpaceTime,
        _ => View::Stage,
    });
    if state.view_options.view == old {
        state.view_options.view = new;
    }
    authored.choice = choice;

    authored.is_history = choice.kind == PictureKind::History && !state.playback.is_running();
    let has_history_stops =
        state.run.session().has_history_stops() && !state.reader.has_taken_over();
    state.view_options.is_at_history = has_history_stops.then_some(authored.is_history);
}

fn prepare(
    authored: &mut Authored,
    state: &LabState,
    source: &Rc<Scene>,
    subject: Option<&Subject>,
    room: Frame,
) {
    let choice = authored.choice;
    let shows_stage = state.view_options.view == View::Stage || state.view_options.is_presenting;
    if choice.kind == PictureKind::Full || !shows_stage {
        authored.plain = None;
        return;
    }
    if let Some(Plain { inputs: (of, with, within), .. }) = &authored.plain
        && Rc::ptr_eq(of, source)
        && (*with, *within) == (choice, room)
    {
        return;
    }

    let mut scene = Scene::clone(source);
    plain::prepare(&mut scene, state.run.session(), choice, subject);
    authored.plain = Some(Plain {
        inputs: (source.clone(), choice, room),
        painter: plain::PAINTER,
        frame: plain::fitting_frame(&scene, room),
        height: plain::natural_frame(&scene, room.width).height,
        scene: Rc::new(scene),
    });
}
