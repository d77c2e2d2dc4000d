//! Work that is not a scenario of its own, and that the list of saved texts leaves out.
//!
//! It is stored as drafts of three places that are not pages. `form/NAME#TAB` is a form that the
//! reader has filled in. `visit/NAME#VISIT` belongs to one entry of the browser's history, so a
//! reload and the Back button return to it, but a link does not. `part/NAME` belongs to a part of
//! a lesson, and `local.js` gives up its room to anything else.

use super::saved::{Entry, Kind, SavedWork};

/// The most entries and bytes that are kept of the forms, of the visits and of the parts. No page can
/// tell which tabs and history entries still exist, so the oldest go first.
const ENTRIES_MAX: usize = 200;
const BYTES_MAX: usize = 1 << 20;

impl SavedWork<'_> {
    /// The contents of a form in this tab, or else in the tab that changed the form last.
    pub fn form(&self, name: &str) -> String {
        let place = format!("form/{name}");
        let own = format!("{place}#{}", self.tab);
        let all = self.around(&place).into_iter().filter(|it| it.place() == place);

        all.max_by_key(|it| (it.id == own, it.time)).map(|it| it.text).unwrap_or_default()
    }

    /// Saves a form. An empty one is saved too, or that of another tab would take its place.
    pub(crate) fn save_form(&self, name: &str, text: &str) {
        self.write_within_limits(format!("form/{name}#{}", self.tab), text);
    }

    /// A text that was saved for a visit.
    pub(crate) fn of_visit(&self, visit: &str, name: &str) -> Option<String> {
        self.get(&visit_id(visit, name)).map(|it| it.text)
    }

    /// Saves a text for a visit, or removes it if it is empty. Returns its id.
    pub(crate) fn save_for_visit(&self, visit: &str, name: &str, text: &str) -> String {
        let id = visit_id(visit, name);
        match text {
            "" => self.remove(&id),
            _ => self.write_within_limits(id.clone(), text),
        }

        id
    }

    /// The work that the reader has left in a part of a lesson.
    pub(crate) fn of_part(&self, name: &str) -> Option<Entry> {
        self.get(&format!("part/{name}"))
    }

    /// Saves the work in a part, or removes it if it is empty.
    pub(crate) fn save_for_part(&self, name: &str, text: &str) {
        let id = format!("part/{name}");
        match text {
            "" => self.remove(&id),
            _ => self.write_within_limits(id, text),
        }
    }

    fn write_within_limits(&self, id: String, text: &str) {
        if self.get(&id).is_none() {
            let mut others = self.around(&id);
            while (others.len() >= ENTRIES_MAX
                || is_too_large(others.iter().map(|it| it.text.len())))
                && let Some(oldest) = (0..others.len()).min_by_key(|at| others[*at].time)
                && others[oldest].time < self.now
            {
                self.remove(&others.swap_remove(oldest).id);
            }
        }

        self.write(id, Kind::Draft, text);
    }
}

/// The largest entry does not count, or one long run would evict all others, and then itself.
fn is_too_large(sizes: impl Iterator<Item = usize> + Clone) -> bool {
    sizes.clone().sum::<usize>() - sizes.max().unwrap_or_default() > BYTES_MAX
}

fn visit_id(visit: &str, name: &str) -> String {
    format!("visit/{name}#{visit}")
}
