//! Everything that has a lab, by name: the protocols, and the services on top of them.

use crate::protocol::erased::AnyProtocol;
use crate::protocol::rule::Rule;
use crate::protocols::{Fetched, Missing, PROTOCOLS, ProtocolEntry};
use crate::services::contract::Service;
use crate::services::etcd::Etcd;
use crate::services::layer::Layer;

static ETCD: Layer<Etcd> = Layer::new();

#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(etcd, fallible)]
fn etcd() -> Fetched {
    Ok(&ETCD)
}

#[cfg(not(feature = "split"))]
async fn etcd() -> Fetched {
    Ok(&ETCD)
}

/// Every service that `set machine` can name.
pub static SERVICES: [ProtocolEntry; 1] = [ProtocolEntry::service(
    Etcd::PROFILE.name,
    Etcd::PROFILE.description,
    Etcd::ON,
    if cfg!(feature = "split") { None } else { Some(&ETCD) },
    || {
        Box::pin(async {
            find_protocol(Etcd::ON).ok_or(Missing)?.fetch().await?;
            etcd().await
        })
    },
)];

/// The protocols, and then the services.
pub fn entries() -> impl Iterator<Item = &'static ProtocolEntry> {
    PROTOCOLS.iter().chain(&SERVICES)
}

/// All of them whose code is here.
pub fn loaded() -> impl Iterator<Item = &'static dyn AnyProtocol> {
    entries().filter_map(ProtocolEntry::protocol)
}

/// The rules of a protocol; of a service, without those of the protocol below it.
pub fn own_rules(protocol: &dyn AnyProtocol) -> Vec<&'static Rule> {
    let below = find_protocol(protocol.profile().name).and_then(|entry| entry.on);
    protocol
        .profile()
        .rules
        .iter()
        .copied()
        .filter(|rule| rule.id.split('.').next() != below)
        .collect()
}

/// The protocol or the service with this name.
pub fn find_protocol(name: &str) -> Option<&'static ProtocolEntry> {
    entries().find(|entry| entry.name == name)
}
