//! During fast playback, the parts around the picture take turns at being redrawn.
//!
//! At such speeds nearly every frame shows a new step, and a slow device cannot also lay out and paint the text, the dock
//! and the panel in every frame. Nobody can read them that fast, so each frame redraws the network and one other part.

use crate::web::widgets::memo::{Memo, memo};
use std::cell::OnceCell;
use std::rc::Rc;
use yew::Html;

/// The parts that take turns.
#[derive(Clone, Copy)]
pub(crate) enum Region {
    /// The header, and the countdowns next to the nodes.
    Header,
    /// The headline and its caption, with the tally and the logs.
    Words,
    Transport,
    Timeline,
    Panel,
}

const PARTS: usize = Region::Panel as usize + 1;

#[derive(Default)]
pub(crate) struct Turns {
    /// The index of the only part that is due, or `None` if all are.
    turn: Option<usize>,
    drawn: [OnceCell<Drawn>; PARTS],
}

impl Turns {
    /// Makes all parts due.
    pub fn redraw_all(&mut self) {
        *self = Turns::default();
    }

    /// Makes only the next part due.
    pub fn redraw_next(&mut self) {
        let turn = self.turn.map_or(0, |turn| (turn + 1) % PARTS);
        self.turn = Some(turn);
        self.drawn[turn].take();
    }

    pub fn is_due(&self, part: Region) -> bool {
        self.turn.is_none_or(|turn| turn == part as usize)
    }

    /// Draws a part if it is due, and otherwise leaves it as it is on the screen.
    pub fn draw(&self, part: Region, draw: impl FnOnce() -> Html) -> Html {
        memo(self.drawn[part as usize].get_or_init(|| Drawn(Rc::new(draw()))).clone())
    }
}

/// A part as it was last drawn. It is compared by pointer, so that Yew skips it without looking inside.
#[derive(Clone)]
struct Drawn(Rc<Html>);

impl PartialEq for Drawn {
    fn eq(&self, other: &Drawn) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Memo for Drawn {
    fn draw(&self) -> Html {
        Html::clone(&self.0)
    }
}
