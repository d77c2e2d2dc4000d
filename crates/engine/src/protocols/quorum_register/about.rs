//! What the other pages and the searches say about the quorum register.

use crate::protocol::about::About;

pub(super) const ABOUT: About = About::NOTHING;
