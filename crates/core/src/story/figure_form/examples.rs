//! The figures from which an author can start in the studio.

use crate::assets::live::current_text;
use quorarium_engine::translation::msg;

/// A plain figure that makes one point at its last stop.
pub struct Example {
    /// Its name in the studio's address.
    pub name: &'static str,
    pub title: &'static str,
    pub protocol: &'static str,
    text: &'static str,
}

impl Example {
    /// Its scenario.
    pub fn text(&self) -> &'static str {
        current_text(self.text, || format!("content/figures/{}.scenario", self.name))
    }
}

macro_rules! example {
    ($name:literal, $protocol:literal, $title:expr) => {
        Example {
            name: $name,
            title: $title,
            protocol: $protocol,
            text: include_str!(concat!(
                env!("QUORARIUM_FILES"),
                "/content/figures/",
                $name,
                ".scenario"
            )),
        }
    };
}

/// The studio opens with the first one.
pub static EXAMPLES: [Example; 5] = [
    example!("failover", "raft", msg!("Failover")),
    example!("partition", "raft", msg!("Network partition")),
    example!("lock", "zookeeper", msg!("Lock with fencing")),
    example!("membership", "raft", msg!("Membership change")),
    example!("kubernetes", "etcd", msg!("Kubernetes")),
];
