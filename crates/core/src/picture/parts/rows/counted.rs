//! What the rows show of the tally besides its signs: the yellow band at a key moment, and the votes.

use super::{Logs, end};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Beside, Bounds};
use crate::picture::parts::tally;
use crate::picture::{Anchor, Point, Shape};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::{Count, CountKind};
use quorarium_engine::translation::tr;

/// The space around the words of a vote.
const SPACE: i32 = 80;

impl Logs<'_> {
    fn tallies(&self) -> &[Count] {
        if self.layout.beside == Beside::All { self.scene.tallies() } else { &[] }
    }

    /// The index of the entry that the tally counts.
    pub(super) fn counted_entry(&self) -> Option<u64> {
        self.tallies().first()?.entry
    }

    /// The right edge of a row's last column.
    fn end_of_row(&self, place: usize) -> i32 {
        let last = self.own_columns(place).last();
        last.map_or(self.layout.rows.log.0, |column| column.x + column.width)
    }

    /// Draws the bands behind the rows that decided the key moment. A band reaches from the counted
    /// entry to the sign, but leaves out any later entries.
    pub(super) fn highlights(&self) -> Vec<Shape> {
        let [counted] = self.tallies() else { return Vec::new() };
        let rows = self.layout.rows;
        let half = (rows.cell().max(2 * rows.sign()) / 2 + 60).min(rows.pitch / 2 - 15);
        let reach = rows.sign() + 40;
        let column = self.shown().find(|column| Some(column.first) == counted.entry);

        let mut all = Vec::new();
        let nodes = (0..self.scene.nodes.len() as u8).map(NodeId);
        for node in nodes.filter(|it| tally::is_decisive(self.scene, counted, *it)) {
            let Some(own) = self.scene.nodes.get(node.index()) else { continue };
            let middle = rows.middle(node.index());
            let mut band = |left, right| {
                let area = Bounds { left, top: middle - half, right, bottom: middle + half };
                all.push(tally::highlight(format!("decisive{}-{left}", node.0), area));
            };

            let mut left = rows.mark - reach;
            match column {
                Some(column) if column.first == end(own) => left = column.x - 25,
                Some(column) => band(column.x - 25, column.x + column.width + 25),
                None => {}
            }
            if let Some(words) = self.vote_in_row(node.index()) {
                left = left.min(self.right - Font::TITLE.width(&words) - SPACE);
            }
            band(left, rows.mark + reach);
        }
        all
    }

    /// The candidate that a node has voted for in the election that is being counted.
    fn candidate(&self, place: usize) -> Option<&str> {
        let node = NodeId(place as u8);
        let has_vote = |it: &&Count| {
            it.kind == CountKind::Votes && (it.known | it.late | it.unheard).contains(node)
        };
        let counted = self.tallies().iter().find(has_vote)?;
        self.scene.leadership.votes.map(|_| &*counted.what)
    }

    /// The longest wording of a node's vote that fits into a width.
    fn vote(&self, place: usize, room: i32) -> Option<String> {
        let node = self.candidate(place)?;
        let wordings = [tr!("voted for {node}", node), tr!("for {node}", node)];
        wordings.into_iter().find(|words| Font::TITLE.width(words) + SPACE <= room)
    }

    /// A node's vote, if it fits between its log and its sign.
    fn vote_in_row(&self, place: usize) -> Option<String> {
        let has_tray = !self.scene.nodes[place].up && !self.own_columns(place).is_empty();
        let is_free = !has_tray && !self.shows_variables() && !self.has_gauges_in_row(place);
        self.vote(place, self.right - self.end_of_row(place)).filter(|_| is_free)
    }

    /// True if a node's gauges stand where its log will be.
    fn has_gauges_in_row(&self, place: usize) -> bool {
        self.columns.is_empty() && self.has_gauges(place)
    }

    /// Draws a node's vote after its log, or below it if the log is too long.
    pub(super) fn vote_shape(&self, place: usize) -> Option<Shape> {
        let rows = self.layout.rows;
        let below = || {
            let is_free = self.scene.leader().is_none() && self.is_line_below_free(place);
            let words = self.vote(place, self.right - rows.log.0).filter(|_| is_free)?;
            Some((words, rows.cell() + self.pointer_depth() + 42))
        };

        let in_row = self.vote_in_row(place).map(|words| (words, rows.cell() / 2 + 45));
        let (words, y) = in_row.or_else(below)?;
        Some(Shape::text("vote", "vote-cast", Point::new(self.right, y), Anchor::End, words))
    }
}
