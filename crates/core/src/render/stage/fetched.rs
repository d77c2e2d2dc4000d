//! How each service is shown: the stages that draw it, and its wording.

use super::Stage;
use crate::language::{lookup, msg};
use crate::protocols::{Missing, ProtocolEntry};
use crate::render::etcd::{ETCD, ETCD_BESIDE_CONSOLE};
use crate::render::recipes::RECIPES;
use crate::services::contract::Service;
use crate::services::etcd::Etcd;
use crate::services::zookeeper::ZooKeeper;
use crate::session::scene::Scene;

struct Presentation {
    service: &'static str,
    /// Where a client sends a request if the user names no node.
    default_server: &'static str,
    #[cfg(feature = "split")]
    fetch_stages: fn() -> lazy::Fetch,
}

const LEADER: &str = msg!("the leader");

static SERVICES: [Presentation; 2] = [
    Presentation {
        service: Etcd::PROFILE.name,
        default_server: LEADER,
        #[cfg(feature = "split")]
        fetch_stages: || Box::pin(lazy::etcd_stages()),
    },
    Presentation {
        service: ZooKeeper::PROFILE.name,
        default_server: msg!("the client's server"),
        #[cfg(feature = "split")]
        fetch_stages: || Box::pin(lazy::zookeeper_stages()),
    },
];

fn presentation(name: &str) -> Option<&'static Presentation> {
    SERVICES.iter().find(|it| it.service == name)
}

/// Says where a client of this protocol or service sends a request if the user names no node.
pub fn default_server(name: &str) -> &'static str {
    lookup(presentation(name).map_or(LEADER, |it| it.default_server))
}

/// Fetches the code of a protocol or a service, together with the code that draws it.
pub async fn fetch(entry: &ProtocolEntry) -> Result<(), Missing> {
    #[cfg(feature = "split")]
    if let Some(presentation) = presentation(entry.name) {
        (presentation.fetch_stages)().await?;
    }
    entry.fetch().await
}

/// The stage for a scene of a service. Both services use the stage of recipes, etcd only for its lock.
pub(super) fn stage(scene: &Scene) -> &'static Stage {
    #[cfg(feature = "split")]
    let (recipes, etcd) = (lazy::get(&lazy::RECIPES_STAGE), lazy::get(&lazy::ETCD_STAGE));
    #[cfg(not(feature = "split"))]
    let (recipes, etcd) = (&RECIPES, &ETCD);
    if scene.recipes().is_some() { recipes } else { etcd }
}

/// The stage for a scene of a service whose console is open.
pub fn beside_console(scene: &Scene) -> &'static Stage {
    #[cfg(feature = "split")]
    let etcd = lazy::get(&lazy::ETCD_CONSOLE_STAGE);
    #[cfg(not(feature = "split"))]
    let etcd = &ETCD_BESIDE_CONSOLE;
    if scene.kubectl().is_some() { etcd } else { super::of(scene) }
}

/// On the page, a service's stages are downloaded in the same file as the service.
#[cfg(feature = "split")]
mod lazy {
    use super::{ETCD, ETCD_BESIDE_CONSOLE, Missing, RECIPES, Stage};
    use crate::render::ring::RING;
    use std::pin::Pin;
    use std::sync::OnceLock;

    pub type Fetch = Pin<Box<dyn Future<Output = Result<(), Missing>>>>;

    pub static RECIPES_STAGE: OnceLock<&Stage> = OnceLock::new();
    pub static ETCD_STAGE: OnceLock<&Stage> = OnceLock::new();
    pub static ETCD_CONSOLE_STAGE: OnceLock<&Stage> = OnceLock::new();

    /// The stage, or the plain ring until it has been fetched.
    pub fn get(stage: &OnceLock<&'static Stage>) -> &'static Stage {
        stage.get().copied().unwrap_or(&RING)
    }

    #[wasm_split_helpers::wasm_split(etcd, fallible)]
    pub fn etcd_stages() -> Result<(), Missing> {
        let _ = (RECIPES_STAGE.set(&RECIPES), ETCD_STAGE.set(&ETCD));
        let _ = ETCD_CONSOLE_STAGE.set(&ETCD_BESIDE_CONSOLE);
        Ok(())
    }

    #[wasm_split_helpers::wasm_split(zookeeper, fallible)]
    pub fn zookeeper_stages() -> Result<(), Missing> {
        let _ = RECIPES_STAGE.set(&RECIPES);
        Ok(())
    }
}
