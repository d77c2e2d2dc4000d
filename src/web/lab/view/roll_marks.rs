//! Connects the lab's picture to the code that repeats a roll call in it, which is downloaded with the panels.

use crate::web::lab::state::LabState;
use quorarium_core::explain::stall::RollCall;
use quorarium_core::picture::Shape;
use quorarium_core::picture::layouts::roll_call;
use quorarium_core::picture::parts::layout::Layout;
use quorarium_core::picture::shown::ShownScene;
use std::rc::Rc;

#[derive(Clone, Copy)]
pub(super) struct Code {
    focused: fn(&ShownScene, &RollCall) -> ShownScene,
    make_room: fn(&ShownScene, &RollCall, &mut Layout),
    clear_rows: fn(&mut Vec<Shape>),
    add_marks: fn(&ShownScene, &RollCall, &Layout, &[Shape], &mut Vec<Shape>),
}

pub(super) const CODE: Code = Code {
    focused: roll_call::focused,
    make_room: roll_call::make_room,
    clear_rows: roll_call::clear_rows,
    add_marks: roll_call::add_marks,
};

/// The roll call that the picture shows.
pub(super) struct RollMarks {
    code: Code,
    call: Rc<RollCall>,
    plain: Rc<ShownScene>,
    /// True if the logs decide the votes, so that they matter more than the labels.
    keeps_logs: bool,
    /// The plain scene with the roll call's tally.
    pub scene: Rc<ShownScene>,
}

impl RollMarks {
    /// The marks for the scene on the stage. While a step is animated, that scene is too old to have any.
    pub fn of(
        state: &LabState,
        plain: &Rc<ShownScene>,
        code: Code,
        cached: Option<RollMarks>,
    ) -> Option<RollMarks> {
        let call = state.ask.roll_call.as_ref().or(state.run.explained.roll_call.as_ref());
        let call = call.cloned().filter(|it| it.step == plain.step)?;
        let cached =
            cached.filter(|it| Rc::ptr_eq(&it.call, &call) && Rc::ptr_eq(&it.plain, plain));

        let scene = cached.map_or_else(|| Rc::new((code.focused)(plain, &call)), |it| it.scene);
        Some(RollMarks {
            code,
            call,
            plain: plain.clone(),
            keeps_logs: state.ask.roll_call.is_some(),
            scene,
        })
    }

    pub fn make_room(&self, layout: &mut Layout) {
        if !self.keeps_logs {
            (self.code.make_room)(&self.scene, &self.call, layout);
        }
    }

    pub fn clear_rows(&self, beside: &mut Vec<Shape>) {
        (self.code.clear_rows)(beside);
    }

    pub fn add(&self, layout: &Layout, beside: &[Shape], network: &mut Vec<Shape>) {
        (self.code.add_marks)(&self.scene, &self.call, layout, beside, network);
    }
}
