//! The names under which Settings lists the options. Scenarios and links use the options' keys instead.

use quorarium_core::language::{lookup, msg};

const NAMES: &[(&str, &str)] = &[
    ("backoff", msg!("Randomized backoff")),
    ("batch", msg!("Batch size")),
    ("check-disks", msg!("Check disks")),
    ("check-quorum", msg!("CheckQuorum")),
    ("checkpoint-interval", msg!("Checkpoint interval")),
    ("client-network", msg!("Clients use the network")),
    ("client-retry", msg!("Client retry timeout")),
    ("clients", msg!("Closed-loop clients")),
    ("clock-drift", msg!("Maximum clock drift")),
    ("committed-log", msg!("Committed transactions in memory")),
    ("config-on", msg!("A configuration takes effect on")),
    ("cooperative", msg!("Cooperative termination")),
    ("counter-limit", msg!("zxid counter limit")),
    ("decision-timeout", msg!("Decision timeout")),
    ("disk", msg!("Duration of an fsync")),
    ("disk-log", msg!("Synchronize from the log on disk")),
    ("duplicate", msg!("Duplicated messages")),
    ("early-step-down", msg!("Step down after a lost election")),
    ("election", msg!("Election algorithm")),
    ("election-timeout", msg!("Election timeout")),
    ("elections", msg!("Automatic elections")),
    ("entry-cost", msg!("CPU time per command")),
    ("fencing", msg!("Fencing")),
    ("finalize-wait", msg!("Wait before finalizing an election")),
    ("heartbeat", msg!("Heartbeat interval")),
    ("heartbeat-entries", msg!("Heartbeats carry entries")),
    ("idle-timeout", msg!("Timeout before Prepare")),
    ("init-limit", msg!("Synchronization timeout")),
    ("latency", msg!("Latency")),
    ("loss", msg!("Lost messages")),
    ("mode", msg!("Protocol variant")),
    ("nack", msg!("Send Nacks")),
    ("no-op", msg!("No-op after an election")),
    ("order", msg!("Message order")),
    ("parallel-disk", msg!("Replicate during the leader's fsync")),
    ("pipeline", msg!("Pipelining")),
    ("pre-vote", msg!("PreVote")),
    ("rate", msg!("Writes per second")),
    ("reads", msg!("How reads are served")),
    ("request-timeout", msg!("Request timeout")),
    ("resend", msg!("Resend timeout")),
    ("retry", msg!("Retry timeout")),
    ("session-timeout", msg!("Session timeout")),
    ("snapshot-after", msg!("Entries between snapshots")),
    ("snapshot-records", msg!("Records per InstallSnapshot")),
    ("stable-leader", msg!("Stable leader")),
    ("status-interval", msg!("Status interval")),
    ("strict-reconfig-check", msg!("Strict reconfiguration check")),
    ("sync-limit", msg!("Connection timeout")),
    ("tick", msg!("Tick length")),
    ("view-change-timeout", msg!("View-change timeout")),
    ("vote-timeout", msg!("Vote timeout")),
    ("window", msg!("Pipeline window")),
    ("work", msg!("Work before each write")),
];

/// The name of the option with this key.
pub fn of(key: &'static str) -> &'static str {
    NAMES.iter().find(|(known, _)| *known == key).map_or(key, |(_, name)| lookup(name))
}

#[cfg(test)]
mod tests {
    use quorarium_core::catalog;
    use quorarium_core::protocol::options::OptionKind;
    use quorarium_core::session::open::open_scenario;

    #[test]
    fn every_option_in_settings_has_a_name() {
        for entry in catalog::entries() {
            let session = open_scenario(&format!("cluster {} 3", entry.name)).unwrap().session;
            for (option, _) in session.options() {
                let is_named = super::of(option.name) != option.name;
                assert!(is_named || option.kind == OptionKind::Quorum, "{}", option.name);
            }
        }
    }
}
