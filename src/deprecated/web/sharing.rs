//! The methods with which a lab made its own address and ran tasks that were given as text. The player now does both.

use crate::web::action::{CommonTask, Sheet};
use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::BrowserEffect;
use crate::web::lab::state::sharing::address::TOO_LONG;
use quorarium_core::language::lookup;
use quorarium_core::link::{Link, TEXT_MAX};

impl LabState {
    /// Carries out a task that is given as text, and returns the part of it that only the browser can do.
    pub fn run_task(&mut self, words: &str) -> BrowserEffect {
        if let Ok(task) = words.parse() {
            return self.run_lab_task(task);
        }
        self.refusal.clear();
        self.sharing.outcome.clear();
        if words == "text" {
            self.sharing.text = Some(self.run.session().to_whole_scenario());
        }
        words.parse().map_or(BrowserEffect::Nothing, |task| self.run_common_task(task))
    }

    fn run_common_task(&mut self, task: CommonTask) -> BrowserEffect {
        match task {
            CommonTask::CopyLink => {
                if let Some(address) = &self.sharing.host_address {
                    return BrowserEffect::Copy(address.clone());
                }
                if self.playback.is_playing {
                    self.pause();
                    self.sharing.address.text = None;
                }
                self.copy_link()
            }
            CommonTask::Save => BrowserEffect::Save(self.file_name(), self.file_text()),
            CommonTask::OpenFile => BrowserEffect::Read,
            CommonTask::Search(words) => self.sharing.search.find(&self.run, &words),
            CommonTask::Dismiss => {
                self.sharing.notice.clear();
                self.sharing.withheld = None;
                BrowserEffect::Nothing
            }
        }
    }

    /// Copies the link, or remembers to do so once it is ready.
    pub(crate) fn copy_link(&mut self) -> BrowserEffect {
        let address = &mut self.sharing.address;
        address.is_awaited = address.text.is_none();
        match &address.text {
            Some(Ok(link)) => return BrowserEffect::Copy(link.clone()),
            Some(Err(problem)) => self.sharing.outcome = lookup(problem).to_string(),
            None => {}
        }
        BrowserEffect::Nothing
    }

    /// True if a text is short enough to compress into a link.
    pub fn may_be_packed(text: &str) -> bool {
        text.len() <= TEXT_MAX
    }

    /// Stores the finished link or its error. Returns whether the link needs a new entry in the browser's history, and its
    /// URL fragment.
    pub fn addressed(
        &mut self,
        page: &str,
        made: Result<Link, &'static str>,
    ) -> Option<(bool, String)> {
        let fragment = made.and_then(|link| link.address(page, &self.path()).ok_or(TOO_LONG));
        let parameters = self.parameters();
        let [shared, local] = [parameters.shared, parameters.local].map(|query| {
            String::from_iter(query.parameters().iter().map(|added| format!("&{}", added.text())))
        });
        let fragment = fragment.map(|address| address + &shared);
        self.sharing.address.text = Some(fragment.clone().map(|it| format!("{page}{it}")));
        let entry = (self.needs_new_entry(), fragment.ok()? + &local);
        self.enter_branch();
        Some(entry)
    }

    /// True if an open sheet or the clipboard needs the link immediately, rather than when the reader next pauses.
    pub fn wants_address(&self) -> bool {
        let address = &self.sharing.address;
        (address.is_awaited || self.view_options.sheet.is_some_and(Sheet::needs_address))
            && address.text.is_none()
    }
}
