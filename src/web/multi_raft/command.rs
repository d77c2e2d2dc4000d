//! The commands of the Multi-Raft page's own buttons.

use crate::web::action::commands::commands;

commands! {
    pub enum Command: "fleet" {
        View(name: String) = "view",
        /// Selects a range by its name or by one of its keys.
        Select(range: String) = "range",
        /// Opens the selected range in the Raft lab.
        OpenRange = "open",
        /// Opens a range in the Raft lab without selecting it.
        Inspect(range: String) = "inspect",
        /// Switches the timeline between the whole run and a part of it.
        WholeRun = "whole",
        /// Shows or hides the panel that compares heartbeat strategies.
        Heartbeats = "heartbeats",
        Preset(name: String) = "preset",
        Switch(branch: usize) = "switch",
        /// Stops fast-forwarding.
        Stop = "stop",
    }
}
