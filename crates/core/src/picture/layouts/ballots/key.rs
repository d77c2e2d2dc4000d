//! The key of the ballot stage, which is the same at every step.

use super::plan::{Footer, Plan};
use crate::picture::parts::key::{self, Key, Sample};
use crate::picture::parts::sign::Sign;
use crate::picture::{Form, Length, Point, Shape};
use quorarium_engine::translation::tr;

/// The least width at which the looks of the network and of the table each stand under their own part.
const IN_TWO_PARTS: u32 = 1_100;

pub fn shapes(plan: &Plan) -> Vec<Shape> {
    let has_nothing_to_explain = plan.scene.spec.is_lean && plan.scene.ballots.is_empty();
    if plan.footer != Footer::Key || has_nothing_to_explain {
        return Vec::new();
    }

    // Both looks of a cell are listed, so that the key does not say whether a value is chosen.
    let mut cells = Key::default();
    cells.add(Sample::Cell("ok"), tr!("chosen"));
    cells.add(Sample::Cell("hol"), tr!("accepted, not chosen"));

    let [left, split] = [plan.whole.left, plan.rows.left];
    let right = key::end(plan.scene, plan.frame, plan.whole.right);
    if plan.frame.width < IN_TWO_PARTS || plan.scene.spec.has_dials {
        add_replies(plan, &mut cells);
        return cells.shape(left, right, plan.frame).into_iter().collect();
    }

    let arc = |class, share| {
        Shape::new(class, class, Point::new(80, 0), Form::Arc { radius: Length(60), share })
    };
    let mut network = Key::default();
    network.add(Sample::Own(vec![arc("spent", 1_000), arc("left", 700)], 160), tr!("retry timer"));
    add_replies(plan, &mut network);

    let both =
        [network.shape(left, split - 100, plan.frame), cells.shape(split, right, plan.frame)];
    both.into_iter().flatten().collect()
}

fn add_replies(plan: &Plan, key: &mut Key) {
    key.add(Sample::Sign(Sign::Yes), tr!("Promise or Accepted"));
    key.add(Sample::Sign(Sign::No), "Nack");
    if !plan.scene.hides_count {
        key.add(Sample::Sign(Sign::Pending), tr!("reply in flight"));
    }
}
