//! Saves the work that a page's address does not hold, and hands it back when the reader returns.
//!
//! It is stored under an id in `history.state`, because the browser has already left the history entry by the time that the page
//! hears of it. A lesson also has a `Keeper`, which stores the work with its part, for Resume and for the course's Continue.

use super::component::{Message, Player};
use super::page::{Keeper, Mode};
use crate::web::crash;
use crate::web::storage::saved_work;
use gloo_timers::callback::Timeout;
use quorarium_core::link::Query;

/// The name under which the work of a visit is saved.
const WORK: &str = "work";

/// How long the work waits after an action, in milliseconds, because it can include a whole run.
const REST_MS: u32 = 500;

#[derive(Default)]
pub(super) struct Unfinished {
    /// False until the page has taken back its earlier work, which must not be overwritten before.
    is_resumed: bool,
    /// True once the page has been presented. A lecturer's detours are no reader's work.
    was_presented: bool,
    rest: Option<Timeout>,
}

impl Player {
    /// Hands the page its earlier work as soon as the page has opened.
    pub fn resume(&mut self) {
        let is_presenting = *self.shell().is_presenting;
        self.unfinished.was_presented |= is_presenting;
        if self.unfinished.is_resumed || self.remote.page.mode != Mode::Alone || self.page.is_busy()
        {
            return;
        }
        self.unfinished.is_resumed = true;

        let visit = self.visit_id();
        let kept = || self.keeper()?.earlier_work();
        let earlier = saved_work().of_visit(&visit, WORK).or_else(kept);

        // Work that crashes the page must not do so again after every reload.
        self.store_work("", true);
        if let Some(work) = earlier {
            self.page.resume(&Query::parse(&work));
            self.page.refresh();
            self.save_work();
        }

        if self.has_private_address() {
            self.address_changed();
        }
    }

    pub(crate) fn save_work_soon(&mut self) {
        let send = self.remote.send.clone();
        self.unfinished.rest = Some(Timeout::new(REST_MS, move || send.emit(Message::SaveWork)));
    }

    pub(crate) fn save_work(&self) {
        self.save_work_as(true);
    }

    fn save_work_as(&self, is_active: bool) {
        if self.unfinished.is_resumed
            && !crash::has_panicked()
            && let Some(work) = self.page.unfinished()
        {
            // Until a new run has its own entry of the history, the work there is that of the run which Back returns to.
            let work = work.to_string();
            if !(work.is_empty() && is_active && self.address.is_behind) {
                self.store_work(&work, is_active);
            }
        }
    }

    fn store_work(&self, work: &str, is_active: bool) {
        saved_work().save_for_visit(&self.visit_id(), WORK, work);
        self.keeper().iter().for_each(|keeper| keeper.save(work, is_active));
    }

    fn keeper(&self) -> Option<&dyn Keeper> {
        self.remote.page.keeper.as_deref().filter(|_| !self.unfinished.was_presented)
    }

    /// Saves everything at once, because the reader is leaving the page.
    pub fn leave(&self) {
        if self.unfinished.is_resumed && !crash::has_panicked() {
            self.save_work_as(false);
            self.save_address();
        }
    }
}
