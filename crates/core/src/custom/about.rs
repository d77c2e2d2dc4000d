//! What Settings and scenarios say about the protocols for a learner's own code.

use crate::language::msg;
use crate::protocol::about::{About, OptionTopic, Words};

pub(crate) const ABOUT: About = About {
    options: &[
        ("check-disks", msg!("Check disks"), OptionTopic::Other),
        ("elections", msg!("Automatic elections"), OptionTopic::Other),
    ],
    ..About::NOTHING
};

/// A learner's Raft has the same options, and is known to need a majority.
pub(crate) const ABOUT_RAFT: About = About { words: Words::MAJORITY, ..About::NOTHING };
