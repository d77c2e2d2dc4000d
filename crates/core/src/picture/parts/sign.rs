//! Small signs: a padlock, a signer's initial, and for a reply a tick, a cross, three dots while it is in flight, or
//! a word if it came too late to count.

use crate::picture::{Anchor, Form, Length, Point, Shape};
use quorarium_engine::translation::tr;

/// A padlock that is 11 pixels wide, with its origin at its lower left corner.
pub(in crate::picture) const PADLOCK: &str =
    "M0 -8h11v8h-11zM2 -8v-2a3.5 3.5 0 0 1 7 0v2h-1.500v-2a2 2 0 0 0 -4 0v2z";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sign {
    Yes,
    No,
    Pending,
    /// A yes that arrived after the quorum was complete.
    Late,
}

impl Sign {
    pub fn class(self) -> &'static str {
        ["yes", "no", "awaited", "late"][self as usize]
    }
}

/// Draws a sign on a disc, in the color that the class `hue` gives it.
pub(crate) fn shape(key: &str, sign: Sign, hue: &str, at: Point, radius: i32) -> Shape {
    let group = |parts| {
        Shape::new(key, format!("tallied {} {hue}", sign.class()), at, Form::Group { parts })
    };

    // The coordinates are percentages of the radius.
    let strokes: &[&[(i32, i32)]] = match sign {
        Sign::Yes => &[&[(-45, 3), (-13, 35), (45, -30)]],
        Sign::No => &[&[(-35, -35), (35, 35)], &[(35, -35), (-35, 35)]],
        Sign::Pending => &[&[(-42, 0); 2], &[(0, 0); 2], &[(42, 0); 2]],
        Sign::Late => {
            let word = Shape::text("word", "lab2", Point::new(0, 42), Anchor::Middle, tr!("late"));
            return group(vec![word]);
        }
    };
    let mut data = String::new();
    for stroke in strokes {
        for (place, (x, y)) in stroke.iter().enumerate() {
            let point = Point::new(radius * x / 100, radius * y / 100);
            data += &format!("{}{point}", if place == 0 { "M" } else { "L" });
        }
    }
    let parts = vec![
        Shape::new("disc", "disc", Point::default(), Form::Circle { radius: Length(radius) }),
        Shape::path(if radius >= 130 { "ink bold" } else { "ink" }, Point::default(), &data),
    ];
    group(parts)
}

/// The letter that stands for a node in its signature. Numbered names, such as S1 and S2, differ only
/// at their end.
pub(in crate::picture) fn initial(name: &str) -> String {
    let digit = name.chars().next_back().filter(char::is_ascii_digit);
    digit.or(name.chars().next()).into_iter().collect()
}
