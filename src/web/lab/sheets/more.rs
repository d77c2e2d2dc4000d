//! The More sheet, which holds the toolbar's controls that a phone has no room for.

use crate::language::tr;
use crate::web::lab::state::LabState;
use crate::web::lab::toolbar::{branch, toolbar};
use crate::web::player::header::present_and_share;
use yew::prelude::*;

pub fn more(state: &LabState) -> Html {
    let toolbar = toolbar(state);
    html! {
        <>
            { toolbar.center }
            if state.run.shown.branches.len() > 1 { <p class="ways"><b>{ tr!("Branches") }</b>{ branch(state) }</p> }
            <div class="tools">{ toolbar.tools }{ present_and_share(toolbar.can_present) }</div>
        </>
    }
}
