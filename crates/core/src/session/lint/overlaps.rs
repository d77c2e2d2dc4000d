//! Requests from a client that is still collecting the replies to its previous request.
//!
//! Replicas discard a request that is older than the last one that they executed for its client,
//! so the earlier request is lost if the later one overtakes it.

use super::{WARNINGS_MAX, warning};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::statement::Statement;
use crate::session::Session;
use crate::session::resolving::resolve::{USUAL_CLIENT, client_of};
use quorarium_engine::protocol::cluster::ClientId;
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct Overlaps {
    /// The scenario's clients, each with the number of the call that it waited for after the
    /// previous statement.
    awaited: BTreeMap<ClientId, Option<u64>>,
    pub warnings: Vec<Diagnostic>,
}

impl Overlaps {
    /// Records a statement that has just been performed.
    pub fn observe(&mut self, line: u32, statement: &Statement, session: &Session) {
        if !session.world().has_wary_clients() || self.warnings.len() == WARNINGS_MAX {
            return;
        }

        let clients = session.world().clients();
        if let Statement::Request { client, .. } = statement
            && let Some(client) =
                client.as_ref().map_or(Some(USUAL_CLIENT), |it| client_of(&it.text))
            && let Some(awaited) = *self.awaited.entry(client).or_default()
            && clients.get(client).is_some_and(|it| it.sequence > awaited)
        {
            let title = session.world().protocol().profile().title;
            let message = format!(
                "{client}'s previous request has no result yet, and may never be executed, because {title} allows each client one request at a time. Put `settle` before this line, or name another client with `as`"
            );
            self.warnings.push(warning(message).on_line(line));
        }

        for (client, awaited) in &mut self.awaited {
            *awaited = clients.get(*client).filter(|it| it.heard.is_none()).map(|it| it.sequence);
        }
    }
}
