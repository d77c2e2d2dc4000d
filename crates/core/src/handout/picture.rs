//! Draws the picture of a stop, as it looks on a slide.

use crate::render::emphasis::Emphasis;
use crate::render::layout::Beside;
use crate::render::stage::{self, Seen, StageParams};
use crate::render::{Frame, Shape, client_history, svg};
use crate::scenario::subject::Subject;
use crate::session::Session;
use crate::session::client_history::ClientHistory;
use crate::text::escaped;

/// The size of the picture on a slide, before it is enlarged.
const FRAME: Frame = Frame { width: 960, height: 390 };

/// The `figure` element for the session's present step. A question's has no counts and no verdict.
pub fn figure(session: &Session, subject: Option<Subject>, is_question: bool) -> String {
    let mut emphasis = Emphasis::about(subject);
    emphasis.favors_logs = true;
    emphasis.is_on_slide = true;
    let mut scene = session.scene();
    emphasis.apply(&mut scene);

    let stage = stage::of(&scene);
    let params =
        StageParams { frame: FRAME, clock: scene.now, selected: None, beside: Beside::All };
    let shapes = stage.picture(&scene, Seen { selected: None, before: None }, params);
    let title = stage::title(&scene, session.protocol_title());
    // The description has the counts in words.
    let label = if is_question { title } else { format!("{title}. {}", (stage.describe)(&scene)) };
    let mut images = image("stage", &label, shapes, FRAME);

    if session.world().protocol().profile().shows_history() {
        let history = ClientHistory::of(session);
        let finding = (!is_question).then(|| history.judge());
        let drawn = client_history::draw(&history, finding.as_ref(), FRAME.width, None);
        images += &image("client-history", &drawn.words, drawn.shapes, drawn.frame);
    }

    let class = if is_question { " class=\"no-tally\"" } else { "" };
    format!("<figure{class}>{images}</figure>")
}

fn image(class: &str, label: &str, shapes: Vec<Shape>, frame: Frame) -> String {
    let shapes: Vec<Shape> = shapes.into_iter().filter_map(Shape::inert).collect();
    let drawing = svg::document(&shapes, frame, "");
    format!("<div class=\"{class}\" role=\"img\" aria-label=\"{}\">{drawing}</div>", escaped(label))
}
