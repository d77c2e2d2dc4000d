//! The choices that actions name: dialogs, panels, filters and the layout of the space-time view.

use quorarium_core::link::names;
use quorarium_core::picture::parts::target::Target;
use std::fmt;
use std::str::FromStr;

names! {
    /// The layout of the space-time view.
    Spacing {
        /// By time, with long idle periods shortened.
        Time = "time",
        /// By rounds, with a column for each phase. Released code and actions use this name for it.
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
        /// The menu of labs, and of the pages that run many simulations.
        Labs = "labs",
        /// The menu of languages.
        Language = "language",
        /// The last menu of the header. On a narrow screen it also has the header's links.
        Menu = "menu",
        /// The menu that a lab's name opens.
        Cluster = "cluster",
        /// The run as editable text.
        Editor = "editor",
        /// A page's own items in [`Sheet::Menu`].
        More = "more",
        /// The menu of network partitions.
        Partition = "partition",
        /// The messages in flight.
        Messages = "messages",
        /// The code that the nodes run, or that a scenario asks to run.
        Code = "code",
        /// The menu of problems and programming exercises.
        Practice = "practice",
        /// The menu with Story, Present and Embed.
        Teach = "teach",
        /// The menu of a lab's views.
        View = "view",
        /// The choice between several requests, such as a write to either of two leaders.
        Write = "write",
        /// The list of faults that can be repaired.
        Heal = "heal",
        /// The version and the link with which to report a problem.
        Report = "report",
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
        /// The reason for the headline, for the current step, or for the state of the selected target.
        Why = "why",
        /// The steps.
        Steps = "steps",
    }
}

impl Sheet {
    /// True if the sheet shows the page's address or leaves the page, so that playback stops and the address is updated.
    pub(crate) fn needs_address(self) -> bool {
        matches!(
            self,
            Sheet::Share | Sheet::Report | Sheet::Presets | Sheet::Language | Sheet::Teach
        )
    }

    /// True for a menu that opens below a button of the header.
    pub(crate) fn is_in_header(self) -> bool {
        use Sheet::{Cluster, Labs, Language, Menu, More, Practice, Teach, View};
        matches!(self, Labs | Practice | Teach | Cluster | View | Menu | More | Language)
    }
}
