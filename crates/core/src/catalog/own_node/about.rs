//! What Settings and scenarios say about the protocols for a learner's own code.

use quorarium_engine::protocol::about::{About, OptionTopic, Words};
use quorarium_engine::translation::msg;

pub(crate) const ABOUT: About = About {
    options: &[
        ("check-disks", msg!("Check disks"), OptionTopic::Other),
        ("elections", msg!("Automatic elections"), OptionTopic::Other),
    ],
    ..About::NOTHING
};

/// A learner's Raft has the same options, and is known to need a majority.
pub(crate) const ABOUT_RAFT: About = About { words: Words::MAJORITY, ..About::NOTHING };
