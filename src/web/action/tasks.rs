//! The commands of the sheets and notices that every page has.

use super::commands::commands;

commands! {
    /// A command that the player carries out.
    pub(crate) enum CommonTask: "task" {
        CopyLink = "copy link",
        /// Saves the run as a file.
        Save = "save",
        /// Opens the file that was chosen.
        OpenFile = "file",
        /// Closes the notice.
        Dismiss = "dismiss",
        Search(words: String) = "find",
    }
}
