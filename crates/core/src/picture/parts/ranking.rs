//! Why a candidate wins an election in which the nodes rank the votes: two columns with each node's
//! rank and vote, and below the rows the comparison of the two votes of a key moment.

use super::font::Font;
use super::layout::{Beside, Bounds, Layout, Rows, count, tenths};
use super::node::latest_view;
use super::tally;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Frame, Point, Shape};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::CountKind;
use quorarium_engine::protocol::ranking::{Criterion, Ranking, VoteView};
use quorarium_engine::translation::{lookup, tr};
use std::cmp::Ordering;

/// The usual and the least width of a column.
const COLUMN: i32 = 740;
const COLUMN_LEAST: i32 = 580;

/// The width that the logs keep beside two wide columns, beside one, and beside narrow ones.
const LOGS: i32 = 2_400;
const LOGS_NARROW: i32 = 1_700;
const LOGS_LEAST: i32 = 700;

/// The font of a rank. A name in the other column is measured in it too.
const RANK: Font = Font::mono(170);

/// The most rows that leave room for the comparison, and the least frame and table that have it.
const ROWS_MOST: usize = 3;
const FRAME_HEIGHT_LEAST: u32 = 400;
const TABLE_LEAST: i32 = 5_400;

/// The height of the comparison, of one of its lines, and of the space around it.
const PANEL: i32 = 1_380;
const LINE: i32 = 320;
const MARGIN: i32 = 60;

/// The least width of the comparison's last column, and the greatest distance from a value to its sign.
const RESULT: i32 = 920;
const OPERAND_STEP: i32 = 520;

/// The least width of a comparison that has room for its whole title.
const WITH_TITLE: i32 = 4_100;

/// The height that the rows leave free for the comparison. It does not depend on whether there is
/// an election, so that the rows never move. `network` is the width of the ring beside them.
pub(in crate::picture) fn panel_height(
    scene: &ShownScene,
    frame: Frame,
    beside: Beside,
    network: i32,
) -> i32 {
    let has_votes = || scene.nodes.iter().filter_map(latest_view).any(|view| view.vote.is_some());
    let has_room = beside == Beside::All
        && (2..=ROWS_MOST).contains(&scene.nodes.len())
        && frame.height >= FRAME_HEIGHT_LEAST
        && tenths(frame.width) - network >= TABLE_LEAST
        && !scene.spec.favors_logs
        && !scene.spec.is_on_slide;
    if has_room && has_votes() { PANEL + 2 * MARGIN } else { 0 }
}

/// The votes of the running nodes, while the tally counts votes.
fn votes<'s>(scene: &'s ShownScene, layout: &Layout) -> Vec<(usize, &'s VoteView)> {
    let is_election = scene.count.as_ref().is_some_and(|it| it.kind == CountKind::Votes);
    let nodes = scene.nodes.iter().enumerate();
    let nodes = nodes.filter(|_| is_election && layout.beside == Beside::All);
    nodes.filter_map(|(place, node)| Some((place, node.view.as_ref()?.vote.as_ref()?))).collect()
}

/// The widths of the ranks and of the votes. A narrow table leaves out the ranks, and then both.
fn widths(rows: Rows) -> (i32, i32) {
    match rows.log.1 - rows.log.0 {
        room if room >= 2 * COLUMN + LOGS => (COLUMN, COLUMN),
        room if room >= COLUMN_LEAST + COLUMN + LOGS_NARROW => (COLUMN_LEAST, COLUMN),
        room if room >= 2 * COLUMN_LEAST + LOGS_LEAST => (COLUMN_LEAST, COLUMN_LEAST),
        room if room >= COLUMN_LEAST + LOGS_LEAST => (0, COLUMN_LEAST),
        _ => (0, 0),
    }
}

/// The width that the columns take from the logs.
pub(in crate::picture) fn columns_width(scene: &ShownScene, layout: &Layout) -> i32 {
    let (ranks, candidates) = widths(layout.rows);
    if votes(scene, layout).is_empty() { 0 } else { ranks + candidates }
}

