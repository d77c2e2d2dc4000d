//! Small parts that know no page: buttons, fields, icons, pictures, dialogs, the text editor and the playback controls.

pub mod buttons;
pub mod dialog;
pub mod editor;
pub mod field;
pub mod icon;
pub mod loader;
pub mod map_links;
pub mod measured;
pub mod memo;
pub mod number_field;
pub mod root;
pub mod saved;
pub mod shell;
pub mod still_buttons;
pub mod svg;
pub mod transport;
