//! What can happen to the page: the commands of its buttons, and the events that reach it from outside the lab.

use super::job::Progress;
use crate::web::action::commands::commands;
use crate::web::browser::worker::News;

commands! {
    pub enum Command: "write" {
        /// Opens the first run of code that has been waiting for a click.
        Start = "start",
        Run = "run",
        /// Plays the lab's schedule on the code in the editor.
        Replay = "replay",
        Test = "test",
        Stop = "stop",
        SearchLonger = "longer",
        ShowFailure = "failure",
        /// Goes to a step, and moves the cursor to its lines.
        Lines(step: u64) = "lines",
        /// Moves the cursor to the error that keeps the code from running.
        GoToProblem = "problem",
        GoToCode = "editor",
        /// Shows the whole task, or makes room for the lab again.
        ExpandTask = "task",
        Hint = "hint",
        ShowSolution = "solution",
        ShowOwn = "own",
        /// Shows the other code with this index.
        ShowGuest(index: usize) = "guest",
        CloseGuest = "close-guest",
        /// Replaces the learner's code with the other code that is shown.
        Adopt = "adopt",
        Reset = "reset",
        UseStarter = "starter",
        /// Takes back the replacement that was just made.
        Undo = "undo",
        RestorePrevious = "previous",
        SaveCode = "save-code",
        SaveShared = "save-shared",
        SaveSolution = "save-solution",
        OpenFile = "open-file",
        CodeTab = "code-tab",
        LabTab = "lab-tab",
        ExerciseMenu = "exercises",
        FileMenu = "files",
    }
}

pub enum Event {
    Edited(String),
    /// The learner has stopped typing.
    Paused,
    /// Another tab has changed the storage.
    Stored,
    /// The code that a learning management system kept from an earlier visit.
    Restored(String),
    /// News of the test with this number.
    Report(u32, News<Progress>),
}
