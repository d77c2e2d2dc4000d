//! The rule that decides which pages a language file can show.

use super::INTERFACE;

/// The sections that every page needs.
const SHARED: [&str; 4] = [INTERFACE, "simulation", "titles", "options"];

/// Each service, with the protocol that it runs on.
const SERVICES: [(&str, &str); 2] = [("etcd", "raft"), ("zookeeper", "zab")];

/// The endings of the sections that hold a protocol's long prose, which is shown outside the pictures.
const PROSE: [&str; 2] = ["-rules", "-captions"];

/// A section of the template, with the number of its rows and the rows that a file does not translate.
pub(super) type Progress = (String, usize, Vec<String>);

/// The subjects that a file covers.
///
/// A few rows may be missing, so that a release with new sentences does not turn an existing translation off. A file in the
/// format of an earlier release gets more leeway, because many of today's rows were not in its template.
pub(super) fn covered(sections: &[Progress], is_earlier_format: bool) -> Vec<&str> {
    let percent = if is_earlier_format { 50 } else { 90 };
    let is_translated = |name: &str| {
        let mut own = sections.iter().filter(|(section, ..)| {
            let ending = section.strip_prefix(name);
            ending == Some("") || !is_earlier_format && ending.is_some_and(|it| PROSE.contains(&it))
        });
        own.all(|(_, all, missing)| 100 * (all - missing.len()) >= percent * all)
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
