//! What the console keeps across a reload besides the run: its prompt, its tab and its history.

use super::{Console, Typed};
use quorarium_core::link::Query;
use quorarium_core::protocol::cluster::NodeId;

impl Console {
    pub(crate) fn record(&self) -> Query {
        let mut record = Query::default();
        if !self.draft.is_empty() {
            record.push("prompt", &self.draft);
        }
        self.client.iter().for_each(|client| record.push("client", &client.0.to_string()));
        for Typed { client, line, is_request } in &self.typed {
            record.push("typed", &format!("{} {is_request} {line}", client.0));
        }

        record
    }

    pub(crate) fn resume(&mut self, record: &Query) {
        if let Some(draft) = record.parsed("prompt") {
            self.draft = draft;
            self.choice = Some(true);
        }
        self.client = record.parsed("client").map(NodeId);
        self.typed = record.values("typed").iter().filter_map(|it| parse_typed(it)).collect();
    }
}

fn parse_typed(text: &str) -> Option<Typed> {
    let mut words = text.splitn(3, ' ');
    let client = NodeId(words.next()?.parse().ok()?);
    let is_request = words.next()?.parse().ok()?;

    Some(Typed { client, is_request, line: words.next()?.to_string() })
}
