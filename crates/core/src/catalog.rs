//! Everything that has a lab, by name: the protocols, and the services on top of them.

pub mod about;
pub mod custom;
pub mod own_node;
pub mod words;

use custom::is_custom;

use crate::services::contract::Service;
use crate::services::etcd::Etcd;
use crate::services::layer::Layer;
use crate::services::zookeeper::ZooKeeper;
use quorarium_engine::protocol::Message;
use quorarium_engine::protocol::about::About;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::profile::Profile;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocols::{Fetched, Missing, PROTOCOLS, ProtocolEntry};

/// The entry of a service, whose code comes in a file of this name, after that of its protocol.
macro_rules! service {
    ($file:ident, $service:ty) => {{
        static LAYER: Layer<$service> = Layer::new();

        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($file, fallible)]
        fn $file() -> Fetched {
            Ok(&LAYER)
        }

        #[cfg(not(feature = "split"))]
        async fn $file() -> Fetched {
            Ok(&LAYER)
        }

        ProtocolEntry::service(
            <$service>::PROFILE.name,
            <$service>::PROFILE.title,
            <$service>::PROFILE.description,
            <$service>::ON,
            if cfg!(feature = "split") { None } else { Some(&LAYER) },
            || {
                Box::pin(async {
                    find_protocol(<$service>::ON).ok_or(Missing)?.fetch().await?;
                    $file().await
                })
            },
        )
        .with_facts(&<$service>::PROFILE)
    }};
}

macro_rules! services {
    ($($file:ident $service:ty;)*) => {
        /// Every service that `set machine` can name.
        pub static SERVICES: [ProtocolEntry; SERVICE_ABOUTS.len()] = [$(service!($file, $service)),*];

        const SERVICE_ABOUTS: &[(&str, About)] = &[$((<$service>::PROFILE.name, <$service>::ABOUT)),*];

        const SERVICE_MESSAGE_KINDS: &[&[&str]] =
            &[$(<<$service as Service>::Message as Message>::KINDS),*];
    };
}

services! {
    etcd Etcd;
    zookeeper ZooKeeper;
}

/// The protocols, and then the services.
pub fn entries() -> impl Iterator<Item = &'static ProtocolEntry> {
    PROTOCOLS.iter().chain(&SERVICES)
}

/// All of them whose code is here.
pub fn loaded() -> impl Iterator<Item = &'static dyn AnyProtocol> {
    entries().filter_map(ProtocolEntry::protocol)
}

/// The rules of a protocol or a service, without those of the protocols that it is built on.
pub fn own_rules(protocol: &dyn AnyProtocol) -> Vec<&'static Rule> {
    let Profile { name, rules, .. } = protocol.profile();
    let is_borrowed = |rule: &Rule| {
        let owner = PROTOCOLS.iter().find(|it| rule.id.split('.').next() == Some(it.name));
        owner.is_some_and(|it| it.name != *name) && !is_custom(name)
    };
    rules.iter().copied().filter(|rule| !is_borrowed(rule)).collect()
}

/// The profile of the protocol or the service with this name. Any other name, and one whose code is
/// not here, gets a profile that declares nothing.
pub(crate) fn profile_of(name: &str) -> &'static Profile {
    let protocol = find_protocol(name).and_then(ProtocolEntry::protocol);
    protocol.map_or(&Profile::PLAIN, |it| it.profile())
}

/// The protocol or the service with this name. It also finds the protocols for a learner's own code, which are not listed.
pub fn find_protocol(name: &str) -> Option<&'static ProtocolEntry> {
    entries().chain(&custom::ENTRIES).find(|entry| entry.name == name)
}
