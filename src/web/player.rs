//! What all pages have in common: the header, its menus, search and sharing.

pub mod header;
pub mod keys_sheet;
pub mod menus;
pub mod page;
pub mod search;
pub mod share;
pub mod site;
