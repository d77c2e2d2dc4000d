//! The stages that the page downloads in the same file as their protocol or service.

use super::Stage;
use crate::catalog::profile_of;
use crate::picture::layouts::ballots::BALLOTS;
use crate::picture::layouts::certificates::CERTIFICATES;
use crate::picture::layouts::ring::RING;
use crate::picture::layouts::service::{self, ServiceStages};
use crate::picture::layouts::transaction::TRANSACTION;
use crate::picture::layouts::{etcd, locks_and_recipes};
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::picture::{Frame, Shape};
use crate::scene::Scene;
use quorarium_engine::protocol::deferred::Deferred;
use quorarium_engine::protocols::{Missing, ProtocolEntry};
use quorarium_engine::translation::lookup;

static BALLOTS_STAGE: Deferred<&Stage> = Deferred::new(&BALLOTS);
static TRANSACTION_STAGE: Deferred<&Stage> = Deferred::new(&TRANSACTION);
static CERTIFICATES_STAGE: Deferred<&Stage> = Deferred::new(&CERTIFICATES);
static RECIPES_STAGES: Deferred<&ServiceStages> = Deferred::new(&locks_and_recipes::STAGES);
static ETCD_STAGES: Deferred<&ServiceStages> = Deferred::new(&etcd::STAGES);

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

/// The stages of a scene's service. Both services use those of recipes, etcd only for its lock.
fn service_stages(scene: &Scene) -> Option<&'static ServiceStages> {
    scene.service.as_ref()?;
    if scene.recipes().is_some() { RECIPES_STAGES.get() } else { ETCD_STAGES.get() }
}

/// The stage for a scene of a service.
pub(super) fn stage(scene: &Scene) -> &'static Stage {
    service_stages(scene).map_or(&RING, |stages| stages.alone)
}

/// The stages of a service whose data shares a column with its console. Kubernetes has its pods on the stage.
fn with_column(scene: &Scene) -> Option<&'static ServiceStages> {
    service_stages(scene).filter(|_| scene.kubectl().is_none())
}

/// The stage that has a console to its right. It leaves out what [`above_console`] draws.
pub fn beside_console(scene: &Scene) -> &'static Stage {
    with_column(scene).map_or_else(|| super::of(scene), |stages| &stages.beside_console)
}

/// The picture of a service's data that stands above the console, next to a stage of this height.
pub fn above_console(
    scene: &ShownScene,
    selected: Option<Target>,
    stage_height: u32,
) -> Option<(Vec<Shape>, Frame)> {
    Some(service::column(with_column(scene)?.data, scene, selected, stage_height))
}

#[cfg(feature = "split")]
mod chunks {
    use super::*;
    use quorarium_engine::protocol::profile::LabPicture;

    /// Fetches the file that holds the code of a picture.
    pub async fn fetch(picture: LabPicture) -> Result<(), Missing> {
        match picture {
            LabPicture::Ballots => ballots().await,
            LabPicture::Transaction => transaction().await,
            LabPicture::ReplicatedTransaction => transaction_over_raft().await,
            LabPicture::Certificates => certificates().await,
            LabPicture::Store => etcd_stages().await,
            LabPicture::Recipes => zookeeper_stages().await,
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
    pub(crate) fn transaction_over_raft() -> Result<(), Missing> {
        TRANSACTION_STAGE.provide(&TRANSACTION);
        Ok(())
    }

    #[wasm_split_helpers::wasm_split(pbft, fallible)]
    pub fn certificates() -> Result<(), Missing> {
        CERTIFICATES_STAGE.provide(&CERTIFICATES);
        Ok(())
    }

    #[wasm_split_helpers::wasm_split(etcd, fallible)]
    pub(crate) fn etcd_stages() -> Result<(), Missing> {
        RECIPES_STAGES.provide(&locks_and_recipes::STAGES);
        ETCD_STAGES.provide(&etcd::STAGES);
        Ok(())
    }

    #[wasm_split_helpers::wasm_split(zookeeper, fallible)]
    pub(crate) fn zookeeper_stages() -> Result<(), Missing> {
        RECIPES_STAGES.provide(&locks_and_recipes::STAGES);
        Ok(())
    }
}
