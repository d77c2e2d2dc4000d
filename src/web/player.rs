//! The one shell of every page: the header, its menus, search and sharing, and the player.
//!
//! A page implements [`Playable`], and [`player`] draws it. The player owns the address bar, the sheets, the playback
//! controls, the keys, the animation frames, the downloads of chunks, presenter mode and embedding.
//!
//! A page can be built around another one, and inherits the methods that it does not implement. The lab's page, a lesson, an
//! exercise and the start page's cluster each own a `LiveLab`, and a Multi-Raft lesson owns the Multi-Raft page. A page changes its
//! lab directly, and the lab never calls back. Work that finishes later returns through a `Handle`.

pub(crate) mod address;
mod address_bar;
mod component;
pub(crate) mod dialogs;
mod embedded;
mod focused_button;
mod handle;
pub(crate) mod header;
mod keys_sheet;
mod layout;
mod menus;
pub(crate) mod page;
mod playable;
pub(crate) mod presenter;
mod recovery;
mod report_sheet;
mod search;
pub(crate) mod share;
mod shell;
mod story_images;
mod tasks;
mod trace_file;
mod unfinished;

pub use address_bar::resume_address;
pub use component::{lasting_player, player};
pub use handle::{Handle, Remote};
pub(crate) use playable::built_around;
pub use playable::{Caption, Layout, Playable, Playhead, Steps, bare, document, find, unhandled};
pub use shell::Shell;
pub use tasks::SAVE_INSTEAD;
