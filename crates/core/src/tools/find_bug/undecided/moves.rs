//! The reader's interventions in the adversary's run, as a text for links.
//!
//! Moves are joined by `_`. Each is a step, a letter with its argument, and the seed if it is not 0. For example,
//! `40d17_52r_60a-1` delivers message 17 after step 40 and randomizes the order after step 52.

use super::{STEPS_MAX, Undecided};
use quorarium_engine::model_checker::VALUES;
use std::fmt;

/// How the reader continued the run.
#[derive(Clone, Copy)]
pub enum Choice {
    /// With the future that chooses the value at this index of [`VALUES`].
    Play(usize),
    Random,
    Adversary,
    /// By delivering the message with this number.
    Deliver(u64),
}

/// One intervention.
pub struct Move {
    /// The last step that it keeps.
    pub step: usize,
    pub choice: Choice,
    /// The seed before the move. It cannot be derived, because moves that were discarded have advanced it too.
    pub seed: u32,
}

impl Move {
    fn parse(text: &str) -> Option<Move> {
        let (text, seed) = text.split_once('-').unwrap_or((text, "0"));
        let (step, rest) = text.split_at(text.find(|it: char| !it.is_ascii_digit())?);
        let choice = match rest.split_at_checked(1)? {
            ("p", index) => Choice::Play(index.parse().ok().filter(|it| *it < VALUES.len())?),
            ("r", "") => Choice::Random,
            ("a", "") => Choice::Adversary,
            ("d", message) => Choice::Deliver(message.parse().ok()?),
            _ => return None,
        };
        let step = step.parse().ok().filter(|it| (Undecided::FIRST..=STEPS_MAX).contains(it))?;
        Some(Move { step, choice, seed: seed.parse().ok()? })
    }
}

impl fmt::Display for Move {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let step = self.step;
        match self.choice {
            Choice::Play(index) => write!(f, "{step}p{index}")?,
            Choice::Random => write!(f, "{step}r")?,
            Choice::Adversary => write!(f, "{step}a")?,
            Choice::Deliver(message) => write!(f, "{step}d{message}")?,
        }
        if self.seed == 0 { Ok(()) } else { write!(f, "-{}", self.seed) }
    }
}

impl Undecided {
    /// The reader's interventions as a URL-safe text, which is empty if there were none.
    pub fn moves(&self) -> String {
        self.moves.iter().map(Move::to_string).collect::<Vec<_>>().join("_")
    }

    /// Rebuilds a run from [`moves`](Self::moves), up to its last intervention. [`advance`](Self::advance) adds the
    /// same further steps as in the original. Returns `None` if the text is malformed or a move is impossible.
    pub fn with_moves(text: &str) -> Option<Undecided> {
        let moves: Vec<Move> =
            text.split_terminator('_').map(Move::parse).collect::<Option<_>>()?;
        // Requiring increasing steps bounds the work, because no step is computed twice.
        let mut run = moves.is_sorted_by(|a, b| a.step < b.step).then(Undecided::new)??;
        for Move { step, choice, seed } in moves {
            while run.moments.len() < step {
                run.advance().then_some(())?;
            }
            run.seed = seed;
            match choice {
                Choice::Play(index) => run.play(step, VALUES[index]),
                Choice::Random => run.continue_randomly(step),
                Choice::Adversary => run.resume_adversary(step),
                Choice::Deliver(message) => run.pick(step, message),
            }
            run.moves.last().filter(|made| made.step == step)?;
        }
        Some(run)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_engine::sim::random::{Source, Streams};

    fn extend(run: &mut Undecided, steps: usize) {
        while run.moments.len() < steps && run.advance() {}
    }

    #[test]
    fn random_interventions_are_rebuilt_exactly() {
        for seed in 1..=8 {
            let (mut run, mut dice) = (Undecided::new().unwrap(), Streams::new(seed));
            let mut below = |count: usize| dice.below(Source::Choice, count as u32) as usize;
            for _ in 0..8 {
                let step = run.moments.len().saturating_sub(below(12)).max(Undecided::FIRST);
                let waiting = run.order(step);
                match below(6) {
                    0 => run.play(step, VALUES[below(2)]),
                    1 => run.continue_randomly(step),
                    2 => run.resume_adversary(step),
                    _ if waiting.is_empty() => {}
                    _ => run.pick(step, waiting[below(waiting.len())]),
                }
                let text = run.moves();
                assert!(text.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it)));
                let (mut copy, steps) =
                    (Undecided::with_moves(&text).unwrap(), run.moments.len() + 10);
                extend(&mut run, steps);
                extend(&mut copy, steps);
                assert_eq!(copy.scenario(steps), run.scenario(steps), "{text}");
                assert_eq!((copy.hand, copy.moves()), (run.hand, text));
            }
        }
    }

    #[test]
    fn a_move_at_an_earlier_step_replaces_later_ones_but_keeps_their_seed() {
        let mut run = Undecided::with_moves("").unwrap();
        extend(&mut run, 12);
        assert_eq!(run.moves(), "");
        run.continue_randomly(10);
        run.continue_randomly(8);
        assert_eq!(run.moves(), "8r-1");
    }

    #[test]
    fn malformed_and_impossible_texts_are_rejected() {
        let malformed =
            ["_", "r", "5", "5é", "5x", "5r1", "5p9", "5r-", "1r", "5001r", "9a_5a", "5a_5a"];
        for text in malformed.into_iter().chain(["5d999", "2p0_900a", "2p0_4a"]) {
            assert!(Undecided::with_moves(text).is_none(), "{text}");
        }
    }
}
