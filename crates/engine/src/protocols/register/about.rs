//! What the other pages and the searches say about the register.

use crate::protocol::about::About;

pub(super) const ABOUT: About = About::NOTHING;
