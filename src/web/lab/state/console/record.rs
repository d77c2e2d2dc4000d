//! What the console keeps across a reload besides the run: its prompt, its tab, its history and the output that is
//! not part of the run.

use super::{Aside, Console, Typed};
use quorarium_core::link::Query;
use quorarium_core::services::console::LineKind;
use quorarium_engine::protocol::cluster::NodeId;

/// The most asides that are kept, because `help` alone prints several kilobytes.
const ASIDES_MAX: usize = 50;

/// The kinds of line, each with the sign that stands before its text.
const SIGNS: [(LineKind, char); 5] = [
    (LineKind::Command, '$'),
    (LineKind::Output, '>'),
    (LineKind::Event, '*'),
    (LineKind::Error, '!'),
    (LineKind::Remark, '#'),
];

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

        let asides = Vec::from_iter(self.asides.iter().filter(|aside| !aside.lines.is_empty()));
        for aside in &asides[asides.len().saturating_sub(ASIDES_MAX)..] {
            record.push("aside", &write_aside(aside));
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
        self.asides = record.values("aside").iter().filter_map(|text| parse_aside(text)).collect();
    }
}

fn parse_typed(text: &str) -> Option<Typed> {
    let mut words = text.splitn(3, ' ');
    let client = NodeId(words.next()?.parse().ok()?);
    let is_request = words.next()?.parse().ok()?;

    Some(Typed { client, is_request, line: words.next()?.to_string() })
}

fn write_aside(Aside { client, branch, step, position, lines }: &Aside) -> String {
    let mut text = format!("{} {step} {position} {branch}", client.0);
    for line in lines {
        let sign = SIGNS.iter().find(|(kind, _)| *kind == line.kind).map_or('>', |(_, sign)| *sign);
        text += &format!("\n{sign}{}", line.text);
    }
    text
}

fn parse_aside(text: &str) -> Option<Aside> {
    let (head, lines) = text.split_once('\n')?;
    let line = |text: &str| {
        SIGNS.iter().find_map(|(kind, sign)| Some(kind.line(text.strip_prefix(*sign)?)))
    };

    let mut words = head.splitn(4, ' ');
    Some(Aside {
        client: NodeId(words.next()?.parse().ok()?),
        step: words.next()?.parse().ok()?,
        position: words.next()?.parse().ok()?,
        branch: words.next()?.to_string(),
        lines: lines.lines().filter_map(line).collect(),
    })
}
