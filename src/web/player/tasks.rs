//! The commands that work on every page: copying the link, saving and opening files, and searching.

use super::address::{self, Addressed, TOO_LONG};
use super::component::Player;
use crate::web::action::CommonTask;
use crate::web::browser::{files, location};
use quorarium_core::link::Query;
use quorarium_engine::translation::{lookup, msg, tr};
use web_sys::File;

pub const SAVE_INSTEAD: &str =
    msg!("The browser blocked access to the clipboard. Save the run to a file instead.");

impl Player {
    pub fn run(&mut self, task: CommonTask) {
        self.shell().outcome.clear();
        match task {
            CommonTask::Dismiss => self.shell().notice.clear(),
            CommonTask::Search(words) => *self.shell().search = words,
            CommonTask::OpenFile => files::chosen().into_iter().for_each(|it| self.read_file(it)),
            CommonTask::Save => {
                let name = self.page.file_name().unwrap_or_else(|| self.stem() + ".scenario");
                self.page.script().iter().for_each(|text| files::save(&name, text));
            }
            // The click may have ended an edit, whose report that the address has changed is still in the queue.
            CommonTask::CopyLink => self.remote.change(Player::copy_link),
        }
    }

    /// Copies the link at once if it is ready, because some browsers allow that only during a click.
    fn copy_link(&mut self) {
        let remote = self.remote.clone();
        let copy = move |address: Option<String>| match address {
            Some(address) => remote.copy(&(location::page() + &address), SAVE_INSTEAD),
            None => remote.report(lookup(TOO_LONG)),
        };
        match (self.pause(), self.address.fresh_link()) {
            (false, Some(address)) => copy(Some(address)),
            _ => {
                let then = move |it: &Addressed| copy(it.link());
                self.update_address(None, Some(Box::new(then)));
            }
        }
    }

    /// The name of the files that the page is saved as, without an extension.
    pub fn stem(&self) -> String {
        let path = self.address.text().unwrap_or_default();
        Query::split(path).0.trim_matches(['#', '/']).replace('/', "-")
    }

    /// True if the page opens the texts of scenarios.
    pub(crate) fn opens_texts(&self) -> bool {
        self.page.file_name().is_some() || self.page.script().is_some()
    }

    pub fn read_file(&self, file: File) {
        let remote = self.remote.clone();
        yew::platform::spawn_local(async move {
            // A trace opens as a scenario, and saving that must not replace the trace.
            let name = file.name().trim_end_matches(".gz").replace(".jsonl", ".scenario");
            let text = match (address::CODE.load)().await {
                Ok(loaded) => (loaded.code.read_file)(file).await,
                Err(_) => Err(tr!("Couldn't read \"{name}\" as a text file.", name)),
            };
            remote.change(move |player| {
                let opened = player.page.open_file(text.map(|text| (name, text)));
                player.shown.notice = opened.err().unwrap_or_default();
                player.acted();
            });
        });
    }
}
