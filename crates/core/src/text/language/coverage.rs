//! The rule that decides which pages a language file can show.

use super::INTERFACE;

/// The sections that every page needs.
const SHARED: [&str; 4] = [INTERFACE, "simulation", "titles", "options"];

/// Each service, with the protocol that it runs on.
const SERVICES: [(&str, &str); 2] = [("etcd", "raft"), ("zookeeper", "zab")];

/// The endings of the sections that hold a protocol's long prose, which is shown outside the pictures.
const PROSE: [&str; 2] = ["-rules", "-captions"];

/// The number of rows that each section had in the first release with format 2.
const RELEASED_ROWS: &[(&str, usize)] = &[
    ("interface", 1096),
    ("simulation", 107),
    ("titles", 183),
    ("options", 54),
    ("compare-page", 83),
    ("course-page", 398),
    ("etcd", 308),
    ("etcd-captions", 25),
    ("etcd-rules", 195),
    ("find-page", 254),
    ("multi-paxos", 113),
    ("multi-paxos-captions", 16),
    ("multi-paxos-rules", 96),
    ("multi-raft-page", 255),
    ("paxos", 103),
    ("paxos-captions", 12),
    ("paxos-rules", 106),
    ("practice-page", 297),
    ("raft", 267),
    ("raft-captions", 108),
    ("raft-rules", 198),
    ("register", 26),
    ("register-captions", 5),
    ("register-rules", 12),
    ("services-page", 62),
    ("speed-page", 124),
    ("write-page", 109),
    ("zab", 209),
    ("zab-captions", 24),
    ("zab-rules", 166),
    ("zookeeper", 192),
    ("zookeeper-captions", 25),
    ("zookeeper-rules", 146),
];

fn released_rows(section: &str) -> Option<usize> {
    RELEASED_ROWS.iter().find(|(name, _)| *name == section).map(|(_, all)| *all)
}

/// True if this many rows were enough for a section in that release.
pub(super) fn was_enough(section: &str, rows: usize) -> bool {
    released_rows(section).is_some_and(|all| 10 * rows >= 9 * all)
}

/// A section of the template, with the number of its rows and the rows that a file does not translate.
pub(super) type Progress = (String, usize, Vec<String>);

/// The subjects that a file covers.
///
/// A few rows may be missing. A file that was written for an earlier release needs only half as many rows as that release had,
/// so that adding rows never puts it out of use. That applies to every section of a file in the earlier format, and to the `released` sections,
/// in which the file has enough rows for the template of an earlier release.
pub(super) fn covered<'s>(
    sections: &'s [Progress],
    is_earlier_format: bool,
    released: &[String],
) -> Vec<&'s str> {
    let is_enough = |(section, all, missing): &Progress| {
        let rows = all - missing.len();
        match is_earlier_format || released.contains(section) {
            true => 2 * rows >= released_rows(section).map_or(*all, |it| it.min(*all)),
            false => 10 * rows >= 9 * all,
        }
    };
    let is_translated = |name: &str| {
        let mut own = sections.iter().filter(|(section, ..)| {
            let ending = section.strip_prefix(name);
            ending == Some("") || !is_earlier_format && ending.is_some_and(|it| PROSE.contains(&it))
        });
        own.all(is_enough)
    };
    let is_covered = |name: &&str| {
        let below = SERVICES.iter().filter(|(service, _)| service == name);
        let below = below.flat_map(|(_, protocol)| [*protocol, "services-page"]);
        SHARED.into_iter().chain(below).chain([*name]).all(is_translated)
    };
    let is_subject = |name: &&str| {
        !SHARED[1..].contains(name)
            && *name != "services-page"
            && !PROSE.iter().any(|it| name.ends_with(it))
    };
    sections.iter().map(|(name, ..)| name.as_str()).filter(is_subject).filter(is_covered).collect()
}
