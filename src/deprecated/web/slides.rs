//! The slides of a part of a lesson, as presenter mode kept them before it showed the reader's own stops.

pub use crate::web::present::rounds::Round;
use quorarium_core::lesson::player::Pending;
use quorarium_core::session::bookmark::Bookmark;

/// The view of the audience at one click.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slide {
    /// The title of the part.
    Title,
    /// The outcome of moves.
    Moves,
    /// A question, by its block; its answer is hidden.
    Ask(usize, Round),
    /// Its answer.
    Answer(usize),
    /// The goals.
    Goals,
}

/// The effect of a click.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Click {
    /// Shows another slide at the same moment.
    Turn,
    /// The lesson goes on, to a new last slide.
    GoOn,
    /// Goes to a moment that was shown before.
    To(Bookmark),
    /// The part has no further slide.
    Leave,
}

/// The slides that were shown, each with its moment, and the present one.
#[derive(Clone, Debug)]
pub struct Slides {
    pages: Vec<(Slide, Bookmark)>,
    at: usize,
}

impl Slides {
    /// A part begins.
    pub fn new(here: Bookmark) -> Slides {
        Slides { pages: vec![(Slide::Title, here)], at: 0 }
    }

    /// The present slide.
    pub fn page(&self) -> Slide {
        self.pages[self.at].0
    }

    /// The moment of the present slide.
    pub fn mark(&self) -> &Bookmark {
        &self.pages[self.at].1
    }

    /// True if it is the last that was reached.
    pub fn is_last(&self) -> bool {
        self.at + 1 == self.pages.len()
    }

    /// The round of a question, if it is the present slide.
    pub fn round(&self, block: usize) -> Option<Round> {
        match self.page() {
            Slide::Ask(asked, round) if asked == block => Some(round),
            _ => None,
        }
    }

    /// The next click, while the lesson waits for this. A room that agrees needs no second vote.
    pub fn next(&mut self, stop: Pending, votes_again: bool) -> Click {
        if !self.is_last() {
            self.at += 1;
            return Click::To(self.mark().clone());
        }
        let (page, click) = match stop {
            Pending::Question(block) => match self.round(block).map(Round::next) {
                None => (Slide::Ask(block, Round::Vote), Click::Turn),
                Some(Some(round)) if votes_again => (Slide::Ask(block, round), Click::Turn),
                Some(_) => (Slide::Answer(block), Click::GoOn),
            },
            Pending::Moves(_) => (Slide::Moves, Click::GoOn),
            Pending::Goals if self.page() != Slide::Goals => (Slide::Goals, Click::Turn),
            Pending::Goals | Pending::Nothing => return Click::Leave,
        };
        let here = self.mark().clone();
        self.pages.push((page, here));
        self.at += 1;
        click
    }

    /// The click back.
    pub fn previous(&mut self) -> Click {
        if self.at == 0 {
            return Click::Leave;
        }
        self.at -= 1;
        Click::To(self.mark().clone())
    }

    /// The lesson has gone on to this moment.
    pub fn arrive(&mut self, bookmark: Bookmark) {
        self.pages[self.at].1 = bookmark;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mark(step: u64) -> Bookmark {
        Bookmark { branch: "main".to_string(), step }
    }

    #[test]
    fn an_answer_is_hidden_until_the_next_click() {
        let mut trail = Slides::new(mark(4));
        assert_eq!(
            (trail.next(Pending::Question(2), false), trail.page()),
            (Click::Turn, Slide::Ask(2, Round::Vote))
        );
        assert_eq!(
            (trail.next(Pending::Question(2), false), trail.page()),
            (Click::GoOn, Slide::Answer(2))
        );
        trail.arrive(mark(7));
        assert_eq!(
            trail.next(Pending::Question(5), false),
            Click::Turn,
            "the next question is a stop of its own"
        );
        assert_eq!((trail.page(), trail.mark()), (Slide::Ask(5, Round::Vote), &mark(7)));
    }

    #[test]
    fn going_back_and_forward_shows_the_same_slides() {
        let mut trail = Slides::new(mark(0));
        let stops = [Pending::Moves(1), Pending::Question(3), Pending::Question(3)];
        for (step, stop) in (1..).zip(stops) {
            if trail.next(stop, false) == Click::GoOn {
                trail.arrive(mark(step));
            }
        }
        let shown = trail.page();
        assert_eq!(trail.previous(), Click::To(mark(1)));
        assert_eq!(trail.page(), Slide::Ask(3, Round::Vote));
        assert_eq!(trail.previous(), Click::To(mark(1)));
        assert_eq!(trail.previous(), Click::To(mark(0)));
        assert_eq!(trail.previous(), Click::Leave);
        for to in [1, 1, 3] {
            assert_eq!(trail.next(Pending::Nothing, false), Click::To(mark(to)));
        }
        assert_eq!(trail.page(), shown);
        assert_eq!(trail.next(Pending::Nothing, false), Click::Leave);
    }

    #[test]
    fn goals_are_shown_before_the_part_is_left() {
        let mut trail = Slides::new(mark(0));
        assert_eq!((trail.next(Pending::Goals, false), trail.page()), (Click::Turn, Slide::Goals));
        assert_eq!(trail.next(Pending::Goals, false), Click::Leave);
    }
}
