//! The sentence for each claim and each reason.

mod claims;
mod reasons;
mod services;

pub(super) use claims::claim;
pub(super) use reasons::reason;

use super::change::Change;
use super::claim::Write;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::command::in_sentence;

use quorarium_engine::translation::tr;

fn list(change: &Change, nodes: NodeSet) -> String {
    change.after.cluster().translated_list(nodes.iter())
}

/// A person's only write is named after them, and any other write by its command.
fn names(change: &Change, writes: &[Write]) -> Vec<String> {
    let is_only =
        |client: &_| change.after.clients().get(*client).is_some_and(|state| state.sequence == 1);
    let name = |write: &Write| {
        let person = write
            .call
            .map(|call| call.client)
            .filter(|client| is_only(client) && change.session.is_person(*client));
        person.map_or_else(|| in_sentence(&write.label), |client| tr!("{client}'s write", client))
    };
    writes.iter().map(name).collect()
}
