//! The "Can this happen?" panel: its drawing, its worker and what it saves in the browser.

mod answer;
mod grid;
mod grounds;
pub(crate) mod history;
pub(crate) mod job;
mod leads;
mod list;
pub(crate) mod panel;
mod saving;
