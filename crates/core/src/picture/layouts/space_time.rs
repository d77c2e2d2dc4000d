//! The history as a space-time diagram, with a line for each client and node, and an arrow for each
//! message.
//!
//! By rounds, each phase is a column, as in a textbook. By time, each step has its own position.

mod arrows;
mod axis;
mod by_rounds;
mod by_time;
mod labels;
mod lanes;
mod legend;

use crate::picture::parts::layout::{Bounds, tenths};
use crate::picture::parts::{key, tally};
use crate::picture::shown::ShownScene;
use crate::picture::{Form, Frame, Shape};
use crate::scenario::drawing::PictureKind;
use crate::scene::space_time::SpaceTime;
use crate::scene::space_time::rounds::{Column, columns};
use crate::session::Session;
use crate::session::past::causal_past::CausalPast;
use lanes::Lanes;
use quorarium_engine::translation::tr;

/// The styles that the diagram needs besides those of every picture.
pub const STYLE: &str = crate::assets::live::style_sheets!("space-time-pictures.css");

/// The width from which the tally stands beside the lines and the roles are named, in pixels.
const WIDE: u32 = 900;

/// The number of steps before the last notable one whose rounds are examined.
const EXAMINED: u64 = 256;

/// The number of routine steps that can belong to the exchange of a notable one.
const TRAILING: u64 = 64;

/// What the horizontal axis stands for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Arrangement {
    /// A column for each phase.
    #[default]
    Rounds,
    /// Simulated time.
    Time,
}

/// The view options of the diagram.
#[derive(Clone, Copy, Debug)]
pub struct DiagramParams<'a> {
    /// The size of the picture.
    pub frame: Frame,
    /// The present step. Later steps are not drawn.
    pub step: u64,
    /// The causal past of the present step. Everything outside it is faded.
    pub past: &'a CausalPast,
    /// True if the messages are arranged by rounds instead of by time.
    pub is_even: bool,
}

/// The range of steps up to the current one that fits in a picture of this width, by time.
pub fn window(width: u32, step: u64, last_step: u64) -> (u64, u64) {
    let room = u64::from(width.saturating_sub(124) / 28).clamp(12, 150);
    let last = last_step.min(step);
    (last.saturating_sub(room).max(1), last)
}

/// The steps of a session that a diagram at this step is drawn from.
pub fn section(session: &Session, step: u64, width: u32, arrangement: Arrangement) -> SpaceTime {
    let (from, to) = match arrangement {
        Arrangement::Time => window(width, step, session.last_step()),
        // Routine heartbeats are left out, so they must not push the last request out of view.
        Arrangement::Rounds => {
            let notable = session.world().last_notable_step().min(step);
            (notable.saturating_sub(EXAMINED).max(1), step.min(notable + TRAILING))
        }
    };
    let is_figure = session.picture(None).kind == PictureKind::SpaceTime;
    SpaceTime { is_figure, ..session.space_time(from, to) }
}

/// The diagram at a scene's step, with that scene's tally and highlight. If there is a causal
/// `past`, everything outside it is faded.
pub fn picture(
    weave: &SpaceTime,
    scene: &ShownScene,
    frame: Frame,
    arrangement: Arrangement,
    past: Option<&CausalPast>,
) -> Vec<Shape> {
    picture_citing(weave, scene, frame, arrangement, past, &[])
}

/// The same diagram, in which the steps that a roll call cites are highlighted.
pub fn picture_citing(
    weave: &SpaceTime,
    scene: &ShownScene,
    frame: Frame,
    arrangement: Arrangement,
    past: Option<&CausalPast>,
    cited: &[u64],
) -> Vec<Shape> {
    let mut diagram = Diagram { cited, ..Diagram::new(weave, scene.step, frame, past) };
    let deciding = scene.moment.as_ref().and_then(|it| it.deciding.as_ref());
    diagram.highlighted = scene.message.or(deciding.map(|message| message.number));

    let tally = if scene.hides_count { Vec::new() } else { diagram.take_tally(scene) };
    [diagram.draw(arrangement), tally].concat()
}

