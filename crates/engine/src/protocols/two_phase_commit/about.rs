//! What the other pages and the searches say about two-phase commit.

use crate::protocol::about::About;

pub(super) const ABOUT: About = About::NOTHING;
