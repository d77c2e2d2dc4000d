//! What the other pages and the searches say about Multi-Paxos.

use crate::protocol::about::About;

pub(super) const ABOUT: About = About::NOTHING;