/// All shapes of a diagram without a tally, in back-to-front order.
pub fn shapes(space_time: &SpaceTime, look: DiagramParams) -> Vec<Shape> {
    let arrangement = if look.is_even { Arrangement::Rounds } else { Arrangement::Time };
    Diagram::new(space_time, look.step, look.frame, Some(look.past)).draw(arrangement)
}

/// The title of the picture.
pub fn title(space_time: &SpaceTime) -> String {
    match (space_time.steps.first(), space_time.steps.last()) {
        (Some(first), Some(last)) => {
            tr!("Space-time diagram, steps {first} to {last}", first = first.step, last = last.step)
        }
        _ => tr!("Space-time diagram, no steps yet").to_string(),
    }
}

/// The sentence with which a figure of this size says that its earlier rounds do not fit.
pub fn omission(session: &Session, frame: Frame) -> Option<String> {
    let weave = section(session, session.position(), frame.width, Arrangement::Rounds);
    let shapes = picture(&weave, &session.shown_scene(), frame, Arrangement::Rounds, None);
    shapes.into_iter().find_map(|shape| match shape.form {
        Form::Text { text, .. } if shape.key == by_rounds::OMISSION => Some(text),
        _ => None,
    })
}

/// What both arrangements draw from.
#[derive(Clone, Copy)]
struct Diagram<'a> {
    weave: &'a SpaceTime,
    /// The present step.
    step: u64,
    frame: Frame,
    /// The room for the lines and their headings.
    area: Bounds,
    past: Option<&'a CausalPast>,
    /// The number of the message whose arrow is highlighted.
    highlighted: Option<u64>,
    /// The steps whose markers and arrows are highlighted.
    cited: &'a [u64],
}

impl<'a> Diagram<'a> {
    fn new(weave: &'a SpaceTime, step: u64, frame: Frame, past: Option<&'a CausalPast>) -> Self {
        let margin = if frame.is_narrow() { 60 } else { 240 };
        let area = Bounds {
            left: margin,
            top: 40,
            right: tenths(frame.width) - margin,
            bottom: tenths(frame.height) - key::height(frame) - 40,
        };
        Diagram { weave, step, frame, area, past, highlighted: None, cited: &[] }
    }

    fn is_wide(&self) -> bool {
        self.frame.width >= WIDE
    }

    /// Draws the tally, and takes its room from the lines. That room is kept while nothing is
    /// counted, so that the lines never move.
    fn take_tally(&mut self, scene: &ShownScene) -> Vec<Shape> {
        let area = self.area;
        let (room, divider) = if self.is_wide() {
            let right = tenths(self.frame.width);
            let room = Bounds { left: right - tally::COLUMN, top: 0, right, ..area };
            self.area.right = room.left - 180;
            (room, Some(tally::divider(room)))
        } else {
            self.area.top += tally::LINE;
            (Bounds { top: 0, bottom: tally::LINE, ..area }, None)
        };

        let tally = scene.count.as_ref().map(|count| tally::shape(scene, count, room));
        divider.into_iter().chain(tally).collect()
    }

    fn draw(&self, arrangement: Arrangement) -> Vec<Shape> {
        let mut columns = columns(self.weave, self.step);
        let mut all = match arrangement {
            Arrangement::Rounds => {
                columns.retain(|it| !it.is_routine);
                by_rounds::shapes(self, &mut columns)
            }
            Arrangement::Time => by_time::shapes(self, &columns),
        };
        all.extend(legend::shapes(self, arrangement, &columns));
        all
    }

    /// The lines of the clients and nodes that take part in these columns, below a heading.
    fn lanes(&self, columns: &[Column], heading: i32) -> Lanes {
        Lanes::new(self, columns, self.area.top + heading)
    }

    /// The class that fades what happened in a step, if that is outside the causal past.
    fn fading(&self, step: u64) -> &'static str {
        let is_unknown = |past: &CausalPast| step != self.step && step > 0 && !past.has(step);
        if self.past.is_some_and(is_unknown) { " faint" } else { "" }
    }
}

#[cfg(test)]
mod tests;
