//! The band below the stage that shows the clients' history. The code that draws it is downloaded when it first appears.

mod dots;

use crate::web::browser::lazy::lazy;
use crate::web::lab::state::LabState;
use crate::web::widgets::svg::image;
use dots::DotPlacer;
use quorarium_core::picture::Frame;
use quorarium_core::picture::charts::client_history::draw;
use quorarium_core::scene::Scene;
use quorarium_core::session::past::client_history::ClientHistory;
use quorarium_engine::translation::tr;
use std::any::Any;
use std::rc::Rc;
use yew::prelude::*;

lazy!(CODE: fn(&mut Band, &LabState, Reveals), client_history, "", update);

/// How much of the history the page lets the reader see.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Reveals {
    /// The band is kept free, so that the stage does not move when the history appears.
    Nothing,
    /// The verdict and the dots are hidden, because they could give away the answer to a question.
    Bars,
    /// The same, and the reader can place the dots.
    Exercise,
    #[default]
    Verdict,
}

#[derive(Default)]
pub struct Band {
    /// The element that the picture fills, and its size once it has been measured.
    pub(crate) room: NodeRef,
    pub(crate) frame: Option<Frame>,
    picture: Html,
    /// The [`Inputs`] of the picture. Their type is hidden, so that the main program needs none of its code.
    drawn: Option<Box<dyn Any>>,
}

struct Inputs {
    scene: Rc<Scene>,
    history: ClientHistory,
    look: (Frame, Reveals),
}

impl Band {
    pub(crate) fn view(&self) -> Html {
        html! {
            <div class="client-history" role="group" aria-label={tr!("Client history")}>
                <div ref={self.room.clone()}>{ self.picture.clone() }</div>
            </div>
        }
    }
}

/// Redraws the picture if the history has changed, which it does not in most steps.
fn update(band: &mut Band, state: &LabState, reveals: Reveals) {
    let Some(frame) = band.frame else { return };
    let (scene, look) = (state.run.shown.scene.clone(), (frame, reveals));
    let drawn = band.drawn.as_ref().and_then(|it| it.downcast_ref::<Inputs>());
    let drawn = drawn.filter(|drawn| drawn.look == look);
    if drawn.is_some_and(|drawn| Rc::ptr_eq(&drawn.scene, &scene)) {
        return;
    }
    let history = ClientHistory::of(state.run.session());
    if reveals == Reveals::Nothing {
        band.picture = Html::default();
    } else if reveals == Reveals::Exercise && !history.calls.is_empty() {
        let names = state.run.session().display_names();
        band.picture = html! { <DotPlacer history={history.clone()} room={frame} {names} /> };
    } else if drawn.is_none_or(|drawn| drawn.history != history) {
        let finding = (reveals == Reveals::Verdict).then(|| history.judge());
        let drawn = draw(&history, finding.as_ref(), frame.width, Some(frame.height));
        band.picture = image(drawn.shapes, drawn.frame, drawn.words);
    }
    band.drawn = Some(Box::new(Inputs { scene, history, look }));
}
