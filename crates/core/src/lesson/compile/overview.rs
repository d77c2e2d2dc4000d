//! Compiles the blocks `overview` and `column`, and checks that each text of an overview belongs to a caption.

use super::super::overview::belongs_to_caption;
use super::super::{Block, Detail, Layout};
use super::BlockLines;
use super::blocks::BlockReader;
use crate::lesson::overview::Overview;
use crate::lesson::style::PERSON;
use crate::session::resolving::resolve::client_of;
use quorarium_engine::wording::and_list;
use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct OverviewText {
    #[serde(default)]
    names: BTreeMap<String, String>,
    #[serde(default)]
    people: Vec<String>,
    known: Option<Vec<Detail>>,
    #[serde(default)]
    writes: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ColumnText {
    #[serde(default)]
    known: Vec<Detail>,
    #[serde(default)]
    plain: Vec<usize>,
}

impl BlockReader<'_> {
    pub(super) fn overview(&mut self, text: OverviewText, line: u32) -> Block {
        for command in &text.writes {
            self.moves(&format!("request {command}"), line);
        }
        self.is_without_settings = text.known.is_none() && text.writes.is_empty();
        let known = text.known.unwrap_or_default();
        self.set_layout(Layout { known, writes: text.writes, plain: Vec::new() }, line);
        self.is_overview.get_or_insert(true);

        if let Some(stranger) = text.people.iter().find(|name| client_of(name).is_none()) {
            self.complain(
                line + 1,
                format!("`people` can list only clients such as c1, but not \"{stranger}\""),
            );
        }
        let people = text.people.into_iter().map(|client| (PERSON.to_string(), client));
        Block::Overview(Overview { names: text.names.into_iter().chain(people).collect() })
    }

    pub(super) fn column(&mut self, text: ColumnText, line: u32) -> Block {
        if self.number > 1 || self.layout.is_some() {
            self.complain(
                line,
                "a lesson has one column or overview block, in its first part: remove this one",
            );
        }
        let layout = Layout { known: text.known, writes: Vec::new(), plain: text.plain };
        self.set_layout(layout.clone(), line);
        Block::Layout(layout)
    }

    fn set_layout(&mut self, layout: Layout, line: u32) {
        if let Some(detail) = layout.known.iter().find(|it| !Detail::IN_OVERVIEW.contains(it)) {
            let all = and_list(Detail::IN_OVERVIEW.iter().map(|it| it.name()));
            self.complain(line + 1, format!("`known` can list {all}, but not {}", detail.name()));
        }
        self.layout = Some((layout, line));
    }

    /// An overview's further settings have a block of their own, because the compiled form of [`Overview`] is fixed.
    pub(super) fn settings_after(&self, block: &Block) -> Option<Block> {
        let (layout, _) = self.layout.clone()?;
        (matches!(block, Block::Overview(_)) && !self.is_without_settings)
            .then_some(Block::Layout(layout))
    }

    /// True if the present part has the plain picture, unless its scenario chooses another.
    pub(super) fn is_plain(&self) -> bool {
        (self.is_overview == Some(true) && !self.is_on_multi_raft()) || self.is_listed_as_plain()
    }

    fn is_listed_as_plain(&self) -> bool {
        self.layout.as_ref().is_some_and(|(layout, _)| layout.plain.contains(&self.number))
    }

    pub(super) fn check_listed_parts(&mut self, parts: usize) {
        if let Some((layout, line)) = &self.layout
            && let Some(number) = layout.plain.iter().find(|it| !(1..=parts).contains(*it))
        {
            self.complain(
                line + 1,
                format!("there is no part {number}: use numbers from 1 to {parts}"),
            );
        }
    }

    /// Checks the blocks of the part whose heading is on this line.
    pub(super) fn check_overview(&mut self, blocks: &[Block], lines: &[BlockLines], heading: u32) {
        let is_overview = *self.is_overview.get_or_insert(false);

        for (index, (block, line)) in blocks.iter().zip(lines).enumerate() {
            let problem = match block {
                Block::Overview(_) if self.number > 1 => {
                    Some("only a lesson's first part can have an overview block".to_string())
                }
                _ if is_overview && lacks_headline(block, &blocks[..index]) => Some(
                    "in an overview, text appears only below a headline: add a headline block above it"
                        .to_string(),
                ),
                _ if is_overview => None,
                _ => block.introduces().find(|it| !Detail::ALL.contains(it)).map(|it| {
                    format!("only an overview hides {}: add an overview block", it.name())
                }),
            };
            problem.into_iter().for_each(|it| self.complain(line.begins, it));
        }
        if self.is_listed_as_plain() && self.is_on_multi_raft() {
            self.complain(
                heading,
                "`plain` cannot list a part on Multi-Raft: write `picture plain` in its scenario instead",
            );
        }
        if !is_overview {
            return;
        }

        let is_stop = |it: &&Block| !it.is_setting() || matches!(it, Block::Headline(_));
        let mut stops = blocks.iter().filter(is_stop);
        if stops.next_back().is_none_or(|it| matches!(it, Block::Scenario(_))) {
            let message = "in an overview, a headline must follow the last scenario of a part";
            self.complain(heading, message);
        }
        self.check_variables_are_named(blocks, lines);
    }
}

/// True if a block is part of a caption, but no headline among the blocks above it has begun one.
fn lacks_headline(block: &Block, above: &[Block]) -> bool {
    let owner = above.iter().rfind(|earlier| !belongs_to_caption(earlier));
    let needs_one = belongs_to_caption(block) && !matches!(block, Block::Note(_));
    needs_one && !matches!(owner, Some(Block::Headline(_)))
}
