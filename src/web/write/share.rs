//! The Share dialog: a link with the code and the schedule, or a file if they do not fit.

use super::address::Shared;
use super::commands::Command;
use super::desk::Desk;
use crate::web::browser::files;
use crate::web::lab::state::LabState;
use crate::web::player::address::Snapshot;
use crate::web::player::share::Offer;
use quorarium_core::link::Link;
use quorarium_engine::translation::{msg, tr};
use yew::prelude::*;

const TOO_LONG: &str =
    msg!("The code and the run are too long to fit in a link. Save them to a file instead.");

impl Desk {
    fn shared(&self, state: &mut LabState) -> Shared {
        let waiting = self.runs.linked.as_ref().map(|(schedule, _)| schedule.clone());
        let schedule = self.runs.schedule(state).or(waiting);
        Shared {
            schedule: schedule.unwrap_or_else(|| self.exercise.run.clone()),
            code: Some(self.code().to_string()),
        }
    }

    /// The link to the code and the run. It leaves out whatever the exercise's own address already gives.
    pub(crate) fn snapshot(&self, state: &mut LabState) -> Snapshot {
        let mut shared = self.shared(state);
        shared.code.take_if(|code| *code == self.exercise.starter);
        let is_plain = shared.code.is_none() && shared.schedule == self.exercise.failing;
        // The step might not exist in the run of the edited code.
        let step =
            (self.runs.opened.is_some() && !self.is_lab_outdated()).then(|| state.run.step());
        Snapshot {
            text: (!is_plain).then(|| shared.text()),
            link: Link { step, ..Link::default() },
            too_long: Some(TOO_LONG),
            ..Snapshot::fixed(&self.place.address())
        }
    }

    fn stem(&self) -> String {
        self.place.name().replace('/', "-")
    }

    pub(crate) fn save_shared(&self, state: &mut LabState) {
        files::save(&format!("{}.scenario", self.stem()), &self.shared(state).text());
    }

    pub(crate) fn ways_to_share(&self, state: &LabState, has_link: bool) -> Offer {
        let save = html! {
            <button type="button" class={classes!("btn", (!has_link).then_some("pri"))} data-do={Command::SaveShared}>
                { tr!("Save code and run") }
            </button>
        };
        Offer {
            about: html! {
                if has_link {
                    <p class="dim">{ tr!("The link contains the code in the editor and the schedule in the lab. Whoever opens it keeps their own code.") }</p>
                } else {
                    <p>{ save.clone() }</p>
                }
            },
            stem: self
                .runs
                .opened
                .as_ref()
                .map(|_| format!("{}-{}", self.stem(), state.run.step())),
            text: html! {
                <>
                    <div class="ways">
                        <button type="button" class="btn" data-do={Command::SaveCode}>{ tr!("Save code") }</button>
                        if has_link { { save } }
                    </div>
                    <p class="dim">{ tr!("To open either file, drop it on this page.") }</p>
                </>
            },
            ..Offer::default()
        }
    }
}
