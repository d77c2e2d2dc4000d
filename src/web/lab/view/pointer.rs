//! Handles pointer gestures: dragging a message, drawing a loop around nodes, and swiping.

use super::drag::{self, Dragged};
use super::drawing::Drawing;
use crate::web::action::{Sheet, UiAction};
use crate::web::dom_events;
use crate::web::lab::state::LabState;
use quorarium_core::render::target::Target;
use quorarium_core::render::{Form, Point, Shape};
use quorarium_core::session::scene::{MessageEnd, MessageScene, NodeScene, Scene};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent, PointerEvent};

#[derive(Default)]
pub struct Pointer {
    drag: Option<Drag>,
    touch: Option<Touch>,
    /// Set when a drag ends, so that the click event that the browser sends next is ignored.
    ignores_click: bool,
}

/// A drag in progress, and the path that the pointer has taken.
struct Drag {
    /// The message being dragged, or `None` if the pointer is drawing a line.
    message: Option<u64>,
    line: Vec<Point>,
}

/// Where a touch began on the step's description, in window pixels.
#[derive(Clone, Copy)]
struct Touch(i32, i32);

/// The minimum horizontal length and the maximum vertical drift of a swipe, in pixels.
const SWIPE: i32 = 40;

impl Touch {
    fn begin(pointer: &PointerEvent) -> Option<Touch> {
        let target = dom_events::element(pointer.target())?;
        let is_on_words =
            target.closest(".claim,.caption,.remark").is_ok_and(|found| found.is_some());
        (pointer.pointer_type() == "touch" && is_on_words)
            .then(|| Touch(pointer.client_x(), pointer.client_y()))
    }

    /// Ends the touch. A swipe steps forward or back.
    fn end(self, pointer: &PointerEvent) -> Option<UiAction> {
        let (right, down) = (pointer.client_x() - self.0, pointer.client_y() - self.1);
        let is_swipe = right.abs() >= SWIPE && down.abs() < SWIPE;
        is_swipe.then(|| UiAction::StepBy(i64::from(-right.signum())))
    }
}

impl Drag {
    fn by(&self) -> Point {
        match (self.line.first(), self.line.last()) {
            (Some(from), Some(to)) => Point::new(to.x.0 - from.x.0, to.y.0 - from.y.0),
            _ => Point::default(),
        }
    }

    /// True if the pointer never left its starting point. Every point is checked, because a closed line also ends where it
    /// began.
    fn is_press(&self) -> bool {
        let Some(first) = self.line.first() else { return true };
        let far = |at: &Point| (at.x.0 - first.x.0).abs().max((at.y.0 - first.y.0).abs());
        self.line.iter().all(|at| far(at) < drag::LEAST)
    }

    /// Moves the dragged message with the pointer, or draws the line.
    fn show(&self, shapes: &mut Vec<Shape>) {
        let Some(number) = self.message else {
            let form = Form::Path { data: drag::path(&self.line) };
            return shapes.push(Shape::new("lasso", "lasso", Point::default(), form));
        };
        let key = Target::Message(number).to_string();
        if let Some(shape) = shapes.iter_mut().find(|shape| shape.key == key) {
            let by = self.by();
            shape.at = Point::new(shape.at.x.0 + by.x.0, shape.at.y.0 + by.y.0);
        }
    }
}

/// The result of a pointer event.
#[derive(Debug, PartialEq)]
pub enum Pointed {
    /// Nothing visible changed.
    Nothing,
    /// The dragged shape moves.
    Moved,
    Action(UiAction),
}

impl Pointer {
    pub fn is_dragging(&self) -> bool {
        self.drag.as_ref().is_some_and(|drag| !drag.is_press())
    }

    /// Shows what is being dragged.
    pub fn show(&self, shapes: &mut Vec<Shape>) {
        if let Some(drag) = &self.drag {
            drag.show(shapes);
        }
    }

    /// True if the current click only marks the end of a drag and should be ignored.
    pub fn takes_click(&mut self) -> bool {
        std::mem::take(&mut self.ignores_click)
    }

    /// Handles a pointer down, move or up event. The drawing is magnified by `zoom`.
    pub fn point(
        &mut self,
        event: &Event,
        drawing: &Drawing,
        zoom: f64,
        state: &LabState,
    ) -> Pointed {
        let scene = &state.run.shown.scene;
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return Pointed::Nothing };
        match event.type_().as_str() {
            "pointerdown" => {
                self.ignores_click = false;
                let is_loop =
                    pointer.shift_key() || state.view_options.sheet == Some(Sheet::Partition);
                self.drag = begin(pointer, drawing, zoom, is_loop);
                self.touch = Touch::begin(pointer);
                Pointed::Nothing
            }
            "pointermove" => {
                let Some(drag) = &mut self.drag else { return Pointed::Nothing };
                drag.line.extend(place(pointer, drawing, zoom));
                if drag.is_press() { Pointed::Nothing } else { Pointed::Moved }
            }
            _ => {
                let (drag, touch) = (self.drag.take(), self.touch.take());
                let dragged = drag.as_ref().filter(|drag| !drag.is_press());
                let action = match dragged {
                    Some(drag) => drag.statement(drawing, scene).map(UiAction::Statement),
                    None => touch.and_then(|touch| touch.end(pointer)),
                };
                self.ignores_click = dragged.is_some() || action.is_some();
                match action {
                    Some(action) => Pointed::Action(action),
                    None if drag.is_some() => Pointed::Moved,
                    None => Pointed::Nothing,
                }
            }
        }
    }
}

