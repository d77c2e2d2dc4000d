//! The Multi-Raft page, on its own or next to the text of a lesson.
//!
//! Its positions are times in microseconds. A run with thousands of replicas cannot be checkpointed, so acting in the
//! past, or switching to another branch, simulates the run again from its start.

mod address;
mod clock;
mod command;
mod dialogs;
mod gauge;
mod layout;
mod page;
mod panel;
mod plain;
mod runs;
mod squares;
mod views;

pub use page::MultiRaftPage;
pub use plain::icon_of;
pub use runs::refusal;

use super::browser::lazy::lazy;
use super::player::page::Page;
use super::player::player;
use quorarium_core::assets::live::style_sheets;
use yew::prelude::*;

pub const STYLE: &str =
    style_sheets!("fleet.css", "fleet-pictures.css", "editor.css", "bubble.css");

lazy!(CODE: fn(&Page, &str, &str) -> Html, fleet_after_scenarios, STYLE, alone);

fn alone(page: &Page, _: &str, query: &str) -> Html {
    player(page, query, |remote, query| Box::new(MultiRaftPage::open(remote, query)))
}
