//! An element whose size the style sheet decides, and for which a picture has to be drawn to fit.

use quorarium_core::picture::Frame;
use web_sys::Element;
use yew::NodeRef;

pub struct Measured {
    pub node: NodeRef,
    /// The size in CSS pixels, before any scaling by the presenter.
    pub size: Frame,
}

impl Default for Measured {
    fn default() -> Measured {
        Measured::new(0, 0)
    }
}

impl Measured {
    /// An element that is assumed to have this size until it has been measured.
    pub fn new(width: u32, height: u32) -> Measured {
        Measured { node: NodeRef::default(), size: Frame { width, height } }
    }

    /// Measures the element, if it is visible. Returns true if its size has changed.
    pub fn measure(&mut self) -> bool {
        let Some(element) = self.node.cast::<Element>().filter(|it| it.client_width() > 0) else {
            return false;
        };
        let pixels = |length: i32| length.clamp(1, 8_000).unsigned_abs();
        let size = Frame {
            width: pixels(element.client_width()),
            height: pixels(element.client_height()),
        };
        std::mem::replace(&mut self.size, size) != size
    }
}