/// The message under the mouse after this event. The one that was there `before` stays while the mouse is on its Drop button.
pub fn hovered(event: &Event, before: Option<u64>) -> Option<u64> {
    let pointer = event.dyn_ref::<PointerEvent>().filter(|it| it.pointer_type() == "mouse")?;
    match dom_events::element(pointer.target())?.closest(".drop-message").ok()?.is_some() {
        true => before,
        false => dom_events::key_of(pointer.target())?.parse::<Target>().ok()?.message(),
    }
}

/// Keeps a press in the picture with Shift from extending the page's selection, which no style prevents.
pub fn keep_selection(event: &Event) {
    let Some(target) = dom_events::element(event.target()) else { return };
    let has_shift = event.dyn_ref().is_some_and(MouseEvent::shift_key);
    if has_shift && target.closest(".stage").is_ok_and(|found| found.is_some()) {
        event.prevent_default();
    }
}

fn begin(pointer: &PointerEvent, drawing: &Drawing, zoom: f64, is_loop: bool) -> Option<Drag> {
    let stage = drawing.stage.cast::<Element>()?;
    let target = dom_events::element(pointer.target())?;
    if pointer.button() != 0 || !stage.contains(Some(&target)) {
        return None;
    }
    let pressed = dom_events::key_of(pointer.target()).and_then(|key| key.parse().ok());
    let message = match pressed {
        _ if is_loop => None,
        Some(Target::Message(number)) => Some(number),
        _ => return None,
    };
    Some(Drag { message, line: vec![place(pointer, drawing, zoom)?] })
}

/// The pointer's position in stage coordinates.
fn place(pointer: &PointerEvent, drawing: &Drawing, zoom: f64) -> Option<Point> {
    let stage = drawing.stage.cast::<Element>()?.get_bounding_client_rect();
    let tenths = |pixels: f64| (pixels / zoom * 10.0) as i32;
    let (x, y) = (f64::from(pointer.client_x()), f64::from(pointer.client_y()));
    Some(Point::new(tenths(x - stage.left()), tenths(y - stage.top())))
}

impl Drag {
    /// Converts the drag to a scenario statement.
    fn statement(&self, drawing: &Drawing, scene: &Scene) -> Option<String> {
        match self.message {
            Some(number) => self.of_message(number, drawing, scene),
            None => self.partition(drawing, scene),
        }
    }

    /// Converts a message drag to a scenario statement.
    fn of_message(&self, number: u64, drawing: &Drawing, scene: &Scene) -> Option<String> {
        let is_it = |message: &&MessageScene| message.number == number;
        let message = scene.messages.iter().find(is_it)?;
        let end = |end: &MessageEnd| {
            drawing.place(match end {
                MessageEnd::Node(place) => Target::Node(*place),
                MessageEnd::Client(name) => {
                    Target::Client(scene.clients.iter().position(|client| client.name == *name)?)
                }
            })
        };
        let (from, to) = (end(&message.from)?, end(&message.to)?);
        let travels = message.due.saturating_sub(message.sent);
        match drag::capsule(self.by(), from, to, travels) {
            Dragged::Drop => Some(format!("drop #{number}")),
            Dragged::Deliver => Some(format!("deliver #{number}")),
            Dragged::Delay(length) => Some(format!("delay #{number} by {length}")),
            Dragged::Nothing => None,
        }
    }

    /// Converts a line around nodes to a `partition` statement. Returns `None` if all nodes are on the same side.
    fn partition(&self, drawing: &Drawing, scene: &Scene) -> Option<String> {
        // A service's picture leaves out the clients that are not in use.
        let drawn = |(place, node)| Some((node, drawing.place(Target::Node(place))?));
        let (nodes, places): (Vec<&NodeScene>, Vec<Point>) =
            scene.nodes.iter().enumerate().filter_map(drawn).unzip();
        let is_in = drag::inside(&self.line, &places);
        let group = |wanted: bool| {
            let named = nodes.iter().zip(&is_in).filter(|(_, is_in)| **is_in == wanted);
            named.map(|(node, _)| node.name.as_str()).collect::<Vec<_>>().join(" ")
        };
        let (inside, outside) = (group(true), group(false));
        let parts = !inside.is_empty() && !outside.is_empty();
        parts.then(|| format!("partition {inside} | {outside}"))
    }
}
