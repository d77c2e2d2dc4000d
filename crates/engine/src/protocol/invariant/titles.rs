//! The names under which people read about invariants. Scenarios, conditions and JSON use
//! `Invariant::name`, which never changes.

use crate::protocol::about::about_column;
use crate::protocol::recovery::DURABILITY;
use crate::translation::msg;
use crate::{multi_raft, protocols};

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
    let tables =
        of_protocols.chain([const { multi_raft::about::ABOUT.invariant_titles }, OF_THE_CORE]);
    tables.flatten().find(|(known, _)| *known == name).map_or(name, |(_, title)| *title)
}

/// What a user would notice if an invariant were violated, as an English sentence. Most invariants are only steps of a proof, and
/// have none.
pub fn in_plain_words(name: &str) -> Option<&'static str> {
    Some(match name {
        "Agreement" | "State Machine Safety" | "Total Order" => {
            msg!("The cluster has decided on two different values.")
        }
        "Election Safety" | "One Leader an Epoch" => msg!("One election has produced two leaders."),
        "Leader Completeness" | "Initial History Complete" => {
            msg!("The new leader lacks a committed entry.")
        }
        "Committed Is Durable" => {
            msg!("A write is committed, although too few nodes have stored it.")
        }
        "No Gap Executed" => msg!("A node applies commands out of order."),
        "Atomicity" => msg!("The transaction commits on one node, and aborts on another."),
        "One Holder" => msg!("Two clients believe that they hold the lock."),
        _ if name == DURABILITY.name => msg!("Committed data is lost."),
        _ => return None,
    })
}
