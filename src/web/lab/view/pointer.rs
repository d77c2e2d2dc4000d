//! Handles pointer gestures: dragging a message, drawing a stroke across links, and swiping.

use super::cutting;
use super::drag::{self, Dragged};
use super::drawing::Drawing;
use super::stroke::Cut;
use crate::web::action::UiAction;
use crate::web::lab::state::LabState;
use crate::web::{browser, dom_events};
use quorarium_core::render::target::Target;
use quorarium_core::render::{Point, Shape};
use quorarium_core::session::scene::{MessageEnd, MessageScene, Scene};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent, PointerEvent};

#[derive(Default)]
pub struct Pointer {
    /// True if a stroke cuts links, and a click heals them.
    pub can_cut: bool,
    drag: Option<Drag>,
    touch: Option<Touch>,
    /// Set when a drag ends, so that the click event that the browser sends next is ignored.
    ignores_click: bool,
}

/// A drag in progress, and the path that the pointer has taken.
struct Drag {
    /// The message being dragged, or `None` if the pointer is drawing a stroke.
    message: Option<u64>,
    line: Vec<Point>,
}

/// Where a touch began on the step's description, in window pixels.
#[derive(Clone, Copy)]
struct Touch(i32, i32);

/// The minimum horizontal length and the maximum vertical drift of a swipe, in pixels.
const SWIPE: i32 = 40;

/// A shorter stroke, in tenths of a pixel, is a tap on a link by a finger that slipped.
const STROKE_LEAST: i32 = 160;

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
        let least = if self.message.is_some() { drag::LEAST } else { STROKE_LEAST };
        self.line.iter().all(|at| far(at) < least)
    }

    /// Moves the dragged message with the pointer, or previews the stroke.
    fn show(&self, shapes: &mut Vec<Shape>, drawing: &Drawing, state: &LabState) {
        let Some(number) = self.message else {
            let (cut, scene) = (self.cut(shapes, state), &state.run.shown.scene);
            return cutting::preview(shapes, &self.line, cut, scene, drawing.frame);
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

    /// Shows what is being dragged, and what a click would heal.
    pub fn show(&self, shapes: &mut Vec<Shape>, drawing: &Drawing, state: &LabState) {
        if let Some(drag) = self.drag.as_ref().filter(|drag| !drag.is_press()) {
            drag.show(shapes, drawing, state);
        }
        if self.can_cut {
            cutting::offer_healing(shapes, &drawing.beside, &state.run.shown.scene);
        }
    }

    /// Abandons the gesture in progress.
    fn cancel(&mut self) -> Pointed {
        self.touch = None;
        if self.drag.take().is_some() { Pointed::Moved } else { Pointed::Nothing }
    }

    /// True if the current click only marks the end of a drag and should be ignored.
    pub fn takes_click(&mut self) -> bool {
        std::mem::take(&mut self.ignores_click)
    }

    /// Handles an event of the pointer, or Escape. The drawing is magnified by `zoom`.
    pub fn point(
        &mut self,
        event: &Event,
        drawing: &Drawing,
        zoom: f64,
        state: &LabState,
    ) -> Pointed {
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return self.cancel() };
        match event.type_().as_str() {
            // The browser takes a touch away in order to scroll, and a second finger means that the reader is zooming.
            kind if kind == "pointercancel" || !pointer.is_primary() => self.cancel(),
            "pointerdown" => {
                self.ignores_click = false;
                self.drag = begin(pointer, drawing, zoom, self.can_cut);
                self.touch = Touch::begin(pointer);
                Pointed::Nothing
            }
            "pointermove" => {
                let Some(drag) = &mut self.drag else { return Pointed::Nothing };
                drag.line.extend(place(pointer, drawing, zoom));
                if drag.is_press() {
                    return Pointed::Nothing;
                }

                // The click that ends the drag then goes to the stage, and not to whatever lies under the pointer.
                if let Some(stage) = drawing.stage.cast::<Element>() {
                    let _ = stage.set_pointer_capture(pointer.pointer_id());
                }
                Pointed::Moved
            }
            _ => {
                let (drag, touch) = (self.drag.take(), self.touch.take());
                let dragged = drag.as_ref().filter(|drag| !drag.is_press());
                let action = match dragged {
                    Some(drag) => drag.statement(drawing, state).map(UiAction::Statement),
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

/// True if this key is Escape during a stroke. The key then does nothing else, such as closing a panel.
pub fn claims_escape(event: &Event) -> bool {
    let is_escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == "Escape");
    let is_claimed = is_escape && browser::find(".stage .stroke").is_some();
    if is_claimed {
        event.prevent_default();
    }
    is_claimed
}

/// The things on the stage on which no stroke starts.
const NO_STROKE: &str = "[data-key^=node-], .drop-message, button, a, [role=dialog]";

fn begin(pointer: &PointerEvent, drawing: &Drawing, zoom: f64, can_cut: bool) -> Option<Drag> {
    let stage = drawing.stage.cast::<Element>()?;
    let target = dom_events::element(pointer.target())?;
    if pointer.button() != 0 || !stage.contains(Some(&target)) {
        return None;
    }
    let pressed = dom_events::key_of(pointer.target()).and_then(|key| key.parse().ok());
    let message = match pressed {
        Some(Target::Message(number)) => Some(number),
        _ if can_cut && target.closest(NO_STROKE).ok()?.is_none() => None,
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
    fn statement(&self, drawing: &Drawing, state: &LabState) -> Option<String> {
        let scene = &state.run.shown.scene;
        match self.message {
            Some(number) => self.of_message(number, drawing, scene),
            None => Some(self.cut(&drawing.shapes, state)?.statement(scene)),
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

    /// What the stroke cuts in a picture.
    fn cut(&self, shapes: &[Shape], state: &LabState) -> Option<Cut> {
        Cut::of(&self.line, shapes, &state.run.shown.scene, state.run.session().world().cluster())
    }
}
