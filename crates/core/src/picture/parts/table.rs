//! Divides the picture of a ring between the network, the table of logs, the tally and the key.

use super::font::Font;
use super::key::{self, Footer};
use super::layout::{Beside, Bounds, Rows, count, tenths};
use super::{ranking, tally};
use crate::picture::Frame;
use crate::picture::shown::ShownScene;
use quorarium_engine::protocol::profile::LabPicture;

/// The places that a ring's rows have besides those of all rows. Lengths are in tenths of a pixel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Table {
    /// The area of the nodes and the clients.
    pub network: Bounds,
    /// True if the table is below the network, and not beside it.
    pub is_stacked: bool,
    /// The left and the right edge.
    pub left: i32,
    pub right: i32,
    /// The class, the font and the greatest width of the nodes' names.
    pub names: (&'static str, Font, i32),
    /// The width of the roles.
    pub roles: i32,
    /// The height of an entry.
    pub cell: i32,
    /// The radius of a tick.
    pub sign: i32,
    pub tally: Tally,
    /// The tally's column or line. It depends on the frame, but not on what is counted.
    pub tally_area: Bounds,
    pub is_on_slide: bool,
}

/// Where the count stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tally {
    /// In a line above the logs.
    #[default]
    Above,
    /// In a column after the logs.
    Column,
}

/// The height of the line of indexes, and of the label above the entry where a term begins.
const INDEXES: i32 = 200;
pub(in crate::picture) const TERM_LABEL: i32 = 150;

/// The least space between two rows that has room for the terms' labels.
pub(in crate::picture) const LABELED_GAP: i32 = 340;

/// The least height above the first row, which the columns of rival candidates need.
const HEAD: i32 = 440;

/// The height between a network and the rows below it.
const HEAD_STACKED: i32 = 40 + tally::LINE + INDEXES - 40;

/// The greatest distance between two rows.
pub(in crate::picture) const PITCH: i32 = 1_460;

/// The width of a role with a sentence below it, with a few words below it, and of a role alone.
pub(in crate::picture) const ROLES: i32 = 1_120;
const ROLES_MEDIUM: i32 = 840;
pub(in crate::picture) const ROLES_SHORT: i32 = 640;

/// The usual and the least height of a network that is above its table.
const STACKED: i32 = 3_260;
const STACKED_LEAST: i32 = 1_750;

/// The width that the logs keep beside a side panel, and the width that three entries need on a phone.
const LOGS_LEAST: i32 = 3_160;
const LOGS_NARROW: i32 = 2_040;

/// The width of the heading above the squares of [`Beside::Writes`].
const WRITES_LEAST: i32 = 1_320;

/// The least width of a table with a column for its tally, and with a wide one.
const WITH_COLUMN: i32 = 5_800;
const WITH_WIDE_COLUMN: i32 = 7_000;

pub(in crate::picture) fn has_logs(beside: Beside) -> bool {
    matches!(beside, Beside::All | Beside::Logs)
}

/// The width of the network. It is the same with and without a side panel, which takes its room from the logs.
fn network_width(scene: &ShownScene, frame: Frame, beside: Beside) -> i32 {
    let width = tenths(frame.width);
    let most = if frame.width >= 1_500 && frame.height >= 700 { 6_600 } else { 4_900 };
    // A service's data has taken a part of the picture already, so three servers leave more to their logs.
    let is_service = matches!(scene.picture, LabPicture::Store | LabPicture::Recipes);
    match beside {
        Beside::Nothing => width,
        Beside::Writes if frame.is_narrow() => {
            (width * 58 / 100).min(width - WRITES_LEAST).max(width / 2)
        }
        // This leaves room for a card at each node.
        Beside::Writes => width * 70 / 100,
        _ if frame.is_narrow() => (width - LOGS_NARROW).clamp(width * 45 / 100, width / 2),
        _ if scene.spec.is_on_slide => width * 42 / 100,
        _ if scene.spec.favors_logs => (width * 46 / 100).min(most),
        _ if scene.nodes.len() <= 3 && is_service => (width * 49 / 100).min(most * 84 / 100),
        _ if frame.width >= 860 => (width - LOGS_LEAST).min(most),
        _ => width * 49 / 100,
    }
}

/// The height of an entry in rows that are this far apart.
pub(in crate::picture) fn cell_height(pitch: i32, frame: Frame, is_on_slide: bool) -> i32 {
    let usual = match is_on_slide {
        true => (pitch * 58 / 100).clamp(320, 440),
        false => (pitch * 37 / 100)
            .min(tenths(frame.height) * 8 / 100)
            .max((pitch - 200).clamp(220, 240)),
    };
    usual.min(pitch - 150).max((pitch - 80).min(180)).max(150.min(pitch - 10))
}

fn key_height(frame: Frame, beside: Beside) -> i32 {
    if has_logs(beside) { key::height(frame) } else { 0 }
}

/// The width of the tally's column after a network of this width, if there is room for one.
fn tally_column(scene: &ShownScene, frame: Frame, beside: Beside, network: i32) -> Option<i32> {
    match tenths(frame.width) - network {
        _ if beside != Beside::All => None,
        WITH_WIDE_COLUMN.. => Some(tally::COLUMN),
        // The rows of a transaction need the whole width for their words.
        WITH_COLUMN.. if !scene.has_transaction() => Some(tally::COLUMN_LEAST),
        _ => None,
    }
}

