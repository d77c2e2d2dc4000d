//! Writes and reads the cells as they are typed, whether or not they form a state.

use super::{Grid, Row};
use crate::link::Query;
use crate::scenario::parse::parse_line;
use quorarium_engine::protocol::digest::Digest;

impl Grid {
    /// Each starting state has its own form, so that opening another scenario overwrites nothing.
    pub fn form(&self) -> String {
        format!("grid/{:x}", Digest::of(self.source.as_str()))
    }

    /// True if the cells differ from the state that the run starts from.
    pub fn is_draft(&self) -> bool {
        self.scenario().0 != self.source
    }

    /// The cells, for [`Grid::resume`].
    pub fn record(&self) -> Query {
        let mut record = Query::default();
        record.push("members", &self.members);
        self.originals.iter().for_each(|name| record.push("original", name));
        self.kept.iter().for_each(|line| record.push("kept", &line.to_string()));
        self.rows.iter().for_each(|row| record.push("row", &row.record().to_string()));

        record
    }

    /// Fills the grid with what was last typed over the same starting state.
    pub fn resume(&mut self, record: &Query) {
        let Some(members) = record.parsed("members") else { return };

        self.members = members;
        self.originals = record.values("original");
        self.kept = record.values("kept").iter().flat_map(|it| parse_line(it)).flatten().collect();
        self.rows = record.values("row").iter().map(|it| Row::of(&Query::parse(it))).collect();
        self.has_other |= self.rows.iter().any(|row| !row.other.is_empty());
    }
}

impl Row {
    fn record(&self) -> Query {
        let mut record = Query::default();
        record.push("name", &self.name);
        record.push("original", &self.original);
        self.values.iter().for_each(|value| record.push("value", value));
        self.entries.iter().for_each(|entry| record.push("entry", entry));
        record.push("other", &self.other);
        record.push("down", &self.is_down.to_string());

        record
    }

    fn of(record: &Query) -> Row {
        Row {
            name: record.parsed("name").unwrap_or_default(),
            original: record.parsed("original").unwrap_or_default(),
            values: record.values("value").try_into().unwrap_or_default(),
            entries: record.values("entry"),
            other: record.parsed("other").unwrap_or_default(),
            is_down: record.parsed("down") == Some(true),
        }
    }
}
