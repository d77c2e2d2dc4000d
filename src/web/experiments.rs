//! The Experiments page: an overview of the experiments, or one experiment next to its text.

mod figure;
mod job;
mod page;
mod settings;
mod strip;

use super::browser::lazy::lazy;
use super::browser::worker;
use super::player::page::Page;
use super::player::player;
use figure::{Figure, Room};
use quorarium_core::assets::live::style_sheets;
use quorarium_core::session::Session;
use quorarium_engine::protocol::time::Micros;
use yew::prelude::*;

const STYLE: &str =
    style_sheets!("cards.css", "experiment-pictures.css", "experiments.css", "editor.css");

/// The functions of the chunk.
#[derive(Clone, Copy)]
pub struct Experiments {
    /// Draws the page, from the name and the query in its address.
    pub page: fn(&Page, &str, &str) -> Html,
    /// Draws the plot of an experiment inside a lesson's text.
    pub figure: fn(AttrValue) -> Html,
    /// Draws the latency breakdown of a lesson's last write, in a wide and a narrow size.
    pub breakdown: fn(&Session, Micros) -> Option<[Html; 2]>,
    /// Runs an experiment in a worker.
    pub work: fn(),
}

lazy!(CODE: Experiments, experiments_after_scenarios, STYLE, Experiments { page, figure, breakdown: strip::breakdown, work: worker::work::<job::Job> });

fn page(page: &Page, name: &str, query: &str) -> Html {
    let name = name.to_string();
    player(page, query, move |remote, query| {
        Box::new(page::Experiments::open(remote, &name, &query))
    })
}

fn figure(text: AttrValue) -> Html {
    html! { <Figure key={&*text} text={text.clone()} room={Room::Prose} /> }
}