/// The rows to the right of the network.
pub(in crate::picture) fn beside(scene: &ShownScene, frame: Frame, beside: Beside) -> Rows {
    let size = count(scene.nodes.len().max(1));
    let bottom = tenths(frame.height) - key_height(frame, beside);
    let network = Bounds { left: 0, top: 0, right: network_width(scene, frame, beside), bottom };

    // A lesson may write a line below the last row.
    let end = bottom - if scene.spec.favors_logs { 100 } else { 40 };
    let end = end - ranking::panel_height(scene, frame, beside, network.right);
    let pitch_from = |top: i32| ((end - top) / size).clamp(100, PITCH);
    let gap_from =
        |top: i32| pitch_from(top) - cell_height(pitch_from(top), frame, scene.spec.is_on_slide);
    let top_below = |head: i32| (head.max(HEAD) - gap_from(head) / 2).max(160);

    let column = tally_column(scene, frame, beside, network.right);
    let has_line = beside == Beside::All && column.is_none();
    let head = INDEXES + if has_line { tally::LINE + 20 } else { 120 };
    let top = match top_below(head) {
        _ if !has_logs(beside) => 160,
        top if gap_from(top) >= LABELED_GAP => top_below(head + TERM_LABEL),
        top => top,
    };

    let pitch = pitch_from(top);
    let first = (top + end - pitch * (size - 1)) / 2;
    columns(scene, frame, beside, (first, pitch), Table { network, ..Table::default() })
}

/// The rows below the network, if the frame is narrow and tall enough for that.
pub(in crate::picture) fn stacked(
    scene: &ShownScene,
    frame: Frame,
    beside: Beside,
) -> Option<Rows> {
    let (size, height) = (count(scene.nodes.len().max(1)), tenths(frame.height));
    let room = height - key::height(frame) - HEAD_STACKED - 70;
    let pitch = ((room - STACKED) / size).clamp(240, 440);
    let bottom = (room - pitch * size).min(STACKED.max(height * 59 / 100));
    let is_tall = 10 * frame.height >= 9 * frame.width && bottom >= STACKED_LEAST;
    let network = Bounds { left: 0, top: 0, right: tenths(frame.width), bottom };
    let table = Table { network, is_stacked: true, ..Table::default() };
    (frame.is_narrow() && has_logs(beside) && is_tall)
        .then(|| columns(scene, frame, beside, (bottom + HEAD_STACKED + pitch / 2, pitch), table))
}

/// The width that a transaction's longest row needs. Its ticks stand there, and not at the far edge of a wide picture.
const TRANSACTION_ROW: i32 = 4_600;

/// Divides the table's width between the names, the roles, the entries, the ticks and the count.
fn columns(
    scene: &ShownScene,
    frame: Frame,
    beside: Beside,
    (first, pitch): (i32, i32),
    mut table: Table,
) -> Rows {
    let width = tenths(frame.width);
    let (inset, margin) = match (table.is_stacked, frame.is_narrow()) {
        (true, _) => (160, 80),
        (false, true) => (20, 40),
        (false, false) => (200, 160),
    };
    table.left = inset + if table.is_stacked { 0 } else { table.network.right };
    table.right = width - margin;
    let room = width - table.left;
    table.sign = if room >= 4_000 { 150 } else { 110 };

    let column = tally_column(scene, frame, beside, table.network.right);
    let bracket = width - column.unwrap_or_default();
    let line_top = if table.is_stacked { table.network.bottom + 40 } else { 10 };
    let mut mark = if column.is_some() { bracket - 340 } else { table.right - table.sign };
    if scene.has_transaction() && column.is_none() && !scene.spec.is_on_slide {
        mark = mark.min(table.left + TRANSACTION_ROW);
    }
    table.tally = if column.is_some() { Tally::Column } else { Tally::Above };
    table.tally_area = match column {
        Some(_) => Bounds { left: bracket, right: width, ..table.network },
        None => Bounds {
            left: table.left,
            top: line_top,
            right: mark + table.sign,
            bottom: line_top + tally::LINE,
        },
    };

    let right = if beside == Beside::All { mark - table.sign - 80 } else { table.right };
    let names = || scene.nodes.iter().map(|node| &node.name);
    let (class, size, gap) = match () {
        () if names().any(|it| it.chars().count() > 2) || pitch < 240 => ("rowname tiny", 120, 70),
        () if room < 4_000 || pitch < 560 => ("rowname small", 170, 60),
        () => ("rowname", 240, 100),
    };
    let font = Font::inter(size, 700);
    let widest = font.widest(names()).min(font.digits(if room < 2_600 { 5 } else { 10 }));
    let role = table.left + widest + gap;
    table.roles = match right - role {
        _ if !has_logs(beside) => 0,
        2_700.. if scene.spec.is_on_slide => ROLES_SHORT,
        6_400.. if pitch >= 440 => ROLES,
        3_500.. if pitch >= 440 => ROLES_MEDIUM,
        3_300.. => ROLES_SHORT,
        3_000.. if !table.is_stacked => ROLES_SHORT,
        _ => 0,
    };
    table.names = (class, font, widest);
    table.is_on_slide = scene.spec.is_on_slide;
    table.cell = cell_height(pitch, frame, table.is_on_slide);
    let left = if frame.is_narrow() { 160 } else { 280 };
    Rows {
        first,
        pitch,
        role: (table.roles > 0).then_some(role),
        log: (role + table.roles, right),
        mark,
        bracket,
        footer: Footer::new(left, table.right, key_height(frame, beside)),
        shifts: Default::default(),
        table,
    }
}
