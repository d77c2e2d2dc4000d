//! Small parts that know no page: fields, icons, pictures, dialogs and the text editor.

pub mod field;
pub mod header;
pub mod icon;
pub mod memo;
pub mod shell;
pub mod still_buttons;
pub mod svg;
