//! The stage of a service: its protocol's ring with the service's clients around it, and the
//! service's data in a column beside it or in a band below it.

mod cluster;
pub(in crate::picture) mod lines;
mod program;

use super::ring::RING;
use super::stage::Stage;
use crate::picture::parts::layout::service::ServiceLayout;
use crate::picture::parts::layout::{Beside, Bounds, Layout, tenths};
use crate::picture::parts::pen::Pen;
use crate::picture::parts::tally;
use crate::picture::parts::target::Target;
use crate::picture::parts::viewpoint::Seen;
use crate::picture::shown::ShownScene;
use crate::picture::{Frame, Shape};
use cluster::Numbering;

/// The width of the data's column, in pixels. The page's console has the same.
const COLUMN: u32 = 296;
const NARROW_COLUMN: u32 = 224;

/// The greatest height of the data above the console.
const COLUMN_HEIGHT_MAX: u32 = 340;

/// The least width of a picture whose column has its full width.
const WIDE: u32 = 840;

/// The least size in which a ring has room for several clients and for its logs.
const WITH_LOGS: Frame = Frame { width: 540, height: 220 };

/// The least height in which a ring has room for the sides of a partition and for their legend.
const WITH_PARTITION: u32 = 250;

/// The greatest height of a band that even a low picture has room for.
const LOW_BAND: i32 = 1_200;

/// The height of the tally's line above the data.
const TALLY: i32 = 420;

/// What a service adds to its protocol's picture.
pub(in crate::picture) struct Data {
    /// Draws as much of the data as fits into an area.
    pub draw: fn(&ShownScene, Option<Target>, Bounds, &mut Pen),
    /// The height of the lines that a picture should not leave out.
    pub least_height: fn(&ShownScene) -> i32,
    /// True if the data matters more than the logs, in a picture that has no room for both.
    pub outranks_logs: fn(&ShownScene) -> bool,
    /// The server that the client with this index talks to, and the words next to that client.
    pub server_of: fn(&ShownScene, usize) -> Option<usize>,
    pub status_of: fn(&ShownScene, usize) -> String,
}

/// The stages of a service.
pub(in crate::picture) struct ServiceStages {
    pub alone: &'static Stage,
    /// The stage without the data, which the page then draws above the console.
    pub beside_console: Stage,
    pub data: &'static Data,
}

/// Lays out the cluster and its clients in the whole frame.
pub(in crate::picture) fn layout(
    data: &Data,
    scene: &ShownScene,
    frame: Frame,
    beside: Beside,
) -> Layout {
    lay_out(data, scene, frame, beside, None)
}

/// Divides the frame between the cluster and the data.
pub(in crate::picture) fn layout_with_data(
    data: &Data,
    scene: &ShownScene,
    frame: Frame,
    beside: Beside,
) -> Layout {
    let whole = Bounds::of(frame);
    let least = (data.least_height)(scene) + 60;
    let band = least.max(whole.height() / 4);
    let height = ((whole.height() - band) / 10).max(1) as u32;
    let has_room_for_band = match scene.sides().is_empty() {
        true => height >= WITH_LOGS.height || band <= LOW_BAND,
        false => height >= WITH_PARTITION,
    };
    if frame.is_narrow() && has_room_for_band {
        let area = Bounds { top: tenths(height), ..whole };
        return lay_out(data, scene, Frame { height, ..frame }, beside, Some(area));
    }

    let column = if frame.width >= WIDE { COLUMN } else { NARROW_COLUMN };
    let width = frame.width - column.min(frame.width * 3 / 5);
    let has_logs = width >= WITH_LOGS.width || !(frame.is_narrow() || (data.outranks_logs)(scene));
    let cluster = Frame { width, ..frame };
    let area = Bounds { left: tenths(width), ..whole };
    if has_logs {
        return lay_out(data, scene, cluster, beside, Some(area));
    }

    let has_tally = beside == Beside::All && area.height() >= least + TALLY;
    let top = if has_tally { TALLY } else { 0 };
    let mut layout = lay_out(data, scene, cluster, Beside::Nothing, Some(Bounds { top, ..area }));
    if let Some(own) = &mut layout.service {
        own.tally = has_tally.then_some(Bounds { bottom: top, ..area });
    }
    layout
}

fn lay_out(
    data: &Data,
    scene: &ShownScene,
    frame: Frame,
    beside: Beside,
    area: Option<Bounds>,
) -> Layout {
    let numbering = Numbering::of(scene);
    let ring = (RING.layout)(&numbering.cluster(data, scene), frame, beside);
    let programs = program::place(data, scene, &ring);

    let mut layout = numbering.whole_layout(ring);
    program::connect(data, scene, &programs, &mut layout);
    layout.service = Some(ServiceLayout { cluster: frame, data: area, tally: None, programs });
    layout
}

/// Draws the logs, the tally and the key as the protocol does, and then the data.
pub(in crate::picture) fn beside(
    data: &Data,
    scene: &ShownScene,
    layout: &Layout,
    seen: Seen,
) -> Vec<Shape> {
    let Some(own) = &layout.service else { return Vec::new() };
    let numbering = Numbering::of(scene);
    let cluster = numbering.cluster(data, scene);
    let before = seen.before.map(|before| Numbering::of(before).cluster(data, before));

    let ring = (RING.layout)(&cluster, own.cluster, layout.beside);
    let selected = seen.selected.and_then(|target| numbering.target_in_ring(target));
    let mut shapes = (RING.beside)(&cluster, &ring, Seen { selected, before: before.as_ref() });
    numbering.restore_keys(&mut shapes);

    if let Some((area, count)) = own.tally.zip(cluster.count.as_ref()) {
        shapes.push(tally::shape(&cluster, count, inside(area)));
    }
    if let Some(area) = own.data {
        let mut pen = Pen::default();
        pen.rect("data-back", (area.left, area.top), (area.width(), area.height()), 0);
        (data.draw)(scene, seen.selected, inside(area), &mut pen);
        shapes.push(pen.into_group("data"));
    }
    shapes
}

/// An area without its margins.
fn inside(area: Bounds) -> Bounds {
    let margin = if area.width() >= tenths(COLUMN) { 160 } else { 80 };
    Bounds {
        left: area.left + margin,
        top: area.top + 40,
        right: area.right - margin,
        bottom: area.bottom - 20,
    }
}

/// Draws the data for the column above the console, next to a stage of this height. The picture's
/// height does not depend on the data, so that the console's tabs never move.
pub(in crate::picture) fn column(
    data: &Data,
    scene: &ShownScene,
    selected: Option<Target>,
    stage_height: u32,
) -> (Vec<Shape>, Frame) {
    let height = (stage_height * 58 / 100).min(COLUMN_HEIGHT_MAX);
    let area = Bounds::of(Frame { width: COLUMN, height });

    let mut pen = Pen::default();
    (data.draw)(scene, selected, inside(area), &mut pen);
    (pen.0, Frame { width: COLUMN, height })
}
