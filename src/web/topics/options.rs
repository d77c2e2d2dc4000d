//! The names and topics under which Settings lists the options. Scenarios and links use the options'
//! keys instead.

use super::Topic;
use quorarium_core::catalog::about;
use quorarium_engine::protocol::about::OptionTopic;
use quorarium_engine::translation::{lookup, msg};

pub const NETWORK: &str = msg!("Network");
pub const TIMERS: &str = msg!("Timers");

const HEADINGS: [(OptionTopic, &str); 7] = [
    (OptionTopic::Network, NETWORK),
    (OptionTopic::Timers, TIMERS),
    (OptionTopic::Disk, msg!("Disk and snapshots")),
    (OptionTopic::Clients, msg!("Clients and load")),
    (OptionTopic::Election, msg!("Leader election")),
    (OptionTopic::Replication, msg!("Log replication")),
    (OptionTopic::Other, msg!("Protocol options")),
];

/// The English name and the topic of an option. One that no `about.rs` lists is shown by its key.
fn described(protocol: &str, key: &'static str) -> (&'static str, OptionTopic) {
    let row = about::options().rows_for(protocol).find(|(known, ..)| *known == key);
    row.map_or((key, OptionTopic::Other), |&(_, name, topic)| (name, topic))
}

/// The name of the option with this key.
pub fn name(protocol: &str, key: &'static str) -> &'static str {
    lookup(described(protocol, key).0)
}

/// Groups options, each of which is given with its key. Topics without options are left out.
pub fn group<T>(protocol: &str, options: impl Iterator<Item = (&'static str, T)>) -> Vec<Topic<T>> {
    let mut groups = Vec::from(HEADINGS.map(|(_, heading)| (heading, Vec::new())));
    for (key, option) in options {
        let (_, topic) = described(protocol, key);
        let index = HEADINGS.iter().position(|(known, _)| *known == topic);
        groups[index.unwrap_or(HEADINGS.len() - 1)].1.push(option);
    }

    groups.retain(|(_, options)| !options.is_empty());
    groups
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_core::catalog;
    use quorarium_core::session::opening::open::open_scenario;
    use quorarium_engine::protocol::options::OptionKind;

    #[test]
    fn every_option_in_settings_has_a_name() {
        for entry in catalog::entries() {
            let session = open_scenario(&format!("cluster {} 3", entry.name)).unwrap().session;
            for (option, _) in session.options() {
                let is_named = name(entry.name, option.name) != option.name;
                assert!(is_named || option.kind == OptionKind::Quorum, "{}", option.name);
            }
        }
    }

    #[test]
    fn no_group_of_options_is_long_and_every_listed_option_exists() {
        for entry in catalog::entries() {
            let session = open_scenario(&format!("cluster {} 3", entry.name)).unwrap().session;
            let keys: Vec<&str> = session.options().iter().map(|(it, _)| it.name).collect();
            for (heading, keys) in group(entry.name, keys.iter().map(|key| (*key, *key))) {
                assert!(keys.len() <= 10, "{}, {heading}: {keys:?}", entry.name);
            }

            for (key, ..) in about::options().of(entry.name).unwrap() {
                assert!(keys.contains(key), "{} has no option {key}", entry.name);
            }
        }
    }
}
