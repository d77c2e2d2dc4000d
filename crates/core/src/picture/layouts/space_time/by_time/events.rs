//! The marker of each step, and the stretches of a lane between changes of role or term.

use crate::picture::layouts::space_time::Diagram;
use crate::picture::parts::target::Target;
use crate::picture::{Form, Length, Point, Shape, px};
use crate::scene::space_time::{Appearance, LaneEvent};
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::translation::tr;

const SCISSORS: &str = "M-3.5-2.500 5 3.500M-3.5 2.500 5-3.500M-4.5-4.500a1.700 1.700 0 1 0 .1 0zM-4.5 1.200a1.700 1.700 0 1 0 .1 0z";

/// The triangle of a timeout.
pub(in crate::picture::layouts::space_time) const TIMEOUT: &str = "M0-8 7.500 5.500H-7.500z";

/// Draws the marker of a step. A click on it goes to that step.
pub(super) fn marker(diagram: &Diagram, event: &LaneEvent, at: Point) -> Shape {
    let is_present = event.step == diagram.step;
    let circle = |radius: i32| Form::Circle { radius: px(radius) };
    let path = |data: &str| Form::Path { data: data.to_string() };
    let (kind, body, sign) = match event.kind {
        EventKind::Request | EventKind::Retry | EventKind::Propose => {
            ("open", path("M-5-5H5V5H-5z"), None)
        }
        EventKind::Cut => ("you", circle(10), Some(SCISSORS)),
        EventKind::Lose => ("open", circle(2), None),
        _ if event.by_hand && event.kind.is_intervention() => {
            ("you", circle(9), Some("M-3-3 3 3M3-3-3 3"))
        }
        EventKind::Timer => ("open", path(TIMEOUT), None),
        _ => ("open", circle(4), None),
    };

    let part = |class: &str, form: Form| Shape::new(class, class, Point::default(), form);
    let mut parts = vec![part("hit", circle(11))];
    match diagram.cited.contains(&event.step) {
        true => parts.push(part("halo", circle(14))),
        false => parts.extend(is_present.then(|| part("halo", circle(11)))),
    }
    parts.push(part("body", body));
    parts.extend(sign.map(|data| part("sign", path(data))));

    let class = format!("step-marker {kind}{}", diagram.fading(event.step));
    let says = tr!("Step {step}: {says}", step = event.step, says = event.says);
    let key = Target::Step(event.step).to_string();
    let mut shape = Shape::new(key, class, at, Form::Group { parts }).labelled("button", says);
    shape.label.iter_mut().for_each(|label| label.is_tab_stop = is_present);
    shape
}

/// Draws the part of a lane in which its node keeps one appearance.
pub(super) fn stretch(
    diagram: &Diagram,
    number: usize,
    start: Point,
    width: i32,
    appearance: Appearance,
) -> Shape {
    let key = format!("part{number}");
    let (kind, height) = match appearance.figure {
        None => {
            let to = Point::new(start.x.0 + width, start.y.0);
            return Shape::new(key, "lifeline down", start, Form::Line { to });
        }
        Some(Glyph::Diamond) => ("hatched", 80),
        Some(Glyph::Hexagon) => ("thick", 60),
        Some(_) => ("thin", 30),
    };

    let back = Form::rect(width, height, 10);
    let mut parts = vec![Shape::new("back", "back", Point::default(), back)];
    if kind == "hatched" {
        let stripes = (20..width - 60).step_by(70).map(|x| format!("M{} 7l5-6", Length(x)));
        parts.push(Shape::path("hatch", Point::default(), &stripes.collect::<String>()));
    }
    let class = format!("tenure {kind} {}", diagram.weave.palette.hue(appearance.epoch));
    Shape::new(key, class, Point::new(start.x.0, start.y.0 - height / 2), Form::Group { parts })
}
