//! Keeps the question, the grid, and a run that starts from the grid in the browser's storage.

use super::job::{self, Searching};
use crate::web::lab::live::LiveLab;
use crate::web::lab::live::links::save_edit;
use crate::web::storage::saved_work;
use quorarium_core::link::Query;
use quorarium_core::tools::can_this_happen::grid::Grid;

/// Updates the panel. It begins with the protocol's saved question, and saves every change.
pub fn update(lab: &mut LiveLab, searching: &mut Option<Searching>) {
    let form = format!("question/{}", lab.state.run.session().protocol());
    lab.state.ask.resume_once(|| saved_work().form(&form));
    job::update(lab, searching);

    if let Some(record) = lab.state.ask.take_unsaved() {
        saved_work().save_form(&form, &record);
    }
    save_edit(&mut lab.state, &lab.handle);
}

pub fn save_grid(grid: &Grid) {
    saved_work().save_form(&grid.form(), &grid.record().to_string());
}

pub fn forget_grid(grid: &Grid) {
    saved_work().save_form(&grid.form(), "");
}

/// Fills the grid with what was last typed over the same starting state.
pub fn resume_grid(grid: &mut Grid) {
    grid.resume(&Query::parse(&saved_work().form(&grid.form())));
}
