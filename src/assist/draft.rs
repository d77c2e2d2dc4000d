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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_draft_of_version_1_keeps_opening() {
        assert_eq!(storage_name("lab/raft"), "quorarium-draft:lab/raft");
        let stored = "quorarium draft 1\ncluster raft 3\ncrash F\n";
        assert_eq!(decode(stored), Some("cluster raft 3\ncrash F\n"));
        assert_eq!(decode(&encode("")), Some(""));
        assert_eq!(decode(""), None);
        assert_eq!(decode("quorarium draft 2\ncluster raft 3"), None);
    }
}
