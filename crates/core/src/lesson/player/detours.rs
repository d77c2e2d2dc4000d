//! Runs that leave the author's script, and the way back: the reader's own changes, failed attempts and the slider.

use super::super::prose::{Text, filled};
use super::super::{Block, Slider};
use super::{Headline, LessonPlayer, PlayError, ShownBlock, perform};
use crate::session::Session;
use crate::session::past::bookmark::BranchPoint;
use crate::session::running::simulation::Simulation;

impl LessonPlayer {
    /// The step at which the script waits, or from which the open goals are attempted.
    pub fn stop(&self) -> u64 {
        self.stop.at.step
    }

    pub(crate) fn stop_point(&self) -> &BranchPoint {
        &self.stop
    }

    /// True if the run has gone on from the script's stop, or is on another branch. Looking at an earlier step does not count.
    pub fn has_strayed(&self, session: &dyn Simulation) -> bool {
        session.point().is_beyond(&self.stop)
    }

    /// Returns to the point at which the script waits, or from which the open goals are attempted. It uses a new branch, so
    /// that the reader's work is kept.
    pub fn return_to_stop(&mut self, session: &mut dyn Simulation) -> Result<(), PlayError> {
        if session.point() != self.stop {
            let returned = session.branch_off(&self.stop, "lesson");
            returned.map_err(|error| PlayError { part: self.part, block: None, error })?;
            self.stop = session.point();
            self.update_goals(session);
        }
        Ok(())
    }

    /// The slider that is shown, with its block.
    pub fn slider(&self) -> Option<(usize, &Slider)> {
        self.seen.iter().enumerate().find_map(|(block, seen)| match seen {
            ShownBlock::Plain(Block::Slider(slider)) => Some((block, slider)),
            _ => None,
        })
    }

    /// The index of the slider's value that has been run, and its reading.
    pub fn slid(&self) -> Option<(usize, &Text)> {
        self.slid.as_ref().map(|(index, reading)| (*index, reading))
    }

    /// Runs a value of the slider in place of the previous one. `None` returns to the state in which the slider appeared.
    pub fn slide(&mut self, index: Option<usize>, session: &mut Session) -> Result<(), PlayError> {
        let Some((block, _)) = self.slider() else { return Ok(()) };
        for name in std::mem::take(&mut self.slider_branches) {
            // The reader may have deleted the branch already.
            let _ = session.delete_branch(&name);
        }
        self.slid = None;
        self.headlines.retain(|headline| headline.block != block);
        let names = |session: &Session| session.branches().into_iter().map(|it| it.name);
        let before: Vec<String> = names(session).collect();
        let done = self.run_value(index, session);
        self.slider_branches = names(session).filter(|it| !before.contains(it)).collect();
        done.map_err(|message| self.wrong_in(block, &message))
    }

    pub(super) fn run_value(
        &mut self,
        index: Option<usize>,
        session: &mut dyn Simulation,
    ) -> Result<(), String> {
        session.branch_off(&self.stop, "slider").map_err(|error| error.message)?;
        let Some((block, slider)) = self.slider() else { return Ok(()) };
        let rest = slider.rest();
        let Some(index) = index.or(rest) else { return Ok(()) };
        let Some(value) = slider.values.get(index).cloned() else { return Ok(()) };
        let words = format!("{}: {}", slider.label, value.label);
        let at_value = |message: &str| format!("at \"{}\": {message}", value.label);
        perform(session, &value.statements).map_err(|error| at_value(&error.message))?;

        let _names = session.use_names();
        let mut wrong = Vec::new();
        let reading = match rest == Some(index) {
            // This reading got its values when the slider appeared.
            true => value.reading,
            false => filled(&value.reading, session.facts(), &mut wrong),
        };
        self.slid = Some((index, reading));
        match rest {
            Some(_) => wrong.extend(self.fill_stop_again(session)),
            // Without a value to rest at, the text is about the run before any value.
            None => {
                self.headlines.push(Headline { block, fingerprint: session.fingerprint(), words })
            }
        }
        wrong.first().map_or(Ok(()), |message| Err(at_value(message)))
    }

    /// Gives the headlines and the prose since the last movement the values of the present state, and returns their errors.
    fn fill_stop_again(&mut self, session: &dyn Simulation) -> Vec<String> {
        let first = self.seen.iter().rposition(ShownBlock::has_moved).map_or(0, |block| block + 1);
        let known = self.wrong.len();
        for index in first..self.seen.len() {
            if let block @ (Block::Prose(_) | Block::Note(_)) = self.blocks()[index].clone() {
                self.seen[index] = self.shown(block, session);
            }
        }

        self.headlines.retain(|headline| headline.block < first);
        self.set_headlines(session);
        self.wrong.drain(known..).map(|wrong| wrong.error.message).collect()
    }
}
