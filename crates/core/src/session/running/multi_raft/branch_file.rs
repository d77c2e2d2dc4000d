//! The branches of a Multi-Raft run in its file. The file is the scenario of the current branch, so that it runs everywhere.
//! The others follow in comments:
//!
//! ```text
//! #: branches 1
//! #: branch main
//! #:   cluster multi-raft stores=3
//! #: current from 3 s
//! ```

const HEAD: &str = "#: branches 1";
const BRANCH: &str = "#: branch ";
const CURRENT: &str = "#: current ";
const LINE: &str = "#:   ";

/// A branch's name, and its text unless it is the current one.
pub type Listed = (String, Option<String>);

/// The file for a run with these branches.
pub fn write(current: &str, branches: &[Listed]) -> String {
    if branches.len() < 2 {
        return current.to_string();
    }

    let mut file = format!("{}\n\n{HEAD}\n", current.trim_end());
    for (name, text) in branches {
        file += &format!("{}{name}\n", if text.is_some() { BRANCH } else { CURRENT });
        file.extend(
            text.iter().flat_map(|text| text.lines()).map(|line| format!("{LINE}{line}\n")),
        );
    }
    file
}

/// The text of the current branch, and all branches. There are none unless exactly one of them is the current one.
pub fn read(file: &str) -> (String, Vec<Listed>) {
    let (mut current, mut branches) = (String::new(), Vec::<Listed>::new());
    let mut is_listing = false;

    for line in file.lines() {
        if line.trim_end() == HEAD {
            is_listing = true;
        } else if !is_listing || !line.starts_with("#:") {
            current += &format!("{line}\n");
        } else if let Some(name) = line.strip_prefix(BRANCH) {
            branches.push((name.to_string(), Some(String::new())));
        } else if let Some(name) = line.strip_prefix(CURRENT) {
            branches.push((name.to_string(), None));
        } else if let Some((_, Some(text))) = branches.last_mut() {
            *text += &format!("{}\n", line.strip_prefix(LINE).unwrap_or(&line[2..]));
        }
    }

    if branches.iter().filter(|(_, text)| text.is_none()).count() != 1 {
        return (file.to_string(), Vec::new());
    }
    (format!("{}\n", current.trim_end()), branches)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::running::multi_raft::MultiRaftSession;

    const FILE: &str =
        include_str!("../../../../../../tests/data/frozen/multi-raft-branches-format1.scenario");

    #[test]
    fn a_file_of_format_1_has_every_branch_and_runs_as_its_current_one() {
        let (current, branches) = read(FILE);
        let main = "cluster multi-raft stores=3 ranges=2\n\n# Wait.\nrun 5s\n".to_string();
        assert_eq!(branches, [("main".to_string(), Some(main)), ("from 3 s".to_string(), None)]);
        assert_eq!(write(&current, &branches), FILE);

        let end = |text: &str| MultiRaftSession::run(text, None).unwrap().fingerprint();
        assert_eq!(end(FILE), end(&current));
    }

    #[test]
    fn a_line_that_was_added_below_the_branches_belongs_to_the_current_one() {
        assert!(read(&format!("{FILE}crash s2\n")).0.ends_with("crash s2\n"));
    }

    #[test]
    fn a_file_without_branches_stays_as_it_is() {
        for text in ["cluster multi-raft\n#: branch x", "cluster multi-raft\n#: branches 1\n"] {
            assert_eq!(read(text), (text.to_string(), Vec::new()));
        }
    }
}
