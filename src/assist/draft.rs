//! The format in which a text that has not been run is kept in the browser's storage.

/// The first line of a stored draft. It names the version of the format, and the text follows it unchanged.
const HEADER: &str = "quorarium draft 1\n";

/// The name in storage of the draft that an editor keeps under `key`.
pub fn storage_name(key: &str) -> String {
    format!("quorarium-draft:{key}")
}

pub fn encode(text: &str) -> String {
    format!("{HEADER}{text}")
}

/// The text of a stored draft, or `None` if nothing is stored or the version is unknown.
pub fn decode(stored: &str) -> Option<&str> {
    stored.strip_prefix(HEADER)
}

/// The stack of an editor's earlier drafts, each of which was set aside when a file or a link with errors took its place.
/// They are stored like any draft, under the keys `KEY#1`, `KEY#2` and so on.
pub struct Shelf<'a> {
    pub key: &'a str,
    /// Returns the text that is stored under a name, which is empty if there is none.
    pub read: &'a dyn Fn(&str) -> String,
    /// Stores a text under a name.
    pub write: &'a dyn Fn(&str, &str),
}

impl Shelf<'_> {
    pub fn push(&self, text: &str) {
        (self.write)(&self.name(self.count() + 1), &encode(text));
    }

    pub fn pop(&self) -> Option<String> {
        let name = self.name(self.count());
        let text = decode(&(self.read)(&name))?.to_string();
        (self.write)(&name, "");
        Some(text)
    }

    fn name(&self, number: usize) -> String {
        storage_name(&format!("{}#{number}", self.key))
    }

    fn count(&self) -> usize {
        (1..usize::MAX).take_while(|number| !(self.read)(&self.name(*number)).is_empty()).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::RefCell;
    use std::collections::BTreeMap;

    #[test]
    fn drafts_that_were_set_aside_come_back_newest_first() {
        let storage = RefCell::new(BTreeMap::<String, String>::new());
        let read = |name: &str| storage.borrow().get(name).cloned().unwrap_or_default();
        let write = |name: &str, text: &str| {
            storage.borrow_mut().insert(name.into(), text.into());
        };
        let shelf = Shelf { key: "lab/raft", read: &read, write: &write };
        shelf.push("first");
        shelf.push("second");
        assert_eq!(read("quorarium-draft:lab/raft#1"), encode("first"));
        assert_eq!(shelf.pop().as_deref(), Some("second"));
        assert_eq!(shelf.pop().as_deref(), Some("first"));
        assert_eq!(shelf.pop(), None);
    }

    #[test]
    fn a_draft_of_version_1_keeps_opening() {
        assert_eq!(storage_name("lab/raft"), "quorarium-draft:lab/raft");
        let stored = include_str!("../../tests/data/frozen/draft-format1.txt");
        assert_eq!(decode(stored), Some("cluster raft 3\ncrash F\n"));
        assert_eq!(decode(&encode("")), Some(""));
        assert_eq!(decode(""), None);
        assert_eq!(decode("quorarium draft 2\ncluster raft 3"), None);
    }
}
