//! Draws the picture of a stop, as it looks on a slide.

use crate::render::charts::client_history;
use crate::render::layouts::plain;
use crate::render::layouts::stage::{self, Painter, Seen, StageParams};
use crate::render::marks::emphasis::Emphasis;
use crate::render::markup::svg;
use crate::render::parts::layout::Beside;
use crate::render::{Frame, Shape};
use crate::scenario::drawing::{PictureChoice, PictureKind};
use crate::scenario::subject::Subject;
use crate::session::Session;
use crate::session::past::client_history::ClientHistory;
use crate::text::escaped;

/// The size of the picture on a slide, before it is enlarged.
const SLIDE: Frame = Frame { width: 960, height: 390 };

/// A slide's picture would be illegible if it were scaled down to fit a phone.
const PHONE: Frame = Frame { width: 360, height: 460 };

/// The `figure` elements for the session's present step, of which handout.css shows the one that fits. A question's have no
/// counts and no verdict.
pub fn figures(
    session: &Session,
    caption: &str,
    subject: Option<&Subject>,
    is_question: bool,
) -> String {
    let tally = if is_question { " no-tally" } else { "" };
    let figure = |(class, frame)| {
        let images = images(session, session.picture(Some(caption)), subject, is_question, frame);
        format!("<figure class=\"{class}{tally}\">{images}</figure>")
    };
    [("for-slide", SLIDE), ("for-phone", PHONE)].map(figure).concat()
}

fn images(
    session: &Session,
    choice: PictureChoice,
    subject: Option<&Subject>,
    is_question: bool,
    frame: Frame,
) -> String {
    let _names = session.use_display_names();
    let mut emphasis = Emphasis::about(subject.cloned());
    emphasis.favors_logs = true;
    emphasis.is_on_slide = frame == SLIDE;
    let mut scene = session.scene();
    emphasis.apply(&mut scene);

    let (painter, frame) = if choice.kind == PictureKind::Full {
        (Painter::usual(stage::of(&scene)), frame)
    } else {
        plain::prepare(&mut scene, session, choice, subject);
        let frame = match frame {
            PHONE => plain::natural_frame(&scene, frame.width),
            _ => plain::fitting_frame(&scene, frame),
        };
        (plain::PAINTER, frame)
    };

    let params = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
    let shapes = painter.picture(&scene, Seen { selected: None, before: None }, params);
    let title = stage::title(&scene, session.protocol_title());
    // The description has the counts in words.
    let label =
        if is_question { title } else { format!("{title}. {}", (painter.stage.describe)(&scene)) };
    let mut images = image("stage", &label, shapes, frame);

    if session.world().protocol().profile().shows_history() {
        let history = ClientHistory::of(session);
        let finding = (!is_question).then(|| history.judge());
        let drawn = client_history::draw(&history, finding.as_ref(), frame.width, None);
        images += &image("client-history", &drawn.words, drawn.shapes, drawn.frame);
    }
    images
}

fn image(class: &str, label: &str, shapes: Vec<Shape>, frame: Frame) -> String {
    let shapes: Vec<Shape> = shapes.into_iter().filter_map(Shape::inert).collect();
    let drawing = svg::document(&shapes, frame, "");
    format!("<div class=\"{class}\" role=\"img\" aria-label=\"{}\">{drawing}</div>", escaped(label))
}