/// Draws the columns and the comparison.
pub(in crate::picture) fn shapes(scene: &ShownScene, layout: &Layout) -> Vec<Shape> {
    let votes = votes(scene, layout);
    let Some((_, first)) = votes.first() else { return Vec::new() };
    let ranking = scene.moment.as_ref().and_then(|moment| moment.ranking.as_ref());

    let rows = layout.rows;
    let (ranks, candidates) = widths(rows);
    let area = |right: i32, width: i32, place: usize| {
        let height = (rows.cell() + 40).min(rows.pitch - 30);
        Bounds::around(Point::new(right - width / 2, rows.middle(place)), width - 80, height)
    };
    let title = |key, class, x, words: &str| {
        Shape::text(key, class, Point::new(x, rows.indexes()), Anchor::Middle, words)
    };

    let mut all = Vec::new();
    if ranks > 0 {
        let right = rows.log.1 - candidates;
        let is_deciding = ranking.and_then(deciding).is_some_and(|it| it.is_in_rows);
        let class = if is_deciding { "axis subject" } else { "axis" };
        all.push(title("ranks", class, right - ranks / 2, lookup(first.title)));
        for (place, vote) in &votes {
            all.extend(rank(*place, vote, ranking, area(right, ranks, *place)));
        }
    }
    if candidates > 0 {
        all.push(title("candidates", "axis", rows.log.1 - candidates / 2 - 40, tr!("votes for")));
        for (place, vote) in &votes {
            all.extend(candidate(scene, *place, vote, area(rows.log.1, candidates, *place)));
        }
    }

    all.extend(ranking.and_then(|ranking| panel(scene, layout, ranking)));
    all
}

fn deciding(ranking: &Ranking) -> Option<&Criterion> {
    ranking.criteria.get(ranking.deciding()?)
}

/// Draws a text in the middle of an area's height, in a small font if the usual one does not fit.
fn value(key: String, class: &str, x: i32, area: Bounds, words: &str) -> Shape {
    let width = area.right - area.left;
    let is_small = RANK.width(words) > width || area.bottom - area.top < 220;
    let size = if is_small { "small" } else { "" };
    let y = (area.top + area.bottom) / 2 + if is_small { 44 } else { 62 };
    let words = Font::CODE.fit(words, width);
    Shape::text(key, format!("{class} {size}"), Point::new(x, y), Anchor::Middle, words)
}

/// Draws a node's rank, which is highlighted if it decided the key moment's comparison.
fn rank(place: usize, vote: &VoteView, ranking: Option<&Ranking>, area: Bounds) -> Vec<Shape> {
    let is_compared = |ranking: &Ranking| {
        let values = deciding(ranking).filter(|it| it.is_in_rows).map_or(&[][..], |it| &it.values);
        let mut compared = [ranking.winner, ranking.loser].into_iter().zip(values);
        compared.any(|(node, value)| node.index() == place && *value == vote.rank)
    };

    let mut all = Vec::new();
    if ranking.is_some_and(is_compared) {
        all.push(tally::highlight(format!("compared{place}"), area));
    }
    all.push(value(
        format!("rank{place}"),
        "log-rank",
        (area.left + area.right) / 2,
        area,
        &vote.rank,
    ));
    all
}

/// Draws a node's candidate. The node that has just changed its vote also shows the old one, struck out.
fn candidate(scene: &ShownScene, place: usize, vote: &VoteView, area: Bounds) -> Vec<Shape> {
    let current = name(scene, vote.candidate);
    let moment = scene.moment.as_ref().filter(|moment| moment.node == Some(place));
    let ranking =
        moment.and_then(|it| it.ranking.as_ref()).filter(|it| it.winner == vote.candidate);
    let old = ranking.map(|it| name(scene, it.loser));

    // A node that has finished its election only reports the leader that it has settled on.
    let is_voting = scene.nodes[place].view.as_ref().is_some_and(|it| it.votes_for.is_some());
    let class = if is_voting { "votes-for" } else { "votes-for settled" };
    let key = format!("candidate{place}");

    let width = area.right - area.left;
    let has_short_names = scene.nodes.iter().all(|node| 2 * RANK.width(&node.name) <= width);
    if !has_short_names {
        return vec![value(key, class, area.left + width / 2, area, current)];
    }

    let mut all = vec![value(key, class, area.right - width / 4, area, current)];
    if let Some(old) = old {
        let x = area.left + width / 4;
        let y = (area.top + area.bottom) / 2;
        let reach = RANK.width(old) / 2 + 25;
        let line = Form::Line { to: Point::new(x + reach, y) };
        all.push(value("abandoned".to_string(), "votes-for abandoned", x, area, old));
        all.push(Shape::new("abandoning", "abandoning", Point::new(x - reach, y), line));
    }
    all
}

