//! The pictures of a lab, and what they were drawn from: each is drawn anew only when that has changed.

use super::host::LabHost;
use super::pointer::Pointer;
use super::state::LabState;
use super::views::{Look, ViewCache};
use crate::link::View;
use crate::render::layout::Beside;
use crate::render::stage::{self, Seen, StageParams};
use crate::render::target::Target;
use crate::render::{Frame, Point, Shape};
use crate::session::scene::Scene;
use std::rc::Rc;
use web_sys::Element;
use yew::NodeRef;

/// The pictures.
pub struct Drawing {
    /// The element of the stage.
    pub stage: NodeRef,
    /// The size of the stage, in pixels of its own.
    pub frame: Frame,
    /// The nodes and the messages.
    pub shapes: Rc<Vec<Shape>>,
    /// What the nodes have, and what counts.
    pub beside: Rc<Vec<Shape>>,
    beside_of: Option<(Rc<Scene>, Frame, Option<Target>)>,
    /// The timeline and the views other than the stage.
    pub views: ViewCache,
    room: Option<Room>,
}

/// What the size of the stage depends on, but for the window: the view and whether its code is here, the height of the
/// timeline, a caption, a panel, and a presenter.
type Room = (View, bool, u32, bool, bool, bool);

impl Default for Drawing {
    fn default() -> Drawing {
        Drawing {
            stage: NodeRef::default(),
            frame: Frame { width: 1_056, height: 440 },
            shapes: Rc::default(),
            beside: Rc::default(),
            beside_of: None,
            views: ViewCache::new(),
            room: None,
        }
    }
}

impl Drawing {
    /// Measures the stage, which is shown so many times as large as it is laid out; true if something has another size.
    pub fn measure(&mut self, zoom: f64) -> bool {
        let frame = self.stage.cast::<Element>().map(|stage| {
            let bounds = stage.get_bounding_client_rect();
            let pixels = |length: f64| (length / zoom).clamp(1.0, 8_000.0) as u32;
            Frame { width: pixels(bounds.width()), height: pixels(bounds.height()) }
        });
        let frame = frame.unwrap_or(self.frame);
        let is_other = std::mem::replace(&mut self.frame, frame) != frame;
        self.views.measure() || is_other
    }

    /// True if the stage may have another size since this was asked last.
    pub fn has_other_room(
        &mut self,
        state: &LabState,
        has_views: bool,
        is_presented: bool,
    ) -> bool {
        let is_captioned = state.run.session().caption().is_some();
        let (view, has_panel) = (state.view_options.view, state.view_options.panel.is_some());
        let height = self.views.height();
        let room = (view, has_views, height, is_captioned, has_panel, is_presented);
        self.room.replace(room) != Some(room)
    }

    /// Nodes and messages change with every tick, what the nodes have with a step.
    pub fn draw(
        &mut self,
        state: &mut LabState,
        host: Option<&dyn LabHost>,
        pointer: &Pointer,
        look: Option<Look>,
    ) {
        let kind = host.map_or(Beside::All, LabHost::beside);
        if let Some(look) = look {
            (look.prepare)(&mut self.views, state, self.frame, kind);
        }
        self.views.draw(state);
        let options = &state.view_options;
        // Only the node that the panel is about is marked.
        let selected = options.panel.map(|_| options.inspected_node);
        let (scene, clock) = state.on_stage();
        let params = StageParams { frame: self.frame, clock, selected, beside: kind };
        let mut shapes = state.run.stage().shapes(scene, params);
        pointer.show(&mut shapes);
        stage::set_tab_stop(&mut shapes, options.selected);
        shapes.splice(0..0, self.views.quorums.iter().cloned());
        if let Some(host) = host {
            host.highlight(state, &mut shapes);
        }
        self.shapes = Rc::new(shapes);
        let key = (scene.clone(), self.frame, options.selected);
        // A host may light other targets without a step.
        let may_be_lit = host.is_some() && !state.playback.is_moving();
        if may_be_lit || self.beside_of.as_ref() != Some(&key) {
            // While it plays, the scene that was drawn last is the one before.
            let drawn = self.beside_of.as_ref().map(|(scene, ..)| scene);
            let before = state.run.shown.before.as_ref().or(drawn);
            let before = before.filter(|before| before.step + 1 == scene.step);
            let (stage, seen) =
                (state.run.stage(), Seen { selected: key.2, before: before.map(|it| &**it) });
            let mut beside = (stage.beside)(scene, &(stage.layout)(scene, self.frame, kind), seen);
            if let Some(host) = host {
                host.highlight(state, &mut beside);
            }
            self.beside = Rc::new(beside);
            self.beside_of = Some(key);
        }
    }

    /// The place of a target on the stage.
    pub fn place(&self, target: Target) -> Option<Point> {
        let key = target.to_string();
        Some(self.shapes.iter().find(|shape| shape.key == key)?.at)
    }
}
