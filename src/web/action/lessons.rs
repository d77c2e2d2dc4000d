//! The commands of a lesson, whichever page it is played on.

use super::commands::commands;
use quorarium_core::lesson::player::LessonPlayer;
use quorarium_core::playthrough::{Movement, Playthrough, Run};

commands! {
    /// The commands of a lesson's text. Blocks and answers are given by their index.
    pub enum LessonCommand: "guide" {
        /// Scrolls to text that is out of view, or else shows the next passage.
        Continue = "on",
        Back = "back",
        NextPart = "next",
        Restart = "restart",
        /// Repeats the movement that leads to the present stop.
        Replay = "replay",
        /// Opens or closes the further text of the passage that begins with this block.
        More(block: usize) = "more",
        /// Reports that the end of the text has come into view.
        Scrolled = "scrolled",
        Choose(answer: usize) = "choose",
        Hint(block: usize) = "hint",
        ShowSolution(block: usize) = "show",
        /// Returns to where the attempt at a goal began.
        Retry = "retry",
        /// Returns to the latest point from which the goal can be reached.
        Rewind = "rewind",
        /// Performs the actions that let a stalled attempt go on.
        Repair = "repair",
        /// Moves the slider to a position.
        Slide(position: usize) = "slide",
        SaveSolution = "save",
        /// Presses one of a goal's buttons.
        Press(block: usize, button: usize) = "press",
        /// Highlights a node or another target in the picture, and opens a message that the reader can change.
        Look(target: String) = "look",
        /// Only highlights it, while the pointer or the focus is on its link.
        Highlight(target: String) = "highlight",
        /// Opens or closes the explanation of a term or a rule.
        Explain(block: usize, target: String) = "open",
        /// Opens the run on its own page.
        OpenInLab = "lab",
    }
}

impl LessonCommand {
    /// True if [`LessonCommand::steer`] may change the run, which must then be at rest.
    pub fn moves_run(&self) -> bool {
        use LessonCommand::{Back, Restart, Retry, Rewind, ShowSolution};
        matches!(self, Back | Restart | Retry | Rewind | ShowSolution(_))
    }

    /// Passes on a command that means the same on every kind of cluster.
    pub fn steer<R: Run>(&self, playthrough: &mut Playthrough<R>, run: &mut R) -> Movement<R> {
        // A what-if has taken the question off the screen, but not its keys.
        let is_in_what_if = playthrough.is_in_what_if();
        match (self, playthrough.reading_mut()) {
            (LessonCommand::Back, _) => return playthrough.back(run),
            (LessonCommand::Restart, _) => return playthrough.restart(),
            (LessonCommand::Retry, _) => return playthrough.revise(LessonPlayer::try_again, run),
            (LessonCommand::Rewind, _) => return playthrough.revise(LessonPlayer::rewind, run),
            (LessonCommand::ShowSolution(block), _) => {
                return playthrough.show_solution(*block, run);
            }
            (LessonCommand::Choose(answer), Some(reading)) if !is_in_what_if => {
                reading.choose(*answer)
            }
            (LessonCommand::Hint(block), Some(reading)) => reading.player.hint(*block),
            _ => {}
        }
        Movement::None
    }
}
