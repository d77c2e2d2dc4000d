//! Short names for public paths, which keep the generated file small and readable.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The names given so far. Both targets share them, so that the same check has the same text for both.
#[derive(Default)]
pub struct Names {
    paths_by_name: RefCell<BTreeMap<String, String>>,
}

impl Names {
    /// The names that earlier checks import. They keep their meaning, so that an unchanged item
    /// gets the same check again.
    pub fn imported_by<'a>(lines: impl IntoIterator<Item = &'a str>) -> Names {
        let imports = lines.into_iter().filter_map(|line| {
            let import = line.strip_prefix("use ::")?.strip_suffix(';')?;
            let path = import.split(' ').next()?;
            let name = import.rsplit([' ', ':']).next()?;
            Some((name.to_owned(), path.to_owned()))
        });
        Names { paths_by_name: RefCell::new(imports.collect()) }
    }
}

/// The names that the checks for one target use.
pub struct Imports<'a> {
    names: &'a Names,
    lines: RefCell<BTreeSet<String>>,
}

impl<'a> Imports<'a> {
    pub fn new(names: &'a Names) -> Self {
        Imports { names, lines: RefCell::default() }
    }

    /// Imports a path under its shortest ending that is still free: `Message`, then `raft_Message`, and so on.
    pub fn name(&self, path: &str) -> String {
        let parts: Vec<&str> = path.split("::").collect();
        let mut paths = self.names.paths_by_name.borrow_mut();
        let name = (0..parts.len())
            .rev()
            .map(|start| parts[start..].join("_"))
            .find(|name| paths.entry(name.clone()).or_insert_with(|| path.to_owned()) == path)
            .expect("the whole path is unique");
        self.lines.borrow_mut().insert(match parts.last() == Some(&name.as_str()) {
            true => format!("use ::{path};"),
            false => format!("use ::{path} as {name};"),
        });
        name
    }

    /// The `use` declarations for the names that were asked for.
    pub fn lines(&self) -> BTreeSet<String> {
        self.lines.borrow().clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_names_of_earlier_releases_keep_their_paths() {
        let lines = ["use ::q::paxos::Message;", "use ::q::raft::Message as raft_Message;"];
        let names = Names::imported_by(lines);

        let imports = Imports::new(&names);
        assert_eq!(imports.name("q::new::raft::Message"), "new_raft_Message");
        assert_eq!(imports.name("q::raft::Message"), "raft_Message");
        assert_eq!(imports.name("q::paxos::Message"), "Message");
    }

    #[test]
    fn a_path_keeps_its_name_and_no_other_path_gets_it() {
        let names = Names::default();
        let (native, wasm) = (Imports::new(&names), Imports::new(&names));
        assert_eq!(native.name("q::paxos::Message"), "Message");
        assert_eq!(wasm.name("q::raft::Message"), "raft_Message");
        assert_eq!(wasm.name("q::paxos::Message"), "Message");
        let lines = ["use ::q::paxos::Message;", "use ::q::raft::Message as raft_Message;"];
        assert_eq!(wasm.lines(), lines.map(String::from).into());
    }
}
