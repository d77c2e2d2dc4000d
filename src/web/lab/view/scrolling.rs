//! Scrolls the panels to follow the current step. A panel scrolls only once per change, so the reader can scroll away.

use crate::web::browser;
use crate::web::lab::state::LabState;
use quorarium_core::explain::why::Why;
use std::rc::Rc;
use web_sys::Element;
use yew::NodeRef;

/// Remembers what each panel was last scrolled to.
#[derive(Default)]
pub struct Scrolling {
    /// The list of steps.
    pub steps: NodeRef,
    /// The step that was last scrolled into view, and the height of the list.
    in_sight: (u64, i32),
    answered: Option<Rc<Why>>,
    /// The sentences that answered the last question about a wait.
    wait: Vec<String>,
}

impl Scrolling {
    /// Scrolls the list to the current step, and scrolls the Why panel to the top if its explanation has changed.
    pub fn follow(&mut self, state: &LabState, reasons: &NodeRef) {
        let height = self.steps.cast::<Element>().map_or(0, |list| list.client_height());
        let in_sight = (state.run.step(), height);
        if std::mem::replace(&mut self.in_sight, in_sight) != in_sight {
            browser::keep_in_sight(&self.steps, ".now");
        }
        let answer = &state.run.explained.why;
        let wait = state.run.explained.why_not.as_ref().map_or(&[][..], |it| &it.answer);
        if *answer != self.answered || wait != self.wait {
            self.wait = wait.to_vec();
            self.answered = answer.clone();
            if let Some(panel) = reasons.cast::<Element>() {
                panel.set_scroll_top(0);
            }
        }
    }
}
