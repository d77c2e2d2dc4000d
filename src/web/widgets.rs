//! Small parts that know no page: fields, icons, pictures, dialogs and the playback controls.

pub mod field;
pub mod icon;
pub mod memo;
pub mod root;
pub mod sheet;
pub mod shell;
pub mod still_buttons;
pub mod svg;
pub mod transport;
