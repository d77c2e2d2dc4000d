//! The names under which people read about invariants. Scenarios, conditions and JSON use
//! `Invariant::name`, which never changes.

use crate::protocol::about::about_column;
use crate::{fleet, protocols};

/// The titles of the invariants that the core checks. They cannot be declared there, because the
/// engine's own sentences name them, and the engine cannot see the core.
const OF_THE_CORE: &[(&str, &str)] = &[
    // etcd
    ("Same Machine", "Replica Consistency"),
    ("Key Fields", "Key Versioning"),
    ("Leases and Keys Agree", "Lease Consistency"),
    ("Watch Complete", "Watch Completeness"),
    ("Revisions Count Changes", "Revision Numbering"),
    ("Lease Kept", "Minimum Lease Lifetime"),
    ("Fresh Reads", "Read Freshness"),
    ("Acknowledged Is Committed", "Write Durability"),
    ("Bound Once", "One Node per Pod"),
    ("Caches Are a Past", "Cache Consistency"),
    // ZooKeeper
    ("Same Tree", "Replica Consistency"),
    ("Tree", "Tree Integrity"),
    ("Versions", "Znode Versioning"),
    ("Unique Numbers", "Sequence Number Uniqueness"),
    ("Linearizable Writes", "Write Linearizability"),
    ("Reads Match the Log", "Read Consistency"),
    ("Event Before Data", "Watch Ordering"),
    ("Session Kept", "Minimum Session Lifetime"),
    ("No Forgotten Waiter", "No Lost Wakeup"),
    // The lock recipes
    ("One Holder", "Mutual Exclusion"),
    ("Tokens Rise", "Token Monotonicity"),
    // A learner's own code
    ("Runs Without Error", "Error-Free Execution"),
    ("Same Commands", "Total Order"),
    ("Only Client Commands", "Validity"),
];

/// The name to show for an invariant.
pub fn title(name: &str) -> &str {
    let of_protocols = about_column!(protocols::ABOUTS, invariant_titles).iter().map(|it| it.1);
    let tables = of_protocols.chain([const { fleet::about::ABOUT.invariant_titles }, OF_THE_CORE]);
    tables.flatten().find(|(known, _)| *known == name).map_or(name, |(_, title)| *title)
}
