//! Presenter mode: a lab or a lesson, legible from the back of a room, and a window of notes.
//!
//! The presenter is a host that takes the lab over, and passes on to the host before it: a lesson goes on below it. All
//! of it is fetched when it is first asked for. Code that needs no document is compiled natively too, and tested there.

pub mod font_size;
pub mod slides;
pub mod story;

#[cfg(target_arch = "wasm32")]
mod address;
#[cfg(target_arch = "wasm32")]
mod caption;
#[cfg(target_arch = "wasm32")]
mod dock;
#[cfg(target_arch = "wasm32")]
mod notes_channel;
#[cfg(target_arch = "wasm32")]
mod notes_window;
#[cfg(target_arch = "wasm32")]
mod page;
#[cfg(target_arch = "wasm32")]
mod presenter;

#[cfg(target_arch = "wasm32")]
use super::{action::UiAction, lab_host::LabHost};
#[cfg(target_arch = "wasm32")]
use std::rc::Rc;
#[cfg(target_arch = "wasm32")]
use yew::{Callback, Html};

/// Makes a presenter from the lab's present host, if it has one, and a callback that does actions.
#[cfg(target_arch = "wasm32")]
pub type Leads = fn(Option<Rc<dyn LabHost>>, Callback<UiAction>) -> Rc<dyn LabHost>;

/// The functions that are called from outside.
#[cfg(target_arch = "wasm32")]
#[derive(Clone, Copy)]
pub struct Presents {
    /// Makes the presenter of a lab.
    pub lab: Leads,
    /// Draws the window of notes.
    pub notes: fn() -> Html,
}

/// The functions of presenter mode.
#[cfg(target_arch = "wasm32")]
pub const PRESENTS: Presents = Presents { lab: presenter::presenter, notes: notes_window::notes };

/// The styles.
pub const STYLE: &str = include_str!("../../static/present.css");
