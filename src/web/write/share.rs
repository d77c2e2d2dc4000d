//! The Share dialog: a link with the code and the schedule, or a file if they do not fit.

use super::address::Shared;
use super::desk::Desk;
use super::mail::{Command, Event};
use crate::language::{msg, tr};
use crate::link::{LINK_MAX, Link};
use crate::web::browser::{files, location};
use crate::web::lab::host::HostShare;
use crate::web::lab::state::LabState;
use crate::web::player::address::packed;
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

    /// Starts to make the link. It leaves out whatever the exercise's own address already gives.
    pub fn make_link(&mut self, state: &mut LabState) {
        let mut shared = self.shared(state);
        shared.code.take_if(|code| *code == self.exercise.starter);
        let is_plain = shared.code.is_none() && shared.schedule == self.exercise.failing;
        // The step might not exist in the run of the edited code.
        let step =
            (self.runs.opened.is_some() && !self.is_lab_outdated()).then(|| state.run.step());
        let (place, link) = (self.place.clone(), Link { step, ..Link::default() });
        self.link = None;
        self.mail.spawn(async move {
            let link = if is_plain { Ok(link) } else { packed(&shared.text(), link).await };
            let url = link.map(|link| location::page() + &place.address_with(link.query()));
            Event::Linked(
                url.and_then(|url| Some(url).filter(|it| it.len() <= LINK_MAX).ok_or(TOO_LONG)),
            )
        });
    }

    fn stem(&self) -> String {
        self.place.name().replace('/', "-")
    }

    pub fn save_shared(&self, state: &mut LabState) {
        files::save(&format!("{}.scenario", self.stem()), &self.shared(state).text());
    }

    pub fn share(&self, state: &LabState) -> HostShare {
        let has_link = !matches!(self.link, Some(Err(_)));
        let save = html! {
            <button type="button" class={classes!("btn", (!has_link).then_some("pri"))} data-do={Command::SaveShared}>
                { tr!("Save code and run") }
            </button>
        };
        HostShare {
            address: self.link.clone(),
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
            own: html! {
                <>
                    <h3>{ tr!("As a file") }</h3>
                    <div class="ways">
                        <button type="button" class="btn" data-do={Command::SaveCode}>{ tr!("Save code") }</button>
                        if has_link { { save } }
                    </div>
                    <p class="dim">{ tr!("To open either file, drop it on this page.") }</p>
                </>
            },
        }
    }
}
