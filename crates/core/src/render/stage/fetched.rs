//! The stages that the page downloads in the same file as their protocol or service.

use super::Stage;
use crate::catalog::profile_of;
use crate::language::lookup;
use crate::protocol::deferred::Deferred;
use crate::protocols::{Missing, ProtocolEntry};
use crate::render::ballots::BALLOTS;
use crate::render::certificates::CERTIFICATES;
use crate::render::etcd::{ETCD, ETCD_BESIDE_CONSOLE};
use crate::render::recipes::RECIPES;
use crate::render::ring::RING;
use crate::render::transaction::TRANSACTION;
use crate::session::scene::Scene;

static BALLOTS_STAGE: Deferred<&Stage> = Deferred::new(&BALLOTS);
static TRANSACTION_STAGE: Deferred<&Stage> = Deferred::new(&TRANSACTION);
static CERTIFICATES_STAGE: Deferred<&Stage> = Deferred::new(&CERTIFICATES);
static RECIPES_STAGE: Deferred<&Stage> = Deferred::new(&RECIPES);
static ETCD_STAGE: Deferred<&Stage> = Deferred::new(&ETCD);
static ETCD_CONSOLE_STAGE: Deferred<&Stage> = Deferred::new(&ETCD_BESIDE_CONSOLE);

/// Says where a client of this protocol or service sends a request if the user names no node.
pub fn default_server(name: &str) -> &'static str {
    lookup(profile_of(name).words.default_server)
}

/// Fetches the code of a protocol or a service, together with the code that draws it.
pub async fn fetch(entry: &ProtocolEntry) -> Result<(), Missing> {
    #[cfg(feature = "split")]
    chunks::fetch(entry.picture()).await?;
    entry.fetch().await
}

/// The stage, or the plain ring until it has been fetched.
fn get(stage: &Deferred<&'static Stage>) -> &'static Stage {
    stage.get().unwrap_or(&RING)
}

/// The stage for nodes that have member roles.
pub(super) fn ballots() -> &'static Stage {
    get(&BALLOTS_STAGE)
}

/// The stage for a protocol that commits a transaction.
pub(super) fn transaction() -> &'static Stage {
    get(&TRANSACTION_STAGE)
}

/// The stage for a protocol that signs its messages.
pub(super) fn certificates() -> &'static Stage {
    get(&CERTIFICATES_STAGE)
}

/// The stage for a scene of a service. Both services use the stage of recipes, etcd only for its lock.
pub(super) fn stage(scene: &Scene) -> &'static Stage {
    get(if scene.recipes().is_some() { &RECIPES_STAGE } else { &ETCD_STAGE })
}

/// The stage for a scene of a service whose console is open.
pub fn beside_console(scene: &Scene) -> &'static Stage {
    if scene.kubectl().is_some() { get(&ETCD_CONSOLE_STAGE) } else { super::of(scene) }
}

#[cfg(feature = "split")]
mod chunks {
    use super::*;
    use crate::protocol::profile::Picture;

    /// Fetches the file that holds the code of a picture.
    pub async fn fetch(picture: Picture) -> Result<(), Missing> {
        match picture {
            Picture::Ballots => ballots().await,
            Picture::Transaction => transaction().await,
            Picture::ReplicatedTransaction => transaction_over_raft().await,
            Picture::Certificates => certificates().await,
            Picture::Store => etcd_stages().await,
            Picture::Recipes => zookeeper_stages().await,
            _ => Ok(()),
        }
    }

    #[wasm_split_helpers::wasm_split(paxos, fallible)]
    pub fn ballots() -> Result<(), Missing> {
        BALLOTS_STAGE.provide(&BALLOTS);
        Ok(())
    }

    #[wasm_split_helpers::wasm_split(two_phase_commit, fallible)]
    pub fn transaction() -> Result<(), Missing> {
        TRANSACTION_STAGE.provide(&TRANSACTION);
        Ok(())
    }

    #[wasm_split_helpers::wasm_split(two_phase_commit_raft, fallible)]
    pub fn transaction_over_raft() -> Result<(), Missing> {
        TRANSACTION_STAGE.provide(&TRANSACTION);
        Ok(())
    }

    #[wasm_split_helpers::wasm_split(pbft, fallible)]
    pub fn certificates() -> Result<(), Missing> {
        CERTIFICATES_STAGE.provide(&CERTIFICATES);
        Ok(())
    }

    #[wasm_split_helpers::wasm_split(etcd, fallible)]
    pub fn etcd_stages() -> Result<(), Missing> {
        RECIPES_STAGE.provide(&RECIPES);
        ETCD_STAGE.provide(&ETCD);
        ETCD_CONSOLE_STAGE.provide(&ETCD_BESIDE_CONSOLE);
        Ok(())
    }

    #[wasm_split_helpers::wasm_split(zookeeper, fallible)]
    pub fn zookeeper_stages() -> Result<(), Missing> {
        RECIPES_STAGE.provide(&RECIPES);
        Ok(())
    }
}
