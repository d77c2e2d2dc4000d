//! The scenarios, comparisons and experiments that the reader has typed.
//!
//! Each text is an entry named `quorarium-draft:PLACE#TAB-NUMBER`, where the place is the path of its page. Its first line is
//! `quorarium draft 2 KIND TIME`, and the text follows unchanged. Only the tab that created an entry changes its text, so tabs
//! cannot overwrite each other's work. No such text is ever removed to make room.
//!
//! Version 1 has only drafts, with the first line `quorarium draft 1`. Their names end with the place, or with `#1`, `#2` and
//! so on if they were set aside.

use super::Storage;
use std::iter::zip;

pub(super) const PREFIX: &str = "quorarium-draft:";

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    /// A text that has not been run. It comes back when its editor opens.
    Draft,
    /// A draft that another tab has continued or discarded. It comes back only in the tab that wrote it.
    Taken,
    /// A text that has been run.
    Run,
}

impl Kind {
    fn name(self) -> &'static str {
        match self {
            Kind::Draft => "draft",
            Kind::Taken => "taken",
            Kind::Run => "run",
        }
    }

    fn parse(name: &str) -> Option<Kind> {
        [Kind::Draft, Kind::Taken, Kind::Run].into_iter().find(|kind| kind.name() == name)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The place and the number, which identify the entry in an address.
    pub id: String,
    pub kind: Kind,
    /// The time of the last change, in milliseconds since 1970. In version 1, it is a small number that only gives the order.
    pub time: u64,
    pub text: String,
}

impl Entry {
    /// The path of the page that the text belongs to, such as `lab/raft`.
    pub fn place(&self) -> &str {
        self.id.split('#').next().unwrap_or_default()
    }
}

/// The saved texts, as one tab sees them at one time.
pub struct SavedWork<'a> {
    pub storage: &'a dyn Storage,
    pub tab: String,
    pub now: u64,
}

impl SavedWork<'_> {
    /// The entry with an id, unless there is none or a later release has written it.
    pub fn get(&self, id: &str) -> Option<Entry> {
        let stored = self.storage.read(&format!("{PREFIX}{id}"));
        let (head, text) = stored.strip_prefix("quorarium draft ")?.split_once('\n')?;
        let (kind, time) = if head == "1" {
            (Kind::Draft, id.split_once('#').map_or(Ok(u16::MAX.into()), |it| it.1.parse()))
        } else {
            let (kind, time) = head.strip_prefix("2 ")?.split_once(' ')?;
            (Kind::parse(kind)?, time.parse())
        };
        Some(Entry { id: id.to_string(), kind, time: time.ok()?, text: text.to_string() })
    }

    /// The entries of all pages of the same kind as `place`, such as all labs.
    pub fn around(&self, place: &str) -> Vec<Entry> {
        let section = place.split('/').next().unwrap_or_default();
        let names = self.storage.names();
        let ids = names.iter().filter_map(|name| name.strip_prefix(PREFIX));
        ids.filter(|id| id.starts_with(section)).filter_map(|id| self.get(id)).collect()
    }

    pub fn put(&self, entry: &Entry) {
        let Entry { id, kind, time, text } = entry;
        let stored = format!("quorarium draft 2 {} {time}\n{text}", kind.name());
        self.storage.write(&format!("{PREFIX}{id}"), &stored);
    }

    pub fn remove(&self, id: &str) {
        self.storage.write(&format!("{PREFIX}{id}"), "");
    }

    /// Saves a text that has been run, and returns its id. It replaces this tab's entry for `previous`, the text that it was
    /// made from, unless most of that text is gone.
    pub(crate) fn save_run(&self, place: &str, previous: &str, text: &str) -> String {
        let all = self.around(place);
        let run = |text: &str| all.iter().find(|it| it.kind == Kind::Run && it.text == text);
        let outdated = run(previous)
            .filter(|it| self.is_own(&it.id) && previous != text && retains_most(previous, text));
        if let Some(same) = run(text) {
            outdated.iter().for_each(|it| self.remove(&it.id));
            return same.id.clone();
        }
        let id = outdated.map_or_else(|| self.new_id(place), |it| it.id.clone());
        self.write(id, Kind::Run, text)
    }

    /// Saves the draft of an editor, and returns its id. `shown` is the id of the draft that the editor showed before the edit.
    pub(crate) fn save_draft(&self, place: &str, shown: Option<String>, text: &str) -> String {
        let own = shown.clone().filter(|id| self.is_own(id));
        if own.is_none() {
            shown.iter().for_each(|id| self.release_draft(id));
        }
        self.write(own.unwrap_or_else(|| self.new_id(place)), Kind::Draft, text)
    }

    /// The id of a draft with exactly this text.
    pub(crate) fn find_draft(&self, place: &str, text: &str) -> Option<String> {
        let mut all = self.around(place).into_iter();
        all.find(|it| it.kind != Kind::Run && it.text == text).map(|it| it.id)
    }

    /// Gives up a draft that was run or discarded. Another tab may still be working on its own draft, so that one is kept.
    pub(crate) fn release_draft(&self, id: &str) {
        match self.get(id).filter(|_| !self.is_own(id)) {
            Some(entry) => self.put(&Entry { kind: Kind::Taken, ..entry }),
            None => self.remove(id),
        }
    }

    /// The draft that an editor should show: the newest of this tab's, or of those in version 1. With `is_opening`, a tab that
    /// has no work of its own continues the newest draft of another tab, which has usually been closed.
    pub(crate) fn next_draft(&self, place: &str, is_opening: bool) -> Option<Entry> {
        let all = self.around(place);
        let takes_any = is_opening && !all.iter().any(|it| self.is_own(&it.id));
        let is_due = |it: &Entry| match it.kind {
            Kind::Draft => takes_any || self.is_own(&it.id) || tab_of(&it.id).is_none(),
            Kind::Taken => self.is_own(&it.id),
            Kind::Run => false,
        };
        all.into_iter().filter(|it| it.place() == place && is_due(it)).max_by_key(|it| it.time)
    }

    pub(super) fn write(&self, id: String, kind: Kind, text: &str) -> String {
        let entry = Entry { id, kind, time: self.now, text: text.to_string() };
        self.put(&entry);
        entry.id
    }

    fn is_own(&self, id: &str) -> bool {
        tab_of(id) == Some(&self.tab)
    }

    fn new_id(&self, place: &str) -> String {
        let mut ids = (self.now..u64::MAX).map(|number| format!("{place}#{}-{number}", self.tab));
        ids.find(|id| self.get(id).is_none()).unwrap_or_default()
    }
}

/// The tab that created an entry. Version 1 does not record it.
fn tab_of(id: &str) -> Option<&str> {
    Some(id.split_once('#')?.1.split_once('-')?.0)
}

/// True if at least half of the old text is still there, before and after the part that changed.
fn retains_most(old: &str, new: &str) -> bool {
    let is_same = |(one, other): &(u8, u8)| one == other;
    let start = zip(old.bytes(), new.bytes()).take_while(is_same).count();
    let end = zip(old.bytes().rev(), new.bytes().rev()).take_while(is_same).count();
    2 * (start + end).min(new.len()) >= old.len()
}
