//! The lane that shows the leader of each term, or the proposer with the highest proposal number.

use super::scale::Scale;
use super::{LEADERS, LEADERS_TOP, TimelineData, actions};
use crate::picture::parts::font::Font;
use crate::picture::{Anchor, Form, Length, Point, Shape, px};
use quorarium_engine::protocol::words::Words;
use quorarium_engine::sim::history::{NOBODY, Record};
use quorarium_engine::translation::{fill as fill_in, lookup, tr};

/// The space on either side of a label.
const PADDING: i32 = 70;

/// A span of the branch with one leader and one term, from its first step to the step at which it ends.
pub(super) struct LeaderSpan {
    pub first: u64,
    pub until: u64,
    leader: u8,
    epoch: u16,
    /// True if any node had started a term during the span.
    tries: bool,
}

/// Draws the spans, which cover the whole branch, with the icons of the reader's actions on top of them.
pub(super) fn shapes(
    history: &TimelineData,
    words: &Words,
    settings: &[u64],
    scale: &Scale,
) -> Vec<Shape> {
    let rect = |width| Form::Rect { width: Length(width), height: px(LEADERS), corner: px(5) };
    let at = |left| Point::new(left, LEADERS_TOP * 10);
    let mut shapes = vec![Shape::new("rail", "rail", at(scale.left()), rect(scale.span()))];
    let icons = actions::placed(history, settings, scale);
    for (index, span) in spans(history).into_iter().enumerate() {
        let (left, end) = (scale.edge(span.first), scale.x(history.last_step()).0 + 40);
        let width = (scale.edge(span.until).min(end) - left - 10).max(5);
        let mut parts = vec![Shape::new("part", "", Point::default(), rect(width))];
        let place = |text: String| {
            let length = Font::STRONG.width(&text);
            let start = actions::first_gap(&icons, left + PADDING, length) - left;
            let at = Point::new(start, LEADERS * 5 + 42);
            (start + length + PADDING / 2 <= width)
                .then(|| Shape::text("word", "", at, Anchor::Start, text))
        };
        parts.extend(labels(history, words, &span).into_iter().find_map(place));
        let kind = if span.leader == NOBODY { "leaderless" } else { "leads" };
        let hue = history.palette.hue(history.vocabulary.epoch_of(span.epoch, span.leader));
        let class = format!("band {kind} {hue}");
        shapes.push(Shape::new(format!("band{index}"), class, at(left), Form::Group { parts }));
    }
    actions::draw(history, scale, &icons, &mut shapes);
    shapes
}

pub(super) fn spans(history: &TimelineData) -> Vec<LeaderSpan> {
    let mut all = vec![LeaderSpan { first: 0, until: 1, leader: NOBODY, epoch: 0, tries: false }];
    for (step, record) in history.steps() {
        let Some(last) = all.last_mut() else { continue };
        let (leader, epoch) = foremost(history.proposers, record, last);
        if (leader, epoch) == (last.leader, last.epoch) {
            last.until = step + 1;
            last.tries |= record.epoch > 0;
        } else {
            let (first, until) = (step, step + 1);
            all.push(LeaderSpan { first, until, leader, epoch, tries: record.epoch > 0 });
        }
    }
    all
}

/// The leader after a step, or the proposer with the highest proposal number so far. The node ID breaks ties within a round.
fn foremost(proposers: &[usize], record: &Record, last: &LeaderSpan) -> (u8, u16) {
    if proposers.is_empty() {
        return (record.leader, if record.leader == NOBODY { 0 } else { record.leader_epoch });
    }
    let is_higher = (record.epoch, record.node) > (last.epoch, last.leader)
        || (last.leader == NOBODY && record.epoch > 0);
    match proposers.contains(&usize::from(record.node)) && is_higher {
        true => (record.node, record.epoch),
        false => (last.leader, last.epoch),
    }
}

/// The possible labels of a span, from the longest to the shortest.
fn labels(history: &TimelineData, words: &Words, span: &LeaderSpan) -> Vec<String> {
    let has_proposers = !history.proposers.is_empty();
    match history.names.get(usize::from(span.leader)) {
        _ if !history.has_leaders => Vec::new(),
        Some(name) => {
            let number = history.vocabulary.number(u64::from(span.epoch), name);
            match has_proposers {
                true => vec![number, name.clone()],
                false => vec![
                    fill_in(words.leads_in, &[name, &number]),
                    fill_in(words.leads, &[name]),
                    name.clone(),
                ],
            }
        }
        None if has_proposers => vec![tr!("no proposal yet").to_string()],
        None if span.tries => vec![lookup(words.election).to_string()],
        None => vec![lookup(words.no_leader).to_string()],
    }
}
