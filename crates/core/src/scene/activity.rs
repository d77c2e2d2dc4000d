//! Says in one sentence what a service's client or component is doing.

use super::Scene;
use crate::services::etcd::kubernetes;
use crate::services::recipe::{Command, resource};
use crate::session::Session;
use crate::session::resolving::resolve::client_of;
use quorarium_engine::protocol::command::in_sentence;
use quorarium_engine::translation::{fill as fill_in, tr};

impl Session {
    /// The sentence for the node at this index of a scene. Returns `None` for a server.
    pub fn activity(&self, scene: &Scene, place: usize) -> Option<String> {
        let node = scene.nodes.get(place)?;
        let (name, program, view) = (&node.name, node.program?, node.view.as_ref()?);

        if let Some(sentence) =
            kubernetes::activity(program, &view.doing).or(resource::activity(program))
        {
            return Some(fill_in(sentence, &[name]));
        }
        if let Some(sentence) = scene.recipes().and_then(|view| view.column(place)?.activity(name))
        {
            return Some(sentence);
        }

        // The reply to a recipe's command only says that the program has received it.
        let client = self.world().clients().get(client_of(name)?);
        let Some(client) = client.filter(|client| Command::of(&client.operation).is_none()) else {
            return Some(tr!("{name} is idle.", name));
        };
        let command = in_sentence(&client.operation.brief());
        Some(match client.heard {
            Some(_) => tr!("{name} has a reply to {command}.", name, command),
            None => tr!("{name} is waiting for a reply to {command}.", name, command),
        })
    }
}
