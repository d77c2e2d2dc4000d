//! What all pages have in common: the header, its menus, search and sharing, and the player.
//!
//! A page implements [`Playable`], and [`player`] draws it. The player owns the address bar, the sheets, the playback
//! controls, the keys, the animation frames, presenter mode and embedding. The lab is a component of its own, because its
//! state is part of the public API, but it is built from the same parts.

pub mod address;
mod address_bar;
mod component;
mod embedded;
mod handle;
pub mod header;
pub mod keys_sheet;
mod layout;
pub mod menus;
pub mod page;
mod playable;
pub mod search;
pub mod share;
mod sheets;
mod slides;

pub use component::player;
pub use handle::{Handle, Remote};
pub use playable::{Caption, Playable, Playhead, Snapshot, document, unhandled};
