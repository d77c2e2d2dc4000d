//! The parts of which every picture is made, such as nodes, logs, messages and tallies, and the places that they take.

pub(super) mod attachment;
pub(super) mod client;
pub(crate) mod count;
pub(super) mod docks;
pub(super) mod figures;
pub(crate) mod font;
pub(super) mod free_space;
pub(super) mod gauges;
pub(crate) mod key;
pub mod layout;
pub(super) mod links;
pub mod message;
pub mod node;
pub mod partition;
pub(crate) mod pen;
mod ranking;
pub(super) mod rivals;
pub(crate) mod rows;
pub mod selection;
pub(crate) mod sign;
pub(super) mod table;
pub(crate) mod tally;
pub mod target;
mod values;
pub mod viewpoint;
mod votes;
