//! What the pages say about the simulator's own options, and about the checks of its observer.

use crate::protocol::about::{About, OptionTopic};
use crate::translation::msg;

pub const ABOUT: About = About {
    violations: &[("Linearizability", "A client gets a stale result")],
    options: &[
        ("latency", msg!("Latency"), OptionTopic::Network),
        ("loss", msg!("Lost messages"), OptionTopic::Network),
        ("duplicate", msg!("Duplicated messages"), OptionTopic::Network),
        ("order", msg!("Message order"), OptionTopic::Network),
        ("disk", msg!("Duration of an fsync"), OptionTopic::Disk),
        ("client-network", msg!("Clients use the network"), OptionTopic::Clients),
        ("client-retry", msg!("Client retry timeout"), OptionTopic::Clients),
        ("clients", msg!("Closed-loop clients"), OptionTopic::Clients),
        ("rate", msg!("Writes per second"), OptionTopic::Clients),
        ("entry-cost", msg!("CPU time per command"), OptionTopic::Clients),
    ],
    ..About::NOTHING
};
