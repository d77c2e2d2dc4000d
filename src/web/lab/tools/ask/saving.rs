//! Keeps the question, and a run that starts from the grid, in the browser's storage.

use super::asking::Command;
use super::job;
use crate::web::lab::live::LiveLab;
use crate::web::lab::live::links::save_edit;
use crate::web::storage::saved_work;

/// Updates the panel. It begins with the protocol's saved question, and saves every change.
pub fn update(lab: &mut LiveLab) {
    let form = format!("question/{}", lab.state.run.session().protocol());
    let explorer = &mut lab.state.explorer;
    if !std::mem::replace(&mut explorer.is_resumed, true) {
        explorer.queue.insert(0, Command::Resume(saved_work().form(&form)).to_string());
    }

    job::update(lab);

    let asking = &mut lab.state.explorer.asking;
    if std::mem::take(&mut asking.is_unsaved) {
        saved_work().save_form(&form, &asking.draft.record(&asking.topics).to_string());
    }
    save_edit(&mut lab.state, &lab.handle);
}
