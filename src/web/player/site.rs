//! The list of pages, from which the menus, the start page and the search are built.

use crate::language::{lookup, tr};
use crate::protocols::ProtocolEntry;
use crate::{catalog, presets};

/// A link to a page.
pub struct Entry {
    pub address: String,
    pub title: &'static str,
    pub description: &'static str,
    /// Further English words that the search finds it by.
    pub keywords: &'static str,
    /// The outline of the picture on its card, in a square of 54 units.
    pub picture: &'static str,
}

const LEADERLESS: &str = "M6 20h14M34 20h14M13 13v14M41 13v14M20 20h14";
const LEADER: &str = "M27 12 11 24M27 12l16 12M16 40l11-28 11 28M11 24l5 16M43 24l-5 16";
const SQUARES: &str = "M11 11h33v33H11zM22 11v33M33 11v33M11 22h33M11 33h33";
const COLUMNS: &str = "M9 11h15v32H9zM30 11h15v32H30zM9 19h15M30 27h15";
const PLOT: &str = "M10 11v32h35M16 36l9-12h7l11-11";
const MAGNIFIER: &str = "M24 11a13 13 0 1 0 .1 0zM33.500 33.500 44 44";
const ZIGZAG: &str = "M8 12h38M8 42h38M10 27l6-9 7 18 7-18 7 18 6-9";

/// Systems that people search for, with the protocol that each runs, or one close to it.
const SYSTEMS: [(&str, &str); 5] = [
    ("raft", "etcd, Kubernetes, Consul, CockroachDB, TiKV, Kafka"),
    ("zab", "ZooKeeper"),
    ("zookeeper", "Locks, fencing, service discovery"),
    ("multi-paxos", "Chubby, Spanner"),
    ("paxos", "Paxos made simple"),
];

/// The lab of a protocol or a service.
pub fn lab(entry: &ProtocolEntry) -> Entry {
    // A service has nothing to show until it has clients, so its lab opens with a scenario.
    let preset = entry.on.and_then(|_| presets::names(entry.name).next());
    let query = preset.map_or_else(String::new, |name| format!("?scenario={name}"));
    Entry {
        address: format!("#/lab/{}{query}", entry.name),
        title: lookup(entry.title),
        description: lookup(entry.description),
        keywords: SYSTEMS.iter().find(|(name, _)| *name == entry.name).map_or("", |it| it.1),
        picture: if entry.leads { LEADER } else { LEADERLESS },
    }
}

/// All labs, including Multi-Raft.
pub fn labs() -> Vec<Entry> {
    let multi_raft = Entry {
        address: "#/multi-raft".to_string(),
        title: "Multi-Raft",
        description: tr!("Run thousands of Raft groups, as CockroachDB and TiKV do."),
        keywords: "range region shard",
        picture: SQUARES,
    };
    catalog::entries().map(lab).chain([multi_raft]).collect()
}

/// The pages that run many simulations to answer one question.
pub fn tools() -> Vec<Entry> {
    vec![
        Entry {
            address: "#/compare".to_string(),
            title: tr!("Compare"),
            description: tr!("Run the same scenario on several protocols, side by side."),
            keywords: "comparison versus",
            picture: COLUMNS,
        },
        Entry {
            address: "#/speed".to_string(),
            title: tr!("Performance"),
            description: tr!(
                "Measure latency and throughput, and compare them with what theory predicts."
            ),
            keywords: "speed benchmark experiment regions plot",
            picture: PLOT,
        },
        Entry {
            address: "#/find".to_string(),
            title: tr!("Find a bug"),
            description: tr!("Turn off one rule and find a minimal counterexample."),
            keywords: "model checker explore",
            picture: MAGNIFIER,
        },
        Entry {
            address: "#/find/adversary".to_string(),
            title: tr!("The adversary"),
            description: tr!(
                "The adversary delivers every message, yet Paxos never chooses a value."
            ),
            keywords: "flp livelock termination",
            picture: ZIGZAG,
        },
    ]
}

/// The pages for people who teach or write about consensus.
pub fn teaching() -> Vec<Entry> {
    let entry = |address: &str, title, description, keywords| Entry {
        address: address.to_string(),
        title,
        description,
        keywords,
        picture: "",
    };
    vec![
        entry(
            "#/learn",
            tr!("Lessons"),
            tr!("Take the course, or present a lesson in class."),
            "learn glossary",
        ),
        entry(
            "#/studio",
            tr!("Embed"),
            tr!("Put a live cluster in your own page."),
            "studio iframe slides",
        ),
    ]
}
