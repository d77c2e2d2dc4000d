//! The choices that actions name: dialogs, panels, filters and the spacing of steps.

use crate::link::names;
use crate::render::target::Target;
use std::fmt;
use std::str::FromStr;

names! {
    /// The spacing of the steps in the space-time view.
    Spacing {
        /// By time, with long idle periods shortened.
        Time = "time",
        /// Evenly.
        Steps = "steps",
    }
}

names! {
    /// A dialog over the page. Only one is open at a time.
    Sheet {
        /// A client's request.
        Request = "request",
        /// The built-in scenarios.
        Presets = "presets",
        /// Cluster, network, disk, timers and rules.
        Settings = "settings",
        /// A description of the protocol, and of the differences between its sources.
        About = "about",
        /// The branches of the history.
        Branches = "branches",
        /// The link, the embed code, the picture and the file.
        Share = "share",
        /// The search for pages, lessons, scenarios, terms and events.
        Search = "search",
        /// The invariants.
        Invariants = "invariants",
        /// The keyboard shortcuts.
        Keys = "keys",
        /// The menu of labs and other pages.
        Labs = "labs",
        /// The menu of languages.
        Language = "language",
        /// The menu that replaces the header's links on a phone.
        Menu = "menu",
        /// The choice of a lab's protocol and cluster size.
        Cluster = "cluster",
        /// The run as editable text.
        Editor = "editor",
        /// The controls of a lab's toolbar that a phone has no room for.
        More = "more",
        /// The menu of network partitions.
        Partition = "partition",
        /// The messages in flight.
        Messages = "messages",
        /// The code that the nodes run, or that a scenario asks to run.
        Code = "code",
    }
}

/// A filter of the events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventFilter {
    /// The events of the node at this index, and its messages.
    Node(usize),
    /// The events whose sentence names a command.
    Command(String),
}

impl fmt::Display for EventFilter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            EventFilter::Node(index) => write!(f, "{}", Target::Node(*index)),
            EventFilter::Command(command) => write!(f, "command {command}"),
        }
    }
}

impl FromStr for EventFilter {
    /// The text names neither a node nor a command.
    type Err = ();

    fn from_str(text: &str) -> Result<EventFilter, ()> {
        match text.strip_prefix("command ") {
            Some(command) => Ok(EventFilter::Command(command.to_string())),
            None => match text.parse()? {
                Target::Node(index) => Ok(EventFilter::Node(index)),
                _ => Err(()),
            },
        }
    }
}

names! {
    /// The panel beside the picture, below it on a small screen.
    Panel {
        /// The selected target: what can be done to it, and what it holds.
        Target = "target",
        /// Why the current step happened, or why the selected entry or variable is as it is.
        Why = "why",
        /// The steps.
        Steps = "steps",
    }
}

impl Sheet {
    /// True if the sheet shows the page's address or leaves the page, so that playback stops and the address is updated.
    pub(crate) fn needs_address(self) -> bool {
        matches!(self, Sheet::Share | Sheet::Presets | Sheet::Language)
    }
}
