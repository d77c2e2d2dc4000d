//! What Settings says about the options of a learner's own code.

use crate::language::msg;
use crate::protocol::about::{About, OptionTopic};

pub(crate) const ABOUT: About = About {
    options: &[
        ("check-disks", msg!("Check disks"), OptionTopic::Other),
        ("elections", msg!("Automatic elections"), OptionTopic::Other),
    ],
    ..About::NOTHING
};