fn name(scene: &ShownScene, node: NodeId) -> &str {
    scene.nodes.get(node.index()).map_or("", |node| &node.name)
}

/// Draws the comparison below the rows, if they have left room for it.
fn panel(scene: &ShownScene, layout: &Layout, ranking: &Ranking) -> Option<Shape> {
    let table = layout.rows.table;
    let reserved = panel_height(scene, layout.frame, layout.beside, table.network.right);
    if reserved == 0 || layout.is_regrouped() {
        return None;
    }

    let width = layout.rows.mark + table.sign - table.left;
    let node = &scene.nodes.get(scene.moment.as_ref()?.node?)?.name;
    let [winner, loser] = [ranking.winner, ranking.loser].map(|it| name(scene, it));
    let heads = [winner, loser].map(|node| tr!("for {node}", node));
    let title = match width >= WITH_TITLE {
        true => tr!("{node} compares the two votes", node),
        false => tr!("{node} compares", node),
    };
    let mut parts = vec![
        Shape::new("plate", "plate", Point::default(), Form::rect(width, PANEL, 100)),
        line("head", "criteria", 240, width, [&title, &heads[0], "", &heads[1], ""]),
    ];

    let deciding = ranking.deciding()?;
    for (place, criterion) in ranking.criteria.iter().enumerate() {
        let (class, verdict) = match place.cmp(&deciding) {
            Ordering::Less => ("criterion", tr!("a tie").to_string()),
            Ordering::Equal => ("criterion deciding", tr!("{node} wins", node = winner)),
            Ordering::Greater => ("criterion", tr!("not needed").to_string()),
        };
        let sign = match criterion.order {
            Ordering::Less => "<",
            Ordering::Equal => "=",
            Ordering::Greater => ">",
        };

        let top = 340 + LINE * count(place);
        if place == deciding {
            let band =
                Bounds { left: 80, top: top + 10, right: width - 80, bottom: top + LINE - 10 };
            parts.push(tally::highlight("decides".to_string(), band));
        }
        let name = format!("{}. {}", place + 1, lookup(criterion.name));
        let [better, beaten] = &criterion.values;
        let words = [name.as_str(), better, sign, beaten, &verdict];
        parts.push(line(&format!("criterion{place}"), class, top + 210, width, words));
    }

    let at = Point::new(table.left, table.network.bottom - MARGIN - PANEL);
    Some(Shape::new("comparison", "", at, Form::Group { parts }))
}

/// Draws a line of the comparison: its name, two values with a sign between them, and its result.
fn line(key: &str, class: &str, y: i32, width: i32, words: [&str; 5]) -> Shape {
    let result = width - (width / 5).max(RESULT);
    let step = (width / 11).min(OPERAND_STEP);
    let columns = [
        ("criterion-name", 160, Anchor::Start),
        ("operand", result - 3 * step - 40, Anchor::Middle),
        ("operand", result - 2 * step - 40, Anchor::Middle),
        ("operand", result - step - 40, Anchor::Middle),
        ("criterion-result", result, Anchor::Start),
    ];
    let cells = columns.into_iter().zip(words).enumerate().filter(|(_, (_, it))| !it.is_empty());
    let parts = cells.map(|(place, ((class, x, anchor), words))| {
        Shape::text(format!("column{place}"), class, Point::new(x, 0), anchor, words)
    });
    Shape::new(key, class, Point::new(0, y), Form::Group { parts: parts.collect() })
}
